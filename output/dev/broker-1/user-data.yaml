#cloud-config
# kafka-cloud-init: broker 1 of dev, kafka-1.example.com, launch c28c5222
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
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        user: '12345:0'
        ports: ['127.0.0.1:2181:2181']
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
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
          # Clients use PLAINTEXT.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.com:29092,PLAINTEXT_HOST://localhost:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 1
          KAFKA_MIN_INSYNC_REPLICAS: 1
          KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
          KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
          KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false'
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_REPLICA_LAG_TIME_MAX_MS: 30000
          KAFKA_ZOOKEEPER_SESSION_TIMEOUT_MS: 18000
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        networks: {default: {aliases: [kafka-1.example.com]}}
        user: '12345:0'
        ports: ['29092:29092', '127.0.0.1:9092:9092']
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
          SCHEMA_REGISTRY_HOST_NAME: schema-registry
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:5.3.1
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.com
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
          KAFKA_REST_PRODUCER_ACKS: all
        ports: ['8082:8082']
        restart: unless-stopped
      ksql-server:
        image: confluentinc/cp-ksql-server:5.3.1
        container_name: ksql-server
        depends_on: [broker]
        environment:
          KSQL_LISTENERS: http://0.0.0.0:8088
          KSQL_BOOTSTRAP_SERVERS: broker:29092
          KSQL_KSQL_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KSQL_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
          KSQL_KSQL_STREAMS_ACKS: all
        ports: ['8088:8088']
        restart: unless-stopped
      kafka-manager:
        image: hlebalbau/kafka-manager:2.0.0.2
        container_name: kafka-manager
        command: -Dpidfile.path=/dev/null
        environment:
          ZK_HOSTS: zookeeper:2181
          APPLICATION_SECRET: ${APPLICATION_SECRET}
          KAFKA_MANAGER_AUTH_ENABLED: 'true'
          KAFKA_MANAGER_PASSWORD: ${KAFKA_MANAGER_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['9000:9000']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories secrets start verify services kafka-manager checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='4fad887c-79c6-f10e-dfa6-0c73c637c38e'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    SECRETS='APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
    NAME='kafka-1.example.com'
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
  content: H4sIAAAAAAACA507W1vbSLLv+hUdrTe2CbJsJyGBxJllwDnDCcF8hsyeXSD+hNUGDbqNJHMJeH/7qUu31JadzOw8JNhSd3VVdd2rnBdeVkyim1neaotH6zYJ55Gc5DILvFDYjZ4tPsCfz58+nkw+744/Dce2eHoSRTaXVv4QT62FZbwbuLKYujfe7MZz4sSX7izJIq8ogvjKuvNyOmYSxIXMsnlaSJ+ODJMpHMUnWvxn0GitItLGgzNZzLPYuspkKpzf83t4w0vsOpbPn4szeNbKpOdPruU9E9Prb4le2xYD0e2JC8BevyZUEl84u7FwivuecH6DHX1bOEfw96XN25Fy4fiiKZqwdxbE/uTyYTKfByYpfpDf5Bb9D4RchjcBgJ0K15e3bjwPQ4Avvnw52B/YjcdfR4dfPg8n+BU4FssFHJgIWBlMJRF8Jho/AbZ9cYHf5H1QWMFMtFqN1t1UOHfi/fv3gBodBhz6AMS134niWsbWzAuAcbm8lZlGSlx7txLeBrm4zJIbmTVzwqQj9mXhTa9xo5gm6YPwYh94fZkkxY5otMIcqAC640Qc7X4ebp4Mxwe7h4KPBabce9lV3raBIZacXiclQgaPYi+SNR4hIcj+MIgBuIRdj/vDXw/2hm7uu/e3/sJWlKhLB+ggT7RVBLHi520kN+LeO+EnCI5unLlHJypMbLrxEv7faCuw+kIdYCBtG6f5cCHqq+gBLQZgIgUPF4HvTIsMLvWyFBFkPFx4r9t/BV+vgUT8+rJfic95F0ToSUznBX51hTMTL5cPyOvM+iHpa0hm7MOcFwM7f7IWov+hEsNlXefjqntWV6xIYn1LRBP2nHWdbc+ZXWygCkyv5fRmQrc9wbv0LsP6NeeMNipJqRTlQSlLlHAORP/19ma/228vUcqCpK/3GUEZLCk1EYvM7W0phbEbuErduKFgruuYl8760eCTcjGPNf4k/JH3IC7rusIc64ixTL0gE4gn601QdOxSYpRRyb0oDZfuMZfTIskAHny9UX8s9ZAsBXyH2xGOcyWL/NuK1eN9sLKlIblAeLtt+b4IZgO6q8t80Nv6BEo8j4vB615f5IVXzPMBGhcD1OqO/CZIEbRCzhFbr9rt7+zGG6J1eEWvuttb4m1vuw+GIpe/i66ooLgCUAAwJlywUG0W2vU42A1aaisaet+jgFkd5BMlxxEuVz6FPqcJuBrwEugZRl+OTiufgEYpwncg6CgZ5Yr2qtRos3xRSvssCEFrHvJCRnQYCKYGWJ5k6Bme+kyAIq57uSSLaH0RuGDgwisEbwG7nQtcI30UPjTLLG8LlKwbJn1C9DL5Nz6Ip5OWR1pnwkF5AsUDD2eSS25FqQKfNU1isGBxTqjkIonJK2RwJmllR3xOyInICHCYXoN7z8SLoKJOhwcLa/zlaOBm89iICKyT093T4cmgAe9cIDLNLaRmAvgH4QTvlAig0IK5MC3AmMJehwUux3hFMEDAKbLkvZyK7Q+CIMJhscw6pFh4LbTFicW29iSRcLKZaDAWlgxzafGibWRnkXmpaKKTFb2mOB2OP1uEmAC4E8KWBDcPJZjDl108Qkci4muSFkESg5or6C5JSzIv1Nm8a7tr2AkiPYmnmmhNb14kqaiY5uC67xOqCTD3V0xCACuwanwoyUPbpT+bhgu+azXsVtKlt6M5oCVosE9Oh8cnxKaOqIeD+F9HxrfIOFDcVMY+hIYYw8FumxVFn6+fau7x6T1U+JLTeiOI3CXY3Ju6027wLjYT6jQiC/RpcpdkPkAgfFV4Rwg8ImoIRbERHuoHuOidWDC8UlirYLSJz5oElCQAlvNajXH98MfR8enB6Gj3cEJoOAtGxLiGpVvwCjlgMyAghAauo4oOqtM4BHrGwRS+q4U4KDXI8A/6NTIM9hwcTUCojiCAf5Bop7qKH/0Pz3sYtEgNDwTuyjYhKoorgFX0RBiCR+FwCCIoEwZAzYGKZu5+reRjR7hus62Ew7jknikEcqDfGOEmvYBIlc60DXTgLIiBUZwaPWVBy2VmaBcGebFW7L8n3MRp4rPmPotiLaTEhzuN1vv6urYZLsj7NAFB+2X0eQj2Eg3t/vDng92jycfx6Oh0eLSPvo/SJm9aBGB8D/cmu4eHgz0kj/Dl00xONjaADc/7GIED1YooVLV/2BYbOHilJZFen4FrRC6hC4TNjb6wN8TFBQsw+IPCC0PlXouHVBIo8dwMKFktJDhDtc6X09DLpHA+6lTSXByBl+GTRWOIXhiSMtMfgbRy/HUXFNcin/sJOByFCMSOkXjT7ZI1tKZeLkXjsecs4JbIqrZFaVvFu3eYVnJGVXM29A6MbZtM7oRsJT1CswEPr5O7CX9BZe2jfsLrIknCNhkq/IRv/rHT51fTJEoTQAZie4oVODZBaUf4yrXKLNdPPJC663nhJ3cxPLrzium12tNmBgPMjbYAaQy1VeSHMvcw+S5f6EjkmajugCV/QoxZ0lp7nntXICSGh0DGPCFKT4reM8f5LU/iiydF0hPRSsF6p9N5ajySLriucJ8WLGokVluvlE15Jko712RDqi4hb5oqTV7tLSosurVGj1yarXza20rFl2QbLKQirWeX7AdulJf4Y39q1S5DHXECT1PgGrt8T+W/mxjmo/DVuYUHmhdGZ95dU/zGAQIZCrKmGKksxYQ6SFIWgMwPpxmmAQr83IJ/aESR+UUQSYgnxOuuwoV3OF4aOJDl52AVIbwjD59jKOMgx2UmGj+PRqcnp+Pd46UEUDxZaIOdYSyarvNBDMfj0dj134nc7WyctwKwlC1M9i5AADsb7nnPTTFpzdFWOXGZ9mtTB4jayojAx9KMPP48Hn0ajicH+zscSpdmheJ7UEZfZpA7pmEw9XT87t1B2PaxeV5gocU9BukJ0OaDg8CXYfjihaV25HBMDp+KVuP1JjJsU9ibNjgRcJ8QRJZv8/kl8KTV2NoUW+2lhTPRarwSz/4j3ENI22S2I4hoF+9IQ3kv9HFtEXpXV+BEAYWFBbYZ4wUAoZ62RZph1qG+AheSGfyHFssWqaYjF2gViXKnotwWC0ypQQqDKUvB+lvnBX9w0WToFwTBEKiieBg0m8C73+dBJsEETkF+lC8ryPpSigSfe6Unwz1OgZrYeIRAYQ9c0u4BxAoO7xakwU4gGrBQpcoLsJxY8mjSOwj48P3x7ukvkNzhH1v87+6vuxNyeHaj/GwT1k3crNCnMAtPmbDnq+k15HZB7iinqIhZ1Khjw1iDUzmZfSYCvEwMflcFSB0828tvJt8SIEemCopJcPmmvJ/ea3HpmXS/fK+UrZimLvH/OskLt/HvESjE8Bh0Yu/wYHh0OjkejU/fCVKjPLvNwJiC6QCREO+fv2wu12x0DirjXEa61sIBkw7uKszwLsG3tpYoaYtnoJifwYqhGi55hX8nySfeqdgBIY8nfp8n2TxS6SZZcpOzLFdUeErDOch8PnDnecb0umFw6fJidxoGjlqBN8jXdyduo07k3U8iDw0y5fvdV29fv9kyqsz6tmVM1RlMBu9EJbrP1Gehfa8yhYq0KlvRpyOyaFK1XkUlAMghCgxs9kafj0cnw8nB593/AalEs9XWtz9FH4wgdhRljjrXrk5QSyHL4qWKeWoh8a2mgvrEn3c/DSHEh7y0TpUzMxD7eHCotKUCO5lzEFDJY8ShvIYwT7HY6Dgp2v4oyHOUFscBPGTBDxVA/DwJIggR2AxVB3Amzu6cPmayZJpWWCWH6/VOV2AUcWmOOoyk0aV8bfQaVJQASGVazBIWeRlsMHKdDi5QpgtLG49lEuMYRb4yOJChmRsxtNVliF+RzKfX1Rq+urssKCTwJJoXZYlT1T4AeyfguEzLLOruB87kzALJP8ziSD3805pM7KmEHuwbf3EUX6lEhZtTvD5NAJuAJV6rN4rTFAKhXe93lZEucQEC6wGR0vWlhyy2EdLb+Pjl8FB1WtbaVtrKx0zSLIGgL/++qdXyiZv0sct7DTlIA59SMvhLGVkrpfT7N+/WaxtdABd3ug1YRQmVe+tlZIzIg7q+V3g2SMJMV61UkYKfa56q3FFxmjHi4PMmIGUB6HalbsBYTnUdeD7gt8isynhXGZ+ZHBBxTEXJbN/Jr4OIvJTRY1K3vFzvVMhisD3LpJzkqTc1/Ju6quHJCZoyfbEQOsOym1LDGXCZ5AkvLbAGrUUovUFDAdjNgqs55nNeKTz1nUrc+I8vriAlwK5f534G1479Eg4wqBip4HpzH1bxjk6QtKsbqIoJhrFWuIHh+B1MGlyZtKpHD4COyhCn8yyk8/FYB9yPABxALK5yiuxMpFewtNbQ5OM246TyoBLzdbt+vAnRYtP0bBmjaZR+n4eKOw/zaFKCC2azOaQtuT52LeF8/cY+unz4Tqg5EEaCtBeDR8Vt8MWbXuR9S+IwiOf3HSzPT4IZhOygbUGIhnDQXZQkKRdA0oWV4noHC/8bcPFdS3TbMODcyNFXv66xVIeAPqNdiXqcqAYNmhiwuh7AAFHORYPbfh3xEVQG6z9mi9DsX8IVzOM5JkUanUqPqE90nYSQ2iSAIYg4GIuO2C1U43S1T2QebVvcCieKyhYd3fy6xrheodsDa/bCVbIxXu576658SYpxCxRgcdqle2iqSaX7fJSH4q6J7jA9CewzhwabG73ldlkHuwt2g8DaXMPRGa0JycADaxbfZJbkg+bXM9G92Gg0BX6nasGgKbqPva1FE9g3DQL9DDPRNxed9uNbSJJ0n/4WW/VvhXOHjS6uKGI2a7uN8gjMZ91GCf2p1ajAIjA3pS51xWBOMcqpCPbid0Eq4TPYPfoaeTfSbAPx0zlIledHYBeDqysQENKngiNWEDQnwmLBQNV3SUvIhKtYotZZ+l4LC66h3vKxPN+fFMlkBlhf/mAfvalaQiuepLpiL1YirnqjekHZkOqILzGDo87ngrJx8DuMgyrqQaRFDQB61kmAK1zdgwi6el5fwqn/LR85KNFvNvqYt9DTprn9gwkglne6GoHVxpV3pBvRbe2x8dXINnxPRkkMAW6YeH5l1jKS5mCpr4u3S0EJpUEYlezvnu5O9g/Gw73T0fhgyCXjelfOVbkBR3wFMBdSx7/Pd/5+VVuhupKjfx7hYAvxECRrAkEj3FENmAowCNscg/OijqlqGvCujlEVm0eQKIrumzeWDoFVj8Ck7GS4Nx6eMkGq8SHsr3T4oGOXbQecVeGL0NkWDT444r3g0AwY7YKxjGXoZl7sJ5FL/oBuTR9MtFD9RT9Z7dtEsvDQEuOJHKRjuaHZLGN2+GoWQOR9oRjwaCZTf3c3Fi61pnAF4IshvL3KJMoQShFrc/6pvuNONKLou51c46xMeMXcpdWaWJRDG0XT+Go2afSNol0qm0h/It4z83Uzj2uoqtzJcIz+6UQfALlzMHugE7gMalYmdXzdaoEUjI72T8SHgdju1iaODFcIBsTnYF/maRJTxI6xRQfrgsfD4fjkxR4aPtgO7PYgyfsNdKt4wKIZNp259EDuJu0sUE3YTpZxsjqHuylcdX1dUwGuOdd0IGeBhhgnhaASBBL8WJSbpTG68j9ML3/EUcCIjkJhUhkOR9DkGBit9rJy0XrNZUPWa6BtXVYosYCrijmTY5LgTGp9qHXcyZwgGl4cJHH5HBt85No1C14MbEZDtBqPDOtvfwP/fB43F8BlJbv8QimoYpCGsDRSAEFByBJAGFSLylJSiROnQVXlQYUk5bzH8sUYjNcNU/P9D41zjZvM76p+pnlTqRTvrKetppixgYi8GDDnuhjFIjE1OD/tfvy0C/HZEWjkeHK8e3Lyz9F4H8tkMhtAwBDEO1hZX2ttnixKY5z8ZBYJyDCde7BtwvkElrSsKO5sd7tddxrOARWI2M4thxJZBzbKeIrtCvvbzS+wEEXRrGEuYc2FazSe//40+WV0cnoCxhhg+ao209g7/AI2d/ycdv3KNbZBv9PvdJ+Do5mj3h5nSZFMkxCMK1iIL+OD039Njsej09He6NA5Ptw9ODod/t/p4nmahOFeEucQfGT5APNIpFQNmQ1Fcx9Y++zJCzHEfMChR8C9qXmtxyqMO4aNycCF1MWcNKnqPQ18XyWVavYBH1JUgKlSEAcUL1VPp371pRy9ZPMDh6PcRrClFBIEMoM44lrP6dhltFGBoU+opVPUavziNnSU8C+7PKVWbBLLdcbOQxSiG63NVqwu0hyolw2x7rEGpOZP/XT0iqLDg6YmoMEyWPZSRmGIZ3xmWPgwfZKO6VCh8GVHDOMQ8i8aKSon7EaqYoXPwGj48ylIyqbwZSgLqYJQF7wK9j02aWAvv04yEF8eVoJFMTZa8BZQZrD/pguSq0GvmgPoWpAnT66y5G6Wr44zrTpcXE1fQIOo6p+CvIYgkaCuzVUAyqRXMMoiB1vCnNuPnBTigG8kvRyrLZRsVzNb6HTflj6XqmVg3hRaOLOknCJPN9Xefzo4PFzrqmpnplNp5AptkLe3rw0/j1Ri1dcJcbSv2pYH36SxywWT1W5/Lk2bujAlK2oTt1ZmwgG9dJT7srmx26/GaXF+RI3PTkXX2VbTCxU3DXMQBqCag+235ZCGWa+synu8aguR+SHpAwbYbuviZMnOupvhuPmvVUfrhTrDY+nqtI4MVp3V2ooldylEDbARllOwvYSt8g5U33SUCzZaGOV465LE/vfOthqbuy9RMfFYJge7pgY5xkQkXL6giyB3zD0Xxm0F6zWFa7jNar7DIEJFu8jmeUreqQyPKH+w1AKcYzai47YqK8IeauBYZVipKlYlkAatqoIvMg8q7yAvXM2cKNj2UoC1vFH1DHqYJPLMRiniDIweqTOXIFIKwmbCTEqQZ6tBHfaFSnC1ISnFF/qoucLPwaPlUy+VjIQu0WBY1Dr7unOx0d5pnXnON/jQ2hHtn1qdjbZrn/fsHfFo01AXfLLP+/amsHloC7++shcuTiKkXo42KPfFZlvzTxHy0l57dBNHG1z7ub26nzc+ntvz9NzGMv+mOLdzKXP8dtZ47OOoy6ZYXNBzJA5fPNI4V77Ah4gBL8ZPFzSRYqBQhYVE/9nZzjQusnDn4sJ1r3Do4uz83L5wz8+fu1fNktuGdDKGKrNaM1cBSZMO0gQirgV5B0ej1KJS/x/7O841uKvi+gEeovm9BnNdFoeqK/zj1hI28Tz9JcT6Ok7cbuscUA0RssZDNNT8eo61jqZh2mn49rcEnLAXUmP4EltVxrwNrOl39a9JtFDW7c6S2JWTLRCAa1HjyIzGjsW5HgeE0Hu983PbtfSWOef+MHAh5Vkt5lGZYH1lbnlesAyNMNfQIcqDxCJb1Qz5A1+9DuvVNlCtAc04YzpBVXEjf+lslOn2hE2wy+nKclT5JHj2KaOfu7AHIGtfT9lts1JlGi9uey+PJPypYoLBmsfafIRVDsv4oIpZcClrI1Bi/RRSVcBaGdq5iZO7GHS7MikNtyP2E40buZ8kE6okioNkylkzHR23+uFMyW+zOu77ACW3NCPVdzGBIOx964pCW+Hhzvz2FWoyzuQ5ZTa4sNtGHxrnIjWAILaaqHW9bmcD/7zp899t+Nu2aFIkoF/5qA1tNcGlvro0t2VU9mgWEN4k4S0YmyIBM6OWorGBm4uvwC4iV+gWqU0Uk6825heXhaM27TzP9dz30sSAV5sYgNvlAr5oPj52TmjHYlFOEiszp6MZhrj62zIUxTM9Mg6kN8eyjD1avZdv2k1jYIZXvRg0OwKS3ktIlB6wmoQ2OJJRkj3sCEjv4e7zCBt6Gf4KLEWp8ATZjKxiBw7TdprVpGOlKdxpQQbOUzTifOiOo2Y3FmrgQtG3lA8T5rmARDuYPpSiVHtOAqX4CuikclogZ5GJivY9VI7FQsATLCDsUf1KvzwmIJ0juAfgtp4Yr5SrreSvj5K3cexhNwgFbmMeK5Q32krpQSC+pBu5BNp9eHhG2THjqlpKakmbBBu/NIeQKoP+tbpwMW1j2DRORBI7aNzBOCJaTKwepS0PVBKox3gN9vGA+WDNgB2egD9CWB44ZkflTUN0PEuTmRvlAy79VQs2HEg056n5IAPyAXz5ZCbhujNZPQDf6vgBRpqAvt6laqQVGMNgPS1PDBq4gNJK+oslmOoAGoB0IMmeIgDjHL1F5+JtzaTG4/F4tP9lDyIR/i2D0+A3C2Mzl6bain19dRMKAtgkfRvKG/ALW00jYgmjsSEG/wE1b1U38lRNtD1prDobjuY8BgOGumL33eFEqrdDaCzAsvFBy2OTsILeixeityBPqYa8q+b2PA5UV6WcRt+PxNarVyz7eeHjbzSxPsPu31d/jXJNR1WAxfv3ojkcfWxaZ18A6oW1OwNODdRIgVpk/dOLi3xQ+xFP+fbshD9cWGOJM/UEArUDf81hDe/lFCebBw7N5eWXgfl7rPpcunXKrX/ccSKng143AgE/O2A6LwgT6f/8MIjmYRE4WMLsFGjQCguo+Ov8WKLoO0xZ5Z6Fk8Gj2bo3FVOYAbBwsJ4BasM63ilDN6jsiQWQYt/L/BEXKlTQ+kLphzWMb4MsiSPw0R+xy+QQ2bJ6+lfYtCwNHd+UI7QrK/wac2yXf0bznX9MsgGNPK1jynEm1/PFHFH6U0irOU/um3Yo6SrxerRDSBsctOlJhjkdWnHI6ciiZfCKEjuyvpjqXQYpfu9tv+303na6nZ7b38Lnvpx5IHeOCjOcFDQzx4zr0b4Ei7y8p//W7b/GXViUglf9N4uLxV+XUiwh/nda+6dF0PwVwZ/SV2NscL3CasH1wjvvIf9DoQWerIzZGmeujuIW2YOjQ91qzqm2aOVXiNXw4/8DoO0Cl3ZCAAA=
runcmd:
- kafka-node units
