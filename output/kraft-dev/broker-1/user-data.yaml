#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka-1.example.com, launch 2c772d9a
# Troubleshooting: sudo kafka-node status
# Not for Auto Scaling: a new node has no data. Render with identity: volume and route53: {}.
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
  content: H4sIAAAAAAACA507a1fbSLLf9Ss6Wk1skciynYQAiTPDJM4d7hDIAbJ77gHiIywZNMiSRpJ5DPH+9luP7lZLNsnsfkiwWv2oqq53lcoqKKrJ/HpWdl3xYN1kyWIeTcqoiINE2M7AFu/gz6ffPx5PPu0e/T4+ssW3b6IqFpFV3qdTa2kZ70Z+VE3962B2HXhpFkb+LCvmQVXF6aV1G5R0zCROq6goFnkVhXRkkk3hKD7R4j8jp7sKiIsHF1G1KFLrsohy4f1Z3sEbnmK3oXz6VJzCWLeIgnByFd0xMoPhphi4thiJ/kCcA/TqNYGShcLbTYVX3Q2E9wesGNrCO4C/L2xejpgLLxQd0YG1szgNJxf3k8UiNlEJ4/K6tOh/QOQiuY5h26nww+jGTxdJAvuLL1/2Poxs5+Gfh/tfPo0n+AgUS6MlHJgJmBlPI0L4VDg/A7RDcY5P0V1cWfFMdLtO93YqvFvx9u1bAI0OAwq9A+TcN6K6ilJrFsRAuDK6iQoFlLgKbiJ4G5fiosiuo6JTEiQ98SGqgukVLhTTLL8XQRoCrS+yrNoRTjcpAQvAO83Ewe6n8fPj8dHe7r7gY4Eod0FxWbo2EMSKpleZBsigURrMoxaNEBEkfxKnsHkEqx4+jP+5937sl6F/dxMubYmJvHTYHfiJloo4lfS8mUcb6eCNCDPcjm6cqUcnSkhsunG9/z9oKZD6XB5gAG0bp4VwIfJRDAAXY2NCBQ8XcehNqwIu9UKzCBIeLnzQH76ExytAER9fDGv2OesDC30T00WFj77wZuJF84CyTazvor4GZYY+KXkykPNnaymG72o2bMo6H1ffs7xiiRLLWyY6sOa0720H3ux8A0VgehVNryd02xO8y+AiaV9zyWCjkGih0AflzFHC2xPDV9vPh/2h28CUGUld7xPaZdQQakIWiTvYlAJjOzhL3rghYL7vmZfO8uHwSaVYpAr+njiK8iAuBMLBchFXPVtzhFQaZTDPk8Y9ldG0ygqQLXi8ln8sOUiaAJ6B+sLzLqOq/GtFq/E6mNlVO/mAmOtaYSji2Yju4qIcDTZ/ByFdpNXo1WAoyiqoFuUIlYex1eqK8jrOcWsJnCc2X7ruI6vxBmgeXsHL/vam2BpsD0ERlNGfoi/qXXwBIMA25r6ggVxmyvUw2A5NtSUOg8cwYFLH5UTy6RynS5tBv/MMTAlYAdT8h18OTmqdj0pnju+AkfHm9Qx3lSuU2j3X3DyLE5CK+7KK5nQYMJ7aUJ9kyBGe+kSAoK172eA11K64ueDNRVAJXgJ6uRQ4JwqR+VDtMr8tkbOuGfUJ4cvoX4fAnl6uj7ROhYf8BIIFFsxEl8yGZHU+a5qloKHSkkApRZaS1i/gTJK6nviUkZGI5gDD9ArMdyGexTV2yvwvraMvByO/WKSGxbeOT3ZPxscjB975gGReWojNBOCPkwneqakdoiS4H73osyfBRJlWoDthK4/5r0T3RPD+AOLciu6iqdh+J+gAODuNih7JGd4SLfFSsa0Mx1x4xUw4DJQVJWVk8aRtpG5VBLnooE0Vg444GR99sghOAftOCHjiY9iFTrsIptdeNps1tCiSo8YjiUBPOvRs8ShIBv0Qb8XLrb74mSeLDbDoO/wb5Zt5HQ+YwAFEoipbgOJpHGzaIqJqlk6ZnjXtyirLRX0fHs57nGiKGOb6muC4wcpeLZpqUqFaVL9NnQjPSsL7NeOq5ahpaArq+uOT8edjInlPtD1J/K8XpTd4z6AT8igNwatE9w9W2yyD6nw1KrlAnj5AXZLlVZyl5FHyQri+C1Dn12177/Aq1kDyNEILRHVymxUh7EDwSs+QAHhA0HAXSUYYVAM46Y1Y8n5aDmo/toNjHdoUCePDdJ6rIG4f/nD4+WTv8GB3f0JgeEsGxLiGxi0EVTRiDSPA+waqo/SP6tPYe3rCfhi+a3lHyDVI8HfqNRIM1uwdTICpDsD3v49QBfYlPYbvng7Q34nUfsBwl7a5o8S43rB2vAhCEB32pIDhzT1g1xKw6JT+15o/doTvd1zJHMYlD0wmiEbqjeGp0gtwculM2wAHzgL3GdnJGUjlrKeZkpjEZbWW7R9jbqI00VlRn1mx5Y3i4I7Tfdue55qeSHSXZ8Bovx1+GoMqRh3+Yfzr3u7B5OPR4cHJ+OADmlWKuIJpFYNe338/2d3fH71H9AhePs2kpLMBZHg6ROcdsJZIoaj9YlusLOGV4kR6fQpWF6mE1hUWO0Nhb4hzDq+q4r6h8snfj1AvHo/fHx58OBbPYCkoQVa9wNi/7AzR9QdK1XPe6pWu6TGxwn2hqAGmLQXPic6jjV6AVFTxPMrA0R68EhdBeYWuuE0K8cVbqcerae47DwN/x/eXKLMY9jU8ZUZ3ms3nEBexdr7PI6KIeNqcOAfTyjQRzhhdD4g0TSMMcsQB2G1cXYlyEWZgZcEaVwEGhuFcvO73SU9b06CMBIDlLYF/SN+7Qmt98eYNxsocJrYsLL0DM+CSMZiQFqchVGgweJXdTvgBqT1EzQGvqyxLXFKh+EvfA74CxPMMgIGAhRwkdshQDnF/6U9ERalGApCHq0UVZrcpDN0G1fRKrnGZZrDnhiuAHxKlr3kwKgPMKOgXyv16Igz6s1BOiDINhWIvyuAS+NcwXkiZbwjTN4nwqef9UWbp+TeJ0zdClkKQXq/3zXkgMfV94X9bshQQx2++lOqOISEV3GEdL2+h7JjahvhrC3UJWlxnQNbWluZ2q9Y+DbED5S1RG9ia/kAOfYvfN/VW6zbkEccwmoO+ZPEKZFT/HIMb5L42tfBA88bozNsr8lpZ2EgySdGjQyZavhC5hlIcg/J6wnmGUro0QGsljq/68mie4QV57N3ATNDP4MOSr1Gig+YhgaNCOL8eHp4cnxztfm7LJilg8xxWNXFYWvAPNI1UqMAwTteAyV0qW+KNU9HxvXdifHR0eOSHb0Tp9zbOujFo/C7Gu+fArr0N/2zg5xi3l6hzvVRnPpTKhuNsqQzhp1aHD78eHf4+PprsfdjhaEOrRwqBQHTDqIDwOU/iaaBCnOAWXNmPnbMKc03+Z2C1GG0XGDp8mSTPnllyRQnHlPCr6jqvniPaz4X93AZjCG4AONb6bbm4AIp2nc3nYtNtTJyJrvNSPPm38PdBy0bFjiCkfVeA14lKFw5D51ngTLXtW6HOd0USXF6CdwDTlhYYHZbarlzsirzASE0+AlmyGfyHCs8WuUJMJqcgYksIBpu2kBurLeTjo1sERSSIml5NTeBozFSAGMTT7/EhT/gB65ERXNIOBqtV1f2o04H7+HMRFxEo4Snwl7TzFel/ikzh90BbeVzjVagKnAdwosDMnezugR/l8WpBKsSLhQMTZbZuKdh8degdOMP4/vPuyW8QU+MfW/zv7j93J+QM2I7+bRPUHVwswScXFE+ZsFfQUiwQUselJx0GicyyhR2r5tY+tZn7wEiAnUvBJ5HOY8/WMfafi6xYzL9zG/OoCsKgCjye+YNrCaNyWsQXEUxTFw/80ArUBIpUx3IOPorRSNjM6jY47Wl2C0LidOEFpi/AS1dzPmZJkt3iLLhAnOYZ096BS9EHa/0gmdNG3VvACoBNukMSf/D/AsGI2GIJGsRCrWOXvrHC0UpC+EaGVviojMx53W4985kYAAR98Il4jTHPx9hGKiYM8CUdwzjkK4nKPANjCqAh7dnOYCnAuF5mbkoq5skCBK8c+Yuy8GncT+ILnyf70yT25AxkI+ahW3Ez782Du8k8QLNEuZ7+y61XrzeNCoJiuSjFzBtF/reilp8n8rdQLoi0EFKG6nBSnY7AYuCg2GmuN4Agr0KX7f3hp8+Hx+PJ3qfd/wHRQH1MHqUKvi21AN0S3G5HYulJGOz6NDkVQmKeKnM2ciLRsKUT1Om/7v4+hngMdWoLQ29mAPlxb1+Kb73tZMF+Ue3XzjnuUjssckwqe16OXD+PyxI1pgeCFEcVD5K/ZeK8tHB8Es/BgWIdWR/G6Rh2duhnEWli/lLzDQVGtFQiBATKwRlHhDoPD71jjLN6Y5y1XHZUkNiQT4qGe6yfpMpYr2ZUnk+elJeospBwdP1fnYFDqS/YSWdImJfnQQELjLC3hxOkpsYE2oOOZz0jVaydsSgxw2TebXUawsfpGz2HGeO2iKsIqDxfVDpRLjNsAL0X64sh6QAlRuHooJmG+8VMwbX9beUxE3lq8QJ1zg+epCslQnFxjsyhEODwuUFr+UZSmlxONGPDvtJPChZAsO2AEs6tQRaKOeJLvvEMr15mC8lRXWtUaBM+cJIXGbjb5eM2RskBLvr+URK65sYGu+RxSEE8/KUYvpsTi/4R3ASuUXLycaXvwCwKwf2boCDtSJbMRytmA8PMVApVprV4XJFeZhvkhTBEHBNcxySxsLtdyzzQn5MjHoyP+C0iWvvFdY7ADNoIOcZC30nolVfxnGy3UdCUzNBMvktgMQaaFVE0KfNgalh95+OX/f3Jp/HxMepWdf8Q0cC0a61aYGMznAvyCushitHya1RWANwsvlyAO+cFmsVaC6VQSNbkP6G4hHAN68y9uxkwBlbo2Pei9LjcPViEMItX9OLMra+hzkEZJkRCCErmT1CucG+RVQ/dz4QK36eLAizZcFYCP1yWBAkC4IF5FHdqFJBZg8QK1GbGQeMGa42D9bkakTWLvr8GQWOl9mQdVNN5/jhdJcXuF/OJ3jSezRYQZpbq8B8QgznE2IH44x7dPQDVA0cPBKIaPci7AP/heTAP/spSiCMWdz0sJ03iGcRPIJBxgip11F9qFLV5AgbEyka7oor/jbhYpJjeNUwBFxYVY6wrdLZ3QOvj1tIAoYzMlICKAnoGsAeweykcLkP3xEeQKkwqmiVrs54O8rdIF+QrSnBqUaO65VWWQJyZAYQgAKBPemK3koV8s8YvwTCOti1uzSCMdMmYOGFdo4aaocpZa9bCVbKubfZhqC4RjYpxC+QUcgysarqyqKrqzhTa46qJqoh+E9j3kBhkBke7Wb7Fapjt0LY2p99UksDcyYAD001/RUVWjjpfT0X/fMPpCHymPM+oI/oPg01wWYJyGsdqDNMCr8977sMWRJeqb+QGW0e2hHeLhdk6tWD7jj4Ckwu+o3f/1nXqbXEzP6euiZrAHJvpLh32B27jPILfoBvpcR5cR2bZkkcXwFVBOAfdGV9eAoOQPFXsZQOjeXNM84xk0YCkhLS89EpaldDHSq5wDe0SpRWE4aTKJjOA+uI76+hNXcJcMTb1FQepZHFZq1cTdAG1J76kvB1V6peUGgHTxDDIfCz4bFRVorFeBlThxCx4+vV4ewrnYW74yJEGv+MMxZMRj3bM5e/MDdLoVqWGsJFq5R3JxvymNWw8GhFSGETzLAXnO8mCsFZrBXFz3OhDwNslv4VCN3RcPuye7E4+7B2N358cHu2NuQ7RriL7MoZh3xHcdcw1/LTY+emyNUNW0Q//dYCNVkRD4KwJuJ8Y+TY3kz4IQVti4FC1IZWVKF7VM/KZi3kA191//dpSzrQsPJmYHY/fH41PGCFZTRP2Vzp81LN1LQt7p/giVIRIjTieeCvYewNC+6As0yjxC7CA2dwne0C3pg4mXCj3pUZWi4Eqb4EnsruPeZpOR3v/8GhmjqK7ShLgwQz6fvI3lj7VO3EGwIvBgL1KJIo1NIu5HDPLZ1yJShStuFcqmKUKr4nbmK2QRT60kTWNR7Pyp24U9ZKuTP4Nl9DMMZgxpsp+HI+P0D4dqwMg3o9n9zKSrop7sd1Hr1R67LBQH2TmTB5JcvTA0rJi076vXOHKrJjed13sLqtLGCXqzNNPP4kNrDGBeyrMxJ0EBC7HzE7XgsA1g5YklMzW4Onk4HgCW4I1m5dmZpEu/ofh6vfoCndHRyFLyTiJfW0yDwyW2xQxmq/CHYPjW1vbKgmioUgrcNMoMmSU4EyqXcl5XCRHnzMPUkzXqXGsHZOBVyR4NrIZDNF1Hnivf/wDrPRZ2lnC1UkO5hdSTCWB1A6NRhhwDRJmEIKgnqSTGRomjpfq3Ih0THQBsnkxBuFVLd58/10V3aIm01vnQTRtasHile3g19S3xOtAFeNc0JDZyAen2uzZqXMaDr6vgyHZ6oGDZK/QiY/TmCx5PToN6wfdpMpyBodTTAFLjHRTjQRuOANrd6W6n2xtE+st6Rdy0RS5Dh98R9my/7P1ia3kimhm7Xr38wSVfautZHWSokY7CYcB/JotFa3ap6PuFj1uzzU3GjW3ZV1q6kjlY+DVYsaiJ8ZpAvEAtWRJT56rd5iLwTFg33AxxforhX1RElWR9It80ICYLAe6Hp/srj+EgiUmPTINFvXaSRo5RTXsAldUYrMP5HzbZbzB25MxxppyoPsG+5V/xnz5cEu3Jxv9TWp7SsaAUKi9qPHBsB7i9739/VWVVsfsa11I2arRX2OiIA7lBwh6qbCSA3oJSArYy85qx5tUf/UehpwYOSYAiLWISjOpZ+ZxM8dQ04AWys7ueRSUmPqgqLZu5hPvRqKm3yqxGpaW2tmkGeLGtx8tWE9cI2+pL1klZR+jtYV0vSyy21lpuPdN3PJpZDj/LvDS1iujdR0vAVPMXoIFj3pZGf8VGat8Mey77iftGUl2t2vi6vPJb/PCemBpyU05aT0THlaZpKWyuQY/rPu5sQtJ9m9PRd/blk0hNTMYWjaJQeONtrd0q0+df9T5Pp6yiZB+ly4j3s11VbayvsK2PfnbmVO0TabxUb0yysiv2p21WUouj1CS0nCuyWVupFmlY0SJTHJEh9pXEE91ovI2ACW+bAvPf24zZ8L8OoRPMcFpooK1Y4WKrQs6DIOu6lAgH2Mcj89+2Nyw0RhuSvrK/awTbx95H3uxV/UiJpM9Ugyy7qA4Sb/gyvK6+sgj1dza9NW6q3VWg8JmiSWArXTa2yj6tHhkPQ3NOgERi4OIuhep6aQkENFK7VUifot8RD62ctUocLLkxFGzrUMfJQfwewPDCWcfAtdx8z3vTrU4S/vcMqmnj3NolrG0dlLpKBmlUSG4bq6SJ9oNR7S5UNZqBhhSc2+SVhG8GQ3p440dKWBj1W6GcEjYVecXK3x6u1afoiQm/VS04nHwrMppkEcMhEpoYetl9/TrzvmGu9M9Dby/4Ed3R7g/d3sbrm+fDewd8WBTXyX8ss+G9nNhc98kPr60lz420eRBiQq+DMVzV9FPIvLCXnt0B7tyfPupvbqeFz6c2Yv8zEaV9Fyc2WUUlfh06jwMsaXruVie0zgihy8eqKOyXOIgQsCT8dc5dV4ZIHAaTuN/erozTasi2Tk/9/1LLNGfnp3Z5/7Z2VP/sqOpbbA2QyjjwjUtQRl4EO/3vxyD3RYIuOL+HewBlJO0nn0Y7nhX4KpUV/cwiLbrCmyhNm31Ff64pEeSrR4STNVjA/22imBlHy+rVPDKO1/PMDPUMewi9dL/kYHhDxJSOBdYIjT6ymDOsK++BVNMuTb2tVQcYriFjU8Ymg6h1eBV3clV+l8Vf7Iipi8RxJlq4/XzjoxPqGNQ+GvSnZRIWZ+7bLbpaj8a4zDlCt1HmIasHb1V11OubmZHTKD0ZbazEDTnKgPEiWI/jOYbVXa3Plu/56ap6zS7Te3HIv922sQ203ur2EnMeRVxgixcaxViwSVRykZpEJDspz2xNwPiBtjoVVal4L5DjHE4/4vcBKNZcb3DzYstW3M28C1QZL7j98SHTKWA6FVWCJkT5toIfU/g15+w1QG6qZG5Q6PZmP03Ek3m1Zv9TopnhnaTXdf0GqpmRCCLPOuM6hxFdAk8HxVR+FxcLLCIGZUmCMjbupNNt0W1Gi3Wtx3WrLHSUSeZY2lyqCLWOu91wNHKdl+7NSpHiTisnf+TwOrMumhXfQrV4nyzgBOGgH5pyeBUPYsJhaiXEA/DKQGuLG9eovrEhl+P1uLg0naNpgvsulYbxKnVQVU36Pc28M/rIf/dhr8udno63Zg+jJQLXNnxKR996vM0xJ0ajeFNltzAtVUZ6HY5FTU8cFZ6CcYIr5O4jCqZ6RQpYHRHN0Wx9ZXHolTfu1AO3/DROG/V9OcaLTPAMFx30v06i3K51F9VSHsjZGjEp6x+oovic6o+nwFydI4i7WV3By9eux2kSePTnGejTk98BrsQXCT3mP5EYziP5llx3+vUzdK19mE2QjItcrSPvM2OJ5udljKbKyFueJYESynyDJj+XjNMa5zYZn0bk8TmPUrQcilg5DfgoPekdNXLz7RJ7wAou7bVyZVcNkT+2vgcIOMjW20sUgkyqABWPXDtX/KNMgLcQxg8JQ+UYZW1TTnF5Rw0PHTGdzFKc7cPpHaNfvU0E1nqoQkE0UOwGFnVjq8PlHymPgUwyMefz4zW9GLiCfiJVfOjBfnd3iL1pqDQQTrkBiBTcA6/3UDTLX+qZk81AFiDqET0FxRBoV9wi7AXJXAzsKFbb6eWqKSYPtN5+Hx0+OHLe3C6+Mspz+E3S2NxskDd6kp0hpIyDaiJOtJG8Atb9vei7+JsiNG/QZC6NYW+/ZWB/o5y2Pebggr0u+p7RxfGEAhs0/A4IB/sEBhL0Cd8ULMRGWbQe2wCXcqMR9bseliksSy36S9MPswh2HzJvFhWIX5MjilR9npC+dfIkPakmyDevhWd8eHHjnX6BXY9t3ZnQKmRbD2Rk6x/BWlVjlqfDOq3p8f849w6ivA7GdoCuRW/HbPGd9EUP1YYedRkWl7E5oel7W9NrBPuCcEVx9F0NOjPgeFO9xjPc4IkCn+9H80XSRV7IGJFr0LDUlmAxX9PjwZGjxBllXoW9u8fzta9qYnCBICJo/UEkAvW0U4qnlEt3xbslIZBER5yQkv658+kfFjj9CYusnQOlvEjlh89QjuqR/8bMjW5oReafIR+6Qq9jti3LT+hOi0/ZsWI2uXWEeVzEa2ni9ne9reAlk3LXFDvUXyp4XqwE4iQPNSxWYHhK2pVCF8hMPLCAl5RDEvaEKPaizjH58H2Vm+w1ev3Bv5wE8fDaBYA33nSuHs5SGaJweWDfQEasrlmuOUPX+EqTG7Cq+Hr5fnyv+dSTOD/Z1L7t1nQ/DDob8mr0Zm6XmAV4wbJbXBf/pBpgSYrPePGmat95VVx76kQoG6Ia01a+ea57q/9f7SLPpQfRwAA
runcmd:
- kafka-node units
