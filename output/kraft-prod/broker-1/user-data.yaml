#cloud-config
# kafka-cloud-init: broker 1 of kraft-prod, kafka-1.example.internal, launch 7ce68a32
# Troubleshooting: sudo kafka-node status
# For Auto Scaling, set data.claim and route53, or a new node has no data.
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
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='541c4f2f-5914-6642-bdde-fd2ad88e13a9'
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
  content: H4sIAAAAAAACA518+1/buPLo7/4rpj7ZmlAcJ6Ev2Lp72Da9h7tt6QX6fRU2HxMr4ENiZ20HykK+f/udh2TLTtrueRZblkYzo3lpRkpRRnk5nl9Pi60u3Ds32Ww5V+NC5Uk0A7czcOE1/vnw27uT8YeD499Gxy48PECZL5VT3KUTZ+VY38JAlZPgOppeR36axSqYZvk8KsskvXRuo4KnGSdpqfJ8uShVzFPOsglOJTM68ifsbK0j0qWJc1Uu89S5zNUC/D+Kr/hFurhtLB8/hi/YtpWrKB5fqa9CzGD4HAZdF0LoD+AcsTefGZUsBv8gBb/8OgD/nzhi6IL/Ef/uujKcKAc/Bg88HDtN0nh8cTdeLhOblDgprguH/0VCLmbXCYKdQBCrmyBdzmYIHz5/Pnwbup37/zh6//nDaEyvyLFUrXDCDLBnMlFM8Bfo/ILYDuGc3tTXpHSSKWxtdbZuJ+DfwqtXrxA1ngw59BqJ6/4M5ZVKnWmUIOMKdaNygxRcRTcKvyYFXOTZtcq9gjHpwVtVRpMrGgiTbHEHURojry+yrNyHztasQCqQ7jSDjwcfRjsno+PDg/cg0yJTvkb5ZdF1kSGOmlxlFUIWj9Jorlo8IkKI/bMkReAKkB1vR/9x+GYUFHHw9SZeuZoSWXSCjvLEQyFJNT9v5mo7HfwMcUbgeMWFezyjxsSlFa/h/42HIqvPZQIbadeaLcYF0a8wQFoMYEMKTQ5J7E/KHBf1ohIRYjwu+KA/fIqvV0give4Oa/E564OHb5NlSa8B+FPYbU5QtJn1XdI3kCzYzwruTOz8xVnB8HUthk1dl+nqddZLrEkSfcvAwzFf+v5e5E/Pt0kFJldqcj3m1R7TWkYXs/YyF4I2KUmlFNVEC5Eo8A9h+GxvZ9gfdm1KtYiZ5X3EUEJbqYVYYu7guVYYt0O9ZMVtBQsC31500Y+OzFTAMjX4s/DPozu4aOuKcKwHx2oRJTkQnqI3SdlzjcQYo1JE88WssY6FmpRZjvDw9Vr/caSRmMLvuDrg+5eqLP5cs3rcgXpuGUgBEt7tOnEMyTTktboowsHz31CJl2kZPhsMAQ18uSxCMi4WqPURxXWyINAaOR+eP+12N4/mFeJ+tERP+3vP4eVgbwgdxOsP6EMNJQBEAcFYcMlCdXlBN+OADdzV1TQMNuNgWJ0UYy3Hc+qufQo/L7IkLdFLkGc4+vzxtPYJZJTm9C3N2P6ZHmInNpvl80rap8kMteauKNWcJiPB1ADrmSw9o1kfwazY+LEhi2R9CTgIcIhKkCFotwugPiom4SOzLPK2cohVQvqY6RXyr2MUT39RTel8AR/liRQPPZxNLrsVmV7PNclStGBpwagUkKXsFXKck7WyBx8ydiJq3nORI1FZ5vAkMcPr8GDlHH/+GAb5MrUiAufk9OB0dBJ28FuARC4Kh6gZI/7JbExralsPNYvuwt2+RBrClEk5Ax9B+SJ/HL6AwEcU5476qiaw9xpoApo7VXmPevIq8RA/hT3jWObg51PoCFKOmhXKkU57xN0yjxbgkc+FgQeno+MPDuMJCHfMyJMcExSe7SKaXPvZdNqwssSOmo6ZUgvo8LsjragZ/ACv4OnLPvwC8rYNQ9iX527XyDpNMMYJmEVltpxcNSe2fRVzNUsnws+ad0WZLaBeD5/6fZtphhn2eM1wDaANq83TilXOqn621pjejYb3a8HVw8nSSJckpbbRpxNmeQ/akSb901PpDa0z2oSFSmOMOlEqabQrOmjmN61aCvTsA7Il2aJMsjSamS60fBdozq/b8UCHRxFV9WxMFqrq+DbLY3AFXx05MgL3hBpBETZSo26gTojPSuAZPbDiXI/aPHA1YwLsLn0Nxu3J748+nR4efTx4P2Y0/JUgYi1DYxWiUoViYUDleZaz9of1bBJdPZI4jb61oieSGmL4a/MZGUZjDj+OUag+4t7gTpEJ7AsaqCOPBxQPKQMPBe7StSFqig1AOzBjDFF1JNJCgbdhINQCqfCK4PdaPvYhCLwuIdRc5IEtBCo0X6xIlj9gEMxzuhY6OBe4LE6dgTbOVTdbE2dJUW4U+28JN3PaV9ZaU6d2tMqN+52tV+1+XTsSUV8XGQraP44+jMKAbfjb0a+HBx/H746PPp6OPr4lt8o7smhSJmjX378ZH7x/H74h8ghfPZvNyc42suHxEKET1ZooUrW/u44YS/xkJJE/f0GvS1wi74qDO0Nwt+Fctl9lfmebfNkPKLKLJ6M3Rx/fnsATHNrtiuklwf77/nDlMqfqPq+qkV07YhKDu2u4ga4tVRPxkQxoF7WiTOYqWyLWz+AiKq4oVHfZIO6+0na8nCyCzv0g2A+CFeksbQttGy+KmKQoKrOZjkDKu4VilsDjtZ6xwnhB94vVZBblCvx3ohfNzvMoSYWD0BlRoBJC33bZqHUSot4m5RUUyzhDn6wRAT+ew4t+n626M4kKBUiEv0JpY+/QhcpHwM8/085bNp0tf0zfyGl02XWMSQSkicwfNl5lt2N5obUZkp3Bz2WWzbpscOlJr5p8mmTzRYbIPACHUxK+0SvD19GHygvTEqH2XC3LOLtNsek2KidXekyXGMwwt7swQZJZzapGVUSUn6g+mGDtEdRrIBo8Zsa4Df1aFtGl2rc9HTHmgVB60PR+8f1/Fll6/qBJeiBaZT/T6/UeOves00EAwcOKVUbU4/lTUlBGpLLXnjgEvQiFZ5smFsaXZHjIPXcG7Jpd7ZtfEqx1HSVLL6ThU8V+5IZZxB/EBU5rMfQUJ9i6QK6JLkY6RbADWc7C1+YWTWgvGM95e0UhrtZMVmP2ChS92dJv4kiju1FxPZaNmNhR5rXR3Wd9PbX08KNF4t9gTzTmBfgcmBQUzfnEYJVD59ejo9OT0+ODT21FJmttz6PtUhIXThLT3ksYQQLT2bJw6q6M4/FHKXiB/xpGx8dHx0H8MxRBb/tsK0H3sEWb53OU1t52cDYIFh6NIQPtp1Uaxdh3nM4Vy0mPle28//X4CBNc48O3+7I1qWwp7ZdIc2OVj3O1mCWTyOyHottrtDDeWUmJq+ATilpCjg69In2czZ48cfSIAqcp8Knc6jzbIbJ3wN1x0XOmY4rCq6/F8gI5utV5vgPPu3ZHyk51nsKj/4XgvYoQl31gooMuYIhKFhono0gbqKcB+wrM/F2YRZeXGEpgt5WDHkqUdksP7sIip22dfgUXn/AfsncuLAxhOtOVZjBjHFwGoQEbEPr1myDILDM3/ZqbKNGU9kA1SCbfk0Pu8CPRY4+5YgiWqJXlXeh5uB5/LJNcoQ2eoHzpoKAk808uiJ8HVUhAY/ySTEHnHiMu9ImnB4cYdPkyGtiE+Al0sKNOZ6xAfJ3H3zBypu+fDk7/gRtw+uPC/z34j4MxRQ7YUj27jLVHgzX6SaFxHEsI0TQstP9OCl8+gSZm1aKOh7Th1F7urRCRFLigpYk0e261If9jmeXL+XdWY67KKI7KyJeeP1iWWBWTPLlQ4JuFJ3lo7eqAVMpzOh/fQRiCK6Luwj2ieAshdLbwA+U6YFX1eZfNZtkt9qIFpG6+1e01xh99dNb3Wjhdsr05jlC5iZ00/UkKEQghLqzQgjgF+7HAGtGpjAQEVgoLgp+h2W9rq+75BAaIQb/b1WOsfgFthLRhomyA5mOcxLIkqlhkaUyoEe9pZdif2csrws0ZysVsiYpXhMGyyANuD2bJRSCdg8ks8XUPEiORoVu4mffm0dfxPFqMdWKo//TlsxfPjZ+wRE6lnMbzfWJyrT+P9DOYCER7CK1D9d7TzE7IosWvxGleAchVVFJ49+bow6ejk9H48MPB/0HVIHvM4afZqTtmAEUlBG5fU+lrHNx6Nt01n+uuOsGjOxIP2zbBzP7rwW8j3LyRTW1R6E8tJN8dvtfqW4MdLyUsqoPguWzSDITlgjLUvr8gqZ8nRUEW0/cRD1VKIwG0aUbg1D5O5tGlTn/Wk0nuhoVDHnNVMfPvtdzwLoqHaoKQQQs1KYkg7/6+d0Kbst6Ieq1WEiy19ZO3zj2xT9pkbDYzJimoZ1oUKG7MOF7+3zuDjtuV9B+FypYsz6McB1h75B51IEnT2bb7avPrW3nnKhhTM3tPLdDWuxF+kusxfbRg3OZJqZDL82Vpsu46HUfY+wlztNIONGK8dx3YOTu7B0Jsh9sM0lRVKvUicy4vvuYrZ01p8AJfDAE0sM1r/UXaeAS7sWHf2CeDyzRpB6BMc7tRlGJO9HJsPKWl56dCAtWNToWByITjRZ5NVFF828do0eVBgkB7rCURiySmTT395T391oKl8J/RTdS1SlQBjQw62Iu35MFNlLMBZGcVkKNywVdTk1KVdl/aNXdlx13xXDCSsP86IaUk6K5Ra2KxLkv52B7KV2JbpTFWzsDeljFxQkXF9tgvrpI5cdIugBJta8l4jSxtc6a5UuNiEU0sx9559/n9+/GH0ckJmU/JZSfT8cUsSq/1gtMWBgddG1tC09ibbYgWJZVLjGgtrsk8Ia7T5HJJ++qoEqr2SK0HWhrlTwyXSQlUp+59nRZANTZSQJM+1+CjZZyUekQvycg8rJUqa69hUES78gfaU1xH5dRNd1PQKMFkmc9ADacFysdlwZgQAj56RPiqW4maTVSsoe3YvQx1NNqa2sxck7Jp1PcHEXZiyh5tRGwyX3ybt5prd8v5uIKaTKfLMpkVetSPGMJyYkMgKaF3xtX3C4VKUob3sh4UNuxE8+jPLJ0l6fJrj0pOJHPLFJU0mZElDfsrQ2PtldSCq5ztqiz9gyGCrQhdywPQ50o4NhZL2xDI6XRrDUkzXXQkyxSVVGwkmS+gI6XsHrxDTaPEo132tmvySYG0LQsVG3QMcP0OV9ksLiBDDHMgG9ODA55nY+3Tntp15HgHU2SgiyhsOuxheggzNo6dJtqaN89y6JMmNSnWKnAsKFtf5KJdeDW1a97R06ixqZo+AJ2dmFVspp7NEjDSRk6PwfJhEfb/a5AsPCjJ9KfKsyL0fv8C/fPtjgf0zumd0IP+/eD5ykP2TZLEtFE24MV5r3v/cuVVZ09u6PjJS/BvqXhbZxTcoFNNQTmFoFNBf9jq1GAJWLAgmbUYzHjWJ30kDLhNFgqf/Uhe59G1skub0rpEqYriOZR5cnmpctGnkoNrEjR/TtmdkLpqLRHLTxOuV0s3l2VZINtlTCeK43GZjaeI9cV3xvGXqmW9GlwvcZRqEdf1ft2hLrL24HPKjVLNX3FGJJoowUFnYX0llSdu62XIFUnHThZWe7uLpF9uZMqwQt/rDOFRKK2ePfy1DSBVt7zx0unh9jfRjflNq9l6tTZGcaTmWernapZFcW3WcpbmRBWtjRqJED9wMPP24PRg/PbwePTm9Oj4cCS1inalOdBbFwkZy6ikFMNPy/2fLps9TKX96D8xOtZVaJSsMUadKm91lbhEY1vQfqFsYyrVKj2qZ6Uxl/MIl7v/4oWul1bFKZsyLCIcj06FIF1xA/d3njzsuWYMoagXwmwMc94bwSuQiA4ZHaCxTNUsyKM0zuYB+wNaNQ1E00JrVrWsFwxNuoJmlCif0jMeJZ6qVzthpL6WmgH39l7vp2B7FXBNlHogvrQHcNeZxFuMSsS6slXW7zQSKWcv7hcaZ2PCa+Y2ehtiSQ5dEk3r1UCwoju2S0TOXw0T7dQCppeTsooZ7Y2mSYHgQSbyVie6JkV8rXV5PcIOUBkyTAzc+WxvqKyOcumzLeMW2QpqK5PE66cm2wdMTo4+H78Z2WcudEAqGJHI11gZFKVebMq/NwSzmrLr1qsojT7F+qtm/FxXO+xJ9Mq1Fd+43XV26GKDvWds95HFbK5ESz+/iUgDZTtvoAMPe6+om5q6e99a5kA6BSvSZt6xm3QKWMLh2paFEUeg48lsWZQ0QVKvL7zeyGytwesfzA58M6NWa5NZjNKVhNDzrCw0vZHj4nZhI9dM4Xlftl8aDguMtGg4msMV57VFkdMRKh9TNKNol2udQRpjP8IQW7muNNO7fw2yDmUFh92+ruHV+NIMGpJeVFOD/XFPFiMmwWbO/TrGRGyT1JWmDG2MGYyw1gYSQPFNEstRwIcrdjHj06efRqPjk59+gu0VaemjsNkmim9Py9DMqkk1iKYrwC4iVYcS9buAaU//Pc9LpedgJwARaV3DNiLMlsS4JluusRHFCOkGv4hhB+es8OPJqnx32GEawa4bhJ5WFsqEUB58Ltm6WFF67BRfVIoCICEZOSe9TTD7pY9H4/ejg7cEyBSBtvzBA+dHvTVJsIgnQaV9R+hS0WjnfPvsos5ln124TjWqyfGq3mKS9/YpAK0/etH5bVyVu9zgWD/uQ8dMHzziELsi4+GwyO3PC66pvj86OfVRVszpOplHRzO2sZMFb0/93TXfMoE/+WR9yrum3TqT+wmwrFeTcPbb2ckTT04a7+CntC4xLjkHZccbFWfpSIMRns3CpDeUhpKIrITeiG3mas28Breg0gNn1TY59uYaWefQP+G3VXX8H0enKLi8AhIoaDhAnOzc0/B931bhVQ/ekOxBUhayxU8nagfefjwBcvt5zEd/F1kuG4CGdVo7LeWlGe+XPYhi2nmH3gmntZERejetKe15zpe2dLSNbTKtbHTjQJIXyXn8bMo4i6Px9PkB2xZxloqTyTdAnKZ3S2Ag/F+oVwQ/ksR2tuy17MK5se6GIJ0IoJmRl3p2ZhwqdQ8OCSnaS82yotxfOwGgZminfCnAFoSzXiUrr0BEgxyx2mHe32bLGZ1AiwrFjKwEKkvNEM3IHnQEzWrnac9nKxexI+xsm+WwnKuIWTIlznWoG9XYvzxCy3MG51RVp6Wy9IW6uLbeuI3zu6y8WTq7a67/DlzcQRL33A3LJuP/ulWzdcIsXGV/6FvjRK/hGH2gE+1SFZ9nudLyjlwUoU3K1nLicsSx6EmMeICuCM7nUUqU1DgS10k9J8h4SnxaQT0uTNMlW4sypbSVw/8acsy2xzbdtDDcidzx9unRp8M3Y1oYkuD2JRjpV5tleI0v/+/z0fHnD35/1e0iOo15LGyavs8umtdFUE/2WBuy9cHYEFjB9vtBf8N/6ICisxk8lKooaY/FGyQYNk+Qf6OwHS/nCx9hgu9rDOpad4wrHHPKhgAauA+O9hsj8N6NDk4/H4/GD8LXhxqZw9jdl6MqlvtA/jUWm/lnjngJQlr7fOrHRXO/evT5RJwMpfZoNpNTEn4t/NbOKM1KNZ6q26a3bCtEi0+2U/z9lPruwy/sEbd+CXvb7yLa7mDT1uCseNg6i590e9tJSrF8z0wTng27XSqqs7sDP9e+kPDZ5xNPhVj56FqJ/SANLpTW1R3A402TK1E05AsgCZUR269MFW4wkymfe9SR9F4fksIUlpYLYsS6sfxGub2HhlxCqqpEo0d0aUIb7qYqch1Q3lcxIXtLHVva4iqASPnsELfaySMW86hokiXlXfMNHjePeLU/V3RPyBEQtboHqvLJm3+MPhyIJ+/Bt5wtkWwDbUuOBueL8EFHQwXflsNBVUMCltflorfIcA3vQoqLUYwI0Qok8aKSva/vwG3iWq26Pt3XDvwKifpQsReo24s8wxhnXthngFi3flRY/l7yg+wyTULuRXcDTZ/vG7S6zQiU+5uqZe0E26CruLHCIi2TVGq4QhLO2diHS/6GGZkit3W7HAln229Y8CR0BQ3Y6twLrL/9bbtDQe2q65qkk3zQe3nNIAMBmbNJpBiDuhOtTxMnWiE7GyFReOWWmgtjM14y4c3v34vz29wkflsnFgxvDBH6fb1MbadI2RYgV6x5UTKzMMgWpX0Vpz590KHvcN68FcONnGKmuluSJpR8t1oncf1S3U0VO5QtmZfzpLQPhtREEMCpwsqBudTkmjR2DVKeSIpwIpdfgo5JP/+3a2ZsH4OA5vma3t18Bq/WbousdzLcaB+X8dV0E0jDq/bslG6FngQkNqCwCVZSHXZa05QFaGnpGEMPRukMXRCHwTrylnO2aHaojbQkXk5UXnDgHKuZKhXonFOu+Fhbz6X7Vpsn0WVavSOqZ6FBLEZ0ILd9wEIPMnkoutial5SKegWvtoQXZaZLMJsO8/7M3lTfUJaUfBMwUUfpMQPD7TQIcOG3w/fv17SmLrtvrgDJZ+ivZ5ipjCwvGNjyccgFkjVDrQG/8NYutRHhTRhCSvsQiqPDhLE5h2LeRd5rfG0e0EBzuXuuooKOL3BR2qBBIW0IL80N7zaz2olyvrGm/SKfuP3hgM3MZVltLS4Jxvd47RBfL/PsdlpU2LdpW0xUWlq0vYKXz6zb67QI7Kln0LGHFcmfyhoVwBCPLH4Atyn6bs1c/aWZtCUrrSHKObMp+JTk0i6L7Ljc/3+A+paRvr89AQyNcXxTEixzO0vQ9IV7L6urPGZ9a8OhuzwnNL/LlFCg0falvX4tx/KXDzsRcQ0vZO7CGG+/7oA2njriT3LoyE4YUbnLPoRlNjx0MImLSHay6TExoErDO6u25vzrznMK9a05M4uNjk0KT1WR4hpMNQ5mOB+wpYx+wO9B3ARoHZ2y1Xwd9426HZDg013rdaNIh8N8tgpqZktS/UEOg2860viNA9i1D6wNVxNkk8P2qcgIQVXH2Kxzmk0Z2czD2oJqZolVsW4PNaOVWVKVgAqib7kIaXQVGnLR09Edw+ZNDDOVlZq3dyuIkR7nUlcNnY/POga8OZBTTdfhXvVQE63qqUyFlc9ua4LslL8dkTYH8rqytQlBrhNVJkKAUZOe3oaoi61i1+3yKzF2PQp2Vha41j1EzUx+NLyS9gdQxSRaKB5VHUahq5VbX37fx3ss+1tfIv9PfNjah+4vW73tbuCeDdx9uHc5qYdP7tnQ3QGXJYVfn7qrwGsWJ7qGf5qQXXfj1B5dpAncx+76eBl4f+YuF2cumaQdOHMLpQp6+4L30ugW1g6szrmdiKMP9x1+XFEjYSCd6emcd20GBcOzmv4vX/YnaZnP9s/PgwAraNhyduaeB2dnj4NLz3DbFm3BUNZv0y2ebAqdN+8/n6DTRmJr6d+n+o/uZOws0rPvX6loVl7dreSwxVBvddbyJuzZriCoHV+9wD8+o8t6b17QZBZ8fX5PI8eyXO18MXj3fj9DisGrvabcpP9nhjFBNGNzdAG+fYGc+gz7yLGGwrVNp96o2LGivbVrRok2idYRKroRbORWDHRAXeBsAPp1YWpTfPkPgvUjTBL5bj6PZF8f1G1mo2bioztV9uyLzOvxKI1ux2U2UtVs7TSO9LnKkHDmGFOdis5UeaGxeOwAKV3b6TyA3MzTYT3zna19O7dk14U2UCDU6VG8zlwVtMyHgwvBeS1jPVCrH3P+ubyK6F5WURYamTq/Q7KCrVl+rSsNLT9zNgicEiF3gh68zZjr5lOWgz7LBTwtgeoF9c/X1Lt02xqzR2hcuv5L2Th7ee3rSUYuho17ghuvBpq7g8gWPdcZn0/M1WVCOV4VY0lhSQeQVWGhQPL74wzp5luCteitXYC7Tqms4KxsKRRmbQ7nB7JN2cOovKkRTMPG/j8BnarctOXVP3PSlm774GUcI/mFY8RWv8OY96SXqqRZIhpZ3Dwl00n3c30eS40rt/LF+o60AZCkjkeGbNDvbdOfF0P5u4d/u1yY2Eoo12xm7OoLmvo14GuZlkrTvLRS2exGUWkH7bruStYdJSu9XO3wcuJzVZ4kDlR3mduqaLFB/xwF/yEvbsdnJnll2/TWDRfwfTkvWl2vWRarVfWLCdrXgN4WySzrP88llTT9GdnhHasqwt4a7L7oesSTxs9uPAm9HnxCqx9dUN1sWZIjnKt5lt/1vPpuc219RIyITcsF+UYBs+/ru0nst2uMaw4Za1CAZHKNwLTbWWw23zrS1LwhDVqtAFv+kRX4SnlU8/ETA+l9RM5uvJnU1VI2JPna/hSR4JNYbS9TjfJ2V5seXPbPi+1CIe0xNpJhMrjqM8m6S5fFl1680deEtHmrj6zuWtfL0wyy1Cc3h6pHaAmxLg2yJ9RyZqo6FvvkpzHCDVcnaYYiHLR+YkA8PALyJ7OItEMD8DyaR75uk3vWj+ZupmlAqlFVFP9dzukWwuYSU1fA2UNMZqyaE88AHB+9/fwGAy75VRS/I19W9WBdP+tqcobCGRtrzR3tI+QDRV2m8t7Zpiq772/VHHr4M0P7rRYI98FghfbdXFOnMMVSCFXiaNmMD/YZjZULeiL7gir1kO90Z3OlUx1Z87bCMk30Mdnq9yDeznGj+VRksSjjJJW8qEQ2sf5rpUl7ujKA6UzwRkfv8BzDZ4R67hxMkVOhKInp5PxnlJZF2Po5oOrrlxN5OHeO1Rw1mUGQtNLvwjgjLC7RbwuEPt8JLS6S1MID2nfBTqUOSiNO1CQc9OcocF8Ohc5zxkTFv96F8+WsTPxlgViW5FhKB6n49/khFH2fKevcc+i6/dHU/rLOFGEAdgw3M0D6beSdNjxhrd8OQkrjKI+PJJmlo+8nWj+cUXqT5Fk6V2n5jkraPpOtqtZ/i01NaejFthxRqWmNX8cSvxYfyJwW77I85GL6JqZ8ytVmvthX1f4S0oJlIAfhe7Sxq/G6d2e4//HJxmY5bV3Jqu6Ai9seP87xE+9f2RrSjvYiWdD7YO9lb/Cy1+8NguFzao/VNEK587Vz9xeomQVtLO/di6hQzTHDl8HwGY2irCZ+Gr5Yna/+fSmlnP2/pLV/XQTt3/H4sb42L5JuVlgjuNHsNrorfiS0SMn6FW9rzvVr4FiA9s0WQKje0Ik/b4Kzqq4C/K635eE3f3SMBvEF29ff7lKthoHmXefRtGRn5TlVOiD0Bp51NtOrAtX94V5/b+g5fEcg9MydSL7Poq/BWAe6Qd+T0PTJeQMwVXZT8QVTKvQc+9fCCH79pXXvg75V50T4WDPUJ5w9R9+lCL3fDt79djD+fDj+dHBy8p9Hx289p1EQ835ckzMj9P16czAn0F18lLr9m2Hvab+3+/fiKho+e76vdvfi6OWw/3wyefpy8lwNJ3t7E7X7YrC3+0yp6V78Qk2nL+KL5/1+tLe3O413n72I1cuLF8+eDwcqnnpOK6dsU2tOuTpS3cdv5oiB/VMRbIdpGWDXcyjoDz2hctBTX/lqWo9vxaUREshnE02H4VoHWfQd+bz7jc+eY05Dfh8W9t01oDZ/9Rw5LhV6+EgK9/8B45aSYx5aAAA=
runcmd:
- kafka-node units
