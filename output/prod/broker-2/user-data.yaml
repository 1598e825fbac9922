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
  content: H4sIAAAAAAACA508aXubSNLf+RUdlomEY4Sk3E6UWY+t7PiNbfmRnNnDdvRgCdmMETCAfETW/va3jm5okJLJ7IeJBfRRVV13VU+We2k+nt/MsqYtlsZtHC7m/jjz08ALhWl1TPEB/hx9+jgaH+0OP/WHpnh8FHm68I3sIZoYK0P71nP9fOLeeLMbz4niqe/O4nTu5XkQXRl3XkbbjIMo99N0keT+lLYM4wlsxTsa/KdnNdcBsXHj1M8XaWRcpX4inD+ye/jCQ8w6lE+fijN410x9bzq+9u8ZmU73lejYpuiJdkdcAPTqM4EST4WzGwknv+8I53eY0TWFcwx/n5s8HTEXzlQ0RAPmzoJoOr58GC8WgY7KNMhuMoP+BUQuw5sAlp0Id+rfutEiDGF98fnzwX7PtJa/DQ4/H/XH+AgUi/wVbBgLGBlMfEL4TFg/A7RdcYFP/n2QG8FMNJtW824inDvx/v17AI02Awp9AOTsdyK/9iNj5gVAuMy/9VMFlLj2bn34GmTiMo1v/LSRESQtse/n3uQaJ4pJnDwIL5oCrS/jON8RVjPMAAvAO4rF8e5Rf3vUHx7sHgreFohy76VXmW0CQQx/ch0XAGk0iry5X6MRIoLkD4MIFvdh1nK//9vBXt/Npu797XRlSkzkocPqwE80VQSRpOft3N+KOu/ENMbl6MSZerSjhMSkEy/W/xtNBVJfyA00oE1ttykciHwUHcBFW5hQwc1FMHUmeQqHelmwCBIeDrzT7r6Ax2tAER+fd0v2OW8DCz2KySLHR1c4M/G8ukFWJ9Z3Ud+AMkMfZjwYyPmzsRLdDyUbVmWdtyvPWR6xRInlLRYNmHPWdt56zuxiC0Vgcu1PbsZ02mM8S+8yrB9zxmCjkBRCUWyUMEcJ50B0X77d7ra7dgVTZiR1vE9olV5FqAlZJG7nlRQY08JR8sQ1AXNdRz90lg+Ld8rEIlLwE/PPvQdxWZcVplhLDP3EC1KBcLLcBHnLLDhGKpXMmydh5Rwzf5LHKawHjzfyjyFfkqaAZzgd4ThXfp59XdN6PA9GNtVKLiBu28Z0KoJZj87qMut1Xn0CIV5Eee9lpyuy3MsXWQ+Vi7bU+ozsJkhwaQmcI169sO1vzMYTonF4RC/ab1+JN523XVAUmf+HaItyFVcACLCMvi5oKJuZdjMMpkVDTYlD51sYMKmDbCz5eI7DpU2h30kMpgasBFqGwefj09ImoFKa4zdgdOSMYoS9zjVKLV8U3D4LQpCahyz357QZMKZasNhJkzPc9YkAQdz0scKLqH1xccGLCy8XPAX0diZwjD9F5kO1zPy2Qs66YdTHhC+jfzMF9nSSYkvjTDjITyB4YOF0dMmsSFHgvSZxBBosygiUTMQRWYUU9iSpbImjmIyIPwcYJtdg3lPxLCixU+7Byhh+Pu656SLSPAJjdLp72h/1LPjmApJJZiA2Y4A/CMd4poQAuRZMhUkOyhTmOsxwGforghcEmOaGf+9PxNsPglaEzSI/bZFg4bHQFCcSb5UlmQsnnQmLoTD8MPMNHvQWyZmnXiIaaGRFpyFO+8MjgwATsO6YoCXGzUIf1OHzNm6hPBHxJU7yII5AzOXqLnFLvMjl3jzrbVvTE4R6HE0U0grfLI8TURLNwXHfRlQhoM8viYQLrK1Vo0OBHuou9VtXXPCsxLBdcpeajuqAhqDCHp32T0ZEppaou4P4T8uPbpFwILiJH03BNUQfDmabLChqf/VWUY9376DAF5RWE4HlLkHn3tSNtsWzWE3I3QgtkKfxXZxOYQWCV7p3BMASQcNVJBnhpXqBg96JFa9XMGvpjDbwXYMWJQ6A4TxWQVzffDk4OT0YHO8ejgkMZ8WAaMdQOQUv93usBgS40EB1FNFeuRu7QE/YmcJvNRcHuQYJ/kF9RoLBnIPjMTDVMTjwDz7qqbakR/fD0w46Lb5aDxjuytRXlBiXC5beE0EIFoXdIfCg9DVg1QywaGTul5I/doTrNmzJHNohd3Qm8Hvqi+Zu0gfwVGlPUwMH9gIfGNnJ6kgNWgzTXbswyPKNbP8t5iZKE50V9ZkVay4lvtyxmu/r42zdXfDvkxgY7dfBUR/0JSra/f4vB7vH44/DwfFp/3gfbR+FTd4kD0D5Hu6Ndw8Pe3uIHsHLu+mUtLaADE+76IED1hIpFLW/mwYrOPikOJE+n4FpRCqhCYTJVleYW+LighkY7EHuhaE0r/lD4tNS4qnuULJY+GAM5bipPwm91BfORxVK6oPnYGV4Z2H10QpDUKbbI+BW9r/ugvxaZItpDAZHAgK+41y8brdJGxoTL/OFtew4Kzgl0qq2KHSrePcOw0qOqGrGhr6BsrVJ5Y5JV9IrVBvw8jq+G/MDCmsX5RM+53Ec2qSo8Bd++ftOlz9N4nkSAzDg25OvwL4JcjuuL02rn2bqjQdcd73Ip/FdBK/uvHxyLefYTGBYc8sWwI2h0or80s88DL6LD8oTeSLKM2DOHxNhKlJrLjLvCphEsxBImEcE6VHie+Y4v2dxdPEoUXokXMlZb7Vaj9aSZMF1hfu4YlYjtnr1QuqUJ6LQcw1WpPIQsoYu0mTV3qDAolmzOmTSTGnT3pQiXuFt0JAStY5ZkB+oURzi9+2pUTsMucUI3iZANTb56PRE/n0uw+CWOI3ZIOwQK9Zph9vrx0cQ3F2TN8fuAqkN0q3ot1Q8ROUySX1AyoiDDl0dBdPMgP9QpeJR5MHcB+9CvGxLWHiG4yWBAzF/BjoSnD2y9xk6Ng7S30+F9ctgcDo6He6eVMJB8WigRnb6kWi4zgfRHw4HQ3f6TmRua+u8GYDebGLodwHs2NpyzztugiFshprLiYokgFJ8AKgpVQr8LJTK8pfh4FN/OD7Y32HHulAy5O2DaE79FCLJJAwmnvLmvTtw4j42znNMu7gncAYBWgAwF/gxDJ89M+SMDLbJ4FfetF5uI8G2hbltgkkBYwouZfE1W1wCTZrWq23xyq4MnImm9UI8+a9wDyGI89MdQUi7eEZqlfdCbWeL0Lu6ApMKIKwM0NToPcAS8q0tkhRjEPkIVIhn8A/qL1MkCo9MoI4kzJ0Sc1OsMMAGngwmzAWbT50H/MlBk9pf0QoaQ+X5Q6/RANr9sQhSHxTiBPhHWracdDEFTPC7U9g1nOPkKJfWEtyGPTBQuwfgOTg8W5A8O4GwYKAMnFegRzEB0qBv4P7h95Pd018h1MM/pvi/3d92x2T+TKv4bRLUDZwswSenC3cZsx2sSTlEekHmSBMpkVnVsGM1WVunNDn7jATYnAissHSXWri3l92Mv8aAjp/IVXSEiy/F+XReiktPx/v5eyls+SRxif7XcZa71n8GIBD9E5CJvcOD/vHp+GQwPH0nSIyy9DYF1QqqA1hCvH/6vFHN4KiI1I8yf64yL+w+KVevhAzPEixts4KJLZ6AYB6BFkMxrNiI/8TxJ54pyQEOkCf+WMTpYi6DT9gn8u/Gk3ABZ8BUqaxeZI7ANT5GTUlCDiLVcV5eNEhhY/ZZOxpmTMpjJeEChCbruYssZYK5YXDp8mB3EgaOHIEswOd/J27nrbl3P557qN8pfdB+8ebl61da0lqxix9RsgdjyztR8v4T+VsoUy51qaRNGfyo3RFY1MlKMOfFAhCS5Ogn7Q2OTgaj/vjgaPcfwNao92zFPhM06bjEjsTMkfua5Q5yKARtPFRSXw4kutVkWO34y+6nPkQMEObWsXJmGmAfDw6luJXLjhfsU5QMPefIQK2wSDB36TgJGo95kGXIbo4DcPg5v5QL4u9xMAePg/VYuQEH9uwd0M/UL4imJF4y8mbBVQkdiVySoRJA1OhQvlgdi3IcsFIRZTOHzb0UJmihUwsHSN2HmZJlERM5Ws6w8DX8UA+1eLX1YQhfHi8m1+UYPrq7NMh9oMl8kRcZU5lKAeidgN08xbMo/B84MNTzLX/Xcy11b1KpAiJPyfSgIPnBkXSljBdOTvD4FAKsQyq0ll8kpcmjQsPQbUstX8ACCNb9K8K59pLZdo74wikMTk76++OPg+F4dLK719+oomkB3mycpDF4klnhb+M3tUd1iHboSTClcA7+UjTXTEg7/e7derZWQXBxpmvBKArG3FsvJc1D9taderlnwrHPVMZLJjj4vSLgTUD8D2uYpQQBrTgYduB9j78i/qVCL2NCPXwgFBjWgn5TJ7sO5mS5tCqUPLhqRlSChO74LPX9cZZ4E83mWR8/Hx6Oj/qjEWonTigGs/Fl6EU36uTA1YZJN4UI8zZFUCi8JMecteKR5AY1AcA6C64WGP95BXfUZ0p+4j9TcQUhBFYJW/czMDpYX2EXhJKXcl1vMYVRPKMVxHZJ9TL5oGljCRtohj9AZ8Ex+Ub56gHAkRHlZJGGtD9u64B9EQADsMJVRr6fDvQalMYGnKY4Tdup2KiAfNOs709CsFj3PKlCNJkn36ahpM7DYj4ulgtmswWEOZnadiPifPzaPDp8eCbQHHA0Qd7y3lJSG4zttjf3vsZRGESL+xam85GVFhFIWBCipuu1VwVKUscTd2FmuV7xwn96nKxX/G1rGpoLP+roNxWi6iugUbBLxo9iWdBBBwfUqgdrACtnwuIyYUt8BAHCfJFeUtTrnXAEi2iBYZMCp5QqqitdxyEEPzFACCwOCqIldnNZaF2vK+lbmwaXzgmjoqRHJ7+pkK5GqHLChrlwlKxtq3VyVcUvUNFOgTwoDsxUzU0WtVRdkCJVnDVWFalHgXXpUCOz1amW11pYjTAtWtbknI+KefWVNDgwx/HVT+Os1/hyJtoXW1ZD4DNlF3oN0V52Xq0aQL5JEKh3GKu+vmjZyzcQRqm6/i2W9t8I5w4LY5yBxHjXdK1iC4x4XatY/bFplcviYm5CVe2SwByEFF0UbKbvgsSH36D36HHu3fh62YjfLoCrvOkc9GJwdQUMQvKUs0sKjObMMZ3Qk/lgkhJS6NJZqFWivlXygmOol4gMbzod5/F4BlBffmcefSlLSGt2pTxiL5IsLmupakBRwGqJzxEvR5XSFcXrYIUYBpkEBFeKCgb0rhUDVTgbCC5y+b4+hJMDt7xlrwC/YXUxsqG3DX36B30BCF5UvgKzk2vfSDbmt7XX2qMWTkw9fx5H4MGGsTct1VpK3BxU6sB4uuSIUJyDnsj+7unueP9g2N87HQwP+pxirlfxXOn8s0uXA3EhuPxpsfPTVW2ErGIO/nmMjTBEQ+CsMXiFcEa1xaS7QdBm6H3ndUhlkYFntbQs2mIOwZ5ov35tKB9X1hR0zEb9vWH/lBGShRJhfqHNey2zKFNgbwsfhAqnqFHCEe8Fu2NAaBeUZeSHbupF03jukj2gU1MbEy6UoVFv1us8cz/3UBPjjuyFY0Ki0SiccnjUUySYAWQCLPVo6Sd3a+VSKQtHALzoo5vrRKIQoGAxmwNM+YwzUYmi7XYyBbNU4SVxK6MVssiHJrKm9qgXddSJol4qik4/4P3pAblx5wV56QpqYZsls3ij/hCt1UiWEpCupSyvu8cuCEMM4fSDQ/rGiWcz4EuHdBm94VCt4oGWeW21Q1ELqsrXeilad8xl2KUjVBfITZtUnWEtkJW2uxIOyVcV9l/WKOXyIHdFAkHlCRnTC42+pi6cBDQsqtIsiIqKFTfjulqbo7tW3HGFMtYE4Rwc74/EM/Gqbduy1l1N6lQ6qzC5k/hYvtBT1HbdCyszm6pUvv6hdNVLMN4XwNmF/zCGAyHqk7/GZkYGnKmfJXGEeWa1i1RmBZiEdpEF7Vkn/f5wJPS0Za+hIkisNjkOukiYiJj6mEs4VS6a8lUJ7RKLIuPFRClSsVM/m6TBpf+XkFgZx4PxYX93H6FSyeem03mkfFFjjYR6YFumkmnxjPgYfcyeienr7Yut80urSL2fX5pGOQXbsapo2Qav0sOGHuUiDWXKG9xhtbj7hJylAuzHgyzVPyembE8sly6cRpVBH/v3Ez9B3bk8HIxOnRUoSengMxBai4pGxrt4EWIRHAt/1J6i8v9xpCir5qtjq+1YKayQ0KqsgGx2OxGN87zE+vzT+ehZg1v4tuFTVFY/Fpw90IxNQWrBFSoM9EsTh0kBqj7KSEIWaQv0CDTVElTECdQEBOyDMr5NPWpWpyVGlDxDEuhslW1jcxrHNOByAVmAWrJ7zRTnhnkAcW+OrloYZ/k2pRUgZANbn8ZzbbW0QL9e8/JDULxOSGyaFQ5q5a1GYTzanrWlMyomqf6EC3FIhQdLVvuLvIX7i2/rr4LlcMdKT5TiJSrQYk8gddDO4xRZbgKHnakjAMdW1KjqYYcbEB8YK4855ANtM4ejAx+4hIWIBtHXBOgWaXYbOwP0T0DPpuGFoJR7jaL4zEfCqRZUPT4cZP7gUIVe4le+nfozbxFirpWWaciGJ4ueSG+Ffu7L1YTctsXH2SJYgM4tTpw3RP9fB6dGMReQ/bGJPc7Dk8p+adiMMHgFweyBOIatkH5AygaVluJDT7xt1zqddVGZAsmpgsPaFeUacxQtrECSEXi2h9oUpoPb5sHB/g4+RP6A5Tlkfi5yUNiatFZo+Vj5Ftk3uQ93cShUVOaOMthjMgZaf9DHe+4nZ67tcO5WGQyZ9Xa4mlctaSM7wPbgD3Lkpy2PkBVrIMXAFFujvV/7R7sjzDKW0tYp8nGCzgbwSmIQkoce2j9vkgM4ko4TUq1IPQmVtZRL/vST2Fp9U+W0SnBlob/mYWXsFsWLPFnkArx6YIZ5plcgiZn/NAn/PUcUjoO2Qo9cGnaJtuMosOyqi0bjFYut63C1tKm8sgIKVpm4JaMEe1YcOvalib4RHELxHruqyL9RJHjWMxkM0bSWvNbf/rZloY1ZAYtJq8EfpFMoCaRWqOis8gAJgnJQUXArYOLMsubWKs6U7ln1YCoeKnep6d+/G+HWqMn0LsuUijZlXMIz64VYPVxl1QfqFCBnD5csRURdZZ92P37aHR/tHkNYMxyf7I5G/xwM97GYCOrTm86DaAcbGDaGbI8G5YKdbDSbi25bOJ8gEC1Ktjtv2+22K93jDIypQ263A1P8aIK20fx68ysMRCbUi8QVeLkzAGPP/3wa/wrmaWSjYYaYl2tX1t7hZwhZh09p1m9cg+x1W91W+ynE6QtUVydpnMeTOITYFBTj5+HB6b/HJ8PB6WBvcOicHIKDe9r/1+nqKUh6uAdaAKw/OHWofhFH6eb0RWMfiPrk0QsxQ/eAd0wA9oaisupi1U4XJsY9N05yvbG3rIdZ+L3MyctWU3xJSRXMNAdRQOmm8u1kWj4UN11Y68LmyLHzIC/ZAxeZ+Tl4N7It2iySNeUy9IvCJZRnfHAtlWT5t1nsUivGiWodtvUwDzELUWtlXR+kKFAvq2KpaMOSij713TGpIFpsJvSFetVlOaBdK5ypxmrqZHJAAh2K9w09yldZMpSuGch+S/SjEPxQ9qTVHYeBjGrxHWiQ6WJCbiW7CDKtBwE99ZqwO5pdgzfsy3ZxGBSR0TeZjbDnSdVw19OIshOzbdzPsvFVGt/NsvWG8vUUBo6mBxAq6rRIgIVDYFKQ3cb6AlK/l2sUZSNWi5JsnGbHK1Zz38uwfkXli7JrHt2PN4X3QTVHjLUZLOwaV6kA6i+vff90cHi40W7V9kwmvpZ9tYEF37zUPB7EklyGEC9XlNOy4KuvzXJBf9n2UaHn5IFJ9pGTuJ1lJhwMfqUtMzlw6ZYXmrCDV15gmggIKmXSp6SmpiHCAKS19/ZN0Sa7XuItBECOfcW5gO8QoMfL2rYq9BZErVsezkduKCvrJkk5Wcr0r1ujIglEPcSyRM7NGqKWN9OSl5SS3LC3NAVUGXakpdX6OYqrQxVe/Os2tbyScF8AtA5NFTX0EzXUtDsncLiCSEy2dyIzFuQA1mH/Zi0fTqvso9UQUuEJlp4SMkuFR0R5V0MOUKGhCtdkORbmUGeLUXiSstJXLGLRqNLfIiUg87UqRcM9v6YlFzcrTlV1psyCdTC7zs2xBQ+TMR/TK7lpZUXK3bI20LO5SLp1Rw47Zorlat3okjD0U5GF34MtyyZe4jMQqraFrlDz7MvOxZa90zzznK/wo7kj7J+brS3bNc875o5YmtQ9D7/M8665LUzujsfHF+bKxTRH4mWoarKp2LYVASUiz82NWzewa9Q1n5rr83ni8txcJOcmNvNui3Mz8/0Mn86sZRd7irfF6oLeI3L4YUl989kKXyIEPBh/XVCcpIFQuoKE/9nZziTK03Dn4sJ1r7Cf9ez83Lxwz8+fulcNunWpsYLWTq9i//WeVQgTlX8mEHLFyjvYhC4HFTph2d1xrsEs5dcP8BLV7DWo5aKsVp7hn3fdYE7SUw8hdibg3aa3KuqV1zVY/sERanw5xypRQ1PhdM3p9xiMrRdSz9wldvFoeR0Y022re7uKK+taqMJ3RdcweN2K19gpowte4lxdvAB/e7ORc+1aQM+Uc7/roJicB6+XQSmLv7mmWb2ZUbhAGGAoV+TBx/JkmZv+E5u8CeqaYcCye7U3j2HGSIL6CbSgpbVVJBjGrIpdjlGqDuWj4L7ylC4Wsz0g3V9PUlTKCLr24o7AarvnD6VPNNIsa72nxnr2u9peLjZ3eJd50bWG6JsI03HGqtQpltsS+7GCjcxQzFlKdK284oIT49FyyyvKBb31voLpNMUmMkVI+SzG4Gy9b16RCys8nJndvkBJxtsPThEIrkxba9HDGyhqgSAyGih1nXZrC/+87vLft/DXNqgLN6D71HKCLbvj5aNLPfFawphuXcCXOLz1scwAakYORWUDJxddgWJEqtApUoNNRDZbuylSZY7avbJFpm7YVZopvVozJZwutz6IxnLZGtGM1aq4syXVnPJteMX1W/zIimfqch6g3hj6hQ/S7Dx/bTe0ZmQe9azXaAmIdy8hRnrAFBLq4Lk/j9OHHQExPZx9NsdWqBTv2yeU/RakM9KSHJgUbTXKOyWlpHCPChJwkaAS5013HNnWupK9qBK/SihMkGeCs2kFK9XeE0NJugI4iT/JkbJIRIn7HgrHaiXgDeYO9ihppT6e0CKtYzgHoLa6m1cKly35r4uct3XiYR8NMtzWIpIgb9lS6IEhPidbmQ+4T+HlGQXGDKtsxpFDbGJsfGj0IUoG+Wu24WBs7VoP1rIiB5U7KEcEi5FVl5aKDSUHqpy1Rj6+ytfbcHkBd8DrntWrXWyovEmIhqdy62WreKFy4ep5y4GAcpHoL2Tqvngz8+G4U798AbbVmQboawL4apbMCpfLaArrsXobQ4MFhJYy6pR9KTeg1LijUuPaPmqKirltRSRreTIc7H/eA0+Eb406Fn9ZaZM5K2VL8nXlScgVQCep05DWgD+Y8qYHZi+sLdH7L4h5szyRx/K2wKOCqrXlKMqjM6CJK/YtOhxcdXYIjBVoNt6oeiUFRtB38Ux0VmQp5XW6si1wEQWyH6W497c/F69evGDez/Ip/t8wMDXD5n8q/2qZmpZM+4r370WjP/jYMM4+w6oXxu4MKymyGVMOMv7pRXnWq12XLr6ejfjHhTH08fYiLYHSgfdmjf69P8E7ZD2Hrixkl4F+871+A9A45aZJnDHyJ71Oew4MfnbAeF4QJP70l4fefBHmgYN5y1aOCi03AIv/nR4VjL5BlHXqGXjrajDb9KUkChMABvY2E0BO2EQ7qeh6pT4xDq6iOPVHB/84OTjp96LYgKWjqZdOB5yhkF7sMykw/wtVqoffmupsg2pkjTxDduWyI9TW2cc47VE/+CYanKT+ZjLond0/BLS88cINZi0Ksgq4lmYIUYKDKhyIBTERKm2I4UiBpfCJAjlSthjaXQYJPnfevml13rTarY7bfYXvZWHQkV6Fk4AgZhhhLc1LUMDVOd03bvclzsJcE3zqvl5drP53psTM4F8T0h/mOP1C5g+Jp3aBYrN8Kj71wjvvIfsRlly7cKTtuX4pKU8fHOXZlg3htUFr/3uH8hrI/wNeYTpCz0sAAA==
runcmd:
- kafka-node units
