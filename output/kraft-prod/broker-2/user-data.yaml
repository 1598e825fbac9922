#cloud-config
# kafka-cloud-init: broker 2 of kraft-prod, kafka-2.example.internal, launch 067e9f0b
# Troubleshooting: sudo kafka-node status
# For Auto Scaling, set data.claim and route53, or a new node has no data.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      controller:
        image: confluentinc/cp-kafka:8.3.0
        container_name: controller
        # The image sets this variable to an empty value, which Kafka rejects.
        command: [env, -u, KAFKA_ADVERTISED_LISTENERS, /etc/confluent/docker/run]
        environment:
          KAFKA_NODE_ID: 10002
          KAFKA_PROCESS_ROLES: controller
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_LISTENERS: CONTROLLER://:9093
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['9093:9093']
        volumes:
        - /data/controller-data:/var/lib/kafka/data
        extra_hosts:
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-2.example.internal]}}
        environment:
          KAFKA_NODE_ID: 2
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2b
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2.example.internal:29092,PLAINTEXT_HOST://kafka-2.example.internal:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        # Lets the broker reach its controller.
        extra_hosts:
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-2.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='a4bb5c43-2665-f66e-380d-6c8194d185db'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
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
  content: H4sIAAAAAAACA508a1fbxrbf9SsmOmpkE2TZJiFAo7Q0cU65TSAXSM+6C4iXsGRQsSVXknnU+Pz2ux8zo5Fskp7TtRpsaR5779nvvcdFGeblcHozLlptsbBus8l8Gg+LOE/CibCdni3ewp9Pv304GX7aP/5tcGyLx0dR5vPYKh7SkbW0jHeBH5cj/yYc34RemkWxP87yaViWSXpl3YUFbTNM0jLO8/msjCPacpKNYCve0eI/gdNaBaSNG+dxOc9T6yqPZ8L7s7iHNzzEbkL5/Lk4g2etPA6j4XV8z8j0+tui17ZFILo9cQHQq9cEShYJbz8VXnnfE94fMKNvC+8Q/m7ZPB0xF14kXOHC3HGSRsPLh+F8npioRElxU1j0LyByOblJYNmR8KP41k/nkwmsL758OXgf2M7i96OPXz4NhvgVKJbGS9gwEzAyGcWE8JlwfgJo++ICv8X3SWklY9FqOa27kfDuxJs3bwA02gwo9BaQa/8oyus4tcZhAoQr4ts4V0CJ6/A2hrdJIS7z7CbO3YIg6Yj3cRmOrnGiGGWzBxGmEdD6MsvKPeG0JgVgAXinmTjc/zTYPBkcH+x/FLwtEOU+zK+Ktg0EseLRdaYBMmiUhtO4QSNEBMk/SVJYPIZZi/eD3w/eDfwi8u9vo6UtMZGHDqsDP9FUkaSSnrfTeCPt/SiiDJejE2fq0Y4SEptOXK//D5oKpL6QGxhA28ZuERyI/Cp6gIuxMKGCm4sk8kZlDod6qVkECQ8H3uv2X8LXa0ARv271K/Y57wILPYrRvMSvvvDGYqu+QdEk1jdRX4MyQz8peDCQ8ydrKfpvKzasyzpvV52zPGKJEstbJlyYc9b1dkNvfLGBIjC6jkc3QzrtIZ5leDlpHnPBYKOQaKHQG82Yo4R3IPqvdjf73X67hikzkjreZ7RKUBNqQhaJ29uWAmM7OEqeuCFgvu+Zh87y4fBOhZinCv6OOI5nYZILhIPlIik7tuYIqTSKcDqb1M6piEdlloNswdcb+ceSD0kTwHegvvC8q7gs/lrRajwPRrbUSj4g1m5bUSSScUBncVkEve3fQEjnaRm86vVFUYblvAhQeRhLrc4obpIZLi2B88T2y3b7idl4AjQOj+Bld3db7PR2+6AIivhP0RXVKr4AEGAZc13QQG1myvUw2A4NtSUOvacwYFInxVDy6RSHS5tBn2cZmBKwAqj5j74cnlY6H5XOFN8BI+PJ6xHtVa5QavdCc/M4mYBUPBRlPKXNgPHUgnonQ45w12cCBG3dyxqvoXbFxQUvLsJS8BTQy4XAMXGEzIdql/ltiZx1w6gPCV9G/yYC9vRmekvrTHjITyBYYMFMdMlsSFbnvUZZChoqLQiUQmQpaf0c9iSp64hPGRmJeAowjK7BfOfiRVJhp8z/0jr+chj4+Tw1LL51crp/OjgJHHjnA5KzwkJshgB/MhnimZraIZ6ED8FWlz0JJsqoBN0JS3nMfwW6J4LXBxCnVnwfj8TuW0EbwN5pnHdIzvCUaIqXil1lOKbCy8fCYaCseFLEFg/aReqWeTgTLtpU0XPF6eD4k0VwClh3SMATH8MqtNtlOLrxsvG4pkWRHBUekxj0pEPfLX4KkkEfxBvxcqcrfuLBYgMs+h5/RvlmXscNhrABkajM5qB4ahubtoiomqUjpmdFu6LMZqI6Dw/HPU00RQxzfkVwXGBlrQZNNalQLarPpk6E70rCuxXjqumoaWgI6vqT08HnEyJ5RzQ9SfynE6e3eM6gE2ZxGoFXie4fzLZZBtX+6qnkArl7D3VJNiuTLCWPkifC8V2COr9p2nuHZ7EGkrsRWiCqw7ssj2AFgld6hgTAAkHDVSQZ4aF6gIN+FEteT8tB5ce6+MylRZEwPgznsQri5uaLo8+nB0eH+x+HBIa3ZECMY6idQljGAWsYAd43UB2lP6h2Y+/pGfth+K7hHSHXIMHfqtdIMJhzcDgEpjoE3/8hRhXYlfTov33eQ38nVusBw13Z5ooS42rByvEiCEF02JMChjfXgFULwMIt/K8Vf+wJ33fbkjmMQ+6ZTBAH6o3hqdILcHJpT9sAB/YC9xnZyelJ5ayHmZI4SYpyLds/xdxEaaKzoj6zYsMbxYd7TutNc1zb9ETi+1kGjPbr0acBqGLU4e8HvxzsHw4/HB8dng4O36NZpYgrHJUJ6PWP74b7Hz8G7xA9gpd3MynpbAAZnvfReQesJVIoaj/bFitLeKU4kV6fgdVFKqF1hclOX9gb4oLDqzJ/qKl88vdj1Isng3dHh+9PxAuYCkqQVS8w9s97fXT9gVLVmDd6Ztv0mFjhbilqgGlLwXOi/WihLZCKMpnGGTjavVfiMiyu0RW3SSFuvZF6vBzNfGfR8/d8f4kyi2FfzVMmQQSTWYaTifRAyodZTCQRz1dGRjH4C3JcFI8mYR4L74OKps3BUzDETEHhDNBRgbjUNNkgdRyu3SXltSjmUQY2WQIC7vNUvO52Satbo7CIBSDhLYHbyDq0hbYR4scfMbLmoLJhj+kdGI02mY4h6Xx6hOoPHl5nd0P+gmfTRz0Dr8ssm7RJ4eInfWr4apRNZxkAA+ENuVPsvqHU4vrS+4jzQj0JQXqu52WU3aXw6C4sR9dyTpsJDGtutAVwz0Rpd34YFyHmH/QL5aw9E9UZsAQPiTA17WPPi/AKmN2wdEiYRwTpUeJ75nl/FFl68ShReiRcKV7pdDqPzoJk2veF/7hkkSHx2H4pdeMzofW1ywZBHkLhmqqJmHEHFQ+aZ6dHptmWtnmnUlU1GQVNL1Hr2Zr8QA19iN/2C6zGYcgtTuDpDKjGshjKFMAmRkLIfE1q4YbmgdGed9fk4rJkkhiTVUDvTTQcJ/IjpeyGxc2QkxKF9H+A1kp2X3Xl1jzCC2eJdwsjQZmDw0uOSYHenIcEjnPh/HJ0dHpyerz/uSnIpK3NfVgvJVFhwf+glqT2BYZxWgZM7aUyPN4gFa7vvRWD4+OjYz/6URR+Z+O8lYB5aGFwfAHc2tnwz3v+DIP8AhW0l+o0idLvsJ0tNSd81Lpz8cvx0W+D4+HB+z0OTbQupXgJJDeKc4i1Z5NkFKp4KLwDv/eDe15iYsr/DKyWoKEDq4gvJ5MXLyw5o4BtCvhUtpxXm4j2prA3bbCc4DOAF67fFvNLoGjL2d4U2+3awLFoOS/Fs38L/yOo5DjfE4S03xbgoqKGhs3Q0xY4Ui37Rqj922ISXl2BKwHDlhZYKBbalpzcFrMcwzr5FciSjeEf1He2mCnEZCYLwrsJwWDTEnJhtYT8+uQSqJaJml5FTeBoTGuAGCSjb/EhD/gO65HFXNIKBquV5UPgunAef86TPAYdPAL+kk5BSeqfwlj43NMuAc7xSlQFzgI8LrCJp/sH4HR5PFuQCvES4cBAmdpbCrZ1Lr0Dzxnff94//RUCcPxji//Z/31/SJ6D7ejPNkHt4mQJPvmruMuQXYiGYoH4Oyk86V1IZJYN7FgzN9aprNx7RgLMXAoOjPQ0O7YOyP+cZ/l8+o3TmMZlGIVl6PHI7xxLFBejPLkEm6wPHvihEdUJFCnXcg4/iCAQNrO6DR5+mt2BkDgteIG5DnDp1ZgP2WSS3eEoOEAc5hnD3oL/0QVjvZDMaaPuzWEGwCZ9J4k/OIuhYERssQQNYhVkx3xjhqOVhPCNdK7wURmZ41qtauQL0QMIuuBA8RxjnI+BkFRMmA2QdIySiI8kLmZZGiFoSHu2M1g3MI6XmZsykLPJHASvCPx5kfv03J8klz4P9keTxJMjkI2Yh+7E7bQzDe+H0xDNEiWGui93Xr3eNsoNiuXiFNN0lCa4E5X8PJOfhfJApIWQMlTFnmp3BBajDMVOU70ARIQlunfvjj59PjoZDA8+7f8TRAP1MbmfKlK31AT0SnC5PYmlJ2Gwq93kUIifeahM8MiBRMOGTlC7/7L/2wCCN9SpDQy9sQHkh4OPUnyrZYdzdosqJ3jKQZpaYT7DDLTnzZDrp0lRoMb0QJCSuOSH5G6ZOC8tfD5MpuBAsY6sNuPcDTs79DGPNTF/rviGoij2j6Xsp8UMPHdEyF0sOicYlHUGOGq5dFVEWZNPCp07rJ+kylivZlRSUO40K1BlIeHo+L86PYfyZLCSTqcwL0/DHCYYMXIHB0hNjdm2hQ5+PSOvrJ2xeGLG1Lza6jCEj3M9egwzxl2elDFQeTovdVZdpuMAei/RB0PSAUqMYtdePWf3s5mva7rbymEm8lTiBeqcv3iSrpQ1xckzZA6FAMfaNVrLN5LS5HKiGet3lX5SsACCTQeUcG48ZKGYIr7kG4/x6GVqkRzVtUaFFuENh7M8A3e7eNrGKDnASd/eSkJXX9hgl1kSUcQPfyngb82IRf8Ib8O2UZ/ycabvwCiK1/3bMCftSJbMRytmA8OMVb5V5sD4uSK9TE3IA2GIOCa4SUhiYXW7knmgP2dSPHge8FtEtPKLq4SCGbMRcoyFPpPIK66TKdluo/opmaGeqZfAYgw0zuN4WMzCkWH1nQ9fPn4cfhqcnKBu5UR3Mh5eTsL0RnEDxDcw6UYrGt5GR+IinJVYS1F8N7tB3QWwjpOrOQbdoea45kwpJJJV+U8kriB8wyJ1534MjILlPfbFKLculw/nEYziGZ0ka1fHUiWwDJMiQQSl8ycoWzjH2KoePYyFiuZH8xwsW39cAH9cFQQJAuCBuRT36ilgsw6LFbBr+QqNHcw2ttY7a1TWzfr2JISO9dyztYCNprOnaSup9jCfDvWqyXg8h9CzULt/hyDMJ8YKxCUP6AICrB44fyAkZbCQ5wE+xWY4Df/KUogt5vcdrEchz81TENJkgmo26C41jtpkARtiaaRZksV/Aq42KUFoG+aBK5OKOdZVSpsroEVqVxIC4Y1MnoDaAnqGsAbwfCEcrmN3xAeQNMxKmjVvsyAPZzJP5+Q/SnAq8aPC53U2gdgzAwhBCEDHdMR+KTsBzCYBCYaxtW1xbwdhpGvOxArrOj3UCFUPWzMXjpL1b72RQ7WZaFSMUyBHkeNiVRSWVVlVuKZwH2cNVUn1UWDjxMQgMzjf9fovltNsh5a1OSOnEgfmSgYcmIH6K86zInC/nonuxYbjCvxOuZ/AFd1FbxvcmLAYJYl6hqmC1xed9mIHIk7VeHKLvSc7wrvDym6VbrB9R2+BCQff0as/tpxqWVzMn1HbRUVgjtd0mw/7CHfJLIbPoCDp6zS8ic26Jz+dA1eF0RQUaHJ1BQxC8lSy5w2M5k0x9RPIqgNJCWl+6ak0SqlP1WzhGJo1TiuMomGZDccA9eU35tGbqga6YoCqIw5TyeKy2K8G6ApsR3xJeTkq9S8pXQLmimGQKVrw46gsRc86GVCFc7Xg/VfPm0M4N3PLWwYafNfpi2cBP3XN6W/NBdL4TqWLMHe88o5kY3rbeGx8NaKmKIynWQoO+SQLo0qt5cTNSa2RAU+XfBkK59CZeb9/uj98f3A8eHd6dHww4EJGswzty7iG/Ulw4TH/8MN874erxghZhj/61yF2ahENgbOG4JJiNFxfTPolBG2BwUTZhFSWsnhWx8hxzqchHHf39WtLOdiycmVidjJ4dzw4ZYRkOU7YX2nzoGPrYhg2X/FBqKiROnk88UawRweE9kFZpvHEz8M0yqY+2QM6NbUx4UL5MPVktZqochm4I4cAmLtxXR0RwFczmxTfl5IACzMQ/MHfWPpUMMURAC8GCPYqkSj+0CzW5jhafseZqETRinuFglmq8Iq4tdEKWeRDG1nT+GqWDtWJol7Spc2/4SaaeQfrLkzKymc0olCVHzkZHKO1OpEFK6RrJcurHrYPwpDdxvmDR/oGa+7Alx7pMnrCcaLUMrLpr9mpWOs+OTn6cvxuYDZkVOEYQgQsX0GlQORisqoNIwlbesu2XZ0iP/TQ11/W/eeqFGJuokuhdcGvzG6THLISsdIEYgYlMlg1T6KpSZ4CpO7yG0kF6XjUAkn5qCa7i8Yx+zzIX5I0U+VL5lqEwRy2qVkIcFh0OJrMgTA5oqOJzb2vK8SWErz6QoXn6wm1XNnMIJQsMwSua6So8RsZLvzEZKSCqtjucvgl12GGYS+S16lidKa80ijUzADhK3ozMYbARoPSEHURQIjduuNEpS9sRy5Zi3MAhq2uLPAZKXUptbgSH6oq0H5/JLGRiRQRZ7EKMSJbR3UpMQMdo49R9m2YE6XkY5cU+XLo8MGJYSrRdhafB4Pjkx9+EBtLlNJnQeMZCb65La2mTo1LRbhdIcwKk+5IrGioXclq+29a3kXP9zd9wSwtC9yaq1GTNEwT8zVo7VkIeIPejsSmLK8RfLSZToYHDuEozKJC4KqkCJafPQ/VA6byohhzZ6fwJU6BAdglQ+MkwwQVLx0eDT8O9t/jQqpC1PJ6j5Q8dVc4wUAeGRXjjsDGitLmxcb5ZZXoPr+0LUMyTIrrYozK7JstAlJ+5KHTt6Guhdn+sfwIQZTa3n9GLrZG4/GgyM3XMyq4fjw6OfWAV1TrHe8jvRlT2akDr2/9zTNvaccf3T5u8a5wNxpyPwv3vKxQOP/t/OSFy23Gm/AqreqPc85BGf5GVRjAfgfFUU8wEwWUCpMQtYQKxNZStSJejVpCy4FsLjFUjhlcA+ks/Cd4WlSHvx+dAuPSCbCjINcRSElngdP3PFOElx3xDnkPPPyCQ3ywD5vi/eGJQLMPNMGmd2yn6ZjgNS0aNxK5YNvxcCGoizDyDtwTynlj8YRDDYlpxyWVU+OOprIFPat0dK1byQ25GT8bE8xsaFzZXGDqIspSUab5ViClqYnFULbBv0V1IvgSOFaSVp5lW1wo7a4QkokA3BlbM1QmAggHQt0RBwgUxlKTrCj3VtoD4gnoKY+rswXBrHpgq2oVdr1y/9Um0f4um0+wPQ1bWagnVTFUlqopkpAd4TCYOvKs7ceNTdwahfQInA3Ky5wJh8gTiI2zZ6BizsUF1taVxErBwCG2KSB2rYuXpDRLJw/1g94Ulw8iiTr2mvOR8/+2+qoxvzohpWjwXa2vV5GGOmim4QPXxqdZHkvGBnIxd0JsWz83oDt2aaNARACHkHXB6RSOAzCpYCTyghyOgMKU4aRoJVAtMNzvuCH/LqvOI7bDhmE2JGmMySuL/lW4quDHVOB4ajQIjfLG6dHng3dDOjXg4+Y9GB5XKWdw4JzF/345Ov7yyesu222lwdQ+BjR1C2jW1as6qcuR1pqcvT9UCOq1va7fXfMf9jBa65eHYK4oMdKiMKle8Hr+/InadzSfzjwsCHiehKAqh0dw/BElbrjXm9d9lHFuNhDuh8H+6ZfjwfCR6fpYAXMQ2XvczWIYEew4NDmBCzSqC4wBYhn0aBzW1T390aOmOTkVM+mTCTdSeHXHUMZHaQbR7hhYp2YzV6RlbWGQTOPXUxy7J34iu9j6KehsfAgx6IFHrd558dg6j160Oxug08Cj76htgvN+u411dzJ6wsulRUR49qgpiuubZXgTF2SsULxRZxFom+LuOgHFyXetskwAClqV7WmFBWFmMn6QZV/0p3e76MPK8hKEKVq+TZX5REUe9GGLHStdqJEz2rKFQ6+7rtBcuZUL7RlKt5c8TJNdJSAgfKajq+N5gGIqT0qjxRVg9a7WMEnps/prjfeIzAFiK0vIoG3e/Tr4tM/2XCm1VZNL9e/aonXOkct5zHzCkatifaziw56uJAni1/msM8vgDB8C9I6BjYhT1ZJIC81799jrWYPVrjJY3ADYcP8K9v1AsGcg27M8A09nWphtQiRb3609fysFAkqbtsJckPTvJX6ep8Bq1/1QGq9ql6uuo1pae48aihT8Gi7zMkqwZy0a5ywOETJFHaGeY9c46X5FgheBzWCIlrPgtf7xjw0HXdslsLZ0VfmFjOglgdQKNVNZsRRBUA3SnQkaJi5+GjkJrihos1Q/mFp6gbvwzfff9PYb1GR666YG0zOXGTGe2axkm4lS0gVAFWNf4Mws8LNZad7WqRoUHHxfRfjykgc+pEQzVt+SNKEUfPV0FFVf9PVU1kOwOdJympRm70iFBC44jkvQk/Lek62T2dWS9Am5aIRch198RyWh/8/WOzY6JUS9BafzMJ1glrZxoWR1kKJGs6MGq/FrllS0au6OSVfRYYfEXCioL8sJDzO5qYoDeLTYftARg3QCJoidYfa/uRUX82H4DNg3mo/QP0P3OQI7i1qSM09gIbDzDeh6crq/fhNZrEXSI9Ngh26z40IOUVd1gStKTD69EW9ajHeZqQbvNb29EHOCh/YTNr/1d/TFZONmk1qeOiswMSbXoisPRtpX/Hbw8eOqSqsK7mtrP/KSRndNbvl+XPCXKXoiI+HOAL0JSAq4X+7qXTep/qo1DDkxGkYs6RoMVc+I+s48bjYIVDSgifJO9zQOC2xcoHJ0lTUWbwNR0W+VWLUUOV1kU+lSuvL2vQnriWs0IelDVh1WT9HaQrpe5dnduDDqcnXcZqPYqNq1gZd2XhmX1vEQyDpPsHuxmlYkf8XGLF/0u+32J51olexuV8TV+1O61ouqB0tLLsodaGPhYYZLWiqbG+r71U1uvH8kb26PBHjEMnVfMYOhZScJaLxgd0df8qmaiXTzDg/ZRki/SZeAV6OopXGEKxn2v9sGhbbJND7qlowy8qt2Z23LEfc6UseRmS3CWletZ0o6jtSVRBUkI9P0XHcdYYBLFrMmPP+5zRwL83cheBcTnDoq6OopVGzdnSl9e5X+okRcghkt/O5H9QVrV8JNSV9TAVkVbx95H29hr+pF7AzzSDHILLziJP2C28TXNTs+0Zpdmb5KdzX2qucgjX7JEJbSPWxGB2eDR9bT0Gz6I2Jx9a+6V1R3UiaJrv8UiN98FlAMolw1qnhacmBQv6Oht6ry8maQwj4EzuNr97w6NdZa2ueW3Th6O4dGGVMrJ5W2kuVV6uquLkrpfL/piNYnyupKD2vhfNFIqwhejB7p7Y0VqdLKqt2svSJhV51fbNfVyzVuKEpi0kdFK34OnlUxCmcxA6E6UfDSZevs697FRnuvdRZ6f8GH1p5o/9TqbLR9+7xn74mFTRk9+GSf9+1NYfONSfz60l76br0y0Vb0k4hs2Wu3dvGKjW8/t1fn88TFuT2fnduokjbFuV3EcYHfzpxFH+9nbYrlBT1H5PDFgu5SFkt8iBDwYPx0QcGaAQL3z2j8z872RmmZT/YuLnz/Cvvtz87P7Qv//Py5f+VqahuszRCqLN3q/Z4MPIh3H7+cgN0WCLji/j0s/shBWs8u+nveNbgq5fXDkjst+jLCWUmXkGW7BkupDV91wN/v3iW5V18m2IGHF+t3Vfwv7/eywgWf3f16jg0frmE16Y79Hxm4BeGE1NEldgMbOWIY0++qsppi2bWRsaWiFMNprP20Qd1dtGqcrC9tFf5Xxb2spukXCsS5ut7rz1R5ii4HCn9NFxNVVNe3JNWv72ovG6M05Sg9xFhcqNzAVcdUzq43PZhA6cNs5nBozHUGiBPFvhvr1/Jm7Wpv/Z7vR92kmG9+Ki/QTDrVauur2EnMeRZxguxR1wrGgkOihJfSLyD3zylrXV6HeKerKAvBVwyrxA9yEzzN8htZiGhYovOeb4Ga8x2/I95nKoFGr7JcyFYvTn7T7wz41U/bVOG7qa/5Mkb9wvbfSNOZR29ebVI807fr7LrmWqG6dwhkkXudU/tiHl9hnTuPo01xOcf+5LgwQUDe/m7qdP0Nw4o1Vi7PSeZYmhyqiLXOt+1xLLPb1U6Paj1CHNaO/0Fg0+W6WFj9REqD882+zCgC9AtLhq7quxhSAHsF0TLsEuLM4vYlKle82+vRXHy4tNvG/Qq8X60WSFLLRVXX63Y28M/rPv/dhb9tqli0EvrBJDmhLS93yq++rcpOEn26UwxvssltjAUh0PxyKOp/4Kz0CkwVHidxmapeAgWMe9B1UWyULOeF+h0Mas0zPDjOatW9vdrtGCwfUDupvpozL5ZL/WsL0hoJGTjxLqs/3SXrb9JDCoR7HGsfvNXbet12N6oaJI96Ebgd8RnsQniJ1bY53goV03ia5Q8dt7oXXWkfZiMk03yG1pOX2fPkvaalzIVLiGt+J8FSCE7xaoZpPCe2WX9jSWLzDiVouRTw5FfgoHekdNXLz7RI5xAou/ZWU1tyWR/5a+NziIyPbLUxTyXIoAJY9cCxf5ltFDHgHsHDM/JPGVbZsiyHtDmDD1/cwT3WEUWrC6RuG1fT00xkqYcmEEQPwWJk1cV7vaHkM1XuMcjHP6sRrLl2iTvgT6/Uf55A/p7PPPVGoNBBOuQCIFOwD7/dQNMtP6p7neoBYA2iEtNfUAS5ftGoPbWr5dQUlTLTezqLz8dH77+8A5eMf1HFc/jN0pjMhbW2RKcvKVODmqgjbQS/sOVVXvRdnA0swnteq6LQ418Z6O94Bus+KqhAv6sr7lRRqAQCr194HK739giMJegT3qh+5xhG0Hu877mU+ZCsfplhniayi1b/lsT7KYSiL5kXizLCH5nDhCl7PZH8a+RPO9JNEG/eCHdw9MG1zr7AqhfW/hgoFcg7JXKQ9a8wLYug8VNC+u3ZCX+4sI5j/EUMWgK5FX9TxhrcxyP8XYLAo/ukxWVi/uBU81clrFMukOKMk3gU9LpTYLizA8bzgiCJo18egul8UiYeiFjeKdGwlBZg8d/To4bRE0RZpZ6FV/WPxuveVERhAsDAYD0B5IR1tJOKJ6jk24KV0ijMoyNOd0n//IWUD2uQ3iZ5lk7BMn7AWrdHaMfV0/+GTHVu6EQmH6FfukKvY/Zti0+oTosPWR5QlX0dUT7n8Xq6mDfZ/hbQ8n4y98l3KPrUcC3sCURIHurYLMfgFrUqBLcQGHlRDq8owiVtiDHvZTLD773dnU5vp9Pt9Pz+Nj6P4nEIfOdJ4+7NQDILDD0X9iVoyPqc/o7ff4WzMPUJr/qvlxfL/55LMb3/n0nt32ZB8zdA/pa8GpdQ1wusYtxwchc+FN9lWqDJyvVwY8/VK+Rl/uCpEKC66NYYtPJbaFVvgrop8FUG7sGTP1hGFW68nPv26SH6NNRq7k0ejksyVq6lEwaB23eN1k1XO6p7/d3uLrzjphxXXZnk6y58rcXo95Z4cQOCUGV3Hfap2qFr1X9hLHCrN83rINgyqhpHqNtZVI3PrlWrgrnfL8RVM+jeverG8eUQDzhq77bfedntbP1cXIf9V9t78dZuFO70u9uj0cud0XbcH+3ujuKt173drVdxPN6NXsfj8evocrvbDXd3t8bR1qvXUbxz+frVdr8XR2NNZZVRNjFSDa6WLOkHrm5WqP2EBOhYJLHYci106OEUCct+J76nW2kduhAHjOta1JaoBvRWBvCBbvLrrSde8yqyEfIba8HYraeXwreuxT1SgQsfUZj+H2wm+LMWWgAA
runcmd:
- kafka-node units
