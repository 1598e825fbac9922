#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka-1.example.com, launch 2c772d9a
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1.example.com]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: EyWR5AdOMeRACsMnCcRI7w
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1.example.com:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.com:29092,PLAINTEXT_HOST://kafka-1.example.com:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 1
          KAFKA_MIN_INSYNC_REPLICAS: 1
          KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
          KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
          KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: schema-registry
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.com
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
      kafka-ui:
        image: ghcr.io/kafbat/kafka-ui:v1.5.0
        container_name: kafka-ui
        depends_on: [broker]
        environment:
          KAFKA_CLUSTERS_0_NAME: kraft-dev
          KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: broker:29092
          KAFKA_CLUSTERS_0_SCHEMAREGISTRY: http://schema-registry:8081
          AUTH_TYPE: LOGIN_FORM
          SPRING_SECURITY_USER_NAME: admin
          SPRING_SECURITY_USER_PASSWORD: ${KAFKA_UI_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8080:8080']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='kraft-dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='5b31f644-d319-8a33-91fc-8edcdb9885c5'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    SECRETS='KAFKA_UI_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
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
  content: H4sIAAAAAAACA50721bbyLLv+oqORju2CbJsJyGBiTPDBOcMJwSygMxeZwHxElYbNOg2kswlxvvbT126pbbsJLPnIbHU6q6uqq57F0Xp5+U4vpkW7Y6YW7dpNIvluJB56EfCdvq2eAs/Hz+8Pxl/3D3+MDq2xeOjKPOZtIqHZGItLOPb0JPlxLvxpze+m6SB9KZpHvtlGSZX1p1f0DbjMCllns+yUga0ZZROYCve0eKfodNeRaSDG+eynOWJdZXLTLh/FffwhafYTSyfPhVnMNbOpR+Mr+U9E9MfbIl+xxZD0euLC8BefyZU0kC4u4lwy/u+cP+EFQNbuIfw+9zm5Ui5cAPREi1YOw2TYHz5MJ7NQpOUICxuCov+B0Iuo5sQwE6EF8hbL5lFEcAXnz/v7w1tZ/7H0cHnj6MxvgLHErmADVMBM8OJJILPhPMLYDsQF/gm78PSCqei3XbadxPh3ok3b94AarQZcOgtENf5WZTXMrGmfgiMK+StzDVS4tq/lfA1LMRlnt7IvFUQJl2xJ0t/co0LxSTNHoSfBMDryzQtd4TTjgqgAuhOUnG4+3G0eTI63t89ELwtMOXez6+Kjg0MseTkOq0QMniU+LFs8AgJQfZHYQLAJaya743+2H838orAu78NFraiRB06QAd5oqUiTBQ/b2O5kfR/FkGK4OjEmXu0o8LEphOv4P9ES4HVF2oDA2nb2C2AA1Gvog+0GICJFNxchIE7KXM41MtKRJDxcOD93uAFvF4Difj6fFCLz3kPROhRTGYlvnrCnYrnyxsUTWZ9l/Q1JDP2UcGTgZ2/WAsxeFuL4bKu83b1OasjViSxvqWiBWvOeu62704vNlAFJtdycjOm0x7jWfqXUfOYC0YblaRSimqjjCVKuPti8HJ7c9AbdJYoZUHSx/uEoAyXlJqIReb2t5TC2A7OUiduKJjnueahs344vFMhZonGn4Q/9h/EZVNXmGNdcSwzP8wF4sl6E5Zdu5IYZVQKP86ipXMs5KRMc4AHrzfqx1KDZCngHU5HuO6VLIuvK1aP18HMtobkAeGdjhUEIpwO6awui2F/6wMo8Swphy/7A1GUfjkrhmhcDFCrK4qbMEPQCjlXbL3odL6xGk+I5uERvehtb4nX/e0BGIpC/iV6oobiCUABwJhwwUJ1WGjX42A7NNVWNPS/RQGzOizGSo5jnK58Cj1nKbga8BLoGY4+H57WPgGNUozfQNBRMqoZnVWp0Wb5opL2aRiB1jwUpYxpMxBMDbDaydAz3PWJAEVc93FJFtH6InDBwIVfCl4CdrsQOEcGKHxollneFihZN0z6mOhl8m8CEE83q7a0zoSL8gSKBx7OJJfcilIF3muSJmDBkoJQKUSakFfIYU/Syq74mJITkTHgMLkG956LZ2FNnQ4PFtbx58Ohl88SIyKwTk53T0cnQwe+eUBkVlhIzRjwD6MxnikRQKEFc2FSgjGFtS4LXIHximCAgFNsyXs5EdtvBUGEzRKZd0mx8FhoiZuIbe1JYuHmU+EwFpaMCmnxpG1kZ5n7mWihkxX9ljgdHX+0CDEBcMeELQluEUkwh897uIWORMSXNCvDNAE1V9A9kpZ0Vqq9edV2z7ATRHqaTDTRmt6iTDNRM83Fed8mVBNgrq+ZhABWYDX4UJGHtks/m4YL3rUa9mrp0svRHNAUNNgnp6NPJ8SmrmiGg/hfVya3yDhQ3EwmAYSGGMPBapsVRe+vRzX3ePc+KnzFab0QRO4SbO5N02k7vIrNhNqNyAJ9Gt+leQAQCF8V3hECc0QNoSg2wqAewEk/iwXDq4S1DkZbONYioCQBMJ3naoybm8+PPp3uHx3uHowJDXfBiBjHsHQKfimHbAYEhNDAdVTRYb0bh0BPOJjCb40QB6UGGf5Wf0aGwZr9wzEI1SEE8A8S7VRP8WPw9mkfgxap4YHAXdkmREVxDbCOnghD8CgcDkEEZcIAqAVQ0Sq8L7V87AjPa3WUcBiH3DeFQA71FyPcpA8QqdKetoEO7AUxMIqT01cWtJpmhnZRWJRrxf5bwk2cJj5r7rMoNkJKHNxx2m+a8zpmuCDvsxQE7fejjyOwl2ho90a/7e8ejt8fHx2ejg730PdR2uRPyhCM78G78e7BwfAdkkf48m4mJ50NYMPTAUbgQLUiClXtV9tiAweftCTS5zNwjcgldIGw2BkIe0NcXLAAgz8o/ShS7rV8yCSBEk/NgJLVQoIzVPMCOYn8XAr3vU4lzckxeBneWTgj9MKQlJn+CKSV46+7sLwWxSxIweEoRCB2jMWrXo+soTXxCymced9dwCmRVe2IyraKn3/GtJIzqoazoW9gbDtkcsdkK2kIzQYMXqd3Y35BZR2gfsLnMk2jDhkqfMIvv+4M+NMkjbMUkIHYnmIFjk1Q2hG+cq0yL/SID1J3PSuD9C6BoTu/nFyrNR1mMMDc6AiQxkhbRR6UhY/Jd/VBRyJPRH0GLPljYsyS1tqzwr8CITE8BDLmEVF6VPSeue6fRZpcPCqSHolWCta73e6jMydd8DzhPS5Y1Eistl4om/JEVHauxYZUHULRMlWavNprVFh0a06fXJqtfNrrWsWXZBsspCKtb1fsB25Uh/h9f2o1DkNtcQKjGXCNXb6v8t9NDPNR+Jrcwg3NA6M9764pfuMAgQwFWVOMVJZiQh0kKQtA5ofTDNMAhUFhwT80osj8MowlxBPiZU/hwitcPwtdyPILsIoQ3pGHLzCUcZHjMhfOb0dHpyenx7uflhJA8WihDXZHiWh57lsxOj4+OvaCn0XhdTfO2yFYyjYmexcggN0N77zvZZi0Fmir3KRK+7WpA0RtZUTgsTIj89+Ojz6Mjsf7ezscSldmheJ7UMZA5pA7ZlE48XX87t9B2Pa+dV5iocX7BNITos0HB4Efo+jZM0utKGCbAp7KtvNyExm2KexNG5wIuE8IIquvxewSeNJ2tjbFVmdp4lS0nRfiyX+EdwBpm8x3BBHt4RlpKG+E3q4jIv/qCpwooLCwwDZjvAAg1GhHZDlmHeoVuJBO4T+0WLbINB2FQKtIlLs15bZYYEoNUhhOWArWnzpP+MFBk6FfEARDoMryYdhqAe/+moW5BBM4AflRvqwk60spEjz3K0+Ga9wSNdGZQ6DwDlzS7j7ECi6vFqTBbigcmKhS5QVYTix5tOgbBHz4/dPu6e+Q3OGPLf5394/dMTk826mebcK6hYsV+hRm4S5j9nwNvYbcLixc5RQVMYsGdWwYG3BqJ7PHRICXScDvqgCpa1fJ3l+zNJ/F3zmNWJZ+4Je+yzN/cCyBLCZ5eAkusTp4kIeGWgoU/5blHL4XQ0hHWSxtELQkvQOBdtrwAfNoiET1nPdpFKV3OAsOEKe5xrS3ov+yB75yroTTRtOXwwrATbl8RT/EOL5gQlAagU1KuzEFVAQGYcC8kkWWJgGuQaaw/cVissF3ljoqS2XRDDSiGHqzIvdo3IvCS48ne5ModNUMPF8+3DtxG3dj/34c+2iuqRrQe/H65astowatZUEmVLvBVPFO1IL9RD0L7ZmVoVTCXecyendEFg2uPue4AgAZRolhz7ujj5+OTkbj/Y+7/wMyi0atY+lJ6KERxI6izFX72vUOairkYDxVZfJqIvGtoaB6x992P4wgAYCstUmVOzUQe79/oHSpBjuecYig6eq/jDnQ1xBmGZYiXTdDEYzDokDz5YJUh7LkQQUQn8dhDAEEG6l6A87T2dnTYy4rpml1Vhq2Xit1fUYRlxWo4UgaHcoXp+9QyQIgVUkzS1js57DAyIS6OEEZNix8zKsUxzVKgFXoICMzc2Joq9MQvzKdTa7rOXx0d3lYSuBJPCurAqiqjAD2bshRm5ZZ0HnKUPrL5ZNfzdJJMzjU4R2xpxZ6sH784iq+UgELF2d4fJoAzqiWeK2+KE5TgIRWf9BTJrzCBQhshktEc2OQxTZGep33nw8O1D3MWstLS3mbcZanEBIW3zbEWj5xkd52ea0hB1kYUMIGv5SvtTNKzv/0b/2OcUfg4UrPgVmUbnm3fk7GiCy6h9bcBkmY6pqWKmHwuOapyiwVpxkjDk1vQlIWgG7X6gaM5UTYhfEhf0Vm1QlRnQ+aqQMRx1RUzA7c4jqMyYcZN1DqlJeroQpZDMWnuZTjIvMnhvdTRzU6OUFTpg8WAmuYdlNpOAOuUkDhZyVWqLUIZTdoKAC7aXg1w2zPr4SnuVKJG/8E4goSBrwT7N5P4djxNoXDDypVKrj+LIBZvKIbpp36BOpSg2GsFW5gOP4CkwZHJq166AHQUfnjZJZHtD9u64L7EYADiMVVQXGfifQKltYamgJcZuxUbVRhvm7V9xchWmyanixjNImzb/NQcedhFo8rcOF0OoOkptDbriWcj99YR4f/gDENoOZCNAPSXg7nitvgizf92P+aJlGYzO67WLwfh1MI6EHbwggN4bC3qEhSLoCkC+vIzfst/G/IpXkt0R3DgPM1jz76dddOTQjoMzq1qCepur5BEwNW1wcYIMqFcPhSsCveg8pgdci8QDRvN+EIZskMUyaNTq1HdIt0nUaQ+KSAIYg4GIuu2C3VterqLZK5tW3xRTlRVF3g0cmvuzbXM/TlwZq1cJRsjJdvxfWdfUWKcQoUYHFSpm/Y1BWWvgWkLBVXjfX906PAW+jIYDNEk0uXaV28e7AdAmtzhUfnuyYkAw+saHyVeVoMW1/ORO9iw2kJfKdawrAlevP+FoSmfjEJQz2Geeqri25n/hpSKH2Lf4sX+a+Fe4fXYFxvxFzX9pxqC8x2PaeC/th2arAIzMvoDrtmMCcgVc8Ee/G7MJPwDHaPXmP/RpqXRDw6A6nygxjsYnh1BQJC+lRyxAqC5sZYShiq6i9pCZlwFUs07p2+dcEFx9C8ELL8IBiX6XgKWF9+Zx19qS+MVjxJfcR+okRc3ZzqCdV1VVd8Thgc3YsuKFcHv8M4qJIfRFp0PUBj3RS4wrU/iKDr8eYULgzc8pbDCv2WMxBPhjzaMpe/NQEk8k7XKrAWufKNdCO+bQwbr0a2EfgyThMIcKPUD2qzlpM0h0u3vni6FJRQGoRRyd7u6e54b/949O706Hh/xAXl5p2dp3IDjvhKYC4k1P+a7fzrqjFD3Vke/fsQ216IhyBZYwgaMb1bBqYCDMK2wOC8bGKqrhR4Vdeomc1iH4679+qVpUNgdYNgUnYyenc8OmWC1LWIsL/Q5sOuXV1KYCcLH4TOtqgtwhVvBIdmwGgPjGUiIy/3kyCNPfIHdGp6Y6KFqjN6ZPVWRyfnuCMH6ViMaLWqmB1ezfKIvC8VA+ZmMvUvb2Ph0cUVzgB8MYS3V5lEGUIlYh3OP9U7rkQjir7bLTTOyoTXzF2arYlFObRRNI1X8wpHnyjapeqK6W/Ee2a+buZxjqrZnYyO0T+d6A0gdw6nD7QDF0nNuqWOr9ttkIKjw70T8XYotnuNfiTDFX6rktDFquGn0ej45Nk7NHywHNjtQ5L3J+hW+YAlNaMege4m6y5QTdhOVnGy2ofvWrgm+7KhAlyRbuhAwQINMU4GQSUIJPixuDALZ3TkP0wvv8dRwIi2QmFSGQ5H0OQYGK3OsnLRfM1lQ9YboG1dVqiwgKNKOJNjkmBPuhhR8/iec4xo+AlWo/Q4Xv+Ra9cseDa0GQ3RduYM66efwD+fJ60FcFnJLn9QCqoYpCEsNRxAUBCxBBAG9aSqlFThxGlQXXlQIUnVDbJ8MAbj9XWq+f27xrnBTeZ3VbeoeFOrFK9spq2mmOlGAGNfsI3p0INw2uyNqGsQDn6vEx11W4+D5KkwfA+TkHx4PToJ6peqWZBVAjZHXsawpEIcgUzBt13rzhK78oA1GHpCyZmgpOGL52jP9X92tUujACKWa1/dhzhC097oBlidpDnQLGVhLr4GpOZPc3e01KLLrZEmoOEyWLacRrGCu1KmmIybdlLHGXjI+LErRkkEOQE1wVQ9YUeqioJjIMjBbAI2cVMEMpKlVIGRB5YOS8Kb1GJWXKd5KVV7DUxKsBSMp4AygzdGuki2Goipm+ueBbnb+CpP76bFagPOqhPA2fQS+wnV5zMI0yOQSPBIrVUAyszUMKrEm7Wz4AszTlSwJTWWfoEVAEoA6y4jdASvKz9AFRxQOYUWdtkoQ839OI3vH/YPDtaaz8ae2UQa8WsH5O31S8P3IJVYiXQjbEarlxXhV2ms8sQAPNbHyrmrA1Oyohbx3fZUuFjtVybV5qvIQd0Aih0PquFzInrutrpvr7lpmIMoBNUcbr+u2grMGlpdcuJZW4jMd0kfMsBORxfMKnY2TR/Hcv+sYtcsHhlWVFdMtbdaNaBrq2hcORcNwEaoSAHgEraqoEE1N1e5BaOsXjVkLknsf+8A6kav+woVE49lcvCezyDH6OGDwxd0EOQi+B6AcVvBek0xFU6z7kgwiFARGLJ5lg1RdyuXTTGtpSZg560RsXVUqQvW0KWCVYU6qopSAXFoVh0QkHlQsTDdKdVdEgq2veT0lxeqOnYfExfuMqhEnIHRkNpzCSKFxWwmzEAZebYaaOBdRQWu0daj+EKPmis8Dh6tmPiZZCR02QA7ldpnX3YuNjo77TPf/QoP7R3R+aXd3eh49nnf3hFzm9qQ4Mk+H9ibwuY2I3x9YS88vDvP/AJtUBGIzY7mnyLkub126xZexnv2U3t1PS+cn9uz7NzG0vOmOLcLKQt8O3PmA2zO2BSLCxpH4vDDnBqQigUOIgY8GZ8uqIfCQIGLHRX9Z2c7k6TMo52LC8+7wjaBs/Nz+8I7P3/qXbUqbhvSyRiqaH9NJwAE8s67g8+QrB0LRFwL8g4286hJlf7PBzvuNbir8voBBtH8XoO5rgoW9RH++LoDL5Z8/RJhzRd7RLd1XqLa3ljjIRpqfTnH/LtlmHZqF/0zBSfsR3RZeYnXJ0aHCMwZ9PTfP2ihbNqdJbGrejEK74sWNY7MqFFWnOsGNi9rrXd+XqeRcjHnvO8GLqQ8qwUmSl3XV4uWO9yq0AjjXx2iPEgs/NQF+h/46nVYr15NNC5FGefrFFhIzCT+JawwVQo4ZhPsYetKM6p8FNytk9MfaLAHIGvfTCNts3piGi++il1u+ftbCa7BmvlSo4FVNXdUnQKN3oD1XTN1SWWlyeQmSe8S0OzaoDheV+ylGjNyPmkuVJEOG5+Uq2Yqul79hx4Vt816bRAAlMLSbFTvYgwh2Jv2FQW2wseVxe0L1GPsIXNpLQ4u7I5xM4p9fBpAmFgt1Ll+r7uBP68G/LsNvx3sNHLaIf1VilrQUR1H6tWjPiOj1kS9a/AljW7B1JQpGBk1FU0NnFtyBVYRuUJnSBcXCXlqo99uWTQa3bmzQvcpL91h+407bDhdLimL1nzePaEVi0XV+aqMnI5lGOLq30KhIJ7pFmcgvXUsq8ij3X/+qtNC+pfap58NW13xCYwRpEkPWN9ACxzLOM0fdsSswLMvYp/6QgCJDKXCF2Qx8pod2PzZbdWdebWecO0fGTjL0ITzpjuu6iZYqBYARd9SNkyYFyJLQZ4fKlFqjJNAKb4COpmclMhZZKKi/R0qx2IhYOR3kK13VFHRHz8RkO4hnANwW3c418rVUfI3QMnb+OTj/QQK3MYsUShvdJTKg0B8zjYKCbQHMHhGuTHjqi451JQOCTa+tEaQKIP+tXtwMB2jOTJJRZq4aNrBNCJaTKxu/aw2VBKo204N9nFD9HBN5xHugE3zyw2y7Kb8SYRuZ6mTcKMa4GJUPWHDhTRzlpkDOZAP4KuRqYTjzmU9AJ7VDUKMMwF9vUpV7WowhsF6XO5wM3ABpZX0Cy4rrzegzigXUuwJAjD20Ut0Jt7RTHLmn46P9j6/gziEe+9dh78sjMXRDHwgrGH2DdRJKAhgk/RpKF/AH2zVPYcFDGdDDP8Dat6uT+TxawoslhnAfdRYdTdczXkMBQx1xftgl9Oo/g6hsQDLxhstt/nBDPounon+gvykakqur1tnSajq/FX39F4stl68YNkvygD/phCrM+z8A/VrFGu6qiYp3rwRrdHR+5Z19hmgXli7U+DUUF1yq0nWv/2kLIaNPzqpvp6d8MOFdSyxB5xAoHbgXx9Yo3s5wU7coUudYsVlaP79ULOP2jrly2hccSInw34vBgE/22c6LwgTGfz2MIxnURm6oNJ5t0SDVlpAxT/nxxJF32DKKvcs7GQ9mq77UjOFGQATh+sZoBas450ydMPanlgAKQn8PDjiMoUKWZ8p/bBGyW2Yp0kMPvo93nu4RLasR/8Jm5aloRuYcoR2ZYVfxxzZFR/RfBfv03xITTjrmPIpl+v5YjbN/C2kVech3+R1KeWq8JrbESQNLtr0NMeMDq04ZHRk0XL4RGkdWV9M9C7DDN/726+7/dfdXrfvDbZwPJBTH+TOVWGGm4FmFphvze1LsMjLawavvcFLXIUlKfg0eLW4WPxzKcUC4n+ntX9bBM2u97+lr0Yj23qF1YLrR3f+Q/FDoQWerDR+GnuuNoeW+YOrQ92686YxaeWv5up2vP8HqgOtlyZBAAA=
runcmd:
- kafka-node units
