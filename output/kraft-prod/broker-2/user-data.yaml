#cloud-config
# kafka-cloud-init: broker 2 of kraft-prod, kafka-2.example.internal, launch 067e9f0b
# Troubleshooting: sudo kafka-node status
# Not for Auto Scaling: a new node has no data. Render with identity: volume and route53: {}.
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
  content: H4sIAAAAAAACA508/VfbxrK/66/Y6KqRTZBlm4QAjdLSxLnlNYE8IL3nHSA+wpJBxZZcSeajxvdvf/Oxu1rJJum9PafB0n7NzM7MzteqKMO8HE5vxkWrLRbWbTaZT+NhEedJOBG207PFW/jz6bcPJ8NP+8e/DY5t8fgoynweW8VDOrKWltEW+HE58m/C8U3opVkU++Msn4ZlmaRX1l1Y0DLDJC3jPJ/PyjiiJSfZCJbiFS3+EzitVUDauHAel/M8ta7yeCa8P4t7aOEudhPK58/FGbxr5XEYDa/je0am198WvbYtAtHtiQuAXjUTKFkkvP1UeOV9T3h/wIi+LbxD+Ltl83DEXHiRcIULY8dJGg0vH4bzeWKiEiXFTWHRv4DI5eQmgWlHwo/iWz+dTyYwv/jy5eB9YDuL348+fvk0GOIjUCyNl7BgJqBnMooJ4TPh/ATQ9sUFPsX3SWklY9FqOa27kfDuxJs3bwA0Wgwo9BaQa/8oyus4tcZhAoQr4ts4V0CJ6/A2htakEJd5dhPnbkGQdMT7uAxH1zhQjLLZgwjTCGh9mWXlnnBakwKwALzTTBzufxpsngyOD/Y/Cl4WiHIf5ldF2waCWPHoOtMAGTRKw2ncoBEiguSfJClMHsOoxfvB7wfvBn4R+fe30dKWmMhNh9mBn2ioSFJJz9tpvJH2fhRRhtPRjjP1aEUJiU07ruf/Bw0FUl/IBQygbWO1CDZEPooe4GJMTKjg4iKJvFGZw6ZeahZBwsOG97r9l/B4DSji41a/Yp/zLrDQoxjNS3z0hTcWW/UFiiaxvon6GpQZ+knBnYGcP1lL0X9bsWFd1nm5ap/lFkuUWN4y4cKYs663G3rjiw0UgdF1PLoZ0m4PcS/Dy0lzmwsGG4VEC4VeaMYcJbwD0X+1u9nv9ts1TJmR1PY+o1mCmlATskjc3rYUGNvBXnLHDQHzfc/cdJYPh1cqxDxV8HfEcTwLk1wgHCwXSdmxNUdIpVGE09mktk9FPCqzHGQLHm/kH0u+JE0Az0B94XlXcVn8taLVeBz0bKmZfECs3baiSCTjgPbisgh627+BkM7TMnjV64uiDMt5EaDyMKZaHVHcJDOcWgLnie2X7fYTo3EHqB9uwcvu7rbY6e32QREU8Z+iK6pZfAEgwDTmvKCB2syU62GwHepqSxx6T2HApE6KoeTTKXaXZwb9nmVwlMApgJr/6MvhaaXzUelMsQ0YGXde92ivcoVSuxeam8fJBKTioSjjKS0GjKcm1CsZcoSrPhMgaOsaa7yG2hUnFzy5CEvBQ0AvFwL7xBEyH6pd5rclctYNoz4kfBn9mwjY05vpJa0z4SE/gWDBCWaiS8eGZHVea5SloKHSgkApRJaS1s9hTZK6jviU0SERTwGG0TUc37l4kVTYqeN/aR1/OQz8fJ4aJ751crp/OjgJHGjzAclZYSE2Q4A/mQxxT03tEE/Ch2Cry5YEE2VUgu6EqTzmvwLNE8HzA4hTK76PR2L3raAFYO00zjskZ7hLNMRLxa46OKbCy8fCYaCseFLEFnfaReqWeTgTLp6poueK08HxJ4vgFDDvkIAnPoZZaLXLcHTjZeNxTYsiOSo8JjHoSYeeLX4LkkE/xBvxcqcrfuLOYgNO9D3+jfLNvI4LDGEBIlGZzUHx1BY2zyKiapaOmJ4V7Yoym4lqPzzs9zTRFDHM8RXBcYKVuRo01aRCtah+mzoRnpWEdyvGVcNR01AX1PUnp4PPJ0TyjmhakvhPJ05vcZ9BJ8ziNAKrEs0/GG2zDKr11VvJBXL1HuqSbFYmWUoWJQ+E7bsEdX7TPO8dHsUaSK5GaIGoDu+yPIIZCF5pGRIACwQNZ5FkhJfqBXb6USx5Pi0HlR3r4juXJkXC+NCd+yqIm4svjj6fHhwd7n8cEhjekgExtqG2C2EZB6xhBFjfQHWU/qBaja2nZ2yHYVvDOkKuQYK/Vc1IMBhzcDgEpjoE2/8hRhXYlfTov33eQ3snVvMBw13Z5owS42rCyvAiCEF02JIChjfngFkLwMIt/K8Vf+wJ33fbkjmMTe6ZTBAHqsWwVKkBjFxa0zbAgbXAfEZ2cnpSOetupiROkqJcy/ZPMTdRmuisqM+s2LBG8eWe03rT7Nc2LZH4fpYBo/169GkAqhh1+PvBLwf7h8MPx0eHp4PD93iskscVjsoE9PrHd8P9jx+Dd4gewcurmZR0NoAMz/tovAPWEikUtZ9ti5UlNClOpOYzOHWRSni6wmCnL+wNccHuVZk/1FQ+2fsx6sWTwbujw/cn4gUMBSXIqhcY++e9Ppr+QKmqzxs9sm1aTKxwtxQ14GhLwXKi9WiiLZCKMpnGGRjavVfiMiyu0RS3SSFuvZF6vBzNfGfR8/d8f4kyi25fzVJmdEfZdAp+EWvnh1lMFBHP6x2ncLQyTYQzQNMDPE3zEAY5YgfsLimvRTGPMjhl4TQuQ3QMo6l43e2SnrZGYRELAMtbAv+Qvm8LrfXFjz+ir8xuYuOEpTY4Btp0GAxJi9MrVGjw8jq7G/IDUruPmgOayyybtEmF4i+9D9gEiM8yAAYcFjKQ2CBDOcT5pT0R54V6E4I8XM/LKLtL4dVdWI6u5Zg20wzm3GgL4IeJ0tf8Mi5CjCjoBmV+PRMG/Vkoh0SZmkKx50V4BfxrHF5ImUeE6VEifOZ5fxRZevEocXokZMkF6XQ6j86CxNT3hf+4ZCkgjt9+KdUdQ0Iq2GUdL3ehcE1tQ/y1g7oET1ynR6etLY/bnUr71MQOlLdErWdr+gM59C5++6i3GrshlziBtzPQlyxeofTqN9G5Qe5rUgsXNHeM1ry7JquVhY0kkxQ9GmSiYQuRaSjFMSxuhhxnKKRJA7RW4viqK5fmHl44S7xb6An6GWxYsjUKNNA8JHCcC+eXo6PTk9Pj/c9N2SQFbK7DqiaJCgv+B00jFSowjNMyYGov1VniDVLh+t5bMTg+Pjr2ox9F4Xc2zlsJaPwW+rsXwK6dDf+858/Qby9Q53qpjnwolQ3L2VIZwk+tDhe/HB/9NjgeHrzfY29Dq0dygUB0ozgH93k2SUahcnHCOzBlP7jnJcaa/M/AagmeXXDQYeNk8uKFJUcUsEwBv8qW82oT0d4U9qYNhyGYAWBY69ZifgkUbTnbm2K7Xes4Fi3npXj2b+F/BC0b53uCkPbbAqxOVLqwGBrPAnuqad8ItX5bTMKrK7AOoNvSgkOHpbYlB7fFLEdPTT4CWbIx/IMKzxYzhZgMToHHNiEYbJpCTqymkI9PThHmsSBqehU1gaMxUgFikIy+xYfc4TusR4fgkmYwWK0sHwLXhf34c57kMSjhEfCXPOdL0v/kmcLvnj7lcYxXoipwFmBEwTF3un8AdpTHowWpEC8RDnSU0bql4OPLpTYwhrH98/7pr+BT4x9b/M/+7/tDMgZsR/+2CWoXB0vwyQTFVYZsFTQUC7jUSeFJg0Eis2xgx6q5MU91zL1nJOCcS8EmkcZjx9Y+9p/zLJ9Pv7Eb07gMo7AMPe75nW2J4mKUJ5cxdFMbD/zQcNQEipRrOYcfRBAIm1ndBqM9ze5ASJwWNGD4Aqx01edDNplkd9gLNhC7eUa3t2BSdOG0XkjmtFH35jACYJPmkMQf7L9QMCK2WIIGsVDr2IVvjHC0khC+EaEVPiojs1+rVfV8IXoAQRdsIh5j9PPRt5GKCR18SccoiXhL4mKWwWEKoCHt+ZzBVICxvczcFFScTeYgeEXgz4vcp/f+JLn0ubM/miSe7IFsxDx0J26nnWl4P5yGeCxRrKf7cufV620jg6BYLk4x8kae/52o5OeZ/C2UCSJPCClDlTupVkdg0XFQ7DTVE4CTV6LJ9u7o0+ejk8Hw4NP+P0E0UB+TRamcb0sNQLMEp9uTWHoSBrtaTXYFl5i7ypiN7Eg0bOgEtfov+78NwB9DndrA0BsbQH44+CjFt5p2OGe7qLJrp+x3qRnmMwwqe94MuX6aFAVqTA8EKYlLfkn2lonz0sL3w2QKBhTryGoxDsewsUM/81gT8+eKb8gxoqESISDQDIxxRMhdLDon6Gd1BthruXSVk1iTT/KGO6yfpMpYr2ZUnE+uNCtQZSHhaPu/Oj2HQl8wk46QMC9PwxwGGG5vBztITY0BtIX2Zz0jVKyNsXhiusk822o3hI/DN7oPM8ZdnpQxUHk6L3WgXEbYAHov0RtD0gFKjNzRXj0M97MZgmva28piJvJU4gXqnB88SVcKhOLgGTKHQoDd5xqtZYukNJmceIz1u0o/KVgAwaYBSjg3XrJQTBFfso3HuPUyWkiG6tpDhSbhBYezPANzu3j6jFFygIO+vZSErj6xwS6zJCInHv6SD9+aEYv+Ed6GbSPl5ONI34Fe5IL7t2FO2pFOMh9PMRsYZqxCqDKsxe8V6WW0QW4IQ8Q+wU1CEguz25XMA/05OOLB+4BbEdHKLq5iBKbTRsgxFnpPIq+4TqZ0dhsJTckM9eC7BBZ9oHEex8NiFo6MU9/58OXjx+GnwckJ6laOXSfj4eUkTG8UN4B/A4NutKKBZUznLpyVmB1RbDe7QdUFoI6TqzkYd16oGa4xUIqIZFT+E4krcN4w69y5HwObYL6OLTEKlsvZw3kEvXhEJ8na1aZUESnjQJEQgsr5E1Qt7GJsVa8exkI586N5Dudaf1wAd1wVBAkC4MFhKe7VW0BmDRIrUJvxB40bjDUW1utqRNYM+vYYBI1V3LN1UI2ms6fpKin2MJ8O9aTJeDwHp7NQi3+HGMwhxgzEHw9o/AGoHph9IB5lsJB7AdbEZjgN/8pS8Crm9x1MLiG3zVMQz2SCCjboLjWK+rACBsQ8RzO/iv8EnDpSItA2DgZOMyrGWJf2bM6AZ1G7kg1wbGTcBBQW0DOEOYDdC+FwUrojPoCMYYjRTGCb2XWQxnk6J8tRglMJHmUxr7MJeJ0ZQAgCANqlI/ZLmdY3M/4SDGNp2+JCDcJIJ5CJE9aVbageKrm1ZixsJWveelWGqhnRqBi7QCYie8QqwytTrCoLTY4+jhqq/OijwCqIiUFmMLvryVzMjdkOTWtzME6FDMyZDDgw+PRXnGdF4H49E92LDccV+ExRn8AV3UVvGwyYsBgliXqHQYLXF532Ygd8TVVFcouFJDvCu8M0bRVosH1HL4GhBt/Rsz+2nGpanMyfUQ1FRWD21HTNDlsHd8ksht+gG+lxGt7EZhKT386Bq8JoCrozuboCBiF5KtnmBkbzphj0CWQKgaSEdL60URp50acSsLANzYSlFUbRsMyGY4D68hvjqKVKaK4cPdUWh6lkcZm5Vx10OrUjvqQ8HeXtlxQogYOKYZDRWbDgKMdE7zoZUIXDtGD3V++bXTgqc8tLBhp81+mLZwG/dc3hb80J0vhOBYqwrGqljWRjett4bTwa/lIUxtMsBVN8koVRpdZy4uakVpWAu0tWDDlyaMa83z/dH74/OB68Oz06PhhwVqKZU/alR8OWJBjvGHn4Yb73w1Wjh8ypH/3rEMuuiIbAWUMwRtEPrk8mLRKCtkA3omxCKvNSPKpjRDfn0xC2u/v6taVMa5mGMjE7Gbw7HpwyQjK3JuyvtHjQsXVmCyupeCOUv0hlOZ54I9iWA0L7oCzTeOLncAJmU5/OA9o1tTDhQpEw9WY1NaiiGLgiG/8YtXFd7QvAoxlHiu9LSYCF6QL+4G8sfcp+Yg+AF10De5VI5HloFmuzBy2fcSQqUTzFvULBLFV4Rdxab4Us8qGNrGk8mnlAtaOol3Se8m8YiGbEwboLk7KyFg3/U0VGTgbHeFqdyHQM0rWS5VXb2gdhyG7j/MEjfYMJdOBLj3QZvWEPUWoZWcHXLDuslZKcHH05fjcwqysqRwwhApavoFIgcmZYJXqRhC29ZNuudpFfemjlL+uWcz0LohbRec264FfHbpMcMgexUtFhuiPSTTV3oqlJngKkbuwb4QRpeNRcSPmqJruLxjb73MlfkjRT0ktGWYTBHLapWQhwmHQ4msyBMDmio4nNhawrxJYSvNqgHPP1hFquLGYQSiYYAtc1gtP4RAcX/mIyUnZUbHfZ8ZLzMMOwFcnzVN45U15pFKpMAMcVrZkYnV+j2miIugggxNLbcaICF7Yjp6z5OADDVlfm9oxgupRanIk3VWVbv9+T2MhEioizWIUYka2jupSYgY7R2yiLMMyBUvKx5IlsOTT4YMcwiGg7i8+DwfHJDz+IjSVK6bOg8Y4E31yWZlO7xkkiXK4QZm5JlxdWNNSmZLU8TVVn7J7vb/qC+VimqDUro/ponEfMzKCqZyEgC8o6Epsym0ZA0Qo69h04hJgwcwiBq2IgmG72PNQJGLmLYgyVncJDnMKusx2GJ5L0DZSTdHg0/DjYf48TqYRQy+s9UqzUXdl+g/GRO9HZCGxMIG1ebJxfVnHt80vbMsTBJLPOvahAvpnkl0Ijd5qehjr1ZfvH8id4Tmp5/xnZ1RqNx4MiN5tnlF/9eHRy6gGDqOI5XkeaMKaGU7tcX3p1o1vaxEcDjyuzK4SNOtrPwj0vK7jPfzs/eeFydfAmNKVVjnHOcSbDsqiC/1imoNjoCQ4i11GBH6I+UC7XWlJWFKuRSGiOlzUhhnKREd+7NHhaEoe/H50CixKt2Q6QgwWSz1ng8D3PlNBlR7xDLgMDvmAPHtT/pnh/eCLwVAdCYFwCS186JkzNA4uLflw4unEbwWeL0LEO3BMKZmNWhD0JiV7HJY1S44OmLpVRp9oJTIuEXDifjQlmPkdcWTVgqhoKQFEI+VYgeangxNClwb9FtQ3YCLwpSSs3sC0ulPJWCEk/H1fGogsVaADCgfh2xAECha7SJCvKvZW8fzwBjeRx2rUgmFW9apWGwgpVrpXaJNrfZfMJlpJhkQrVjyouylI1RBKyIxwGUzuWtfW4CInLmJAegbNBYZcz4RB5ArFx9gyUybm4wKS5kk0pDdjFNqXCrlXckmhm6eShvtGb4vJBJFHHXrM/cvzfVlQ15lc7pFQKttVqcBVpqDZmGj5w0nua5bFkbCAXcye4rvV9A7pjRTUKRARwCJnwoxAdYFLBSOQFORwBhSl4Sc5IIGtbfgCTOBk/bCyrYiI+X40D1xChMQalLPpXIamcGlNH43ZRJzxsN06PPh+8G9J2AQM3L6twv0r/gmHmLP73y9Hxl09ed9luK32l1jGgqR9yZqa8yny67EGticL7Q4Wgntvr+t01/2GhobV+enDSihI9KHJ/6ims58+fyGZH8+nMwxC/50kIqgR3BPseUUCGC7J53kfpv2YD4X4Y7J9+OR4MH5mujxUwB5G9x/UpxpGBZYEmC3DKRRV2MUAsfB71w0y5p396VNomh2J0fDLh0givbvBJvyfNwIsdA+vUjsUVMVmb6qOD8Osp9t0TP9Ep2Pop6Gx8CNGZgVet3nnx2DqPXrQ7G6DMwFLvqGWC8367jZl0OuKEl8vzD+HZozInzliW4U2MAeg7KnNHZUWgbYq76wQ0Jl+IyjIBKGgdtqc1FcuKTOSinbzbRdtUJozA/dCCberKJ3LsoAhbbDvp1Isc0ZZFGXredanjynJcaONPmrNkRJrsKgEB4TMNWO2nAxRTuVMaLc7pqrZaWSOFxerNGu8RnQOIrUwKg5p59+vg0z4f5EqbrZ61lNGuTVrnHDmdx8wnHDkrZrwqPuzp5JAgfp3POrMM9vAhQAMY2Ig4VU2JtNC8d/8BKWnCaleRKS7pa7i+BVt6INgzkO1ZnoGJMy3Mwh+Sre9mk78V2gBtTUthjEea8BI/z1NgtetWJ/VX2chVQ1FNrW1FDUUKBg0nbhklWLPmZXN0hgiZoo5Q77G0m3S/IsGLwGYwRMtZ8Fz/+MeGg4bsElhbGqbcID11SSA1Q+2MrFiKIKg66VoDDROnM41YA2cK9LFU35ha2IBL5c32b8ZMG9RkeusyBdMOl5EuHtnMTZsBUNIFQBVjXeDMLPCzWWleqalKDhxsrzx3eRMDX1IAGbNqSZpQaL16O4qqB32HlPUQLE5JvqQ0q0EqJHDCcVyCnpSXk2wdpK6mpF/IRSPkOnzwHRVc/j9br9iofRD1oprOw3SC0dfGrY/VTooazRoZzK+vmVLRqrk6BlNFhw0Sc6KgPi0HMsygpQr649ZiQUFHDNIJHEFsBbPhzcW1GOfCd8C+0XyEhhnlYeGcRS3JESU4IbCWDeh6crq/fhHKXjLpkWmw5rZZQyG7qPu0wBUlBpXeiDctxrvMVM32mmpd8DDBQvsJy9n6O/r2sHH9SE1PtRIY8JJz0b0EI5wrfjv4+HFVpVVJ9LU5HXmTorsmZnw/LvhhipbISLgzQG8CkgLml7t6IU2qv2oOQ06MEhBLmgZDVQWinpnHzaR/RQMaKC9eT+OwwFoESjNX0WDxNhAV/VaJVQt9020zFQale2nfG7CeuEZZkd5kVTP1FK0tpOtVnt2NCyPfVsdtNoqNbFwbeGnnlXGzHDeBTucJ1iNWw4rkr9gY5Yt+t93+pAOokt3tirh6fQrDelH1YmnJSTnCMBYeBrHkSWVziXy/um6Nl4Tk9eqRAItYhuQrZjC07CQBjRfs7uibOFV5kC7H4S7bCOk36RLwbOS1NLZwJXL+dwub8GwyDx91lUUd8qvnztoiIq5epBoiMzaEOaxaFZQ0HKnOiDJDRlzpua4jQs+WTsya8PznZ+ZYmB9v4FVMcOqooKmnULF1vaW07VWwi8JuCcav8NmP6hPW7m2bkr4ms7Eq3j7yPl6VXtWLWOvlkWKQ0XXFSbqBC7/XlS8+UWxdHX2V7mqsVY84GhWQIUylq9KMmswGj6ynoVnGR8TirF51VahupEwSndcpEL/5LCAfRJlqlMm0ZMegfutCL1XF200nhW0IHMd343l2KpW1tM0tq2z0cg71MoZWRiotJdOmVKdd3X3ScXzTEK0PlFmTHua4+eqQVhE8Gb3SyxszUgaVVbuZU0XCrhq/WICrp2tcI5TEpJ+KVvweLKtiFM5iBkJVmODNyNbZ172LjfZe6yz0/oIfrT3R/qnV2Wj79nnP3hMLm0J58Ms+79ubwuZrjfj40l76bj350Fb0k4hs2WuXdvHSjG8/t1fH88DFuT2fnduokjbFuV3EcYFPZ86ijzeuNsXygt4jctiwoAuPxRJfIgTcGX9dkLNmgMB1MRr/s7O9UVrmk72LC9+/wgr6s/Nz+8I/P3/uX7ma2gZrM4QqPLd6YycDC+Ldxy8ncG4LBFxx/x7md2QnrWcX/T3vGkyV8vphyRUUfenhrIRL6GS7hpNSH3zVBn+/HpfkXj1MsLIOb7/vKv9fXsJlhQs2u/v1HAs5XOPUpIvwf2RgFoQTUkeXWN9rBIehT7+r0mWKZdd6xpbyUgyjsfb9gbq5aNU4WV/DKvyvintZTdNnBMS5uoPrz1QGiq77CX9NdRJlSteXGtXv2GorG700ZSg9xJhVqMzAVcNUjq4XM5hA6c1sxnCoz3UGiBPFvuvr1+Jm7Wpt3c43nm5SDDQ/FRdoBp1qOfNV7CTmPIo4QVadawVjwSZRwEvpF5D75xSuLq9DvKVVlIXgS4NV4Ae5Cd5m+Y3MQDROovOeb4Ga8x2/I95nKoBGTVkuZAkXR73pYwB+9f2Zyn039TVfr6jfqv4bYTpz683LSopn+nadXddcFFQ3CYEscq1zKkvM4yvMX+dxtCku51hzHBcmCMjb3w2drr8zWLHGynU4yRxLk0MVsdbZtj32ZXa72uhRJUWIw9r+PwgsplznC6vvmDQ436y3jCJAv7Ck66qexZAc2CvwlmGVEEcWty9RueJtXY/G4sul3TZuTOCVaTVBklouqrpet7OBf173+e8u/G1TxqKV0FeN5IC2vK4pH31b5Zsk+nRLGFqyyW2MmSDQ/LIr6n/grPQKjircTuIylbYEChhXm+ui2MhVzgv1sQoquTMsOI5q1a292n0XTB9Qmai+bDMvlkv9SQR5GgnpOPEqq9/Xkok3aSEFwj2OtQ3e6m29brsbVfKRe70I3I74DOdCeIlptjne8xTTeJrlDx23uulcaR9mIyTTfIanJ0+z58mbSksZC5cQ1+xOgqUQHOLVDNN4T2yz/g6SxOYdStByKeDNr8BB70jpqsbPNEnnECi79p5SW3JZH/lr43OIjI9stTFPJcigAlj1wLZ/mW0UMeAewcszsk8ZVlmKLLu0OYIPD+7gHhOIotUFUreNy+ZpJrLUwyMQRA/BYmTVXXq9oOQzle4xyMffvgjWXKTEFfD7KPUvDsiP7sxTbwQKHaRDTgAyBetw6wYe3fKnuqmpXgDWICox/QVFkOuGRu6pXU2nhqiQmV7TWXw+Pnr/5R2YZPzZE8/hlqUxmBNrbYlOX1KmBjVRR54R3GDLy7louzgbmH33vFZFoce/MtDf8QzmfVRQgX5Xl9Ypo1AJBN6q8Nhd7+0RGEvQJ7xQ/RYx9KB2vMG5lPGQrH5JYZ4msjpWfx7i/RRc0ZfMi0UZ4ZfgMGDKVk8k/xrx0440E8SbN8IdHH1wrbMvMOuFtT8GSgXypojsZP0rTMsiaHzvR7eenfCPC+s4xo9c0BTIrfjhF2twH4/wSwOBRzdEi8vE/CpU80MR1iknSHHESTwKet0pMNzZAeN5QZDE0S8PwXQ+KRMPRCzvlHiwlBZg8d/To4bRE0RZpZ6Fl++PxutaKqIwAaBjsJ4AcsA62knFE1TybcFMaRTm0RGHu6R9/kLKhzVIb5M8S6dwMn7AXLdHaMfV2/+GTHVu6EQmH6FdukKvY7Zti0+oTosPWR5Qln0dUT7n8Xq6mHfT/hbQ8sYx1793yPvUcC3sCXhIHurYLEfnFrUqOLfgGHlRDk3k4ZI2RJ/3Mpnhc293p9Pb6XQ7Pb+/je+jeBwC33nycPdmIJkFup4L+xI0ZH1Mf8fvv8JRGPqEpv7r5cXyv+dSDO//Z1L7t1nQ/KrH35JX41rpeoFVjBtO7sKH4rtMCzRZufBtrLl6KbzMHzzlAlT31xqdVj5YVtUmqBsAX6XjHjz5VTHKcON127dPd9G7oWZzb/JwXNJh5Vo6YBC4fdeoznS1obrX3+3uQhtX47jqEiRfY+HrKkYdt8SLCxCESrtrt0/lDl2r/hmwwK1amtc8sCpUFY5QFbOoCppdq5YFc7+fiKtG0E16VY3jyy4ecNTebb/zstvZ+rm4Dvuvtvfird0o3Ol3t0ejlzuj7bg/2t0dxVuve7tbr+J4vBu9jsfj19Hldrcb7u5ujaOtV6+jeOfy9avtfi+OxprKKqJsYqRqWC2Z0g9cXaxQ+ygE6FgksdhyLTToYRcJy34nvqfbZh266AaM61pUj6g69FY68IZucvPWE808i6yA/MZc0Hfr6amw1bW4Ripw4ScK0/8D3y2XQ7tZAAA=
runcmd:
- kafka-node units
