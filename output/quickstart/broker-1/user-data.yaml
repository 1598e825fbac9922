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
  content: H4sIAAAAAAACA508a3fbNrLf+SsQlokkJxQlJXFiJ0rrOsqtbxM7x3Z29x7b0aFFymZNkSpB+VFb+9vvPAAQpJSkux8aiyAwmBnMG8PKMizK8exqKtsdce9c5+liFo9lXCRhKlyv74p38OfT7x+Oxp92Dn8fHbri4UGUxSJ25F02cZaO9W4YxOUkuAqnV6Gf5VEcTPNiFpZlkl04N6GkbcZJVsZFsZiXcURbpvkEtuIdHf4z9NqriHRw4yIuF0XmXBTxXPh/ylt4w1PcJpZPnogTGGsXcRiNL+NbJqY/2BT9jiuGotcXZ4C9fk2o5JHwdzLhl7d94f8BKwau8Pfh73OXlyPlwo9ES7Rg7TTJovH53XixSGxSokReSYf+BULO06sEwE5EEMXXQbZIU4AvvnzZez90vft/HHz88mk0xkfgWBYvYcNcwMxkEhPBJ8L7GbAdiDN8im+T0kmmot322jcT4d+It2/fAmq0GXDoHRDXeSPKyzhzpmECjJPxdVxopMRleB3D20SK8yK/iouWJEy64n1chpNLXCgm+fxOhFkEvD7P83JbeO1UAhVAd5aL/Z1Po2dHo8O9nY+CtwWm3IbFhey4wBAnnlzmBiGLR1k4ixs8QkKQ/WmSAfAYVt2/H/1jb3cUyCi4vY6WrqJEHTpAB3mipSLJFD+vZ/FG1n8johzB0Ykz92hHhYlLJ27g/0RLgdVnagMLadfaLYIDUY+iD7RYgIkU3FwkkT8pCzjUcyMiyHg48H5v8AIeL4FEfHw+qMTntAci9CAmixIfA+FPxfP6BrLJrO+SvoZkxj6VPBnY+bOzFIN3lRjWdZ23q85ZHbEiifUtFy1Yc9Lzt0J/eraBKjC5jCdXYzrtMZ5leJ42j1ky2qgkRinMRnOWKOHvicHLrWeD3qBTo5QFSR/vI4IyrCk1EYvM7W8qhXE9nKVO3FKwIPDtQ2f98HgnKRaZxp+EfxbeifOmrjDHuuIwnodJIRBP1puk7LpGYpRRkeFsntbOUcaTMi8AHjxeqT+OGiRLAc9wOsL3L+JS/rVi9XgdzGxrSAEQ3uk4USSS6ZDO6lwO+5u/gxIvsnL4sj8QsgzLhRyicbFAra6QV8kcQSvkfLH5otP5xmo8IZqHR/Sit7UpXve3BmAoZPyn6IkKSiAABQBjwwUL1WGhXY+D69FUV9HQ/xYFzOpEjpUcz3C68in0e56DqwEvgZ7h4Mv+ceUT0CjN8B0IOkqGmdFZlRptls+MtE+TFLTmTpbxjDYDwdQAzU6WnuGujwQo4rqXNVlE64vABQMXYSl4CdhtKXBOHKHwoVlmeVuiZF0x6WOil8m/ikA8/bnZ0jkRPsoTKB54OJtccitKFXivSZ6BBcskoSJFnpFXKGBP0squ+JSTE4lngMPkEtx7IZ4mFXU6PFg6h1/2h0GxyKyIwDk63jkeHQ09eBcAkXPpIDVjwD9Jx3imtvWI0/Bu+LzHkQYzZVKCbQVQPsufxPBFMHxAcebEt/FEbL0TtAHsncVFl/QMT4mW+JnY0o5lJvxiKjxGyolTGTs8aQu5WxbhXLTQ54p+SxyPDj85hKcAuGNCnuQYoNBu5+Hkys+n05qVRXZUdKQx2FGPnh0eBc2gH+KtePG6J37myWIDPP42/0b9ZlnHDcawAbGozBdgeGob276KuJpnE+ZnxTtZ5nNRnYeP877NNM0Me33FcASwAqvBU8MqNIv6t20T4VlreK8SXL0cLQ1NQV9wdDz6fEQs74pmpIn/dOPsGs8ZbMI8ziKIOjE8hNUu66DeX48qKVC799GW5PMyyTOKOHkhHN85mPOrZjzg8Sq2QGo3IgtUdXyTFxFAIHxV5EgI3CNqCEWxEQb1AE56I5YMz+hBFee2cKxFQJExAUznuRrj5ub3B5+P9w72dz6OCQ1/yYhYx1A7hbCMh2xhBETnwHXU/mG1G0dXjzhOw3eN6AmlBhn+Tr9GhsGavf0xCNU+5AZ3MZrAnuLH4N2TPsZDsYYHAnfh2hAVxRXAKjAjDEF1ONICgbdhAFQJVLRk8LWSj20RBK2OEg7rkPu2EMRD/caKZOkFBMG0p2uhA3tBeI3i5PWVcTbTbE1ME1muFftvCTdxmvisuc+i2IhWcXDba79tzuvYkUh8O89B0H47+DQCU4w2/P3o172d/fGHw4P949H+e3SrlJGFkzIBu/5xd7zz8eNwF8kjfHk3m5PeBrDhyQCDe6BaEYWq9ovrsLGEV1oS6fUJeF3kEnpXWOwNhLshzjj9Kou7msmnfCBGu3g02j3Yf38knsJSMIJsekGwf9keYGoAnKrmvDUrO3bExAb3ueYGuLYMIifajwA9B60ok1mcQyDefynOQ3mJobpLBvH5W2XHy8k88O77wXYQLFFnMS2sRdKkiOAyyzBNVQRS3s1jYol4sjIziiFeUPOieJKGRSz8DzrbtifPwBEzB4U3wkAF8lbbZYPWcYh6k5SXQi6iHHyyQgTC65l41euRVXcmoYwFEOEvQdrIO3SE8RHizRvMvDnpbPhjegdOo0OuY0w2n4bQ/MHgZX4z5gc8mwHaGXhd5nnaIYOLv8yp4atJPpvngAykPxROcfiGWovwVfQRF1KPhKA9l4syym8yGLoJy8mlWtNhBgPMjY4A6Um1defBWIZYnzAvdLD2SFRnwBo8JsbUrI+7kOEFCLvl6ZAxD4jSg6L3xPf/kHl29qBIeiBaKZ/pdrsP3j3pdBCI4GHJKkPqsflC2cZHwtjrFjsEdQiyZZsmEsbXaHjQPXt9cs2u8s2vK1NV01Gw9Iq0vmvYD9wwh/j9uMBpHIba4ghG58A11sVQlQieYSaEwtfkFm5oHxjteXNJIS5rJqkxeQWM3kQjcKI4UuluKK/GnIhJFf8Ar7XuvuyprXmGH84T/xpmgjGHgJcCE4nRnI8Mjgvh/XpwcHx0fLjzuanIZK3tfdguJZF04D8wS8r6gsB4bQunzlI7Hn+UiVbgvxOjw8ODwyB6I2TQ3ThtJ+Ae2pg8n4G0djeC034wxyKARAPtZ6aMou07bOcqywk/je28//Xw4PfR4Xjv/TanJsaWUr4EmhvFBeTi8zSZhDofCm8g7v3QOi2xcBV8BlFL0NGBV8SXafr0qaNWSNhGwq+y7b18hmQ/E+4zFzwnxAwQhZu3cnEOHG17m8/EZqc2cSra3gvx6N8i+AgmOS62BREddASEqGihYTOMtAXO1GDfCr1/R6ThxQWEEjBt6YCHYqVtq8UdMS8wrVOPwJZ8Cv+gvXPFXBOmKl2Q3qWEg0sgFGANQj1+EwSaZeKmX3ETJBrLHqAGyeR7csgTfiB65DGXBMEStbK8G7ZacB5/LpIiBhs8AflSQUFJ5p/SWPjdNyEBrvFLNAXePURc4BOPd/Yg6PJ5tSAT4ifCg4mqnLEU7Ota9A4iZ3z/eef4N0jA8Y8r/nfnHztjihxcz/x2CesWLlboU7yKu4w5hGgYFsi/E+mr6EIRs2xQx5a5Aafycu+ZCHBzGQQwKtLsuiYh/3ORF4vZd05jFpdhFJahzzN/cCxRLCdFcg4+2Rw8yEMjqxOoUi3H2/8ghkPhsqi7EOFn+Q0oideGF1jrgJBez/mQp2l+g7PgAHGab017B/FHD5z1vRJOF21vASsANxU7KfohWAwFE+KKJVgQR5IfC6wVnjESIrBKWCJAY2TPa7ermU9FHzDoQQDFa6x5ASZCyjBhNUDxMUoiPpJYzvMsQtSQ9+xn8F7BOl4WbqpQztMFKJ4cBgtZBDQepMl5wJODSZr4agaKEcvQjbiedWfh7XgWoluiwlDvxeuXrzat6wgtcnFGZTwsE9yISn8eqd9CRyDKQygdqnJPvTsii1mGFqeZAQAZYYnh3e7Bp88HR6Px3qed/wHVQHtM4afO1B29AKMSBLetqPQVDm61m5oK+TNPVQUeNZF42LAJevdfd34fQfKGNrVBoT+1kPyw91GpbwV2vOCwqAqCZ5ykaQiLOVaofX+OUj9LpESL6YMiJXHJgxRu2TQvHRwfJzMIoNhGVptx7YaDHfpZxIaZv1RyQ1kUx8dK9zM5h8gdCWrd33ePMCnrjnDWctnSGWVNPyl17rJ9UiZjvZnRRUG101yiyULG0fF/9foe1ckAkimnsCzPwgIWWDlyFycoS43VtnuT/PpW3dkEY3Fq59QMbXUa4se1HjOHBeOmSMoYuDxblKbqrspxgL2fmIMh7QAjRrlrv16z+8Wu1zXDbR0wE3sq9QJzzg++4itVTXHxHIVDE8C5do3X6o3iNIWc6MYGPW2fNC5AYDMAJZobg6wUM6SXYuMpHr0qLVKgutapEBDecDwvcgi35bd9jNYDXKQRqK+1JGKeRJTUw1/K6dtzksI/wuuwY11RBbgy8GAWpeTBdViQASRnFaCjckEmprqkqspcPK65q6oPiueMEYf9VwkpJUB3K7UGFnOxxIfxIb9FtlWhb1UzsNMyIo6pMGyPfHmZzMg9Wxeg6rzrxXiFLKY50yKOx3IeTizH7n348vHj+NPo6AjNJx8xZa+gR2PttC3+Lop0eFmWc0jE+5tb3cHLF131N0jBIMgSNOUKwyH8Fyz3ZIEXc3I6Ey/J2gDfb+9Ea6Ml/H+Jz1+Ohf+baP3LD2+kH08GVZhA6/2yTCE6ALIjuS02ey3hAbgAUouA3nec74D/TbjfggunRH/RFCNAfEuHG9Bd24N1GaB5ITQEnSBanperkf0uG09I+IDFV8by8qGY0oQI5yVeLmlFnF+hMQcSp8nFAqsQoVHB5kplNZTu8p9IXEA+i7f63dspaA7eh3JwSpcNCny4iGAWr+gmeacS4qqiZ/lYhSJY4T/B+wDVsVMN3U2FLm8Q9+PBVALbLyRhggj4ED+IWz0K1KyjYgXtWgHHUAerra3NzoaUdau+vwixY8P/aC1ik9n827xVXLtbzMYGajKdLiAXl3r3HzCEdcyCQFJyhzEx4OqDvINJKYf36jwgyHoWzsK/8gySrcVtFy/oxskUkkwwaUmKfmfYWxoajQ8HMcS7ouYdNv4z5Os3bTY6lr/kq1wtHOuulpsQ0EV3KnsC+Z6qJoEdB36GAANkXgqPL/674gPYJSzT2k0CdgcDnMkiW1BArdCpjBXdFF/mKSTjOWAISgAa2RU7pWqdWL0ptrd2HW6GIYrMJT2JwrrWGD1DXxCuWQtHyb6v3vmi+3IMKdYpUOTMhQJ9i66uqfVNP9U/cNVY3zE/COw0SS02QzZSuzDv4v2i6xFYl0uUupJiQ7LwwJLcX3GRy2Hr64nonW14LYHPVAwbtkTvvr8JcV0oJ0mix7B28uqs27l/DSm47tS5xmad18K/wavuqv7iBp7ZAiswgWegP7S9CiwCC+bUp1IxmBNY0xfFQdNNMo/hNxhIepyFV7F9EcyjC5CqMJqBAU0uLkBASJ9KTkVA0PwZ1sKG6hqGtIT8pArdGnfL37rEhmNoXvo6YRSNy3w8BazPv7OO3lSXwivuujriMFMirroj9ARzJd0VXzIGR70PS6ofgXNnHFTNGgJbuqejsW4OXOHiNaRD1XhzCherrnnLoUG/5Q3EoyGPtuzl72wAWXyj62dYTF95R7oxu24MW49WGhmF8SzPIENJ8zCqzFpB0pzUOjvwdCnyo/wWQ7/3O8c74/d7h6Pd44PDvRHf7DTv5QOV6HGADTkNFmQeL7YfXzRmqL6Eg3/uY2sb8RAkawwxOpYH6sBUFEfYSsyuyiam6m6PV3Wtou9iFsJx9169cnTGoa7ybMqORruHo2MmSN1PCvcrbT7suuZ2ELvV+CB0Gk2tT754Kzj+BUYHYCyzOA2KMIvyWUD+gE5Nb0y0UIFQj6xer5rYCHbknAiLWa2WSZHg0S6vxbelYsC9nRk/DjaWAd0g4wwMHkOjKjaTKCEzItbhwoJ6xpVoRNGL+1LjrEx4xdzabE0syqGLomk92nep2mCsRsXUi3QdpotYYElUYvWQshAcxxPb24cUdX93BJH28Q4KJp0drQA6VwJuzFxx7U8bwyUQSDCfDtXg48fDjeXQo8Wu1zrNWnxIFeddj1YYE5dEcVYm5Z0yqxYNRkrR1pr767+RKNjFJbu4oMteR6ND9LlHeoPruEimd6qEUhZ3YquH0ZfK42Ch2cguln2jutWF6IGNtcmI1IqOKocauOuKNuoOEplsSo6PH4sNvImEuFvYFVuFCAicfS1RKTdfFjW0W7KqQvQ2h4AaVA089EzaJWUS5h/WKb7HV5BH2grVRCXInESQy2O0OnWzQfN1EmxpcQO0q6tfBgsQnoxLAkwS7El3lmoet1KMEY0wwzqtHscOAwpaNAtAhhkN0fbuGdZPP22QDC/h6JRW8gtlehSDNIRauxSEOykLCGFQTTJVLIMTZ9FVUUwFW+aaun4wFuN1x4b9/rtup8FN5rcpgBneVIrFK5tVD9uHkKwDV6x9wernwwASBbuzqypmefi+SvJUQxAOkg/GxCTJEopOqtFJVD2YVmfWM9gceTmDJVadsSICAU7Bg1/qHjnX+PkKJP1CKZqg1OFD4Gn//H+u2bFRVRP1cm33bpaiA2s0H61O0txoVl+xrLMGpOZVc3f0R6LLTd42oGEdLPsH20bquAmPFqtiXTHKUshxqHFPZSd8bYtFOBwD8Y0WE7x3x/bXKE7jMlaxXgAWEG9JgK/gSNZvovLYrtjFI7N2wcNAMcL73Wa9Ti1iH1pQn3RRis0esPhtm3kBUa3KpdbcDb8hx6sb3q2OOA2YynWgIBoGtcpYnkT8vvfx46p5q+oSa0NkVXTprXFXkGfzwyzM6HZtDmSloDUQD7RWeySVKaxgWDpj1TQBIbYouqypn1ne7TpKxQNaqL4VmMWhxPoOZe1V+6d4NxSvzQcDq8yqeV1qgFQuiVslf7RgPXOt4rU5XF2Z/xavHeTrRZHfTKWVvtRpm09iK7npgAy9fml9DIGHgPcMfoq3XtUymfwVW6sCMeh1Op9M5KdE362Ya/ZXcal6WjoKIl9bTIWP94zKZbnchTGoPg/ApjX1OcBE9Pwt1TJVSYJlbtMETN9w67XpDKuK3aYczFM2Ec3vMmXI0DodXcyuzq/pWP527RydlO2FdGuV9varDmhtEZsvyKiGbWUOlA/UavoqQqI6N0XZAxM0iCemjn0TgjVfNjXnP3eeU2F/bMS72OjUScHuAU2Ka670GAdzr0dVigSLFPgcRHWAte8IbDVfOZ91uh2g4GPr/qpRxLsGn6yCunnSkmRecG/Buhuyb9znVz6wMlyNvWocti/ZQgBlbkWsa7+GjKznoX1TRMziDKlqRqtHKymk68p0SaRvMR9SsK1jNsoKHTVxWG/sMVupAfx8xYrGOZjAdfytBkOn21jHBN+qYmm282iWtbSKVmkrlYJSK0DVXad2dGsRaX2huq3rY72Au9OMiWBgNGS2tyBSNsp23c5PkbGrUTDe8RpwjbZWxUz6qXnF4xBiyUk4jxkJXa3DTt32ydfts43Odvsk9P+CH+1t0fm53d3oBO5p390W9y614cIv93TgPhMut9ni4wt3GWAb1TyUaN1lJJ51NP8UIc/dtVu3sC8rcJ+4q+t54f2pu5ifumiSnolTV8axxKcT736ATX3PxPKMxpE4fHFPDbhyiYOIAU/GX2fUe2ehwMmwof/kZHuSlUW6fXYWBBfYpHFyeuqeBaenT4KLluG2JdqMoUoQ1zSF5RA+7H78cgROWyDiWvq3sQlUTTJ29n6w7V9CnFJe3sEg+q5LcITGtVVH+ONLXdJs/ZDiPQR+b7GlU1nV9s0mFcLz1tdTLHu1LL9In178kYPXD1MyOOd4SWx1FsKcQU9/WqiFsmkcdSpiRYO1b13qcaBTk1LTxSeDr1oy2QTTJyviVPd7B/OWSlGoW1QEa6q4FNuuL8nW+7lNKI2pmI6A7mKsrlbx3WrEqVbXCyQ2UuYYm4UImnOZA+HEMaI6Y60wlY0x++QAWxWbucyD4FZOFbgT38meN6sjrl2ZXKVAUcer6JxVY4IxEA4cBFVmtH0AvX3SFXtTYGCIjXyylAoZTDy4dI2yAqN5cbXNzakNT3LaDxwwU4EXdMX7XFd66FVeCFXO5msd+rgkqL53rPJw295yB069S/9v1JPs47X72bRcDNy6SK7pJdXNpsAWtdcpXdEU8QXIdVzE0TNxvsA72FjaKKD8mk5F0/bWaKRZ31Zaid5Kx+RVlt9kVXceSaFm1rrYtM+JyFbPBC26vIo0rJ3/WODF0rqkVn8X15Bu++4pioB86WixVc9iTFnnBaS9sEuIK+X1CzSO2NDt01ocXLodq6kGm+o1gCRzWmjI+r3uBv55NeC/W/C3g528Xjuhr2jVgo7q6FWPAfXxWipNjeTwJk+v4djKHCy3mor2GyQruwBXg8dJUqbruMABq/m9roqNT34WUn/8RNcPVgTG5al6tFZriQKB4Ssz04+1kMul+cRGeROhEh/eZfV7blSfE/0tFbCjdRibGLrdf/6q00Ke1L7TejpsdcVnsPrheXqHVU50dbN4lhd33VbVDF9ZHxYjZNNijt6PwWz7qpltqYq2CuNa3Ei4SDHPQejvjMA0xkls1repKWp2UYOWSwEjv4EE7VKlVL/8TEC6+8DZta1sHSVlA5Svjc8hCj6K1cYiUyiDCWDTA8f+Zb7BLSsweELxJeOqrmXVlA6XmuGhNbpNUJvbPWB1x/oeIctFnvno5kD1EC0mVn9tYTZUcqa/9LDYx99SDdf02uIO+L1d/ZsU9RHnIvMnYNBBOxQA0CnYh99uoHtWP3Uzrx4AqkFVYvoLhqAwL7gF3I9TOBkA2KnA6SW69mX29O4/Hx68/7ILIRV/Rud7/GZpLU4XaFs7ipyB4kwNa+KO8hH8wlX92xifeBti+G9QpHbFoYe/crDf8RzgPmiswL7r7xowTLEUAltMfE63+9uExhLsCW9UbzSHGfQem3yXqpiR1xs2FlmibgrNB0TvZ5BKvmBZlGWE/+cBrHxyZBOpv1YhtKvbk96+Fa3RwYeWc/IFoJ45O1Pg1FD1zahJzj/DrJTDxvej5u3JEf84cw5j/AyKQKC04oeEzug2nuDHKEOfmojleWJ/Zdz8lMg55nYWXHEUT4b93gwE7mSP6TwjTOLo17vhbJGWiQ8qVnRLdCylA1T89/yoUfQNpqxyz8HvMw6m695UTGEGwMThegaoBet4pwzPsNJvByBlUVhEB1yuUtH3U6Ufzii7Too8m4Fn/IA3pz6RHVej/w2b6tLQjWw5wsukFX4dcvwqP6E5lR/yYki9kuuY8rmI1/PF7m38W0irpnTuBehS9mjwundTyH98tLF5gckpWlVITiHt8aMCXlGGStYQc9bzZI7P/a3X3f7rbq/bDwabOB7F0xDkzlfO3Z+DZkpMHe/dc7CQ9TWD18HgJa7CuiW8Grxani3/eynFqvx/prV/WwTtD7/+lr5ancfrFVYLbpjehHfyh0ILPFn5JsDac/W7gbK483UKUDXzNSatfABf9U//PytYYhZMSQAA
runcmd:
- kafka-node units
