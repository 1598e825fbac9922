#cloud-config
# kafka-cloud-init: broker 1 of prod, kafka-1.example.internal, launch e8a0f03b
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
          ZOOKEEPER_SERVER_ID: 1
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
          KAFKA_BROKER_ID: 1
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181,kafka-2.example.internal:2181,kafka-3.example.internal:2181
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.internal:29092,PLAINTEXT_HOST://kafka-1.example.internal:9092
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
        networks: {default: {aliases: [kafka-1.example.internal]}}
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
          SCHEMA_REGISTRY_HOST_NAME: kafka-1.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      kafka-manager:
        image: hlebalbau/kafka-manager:2.0.0.2
        container_name: kafka-manager
        command: -Dpidfile.path=/dev/null
        environment:
          ZK_HOSTS: zookeeper:2181,kafka-2.example.internal:2181,kafka-3.example.internal:2181
          APPLICATION_SECRET: ${APPLICATION_SECRET}
          KAFKA_MANAGER_AUTH_ENABLED: 'true'
          KAFKA_MANAGER_PASSWORD: ${KAFKA_MANAGER_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['9000:9000']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='865880d3-9e71-019c-c6ff-4e224d989eaa'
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
  content: H4sIAAAAAAACA508W1vbSLLv+hUdrSayCbJsk5DARJlhiLPDCQE+ILN7DjD+hCWDFlvySDKXAe9vP3XpbrVkk8zuQ4LV6kt1dd2rWkUZ5uVwejMuWm3xaN1mk/k0HhZxnoQTYTs9W3yAP18+fzoZftk5/jw4tsXTkyjzeWwVD+nIWljGu8CPy5F/E45vQi/NotgfZ/k0LMskvbLuwoKWGSZpGef5fFbGES05yUawFK9o8Z/AaS0D0saF87ic56l1lccz4f1R3MMb7mI3oXz5UpxBWyuPw2h4Hd/zZnr9TdFr2yIQ3Z64AOjVawIli4S3kwqvvO8J718wom8L7wD+btg8HHcuvEi4woWx4ySNhpcPw/k8MbcSJcVNYdH/sJHLyU0C046EH8W3fjqfTGB+8fXr3sfAdh5/O9z/+mUwxEfAWBovYMFMQM9kFNOGz4TzE0DbFxf4FN8npZWMRavltO5GwrsT79+/B9BoMcDQB9hc+0dRXsepNQ4TQFwR38a5Akpch7cxvE0KcZlnN3HuFgRJR3yMy3B0jQPFKJs9iDCNANeXWVZuC6c1KWAXsO80Ewc7XwbrJ4PjvZ19wcsCUu7D/Kpo24AQKx5dZxogA0dpOI0bOMKNIPonSQqTxzDq8ePgt73dgV9E/v1ttLDlTuShw+xATzRUJKnE5+00Xkt7P4oow+noxBl7tKKExKYT1/P/jYYCqi/kAgbQtrFaBAciH0UP9mJMTFvBxUUSeaMyh0O91CSCiIcD73X7r+HxGraIjxv9inzOu0BCT2I0L/HRF95YbNQXKJrI+ubWV2yZoZ8U3BnQ+ZO1EP0PFRnWeZ2Xq85ZHrHcEvNbJlwYc9b1tkJvfLGGLDC6jkc3QzrtIZ5leDlpHnPBYCOTaKbQC82YooS3J/pvttb73X67tlMmJHW8L2iWoMbUtFlEbm9TMoztYC954gaD+b5nHjrzh8MrFWKeKvg74jiehUkuEA7mi6Ts2JoipNAowulsUjunIh6VWQ68BY838o8lG0kSwDNgX3jeVVwWfy5JNR4HPVtqJh821m5bUSSScUBncVkEvc3PwKTztAze9PqiKMNyXgQoPIyplkcUN8kMp5bAeWLzdbv9zGg8AeqHR/C6u7Up3vW2+iAIivgP0RXVLL4AEGAac16QQG0mytUw2A51teUees/tgFGdFENJp1PsLnUG/Z5loEpAC6DkP/x6cFrJfBQ6U3wHhIwnr3u0l6lCid0LTc3jZAJc8VCU8ZQWA8JTE+qVDD7CVV8IYLRVL2u0htIVJxc8uQhLwUNALhcC+8QREh+KXaa3BVLWDW99SPvl7d9EQJ7eTC9pnQkP6QkYCzSYuV1SG5LUea1RloKESgsCpRBZSlI/hzWJ6zriS0ZKIp4CDKNrUN+5eJVUu1Pqf2Edfz0I/HyeGhrfOjndOR2cBA6882GTs8LC3QwB/mQyxDM1pUM8CR+CjS5bEoyUUQmyE6bymP4KNE8Ezw8gTq34Ph6JrQ+CFoC10zjvEJ/hKdEQLxVbSnFMhZePhcNAWfGkiC3utIXYLfNwJlzUqaLnitPB8ReL4BQw75CAJzqGWWi1y3B042XjcU2KIjqqfUxikJMOPVvcCpxBP8R78fpdV/zEncUaaPRt/o38zbSOCwxhAUJRmc1B8NQWNnURYTVLR4zPCndFmc1EdR4e9nseaQoZ5vgK4TjB0lwNnGpUoVhUv02ZCM+Kw7sV4arhKGmoC8r6k9PB0QmhvCOaliT+14nTWzxnkAmzOI3AqkTzD0bbzINqfdUqqUCu3kNZks3KJEvJouSBcHyXIM5vmvre4VEsgeRqtC1g1eFdlkcwA8ErLUMC4BFBw1kkGqFRNWCnH8WC59N8UNmxLra5NCkixofu3FdB3Fz88fDodO/wYGd/SGB4CwbEOIbaKYRlHLCEEWB9A9aR+4NqNbaeXrAdhu8a1hFSDSL8g3qNCIMxewdDIKoDsP0fYhSBXYmP/oeXPbR3YjUfENyVbc4od1xNWBleBCGwDltSQPDmHDBrAbtwC//3ij62he+7bUkcxiH3TCKIA/XGsFTpBRi5tKZtgANrgfmM5OT0pHDW3UxOnCRFuZLsnyNuwjThWWGfSbFhjWLjttN63+zXNi2R+H6WAaH9evhlAKIYZfjHwS97OwfDT8eHB6eDg4+oVsnjCkdlAnJ9f3e4s78f7OL2CF5ezcSkswZoeNlH4x12LTeFrPazbbGwhFeKEun1GWhdxBJqVxjs9IW9Ji7YvSrzh5rIJ3s/Rrl4Mtg9PPh4Il7BUBCCLHqBsH/e7qPpD5iq+rzXI9umxcQCd0NhA1RbCpYTrUcTbQBXlMk0zsDQ7r0Rl2Fxjaa4TQJx472U4+Vo5juPPX/b9xfIs+j21SxlYkRQmWU4mUgLpHyYxYQS8XKpZxSDvSD7RfFoEuax8D4pb9rsPAVFzBgUzgANFfBLTZUNXMfu2l1SXotiHmWgkyUgYD5Pxdtul6S6NQqLWMAmvAVQG2mHttA6Qvz4I3rW7FQ29DG9A6XRJtUxJJlPTSj+oPE6uxvyA55NH+UMvC6zbNImgYu/9Knhq1E2nWUADLg3ZE6x+YZci/NL6yPOC9USAvdcz8sou0uh6S4sR9dyTJsRDHOutQVQz0RJd26MixDjD/qFMtZeiOoMmIOHhJia9LHnRXgFxG5oOkTME4L0JPd75nn/KrL04klu6Yn2Sv5Kp9N5ch6Jp31f+E8LZhlij83XUja+EFpeu6wQ5CEUrimaiBjfoeBB9ez0SDXbUje/q0RVjUdB0sut9WyNfsCGPsRv2wVW4zDkEifQOgOsMS+GMgSwjp4QEl8TW7igeWC05t01mbjMmcTGpBXQehMNw4nsSMm7YXEz5KBEIe0fwLXi3TdduTT38MJZ4t1CTxDmYPCSYVKgNechguNcOL8cHp6enB7vHDUZmaS1uQ7LpSQqLPgHYklKXyAYp2XA1F4oxeMNUuH63gcxOD4+PPajH0Xhd9bOWwmohxY6xxdArZ01/7znz9DJL1BAe6kOkyj5DsvZUnLCTy07H385Pvw8OB7ufdxm10TLUvKXgHOjOAdfezZJRqHyh8I7sHs/ueclBqb8IyC1BBUdaEV8OZm8emXJEQUsU8CvsuW8Wcdtrwt73QbNCTYDWOH6bTG/BIy2nM11sdmudRyLlvNavPi38PdBJMf5tqBN+20BJipKaFgMLW2BPdW074Vavy0m4dUVmBLQbWGBhmKmbcnBbTHL0a2Tj4CWbAz/obyzxUxtTEaywL2bEAw2TSEnVlPIx2enQLFM2PQqbAJFY1gD2CAZfYsOucN3SI805oJmMEitLB8C14Xz+GOe5DHI4BHQlzQKShL/5MbC7542CXCMV6IocB7B4gKdeLqzB0aXx6MFiRAvEQ50lKG9hWBd59I7sJzx/dHO6a/ggOMfW/zPzm87Q7IcbEf/tglqFwdL8MlexVWGbEI0BAv430nhSetCbmbR2B1L5sY8lZb7yJsANZeCASMtzY4thcKfGWwnnslZpIoXLiHzOivKbef/DoFjBkfANLv7e4OD0+HR4fEpcAIxWpHf5iCbNxCrcMTi/csNV5ho0/PrAECcFvG0HsiiyFoxypNZGSzPK8148JxBMOICZPrRGDT9WuZyfDpMongqn3c+fd4ZGls4BGt695RjhesYaeZoitq47eC8eEwMji1WzI6hYpIy/5dln2lzFGxgiBjNAFgo/phn+XzKscLKru6sVUjZZonmkxWiW32XCSON74ajyRxoITeQRYKKxVXAQlQPrGKJR8I9QHRRt21x/vk8euWatl2rRa/E+0C8YaMPZ5rFaDo0mVLP7xXXMfD5uWVXO6jjvwJFH8FK+mnbGNPxpfj3JcMr8O8/CffswiWFiwkUg84NgplN5iCBisCfF7lP7f4kufS5sz+aJJ7sgfzEzHQnbqedaXg/nIaonylC1n397s3bTSPvongvTjFeSfGSO1EJkheKJJQpJlWlFCaVE65WR2DR3VIIneoJwDUu0c7dPfxydHgyGO592fk7yAhUTHQkKmRhqQEzSaDbcpeehMGuVpNd86miZY50yY6Ew4ZwVKv/svN5AF4sKpfGDr2xAeSnvX0px6pph3O2DytvYMreqpphPsNQvOfN0DaZJkWBqsPzAI645EayO809LyxsHyZTsCQLKZ3UYhzEYquPfuaxRubPtqYbcifZUZBCMC1myOawIffxsXOC3mlngL0WC1e51qYVxQTZYX6UsnO1vFXRUbnSrECRhYij4//d6TkUMISZdFyJaXka5jDACBZ0sINUWRh2fNRRAM8IsGurNJ6YwQWebbkbwsdBL92HCeMuT8oYsDydlzq9IOOSAL2X6IMh7kAZ/4FDIWbw8mczcNn0O5TnQOip2Av0Gj94Eq8UPsbBMyQOtQEOOtRwLd9ITJPtjfq83zUENMECG2xa4rTnRiMzxRT3S07CGI9exljJYl+pXWkSXnA4yzPwO4rnla3iAxz07aUkdPWJDXKZJRHpP/jL6m9GJPqv8DZsG4k6H0f6DvSiwIV/G+YkHcnA8qOwDG0gmLEKPMtgILcr1MsYjTwQhoido5uEOBZmtyueB/xzSMmD9oDf4kYrB6GKrJjOK22Od6HPJAJVk0zJiDHSwJIY6ikLCSw6g+M8jofFLBwZ5o/z6ev+/vDL4OQEZStH/JPx8HISpjeKGsDRg0E3WtDwMjokIcJZiUklRXezG5RdAOs4uZpj9CHUFNccKZlEkir/icQV+LGYre/cj4FQMM/JRiklGeT04TyCXjyik2Tt6liqSJ6hUiSIIHT+AGEL5xhbVdPDWKiwxmieg2brjwugj6uCIEEAPFCX4l61wm5W7WIJ7FrgRu8ObYlqab2y3sqqUd8ehNCxnHuxErDRdPY8biXWHubToZ41GY/n4IMX2rr7NkKYTowZiErgmWD1wDkBJimDR3keYFOsh9PwzywFJ2t+38HEHNLcPAUmTSYoZoPuQu9RqywgQ8wRNXPT+F/AaTfFCG1DPXCKVhHHqpRxcwbUSO2KQ8DPk1EkEFuAzxDmAJovhMMJ/Y74BJyG4Vkz+W9WJsCZzNM52rcKnIr9KAN8nU3ACc8AQmACkDEdsVPKkgizWkKCYSxtW1zkQjvSyXcihVUlL6qHSgyuGAtHyfK3XtGi6m30Vp61uM30tMrgU9wDRw1VbvlJYAXJxECz02skwjGvaDs0rc2hSRVBMWcy4MBQ3J9xnhWB+/uZ6F6sOa7AZwqCBa7oPvY2wYwJi1GSqDaMmby96LQf34HrrSpwbrEI553w7jDFXcVdbN/RS2DkxXf07E8tp5oWJ/NnVH9SIZgdV13vxDbCXTKL4TcISHqchjexmQDm1jlQVRhNQYAmV1dAIMRPJVveQGjeFGNggUy/EJeQ5JeWSiOn/FzyGo6hmey1wigaltlwDFBffmMcvamSwUsKqDriMJUkLqseVAediu6IrylPRzUPC4obgbpiGGSsGuw4ys9RWycDrHDQGqz/qr3ZhYNUt7xkoMF3nb54EXCraw7/YE4AjqaKm2EQfekd8cb0ttFsPBpeUxTG0ywFg3yShVEl1nKi5qRW0YGnW/flP+6c7gw/7h2Di354vDfgjE4zH+9Lv4btSTDhMRDzw3z7h6tGD1mPcPiPAyxZIxwCZQ3BJIUzakwm7RKCtkBnomxCKnN6PKpjBHvnU3CdRfftW0sZ2DKFZ+7sZLB7PDjlDamAhv07LR50bJ0V1KEFR3mNVNLkifeCLTpAtA/CMo0nfh6mUTb1SR/QqamFaS8UGFQty2nVaVyGKIlxRXYB0Fd3Xe0RwKMZVovvS4mAR9MR/MFfW/iUOcYeAC86CPYyksj/0CTWZj9aPuNIFKKoxb1CwSxFeIXcWm+1WaRDG0nTeDRzqOpEUS7pHO9fMBPNuIN1FyZlZTMaXqgjo8kng2PUVicyc4d4rXh52cL2gRmy2zh/8EjeYPEB0KVHsoxa2E+UUkZWPzZLNmtlOCeHX493B2ZlSuWOIURA8hVUCkTOqqskOaKwpZds29UpcqOHtv6ibj9XOSFzEZ0TrjN+pXab6JApmaVqGNMpkc6qeRJNSfIcIHWT3wgqSMOj5kjKphrvPjaOWYat/AVxM6UAVdzQIA7blCwEOEyq4nm4HY1sLgJeQrbk4OUXyj1fjajF0mIGomTALXBdI1aPT6S48BejkTLLYrPL7pechwmGrUiep/LRGfNKolBVB7ivaM3E6AIblVpDlEUAIZYtjxMVvrAdOWXNzwEYNroy02nkFiTX4kx8qCpT/f2eREbmpgg5j8sQ42brW13InRlhWVXAYg6UnI/lYmTLocEHJ4ahRNt5PBoMjk9++EGsLZBLXwSNNmJ8c1maTZ0ah3s5SGum2nRpZoVDbUpWy39T8z72fH/dF4uV0XCUJA3VpKPasxD2DXI7EusypUDw0WI6WRM4tEdhZlcCVwVFMA/veSgeMJQXxRg7O4WHOAUCYJMMlZN0E5S/dHA43B/sfMSJVKqs5fWeKHjqLlGCsXkkVPQ7Ahuj7+sXa+eXjk4Lnl/alsEZJsZ1ViqKMTlwGZvxdMk/8tDpaaiTgrZ/LH+CE6WW91+Qia238bRX5ObrGWWe9w9PTj2gFVWDyOtIa8YUdurA60t/88xb2vBHs49r3au927VswnlZbeH88/nJK1fnUM7TKhE75xiUYW9ozFLhh6KoZ4iJHEq1kxClhHLEVmK1Ql4NW0LzgayyMUSO6VwD6iz8L3ieVYe/HZ4C4dIJsKEg5xGISecRh297JgsvOmIXaQ8s/IJdfNAP6+LjwYlAtQ84wep/rCvqmOA1NRpXVLmg2/FwwamL0PMO3BOKeWNNKbsacqcdl0ROjTqawhbkrJLRtbItN+RbCdmYYGZF48oqC1MWUZSKIs23AjFN1TyGsA3+LaoTwZdAsRK18izb4kJJd7UhGQjAlbFGRUUiAHHA1B2xh0ChLzXBZORSnUQ8ATnlcZq6IJhVMbCOK1D5LxeirRPu77L5BOv0sKaHinMVQWWpGiIR2REOg6k9z9p6XOHFNWKIj8BZo7jMmXAIPYFYO3sBIuZcXGCRgeJYyRjYxTYZxK6VMxOXZunkoX7Q6+LyQSRRx15xPnL8XxZfNeJXJ6QEDb6rFTgr1FAp0TR84CKBaZbHkrABXUyd4NvWzw3wjuXqyBARwMFRH5D+UzgO2EkFI6EX+HAEGKYIJ3krgaoF4sLPNfl3UZVgYa2eORROpsXha9nAMxOVwtgHPGquwnnI5gA+Z5KQ+SWeaQMEJm4esK5rxcKrMEkR6Ano/8DVRVpMlBwULlh5JeWDR5Vsin90axSPw/kEc1c0jSuLpR16oiOaxGUsZxNyDx0mu47aSocTlK4Y/HPv1NJjAdV/bWDA+U4ynd5YbSvNwO0bg3FTUx5LZLMyQ0Y64vdT7LstfiIF0fop6Kx9CtH6h6ZW77x4ap1Hr9qdNWBuMG07apngvN9ugwqxSPoLL5eqAeHZpjIpPp4yvIkLktpI58i8BNq6uLtO4OD49lWWCdiC5ultzbngbyXjB5n/RMNyq4vGnMyzgL2uCd2UHREQLGVy4mKWpZRxwSAvCIYWWxg6YyFHtGVRh553Vca1sq8etYkk7T8ytVbUHIA0NS0+7dgCFFN5UnpbnApV72ollBRHqr/W+x6RXMTdylwqsN3ur4MvO6zYFHcv6x5KBNcmrVOOnM7juh7hyFkxUVQpj55OqQgi2vmsM8vgDB8CNBOBjMilVVMiLsxyAbsOq12FcrgksGEHFWwEZfNyNi/FLM+AHaaFWThE7PzdJOy3YgEgvWgpDIpIQ1fuz/MUWO26QUb9VRJv2YZSU2szSkMBUiXlfCdvCdasuaUcziBEpoBt3Y515GTFKhS8CmxZyNJyHnmuv/1tzUEbbwGkLW02fiFdW4kgNUNNZ1QkRRBUnXSKXsPEWUDDOefQujaw6wdT87O5Lt98/02zt4FNxrfO7psmqgwNmYU9VUrXjBiy8Ad1BpCzR0mmdUp19FyD9GXnYOfvsOzRzsnJPw6PP2LZCiiQMJom6TbWMq6Mmj1ZlLDzipPxVPS7QOsCnHXvs/BEVaK11e12femRFuLc8igS4MHAOB2hlWT/efMrdERSNEVLDWqjYOfz8FewTU7AP4W5IlnB4OzufwUtfPySRv3GNS9Bv9PvdF8WMUAJeu0oz8pslE1QYQ92vx7vnf7v8Oj48PRw93DfO9oHt+908M/TxUtg7MkuMD1YeuAzocjDnUpFMhDuR0Dti6dwgqmSB7yWC7C7Ctckd4ECjTOGgVngZ7PSvCtVVUU4+L4KK8grNthI0W1M+SVpQnH/qnUUVQ/6cjDLfFgc6XaalGbBSkUwOOE4LkEnyVtnto6gV1PSL+TYEXI4PviOinz/r61XbJRniHrdT+dhOsHQcOM6z3InhY1mGQ+WAKyYUuGquTpGekWHXUVzoqA+LUdZzIiqykggG2HNQ0cM0gmoe7bA2ejnQmgMwmEbiIpoPkKCRpudDSKZRfFBG2M5KOD15HRn9SIyQ4yoR6LB+uhmmYfsoi5KA1WUGPF6L963eN9lpsrrV1RWg6Pbajk/4aXw/jt9Ldy4V6amp3IOjMbJuejCiRFrFp/39veX1UeV5V+ZcJJXZLorAtr344IfgLOpRnUG25sAp4AYcZdvGkpVU81h8IlRpWJJM2yoClXUM9O4WZVQ4YAGyhv10zgssFqCcuBVqFp8CESFv2Vk1eLydI1QxWjpwuH3BqxGrlH5pA9ZlXU9h2sL8XqVZ3fjwkgG1vc2G8VGqrANtPTujfHJADwEsoQmeKe3GlYkf8bGKB8kfbv9RWsESe52hVy9PsWIUUarhoUlJ+Wyt7HwMKwmrQKbrzP0q3v0ePtL3psfCXBVZb6gIgZDyk4SkHjB1jt9xaqqYNIVQ9xlEyH9Jl4Cnq3dVvVO1REuhfX/au0V2gGmold3lJRBtazjV9Y5cYEllTmZISpMsNUKtaQmpVIoSlsZ4a2XutQJvWqyTmrM85/bJ2NhfpWDVzHBqW8FzWq1FVuXhEo/SsXcyERJMIyGz35Un7B2Id/k9BVpl2X29pH28Q78slzEcjSPBIMM/StK0i+4SH9VheUzhfGV6qtkV2OtlSXjMypN8P7QhXNG2WiDRlbj0Kw0JGRxyrG61VU3UiaJTjoVuL/5jIwfbX1TmtWSHYP6DRm9VJUMMB1CtiFwHH/0gGenal5L+zeyBEgv51AvY2jlENBSMqdLlmF1TU0nGUyjvz5QpnR6mIDna15aRPBk1KSXN2ak9C6LdjPhi4hddjSwRlhP17gfKpFJPxWuuB0sq2IUzmIGQpW/oKneOvt9+2Ktvd06C70/4UdrW7R/anXW2r593rO3xaNNYUT4ZZ/37XVh831VfHxtL3y3ng5pK/zJjWzYK5emKwG+/dJeHs8DH8/t+ezcRpG0Ls7tIo4LfDpzHvt4O25dLC6oHTeHLx7pJmuxwEaEgDvjrwtyjA0QKleF9n92tj1Ky3yyfXHh+1d49ers/Ny+8M/PX/pXrsa2QdoMoQoNLt+uysCCkI6DQMAV9W9jxkl20nL2sb/tXYOpUl4/LLi8oy+9yaXQFGm2a9CUWvFVB/z9kmHie/UwwbI//KzBloq1yNvVLHDBZnd/P8cqE9fQmvSFg39lYBaEExJHl1iCbASmoU+/q3J5imRXRiEs5aUYRmPtwxJ1c9GqUbK+Mgd+pqJeFtP0fQhxri5Xg4cpvRe6min8FaVTlMZdXQdVvzytrWz0iJWh9BBjRqMyA5cNUzm6XmlhAqUPsxkvoz7o61Lp4ffjKrUYZbtaW7/n22k3KQa5n4vBNAN8tYT+8u7kznkUUYIsjNcCxoJDouCiki/A9y9lpDnEG3Xg5gq+4FkF2ZCaoDXLb2T2o6GJznu+BWLOd/yO+JipYCW9ynIh68s4dE1fefCrDwtVoRJTXvMNkPp1+b8QEjWPvn7RS1FN364T7IprnereJyBGrnZOVZN5fIXp9TyO1sXlHMui48IEAqn7u4Hq1Tc8K+JYurwoyWNh0qhC1yrrtsfezFZXmz2q4gn3sLL/DwJrPVd5w+oTNQ3aN8tBowi2X1jSeVXPYkgu7BX4y7BKiCOL29coXvFutafDRgu7bVzrwPvtaoIktVwUdr1uZw3/vO3z3y3428ZLtU4roQ9WyQFteblWPvq2ynbJ7dOdbniTTW5jzEOB7JddUQMAbaVXoKzwOInOVNIUMGDcQ68zYyNTOi/Ud0ioItCw4TiGWLf3apdygGC4ilXfCJoXi4X+2oXUR0K6TrzK8qfTZNpP2kiBcI9jbYW3ehtv2+5alfrkXq8CtyOOQDOEl5jkm+OtXDGNp1n+0HGre+mV/GEyQjTNZ6g/eZptT16nWsjMg4S4ZnkSLIXggLommEY7kc3qi1JyN7vIQYuFgBaMJ+6S2FUvj2iSzgFgduVlqraksj7S19pRiISPZLU2TyXIIAJY+MCxf52tFTHsPYLGM7JQGVZZKS27tDlfAg/u4B7Tl6LVBVS3jU8DpJnIUg+VILAegsWbVR8+0AtKOlP5PAN9/FmTYMVtZFwBP31T/zyE/J7SPPVGINKBO+QEwFOwDr9dQ+Utf3p8T1Q3wK6BVSj7RxFS/YLTeJ5K47Wr6dQQFTTTazqPR8eHH7/uglHGX7TxHH6zMAZz5Lgtt9OXmKlBTdiRWoJf2PIqNVovzhrm/j2vVWHoSd8EbT8pqEC+q08MUP6mYgi89eGxw97bJjAWIE94ofqdb+hB78Ur0VvIiEhWv0MxTxNZvKu/5fFxCs7oa6bFoozwI38YMmW7J5J/jQhqRxoK4v174Q4OP7nW2VeY9cLaGWPWV15lkZ2sf4RpWQSNTznpt2cn/OPCOo7xiyQ0BVIrftPHGtzHI/wuRODRNdbiMjE/+NX8qod1yjdMcMRJPAp63SkQ3Nke7/OCIImjXx6C6XxSJh5mGDolKpbSgl389/io7egZpCxjz8JPJRyOV72pkMIIgI7BagTIAatwJwVPUPG3BTOlUZhHhxzwkhb6K8kf1iC9TfIsnYJm/ITFzB5tO65a/xs01amhE5l0hJbpEr6O2botvqA4LT5leUAX8lYh5SiPV+PFvED3l4CW16K5PL9D/qeG69GegI/koYzNcnRvUaqCewuukRfl8Ip8XJKG6PVeJjN87m296/Tedbqdnt/fxHZZ1eBJ5e7NgDMLdD4f7UuQkPUx/Xd+/w2OwuAnvOq/XVws/nsqxQD/f8a1f5kEzW+w/CV+Ne6+rmZYRbjh5C58KL5LtP85Tqp7lAZZZrMYGAU/S9gkS42JfQzKHhxSSkdejKflly7FG1tevjhf5g+e8kEqSIybfo3+S1/Fq4rX1VWJ32UQIXj203VU2YC3kz8830XvWM3mompyLR22CNyea1StGp/B6G91t/qu1dCmgVvTaK6sV3LVbVK+CcQ3foxSeCFvmMidc2mKUAUZ2kmt52dV3tO16t+mC9zqTfP+TOD+eUPJYAF/y/vUo2BHVS0OAPO9lMDdOTra39vdwZmH3ChWJ65dq5b5c7+ffKxG0AcOAld9ooG7eMBD27f9zutuZ+Pn4jrsv9ncjje2ovBdv7s5Gr1+N9qM+6OtrVG88ba3tfEmjsdb0dt4PH4bXW52u+HW1sY42njzNorfXb59s9nvxdFYn6mKogMm9KcpZCGxJStGAlfXwnj6YzUJKRU8L7HhWujBBC5vsteJ7+n2X4cuHgKnAllg+afq0F/qwNSzzq83nnnNs8iC02/N1XvX+8ZU8NYlnv1/zwTdGHxcAAA=
runcmd:
- kafka-node units
