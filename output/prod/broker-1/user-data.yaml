#cloud-config
# kafka-cloud-init: broker 1 of prod, kafka-1.example.internal, launch e8a0f03b
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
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
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA6U8a1vbRtbf9SsmWjeyCbJsc6dRthScLW8I8ABpd1+gfoQlgxZbciWZS8H7299zmRmNZCft9v2QYGluZ86c+zmjvAiyYjC5H+XNlnixHtLxbBIN8iiLg7GwG11bfIA/nz99PB983jv71D+zxeurKLJZZOXPydCaW0ab70XF0LsPRveBm6Rh5I3SbBIURZzcWo9BTssM4qSIsmw2LaKQlhynQ1iKV7T4j99oLgLSwoWzqJhliXWbRVPh/pY/QQt3setQvn0rLuFdM4uCcHAXPfFmur1N0W3ZwhedrrgG6FUzgZKGwt1LhFs8dYX7bxjRs4V7DH/XbB6OOxduKBzhwNhRnISDm+fBbBabWwnj/D636H/YyM34PoZph8ILowcvmY3HML/48uXwwLcbLz+fHH353B/gI2AsieawYCqgZzyMaMOXovF3gLYnrvEpeooLKx6JZrPRfBwK91G8f/8eQKPFAEMfYHOt70VxFyXWKIgBcXn0EGUKKHEXPETQGufiJkvvo8zJCZK2OIiKYHiHA8UwnT6LIAkB1zdpWuyKRnOcwy5g30kqjvc+91fP+2eHe0eClwWkPAXZbd6yASFWNLxLNUAGjpJgEtVwhBtB9I/jBCaPYNTLQf/nw/2+l4fe00M4t+VO5KHD7EBPNFTEicTnwyRaSbrfizDF6ejEGXu0ooTEphPX8/+NhgKqr+UCBtC2sVoIByIfRRf2YkxMW8HFRRy6wyKDQ73RJIKIhwPvdnrr8HgHW8THtV5JPlcdIKFXMZwV+OgJdyTWqgvkdWR9c+tLtszQj3PuDOj8uzUXvQ8lGVZ5nZcrz1kesdwS81sqHBhz2XF3And0vYIsMLyLhvcDOu0BnmVwM64fc85gI5NoptALTZmihHsoehs7q71Or1XZKROSOt43NItfYWraLCK3uykZxm5gL3niBoN5nmseOvNHg1fKxSxR8BPxT4JncVPnFcZYW5xF0yDOBMLJfBMXbVtTjBQqeTCZjivnmEfDIs1gPni8l38s+ZIkBTzD6QjXvY2K/PcFqcfjoGdTzeTBxlstKwxFPPLprG5yv7v5CZh4lhT+Rrcn8iIoZrmPwsWYanFEfh9PcWoJnCs211utr4zGE6J+eETrnZ1Nsd3d6YGgyKPfREeUs3gCQIBpzHlBQrWYaJfDYDeoqy330P3aDhjVcT6QdDzB7lKn0O9pCqoGtARqhpMvxxelTkChNME2IHSkDN2jtUg1Sixfa2ofxWPgmue8iCa0GBCmmlCvZPAZrvpGACMua6zQIkpfnFzw5CIoBA8BuZ0L7BOFSHwolpne5khZ97z1Ae2Xt38fAnm6U72kdSlcpCdgPNBw5nZJrUhW4LWGaQISLMkJlFykCWmFDNYkrmyLzykpkWgCMAzvQL1n4l1c7k6ZB3Pr7Mux72WzxLAIrPOLvYv+ud+ANg82Oc0t3M0A4I/HAzxTU3pE4+DZX+uwpcFIGRYgW2Eql+kvR/NF8PwA4sSKnqKh2PkgaAFYO4myNvEZnhINcROxoxTLRLjZSDQYKCsa55HFnXYQu0UWTIWDOld0HXHRP/tsEZwC5h0Q8ETHMAutdhMM7910NKpIWURHuY9xBHK0Qc8WvwXOoB/ivVjf7oi/c2exAhp/l38jfzOt4wIDWIBQVKQzEDyVhU1dRVhNkyHjs8RdXqRTUZ6Hi/2+jjSFDHN8iXCcYGGuGk41qlAsqt+mTIRnxeGdknDVcJQ01AV1wflF//ScUN4WdUsT/2tHyQOeM8iEaZSEYHWieQijbeZBtb56K6lArt5FWZJOizhNyOLkgXB8NyDO7+v2QINHsQSSq9G2gFUHj2kWwgwEr7QcCYAXBA1nkWiEl+oFdvpezHk+zQelnevgO4cmRcR40J37Kojri7+cnF4cnhzvHQ0IDHfOgBjHUDmFoIh8ljACrHPAOnK/X67G1tUbttOwrWY9IdUgwj+oZkQYjDk8HgBRHYNv8ByhCOxIfPQ+vO2iPRSp+YDgbm1zRrnjcsLSMCMIgXXY0gKCN+eAWXPYhZN7v5b0sSs8z2lJ4jAOuWsSQeSrFsOSpQYwgmlN2wAH1gLzGsmp0ZXCWXczOXEc58VSsv8acROmCc8K+0yKNWsVX+42mu/r/VqmJRI9TVMgtJ9OPvdBFKMMP+j/eLh3PPh4dnJ80T8+QLVKHlkwLGKQ60f7g72jI38ft0fw8momJhsrgIa3PTTuYddyU8hqP9gWC0toUpRIzZegdRFLqF1hcKMn7BVxze5XkT1XRD75AxHKxfP+/snxwbl4B0NBCLLoBcL+YbeHrgFgquzzXo9smRYTC9w1hQ1QbQlYTrQeTbQGXFHEkygFQ7y7IW6C/A5NdZsE4tp7KceL4dRrvHS9Xc+bI8+iW1ixpIkRQWUWwXgsLZDieRoRSsTbhZ5hBPaC7BdGw3GQRcL9qLxts/MEFDFjUDT6aKiA32qqbOA6NlEf4+JO5LMwBZ0sAQHzeiK2Oh2S6tYwyCMBm3DnQG2kHVpC6wjx/ffoebPTWdPH1AZKo0WqY0Ayn16h+IOXd+njgB/wbHooZ6C5SNNxiwQu/tKnhk3DdDJNARhwf8icYvMNuRbnl9ZHlOXqTQDcczcrwvQxgVePQTG8k2NajGCYc6UlgHrGSrrzyygPMD6hG5Sx9kaUZ8AcPCDEVKSPPcuDWyB2Q9MhYl4RpFe530vX/XeeJtevckuvtFfyZ9rt9mvjhXja84T3OmeWIfbYXJey8Y3Q8tphhSAPIXdM0UTEuI2CB9Vzo0uq2Za6ebsUVRUeBUkvt9a1NfoBG/oQv20XWLXDkEucw9spYI15MZAhglX0hJD46tjCBc0DozUf78jEZc4kNiatgNabqBlOZEdK3g3y+wE7Yrm0fwDXinc3OnJp7uEG09h9gJ4gzMHgJcMkR2vORQRHmWj8eHJycX5xtndaZ2SS1uY6LJfiMLfgH4glKX2BYBpNA6bWXCket58Ix3M/iP7Z2cmZF34vcq+9ctWMQT000Xm+Bmptr3hXXW+KQYAcBbSb6DCKku+wnC0lJ/zUsvPlx7OTT/2zweHBLrsmWpaSvwScG0YZ+OLTcTwMlD8UPILd+9G5KjBw5Z0CqcWo6EArYuN4/O6dJUfksEwOv4pmY2MVt70q7FUbNCfYDGCF69Z8dgMYbTY2V8Vmq9JxJJqNdfHmP8I7ApEcZbuCNu21BJioKKFhMbS0BfZU074Xav2WGAe3t2BKQLe5BRqKmbYpB7fENEO3Tj4CWtIR/IfyzhZTtTEZ6QL3bkww2DSFnFhNIR+/OgWKZcKmW2ITKBrDHsAG8fBbdMgd/oD0SGPOaQaD1Iri2XccOI/fZnEWgQweAn1Jo6Ag8U9uLPzuapMAx7gFioLGC1hcoBMv9g7B6HJ5tCAR4saiAR1lOGMuWNc51AaWM7af7l38BA44/rHF/+z9vDcgy8Fu6N82Qe3gYAk+2au4yoBNiJpgAf87zl1pXcjNzGu7Y8lcm6fUcge8CVBzCRgw0tJs21Io/J7CdqKpnEWqeOEQMu/SvNht/O8JcEz/FJhm/+iwf3wxOD05uwBOIEbLs4cMZPMaYhWOWLx/u+YIE216fh0AiJI8mlQDXRR5y4dZPC38xXmlGQ+eMwhGXIBMPxqDpl/TXI5Ph0kUT+XT3sdPewNjCydgTe9fcCxxFSPRHE1RG7cbOC8eE4NjiyWzYyiZpMz/pukn2hwFGxgiRjMAFojfZmk2m9hGsCWJHgfD8QxONzO2T6KHBZDPYlFjrYwengrnGBFA3XbF1aer8J1jWmvNJjWJ977YYDPOpGXfWXoqjqhzoG5y87sImPrKsg1iaC6dpcT3UmJp2RjA8aSs9yR3q509fRTO5bVD2hWzKQZRG9QxHc9A3OS+N8szj9574/jG487ecBy7sgcyD3POo3iYtCfB02ASoDKmcFhnfXtja9NIwihGixIKXmJw5FGUUuONOn9ld0m9KCVH6XGr1RFY9K0UQid6AvCDCzRq908+n56c9weHn/f+AQIBtRCdlopPWGrAVFLjrtylK2Gwy9Vk12yiCJfDWrIj4bAmCdXqP+596oPLipqktkN3ZAD58fBICq1y2sGMjcHS9J+wa6pmmE0xLu+6UzREJnGeo55wXYAjKvglGZnmnucWvh/EEzAbcymK1GIcsWITj35mkUbmD7amG/Id2SuQEi/Jp8jTsCHn5aV9jq5ou4+95nNH+dGmycQE2WZWlYJyuXBVoVC50jRH+YSIo+P/tdFtUHQQZtJBJKblSZDBACMy0MYOUj9hjPFFu/yuEW3XJmg0NiMJPNtiN4SPI1y6DxPGYxYXEWB5Mit0rkEGIQF6N9YHQ9yBAv0Dxz3MSOUPZpSy7mQoN4HQU7IXKDF+cCVeKVaMg6dIHGoDHGGo4Fq2SEyToY3Ku9cxpDHBAhusm92059pLZooJ7rfx8cvRkUx5LlWgNJSXGUyzFFyL/Ov6VFE/DlLLVscadDCNQ9Ji8JeV2JRo79/BQ9Ay0nEejvQa0IvCD95DkJHYIzPJC4MisIESRip8LEN6/F7hVEZaJKYZInZx7mNiRZjdLpkZEMuBIRfe+9yKyCrN/DI+YrqgtDnehUZ2CDoknpApYiR75SlXEw8SWHTpRlkUDfJpMDSMGHlU/fNzFJoct49Hg5txkNyrYwZ3DQbdawnCy+jAggimBaaGFEFN71EoAayj+HaGMYRAk1J9pKR+SYP8JxS34I1iTr79NAJawGwmm5aUKpDTB7MQevGIdpy2ymMp43GGrpAggjT5DaQonGNkla+eR0IFJ4azDFRWb5QDfdzmBAkC4IIeFE/qLexm2S4WwK6EX/TuYLSxtF5Zb2XZqG8PQuhYgL1ZCthwMv06biXWnmeTgZ41Ho1m4Enn2kb7NkKYTowZiErgmWB1wcUAJin8F3keYCysBpPg9zQBV2n21Mb0GtLcLAEmjccoP/3OXO9R6yIgQ8z01DPQ+J/PyTPFCC1D7nMiVhHHssRwfQZUNa2SQ8Bbk7EgkEyAzwDmAJrPRYPT9m3xETgNg6xmit+sP4AzmSUzdMIVOCX7UZ73Lh2DK50ChMAEIGPaYq+QhQ+LeV5zadviUhbakU6xEyksK2xRPVR6b8lYOEqW4dW6FVVVo7fyVSvbTDKrPD1FL3DUQGWIXwXWiYwNNDe61XR3G7ODdoOmtTnAqOIg5kwGHBhQ+z3K0tx3fr0UneuVhiPwmUJZviM6L91NsE+CfBjH6h1GPrau262XbXCgVZ3NA5babAv3ERPVZfTE9hp6CYyfeA09+2uzUU6Lk3lTqjIpEczup65qYuX/GE8j+A0Ckh4nwX1kpnH57QyoKggnIEDj21sgEOKngk1qIDR3gpEsXyZRiEtI8ksTpJYZ/loKGo6hnrK1gjAcFOlgBFDffGMctZQp3QUFVB5xkEgSl7UNqoNOKLfFl4Sno8qFOUV/QF0xDDLiDAYaZdnoXTsFrHDoGcz68n29C4eaHnhJX4PvNHrijc9vHXP4B3MCcC5V9AtD4QttxBuTh9pr49Fwh8IgmqQJWNrjNAhLsZYRNceVugw83apHfrB3sTc4ODwDR/vk7LDPeZl6Vt2TDgsbimCbYzjlu9nud7e1HrKq4OSXYyxMIxwCZQ3A1oQzqk0m7RKCNkcvoahDKjNzPKpthGxnE3C8RWdry1KWs0zEmTs77++f9S94QyosYf9Ki/ttW+f2dICgodxBKlxyxXvBFh0g2gNhmURjLwuSMJ14pA/o1NTCtBcK76k3i8nRSVQEKIlxRbbt0Ql3HG3qw6MZHIueComAF9PD+85bmXuU/8UeAC9a/vYiksix0CTWYgdZPuNIFKKoxd1cwSxFeIncSm+1WaRDG0nTeDQzoepEUS7pTO2fMBPNgIL1GMRFaTMa7mVDxoTP+2eorc5l/g3xWvLyooXtATOkD1H27JK8wRICoEuXZBm9YQdQShlZ41gvzKwU05yffDnb75v1JaWfhRAByZdQKRA5N65S3YjCpl6yZZenyC9dtPXnVfu5zOyYi+jMbpXxS7VbR4dMrCzUtJhOifRCzZOoS5KvAVI1+Y1ogTQ8Kh6ifFXh3ZfaMct4lDcnbqZEnor+GcRhm5KFAIdJVQwPt6ORzaW+C8iWHLzYoPzu5YiaLyxmIEpG0nzHMSLu+ESKC38xGik/LDY77H7JeZhg2IrkeUrnmzGvJArVZoD7itZMhF6uUW81QFkEEGJx8ihWcQm7Iaes+DkAw1pH5iuNDIHkWpyJD1Xlm/+4J5GRuSlCzssixLjZ6lbncmdGKFaVoZgDJedj0RfZcmjwwYlhjNBuvJz2+2fn330nVubIpW/82jtifHNZmk2dGod4cblcmAkzXYBZ4lCbkuXy39S8L13PW/XEfGlMGyVJTTUxXYPUngawb5DboViViQGCjxbTKRe/QXusxZVV3AOz6a6L4gFjdGGEQbELeIgSIAA2yVA5STdB+UvHJ4Oj/t4BTqQSXk23+0pRUWeBEozNI6Gi3+HbmCBbvV65umno5N7VjW0ZnGFiXOeWwghD/DeRGUOX/CMPnZ4GOrVne2fyJzhRannvDZnYehuvh3lmNk8pf3x0cn7hAq2oSkJeR1ozprBTB15d+ptn3tSGP5p9XNFe7t2uZBCuinILV5+uzt85OhNylZTp1BnHoAx7Q2OWyjcURX2FmMihVDsJUEooR2wpVkvkVbAlNB/IWhlD5JjONaDOwv/8r7Pq4OeTCyBcOgE2FOQ8AjHZeMHhu67JwvO22EfaAws/Zxcf9MOqODg+F6j2ASdY5ozVQW0TvLpG47ooB3Q7Hi44dSF63r5zTsFsrAxlV0PutO2QyKlQR13YgpxVMrpSfOUEfPcgHRHMrGgcWSthyiKKUlEI+UEgpqkmxxC2/n9EeSLYCBQrUSvPsiWulXRXG5KBAFwZK01UJAIQB0zdFocIFPpSY8wiLVQ7RGOQUy4nm3OCWZX06rgCFfFyOdkq4f4xnY2x2g4rc6jEVhFUmqghEpFt0WAwtedZWc84LkSH31hRx2Gms4nMUMddigZhzRcrl29A8lyJa6wgUIws+QW72Cbf2JVaZWLeNBk/V89/Vdw8izhs20uOTY7/01KtwhPq4JT8wbZK9bLCGNUJYfU+VQBM0iyS9A5YZKIFl7d6nHAcWIuOfBICHBwMAqUwgVOCnZQwEtaBPYeA+ITD9cqox1o7sxXOpCkD1xFdgBKyoc2H1qbegIU25+0IJFoYtwN41KVdwW0QJwjGGBS97+iaKqY+jv7mrKXi4tmlwjN1/PptGI2C2RizTzSNI2ubG/RESB9HRSRn+wNQHdH/5+GFpccC8v7cQJ8zlmQjbVgtlU2Xneo6wv/2ZIqUu0jH7KXi9CskDJr/XyyVqpWrbvT8VGxTLcRUWXMATRwQHpG2qCKvsrrpCILXFY+eZXoTzcudDpp0MtsCVruma1OChECflLKJ8mmaUN4FQ70gHpqMS523kCNaskBDz7ssoVpaWS/aUJJWIBlcS+oHAMem3afdW4BiIpW93hZnOlVbpRySoknVZr3vIUlH3K1MlTZezvd/6n/eY/WmmHlRA1GetzKprNOR8kVO53KNjmjIWTFdVArLrk6sCCLC2bQ9TUE6P/toLAaALXRs1ZSIC7MawK7CapcBHS7vq1F6zqZQOiums0JMsxTIe5KbRUBER3+YY/1WRABIj5bC0Ig0d+X+XFeB1aqaZdRfpfIWLSk1tTamNBTATAmnM3lLsGbFOeWgBiEyAWzr91gTTrasQsE7X7KeaDZeeK6//W2lgZbeHEhb8h83SAdXIkjNUFERJUkRBGUnnYHXMHEu0HDROcCuzezqwVS8ba6xN9u/afzWsMn41sl701CVASKzSKfM3ZpxQ5Y6oL0AcvYrycBOqCae64k+7x3v/QOWPd07P//l5OwAq1JAuwThJE52sS5xaezs1aK0nZufjyai1wFaF+Cyu5+EK8oKm51Op+NJvzQXV5ZL8QAXBkbJEG0l+/f7n6AjkqIpWipQG/U4nwY/gSlyDl4qzBXKAoXG/tGXc7CI39Kon7mkxe+1e+3O2zwCKEGcn2ZpkQ7TsQ/c2N//cnZ48a/B6dnJxcn+yZF7egTO30X/nxfzt8DY431gerD3wHMiIQ87lS5HXzgHgNo3r8EYEybPeAUXYHcUrknuAgUaZwwDU99Lp4V576ksemhgexlckNdl8CXFuDHxFycxRf/Lt8OwfNAXgVnmw+JIt5O4MOtRSoLBCUdRAbatvEFm6zh6OSX9Qo4dIofjg9dQ8e9/2XrFWvWFqJb1tJ8nYwwQ167mLHZS2KhX6WAhwJIpFa7qq2O8V7TZYTQn8qvTsto1KiX49tkIKwHMaKvKViBzYWNb9JMxOIJsnbNDwKXOGKDDdyBAwtkQyRztebahZIbFAx2NBZ+IbaQTLG9WlTiLaRt5XaRjPY3ywW2WPo7yxQt1iyFj7E0PwDVUyzkFGh0DFQKLOosTSDFezqEDXCz9cq7u1s9MLxwZwxvnkyjIsc6AssdlkFd88MW2vnZOVSMY9GMo8dacCmbS/bpa+6fDo6Ol2qq25nQYGcmvFpDZ9oZx1R03TVp9jHdNy2F5/HtkjPJAarVan7V0k4ckSUQO4gqskXAxECQ1mM1l9L3yfjfeOpL3uYcCvCgZ4S6Ra0iEcQzc6e9s66s9Zt1OWebCvTYRmG9u3ecJWy1VpKPRWdc08pLgX6oSqmUiTKVVuYTDpSY1fbW0codrAUVtYjP+gtmjCrRSQVCdjyu1sFEoqO9bVwj4v9e3I2F+UYJBMeGobgfNRGM7xhVdOHxBB0EamSsbGbYFqJcUcM1rnLcksbDIhh7yAt7VVqXg5b1QLLhySczJ4DZSXqWBi8mXFQd+pYC7FOul/qqttbS0eUrJd/c3XRpmVDzWaGY53swiOcIf+1Ll7aOqAh7HOq2S4/5mU1Ls2rKkRKIlO/rVmxx6qTLcbTo7rB9xHF/O59mpENXStrssctHLNaiXMbQ0dmkpmbUkq6e8TqXD6KZBWx0okxZdTDHzdSQtT3gyeqWXN2akBCbLZDOliYhdNKKxvFVPV7vHKJFJPxWu+D1YDfkwmEYMhCrwQDO0efnr7vVKa7d5Gbi/w4/mrmj9vdleaXn2VdfeFS82Bcrgl33Vs1eFzfcq8XHdnntONeDfUviTG1mzly7t4EUcz35rL47ngS9X9mx6ZWNt4aq4svMoyvHpsvHSw1tcq2J+Te9xc9jwQjcu8zm+RAi4M/66JqfPAKE0w2n/l5e7w6TIxrvX1553i1eELq+u7Gvv6uqtd+tobBukzRCqKNfiLaAUhIk0igUCrqh/F3MqspMWti+9XfcOTIXi7hleoq67A92oS0vKI/zjelbibPUwxtI1vGC/oyIF8p4vi1ewOJ1fr7BSwjH0KN21/3cKBlAwJoFzg/WxRnAV+vQ6Kh+liHKhvF4771aFAvWVLPB9FNWxeKXvD4grdXkXvB5pUdPVP+EtKeqhBOPyCp1qTEgbkuilKUPvOcJYe1k2uWjQydFVBWkCpY+oHsOhPuh/UVGc4fC1V3RQaMAKy2P/rmp6vwq+l5fR12pYgnMOrhZYqqSTTenDpfjV2NifCV6ZGHmp3bBR6OzZ1ZNccp9OXbgDDpcLXlGhWxbdYkY0i8JVcTPDStYoN+HAY6+EpBcC0ZUa+1Z5TAtXxe4TDEormKsZrOWX8+oh0Oowa14KrobXFgepApw0Y5oJWbaFNzGl/cV7b3vlx3mIcFSFxDK7sssm/E5H2xCqQAbxt7T/dwJLA5c5SOq7JDWCNKsHwxB2kFuK0uSzGIAd8755Cy4UrBLgyPxhHWUVXqh1dXxhbreM8n681KwmiBPLQbnS7bRX8M9Wj//uwN8W3qRsNGP6ipEcoGK78tGzVRZEbp8u8kJLOn6IMD8BglR2RXEKpJ3cguTHEyEyVzk2wIBx+bjKPbXE2ixXH5+gAjLDIOJgU9V4qlzOAPrkokd9M2SWz+f6EwdSuCuDmVdZ/J6WjKFLg8MXzlmkzdtmd22r5Rjhbu71znfa4hSEMLjgzxizRM0ziSZp9tx2ysvIpcBgMkI0zaaojHiaXVdeq5nLELWEuGLGESy54MirJpjaeyKb5Rdm5G72kffmcwFvMPC0T3FP1XhKk7SPAbNLL9W0JJX1kL5WTgMkfCSrlVkiQQbxw7IPjv3LdCWPYO8hvLwkc49hlYW1skuLA+vw4PSfMK0lmh1Adcu4D56kIk1c1EzAeggWb1bddtcLSjpT+Q4DffwtC3/JFVRcAb93Uv0mACvcYDhGrVm5Tb2iX6g8inpecW+zdDY1X8hkm34ziuC4s6h8ATaCG8ZoZwP4ahRfNDSmMWtnqndqDViANSlnRaG7cgHKF7lKqBrrqCEqbtNSSGq8nJ6dHHzZB4uKP5viNrhlbgzmkGZLoq8nT0LOAJJHnYZUitxgy/u6GO5qrGBq2nWb5Ym86huIrVcFFegyhXlKLJQMiJcSXPa+u7sExhzkFy9UvVgMPahdvBPdOYlk+R2GssR/lsSytlR/MOJgAp7kOtN+XoT4pTmM5bHxE8q/RmivLTMH4v174fRPPjrW5ReY9draG2GuUt60kJ2sX4KkyP3a94J06+U5/7i2ziL87AVNgdyBH46x+k/RED8+4Lt0fTK/ic2vStU/HWFd8AUIHHEeDf1uZwIEfnnI+7wmSKLwx2d/MhsXsYuh73aBiqywYBd/HR+VHX0FKYvYs/A+/sloWUuJFEYAdPSXI0AOWIY7Kej8Up5YMFMSBll4wtEtaXy/k/xh9ZOHOEuTCWjij1hr69K2o/LtX0FTlRraoUlHKFcW8HXGJm7+GcV3/jHNfLovtgwpp1m0HC/m/a4/BbS8jsvV421yHjVcL/YY3B8XZXqaoW+KUhx8U5JoGTSRg0rSF13Wm3iKz92d7XZ3u91pd73eJr6XWWZXGhPuFDgzR8/xxb4BiVwd09v2ehs4CiOZ0NTbml/P/zqVYhj6v+PaP02C5oc+/hS/GnculzOsItxg/Bg8539ItP89TsprfgZZptMIGAW/fVcnS42JIwy/Hp9QrkFeyKblFy5jG1tevLBdZM+usuVLSIyLaLX+C59eK2urLzE4+rVPonEK9I9Qs2yg3roMLPgO6ijH0sEH3+k6RnWl8dGF3k5np+dYNbXqOxXV5lh0CwCmlbce+cYK30wxSraFvAkhUcDFE0KVDKj0dS2DqDJzjlX9EprvlC18u8t3GBnhyLGMLz/6zvbmxvZ2J1xzd6Ktrtvp7gzd4eZo5K5Hvd56uLO9EwWBY5FHjnNggZz18fxi70e5XVhLMnu+mqQBurvwF4UwAPUL1Z52e2vrG7v0P4BTu3biO7/fU/ZUwN/iKXEpvlIWWQP++DqH7+ydnh4d7u/hqgN+KZZneh2rkipz/jhbV46gC//qOwye7OICb+8+9NrrnfbaD/ld0NvY3I3WdsJgu9fZHA7Xt4ebUW+4szOM1ra6O2sbUTTaCbei0WgrvNnsdIKdnbVRuLaxFUbbN1sbm71uhOdQC9MDJvSnGmT9rSVLLHxHF4+4+kstMSk7JB+x5lhnfQD/EFOZvnNXFNN81/Nu4+JudgMsTmJgNJ5hDVACWu6Jr9TRrj8fwsH2esOt7bC7tX7T2dlaj7Z2drqd7Z3O9ubmzubGaDQKNzaGQbAB1K4zpkBjUxe4zY0TF79iZ6Ev6TuM5m5brtGmG4Mgw4BPsG5TdegtdGB2WuXmta808yyyUvRbc3W3u9+YClodkmb/B+LsLNwbXAAA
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
