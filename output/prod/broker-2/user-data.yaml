#cloud-config
# kafka-cloud-init: broker 2 of prod, kafka-2.example.internal, launch dfb71fcc
# Troubleshooting: sudo kafka-node status
# For Auto Scaling, set data.claim and route53, or a new node has no data.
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
          ZOOKEEPER_SERVER_ID: 2
          ZOOKEEPER_SERVERS: kafka-1.example.internal:2888:3888;kafka-2.example.internal:2888:3888;kafka-3.example.internal:2888:3888
          ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS: 'true'
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        user: '12345:0'
        ports: ['2181:2181', '2888:2888', '3888:3888']
        volumes:
        - /data/zk-data:/var/lib/zookeeper/data
        - /data/zk-txn-logs:/var/lib/zookeeper/log
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:5.3.1
        container_name: broker
        depends_on: [zookeeper]
        environment:
          KAFKA_BROKER_ID: 2
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181,kafka-1.example.internal:2181,kafka-3.example.internal:2181
          KAFKA_BROKER_RACK: ap-northeast-2b
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2.example.internal:29092,PLAINTEXT_HOST://kafka-2.example.internal:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false'
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_REPLICA_LAG_TIME_MAX_MS: 30000
          KAFKA_ZOOKEEPER_SESSION_TIMEOUT_MS: 18000
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        networks: {default: {aliases: [kafka-2.example.internal]}}
        user: '12345:0'
        ports: ['29092:29092', '9092:9092']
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
          SCHEMA_REGISTRY_HOST_NAME: kafka-2.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:5.3.1
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-2.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
          KAFKA_REST_PRODUCER_ACKS: all
        ports: ['8082:8082']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='bca43970-9793-6710-601a-296075886c8c'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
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
  content: H4sIAAAAAAACA508W1vbSLLv+hUdrSayCbJsk5DARJlhiLPDCQE+ILN7DjD+hCWDFlvySDKXAe9vP3XpbrVkk8zuQ4KlvlVX172qVZRhXg6nN+Oi1RaP1m02mU/jYRHnSTgRttOzxQf48+Xzp5Phl53jz4NjWzw9iTKfx1bxkI6shWW0BX5cjvybcHwTemkWxf44y6dhWSbplXUXFrTMMEnLOM/nszKOaMlJNoKleEWL/wROaxmQNi6cx+U8T62rPJ4J74/iHlq4i92E8uVLcQbvWnkcRsPr+J430+tvil7bFoHo9sQFQK+aCZQsEt5OKrzyvie8f8GIvi28A/i7YfNw3LnwIuEKF8aOkzQaXj4M5/PE3EqUFDeFRf/DRi4nNwlMOxJ+FN/66XwygfnF1697HwPbefztcP/rl8EQHwFjabyABTMBPZNRTBs+E85PAG1fXOBTfJ+UVjIWrZbTuhsJ7068f/8eQKPFAEMfYHPtH0V5HafWOEwAcUV8G+cKKHEd3sbQmhTiMs9u4twtCJKO+BiX4egaB4pRNnsQYRoBri+zrNwWTmtSwC5g32kmDna+DNZPBsd7O/uClwWk3If5VdG2ASFWPLrONEAGjtJwGjdwhBtB9E+SFCaPYdTjx8Fve7sDv4j8+9toYcudyEOH2YGeaKhIUonP22m8lvZ+FFGG09GJM/ZoRQmJTSeu5/8bDQVUX8gFDKBtY7UIDkQ+ih7sxZiYtoKLiyTyRmUOh3qpSQQRDwfe6/Zfw+M1bBEfN/oV+Zx3gYSexGhe4qMvvLHYqC9QNJH1za2v2DJDPym4M6DzJ2sh+h8qMqzzOi9XnbM8Yrkl5rdMuDDmrOtthd74Yg1ZYHQdj26GdNpDPMvwctI85oLBRibRTKEXmjFFCW9P9N9srfe7/XZtp0xI6nhf0CxBjalps4jc3qZkGNvBXvLEDQbzfc88dOYPh1cqxDxV8HfEcTwLk1wgHMwXSdmxNUVIoVGE09mkdk5FPCqzHHgLHm/kH0u+JEkAz4B94XlXcVn8uSTVeBz0bKmZfNhYu21FkUjGAZ3FZRH0Nj8Dk87TMnjT64uiDMt5EaDwMKZaHlHcJDOcWgLnic3X7fYzo/EEqB8ewevu1qZ419vqgyAo4j9EV1Sz+AJAgGnMeUECtZkoV8NgO9TVlnvoPbcDRnVSDCWdTrG71Bn0e5aBKgEtgJL/8OvBaSXzUehMsQ0IGU9e92gvU4USuxeamsfJBLjioSjjKS0GhKcm1CsZfISrvhDAaKsaa7SG0hUnFzy5CEvBQ0AuFwL7xBESH4pdprcFUtYNb31I++Xt30RAnt5ML2mdCQ/pCRgLNJi5XVIbktR5rVGWgoRKCwKlEFlKUj+HNYnrOuJLRkoingIMo2tQ37l4lVS7U+p/YR1/PQj8fJ4aGt86Od05HZwEDrT5sMlZYeFuhgB/MhnimZrSIZ6ED8FGly0JRsqoBNkJU3lMfwWaJ4LnBxCnVnwfj8TWB0ELwNppnHeIz/CUaIiXii2lOKbCy8fCYaCseFLEFnfaQuyWeTgTLupU0XPF6eD4i0VwCph3SMATHcMstNplOLrxsvG4JkURHdU+JjHISYeeLX4LnEE/xHvx+l1X/MSdxRpo9G3+jfzNtI4LDGEBQlGZzUHw1BY2dRFhNUtHjM8Kd0WZzUR1Hh72ex5pChnm+ArhOMHSXA2calShWFS/TZkIz4rDuxXhquEoaagLyvqT08HRCaG8I5qWJP7XidNbPGeQCbM4jcCqRPMPRtvMg2p99VZSgVy9h7Ikm5VJlpJFyQPh+C5BnN809b3Do1gCydVoW8Cqw7ssj2AGgldahgTAI4KGs0g0wkv1Ajv9KBY8n+aDyo518Z1LkyJifOjOfRXEzcUfD49O9w4PdvaHBIa3YECMY6idQljGAUsYAdY3YB25P6hWY+vpBdth2NawjpBqEOEfVDMiDMbsHQyBqA7A9n+IUQR2JT76H1720N6J1XxAcFe2OaPccTVhZXgRhMA6bEkBwZtzwKwF7MIt/N8r+tgWvu+2JXEYh9wziSAOVIthqVIDGLm0pm2AA2uB+Yzk5PSkcNbdTE6cJEW5kuyfI27CNOFZYZ9JsWGN4sttp/W+2a9tWiLx/SwDQvv18MsARDHK8I+DX/Z2Doafjg8PTgcHH1GtkscVjsoE5Pr+7nBnfz/Yxe0RvLyaiUlnDdDwso/GO+xabgpZ7WfbYmEJTYoSqfkMtC5iCbUrDHb6wl4TF+xelflDTeSTvR+jXDwZ7B4efDwRr2AoCEEWvUDYP2/30fQHTFV93uuRbdNiYoG7obABqi0Fy4nWo4k2gCvKZBpnYGj33ojLsLhGU9wmgbjxXsrxcjTznceev+37C+RZdPtqljIxIqjMMpxMpAVSPsxiQol4udQzisFekP2ieDQJ81h4n5Q3bXaegiJmDApngIYK+KWmygauY3ftLimvRTGPMtDJEhAwn6fibbdLUt0ahUUsYBPeAqiNtENbaB0hfvwRPWt2Khv6mNpAabRJdQxJ5tMrFH/w8jq7G/IDnk0f5Qw0l1k2aZPAxV/61LBplE1nGQAD7g2ZU2y+Idfi/NL6iPNCvQmBe67nZZTdpfDqLixH13JMmxEMc661BVDPREl3fhkXIcYfdIMy1l6I6gyYg4eEmJr0sedFeAXEbmg6RMwTgvQk93vmef8qsvTiSW7pifZK/kqn03lyHomnfV/4TwtmGWKPzddSNr4QWl67rBDkIRSuKZqIGN+h4EH17PRINdtSN7+rRFWNR0HSy631bI1+wIY+xG/bBVbjMOQSJ/B2BlhjXgxlCGAdPSEkvia2cEHzwGjNu2sycZkziY1JK6D1JhqGE9mRknfD4mbIQYlC2j+Aa8W7b7pyae7hhbPEu4WeIMzB4CXDpEBrzkMEx7lwfjk8PD05Pd45ajIySWtzHZZLSVRY8A/EkpS+QDBOy4CpvVCKxxukwvW9D2JwfHx47Ec/isLvrJ23ElAPLXSOL4BaO2v+ec+foZNfoID2Uh0mUfIdlrOl5ISfWnY+/nJ8+HlwPNz7uM2uiZal5C8B50ZxDr72bJKMQuUPhXdg935yz0sMTPlHQGoJKjrQitg4mbx6ZckRBSxTwK+y5bxZx22vC3vdBs0JNgNY4bq1mF8CRlvO5rrYbNc6jkXLeS1e/Fv4+yCS43xb0Kb9tgATFSU0LIaWtsCeatr3Qq3fFpPw6gpMCei2sEBDMdO25OC2mOXo1slHQEs2hv9Q3tlipjYmI1ng3k0IBpumkBOrKeTjs1OgWCZsehU2gaIxrAFskIy+RYfc4TukRxpzQTMYpFaWD4Hrwnn8MU/yGGTwCOhLGgUliX9yY+F3T5sEOMYrURQ4j2BxgU483dkDo8vj0YJEiJcIBzrK0N5CsK5zqQ0sZ2w/2jn9FRxw/GOL/9n5bWdIloPt6N82Qe3iYAk+2au4ypBNiIZgAf87KTxpXcjNLBq7Y8ncmKfSch95E6DmUjBgpKXZsaVQ+DOD7cQzOYtU8cIlZF5nRbnt/N8hcMzgCJhmd39vcHA6PDo8PgVOIEYr8tscZPMGYhWOWLx/ueEKE216fh0AiNMintYDWRRZK0Z5MiuD5XmlGQ+eMwhGXIBMPxqDpl/LXI5Ph0kUT+XzzqfPO0NjC4dgTe+ecqxwHSPNHE1RG7cdnBePicGxxYrZMVRMUub/suwzbY6CDQwRoxkAC8Uf8yyfTzlWWNnVnbUKKdss0XyyQvRb32XCSOO74WgyB1rIDWSRoGJxFbAQ1QOrWOKRcA8QXdRtW5x/Po9euaZt12pRk3gfiDds9OFMsxhNhyZT6vm94joGPj+37GoHdfxXoOgjWEk/bRtjOr4U/75keAX+/Sfhnl24pHAxgWLQuUEws8kcJFAR+PMi9+m9P0kufe7sjyaJJ3sgPzEz3YnbaWca3g+nIepnipB1X79783bTyLso3otTjFdSvOROVILkhSIJZYpJVSmFSeWEq9URWHS3FEKnegJwjUu0c3cPvxwdngyGe192/g4yAhUTHYkKWVhqwEwS6LbcpSdhsKvVZNd8qmiZI12yI+GwIRzV6r/sfB6AF4vKpbFDb2wA+WlvX8qxatrhnO3DyhuYsreqZpjPMBTveTO0TaZJUaDq8DyAIy75Jdmd5p4XFr4fJlOwJAspndRiHMRiq49+5rFG5s+2phtyJ9lRkEIwLWbI5rAh9/Gxc4LeaWeAvRYLV7nWphXFBNlhfpSyc7W8VdFRudKsQJGFiKPj/93pORQwhJl0XIlpeRrmMMAIFnSwg1RZGHZ81FEAzwiwa6s0npjBBZ5tuRvCx0Ev3YcJ4y5PyhiwPJ2XOr0g45IAvZfogyHuQBn/gUMhZvDyZzNw2fQ7lOdA6KnYC/QaP3gSrxQ+xsEzJA61AQ461HAtWySmyfZGfd7vGgKaYIENNi1x2nPjJTPFFPdLTsIYj17GWMliX6ldaRJecDjLM/A7iueVreIDHPTtpSR09YkNcpklEek/+Mvqb0Yk+q/wNmwbiTofR/oO9KLAhX8b5iQdycDyo7AMbSCYsQo8y2Agv1eolzEaeSAMETtHNwlxLMxuVzwP+OeQkgfvA27FjVYOQhVZMZ1X2hzvQp9JBKommZIRY6SBJTHUUxYSWHQGx3kcD4tZODLMH+fT1/394ZfByQnKVo74J+Ph5SRMbxQ1gKMHg260oOFldEhChLMSk0qK7mY3KLsA1nFyNcfoQ6gprjlSMokkVf4TiSvwYzFb37kfA6FgnpONUkoyyOnDeQS9eEQnydrVsVSRPEOlSBBB6PwBwhbOMbaqVw9jocIao3kOmq0/LoA+rgqCBAHwQF2Ke/UWdrNqF0tg1wI3endoS1RL65X1VlaN+vYghI7l3IuVgI2ms+dxK7H2MJ8O9azJeDwHH7zQ1t23EcJ0YsxAVALPBKsHzgkwSRk8yvMAm2I9nIZ/Zik4WfP7DibmkObmKTBpMkExG3QXeo9aZQEZYo6omZvG/wJOuylGaBvqgVO0ijhWpYybM6BGalccAn6ejCKB2AJ8hjAH0HwhHE7od8Qn4DQMz5rJf7MyAc5kns7RvlXgVOxHGeDrbAJOeAYQAhOAjOmInVKWRJjVEhIMY2nb4iIX2pFOvhMprCp5UT1UYnDFWDhKlr/1ihZVb6O38qzFbaanVQaf4h44aqhyy08CK0gmBpqdXiMRjnlF26FpbQ5NqgiKOZMBB4bi/ozzrAjc389E92LNcQU+UxAscEX3sbcJZkxYjJJEvcOYyduLTvvxHbjeqgLnFotw3gnvDlPcVdzF9h29BEZefEfP/tRyqmlxMn9G9ScVgtlx1fVObCPcJbMYfoOApMdpeBObCWB+OweqCqMpCNDk6goIhPipZMsbCM2bYgwskOkX4hKS/NJSaeSUn0tewzE0k71WGEXDMhuOAerLb4yjlioZvKSAqiMOU0nisupBddCp6I74mvJ0VPOwoLgRqCuGQcaqwY6j/By962SAFQ5ag/VfvW924SDVLS8ZaPBdpy9eBPzWNYd/MCcAR1PFzTCIvtRGvDG9bbw2Hg2vKQrjaZaCQT7JwqgSazlRc1Kr6MDTrfvyH3dOd4Yf947BRT883htwRqeZj/elX8P2JJjwGIj5Yb79w1Wjh6xHOPzHAZasEQ6BsoZgksIZNSaTdglBW6AzUTYhlTk9HtUxgr3zKbjOovv2raUMbJnCM3d2Mtg9HpzyhlRAw/6dFg86ts4K6tCCo7xGKmnyxHvBFh0g2gdhmcYTPw/TKJv6pA/o1NTCtBcKDKo3y2nVaVyGKIlxRXYB0Fd3Xe0RwKMZVovvS4mAR9MR/MFfW/iUOcYeAC86CPYyksj/0CTWZj9aPuNIFKKoxb1CwSxFeIXcWm+1WaRDG0nTeDRzqOpEUS7pHO9fMBPNuIN1FyZlZTMaXqgjo8kng2PUVicyc4d4rXh52cL2gRmy2zh/8EjeYPEB0KVHsozesJ8opYysfmyWbNbKcE4Ovx7vDszKlModQ4iA5CuoFIicVVdJckRhSy/ZtqtT5Jce2vqLuv1c5YTMRXROuM74ldptokOmZJaqYUynRDqr5kk0JclzgNRNfiOoIA2PmiMpX9V497FxzDJs5S+ImykFqOKGBnHYpmQhwGFSFc/D7WhkcxHwErIlBy83KPd8NaIWS4sZiJIBt8B1jVg9PpHiwl+MRsosi80uu19yHiYYtiJ5nspHZ8wriUJVHeC+ojUTowtsVGoNURYBhFi2PE5U+MJ25JQ1Pwdg2OjKTKeRW5BcizPxoapM9fd7EhmZmyLkPC5DjJutb3Uhd2aEZVUBizlQcj6Wi5EthwYfnBiGEm3n8WgwOD754QextkAufRE03hHjm8vSbOrUONzLQVoz1aZLMyscalOyWp6mqhN2z/fXfbFYGQJH8dHQRzqUPQthsyCsI7Eu8wgEFK2gMzSBQxsTZkolcFUkBJPvnocyAeN3UYwBs1N4iFM4dbbDUCNJ30A5SQeHw/3BzkecSOXHWl7viSKm7tLxG4SP1InORmBjyH39Yu380tG5wPNL2zLYwUSzTkVFMWYELmMziC6ZRp40PQ11JtD2j+VP8JzU8v4Lsqv1Np72itxsnlG6ef/w5NQDAlGFh7yONGFMCadOub708kG3tImPBh5XtVcbtmt5g/Oygvv88/nJK1dnS87TKuU652iTYVlodFKJhyKjZyiIXEcFfojyQLlcK1FZYayGIqEpXtbTGMJFxn3v0uB5Thz+dngKJEq4ZjtADhaIPucRh297JocuOmIXqQwM+II9eBD/6+LjwYlArQ6IwOJ+LBvqmDA1FRYXTLmguvEYwWeL0LEO3BMKaWPJKHsScnsdlyRKjQ6ashTEqBLBtaosN+RLB9mYYGY94soiClPUUBCKAsm3AtFLxTqGLA3+LapjwEagTYlaeYBtcaGEt9qQ9PNxZSxBUYEGQBywb0fsIVDoKk0w17hUBhFPQCJ5nIUuCGZV66vDBlTdy3Vm64T7u2w+wTI8LNmh2ltFRVmqhkhEdoTDYGrHsrYeF3BxCRjiI3DWKOxyJhxCTyDWzl6AMDkXF1hDoHhTcgN2sU2usGvVysSaWTp5qB/0urh8EEnUsVecjxz/lwVVjfjVCSmRgm21+mWFGqoUmoYPXAMwzfJYEjagi6kTXNf6uQHesRodGSICODioA3J+CscBO6lgJPQCH44AwxTAJGckkKU+P4BJnIwf1hZVaRXW4Jlj4EhaHJaWL3hKIk8ggQc8Y66uecjmADdniJDrJYIJcoIPdw3o1jVg4VWYpAjtBPR64OriK6ZGDvYWrJ+S8sGjCjXFOPptFI/D+QRzUjSNK4ugHXqis5nEZSxnE3IPHaa3jtpKhxOPrhj8c+/U0mMBx39tYMB5TDKJ3lhtK83AnRuD0VLTD0v0sjLzRRrh91Psuy1+InXQ+inorH0K0aqHV63eefHUOo9etTtrwNVgsnbUMsF5v90GhWGRrBdeLhUBwrNN5U98PGV4E2Mk9o5q5ZFrCbR1cXedwMHxraosE7AFzczbmmWZaGReEw3GrS4aaTJ/Ana4pnBTaERAqZShiYtZllImBYO3IBFabEToTIQc0ZbFGnreVZnUyoR61FaQtOvImlpRSwBi1LTktMMKUEzlSeltcYpTtdVKIyk+VG/W+x6RQMTdyhwp8Nvur4MvO6zRFFsvKx1K8NYmrVOOnM7jeh3hyFkxAVRpjZ5OlQgi2vmsM8vgDB8CtASBjMhVVVMiLswyALsOq12FaLjUr+EDFmzyZPNyNi/FLM+AHaaFWRBE7Pzd5Oq3fHwQW7QUBjukLSv353kKrHbd/KL+Kjm3bDGpqbXRpKEAqZJyHpO3BGvW3E0OUxAiU8C2fo/14WSoKhS8CmxZoNJyHnmuv/1tzUGLbgGkLS00bpAuq0SQmqGmLCqSIgiqTjr1rmHi7J7hdHPIXNvQ9YOp+c9cb2+2fzN42MAm41tn7U2DVIZ8zIKdKlVrRgJZ+IMeA8jZUyRDOqX6eK4t+rJzsPN3WPZo5+TkH4fHH7EcBRRIGE2TdBtrFFdGw54sSsR5xcl4KvpdoHUBTrj3WXiiKr3a6na7vvQ0C3FueeThezAwTkdoHtl/3vwKHZEUTdFSg9ooxPk8/BWMkhPwO2GuSFYmOLv7X0H9Hr+kUb9xLUvQ7/Q73ZdFDFCCXjvKszIbZRPU1IPdr8d7p/87PDo+PD3cPdz3jvbBszsd/PN08RIYe7ILTA8mHrhFKPJwp1KRDIT7EVD74imcYArkAa/bAuyuwjXJXaBA44xhYBb42aw070BV1Q4OtlfhAnl1Bl9S1BpTeUmaUDy/ejuKqgd96ZdlPiyOdDtNSrMQpSIYnHAcl6CT5G0yW0fGqynpF3LsCDkcH3xHRbT/19YrNsouRL2ep/MwnWDIt3FNZ7mTwkazPAdT+yumVLhqro4RXNFhx9CcKKhPy9ETM1KqMg3IRljL0BGDdALqnk1vtva5wBmDa/gOREU0HyFBo7HOBpHMjvigjbHME/B6crqzehGZ+UXUI9Fg3XOzfEN2UReggSpKjGS9F+9bvO8yU2XzKyqmwa1ttZyf8LJ3/52+7m3cF1PTU5kGRtnkXHSRxIghi897+/vL6qPK3q9MJMmrL90Vger7ccEPwNlUezqD7U2AU0CMuMs3CKWqqeYw+MSoPrGkGTZUBSjqmWncrDaocEAD5U35aRwWWAVBue0qBC0+BKLC3zKyavF2uh6oYq90kfB7A1Yj16ho0oesyrWew7WFeL3Ks7txYST56nubjWIjBdgGWnr3xvgUAB4CWUITvKtbDSuSP2NjlA+Svt3+ojWCJHe7Qq5en2K/KKPVi4UlJ+Wwxlh4GDmTVoHN1xT61f14vNUl78OPBPioMg9QEYMhZScJSLxg652+OlVVJulKIO6yiZB+Ey8Bz9Zuqzqm6giXwvV/taYK7QBT0au7R8qgWtbxK+uXuHCSypfMgBQmzmoFWFKTUokTpaOMYNZLXcKE7jRZJzXm+c/tk7Ewv7bBq5jg1LeCZrXaiq1LPaUfpSJsZKIkGDTDZz+qT1i7aG9y+op0yjJ7+0j7eLd9WS5imZlHgkGG9BUl6QYuvl9VOflMwXul+irZ1VhrZSn4jEoOvD90QZxRDtqgkdU4NCsICVmcSqxua9WNlEmik0kF7m8+I+NHW9+UPrVkx6B+80UvVQX5TYeQbQgcxx8z4NmpStfS/o0s7dHLOdTLGFo5BLSUzNWSZVhdP9PJA9Porw+UqZoeJtb5+pYWETwZvdLLGzNS2pZFu5nIRcQuOxpY+6una9z7lMiknwpX/B4sq2IUzmIGQpW1oKneOvt9+2Ktvd06C70/4UdrW7R/anXW2r593rO3xaNN8UP4ZZ/37XVh8z1UfHxtL3y3nvFoK/zJjWzYK5emUn/ffmkvj+eBj+f2fHZuo0haF+d2EccFPp05j3289bYuFhf0HjeHDY90Q7VY4EuEgDvjrwtyjA0QKleF9n92tj1Ky3yyfXHh+1d4pers/Ny+8M/PX/pXrsa2QdoMoYoJLt+aysCCkI6DQMAV9W9jUkl20nL2sb/tXYOpUl4/LLhsoy+9yaXQFGm2a9CUWvFVB/z9UmDie/UwwXI+/FzBloq1yFvTLHDBZnd/P8fqEdfQmvTlgn9lYBaEExJHl1habESkoU+/q3J0imRXRiEs5aUYRmPtgxF1c9GqUbK+Cgd+pqJeFtP03Qdxri5Ng4cpvRe6cin8FSVRlJ5dXd9UvxStrWz0iJWh9BBjKqMyA5cNUzm6XkFhAqUPsxkvoz7o61JJ4ffjKrUYZbtaW7fzrbObFKPbz8VgmgG+WqJ+eXdy5zyKKEEWvGsBY8EhUXBRyRfg+5cy0hziTTlwcwVf3KyCbEhN8DbLb2Tao6GJznu+BWLOd/yO+JipYCU1ZbmQdWMcuqavN/jVB4OqUIkpr/lmR/0a/F8IiZpHX7/Apaimb9cJdsV1TXWfExAjVzunasg8vsK0eR5H6+JyjuXOcWECgdT93UD16pubFXEsXUqU5LEwaVSha5V122NvZqurzR5VyYR7WNn/B4E1nKu8YfXpmQbtm2WeUQTbLyzpvKpnMSQX9gr8ZVglxJHF7WsUr3hn2tNho4XdNq5r4L11NUGSWi4Ku163s4Z/3vb57xb8beNlWaeV0Ieo5IC2vDQrH31bpbnk9umuNrRkk9sYE1Ag+2VX1ABAW+kVKCs8TqIzlS0FDBj3y+vM2EiRzgv1fRGq9DNsOI4h1u292mUbIBiuTtU3febFYqG/YiH1kZCuE6+y/Ek0me+TNlIg3ONYW+Gt3sbbtrtW5Ty516vA7Ygj0AzhJWb35njbVkzjaZY/dNzqvnklf5iMEE3zGepPnmbbk9ekFjLzICGuWZ4ESyE4oK4JpvGeyGb1BSi5m13koMVCwBuMJ+6S2FWNRzRJ5wAwu/KSVFtSWR/pa+0oRMJHslqbpxJkEAEsfODYv87Wihj2HsHLM7JQGVZZAS27tDlfAg/u4B7zlqLVBVS3jSv/aSay1EMlCKyHYPFm1QcN9IKSzlQ+z0Aff64kWHHLGFfAT9rUP/sgv5M0T70RiHTgDjkB8BSsw61rqLzlT4/vf+oXsGtgFcr+UYRUN3Aaz1NpvHY1nRqigmZ6Tefx6Pjw49ddMMr4SzWewy0LYzBHjttyO32JmRrUhB2pJbjBllek0Xpx1jDp73mtCkNP+oZn+0lBBfJdfTqA8jcVQ+BtDo8d9t42gbEAecIL1e9yQw9qF69EbyEjIln9bsQ8TWRRrv5Gx8cpOKOvmRaLMsKP92HIlO2eSP41IqgdaSiI9++FOzj85FpnX2HWC2tnjFlfeUVFdrL+EaZlETQ+0aRbz074x4V1HOOXRmgKpFb8Vo81uI9H+L2HwKPrqcVlYn7Iq/m1DuuUb47giJN4FPS6UyC4sz3e5wVBEke/PATT+aRMPMwwdEpULKUFu/jv8VHb0TNIWcaehZ9AOByvaqmQwgiAjsFqBMgBq3AnBU9Q8bcFM6VRmEeHHPCSFvoryR/WIL1N8iydgmb8hEXKHm07rt7+N2iqU0MnMukILdMlfB2zdVt8QXFafMrygC7arULKUR6vxot5Me4vAS2vO3PZfYf8Tw3Xoz0BH8lDGZvl6N6iVAX3FlwjL8qhiXxckobo9V4mM3zubb3r9N51up2e39/E97KqwZPK3ZsBZxbofD7alyAh62P67/z+GxyFwU9o6r9dXCz+eyrFAP9/xrV/mQTNb6v8JX417rSuZlhFuOHkLnwovku0/zlOqvuRBllmsxgYBT832CRLjYl9DMoeHFJKR154p+WXLrsbW16+EF/mD57yQSpIjBt8jf5LX7uritLVFYjfZRAhePaTdFTZgLeOPzzfRe9YzeaianItHbYI3L5rFKYan7fob3W3oK2hTQO3ptFcWajkqluifMOHb/IYJe5yx1ySIlQhhnZOVYbTtepflwvcqqV5AyZw/7yhtK+Av+V96lFYo6r3dq1avs79fsqwGkGfGwhc9cEE7uIB5W/f9juvu52Nn4vrsP9mczve2IrCd/3u5mj0+t1oM+6PtrZG8cbb3tbGmzgeb0Vv4/H4bXS52e2GW1sb42jjzdsofnf59s1mvxdHY30SKvYNu9IfipAVvpas8whcXcHi6U/HJKQKEMtiw7XQ7whc3mS/E9/TXbwOXQME/oLDxGpN1aG31IHPfJ2bN55p5llkfei35uq9631jKmh1idP+HzDq6GsKXAAA
runcmd:
- kafka-node units
