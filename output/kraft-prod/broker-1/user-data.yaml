#cloud-config
# kafka-cloud-init: broker 1 of kraft-prod, kafka-1.example.internal, launch 7ce68a32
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
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA518+37bNtLo/3yKCVctJccUJfkS2w2z6ybKWZ8mcY7tfLfY1Y8SIZtrimRJypfa+p79zGAAEqSUtNu9RCQIzA0zg8EM4KIM8nKyuJ0X3R48WXdpvFyISSHyKIjB7gxteIM/H395fz75eHz2y/jMhudnKPOlsIrHZGatLOOb74ly5t0G89vATdJQePM0XwRlGSXX1n1QSDSTKClFni+zUoQSZZzOEBVjtPjH73TXCekR4lyUyzyxrnORgftb8YBfuIvdpvLHH+ErtnVzEYSTG/HAzAxH+zDs2eDDYAhXSL3+LElJQ3CPE3DLhyG4/8IRIxvcT/i7Y/Nw4hzcEBxwcOw8SsLJ9HGyXEYmK2FU3BaW/BcZmca3EYKdgReKOy9ZxjHChy9fTt75dufpP04/fPk4ntArSiwRK0SYAvaMZkIy/BU6f0dqR3BFb+IhKq1oDt1up3s/A/ceXr9+jaRJZCihN8hc7ycob0RizYMIBVeIO5FrouAmuBP4NSpgmqe3IncKSUkf3okymN3QQJil2SMESYiynqZpeQSdblwgF8h3ksKn44/j7fPx2cnxB2C0KJSHIL8uejYKxBKzm7QiyJBREixES0bECIk/jhIELgDF8W78Hydvx14Reg934cpWnPCkE3TUJzkUokTJ824htpLhTxCmBE7OOEtPYlSU2DTjNfy/yaEo6itGYBJtG9hCnBD1CkPkRQGuWCHkEIXurMxxUqeVipDgccKHg9Euvt4gi/S6M6rV53IADr7NliW9euDOYaeJoGgL67usb2CZqY8L2ZnE+XdrBaM3tRo2bZ3R1fOsplixxPaWgoNjvg7cw8CdX22RCcxuxOx2Imd7QnMZTOP2NBdMNhlJZRQVoow1CtwTGO0dbo8Go57JqVIxPb0vJBTfNGpmloQ73GeDwTbqxTNuGpjnueaks310GFMBy0TTL5V/ETzCtG0rLLE+nIksiHIgOtluorJvVxqjnEoRLLK4MY+FmJVpjvDw9Vb9WNxIQpHvODvguteiLH5f83qyA/XsakgeMt7rWWEI0dyXczUt/OH+L2jEy6T094YjQAdfLgufnIsBan1EcRtlBFoR58L+bq+3ebScIdmPpmh3cLgPB8PDEXSQrt9gADUUD5AEBGPAJQ/VkxO6mQZskF1txcNwMw1a1FExUXq8oO5qTZHPWYpLDa4StDKcfvl0Ua8J5JQW9C1Jpf/TPdhPbHbLV5W2z6MYreaxKMWCkJFiKoA1JsPOCOsLiIuNHxu6SN6XgAMDh6AEHoJ+uwDqI0JSPnLLrG8ri0TFrE8kv8z+bYjq6WYVSusruKRPaHi4wpnsymWF0StcszRBD5YUkpQC0kSuCjnilFbZh4+pXETEom+jRIKyzOFlpIfX4cHKOvvyyffyZWJEBNb5xfHF+Nzv4DcPmcwKi7iZIP1RPKE5Nb2HiINHf2fAkQYLZVbG4CIol/VPhi/A8JHEhSUexAwO3wAhINyJyPvUU86SHOImcKgXlgW4+Rw6TJQl4kJY3OmQpFvmQQYOrbkwdOBifPbRknQCwp1I4kmPCYrENg1mt246nze8LImj5iMWIoOOfLe4FS1DPsBr2D0YwN+B37ZgBEf83OtpXScEE0QgRVSmy9lNE7G5VkmppsmM5VnLrijTDOr5cKnft4WmhWGOVwJXANqw2jKtRGWt6mdjjuldW/igVlw1nDwNd4kSaht/Ppci70M70qR/+iK5o3lGn5CJJMSoE7WSRttsgxq/blVaoLAPyZekWRmlSRDrLjR9U3Tnt+14oCNHEVc1NskWmurkPs1DsJlejhyZgCcijaCwGKlRNVAnpGfF8LQdGHGuQ20O2EowHnbnvpriNvKn088XJ6efjj9MJBnuigkxpqExC0EpfPYwIPI8zaX1+zU2jq5ecJxG31rRE2kNCfyN/kwCwzEnnyaoVJ9wb/AoyAUOmAy0kR+HFA8JDQ8V7to2ISqONUAzMJMUoulwpIUKb8JAqAVy4RTer7V+HIHnOT0iqDnJQ1MJhK+/GJGs/IBBsMRpG+QgLrClOnWGyjlX3UxLjKOi3Kj231JuKWlXGHNNndrRqmw86nRft/v1zEhEPGQpKto/Tz+OfU/68Hfjn0+OP03en51+uhh/ekfLqtyRBbMyQr/+4e3k+MMH/y2xR/QqbKYkO1sohh9HCJ24VkyRqf3DtthZ4ietifLzV1x1SUq0uuLgzgjsLbji7VeZP5oun/cDgvzi+fjt6ad35/ASh/Z67HpJsf9xNFrZUlJ1n9fVyJ4ZMbHD3dHSwKUtETNeIyWgHbSKMlqIdIlU78E0KG4oVLelQ9x5rfx4Ocu8ztPQO/K8FdksbQtNH8+GGCWoKnGsIpDyMRNSJPDjWs9QYLyg+oViFge5APc920Wz8yKIEpYgdMYUqPgwMJdstDoOUe+j8gaKZZjimqwIATdcwKvBQHp1axYUApAJd4XaJleHHlRrBPz0E+28edPZWo/pGy0aPaB/J6QC1MTuDxtv0vsJv9DcjNDP0OcyTeOedLj0pGaNP83SRZYiMc/A4ZQM3+hVwlfRh8gL3RKg9dwsyzC9T7DpPihnN2pMTwqYYG71YIYsSzOrGkURUH6i+qCDtRdQzwFb8EQKxm7Y17IIrsWRudKRYJ6JpGfF71fX/VeRJlfPiqVn4pX3M/1+/7nzJG3a88B7XrHJSPPY3yUDlYRU/trhBUFNQuGYrkkq4wE5HlqeO0O5NNtqbT4gWOs2Sp6eWcOnSvwojWoSvx8XWK3JUCjOsTVDqbEtBipFsA1pLpWvLS1CaE6YxHl/QyGuskxpxnJVoOjN1P4qjlS2GxS3E96IsR8lWVe2uzdQqLmHG2SRe4c90ZkX4MrApKBoziUBixw6P5+eXpxfnB1/bhsyeWuFx/TXUVhYUUh7LxYEKUyna9DUW+mFxx0n4HjuGxifnZ2eeeFPUHj9rctuhMtDlzbPV6it/S3vcuhlDo0hB+0mVRpF+3dEZ7PnpMfKdz79fHaKCa7Jybsj3ppUvpT2S2S5ocgnucjiaBbo/VBwf4sexrksKXHlfUZVi2ihw1WRPsbxy5eWGlEgmgKfym5nb5vY3gZ728aVM5lQFF59LZZTlGi3s78N+z2zI2WnOrvw4n/B+yACpOUIJNNeDzBEJQ+NyCjSBuqpwb4Gjb8HcXB9jaEEdltZuEKx0XbV4B5kOW3r1CvY+IT/kL+zIdOMqUxXkkIsabAlCAVYg1Cv3wRBbllK062liRpNaQ80g2j2PT3kDt9XPV4xVxKCoWpl+eg7Ds7Hb8soF+iDZ6hfKigoyf3TEiSfh1VIQGPcklxB5wkjLlwTL45PMOhyeTRIF+JG0MGOKp2xAl7rHPkNI2f6/vn44p+4AacfG/7v8X8cTyhywJbq2ZZUOzRYkR8VisYJhxBNx0L776hw+RMoZlYt7uSQNpx6lXvHTEQFTmipI82+XW3If1um+XLxndlYiDIIgzJwuecfTEsoilkeTQW4euJJH1q7OiCTcqzOp/fg+2CzqtvwhCTegw+dLn6gXAesqj7v0zhO76kXTiB1c+tulLndG+Bi/aSU0ybfm+MIkevYSfEfJRAAM2LDykExKY9B23TFYBiFLCtRZGkS0hgSColMLjSm3FnrZOowi5doEYXvLYvck+1eHE097uzN4shVPWh+eXLv4W7RXwQPk0WQTVTGZrB7sPdqXztwQxdEIvNrrkvc14r9Qj2DDg2U61bKXW8KNXYiFl1xNc+LCkAugpLirrenHz+fno8nJx+P/w/qLDlKGRfqLbSlB1C4QOCOFJeuosGusamu+UJ1VZkX1ZFk2DZWjf3n41/GuKsiZ9fi0J0bRL4/+aDsqgY7WXK8UkenC949aQjLjFLHrpuROi6ioiBX5rpIhyi5kQCaPCNwap9Ei+Ba5SVrZJxUkcrBj7mohPmPWm/k9kYOVQyhgDIxK4kh5+mpf067pf6Yeq1WHMW0DUfuafvsOJQtb7Z/na1TmLIC1U0KTk7/r51hx+5xXo5iWEOXF0GOA4zNa586kKapNNhTtSt1jYRwFSWJ2NzsMrT1bkQfJ2F0H6UY93lUCpTyYlnqdLjKkxH1biQlWlkHehe5qRyayTSzB0Jsx8EEsip3VOZFfpZfXCVXmc6kwRm+aAZoYFvW6gu3yRFyfRkN1GJR0TKP2pGh5LndyEaxIH477798+KCqcht9vBzKaCZZns5EUXzb5Wvtp0GMtj3W0IMsCmmPTb9yi93NpO79K7gLekbFyKORXgd7yR2ydxfk0u3JtcOjdcMGV8x1hpPbXW5XMuUNcCVppoij8NuITJGg28qYWbCcu3Cx3eevJKzKTowtvLlLkswxF5WwQ7e4iRYkSbMeSbyt5cYVsbTrmOdCTIosmBnrrJqq8fk5OU1OLUfzyTQOkls1zbSjwEG32oMQGnPvC0FWUvVCK1R2S04JaZ1H10va5gaVKrVHKu1XOsg/IVxHJVDZuP8wL4BKXmR2OputwAfLMCrViH6UklNYqxwaa4UiEb3Jb+hFcR6FVTc9zkGRBLNlHoMYzQvUj+uCKJEEuLgOwoNqJW42cLFOtmX20tzRaAO1xlyzsmnU9wcRdezAXmwkbLbIvi1bJbXH5WJSQY3m82UZxYUa9UcCkXpiQiAtoXdJq+sWAo2k9J94PihY2A4Wwe9pgtH88qFPFSDSuWWCRhrF5D/9wUrzWK9FIpNFx3aRlP7BwMA0hJ7h9+lzpRwba5dtCLTU9GoLSVJVAyTPFJRU+yOdL6DDleU+vEdLozygWYU2S+RRgbwtCxFW5Cjg6h1u0jgsIEUKcyAf04djiWdjKdJEbVt82kJypKGzKmw6e6F7sDA2jp1Hyoc3j1aogx81K8YsyAiQd6IoRbMOqkvJcoNNoyaqiIltdJQhrsRMPZsVWeSNljoJVp7dkKv+GiSDDsr5/C7ytPCdX7/C4Gqr4wC9y2yL78Dgabi/clB8syjSbbQ5f3XV7z0drJzqKMgdnQY5APeeaqn1Bt/2OhUK2uJ7nQr6c7dTgyVgXkY6awhY0lkfvOHF/z7KBD67Ab8uglthVhq5dYlaFYQLKPPo+lrkbE+lDKlJ0dwFJVt86qqshD0/IVwvXm6ukkqFbFcVrSAMJ2U6mSPV0++Mk1+qlvXibD3FQaJUXJXfVYe65tmHL4ls5OL6SiYogplgGlRS1BVcCJJt/RSlwtnRWWa0t7twNuSOUfoV+U5nBC98bnXM4W9MAIm45+0WZ2vb39g2FnetZuPV2A6FgVikiZuLOA3C2q3lUpsjUbS2Z6RC8kEGM++OL44n707Oxm8vTs9Oxlw6aBd+PbVh4UCxDEra8f+wPPrhutVDFb5P/xNjYlUURs2aYKwp8lZXjksUtQXtEso2pVw8UqP6RlZxuQhwugevXqnyZVUrMjnDnP7Z+IIZUgUwsH+VyP2+rccQiWoi9HYwlzsieA0c0aGgPXSWiYi9PEjCdOHJ9YBmTQFRvNCcVS3r9TudPSCMHNtTtsShPFD1auZvxEOpBPBk7vB+8LZWnixRUg+klyJ/e11IcmNRqViPN8jqnUYi53IVdwtFs3LhhnAbvTWzpIc2qabxqiEY0Z30S8TOnw0TzYQCZnujsooZze1lR6Ut8VwRrVbnqkREcq1teT3C9tAYUkwHPLrS31CVG/XSlb5MtvAGUHmZKFw/xNg+73F++uXs7dg8AqECUqaIVL6mSpPI5Vtdjb0jmBXKnl3PIje6FOuvmvFzXXwwkaiZaxt+vey2xaFy/+ZOsd2HJ7M5Ey37/BYhTZLNbIEKPMwdompq2u5Ta5o97uStpDXTNlwnUcBQDtv0LJJwBDqZxcuiJARRPb/wZqOwlQWvf9D77s2CWq0hMwSlEvu+4xhJYXqjhUu2sxhlCRP2B7z9UnCkwnCLgqMkXEleeRQ+rCDyCUUzgna5xpGgCfYjCrFVlnlitedXIOtQlmnYGaiSWk0vYVCQ1KTqkugf95RqJFkwhfO0TjEx22R1pThDH6MHI6y1gQSQ1yaO5SjgwxmbxvIw6Ofx+Oz8hx9ga0VW+sJvtrHhm2glND1rXJwhdAWYNZ3qjKB6ZzBt9N9beakS7G17wCqtSsqVVpMn0UuTqdfYiGqEfINbhLCNOCv6JLIq/ex3JI9gpvF9RxkLZUIoLb3gHF0oKCl2gS8iQQXgkIwWJ7VN0PulT6eTD+PjdwRI12S67vBZZkWdNU0wmCdFpX2Hb1MNZ/tq63LaqepPl1PbqkY1JV6VP3Qu3SzKK/tRky7fJlX1yfbO1OMRdDR674UMsSs2nk+K3PycyRLnh9PzCxd1RR92YzwqmjGdHU94G/V357yrA39ak9Wh65p344jsZ8AqW83C5S+X5y8dPvi7jZ+SuuK3lDkoM96oJEsnDLTybFYmtaHUnATkJdRGbLNUa+E1pAWVHVirtssxN9coOov+8b9tqpP/OL1AxZUzwIGCggMkyc4TDT9yTRNe9eEt6R5EZcFb/GQmtuHdp3OgZT8P5UncLM15A9DwTmuHl5wklftlB4KQdt6+cy6T2SgItZtWnPYd62tbO9rONppXPrpxPsgJ+Hh8Opc080LjqHK+6YtklkqmkO+AJE3vhsKA/79Qzwh9RI3tdM257MGV9u6aIZUIIMwoS4VdCg6Nug8nRBTtpeK0KI/WCvIiRj/lcj20IJrVLBl5BWIa+MTTtpT9fbqM6UBYUAgpyEqh0kQPUYLsQ4fJrHaeJj7TuEgcfmdLT4exuLKaRXOSXIe6Ucn76wv0PJdwRUVumirDXqiLbdqN3ThOK403TeLH5vxvw/QRorBvb5g2Hv/nvZq2CXPiKv9D3xoHbLXE6AMdMOci9SLNhdJ3lCIrbVS2phOnIwzZTkKkQyaDKIJaBAlxUtNIUifznKHgKfFpBPU4Mc0l2ZiUOaWtLPmvZkdve0zXTRMjO9FyvHVx+vnk7YQmhjS4fSeF+9VuGd7gy//7cnr25aM7WPV6SE4Dj0FNc+0za9h1VdThPdaGbL030QxWsN2BN9jwHzovaG0GD6UoStpjyQ0SjJoHur9RZw6Xi8xFmOC6ioK69BziDIcyZUMANdxnS60bY3Dej48vvpyNJ88s1+eamJPQPuKTI8bygfJrTLaUnz5xpQhi63NlP6phu9WjKw+o8VBqD+KYDy24tfLXOyMVI+jB7bXSV3D6jK+v+/W54KtNekj2zLt1ArslnWK3SbKqFRQc00TlIxOq7LNuDcU8WMalaYzqgEwF396qXaixgpJJIWnwDqks8a2Uh+ea2M0NMe4+ozmfUeQw+3CAIHTVaZmRlNY86bcq8H1kmGVZ1W/UiB45ThPupsJyHW0+VQGjXEpV4GnqMgMiGZvxb7XNRyoWQdFkiyu++hv82DyO1f5c8T2jVYK4VT3Qzs/f/nP88ZiX+T58ayUmlhVQk57KzypwLmsmdBRUcE0lHVYFJpBKuMz6WYqr1KNPQXMwK4nQCiTJoorWHt6D3aS1Wr3USby2phfyX0Crz9DwszxF9V4U5nkdqUd/VGv+XmaEVI+Q0NqjuoHiz3U1Wb1meCr7q5KmsUK2QVdBZUUFGlPCZV1mCXE2Numc3JGCTFDaqp2Pb9PCUIngpa9MD7qdJ4b1t79tdSjiXfVsbX/8QW30lYA0BBTOJpWSFFSdaH5aNNEMmakKDtGrNas5MabgOU3e/P69TUBbmizv6hBDJRvFhHpfr2Gb+VPpC1AqBl7UzNT30qw0r83UBxI69B2uWjdYqFHmn6koFyURZeaN1llYv+h7pMqnp0spy0VUmmdFaiYI4FxgWUFfQLJ1jrsGyU+oRYTIli9eR+em/9vWGNsnI6B55Kb/uIjh9drNjvVOWhrtEzSumG8CqWXVxk65WOhztGIC8ptgeSkwTjHw5aU5VenNTKiuJNCE08c+jJMYN2kcOXOwzidl0RlRG9lOuJzRskaxdsjrkUpT5UIeTOvbrCd0OpZ0ZHNJhTUdBhZWYSfXeXo/L9bvY62nc6m3fMEoUh4FzNDfxqiF4BbOGgCSehNGlXxiiyz4cHD1zvrCWSsKDhciKOgMgKzsavAUF/pwUN1aJiCUkGMM8tKVWi7kodH2919OPnzY6EFbOLOZSEoD52s42KtwziXTcqWJoWMOK6LfhTHKg9Gg1/sIdnOSlIqoQXw6ag4uJWmUVyVXw9fJn6G+tKKuA88AQzsc3xSu4RHiCK3TPzyoboaYZ2oq9Va99omY77LuM0CKwFvibHs/WaT5iyd4WlUC05GadziIp3UfuvFUDZ/TgyZgM7KTlR2TWh3byzM4rloZVN/6hE1bgf/9NWAO9UUtBb5Bh8mORGWyU9/wpMkHORF9W5OuaGtTvelw1apleW0+NpqhR7awv6ttwbxWSIehXOnmRKw0r/WBzyJvOrj3jfO/tVuv1q8WyKa0zbN/AYKqjm0ZpxFbOrNZbpUTU/JjizUurzQX4DiqSh4F8bfM5I6iinZkkc9SHf3mRQCNykhFmwE4UqTG2dSVofMhUUuD1wdQKnQd2csYqgIwjUpVFOXRYcWQmeI2g6zmQJpXNgsf+DZL5U8YGDUp9CZEVVxkn2yWG0mw64GdtTLAta7BKWHSYyUrbn8GUcyCTMhR1eELutnX/frrEV6jOOp+Ddzf8aF7BL2/d/tbPc++HNpH8GTLJBY+2ZcjextsqSnydddeeU4zGd/T8lOM7NgbUTt0j8Ozf7TXx/PAp0t7mV3adO5vGy7tQoiC3r7itSi6BLQNqyvZTszRh6eOfFxRI1HAnenpSm5EFAmVzGr+v349miVlHh9dXXkeVoyw5fLSvvIuL3/0rh0tbVO1mUKev02XSFJ0Jm8/fDnHBReZrbX/iOodqpN2tsjPkXsjgri8ecRGWutuwKuPfdRT+MdnTaVl6xd0kIW8n32o0EttrbZrGHE6v14iT+DU6yhf1f5XigFQEEuHMwXXvKFMfUYDlEnDpFrO0chCGuQbB37oOqnWOnavHnWByyGo10xXUuTNMfDWD9xw8W/z6RkzT6Ha9M5BB3qPouybt2DXAzoa3V55TaIqbO28Ave5SZFxkgZrWsIaXyUqJrxgecjpWuj9DHyti05sgcseXPrqdrKjUeo1vY/0gI07rn8uoWJK5KlxIUQLc9S4mbXxMpa+rYX2rdBdyiNoubiOKI0nQswaL+mMqShMKlAUzWRxO0XczBz26klau2d0m1C6mGlu15Y23+xqJ+Waw6xV7bY6Hqa7UkU4r4tpDupAFQR6b6pE3ffIgxhqQ7byrYB6yAH8IcbFTRWW8tvY/wegQ3ubtkfqj1q01dE81xeGyEFhaT1T7zCB1/C6ey1KwhLQyOJulzwV3cZ05VhqXNnV0qduxGoAUWI55FWGg/4W/bwa8e8h/vZk3rsbUZ5WY9TZRvXqyWSjYYOEl4SdxneCKgfoRlVXcqblDYp7tS1nBJ+r6hdJoLq52rYdQwzs2C35Q2pnhkM6/WE62Na1CXBdPo5Y3dlYFqtVdT9euXYdLjOW9T/GxFld9RnF4ZyJKrjtDnde9RwjAcu9XvpOHz6jCw6mVJZZlrTuLMQizR/7Tn2TtXYXrEYkpmVGSxGDOXLVhRe5TNYUGxJSel4A5wK1wrTbpdpsvsqiuHlLtrdaAbb8My3wlTJx+uNnCaT/CSW78bpLT2nZiPRr63NAik9qtbVMFMlbPeX5cNq/ZFuFQN5DbCS/qGlVR15Vl55UX3pxxg9UcILuAEXdMy4TJymkiUvrEpoekcXM2jTIRKj0TGfgDfHxH0LwN1yUIwyFP2xdKOflNpjFtGY2ruISu83Mvn7fcjFVsczMBlUGq1rmIiiRhboBIwQ3jCjKRvL1KHb3BhizhNG4kGnSgqYp5O9yQYfqN1dMFB5ziM7a9LSQsKR9dvruy1uMp/hvbrgd/rKqB6tyUE+Jb6RmQkFwnGo21JLIHzByrgrJnS0qGrtut56R599TFLHIEO6zpgrXMi15imMMAxRULOG99/BIkrGyQSEyrz9SD/4OL2G4ki6ZtKNx+H6ZROrUZ/XXBt4tcB+5y7pflGGUcCaPQ59Q/RqJvb7KZQPm35zx6Xssy39BqFfW8Rwl5bNR6k7WfwZJWfitPzZTff16zg9X1pmgv5kgQZB10F8dscZYDqGb674rLzYW0ygx6ID2haYLLuvRiHMx84eDBSr41xPm80pSIsKfH/3FMi4jd1kglSUtZKWFXPx1eTBH3xfKuvQsusx9Oje/rAuFBYAd/c0C4H4bZaccnV/7EwshJWGQh6ec21Kh90tlH9Y4uYvyNFmIpHxPFVpXsi2q1r8kpqY29ENTj8ivrMnrjAPc4iO57+J9mvuyNrxJKJ9zsVku5s2rP0U0U+nxue4+7dtqup7sGDc/Lvn0NKedKXlx3JlKj5bjJ7k9ld6XNqzTKKP34eFBf3jQH/SH3mif2lXd01XBhJuhZRa0b3yyp0EhmmNGB95oj0ZhHpM+jV6trlZ/XUspCf2nrPbfV0Hzr0T8sb02b0NuNlituEF8HzwWf6S0yMn6PWUD5/pdZiyZujqYZq43dJKfN8FZUZKk+OZfseJS2PcnafPAalrUZt53bvNgXspVy7Gqbb/vDB3jzKFTRchHo8PB4cix5Nl339F3/fieBt/HMA4qgzr/rxjlUjnoArEuVoKucjmW+UepCH79hW8x+Q4zGc4dy/gjfL6ztzuc7c5Hc3fvcLjr7u/vjtxpGAp3Ho6C8OBADHeCQ8eSu1uCQQfBrPd4AfhntSYjLmU6xXaSBrR1xF9yaY4lbz2gRPBEyBH941jtyxW+Ux/GcAm4mlPGoy4s+M4vx+9/OZ58OZl8Pj4//8/Ts3eO1SgsOX9c21Ij9NV1ffrFU11ctIWju1F/d9Df+UdxE4z29o/EzmEYHIwG+7PZ7sFsX4xmh4czsfNqeLizJ8T8MHwl5vNX4XR/MAgOD3fm4c7eq1AcTF/t7Y+GgiTdSmqb3OqjpBZXyfFbVf83/zwCrQ6kE7DjWGdjpP+EKn++c1OWWXGEOaqovFlO+8iFR+46XgqqPM+8WSZPnkSJmyZC8v7xBCdwfzgbjF7tienuYBjOB2IYiCCcIkO7w+F0OtqdDoODvcEcSVeTRLgasEimC4pSHh2L9mK+w2If9sWDvJDWl3fhkgAlLk8k6g6jtQ5sEtv8eecbnx1Ln4H8Pizsu7MZlP7qWHxIynfwkfzS/wdnhaDVo1kAAA==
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
