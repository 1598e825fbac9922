#cloud-config
# kafka-cloud-init: broker 1 of kraft-prod, kafka-1.example.internal, launch 7ce68a32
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
          KAFKA_NODE_ID: 10001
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
        - kafka-1.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1.example.internal]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.internal:29092,PLAINTEXT_HOST://kafka-1.example.internal:9092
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
        - kafka-1.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-1.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      kafka-ui:
        image: ghcr.io/kafbat/kafka-ui:v1.5.0
        container_name: kafka-ui
        depends_on: [broker]
        environment:
          KAFKA_CLUSTERS_0_NAME: kraft-prod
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
    DEVICE='/dev/sdf'
    VOLUME_UUID='541c4f2f-5914-6642-bdde-fd2ad88e13a9'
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
  content: H4sIAAAAAAACA518e3fbOO7o//oUqNZT2Wlk2U6bNpmqs5nWvZs7bdObpLvnnibjo1h0oo0teSQ5j0n8++w/PEiJlt129tlIFAkCIACCAOiijPJyNLueFO0OPDg32XQxU6NC5Uk0BbfVd+EN/vn42/uT0ceD49+Gxy48PkKZL5RT3KdjZ+lY38JAlePgOppcR36axSqYZPksKsskvXRuo4KnGSVpqfJ8MS9VzFNOszFOJTM68idstdcR6dDEuSoXeepc5moO/h/FHX6RLm4Ty6dP4Su2tXMVxaMrdSfE9Ae70O+4EEKvD+eIvfnMqGQx+Acp+OVdH/x/44iBC/4n/LvjynCiHPwYPPBw7CRJ49HF/WixSGxS4qS4Lhz+Fwm5mF4nCHYMQaxugnQxnSJ8+PLl8F3oth7+efThy8fhiF6RY6la4oQZYM9krJjgr9D6BbEdwDm9qbukdJIJtNut9u0Y/Ft4/fo1osaTIYfeIHGdn6G8UqkziRJkXKFuVG6QgqvoRuHXpICLPLtWuVcwJl14p8pofEUDYZzN7yFKY+T1RZaV+9BqTwukAulOM/h08HG4fTI8Pjz4ADItMuUuyi+LjosMcdT4KqsQsniURjPV4BERQuyfJikCV4DseDf85+HbYVDEwd1NvHQ1JbLoBB3liYdCkmp+3szUVtr/GeKMwPGKC/d4Ro2JSytew/8bD0VWn8sENtKuNVuMC6JfoY+0GMCGFJocktgflzku6kUlIsR4XPB+b/AcX6+QRHrdGdTic9YDD9/Gi5JeA/AnsLM6QdFk1ndJ30CyYD8tuDOx8xdnCYM3tRiu6rpMV6+zXmJNkuhbBh6O+drz9yJ/cr5FKjC+UuPrEa/2iNYyupg2l7kQtElJKqWoJpqLRIF/CIMXe9uD3qBjU6pFzCzvE4YS2kotxBJz+7taYdwW9ZIVtxUsCHx70UU/WjJTAYvU4N+FYzWPkhwID9GLpOy6RiKM0Sii2Xy6sk6FGpdZjrqFr9f6jyONRDS/I/fB9y9VWfy5ZtW4A/VsG0gBEtbpOHEMySTktbgowv7ub6iki7QMX/QHgAa8XBQhGQ8L1PqI4jqZE2iNnA+7zzudzaN5BagfL8Hz3t4uvOrvDaCFeP0BPaihBIAoIBgLLlmgDi/YZhywgbu6mob+ZhwMq5NipOV0Rt31nsHP8yxJS9wFyPIfffl0Wtt8Mjoz+pZmbN9MD7EDm83ueSXNk2SKWnFflGpGk5HgaYD1TJYe0axPYFps/Lgia2RdCTgIcIhKkCFolwugPiom4SOzK/K2dIhVQvqI6RXyr2MUT39eTel8BZ/kCRUL/AObXN42ZHo91zhL0UKlBaNSQJay1c9xTta6LnzMeJNQs66LHInKModniRleb/9L5/jLpzDIF6m14zsnpwenw5Owhd8CJHJeOETNCPFPpiNaU9s6qGl0H+70xJMQpozLKfgIyhf5Y/cEBD6iOHPUnRrD3hugCWjuVOVd6smrxEP8FPbMxjEDP59AS5By1LRQjnTaI+6WeTQHj/ZU6HtwOjz+6DCegHBHjDzJMUHh2S6i8bWfTSYrVpTYUdMxVWoOLX53pBU1gx/gNTx/1YNfQN62YAD78tzpGFmnCUY4AbOozBbjq9WJ7b2IuZqlY+FnzbuizOZQr4dP/b7NNMMMe7xmuAbQhNXkacUqZ1k/W2tM70bDe7Xg6uFkaaRLklLb8PMJs7wLTU+S/umq9IbWGW3CXKUxepUolTTaFR0085tWLQV69j7ZkmxeJlkaTU0XWr4LNOfXzf2+xaOIqno2JgtVdXSb5TG4gq/2DBmBB0KNoAgbqVE3UCfEZynwjB5YfqxHbR64mjEBdpe+BuPm5A9Hn08Pjz4dfBgxGv5SELGWYWUVolKFYmFA5XmWs/aH9WziPT0RP4y+Nbwjkhpi+BvzmRiGYw4/jVCoPqHvf6/IBPYEDdSRp33yd5SBhwJ36doQNcUGoO14MYaoOuJJocDbMBBqgVR4RfB7LR/7EARehxBaXeS+LQQqNF8sT5U/oJPLc7oWOjgXuCxOrb42zlU3WxOnSVFuFPtvCTdz2lfWWlOnpjfKjfut9utmv47tiai7eYaC9o+jj8MwYBv+bvjr4cGn0fvjo0+nw0/vaFvlE1c0LhO06x/ejg4+fAjfEnmEr57N5mRrC9nwdIDQiWpNFKna311HjCV+MpLIn7/irktcot0VB7cG4G7BuRyvyvzeNvni7yuyiyfDt0ef3p3AMxza6YjpJcH++/5g6TKn6j6vq5Ed22MSg7tjuIFbW6rGskcyoB3UijKZqWyBWL+Ai6i4IlfcZYO481rb8XI8D1oP/WA/CJaks3Tss228KGKSoqhMp9oDKe/nilkCT9d6xgr9Bd0vVuNplCvw34terHaeRUkqHITWkByVEHr2lo1aJ8e126S8gmIRZ7gna0TAj2fwstdjq+6Mo0IBEuEvUdp4d+hAtUfAzz/TyVoOlY39mL7RptHhrWNEIiBNZP6w8Sq7HckLrc0A7Qx9LrNs2mGDS0961eTTOJvNM0TmEdidEveNXhm+9j5UXpiWCLXnalHG2W2KTbdROb7SYzrEYIa51YExksxqVjWqIqL4Q/XBOGtPoF4D0eARM8Zd0a9FEV2qfXunI8Y8EkqPmt6vvv/vIkvPHzVJj0SrnFe63e5j64F1OgggeFyKyrB67D4nBWVEKnvtyYagF6HwbNPEwviKDA9tz60+b82u3ptfEax1HSVLL6ThU8V+5IZZxB/4BU5jMfQUJ9g6R66JLkY6BLANWc7C1+QWTWgvGM95e0UurtZMVmPeFch7s6Xf+JFGd6PieiRBCbGjzGujuy96emrp4UfzxL/BnmjMC/DZMSnIm/OJwSqH1q9HR6cnp8cHn5uKTNbankfbpSQunCSms5cwggSm1bZw6izNxuMPU/AC/w0Mj4+PjoP4ZyiC7tZZO8HtoU2H43OU1u5WcNYP5h6NIQPtp1WYxNh3nM4Vy0mPle18+PX4CANYo8N3+3I0qWwpnZdIc2OVj3I1nybjyJyHottrtDDeWUmBqeAzilpCGx3uivRxOn32zNEjCpymwKey3XqxTWRvg7vtdtCojMgLr74WiwvkaLu1uw27HbsjRZ9az+HJ/0DwQUWIyz4w0UEH0EUlC42TkacN1NOAfQ1m/g5Mo8tLdCWw29LBHUqUtq0Hd2Ce07FOv4KLT/gP2TsX5oYwHclKM5gyDi6D0IANCP36TRBklpmbfs1NlGgKa6AaJOPvySF3+JHo8Y65ZAiWqJXlfeh5uB5/LJJcoQ0eo3xpp6Ak809bED/3K5eAxvglmYLWA3pcuCeeHhyi0+XLaGAT4ifQwo46tLcE2es8/oaeM33/fHD6DzyA0x8X/u/BPw9G5DlgS/XsMtYeDdboJ4XGcSQuxKphofN3UvjyCTQxywZ1PKQJp97l3gkRSYELWhpPs+tWB/I/Flm+mH1nNWaqjOKojHzp+YNliVUxzpMLBb5ZeJKHxqkOSKU8p/XpPYQhuCLqLjwgircQQquNHyjWAcuqz/tsOs1uqRcuIHXzrW5v0P/o4Wb9oIXTJdub4wiVa9/J0J+kEIEQ4sISLYhT8D4WWCNalZGAwArnQvAzrPZrt+uez6CPGPQ6HT3G6hfQQUgbJooGaD7GSSxLoop5lsaEGvGeVob3M3t5Rbg5AjmfLlDxijBYFHnA7cE0uQikczCeJr7uQWIkMnQLN7PuLLobzaL5SAeGes9fvXi5a/YJS+RUSmE68H1icq0/T/QzGA9E7xBah+qzp5mdkEWLX4nTrAKQq6gk9+7t0cfPRyfD0eHHg/+DqkH2mN1Pc1J3zADySgjcvqbS1zi49Wy6az7TXXWAR3ckHjZtgpn914Pfhnh4I5vaoNCfWEi+P/yg1bcGO1qIW1Q7wTM5pBkIizlFoH1/TlI/S4qCLKbvIx6qlEYCaNOMwKl9lMyiSx3+rCeT2A0LhzzmqmLm32u54VMUD9UEIYPmalwSQd7DQ/eEDmXdIfVaLsVZauonH527Yp+0ydhsZkxQUM80L1DcmHG8/L+3+i23I+E/cpUtWZ5FOQ6wzshd6kCSpqNtD9Xh17fiypUzpqb2mVqgrXcj/CTWY/powbjNk1Ihl2eL0kTVdTiOsPcT5milHWjE+Ozat2N2dg+E2HS3GaTJmlTqReZcXnzNV46a0uA5vhgCaGCT1/qLtPEI3sYGPWOfDC6TpOmAMs3NRlGKGdHLvvGElp6fCnFUN24qDEQmHM3zbKyK4tt7jBZdHvT9qTR2q4AtcZknMZ346S8f+NtzFtF/RzdRx8pPBTQyaGEvPq8HN1HO1pF3soB2MRd8NTHxVmn3pV2zXo7j1YIIRnImuE5IYwm6W+v8oKdzUj62h/KVCK3UyQoo2Gc2Jk6oqNYk9ourZEZstrOfRNtapF4jS2egSa7UqJhHY2vXb73/8uHD6OPw5IRsqwS6k8noYhql11oa6HyDg66NoaFp7JM4RPOScilG7ubXZLsQ10lyuaBDd1RJXHOkVhItqvInhsukBEpSd+8mBVCCjbTTxNY1+GgRJ6Ue0U0ysh1recp6SzEootH5A40trqNy6qb7CWiUYLzIp6AGkwLl47JgTAgBH7dLuNOtRM0GKtbRduxehjoabU1tZq5J2TTq+4MIO7FzTzYiNp7Nv81bzbX7xWxUQU0mk0WZTAs96kcMYTmxIZCU0Dvj6vuFQiUpwwdZD/IptqNZ9GeWTpN0cdelfBTJ3CJFJU2mZGbD3tLQWG9Zas4pzmZKlv5B/8FWhI61PdDnSjg2ZkqbEGhH6tQakmYgGkVmKyopE0kyX0BL8thdeI+aRlFJO+dtJ+STAmlbFCo26Bjg+h2usmlcQIYY5kA2pgsHPM9qkYBGw57adaS2gyky0EUUNlV6mB7CjI1jJ4m2v6uFHLrMpCbFWgV2FOVcjFy0s7Imcc3HfRo10ilVbKPCiWnFZurZyP+6Du2IDJYrRdg5WINk4UERqD9VnhWh9/tX6J1vtTygd479hB70Hvq7Sw/ZN04S3cahgpfn3c7Dq6VXFZ7cUO3JK/BvKbNbhxvcoFVNQQGHoFVBf2y3arAELJiTzFoMZjzrMh/xEW6TucJnP5LXWXSt7LyntC5QqqJ4BmWeXF6qXPSpZM+bBM2fUegnpK5aS8Ty04TrqdTNOVsWyGaO04nieFRmowliffGdcfylallPFddLHKVaxHWyX3eoM7Bd+JJyo6T6lxwuicZKcNAhWl9JWorbuhlyRWK147nV3uwisZkbmTKs0PdaA3gSSqtnD39jA0jVLZ/KdOy4+U10Y3bTaLZerVNTHKlZlvq5mmZRXJu1nKU5UUXjFEcixA/szLw7OD0YvTs8Hr49PTo+HEoio5mGDvS5RvzJMiop/vDTYv+ny0YPnYY/+he6zjpFjZI1QpdU5Y2u2i8RbAs6TJRNTCWVpUd1rRjnYhbhcvdevtTJ1CpzZVOGGYbj4akQpNNx4P7Ok4dd14whFPVCmFNjzgcneA3i0SGjAzSWqZoGeZTG2Szg/YBWTQPRtNCaVS3r2UQTy6AZ5QhAsRuPolLVqx1NUnelZsCDfRD8KdhaBpwwpR6ILx0Q3HUm8fmjErGOnKP1O41EynkX9wuNszHhNXNXehtiSQ5dEk3r1UCwvDu2S0TOX3UT7bgDxp6TsvIZ7VOoiY9gFRPtVic6YUV8rXV53cMOUBkyjBrc+2xvKOeOcumzLeMWOSdqK5PE6yWTzeqTk6Mvx2+HdkGGdkgFIxL5GiuDoiSTTW74hmBWU3bcehWl0Sdff7nqP9epEHsSvXJNxTfb7jo7dCbCPlA2+8hirq5EQz+/icgKynZQQTse9kFSN63q7kNjmQPpFCxJm/k4b2ItYAmHa1sWRhyBjsbTRVHSBEm9vvBmI7O1Bq9/MMfzzYxark1mMUqnGULPq0PU/EYbF7cLGzmhCrs9OX5pOCww0qLhaA5XnNcWRUonVD4ib0bREdgqUBphP8IQWznpNNWhAQ2ydmUFh52eTvDV+NIMGpJeVJOg/XFPFiNNVM2ch3WMidhVUpeaMrQxZjDCWhtIAGVvEl+OHD5csYspl55+Hg6PT376CbaWpKVPwtU2UXx7WoZmVk1SRTRdAXaGqapI1O8Cpjn993ZeyksH2wGISOsEtxFhtiT21mTkGhtRjJBu8IsYtnHOCj+erAqGhy2mEeykQuhpZaEwCQXJZxLKixXFzk7xRaUoAOKS0eakjwnmvPTpaPRhePCOAJkMUdvvP3Lw1FuThJp4FlQ6d4QuZZS2z7fOLupA99mF61SjVjleJWNMZN8uEdD6oxed30ZVLswNjvXjPrTM9METdrErMh4Pi9z+POeE64ejk1MfZcWU3sk82puxjZ0seHPq7655Wzv+vCfrEu+adqsg9zNgzq8m4ey3s5NnnpQZb+OntM4/LiQGVfsbNWe53kELz2Zh0gdKQ0lEVkIfxDZztWbeCreg0gNn2TQ59uEaWefQP+G3VXX0z6NTFFxeAXEUNBwgTrYeaPi+b6vwsgtvSfYgKQs54qdjtQ3vPp0Abft5zEXv8yyXA8CKdVorpfLSjM/LHkQxnbxD74Rj3sgIfZrWlHY952tTOprGNplUNnqlWsmLpBg/mzDOstF4urjAtkUcpeJI8w0Qp+ndEhgI/wfqFaGPKLGttr2WHTg31t0QpAMBNDPyUs/OjEOl7sIhIUVnqWlWlPtr5QFqinbKl+xsQTjrVbLiCkQ0SP3VNvP+NltMqTwtKhQzshKoLDVDNCO70BI0q5OnPZ8oly6NIn6ErS1kGbGoRa+Uaf/6BE3MGZxTbp3WpFYM7uLaCuKuVPGylmbp9H51obfh4h6SuOtuWB8Z/9fNVyX89goZQ0PfVup6NWv4A8yie8mNz7JcacFGdol0JmVj3ZDvcSwKESMeoPOCs1mUEiU1jsRe0sMxcpgjnHxaCU0JjNQ7bum/y7ryCJdndWO2NGlCwSuH/zW0msOPbcBp1bgTbcpbp0efD9+OaNVIjpv3YKRfbZzhDb78vy9Hx18++r1lp4PorMxTY9PYAe28ep0n9eSktSFmH4wMgRVsvxf0NvyHahidzeChVEVJJy0+JsFgtcj8G7nveDGb+wgTfF9jUKfDY1z+mAM3BNDAfXT07jEE7/3w4PTL8XD0KHx9rJE5jN19qWaxNhHk34okMP9MFZhGSHTQ536UV/erR5+L5mQotUfTqRRS+LVmWOejNCvVaKJuV/fMprY0+GRvjb+fUt99+IX3xfYvYXfrfUSHHmxq98+Kx/ZZ/KzT3UpS8ui7ZprwbNDpUN6dNz3wc70jEj77XBRViK2PrlXBmxWpd6G0Im8DVkCNr0QLkS+AJFSmbL8yWHjMTCZcGqn96b0eJIVJLy3mxIg1k/mtjHwXzbk4VlWiRo/o0IQ23E2J5tqtfKg8Q94ztYdpi6sAIuWzHd3qPI9YzKJilSzJAJtv8HS1Cqz5uaJ7TNsBUat7AFqbt/8YfjyQ/bwL39pyiWQbaFNyNDhfhA9aGir4thz2q0wSsLwu5t15hmt4H5J3jGJEiFYgiReV7N29B3cV12rVdQFg0/0rxPdDxZ6jbs/zDD2dWWGXCbFu/TD3/J0QCBltmoT2Ht0NNH2+b9DqrPqh3F/nLu0dsgG68h4rLNIySSXNKyThnCuncYniMCNT5LZul6pxtv2GBc9CV9CAdutBYP3tb1stcm2XHdeEnuSDPtFrBhkIyJxNIsUY1J1ofVZxohWyYxLii1fb0urC2IyXePjq9+95+01uCr+rogbDG0OEfl/PZNuBUrYFyBVrXpTMLAyyeWnf1qkLFFr0Hc4bF2eokQPNlH1L0oRD8HXrOK5fquupYoeyBfNylpR27UhNBAGcKMwfmHtPrglm1yDliaQIJ3L5JWiZIPT/d82MzUoJWC3B6d7PpvB67ULJeifDjWZFja8mm0AaXjVnp6ArdMUhsQGFq2Al4GEHN01ygJaWyg+6MEynuAWxM6z9bynFRbNDbaQl8WKs8oLd51hNValAR55yxZVvXZeuZG2eRCdru64IDVXoNisudBdzVReloqTg02t43Ra6y0wnXTbV9nZ+Jg/tF/zUH7wyF5MlGL8KnijiwJiG5bZWkHbht8MPH9Y0pU64b879yGforceWKYEsL+jpcpXkHMmboqaAX3hrd92I/FUYQkqzYMTRrsHI1IyYd5HxGt+aB3qgvtM9U1FBhQucjjZokBsbQsW/JrOaIXK+yKb3Qi7E3Tzgh8xl+WwsMonH93jtEF8v8+x2UlTYN2mbj1VaWrS9hlcv6kvrvAi8O0+hZQ8rkj+VNSqAAVYyfgR3Vdzdmrn6iw7X+nHdsHQ0UKlAm4BPES69U5H5lpv/j1DfP9I3t8eAHjGOXxUGy8pOE7R44d4rc8mnWuLaXuguu4Tpd/kSCjQ6tTSXsLmf/NUyKCJuZfMxt2TMJr++72wsOeJPUnFkR4so12XXTJlzDlclUQbJjjQ9JQZUMXhn2VSe/3zPnEB9n87MYqNjk8JTVaS4BlONgxlOpbcczg/4PYhXAdZ1U6ua3sR9s3oHJPu7zzfZRaoM89kwqKktSfUHKRPfVOz4jdLseuurbdcqyFUO2/WSEYKqatisCs5VGdnMw9qIamaJYbHuFa06KdOkyv8URN9iHtLoyiPkjKejO4ardzTMVFZc3j6kIEZ6nEtdNXQurHUMeFONU03X4l71UOOkmql0epWrujVBdry/dkSbA3ld2dqEIBeNKhMhwKhJT29D1JlWMe127pUYu+78OksLXOOGomYmPxpeSfsjqGIczRWPqipR6NJl++vv+3jDZb/9NfL/xIf2PnR+aXe3OoF71nf34cHliB4+uWcDdxtclhR+fe4uA281M9Ex/NOE7Lgbp/boik3gPnXXx8vAhzN3MT9zySRtw5lbKFXQ21e8sUb3s7ZheU7tRBx/eGjx45IaCQPpTE/nfFgzKBie1fR//bo/Tst8un9+HgSYPsOWszP3PDg7expceobbtmgLhrJ+m+73ZBNovf3w5QT3bSS2lv59Sv7oTsbOIj37/pWKpuXV/VIqLQb6hLMWLuGd7QqCeuOrF/jH1bus9+YFTWbBF+v3NHIsy9WBF3127/czpBi8eteUO/b/ztAtiKZsji7At6+WU59BDzlmK9zmk7GjTym201if65ruok1oXUXFN4aN9IqZDqgLnPVBv85NeoovB0KwXsUkGdXNJUn29ULdZk5pxlG6V2XXvui87pjS6KaDZiNVzdaM4UifqwwJJ479+Ky/Ejfr1HPr7+Z+1HVK8eZvxQWaQSc7bbSBOqFcj2JJ4KShZWAcXCQOeBn7gnr/lKPW5VVEd7qKsgC5YlgHfkiasDXLr3UiorETnfUDp0TIraAL7zJeEfMJydKlXkDTMqhuUP+0TX18t+017xkrF7b/UpjOXnr7apORmcHKHcON1wrNvUNki57rjMsXc3WZUPBXxZiIWFB9siosFEi2fxw63XzDsBaNOjy2KhxLW0KFWZt9/r6cZfbQdV/VFqZhY/+fgIouN52F9U+kNCXfrsuMYyS/cPTR1bzDiA+wl6qkWSIaWdw8J+NKd3t9HkuNS7farfX9agMgSR2PTF2/192iPy8H8ncP/3Y4Y9FOKAhtZuzoy536NeArnZa607y0Utn0RlFCCC2/7kr2HyUrvVxu83Lic5W9JA5U96CbqmixQf+UBf8hk2B7cCaqZVv9xu0Y8H0pJ62u5iyK5bL6tQW9G4E+OMks6z/dpfNv8hnZ4R2rygdv93dedjziycpPdjwLvS58xn0huqBs26KkrXKmZll+3/Xqe9G19RExIjYt5rR7Cph9X99r4p29xrjmkLEGBUiI1whMs53FZvONJU3NW9Kg5RKw5R9Zga9kdM3Hzwyk+wk5u/FWU0dL2YDka+tzRIJPYrW1SDXKWx1tenDZv8y3CoW0x9hIhsngqkuWdZcOiy+9eMO7hLS53UNWd6yr6WkGWerTFoiqR2gJsS4NsifUcmbSPRb75Gc1wg3XLmmGIuw3fp5AfAAE5I+nEWmHBuB5NI983aKtWz+ae52mAalGVVH8dzGjSwqbc08dAWcPMSGzak4sETg+evflLbpk8osqfku+LOvBOrHW0eQMhDM21po7eo+QD+SXmcR8a4uS8L7frjn0+GeG9lvNEe6jwQrtu7niTi6MpRCqxNFyXO/vMxpLF/RE9uVW6iHf6b7nUsdDstXLDIs00VW01W9JvJvhUfS5yGJRxkkqAVPxemL914qfdrWbABjm9IZH77HM4QtCPXcOJsipUJTEdHL+FaVlETZ+Sqj6+vVEHs6dYzVDTWYQJK30mzLOELNO9LsEoc/3SYuLJLXwgOY9slNJkNKIEzUO+70ZCtzXQ6HznDFR8a/34WwxLRN/USCWJW0spYNU/Pf8EIq+z5R17jl0Vf9osv7FZoowADuGmxkg/TbyThuesNZvByGlcZTHRxLu0v75M60fzjC9SfIsnam0fE+5bp/JVlXrf8WmVWnoxrYckV+6xq9j8W2Lj2ROi/dZHnKWfRNTPudqM1/sm2x/CWnBMpA6+S4d/Wq8HtwpnpB8srFZTodbsqrb4OLByI9z/MQnXLaGdOa9SOb03t971e2/6va6/WCwS+2xmkQod77e3P05amZBR88H9yIq1OqYwatg8IJGUegTPw1eLs+X/72UUnj/r2vtfySC9m+A/FhfVy+hblZYI7jR9Da6L34ktEjJ+vVwa871K+SYmfbNEUCo3tCJP2+Cs6xuCvyuD+7hN3+wjAbx5dw33+5SrYaB5l3n0aTkzcpzqoBB6PU9q3TTqxzV/cFeb2/g6aIcz1yZ5Osu+paMVe8N+hqFpk8KEcCk36vjn8kheo79S2MEv/7SuBZC36oCEq56hroA2nP0VYvQ++3g/W8Hoy+Ho88HJyf/Ojp+5zkrmTLvx8k6PcLczTcVO4Hu4qPU7d8Mus973Z2/F1fR4MXuvtrZi6NXg97uePz81XhXDcZ7e2O187K/t/NCqcle/FJNJi/ji91eL9rb25nEOy9exurVxcsXu4O+iiee04g629SaIlhH0v74zdQe2D8zwXaYlgF2PIec/tATKvtddcc317p8aS6NkEAuXTQdBmsdZNG35fPONz57jimW/D4s7LuzGZT56jlSRxV6+EgK97+LpcTeOloAAA==
runcmd:
- kafka-node units
