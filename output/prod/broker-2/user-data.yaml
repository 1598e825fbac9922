#cloud-config
# kafka-cloud-init: broker 2 of prod, kafka-2.example.internal, launch dfb71fcc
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
          KAFKA_REST_ID: rest-proxy-2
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
          KSQL_KSQL_INTERNAL_TOPIC_REPLICAS: 3
          KSQL_KSQL_STREAMS_REPLICATION_FACTOR: 3
          KSQL_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
          KSQL_KSQL_STREAMS_ACKS: all
        ports: ['8088:8088']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='prod'
    BROKER_ID='2'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='bca43970-9793-6710-601a-296075886c8c'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
    NAME='kafka-2.example.internal'
    PEERS='kafka-1.example.internal:29092,kafka-3.example.internal:29092'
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
  content: H4sIAAAAAAACA508W1vjRrLv+hU9WmVsM8iyPXcynl0CnhPOAOazmeyeBeJP2DIoyJIiyVwGvL/91KW71ZI9k2QfMlhSX6qq617VyQs/KyaLm3nebIlH6zaJlotgkgdZ6EfCdrq2+Ah/jj5/Gk+OdkefByNbPD2JIlsGVv4QT62VZXzre0Ex9W78+Y3vxsks8OZJtvCLIoyvrDs/p20mYVwEWbZMi2BGW0bJFLbiHS3+03ea64C0cOMsKJZZbF1lQSrc3/N7+MJD7DqUz5+LM3jXzAJ/NrkO7hmZbu+N6LZs0RedrrgA6NVnAiWZCXc3Fm5x3xXubzCjZwv3GP6+tHk6Yi7cmWiIBsydh/FscvkwWS5DE5VZmN/kFv0LiFxGNyEsOxXeLLj14mUUwfriy5eD/b7tPP4yPPxyNJjgI1AsDlawYSJgZDgNCOEz4fwdoO2JC3wK7sPCCuei2XSad1Ph3okPHz4AaLQZUOgjINf6URTXQWzN/RAIlwe3QaaAEtf+bQBfw1xcZslNkDVygqQt9oPCn17jRDFN0gfhxzOg9WWSFDvCaUY5YAF4x4k43j0abI8Ho4PdQ8HbAlHu/ewqb9lAECuYXicaIINGsb8IajRCRJD8URjD4gHMetwf/HKwN/DymXd/O1vZEhN56LA68BNNFWEs6Xm7CLbi7o9iluBydOJMPdpRQmLTiev1/0ZTgdQXcgMDaNvYbQYHIh9FF3AxFiZUcHMRztxpkcGhXmoWQcLDgXc7vVfweA0o4uPLXsk+5x1goScxXRb46Al3Ll5WN8jrxPou6htQZuijnAcDOf9urUTvY8mGVVnn7cpzlkcsUWJ5S0QD5px13Pe+O7/YQhGYXgfTmwmd9gTP0r+M6secM9goJFoo9EYpc5RwD0Tv9fvtXqfXqmDKjKSO9xmt0q8INSGLxO2+kQJjOzhKnrghYJ7nmofO8uHwTrlYxgp+Yv6F/yAu67LCFGuLUZD6YSYQTpabsGjbmmOkUsn9RRpVzjEPpkWSwXrweCP/WPIlaQp4htMRrnsVFPnXNa3H82BkU63kAeKtljWbiXDep7O6zPvdN59BiJdx0X/d7Ym88Itl3kflYiy1PiO/CVNcWgLnijevWq1vzMYTonF4RK8679+Id933PVAUefC76IhyFU8ACLCMuS5oqBYz7WYYbIeG2hKH7rcwYFKH+UTy8QKHS5tCv9META1YCbQMwy/Hp6VNQKW0wG/A6MgZekRrnWuUWr7Q3D4PI5Cah7wIFrQZMKZaUO9kyBnu+kyAIG76WOFF1L64uODFhV8IngJ6Oxc4Jpgh86FaZn5bIWfdMOoTwpfRv5kBe7qp3tI6Ey7yEwgeWDgTXTIrUhR4r2kSgwaLcwIlF0lMViGDPUkq2+IoISMSLACG6TWY90y8CEvslHuwskZfjvtetowNj8Aan+6eDsZ9B755gGSaW4jNBOAPowmeKSFArgVTYVqAMoW5LjNcjv6K4AUBpoUV3AdT8f6joBVhszjI2iRYeCw0xY3Fe2VJFsLN5sJhKKwgygOLB71HchaZn4oGGlnRbYjTwejIIsAErDshaIlx8ygAdfiyg1soT0T8mqRFmMQg5nJ1j7glWRZyb571vmPoCUI9iacKaYVvXiSpKInm4rhvI6oQMOeXRMIF1taq0UGjh7pL/TYVFzwrMeyU3KWmozqgIaiwx6eDkzGRqS3q7iD+0w7iWyQcCG4axDNwDdGHg9k2C4raX71V1OPduyjwmtJqIrDcJejcm7rRdngWqwm5G6EF8jS5S7IZrEDwSveOAHhE0HAVSUZ4qV7goB/FitfTzFo6ow1816BFiQNgOI9VENc3fxyenB4Mj3cPJwSGu2JAjGOonIJfBH1WAwJcaKA6imi/3I1doGfsTOG3mouDXIME/6g+I8FgzsHxBJjqGBz4hwD1VEfSo/fxeRedlkCtBwx3ZZsrSozLBUvviSAEi8LuEHhQ5hqwag5YNHLv15I/doTnNVqSOYxD7ppMEPTVF8PdpA/gqdKetgEO7AU+MLKT05UaVA8zXbsozIuNbP8t5iZKE50V9ZkVay4lvtxxmh/q41qmuxDcpwkw2s/DowHoS1S0+4OfDnaPJ59Gw+PTwfE+2j4Km/xpEYLyPdyb7B4e9vcQPYKXdzMp6WwBGZ730AMHrCVSKGr/sC1WcPBJcSJ9PgPTiFRCEwiTnZ6wt8TFBTMw2IPCjyJpXouHNKClxHPToWSxCMAYynGzYBr5WSDcTyqUNAcvwMrwzsIZoBWGoMy0R8Ct7H/dhcW1yJezBAyOBAR8x4V42+mQNrSmfh4I57HrruCUSKu2hNat4scfMazkiKpmbOgbKNsWqdwJ6Up6hWoDXl4ndxN+QGHtoXzC5yJJohYpKvyFX/6x0+NP02SRJgAM+PbkK7BvgtyO60vTGmS5euMD110vi1lyF8OrO7+YXss5LSYwrLnVEsCNkdKK/DLIfQy+9QfliTwT5Rkw50+IMBWptZe5fwVMYlgIJMwTgvQk8T1z3d/yJL54kig9Ea7krLfb7SfnkWTB84T3tGJWI7Z680rqlGdC67kGK1J5CHnDFGmyau9QYNGsOV0yaba0ae9KEa/wNmhIiVrX1uQHauhD/L49tWqHIbcYw9sUqMYmH52eOLgvZBjcFqcJG4QdYsU67XB78/gIgrtr8ubYXSC1QboV/ZaKh6hcJqkPSBlx0GGqo3CWW/AfqlQ8iiJcBOBdiNcdCQvPcP00dCHmz0FHgrNH9j5Hx8ZF+geZcH4aDk/Hp6Pdk0o4KJ4s1MjuIBYNz/0oBqPRcOTNfhS51946b4agN5sY+l0AO7a3vPOul2IIm6PmcmOdBFCKDwC1pUqBn1qpPP40Gn4ejCYH+zvsWGslQ94+iOYsyCCSTKNw6itv3r8DJ+5T47zAtIt3AmcQogUAc4Efo+jFC0vOyGGbHH4VTef1NhJsW9jbNpgUMKbgUuqv+fISaNJ03myLN63KwLloOq/Es/8I7xCCuCDbEYS0h2ekVvkg1HYtEflXV2BSAYSVBZoavQdYQr5tiTTDGEQ+AhWSOfyD+ssWqcIjF6gjCXO3xNwWKwywgSfDKXPB5lPnAX9w0KT2V7SCwVBF8dBvNIB2vy/DLACFOAX+kZatIF1MARP87mq7hnPcAuXSeQS3YQ8M1O4BeA4uzxYkz24oHBgoA+cV6FFMgDToG7h/+P1k9/RnCPXwjy3+d/eX3QmZP9vRv22CuoGTJfjkdOEuE7aDNSmHSC/MXWkiJTKrGnasJmvrlCZnn5EAmxODFZbuUhv39vObydcE0AlSuYqJsP6iz6f7Wlz6Jt4vP0hhK6apR/S/TvLCc/49BIEYnIBM7B0eDI5PJyfD0emPgsQoz24zUK2gOoAlxIfnLxvVDI6KSIM4DxYq88Luk3L1SsjwLMHSNiuYtMQzEMwj0GIohhUb8e8k+cwzJTnAAfLF78skWy5k8An7xMHdZBot4QyYKpXVdeYIXONj1JQk5CBSXff1RYMUNmafjaNhxqQ8VhotQWjyvrfMMyaYF4WXHg/2plHoyhHIAnz+d+J20V7495OFj/qd0gedV+9ev31jJK0VuwQxJXswtrwTJe8/k7+FMuVSl0ralMGP2h2BRZ2sBHOhF4CQpEA/aW94dDIcDyYHR7v/A2yNeq+l2GeKJh2X2JGYuXJfu9xBDoWgjYdK6suBRLeaDKsdf9r9PICIAcLcOlbu3ADs08GhFLdy2cmSfYqSoRccGagVlinmLl03ReOxCPMc2c11AY6g4JdyQfw9CRfgcbAeKzfgwJ69A/qZBZpoSuIlI28WXJXQkcilOSoBRI0O5Ven61COA1bSUTZz2MLPYIIROrVxgNR9mCl51DGRa+QMta8RRGaoxautD0P4imQ5vS7H8NHdZWERAE0Wy0JnTGUqBaB3Q3bzFM+i8H/kwNDMt/zDzLXUvUmlCog8JdODguQHV9KVMl44OcXjUwiwDqnQWn6RlCaPCg1DryO1vIYFEKz7V4Rz7SWz7QLxhVMYnpwM9iefhqPJ+GR3b7BRRdMCvNkkzRLwJHPtb+M3tUd1iHHoaTijcA7+UjTXTEk7/ebf+i2jguDhTM+BURSMebd+RpqH7K038wvfhmOfq4yXTHDwe0XAm5D4H9awSwkCWnEw7ML7Pn9F/EuFXsaEZvhAKDCsmn4zN78OF2S5jCqUPLhqRlSChO74PAuCSZ76U8PmOZ++HB5OjgbjMWonTiiG88ll5Mc36uTA1YZJN1qEeRsdFAo/LTBnrXgkvUFNALDOw6slxn++5o76TMlP/GcmriCEwCph+34ORgfrK+yCUPJSrusvZzCKZ7TDpFVSvUw+GNpYwgaa4XfQWXBMgVW+egBwZEQ5XWYR7Y/bumBfBMAArHCVk+9nAr0GpbUBpxlOM3bSG2nIN836/iQEi3XPsypE00X6bRpK6jwsFxO9XDifLyHMydW2GxHn4zfm0eHDM4HmgqMJ8lb0HyW1wdhu+wv/axJHYby8b2M6H1lpGYOEhRFqun5npVGSOp64CzPL9YoX/tPnZL3i75ahobnwo45+UyGqvgIahVbJ+HEiCzro4IBa9WENYOVcOFwmbItPIECYLzJLima9E45gGS8xbFLglFJFdaXrJILgJwEIgcVBQbTFbiELret1JXNr2+LSOWGkS3p08psK6WqEKidsmAtHydq2WidXVXyNinEK5EFxYKZqbrKopeqCFKnirImqSD0JrEtHBpmdbrW81sZqhO3QsjbnfFTMa65kwIE5jq9BluT9xq9nonOx5TQEPlN2od8Qncfum1UDyDcNQ/UOY9W3F+3W4zsIo1Rd/xZL+++Ee4eFMc5AYrxre47eAiNez9GrPzWdcllczEupql0SmIMQ3UXBZvouTAP4DXqPHhf+TWCWjfjtErjKny1AL4ZXV8AgJE8Fu6TAaO4C0wl9mQ8mKSGFLp2FWiXqWyUvOIZ6icjyZ7NJkUzmAPXld+bRl7KEtGZXyiP2Y8nispaqBugCVlt8iXk5qpSuKF4HK8QwyCQguFJUMKB37QSowtlAcJHL9/UhnBy45S37GvyG08PIht42zOkfzQUgeFH5CsxOrn0j2Vjc1l4bj0Y4MfODRRKDBxsl/qxUaxlxc1ipA+PpkiNCcQ56Ivu7p7uT/YPRYO90ODoYcIq5XsXzpPPPLl0BxIXg8oflzg9XtRGyijn85zE2whANgbMm4BXCGdUWk+4GQZuj913UIZVFBp7VNrJoywUEe6Lz9q2lfFxZUzAxGw/2RoNTRkgWSoT9K23eb9u6TIG9LXwQKpyiRglXfBDsjgGhPVCWcRB5mR/PkoVH9oBOTW1MuFCGRr1Zr/MsgsJHTYw7sheOCYlGQzvl8GimSDADyAR4NKOlH7ytlUelLBwB8KKPbq8TiUIAzWItDjDlM85EJYq2280VzFKFl8StjFbIIh/ayJrGo1nUUSeKekkXnf6E92cG5NadHxalK2iEbY7M4o0HI7RWY1lKQLqWsrzuHnsgDAmE0w8u6Rs3mc+BL13SZfSGQ7WKB1rmtdUOuhZUla/1UrTpmMuwy0SoLpCbNqk6w0YgK213JRySryrs/1ijlMeDvBUJBJUnZEwvDPrapnAS0LCoSrMgKipW3Izram2O6VpxxxXKWBOEc3i8PxYvxJtOqyVr3aReMI2TBlioMJPR7GpzoFTN/aw54OXiH/SWLe0VTIDMRFPywth4yDAyC/I0iTF7LPPmTAU2eGXOVH9d+8C5OgKe0NZZ0L5zMhiMxsJMW/YbKoLEapProouEiYhZgLmEU+WiKV+ViFHupTNeTCqdip0F+TQLL4O/hO7KOh5ODge7+wiVSj433e4T5Ysaa4iagW2ZSqbFc+Jj9DH7Nqavty+2zi8dnXo/v7Stcgq2Y1XRalm8Sh8bepSLNJIpb3CH1eLeM3KWNNhPB3lmfk5t2Z5YLq2dRpVBnwT30yBF3fl4OByfuitQktLBZyCkAVOCuYGkd8kywoI4FgGpVUXVApJYUVmtpY6wtnulyEICrDIEsvHtRDTOi5IC55/Pxy8a3M63DZ/ishKy5EyCYXg02QVXqzDoL80dJgioEimjClmw1egRaKo9SMcM1BAErIQU2aZ+NafbFmNKpCEJTBbLt7FRjeMbcL+ALEAt2clmi3PLPgBhLtBti5K82KYUA4RvYPezZGGslmn06/WvIAIl7EbEsrl2VitvDQrjMfedLQWdybyYuLLk+/43lZCZS0BlJd+XseD3eRs3qXB2ycB/kWMRE6G313yLG1QaqxQTUpUXGwupDXeRZMirU+CSXJ0deMeidhw+tsnBqQFHFgnHjaCyFnDm4EiXFCJqQwg3BYLHnINT9h87DMyvcBZNy49Aa/cbuojNx8kpG1RhATBB8eBSpV+dlH47C+b+MsKcLS3TkI1TDj2R/ouCIpCrCbltm1mhTbAAZducgG+Iwb8OTi09F/D9cxP7nM8nM/DaajHC4F2E8wfiNrZmJuco01Xapo998b5T65g2xWwGVKdKEGtp1AmY62hjJZOMyYs91MowHdw/H872N/BFigcs86HgcLGEwt+0vUK7ykpcZ/HkPtwNolBRGUDKhE/IqBh9Rp/uuS+d+bTLOWBleGT23OWqYLU0juwA24NfyRGksTxCptdAioGhd8Z7Pw+OdseYrSwltKvzeoLOBvBKExCLhz7aUX9aADiSjlNSy0g9CZXzKJf84QextfqmumqX4MqGgZqnlrN7lSyLdFkIiA6AGRa5WckkZv7DZP73HFo4DtoKPXvpIEi0XVeB1aq6ejResdi6/ldL28q701CwusUtGSXYs+IYsk9O9I3hEPR77M4iZahI8KJvMxii6TzyWn/725aD9mkFLCYtDn+QzqUkkFqhorbKAyQIykG6cKdh4gy14R4rzpQOYfVgKp4ud7uZ378bKdeoyfQuy52KNmV8wzPrBV0z7GXVBxoVIGdPmWxDTN1pn3c/fd6dHO0eQ3g0mpzsjsf/HI72sSgJ6tOfLcJ4BxshNoZ+TxbllN18PF+IXke4nyGg1aXfnfedTseT/nMOhtgl992FKUE8Rbtqf735GQYiE5rF5gq83GGAMey/P09+BoM0bqFRh9iZa2DO3uEXCH1Hz2nWL1zL7PfavXbnOcT7S1RXJ1lSJNMkghgXFOOX0cHp/01ORsPT4d7w0D05BEf5dPCv09VzkPRoD7QAeA5gn1H9Io7SRRqIxj4Q9dmTH2Gm7wHvqgDsDUVl1Q1rnC5MTPpekhZmg3BZV3Pwe5nbly2r+JKSM5ixDuOQ0lbl2+msfNA3ZljrwubIsYuwKNkDF5kHBXhGsr3a1kmfchn6RWEXyjM+eI5K1vyfrXepFfVEtZ7bflhEmM2otcSuD1IUqJdnseS0YUlFn/rumJwQbTYT5kL96rIcGK8V4FSDNnVEuSCBLuUNLDNboLJtKF1zkP22GMQR+LDshau7EkMZHeM70CCz5ZRcUnYRZHrQA/uKPSvsyubX4EkHsu0cBsVk9G1mI+ydUrXg9XSk7OjsWPfzfHKVJXfzfL0xfT0VgqPpAYSKOjZSYOEImBRkt7G+gNTv5Ro6+mW1KMnG6Xq8qrUI/BzrYFQGKbvv0f14p70Pql1izM5gYfe5SilQn3rt++eDw8ONdqu2ZzoNjCxuC1jw3WvD40EsyWWI8JJGOS0PvwbGLA/0V6t1pPWcPDDJPnISt8XMhYtBtLRlNgc9vfJiFHYCy4tQUwHBqUweldQ0NEQUgrT237/T7bbrpWItAHLsG84+fIcAfV621VIFY03UuuXhvOaG8rRpkpSTZSRGatZIJ5OoF1mW2rnpQ9Tyb0YSlFKbG/aWpoAqzK60tEZfiL6CVOHFv25Ty6sN9xqgdWiqqKGfaKBm3F2BwxVEYrK9U5n5IAewDvs3ewLgtMp+XAMhFZ5gCSsls6Q9IsrfGhHlWhzJc6hDxtKepKwY6kUcGlX6W6QEZN5XpXq4d9gIRk2nqjpThq1dzNJzk20ZuaIxn9AruWllRcoBszYws8JIunVHDjtv9HK1rnZJGPqpyMLvwZblUz8NGAhVI0NXqHn2687FVmuneea7X+FHc0e0/t5sb7U8+7xr74hHm7rw4Zd93rO3hc1d9vj4yl55mCJJ/RxVTT4T2y1FQInIS3vj1g3sPvXs5/b6fJ74eG4v03Mbm4K3xbmdB0GOT2fOYw97k7fF6oLeI3L44ZH67/MVvkQIeDD+uqA4yQChdAUJ/7OznWlcZNHOxYXnXWFf7Nn5uX3hnZ8/964adHvTYAWjLV+F/+u9rxAmKv9MIOSKlXewmV0O0jrhsbfjXoNZKq4f4CWq2WtQy7o8V57hH3fvYG7TVw8RdjjgHan3KuqV1z5Y/sERavx6jtWmhqHC6brUbwkYWz+i3rtL7AYyckIwptdR938VV9a1UIXvdPcxeN2K19gpo4ti4lxd4AB/e7OR81q1gJ4p533XQbE5n14vp1I1YHNttHrDQ7tAGGAoV+QhwDJnmQ3/A5u8CeqaYcDyfbXHj2HGSIL6Eoygpb2lEwwTVsUexyhVh/JJcH96RheU2R6Q7q8nKSrlCFN7cWdhtW30T6VPDNI81npYrfUserVNXWzuFC9zqmuN1TcxZuSsValTHK8t9hMFG5mhhDOc6Fr5+qIU49H2yqvOmt5mf8JslmEzmiKkfBYTcLY+NK/IhRU+zsxvX6Ek4y0KVweCK7tltPrhTRa1QBhbDZS6bqe9hX/e9vjve/jbsqibN6R72XJCS3bZy0ePeuuNZDPd3oAvSXQbYLkC1IwcisoGTi6+AsWIVKFTpEadmGy2ceOkyhy1+2nLXN3UqzRl+rWmTDhdbqEQjcfH9phmrFb67pdUc8q34RXX/28AyIpn6pIfoN4YBdoHaXZfvm01jKZmHvWi32gLiHcvIUZ6wBQS6uBFsEiyhx0BMT2cfb7AlqoM7+2nlDkXpDOykhyYFG03yrsppaRwrwsScJmiEudNd1zZHruSPa0Sv0ooTJDngrNpmpVq74mhJF0BnDSYFkhZJKLEfQ+FY7US8AZzB3uUtFIfT2iR9jGcA1Bb3fErhasl+a+HnLd14mM/DjLc1jKWIG+1pNADQ3xJt/IAcJ/ByzMKjBlW2dQjh7SIsfGhMYAoGeSv2YGDaRnXg7AmFruo3EE5IliMrLr8pDeUHKhy1gb5+Epgf8MlCNwBr41Wr4ixofKnERqeyu2ZLf1C5cLV85YLAeUyNV/I7L1+Mw/guLOgfAG21Z2F6GsC+GqWzAqXyxgK66l6q8OABYSWMuqUfSk3oNS4q1Ljxj5qioq5W4pIzuPJaLj/ZQ88Eb596jr8ZWVM5qxUS5KvJ09CrgA6SZ2GtAb8wZY3RjB74WyJ/n9AzJvliTyVtw6eFFTtLVdRHp0BQ1yx/9Hl4Kq7Q2CsQLPxRtWrLTCCvosXorsiSymv5ZXthcs4lH0t+v7g/kK8efWKeT8vZvh/1cDUDJv/mfxrZGraMu0rPnwQjcHwU8M6+wKrXli7c6ykyKZOOcj6px8Xeb927Vp/PRvzjwtrFOAtSFoCpQPv31qD+2CKd9H6Ll19yC9D8wZ9/SahdcrNlzhjHEz73c4CGPzsgPG8IEiC2U8P/cUyKkIX85btAhVaYQEW/z09Khh9gyjr1LPw9tZwvulLSRQmAAzsbyaAnLCJdlLR9Ut9YsFK8czPZkNOSEin9YWUj/+GCNWzbs9MLkGtsUaNEXtu+REq5/xTkvWpjXwTyidZsBlrsyH8TwEtL8pwX1qbYioN16MdQVDgosZOMgzZUEdDyEb6KoNPFLeRbsVI7jJM8bn7/l27+67daXe93ht8L+uArnQi3BTkLseA6tG+BH1bndN75/Ve4yxMLcGn3tvVxeq/50FMBP41mfzTDGbe4/xT0mjcu9gsjoot/ejOf8j/DEuu3VMy9ly/y1RkD65yZMs+8tqgtf8rRHl75P8BBhIUlgZMAAA=
runcmd:
- kafka-node units
