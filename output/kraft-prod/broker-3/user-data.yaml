#cloud-config
# kafka-cloud-init: broker 3 of kraft-prod, kafka-3.example.internal, launch 067e9f0b
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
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
          KAFKA_NODE_ID: 10003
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
        - kafka-3.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-3.example.internal]}}
        environment:
          KAFKA_NODE_ID: 3
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2c
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-3.example.internal:29092,PLAINTEXT_HOST://kafka-3.example.internal:9092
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
        - kafka-3.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-3.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-3.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-3
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='kraft-prod'
    BROKER_ID='3'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='7c3a066e-3e23-e78c-82d1-ff6ea1fbd2df'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='controller-data kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='controller broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka-3.example.internal'
    PEERS='kafka-1.example.internal:29092,kafka-2.example.internal:29092'
    QUORUM='3'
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
  content: H4sIAAAAAAACA508aXPbRrLf8SvGWMQkZYEgGZ+K6V3Fojd6liU/Sd6tV5LMgghQQoQrAKgjFPe3vz5mBgOQdpLdqrUIYI7unr67J2XlF9U0uZmX3Z5YWrdZvEjCaRkWkR8L2xna4h38+fTxw8n00+7xx8mxLR4fRVUsQqt8SGfWyjK+jb2wmnk3/vzGd9MsCL15ViR+VUXplXXnl7TNNEqrsCgWeRUGtGWczWAr3tHiP2Onuw5IDzcuwmpRpNZVEebC/a28hy88xG5D+fSpOIN33SL0g+l1eM/IDEcvxbBni7EYDMUFQK8+EyhZINzdVLjV/VC4v8KMkS3cQ/j7o83TEXPhBqIjOjB3HqXB9PJhulhEJipBVN6UFv0LiFzGNxEsOxNeEN566SKOYX3x5cv+3th2lv86OvjyaTLFR6BYGq5gw0zAyGgWEsJnwvk7QDsSF/gU3keVFc1Ft+t072bCvRNv374F0GgzoNA7QK73k6iuw9Sa+xEQrgxvw0IBJa792xC+RqW4LLKbsOiUBElf7IWVP7vGiWKW5Q/CTwOg9WWWVTvC6cYlYAF4p5k43P002T6ZHO/vHgjeFohy7xdXZc8Ggljh7DrTABk0Sv0kbNEIEUHyx1EKi4cwa7k3+df++4lXBt79bbCyJSby0GF14CeaKqJU0vM2CbfS4U8iyHA5OnGmHu0oIbHpxPX6f6OpQOoLuYEBtG3sFsCByEcxBFyMhQkV3FxEgTurCjjUS80iSHg48OFg9BwerwFFfPxxVLPP+QBY6FHMFhU+esKdix+bG5RtYn0X9Q0oM/RxyYOBnH+3VmL0rmbDpqzzdvU5yyOWKLG8ZaIDc84G7hvfnV9soQjMrsPZzZROe4pn6V/G7WMuGWwUEi0UeqOcOUq4+2L04s32aDDqNTBlRlLH+4RWGTeEmpBF4g5fSoGxHRwlT9wQMM9zzUNn+XB4p1IsUgU/MX/iP4jLtqwwxfriOMz9qBAIJ8tNVPVtzTFSqZR+kseNcyzDWZUVsB483sg/lnxJmgKe4XSE616FVfn7mtbjeTCyq1byAPFezwoCEc3HdFaX5Xj48iMI8SKtxi+GI1FWfrUox6hcjKXWZ5Q3UY5LS+Bc8fJ5r/eN2XhCNA6P6PngzUvxevhmBIqiDH8TA1Gv4gkAAZYx1wUN1WOm3QyD7dBQW+Iw/BYGTOqonEo+TnC4tCn0O8/A1ICVQMtw9OXwtLYJqJQS/AaMjpyhR/TWuUap5QvN7fMoBql5KKswoc2AMdWCeidDznDXJwIEcdPHBi+i9sXFBS8u/ErwFNDbpcAxYYDMh2qZ+W2FnHXDqE8JX0b/JgD2dHO9pXUmXOQnEDywcCa6ZFakKPBesywFDZaWBEopspSsQgF7klT2xaeMjEiYAAyzazDvhXgW1dgp92BlHX85HHvFIjU8AuvkdPd0cjJ24JsHSOalhdhMAf4onuKZEgLkWjAVZhUoU5jrMsOV6K8IXhBgSqzwPpyJN+8ErQibpWHRJ8HCY6EpbireKEuSCLeYC4ehsMK4DC0e9AbJWRV+LjpoZMWwI04nx58sAkzAulOClhi3jENQhz8OcAvliYivWV5FWQpiLlf3iFuyRSX35llvBoaeINSzdKaQVviWVZaLmmgujvs2ogoBc35NJFxgba0WHTR6qLvUb1NxwbMSw0HNXWo6qgMaggr75HTy+YTI1BdtdxD/6YfpLRIOBDcP0wBcQ/ThYLbNgqL2V28V9Xj3IQq8prSaCCx3CTr3pm20HZ7FakLuRmiBPE3vsiKAFQhe6d4RAEsEDVeRZISX6gUO+kmseD3NrLUz2sF3HVqUOACG81gFcXvz5dHn0/2jw92DKYHhrhgQ4xgap+BX4ZjVgAAXGqiOIjqud2MX6Ak7U/it5eIg1yDB36nPSDCYs384BaY6BAf+IUQ9NZD0GL17OkSnJVTrAcNd2eaKEuN6wdp7IgjBorA7BB6UuQasWgIWndL7WvPHjvC8Tk8yh3HIQ5MJwrH6Yrib9AE8VdrTNsCBvcAHRnZyhlKD6mGmaxdHZbWR7b/F3ERporOiPrNiy6XElztO9217XM90F8L7PANG++Xo0wT0JSravcnP+7uH0w/HR4enk8M9tH0UNvmzKgLle/B+untwMH6P6BG8vJtJSWcLyPB0hB44YC2RQlH7h22xgoNPihPp8xmYRqQSmkCY7IyEvSUuLpiBwR5UfhxL81o95CEtJZ6aDiWLRQjGUI4LwlnsF6FwP6hQ0hycgJXhnYUzQSsMQZlpj4Bb2f+6i6prUS6CDAyOBAR8x0S8GgxIG1ozvwyFsxy6Kzgl0qo9oXWr+OknDCs5omoZG/oGyrZHKndKupJeodqAl9fZ3ZQfUFhHKJ/wucqyuEeKCn/hl3/sjPjTLEvyDIAB3558BfZNkNtxfWlaw6JUb3zguutFFWR3Kby686vZtZzTYwLDmls9AdwYK63IL8PSx+Bbf1CeyBNRnwFz/pQI05Bae1H6V8AkhoVAwjwiSI8S3zPX/bXM0otHidIj4UrOer/ff3SWJAueJ7zHFbMasdXL51KnPBFaz3VYkcpDKDumSJNVe40Ci2bNGZJJs6VNe12LeIO3QUNK1Ia2Jj9QQx/i9+2p1ToMucUJvM2BamzyfRn/bqObj8zXphZuaB4Y7Xl3Tf4bOwikKEiboqfS8AmVkyQ1AKkfDjNMBRQFpQX/RyWKxK+iJAR/QrwYSFh4huvnkQtRfglaEdw7svAlujIuUjwshPPz0dHpyenx7udGACgeLdTB7iQVHc99JybHx0fHXvCTKL3+1nk3Ak3ZxWDvAhiwv+WdD70cg9YSdZWb6rBfqToA1JZKBH5qNbL8+fjo4+R4ur+3w660Vivk34MwBmEBsWMeRzNf+e/+HbhtHzrnFSZavM/APRHqfDAQ+DGOnz2z5IwStinhV9V1XmwjwbaFvW2DEQHzCU6k/louLoEmXefltnjZawyci67zXDz5j/AOIGwLix1BSHt4RmqVt0Jt1xOxf3UFRhRAWFmgm9FfgCXk257IC4w65CNQIZvDP6ixbJErPEqBWpEwd2vMbbHCkBq4MJoxF2w+dR7wBwdNin5FKxgMVVUP404HaPfbIipCUIEz4B9pyyrSvhQiwe+htmQ4x61QEp0lOArvwSTt7oOv4PJsQRLsRsKBgTJUXoHmxJRHh76Bw4ffP++e/gLBHf6xxf/s/mt3SgbPdvRvm6Du4GQJPrlZuMuULV9LriG2i0pXGkWJzKqFHSvG1jq1kdljJMDKpGB3pYPUt3Ww99siKxbJd04jCSs/8Cvf5ZF/cCxBWM6K6BJMoj544IeWWApk/47lHH4QYwhHmS1tYLQ0uwOGdrrwAeNo8ETVmA9ZHGd3OAoOEIe5xrB3YvhiALZyKZnTRtVXwAyATZp8iT/4OL5gRJAbgUxSujEElAgGUcC0Css8SwOcg0Rh/YvJZIPuzHWUlsrjBUhEOfYWZeHRey+OLj0e7M3iyJUj8Hz5cO/EbdJP/Ptp4qO6pmzA4PnrF69eGjloxQthSrkbDBXvRM3YT+RvoSyzVJSSuetYRu2OwKLCVeec6AUgwqjQ7Xl/9Onz0clkuv9p95/As6jUepYahBYal9iRmLlyX7veQQ6FGIyHykheDiS6tQRU7fjz7scJBAAQtbaxcucGYB/2D6Qs1ctOF+wiKLyGLxJ29NUKixxTka6bIwsmUVmi+nKBq6Ow4pdyQfw9jRJwIFhJ1RtwnM7Gnn4WoSaaEmcpYZulUuVnJHJ5iRKOqNGhfHWGDqUsYCUdNDOHJX4BE4xIqI8DpGLDxMdShziukQLUrkMYm5ETr7Y+DOGrssXsuh7DR3dXRFUINEkWlU6AyswIQO9G7LUpngWZpwhl2Eyf/MNMnbSdQ+XeEXlqpgftxw+upCslsHByjsenEOCIqkFr+UVSmhwk1PqjgVThGhZAsO0uEc6tl8y2CeLrfPhycCDrMBs1L03lbaZ5kYFLWGrHGb+p1ZtDjOPOo4DiMvhLYVk3pxj8V//W7xmlAA9neg6MoqjKu/UL0jmkuD1U2jYc+FylrmSmgt8r0t1ExPmwhl3LDlCJo1oX3o/5K2JeRzd1cGfGAYQCw6opF7jldZSQQTLKSfLImqlNCRL61fMiDKdl7s8MUybpPjk5Qb3EmcFoPr2M/fRGnRn4zDDpRgsvb6OjO+HnFSafFXfkN6gDANZ5dLXAQM7XfNGeKTmJ/wTiCmIBLPf17+dgWrBQwp4FZSHluv4igFE8ox9lvZrqdRbB0MMSNtAJv4G2gmMKrfrVA4AjQ8PZoohpf9zWBcsiAAZghauSXDoT6DUorQ04BTjN2ElvpCHfNOv7kxAs1jpPmhDNkvzbNJTUeVgkU71cNJ8vIF4p1bYbEefjN+bR4T+guwKgueCogLxV46WkNpjZbT/xf8/SOEoX933MyyMrLVKQsChGHTcerDRKUrsTd2GKuF26wn/GnHVX/N0zdDNXcNTRb6ootVdAc9CrGT/NZGUG3RhQqD6sAaxcCofrfX3xAQQIEz9mbdAsXMIRLNIFRkMKnFqqqEB0ncUQ02QAIbA4KIi+2K1kxXS9QGRubVtcAyeMdG2OTn5TRVyNUHWBDXPhKFnPNgveqhyvUTFOgXwnjrdU8UxWp1SBjwJQnDVVpaVHgQXm2CAzOIqNOlkfywq2Q8vanLxRoay5kgEHJit+D4usHHe+nonBxZbTEfhMaYJxRwyWw5fgdfrlLIrUOwxBX130e8vXEB2pAv0t1uhfC/cOK1ycSsQw1vYcvQUGsp6jV3/sOvWyuJiXU3m6JjDHFrodgg30XZSH8Bv0Hj0m/k1o1n/47QK4yg8S0IvR1RUwCMlTxc4oMJqbYJZgLBO7JCWk0KWb0Copfat2BcfQrvVYfhBMq2w6B6gvvzOPvtS1oDW7Uh+xn0oWl0VRNUBXovriS8rLUclzRWE4WCGGQWbzwImizD+962dAFU7rgXNcv28P4Zj/lrcca/A7zkg8GfPbjjn9nblAGt6pNASmGde+kWwkt63XxqMRSAR+mGQp+K5x5ge1WiuIm6NGQRdPlxwRinDQE9nbPd2d7u0fT96fHh3vTzhX3C7HedLtZ2euAuJCrPzDYueHq9YIWY48+vchdrQQDYGzpuAPYuTWXEy6GwRtiX531YZUVgt4Vt9Ihy0SH4578OqVpbxbWRwwMTuZvD+enDJCsuIh7K+0+bhv63oDNqnwQahAijoeXPFWsDsGhPZAWaZh7BV+GmSJR/aATk1tTLhQ4kW9WS/YqLgbd2T/G/MMnY52x+HRzHyE95UkwNKMk37wtlYe1aRwBMCL3rm9TiRy/jWL9Ti0lM84E5Uo2m63VDBLFV4TtzFaIYt8aCNrGo9mdUadKOolXT36E96fGYpbd35U1a6gEbA5Mjl3MjlGa3UiawJI11qW191jD4Qhg0D6wSV942bzOfClS7qM3nCQ1vBA6wS12kEXdZrytV5TNh1zGXCZCLUFctMmTWfYCGGl7W4EQvJVg/2XLUp5PMhbkUBQnUFG88Kgr20KJwENi05n8QKQLhAVFSVuxnW1Nsd0rbh1CmWsC8J5dLh3Ip6Jl4NeTxatSb0A803zECsOZo6ZXW0OlMAcANOpDdYc8Hrxt3rLnvYKpkBmoil5YWw8ZAAp80OlrerlTAU2eHUqVH9d+7CyNPCEts6ijZ3Pk8nxiTCzkeOOiiCxbOS66CJhCiIIMYtwqlw05asSMeq9OOmsSaUzrDpd91fQXVmHR9ODye4eQqVyyl13+EiZos4aomZgW2eIafGS+Bh9zLGNWenti63zS0dn1M8vbauegn1VTbR6Fq8yxs4c5SIdy0w2uMNqce8JOUsa7Mf9sjA/57bsM6yX1k6jSoxPw/tZmKPuXB4cnZy6K1CS0sFnIKQBU4K5gaR32SLGyjZW86jnRKX4s1RRWa2ljrC1e6N2QgKsMgSyg+2z6JxXNQXOP56fPOtwX942fErrAseCMwmG4dFkF1x2wqC/NneYIKCSoowqZOVVo0egqT4fHTNQZw+wElJkmxrPnGFfnFAKDUlgslhJpSiOb8D9ArIAtWRLmi3OLXsfhLlCty3OymqbUgwQvoHdL7LEWK3Q6LfLWmEMStiNiWVL7aw23hoUxmMeO1sKOpN5MWVlyffjbyohM5eAykq+r2PB7/M2btLg7JqB/yLHIiZCb6/5FjdodEgpJqRyLXYIUj9tkhXIqzPgklKdHXjHonUcPva7wakBR1YZx42gshI4c3CkawoRtSGEmwHBU86+KfvP0Z2hrI3DmGOEyw7OhjyXN1VTprpeMfAGG/6H3RkWLQakbSpYs95TVxA6YnNdJFgkuYstB64rt65LJQEQK6BAiXvMyN0Rj9KvzCai82Gye/rleDJ9lEL3WG+4H9g7XJY0hdXoDDw7gwWJHBA4bMkFsOaILly7c5oH1joLHDNn+b9fjo6/fHIHK7ClK6txIpznVKV/RpVFw6VxWM1x9U+XOiXkVMx4xTGX71xDWMysLxw1+FXR/IH2YTtuyowy2rVVfjcWbwatpm9TwXyjXNPH0iyZ0Wfv0R7BdHB8feDqX8ELqx6wbmkUfTDwz/sr9CjYfOn8pdyHG1rYlr/QuU/K/k8JY6NV6sM9t9bzCQw5761MrqwYuEynZnUfBQG2B4+aY2djeYRMr4EUAxfHOXn/y+TT7gnmaWtyD3VGU9CxAF55BgrhYYwehD+rsOrFdJyRQULqSaicpVzyhx/E1uqbirpfgyt7Hlo+asmOJQhMDjIDcdFlHCalWZolzvrDAsb3XHk4DtoKYxrpGkm0XVeB1Ws6uTResdi65VNL28qv1VCwocEtGSXYs+ESczRC9E1RQtR7bDAj0VUkeDa2GQzRdZa81t/+tuWgZV4Bi0lbyx+kWy0JpFZoKOz6AAmCepAuVmqYODdvBAaKM6VWaR5Mw8fnhj3z+3dzBC1qMr11ZUzTpo7seGa7Qm0G/KrV1NgXJC0be1lemd23dZXLwe91vl32g+JLSphgFjlKI0ol1W9nQf2gr6OwPoDNkZZJVNWA4yLzsAJvRfYu2zoRUy9DvygUQk7DB89RCZT/s/UurRKbaFZX+w9JjBmGVr/p+iBFgXaxFMtAG5ZU9GnvjgkD0WcFZi40bi7LwapRDuO+5zlWiMxwXaW78JDxY19M0hicSHaD1a2DIxme4jtg5GAxI58wAGODqonDR1Dz2HTAvmR5DdYxlA3cMChFDYingDyDPUmqDLueD5S9kQPrfl5Or4rsbl6ut3iv5yJwND0kaO9mopOD4oyBI4VLfV+tBaSaqdfQ4SdLZ8ktWZwvR9OdhH6JhSiqQ9R97GgFX2sjSMVDDJoZLOzjVjE9dXy3vn/cPzjYqD5be+az0Eij9oDfXr8wDC9iSZYrxusO9bQy+j00ZnliBOb6k4735YFJXpGTuHtyLlyMYqVKtTnqGNVXjLCnVl4pmgnwiGT2pqamoQ7iCERz/Oa1blw1q7Saz+Wolxz4fwf1MS9I/lGTnG3VxynFRk3Y1IbKvhvZiJYi1Bkc6uSVlW3usRCtpJeReaR8YmNX6b5SQdeV6t1owNBXdxqc99cVeX0l4F6DYsLRRAfdEgMd47YHHKIggpKqn8kUA/kbbag3lN3hVOreVQMJFathlSgfowxq00spUiNoWwvVeA61n1jaZZFFOb2IQ6Nqw05iLlOr1H1U99PqcM803s2JMjAcYh6c+1Hr2JAWo1dyz8aKlGVlcTfzrkizdYcBu1r0cq0GcEkX+qmowu/BMpUzPw8ZCFWFwp727tnXnYut3k73zHd/hx/dHdH7e7e/1fPs86G9I5Y2NazDL/t8ZG8LmxvS8fG5vfIwrsn9EnVJGYjtnqKfRORHe+PWHWzb9Oyn9vp8nrg8txf5uY39s9vi3C7DsMSnM2c5wjbebbG6oPeIHH5YUqt6ucKXCAEPxl8X5I8bIHDtTON/drYzg3At3rm48LwrbCg9Oz+3L7zz86feVUdT2+BOhlDF1+s9oxCNOO8PvpyALhcIuGLkHWz7loO0/C9HO+41mJ3q+gFeohq9BrWr61/1Ef5xYwwmD331EGMLAd4meqOCK3lBgiUevJrO13Ms53QMFU0Xi37NwJj6MbW1XWKjjZF0gTGjgbopq5iyrXcabKe7dkvvq2I19rDoSpU4V1cdvLyz2Yh5vVbcyJTzvuuA2JywbtcrKd2+ufjYvAuhXRz0Y5Wr8RBiHbFON/+Bzd0EdcsIYH282T7HMF9nQEIiJtEvZYHRceyUVbCHTc5t7/BRcF93QVd52QKQtm/Hwo18v6m8uGmveTnkT0XpBmmWjZZUaz1J3eoi3dxfXacs19qRb1JMeFmrWqE4Xl/sZQoyMj4ZJxDRcfL1hSLGou/VV4I1tc3yfxAU2OulyCifxRRcqbfdK3JQhY8zy9vnKMd428ClufhyZfeMHjq88aEWiFKrgzI3HPS38M+rEf99A397lA/qRnR/WU7oyd50+ehRR7qRy6VbDvAli29DrAaAkpFDUdXAuaVXoBWRKnSG1AeTkqU2bmY0WaN1j2tRqhttjW5Hv9XtiBky6lAQneWyf0IzVit9R0oqOeXL8Irrt+aREc/UZThAvXMcas+jO/zxVa+D+Dcu2j0bd/riMygjCHceME+BGjgJk6x42BGLEs++THzqIAYgckpMC9IYRU0OTH71O/UdjlpOuJUECbjIUYXzpjuu7DtdyWZRiV8jqiXIS8EpG81KrffEUJKuAE4eziqkLBJR4v4ehWO1EvDmF+Ct95QZUR8/0yL9QzgHoLa6C1cLV0/y3wg5b+uzj+0uyHBbi1SCvNWTIg8M8SXfKkPAPYCXZxTjMqyyZ0YO6RFj40NnAgEvyF93AAfTM67RYMkpdVG1g2pEsBhZdUlIbyg5UGUpDfLx1bnxhh513AGvVzavUrGZ8mcxmp3GnZMt/YKTSvWALRfCxUVuvpDJcf1mHsJxF2H9AiyrG0ToZwL4apZMPdbLmDnT5l0IAxYQ2pD+gskq6g2aKVpjHzVFRdQ9RSRn+fn4aO/Le/BD+Jam6/CXlTGZM9s9Sb6RPAm5AugkdRrSFvAHW96zwESEsyXG/wEx79Yn8vh7BiQOc1j3UUHV33IV5dEVMMQV2wtdDqOGOwTGCjQbb9S8EAIj6Lt4JoYrspPy+lrdvbdII9k2ou/Z7SXi5fPnzPtlFeB/fQKzLGz8A/nXSLr0ZW5RvH0rOpOjDx3r7AusemHtzoFSY9kzKQdZ//bTqhy3rifrr2cn/OPCOg7xtiAtgdKB91StyX04wztbY5fuFJSXkXnTvH3jzjrlCgXOOAln4+EgAQY/22c8LwiSMPj5YZws4ipyQaSLfoUKrbIAi/+eHg2MvkGUdepZeOfpaL7pS00UJgAMHG8mgJywiXZS0Y1rfWLBSmngF8ERpxuky/pMyoc1SW+jIksTsNEfsMrkEtph/fa/IVOTG/qByUeoV9bodcyeXfkJ1Xf5ISvGVN/aRJTPRbiZLmZH9p8CWt5R4cawPoVcGq6lHUPQ4KJOzwqM6FCLQ0RHGq2ATxTWkfbFQO8yyvF5+OZ1f/i6P+gPvdFLfB+Ecx/4zpVuhpuDZJYYby3tS9DIzTmj197oBc7C1BJ8Gr1aXaz+ey7FROBfk9o/zYLm/cg/Ja/GlYfNAqsY14/v/IfyD5kWaLJ2RcjYc/0aUVU8uMrVrRu5W4PW/vsKdQnv/wHmc8X5UEsAAA==
runcmd:
- kafka-node units
