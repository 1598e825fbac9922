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
  content: H4sIAAAAAAACA508W1vbSLLv+hUdrSayCbJsk5DARJlhiLPDCQE+ILN7DjD+hCWDFlvySDKXAe9vP3XpbrVkk8zuQ4LV6kt1dd2rWkUZ5uVwejMuWm3xaN1mk/k0HhZxnoQTYTs9W3yAP18+fzoZftk5/jw4tsXTkyjzeWwVD+nIWljGu8CPy5F/E45vQi/NotgfZ/k0LMskvbLuwoKWGSZpGef5fFbGES05yUawFK9o8Z/AaS0D0saF87ic56l1lccz4f1R3MMb7mI3oXz5UpxBWyuPw2h4Hd/zZnr9TdFr2yIQ3Z64AOjVawIli4S3kwqvvO8J718wom8L7wD+btg8HHcuvEi4woWx4ySNhpcPw/k8MbcSJcVNYdH/sJHLyU0C046EH8W3fjqfTGB+8fXr3sfAdh5/O9z/+mUwxEfAWBovYMFMQM9kFNOGz4TzE0DbFxf4FN8npZWMRavltO5GwrsT79+/B9BoMcDQB9hc+0dRXsepNQ4TQFwR38a5Akpch7cxvE0KcZlnN3HuFgRJR3yMy3B0jQPFKJs9iDCNANeXWVZuC6c1KWAXsO80Ewc7XwbrJ4PjvZ19wcsCUu7D/Kpo24AQKx5dZxogA0dpOI0bOMKNIPonSQqTxzDq8ePgt73dgV9E/v1ttLDlTuShw+xATzRUJKnE5+00Xkt7P4oow+noxBl7tKKExKYT1/P/jYYCqi/kAgbQtrFaBAciH0UP9mJMTFvBxUUSeaMyh0O91CSCiIcD73X7r+HxGraIjxv9inzOu0BCT2I0L/HRF95YbNQXKJrI+ubWV2yZoZ8U3BnQ+ZO1EP0PFRnWeZ2Xq85ZHrHcEvNbJlwYc9b1tkJvfLGGLDC6jkc3QzrtIZ5leDlpHnPBYCOTaKbQC82YooS3J/pvttb73X67tlMmJHW8L2iWoMbUtFlEbm9TMoztYC954gaD+b5nHjrzh8MrFWKeKvg74jiehUkuEA7mi6Ts2JoipNAowulsUjunIh6VWQ68BY838o8lG0kSwDNgX3jeVVwWfy5JNR4HPVtqJh821m5bUSSScUBncVkEvc3PwKTztAze9PqiKMNyXgQoPIyplkcUN8kMp5bAeWLzdbv9zGg8AeqHR/C6u7Up3vW2+iAIivgP0RXVLL4AEGAac16QQG0mytUw2A51teUees/tgFGdFENJp1PsLnUG/Z5loEpAC6DkP/x6cFrJfBQ6U3wHhIwnr3u0l6lCid0LTc3jZAJc8VCU8ZQWA8JTE+qVDD7CVV8IYLRVL2u0htIVJxc8uQhLwUNALhcC+8QREh+KXaa3BVLWDW99SPvl7d9EQJ7eTC9pnQkP6QkYCzSYuV1SG5LUea1RloKESgsCpRBZSlI/hzWJ6zriS0ZKIp4CDKNrUN+5eJVUu1Pqf2Edfz0I/HyeGhrfOjndOR2cBA6882GTs8LC3QwB/mQyxDM1pUM8CR+CjS5bEoyUUQmyE6bymP4KNE8Ezw8gTq34Ph6JrQ+CFoC10zjvEJ/hKdEQLxVbSnFMhZePhcNAWfGkiC3utIXYLfNwJlzUqaLnitPB8ReL4BQw75CAJzqGWWi1y3B042XjcU2KIjqqfUxikJMOPVvcCpxBP8R78fpdV/zEncUaaPRt/o38zbSOCwxhAUJRmc1B8NQWNnURYTVLR4zPCndFmc1EdR4e9nseaQoZ5vgK4TjB0lwNnGpUoVhUv02ZCM+Kw7sV4arhKGmoC8r6k9PB0QmhvCOaliT+14nTWzxnkAmzOI3AqkTzD0bbzINqfdUqqUCu3kNZks3KJEvJouSBcHyXIM5vmvre4VEsgeRqtC1g1eFdlkcwA8ErLUMC4BFBw1kkGqFRNWCnH8WC59N8UNmxLra5NCkixofu3FdB3Fz88fDodO/wYGd/SGB4CwbEOIbaKYRlHLCEEWB9A9aR+4NqNbaeXrAdhu8a1hFSDSL8g3qNCIMxewdDIKoDsP0fYhSBXYmP/oeXPbR3YjUfENyVbc4od1xNWBleBCGwDltSQPDmHDBrAbtwC//3ij62he+7bUkcxiH3TCKIA/XGsFTpBRi5tKZtgANrgfmM5OT0pHDW3UxOnCRFuZLsnyNuwjThWWGfSbFhjWLjttN63+zXNi2R+H6WAaH9evhlAKIYZfjHwS97OwfDT8eHB6eDg4+oVsnjCkdlAnJ9f3e4s78f7OL2CF5ezcSkswZoeNlH4x12LTeFrPazbbGwhFeKEun1GWhdxBJqVxjs9IW9Ji7YvSrzh5rIJ3s/Rrl4Mtg9PPh4Il7BUBCCLHqBsH/e7qPpD5iq+rzXI9umxcQCd0NhA1RbCpYTrUcTbQBXlMk0zsDQ7r0Rl2Fxjaa4TQJx472U4+Vo5juPPX/b9xfIs+j21SxlYkRQmWU4mUgLpHyYxYQS8XKpZxSDvSD7RfFoEuax8D4pb9rsPAVFzBgUzgANFfBLTZUNXMfu2l1SXotiHmWgkyUgYD5Pxdtul6S6NQqLWMAmvAVQG2mHttA6Qvz4I3rW7FQ29DG9A6XRJtUxJJlPTSj+oPE6uxvyA55NH+UMvC6zbNImgYu/9Knhq1E2nWUADLg3ZE6x+YZci/NL6yPOC9USAvdcz8sou0uh6S4sR9dyTJsRDHOutQVQz0RJd26MixDjD/qFMtZeiOoMmIOHhJia9LHnRXgFxG5oOkTME4L0JPd75nn/KrL04klu6Yn2Sv5Kp9N5ch6Jp31f+E8LZhlij83XUja+EFpeu6wQ5CEUrimaiBjfoeBB9ez0SDXbUje/q0RVjUdB0sut9WyNfsCGPsRv2wVW4zDkEifQOgOsMS+GMgSwjp4QEl8TW7igeWC05t01mbjMmcTGpBXQehMNw4nsSMm7YXEz5KBEIe0fwLXi3TdduTT38MJZ4t1CTxDmYPCSYVKgNechguNcOL8cHp6enB7vHDUZmaS1uQ7LpSQqLPgHYklKXyAYp2XA1F4oxeMNUuH63gcxOD4+PPajH0Xhd9bOWwmohxY6xxdArZ01/7znz9DJL1BAe6kOkyj5DsvZUnLCTy07H385Pvw8OB7ufdxm10TLUvKXgHOjOAdfezZJRqHyh8I7sHs/ueclBqb8IyC1BBUdaEV8OZm8emXJEQUsU8CvsuW8Wcdtrwt73QbNCTYDWOH6bTG/BIy2nM11sdmudRyLlvNavPi38PdBJMf5tqBN+20BJipKaFgMLW2BPdW074Vavy0m4dUVmBLQbWGBhmKmbcnBbTHL0a2Tj4CWbAz/obyzxUxtTEaywL2bEAw2TSEnVlPIx2enQLFM2PQqbAJFY1gD2CAZfYsOucN3SI805oJmMEitLB8C14Xz+GOe5DHI4BHQlzQKShL/5MbC7542CXCMV6IocB7B4gKdeLqzB0aXx6MFiRAvEQ50lKG9hWBd59I7sJzx/dHO6a/ggOMfW/zPzm87Q7IcbEf/tglqFwdL8MlexVWGbEI0BAv430nhSetCbmbR2B1L5sY8lZb7yJsANZeCASMtzY4thcKfGWwnnslZpIoXLiHzOivKbef/DoFjBkfANLv7e4OD0+HR4fEpcAIxWpHf5iCbNxCrcMTi/csNV5ho0/PrAECcFvG0HsiiyFoxypNZGSzPK8148JxBMOICZPrRGDT9WuZyfDpMongqn3c+fd4ZGls4BGt695RjhesYaeZoitq47eC8eEwMji1WzI6hYpIy/5dln2lzFGxgiBjNAFgo/phn+XzKscLKru6sVUjZZonmkxWiW32XCSON74ajyRxoITeQRYKKxVXAQlQPrGKJR8I9QHRRt21x/vk8euWatl2rRa/E+0C8YaMPZ5rFaDo0mVLP7xXXMfD5uWVXO6jjvwJFH8FK+mnbGNPxpfj3JcMr8O8/CffswiWFiwkUg84NgplN5iCBisCfF7lP7f4kufS5sz+aJJ7sgfzEzHQnbqedaXg/nIaonylC1n397s3bTSPvongvTjFeSfGSO1EJkheKJJQpJlWlFCaVE65WR2DR3VIIneoJwDUu0c7dPfxydHgyGO592fk7yAhUTHQkKmRhqQEzSaDbcpeehMGuVpNd86miZY50yY6Ew4ZwVKv/svN5AF4sKpfGDr2xAeSnvX0px6pph3O2DytvYMreqpphPsNQvOfN0DaZJkWBqsPzAI645EayO809LyxsHyZTsCQLKZ3UYhzEYquPfuaxRubPtqYbcifZUZBCMC1myOawIffxsXOC3mlngL0WC1e51qYVxQTZYX6UsnO1vFXRUbnSrECRhYij4//d6TkUMISZdFyJaXka5jDACBZ0sINUWRh2fNRRAM8IsGurNJ6YwQWebbkbwsdBL92HCeMuT8oYsDydlzq9IOOSAL2X6IMh7kAZ/4FDIWbw8mczcNn0O5TnQOip2Av0Gj94Eq8UPsbBMyQOtQEOOtRwLd9ITJPtjfq83zUENMECG2xa4rTnRiMzxRT3S07CGI9exljJYl+pXWkSXnA4yzPwO4rnla3iAxz07aUkdPWJDXKZJRHpP/jL6m9GJPqv8DZsG4k6H0f6DvSiwIV/G+YkHcnA8qOwDG0gmLEKPMtgILcr1MsYjTwQhoido5uEOBZmtyueB/xzSMmD9oDf4kYrB6GKrJjOK22Od6HPJAJVk0zJiDHSwJIY6ikLCSw6g+M8jofFLBwZ5o/z6ev+/vDL4OQEZStH/JPx8HISpjeKGsDRg0E3WtDwMjokIcJZiUklRXezG5RdAOs4uZpj9CHUFNccKZlEkir/icQV+LGYre/cj4FQMM/JRiklGeT04TyCXjyik2Tt6liqSJ6hUiSIIHT+AGEL5xhbVdPDWKiwxmieg2brjwugj6uCIEEAPFCX4l61wm5W7WIJ7FrgRu8ObYlqab2y3sqqUd8ehNCxnHuxErDRdPY8biXWHubToZ41GY/n4IMX2rr7NkKYTowZiErgmWD1wDkBJimDR3keYFOsh9PwzywFJ2t+38HEHNLcPAUmTSYoZoPuQu9RqywgQ8wRNXPT+F/AaTfFCG1DPXCKVhHHqpRxcwbUSO2KQ8DPk1EkEFuAzxDmAJovhMMJ/Y74BJyG4Vkz+W9WJsCZzNM52rcKnIr9KAN8nU3ACc8AQmACkDEdsVPKkgizWkKCYSxtW1zkQjvSyXcihVUlL6qHSgyuGAtHyfK3XtGi6m30Vp61uM30tMrgU9wDRw1VbvlJYAXJxECz02skwjGvaDs0rc2hSRVBMWcy4MBQ3J9xnhWB+/uZ6F6sOa7AZwqCBa7oPvY2wYwJi1GSqDaMmby96LQf34HrrSpwbrEI553w7jDFXcVdbN/RS2DkxXf07E8tp5oWJ/NnVH9SIZgdV13vxDbCXTKL4TcISHqchjexmQDm1jlQVRhNQYAmV1dAIMRPJVveQGjeFGNggUy/EJeQ5JeWSiOn/FzyGo6hmey1wigaltlwDFBffmMcvamSwUsKqDriMJUkLqseVAediu6IrylPRzUPC4obgbpiGGSsGuw4ys9RWycDrHDQGqz/qr3ZhYNUt7xkoMF3nb54EXCraw7/YE4AjqaKm2EQfekd8cb0ttFsPBpeUxTG0ywFg3yShVEl1nKi5qRW0YGnW/flP+6c7gw/7h2Di354vDfgjE4zH+9Lv4btSTDhMRDzw3z7h6tGD1mPcPiPAyxZIxwCZQ3BJIUzakwm7RKCtkBnomxCKnN6PKpjBHvnU3CdRfftW0sZ2DKFZ+7sZLB7PDjlDamAhv07LR50bJ0V1KEFR3mNVNLkifeCLTpAtA/CMo0nfh6mUTb1SR/QqamFaS8UGFQty2nVaVyGKIlxRXYB0Fd3Xe0RwKMZVovvS4mAR9MR/MFfW/iUOcYeAC86CPYyksj/0CTWZj9aPuNIFKKoxb1CwSxFeIXcWm+1WaRDG0nTeDRzqOpEUS7pHO9fMBPNuIN1FyZlZTMaXqgjo8kng2PUVicyc4d4rXh52cL2gRmy2zh/8EjeYPEB0KVHsoxa2E+UUkZWPzZLNmtlOCeHX493B2ZlSuWOIURA8hVUCkTOqqskOaKwpZds29UpcqOHtv6ibj9XOSFzEZ0TrjN+pXab6JApmaVqGNMpkc6qeRJNSfIcIHWT3wgqSMOj5kjKphrvPjaOWYat/AVxM6UAVdzQIA7blCwEOEyq4nm4HY1sLgJeQrbk4OUXyj1fjajF0mIGomTALXBdI1aPT6S48BejkTLLYrPL7pechwmGrUiep/LRGfNKolBVB7ivaM3E6AIblVpDlEUAIZYtjxMVvrAdOWXNzwEYNroy02nkFiTX4kx8qCpT/f2eREbmpgg5j8sQ42brW13InRlhWVXAYg6UnI/lYmTLocEHJ4ahRNt5PBoMjk9++EGsLZBLXwSNNmJ8c1maTZ0ah3s5SGum2nRpZoVDbUpWy9NUdcLu+f66LxYrQ+AoPhr6SIeyZyFsFoR1JNZlHoGAohV0hiZwaGPCTKkEroqEYPLd81AmYPwuijFgdgoPcQqnznYYaiTpGygn6eBwuD/Y+YgTqfxYy+s9UcTUXTp+g/CROtHZCGwMua9frJ1fOjoXeH5pWwY7mGjWqagoxozAZWwG0SXTyJOmp6HOBNr+sfwJnpNa3n9BdrXextNekZuvZ5Ru3j88OfWAQFThIa8jTRhTwqlTri+9fNAtbeKjgcdV7dWG7Vre4Lys4D7/fH7yytXZkvO0SrnOOdpkWBYanVTiocjoGQoi11GBH6I8UC7XSlRWGKuhSGiKl/U0hnCRcd+7NHieE4e/HZ4CiRKu2Q6QgwWiz3nE4dueyaGLjthFKgMDvmAPHsT/uvh4cCJQqwMisLgfy4Y6JkxNhcUFUy6objxG8NkidKwD94RC2lgyyp6E3F7HJYlSo4OmLAUxqkRwrSrLDfnSQTYmmFmPuLKIwhQ1FISiQPKtQPRSsY4hS4N/i+oY8CXQpkStPMC2uFDCW21I+vm4MpagqEADIA7YtyP2ECh0lSaYa1wqg4gnIJE8zkIXBLOq9dVhA6ru5TqzdcL9XTafYBkeluxQ7a2ioixVQyQiO8JhMLVjWVuPC7i4BAzxEThrFHY5Ew6hJxBrZy9AmJyLC6whULwpuQG72CZX2LVqZWLNLJ081A96XVw+iCTq2CvOR47/y4KqRvzqhJRIwXe1+mWFGqoUmoYPXAMwzfJYEjagi6kTXNf6uQHesRodGSICODioA3J+CscBO6lgJPQCH44AwxTAJGckkKU+P4BJnIwf1hZVaRXW4Jlj4EhaHJaWDTwlkSeQwAOeMVfXPGRzgJszRMj1EsEEOcGHuwZ06xqw8CpMUoR2Ano9cHXxFVMjB3sL1k9J+eBRhZpiHN0axeNwPsGcFE3jyiJoh57obCZxGcvZhNxDh+mto7bS4cSjKwb/3Du19FjA8V8bGHAek0yiN1bbSjNw58ZgtNT0wxK9rMx8kUb4/RT7boufSB20fgo6a59CtOqhqdU7L55a59GrdmcNuBpM1o5aJjjvt9ugMCyS9cLLpSJAeLap/ImPpwxvYozE3lGtPHItgbYu7q4TODi+VZVlAragmXlbsywTjcxrosG41UUjTeZPwA7XFG4KjQgolTI0cTHLUsqkYPAWJEKLjQidiZAj2rJYQ8+7KpNamVCP2gqSdh1ZUytqCUCMmpacdlgBiqk8Kb0tTnGqd7XSSIoP1V/rfY9IIOJuZY4U+G3318GXHdZoiq2XlQ4leGuT1ilHTudxvY5w5KyYAKq0Rk+nSgQR7XzWmWVwhg8BWoJARuSqqikRF2YZgF2H1a5CNFzq1/ABCzZ5snk5m5dilmfADtPCLAgidv5ucvVbPj6ILVoKgx3SlpX78zwFVrtuflF/lZxbtpjU1Npo0lCAVEk5j8lbgjVr7iaHKQiRKWBbt2N9OBmqCgWvAlsWqLScR57rb39bc9CiWwBpSwuNX0iXVSJIzVBTFhVJEQRVJ5161zBxds9wujlkrm3o+sHU/GeutzfffzN42MAm41tn7U2DVIZ8zIKdKlVrRgJZ+IMeA8jZUyRDOqX6eK4t+rJzsPN3WPZo5+TkH4fHH7EcBRRIGE2TdBtrFFdGw54sSsR5xcl4KvpdoHUBTrj3WXiiKr3a6na7vvQ0C3FueeThezAwTkdoHtl/3vwKHZEUTdFSg9ooxPk8/BWMkhPwO2GuSFYmOLv7X0H9Hr+kUb9xLUvQ7/Q73ZdFDFCCXjvKszIbZRPU1IPdr8d7p/87PDo+PD3cPdz3jvbBszsd/PN08RIYe7ILTA8mHrhFKPJwp1KRDIT7EVD74imcYArkAa/bAuyuwjXJXaBA44xhYBb42aw070BV1Q4Ovq/CBfLqDDZS1BpTeUmaUDy/ah1F1YO+9MsyHxZHup0mpVmIUhEMTjiOS9BJ8jaZrSPj1ZT0Czl2hByOD76jItr/a+sVG2UXol7P03mYTjDk27ims9xJYaNZnoOp/RVTKlw1V8cIruiwY2hOFNSn5eiJGSlVmQZkI6xl6IhBOgF1z6Y3W/tc4IzBNWwDURHNR0jQaKyzQSSzIz5oYyzzBLyenO6sXkRmfhH1SDRY99ws35Bd1AVooIoSI1nvxfsW77vMVNn8ioppcGtbLecnvOzdf6evexv3xdT0VKaBUTY5F10kMWLI4vPe/v6y+qiy9ysTSfLqS3dFoPp+XPADcDbVns5gexPgFBAj7vINQqlqqjkMPjGqTyxphg1VAYp6Zho3qw0qHNBAeVN+GocFVkFQbrsKQYsPgajwt4ysWrydrgeq2CtdJPzegNXINSqa9CGrcq3ncG0hXq/y7G5cGEm++t5mo9hIAbaBlt69MT4FgIdAltAE7+pWw4rkz9gY5YOkb7e/aI0gyd2ukKvXp9gvymjVsLDkpBzWGAsPI2fSKrD5mkK/uh+Pt7rkffiRAB9V5gEqYjCk7CQBiRdsvdNXp6rKJF0JxF02EdJv4iXg2dptVcdUHeFSuP6v1lShHWAqenX3SBlUyzp+Zf0SF05S+ZIZkMLEWa0AS2pSKnGidJQRzHqpS5jQnSbrpMY8/7l9Mhbm1zZ4FROc+lbQrFZbsXWpp/SjVISNTJQEg2b47Ef1CWsX7U1OX5FOWWZvH2kf77Yvy0UsM/NIMMiQvqIk/YKL71dVTj5T8F6pvkp2NdZaWQo+o5ID7w9dEGeUgzZoZDUOzQpCQhanEqvbWnUjZZLoZFKB+5vPyPjR1jelTy3ZMajffNFLVUF+0yFkGwLH8ccMeHaq0rW0fyNLe/RyDvUyhlYOAS0lc7VkGVbXz3TywDT66wNlqqaHiXW+vqVFBE9GTXp5Y0ZK27JoNxO5iNhlRwNrf/V0jXufEpn0U+GK28GyKkbhLGYgVFkLmuqts9+3L9ba262z0PsTfrS2RfunVmet7dvnPXtbPNoUP4Rf9nnfXhc230PFx9f2wnfrGY+2wp/cyIa9cmkq9fftl/byeB74eG7PZ+c2iqR1cW4XcVzg05nz2Mdbb+ticUHtuDl88Ug3VIsFNiIE3Bl/XZBjbIBQuSq0/7Oz7VFa5pPtiwvfv8IrVWfn5/aFf37+0r9yNbYN0mYIVUxw+dZUBhaEdBwEAq6ofxuTSrKTlrOP/W3vGkyV8vphwWUbfelNLoWmSLNdg6bUiq864O+XAhPfq4cJlvPh5wq2VKxF3ppmgQs2u/v7OVaPuIbWpC8X/CsDsyCckDi6xNJiIyINffpdlaNTJLsyCmEpL8UwGmsfjKibi1aNkvVVOPAzFfWymKbvPohzdWkaPEzpvdCVS+GvKImi9Ozq+qb6pWhtZaNHrAylhxhTGZUZuGyYytH1CgoTKH2YzXgZ9UFfl0oKvx9XqcUo29Xa+j3fOrtJMbr9XAymGeCrJeqXdyd3zqOIEmTBuxYwFhwSBReVfAG+fykjzSHelAM3V/DFzSrIhtQErVl+I9MeDU103vMtEHO+43fEx0wFK+lVlgtZN8aha/p6g199MKgKlZjymm921K/B/4WQqHn09Qtcimr6dp1gV1zXVPc5ATFytXOqhszjK0yb53G0Li7nWO4cFyYQSN3fDVSvvrlZEcfSpURJHguTRhW6Vlm3PfZmtrra7FGVTLiHlf1/EFjDucobVp+eadC+WeYZRbD9wpLOq3oWQ3Jhr8BfhlVCHFncvkbxinemPR02Wtht47oG3ltXEySp5aKw63U7a/jnbZ//bsHfNl6WdVoJfYhKDmjLS7Py0bdVmktun+5qw5tschtjAgpkv+yKGgBoK70CZYXHSXSmsqWAAeN+eZ0ZGynSeaG+L0KVfoYNxzHEur1Xu2wDBMPVqfqmz7xYLPRXLKQ+EtJ14lWWP4km833SRgqEexxrK7zV23jbdteqnCf3ehW4HXEEmiG8xOzeHG/bimk8zfKHjlvdN6/kD5MRomk+Q/3J02x78prUQmYeJMQ1y5NgKQQH1DXBNNqJbFZfgJK72UUOWiwEtGA8cZfErnp5RJN0DgCzKy9JtSWV9ZG+1o5CJHwkq7V5KkEGEcDCB47962ytiGHvETSekYXKsMoKaNmlzfkSeHAH95i3FK0uoLptXPlPM5GlHipBYD0EizerPmigF5R0pvJ5Bvr4cyXBilvGuAJ+0qb+2Qf5naR56o1ApAN3yAmAp2AdfruGylv+9Pj+p26AXQOrUPaPIqT6BafxPJXGa1fTqSEqaKbXdB6Pjg8/ft0Fo4y/VOM5/GZhDObIcVtupy8xU4OasCO1BL+w5RVptF6cNUz6e16rwtCTvuHZflJQgXxXnw6g/E3FEHibw2OHvbdNYCxAnvBC9bvc0IPei1eit5ARkax+N2KeJrIoV3+j4+MUnNHXTItFGeHH+zBkynZPJP8aEdSONBTE+/fCHRx+cq2zrzDrhbUzxqyvvKIiO1n/CNOyCBqfaNJvz074x4V1HOOXRmgKpFb8Vo81uI9H+L2HwKPrqcVlYn7Iq/m1DuuUb47giJN4FPS6UyC4sz3e5wVBEke/PATT+aRMPMwwdEpULKUFu/jv8VHb0TNIWcaehZ9AOByvelMhhREAHYPVCJADVuFOCp6g4m8LZkqjMI8OOeAlLfRXkj+sQXqb5Fk6Bc34CYuUPdp2XLX+N2iqU0MnMukILdMlfB2zdVt8QXFafMrygC7arULKUR6vxot5Me4vAS2vO3PZfYf8Tw3Xoz0BH8lDGZvl6N6iVAX3FlwjL8rhFfm4JA3R671MZvjc23rX6b3rdDs9v7+J7bKqwZPK3ZsBZxbofD7alyAh62P67/z+GxyFwU941X+7uFj891SKAf7/jGv/Mgma31b5S/xq3GldzbCKcMPJXfhQfJdo/3OcVPcjDbLMZjEwCn5usEmWGhP7GJQ9OKSUjrzwTssvXXY3trx8Ib7MHzzlg1SQGDf4Gv2XvnZXFaWrKxC/yyBC8Own6aiyAW8df3i+i96xms1F1eRaOmwRuD3XKEw1Pm/R3+pu9V2roU0Dt6bRXFmo5KpbonzDh2/yGCXuQt4ckTvn0hShCjK0k1rPz6q8p2vVvzkXuNWb5r2YwP3zhpLBAv6W96lHwY6qChwA5vsmgbtzdLS/t7uDMw+5UaxOXLtWLfPnfj/5WI2gDxcErvr0AnfxgIe2b/ud193Oxs/Fddh/s7kdb2xF4bt+d3M0ev1utBn3R1tbo3jjbW9r400cj7eit/F4/Da63Ox2w62tjXG08eZtFL+7fPtms9+Lo7E+UxVFB0zoT07IWmFLVowErq6F8fRHaBJSKnheYsO10IMJXN5krxPf062+Dl0oBE4FssC6T9Whv9SBqWedX28885pnkZWm35qr9673jangrUs8+/+rIJoqVFwAAA==
runcmd:
- kafka-node units
