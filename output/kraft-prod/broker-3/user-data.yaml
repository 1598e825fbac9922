#cloud-config
# kafka-cloud-init: broker 3 of kraft-prod, kafka-3.example.internal, launch 067e9f0b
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
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='7c3a066e-3e23-e78c-82d1-ff6ea1fbd2df'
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
  content: H4sIAAAAAAACA508a1fbxrbf9SsmOmpkE2TZJiFAo7Q0cU65TSAXSM+6C4iXsGRQsSVXknnU+Pz2ux8zo5Fskp7TtRpsaR5779nvvcdFGeblcHozLlptsbBus8l8Gg+LOE/CibCdni3ewp9Pv304GX7aP/5tcGyLx0dR5vPYKh7SkbW0jHeBH5cj/yYc34RemkWxP87yaViWSXpl3YUFbTNM0jLO8/msjCPacpKNYCve0eI/gdNaBaSNG+dxOc9T6yqPZ8L7s7iHNzzEbkL5/Lk4g2etPA6j4XV8z8j0+tui17ZFILo9cQHQq9cEShYJbz8VXnnfE94fMKNvC+8Q/m7ZPB0xF14kXOHC3HGSRsPLh+F8npioRElxU1j0LyByOblJYNmR8KP41k/nkwmsL758OXgf2M7i96OPXz4NhvgVKJbGS9gwEzAyGcWE8JlwfgJo++ICv8X3SWklY9FqOa27kfDuxJs3bwA02gwo9BaQa/8oyus4tcZhAoQr4ts4V0CJ6/A2hrdJIS7z7CbO3YIg6Yj3cRmOrnGiGGWzBxGmEdD6MsvKPeG0JgVgAXinmTjc/zTYPBkcH+x/FLwtEOU+zK+Ktg0EseLRdaYBMmiUhtO4QSNEBMk/SVJYPIZZi/eD3w/eDfwi8u9vo6UtMZGHDqsDP9FUkaSSnrfTeCPt/SiiDJejE2fq0Y4SEptOXK//D5oKpL6QGxhA28ZuERyI/Cp6gIuxMKGCm4sk8kZlDod6qVkECQ8H3uv2X8LXa0ARv271K/Y57wILPYrRvMSvvvDGYqu+QdEk1jdRX4MyQz8peDCQ8ydrKfpvKzasyzpvV52zPGKJEstbJlyYc9b1dkNvfLGBIjC6jkc3QzrtIZ5leDlpHnPBYKOQaKHQG82Yo4R3IPqvdjf73X67hikzkjreZ7RKUBNqQhaJ29uWAmM7OEqeuCFgvu+Zh87y4fBOhZinCv6OOI5nYZILhIPlIik7tuYIqTSKcDqb1M6piEdlloNswdcb+ceSD0kTwHegvvC8q7gs/lrRajwPRrbUSj4g1m5bUSSScUBncVkEve3fQEjnaRm86vVFUYblvAhQeRhLrc4obpIZLi2B88T2y3b7idl4AjQOj+Bld3db7PR2+6AIivhP0RXVKr4AEGAZc13QQG1myvUw2A4NtSUOvacwYFInxVDy6RSHS5tBn2cZmBKwAqj5j74cnlY6H5XOFN8BI+PJ6xHtVa5QavdCc/M4mYBUPBRlPKXNgPHUgnonQ45w12cCBG3dyxqvoXbFxQUvLsJS8BTQy4XAMXGEzIdql/ltiZx1w6gPCV9G/yYC9vRmekvrTHjITyBYYMFMdMlsSFbnvUZZChoqLQiUQmQpaf0c9iSp64hPGRmJeAowjK7BfOfiRVJhp8z/0jr+chj4+Tw1LL51crp/OjgJHHjnA5KzwkJshgB/MhnimZraIZ6ED8FWlz0JJsqoBN0JS3nMfwW6J4LXBxCnVnwfj8TuW0EbwN5pnHdIzvCUaIqXil1lOKbCy8fCYaCseFLEFg/aReqWeTgTLtpU0XPF6eD4k0VwClh3SMATH8MqtNtlOLrxsvG4pkWRHBUekxj0pEPfLX4KkkEfxBvxcqcrfuLBYgMs+h5/RvlmXscNhrABkajM5qB4ahubtoiomqUjpmdFu6LMZqI6Dw/HPU00RQxzfkVwXGBlrQZNNalQLarPpk6E70rCuxXjqumoaWgI6vqT08HnEyJ5RzQ9SfynE6e3eM6gE2ZxGoFXie4fzLZZBtX+6qnkArl7D3VJNiuTLCWPkifC8V2COr9p2nuHZ7EGkrsRWiCqw7ssj2AFgld6hgTAAkHDVSQZ4aF6gIN+FEteT8tB5ce6+MylRZEwPgznsQri5uaLo8+nB0eH+x+HBIa3ZECMY6idQljGAWsYAd43UB2lP6h2Y+/pGfth+K7hHSHXIMHfqtdIMJhzcDgEpjoE3/8hRhXYlfTov33eQ38nVusBw13Z5ooS42rByvEiCEF02JMChjfXgFULwMIt/K8Vf+wJ33fbkjmMQ+6ZTBAH6o3hqdILcHJpT9sAB/YC9xnZyelJ5ayHmZI4SYpyLds/xdxEaaKzoj6zYsMbxYd7TutNc1zb9ETi+1kGjPbr0acBqGLU4e8HvxzsHw4/HB8dng4O36NZpYgrHJUJ6PWP74b7Hz8G7xA9gpd3MynpbAAZnvfReQesJVIoaj/bFitLeKU4kV6fgdVFKqF1hclOX9gb4oLDqzJ/qKl88vdj1Isng3dHh+9PxAuYCkqQVS8w9s97fXT9gVLVmDd6Ztv0mFjhbilqgGlLwXOi/WihLZCKMpnGGTjavVfiMiyu0RW3SSFuvZF6vBzNfGfR8/d8f4kyi2FfzVNmdEfZdApxEWvnh1lMFBHP6wOnYFqZJsIZoOsBkaZphEGOOAC7S8prUcyjDKwsWOMyxMAwmorX3S7paWsUFrEAsLwl8A/p+7bQWl/8+CPGyhwmNiwsvQMz0CZjMCQtTo9QocHD6+xuyF+Q2n3UHPC6zLJJm1QoftLngK8A8VkGwEDAQg4SO2Qoh7i+9CfivFBPQpCH63kZZXcpPLoLy9G1nNNmmsGaG20B/DBR+pofxkWIGQX9Qrlfz4RBfxbKIVGmplDseRFeAf8axgsp84gwPUqEzzzvjyJLLx4lTo+ELIUgnU7n0VmQmPq+8B+XLAXE8dsvpbpjSEgFu6zj5SkUrqltiL92UJegxXV6ZG1taW53Ku1TEztQ3hK1nq3pD+TQp/htU281TkNucQJPZ6AvWbxCGdVvYnCD3NekFm5onhjteXdNXisLG0kmKXp0yETDFyLXUIpjWNwMOc9QSJcGaK3E8VVXbs0jvHCWeLcwEvQz+LDkaxTooHlI4DgXzi9HR6cnp8f7n5uySQrY3IdVTRIVFvwPmkYqVGAYp2XA1F4qW+INUuH63lsxOD4+OvajH0XhdzbOWwlo/BbGuxfArp0N/7znzzBuL1DneqnOfCiVDdvZUhnCR60OF78cH/02OB4evN/jaEOrRwqBQHSjOIfweTZJRqEKccI7cGU/uOcl5pr8z8BqCdouMHT4cjJ58cKSMwrYpoBPZct5tYlobwp70wZjCG4AONb6bTG/BIq2nO1Nsd2uDRyLlvNSPPu38D+Clo3zPUFI+20BXicqXdgMnWeBI9Wyb4Tavy0m4dUVeAcwbGmB0WGpbcnJbTHLMVKTX4Es2Rj+QYVni5lCTCanIGKbEAw2LSEXVkvIr08uEeaxIGp6FTWBozFTAWKQjL7FhzzgO6xHRnBJKxisVpYPgevCefw5T/IYlPAI+Eva+ZL0P0Wm8LmnrTzO8UpUBc4CnCgwc6f7B+BHeTxbkArxEuHAQJmtWwo2Xy69A2cY33/eP/0VYmr8Y4v/2f99f0jOgO3ozzZB7eJkCT65oLjLkL2ChmKBkDopPOkwSGSWDexYNTfWqczce0YC7FwKPol0Hju2jrH/nGf5fPqN05jGZRiFZejxyO8cSxQXozy5jGGYOnjgh0agJlCkXMs5/CCCQNjM6jY47Wl2B0LitOAFpi/AS1djPmSTSXaHo+AAcZhnDHsLLkUXrPVCMqeNujeHGQCbdIck/uD/hYIRscUSNIiFWscufGOGo5WE8I0MrfBRGZnjWq1q5AvRAwi64BPxHGOcj7GNVEwY4Es6RknERxIXswyMKYCGtGc7g6UA43iZuSmpOJvMQfCKwJ8XuU/P/Uly6fNgfzRJPDkC2Yh56E7cTjvT8H44DdEsUa6n+3Ln1etto4KgWC5OMfNGkf+dqOTnmfwslAsiLYSUoSqcVLsjsBg4KHaa6gUgyCvRZXt39Onz0clgePBp/58gGqiPyaNUwbelJqBbgsvtSSw9CYNd7SaHQkjMQ2XORg4kGjZ0gtr9l/3fBhCPoU5tYOiNDSA/HHyU4lstO5yzX1T5tVOOu9QK8xkmlT1vhlw/TYoCNaYHgpTEJT8kf8vEeWnh82EyBQeKdWS1Gadj2Nmhj3msiflzxTcUGNFUiRAQaAbOOCLkLhadE4yzOgMctVy6KkisySdFwx3WT1JlrFczKs8nd5oVqLKQcHT8X52eQ6kvWElnSJiXp2EOE4ywt4MDpKbGBNpCx7OekSrWzlg8McNkXm11GMLH6Rs9hhnjLk/KGKg8nZc6US4zbAC9l+iDIekAJUbhaK+ehvvZTME1/W3lMRN5KvECdc5fPElXSoTi5Bkyh0KAw+careUbSWlyOdGM9btKPylYAMGmA0o4Nx6yUEwRX/KNx3j0MltIjupao0KL8IbDWZ6Bu108bWOUHOCkb28loasvbLDLLIkoiIe/FMO3ZsSif4S3YdsoOfk403dgFIXg/m2Yk3YkS+ajFbOBYcYqhSrTWvxckV5mG+SBMEQcE9wkJLGwul3JPNCfkyMePA/4LSJa+cVVjsAM2gg5xkKfSeQV18mUbLdR0JTMUE++S2AxBhrncTwsZuHIsPrOhy8fPw4/DU5OULdy7joZDy8nYXqjuAHiG5h0oxUNbGMGd+GsxOqIYrvZDaouAHWcXM3BufNCzXCNiVJEJKPyn0hcQfCGVefO/RjYBOt17IlRslyuHs4jGMUzOknWrg6lykgZBkVCCCrnT1C1cIqxVT16GAsVzI/mOdi1/rgA7rgqCBIEwANjKe7VU0BmDRIrUJv5B40bzDU21vtqRNZM+vYcBI1V3LN1UI2ms6fpKin2MJ8O9aLJeDyHoLNQm3+HGMwhxgrEHw/o/AGoHrh9IB5lsJBnAd7EZjgN/8pSiCrm9x0sLiG3zVMQz2SCCjboLjWK2lgBA2Kdo1lfxX8CLh0pEWgbhoHLjIox1pU9myugLWpXsgGBjcybgMICeoawBrB7IRwuSnfEB5AxTDGaBWyzug7SOE/n5DlKcCrBoyrmdTaBqDMDCEEAQLt0xH4py/pmxV+CYWxtW9yoQRjpAjJxwrq2DTVCFbfWzIWjZM1b78pQPSMaFeMUyEXkiFhVeGWJVVWhKdDHWUNVH30U2AUxMcgMbne9mIu1MduhZW1OxqmUgbmSAQcmn/6K86wI3K9nonux4bgCv1PWJ3BFd9HbBgcmLEZJop5hkuD1Rae92IFYU3WR3GIjyY7w7rBMWyUabN/RW2CqwXf06o8tp1oWF/Nn1ENREZgjNd2zw97BXTKL4TPoRvo6DW9is4jJT+fAVWE0Bd2ZXF0Bg5A8lexzA6N5U0z6BLKEQFJCOl/6KI266FMFWDiGZsHSCqNoWGbDMUB9+Y159KYqaK6YnuqIw1SyuKzcqwG6nNoRX1Jejur2S0qUgKFiGGR2Fjw4qjHRs04GVOE0Lfj91fPmEM7K3PKWgQbfdfriWcBPXXP6W3OBNL5TiSJsq1p5R7IxvW08Nr4a8VIUxtMsBVd8koVRpdZy4uak1pWAp0teDAVy6Ma83z/dH74/OB68Oz06PhhwVaJZU/ZlRMOeJDjvmHn4Yb73w1VjhKypH/3rENuuiIbAWUNwRjEOri8mPRKCtsAwomxCKutSPKtjZDfn0xCOu/v6taVca1mGMjE7Gbw7HpwyQrK2JuyvtHnQsXVlCzup+CBUvEhtOZ54I9iXA0L7oCzTeOLnYAGzqU/2gE5NbUy4UCZMPVktDaosBu7Izj9mbVxXxwLw1cwjxfelJMDCDAF/8DeWPlU/cQTAi6GBvUokijw0i7U5gpbfcSYqUbTiXqFgliq8Im5ttEIW+dBG1jS+mnVAdaKol3Sd8m84iGbGwboLk7LyFo34U2VGTgbHaK1OZDkG6VrJ8qpv7YMwZLdx/uCRvsECOvClR7qMnnCEKLWM7OBrth3WWklOjr4cvxuY3RVVIIYQActXUCkQuTKsCr1Iwpbesm1Xp8gPPfTyl3XPuV4FUZvoumZd8Cuz2ySHrEGsdHSY4YgMU82TaGqSpwCpO/tGOkE6HrUQUj6qye6iccw+D/KXJM1U9JJZFmEwh21qFgIcFh2OJnMgTI7oaGJzI+sKsaUEr75Qgfl6Qi1XNjMIJQsMgesayWn8RoYLPzEZqToqtrsceMl1mGHYi+R1quicKa80CnUmQOCK3kyMwa/RbTREXQQQYuvtOFGJC9uRS9ZiHIBhqytre0YyXUotrsSHqqqt3x9JbGQiRcRZrEKMyNZRXUrMQMfoY5RNGOZEKfnY8kS+HDp8cGKYRLSdxefB4Pjkhx/ExhKl9FnQeEaCb25Lq6lT4yIRblcIs7ak2wsrGmpXstqelqozds/3N33BfCxL1JqVUX007BEzM6jqWQjIgrKOxKasphFQtIPOfQcOISbMGkLgqhwIlps9D3UCZu6iGFNlp/AlTuHU2Q9DiyRjAxUkHR4NPw723+NCqiDU8nqPlCt1V47fYHzkTgw2AhsLSJsXG+eXVV77/NK2DHEwyaxrLyqRbxb5pdDIk6ZvQ136sv1j+REiJ7W9/4z8ao3G40GRm69nVF/9eHRy6gGDqOY53ke6MKaGU6dc33r1oFvaxUcHjzuzK4SNPtrPwj0vK7jPfzs/eeFyd/AmvEqrGuOc80yGZ1El/7FNQbHRExxEoaMCP0R9oEKutaSsKFYjkdAcL3tCDOUiM753afC0JA5/PzoFFiVasx8gJwskn7PA6XueKaHLjniHXAYOfMERPKj/TfH+8ESgVQdCYF4CW186JkxNg8VNPy6YbjxGiNkiDKwD94SS2VgV4UhCotdxSaPU+KCpS2XWqWaBaZOQG+ezMcHMdsSVXQOmqqEEFKWQbwWSlxpODF0a/FtUx4AvgTclaeUBtsWFUt4KIRnn487YdKESDUA4EN+OOECgMFSaZEW5t1L3jyegkTwuuxYEs+pXrcpQ2KHKvVKbRPu7bD7BVjJsUqH+UcVFWaqmSEJ2hMNg6sCyth83IXEbE9IjcDYo7XImHCJPIDbOnoEyORcXWDRXsimlAYfYplTYtY5bEs0snTzUD3pTXD6IJOrYa85Hzv/biqrG/OqElErBd7UeXEUa6o2Zhg9c9J5meSwZG8jF3Amha/3cgO7YUY0CEQEcQhb8KEUHmFQwEnlBDkdAYUpeUjASyN6WH8AlTsYPG8uqmYjtq2FwDREaY1LKon8VkiqoMXU0HhcNQmO7cXr0+eDdkI4LGLh5WYXHVfoXHDNn8b9fjo6/fPK6y3Zb6Su1jwFN3ciZlfKq8ulyBLUmC+8PFYJ6ba/rd9f8h42G1vrlIUgrSoygKPypl7CeP3+imh3NpzMPU/yeJyGoCtwRnHtECRluyOZ1H2X8mg2E+2Gwf/rleDB8ZLo+VsAcRPYe96cYJgPbAk0W4JKLauxigFj4PBqHlXJPf/SotU1Oxez4ZMKtEV7d4ZNxT5pBFDsG1qmZxRUxWVvqI0P49RTH7omfyAq2fgo6Gx9CDGbgUat3Xjy2zqMX7c4GKDPw1Dtqm+C8325jJZ1MnPByaf8Qnj1qc+KKZRnexJiAvqM2d1RWBNqmuLtOQGPyhagsE4CC1mF7WlOxrMhCLvrJu130TWXBCMIPLdimrnyixg6KsMW+ky69yBlt2ZSh111XOq48x4V2/qQ7S06kya4SEBA+04HVcTpAMZUnpdHimq56V2trpLRY/bXGe0R2ALGVRWFQM+9+HXzaZ0OutNmqraWKdm3ROufI5TxmPuHIVbHiVfFhTxeHBPHrfNaZZXCGDwE6wMBGxKlqSaSF5r37D0hJE1a7ykxxS18j9C3Y0wPBnoFsz/IMXJxpYTb+kGx9t5r8rdQGaGvaCnM80oWX+HmeAqtd9zppvKpGrjqKamntK2ooUnBouHDLKMGetSibszNEyBR1hHqOrd2k+xUJXgQ2gyFazoLX+sc/Nhx0ZJfA2tIx5RcyUpcEUivUbGTFUgRBNUj3GmiYuJxp5Bq4UqDNUv1gamkDbpU3338zZ9qgJtNbtymYfrjMdPHMZm3aTICSLgCqGPsCZ2aBn81K80pN1XLg4Psqcpc3MfAhJZCxqpakCaXWq6ejqPqi75CyHoLNqciXlGY3SIUELjiOS9CT8nKSrZPU1ZL0CblohFyHX3xHJZf/z9Y7NnofRL2ppvMwnWD2tXHrY3WQokazRwbr62uWVLRq7o7JVNFhh8RcKKgvy4kMM2mpkv54tNhQ0BGDdAImiL1gdry5uRbzXPgM2Deaj9Axozos2FnUkpxRAguBvWxA15PT/fWbUPWSSY9Mgz23zR4KOUTdpwWuKDGp9Ea8aTHeZaZ6ttd060KECR7aT9jO1t/Rt4eN60dqeeqVwISXXIvuJRjpXPHbwcePqyqtKqKvrenImxTdNTnj+3HBX6boiYyEOwP0JiAp4H65qxfSpPqr1jDkxGgBsaRrMFRdIOo787hZ9K9oQBPlxetpHBbYi0Bl5iobLN4GoqLfKrFqqW+6babSoHQv7XsT1hPXaCvSh6x6pp6itYV0vcqzu3Fh1NvquM1GsVGNawMv7bwybpbjIZB1nmA/YjWtSP6KjVm+6Hfb7U86gSrZ3a6Iq/enNKwXVQ+WllyUMwxj4WESS1oqm1vk+9V1a7wkJK9XjwR4xDIlXzGDoWUnCWi8YHdH38Sp2oN0Ow4P2UZIv0mXgFejqKVxhCuZ87/b2IS2yTQ+6iqLMvKrdmdtExF3L1IPkZkbwhpWrQtKOo7UZ0SVISOv9Fz3EWFkSxazJjz/uc0cC/PHG3gXE5w6KujqKVRs3W8pfXuV7KK0W4L5K/zuR/UFa/e2TUlfU9lYFW8feR+vSq/qRez18kgxyOy64iT9ghu/17UvPtFsXZm+Snc19qpnHI0OyBCW0l1pRk9mg0fW09Bs4yNicVWvuipUd1Imia7rFIjffBZQDKJcNapkWnJgUL91obeq8u1mkMI+BM7ju/G8OrXKWtrnll02ejuHRhlTKyeVtpJlU+rTru4+6Ty+6YjWJ8qqSQ9r3Hx1SKsIXowe6e2NFamCyqrdrKkiYVedX2zA1cs1rhFKYtJHRSt+Dp5VMQpnMQOhOkzwZmTr7OvexUZ7r3UWen/Bh9aeaP/U6my0ffu8Z++JhU2pPPhkn/ftTWHztUb8+tJe+m69+NBW9JOIbNlrt3bx0oxvP7dX5/PExbk9n53bqJI2xbldxHGB386cRR9vXG2K5QU9R+TwxYIuPBZLfIgQ8GD8dEHBmgEC98Vo/M/O9kZpmU/2Li58/wo76M/Oz+0L//z8uX/lamobrM0QqvTc6o2dDDyIdx+/nIDdFgi44v49rO/IQVrPLvp73jW4KuX1w5I7KPoywllJl5BluwZLqQ1fdcDf78cluVdfJthZh7ffd1X8Ly/hssIFn939eo6NHK5hNeki/B8ZuAXhhNTRJfb3GslhGNPvqnKZYtm1kbGlohTDaaz9/kDdXbRqnKyvYRX+V8W9rKbpZwTEubqD689UBYqu+wl/TXcSVUrXtxrV79hqLxujNOUoPcRYVajcwFXHVM6uNzOYQOnDbOZwaMx1BogTxb4b69fyZu1qb/2ebzzdpJhofiov0Ew61Wrmq9hJzHkWcYLsOtcKxoJDooSX0i8g988pXV1eh3hLqygLwZcGq8QPchM8zfIbWYFoWKLznm+BmvMdvyPeZyqBRq+yXMgWLs56048B+NXvz1Thu6mv+XpF/Vb130jTmUdvXlZSPNO36+y65qKgukkIZJF7nVNbYh5fYf06j6NNcTnHnuO4MEFA3v5u6nT9ncGKNVauw0nmWJocqoi1zrftcSyz29VOj2opQhzWjv9BYDPlulhY/Y5Jg/PNfssoAvQLS4au6rsYUgB7BdEy7BLizOL2JSpXvK3r0Vx8uLTbxo0JvDKtFkhSy0VV1+t2NvDP6z7/3YW/bapYtBL6VSM5oS2va8qvvq3qTRJ9uiUMb7LJbYyVIND8cijqf+Cs9ApMFR4ncZkqWwIFjKvNdVFs1CrnhfqxCmq5Mzw4zmrVvb3afRcsH1CbqL5sMy+WS/2TCNIaCRk48S6rv68lC2/SQwqEexxrH7zV23rddjeq4iOPehG4HfEZ7EJ4iWW2Od7zFNN4muUPHbe66VxpH2YjJNN8htaTl9nz5E2lpcyFS4hrfifBUghO8WqGaTwntll/B0li8w4laLkU8ORX4KB3pHTVy8+0SOcQKLv2nlJbclkf+Wvjc4iMj2y1MU8lyKACWPXAsX+ZbRQx4B7BwzPyTxlW2Yosh7Q5gw9f3ME9FhBFqwukbhuXzdNMZKmHJhBED8FiZNVder2h5DNV7jHIx799Eay5SIk74O+j1H9xQP7ozjz1RqDQQTrkAiBTsA+/3UDTLT+qm5rqAWANohLTX1AEuX7RqD21q+XUFJUy03s6i8/HR++/vAOXjH/2xHP4zdKYzIW1tkSnLylTg5qoI20Ev7Dl5Vz0XZwNrL57Xqui0ONfGejveAbrPiqoQL+rS+tUUagEAm9VeByu9/YIjCXoE96ofosYRtB7vMG5lPmQrH5JYZ4msjtW/zzE+ymEoi+ZF4sywl+Cw4Qpez2R/GvkTzvSTRBv3gh3cPTBtc6+wKoX1v4YKBXImyJykPWvMC2LoPF7P/rt2Ql/uLCOY/yRC1oCuRV/+MUa3Mcj/KWBwKMbosVlYv4qVPOHIqxTLpDijJN4FPS6U2C4swPG84IgiaNfHoLpfFImHohY3inRsJQWYPHf06OG0RNEWaWehZfvj8br3lREYQLAwGA9AeSEdbSTiieo5NuCldIozKMjTndJ//yFlA9rkN4meZZOwTJ+wFq3R2jH1dP/hkx1buhEJh+hX7pCr2P2bYtPqE6LD1keUJV9HVE+5/F6uph30/4W0PLGMfe/dyj61HAt7AlESB7q2CzH4Ba1KgS3EBh5UQ6vKMIlbYgx72Uyw++93Z1Ob6fT7fT8/jY+j+JxCHznSePuzUAyCww9F/YlaMj6nP6O33+FszD1Ca/6r5cXy/+eSzG9/59J7d9mQfNXPf6WvBrXStcLrGLccHIXPhTfZVqgycqFb2PP1UvhZf7gqRCgur/WGLTyg2VVb4K6AfBVBu7Bk78qRhVuvG779ukh+jTUau5NHo5LMlaupRMGgbvlGt2ZrnZU9/q73d2+K7txXHUJkq+x8HUVo49b4sUNCEKV3XXYp2qHrlX/GbDArd40r3lgV6hqHKEuZlE1NLtWrQrmfr8QV82gm/SqG8eXQzzgqL3bfudlt7P1c3Ed9l9t78Vbu1G40+9uj0Yvd0bbcX+0uzuKt173drdexfF4N3odj8evo8vtbjfc3d0aR1uvXkfxzuXrV9v9XhyNNZVVRtnESPWwWrKkH7i6WaH2oxCgY5HEAk4JHXo4RcJyqxPf022zDl10A8Z1LepHVAN6KwP4QDf5df+J17yK7ID8xlowduvppfCta3GPFDEYCtP/A7SghDi7WQAA
runcmd:
- kafka-node units
