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
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-1
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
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
    CLUSTER='kraft-prod'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='541c4f2f-5914-6642-bdde-fd2ad88e13a9'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='controller-data kafka-data'
    SECRETS='KAFKA_UI_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='controller broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka-1.example.internal'
    PEERS='kafka-2.example.internal:29092,kafka-3.example.internal:29092'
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
  content: H4sIAAAAAAACA508aXPbRrLf8SvGWMQkZYEgGZ+K6V1FojZ6liU9Hbv1SpJZEAFKiEAAAUAdobi//fUxMxiAtJPsVq1FAHN09/TdPSlKPy/Hs7tp0e6IhXWfxvNZOC7CPPJjYTt9W3yCP18+752Ov2yffB6d2OL5WZT5PLSKp2RiLS3j29ALy4l350/vfDdJg9CbpvnML8soubEe/IK2GUdJGeb5PCvDgLaM0wlsxTta/GfotFcB6eDGeVjO88S6ycNMuL8Vj/CFh9hNKF++FBfwrp2HfjC+DR8Zmf7greh3bDEUvb64AujVZwIlDYS7nQi3fOwL91eYMbCFewh/f7R5OmIu3EC0RAvmTqMkGF8/jefzyEQliIq7wqJ/AZHr+C6CZSfCC8J7L5nHMawvzs/3d4e2s/jX0cH5l9EYH4FiSbiEDVMBI6NJSAhfCOfvAO1AXOFT+BiVVjQV7bbTfpgI90F8/PgRQKPNgEKfALnOT6K8DRNr6kdAuCK8D3MFlLj170P4GhXiOk/vwrxVECRdsRuW/uQWJ4pJmj0JPwmA1tdpWm4Jpx0XgAXgnaTicPvLaPN0dLK/fSB4WyDKo5/fFB0bCGKFk9tUA2TQKPFnYYNGiAiSP44SWDyEWYvd0b/2d0ZeEXiP98HSlpjIQ4fVgZ9oqogSSc/7WbiR9H8SQYrL0Ykz9WhHCYlNJ67X/xtNBVJfyQ0MoG1jtwAORD6KPuBiLEyo4OYiCtxJmcOhXmsWQcLDgfd7g9fweAso4uOPg4p9LnvAQs9iMi/x0RPuVPxY36BoEuu7qK9BmaGPCx4M5Py7tRSDTxUb1mWdt6vOWR6xRInlLRUtmHPRcz/47vRqA0VgchtO7sZ02mM8S/86bh5zwWCjkGih0BtlzFHC3ReDNx82B71Bp4YpM5I63he0yrAm1IQsErf/VgqM7eAoeeKGgHmeax46y4fDOxVinij4ifln/pO4bsoKU6wrTsLMj3KBcLLcRGXX1hwjlUrhz7K4do5FOCnTHNaDxzv5x5IvSVPAM5yOcN2bsCx+X9F6PA9GttVKHiDe6VhBIKLpkM7quhj2334GIZ4n5fBNfyCK0i/nxRCVi7HU6oziLspwaQmcK96+7nS+MRtPiMbhEb3ufXgr3vc/DEBRFOFvoieqVTwBIMAy5rqgoTrMtOthsB0aaksc+t/CgEkdFWPJxzMcLm0K/c5SMDVgJdAyHJ0fnlU2AZXSDL8BoyNn6BGdVa5RavlKc/s0ikFqnooynNFmwJhqQb2TIWe46wsBgrjuY40XUfvi4oIXF34peAro7ULgmDBA5kO1zPy2RM66Y9THhC+jfxcAe7qZ3tK6EC7yEwgeWDgTXTIrUhR4r0magAZLCgKlEGlCViGHPUkqu+JLSkYknAEMk1sw77l4FVXYKfdgaZ2cHw69fJ4YHoF1erZ9NjodOvDNAySzwkJsxgB/FI/xTAkBci2YCpMSlCnMdZnhCvRXBC8IMM2s8DGciA+fBK0ImyVh3iXBwmOhKW4iPihLMhNuPhUOQ2GFcRFaPOgDkrPM/Uy00MiKfkucjU6+WASYgHXHBC0xbhGHoA5/7OEWyhMRX9OsjNIExFyu7hG3pPNS7s2zPvQMPUGop8lEIa3wLco0ExXRXBz3bUQVAub8iki4wMpaDTpo9FB3qd+m4oJnJYa9irvUdFQHNAQV9unZ6PiUyNQVTXcQ/+mGyT0SDgQ3C5MAXEP04WC2zYKi9ldvFfV49z4KvKa0mggsdw06965ptB2exWpC7kZogTyNH9I8gBUIXuneEQALBA1XkWSEl+oFDvpJLHk9zayVM9rCdy1alDgAhvNYBXFz88XR8dn+0eH2wZjAcJcMiHEMtVPwy3DIakCACw1URxEdVruxC/SCnSn81nBxkGuQ4J/UZyQYzNk/HANTHYID/xSinupJegw+veyj0xKq9YDhbmxzRYlxtWDlPRGEYFHYHQIPylwDVi0Ai1bhfa34Y0t4XqsjmcM45L7JBOFQfTHcTfoAnirtaRvgwF7gAyM7OX2pQfUw07WLo6Jcy/bfYm6iNNFZUZ9ZseFS4sstp/2xOa5jugvhY5YCo/1y9GUE+hIV7e7o5/3tw/HeydHh2ehwF20fhU3+pIxA+R7sjLcPDoY7iB7By7uZlHQ2gAwvB+iBA9YSKRS1f9gWKzj4pDiRPl+AaUQqoQmEyc5A2Bvi6ooZGOxB6cexNK/lUxbSUuKl6VCyWIRgDOW4IJzEfh4Kd0+FkubgGVgZ3lk4I7TCEJSZ9gi4lf2vh6i8FcU8SMHgSEDAd5yJd70eaUNr4hehcBZ9dwmnRFq1I7RuFT/9hGElR1QNY0PfQNl2SOWOSVfSK1Qb8PI2fRjzAwrrAOUTPpdpGndIUeEv/PKPrQF/mqSzLAVgwLcnX4F9E+R2XF+a1jAv1BsfuO52XgbpQwKvHvxycivndJjAsOZGRwA3xkor8suw8DH41h+UJ/JCVGfAnD8mwtSk1p4X/g0wiWEhkDDPCNKzxPfCdX8t0uTqWaL0TLiSs97tdp+dBcmC5wnvecmsRmz19rXUKS+E1nMtVqTyEIqWKdJk1d6jwKJZc/pk0mxp095XIl7jbdCQErW+rckP1NCH+H17ajUOQ25xCm8zoBqbfHR6kvCxlGFwV5ylbBC2iBWbtMPtzeMjCB5uyZtjd4HUBulW9FtqHqJymaQ+IGXEQYepjqKgsOD/qFLxKMpoFoJ3Id70JCw8w/WzyIWYvwAdCc4e2fsCHRsX6R/mwvn56Ojs9Oxk+7gWDopnCzWyO0pEy3M/idHJydGJF/wkCq+7cdmOQG+2MfS7AnbsbniXfS/DELZAzeUmOgmgFB8AakuVAj+1Uln8fHL0eXQy3t/dYsdaKxny9kE0gzCHSDKLo4mvvHn/AZy4vdZliWkX7xjOIEILAOYCP8bxq1eWnFHANgX8KtvOm00k2KawN20wKWBMwaXUX4v5NdCk7bzdFG87tYFT0XZeixf/Ed4BBHFhviUIaQ/PSK3yUajtOiL2b27ApAIISws0NXoPsIR82xFZjjGIfAQqpFP4B/WXLTKFRyFQRxLmboW5LZYYYANPRhPmgvWnzgP+4KBJ7S9pBYOhyvJp2GoB7X6bR3kICnEC/CMtW0m6mAIm+N3Xdg3nuCXKpbMAt2EHDNT2PngOLs8WJM9uJBwYKAPnJehRTIC06Bu4f/j9ePvsFwj18I8t/mf7X9tjMn+2o3/bBHULJ0vwyenCXcZsBxtSDpFeVLjSREpklg3sWE021qlMzi4jATYnASss3aWurUO/3+ZpPp995zRmYekHfum7PPIPjiUIi0keXYOB1AcP/NAQS4Hs37Kcwz0xhOCU2dIGRkvSB2Bopw0fMKoGv1SN2UvjOH3AUXCAOMw1hn0S/Tc9sJwLyZw2KsIcZgBs0gGQ+IPH4wtGBLkRyCSlG3WjRDCIAqZVWGRpEuAcJAprY0wtG3RnrqMkVRbPQSKKoTcvco/ee3F07fFgbxJHrhyB58uH+yDuZ92Z/zie+ai8KTfQe/3+zbu3RkZa8UKYUCYHA8cHUTH2C/lbKDstFaVk7iqyUbsjsKhw1TnP9AIQb5ToBO0cfTk+Oh2N979s/xN4FpVax1KD0F7jElsSM1fua1c7yKEQkfFQGdfLgUS3hoCqHX/e/jyCcABi2CZW7tQAbG//QMpStex4zg6Dwqv/ZsZuv1phnmFi0nUzZMFZVBSovlzg6igs+aVcEH+Poxm4E6ykqg04amfTTz/zUBNNibOUsPVSqbI1ErmsQAlH1OhQvjp9hxIYsJIOoZnDZn4OE4y4qIsDpGLDNMhCBzyukRDUjkQYm3EUr7Y6DOEr0/nkthrDR/eQR2UINJnNS50OlXkSgN6N2IdTPAsyT/FKv55M+YeZSGm6isrZI/JUTA/ajx9cSVdKZ+HkDI9PIcDxVY3W8oukNLlLqPUHPanCNSyAYNN5IpwbL5ltZ4gvnMLR8fFod7x3dDI+Pd7eGa3Vv7QAbzbO8hTcxEI70/hN7VEfYhx6FgUUq8FfCtXaGcXlv/r3fscoD3g403NgFEVa3r2fk+Yh9e2h6rbh2KcqnSWzF/xeEfAuIv6HNexKgoBWHOm68H7IXxH/KuKpAj4zNiAUGFZNv8AtbqMZmSWjxCQPrp7ulCChrz3Nw3BcZP7EMGjO3vnBwfjL6PQUtRNnC6Pp+Dr2kzt1cuBHw6Q7LcK8jY74hJ+VmJBWPJLdoSYAWKfRzRyDO19zR3Om5Cf+E4gbiA+wBNh9nIKBweIJ+xeUmZTr+vMARvGMbpR2KqpXmQVDG0vYQDP8BjoLjim0qldPAI4MFyfzPKb9cVsX7IsAGIAVbgpy7EygV6C01uAU4DRjJ72RhnzdrO9PQrBY97yoQzSZZd+moaTO03w21stF0+kcYphCbbsWcT5+Yx4d/hM6LQCaC+4KyFs5XEhqg7Hd9Gf+72kSR8n8sYu5emSleQISFsWo6Ya9pUZJ6njiLkwbN8tZ+M+QM/GKvzuGhuaqjjr6dVWm5gpoFDoV4yeprNagMwNq1Yc1gJUL4XANsCv2QIAwGWTWC81iJhzBPJljTKTAqaSKika3aQyRTQoQAouDguiK7VJWUVeLRubWtsV1ccJI1+vo5NdVydUIVStYMxeOkrVtvQiuSvQaFeMUyIPiqEsV1GTFShX9KAzFWWNVbnoWWHSODTKDu1irnXWx1GA7tKzNCR0V0JorGXBgAuP3ME+LYevrhehdbTgtgc+UOhi2RG/Rfwu+p19Moki9w0D03VW3s3gPMZIq2t9j3f69cB+w6sXpRQxmbc/RW2A46zl69ee2Uy2Li3kZlawrAnOEoVsk2Ew/RFkIv0Hv0ePMvwvNmhC/nQNX+cEM9GJ0cwMMQvJUsksKjObOMFcwlMlekhJS6NJZaJSZvlXPgmNo1n8sPwjGZTqeAtTX35lHX6r60IpdqY7YTySLy0KpGqCrU11xnvByVAZdUjAOVohhkBk+cKWoGkDvuilQhVN94CJX75tDOPK/5y2HGvyWMxAvhvy2ZU7/ZC6QhA8qGYGpx5VvJBuz+8Zr49EIJwI/nKUJeLBx6geVWsuJm6NakRdPlxwRinPQE9ndPtse7+6fjHbOjk72R5w/bpboPOn8s0tXAnEhYv5hvvXDTWOELFEe/fsQu1yIhsBZY/AKMX6rLybdDYK2QO+7bEIqKwg8q2ukyOYzH4679+6dpXxcWTAwMTsd7ZyMzhghWQUR9lfafNi1dQ0CG1f4IFQ4RV0Qrvgo2B0DQnugLJMw9nI/CdKZR/aATk1tTLhQ+kW9WS3iqOgbd2QvHLMNrZZ2yuHRzH9geo8JsDCjpR+8jaVHdSocAfCij26vEolCAM1iHQ4w5TPORCWKttstFMxShVfErY1WyCIf2siaxqNZsVEninpJV5T+hPdnBuTWgx+VlStohG2OTNGdjk7QWp3KOgHStZLlVffYA2FIIZx+cknfuOl0Cnzpki6jNxyq1TzQKmmtdtCFnrp8rdaZTcdchl0mQk2BXLdJ3Rk2Allpu2vhkHxVY/9Fg1IeD/KWJBBUe5AxvTDoa5vCSUDDouNJPAekc0RFxYrrcV2uzDFdK26nQhlrg3AeHe6eilfiba/TkYVsUi/AfOMsxCqEmWlmV5sDJTAHwHRqgxUHvFr8o96yo72CMZCZaEpeGBsPGUbKLFFhqxo6U4ENXpUQ1V9XPiwtDTyhrXNpQ+d4NDo5FWZOcthSESSWklwXXSRMRAQh5hLOlIumfFUiRrUXp541qXSeVSft/gq6S+vwaHww2t5FqFRmue32nylf1FpB1AxsqzwxLV4QH6OPObQxN715tXF57ei8+uW1bVVTsNeqjlbH4lWG2K2jXKQTmc8Gd1gt7r0gZ0mD/bxf5ObnzJa9h9XS2mlU6fFx+DgJM9Sdi4Oj0zN3CUpSOvgMhNF/YpDxIZ3HWOHGqh71nqjkfpooyqr56tgaO9aqJiS0KisgO9mOReuyrLC+/Hx5+qrF/Xmb8CmpShtzzh4YxkaTWnD5CQP9ysRhUoBKizKSkBVYjR6Bpvp9dJxAHT7APijjm9SA5vS74pSSZ0gCk62KTew845gGXC4gC1BLtqbZ4tKy90GAS3TV4rQoNymtACEb2Po8nRmr5Rr9ZkErjEHxujGxaaEd1Npbg8J4tENnQ0FnMiwmqyz5fvhNxWPmD1BByfdV/Pd9fsZNatxcMe1f5FLEROjtNa/iBrVOKcWEVLbFTkHqq52lOfLqBLikUGcHHrFoHIePfW9wasCRZcqxIqipGZw5OM8VhYjaELZNgOAJ592UzeeIzlDQxmFMMaplp2ZNbssbqyljXanoeb01/8MuDYsWA9LWlapZ6alqBy2xviISzGeZi60Hriu3rookARAroOCIe83IxRHP0pdMR6K1N9o+Oz8ZjZ+l0D1XG+4H9hYXJE1hNToELy5gQSIHBAsbcgGsNqLb1uyg5oGVngJnzFn87/nRyfkXt7cE+7m0aifCGU7VAsCosmi4NA7rOK7+6VLHhJyKWa445sKdawiLme+FowZfKpo+0T5su02ZUYa6ssSfhuJDr9H8bSqYbxRquliUJdP5agdtEEwHZ9cHrv4VPK/yCSuWRrkHg/2su0Qvgk2WzlnKfbixhe33G53vpLz/mDA2Wqb2HrnFnk+gzxlvZWZlrcBlOtWr/CgIsD140RwvG8sjZHoNpBi4Nc7pzi+jL9unmJutyN3XWUxBxwJ4ZSkohKcheg3+pMR6F9NxQgYJqSehchZyyR9+EBvLbyrqbgWu7H1o+KUFO5MgMBnIDMRC13E4K8yiLHHWH5Yuvue+w3HQVhjHSHdIou26CqxO3bGl8YrFVi2fWtpWvqyGgg0NbskowZ41N5gjEKJvghKi3mOjGYmuIsGroc1giLaz4LX+9rcNBy3zElhM2lr+IF1pSSC1Qk1hVwdIEFSDdJlSw8T5eCMYUJwptUr9YGp+PTfumd+/mxdoUJPprWtimjZVNMczm7VpM8hXLafGviBp6dBLs9Lswq3qWw5+r3Lssi8UX1KSBDPHURJR+qh6OwmqB30thfUBbI60nEVlBTguMg1L8FZkD7Otky/VMvSLwh/kNHzwHJU0+T9b79Iorol6XbX7NIsxq9DoO10dpCjQLJNi6WfNkoo+zd0xSSC6rMDMhYb1ZTlAXSmEqS5oajtygTdcit8tM2pXWS889ylwZVeMkhj8SvaM1YWEIxml4jvg7WA+ITcxAPuD2oqjSND82IHA7mVxCwYzlL3dMChBpYgHg2yEDUqqJruaFpRtkz3rcVqMb/L0YVqsdn+vpiRwND3M0ARORCsDXRoDkwqXWsIaC0jNU62ho1AWWEk2TpujNZ+FfoH1KCpHVC3uaBjfa7tINUSMnRksbPFWoT01gze+f94/OFirURt7ZpPQyKZ2gAXfvzFsMWJJxizGmxDVtCL6PTRmeWIAFvyLDvvlgUn2kZO4sXIqXAxmpZa1ORAZVLePsN1W3jaaCHCSZBKnoqahIeIIpHX44b3uaV0t2WoBkGPfchbgOwQY8rLkONWJ2tSJnF9cUyY2laUy/0aCoqEndVKHGn5lyZubL0QjD2YkIynFuGZv6eNSpdeVNsDoz9D3fGq8+Ne1fXV/4FEDtApNHTX0YAzUjAsicLiCSExWYSIzEOSaNGH/Zm0eTqtqejUQUsEdlpKyIUqottWURzWivJXYjudQp4qlfRxZudOLODSq8gRICcj8q0q5cIOuESCa5r4+U4aSfcyWcydrFU1i29OYXslNaytSLpa1gZmdRdKtuhjYAaOXa7SOS8LQT0UWfg+2rJj4WchAqFoVdsO3L75uXW10ttoXvvs7/Ghvic7f292Njmdf9u0tsbCp1R1+2ZcDe1PY3MqOj6/tpYeRUOYXqGqKQGx2FAElIj/aa7duYYunZ7+0V+fzxMWlPc8ubey83RSXdhGGBT5dOIsBNgBviuUVvUfk8MOCmtyLJb5ECHgw/roiD94AgStsGv+Li60JBHjx1tWV591g8+nF5aV95V1evvRuWnRF0mAFo/ddheSrDaYQwDg7B+enoOsFQq5YeQs7xuUgrRMWgy33FsxSefsEL1HN3oJa1mWy6gz/uIsGc4y+eoix0wAvIn1Q8Zi8W8HyD45Q6+slVn1ahgqnO0m/pmBs/Zh64K6xK8fI08CYQU9dslVc2dRCNb7TLb6F91XxGjtldBtLXKpbEl7WWm/kvE4j1GTKed91UGzOazfLmpSVX1+jrF+j0C4Qur7KFXkKsdxYZaX/wCavg7phGLCMXu+1Y5hvUyAhEZPol7DE6NB3zKrYw47opkP5LLgJPKdbwGwPSPc3w+daWcDUXtzhV79X8qcCe4M0i1r/qrWay260nK5vxq6ynCu9y3cJ5sisZaVRHK8rdlMFGRmhlHOO6Fj5+i4SY9H1qtvEmtpml0AQ5NgSpsgon8UYXK2P7RtyYIWPM4v71yjHeFHBpbn4cml3jIY7vCyiFogSq4Uy1+91N/DPuwH//QB/O5RCakd09VlO6MhGdvnoUfu6kf6lCxLwJY3vQywagJKRQ1HVwLklN6AWkSp0htQuk5DFNi511FmjcQVsXqjLcLXWSL/RGolJNWpkEK3FontKM5ZLfb1KKjnl2fCKqxfukREv1D06QL11EmoPpN3/8V2nhfjX7ui9Gra64hiUEURIT5jaQA08C2dp/rQl5gWefTHzqd0YgMgoly1IY+QVOTBf1m1V1z8qOeGOEyTgPEMVzptuubJJdSk7SyV+tUCYIC8EZ3k0KzXeE0NJugI4WTgpkbJIRIn7DgrHcingzS/AWzuUTFEfj2mR7iGcA1BbXaOrhKsj+W+AnLdx7GNXDDLcxjyRIG90pMgDQ5xnG0UIuAfw8oLCYoZVttbIIR1ibHxojSBGBvlr9+BgOsYNHKxMJS6qdlCNCBYjq+4X6Q0lB6rEpkE+vnU3XNPQjjvgzcz6LSw2U/4kRrNTu6CyoV9wHqoasOFCODnPzBcyn67fTEM47jysXoBldYMIPU0AX82S2cpqGTPNWr84YcACQhvSXzBZebVBPatr7KOmqIi7o4jkLI5PjnbPd8AP4QuersNflsZkToZ3JPkG8iTkCqCT1GlIW8AfbHkpA3MXzoYY/gfEvF2dyPPvKZA4zGDdZwVVd8NVlEdXwBBX7EJ0ObTqbxEYS9BsvFH99giMoO/ilegvyU7Km29Vk988iWR3ib6itzsTb1+/Zt4vygD/wxWYmGHjH8i/Rp6mK9OR4uNH0Rod7bWsi3NY9crangKlhrK1Ug6y/u0nZTFs3GzWXy9O+ceVdRLiRUNaAqUDr7hao8dwgte9hi5dQCiuI/OSevOynnXGRQ2ccRpOhv3eDBj8Yp/xvCJIwuDnp+FsHpeRCyKdd0tUaKUFWPz39Khh9A2irFLPwgtSR9N1XyqiMAFg4HA9AeSEdbSTim5Y6RMLVkoCPw+OOB0hXdZXUj7+GyLUz7obmFyCWmOFGifstxVfUDkXe2k+pILXOpSP83A91mZb9p8CWl5X4e6wLkVUGq6FHUNI4KLGTnMM2FBHQ8BG+iqHTxS1kW7FOO46yvC5/+F9t/++2+v2vcFbfB+EUx+4ypVOhJuB3BUYTi3sa9C39TmD997gDc7CxBJ8GrxbXi3/ex7ENOBfk8k/zWDmVck/JY3G7Yf14qjY0o8f/Kfiz7Dkym0hY8/VG0Vl/uQqR7bq5m4MWvkPL1Q1vf8Hh8Ias2lLAAA=
runcmd:
- kafka-node units
