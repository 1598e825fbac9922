#cloud-config
# kafka-cloud-init: broker 1 of quickstart, kafka-1, launch d3809f2a
# Troubleshooting: sudo kafka-node status
# For Auto Scaling, set data.claim and route53, or a new node has no data.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: Tad-gRNH20Lf-F5SUCXlDA
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:29092,PLAINTEXT_HOST://${LOCAL_IPV4}:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'true'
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
          KAFKA_HEAP_OPTS: -Xms512m -Xmx512m -XX:+ExitOnOutOfMemoryError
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
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='31f410ba-9839-c5ee-7ecb-081d84574ee9'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    CLUSTER='quickstart'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets metadata start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DATA_DIRECTORIES='kafka-data'
    SECRETS=''
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    INSTANCE_METADATA='LOCAL_IPV4=local-ipv4'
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
  content: H4sIAAAAAAACA508a3fbNrLf+SsQlokkJxQlJXFiJ0rrOsqtbxM7x3Z29x7b0aFFyGZNkSpJ+VFb+9vvPAAQpJSkux8aiyAwmBnMG8MWZZiX49nVtGh3xL1znSWLmRwXMo/DRLhe3xXv4M+n3z8cjT/tHP4+OnTFw4Mo84V0irt04iwd690wkOUkuAqnV6GfZpEMplk+C8syTi+cm7CgbcZxWso8X8xLGdGWSTaBrXhHh/8MvfYqIh3cOJflIk+di1zOhf9ncQtveIrbxPLJE3ECY+1chtH4Ut4yMf3Bpuh3XDEUvb44A+z1a0Ili4S/kwq/vO0L/w9YMXCFvw9/n7u8HCkXfiRaogVrp3Eajc/vxotFbJMSxcVV4dC/QMh5chUD2IkIInkdpIskAfjiy5e990PXu//Hwccvn0ZjfASOpXIJG2YCZsYTSQSfCO9nwHYgzvBJ3salE09Fu+21bybCvxFv374F1Ggz4NA7IK7zRpSXMnWmYQyMK+S1zDVS4jK8lvA2LsR5nl3JvFUQJl3xXpbh5BIXikk2vxNhGgGvz7Os3BZeOymACqA7zcT+zqfRs6PR4d7OR8HbAlNuw/yi6LjAEEdOLjODkMWjNJzJBo+QEGR/EqcAXMKq+/ejf+ztjoIiCm6vo6WrKFGHDtBBnmipiFPFz+uZ3Ej7b0SUITg6ceYe7agwcenEDfyfaCmw+kxtYCHtWrtFcCDqUfSBFgswkYKbizjyJ2UOh3puRAQZDwfe7w1ewOMlkIiPzweV+Jz2QIQexGRR4mMg/Kl4Xt+gaDLru6SvIZmxTwqeDOz82VmKwbtKDOu6zttV56yOWJHE+paJFqw56flboT8920AVmFzKydWYTnuMZxmeJ81jLhhtVBKjFGajOUuU8PfE4OXWs0Fv0KlRyoKkj/cRQRnWlJqIReb2N5XCuB7OUiduKVgQ+Pahs354vFMhFqnGn4R/Ft6J86auMMe64lDOwzgXiCfrTVx2XSMxyqgU4Wye1M6xkJMyywEePF6pP44aJEsBz3A6wvcvZFn8tWL1eB3MbGtIARDe6ThRJOLpkM7qvBj2N38HJV6k5fBlfyCKMiwXxRCNiwVqdUVxFc8RtELOF5svOp1vrMYTonl4RC96W5vidX9rAIaikH+KnqigBAJQADA2XLBQHRba9Ti4Hk11FQ39b1HArI6LsZLjGU5XPoV+zzNwNeAl0DMcfNk/rnwCGqUZvgNBR8kwMzqrUqPN8pmR9mmcgNbcFaWc0WYgmBqg2cnSM9z1kQBFXPeyJotofRG4YOAiLAUvAbtdCJwjIxQ+NMssb0uUrCsmfUz0MvlXEYinPzdbOifCR3kCxQMPZ5NLbkWpAu81yVKwYGlBqBQiS8kr5LAnaWVXfMrIicgZ4DC5BPeei6dxRZ0OD5bO4Zf9YZAvUisicI6Od45HR0MP3gVA5LxwkJox4B8nYzxT23rIJLwbPu9xpMFMmZRgWwGUz/JXYPgiGD6gOHPkrZyIrXeCNoC9U5l3Sc/wlGiJn4ot7Vhmws+nwmOkHJkU0uFJW8jdMg/nooU+V/Rb4nh0+MkhPAXAHRPyJMcAhXY7DydXfjad1qwssqOiI5FgRz16dngUNIN+iLfixeue+Jkniw3w+Nv8G/WbZR03GMMGxKIyW4DhqW1s+yriapZOmJ8V74oym4vqPHyc922maWbY6yuGI4AVWA2eGlahWdS/bZsIz1rDe5Xg6uVoaWgK+oKj49HnI2J5VzQjTfynK9NrPGewCXOZRhB1YngIq13WQb2/HlVSoHbvoy3J5mWcpRRx8kI4vnMw51fNeMDjVWyB1G5EFqjq+CbLI4BA+KrIkRC4R9QQimIjDOoBnPRGLBme0YMqzm3hWIuAImMCmM5zNcbNze8PPh/vHezvfBwTGv6SEbGOoXYKYSmHbGEEROfAddT+YbUbR1ePOE7Dd43oCaUGGf5Ov0aGwZq9/TEI1T7kBncSTWBP8WPw7kkf4yGp4YHAXbg2REVxBbAKzAhDUB2OtEDgbRgAtQAqWkXwtZKPbREErY4SDuuQ+7YQyKF+Y0Wy9AKCYNrTtdCBvSC8RnHy+so4m2m2JiZxUa4V+28JN3Ga+Ky5z6LYiFZxcNtrv23O69iRiLydZyBovx18GoEpRhv+fvTr3s7++MPhwf7xaP89ulXKyMJJGYNd/7g73vn4cbiL5BG+vJvNSW8D2PBkgME9UK2IQlX7xXXYWMIrLYn0+gS8LnIJvSss9gbC3RBnnH6V+V3N5FM+INEuHo12D/bfH4mnsBSMIJteEOxftgeYGgCnqjlvzcqOHTGxwX2uuQGuLYXIifYjQM9BK8p4JjMIxPsvxXlYXGKo7pJBfP5W2fFyMg+8+36wHQRL1FlMC2uRNCkiuMwyTBIVgZR3c0ksEU9WZkYS4gU1L5KTJMyl8D/obNuePANHzBwU3ggDFchbbZcNWsch6k1cXopiEWXgkxUiEF7PxKtej6y6MwkLKYAIfwnSRt6hI4yPEG/eYObNSWfDH9M7cBodch1jsvk0hOYPBi+zmzE/4NkM0M7A6zLLkg4ZXPxlTg1fTbLZPANkIP2hcIrDN9RahK+iD5kXeiQE7blclFF2k8LQTVhOLtWaDjMYYG50BEhPoq07D8oixPqEeaGDtUeiOgPW4DExpmZ93EURXoCwW54OGfOAKD0oek98/48iS88eFEkPRCvlM91u98G7J50OAhE8LFllSD02Xyjb+EgYe91ih6AOoWjZpomE8TUaHnTPXp9cs6t88+vKVNV0FCy9Iq3vGvYDN8whfj8ucBqHobY4gtE5cI11MVQlgmeYCaHwNbmFG9oHRnveXFKIy5pJakxeAaM30QicKI5UuhsWV2NOxAoV/wCvte6+7KmteYYfzmP/GmaCMYeAlwKTAqM5Hxksc+H9enBwfHR8uPO5qchkre192C7FUeHAf2CWlPUFgfHaFk6dpXY8/igVrcB/J0aHhweHQfRGFEF347Qdg3toY/J8BtLa3QhO+8EciwAFGmg/NWUUbd9hO1dZTvhpbOf9r4cHv48Ox3vvtzk1MbaU8iXQ3EjmkIvPk3gS6nwovIG490PrtMTCVfAZRC1GRwdeEV8mydOnjlpRwDYF/Crb3stnSPYz4T5zwXNCzABRuHlbLM6Bo21v85nY7NQmTkXbeyEe/VsEH8Eky3xbENFBR0CIihYaNsNIW+BMDfat0Pt3RBJeXEAoAdOWDngoVtq2WtwR8xzTOvUIbMmm8A/aO1fMNWGq0gXpXUI4uARCAdYg1OM3QaBZJm76FTdBorHsAWoQT74nhzzhB6JHHnNJECxRK8u7YasF5/HnIs4l2OAJyJcKCkoy/5TGwu++CQlwjV+iKfDuIeICn3i8swdBl8+rBZkQPxYeTFTljKVgX9eidxA54/vPO8e/QQKOf1zxvzv/2BlT5OB65rdLWLdwsUKf4lXcZcwhRMOwQP4dF76KLhQxywZ1bJkbcCov956JADeXQgCjIs2uaxLyPxdZvph95zRmsgyjsAx9nvmDY4lkMcnjc/DJ5uBBHhpZnUCVajne/gcxHAqXRd2FCD/NbkBJvDa8wFoHhPR6zocsSbIbnAUHiNN8a9o7iD964KzvlXC6aHtzWAG4qdhJ0Q/BYiiYEFcswYI4BfmxwFrhGSMhAquEJQI0Rva8drua+VT0AYMeBFC8xpoXYCKkDBNWAxQfozjiI5HFPEsjRA15z34G7xWs42XhpgrlPFmA4hXDYFHkAY0HSXwe8ORgksS+moFixDJ0I65n3Vl4O56F6JaoMNR78frlq03rOkKLnEypjIdlghtR6c8j9VvoCER5CKVDVe6pd0dkMcvQ4jQzACAjLDG82z349PngaDTe+7TzP6AaaI8p/NSZuqMXYFSC4LYVlb7Cwa12U1Mhf+apqsCjJhIPGzZB7/7rzu8jSN7QpjYo9KcWkh/2Pir1rcCOFxwWVUHwjJM0DWExxwq1789R6mdxUaDF9EGRYlnyIIVbNs1LB8fH8QwCKLaR1WZcu+Fgh37m0jDzl0puKIvi+FjpflrMIXJHglr3990jTMq6I5y1XLZ0RlnTT0qdu2yflMlYb2Z0UVDtNC/QZCHj6Pi/en2P6mQAyZRTWJZnYQ4LrBy5ixOUpcZq271Jfn2r7myCMZnYOTVDW52G+HGtx8xhwbjJ41ICl2eL0lTdVTkOsPdjczCkHWDEKHft12t2v9j1uma4rQNmYk+lXmDO+cFXfKWqKS6eo3BoAjjXrvFavVGcppAT3digp+2TxgUIbAagRHNjkJVihvRSbDzFo1elRQpU1zoVAsIbjud5BuF28W0fo/UAF31/K4VdHbAlLvM4oowf/lLC356TiP4RXocd6/4qwJWBB7MoXw+uw5ysI3myAL2YCwIz1fVWVQPjcc16VZpQB8IYcU5wFZPGAnS30nngP1dSfBgf8lsktIqLq4KCnbMRcUyFOZPILy7jGflu63ZUCUO9Uq+QxRxomks5LubhxPL63ocvHz+OP42OjtC28vlTagtKNtYe3eLvIk+Gl2U5hyy9v7nVHbx80VV/gwSsRVGCGl1hrIT/glmfLPDWrpjOxEsyRcD32zvR2mgJ/1/i85dj4f8mWv/yw5vCl5NBFUPQer8sEwgdgOyo2BabvZbwAFwAeUdA7zvOd8D/JtxvwYVTor9opxEgvqXDDegi7sG6KdC8EBqCzh4tt8ylyn6XLStkg8DiK2OW+VBM3UKE8xJvnrSWzq/Q0gOJ0/higSWK0Ohnc6UyKUqx+U8kLiDZxSv/7u0U1AovSzlypZsIBT5cRDCLV3TjrFMJcVXusxywQhFM9J/gmoBq6VRDd1Ohax/EfTmYFsD2i4IwQQR8CC7ErR4FatZRsYJ2rbpjqIPV1tZmZ0PKulXfX4TYsVd4tBaxyWz+bd4qrt0tZmMDNZ5OF5CoF3r3HzCEdcyCQFJyhwEz4OqDvINJKYf36jwgAnsWzsK/shQyscVtF2/vxvEUMlAwaXGCTmnYWxoajYMHMcSLpOYFN/4z5Ls5bTY6ljPle14tHOvunZsQ0H93KnsCyaAqNYGRB36GAANkvhAedwV0xQewS1jDtTsI7PYGOJNFuqBoW6FTGSu6Rr7MEsjUM8AQlAA0sit2StVXsXqNbG/tOtwpQxSZG3wShXV9M3qGvj1csxaOkr1VvS1GN+0YUqxToLCaqwj6il3dYes2ACqO4KqxvoB+ENiGklhshlSldpvexctH1yOwLtcvdZnFhmThgfW6v2SeFcPW1xPRO9vwWgKfqVI2bInefX8Tgr6wmMSxHsPCyquzbuf+NeTnuo3nGjt5Xgv/Bu/Bq+KMG3hmCyzPBJ6B/tD2KrAILJhTE0vFYM5uTdMUR1Q38VzCbzCQ9DgLr6R9S8yjC5CqMJqBAY0vLkBASJ9KzlNA0PwZFsqG6o6GtIT8pIrrGhfP37rhhmNo3gg7YRSNy2w8BazPv7OO3lQ3xivuujriMFUirlon9ARzX90VX1IGR40RSyougXNnHFRBG6JeusSjsW4GXOHKNuRK1XhzCleyrnnLoUG/5Q3EoyGPtuzl72wAqbzRxTWstK+8I92YXTeGrUcrx4xCOctSSF+SLIwqs5aTNMe1tg88XYr8KPnF0O/9zvHO+P3e4Wj3+OBwb8TXPs1L+0BlgRx9Q8KD1ZrHi+3HF40Zqmnh4J/72PdGPATJGkMAj7WDOjAVxRG2BaZeZRNTdfHHq7pWRXgxC+G4e69eOTodUfd8NmVHo93D0TETpC4vhfuVNh92XXN1iK1sfBA6x6a+KF+8FRz/AqMDMJapTII8TKNsFpA/oFPTGxMtVD3UI6t3ryY2gh05YcJKV6tl8id4tGtv8rZUDLi30+bHwcYyoOtlnIHBY2hUxWYSZWtGxDpcdVDPuBKNKHpxv9A4KxNeMbc2WxOLcuiiaFqP9kWrNhirUTE1Kl2HyUIKrJcWWFqkLATH8cT29iF/3d8dQaR9vIOCSWdHK4DOlYAb01pc+9PGcAkEEsynQzX4+PFwYzn0aLHrtU7TFh9SxXnXoxXGxMWRTMu4vFNm1aLBSCnaWnO5/TcSBbvyZFcedE3saHSIPvdIb3At83h6p+orZX4ntnoYfak8DhaajexK2jdKX12IHthYm4xIreioWqmBu66ioy4okcmmHvn4sdjAa0qIu4VdzlWIgMDZdxaVcvNNUkO7C1ZViN7mEFCDqoGHnhV2vZmE+YdFjO/xFeSRtkI1UdkzJxHk8hitTt1s0HydBFta3ADt6tKYwQKEJ+V6AZMEe9KFpprHfRZjRCNMsYirx7H9gIIWzQKQYUZDtL17hvXTTxskw0s4OqWV/EKZHsUgDaHWSwXhTsICQhhUk0yJy+DEWXRVMVPBlrnDrh+MxXjdzmG//67baXCT+W2qY4Y3lWLxymZJxPYhJOvAFWtfsPrZMIBEwW77qipdHr6vkjzVLYSD5IMxMYnTmKKTanQSVQ+mD5r1DDZHXs5giVWErIhAgFPw4Je6gc41fr4CSb9QiiYodfgQeNo//59rdmyU3ES9ltu9myXowBqdSauTNDeapVks66wBqXnV3B39kehyB7gNaFgHy/7BtpE6bsKjxTpWV4zSBHIc6upT2Qnf6WKFDsdAfKPFBC/lsTc2kokspYr1ArCAeIUCfAVHsn4Tlcd2xS4embULHgaKEV7+Not5ahH70JyaqPNSbPaAxW/bzAuIalUutebi+A05Xt0Nb7XLacBUrgMF0TCoj8byJOL3vY8fV81bVZdYGyKroktvjbuCPJsfZmFKV29zICsBrYF4oLXaQKlMYQXD0hmrCgkIsUXRhUj9zPJu11EqHtBC9SHBTIYF1ncoa696Q8W7oXhtviZYZVbN61J3pHJJ3Ef5owXrmWtVts3h6rL9t3jtIF8v8uxmWljpS522+URayU0HZOj1S+tLCTwEvITwE7wSq5YV8V/SWhWIQa/T+WQiPyX6bsVcs7+KS9XT0lEQ+U5jKny8hFQuy+UWjUH17QB2tKlvBSai52+pfqpKEixzm8Rg+oZbr03bWFWeNuVgnrKJaH6XKUOG1unoYnZ1fk3H8rcL6+ikbC+k+660t191QGuL2Hx7RjVsK3OgfKBWhVcREtW5KcoemKBBPDF17JsQrPmyqTn/ufOcCvtLJN7FRqdOCrYWaFJcc9/HOJhLP6pSxFikwOcgqgOsfWRgq/nK+azT7QAFH/v6V40i3jX4ZBXUtZSWJPOCGw/WXZ9947K/8oGV4WrsVeOwfQMXAihzK2LdCTZkZD0P7WskYhZnSFWnWj1aSSBdV6arQPoW8yEF2zpmo6zQUROH9a4fs5UawG9brGicgwlcxx9yMHS6qnVM8K0qlmY7j2ZZS6tolbZSKSj1CVStd2pHtxaR1heqq7w+1gu4dc2YCAZGQ2Z7CyJlo2zX7fwUGbsaBeMFsAHX6HlVzKSfmlc8DiFWMQnnkpHQ1Tps422ffN0+2+hst09C/y/40d4WnZ/b3Y1O4J723W1x71KPLvxyTwfuM+FyDy4+vnCXAfZYzcMCrXsRiWcdzT9FyHN37dYtbNoK3Cfu6npeeH/qLuanLpqkZ+LULaQs8OnEux9gx98zsTyjcSQOX9xTd26xxEHEgCfjrzNqzLNQ4GTY0H9ysj1JyzzZPjsLggvs4Dg5PXXPgtPTJ8FFy3DbEm3GUCWIazrGMggfdj9+OQKnLRBxLf3b2CGqJhk7ez/Y9i8hTikv72AQfdclOELj2qoj/PGNL2m2fkjwHgI/xtjSqazqCWeTCuF56+splr1all+k7zL+yMDrhwkZnHO8QbbaDmHOoKe/O9RC2TSOOhWxosHahzD1ONCpSalp8SuCr1oy2QTT9yziVDeDB/OWSlGolVQEa6q4FNuuL8nWm71NKI2pmI6A7iRWV6v4bjXiVKvrBRIbKXOMzUIEzbnMgHDiGFGdslaYysaYfXKAfYzNXOZBcJ+nCtyJ72TPm9UR165MrlKgqONVdM6qa8EYCAcOgioz2j6A3j7pir0pMDDELr+iLBQymHhw6RplBUaz/GqbO1cbnuS0HzhgpgIv6Ir3ma700KssF6qczdc69OVJUH0MWeXhtr3l9px6C//fqCfZx2s3u2m5GLh1kVzTaKo7UYEtaq9TuqLJ5QXItcxl9EycL/AOVhY2Cii/po3R9MQ1umzW95xWorfSTnmVZjdp1bpHUqiZtS427XMistUzQYsuryINa+c/FnixtC6p1R/NNaTbvnuKIiC/cLTYqmcxpqzzAtJe2CXElcX1CzSO2O3t01ocXLodq+MGO+41gDh1WmjI+r3uBv55NeC/W/C3g22+XjumT2zVgo5q91WPATX5WipNXebwJkuu4djKDCy3mor2GyQrvQBXg8dJUqbruMABqzO+roqN74EWhf4yiq4frAiMy1P1aK3WLwUCw1dmpllrUSyX5vsb5U2ESnx4l9WPvVF9TvSHVsCO1qE0MXS7//xVp4U8qX3E9XTY6orPYPXD8+QOq5zo6mZyluV33VbVKV9ZHxYjZNNijt6PwWz7qtNtqYq2CuNa3Ei4FGKegdDfGYFpjJPYrO9hU9TsogYtlwJGfgMJ2qVKqX75mYB094Gza/vcOkrKBihfG59DFHwUq41FqlAGE8CmB479y3yDW1Zg8ITiS8ZVXcuqKR0uNcNDa3Qboza3e8DqjvWxQpqJLPXRzYHqIVpMrP4Uw2yo5Ex/BmKxjz+0Gq5pxMUd8GO8+gcr6gvPRepPwKCDdigAoFOwD7/dQPesfupOXz0AVIOqSPoLhiA3L7g/3JcJnAwA7FTg9BJd+zJ7evefDw/ef9mFkIq/sfM9frO0FicLtK0dRc5AcaaGNXFH+Qh+4armboxPvA0x/DcoUrvi0MNfGdhvOQe4DxorsO/6owcMUyyFwBYTn9Pt/jahsQR7whvVu9BhBr3HDuClKmZk9YaNRRqrm0LzddH7GaSSL1gWizLC/y0BVj45sonUX6sQ2tXtSW/fitbo4EPLOfkCUM+cnSlwaqj6ZtQk559hWhbDxsel5u3JEf84cw4lfiNFIFBa8StDZ3QrJ/ilytCnDuPiPLY/QW5+Z+QcczsLrjiSk2G/NwOBO9ljOs8IExn9ejecLZIy9kHF8m6JjqV0gIr/nh81ir7BlFXuOfjxxsF03ZuKKcwAmDhczwC1YB3vlOEZVvrtAKQ0CvPogMtVKvp+qvTDGaXXcZ6lM/CMH/Dm1CeyZTX637CpLg3dyJYjvExa4dchx6/FJzSnxYcsH1Kv5DqmfM7ler7YvY1/C2nVsc69AF3KHg1e924C+Y+PNjbLMTlFqwrJKaQ9fpTDK8pQyRpiznoez/G5v/W623/d7XX7wWATxyM5DUHufOXc/TloZoGp4717DhayvmbwOhi8xFVYt4RXg1fLs+V/L6VYlf/PtPZvi6D9Vdjf0lerLXm9wmrBDZOb8K74odACT1Y+GLD2XP2ooMzvfJ0CVM18jUkrX8dXzdX/DzOBB6NpSQAA
runcmd:
- kafka-node units
