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
  content: H4sIAAAAAAACA518+1/buPLo7/4rpj7ZmlAcJ6Ev2Lp72Da9h7tt6QX6fRU2HxMr4ENiZ20HykK+f/udh2TLTtrueRZblkYzo3lpRkpRRnk5nl9Pi60u3Ds32Ww5V+NC5Uk0A7czcOE1/vnw27uT8YeD499Gxy48PECZL5VT3KUTZ+VY38JAlZPgOppeR36axSqYZvk8KsskvXRuo4KnGSdpqfJ8uShVzFPOsglOJTM68ifsbK0j0qWJc1Uu89S5zNUC/D+Kr/hFurhtLB8/hi/YtpWrKB5fqa9CzGD4HAZdF0LoD+AcsTefGZUsBv8gBb/8OgD/nzhi6IL/Ef/uujKcKAc/Bg88HDtN0nh8cTdeLhOblDgprguH/0VCLmbXCYKdQBCrmyBdzmYIHz5/Pnwbup37/zh6//nDaEyvyLFUrXDCDLBnMlFM8Bfo/ILYDuGc3tTXpHSSKWxtdbZuJ+DfwqtXrxA1ngw59BqJ6/4M5ZVKnWmUIOMKdaNygxRcRTcKvyYFXOTZtcq9gjHpwVtVRpMrGgiTbHEHURojry+yrNyHztasQCqQ7jSDjwcfRjsno+PDg/cg0yJTvkb5ZdF1kSGOmlxlFUIWj9Jorlo8IkKI/bMkReAKkB1vR/9x+GYUFHHw9SZeuZoSWXSCjvLEQyFJNT9v5mo7HfwMcUbgeMWFezyjxsSlFa/h/42HIqvPZQIbadeaLcYF0a8wQFoMYEMKTQ5J7E/KHBf1ohIRZDwt+KA/fIqvV0give4Oa/E564OHb5NlSa8B+FPYbU5QtJn1XdI3kCzYzwruTOz8xVnB8HUthk1dl+nqddZLrEkSfcvAwzFf+v5e5E/Pt0kFJldqcj3m1R7TWkYXs/YyF4I2KUmlFNVEC5Eo8A9h+GxvZ9gfdm1KtYiZ5X3EUEJbqYVYYu7guVYYt0O9ZMVtBQsCXxbd1o+OzFTAMjX4s/DPozu4aOuKcKwHx2oRJTkQnqI3SdlzjcQYo1JE88WssY6FmpRZjvDw9Vr/caSRmMLvuDrg+5eqLP5cs3rcgXpuGUgBEt7tOnEMyTTktboowsHz31CJl2kZPhsMAQ18uSxCMi4WqPURxXWyINAaOR+eP+12N4/mFeJ+tERP+3vP4eVgbwgdxOsP6EMNJQBEAcFYcMlCdXlBN+OADdzV1TQMNuNgWJ0UYy3Hc+qufQo/L7IkLdFLkGc4+vzxtPYJZJTm9C3N2P6ZHmInNpvl80rap8kMteauKNWcJiPB1ADrmSw9o1kfwazY+LEhi2R9CTgIcIhKkCFotwugPiom4SOzLPK2cohVQvqY6RXyr2MUT39RTel8AR/liRQPPZxNLrsVmV7PNclStGBpwagUkKXsFXKck7WyBx8ydiJq3nORI1FZ5vAkMcPr8GDlHH/+GAb5MrUiAufk9OB0dBJ28FuARC4Kh6gZI/7JbExralsPNYvuwt2+RBrClEk5Ax9B+SJ/HL6AwEcU5476qiaw9xpoApo7VXmPevIq8RA/hT3jWObg51PoCFKOmhXKkU57xN0yjxbgkc+FgQeno+MPDuMJCHfMyJMcExSe7SKaXPvZdNqwssSOmo6ZUgvo8LsjragZ/ACv4OnLPvwC8rYNQ9iX527XyDpNMMYJmEVltpxcNSe2fRVzNUsnws+ad0WZLaBeD5/6fZtphhn2eM1wDaANq83TilXOqn621pjejYb3a8HVw8nSSJckpbbRpxNmeQ/akSb901PpDa0z2oSFSmOMOlEqabQrOmjmN61aCvTsA7Il2aJMsjSamS60fBdozq/b8UCHRxFV9WxMFqrq+DbLY3AFXx05MgL3hBpBETZSo26gTojPSuAZPbDiXI/aPHA1YwLsLn0Nxu3J748+nR4efTx4P2Y0/JUgYi1DYxWiUoViYUDleZaz9of1bBJdPZI4jb61oieSGmL4a/MZGUZjDj+OUag+4t7gTpEJ7AsaqCOPBxQPKQMPBe7StSFqig1AOzBjDFF1JNJCgbdhINQCqfCK4PdaPvYhCLwuIdRc5IEtBCo0X6xIlj9gEMxzuhY6OBe4LE6dgTbOVTdbE2dJUW4U+28JN3PaV9ZaU6d2tMqN+52tV+1+XTsSUV8XGQraP44+jMKAbfjb0a+HBx/H746PPp6OPr4lt8o7smhSJmjX378ZH7x/H74h8ghfPZvNyc42suHxEKET1ZooUrW/u44YS/xkJJE/f0GvS1wi74qDO0Nwt+Fctl9lfmebfNkPKLKLJ6M3Rx/fnsATHNrtiuklwf77/nDlMqfqPq+qkV07YhKDu2u4ga4tVRPxkQxoF7WiTOYqWyLWz+AiKq4oVHfZIO6+0na8nCyCzv0g2A+CFeksbQttGy+KmKQoKrOZjkDKu4VilsDjtZ6xwnhB94vVZBblCvx3ohfNzvMoSYWD0BlRoBJC33bZqHUSot4m5RUUyzhDn6wRAT+ew4t+n626M4kKBUiEv0JpY+/QhcpHwM8/085bNp0tf0zfyGl02XWMSQSoScwfNl5lt2N5obUZkp3Bz2WWzbpscOlJr5p8mmTzRYbIPICEUxy+0SvD19GHygvTEqH2XC3LOLtNsek2KidXekyXGMwwt7swQZJZzapGVUSUn6g+mGDtEdRrIBo8Zsa4Df1aFtGl2rc9HTHmgVB60PR+8f1/Fll6/qBJeiBaZT/T6/UeOves00EAwcNKVIbV4/lTUlBGpLLXnjgEvQiFZ5smFsaXZHjIPXcG7Jpd7ZtfEqx1HSVLL6ThU8V+5IZZxB/EBU5rMfQUJ9i6QK6JLkY6RbADWc7C1+YWTWgvGM95e0UhrtZMVmP2ChS92dJv4kiju1FxPZaNmNhR5rXR3Wd9PbX08KNF4t9gTzTmBfgcmBQUzfnEYJVD59ejo9OT0+ODT21FJmut57HtdRIXThLT3ksYQQLT2bJw6q6M4/FHKXiB/xpGx8dHx0H8MxRBb/tsK0H3sEWb53OU1t52cDYIFh6NIQPtp1Uaxdh3nM4Vy0mPle28//X4CBNc48O3+7I1qWwp7ZdIc2OVj3O1mCWTyOyHottrtDDeWUmJq+ATilpCjg69In2czZ48cfSIAqcp8Knc6jzbIbJ3wN1x0XOmY4rCq6/F8gI5utV5vgPPu3ZHyk51nsKj/4XgvYoQl31gooMuYIhKFhono0gbqKcB+wrM/F2YRZeXGEpgt5WDHkqUdksP7sIip22dfgUXn/AfsncuLAxhOtOVZjBjHFwGoQEbEPr1myDILDM3/ZqbKNGU9kA1SCbfk0Pu8CPRY4+5YgiWqJXlXeh5uB5/LJNcoQ2eoHzpoKAk808uiJ8HVUhAY/ySTEHnHiMu9ImnB4cYdPkyGtiE+Al0sKNOZ6xAfJ3H3zBypu+fDk7/gRtw+uPC/z34j4MxRQ7YUj27jLVHgzX6SaFxHEsI0TQstP9OCl8+gSZm1aKOh7Th1F7urRCRFLigpYk0e261If9jmeXL+XdWY67KKI7KyJeeP1iWWBWTPLlQ4JuFJ3lo7eqAVMpzOh/fQRiCK6Luwj2ieAshdLbwA+U6YFX1eZfNZtkt9cIFpG6+1e01xh99dNb3Wjhdsr05jlC5jp0M/UkKEQghLqzQgjgF+7HAGtGpjAQEVgoLgp+h2W9rq+75BAaIQb/b1WOsfgFthLRhomyA5mOcxLIkqlhkaUyoEe9pZdif2csrws0ZysVsiYpXhMGyyANuD2bJRSCdg8ks8XUPEiORoVu4mffm0dfxPFqMdWKo//TlsxfPjZ+wRE6lnMbzfWJyrT+P9DOYCER7CK1D9d7TzE7IosWvxGleAchVVFJ49+bow6ejk9H48MPB/0HVIHvM4afZqTtmAEUlBG5fU+lrHNx6Nt01n+uuOsGjOxIP2zbBzP7rwW8j3LyRTW1R6E8tJN8dvtfqW4MdLyUsqoPguWzSDITlgjLUvr8gqZ8nRUEW0/cRD1VKIwG0aUbg1D5O5tGlTn/Wk0nuhoVDHnNVMfPvtdzwLoqHaoKQQQs1KYkg7/6+d0Kbst6Ieq1WEiy19ZO3zj2xT9pkbDYzJimoZ1oUKG7MOF7+3zuDjtuV9B+FypYsz6McB1h75B51IEnT2bb7avPrW3nnKhhTM3tPLdDWuxF+kusxfbRg3OZJqZDL82Vpsu46HUfY+wlztNIONGK8dx3YOTu7B0Jsh9sM0lRVKvUicy4vvuYrZ01p8AJfDAE0sM1r/UXaeAS7sWHf2CeDyzRpB6BMc7tRlGJO9HJsPKWl56dCAtWNToWByITjRZ5NVFF828do0eVB35+KsWsDtsRlkcS046e/vOHfWrCI/jO6ibpW/SqgkUEHe/F+PbiJcraO7MkC8mIu+Gpq8q3S7ku7Zr1sx6sFEYxkT3CdkMYSdNfoPPFf16x8bA/lKxFaqZOVULD3bEycUFGtSewXV8mc2GxXR4m2tUy9Rpb2QNNcqXGxiCaW1++8+/z+/fjD6OSEbKskupPp+GIWpddaGmh/g4OujaGhaeydOESLkmopRu4W12S7ENdpcrmkTXdUSVx7pFYSER79J4bLpAQqYve+TgugAhxpp8mta/DRMk5KPaKXZGQ71uqYlkvRKKLR+QONLa6jcuqmuylolGCyzGeghtMC5eOyIEwYAR/dJXzVrUTNBirW0XbsXoY6Gm1NbWauSdk06vuDCDuxc482IjaZL77NW821u+V8XEFNptNlmcwKPepHDGE5sSGQlNA74+r7hUIlKcN7WQ+KKXaiefRnls6SdPm1R/UokrllikqazMjMhv2VobF2WWrBJdB2yZb+wfjBVoSu5R7ocyUcGyupbQjkkbq1hqSZrkiS2YpKqkSSzBfQkTp3D96hplFW0q6J2wX7pEDaloWKDToGuH6Hq2wWF5AhhjmQjenBAc+zsTBqT+06cvaDKTLQRRQ2nQQxPYQZG8dOE21/mwc99DGUmhRrFThQlH0xctGuyprCNm/3adTYlFQfgA5WzCo2U89mfRhpI4/IYPkkCQcHa5AsPCgD9afKsyL0fv8C/fPtjgf0zrmf0IP+/eD5ykP2TZLEtFGq4MV5r3v/cuVVB1Nu6GzKS/BvqbJbpxvcoFNNQQmHoFNBf9jq1GAJWLAgmbUYzHjWx4AkRrhNFgqf/Uhe59G1suue0rpEqYriOZR5cnmpctGnkiNvEjR/TqmfkLpqLRHLTxOul1I312xZINs1TieK43GZjaeI9cV3xvGXqmW9VFwvcZRqEdeHAXSHugLbg88pN0qpf8XpkmiiBAedovWVlKW4rZchVyRXO1lY7e0ukpu5kSnDCn2vM4RHobR69vDXNoBU3epdGeeO299EN+Y3rWbr1do1xZGaZ6mfq1kWxbVZy1maE1W0dnEkQvzAwczbg9OD8dvD49Gb06Pjw5EUMtpl6EDvaySeLKOS8g8/Lfd/umz2MGX4o//E0FmXqFGyxhiSqrzVVcclgm1Bm4myjakuZcmonpXjXM4jXO7+ixe6mFpVrmzKsMJwPDoVgnQ5DtzfefKw55oxhKJeCLNrzHnjBK9AIjpkdIDGMlWzII/SOJsH7A9o1TQQTQutWdWyXk00uQyaUbYAlLvxKCtVvdrZJPW11Ay4tzeCPwXbq4ALptQD8aUNgrvOJN5/VCLWlX20fqeRSDl7cb/QOGsTbjG30dsQS3LokmharwaCFd2xXSJy/mqYaOcdMPeclFXMaO9CTX4ETzmRtzrRBSvia63L6xF2gMqQYdbgzmd7QzV3lEufbRm3yD5RW5kkXj9S2T59cnL0+fjNyD6QoQNSwYhEvsbKoCjFZFMbviGY1ZRdt15FafQp1l814+e6FGJPoleurfjG7a6zQ1ci7A1lu48sZnMlWvr5LUSaKNtJBR142BtJ3dTU3fvWMgfSKViRNvN23uRawBIO17YsjDgCHU9my6KkCZJ6feH1RmZrDV7/YLbnmxm1WpvMYpQuM4SeZ6Wo6Y0cF7cLG7mgCs/7sv3ScERguEXD0RyuOK8tihydUPmYohlFW2DrgNIY+xGG2MpFp5lODWiQdSgrOOz2dYGvxpdm0JD0opoC7Y97shgxCTZz7tcxJmKbpK40ZWhjzGCEtTaQAIpvkliOAj5csYsZH039NBodn/z0E2yvSEsfhc02UXx7WoZmVk1KRTRdAXaFqTqxqN8FTHv673leqksHOwGISOsCtxFhtiTGNdlyjY0oRkg3+EUMOzhnhR9PViXDww7TCHZRIfS0slCahJLkc0nlxYpyZ6f4olIUAAnJyDnpbYLZL308Gr8fHbwlQKZCtOUPHjh56q1JgkU8CSrtO0KXKko759tnF3Wi++zCdapRTY5XxRiT2bePCGj90YvOb+OqFuYGx/pxHzpm+uARh9gVGQ+HRW5/XnDB9f3RyamPsmKO3sk8OpqxjZ0seHvq7675lgn8ySfrI+A17daB3U+ANb+ahLPfzk6eeHIMeQc/pXX9cck5KDveqDhL5x2M8GwWJr2hNJREZCX0RmwzV2vmNbgFlR44q7bJsTfXyDqH/gm/rarj/zg6RcHlFZBAQcMB4mTnnobv+7YKr3rwhmQPkrKQLX46UTvw9uMJkNvPYz4XvMhy2QA0rNPaUSovzXi/7EEU08479E44542M0LtpTWnPc760paNtbJNpZaMbp5W8SA7rZ1PGWRyNpw8X2LaIs1Scab4B4jS9WwID4f9CvSL4kSS2s2WvZRfOjXU3BOlEAM2MvNSzM+NQqXtwSEjRXmqWFeX+2vEANUM75Ut1tiCc9SpZeQUiGuT81Q7z/jZbzuh4WlQoZmQlUFlqhmhG9qAjaFY7T3s+W7mIHWFn2yyH5VxFzJIpca5D3agA/+URWp4zOKeSOy2VpS/UxbX1xm0c7mXlzdLZXXP9d+DiDpK4525YNhn/162arRNm4Sr7Q98ax30Nx+gDHXeXkvk8y5WWd+SiCG1StpYTlyOORU9ixAN0uXA+j1KipMaRuE7qOUHGU+LTCupxYZou2VqUKaWtHP7XkGO2PbbppoXhTuSOt0+PPh2+GdPCkAS3b8hIv9osw2t8+X+fj44/f/D7q24X0WnMY2HT9H12Rb2ukHqyx9qQrQ/GhsAKtt8P+hv+Q6cXnc3goVRFSXss3iDBsHm8/BtV73g5X/gIE3xfY1AXwmNc4ZhTNgTQwH1wtN8YgfdudHD6+Xg0fhC+PtTIHMbuvpxjsdwH8q+x2Mw/c/5LENLa53M/qqj71aPPx+VkKLVHs5kcofBr4bd2RmlWqvFU3Ta9ZVshWnyyneLvp9R3H35hj7j1S9jbfhfRdgebtgZnxcPWWfyk29tOUorle2aa8GzY7VLFnd0d+Ln2hYTPPh+HKsTKR9dK7AdpcKG0ru4Ann2aXImiIV8ASaiM2H5lqnCDmUz5UKSOpPf6kBSmsLRcECPWjeU3avE9NOQSUlUlGj2iSxPacDeVmOuA8r6KCdlb6tjSFlcBRMpnh7jVTh6xmEdFkyyp/Zpv8Lh5/qv9uaJ7Qo6AqNU9UJVP3vxj9OFAPHkPvuVsiWQbaFtyNDhfhA86Gir4thwOqhoSsLwuF71Fhmt4F1JcjGJEiFYgiReV7H19B24T12rV9dG/duBXSNSHir1A3V7kGcY488I+IMS69aOq8/eSH2SXaRJyL7obaPp836DVbUag3F9XLW0n2AJdxY0VFmmZpFLgFZJwzsY+XPI3zMgUua3b5bw4237DgiehK2jAVudeYP3tb9sdCmpXXdckneSD3strBhkIyJxNIsUY1J1ofZo48QrZ2QiKwmu31FwYm/GSCW9+/26c3+Im8ds6zmB4Y4jQ7+s1bDtFyrYAuWLNi5KZhUG2KO17OvXRhA59h/PWlRlq5BQz1d2SNKHku9U6ieuX6uKq2KFsybycJ6V9aqQmggBOFVYOzI0n16Sxa5DyhFJEE7n8EnRM+vm/XTNj+4wENA/f9O7mM3i1dpVkvZPhRvssja+mm0AaXrVnp3Qr9CQgsQGFTbCS6rDTmqYsQEtLBw96MEpn6II4DNaRtxzCRbNDbaQl8XKi8oID51jNVKlA55xyxWfeei5dxto8iS7T6h1RPQsNYjGi07rt0xd6kMlD0a3XvKRU1Ct4tSW8KDNdgtl00vdn9qb6+rKk5JuAiTpKjxkYbqdBgAu/Hb5/v6Y1ddl9cwVIPkN/PcNMZWR5wcCWz0oukKwZag34hbd2440Ib8IQUtrHRhwdJozNyRHzLvJe42vzgAaam99zFRV0fIGL0gYNCmlDeGmuf7eZ1U6U83U27Rf5OO4PB2xmLstqa3FJML7Ha4f4eplnt9Oiwr5N22Ki0tKi7RW8fGZdbadFYE89g449rEj+VNaoAIZ4nvEDuE3Rd2vm6i/NpC1ZaQ1RDqFNwackl3ZZrpypH9aXvVMYmMvdE8DQGMc3JcEyt7METV+497K652PWtzYcustzQvO7TAkFGm1f2uvXcix/+SQUEdfwQuaijPH26w5o46kj/iSHjuyEEZW77GNTZsPDB5OoiGQnmx4TA6o0vLNqa86/7jynUF+pM7PY6Nik8FQVKa7BVONghvPpW8roB/wexE2A1tEpW83XcN+s2wEJPl3EXjeKdDjMZ6ugZrUk2R/kpPim847fOJ1d+8DacDVBNjlsH5mMEFR1jM06xNmUkc08rC2oZpZYFetqUTNamSVVCagg+paLkEZXoSEXPR3dMWxe0zBTWal5e7eCGOlxLnXV0PlsrWPAmwM51XQd7mUN1dGqnspUWPlgtybITvnbEWlzIK8rW5sQ5K5RZSIEGDXp6W2Iutgqdt0uvxJj16NgZ2WBa11S1MzkR8MraX8AVUyiheJR1WEUune59eX3fbzksr/1JfL/xIetfej+stXb7gbu2cDdh3uXk3r45J4N3R1wWVL49am7CrxmcaJr+KcJ2XU3Tu3RLZvAfeyuj5eB92fucnHmkknagTO3UKqgty94aY2uaO3A6pzaiTj+cN/hxxU1EgbSmZ7OeddmUDA8q+n/8mV/kpb5bP/8PAiwgoYtZ2fueXB29ji49Ay3bdEWDGX9Nl3xyabQefP+8wk6bSS2lv59qv/oTsbOIj37/pWKZuXV3UoOWwz1Vmctb8Ke7QqC2vHVC/zjA7ys9+YFTWbBd+v3NHIsy9XOF4N37/czpBi82mvKNft/ZhgTRDM2Rxfg27fLqc+wjxxrKFzbdOqNih0r2lu7ZpRok2gdoaLrwkZuxUAH1AXOBqBfF6Y2xTcDIVg/wiSR7+bzSPbdQt1mNmomPrpTZc++5bwej9LodlxmI1XN1k7jSJ+rDAlnjjHVqehMlRfiT/sQIKVrO50HkGt7OqxnvrO1b+eW7LrQBgqEOj2K15mrgpb5cHAhOK9lrAdq9WPOP5dXEV3aKspCI1Pnd0hWsDXLr3WloeVnzgaBUyLkTtCDtxlz3XzKctBnuYCmZVC9oP5tm3qXbltj9gjNG9l/JRtnL699d8nIxbBxiXDjvUFzsRDZouc64/OJubpMKMerYiwpLOkAsiosFEh+f5wh3XyFsBa9tdtx1ymVFZyVLYXCrM3h/EC2KXsYlTc1gmnY2P8noFOVm7a8+jdQ2tJtH7yMYyS/cIzY6ncY8570UpU0S0Qji5unZDrp8q7PY6lx5Va+WF+gNgCS1PHIkA36vW3682Iof/fwb5cLE1sJ5ZrNjF19e1O/Bnxn01JpmpdWKpvdKCrtoF3XXcm6o2Sll6sdXk58rsqTxIHqonNbFS026N+q4D/kxe34zCSvbJveuv4Cvi/nRau7N8titap+TkH7GtDbIpll/be7dCVNPiM7vGNVRdhbg90XXY940vhNjieh14NPaPWjC6qbLUtyhHM1z/K7nldffK6tj4gRsWm5IN8oYPZ9fXGJ/XaNscUhbQ0KkEyuEZh2O4vN5itJmpo3pEGrFWDLP7ICXymPaj5+YiC9j8jZjdeWulrKhiRf258iEnwSq+1lqlHe7mrTg8v+ebFdKKQ9xkYyTAZXfSZZd+my+NKLN/qakDZv9ZHVXevueZpBlvrk5lD1CC0h1qVB9oRazkxVx2Kf/G5GuOFeJc1QhIPW7w+Ih0dA/mQWkXZoAJ5H88jXbXLP+tFc3DQNSDWqiuK/yzndQthcYuoKOHuIyYxVc+IZgOOjt5/fYMAlP5nid+TLqh6s62ddTc5QOGNjrbmjfYR8oKjLVN4721Rl9/2tmkMPf2Zov9UC4T4YrNC+mzvsFKZYCqFKHC2b8cE+o7FyQU9k316lHvKdLnSudKoja95WWKaJPiZb/VjE2zluNJ+KLBZlnKSSF5XIJtZ/rTRpT1cGMJ0J3ujoHZ5j+IxQz52DKXIqFCUxnZz/jNKyCFu/FVR9/XIiD+fOsZqjJjMIklb60RhnhMUl+uGB0OcLo8VFklp4QPui2KnUQWnEiZqEg/4cBe7LodB5zpio+Ne7cL6clYm/LBDLkhxL6SAV/z4/hKLvM2Wdew7dxT+arn+xmSIMwI7hZgZIv42804YnrPXbQUhpHOXxkSSzdPT9ROuHM0pvkjxL5yot31FJ22eyVdX6b7GpKQ292JYjKjWt8etY4tfiA5nT4l2Wh1xM38SUT7nazBf7qtpfQlqwDOQgfI82djVe9+4M9z8+2dgsp60rWdUdcHHb48c5fuL9K1tD2tFeJAt6H+y97A1e9vq9QTB8Tu2xmkYod7527v4CNbOgjeW9exEVqjlm+DIYPqNRmNWkT8MXq/PVvy+llLP/17T2L4ug/SMfP9bX5i3TzQprBDea3UZ3xY+EFilZv/9tzbl+RxwL0L7ZAgjVGzrx501wVtVVgN/1tjz85i+S0SC+ffv6212q1TDQvOs8mpbsrDynSgeE3sCzzmZ6VaC6P9zr7w09h+8IhJ65E8n3WfQ1GOtAN+h7Epo+OW8ApspuKr5gSoWeY/+UGMGvv7TufdC36pwIH2uG+oSz5+i7FKH328G73w7Gnw/Hnw5OTv7z6Pit5zQKYt6Pa3J6hLl8bw7mBLqLj1K3fzPsPe33dv9eXEXDZ8/31e5eHL0c9p9PJk9fTp6r4WRvb6J2Xwz2dp8pNd2LX6jp9EV88bzfj/b2dqfx7rMXsXp58eLZ8+FAxVPPaeWUbWrNKVdHqvv4zRwxsH9Hgu0wLQPseg4F/aEnVA566itfTevxrbg0QgL5bKLpMFzrIIu+I593v/HZc8xpyO/Dwr67BtTmr54jx6VCDx9J4f4/WqxokDtaAAA=
runcmd:
- kafka-node units
