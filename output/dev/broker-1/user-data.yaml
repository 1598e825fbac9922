#cloud-config
# kafka-cloud-init: broker 1 of dev, kafka-1.example.com, launch c28c5222
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      zookeeper:
        image: confluentinc/cp-zookeeper:5.3.1
        container_name: zookeeper
        environment:
          ZOOKEEPER_CLIENT_PORT: 2181
          ZOOKEEPER_TICK_TIME: 2000
          ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 24
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        user: '12345:0'
        ports: ['127.0.0.1:2181:2181']
        volumes:
        - /data/zk-data:/var/lib/zookeeper/data
        - /data/zk-txn-logs:/var/lib/zookeeper/log
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:5.3.1
        container_name: broker
        depends_on: [zookeeper]
        environment:
          KAFKA_BROKER_ID: 1
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
          # Clients use PLAINTEXT.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.com:29092,PLAINTEXT_HOST://localhost:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 1
          KAFKA_MIN_INSYNC_REPLICAS: 1
          KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
          KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
          KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false'
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_REPLICA_LAG_TIME_MAX_MS: 30000
          KAFKA_ZOOKEEPER_SESSION_TIMEOUT_MS: 18000
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        networks: {default: {aliases: [kafka-1.example.com]}}
        user: '12345:0'
        ports: ['29092:29092', '127.0.0.1:9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
      schema-registry:
        image: confluentinc/cp-schema-registry:5.3.1
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: schema-registry
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:5.3.1
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.com
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
          KAFKA_REST_PRODUCER_ACKS: all
        ports: ['8082:8082']
        restart: unless-stopped
      ksql-server:
        image: confluentinc/cp-ksql-server:5.3.1
        container_name: ksql-server
        depends_on: [broker]
        environment:
          KSQL_LISTENERS: http://0.0.0.0:8088
          KSQL_BOOTSTRAP_SERVERS: broker:29092
          KSQL_KSQL_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KSQL_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
          KSQL_KSQL_STREAMS_ACKS: all
        ports: ['8088:8088']
        restart: unless-stopped
      kafka-manager:
        image: hlebalbau/kafka-manager:2.0.0.2
        container_name: kafka-manager
        command: -Dpidfile.path=/dev/null
        environment:
          ZK_HOSTS: zookeeper:2181
          APPLICATION_SECRET: ${APPLICATION_SECRET}
          KAFKA_MANAGER_AUTH_ENABLED: 'true'
          KAFKA_MANAGER_PASSWORD: ${KAFKA_MANAGER_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['9000:9000']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories secrets start verify services kafka-manager checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='4fad887c-79c6-f10e-dfa6-0c73c637c38e'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    SECRETS='APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
    NAME='kafka-1.example.com'
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    #!/bin/bash
    set -euo pipefail
    . /etc/kafka-node/node.env
    . /etc/kafka-node/support.sh
    make_file_system() {
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
    }
    add_to_fstab() {
      local line="UUID=$VOLUME_UUID $MOUNT xfs $FSTAB_OPTIONS 0 2"
      grep -qxF "$line" /etc/fstab || replace_fstab "$line"
    }
    set_owner() {
      chown -R "$OWNER" "$1"
    }
    check_out_commit() {
      timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" && git checkout -q FETCH_HEAD
    }
    main "$@"
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA507W1vbSLLv/hUdjTe2CbJs5wqJs8uAc4YTwHyGzJxdIPqE1QYNuo0kcwl4f/upS7fUlp3M7D6ArVZfqqrrXuW88LLCjW5mebsjHhu3STiPpJvLLPBCYTX7lvgIH4efP524hzuTz6OJJZ6eRJHNZSN/iKeNRcN4N3RkMXVuvNmNZ8eJL51ZkkVeUQTxVePOy+kYN4gLmWXztJA+HRkmUziKT2zwx7DZXgWkgwdnsphnceMqk6mw/8jv4Q1PsepQPn8uzmCsnUnPd6/lPSPTH7wR/Y4lhqLXFxcAvX5NoCS+sHdiYRf3fWH/DisGlrCP4POlxcsRc2H7oiVasHYWxL57+eDO54GJih/kN3mD/gMil+FNANtOhePLWyeehyHsL7582d8bWs3HX8cHXw5HLj4CxWK5gAMTATODqSSEz0Tz7wDtQFzgk7wPikYwE+12s303Ffad+PDhA4BGhwGFPgJynfeiuJZxY+YFQLhc3spMAyWuvVsJb4NcXGbJjcxaOUHSFXuy8KbXuFBMk/RBeLEPtL5MkmJbNNthDlgA3nEijnYOR5sno8n+zoHgY4Eo9152lXcsIEhDTq+TEiCDRrEXyRqNEBEkfxjEsLmEVY97o1/3d0dO7jv3t/7CUpioS4fdgZ9oqQhiRc/bSG7E/ffCT3A7unGmHp2oILHoxsv9f6KlQOoLdYABtGWc5sOFqEfRB1yMjQkVPFwEvj0tMrjUy5JFkPBw4f3e4BU8XgOK+PhyULHPeQ9Y6ElM5wU+OsKeiZfLB+R1Yv0Q9TUoM/RhzpOBnH9vLMTgY8WGy7LOx1X3rK5YocTylogWrDnr2VuePbvYQBGYXsvpjUu37eJdepdh/ZpzBhuFpBSK8qCUOUrY+2Lwemtz0Bt0ljBlRtLX+4x2GS4JNSGLxO2/UQJjNXGWunFDwBzHNi+d5aPJJ+ViHmv4ifkj70Fc1mWFKdYVE5l6QSYQTpaboOhaJccopZJ7URou3WMup0WSwX7weKM+GmqQNAU8w+0I276SRf5tRevxOpjZ1js5gHin0/B9EcyGdFeX+bD/5jMI8Twuhq/7A5EXXjHPh6hcjK1WV+Q3QYpbK+Bs8eZVp/Od1XhDNA+v6FVv6414198agKLI5R+iJ6pdHAEgwDbmvqChOsy062GwmjTVUjj0v4cBkzrIXcXHEU5XNoW+pwmYGrASaBnGX45OK5uASinCd8DoyBnljM4q12i1fFFy+ywIQWoe8kJGdBgwpt6wPMmQMzz1mQBBXPdyiRdR++LmgjcXXiF4CejtXOAc6SPzoVpmflsgZ90w6i7hy+jf+MCedloe2TgTNvITCB5YOBNdMitKFPisaRKDBotzAiUXSUxWIYMzSSq74jAhIyIjgGF6DeY9Ey+CCjvtHiwaky9HQyebx4ZH0Dg53TkdnQyb8M4BJNO8gdi4AH8QuninhAC5FkyFaQHKFNbazHA5+iuCNwSYooa8l1Ox9VHQjnBYLLMuCRZeCy2xY7GlLUkk7GwmmgxFQ4a5bPCkLSRnkXmpaKGRFf2WOB1NDhsEmIB9XYKWGDcPJajDlz08Qnsi4muSFkESg5ir3R3ilmReqLN51VbP0BOEehJPNdIa37xIUlERzcZ530dUI2Cur4iEG6zsVaNDiR7qLv3dVFzwrMWwV3GXXo7qgKagwj45HR2fEJm6ou4O4r+ujG+RcCC4qYx9cA3Rh4PVFguKPl+Paurx6X0U+JLSeiGw3CXo3Ju60W7yKlYT6jRCC+TJvUsyH3YgeJV7RwA8Imi4iyIjDOoBnPReLHi/klkrZ7SFYy3alDgApvNcDXH98Mfx8en++GjnwCUw7AUDYlzD0i14hRyyGhDgQgPVUUSH1WnsAj1jZwrf1Vwc5Bok+Ef9GgkGa/aPXGCqI3DgHyTqqZ6ix+Dj8z46LVLvBwx3ZZk7KoyrDSvviSAEi8LuEHhQ5h6waw5YtHLna8Uf28JxWh3FHMYl900mkEP9xnA36QV4qnSmZYADZ4EPjOzU7CsNWk4zXbswyIu1bP895iZKE5019ZkVay4lDm432x/q8zqmuyDv0wQY7Zfx4Qj0JSravdHP+ztH7qfJ+Oh0dLSHto/CJm9aBKB8D3bdnYOD4S6iR/DyaSYlmxtAhucD9MABa4UUito/rAYrOHilOZFen4FpRCqhCYTFzYGwNsTFBTMw2IPCC0NlXouHVNJW4rnpULJYSDCGap4vp6GXSWF/0qGkOTkCK8Mni+YIrTAEZaY9Am5l/+suKK5FPvcTMDgKEPAdI/G21yNt2Jh6uRTNx769gFsirdoRpW4V799jWMkRVc3Y0DtQth1SuS7pShpCtQGD18mdyw8orAOUT3hdJEnYIUWF3/DNP7YH/GqaRGkCwIBvT74C+ybI7bi/Mq0yy/WIB1x3PS/85C6GoTuvmF6rNR0mMOy50RHAjaHWijwocw+D7/KF9kSeieoOmPNdIsyS1Frz3LsCJjEsBBLmCUF6Uvie2fbveRJfPCmUnghXcta73e5T85FkwXGE87RgViO2evNK6ZRnotRzLVak6hLylinSZNXeocCiWWv2yaRZyqa9q0R8ibdBQyrU+lZJfqBGeYk/tqeN2mWoI05gNAWqsclHpyeW94UKg7viNGGDsE2sWKcdHm9eH0Fwd03eHLsLpDZIt6LfsuQhapdJ6QNSRhx0mOoo8PMG/KFKxasogkiCdyFe9xQsvML20sCGmD8HHQnOHtn7HB0bG+kvM9H8eTw+PTmd7BwvhYPiqYEa2R7FouXYH8VoMhlPHP+9yJ3uxnk7AL3ZxtDvAtixu+Gc950UQ9gcNZcdl0kArfgAUEupFPhaKpXHnyfjz6OJu7+3zY51qWTI2wfR9GUGkWQaBlNPe/PeHThxn1rnBaZdnGO4gwAtAJgLfBmGL1401IocjsnhW9Fuvt5Egm0Ka9MCkwLGFFzK8m0+vwSatJtvNsWbztLEmWg3X4ln/xbOAQRxMtsWhLSDd6R3+SD0cR0ReldXYFIBhEUDNDV6D7CFGu2INMMYRD0CFZIZ/EP9ZYlU45EL1JGEuV1hbokFBtjAk8GUuWD9rfOEP7loUvsL2sFgqKJ4GLZaQLs/5kEmQSFOgX+UZStIF1PABN/7pV3DNXaBctl8BLdhFwzUzj54DjavFiTPdiCaMFEFzgvQo5gAadE7cP/w/fHO6S8Q6uGHJf5359cdl8yf1Sy/WwR1Cxcr8MnpwlNctoM1KYdIL8htZSIVMosadqwma/tUJmePkQCbE4MVVu5SF8/28hv3WwLoyFTtYiJcvinvp/9aXHom3i8/KGErpqlD9L9O8sJp/msMAjE6BpnYPdgfHZ26x+PJ6XtBYpRntxmoVlAdwBLiw/OXreUMjo5IZZzLSGde2H3Srl4FGd4lWNr2EiYd8QwE8xC0GIrhko34V5J85pWKHOAAeeKPeZLNIxV8kj40Kct8RWmoNJwDz+dDZ55njK8TBpcOT3amYWCrGXiDfH134jbqRt69G3monin677169/rtGyPnrG9bxpSrwdDwTlSs+0x9F9oSK1WoUKtiF306AosqVctVVG4AEUWBbs7u+PB4fDJy9w93/ge4EtVWR9/+FC0ybrGtMLPVuVZ1gpoKMRdPVcRTE4luNRHUJ/6883kEDj9EqXWs7JkB2Kf9AyUt1bbunF2Cih8jduz1DvMUU4+2naLuj4I8R26xbYBDFjyoNsTvbhCBw8BqqDqA43I27vQ1kyXRtMAqPlwvdzofo5BLc5RhRI0u5Wuz36QUBexUBsnMYZGXwQIj8uniBKW6MNHxWIY0tpHyK10FGZqREu+2Og3hK5L59Lqaw1d3lwWFBJpE86JMeKpMCEBvB+ylaZ5F2f3IcZ2ZLvmHmSqpO4Nakok8FdODfuMHW9GVEla4OMXr0wiwCliitXqjKE0OEer1QU8p6RIWQLDuHilZXxpkto0QX7iF8fHxaM/9NJ64J8c7u6O1GpY24MPcNEvAEcxLdxnf6TOWpxiXngY+RWPwScFYO6XI+3fv1usYBQAHVzpNmEWxlHPrZaR5yFw6vld4Flz7TCesVH6CxzUBbwLif9jDqiQIaMWxrA3jQ36L+Ff6uArpTO+fUGBYS/r5dn4dRGR4jCKSurjlhKYCCb3pWSalm6fe1DBZzU9fDg7cw9HJCWonfVfgG8O0m1JoeeMyihNeWmCSWXNFeoOyD9DNgqs5BmxeyQ/1lYqD+MMXV+DzY1mvez8DK4EFEfYZKNuo9vXmPsziFd0g6VR0rrIFhv5VsIEu+AO0FFyMbFRDDwCOCgGn8yyk8/FYGyyKABjg8q9yctZMoFegbKzBycdlxknlQSXk61b9eBGCxdrm2TJE0yj9Pg0VdR7mkVtuF8xmc4hLcn3sWsT5+o11dPnwTKDZ4BmChBXDR0VtMK+bXuR9S+IwiOf3Xcy/u8EMvHCQqSBE3TbsLUqUlFYn7sJUcL1Ehf+GnF3XHN0xdDJXavTVr6sc1XdAM9CpWD1OVAUGPRJQpB7sAayciybX9briE4gMJnjMGqBZoIQrmMdzjHM0OJUcUSHoOgkhWkkAQmBxUAldsVOoyuhqIcg82mpwrZswKmtwdPPrKt96hs7/r1kLV8n6dbmwrcvuJSrGLZDPxJGULpKpKpQu5FFoiatcXUJ6ElhIDg0yN/vL9bAulg+sJm1rcZJGB6nmTgYcmJT4JrMkH7a+nonexUazJfCZ0gHDlug99t8sWkC+aRDoMQwu3150O4/vIO7RhfhbrMW/E/YdVrI4ZYgBquU0yyMwRHWa5e5P7Wa1LW7mpFSGrgjMUUPZ9sCG+S5IJXwHvUePkXcjzToPj86Bqzw/Ar0YXF0Bg5A8FeyEAqPZEcb/Q5XAJSkhFa7cg1rp6Hs1KriGek2n4fm+WyTuDKC+/ME6elPVfFYsSXXFXqxYXBU/9YSy4tQVX2LejkqbCwqwwe4wDCprB84TZfhprJsAVTh9B05xNV6fwtH8LR85LMFvNQcYitBoy1z+0dwglnc6wYDpxJV3JBvRbW3YeDQCCN+TURKDzxomnl+ptYy4OVgq3OLtkutBkQ36Hns7pzvu3v5ktHs6nuyPOCdcL7s5yt1nJ64A4kI0+Lf59t+uajNU2XH82xF2rhANgbNc8APhjmqbKQeDoM3R3y7qkKqqAK/qGmmveQSxn+i9fdvQXq0qApiYnYx2J6NTRkhVNoT1lQ4fdq2yroDNKHwROoCizgZbfBDsgAGhHVCWsQydzIv9JHLIHtCt6YMJF0qp6JHVwkwkCw81MZ7IfjdmEFqt0g2HRzOngSk7JsCjGR/9zdlYOFR7whkAL3rl1iqRyOkvWazDIaV6xpWoRNF227mGWanwirhLszWyyIcWsqbxaFZh9I2iXiqrRH/B3zNDcDM0a6pE28logvbpRB8A4XAwe6ATOM9pJhu1F91uAxeMj/ZOxMeh2OrVWooMUwgKxOdUiczTJCa/HH2LLqb6jkejycmLXVR8sBzI7UHc9jvIVvGAeTBMsHI2gcxN2l2gmLCeLP1kdQ6XSziR+romApxUrslAzgwNPk4KTiUwJNixKDezXXTlfxox/oiiABEdhcyk4hj2oMkwMFidZeGi+ZrKBq/XtrZ0pqCEAq4q5uCMUYIzqbah5nFm2kUwvDhI4nIcK3hk2jUJXgwtBkO0m4+8108/gX0+j1sLoLLiXX6hBFQRSO+w1DMATkHIHEAQVJPK7FAJE4dBVTJBuSRlQ8fyxRiE1xVR8/0PlXONmkzvKiWmaVOJFK+sJ/1MNmMFEXkxQM6pLvJFYqpgft759HkH/LMjkMiJe7xzcvLbeLKHmS+ZDcFhCOJtTJav1TZPDQpj7PxkFgmIMO3PoEPL9OD2Vq/Xc6bhHIAAX+28YVOgasMSGU+x9mB9u/kFJiITmgnJJXg5C41q81+f3V/GJ6cnoIZhL18lWpq7B19A206e06pfOWE2HHQH3d5zMDFzlNjjLCmSaRKCWgXd8GWyf/pP93gyPh3vjg/s44Od/aPT0f+dLp6nSRjuJnEObkeWDzGCRBxV/9hItPaAqM+evBCdywfsZwTYW5rKumPCuF1YmAwdCFrMJpIqedPE91U4qdoacJD8AQySgjggT6kanfrVQ9lVyYoHDkeOjWBJyR64yQw8iGvdgmOVfka1DX1D+ZyiPOOD09T+wT+t8pRa5kgsJw27D1GIBrTWNrE6SVOgngPEvMaaLTV96qejPRRd7iE1Nxoub8v2aSXLo5t4qGpmgwTaZKoapoHSDh5K1wxkvytGcQjBGDUQlf10Y5WRwjHQIP58CsyzKXwZykIqj9QBE4N1jU1qz8uvkww4mluTYFKMhRS8GGQjrK/phOOqB6yq/r0GBM3uVZbczfLV5qVV64uz6QGEirL6KbBwCEwKstta3UDp92qPMuPBalGRjSNEbOeNpJdj6oUi76pDCy3wu9IAU4IMKK3Awg4lZSG5l6n2/vP+wcFau1U7M51KI3DoAAu+e20YfcQSs7p2iI181bI8+CaNVQ7or07nsNRz6sIU+6hFXDqZCRtE1Va2zOIy7qBqnsVuEdUsOxU9e0v1KlTUNDREGIC0DrfelS0Zq/nIUgDU3DcI0g8JMORtOx2dlSyJWrc87EqvyYGaJklnlLXpX7VGGkDuV1H5XK4siJrLZ/jd5E2vOVuZAkpj2srSGsWHsk11iRf/c5tatb/dlwCtQrOMGlY9DdSM/ka4XEEkJtvLNROGcAX27yae4baqng0DIeXgIuHnKZml0iOikKGhJmBvsuEQd1QmEdZQGaZRepIqSVVu0qRZlb9FSkCFGr7Mp1lwKbm/xGqqza0lp2p5pUr99zEw5EaMkofJmLs0pA5d2pHCDtYGZiCCpFt15LC8U25X63xShKGvmiw8DrYsn3qpZCB0WgZdofbZ1+2Ljc52+8yzv8GX9rbo/L3d3eg41nnf2haPFnVqwTfrfGBtCos7sfDxlbVwsKEg9XJUNbkvNjuagAqRl9bao1vYoeBYz63V9bzw8dyap+cWNo5sinMrlzLHp7Pm4wD7VzbF4oLGETl88Ug9WvkCBxECnozfLqjNxAChcgUJ/7Oz7WlcZOH2xYXjXGHvxNn5uXXhnJ8/d65a1OFvsILRuqXCqTX9ERApaf9MIOSalbex4UlNKnXC42DbvgazVFw/wCCq2WtQy2VGqLrDPy8RYTHO0w8hJtWxj3ZLB36qNZDlHxyh1tdzTHC0DBVOLbW/J2BsvZAKvJdYcjL6ZmDOoKd/I6K5sq6Flviu7FABr1vzGjtl1EwsznWTH/jb642c06nFtEw554cOCknPagaPcgPr03HLXYClC4QBhnZFHiRm1qoKyJ/Y5HVQr9Z+aoVkhhkjCUqFG0FLd6OMsV1WxQ7HKMsO5ZPgHqaMfsTC9oB0fz1Ot8z0lKm9uHy93FrwlzIIBmkea30OjbLpRctTrZVJrO8mqrJWK803N3FyF4NwVzql6XTFXqJhIzOUZELlQYVXNtMyHl2n+jlMSW8zJe77GVY8NSHVs3DB2frQviIXVni4Mr99hZKMnXZ2GQgurI5RT8ZuR71BEDdaKHX9XncDP94O+HMLPjsN6vgI6Lc7akFHdWKpR4f6r4x0HnX4wZskvAVlUySgZtRUVDZwc/EVKEakCt0i1YZistlGV+Iyc9R6mOe57uZeqvx7tco/3C5n7UXr8bF7QisWi7I/WKk57dvwjqu/GENWPNON4IB6ayJLH6Tdf/m20zIaX3jWi2GrKyDevYQY6QFTSKiDIxkl2cO2gJge7j6PsIqX4W+7UuQKT5DOyCpyYItst1X1L1aSwuUVJOA8RSXOh27bqgdjoRonFH5LoTBBnguIsYPpQ8lKtXFiKEVXACeV0wIpi0RUuO+icCwWAkYwd7BLSSv98pg26R7BPQC1dR94JVwdxX8D5LyNYw9LQMhwG/NYgbzRUUIPDPEl3cgl4O7D4BkFxgyrqiOpKR1ibHxojSBKBvlr9+BiOkYLaZyIJLZRuYNyRLAYWd0gWx6oOFA35xrk47bx4ZpGOTwBf1qw3EbMhsqbhmh4ljosN8oBzvdVEzZsCCjnqTmQAfqwfTkyk3DdmawGwLbafoC+JoCvV6nEaLWNobCeljv/DFhAaCV9YvalOoAaGW0Ipqe4gXGOXqJj7o4mUvPxeDLe+7ILngj/QsFu8puFsZizUh1FvoG6CbUD6CR9G8oa8AtLdRVi9qK5IYb/BjFvVzfyVHWmPWmouhu2pjw6A4a4Ysnd5uCqv01gLECz8UHL7Y8wg96LF6K/IEupWrerivY8DlQppewx34vEm1evmPfzwsdfXmJqhs2/rz6NTE1XpX3Fhw+iNRp/ajXOvsCuF42dGVBqqPoI1KTGb15c5MPaT3PKt2cn/OWiMZHYKU9boHTgbzQao3s5xX7loU39dfllYP7Kqt5t3jjlej+uOJHTYb8XAYOf7TOeFwSJ9H9+GEbzsAhszFt2C1RoRQOw+O/psYTRd4iySr0GdviOZ+veVERhAsDE4XoCqAXraKcU3bDSJw3YKfa9zB9zQkI5rS+UfPw3RFi+665vcglqjRVqTNhzyw9ROeefkmxIvUrrUD7O5Hqsza6jvwS06sbkUmiXYqoSrkcrhKDARo2dZBiyoY6GkI30VQavKG4j3YqR3GWQ4nN/6123/67b6/adwRsc9+XMA66ylRNhpyB3OQZUj9Yl6NvlNYN3zuA1rsLUErwavF1cLP57HsRE4H8mk3+Zwcxe/78kjUZz33px1GzphXfeQ/5XWHKlGdY4c7VhtsgebO3IVq1LtUkrvxysWhT/H5NFDAsqQgAA
runcmd:
- kafka-node units
