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
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA508a3PbRpLf8SvGWMQgZYEgKVuWFMOJYtO3utiWT5KzdSUpLJAAJaxIgAFAPUJxf/v1Y2YwACk7l1TFIoF5dPf0u3tYlGFeDmc3k6LVFkvrNpsuZvGwiPMknArb6dniLfz59OuH0+Gnw5NfBye2eHwUZb6IreIhHVsry3gX+HE59m/CyU3opVkU+5Msn4VlmaRX1l1Y0DbDJC3jPF/MyziiLafZGLbiHS3+EzitdUDauHEel4s8ta7yeC68P4p7eMND7CaUz5+Lc3jWyuMwGl7H94xMr78rem1bBKLbE5cAvXpNoGSR8A5T4ZX3PeH9G2b0beF9hr87Nk9HzIUXCVe4MHeSpNFw9DBcLBITlSgpbgqL/gVERtObBJYdCz+Kb/10MZ3C+uLr16P3ge0sfzv++PXTYIhfgWJpvIINMwEjk3FMCJ8L5yeAti8u8Vt8n5RWMhGtltO6GwvvTrx58wZAo82AQm8BufaPoryOU2sSJkC4Ir6NcwWUuA5vY3ibFGKUZzdx7hYESUe8j8twfI0TxTibP4gwjYDWoywrD4TTmhaABeCdZuLz4afB9ung5Ojwo+BtgSj3YX5VtG0giBWPrzMNkEGjNJzFDRohIkj+aZLC4jHMWr4f/Hb0buAXkX9/G61siYk8dFgd+ImmiiSV9LydxVtp70cRZbgcnThTj3aUkNh04nr9f9BUIPWl3MAA2jZ2i+BA5FfRA1yMhQkV3FwkkTcuczjUkWYRJDwceK/bfwlfrwFF/LrTr9jnogss9CjGixK/+sKbiJ36BkWTWN9EfQPKDP204MFAzp+slei/rdiwLuu8XXXO8oglSixvmXBhznnX2w+9yeUWisD4Oh7fDOm0h3iW4WjaPOaCwUYh0UKhN5ozRwnvSPRf7W/3u/12DVNmJHW8z2iVoCbUhCwSt7crBcZ2cJQ8cUPAfN8zD53lw+GdCrFIFfzE/LPwQYyassIU64iTeB4muUA4WW6SsmNrjpFKpQhn82ntHIt4XGY5rAdfb+QfSz4kTQHf4XSE513FZfHnmtbjeTCypVbyAfF224oikUwCOqtREfR2fwUhXqRl8KrXF0UZlosiQOViLLU+o7hJ5ri0BM4Tuy/b7Sdm4wnRODyil939XbHX2++DoijiP0RXVKv4AkCAZcx1QUO1mWk3w2A7NNSWOPSewoBJnRRDycczHC5tCn2eZ2BqwEqgZTj++vmssgmolGb4DhgdOUOPaK9zjVLLl5rbJ8kUpOahKOMZbQaMqRbUOxlyhrs+EyCIm17WeBG1Ly4ueHERloKngN4uBI6JI2Q+VMvMbyvkrBtGfUj4Mvo3EbCnN9dbWufCQ34CwQMLZ6JLZkWKAu81zlLQYGlBoBQiS8kq5LAnSWVHfMrIiMQzgGF8DeY9Fy+SCjvlHqysk6+fAz9fpIZHYJ2eHZ4NTgMH3vmA5LywEJshwJ9Mh3impvaIp+FDsNNlT4OJMi5Bt8JSHvNfge6L4PUBxJkV38djsf9W0AawdxrnHZIzPCWa4qViXxmWmfDyiXAYKCueFrHFg/aRumUezoWLNlf0XHE2OPlkEZwC1h0S8MTHsArtNgrHN142mdS0LJKjwmMagx516LvFT0Ey6IN4I17udcVPPFhsgcU/4M8o38zruMEQNiASldkCFE9tY9NWEVWzdMz0rGhXlNlcVOfh4biniaaIYc6vCI4LrK3VoKkmFapF9dnUifBdSXi3Ylw1HTUNDUFbcHo2+HJKJO+IpqeJ/3Ti9BbPGXTCPE4j8DrRPYTZNsug2l89lVwgd++hLsnmZZKl5HHyRDi+Eajzm6Y/4PAs1kByN0ILRHV4l+URrEDwSs+RAFgiaLiKJCM8VA9w0I9ixetpOaj8XBefubQoEsaH4TxWQdzcfHn85ezo+PPhxyGB4a0YEOMYaqcQlnHAGkaAdw5UR+kPqt3Yu3rGfhq+a3hPyDVI8LfqNRIM5hx9HgJTfYbY4CFGFdiV9Oi/fd5DfyhW6wHDXdnmihLjasHKMSMIQXTY0wKGN9eAVQvAwi383yv+OBC+77YlcxiH3DOZIA7UG8OTpRfgBNOetgEO7AXuNbKT05PKWQ8zJXGaFOVGtn+KuYnSRGdFfWbFhreKDw+c1pvmuLbpicT38wwY7Z/HnwagilGHvx/8cnT4efjh5Pjz2eDzezSrFJGF4zIBvf7x3fDw48fgHaJH8PJuJiWdLSDD8z4694C1RApF7WfbYmUJrxQn0utzsLpIJbSuMNnpC3tLXHL4VeYPNZVP8UCMevF08O748/tT8QKmghJk1QuM/fNBH0MDoFQ15o2e2TY9Jla4O4oaYNpS8JxoP1poB6SiTGZxBo5475UYhcU1uuo2KcSdN1KPl+O57yx7/oHvr1BmMSysedIkiGAyy3A6lR5I+TCPiSTi+drIKAZ/QY6L4vE0zGPhfVDRtjl4BoaYKSicAToqELeaJhukjl3Uu6S8FsUiysAmS0DAvZ6J190uaXVrHBaxACS8FXAbWYe20DZC/PgjRt4cdDbsMb0Do9Em0zEknU+PUP3Bw+vsbshf8Gz6qGfgdZll0zYpXPykTw1fjbPZPANgIPwhd4rdN5RaXF96H3FeqCchSM/1ooyyuxQe3YXl+FrOaTOBYc2ttgDumSrtzg/jIsT8hH6hnLVnojoDluAhEaamfexFEV4BsxuWDgnziCA9SnzPPe/fRZZePkqUHglXimc6nc6jsySZ9n3hP65YZEg8dl9K3fhMaH3tskGQh1C4pmoiZtxDxYPm2emRabalbd6rVFVNRkHTS9R6tiY/UEMf4rf9AqtxGHKLU3g6B6qxLIYyRbCNkRAyX5NauKF5YLTn3TW5uCyZJMZkFdB7Ew3HifxIKbthcTPkQKyQ/g/QWsnuq67cmkd44TzxbmEkKHNweMkxKdCb85DAcS6cX46Pz07PTg6/NAWZtLW5D+ulJCos+B/UktS+wDBOy4CpvVKGxxukwvW9t2JwcnJ84kc/isLvbF20EjAPLQyeL4FbO1v+Rc+fYxKgQAXtpTqNovQ7bGdLzQkfte5c/nJy/OvgZHj0/oBDE61LKV4CyY3iHGLx+TQZhyoeCu/A7/3gXpSYuPK/AKslaOjAKuLL6fTFC0vOKGCbAj6VLefVNqK9LextGywn+Azgheu3xWIEFG05u9tit10bOBEt56V49h/hfwSVHOcHgpD22wJcVNTQsBl62gJHqmXfCLV/W0zDqytwJWDYygILxULbkpPbYp5jWCe/AlmyCfyD+s4Wc4WYzHRBeDclGGxaQi6slpBfn1wC1TJR06uoCRyNaQ8Qg2T8LT7kAd9hPbKYK1rBYLWyfAhcF87jj0WSx6CDx8Bf0ikoSf1TGAufe9olwDleiarAWYLHBTbx7PAInC6PZwtSIV4iHBgo0xkrwbbOpXfgOeP7L4dn/4QAHP/Y4r8PfzsckudgO/qzTVC7OFmCT/4q7jJkF6KhWCD+TgpPehcSmVUDO9bMjXUqK/eekQAzl4IDIz3Njq0D8j8WWb6YfeM0ZnEZRmEZejzyO8cSxcU4T0Zgk/XBAz80ojqBIuVazucPIgiEzaxug4efZncgJE4LXmCuA1x6NeZDNp1mdzgKDhCHecawt+B/dMFYLyVz2qh7c5gBsEnfSeIPzmIoGBFbrECDPEqNgWG6RDBKIqZVXMyzNMI5SBQ2AJjwN+jOXEepw/l0ARJRBP6iyH167k+Tkc+D/fE08eQIPF8+3DtxO+vMwvvhLER7QRmb7su9V693jTqB4oU4pfwaxu93omLsZ/KzUK6BVN2SuaugUO2OwKL7r855pheAUK1Ev+vd8acvx6eD4dGnw/8CnkVFSX6hCqEtNQHdBVzuQGLpSRjsajc5FAJbHiozL3Ig0bAhrGr3Xw5/HUBUhcqugaE3MYD8cPRRylW17HDB/krlnc44elIrLOaYOva8ObLjLCkKVGUecHgSl/yQ/CAT55WFz4fJDDwbVl7VZpxUYS+EPuaxJubPFd9QeMOOqxTKtJiDS40Iuctl5xSjpc4AR61Wrgr1aoJDMW2HFYeU5c3yr7J1cqd5gboECUfH/7vTcyiBBSvpPAfz8izMYYIRvHZwgFShmAZb6qjUMxLC2kuKp2awy6utD0P4OAmjxzBj3OVJGQOVZ4tSp8Nlngyg9xJ9MCQdoF0oqOzVk2k/m4m0ph+sPFkiTyVeoGf5iyfpSulMnDxH5lAIcBBco7V8IylNviDal35XGgsNCyDY9AwJ58ZDFooZ4ut8+Prxo6zKbdTxNJW3Gc7zDLzf4mmVr7gfJ6lt63MNPpgnEcXY8JdC7NaceO/f4W3YNipGPs70HRhFEbJ/G+ak9sh2+Gg3bOCEicpwyqwTP1c0lckASWmGiL3wm4REEVa3K2EGwnLuwoPnAb9FYlWeaBXCm1ESIcdYaGJHXnGdzMhaGvVIecr13LgEFqOOSR7Hw2Iejg07K49qcHqKSpNTy8lkOJqG6Y06ZogoYNKN1iC8jY59RTgvsXqhGGp+g0oJYJ0kVwsMc0PNSs2ZkvslD/KfSFxBwIRl4879BHgBC27s/VA2Wy4fLiIYxTM6SdaujqVKGRm2QoII2uQP0KJwjrFVPXqYCBU/jxc5mKz+pAD+uCoIEgTAAzso7tVTwGYTFmtg1zIEGjuYbWytd9aobJr17UkIHSuwZxsBG8/mT9NWUu1hMRvqVZPJZAHBXqF2/w5BmE+MFYhLHtDpAlg9cLdASMpgKc8DnIXtcBb+maXgzS/uO1gBQp5bpCCkyRT1Z9BdaRy1LQI2xGJEs0iK/wRc31GC0Db0PtcKFXNsql02V0BT064kBAIKma4AzQT0DGEN4PlCOFxZ7ogPIGmYBzSr0GaJHM5kkS4wTlTgVOJHpcjrbArRXgYQghCAjumIw1LW5tdLkebWtsXdFoSRrgITK2zqvVAjVAVqw1w4Stbh9dYK1fihUTFOgTxAjkRVmVbWQVUpmQJsnDVURcxHga0MU4PM4O7WKrIdLGDZDi1rcw5MhermSgYcmPP5M86zInB/Pxfdyy3HFfidsi2BK7rL3i74J2ExThL1DIPz15ed9nIPYjzVCnKL3SB7wrvDWmoV4Nu+o7fAEN939OqPLadaFhfz59QIURGYIyTdeMPG/y6Zx/AZFCR9nYU3sVlp5KcL4KowmoECTa6ugEFInkp2qYHRvBkmWwKZ5ycpIc0vXZBG8fKpKikcQ7OqaIVRNCyz4QSgHn1jHr2pqo5rBqg64jCVLC7L72qArnl2xNeUl6Pi+ooSFGCuGAaZFAUHjQpB9KyTAVU4OwpuffW8OYSzIbe8ZaDBd52+eBbwU9ec/tZcII3vVIIGs7Vr70g2ZreNx8ZXIxyKwniWpeBpT7MwqtRaTtyc1FoH8HTJl6E4DZ2Z94dnh8P3RyeDd2fHJ0cDLh00C7++DFjYUQTfHCP+HxYHP1w1RsjC9/G/PmPvFNEQOGsIvibGn/XFpF9C0BYYJZRNSGXxiGd1jKziYhbCcXdfv7aU5yxrRSZmp4N3J4MzRkgWwIT9O20edGxdfsJ2KD4IFQ5Sb40n3gj26IDQPijLNJ76eZhG2cwne0CnpjYmXCgDpZ6s1+9U9gB3ZN8esyWuq119+Grmb+L7UhJgaUZ4P/hbK59KlDgC4EXP314nEgUWmsXaHCDL7zgTlShaca9QMEsVXhG3Nlohi3xoI2saX81inTpR1Eu6mPgX3EQzoWDdhUlZ+YxGeOnItOXp4ASt1aksESFdK1le97B9EIbsNs4fPNI3WOUGvvRIl9ETDgCllpFteM3ewVq/x+nx15N3A7MFooqzECJg+QoqBSKXb1U1FknY0lu27eoU+aGHvv6q7j9XxQdzE118rAt+ZXab5JC5/7W2CzMokVGoeRJNTfIUIHWX38gWSMejFiHKRzXZXTaO2edB/oqkmWpNMokiDOawTc1CgMOiw/F0AYTJER1NbO5GXSO2lOD1Fyru3kyo1dpmBqFkYj9wXSMpjN/IcOEnJiOVMMVul8MvuQ4zDHuRvE4VfDPllUah9gEIX9GbiTHKNVqChqiLAELsn50kKi9hO3LJWpwDMOx0ZUnNSGJLqcWV+FBVSfT7I4mNTKSIOMt1iBHZOqoriRnoGH2MslPCnCglH/uSyJdDhw9ODHOEtrP8MhicnP7wg9haoZQ+CxrPSPDNbWk1dWpcnMHtCmHWdHSPYEVD7UpW23/T8i57vr/tC2ZpWVLWXI2apGGamK9Ba89DwBv0diS2ZUGL4KPNdPo5cAhHYabxA1flPbDg63moHjBHF8WYFDuDL3EKDMAuGRonGSaoeOnz8fDj4PA9LqRqMi2v90hZUXeNEwzkkVEx7ghsrOFsX25djBxdf7oY2ZYhGSbFdflD5dLNoryUH3no9G2oq0+2fyI/QhCltvefkYut0Xg8KnLz9ZxKnB+PT8884BXV7Mb7SG/GVHbqwOtbf/PMW9rxR7ePm64r3I0W2S/CvSgrFC5+vTh94XLj7za8SquK34JzUIa/oSlLHQaKo55gJgooFSYhagkViG2kakW8GrWElgPZzmGoHDO4BtJZ+E/wtKgOfzs+A8alE2BHQa4jkJLOEqcfeKYIrzriHfIeePgFh/hgH7bF+8+nAs0+0AQ7cbGBpWOC17Ro3Lrjgm3Hw4WgLsLIO3BPKZmNVREONSSmHZdUTo07msoW9KzS0bX+IDfk9vhsQjCzoXFlOd/URZSlohTyrUBKU9uIoWyD/4jqRPAlcKwkrTzLtrhU2l0hJBMBuDM2Q6hMBBAOhLojjhAojKWmWVEerBXk4ynoKY/roQXBrLpOdV6B+ky542mbaH+XLabYEIbNI9QFqhgqS9UUSciOcBhMHXnW9jOOC8kROFvqOMyKK7EZ2rhz4RDVArF1/gw0z4W4xCK3EmQpLzjENuXGrrXTkvBm6fShfv7bYvQgkqhjbzg2Of8va7WaTKiDU/oH39UabBXFqJUFG8ypSD3L8ljyO1CRmRZC3vpxwnFguzTKSQRwcDIIjMIMTgkwqWAkqoN4joHwKafrlVPPFtgwycahTDBtZdG/Ch0V9piqGw+GBqE53jo7/nL0bkgHAxzcvJPC4yq1DK6bs/yfr8cnXz953VW7rXSX2seApm77zBp2VRV1OcbakK33hwpBvbbX9bsb/sN+QWvz8hDGFSXGWBQg1WtYz58/UWeOFrO5h6UAz5MQVKXnCE44opQN91Xzuo8yws0Gwv0wODz7ejIYPjJdHytgjiL7gDtHDPOB3X3mYXPNRXVcMUAsfR6Nwxq2pz961KAmp2IOfTrlpgWv7hLKyIh9BDW5aSsDuU6H9+uocR0u+CqR7qE8c7SOy26RUmw1QOZaQcE+TVI+MKBKWeinUTwJF9Oy5mJwg4xen/pi6j2TbM9RfeGVp2kM7hjIGDXP1XY3A2KIPpPJgyzzopu930XXVladIHrR8m1q0icq8KAmW0xLXb+RM9qyl0Kvu6mwXHmbS+0wSm+YHE+TlyUgQGPT/9VhPkAxk06PRosrvupdrXORsmr11xrvMVkJxFaWjJ3l6bt/Dj4dsplXSm3dElO9u7aobOKQelYu5zFnCkeuimWzikl7usAkiAkX8848Ayv1EKDTHAK1kI3VkkgL7a3dY9NlDVa7SmxxJ16D0wt2CUHq5yD48zwD9p4VZr8O8dF3a83fyowA69FWmCKSbr/Ez/MUWO26e0rjVUlz3aNUS2unUkMBwpRyWZdRgj1rQTond4iQKSoQ9Rzbt8kwKBK8CKToiZaz5LX+8Y8tBz3eFbC2lD9+IQN9SSC1Qs1UVixFEFSDdCeCholrokaqggsN2mbVD6aWdeB2ePP9N4OABjWZ3rqJwXTYZaJMqZt6DdvMn5IuAKoY+wJnZoGfzUvz2kzVkODg+yrwl7ct8CHln7Eol6QJZearp+Oo+qLvkbIegs2RlrOkNHtFKiRwwUlcgt8pLyDZOsddLUmfkIvGyHX4xXdUbvp/bb1jozNC1FtuOg+zKSZvGzc71gcpajQ7aLBIv2FJRavm7piLFR32VsyFgvqybAqMLga+vDTBKr2ZCVWVBDxwfNkRg3QKQRp7zuysc6csJs/wGTB1tBijWUNfO2J7JNNUYDewMQ2pjXyC3bGqS2a9pCJvG3St+0kxvMqzu0mxfh9rPZ2Lo+nLDF2AsXDnoG+nwIXg97jrC0jVUq2hk08skQU3B+vvzC+ctULncBaHBfYAUGW3SsCKt4HY07eWqaMDE3IMJV66UolGup7VeP/r0cePGzVoY8/5ODYKU21gs71Xxk1pRJoszRSvKlbTiuTP2Jjli3633f6kc4nykCSLyEncHTURHiZppFa1uQu7X10Pxksr8jrwWIBrJ7PPFXENjTBNQDqD/T19M8TsqalaUHjULgLzTdQDXpA88Do5m9pP3jH7Wx08jSqBqUhrdzi4DaShQzd21XCfnmgsbOZGsLJTg1b6Q9SD40nLYDTx6eu6NQb+/9uAiTB/kIBBMeGoo4Oui4GOccMTDl/QQZCV4K5Dhm0N6g3NVauG5G1I+q+LoY+ygFd9VSdxda0Qm6E8UnMy8YycV3vBvcibGvee6P+t1Hplvxp71dNuRu9fCEvpti2jG7HBM5vpZjawEf3Yv68ur9QN8DTRJY8C8VvMKaLQ3g4V+Sw5MKhfBNBbValo0wFn+4jz+G43r05Nopb2J2UDit7OoVHG1MoBo61kRZFah6vbODrFbTpZ9YmyoNDD8i/fZtH6hBejR3p7Y0UqLrJONsuNSNh1xw5bT/VyjWtwkpj0UdGKn4PXUIzDecxAqOYLvNnXOv/94HKrfdA6D70/4UPrQLR/anW22r590bMPxNKmJBZ8si/69raw+Voefn1pr3y3noxvK/pJRHbsjVu7eI/Dt5/b6/N54vLCXswvbOz72xYXdhHHBX47d5Z9vAS0LVaX9ByRwxdLurBXrPAhQsCD8dMlBSIGCNwyovE/Pz8Yp2U+Pbi89P0rvGFyfnFhX/oXF8/9K1dT22BthlBloNYvkWSgTN59/HoKBlcg4Ir7D7DeIQdpZbvsH3jX4CqU1w/wEG3dNdhG3fZRHeH3e01JstWXKbaV4f3sfRW9ymuirF7B43R/v8AuBtewo3RV+98ZOEDhlBTOCHtXjcQnjOl3Va1IMeVa67sOKK0aB+obPYX/u+I6Vq90fV1cqLuf/lxVUujmmPA3NNxQ8W9z90w9T6EdSYwclKP3EGMevGppXHfo5Oy6gTSB0kfUzCvQmOsMECdTQVinzPE6UTFkg+XjtaWm6/0o+FpXTj92whqc62ONZEet1GtqH26Tr+dr/kpCxaTIsnYhRBGzb9fPccNlLHVbC+RbbndBLWh5fIW1yjyOtsVogT2mcWFCgYdeSxavpYhrmcN2dUhr94xuUkwXK5jrtaXNN7uaSbn6NGtVqS3H74j3mQKc7GKWC9lQhdf4pPfFuHf86pddiG1U78Imr7LHDvx+V3sQqnUF6bdx/A8Cm/Y2hUfqRy0a7Gj29UURYFBYis/kdzEEL+ZN6woCKNglxJnF7UvUVHgb06O5+HBlt43Ge7wRqxZIUstFrdLrdrbwz+s+/92Hv23Ke7cS+gkcOUFlG+VX31b1CYk+3QKFN9n0NsbKAahRORSVKTB2egV6H0+EmFxVv4ACxs3Vuuw0Sl6LQv1yAbV2Ge4Qpz/qrlPt2gQmoakdUd/ZWBSrlb4fL1W7cpd5l/UfY5JZXeluBMI9ibVz2+rtvG67RgKWR70I3I74AioYAvAHzKKh3ZnFsyx/6LjVTdZKXTAbIZkWczRFvMyBJy+8rGTSVEJcc+IIlkJwLlAzTOM5sc3mqywSm3coe6uVgCf/BA56R5k49fILLdL5DJTdeN2lLbmsj/y19SVExke22lqkEmRQP6z54Ni/zreKGHCP4OE5OXsMq2x5lUPanOqFL+7gHgtOotUFUreNy8RpJrLUQ7sEoodgMbLqqrTeUPKZysAb5OMfQgg2XJTDHfDHMuoXytnchuMp2szaVdwt/UBl9tX3Le8qzxZz84Esg+knkxiOO4+rB+AheFGCXjaAr2bJS2/VMmYJo34h04AFRDOmv6B48mqDesXE2EdNUVmbtiKSs/xycvz+6zvwp/g3NzyH36yMyVwOakvy9eVJyBVA86jTkCaRX9jysicmu5wtLBp7Xqs6kcc/MyBxPId1HxVUYMsU5SnVXQkgXhfwOPbuHRAYK9BfvFH9ViqMoPfiheitSCXLS/xV8/0iTWTXp/61gfcziCNfMu8XZYQ/U4aZPHZ9IvnXSOx1ZC5bvHkj3MHxB9c6/wqrXlqHE6BUIO9AyEHWv8K0LILGj83ot+en/OHSOonxNxNoCZQO/NURa3Afj/HmeuDRxcZilJg/SdT83QHrjMt6OOM0Hge97gwY/PyI8bwkSOLol4dgtpiWiQcinXdKNGSlBVj8fXrUMHqCKOvUs/Ay9/Fk05uKKEwAGBhsJoCcsIl2UtEFlT6xYKU0CvPomHNb0vV+IeXDGqS3SZ6lM7DEH7BC6xHacfX075Cpzg2dyOQj1Ctr9DphB7f4hOq7+JDlAdWGNxHlSx5vpot58+ovAS0vynJfd4dCRw3X0p5C8OOhTs9yjExRi0NkShoth1cUnpL2xYB1lMzxe29/r9Pb63Q7Pb+/i89l3dOTzoQ3B8ksMG5c2iPQyPU5/T2//wpnYR4TXvVfry5Xf59LMQn9/5Pav8yC5q9E/CV5NW5DbhZYxbjh9C58KL7LtECTtXvKxp7rd5nL/MFTznR1MasxaO3XsqqK+jkmJJ/6FSsuhX3vkDZN1Mcig/nAvcnDSUlWy7V02B+4O67Rc+hqD/mgv9/d77sW9b4Hrrrrx/c0+D6G0agsEeQSuVCFYVWkFKq65Vr1H6MK3OoN314KXEYumriW8eN7gft6vBN2d3djbyfu73jx672xt9ePet5kshuHvcko6uMUimpxDWwAsz6cnh3+Im0x7CVFpthOsxBDRviLqgyA+hf1l/S63e4B/gPANC5VYOOlasKgnmFRtQ+7Vq1o5H6/blXNoGvpqrPFl0M84POD237nZbez83NxHfZf7R7EO/tRuNfv7o7HL/fGu3F/vL8/jnde9/Z3XsXxZD96HU8mr6PRbrcb7u/vTKKdV6+jeG/0+tVuvxcjaRoJaxMj1SZqyQp44Orafu2nD0Dz43kLYJmTAcB/hFW9wL0uy3lx4PtXSXm9GIEanvmoiqcLbNFIx/54Tl0lSerhD3kh7p+O4JB2e+Nu//WrePSy24sm3bgXgss1AoRe9nqjUf/lqBfuvepOAHRdQQSgzbWQpjP0QB5cC+Ms4HEi+04nvqfLZh265wby7VrUbagG9NYGMLtv8+v+E695Fdnf+I21YOzO00vhW9fiBigSP9Q5/wffPNLlf1kAAA==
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
runcmd:
- bash /etc/kafka-node/support.sh
- kafka-node units
