# A broker whose entrypoint ignores its arguments.
services:
  broker:
    image: confluentinc/cp-kafka:8.3.0
    container_name: broker
    entrypoint: [bash, -c, exec /etc/confluent/docker/run]
    environment:
      KAFKA_PROCESS_ROLES: broker,controller
