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
  content: H4sIAAAAAAACA507a1fbSLLf9Ss6Wk1sE2TZTkKAxJlhgnOHOwRygOyee4D4CEsGDbKkkWQeY7y//daju9WSnWR2PyRYre7q6up6V6ko/bwcz26nRbsjFtZdGs9n4bgI88iPhe30bfEe/nz6/ePp+NPeye+jE1s8PYkyn4dW8ZhMrKVlvBt6YTnxbv3pre8maRB60zSf+WUZJdfWvV/QNuMoKcM8n2dlGNCWcTqBrXhHi/8MnfYqIh3cOA/LeZ5Y13mYCffP4gHe8BS7ieXz5+Icxtp56Afjm/CBD9MfbIl+xxZD0euLS8BevSZU0kC4e4lwy4e+cP+AFQNbuEfw96XNy/Hkwg1ES7Rg7TRKgvHV43g+j8yjBFFxW1j0PxzkKr6NAOxEeEF45yXzOAb44suXg/2h7Sz+eXz45dNojI9AsSRcwoapgJnRJKQDnwvnZ8B2IC7xKXyISiuainbbad9PhHsv3r17B6jRZkCh93C4zltR3oSJNfUjIFwR3oW5Qkrc+HchvI0KcZWnt2HeKgiTrtgPS39ygwvFJM0ehZ8EQOurNC13hdOOCzgFnDtJxdHep9Hm6ejkYO9Q8LZAlAc/vy46NhDECic3qUbIoFHiz8IGjfAgSP44SgB4CKsW+6N/HnwYeUXgPdwFS1ueRF46QAd+oqUiSiQ972bhRtJ/K4IUwdGNM/VoR4mJTTeu4f+DlgKpL+UGBtK2sVsAFyIfRR/OYgCmo+DmIgrcSZnDpV5pFkHCw4X3e4NX8HgDR8THl4OKfS56wEJPYjIv8dET7lS8rG9QNIn13aOvOTJjHxc8Gcj5s7UUg/cVG9Zlnber7llesTwSy1sqWrDmvOfu+O70cgNFYHITTm7HdNtjvEv/Km5ec8Foo5BoodAbZcxRwj0Qg9c7m4PeoFM7KTOSut5nBGVYE2o6LBK3vyUFxnZwlrxxQ8A8zzUvneXD4Z0KMU8U/sT8M/9RXDVlhSnWFSdh5ke5QDxZbqKya2uOkUql8GdZXLvHIpyUaQ7w4PFW/rHkIGkKeIbbEa57HZbFXytaj9fBzLaC5MHBOx0rCEQ0HdJdXRXD/tbvIMTzpBy+7g9EUfrlvBiicjFAra4obqMMQUvkXLH1qtP5xmq8IZqHV/Sqt7Mltvs7A1AURfin6IkKiicABQBjwgUN1WGmXY+D7dBUW56h/60TMKmjYiz5eIbTpU2h31kKpgasBFqG4y9HZ5VNQKU0w3fA6MgZekZnlWuUWr7U3D6NYpCax6IMZ7QZMKYCqHcy5Ax3fSZAENe9rPEial8ELhi48EvBS0BvFwLnhAEyH6pl5rclctYtH31M5+Xj3wbAnm6mt7TOhYv8BIIHFs48LpkVKQq81yRNQIMlBaFSiDQhq5DDniSVXfEpJSMSzgCHyQ2Y91y8iKrTKfdgaZ18ORp6+TwxPALr9GzvbHQ6dOCdB4fMCgtPMwb8o3iMd2pqjzD2H4cve+xpMFEmJehWAOUy/xXovgiGDyjOrPAhnIid94I2gL2TMO+SnOEt0RI3ETvKsMyEm0+Fw0hZYVyEFk/aQeqWuZ+JFtpc0W+Js9HJJ4vwFAB3TMgTHwMU2u3Kn9y66XRa07JIjuoccQh61KFni0dBMuiHeCdebffEzzxZbIDF3+XfKN/M67jBGDYgEpXpHBRPbWPTVhFV02TC9KxoV5RpJqr7cHHet4mmiGGurwiOAFZgNWiqSYVqUf02dSI8KwnvVYyrlqOmoSloC07PRp9PieRd0fQ08b9umNzhPYNOyMIkAK8T3UNYbbMMqv3VqOQCuXsfdUmalVGakMfJC+H6rkCd3zb9AYdXsQaSu9GxQFTH92keAATCV3qOhMACUUMokowwqAZw0luxZHhaDio/t4VjLQKKhPFgOs9VGDc3Xxx/Pjs4Pto7HBMa7pIRMa6hdgt+GQ5ZwwjwzoHqKP3Dajf2rp6xn4bvGt4Tcg0S/L16jQSDNQdHY2CqI4gNHkNUgT1Jj8H75330h0IFDxju2jYhyhNXACvHjDAE0WFPCxjehAFQCzhFq/C+VvyxKzyv1ZHMYVxy32SCcKjeGJ4svQAnmPa0DXRgL3CvkZ2cvlTOepopiXFUlGvZ/lvMTZQmOivqMys2vFUc3HXa75rzOqYnEj5kKTDab8efRqCKUYfvj3492Dsafzw5PjobHe2jWaWIzJ+UEej1ww/jvcPD4Qc8HuHLu5mUdDaADM8H6NzDqeWhUNR+sS1WlvBKcSK9Pgeri1RC6wqLnYGwN8Qlh19l/lhT+RQPhKgXT0cfjo/2T8ULWApKkFUvMPYvuwMMDYBS1Zx3emXH9JhY4b5U1ADTloDnRPsRoJcgFWU0C1NwxPuvxZVf3KCrbpNCfPlO6vFyknnOou/tet4SZRbDwponTYIIJrP041h6IOVjFhJJxPOVmUEI/oKcF4ST2M9D4X5U0bY5eQaGmCkonBE6KhC3miYbpI5d1PuovBHFPEjBJktEwL2eiTe9Hml1a+IXoYBDuEvgNrIOHaFthHj7FiNvDjob9pjegdHokOkYk86nIVR/MHiT3o/5Ae9mgHoGXpdpGndI4eIvfWv4apLOshSQgfCH3Cl231BqEb70PsK8UCM+SM/NvAzS+wSG7v1yciPXdJjAAHOjI4B7YqXdeTAsfMxP6BfKWXsmqjtgCR4TYWrax54X/jUwu2HpkDBPiNKTPO+56/5RpMnlkzzSE52V4plut/vkLEimPU94T0sWGRKPrVdSNz4TWl+32CDISyhapmoiZtxGxYPm2emTabalbd6uVFVNRkHTy6P1bU1+oIa+xO/7BVbjMuQWpzCaAdVYFn2ZItjESAiZr0kt3NC8MNrz/oZcXJZMEmOyCui9iYbjRH6klF2/uB1zIFZI/wdorWT3dU9uzTNcP4vcO5gJyhwcXnJMCvTmXCRwmAvn1+Pjs9Ozk73PTUEmbW3uw3opCgoL/oFaktoXGMZpGzh1lsrwuKNEtDz3vRidnByfeMFbUXjdjYt2BOahjcHzJXBrd8O76HsZJgEKVNBuotMoSr/DdrbUnPBT687FryfHv49Oxgf7uxyaaF1K8RJIbhDmEItncTTxVTzk34Pf+7F1UWLiyvsMrBahoQOriC/j+MULS64oYJsCfpVt5/UmHntT2Js2WE7wGcAL12+L+RVQtO1sbYqtTm3iVLSdV+LZv4V3CCo5zHcFHdrrCHBRUUPDZuhpC5ypwL4Tav+OiP3ra3AlYNrSAgvFQtuWizsiyzGsk49AlnQK/6G+s0WmDiYzXRDexYSDTSAkYAVCPn4TBKploqZbURM4GtMeIAbR5Ht8yBN+wHpkMZcEwWC1snwctlpwH3/OozwEHTwB/pJOQUnqn8JY+N3XLgGucUtUBc4CPC6wiWd7B+B0ubxakApxI+HARJnOWAq2dS16B54zvv+8d/YbBOD4xxb/u/fPvTF5Drajf9uEdQsXS/TJX8VdxuxCNBQLxN9R4UrvQh5m2Tgda+YGnMrK7fMhwMwl4MBIT7Nr64D8z3maz2ffuY1ZWPqBX/ouz/zBtQRhMcmjK7DJ+uKBHxpRnUCRalnO0UcxHAqbWd0GDz9J70FInDa8wFwHuPRqzsc0jtN7nAUXiNNcY9p78D96YKwXkjlt1L05rADcpO8kzw/Ooi/4ILZYggaxCrJjnrHC0UpCeEYKS3iojMx57XY184XoAwY9cKB4jTHPw0BIKibMBkg6BlHAVxIWWZoEiBrSnu0M1hWM62XmpgxlFs9B8IqhNy9yj8a9OLryeLI3iSNXzkA2Yh66F3ez7sx/GM98NEuUGOq92n79ZssoRyiWCxNK42Ga4F5U8vNM/hbKA5EWQspQFXuq3RFZjDIUO800AIgIS3TvPhx/+nx8OhoffNr7HxAN1MfkfqpI3VIL0CtBcLvylK7Ewa52k1MhfuapMsEjJxINGzpB7f7r3u8jCN5QpzZO6E4NJD8eHErxrcCO5+wWVU7wjIM0BWGeYYbadTPk+llUFKgxXRCkKCx5kNwt88xLC8fH0QwcKNaR1Wacu2Fnh37moSbmLxXfUBTF/rGU/aTIwHPHA7UWi+4pBmXdEc5aLlsqoqzJJ4XOXdZPUmWsVzMqKSh3ygpUWUg4uv6vTt+hPBlA0ukU5uWZn8MCI0bu4gSpqTHbttDBr2vknbUzFsZmTM3QVqchfpzr0XOYMe7zqAyByrN5qbPuMh0H2LuRvhiSDlBiFLv26zm7X8x8XdPdVg4zkacSL1Dn/OBKulLWFBdnyBzqABxr12gt30hKk8uJZmzQU/pJ4QIHbDqgdObGIAvFDM9LvvEUr16mFslRXWtUCAhvOM7yFNzt4ts2RskBLvr+VhK7OmCDXbIooIgf/lLA386IRf/w7/yOUb/ycKXnwCyK1707PyftSJbMQytmA8NMVb5V5sB4XJFepibkhTBGHBPcRiSxAN2uZB7oz5kUF8aH/BYPWvnFVULBjNnocHwKfSeBW9xEM7LdRnVUMkM9Uy+RxRhomofhuMj8iWH1nY9fDg/Hn0anp6hb1f1DRAPTbrVqYcA69hZ+VmL1RHFadovaCrCbRtdzDLN9zWPNlVIsJHPyn0BcQ8CGZevuwxRYAwt+7H1RNl2C9+cBzOIV3SjtVBdRpawMIyJRBDXzJ6hXuLnQqoYep0LF75N5DrZsMC2AI64LwgQRcMFAigc1CqdZd4oVtGsZCn06WG1srXfWR1m36vuLEDvWbM/WIjaZZd+mraTa43w21lCj6XQOwWahdv8BQZhPDAjEJY/o9AGuLrh7IBblcCHvA7yITX/m/5UmEE3MH7pYgRpHU4iiQCyjGBXrsLfUZ9RGCtgQiyHNIi3+N+T6kmL9jmEQuFapmGNd7bQJAW1Qp5IJCGhkugQUFdDTBxjA84VwuLLdFR9BtjAPaVbBzRI93Mk8mZPHKNGpBI5KoTdpDNFmChiCEIBW6Yq9UvYGrJZCza1ti7s96ES6Ck2ssK73Q81QFbA1a+EqWePWWztU44k+inEL5BpyJKzKxLIOq0rZFODjqrEqoj4JbKWIDTKDu12rCHexgGY7BNbmHJxKFZiQDDww5/RXmKfFsPX1XPQuN5yWwGfK9gxborfob4Hj4heTKFJjmBx4c9ntLLYhxlStKHfYjbIt3Hus5VYJBttz9BaYYvAcDf2p7VRgEZiXUSNGRWCO0HTjD3sF91EWwm9QkPQ4829Ds9LJo3PgKj+YgQKNrq+BQUieSva1gdHcGSZ7hrLOQFJCul76Jo3i6beqtHANzaqm5QfBuEzHU8D66jvr6E1V9VwxOdUV+4lkcVn+VxN0zbUrviQMjor7S0qQgIFiHGRSFjw3KkTRWDcFqnB2Fvz9arw5hbMxd7zlUKPfcgbi2ZBHW+by9yaAJLxXCSLMFq+8I9mY3TWGjUcjTgr8cJYm4ILHqR9Uai0nbo5qrQt4u+S9UACH7sv+3tneeP/gZPTh7PjkYMSli2bh2ZORDHuQ4LRjxuGn+e5P140ZsvB+/K8j7N0iGgJnjcEJxfi3Dkx6IoRtgeFD2cRUFq94VdfIas5nPlx3780bS7nUslZlnux09OFkdMYHkgU4YX+lzYddW5e/sB2LL0LFidTb44p3gn04ILQHyjIJYy/3kyCdeWQP6NbUxnQWyoCpkdX6ocpe4I7s9GO2ptXSMQA8mvmj8KGUBFiYod9P3sbSoxIpzgB8MSSwV4lEEYdmsQ5HzvIZV6ISRSvuFgpnqcIr4tZmq8MiH9rImsajWSxUN4p6SRcz/4ZjaGYazEhT5UBORydon07VBhD1R9NHGU+X+aPY6aGnIv12WKg3MjMn30h1dMHSsmLTHrBc0ZG5MQ13XQQvC1IYK+r8008/iQ0sS4GPKsz0nUQELsfMUVeCwJWDhiQUzNbg6WTgfAJbgjWbFWZ+kS7+h0Hr9+gKd0dbIUvJaIkdbjIPjFanLmI0XwU9Bsc3QNsqFaKxSEpw0yg+5CPBnlTAkvO4rj5GNPwEk3ZqHMvNZOAVCV4MbUZDtJ0Fw/rHP8BKXyStJVyd5GB+IcVUEkhBqPXOgGsQM4MQBtUkndLQOHHUVGVIpGOia5b1izEIr8r35vvvqugGNZneOhuiaVMJFq9shsCmviVeB6oY+4KGTIceONVmm0+V2XDwfRUQye4QHCR7hU58lERkyavRSVA96L5XljPYHGk5gyVG0qk6BAKcgrW7UQ1TtraJFUj6hVw0Qa7DB89Rtuz/bL1jI8Ui6rm77uMsRmXf6ERZnaSo0UzFYRi/BqSiVXN31N2iyx2/JqBhHSzrUlNHKh8DrxbzFl0xSmKIB6iLS3ryXMPDjAyOAfsG8wkWYbEXMgjjsAylX+SBBsSUOdD19Gxv/SYy5uuKD3hlxi54GchGWOxrJm/kIrY3OTXN5qXY6gGJ37WZFuAByrhjTaHwLRkp1f1stEcpwJSeAQFRMKhvwrAk4veDw8NV9VbF8GvdSdnp0VtjriAm5YeZn1CpJYNjxSA1YDtbqw1zUhVWMAyZMbJOgBBrFJV4Us/M72bOoaIBLZSN47PQLzAXQhFu1Qso3g/Ftu4eXyVWzepSN5w0Sdw396MF64lrZDL15ao07bdobSFdr/P0floYrn79bNkkNAKBDvDQ9mujMx4vAZPObowlkGpZEf0VGqs8Meh1Op+0lyRZ366Iq/eXPpx8WloSIuewp8LFopM0WTaX5AdVrzh2MMne8InouTuyf6biBEPdxhGovuHOtm4TqtKROv3HU7YQze8SZcjQOh2VvKzur2lY/nYiFY2UaYVUn42y9qsGaG3SkqsllLM0vGzynWtZV+khUV6TPNKBdhrEc523vPdBmy+bkvOfG8+pML884V1MdOpHwVKyOoqt6zuMgy7yUEQfYUCPz15QB1hrKjfFfOV+1sm2h4yPfdyrShFzyy5pBVmGUJykX3CheV255BvF3coGVoqrsVeNwmbFxQdQOgtu1IAaPLKehmbZgIjF0UTVmVT3VmIIbaXqKvB882xIzrby2SiCsuTEYb3LQ28lB/BbBsMbZ2cC13HjPkOn0pylnW+Z3dPbOTTLWFp5q7SVDNeoLly1Wskd7ZpHWl8oSzd9jK25VUmrCAZGQ3p7AyJFbqzXzVgOCbvqBWPBT4Nr9DhKYtJPRSseBxermPhZyEiozBa2bbbPv+5ebnR22+e++xf8aO+Kzs/t7kbHsy/69q5Y2NSTCb/si4G9KWzuucTHV/bSw56azC9QuxeB2Owo+smDvLTXbt3CJh3Pfm6vrueFiwt7nl3YqJI2xYVdhGGBT+fOYoAdXptieUnjeDh8saBuzGKJg4gBT8Zfl9SIZaDA+Th9/vPz3UlS5vHu5aXnXWPF/vziwr70Li6ee9ctTW2DtRlDGSCu6RBKwX34cPjlFIy2QMQV9+9iR6CcpPXsYrDr3oCfUt48wiDarhswhNq0VVf44wofSbZ6iDFnj833OyqUlT3ArFLBPW99vcAUUcuwi9SH/0cKVt+PSeFcYcXQaDODOYOe+s5MMWVTOapQxPAGax8+1P1Aq8aluqWr8L4qzmQVTN8viAvV/OtlLRmiUOug8NZkPMm3XZ++rDf3alcaQzHlAT2GmIms/LtVj1OuridITKT0NTYTETTnJoWDE8Xo1AlLhc5sjNkme9i31oxlngT39UnHnehO+ryZHbHNLN7qCeTpeBXds6xSawVhwUVQZkbpB5Db511xMAUC+tjVVZSFRAYDD07zIq/AaJrf7nKnYsOSXPQ9C9SU53hdsZ+qTA+9SnMhU79cAqEvDbzq47cqDjf1Lbdj1Fu2/0Y+ybxes7lJ8cXArrPkmsZC1XkIZJF7XVA5Iw+vga/DPAw2xdUc65VhYaKA/Kvb1nQPVKOrYn2PYcV6K+1zt0l6n1StWsSFiljrfNM+ByI7Pe20qFQknmHt/J8EFmHWBbXqI6kGd5t1miCA4xeWYlv5LMYUdV5D2Au7+LiyuHuFyhG7e11ai4NLu2N0WGCHtQIQJVYLFVm/193AP28G/HcH/nawrdNpR/RJpVzQke2d8tGjpk5DpKmrGN6k8R1cW5mC5pZTUX8DZyXXYGrwOonLqGCZTJACRid0XRQb33/MC/UlDKXqDQ+M01N1b63WHwMMw+Ul3ZwzL5ZL/b2FtCZCBj68y+rHvSg+5+rDGiBH6yTUPnS7//JNp4U0qX2082LY6orPoPX9q/gRs5xo6mbhLM0fu62qM7rSPsxGSKZ5htaPwey6srNpKZO2EuOa30i4FCJLgekfNcM0xolt1vcsydN8QAlaLgWM/AYc9IEyperlZwLSPQLKru1r6kguGyB/bXz2kfGRrTbmiUQZVACrHrj2L9lGEcLZAxg8J/+ScZUlTDmlw6lmeGiNHiKU5nYPSN0xmtOTVKSJi2YORA/R4sOq1nu9oeQz1fZvkI8/rBmuabzEHfDjq/oHCvKLvnniTkChg3RIACBTsA+/3UDzLH+qzk41AKcGUQnpLyiCXL/gfmA3jOFmAGCnAqeWqNyX3tNZfD453v/yAVwq/qbKdfjN0lgcz1G3duRxBpIyNayJOtJG8AtbNvOif+JsiOG/QZDaFYWe/kpBf4cZwH1SWIF+V03u6KYYAoHtGC6H2/1dQmMJ+oQ3qncdwwx6jx2fS5nMSOvNDfMkklU1/TXJ/gxCyVfMi0UZ4GfomPlkzyaQf41EaFfm/sW7d6I1Ov7Yss6/ANRLa28KlBrKHhM5yfqXn5TFsPExoX57fso/Lq2TEL+JIRDIrfhVmTV6CCf4ZcLQpY7S4ioyPzltfldinXHrB644DSfDfm8GDHd+wOe8JEzC4NfH4Wwel5ELIpZ3SzQspQWn+O/pUTvRN4iySj0Lm/WPp+veVERhAsDE4XoCyAXraCcVz7CSbwsgJYGfB8ecrpLe9wspH9YouYvyNJmBZfyIVUaXjh1Wo/8Nmerc0A1MPsJi0gq9Tth/LT6hOi0+pvmQeuPWEeVzHq6ni9nL9reQlh3KXDfvUvSo8VrYMcQ/LurYNMfgFLUqBKcQ9rhBDq8oQiVtiDHrVZThc39nu9vf7va6fW+wheNBOPWB71xp3N0MJLPA0HFhX4GGrK8ZbHuD17gK85bwavBmebn877kUs/L/mdT+bRY0vwL6W/JqtKGuF1jFuH587z8WP2RaoMlKg7ix52oTeZk/uioEqBrfGpNWvoaummn/H3gW53xZRwAA
runcmd:
- kafka-node units
