#cloud-config
# kafka-cloud-init: broker 1 of risky, kafka.risky.internal, launch 0adfa002
# Troubleshooting: sudo kafka-node status
# Not for Auto Scaling: a new node has no data. Render with identity: volume and route53: {}.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka.risky.internal]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: DVKFrsom3sZtWzrbVpzvVQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka.risky.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: us-east-1a
          # Clients use PLAINTEXT.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.risky.internal:29092,PLAINTEXT_HOST://localhost:9092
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
          KAFKA_LOG_RETENTION_MS: 168
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '127.0.0.1:9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='839720b2-8c48-b560-d12e-00a0d664d88a'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    CLUSTER='risky'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories start verify checkout'
    OPTIONAL_STEPS='checkout'
    DATA_DIRECTORIES='kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    NAME='kafka.risky.internal'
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
  content: H4sIAAAAAAACA507bVfbRrPf9Ss2umpsE2TZTkKBxmlpcG65JZADpM+5B6iPsNagYkuqVual4Oe333nZlVayk/Y+HxKk1e7szOy871gVYV6M57dT1e6IJ+cunS3mcqxkHocz4Xp9V7yHP59+/Xg6/rR38uvoxBXPz6LIF9JRj8nEWTrWt2Egi0lwG05vQz9JIxlM03weFkWcXDv3oaJtxnFSyDxfZIWMaMtZOoGteEeH/wy99ioiHdw4l8UiT5zrXGbC/1M9wBee4jaxfPlSnMNYO5dhNL6RD0xMf7Al+h1XDEWvLy4Be/OZUEkj4e8lwi8e+sL/A1YMXOEfwd/XLi9HyoUfiZZowdppnETjq8fxYhHbpESxulUO/Q+EXM1uYwA7EUEk74JkMZsBfPHly8H+0PWefjs+/PJpNMZX4Fgil7BhKmBmPJFE8LnwfgRsB+IS3+RDXDjxVLTbXvt+Ivx78e7dO0CNNgMOvQfiOj+I4kYmzjSMgXFK3sncICVuwjsJX2MlrvL0VuYtRZh0xb4swskNLhSTNHsUYRIBr6/StNgVXnumgAqgO0nF0d6n0ebp6ORg71DwtsCUhzC/Vh0XGOLIyU1aImTxKAnnssEjJATZP4sTAC5h1dP+6LeDD6NARcHDXbR0NSX60AE6yBMtFXGi+Xk3lxtJ/wcRpQiOTpy5RztqTFw68RL+f9FSYPWl3sBC2rV2i+BA9KvoAy0WYCIFNxdx5E+KHA71qhQRZDwceL83eAOvN0Aivr4eVOJz0QMRehaTRYGvgfCn4nV9A9Vk1jdJX0MyYz9TPBnY+aOzFIP3lRjWdZ23q85ZH7EmifUtFS1Yc97zd0J/ermBKjC5kZPbMZ32GM8yvJo1j1kx2qgkpVKUG2UsUcI/EIO3O5uD3qBTo5QFyRzvC4IyrCk1EYvM7W9phXE9nKVP3FKwIPDtQ2f98HgnJRaJwb8rTmQWxrlAPFgv4qLrlhKhjYYK59msdk5KToo0B92C11v9x9GDZAngHbgvfP9aFuqvFavG62Bm20AKgLBOx4kiEU+HdBZXatjf+hWUdJEUw7f9gVBFWCzUEI2HBWp1hbqNMwStkfPF1ptO5yur8QRoHh7Bm97Oltju7wzAECj5p+iJCkogAAUAY8MFC9RhoVyPg+vRVFfT0P8aBczqWI21nM5xuvYZ9Jyl4ErAC6DlP/5ydFbZfDQ6c/wGgownX87orEqFMbuXpTRP4xloxaMq5Jw2A8EzAMudLD3CXV8IULR1H2uyhtYVgQsGLsJC8BKwy0rgHBmh8KHZZXlbomTdMuljopfJv41APP2s3NI5Fz7KEygWeDCbXHIbWtR5r0magIVKFKGiRJqQ1c9hT9K6rviUkpOQc8BhcgPuOxev4oo64/6XzsmXo2GQLxLL4zunZ3tno9OhB98CIDJTDlIzBvzj2RjP1LYOchY+Dl/3OJJgpkwKsJ0Aymf5UxieCIYPKM4d+SAnYue9oA1g70TmXdIzPCVa4idixziOufDzqfAYKUfOlHR40g5yt8jDTLTQp4p+S5yNTj45hKcAuGNCnuQYoNBuV+Hk1k+n05oVRXZUdMwk2EmP3h0eBc2gB/FOvNnuiR95stgAj77Lz6jfLOu4wRg2IBYV6QIMT21j2xcRV9NkwvyseKeKNBPVefg47+tMM8yw11cMRwArsBo8LVmFZtE82zYR3o2G9yrBNcvR0tAUtPWnZ6PPp8TyrmhGkvhfVyZ3eM5gEzKZRBBVYvgHq13WQbO/GdVSoHfvoy1JsyJOE4ooeSEc3xWY89umv/d4FVsgvRuRBao6vk/zCCAQvjoyJASeEDWEotkIg2YAJ/0glgyv1IMqjm3hWIuAImMCmM5zDcbNzZ+OP58dHB/tHY4JDX/JiFjHUDuFsJBDtjACom/gOmr/sNqNo6cXHIfht0Z0hFKDDH9vPiPDYM3B0RiE6ghi/0eJJrCn+TF4/7KP8Y408EDgrl0boqa4AlgFXoQhqA5HUiDwNgyAqoCKlgp+r+RjVwRBq6OFwzrkvi0Ecmi+WJEqfYAgl/Z0LXRgLwifUZy8vjbO5TRbE2exKtaK/deEmzhNfDbcZ1FsRKM4uOu13zXndexIRD5kKQjaL8efRmCK0Ybvj34+2Dsafzw5PjobHe2jW6WMK5wUMdj1ww/jvcPD4Qckj/Dl3WxOehvAhpcDDN6Bak0UqtpPrsPGEj4ZSaTP5+B1kUvoXWGxNxDuhrjk9KrIH2smn+J9iXbxdPTh+Gj/VLyCpWAE2fSCYP+0O8DQHzhVzXlXruzYERMb3NeGG+DaEoicaD8C9Bq0oojnMoVAu/9WXIXqBkNxlwzi63fajheTLPCe+sFuECxRZzHtq0XKTO4knc8hL2Lr/JhJ4oh4WZ84B9fKPBHeCEMPyDRtJwx6xAnYfVzcCLWIUvCy4I2LEBPDaC6+7/XITjuTUEkBaPlLkB+y9x1RWn3xww+YK3Oa2PCw9A3cQIecwZisOA2hQYPBm/R+zC/I7QFaDvhcpOmsQyYUn8pzwE9AeJYCMpCwUIDEARnqIcLX8YTMlRkJQR9uFkWU3icwdB8Wkxu9psM8A5gbHQHyMDP2mgelCrGiUH4w4dcLYfGflXJMnKkZFHehwmuQX8t5IWeeEadnTfC57/+h0uTyWdP0TMRSCtLtdp+9J1LTIBDB85K1gCR+6402d4wJmeAW23h9CqplWxuSr220JehxvT55W1e72+3K+tTUDoy3Jq3vlvwHdpSn+G1X7zROQ29xCqMZ2EtWr1Bn9ZuY3KD0NbmFG9onRnve31DUyspGmkmGHgMy0YiFKDTU6hiq2zHXGZQOaYDXRh3f9vTWPMMPs9i/g5lgnyGGpVhDYYDmI4NlLryfj4/PTs9O9j43dZMMsL0Pm5o4Ug78A0ujDSoIjNe2cOosjS/xR4loBf57MTo5OT4Joh+ECrobF+0YLH4b891LENfuRnDRDzLM2xXaXD8pKx/GZMN2rjaG8Fiaw6efT45/HZ2MD/Z3OdsozSOlQKC6kcwhfc5m8SQ0KU54D6Hsx9ZFgbWm4DOIWoy+CxwdfpzNXr1y9AoF2yh4Ktre200ke1O4my44QwgDILAuv6rFFXC07W1tiq1ObeJUtL034sW/RXAIVlbmu4KIDjoCok40urAZBs8CZxqw74TZvyNm4fU1RAcwbemA02GtbevFHZHlmKnpV2BLOoX/0OC5IjOE6eIUZGwzwsElEBqwAaFfvwoizKUgbvoVN0GisVIBahBPviWHPOFvRI+c4JIgWKJWFI/DVgvO489FnEswwhOQL+3nC7L/lJnCc7/08rjGL9AUeE8QRIGbO9s7gDjK59WCTIgfCw8m6mrdUrD7atE3CIbx++e9s18gp8Y/rvifvd/2xhQMuF757BLWLVys0acQFHcZc1TQMCyQUsfK1wGDJmbZoI5NcwNO5eb2mQjwcwnEJDp47Lpljv3nIs0X82+cxlwWYRQWoc8z/+ZYIqkmeXwlYZo5eJCHRqImUKVajnf0UQyHwmVRdyFoT9J7UBKvDR+wfAFRupnzMZ3N0nucBQeI03xr2nsIKXrgrZ+0cLpoe3NYAbjpcEjTD/FfKJgQVyzBgjhodVwVWCu80kiIwKrQigCNkT2v3a5mvhJ9wKAHMRGvseYFmNtow4QJvuZjFEd8JFJlKThTQA15z34GrwKs42XhpqJiNluA4qlhsFB5QOPBLL4KeHIwmcW+noFixDJ0L+7m3Xn4MJ6H6Jao1tN7s/32+y3rBsGInEyw8kaZ/72o9OeFfhYmBNEeQutQlU6a3RFZTByMOM1LAJDkFRiyfTj+9Pn4dDQ++LT336AaaI8pojTJt2MWYFiC4HY1lb7Gwa1201MhJeapumajJxIPGzbB7P7z3q8jyMfQpjYo9KcWkh8PDrX6VmDHC46Lqrh2znmXgbDIsKjs+xlK/TxWCi2mD4oUy4IHKd6yaV46OD6O5xBAsY2sNuNyDAc79JjLkpk/VXJDiREt1QQBgzIIxpGg1tNT9xTzrO4IZy2XLZMk1vSTsuEu2ydtMtabGVPn0ztlCk0WMo6O/3ev71HpCyCVFRKW5XmYwwIr7e3iBG2psYD2VOazvlUqLoMxObPTZIa2Og3x4/JNOYcF4z6PCwlcni+KslCuK2yAvR+XB0PaAUaM0tF+vQz3k12Ca8bbJmIm9lTqBeacX3zNVyqE4uIMhcMQwOlzjdf6i+Y0hZzoxgY9Y58MLkBgMwAlmhuDrBRzpJdi4ykeva4WUqC61qkQEN5wnOUphNvq6z7G6AEu+vZWGrs6YEtcsjiiJB7+Ug7fzkhE/wjvwo515RTgysCDWZSCB3dhTtaRPFmAXswFgZmaEqoua/G4Yb2uNugDYYw4J7iNSWMBulvpPPCfiyM+jA/5KxJaxcVVjcBO2og4pqI8k8hXN/GcfLd1oamFoV5818hiDjTNpRyrLJxYXt/7+OXwcPxpdHqKttWcP2Q0MO22NC0A2E7nwqzA+xAjaNktGitAbhpfLyCc88NSxBoLtVJo0eQ/kbiGdA3vmbsPUxAMvKHj2IvK4xp6uIhgFq/oxmmnOoaqBmW5EI0hGJk/wbjCuUmnGnqcCpO+TxY5eLLBVIE8XCvCBBHwwT2KBzMKxKwhYgVru+JQ0gZrrY3LfUtC1iz69hpEjY3ai3VYTebZ1/mqOfa4mI9LoPF0uoA0U5nN/4YZLCEWBJKPRwz3AFUfAj1QiGL4pM8C4ofNcB7+lSaQRyweunidNI6nkD+BQsYzNKnD3rIksXRPIIB4s9G8UcX/hnxZZIS+Y7kCvlg0grHuorMJAb1Pp9IGSGV0pQRMFPAzBBgg7kp4fA3dFR9Bq7CoaF9Z2/fpoH+LZEGxokanUjW6t7xJZ5BnpoAhKADYk67YK/RFvn3Hr9GwtnYdbs0gisorY5KEdY0aZoa5zlqzFo6SbW29D8N0iZSkWKdAQSHnwOZOV1+qmntnSu1x1djciD4L7HuYWWyGQLt+fYu3Ya5HYF0uv5kigQ3JwgPLTX/JPFXD1u/none54bUEvlOdZ9gSvaf+FoQsoZrEsRnDssD3l93O0zZkl6Zv5A5bR7aFf48Xs1VpwQ28cgssLgReCf257VVgEViQUddExWDOzcouHY4H7uNMwjPYRnqdh7fSvrbk0QVIVRjNwXbG19cgIKRPBUfZIGj+HMs8Q31pQFpCVl5HJY2b0K9ducIxNK8onTCKxkU6ngLWV99YR1+qK8wVZ1MdcZhoEdd39WZCeYHaFV8SBkc39UsqjYBrYhx0PRZiNrpVorFuClzhwixE+tV4cwrXYe54y2GJfssbiBdDHm3Zy9/bABJ5b0pD2Ei18o10Y37XGLZerQwpCuU8TSD4nqVhVJm1nKQ5rvUh4OlS3EKpGwYu+3tne+P9g5PRh7Pjk4MR30M0b5EDncNw7AjhOtYavlvsfnfdmKFv0Y//dYSNVsRDkKwxhJ+Y+daB6RiEsCUpLu+x/kEAYWekdkZicuXT0Qlas1OzAWSH8fRR511F/ih2ehjD6PgOFpYb2Rn2V1LiLthlVoMyUtIrOrqGUsJdl+npuwjMKco6xXffiQ28kYBgRthlHo0IBCp2LdNQRUiA+7NOGMQ7HQbgG+2r9yo18fB7FdPoG1scJLFDXxwnMSlkNTqJqpey14wZAJtTaABLrKyx4iYCnILQ3pgmBrcU7QokPaGbmKA7wZfAMyL5v265YyNHEvXku/s4n4l3K7fDq5MMN5q5NMbha0AaXjV3xytn0eUuOxvQsA6WAxlbeI2pQHOFiUdXjJIZuHXqrNAOmYvwmFLhGERE0WKC1ygUvcmZhBRbKxOIJta8gK+Qua7fhGIeZj0KDdbmm7mWnmL67kAqCrHVA3a+azPdYLR1qLCmqg8ZT7vt/Yhlr8F22WVotSkY8JRTgfkxsOj+0lJr8evB4eGqDleh91pPoG9ce2tsB4ST/AKxK9VHMyBvBpoifLqWaTSu6DSigmHpiZUqAkJsf0y2aN5Zxu1UoeIBLdQNmnMZKsxgKDitenLE+6Go+LfKrJoJpK4UbR+4f+XvFqxnrlV+KA/Z1Fa+xmsH+Xqdp/dTZXnpOm3ZRFo+vAOytP3W6kDFQ8BKkT/DumW1TMV/SWtVIAa9TudT6Tu0uLsVc8v96erBj6qBpaOBcu1pKnwsFoPFyhYFN59RG69py8RmAt2GORE9f0ff7VbCYFnZWQwWb7izXd7YV2WEMm3nKVuI6Tf5MmRonY4pOlRH2PTc/7gAgpGb7ebNlbcpTVRlNFOfXFts4Con1Rp0sEJzMV6pVUu0x6J6hK+YrWbuy7LecB+CEV82leeb0UlDWA36dpM372KjUycFr4AMKW5Zl2UcyuIsxeMxhuP4HkR1gLX+TlvTV85nnXoHKPvYUrlqF7Em5JNh0OVDI0nlB74gWlfm/MqlTOX6KtvV2KvGYbtSGgKosnpl1W4bMrKeh3a5j5jFNZ6qpaAepMwgMNXWSyF9i2xIwQ+IMHjXuRKFfCgcPXFYv50tt9ID2DZsRUccQ+A67qFl6FRSdwx4k5uX23k0y1pKfUrVVogOLKL7nKpHQu+I0m4gNRfqkmsfI2NuMShNBAOjoXJ7CyJu6bJp19rHI8BYXYio9sREtgLXaDfSzKRHwyseh8hKTcJMMhImL8UOqvb577uXG53d9nno/wUP7V3R+bHd3egE7kXf3RVPLrVHwZN7MXA3hcvtT/j6xl0GeBeehQoNvIrEZsfwTxPy2l27dQsv1wP3pbu6nhc+XbiL7MJFk7QpLlwlpcK3c+9pgJ0Zm2J5SeNIHH54osYotcRBxIAn49MlNVBYKHA2XdJ/fr47SYp8tnt5GQTXeNN2fnHhXgYXFy+D61bJbUu0GUMdsK+52U8hgvhw+OUU/LZAxI3072Irj55U2tmnwa5/A6FKcfMIg+i7bsAXlq6tOsK/r8yTZpuXGVbcsA92x6QWuh2PTSpE5a3fLzDBa1l+kVpi/0jB8YczMjhXWOm32kNgzqBnftJhhLJhHBWbSJOHWGFhrRO5HhA6NVktGzJU8LuRTzbE1FAsLkw3XpC1dH5CjT8iWFO1oMrm+hJEvduujKMxEzSh0KPEakIV6K2Gnnp1PW21kSoPs5ke0pybFAgnjhHzQHXM5QUXwKlmw/1FtcuyTrV3+Z17H24TSMPrYQFZbm5lbuazrp2lr1KnKedVJAn6/qk0IQ4cEuXSxoKAZr/sioMpMDfEfg1VKMHtQ5jjcBkHpQlG0/x2l3uQGr7moh84YMgCL+iK/dTk5vQpzYUu7XCJk9qCg+qXKISkfQlGFpkvWuv9lf+gAmAfvd22YGRm4NbFdU3LkOkpArbovS6oXJnLa5B5mctoU1wt8C5CKhsFlO2yIaXsbmjcl67vHqpEY6UxRgvH0pZQw6x10Wufs5WdXhnWmGoW0rB2/ncCi6zrsl3zi4aG5Nt12CgC8pWjk1PzLsaUol5DPgy7hLhS3b1B84l9ez6txcGl27HuTrF50gCIE6eFpq7f627gn+8H/HcH/nawYctrx/T7Jr2goxu39GtA7VqWulO/IHxJZ3dwbEUKtl1PRQsPkpVcgzPC4yQpowuJZIIcsJoc66rYaNZeKNO2TqU4K0brUwxWj+dqN98gMFw+Lq/dF2q5LJujtb8ROjXiXVZ/aYfqc2664IEdrRNZRtnt/uvvOy3kSa3D/tWw1RWfwS+EV7NHgXdn4Azncp7mj91W1fNYWR8WI2TTIkP/yGB2fd2zsNRlNo1xLbIkXJTIUhD6x1JgGuMkNuu7ETQ1H1CDlksBI7+ABH0go2s+fiYg3SPg7NqOhY6WsgHK18bnEAUfxWpjkWiUwQSw6YFj/5JtKAm0RzB4ThEo46qvKPSUDhcH4aU1eohRm9s9YHXHajtNUpEmPrpAUD1Ei4k1XbXlhlrOTEevxT7ugh+uaanCHfCXEvXeY/3zm0XiT8Cgg3ZoAKBTsA9/3UDXrR9Nz5YZAKpBVST9BUOQlx+408+XMzgZANipwJklpihW7uk9fT453v/yAYIu/gGE7/GXpbV4tkDb2tHkDDRnalgTd7SP4A+ubtPD2MXbEMN/gyK1Kw49/5WC/ZYZwH02WIF9N+2rGMJYCoG3rT4n5P1dQmMJ9oQ3qvcTwgz6jr1cS13xSOuXl4skLvTVuWkU359DsvmGZVEVEf4mFEuiHPVE+q9VIe3qMEG8eydao+OPLef8C0C9dPamwKmhvkHWk5x/hUmhho1f/pRfz0/54dI5kdjuTiBQWvEnIM7oQU6w53joU6+Yuort34c1W8adM77axRWncjLs9+YgcOcHTOclYSKjnx+H88WsiH1QsbxboGMpHKDiP+dHjaKvMGWVew624R5P132pmMIMgInD9QzQC9bxThueYaXfDkBKojCPjrmgpePzV1o/nFFyF+dpMgfP+BF/0OMT2bIa/U/YVJeGbmTLEcalK/w64dhWfUJzqj6m+ZC6XtYx5XMu1/PF7lL5R0jr3kO+F+tSflni9eTOIEPy0camOaavaFUhfYXEyI9y+EQ5LFlDzGqv4gzf+zvb3f52t9ftB4MtHI/kNAS587Vz9zPQTIXJ5ZN7BRayvmawHQze4iosbsKnwffLy+V/LqVYwP//ae0/FkG7v/8f6avVYLZeYY3ghrP78FH9rdACT1ZaP609V9tDi/zRNylA1dfSmLTy08WqTe7/AHFO4l3mQgAA
runcmd:
- kafka-node units
