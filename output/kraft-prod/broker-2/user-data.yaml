#cloud-config
# kafka-cloud-init: broker 2 of kraft-prod, kafka-2.example.internal, launch 067e9f0b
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
          KAFKA_NODE_ID: 10002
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
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-2.example.internal]}}
        environment:
          KAFKA_NODE_ID: 2
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2b
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2.example.internal:29092,PLAINTEXT_HOST://kafka-2.example.internal:9092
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
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-2.example.internal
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
          KAFKA_REST_HOST_NAME: kafka-2.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-2
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='kraft-prod'
    BROKER_ID='2'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='a4bb5c43-2665-f66e-380d-6c8194d185db'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='controller-data kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='controller broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka-2.example.internal'
    PEERS='kafka-1.example.internal:29092,kafka-3.example.internal:29092'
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
  content: H4sIAAAAAAACA508aXPbRrLf8SvGWMQkZYEgGZ+K6V1FojZ6liU9Hbv1SpJZEAFKiEAAAUAdobi//fUxMxiAtJPsVq1FAHN09/TdPSlKPy/Hs7tp0e6IhXWfxvNZOC7CPPJjYTt9W3yCP18+752Ov2yffB6d2OL5WZT5PLSKp2RiLS3j29ALy4l350/vfDdJg9CbpvnML8soubEe/IK2GUdJGeb5PCvDgLaM0wlsxTta/GfotFcB6eDGeVjO88S6ycNMuL8Vj/CFh9hNKF++FBfwrp2HfjC+DR8Zmf7greh3bDEUvb64AujVZwIlDYS7nQi3fOwL91eYMbCFewh/f7R5OmIu3EC0RAvmTqMkGF8/jefzyEQliIq7wqJ/AZHr+C6CZSfCC8J7L5nHMawvzs/3d4e2s/jX0cH5l9EYH4FiSbiEDVMBI6NJSAhfCOfvAO1AXOFT+BiVVjQV7bbTfpgI90F8/PgRQKPNgEKfALnOT6K8DRNr6kdAuCK8D3MFlLj170P4GhXiOk/vwrxVECRdsRuW/uQWJ4pJmj0JPwmA1tdpWm4Jpx0XgAXgnaTicPvLaPN0dLK/fSB4WyDKo5/fFB0bCGKFk9tUA2TQKPFnYYNGiAiSP44SWDyEWYvd0b/2d0ZeEXiP98HSlpjIQ4fVgZ9oqogSSc/7WbiR9H8SQYrL0Ykz9WhHCYlNJ67X/xtNBVJfyQ0MoG1jtwAORD6KPuBiLEyo4OYiCtxJmcOhXmsWQcLDgfd7g9fweAso4uOPg4p9LnvAQs9iMi/x0RPuVPxY36BoEuu7qK9BmaGPCx4M5Py7tRSDTxUb1mWdt6vOWR6xRInlLRUtmHPRcz/47vRqA0VgchtO7sZ02mM8S/86bh5zwWCjkGih0BtlzFHC3ReDNx82B71Bp4YpM5I63he0yrAm1IQsErf/VgqM7eAoeeKGgHmeax46y4fDOxVinij4ifln/pO4bsoKU6wrTsLMj3KBcLLcRGXX1hwjlUrhz7K4do5FOCnTHNaDxzv5x5IvSVPAM5yOcN2bsCx+X9F6PA9GttVKHiDe6VhBIKLpkM7quhj2334GIZ4n5fBNfyCK0i/nxRCVi7HU6oziLspwaQmcK96+7nS+MRtPiMbhEb3ufXgr3vc/DEBRFOFvoieqVTwBIMAy5rqgoTrMtOthsB0aaksc+t/CgEkdFWPJxzMcLm0K/c5SMDVgJdAyHJ0fnlU2AZXSDL8BoyNn6BGdVa5RavlKc/s0ikFqnooynNFmwJhqQb2TIWe46wsBgrjuY40XUfvi4oIXF34peAro7ULgmDBA5kO1zPy2RM66Y9THhC+jfxcAe7qZ3tK6EC7yEwgeWDgTXTIrUhR4r0magAZLCgKlEGlCViGHPUkqu+JLSkYknAEMk1sw77l4FVXYKfdgaZ2cHw69fJ4YHoF1erZ9NjodOvDNAySzwkJsxgB/FI/xTAkBci2YCpMSlCnMdZnhCvRXBC8IMM2s8DGciA+fBK0ImyVh3iXBwmOhKW4iPihLMhNuPhUOQ2GFcRFaPOgDkrPM/Uy00MiKfkucjU6+WASYgHXHBC0xbhGHoA5/7OEWyhMRX9OsjNIExFyu7hG3pPNS7s2zPvQMPUGop8lEIa3wLco0ExXRXBz3bUQVAub8iki4wMpaDTpo9FB3qd+m4oJnJYa9irvUdFQHNAQV9unZ6PiUyNQVTXcQ/+mGyT0SDgQ3C5MAXEP04WC2zYKi9ldvFfV49z4KvKa0mggsdw06965ptB2exWpC7kZogTyNH9I8gBUIXuneEQALBA1XkWSEl+oFDvpJLHk9zayVM9rCdy1alDgAhvNYBXFz88XR8dn+0eH2wZjAcJcMiHEMtVPwy3DIakCACw1URxEdVruxC/SCnSn81nBxkGuQ4J/UZyQYzNk/HANTHYID/xSinupJegw+veyj0xKq9YDhbmxzRYlxtWDlPRGEYFHYHQIPylwDVi0Ai1bhfa34Y0t4XqsjmcM45L7JBOFQfTHcTfoAnirtaRvgwF7gAyM7OX2pQfUw07WLo6Jcy/bfYm6iNNFZUZ9ZseFS4sstp/2xOa5jugvhY5YCo/1y9GUE+hIV7e7o5/3tw/HeydHh2ehwF20fhU3+pIxA+R7sjLcPDoY7iB7By7uZlHQ2gAwvB+iBA9YSKRS1f9gWKzj4pDiRPl+AaUQqoQmEyc5A2Bvi6ooZGOxB6cexNK/lUxbSUuKl6VCyWIRgDOW4IJzEfh4Kd0+FkubgGVgZ3lk4I7TCEJSZ9gi4lf2vh6i8FcU8SMHgSEDAd5yJd70eaUNr4hehcBZ9dwmnRFq1I7RuFT/9hGElR1QNY0PfQNl2SOWOSVfSK1Qb8PI2fRjzAwrrAOUTPpdpGndIUeEv/PKPrQF/mqSzLAVgwLcnX4F9E+R2XF+a1jAv1BsfuO52XgbpQwKvHvxycivndJjAsOZGRwA3xkor8suw8DH41h+UJ/JCVGfAnD8mwtSk1p4X/g0wiWEhkDDPCNKzxPfCdX8t0uTqWaL0TLiSs97tdp+dBcmC5wnvecmsRmz19rXUKS+E1nMtVqTyEIqWKdJk1d6jwKJZc/pk0mxp095XIl7jbdCQErW+rckP1NCH+H17ajUOQ25xCm8zoBqbfHR6kvCxlGFwV5ylbBC2iBWbtMPtzeMjCB5uyZtjd4HUBulW9FtqHqJymaQ+IGXEQYepjqKgsOD/qFLxKMpoFoJ3Id70JCw8w/WzyIWYvwAdCc4e2fsCHRsX6R/mwvn56Ojs9Oxk+7gWDopnCzWyO0pEy3M/idHJydGJF/wkCq+7cdmOQG+2MfS7AnbsbniXfS/DELZAzeUmOgmgFB8AakuVAj+1Uln8fHL0eXQy3t/dYsdaKxny9kE0gzCHSDKLo4mvvHn/AZy4vdZliWkX7xjOIEILAOYCP8bxq1eWnFHANgX8KtvOm00k2KawN20wKWBMwaXUX4v5NdCk7bzdFG87tYFT0XZeixf/Ed4BBHFhviUIaQ/PSK3yUajtOiL2b27ApAIISws0NXoPsIR82xFZjjGIfAQqpFP4B/WXLTKFRyFQRxLmboW5LZYYYANPRhPmgvWnzgP+4KBJ7S9pBYOhyvJp2GoB7X6bR3kICnEC/CMtW0m6mAIm+N3Xdg3nuCXKpbMAt2EHDNT2PngOLs8WJM9uJBwYKAPnJehRTIC06Bu4f/j9ePvsFwj18I8t/mf7X9tjMn+2o3/bBHULJ0vwyenCXcZsBxtSDpFeVLjSREpklg3sWE021qlMzi4jATYnASss3aWurUO/3+ZpPp995zRmYekHfum7PPIPjiUIi0keXYOB1AcP/NAQS4Hs37Kcwz0xhOCU2dIGRkvSB2Bopw0fMKoGv1SN2UvjOH3AUXCAOMw1hn0S/Tc9sJwLyZw2KsIcZgBs0gGQ+IPH4wtGBLkRyCSlG3WjRDCIAqZVWGRpEuAcJAprY0wtG3RnrqMkVRbPQSKKoTcvco/ee3F07fFgbxJHrhyB58uH+yDuZ92Z/zie+ai8KTfQe/3+zbu3RkZa8UKYUCYHA8cHUTH2C/lbKDstFaVk7iqyUbsjsKhw1TnP9AIQb5ToBO0cfTk+Oh2N979s/xN4FpVax1KD0F7jElsSM1fua1c7yKEQkfFQGdfLgUS3hoCqHX/e/jyCcABi2CZW7tQAbG//QMpStex4zg6Dwqv/ZsZuv1phnmFi0nUzZMFZVBSovlzg6igs+aVcEH+Poxm4E6ykqg04amfTTz/zUBNNibOUsPVSqbI1ErmsQAlH1OhQvjp9hxIYsJIOoZnDZn4OE4y4qIsDpGLDNMhCBzyukRDUjkQYm3EUr7Y6DOEr0/nkthrDR/eQR2UINJnNS50OlXkSgN6N2IdTPAsyT/FKv55M+YeZSGm6isrZI/JUTA/ajx9cSVdKZ+HkDI9PIcDxVY3W8oukNLlLqPUHPanCNSyAYNN5IpwbL5ltZ4gvnMLR8fFod7x3dDI+Pd7eGa3Vv7QAbzbO8hTcxEI70/hN7VEfYhx6FgUUq8FfCtXaGcXlv/r3fscoD3g403NgFEVa3r2fk+Yh9e2h6rbh2KcqnSWzF/xeEfAuIv6HNexKgoBWHOm68H7IXxH/KuKpAj4zNiAUGFZNv8AtbqMZmSWjxCQPrp7ulCChrz3Nw3BcZP7EMGjO3vnBwfjL6PQUtRNnC6Pp+Dr2kzt1cuBHw6Q7LcK8jY74hJ+VmJBWPJLdoSYAWKfRzRyDO19zR3Om5Cf+E4gbiA+wBNh9nIKBweIJ+xeUmZTr+vMARvGMbpR2KqpXmQVDG0vYQDP8BjoLjim0qldPAI4MFyfzPKb9cVsX7IsAGIAVbgpy7EygV6C01uAU4DRjJ72RhnzdrO9PQrBY97yoQzSZZd+moaTO03w21stF0+kcYphCbbsWcT5+Yx4d/hM6LQCaC+4KyFs5XEhqg7Hd9Gf+72kSR8n8sYu5emSleQISFsWo6Ya9pUZJ6njiLkwbN8tZ+M+QM/GKvzuGhuaqjjr6dVWm5gpoFDoV4yeprNagMwNq1Yc1gJUL4XANsCv2QIAwGWTWC81iJhzBPJljTKTAqaSKika3aQyRTQoQAouDguiK7VJWUVeLRubWtsV1ccJI1+vo5NdVydUIVStYMxeOkrVtvQiuSvQaFeMUyIPiqEsV1GTFShX9KAzFWWNVbnoWWHSODTKDu1irnXWx1GA7tKzNCR0V0JorGXBgAuP3ME+LYevrhehdbTgtgc+UOhi2RG/Rfwu+p19Moki9w0D03VW3s3gPMZIq2t9j3f69cB+w6sXpRQxmbc/RW2A46zl69ee2Uy2Li3kZlawrAnOEoVsk2Ew/RFkIv0Hv0ePMvwvNmhC/nQNX+cEM9GJ0cwMMQvJUsksKjObOMFcwlMlekhJS6NJZaJSZvlXPgmNo1n8sPwjGZTqeAtTX35lHX6r60IpdqY7YTySLy0KpGqCrU11xnvByVAZdUjAOVohhkBk+cKWoGkDvuilQhVN94CJX75tDOPK/5y2HGvyWMxAvhvy2ZU7/ZC6QhA8qGYGpx5VvJBuz+8Zr49EIJwI/nKUJeLBx6geVWsuJm6NakRdPlxwRinPQE9ndPtse7+6fjHbOjk72R5w/bpboPOn8s0tXAnEhYv5hvvXDTWOELFEe/fsQu1yIhsBZY/AKMX6rLybdDYK2QO+7bEIqKwg8q2ukyOYzH4679+6dpXxcWTAwMTsd7ZyMzhghWQUR9lfafNi1dQ0CG1f4IFQ4RV0Qrvgo2B0DQnugLJMw9nI/CdKZR/aATk1tTLhQ+kW9WS3iqOgbd2QvHLMNrZZ2yuHRzH9geo8JsDCjpR+8jaVHdSocAfCij26vEolCAM1iHQ4w5TPORCWKttstFMxShVfErY1WyCIf2siaxqNZsVEninpJV5T+hPdnBuTWgx+VlStohG2OTNGdjk7QWp3KOgHStZLlVffYA2FIIZx+cknfuOl0Cnzpki6jNxyq1TzQKmmtdtCFnrp8rdaZTcdchl0mQk2BXLdJ3Rk2Allpu2vhkHxVY/9Fg1IeD/KWJBBUe5AxvTDoa5vCSUDDouNJPAekc0RFxYrrcV2uzDFdK26nQhlrg3AeHe6eilfiba/TkYVsUi/AfOMsxCqEmWlmV5sDJTAHwHRqgxUHvFr8o96yo72CMZCZaEpeGBsPGUbKLFFhqxo6U4ENXpUQ1V9XPiwtDTyhrXNpQ+d4NDo5FWZOcthSESSWklwXXSRMRAQh5hLOlIumfFUiRrUXp541qXSeVSft/gq6S+vwaHww2t5FqFRmue32nylf1FpB1AxsqzwxLV4QH6OPObQxN715tXF57ei8+uW1bVVTsNeqjlbH4lWG2K2jXKQTmc8Gd1gt7r0gZ0mD/bxf5ObnzJa9h9XS2mlU6fFx+DgJM9Sdi4Oj0zN3CUpSOvgMhDRgSjDXkPQhncdY7cYKH/WhqER/migqq7XUETZ2r1VQSIBVhkB2tR2L1mVZUeDy8+Xpqxb36m3Cp6Qqc8w5k2AYHk12waUoDPorc4cJAiozyqhCVmM1egSa6v3RMQN1+wArIUU2qRnN6XfFKSXSkAQmixWb2IXG8Q24X0AWoJZsU7PFpWXvgzCX6LbFaVFuUooBwjew+3k6M1bLNfrN4lYYgxJ2Y2LZQjurtbcGhfGYh86Ggs5kXkxcWfL98JtKyMwloLKS76tY8Pu8jZvUOLti4L/IsYiJ0NtrvsUNal1TigmphItdg9RjO0tz5NUJcEmhzg68Y9E4Dh974ODUgCPLlONGUFkzOHNwpCsKEbUhhJsAwRPOwSn7z9GdoayNw5hihMsOzpo8lzdWU8a6atHzemv+hx0bFi0GpK0rWLPqU9URWmJ9dSSYzzIX2xBcV25dFUwCIFZAgRL3nZG7I56lX5mORGtvtH12fjIaP0uhe6423A/sLS5OmsJqdAteXMCCRA4IHDbkAlh5RBeu2U3NAyudBY6Zs/jf86OT8y9ubwm2dGnVToSznaodgFFl0XBpHNZ0XP3Tpe4JORUzXnHMRTzXEBYz9wtHDX5VNH2ifdiOmzKjjHZllT8NxYdeoxHcVDDfKNp0sUBLZvTVDtojmA6Orw9c/St4YeUTVi+N0g8G/ll3iR4Fmy+dv5T7cJML2/I3OvdJNYAxYWy0T+09crs9n0Cfs9/K5Mq6gct0qlf8URBge/CoOXY2lkfI9BpIMXBxnNOdX0Zftk8xT1uRu68zmoKOBfDKUlAIT0P0IPxJibUvpuOEDBJST0LlLOSSP/wgNpbfVNTdClzZB9HwUQt2LEFgMpAZiIuu43BWmAVa4qw/LGN8z5WH46CtMKaRrpFE23UVWJ26k0vjFYutWj61tK38Wg0FGxrcklGCPWsuMUcjRN8EJUS9x6YzEl1FgldDm8EQbWfBa/3tbxsOWuYlsJi0tfxButWSQGqFmsKuDpAgqAbpkqWGiXPzRmCgOFNqlfrB1Hx8buIzv383R9CgJtNb18c0barIjmc269RmwK/aT419QdLSoZdmpdmRW9W6HPxe5dtljyi+pIQJZpGjJKJUUvV2ElQP+ooK6wPYHGk5i8oKcFxkGpbgrch+ZlsnYqpl6BeFQshp+OA5KoHyf7bepVFoE/Uaa/dpFmOGodGDujpIUaBZMsUy0JolFX2au2PCQHRZgZkLDevLcrC6UhRTHdHUguQCb7gUy1tmBK8yYHjuU+DKrhglMfiV7BmrywlHMmLFd8DbwXxCbmIA9ge1FUeUoPmxG4Hdy+IWDGYo+7xhUIJKEQ8G2QiblVR9djVFKFsoe9bjtBjf5OnDtFjtBF9NT+BoepihCZyIVga6NAYmFS61hzUWkJqnWkNHpCywkmycQkdrPgv9AmtTVJqo2t3RML7XdpHqiRhHM1jY7q3CfGoMb3z/vH9wsFajNvbMJqGRWe0AC75/Y9hixJKMWYy3IqppRfR7aMzyxAAs+BedApAHJtlHTuImy6lwMbCVWtbmQGRQ3UTC1lt582giwEmSCZ2KmoaGiCOQ1uGH97q/dbV8qwVAjn3LGYHvEGDIy5LjVCdqUydyrnFNydhUlsr8G8mKhp7UCR5q/pXlb27EEI2cmJGYpHTjmr2lj0tVX1faAKNXQ9/5qfHiX9f21V2CRw3QKjR11NCDMVAzLovA4QoiMVmFicxGkGvShP2bdXo4raoB1kBIBXdYVsqGKKHaVlNO1YjyVmI7nkNdK5b2cWQVTy/i0KjKEyAlIHOxKv3CzbpGgGia+/pMGUr2MXPOXa1VNIktUGN6JTetrUh5WdYGZqYWSbfqYmA3jF6u0UYuCUM/FVn4PdiyYuJnIQOh6lbYGd+++Lp1tdHZal/47u/wo70lOn9vdzc6nn3Zt7fEwqa2d/hlXw7sTWFzWzs+vraXHkZCmV+gqikCsdlRBJSI/Giv3bqF7Z6e/dJenc8TF5f2PLu0sQt3U1zaRRgW+HThLAbYDLwpllf0HpHDDwtqeC+W+BIh4MH464o8eAMErrZp/C8utiYQ4MVbV1eed4ONqBeXl/aVd3n50rtp0XVJgxWMPngVkq82m0IA4+wcnJ+CrhcIuWLlLewel4O0TlgMttxbMEvl7RO8RDV7C2pZl8yqM/zjjhrMN/rqIcauA7yU9EHFY/KeBcs/OEKtr5dYAWoZKpzuJ/2agrH1Y+qHu8YOHSNPA2MGPXXhVnFlUwvV+E63+xbeV8Vr7JTRzSxxqW5MeFlrvZHzOo1QkynnfddBsTnH3SxxUoZ+fb2yfqVCu0Do+ipX5CnE0mOVof4Dm7wO6oZhwJJ6ve+OYb5NgYRETKJfwhKjQ98xq2IPu6ObDuWz4IbwnG4Esz0g3d8Mn2slAlN7cbdf/Y7JnwrsDdIsar2s1mpeu9F+ur4xu8pyrvQx3yWYI7OWlUZxvK7YTRVkZIRSzjmiY+Xre0mMRderbhZrapsdA0GQY3uYIqN8FmNwtT62b8iBFT7OLO5foxzjpQWX5uLLpd0xmu/w4ohaIEqsFspcv9fdwD/vBvz3A/ztUAqpHdE1aDmhI5va5aNHrexG+pcuS8CXNL4PsYAASkYORVUD55bcgFpEqtAZUutMQhbbuOBRZ43GdbB5oS7G1dok/UabJCbVqKlBtBaL7inNWC71VSup5JRnwyuuXr5HRrxQd+oA9dZJqD2Qdv/Hd50W4l+7r/dq2OqKY1BGECE9YWoDNfAsnKX505aYF3j2xcyn1mMAIqNctiCNkVfkwHxZt1VdBankhLtPkIDzDFU4b7rlyobVpewylfjVAmGCvBCc5dGs1HhPDCXpCuBk4aREyiIRJe47KBzLpYA3vwBv7VAyRX08pkW6h3AOQG11pa4Sro7kvwFy3saxjx0yyHAb80SCvNGRIg8McZ5tFCHgHsDLCwqLGVbZZiOHdIix8aE1ghgZ5K/dg4PpGLdxsEqVuKjaQTUiWIysumukN5QcqBKbBvn4Bt5wTXM77oC3NOs3sthM+ZMYzU7tssqGfsF5qGrAhgvh5DwzX8h8un4zDeG487B6AZbVDSL0NAF8NUtmK6tlzDRr/RKFAQsIbUh/wWTl1Qb1rK6xj5qiIu6OIpKzOD452j3fAT+EL3u6Dn9ZGpM5Gd6R5BvIk5ArgE5SpyFtAX+w5QUNzF04G2L4HxDzdnUiz7+nQOIwg3WfFVTdDVdRHl0BQ1yxI9Hl0Kq/RWAsQbPxRvWbJDCCvotXor8kOylvwVUNf/Mkkp0m+rre7ky8ff2aeb8oA/yPWGBiho1/IP8aeZquTEeKjx9Fa3S017IuzmHVK2t7CpQayjZLOcj6t5+UxbBxy1l/vTjlH1fWSYiXDmkJlA687mqNHsMJXv0aunQZobiOzAvrzYt71hkXNXDGaTgZ9nszYPCLfcbziiAJg5+fhrN5XEYuiHTeLVGhlRZg8d/To4bRN4iySj0LL0sdTdd9qYjCBICBw/UEkBPW0U4qumGlTyxYKQn8PDjidIR0WV9J+fhviFA/625gcglqjRVqnLDfVnxB5VzspfmQCl7rUD7Ow/VYmy3afwpoeXWFO8W6FFFpuBZ2DCGBixo7zTFgQx0NARvpqxw+UdRGuhXjuOsow+f+h/fd/vtur9v3Bm/xfRBOfeAqVzoRbgZyV2A4tbCvQd/W5wzee4M3OAsTS/Bp8G55tfzveRDTgH9NJv80g5nXJv+UNBo3IdaLo2JLP37wn4o/w5IrN4eMPVdvF5X5k6sc2aqzuzFo5T/CUNX0/h8dEOYCdUsAAA==
runcmd:
- kafka-node units
