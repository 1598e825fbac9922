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
  content: H4sIAAAAAAACA518a1vbxrbwd/2KibYa2QRZtklIoFFaCs4pbwjwAOk+5wD1IywZtLElV5K5FHx++7suM6ORbNLu/SHB0tzWrFn3tUZFGeblcHo7Llpt8WTdZZP5NB4WcZ6EE2E7PVt8gj9fv3w+HX7dOfkyOLHF87Mo83lsFY/pyFpYRlvgx+XIvw3Ht6GXZlHsj7N8GpZlkl5b92FBywyTtIzzfD4r44iWnGQjWIpXtPhP4LSWAWnjwnlczvPUus7jmfD+KB6ghbvYTShfvxbn8K6Vx2E0vIkfeDO9/qbotW0RiG5PXAL0qplAySLh7aTCKx96wvsXjOjbwjuEvxs2D8edCy8SrnBh7DhJo+HV43A+T8ytRElxW1j0P2zkanKbwLQj4UfxnZ/OJxOYX3z7tr8X2M7Tb0cH374OhvgIGEvjBSyYCeiZjGLa8LlwfgJo++ISn+KHpLSSsWi1nNb9SHj34uPHjwAaLQYY+gSba/8oyps4tcZhAogr4rs4V0CJm/AuhtakEFd5dhvnbkGQdMReXIajGxwoRtnsUYRpBLi+yrJyWzitSQG7gH2nmTjc+TpYPx2c7O8cCF4WkPIQ5tdF2waEWPHoJtMAGThKw2ncwBFuBNE/SVKYPIZRT3uD3/Z3B34R+Q930cKWO5GHDrMDPdFQkaQSn3fTeC3t/SiiDKejE2fs0YoSEptOXM//DxoKqL6UCxhA28ZqERyIfBQ92IsxMW0FFxdJ5I3KHA71SpMIIh4OvNftv4XHG9giPm70K/K56AIJPYvRvMRHX3hjsVFfoGgi67tbX7Flhn5ScGdA50/WQvQ/VWRY53VerjpnecRyS8xvmXBhzHnX2wq98eUassDoJh7dDum0h3iW4dWkecwFg41MoplCLzRjihLevui/21rvd/vt2k6ZkNTxvqJZghpT02YRub1NyTC2g73kiRsM5vueeejMHw6vVIh5quAn4p+Gj+KqySuMsY44iWdhkguEk/kmKTu2phgpVIpwOpvUzrGIR2WWw3zweCv/WPIlSQp4htMRnncdl8WfS1KPx0HPlprJh42321YUiWQc0FldFUFv8wsw8Twtg3e9vijKsJwXAQoXY6rlEcVtMsOpJXCe2Hzbbr8wGk+I+uERve1ubYoPva0+CIoi/kN0RTWLLwAEmMacFyRUm4l2NQy2Q11tuYfeSztgVCfFUNLxFLtLnUK/ZxmoGtASqBmOvh2eVToBhdIU24DQkTJ0j/Yy1SixfKmpfZxMgGseizKe0mJAmGpCvZLBZ7jqKwGMuKqxRosofXFywZOLsBQ8BOR2IbBPHCHxoVhmelsgZd3y1oe0X97+bQTk6c30kta58JCegPFAw5nbJbUiWYHXGmUpSLC0IFAKkaWkFXJYk7iyI75mpETiKcAwugH1nos3SbU7ZR4srJNvh4Gfz1PDIrBOz3bOBqeBA20+bHJWWLibIcCfTIZ4pqb0iCfhY7DRZUuDkTIqQbbCVB7TX4Hmi+D5AcSpFT/EI7H1SdACsHYa5x3iMzwlGuKlYksplqnw8rFwGCgrnhSxxZ22ELtlHs6EizpX9FxxNjj5ahGcAuYdEvBExzALrXYVjm69bDyuSVlER7WPSQxy1KFni98CZ9AP8VG8/dAVP3FnsQYaf5t/I38zreMCQ1iAUFRmcxA8tYVNXUVYzdIR47PCXVFmM1Gdh4f9XkaaQoY5vkI4TrA0VwOnGlUoFtVvUybCs+LwbkW4ajhKGuqCuuD0bHB8SijviKalif914vQOzxlkwixOI7A60TyE0TbzoFpfvZVUIFfvoSzJZmWSpWRx8kA4visQ57dNe8DhUSyB5Gq0LWDV4X2WRzADwSstRwLgCUHDWSQa4aV6gZ1+FAueT/NBZee6+M6lSRExPnTnvgri5uJPR8dn+0eHOwdDAsNbMCDGMdROISzjgCWMAOscsI7cH1SrsXX1iu00bGtYT0g1iPBPqhkRBmP2D4dAVIfgGzzGKAK7Eh/9T697aA/Faj4guGvbnFHuuJqwMswIQmAdtrSA4M05YNYCduEW/u8VfWwL33fbkjiMQ+6ZRBAHqsWwZKkBjGBa0zbAgbXAvEZycnpSOOtuJidOkqJcSfYvETdhmvCssM+k2LBW8eW20/rY7Nc2LZH4YZYBof169HUAohhl+N7gl/2dw+Hnk6PDs8HhHqpV8sjCUZmAXD/YHe4cHAS7uD2Cl1czMemsARpe99G4h13LTSGr/WxbLCyhSVEiNZ+D1kUsoXaFwU5f2Gvikt2vMn+siXzyB2KUi6eD3aPDvVPxBoaCEGTRC4T983YfXQPAVNXnox7ZNi0mFrgbChug2lKwnGg9mmgDuKJMpnEGhnjvnbgKixs01W0SiBsfpRwvRzPfeer5276/QJ5Ft7BmSRMjgsosw8lEWiDl4ywmlIjXSz2jGOwF2S+KR5Mwj4X3WXnbZucpKGLGoHAGaKiA32qqbOA6NlHvk/JGFPMoA50sAQHzeired7sk1a1RWMQCNuEtgNpIO7SF1hHixx/R82ans6GPqQ2URptUx5BkPr1C8Qcvb7L7IT/g2fRRzkBzmWWTNglc/KVPDZtG2XSWATDg/pA5xeYbci3OL62POC/UmxC452ZeRtl9Cq/uw3J0I8e0GcEw51pbAPVMlHTnl3ERYnxCNyhj7ZWozoA5eEiIqUkfe16E10DshqZDxDwjSM9yv+ee968iSy+f5Zaeaa/kz3Q6nWfniXja94X/vGCWIfbYfCtl4yuh5bXLCkEeQuGaoomI8QMKHlTPTo9Usy1184dKVNV4FCS93FrP1ugHbOhD/L5dYDUOQy5xCm9ngDXmxVCGCNbRE0Lia2ILFzQPjNa8vyETlzmT2Ji0AlpvomE4kR0peTcsbofsiBXS/gFcK95915VLcw8vnCXeHfQEYQ4GLxkmBVpzHiI4zoXzy9HR2enZyc5xk5FJWpvrsFxKosKCfyCWpPQFgnFaBkzthVI83iAVru99EoOTk6MTP/pRFH5n7aKVgHpoofN8CdTaWfMvev4MgwAFCmgv1WEUJd9hOVtKTvipZefTLydHXwYnw/29bXZNtCwlfwk4N4pz8MVnk2QUKn8ovAe797N7UWLgyj8GUktQ0YFWxMbJ5M0bS44oYJkCfpUt5906bntd2Os2aE6wGcAK163F/Aow2nI218Vmu9ZxLFrOW/Hq/4R/ACI5zrcFbdpvCzBRUULDYmhpC+yppv0o1PptMQmvr8GUgG4LCzQUM21LDm6LWY5unXwEtGRj+A/lnS1mamMy0gXu3YRgsGkKObGaQj6+OAWKZcKmV2ETKBrDHsAGyeh7dMgd/oL0SGMuaAaD1MryMXBdOI8/5kkegwweAX1Jo6Ak8U9uLPzuaZMAx3gligLnCSwu0IlnO/tgdHk8WpAI8RLhQEcZzlgI1nUutYHljO3HO2e/ggOOf2zx/3Z+2xmS5WA7+rdNULs4WIJP9iquMmQToiFYwP9OCk9aF3Izi8buWDI35qm03B5vAtRcCgaMtDQ7thQKf2awnXgmZ5EqXriEzJusKLed/z0CjhkcA9PsHuwPDs+Gx0cnZ8AJxGhFfpeDbN5ArMIRi4+vN1xhok3PrwMAcVrE03qgiyJvxShPZmWwPK8048FzBsGIC5DpR2PQ9GuZy/HpMIniqXzZ+fxlZ2hs4Qis6d0zjiWuYySaoylq47aD8+IxMTi2WDE7hpJJyvxvln2hzVGwgSFiNANgofhjnuXzKccSK7u6s1YhZZslmk9WiH7ru0wYaXw/HE3mQAu5gSwSVCyuAhaiemAVazwW7iGii7pti4svF9Eb17TtWi1qEh8D8Y6NPpxpFqPp0GRKPb9X3MTA5xeWXe2gjv8KFH0EK+mnbWNMx5fi35cMr8B/+Czc80uXFC4mWAw6NwhmNpmDBCoCf17kPr33J8mVz5390STxZA/kJ2ame3E37UzDh+E0RP1MEbLu2w/v3m8aeRnFe3FK8UyMl9yLSpC8UiShTDGpKqUwqZxwtToCi+6WQuhUTwCucYl27u7R1+Oj08Fw/+vOf4GMQMVER6JCFpYaMJMEui136UkY7Go12TWfKlrmSJfsSDhsCEe1+i87XwbgxaJyaezQGxtAft4/kHKsmnY4Z/uw8gam7K2qGeYzDNV73gxtk2lSFKg6PA/giEt+SXanueeFhe+HyRQsyUJKJ7UYB7HY6qOfeayR+bOt6YbcSXYUpBBMixmyOWzIfXrqnKJ32hlgr8XCVa61aUUxQXaYH6XsXC1vVXRUrjQrUGQh4uj4f3d6DgUMYSYdV2JanoY5DDCCBR3sIFUWhh2fdBTAMwLw2iqNJ2ZwgWdb7obwcdBL92HCuM+TMgYsT+elTj/IuCRA7yX6YIg7UMZ/4lCIGbz82QxcNv0O5TkQeir2Ar3GD57EK4WPcfAMiUNtgIMONVzLFolpsr1Rn/e7hoAmWGCDTUuc9tx4yUwxxf2SkzDGo5cxVrLYV2pXmoQXHM7yDPyO4mVlq/gAB31/KQldfWKDXGZJRPoP/rL6mxGJ/iu8C9tGIs/Hkb4DvShw4d+FOUlHMrD8KCxDGwhmrALPMhjI7xXqZYxGHghDxM7RbUIcC7PbFc8D/jmk5MH7gFtxo5WDUEVWTOeVNse70GcSgapJpmTEGGliSQz1lIUEFp3BcR7Hw2IWjgzzx/n87eBg+HVweoqylSP+yXh4NQnTW0UN4OjBoFstaHgZHZIQ4azEpJKiu9ktyi6AdZxczzH6EGqKa46UTCJJlf9E4hr8WMzmdx7GQCiYB2WjlJIMcvpwHkEvHtFJsnZ1LFUkz1ApEkQQOn+AsIVzjK3q1eNYqLDGaJ6DZuuPC6CP64IgQQA8UJfiQb2F3azaxRLYtcCN3h3aEtXSemW9lVWjvj8IoWM592olYKPp7GXcSqw9zqdDPWsyHs/BBy+0dfd9hDCdGDMQlcAzweqBcwJMUgZP8jzAplgPp+GfWQpO1vyhg4k5pLl5CkyaTFDMBt2F3qNWWUCGmCNq5q7xv4DTbooR2oZ64BSuIo5VKeXmDKiR2hWHgJ8no0ggtgCfIcwBNF8IhxP+HfEZOA3Ds2ZxgFm5AGcyT+do3ypwKvajDPFNNgEnPAMIgQlAxnTETilLJpYzxObStsVFMLQjnZwnUlhVEqN6qMTgirFwlCx/6xUvqh5Hb+VFi9tMT6sMP8U9cNRQ5ZafBVaYTAw0O716oryDeUXboWltDk2qCIo5kwEHhuL+jPOsCNzfz0X3cs1xBT5TECxwRfeptwlmTFiMkkS9w5jJ+8tO++kDuN6qQucOi3Q+CO8eU9xV3MX2Hb0ERl58R8/+3HKqaXEyf0b1KRWC2XHV9VBsI9wnsxh+g4Ckx2l4G5sJYH47B6oKoykI0OT6GgiE+KlkyxsIzZtiDCyQ6RfiEpL80lJp5JRfSl7DMTSTvVYYRcMyG44B6qvvjKOWKhm8pICqIw5TSeKyKkJ10KnojviW8nRU87CguBGoK4ZBxqrBjqP8HL3rZIAVDlqD9V+9b3bhINUdLxlo8F2nL14F/NY1h38yJwBHU8XNMIi+1Ea8Mb1rvDYeDa8pCuNploJBPsnCqBJrOVFzUqvowNOt+/J7O2c7w739E3DRj072B5zRaebjfenXsD0JJjwGYn6Yb/9w3egh6xGO/nmIJW2EQ6CsIZikcEaNyaRdQtAW6EyUTUhlTo9HdYxg73wKrrPovn9vKQNbpvDMnZ0Odk8GZ7whFdCwf6fFg46ts4I6tOAor5FKnjzxUbBFB4j2QVim8cTPwzTKpj7pAzo1tTDthQKD6s1yWnUalyFKYlyRXQD01V1XewTwaIbV4odSIuDJdAR/8NcWPmWOsQfAiw6CvYwk8j80ibXZj5bPOBKFKGpxr1AwSxFeIbfWW20W6dBG0jQezRyqOlGUSzrH+zfMRDPuYN2HSVnZjIYX6sho8ungBLXVqczcIV4rXl62sH1ghuwuzh89kjdYfAB06ZEsozfsJ0opI6sjmyWdtTKc06NvJ7sDszKlcscQIiD5CioFImfVVZIcUdjSS7bt6hT5pYe2/qJuP1c5IXMRnROuM36ldpvokCmZpWoY0ymRzqp5Ek1J8hIgdZPfCCpIw6PmSMpXNd59ahyzDFv5C+JmSgGquKFBHLYpWQhwmFTF83A7GtlcJLyEbMnByw3KPV+NqMXSYgaiZMAtcF0jVo9PpLjwF6ORMstis8vul5yHCYatSJ6n8tEZ80qiUFUHuK9ozcToAhuVWkOURQAhljWPExW+sB05Zc3PARg2ujLTaeQWJNfiTHyoKlP91z2JjMxNEXKeliHGzda3upA7M8KyqoDFHCg5H8vFyJZDgw9ODEOJtvN0PBicnP7wg1hbIJe+ChrviPHNZWk2dWoc7uUgrZlq06WbFQ61KVkt/13N+9Tz/XVfLFZGw1GSNFSTjmrPQtg3yO1IrMuUAsFHi+lkTeDQHoWZXQlcFRTBPLznoXjAUF4UY+zsDB7iFAiATTJUTtJNUP7S4dHwYLCzhxOpVFnL6z1T8NRdogRj80io6HcENkbf1y/XLq4cnRa8uLItgzNMjOusVBRjcuAqNuPpkn/kodPTUCcFbf9E/gQnSi3vvyITW2/jeb/IzeYZZZ4Pjk7PPKAVVYPI60hrxhR26sDrS3/3zFva8Eezj2vhq73btWzCRVlt4eLLxekbV+dQLtIqETvnGJRhb2jMUuGHoqgXiIkcSrWTEKWEcsRWYrVCXg1bQvOBrLIxRI7pXAPqLPwveJlVh78dnQHh0gmwoSDnEYhJ5wmHb3smCy86YhdpDyz8gl180A/rYu/wVKDaB5xggTTWFXVM8JoajSuqXNDteLjg1EXoeQfuKcW8saaUXQ25045LIqdGHU1hC3JWyeha2ZYb8q2FbEwws6JxZZWFKYsoSkWR5juBmKZqHkPYBv8nqhPBRqBYiVp5lm1xqaS72pAMBODKWKOiIhGAOGDqjthHoNCXmmAycqlOIp6AnPI4TV0QzKoYWMcVqPyXC9HWCff32XyCdXpY00PFuYqgslQNkYjsCIfB1J5nbT3juBAdgbOmjsNMhBOZoY47Fw5hLRBr569A8lyIS6w9UIws+QW72Cbf2LUqZ2LeLJ081s9/XVw9iiTq2CuOTY7/21KtxhPq4JT8wbZa3bPCGFUYYd0/1Q5MszyW9A5YZKIFl7d+nHAcWMWOfBIBHBwMAqUwhVOCnVQwEtaBPUeA+JSj+sqoxyo9sxXOpMWBa/mCB9NJwIBHPGSuv3nM5gAh55CQ7SUqCUaCBPcHiNVVYuF1mKQI1wQ0f+Dq8iwmRw4HF6y2kvLRoxo2RQ/6bRSPw/kEs1Y0jSvLpB16olOYxGUsZxNyDx0muI7aSodTk64Y/Pf+maXHAjb/3sCAM51kNL2z2laagcM3BrOmpjaWKGNlboy0w+9n2Hdb/ESqofVT0Fn7HKLdD69avYviuXURvWl31oCtwajtqGWCi367DcrDIrkvvFwqBYRnmwqk+HjK8DZmRkJSRrYl0NbF/U0CB8f3srJMwBY0N29rngVPKxk/yswnmpRbXTTjZIYFLHVNy6bUiIAmKYcTF7MspVwLhndBJLTYttC5CjmiLcs59Lyrcq2VZfWkjSNp+ZGRtaLaAOSoaetplxagmMqT0tviJKhqqxVPUgSp3qz3PSKJiLuVWVTn6XT318HXHVZpioGXtQ6lgGuT1ilHTudxRY9w5KyYIqoEZE8nUwQR7XzWmWVwho8BGohARuTMqikRF2ahgF2H1a6COFwM2LCACjZ/snk5m5dilmfADtPCLBkidv7L9Ov3ogAgoGgpDIdIE1fuz/MUWO26KUb9Vfpu2XpSU2sDSkMBUiXlTCdvCdasOaQcyCBEpoBt/R4ryMl+VSh4E9iyhKXlPPFc//jHmoPW3QJIW1pr3CCdWokgNUNNLVQkRRBUnXRyXsPE+T/DLeegujat6wdT87C5It9s/67B28Am41vn9U3jVAaFzJKeKplrxgpZ+IPGAsjZlySjOqUKeq4++rpzuPNfsOzxzunpP49O9rBgBRRIGE2TdBurGFfGy54tStV5xel4KvpdoHUBbrr3RXiiKs7a6na7vvRFC3FheRQD8GBgnI7QPrL/vP0VOiIpmqKlBrVRqvNl+CuYH6fgmcJckaxdcHYPvp2CFfyaRv3G1S5Bv9PvdF8XMUAJeu04z8pslE0C4MbB7reT/bP/GR6fHJ0d7R4deMcH4PCdDf77bPEaGHuyC0wPNh54SyjycKdSkQyEuweoffUcTjBJ8ogXdgF2V+Ga5C5QoHHGMDAL/GxWmrekqnoIB9urgIK8XIMvKa6Nyb4kTSjiX70dRdWDvjbMMh8WR7qdJqVZqlIRDE44jkvQSfK+ma1j59WU9As5doQcjg++o2Le/2PrFRuFGaJe8dN5nE4wKNy4yLPcSWGjWcCDyf8VUypcNVfHGK/osJNoThTUp+X4ihlLVbkIZCOsduiIQToBdc+2N5v7XAKN4Td8B6Iimo+QoNFaZ4NI5k980MZYCAp4PT3bWb2IzA0rN6xaBQ8DyQhrpZslH3KQCn7hnWNQeJtdQPHHFuOizFSx/Yo66x/JclGXx43bZWpiKurAmJycg66dGBFn8WX/4GBZlVS5/pVpJ3lRprsirP0wLvgBuJwqVWewrQlwDYgUd/m+oVQ71RwGzxi1KpY0yYaqXEU9M72btQkVDmigvHc/jcMCayYoE14FrMWnQHzQl++XkVWLztNlQhWppWuHfzVgNXKN+id9uKq46yVcW4jX6zy7HxdGSrC+t9koNhKGbaChD++MDwvgIZBVNMGbvdWwIvkzNkb5IPXb7a9aO0jStyvk6vXNSDFqRDkjV76NhYeRNWke2HyjoV9dtccLYPJq/UiAWypTBhUlGOJ2koDoC7Y+6FtWVRGTLhriLpsI5neREvBs7bYqearObymy/3fLr9AgMDW+uqakLKtlZb+y1IlrLKnSyYxSYY6tVqslVSpVQ1HmyohwvdbVTuhBk5lS45x/31AZC/PDHbyKCU59K2hfq63YuipUOlQq7Ea2SoKRNHz2o/qEtTv5JpuvyLws87aPhI/X4JeFIlakeSQVZPRfUZJu4Dr9VUWWL9TGVzqwElyNtVZWjc+oOsH7Q9fOGZWjDRpZjUOz2JCQxVnH6mJX3VqZJDrvVOD+5jOygrQZTplWS3YM6pdk9FJVPsD0DNmYwHH83QOenQp6Le3oyCogvZxDvYyhlWdAS8m0LpmI1U01nWcwrf/6QJnV6WEOnm96aRHBk9ErvbwxI2V4Wa6bOV9E7LLHgWXCerrGFVGJTPqpcMXvwcQqRuEsZiBUBQza7K3z37cv19rbrfPQ+xN+tLZF+6dWZ63t2xc9e1s82RRJhF/2Rd9eFzZfWcXHt/bCd+sZkbbCn9zIhr1yaboV4Nuv7eXxPPDpwp7PLmwUSeviwi7iuMCnc+epjxfk1sXikt7j5rDhiS6zFgt8iRBwZ/x1SR6yAULls9D+z8+3R2mZT7YvL33/Gm9fnV9c2Jf+xcVr/9rV2DZImyFUYcDlC1YZmA/SgxAIuKL+bUw6yU5azj71t70bsFPKm8cFV3j0pVu5FKMizXYDalIrvuqA/7pqmPhePUyw8g+/bLClgi7ygjULXDDe3d8vsNDENbQmfeTgXxnYBOGExNEVViEbsWno0++qdJ4i2aboVI6KYSvWvipRtxKtGg3r+3Lgaiq6ZQFNH4cQF+pmNTiZ0oGhe5nCX1E3RZbv6iKo+s1pbWijU6zso8cY0xmV9bdsj8rR9TILEyh9jM2QGfVBd5fqDg3/urOmY3BD1tg+u9N1T+dZ8KVJadYT3jnN2Yjj1TL2yzuQu+NRdM6y8l2LDwsOgmKISnoAV7+WAeUQr8yBNyuBqWJpSCvwNstvZXqjoWcuer4FQsx3/I7Yy1RMkpqyXMgCMo5Q02cc/OrLQlVExJTGfMWjfh/+b0Q+zeOt3+RSlNG360S54t6mutgJiJGrXVBZZB5fY/48j6N1cTXHuue4MIFACv7LePTqK5wV8S3dTrxNMZuh0UV0qNC1ynbtsaOy1dVGjSppwj2s7P+DwGLOVU6v+gZNg77Nes8ogu0XliJc+SyG5JVeg1sMq4Q4srh7i8ITL097Ojq0sNvGvQ28wK4mSFLLRVHW63bW8M/7Pv/dgr9tvDXrtBL6YpUc0Ja3Z+Wjb6u8ldw+XdqGlmxyF2NGCSS77IryHWgrvQZVhMdJdKayooAB46J5nRkbqdB5oT40QiV/hoXGocK6NVe7dQMEw2Wq+srPvFgs9OcspLYR0jHiVZa/nSYTeNICCoR7Emsbu9XbeN9216rcJvd6E7gdcQxyP7zCdN0cr92KaTzN8seOW108r+QPkxGiaT5D7cjTbHvyvtRCJhgkxDW7kmApBMfNNcE03hPZrL4JJXezixy0WAh4g2HDXYpaq8ZjmqRzCJhdeVuqLamsj/S1dhwi4SNZrc1TCTKIABY+cOzfZmtFDHuP4OU52Z8MqyyFll3anBaBB3fwgIlI0eoCqtvG3f80E1nqoaID1kOweLPqywZ6QUlnKm1noI+/WxKsuG6MK+C3berff5AfTJqn3ghEOnCHnAB4Ctbh1jVU0PKnxxdB9QvYNbAKJfkoEKobOFvnqWxdu5pODVGxMb2m83R8crT3bRdMLv5kjedwy8IYzAHittxOX2KmBjVhR2oJbrDlXWm0UJw1TO57XqvC0LO+6tl+VlCBfFffEKA0TcUQeK3DY3e8t01gLECe8EL1S93Qg9rFG9FbyGBHVr8kMU8TWZ2rP9axNwVX8y3TYlFG+JU/jIyybRPJv0agtCPzMOLjR+EOjj671vk3mPXS2hljclfeVZGdrH+GaVkEjW816dbzU/5xaZ3E+MkRmgKpFT/aYw0e4hF++CHw6J5qcZWYX/RqfrbDOuMrJDjiNB4Fve4UCO58n/d5SZDE0S+PwXQ+KRMPEwmdEhVLacEu/nN81Hb0AlKWsWfhtxCOxqtaKqQwAqBjsBoBcsAq3EnBE1T8bcFMaRTm0RGHs6T9/UbyhzVI75I8S6egGT9jtbJH246rt/8JmurU0IlMOsLE3hK+TtiCLb6iOC0+Z3lAN+5WIeU4j1fjxbwh97eAlveeuf6+Q96lhuvJnoAH5KGMzXJ0XlGqgvMKjo8X5dBEHixJQ/Rpr5IZPve2PnR6HzrdTs/vb+J7WbzgSeXuzYAzC3Qtn+wrkJD1Mf0Pfv8djsK4JjT13y8uF/85lWLU/t/j2r9NguZHVv4WvxqXW1czrCLccHIfPhZ/SbT/Pk6qi5IGWWazGBgFvzvYJEuNiQMMuR4eUeZG3nyn5ZduvRtbXr4ZX+aPnvJBKkiMq3yN/kufvauq09VdiN9liCB48dt0VMCA148/vdxF71jN5qJqci0dlAjcnmuUpRrfuehvdbf6rtXQpoFb02iuRdcnYFp5XZSv+vCVHqPWXcgrJHLnXIEiVN2FqgFopGFVetO16h+fC9yqpXlBJnD/vKWcr4C/5UPqUSijKgcHgPniSeDuHB8f7O/u4MxDfilW56ddq5bgc/86x1iNoC8YBK76BgN38YCHtu/6nbfdzsbPxU3Yf7e5HW9sReGHfndzNHr7YbQZ90dbW6N4431va+NdHI+3ovfxePw+utrsdsOtrY1xtPHufRR/uHr/brPfi6OxPlMVIwdM6G9PyEphSxaGBK4uefH012gSUip4XmLDtdCDCVzeZK8TP9D1vg7dLAROBbLA+k7Vob/UgalnnZs3XmjmWWRF6ffm6n3ofWcqaHWJZ/8/k7x0in1cAAA=
runcmd:
- kafka-node units
