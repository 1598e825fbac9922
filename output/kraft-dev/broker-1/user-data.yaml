#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka-1.example.com, launch 2c772d9a
# Troubleshooting: sudo kafka-node status
# For Auto Scaling, set data.claim and route53, or a new node has no data.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1.example.com]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: EyWR5AdOMeRACsMnCcRI7w
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1.example.com:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.com:29092,PLAINTEXT_HOST://kafka-1.example.com:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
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
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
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
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.com
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
      kafka-ui:
        image: ghcr.io/kafbat/kafka-ui:v1.5.0
        container_name: kafka-ui
        depends_on: [broker]
        environment:
          KAFKA_CLUSTERS_0_NAME: kraft-dev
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
    VOLUME_UUID='5b31f644-d319-8a33-91fc-8edcdb9885c5'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    CLUSTER='kraft-dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DATA_DIRECTORIES='kafka-data'
    SECRETS='KAFKA_UI_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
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
  content: H4sIAAAAAAACA507a1fbSLLf9Ss6Wk1sE2TZTkKAxJlhgnOHOwRygOyee4D4CEsGDbKkkWQeY7y//daju9WSnWR2PyRYre7q6up6V6ko/bwcz26nRbsjFtZdGs9n4bgI88iPhe30bfEe/nz6/ePp+NPeye+jE1s8PYkyn4dW8ZhMrKVlvBt6YTnxbv3pre8maRB60zSf+WUZJdfWvV/QNuMoKcM8n2dlGNCWcTqBrXhHi/8MnfYqIh3cOA/LeZ5Y13mYCffP4gHe8BS7ieXz5+Icxtp56Afjm/CBD9MfbIl+xxZD0euLS8BevSZU0kC4e4lwy4e+cP+AFQNbuEfw96XNy/Hkwg1ES7Rg7TRKgvHV43g+j8yjBFFxW1j0PxzkKr6NAOxEeEF45yXzOAb44suXg/2h7Sz+eXz45dNojI9AsSRcwoapgJnRJKQDnwvnZ8B2IC7xKXyISiuainbbad9PhHsv3r17B6jRZkCh93C4zltR3oSJNfUjIFwR3oW5Qkrc+HchvI0KcZWnt2HeKgiTrtgPS39ygwvFJM0ehZ8EQOurNC13hdOOCzgFnDtJxdHep9Hm6ejkYO9Q8LZAlAc/vy46NhDECic3qUbIoFHiz8IGjfAgSP44SgB4CKsW+6N/HnwYeUXgPdwFS1ueRF46QAd+oqUiSiQ972bhRtJ/K4IUwdGNM/VoR4mJTTeu4f+DlgKpL+UGBtK2sVsAFyIfRR/OYgCmo+DmIgrcSZnDpV5pFkHCw4X3e4NX8HgDR8THl4OKfS56wEJPYjIv8dET7lS8rG9QNIn13aOvOTJjHxc8Gcj5s7UUg/cVG9Zlnber7llesTwSy1sqWrDmvOfu+O70cgNFYHITTm7HdNtjvEv/Km5ec8Foo5BoodAbZcxRwj0Qg9c7m4PeoFM7KTOSut5nBGVYE2o6LBK3vyUFxnZwlrxxQ8A8zzUvneXD4Z0KMU8U/sT8M/9RXDVlhSnWFSdh5ke5QDxZbqKya2uOkUql8GdZXLvHIpyUaQ7w4PFW/rHkIGkKeIbbEa57HZbFXytaj9fBzLaC5MHBOx0rCEQ0HdJdXRXD/tbvIMTzpBy+7g9EUfrlvBiicjFAra4obqMMQUvkXLH1qtP5xmq8IZqHV/Sqt7Mltvs7A1AURfin6IkKiicABQBjwgUN1WGmXY+D7dBUW56h/60TMKmjYiz5eIbTpU2h31kKpgasBFqG4y9HZ5VNQKU0w3fA6MgZekZnlWuUWr7U3D6NYpCax6IMZ7QZMKYCqHcy5Ax3fSZAENe9rPEial8ELhi48EvBS0BvFwLnhAEyH6pl5rclctYtH31M5+Xj3wbAnm6mt7TOhYv8BIIHFs48LpkVKQq81yRNQIMlBaFSiDQhq5DDniSVXfEpJSMSzgCHyQ2Y91y8iKrTKfdgaZ18ORp6+TwxPALr9GzvbHQ6dOCdB4fMCgtPMwb8o3iMd2pqjzD2H4cve+xpMFEmJehWAOUy/xXovgiGDyjOrPAhnIid94I2gL2TMO+SnOEt0RI3ETvKsMyEm0+Fw0hZYVyEFk/aQeqWuZ+JFtpc0W+Js9HJJ4vwFAB3TMgTHwMU2u3Kn9y66XRa07JIjuoccQh61KFni0dBMuiHeCdebffEzzxZbIDF3+XfKN/M67jBGDYgEpXpHBRPbWPTVhFV02TC9KxoV5RpJqr7cHHet4mmiGGurwiOAFZgNWiqSYVqUf02dSI8KwnvVYyrlqOmoSloC07PRp9PieRd0fQ08b9umNzhPYNOyMIkAK8T3UNYbbMMqv3VqOQCuXsfdUmalVGakMfJC+H6rkCd3zb9AYdXsQaSu9GxQFTH92keAATCV3qOhMACUUMokowwqAZw0luxZHhaDio/t4VjLQKKhPFgOs9VGDc3Xxx/Pjs4Pto7HBMa7pIRMa6hdgt+GQ5ZwwjwzoHqKP3Dajf2rp6xn4bvGt4Tcg0S/L16jQSDNQdHY2CqI4gNHkNUgT1Jj8H75330h0IFDxju2jYhyhNXACvHjDAE0WFPCxjehAFQCzhFq/C+VvyxKzyv1ZHMYVxy32SCcKjeGJ4svQAnmPa0DXRgL3CvkZ2cvlTOepopiXFUlGvZ/lvMTZQmOivqMys2vFUc3HXa75rzOqYnEj5kKTDab8efRqCKUYfvj3492Dsafzw5PjobHe2jWaWIzJ+UEej1ww/jvcPD4Qc8HuHLu5mUdDaADM8H6NzDqeWhUNR+sS1WlvBKcSK9Pgeri1RC6wqLnYGwN8Qlh19l/lhT+RQPhKgXT0cfjo/2T8ULWApKkFUvMPYvuwMMDYBS1Zx3emXH9JhY4b5U1ADTloDnRPsRoJcgFWU0C1NwxPuvxZVf3KCrbpNCfPlO6vFyknnOou/tet4SZRbDwponTYIIJrP041h6IOVjFhJJxPOVmUEI/oKcF4ST2M9D4X5U0bY5eQaGmCkonBE6KhC3miYbpI5d1PuovBHFPEjBJktEwL2eiTe9Hml1a+IXoYBDuEvgNrIOHaFthHj7FiNvDjob9pjegdHokOkYk86nIVR/MHiT3o/5Ae9mgHoGXpdpGndI4eIvfWv4apLOshSQgfCH3Cl231BqEb70PsK8UCM+SM/NvAzS+wSG7v1yciPXdJjAAHOjI4B7YqXdeTAsfMxP6BfKWXsmqjtgCR4TYWrax54X/jUwu2HpkDBPiNKTPO+56/5RpMnlkzzSE52V4plut/vkLEimPU94T0sWGRKPrVdSNz4TWl+32CDISyhapmoiZtxGxYPm2emTabalbd6uVFVNRkHTy6P1bU1+oIa+xO/7BVbjMuQWpzCaAdVYFn2ZItjESAiZr0kt3NC8MNrz/oZcXJZMEmOyCui9iYbjRH6klF2/uB1zIFZI/wdorWT3dU9uzTNcP4vcO5gJyhwcXnJMCvTmXCRwmAvn1+Pjs9Ozk73PTUEmbW3uw3opCgoL/oFaktoXGMZpGzh1lsrwuKNEtDz3vRidnByfeMFbUXjdjYt2BOahjcHzJXBrd8O76HsZJgEKVNBuotMoSr/DdrbUnPBT687FryfHv49Oxgf7uxyaaF1K8RJIbhDmEItncTTxVTzk34Pf+7F1UWLiyvsMrBahoQOriC/j+MULS64oYJsCfpVt5/UmHntT2Js2WE7wGcAL12+L+RVQtO1sbYqtTm3iVLSdV+LZv4V3CCo5zHcFHdrrCHBRUUPDZuhpC5ypwL4Tav+OiP3ra3AlYNrSAgvFQtuWizsiyzGsk49AlnQK/6G+s0WmDiYzXRDexYSDTSAkYAVCPn4TBKploqZbURM4GtMeIAbR5Ht8yBN+wHpkMZcEwWC1snwctlpwH3/OozwEHTwB/pJOQUnqn8JY+N3XLgGucUtUBc4CPC6wiWd7B+B0ubxakApxI+HARJnOWAq2dS16B54zvv+8d/YbBOD4xxb/u/fPvTF5Drajf9uEdQsXS/TJX8VdxuxCNBQLxN9R4UrvQh5m2Tgda+YGnMrK7fMhwMwl4MBIT7Nr64D8z3maz2ffuY1ZWPqBX/ouz/zBtQRhMcmjK7DJ+uKBHxpRnUCRalnO0UcxHAqbWd0GDz9J70FInDa8wFwHuPRqzsc0jtN7nAUXiNNcY9p78D96YKwXkjlt1L05rADcpO8kzw/Ooi/4ILZYggaxCrJjnrHC0UpCeEYKS3iojMx57XY184XoAwY9cKB4jTHPw0BIKibMBkg6BlHAVxIWWZoEiBrSnu0M1hWM62XmpgxlFs9B8IqhNy9yj8a9OLryeLI3iSNXzkA2Yh66F3ez7sx/GM98NEuUGOq92n79ZssoRyiWCxNK42Ga4F5U8vNM/hbKA5EWQspQFXuq3RFZjDIUO800AIgIS3TvPhx/+nx8OhoffNr7HxAN1MfkfqpI3VIL0CtBcLvylK7Ewa52k1MhfuapMsEjJxINGzpB7f7r3u8jCN5QpzZO6E4NJD8eHErxrcCO5+wWVU7wjIM0BWGeYYbadTPk+llUFKgxXRCkKCx5kNwt88xLC8fH0QwcKNaR1Wacu2Fnh37moSbmLxXfUBTF/rGU/aTIwHPHA7UWi+4pBmXdEc5aLlsqoqzJJ4XOXdZPUmWsVzMqKSh3ygpUWUg4uv6vTt+hPBlA0ukU5uWZn8MCI0bu4gSpqTHbttDBr2vknbUzFsZmTM3QVqchfpzr0XOYMe7zqAyByrN5qbPuMh0H2LuRvhiSDlBiFLv26zm7X8x8XdPdVg4zkacSL1Dn/OBKulLWFBdnyBzqABxr12gt30hKk8uJZmzQU/pJ4QIHbDqgdObGIAvFDM9LvvEUr16mFslRXWtUCAhvOM7yFNzt4ts2RskBLlII1NcaHJFFAQX18Jdi+nZGXPiHf+d3jBKVhys9B2ZRSO7d+TkpQDJWHhoqG3hiqlKqMs3F44q6Mvsgac4Ysdt/G5FQAnS7EmsgMSdLXBgf8lskW+X6VjkDMyyjw/EpNNkDt7iJZmSejQKovO96Ml4ii2HONA/DcZH5E8OwOx+/HB6OP41OT1F9qiuGoAWm3WrtwYB1eC38rMQCiWKm7BYVEmA3ja7nGEn7mo2aKyXnS/7jP4G4hpgMK9PdhyncPtb02MGihLkE788DmMUrulHaqS6iykoZdkKiCJrkT9CgcHOhVQ09ToUK0SfzHMzVYFoAR1wXhAki4IINFA9qFE6z7hQraNeSEPp0sNrYWu+sj7Ju1fcXIXasvJ6tRWwyy75NW0m1x/lsrKFG0+kc4slC7f4DgjCfGBCISx7RrwNcXfDoQCzK4ULeBzgKm/7M/ytNIGCYP3SxyDSOphAogVhGMerOYW+pz6jtELAh1juadVj8b8glJMX6HUPnczlSMce68mgTApqZTiUTELPIjAjoIqCnDzCA5wvhcPG6Kz6CbGGq0Sx0m1V4uJN5MienUKJTCRxVO2/SGALKFDAEIQCt0hV7pSz/r1Y7za1tixs66ES60EyssK69Q81QRa41a+EqWX/XuzdUb4k+inEL5P1xsKsqwbLUqqrVFMPjqrGqkz4J7JaIDTKDR10r+naxRmY7BNbmNJvKBpiQDDwwrfRXmKfFsPX1XPQuN5yWwGdK6Axborfob4Fv4heTKFJjGP+/uex2FtsQRqpukztsONkW7j2Wa6scgu05egvMIniOhv7UdiqwCMzLqNeiIjAHYbq3hw3/fZSF8BsUJD3O/NvQLGby6By4yg9moECj62tgEJKnkt1pYDR3hvmcoSwlkJSQrpfuR6M++q1CLFxDs3Bp+UEwLtPxFLC++s46elMVNldMTnXFfiJZXFb41QRdVu2KLwmDo/r9knIgYKAYB5l3BeeMak001k2BKpyABZe+Gm9O4YTLHW851Oi3nIF4NuTRlrn8vQkgCe9VDggTwivvSDZmd41h49EIhQI/nKUJeNlx6geVWsuJm6NadwLeLnkvFKOh+7K/d7Y33j84GX04Oz45GHF1ollb9mSwwk4i+OWYVPhpvvvTdWOGrK0f/+sI27OIhsBZY/AzMcStA5OeCGFbYIRQNjGV9Sle1TUSl/OZD9fde/PGUl6zLEeZJzsdfTgZnfGBZI1N2F9p82HX1hUu7Ljii1ChILXvuOKdYB8OCO2BskzC2Mv9JEhnHtkDujW1MZ2FklxqZLVEqBIUuCP79ZiQabW0mw+PZooofCglARZmdPeTt7H0qAqKMwBf9PrtVSJRUKFZrMPBsXzGlahE0Yq7hcJZqvCKuLXZ6rDIhzaypvFo1gPVjaJe0vXKv+EYmskEM5hUaY7T0Qnap1O1AQT20fRRhsxl/ih2euipSL8dFuqNzOTIN7IZXbC0rNi0ByxXdGT6S8NdF6TLmhOGgzrF9NNPYgMrT+CjCjNDJxGByzHT0JUgcHGgIQkFszV4Ohk4n8CWYM1mhZlCpIv/YVz6PbrC3dFWyFIyIGKHm8wDo9WpixjNV0GPwfEN0LbKdmgskhLcNAoB+UiwJ9Wo5DwunY8RDT/BvJwax4oyGXhFghdDm9EQbWfBsP7xD7DSF0lrCVcnOZhfSDGVBFIQau0x4BrEzCCEQTVJZy00Thw1VUkQ6ZjosmT9YgzCqwq9+f67KrpBTaa3Tnho2lSCxSubUa6pb4nXgSrGvqAh06EHTrXZyVMlLxx8XwVEsgEEB8leoRMfJRFZ8mp0ElQPurWV5Qw2R1rOYImRV6oOgQCnYO1uVE+UrW1iBZJ+IRdNkOvwwXOULfs/W+/YyKKIenqu+ziLUdk3mk1WJylqNLNtGMavAalo1dwddbfoclOvCWhYB8u61NSRysfAq8UsSFeMkhjiAWrUkp48l+kw6YJjwL7BfIJ1Vmx3DMI4LEPpF3mgATErDnQ9Pdtbv4mM+briA16ZsQteBrIR1vOa+Rm5iO1NTn2xeSm2ekDid22mBXiAMu5YUwt8S0ZKNTgbHVAKMKVnQEAUDGqNMCyJ+P3g8HBVvVUx/Fp3UjZz9NaYK4hJ+WHmJ1RNyeBYMUgN2M7Wak+cVIUVDENmjBwWIMQaRaWx1DPzu5lzqGhAC2Vv+Cz0C8yFUIRbtfuJ90OxrRvEV4lVs7rU8CZNErfG/WjBeuIayUp9uSoT+y1aW0jX6zy9nxaGq18/WzYJjUCgAzy0/dpofsdLwLyyG2OVo1pWRH+FxipPDHqdziftJUnWtyvi6v2lDyeflpaEyGnqqXCxriRNls1V90HVDo5NSrL9eyJ67o5skak4wVC3cQSqb7izrTuBquSmTv/xlC1E87tEGTK0TkclL6v7axqWv50rRSNlWiHVSqOs/aoBWpu05III5SwNL5t851oOV3pIlNckj3SgnQbxXOct733Q5sum5PznxnMqzI9LeBcTnfpRsFqsjmLrEg7joOs4FNFHGNDjsxfUAdb6xk0xX7mfdbLtIeNjq/aqUsTcsktaQVYaFCfpF1xLXlcR+Ub9trKBleJq7FWjsFlU8QGUzoIbZZ4Gj6ynoVkZIGJxNFE1H9W9lRhCW6m6CjzfPBuSs618NoqgLDlxWG/k0FvJAfxcwfDG2ZnAddybz9Cp+mZp51tm9/R2Ds0yllbeKm0lwzUq/VbdVHJHu+aR1hfK6kwfY2vuRtIqgoHRkN7egEiRG+t1M5ZDwq56wVjT0+AabYySmPRT0YrHwcUqJn4WMhIqs4Wdme3zr7uXG53d9rnv/gU/2rui83O7u9Hx7Iu+vSsWNrVdwi/7YmBvCpvbKvHxlb30sG0m8wvU7kUgNjuKfvIgL+21W7ewD8ezn9ur63nh4sKeZxc2qqRNcWEXYVjg07mzGGAT16ZYXtI4Hg5fLKjhsljiIGLAk/HXJfVaGShwPk6f//x8d5KUebx7eel511iUP7+4sC+9i4vn3nVLU9tgbcZQBohrmoBScB8+HH45BaMtEHHF/bvY9CcnaT27GOy6N+CnlDePMIi26wYMoTZt1RX+uIhHkq0eYszZY3/9jgplZZsvq1Rwz1tfLzBF1DLsIrXa/5GC1fdjUjhXWBQ0OslgzqCnPiVTTNlUjioUMbzB2rcNdT/QqnGp7toqvK+KM1kF0ycK4kL193pZS4Yo1B0ovDUZT/Jt16cv6/272pXGUEx5QI8hZiIr/27V45Sr6wkSEyl9jc1EBM25SeHgRDE6dcJSoTMbY7bJHramNWOZJ8Gte9JxJ7qTPm9mR2wzi7d6Ank6XkX3LAvRWkFYcBGUmVH6AeT2eVccTIGAPjZuFWUhkcHAg9O8yCswmua3u9yM2LAkF33PAjXlOV5X7Kcq00Ov0lzI1C+XQOhjAq/6vq2Kw019yx0X9a7sv5FPMq/X7F9SfDGw6yy5pndQNRcCWeReF1TOyMNr4OswD4NNcTXHemVYmCgg/+rONN3m1GicWN9GWLHeSofcbZLeJ1U3FnGhItY637TPgchOTzstKhWJZ1g7/yeBRZh1Qa36DqrB3WadJgjg+IWl2FY+izFFndcQ9sIuPq4s7l6hcsQGXpfW4uDS7hhNFNhErQBEidVCRdbvdTfwz5sB/92Bvx3s3HTaEX01KRd0ZAenfPSob9MQaWochjdpfAfXVqagueVU1N/AWck1mBq8TuIyKlgmE6SA0excF8XGJx7zQn3sQql6wwPj9FTdW6u1wADDcHlJ99/Mi+VSf1IhrYmQgQ/vsvr9LorPufp2BsjROgm1D93uv3zTaSFNat/lvBi2uuIzaH3/Kn7ELCeaulk4S/PHbqtqfq60D7MRkmmeofVjMLuubF5ayqStxLjmNxIuhchSYPpHzTCNcWKb9W1J8jQfUIKWSwEjvwEHfaBMqXr5mYB0j4Cya1uXOpLLBshfG599ZHxkq415IlEGFcCqB679S7ZRhHD2AAbPyb9kXGUJU07pcKoZHlqjhwilud0DUneM/vMkFWniopkD0UO0+LCqu15vKPlMdfYb5ONvZ4ZreitxB/y+qv4Ngvxob564E1DoIB0SAMgU7MNvN9A8y5+qeVMNwKlBVEL6C4og1y+45dcNY7gZANipwKklKvel93QWn0+O9798AJeKP5tyHX6zNBbHc9StHXmcgaRMDWuijrQR/MKW/bronzgbYvhvEKR2RaGnv1LQ32EGcJ8UVqDfVR87uimGQGA7hsvhdn+X0FiCPuGN6o3FMIPeY1PnUiYz0npzwzyJZFVNfzCyP4NQ8hXzYlEG+KU5Zj7ZswnkXyMR2pW5f/HunWiNjj+2rPMvAPXS2psCpYayx0ROsv7lJ2UxbHwvqN+en/KPS+skxM9eCARyK344Zo0ewgl+fDB0qWm0uIrMr0qbn45YZ9z6gStOw8mw35sBw50f8DkvCZMw+PVxOJvHZeSCiOXdEg1LacEp/nt61E70DaKsUs/Cfvzj6bo3FVGYADBxuJ4AcsE62knFM6zk2wJISeDnwTGnq6T3/ULKhzVK7qI8TWZgGT9ildGlY4fV6H9Dpjo3dAOTj7CYtEKvE/Zfi0+oTouPaT6k3rh1RPmch+vpYvay/S2kZRMy1827FD1qvBZ2DPGPizo2zTE4Ra0KwSmEPW6QwyuKUEkbYsx6FWX43N/Z7va3u71u3xts4XgQTn3gO1cadzcDySwwdFzYV6Ah62sG297gNa7CvCW8GrxZXi7/ey7FrPx/JrV/mwXND33+lrwanabrBVYxrh/f+4/FD5kWaLLSA27sudonXuaPrgoBqsa3xqSVD56rftn/B7t3Poc8RwAA
runcmd:
- kafka-node units
