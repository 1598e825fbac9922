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
  content: H4sIAAAAAAACA518a1vbxrbwd/2KibYa2QRZtklIoFFaCs4pbwjwAOk+5wD1IywZtLElV5K5FHx++7suM6ORbNLu/SHB0tzWrFn3tUZFGeblcHo7Llpt8WTdZZP5NB4WcZ6EE2E7PVt8gj9fv3w+HX7dOfkyOLHF87Mo83lsFY/pyFpYRlvgx+XIvw3Ht6GXZlHsj7N8GpZlkl5b92FBywyTtIzzfD4r44iWnGQjWIpXtPhP4LSWAWnjwnlczvPUus7jmfD+KB6ghbvYTShfvxbn8K6Vx2E0vIkfeDO9/qbotW0RiG5PXAL0qplAySLh7aTCKx96wvsXjOjbwjuEvxs2D8edCy8SrnBh7DhJo+HV43A+T8ytRElxW1j0P2zkanKbwLQj4UfxnZ/OJxOYX3z7tr8X2M7Tb0cH374OhvgIGEvjBSyYCeiZjGLa8LlwfgJo++ISn+KHpLSSsWi1nNb9SHj34uPHjwAaLQYY+gSba/8oyps4tcZhAogr4rs4V0CJm/AuhtakEFd5dhvnbkGQdMReXIajGxwoRtnsUYRpBLi+yrJyWzitSQG7gH2nmTjc+TpYPx2c7O8cCF4WkPIQ5tdF2waEWPHoJtMAGThKw2ncwBFuBNE/SVKYPIZRT3uD3/Z3B34R+Q930cKWO5GHDrMDPdFQkaQSn3fTeC3t/SiiDKejE2fs0YoSEptOXM//DxoKqL6UCxhA28ZqERyIfBQ92IsxMW0FFxdJ5I3KHA71SpMIIh4OvNftv4XHG9giPm70K/K56AIJPYvRvMRHX3hjsVFfoGgi67tbX7Flhn5ScGdA50/WQvQ/VWRY53VerjpnecRyS8xvmXBhzHnX2wq98eUassDoJh7dDum0h3iW4dWkecwFg41MoplCLzRjihLevui/21rvd/vt2k6ZkNTxvqJZghpT02YRub1NyTC2g73kiRsM5vueeejMHw6vVIh5quAn4p+Gj+KqySuMsY44iWdhkguEk/kmKTu2phgpVIpwOpvUzrGIR2WWw3zweCv/WPIlSQp4htMRnncdl8WfS1KPx0HPlprJh42321YUiWQc0FldFUFv8wsw8Twtg3e9vijKsJwXAQoXY6rlEcVtMsOpJXCe2Hzbbr8wGk+I+uERve1ubYoPva0+CIoi/kN0RTWLLwAEmMacFyRUm4l2NQy2Q11tuYfeSztgVCfFUNLxFLtLnUK/ZxmoGtASqBmOvh2eVToBhdIU24DQkTJ0j/Yy1SixfKmpfZxMgGseizKe0mJAmGpCvZLBZ7jqKwGMuKqxRosofXFywZOLsBQ8BOR2IbBPHCHxoVhmelsgZd3y1oe0X97+bQTk6c30kta58JCegPFAw5nbJbUiWYHXGmUpSLC0IFAKkaWkFXJYk7iyI75mpETiKcAwugH1nos3SbU7ZR4srJNvh4Gfz1PDIrBOz3bOBqeBA20+bHJWWLibIcCfTIZ4pqb0iCfhY7DRZUuDkTIqQbbCVB7TX4Hmi+D5AcSpFT/EI7H1SdACsHYa5x3iMzwlGuKlYksplqnw8rFwGCgrnhSxxZ22ELtlHs6EizpX9FxxNjj5ahGcAuYdEvBExzALrXYVjm69bDyuSVlER7WPSQxy1KFni98CZ9AP8VG8/dAVP3FnsQYaf5t/I38zreMCQ1iAUFRmcxA8tYVNXUVYzdIR47PCXVFmM1Gdh4f9XkaaQoY5vkI4TrA0VwOnGlUoFtVvUybCs+LwbkW4ajhKGuqCuuD0bHB8SijviKalif914vQOzxlkwixOI7A60TyE0TbzoFpfvZVUIFfvoSzJZmWSpWRx8kA4visQ57dNe8DhUSyB5Gq0LWDV4X2WRzADwSstRwLgCUHDWSQa4aV6gZ1+FAueT/NBZee6+M6lSRExPnTnvgri5uJPR8dn+0eHOwdDAsNbMCDGMdROISzjgCWMAOscsI7cH1SrsXX1iu00bGtYT0g1iPBPqhkRBmP2D4dAVIfgGzzGKAK7Eh/9T697aA/Faj4guGvbnFHuuJqwMswIQmAdtrSA4M05YNYCduEW/u8VfWwL33fbkjiMQ+6ZRBAHqsWwZKkBjGBa0zbAgbXAvEZycnpSOOtuJidOkqJcSfYvETdhmvCssM+k2LBW8eW20/rY7Nc2LZH4YZYBof169HUAohhl+N7gl/2dw+Hnk6PDs8HhHqpV8sjCUZmAXD/YHe4cHAS7uD2Cl1czMemsARpe99G4h13LTSGr/WxbLCyhSVEiNZ+D1kUsoXaFwU5f2Gvikt2vMn+siXzyB2KUi6eD3aPDvVPxBoaCEGTRC4T983YfXQPAVNXnox7ZNi0mFrgbChug2lKwnGg9mmgDuKJMpnEGhnjvnbgKixs01W0SiBsfpRwvRzPfeer5276/QJ5Ft7BmSRMjgsosw8lEWiDl4ywmlIjXSz2jGOwF2S+KR5Mwj4X3WXnbZucpKGLGoHAGaKiA32qqbOA6NlHvk/JGFPMoA50sAQHzeired7sk1a1RWMQCNuEtgNpIO7SF1hHixx/R82ans6GPqQ2URptUx5BkPr1C8Qcvb7L7IT/g2fRRzkBzmWWTNglc/KVPDZtG2XSWATDg/pA5xeYbci3OL62POC/UmxC452ZeRtl9Cq/uw3J0I8e0GcEw51pbAPVMlHTnl3ERYnxCNyhj7ZWozoA5eEiIqUkfe16E10DshqZDxDwjSM9yv+ee968iSy+f5Zaeaa/kz3Q6nWfniXja94X/vGCWIfbYfCtl4yuh5bXLCkEeQuGaoomI8QMKHlTPTo9Usy1184dKVNV4FCS93FrP1ugHbOhD/L5dYDUOQy5xCm9ngDXmxVCGCNbRE0Lia2ILFzQPjNa8vyETlzmT2Ji0AlpvomE4kR0peTcsbofsiBXS/gFcK95915VLcw8vnCXeHfQEYQ4GLxkmBVpzHiI4zoXzy9HR2enZyc5xk5FJWpvrsFxKosKCfyCWpPQFgnFaBkzthVI83iAVru99EoOTk6MTP/pRFH5n7aKVgHpoofN8CdTaWfMvev4MgwAFCmgv1WEUJd9hOVtKTvipZefTLydHXwYnw/29bXZNtCwlfwk4N4pz8MVnk2QUKn8ovAe797N7UWLgyj8GUktQ0YFWxMbJ5M0bS44oYJkCfpUt5906bntd2Os2aE6wGcAK163F/Aow2nI218Vmu9ZxLFrOW/Hq/4R/ACI5zrcFbdpvCzBRUULDYmhpC+yppv0o1PptMQmvr8GUgG4LCzQUM21LDm6LWY5unXwEtGRj+A/lnS1mamMy0gXu3YRgsGkKObGaQj6+OAWKZcKmV2ETKBrDHsAGyeh7dMgd/oL0SGMuaAaD1MryMXBdOI8/5kkegwweAX1Jo6Ak8U9uLPzuaZMAx3gligLnCSwu0IlnO/tgdHk8WpAI8RLhQEcZzlgI1nUutYHljO3HO2e/ggOOf2zx/3Z+2xmS5WA7+rdNULs4WIJP9iquMmQToiFYwP9OCk9aF3Izi8buWDI35qm03B5vAtRcCgaMtDQ7thQKf2awnXgmZ5EqXriEzJusKLed/z0CjhkcA9PsHuwPDs+Gx0cnZ8AJxGhFfpeDbN5ArMIRi4+vN1xhok3PrwMAcVrE03qgiyJvxShPZmWwPK8048FzBsGIC5DpR2PQ9GuZy/HpMIniqXzZ+fxlZ2hs4Qis6d0zjiWuYySaoylq47aD8+IxMTi2WDE7hpJJyvxvln2hzVGwgSFiNANgofhjnuXzKccSK7u6s1YhZZslmk9WiH7ru0wYaXw/HE3mQAu5gSwSVCyuAhaiemAVazwW7iGii7pti4svF9Eb17TtWi1qEh8D8Y6NPpxpFqPp0GRKPb9X3MTA5xeWXe2gjv8KFH0EK+mnbWNMx5fi35cMr8B/+Czc80uXFC4mWAw6NwhmNpmDBCoCf17kPr33J8mVz5390STxZA/kJ2ame3E37UzDh+E0RP1MEbLu2w/v3m8aeRnFe3FK8UyMl9yLSpC8UiShTDGpKqUwqZxwtToCi+6WQuhUTwCucYl27u7R1+Oj08Fw/+vOf4GMQMVER6JCFpYaMJMEui136UkY7Go12TWfKlrmSJfsSDhsCEe1+i87XwbgxaJyaezQGxtAft4/kHKsmnY4Z/uw8gam7K2qGeYzDNV73gxtk2lSFKg6PA/giEt+SXanueeFhe+HyRQsyUJKJ7UYB7HY6qOfeayR+bOt6YbcSXYUpBBMixmyOWzIfXrqnKJ32hlgr8XCVa61aUUxQXaYH6XsXC1vVXRUrjQrUGQh4uj4f3d6DgUMYSYdV2JanoY5DDCCBR3sIFUWhh2fdBTAMwLw2iqNJ2ZwgWdb7obwcdBL92HCuM+TMgYsT+elTj/IuCRA7yX6YIg7UMZ/4lCIGbz82QxcNv0O5TkQeir2Ar3GD57EK4WPcfAMiUNtgIMONVzLFolpsr1Rn/e7hoAmWGCDTUuc9tx4yUwxxf2SkzDGo5cxVrLYV2pXmoQXHM7yDPyO4mVlq/gABykA6mMNipglEak4+MsabkZU+K/wLmwbuTofR/oO9KLYhH8X5iQAyYbyo7AMbaCJsYoty3gfv1fYlWEYiXOGiP2f24SYEma3K7YGFHPUyIP3Abci2iofoAqemP4pbY53odEegTZJpmSnGJlged71rIQEFv29cR7Hw2IWjgwLx/n87eBg+HVweorik4P6yXh4NQnTW3Xg4MvBoFstS3gZHXUQ4azEvJEirdktiieAdZxczzHAEGqiao6UfCCpkf9E4hpcVUzYdx7GQAuY6mS7k/IIcvpwHkEvHtFJsnZ1LFWwztAaEkSQK3+APIVzjK3q1eNYqMjFaJ6D8uqPC6CP64IgQQA80IjiQb2F3azaxRLYtdiM3h2aC9XSemW9lVWjvj8IoWNR9molYKPp7GXcSqw9zqdDPWsyHs/BzS60Afd9hDCdGDMQlcAzweqB/wFMUgZP8jzAbFgPp+GfWQp+1Pyhg7k3pLl5CkyaTFCSBt2F3qPWSkCGmAZqpqfxv4Aza4oR2oYG4CytIo5VWePmDKh02hWHgCsnA0UgmQCfIcwBNF8Ih3P6HfEZOA0jsGb+3yxOgDOZp3M0YRU4FftREvgmm4CfnQGEwAQgYzpip5RVEctJYHNp2+I6F9qRzr8TKayqelE9VO5vxVg4Spbm9aIWVXKjt/KiUW1moFUSn0IbOGqo0sfPAotIJgaanV49F97B1KHt0LQ2Rx9VkMScyYADo21/xnlWBO7v56J7uea4Ap8pzhW4ovvU2wRLJSxGSaLeYVjk/WWn/fQBvGtVhHOHdTgfhHePWewqtGL7jl4Cgyu+o2d/bjnVtDiZP6MSlArB7Jvqkic2A+6TWQy/QUDS4zS8jc0cL7+dA1WF0RQEaHJ9DQRC/FSycQ2E5k0xzBXIDAtxCUl+aYw00sYv5afhGJr5XCuMomGZDccA9dV3xlFLle9dUkDVEYepJHFZ+KA66GxzR3xLeToqa1hQaAjUFcMgw9FgqlEKjt51MsAKx6XBwK/eN7twHOqOlww0+K7TF68Cfuuawz+ZE4AvqUJjGCdfaiPemN41XhuPhmMUhfE0S8HmnmRhVIm1nKg5qRVt4OnW3fW9nbOd4d7+CXjhRyf7A07aNFPuvnRd2GQEKx1jLT/Mt3+4bvSQJQdH/zzEqjXCIVDWEKxOOKPGZNIuIWgL9BfKJqQybcejOkY8dz4F71h037+3lA0ts3Tmzk4HuyeDM96QilnYv9PiQcfWiT8dPXCUY0hVTZ74KNiiA0T7ICzTeOLnYRplU5/0AZ2aWpj2QrE/9WY5czqNyxAlMa7IVj66466rjX54NCNn8UMpEfBk+no/+GsLn5LD2APgRR/AXkYSuRiaxNrsKstnHIlCFLW4VyiYpQivkFvrrTaLdGgjaRqPZppUnSjKJZ3G/RtmohlasO7DpKxsRsPRdGTA+HRwgtrqVCbnEK8VLy9b2D4wQ3YX548eyRusLwC69EiW0Rt2BaWUkQWQzarNWqXN6dG3k92BWXxSeVwIEZB8BZUCkRPnKg+OKGzpJdt2dYr80kNbf1G3n6u0j7mITvvWGb9Su010yKzLUsGL6ZRIf9Q8iaYkeQmQuslvxA2k4VHzFeWrGu8+NY5ZRqb8BXEzZflUaNAgDtuULAQ4TKpCdrgdjWyuA15CtuTg5Qblga9G1GJpMQNRMqYWuK4RjscnUlz4i9FIyWOx2WX3S87DBMNWJM9TueGMeSVRqHAD3Fe0ZmL0co1irCHKIoAQK5fHiYpQ2I6csubnAAwbXZnMNNIHkmtxJj5UlYz+655ERuamCDlPyxDjZutbXcidGZFXVaNiDpScjxVhZMuhwQcnhtFC23k6HgxOTn/4QawtkEtfBY13xPjmsjSbOjWO6HIc1sym6erMCofalKyW/67mfer5/rovFisD3ihJGqpJB65nIewb5HYk1mXWgOCjxXQ+JnBoj8JMoASuintgqt3zUDxgtC6KMTx2Bg9xCgTAJhkqJ+kmKH/p8Gh4MNjZw4lUNqzl9Z4pPuouUYKxeSRU9DsCGwPs65drF1eOzvxdXNmWwRkmxnXiKYox/n8VmyFzyT/y0OlpqPN+tn8if4ITpZb3X5GJrbfxvF/kZvOMkssHR6dnHtCKKjPkdaQ1Ywo7deD1pb975i1t+KPZx+Xu1d7tWsLgoqy2cPHl4vSNq9MkF2mVa51zDMqwNzRmqbZDUdQLxEQOpdpJiFJCOWIrsVohr4YtoflAFtIYIsd0rgF1Fv4XvMyqw9+OzoBw6QTYUJDzCMSk84TDtz2ThRcdsYu0BxZ+wS4+6Id1sXd4KlDtA06wBhpLhzomeE2NxkVTLuh2PFxw6iL0vAP3lMLaWDbKrobcacclkVOjjqawBTmrZHStMssN+WJCNiaYWdG4spDClEUUpaJg8p1ATFPBjiFsg/8T1YlgI1CsRK08y7a4VNJdbUgGAnBlLENRkQhAHDB1R+wjUOhLTTDfuFQKEU9ATnmciS4IZlXvq+MKVOHLtWbrhPv7bD7BUjws26H6W0VQWaqGSER2hMNgas+ztp5xXIiOwFlTx2HmuonMUMedC4ewFoi181cgeS7EJZYXKEaW/IJdbJNv7FohMzFvlk4e6+e/Lq4eRRJ17BXHJsf/balW4wl1cEr+YFuttFlhjIqIsLSfygOmWR5LegcsMtGCy1s/TjgOLFRHPokADg4GgVKYwinBTioYCevAniNAfMqBe2XUYyGe2Qpn0uLAtXzBg+kkYMAjHjKX2Dxmc4CQ00TI9hKVBCNBgvsDxOpCsPA6TFKEawKaP3B1BRaTI4eDC1ZbSfnoUZmaogf9NorH4XyCiSmaxpWV0A490SlM4jKWswm5hw4TXEdtpcPZR1cM/nv/zNJjAZt/b2DAyUwymt5ZbSvNwOEbg1lTUxtLlLEy/UXa4fcz7LstfiLV0Pop6Kx9DtHuh1et3kXx3LqI3rQ7a8DWYNR21DLBRb/dBuVhkdwXXi6VAsKzTTVQfDxleBszIyEpI9sSaOvi/iaBg+OrV1kmYAuam7c1z4KnlYwfZXITTcqtLppxMsMClrqmZVNqRECTlKaJi1mWUq4Fw7sgElpsW+hchRzRlhUbet5V6dTKsnrSxpG0/MjIWlFQAHLUtPW0SwtQTOVJ6W1xnlO11eojKYJUb9b7HpFExN3KRKnzdLr76+DrDqs0xcDLWoeyvLVJ65Qjp/O4aEc4clZMEVUCsqeTKYKIdj7rzDI4w8cADUQgI3Jm1ZSIC7MWwK7DaldBHK73a1hABZs/2byczUsxyzNgh2lhVgURO/9lhvV7UQAQULQUhkOkiSv353kKrHbdFKP+Kn23bD2pqbUBpaEAqZJyMpO3BGvWHFIOZBAiU8C2fo9F4mS/KhS8CWxZpdJynniuf/xjzUHrbgGkLa01bpBOrUSQmqGmFiqSIgiqTjr/rmHi/J/hlnNQXZvW9YOpedhcdG+2f9fgbWCT8a1T96ZxKoNCZtVOla81Y4Us/EFjAeTsS5JRnVKRPBcYfd053PkvWPZ45/T0n0cne1iTAgokjKZJuo2FiivjZc8Wpeq84nQ8Ff0u0LoAN937IjxR1V9tdbtdX/qihbiwPIoBeDAwTkdoH9l/3v4KHZEUTdFSg9qoxvky/BXMj1PwTGGuSJYnOLsH307BCn5No37jgpag3+l3uq+LGKAEvXacZ2U2yiYBcONg99vJ/tn/DI9Pjs6Odo8OvOMDcPjOBv99tngNjD3ZBaYHGw+8JRR5uFOpSAbC3QPUvnoOJ5gkecQ7uQC7q3BNchco0DhjGJgFfjYrzYtQVcmDg+1VQEHen8GXFNfGZF+SJhTxr96OoupB3wxmmQ+LI91Ok9KsRqkIBiccxyXoJHmlzNax82pK+oUcO0IOxwffUTHv/7H1io3aC1Ev6uk8TicYFG7c1VnupLDRrNHB5P+KKRWumqtjjFd02Ek0Jwrq03J8xYylqlwEshHWTnTEIJ2Aumfbm819rnLG8Bu+A1ERzUdI0Gits0Ek8yc+aGOs9QS8np7trF5E5oaVG1atgoeBZITl0M2qDjlIBb/wWjEovM0uoPhji3FRZqqefkUp9Y9kuaj74cYFMjUxFXVgTE7OQTdLjIiz+LJ/cLCsSqpc/8q0k7wL010R1n4YF/wAXE7FqDPY1gS4BkSKu3ylUKqdag6DZ4zKF0uaZENV/KKemd7N2oQKBzRQXq2fxmGBNROUCa8C1uJTID7o+/XLyKpF5+m+oIrU0s3CvxqwGrlGiZM+XFW/9RKuLcTrdZ7djwsjJVjf22wUGwnDNtDQh3fGtwPwEMgqmuDl3WpYkfwZG6N8kPrt9letHSTp2xVy9fpmpBg1opyRi9vGwsPImjQPbL600K9u0+MdL3l7fiTALZUpg4oSDHE7SUD0BVsf9EWqqiRKFw1xl00E87tICXi2dluVPFXntxTZ/7sVVmgQmBpf3URSltWysl9Z6sRllFTpZEapMMdWq/ySKpWqoShzZUS4XutqJ/SgyUypcc6/b6iMhfltDl7FBKe+FbSv1VZsXfgpHSoVdiNbJcFIGj77UX3C2rV7k81XZF6WedtHwseb7stCESvSPJIKMvqvKEk3cCn+qjrKF8rfKx1YCa7GWisLw2dUneD9oWvnjOLQBo2sxqFZT0jI4qxjdXerbq1MEp13KnB/8xlZQdoMp0yrJTsG9XsweqkqH2B6hmxM4Dj+tAHPTjW7lnZ0ZBWQXs6hXsbQyjOgpWRal0zE6jKazjOY1n99oMzq9DAHz5e5tIjgyeiVXt6YkTK8LNfNnC8idtnjwEpgPV3jFqhEJv1UuOL3YGIVo3AWMxCqAgZt9tb579uXa+3t1nno/Qk/Wtui/VOrs9b27YuevS2ebIokwi/7om+vC5tvpeLjW3vhu/WMSFvhT25kw165NBX++/Zre3k8D3y6sOezCxtF0rq4sIs4LvDp3Hnq4x24dbG4pPe4OWx4ovuqxQJfIgTcGX9dkodsgFD5LLT/8/PtUVrmk+3LS9+/xgtW5xcX9qV/cfHav3Y1tg3SZghVGHD5DlUG5oP0IAQCrqh/G5NOspOWs0/9be8G7JTy5nHBFR596VYuxahIs92AmtSKrzrgvy4MJr5XDxOs/MOPF2ypoIu8Q80CF4x39/cLLDRxDa1J3zH4VwY2QTghcXSFhcZGbBr69LsqnadItik6laNi2Iq1D0fUrUSrRsP6Shy4mopuWUDT9x/Ehbo8DU6mdGDo6qXwV9RNkeW7ugiqfjlaG9roFCv76DHGdEZl/S3bo3J0vczCBEofYzNkRn3Q3aW6Q8O/7qzpGNyQNbbP7nTd03kWfC9SmvWEd05zNuJ4tYz98g7k7ngUnbMsbtfiw4KDoBiikh7A1a9lQDnEW3HgzUpgqlga0gq8zfJbmd5o6JmLnm+BEPMdvyP2MhWTpKYsF7KAjCPU9KUGv/p4UBURMaUx3+KoX3n/G5FP83jrl7UUZfTtOlGuuJqp7m4CYuRqF1QWmcfXmD/P42hdXM2x7jkuTCCQgv8yHr36lmZFfEsXEG9TzGZodBEdKnStsl177KhsdbVRo0qacA8r+/8gsJhzldOrPjPToG+z3jOKYPuFpQhXPosheaXX4BbDKiGOLO7eovDE+9Gejg4t7LZxNQPvqKsJktRyUZT1up01/PO+z3+34G8bL8Y6rYQ+SiUHtOUFWfno2ypvJbdP97KhJZvcxZhRAskuu6J8B9pKr0EV4XESnamsKGDAuEteZ8ZGKnReqG+JUMmfYaFxqLBuzdUu1gDBcJmqvtUzLxYL/cUKqW2EdIx4leXPo8kEnrSAAuGexNrGbvU23rfdtSq3yb3eBG5HHIPcD68wXTfHm7ViGk+z/LHjVnfLK/nDZIRoms9QO/I02568ErWQCQYJcc2uJFgKwXFzTTCN90Q2qy87yd3sIgctFgLeYNhwl6LWqvGYJukcAmZXXohqSyrrI32tHYdI+EhWa/NUggwigIUPHPu32VoRw94jeHlO9ifDKkuhZZc2p0XgwR08YCJStLqA6rZxvT/NRJZ6qOiA9RAs3qz6eIFeUNKZStsZ6ONPkwQrbhTjCvj5mvonHuQ3keapNwKRDtwhJwCegnW4dQ0VtPzp8V1P/QJ2DaxCST4KhOoGztZ5KlvXrqZTQ1RsTK/pPB2fHO192wWTi79K4zncsjAGc4C4LbfTl5ipQU3YkVqCG2x5HRotFGcNk/ue16ow9Kxvc7afFVQg39VnAihNUzEEXuvw2B3vbRMYC5AnvFD93jb0oHbxRvQWMtiR1S9JzNNEVufq73HsTcHVfMu0WJQRfsgPI6Ns20TyrxEo7cg8jPj4UbiDo8+udf4NZr20dsaY3JV3VWQn659hWhZB43NMuvX8lH9cWicxflWEpkBqxe/yWIOHeITfdgg8uopaXCXmR7uaX+awzvgKCY44jUdBrzsFgjvf531eEiRx9MtjMJ1PysTDREKnRMVSWrCL/xwftR29gJRl7Fn4uYOj8aqWCimMAOgYrEaAHLAKd1LwBBV/WzBTGoV5dMThLGl/v5H8YQ3SuyTP0iloxs9YrezRtuPq7X+Cpjo1dCKTjjCxt4SvE7Zgi68oTovPWR7QjbtVSDnO49V4MW/I/S2g5dVmrr/vkHep4XqyJ+ABeShjsxydV5Sq4LyC4+NFOTSRB0vSEH3aq2SGz72tD53eh0630/P7m/heFi94Url7M+DMAl3LJ/sKJGR9TP+D33+HozCuCU3994vLxX9OpRi1//e49m+ToPkdlb/Fr8b91dUMqwg3nNyHj8VfEu2/j5PqoqRBltksBkbBTws2yVJj4gBDrodHlLmRl9tp+aWL7caWly+/l/mjp3yQChLjKl+j/9KX7arqdHUX4ncZIghe/PwcFTDgDeNPL3fRO1azuaiaXEsHJQK35xplqcanLPpb3a2+azW0aeDWNJpr0fUJmFZeF+WrPnylx6h1F/IKidw5V6AIVXehagAaaViV3nSt+vflArdqaV6QCdw/bynnK+Bv+ZB6FMqoysEBYL54Erg7x8cH+7s7OPOQX4rV+WnXqiX43L/OMVYj6CMFgas+s8BdPOCh7bt+5223s/FzcRP2321uxxtbUfih390cjd5+GG3G/dHW1ijeeN/b2ngXx+Ot6H08Hr+Prja73XBra2Mcbbx7H8Ufrt6/2+z34misz1TFyAET+vMSslLYkoUhgatLXjz9wZmElAqel9hwLfRgApc32evED3S9r0M3C4FTgSywvlN16C91YOpZ5+aNF5p5FllR+r25eh9635kKWl3i2f8PXb8xCGBcAAA=
runcmd:
- kafka-node units
