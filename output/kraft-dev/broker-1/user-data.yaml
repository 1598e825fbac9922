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
  content: H4sIAAAAAAACA507a1fbxrbf9Ssmqk5sE2TZbkICjdNScG65JcAC0rPuAuIlrDGo6FVJ5lHj89vvfsxIY9lJe/ohsTSax9579ntvitLPy3F8Ny3aHTG37tNoFstxIfPQj4Tt9G3xAX4+/frxbPxp9/TX0aktnp9Fmc+kVTwlE2thGd+Gniwn3p0/vfPdJA2kN03z2C/LMLmxHvyCjhmHSSnzfJaVMqAjo3QCR/GJFv8MnfYqIB08OJflLE+sm1xmwv2jeIQvPMVuQvnypbiAsXYu/WB8Kx8Zmf5gS/Q7thiKXl9cAfT6M4GSBsLdTYRbPvaF+zusGNjCPYLf721ejpgLNxAt0YK10zAJxtdP49ksNFEJwuKusOh/QOQ6ugth24nwAnnvJbMogv3F588H+0Pbmf92fPj502iMr0CxRC7gwFTAzHAiCeEL4fwI0A7EFb7Jx7C0wqlot532w0S4D+L9+/cAGh0GFPoAyHV+EOWtTKypHwLhCnkvcw2UuPXvJXwNC3Gdp3cybxUESVfsy9Kf3OJCMUmzJ+EnAdD6Ok3LHeG0owKwALyTVBztfhptno1OD3YPBR8LRHn085uiYwNBLDm5TSuADBolfiwbNEJEkPxRmMDmElbN90e/HeyNvCLwHu+Dha0wUZcOuwM/0VIRJoqe97HcSPo/iCDF7ejGmXp0ooLEphuv9v+OlgKpr9QBBtC2cVoAF6JeRR9wMTYmVPBwEQbupMzhUq8rFkHCw4X3e4PX8HoLKOLr94OafS57wELPYjIr8dUT7lR8v3xA0STWN1FfgzJDHxU8Gcj5o7UQgw81Gy7LOh9X37O6YoUSy1sqWrDmoudu++70agNFYHIrJ3djuu0x3qV/HTWvuWCwUUgqoagOypijhHsgBm+2Nwe9QWcJU2Ykfb0vaJfhklATskjc/pYSGNvBWerGDQHzPNe8dJYPh08qxCzR8BPzx/6TuG7KClOsK05l5oe5QDhZbsKya1cco5RK4cdZtHSPhZyUaQ77weud+rHUIGkKeIfbEa57I8vizxWtx+tgZlvv5AHinY4VBCKcDumurothf+tXEOJZUg7f9AeiKP1yVgxRuRhbra4o7sIMt1bAuWLrdafzldV4QzQPr+h1b3tLvOtvD0BRFPIP0RP1Lp4AEGAbc1/QUB1m2vUw2A5NtRUO/a9hwKQOi7Hi4xinK5tCz1kKpgasBFqG489H57VNQKUU4zdgdOSMakZnlWu0Wr6quH0aRiA1T0UpYzoMGFNvWJ1kyBme+kKAIK77uMSLqH1xc8GbC78UvAT0diFwjgyQ+VAtM78tkLPuGPUx4cvo3wXAnm5WHWldCBf5CQQPLJyJLpkVJQp81iRNQIMlBYFSiDQhq5DDmSSVXfEpJSMiY4BhcgvmPRevwho77R4srNPPR0MvnyWGR2Cdne+ej86GDnzzAMmssBCbMcAfRmO8U0KAXAumwqQEZQprXWa4Av0VwRsCTLElH+VEbH8QtCMclsi8S4KF10JL3ERsa0sSCzefCoehsGRUSIsnbSM5y9zPRAuNrOi3xPno9JNFgAnYd0zQEuMWkQR1+H0Pj9CeiPiSZmWYJiDmanePuCWdlepsXrXdM/QEoZ4mE420xrco00zURHNx3tcR1QiY62si4QYrezXoUKGHuks/m4oL3rUY9mru0stRHdAUVNhn56OTMyJTVzTdQfyvK5N7JBwIbiaTAFxD9OFgtc2Cos/Xo5p6fHofBb6itF4ILHcNOveuabQdXsVqQp1GaIE8jR/SPIAdCF7l3hEAcwQNd1FkhEE9gJN+EAver2LW2hlt4ViLNiUOgOk8V0PcPHx+fHJ+cHy0ezgmMNwFA2Jcw9It+KUcshoQ4EID1VFEh/Vp7AK9YGcKvzVcHOQaJPgH/RkJBmsOjsbAVEfgwD9J1FM9RY/Bh5d9dFqk3g8Y7sY2d1QY1xvW3hNBCBaF3SHwoMw9YNcCsGgV3peaP3aE57U6ijmMS+6bTCCH+ovhbtIH8FTpTNsAB84CHxjZyekrDVpNM127KCzKtWz/NeYmShOdNfWZFRsuJQ7uOO33zXkd012Qj1kKjPbL8acR6EtUtPujnw92j8YfT4+PzkdH+2j7KGzyJ2UIyvdwb7x7eDjcQ/QIXj7NpKSzAWR4OUAPHLBWSKGo/WRbrODgk+ZE+nwBphGphCYQFjsDYW+IqytmYLAHpR9FyryWT5mkrcRL06FksZBgDNW8QE4iP5fC/ahDSXNyDFaGTxbOCK0wBGWmPQJuZf/rISxvRTELUjA4ChDwHWPxttcjbWhN/EIKZ953F3BLpFU7otKt4ocfMKzkiKphbOgbKNsOqdwx6UoaQrUBg7fpw5hfUFgHKJ/wuUzTqEOKCp/wy087A/40SeMsBWDAtydfgX0T5HbcX5lWmRd6xAeuu52VQfqQwNCDX05u1ZoOExj23OgI4MZIa0UelIWPwXf1QXsiL0R9B8z5YyLMktTas8K/ASYxLAQS5hlBelb4Xrju70WaXD0rlJ4JV3LWu93uszMnWfA84T0vmNWIrbZeK53yQlR6rsWKVF1C0TJFmqzaOxRYNGtOn0yarWzau1rEl3gbNKRCrW9X5AdqVJf4bXtqNS5DHXEGoxlQjU0+Oj2JfCxVGNwV5ykbhB1ixSbt8Hjz+giCh1vy5thdILVBuhX9liUPUbtMSh+QMuKgw1RHYVBY8A9VKl5FGcYSvAvxpqdg4RWun4UuxPwF6Ehw9sjeF+jYuEh/mQvn5+Pj87Pz092TpXBQPFuokd1RIlqe+0GMTk+PT73gB1F43Y3Ldgh6s42h3xWwY3fDu+x7GYawBWouN6mSAFrxAaC2UinwWCmV+c+nx7+OTscH+zvsWFdKhrx9EM1A5hBJZlE48bU37z+AE/exdVli2sU7gTsI0QKAucCPUfTqlaVWFHBMAU9l23mziQTbFPamDSYFjCm4lNXXYnYNNGk7W5tiq7M0cSrazmvx4j/CO4QgTuY7gpD28I70Lu+FPq4jIv/mBkwqgLCwQFOj9wBbqNGOyHKMQdQrUCGdwn+ov2yRaTwKgTqSMHdrzG2xwAAbeDKcMBesv3We8BcXTWp/QTsYDFWWT8NWC2j3xyzMJSjECfCPsmwl6WIKmOC5X9k1XOOWKJfOHNyGPTBQuwfgObi8WpA8u6FwYKIKnBegRzEB0qJv4P7h95Pd818g1MMfW/zv7m+7YzJ/tlM92wR1Cxcr8MnpwlPGbAcbUg6RXli4ykQqZBYN7FhNNvapTc4+IwE2JwErrNylrl2Ffn/M0nwWf+M2Yln6gV/6Ls/8i2sJZDHJw2swkNXFAz80xFIg+7cs5+ijGEJwymxpA6Ml6QMwtNOGDxhVg1+q53xMoyh9wFlwgTjNNaZ9EP03PbCcc8WcNirCHFYAbMoBUPiDx+MLRgS5EcikpBt1o0IwCAOmlSyyNAlwDRKFtTGmlg26M9dRkiqLZiARxdCbFblH414UXns82ZtEoatm4P3y5T6I+7gb+4/j2EflTbmB3ut3b95uGRlpzQsyoUwOBo4PombsF+pZaDutFKVi7jqy0acjsKhw9T3H1QYQb5ToBO0dfzo5PhuNDz7t/g/wLCq1jqUnob3GLXYUZq46165PUFMhIuOpKq5XE4luDQHVJ/68++sIwgGIYZtYuVMDsI8Hh0qW6m3HM3YYNF79NzG7/XqHWYaJSdfNkAXjsChQfbnA1aEseVBtiM/jMAZ3gpVUfQBH7Wz66TGXFdG0OCsJWy+VOlujkMsKlHBEjS7li9N3KIEBO1UhNHNY7OewwIiLujhBKTZMg8yrgMc1EoKVIyEjM47i3VanIXxlOpvc1nP46h7ysJRAk3hWVulQlScB6N2QfTjNsyDzFK/0l5MpP5mJlKarqJ09Ik/N9KD9+MVVdKV0Fi7O8Po0AhxfLdFafVGUJncJtf6gp1R4BQsg2HSeCOfGILNtjPjCLRyfnIz2xx+PT8dnJ7t7o7X6lzbgw8ZZnoKbWFTONH7TZyxPMS49CwOK1eCXQrV2RnH57/693zHKAx6u9ByYRZGWd+/npHlIfXuoum249qlOZ6nsBY9rAt6FxP+wh11LENCKI10Xxof8FfGvI5464DNjA0KBYa3oF7jFbRiTWTJKTOriltOdCiT0tae5lOMi8yeGQXM+fj48HH8anZ2hdtJ3BZ4zTLurhJY3rmI84WclpqA1V2R3KPsA3TS8mWE451f80FypOIh/AnEDEQEW/bqPUzApWC5hj4JykWpffxbALF7RDdNOTec6l2DoXwUb6II/QEvBxUirHnoCcFSAOJnlEZ2Px7pgUQTAAJd/U5ArZwK9AqW1BqcAlxknVQdVkK9b9e1FCBZrmxfLEE3i7Os0VNR5msXjartwOp1B1FLoY9ciztdvrKPLf0I3BUBzwUEBCSuHc0VtMK+bfuz/mSZRmMweu5idH4dT8NFBpsIIdduwt6hQUlqduAsTxc0CFv435Ny75uiOoZO5jqOvfl1dqbkDmoFOzepJquoz6L6AIvVhD2DlQjhc9euKjyAymP4xK4Rm+RKuYJbMMArS4NRyRGWi2zSCWCYFCIHFQSV0xW6p6qarZSLzaNviSjhhVFXo6ObX1cX1DF0dWLMWrpL163LZWxflK1SMWyCfieMsXUJTNSpd5qPAE1eNdYHpWWCZOTLIDA7iUrWsi8UF26FtbU7h6BDW3MmAA1MWf8o8LYatLxeid7XhtAS+U7Jg2BK9eX8LvE2/mIShHsPQ8+1VtzN/B1GRLtPfY6X+nXAfsM7FCUUMX23PqY7AANZzqt2f2069LW7mZVSkrgnMMUXVFMGG+SHMJDyD3qPX2L+TZhWIR2fAVX4Qg14Mb26AQUieSnZCgdHcGLMDQ5XeJSkhFa7cg0Zh6WsVLLiGZsXH8oNgXKbjKUB9/Y119KWuCK1YkvqK/USxuCqN6glVPaorPie8HRU+FxR+g91hGFROD5wnyv/TWDcFqnByD5zierw5hWP9ez5yWIHfcgbixZBHW+byD+YGiXzQ6QdMNq58I9mI7xvDxqsRQAS+jNMEfNYo9YNareXEzeFSWRdvl1wPimzQ99jfPd8d7x+cjvbOj08PRpwxbhblPOXusxNXAnEhRv7XbOdfN40Zqih5/O8j7GshGgJnjcEPxIhteTPlYBC0BfrbZRNSVTPgVV0jKTaLfbju3tu3lvZqVYnAxOxstHc6OmeEVN1D2F/o8GHXrqoO2KrCF6EDKOp7cMV7wQ4YENoDZZnIyMv9JEhjj+wB3Zo+mHChhIseWS3b6HgbT2S/G/MLrVblhsOrmfHAhB4TYG7GR//yNhYeVaZwBsCLXrm9SiRy+isW63BIqd5xJSpRtN1uoWFWKrwm7tJsjSzyoY2sabyaNRp9o6iXqhrS3/D3zBDcDM0clYY7G52ifTrTB0A4HE6f6ATOgpqpSO1Ft9vABcdH+2fiw1Bs9xoNR4Yp/FpyoIuJwJPR6PTs1R4qPlgO5PYhbvsdZKt8wiyZkWJAc5N1FygmrCcrP1mdw8UUTrO+aYgAp5wbMlAwQ4OPk4FTCQwJdiwuzFwYXflfRozfoihAREchM6k4hj1oMgwMVmdZuGi+prLB642tbZ0pqKCAq0o4OGOU4EyqfKh5nLceIxh+ggkmPY71PTLtmgSvhjaDIdrOnPf67juwz5dJawFUVrzLH5SAKgLpHZY6CsApiJgDCIJ6UpUdqmDiMKhOJiiXpGr3WL4Yg/C6Xmp+/6ZyblCT6V2lIira1CLFK5spQZPNdKXfOBd0Yzr0wJ02mx/qtIKD3+tAR5XjcZAsFbrvYRKSDa9HJ0H9UnUDskjA4UjLGJZUgOMmU7Btt7p1xK4sYL0NPSHnTJDT8MVztOX6P7s6pZHTEMvprO5THKFqb5T7VydpCjSzUxhxr9lS06d5Ompq0eXeR3Oj4fK2rDlX8g+6+YSqPS7whktK1DJVp3Y98N6nwJVdMUoiCBOo8aXqAztWuRIcA94OZhNQk5sikJEspfKVPFB+mPjdpLay4jbNS6laamBSgglfvBhkI6wL6VTYqm+mqtU9C8K58U2ePkyL1aabVbuAs+kl9hPKwmfguUfApGCkWqsbKM1T71HF4iywimwcu2Abaiz9ApMCFBPWnUVoG95VpoFSN0BpBRZ21ijdzT04je+/HhwertWojTOziTRc2g6w4Ls3hjlCLDHf6EbYgFYvK8I/pbHKEwMwYp8qe68uTLGPWsT17KlwMaevtKzN5cdB3fSJXQ6qyXMieu62qrHX1DQ0RBSCtA6331WtBKuZskoA1NwtBOmbBBjytp2OzpdVRG3qRHby1mTnTGWpc53aKK3qSQ0g91moTCPnvEXDGTE8QvLz1pytsheUYHOVDTDS4lV75RIv/vfavm7beqwAWoVmGTWs1hmoGX15cLmCSExWgbP5DOEK7F9NicJt1b0GBkLK9ULCz7IhSmhlq8mZtdQE7Kk1XLWOynHBGioQWJWPo9In1SYOzao9AVICygnW5Snui7Adtbm9ZO6XV6qkdB9DFm4gqHiYqk1jGlKHLu1IDjFrA9NFRtKtuhhYeKi2a3TsKMLQoyYLj4MtKyZ+JhkInTDAJqT2xZedq43OTvvCd/+Eh/aO6PzY7m50PPuyb++IuU0dRvBkXw7sTWFzBxG+vrYXHhbCM79AVVMEYrOjCagQ+d5ee3QLK+ue/dJeXc8L55f2LLu0seFhU1zahZQFvl048wH2XWyKxRWNI3L4YU69RcUCBxECnoxPV9QeYYDAaY4K/4uLnUlS5tHO1ZXn3WDN/+Ly0r7yLi9fejct6kw3WMFoOVKO/pq6Pvjwzt7hZ4jTTgVCrll5Bxt11KRKJ8wHO+4tmKXy9gkGUc3eglquchX1Hf518QLLRL5+iTDdi/2f2zokUS1tLP/gCLW+XGLo3TJUOLWC/p6CsfUjKj1eYzHE6PeAOYOe/tsGzZVNLbTEd1VnReF90bzGThk1wYpL3ZzmZa31Rs7rNKItppz3TQeFpGc1t0RR6/pE0XL3WuUCoeurXZEniTmfOjf/FzZ5HdSrVYlGiZNhvk2BhERMol/CElNFf2NWxR42ojQdymfBvTc5/fEF2wPS/c0I0jYTJ6b24sLqcjvf34ptDdLMl9oGrKpVo6r7Nyr963tg6mzKSsvIXZI+JCDatUZxvK7YTzVkZITSXKj8HMTY2nwzFl2v/iOOitpmqjYIcqzEaTKqdzEGV+t9+4YcWOHjyuL+Ncox9oe5tBYHF3bHqHNij57eIEysFspcv9fdwJ+3A/7dht8O9g057ZD+4kQt6Kj+IfXqUdeQkWaivjT4kkb3oGrKFJSMmoqqBu4tuQG1iFShO6SaRUIW2+ilW2aNRuftrNA9yEsVab9RkYbb5WyyaM3n3TNasVhUXa1KyWnPhndc/TsnZMQL3b4MqLdOZeWBtPvfv+20EP+l1uhXw1ZXnIAyggjpCVMbqIFjGaf5046YFXj3RexTlwcAkSFX+II0Rl6TAxs7u626666WE077IwFnGapwPnTHVb0BC1XQV/gtBcIEeSGyFPj5qWKlxjgxlKIrgJPJSYmURSIq3PdQOBYLASO/AG/tUTJFfzyhTbpHcA9Abd29XAtXR/HfADlv48TH0gQy3MYsUSBvdJTIA0N8zjYKCbgHMHhBYTHDquobakqHGBtfWiOIkUH+2j24mI7R+JikIk1cVO2gGhEsRla3dVYHKg7ULaUG+bjZebimjwhPwIb45eZXNlP+JEKzs9QXuFENcB6qnrDhQjg5y8yBHNCH7auRqYTrzmU9AJbVDUL0NAF8vUol7OptDIX1vNyvZsACQivpF0xWXh9AfU4uhNIT3MA4Ry/REXdHE8mZn5we73/eAz+E++pdh78sjMXRDGwgrGHyDdRNqB1AJ+nbULaAP9iqFw5zF86GGP4HxLxd38jznymQWGaw77OGqrvhasqjK2CIK5aCXQ6t+jsExgI0Gx+03LQHM+i7eCX6C7KTquG4rrTOklCl+KvO6P1YbL1+zbxflAH+vSAmZtj4B+rXyNN0VTpSvH8vWqPjjy3r4jPsemXtToFSQ1XfVpOsf/tJWQwbf1BSfb0444cr61RifzdtgdKBf1lgjR7lBLtshy71fRXXofm3Qc0eaeuc69C44kxOhv1eDAx+ccB4XhEkMvj5aRjPojJ0QaTzbokKrbQAi39OjyWMvkKUVepZ2Jd6PF33pSYKEwAmDtcTQC1YRzul6Ia1PrFgpyTw8+CY0xHKZX2l5OOfEGH5rruBySWoNVaoccp+W/EJlXPxMc2H1EOzDuWTXK7H2uyG+VtAqy5BLtF1KaKq4JrbEYQELmrsNMeADXU0BGykr3L4RFEb6VaM467DDN/72++6/XfdXrfvDbZwPJBTH7jKVU6Em4HcFRhOze1r0LfLawbvvMEbXIWJJfg0eLu4WvxzHsQ04H8nk3+bwcwO9b8ljUbT2Xpx1GzpRw/+U/F3WHKlSdM4c7WRs8yfXO3I1i01jUkrf+9Wt879P0wKA7XgQAAA
runcmd:
- kafka-node units
