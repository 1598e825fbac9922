#cloud-config
# kafka-cloud-init: broker 1 of kraft-prod, kafka-1.example.internal, launch 7ce68a32
# Troubleshooting: sudo kafka-node status
# Not for Auto Scaling: a new node has no data. Render with identity: volume and route53: {}.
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
  content: H4sIAAAAAAACA518e3fTSPLo//oUhdaD7BBZtgOBZDCzGTB3cwcINwm75x6S8VGsdqKNLXkkOY9J/Pvsv3p0Sy3ZwOyTSOru6qrqqup6dDsvwqwYz6+nebsDD85NOlvO1ThXWRzOwG31XXiDfz7+9v5k/PHg+LfRsQuPj1BkS+Xk98nEWTlW2zBQxSS4DqfXoZ+kkQqmaTYPiyJOLp3bMOdpxnFSqCxbLgoV8ZSzdIJTyYyO/Bm22uuIdGjiTBXLLHEuM7UA/4/8Dluki9vE8ulT+Irf2pkKo/GVuhNi+oNd6HdcGEKvD+eIvWlmVNII/IME/OKuD/6/ccTABf8T/t1xZThRDn4EHng4dhon0fjifrxcxjYpUZxf5w7/i4RczK5jBDuBIFI3QbKczRA+fPly+G7oth7+efThy8fRmF6RY4la4YQpYM94opjgr9D6BbEdwDm9qbu4cOIptNut9u0E/Ft4/fo1osaTIYfeIHGdn6G4UokzDWNkXK5uVGaQgqvwRmFrnMNFll6rzMsZky68U0U4uaKBMEkX9xAmEfL6Ik2LfWi1ZzlSgXQnKXw6+DjaPhkdHx58AJkWmXIXZpd5x0WGOGpylZYIWTxKwrlq8IgIIfbP4gSBK0B2vBv98/DtKMij4O4mWrmaEll0go7yxEMhTjQ/b+ZqK+n/DFFK4HjFhXs8o8bEpRWv4P+NhyKrz2UCG2nXmi3CBdGv0EdaDGBDCk0OceRPigwX9aIUEWI8Lni/N3iOr1dIIr3uDCrxOeuBh2+TZUGvAfhT2KlPkDeZ9V3SN5As2M9y7kzs/MVZweBNJYZ1XZfpqnXWS6xJEn1LwcMxX3v+XuhPz7dIBSZXanI95tUe01qGF7PmMueCNilJqRTlRAuRKPAPYfBib3vQG3RsSrWImeV9wlCGtlILscTc/q5WGLdFvWTFbQULAl8W3daPlsyUwzIx+HfhWC3COAPCQ/QiLrqukQhjNPJwvpjV1ilXkyLNULfw9Vr/ceQjEc3vyH3w/UtV5H+uWTXuQD3bBlKAhHU6ThRBPB3yWlzkw/7ub6iky6QYvugPAA14scyHZDwsUOsj8ut4QaA1cj7sPu90No/mFeB+tATPe3u78Kq/N4AW4vUH9KCCEgCigGAsuGSBOiKUm3FwW9zV1TT0N+NgWB3nYy2nc+qu9wx+XqRxUuAuQJb/6Mun08rmk9GZU1uSsn0zPcQObDa756U0T+MZasV9Xqg5TUaCpwFWM1l6RLM+gVm+sbEma2RdCTgIcAgLkCFol3OgPioi4SOzK/K2cohVQvqY6RXyryMUT39RTul8BR/liRQL/AObXN42ZHo91yRN0EIlOaOSQ5qw1c9wTta6LnxMeZNQ866LHAmLIoNnsRlebf8r5/jLp2GQLRNrx3dOTg9ORyfDFrYFSOQid4iaMeIfz8a0prZ1ULPwfrjTE09CmDIpZuAjKF/kj90TEPiI4txRd2oCe2+AJqC5E5V1qSevEg/xE9gzG8cc/GwKLUHKUbNcOdJpj7hbZOECPNpToe/B6ej4o8N4AsIdM/IkxwSFZ7sIJ9d+Op3WrCixo6JjptQCWvzuyFfUDH6A1/D8VQ9+AXnbggHsy3OnY2SdJhjjBMyiIl1OruoT23sRczVNJsLPind5kS6gWg+f+n2baYYZ9njNcA2gCavJ05JVzqp6ttaY3o2G9yrB1cPJ0kiXOKFvo88nzPIuND1J+qerkhtaZ7QJC5VE6FWiVNJoV3TQzG++ainQs/fJlqSLIk6TcGa60PJdoDm/bu73LR5FVFWzMVmoquPbNIvAFXy1Z8gIPBBqBEXYSB/1B+qE+KwEntEDy4/16JsHrmZMgN2lr8G4OfnD0efTw6NPBx/GjIa/EkSsZaitQliooVgYUFmWZqz9w2o28Z6eiB9GbQ3viKSGGP7GNCPDaMzhpzEK1Sf0/e8VmcCeoIE68rRP/o4y8FDgLl0boqbYALQdL8YQVUc8KRR4GwZCzZEKLw9+r+RjH4LA6xBC9UXu20KghqbF8lS5AZ1cntO10MG5wGVxavW1cS672Zo4i/Nio9h/S7iZ076y1po61fmt5XO/1X7d7NexPRF1t0hR0P5x9HE0DNiGvxv9enjwafz++OjT6ejTO9pWOeIKJ0WMdv3D2/HBhw/Dt0Qe4atnsznZ2kI2PB0gdKJaE0Wq9nfXEWOJTUYSufkr7rrEJdpdcXBrAO4WnEt4VWT3tskXf1+RXTwZvT369O4EnuHQTkdMLwn23/cHK5c5VfV5XY7s2B6TGNwdww3c2hI1kT2SAe2gVhTxXKVLxPoFXIT5FbniLhvEndfajheTRdB66Af7QbAinaWwz7bxmtxJOp+HiVBc3C8UcwSe1jvOwzgRnkBrRK7HEHr2Jox6JAHYbVxcQb6MUtxl4wSlkALDaA4vez22084kzBUgWv4K5YftfQdKqw8//0yxsoSJ9R2W22gb6PBmMKZFpU9i0PDjVXo7lhfi9gAtBzUXaTrrsAmlJ70O0oSEL1JE5hHEQWKHjF4ZvvYnVJabLyHqw9WyiNLbBD/dhsXkSo/pMM8I5lYHJkgyK075UeUhZRTKBuN+PQGL/6KUY+aMW1OZZR5eqn178yLOPBJOj5rgr77/7zxNzh81TY9ErIQg3W73sfXAahoEEDyuRAtY4nefk85pTLQJ9sTG61XIPdvasHy9IltCO26rz7utq7fbVwRrXe3IeAtp+FTyH9lhVvEHW73TWA09xQl+XagIRL1CHdVvQ5qx9DW5RRPaK8Zz3l6R16qVjTWTDT05ZLaza1xDo45hfj2WPIOYRua1UccXPT219PDDRezfYE+0zzn47Gvk5KD5xGCVQevXo6PTk9Pjg89N3SQDrOexTXAc5U4cUTgljCCBabUtnDors5f4owS8wH8Do+Pjo+Mg+hnyoLt11o7R4rcp3j1Hce1uBWf9YOHRGLK5flJmPozJxulcMYb0WJrDh1+PjzAnNT58ty/RRmkeKQQi1Y1UNs7UYhZPQhPihLfX4L/3zgrKNQWfUdRi2rtwo6PG2ezZM0ePyHGaHJ+KduvFNpG9De6220GrMibHumzNlxfI0XZrdxt2O3ZHSii1nsOT/4HggwoRl31gooMOoNdJRhcnI+cZqKcB+xrM/B2YhZeX6B1gt5WDm45obVsP7sAio0hNv4KLT/gPGTwXFoYwnZxKUpgxDi6D0IANCP36TRBhpoC56VfcRImmTAWqQTz5nhxyhx+JHm+CK4ZgiVpR3A89D9fjj2WcKTTCE5Qvvc8XZP9pV+HnfrnL0xi/IFPQekAnCre504ND9KN8GQ1sQvwYWthRZ+tWINuXx23oDFP754PTf2BMTX9c+L8H/zwYszPgtspnl7H2aLBGP841jmPxCuqGhULqOPelCTQxqwZ1PKQJp9rm3gkRcY4LWhjnseuWMfYfyzRbzr+zGnNVhFFYhL70/MGyRCqfZPGFAt8sPMlDI1ADUinPaX16D8MhuCLqLjwgircwhFYbGyh9Aauyz/t0NktvsRctIHXzrW5v0KXo4W79oIXTJdub4QiVGXdI0x8nEIIQ4sIKLYiTK9rHAmtEqzQSEFgZWgh+hnq/drvq+Qz6iEGv09FjrH4BxTbaMFGAr/kYxZEsicoXaRIRasR7Whnez+zlFeHmpOJitkTFy4fBMs8C/h7M4otAOgeTWezrHiRGIkO3cDPvzsO78TxcjHWup/f81YuXu2afsEROJZR5A98nJlf680Q/g3FB9A6hdagKJ83shCxa/FKc5iWATIUFuWxvjz5+PjoZjQ8/HvwfVA2yx+xRmuDbMQPILSFw+5pKX+PgVrPprtlcd9U5G92ReNi0CWb2Xw9+G2E8Rja1QaE/tZB8f/hBq28FdrwUv6jya+cSdxkIywUllX1/QVI/j/OcLKbvIx6qkI8E0KYZgdP3cTwPL3VGs5pM0jEsHPKYqZKZf6/khgMjHqoJQgYt1KQggryHh+4JxVndEfVarcRZauonR8NdsU/aZGw2MybPp2da5ChuzDhe/t9b/ZbbkYwe+cqWLM/DDAdYYW+XOpCk6QTaQxnP+laquHTG1MwOkwXaejfCT9I3po8WjNssLhRyeb4sTKJcZ9gIez9mjpbagUaMw9G+nYazeyDEpr/NIE0hpFQvMufy4mu+ciKUBi/wxRBAA5u81i3yjUfwNjboGftkcJnGTQeUaW5+FKWYE73sG09p6fkpF0d146bCQGTC8SJLJyrPv73HaNHlQd+fSmNXB2yJyyKOKIinvxzDtxcsov8Ob8KOVXIKaGTQwl4cggc3YcbWkXeygHYxF3w1NSlU+e7Ld816ibDLBRGMJCa4jkljCbqrdZ75r8tMPn4fSisRWqqTlSOwgzYmTqgo1yTy86t4Tmy2C5pE21ryXSNLMdA0U2qcL8KJteu33n/58GH8cXRyQrZVctfxdHwxC5NrLQ0U3+Cga2NoaBo7uAsXBVVHjNgtrsl0IarT+HKZKfBDI3DNgVpFtKDKnwgu4wKo6ty9m+ZAFTPSTZMs19DDZRQXekQ3TslyrBUerQ1FY4gm5w80tbiKyqk+3U/BBPOTZTYDNZjmKB2XOWHCCPi4WcKd/krErBOxjrVjd9K00VhrYjNvRciGQd8fQ6iJiXuyCavJfPFtvmqO3S/n4xJoPJ0ui3iW61E/YgZLiA2B5IPeGVXfzxWqRzF8kLUgb2I7nId/psksTpZ3XSoukbQtE1TPeEYGdthbGRKrzUotuF7ZrK/SP+g52CrQsTYGai4FY2PZswmB9qJOpRtJCqJLZLCQnyHCQHHPoSVF6S68Rx2jFKNdwLar63GOtC1zFRl0DHD9DlfpLMohRQwzIOvShQOep17x12jYU7uOHNRgigx0kYRNxzZMD2HGxrHTWFve+qkMfWakIsVaBXYRJSJGLtolVlOF5kCfRo11fRS/0SmIWclm6tko5roO7YUMlo99sFuwBsnCg5JPf6oszYfe71+hd77V8oDeOesz9KD30N9deci+SRzrb5wkeHne7Ty8WnnlKZIbOkjyCvxbKtNWiQY3aJVTUKohaJXQH9utCiwBCxYksxaDGc/qzI54B7fxQuGzH8rrPLxWdhFTvi5RqsJoDkUWX16qTPSpYJ+bBM2fU9JnSF21lojNpwnX66KbC7AskM2CpRNG0bhIx1PE+uI747il/LJe962WOEy0iOvKve5QlVO78CXhj1K3X3GiJJwowUFnZ30lNSb+1k2RK5KmnSys780ukpW5kSmHJfpeawBPhvLVs4e/sQEk6pbjMX2sqtkmujG/aXy2Xq14KQrVPE38TM3SMKrMWsbSHKu8Eb+RCPEDuzHvDk4Pxu8Oj0dvT4+OD0dSlWjWlAMd0YgnWYQFZR5+Wu7/dNnooWvqR/9Cp1nXm1GyxuiMqqzRVTwSjW1OYUTRxFTqUnpU18puLuchLnfv5UtdGS3LUDZlWC44Hp0KQbq2Bu7vPPmw65oxhKJeCBMvZhwywWsQXw4ZHaCxTNQsyHAHTOcB7we0ahqIpoXWrPyyXho0WQyaUZx/ytp4lI8qX+08krorNAMe7BDwp2BrFXD1k3ogvhQauOtM4sijFLGORND6nUYi5byL+7nGWZtwi7m13oZYkkOXRNN6NRAsv47tEpHzVx1EO+OAWee4KL1FO/40mRE8kkS71YkuxxBfK11e960DVIYU8wX3PtsbKqCjXPpsy/iLRIjaysTR+vnH5lGSk6Mvx29H9ukK7YsKRiTyFVYGRakMm0LvDcEsp+y41SrKRz+mfGXdc66qIPYkeuWaim+23XV26BqEHUo2+8hi1leioZ/fRKSGsp1O0I6HHULqT3XdfWgscyCdghVrM8XpJssClnC4tmVhxBHoeDJb5gVNEFfrC282Mltr8HqDCcw3M2q1NpnFKF1gGHpelZzmN9q4+LuwkaujsNuTwEvDYYGRLxqO5nDJeW1R5ByEysbkzSgKfq3TRmPsRxjiVy43zXRSQIOsXFnBYaena3sVvjSDhqQX1VRbf9yTxUgTVTHnYR1jIrZO6kpThjbGDEZYawMJoOxN4suRw4crdjHjc6SfR6Pjk59+gq0VaemTYf2bKL49LUMzqyZFIpouB7u2VB4v1O8Cpjk9g6oLdj8ItgMQOdYlaiO3bD7s/cgIM35E2UFiwc8j2MaJSqR4hjL3PWwxYWDXEIae1hDKilBOfC6Zu0hRquwUX1SCqy5+GO1IOjYwQdKno/GH0cE7AmQKQm2//8i5Um9t+SvBZ+mkYGPoUgFp+3zr7KLKa59duE45qs7msvZiEvl2kV8rjV5pfhuXpS83ONaP+9Ay0wdP2K8uyXg8zDO7ecH11Q9HJ6c+Cog5PCfzaBfGtnCyys2p1xe6rV183n31yeyKYOsc7WfAul6F99lvZyfPPDkdvI1NSVVjXHKeyfYsSnbyMQUtMZslSIeOBv2Q7IEOuTazsuJYjUVQSryzahoXhkaZx+G3NXH8z6NTFFHmtfgBejAQ+1oPNHzftzV01YW3JGUQF7lE8Gj+t+HdpxOgXT2L+ID6Is3Ev68Zn7VjT16ScjjsQRhRYD30TjiZjdTrYFmT1/Wcr005aJCrs072xqcnCeXgfDplnGUf8fSpAdvUcAKKU8g3QOyld0tKYPg/UC0DNpJsttr2Anbg3BhvQ5CO82lm5KWenRmH6tuFQ0KKQqVZmhf7a3V/NUOL5EvZNSec9SpZaQMiGuSs1Dbz/jZdzugoWZgrZmQpRWlihmhGdqElaJaBpT2fqJE+xkT8GLa2kGXEoha9Ugn96xM0JmdwTkVzWpNKG7iLa2uFWztxy6qZJrP7+kJvw8U9xFHX3bA+Mv6vGypb+M0KlSaF2mpncDVruAHm4b0UvedpprRgI7tEOuOisW7I9ygShYgQD0nqSIqOKKlwJPaSHk6Qw5y85GBkqM+2/IQucTy931pVh4lwXeobrqVCU0pKOfyvIdIENbaNpuXiTrTZbp0efT58O6blIgFuXlaRfpX9hTf48v++HB1/+ej3Vp0OolObx8KmvsnZlfKq8ulJBLUhCx+MDYElbL8X9Db8hw4aOpvBQ6HygiIoDn9gUD8J/o1qdrScL3yECb6vMagK3BGue8QJGQJo4D46eq8Ygfd+dHD65Xg0fhS+PlbIHEbuvpxPsbYM5F9NBJh/5mCXIKSVz+d+VCn3y0efj7bJUPoezmZyNMKvVMKKe5K0UOOpuq1vi001afDJ3gh/P6W++/AL74LtX4bdrfchBTP4qd0/yx/bZ9GzTncrTshT75pphmeDTocq6bzFgZ/p/Y/w2edjTrkY+fAaeUrqRnqdK63B24BnmiZXon7IF0ASShu2X1oq0RUiSfvJez2Ic1MwWi6IEeu28hs19i7acfadqnKYHtGhCW24m0rHlef4UDp/vFlqJ9IWVwFEymc7sGWcjljMw7xOltR0TRs8rZ/rajaXdE9oHyBqdQ9AM/P2H6OPB7KRd+Fbey2RbANtSo4G54vwQUtDBd+Ww35ZHAKW1+Wiu0hxDe+H5ACjGBGiJUjiRSl7d+/BreNarro50tcIfXP+F1CxF6jbiyxFF2ee2wd/WLd+VE3+XmqDrDVPhbZWdwNNn+8btDp1r5P762qktTU2QZe+YolFUsSJFG6FJJyzFmVLdoYZmSC39Xc52s2237Dg2dAVNKDdehBYf/vbVosc2VXHNSkladCRumaQgYDM2SRSjEHVidanjhOvkJ1rIM+72pbqC2MzXvLc9fbv5kwb3GR+V8cUDG8MEfp9vTZtJ0DZFiBXrHlRMtNhkC4K+0pNdeSgRe1wXr/dwh85gUxVtTiJObVefZ1E1Ut5h1TsEE7ORb64sE+DVEQQwKnCuoC5nOSaJHUFUp5Qimgil1+Clkku/3/XzNg8+wD1QzXd+/kMXq/d+ljvpLnRPCPD9fX13iWvmrNTMhW64pDYgIZ1sJLIsJOWJulPS0sHCrowSma4BbEXrB1vOVyLZoe+kZZEywk5ZlyHVTNVKNAZpUzxWbauS/emNk9C1UvNehIaOnPbPEOhu5j7tCgVBSWVXsPrttBdpLqYsum0budn8tB+wab+4JW5PSxJ9jp4oogTXhqW26oh7cJvhx8+rGlKVUTfXNORZuit54ypMCwv6OLyuccFkjdDTQE/99YupBH5dRhCSvMIiKNdg7E5BWLeRcYrfDUPqoH64vVchTmdReAys0GD3NghlPxrMquZ+ubbZnov5KO1Gwf8mLksn41FJvH4Hq8d4utllt5O8xL7Jm2LiUoKi7bX8OpFdbOcF4F35xm07GF5/KeyRgUw6HU6H8Gti7tbMVe36DSsH1UfVo4GKhmGKfiUxNI7FZlvuZ7/CNUlIX29egLoEeP4ujBYVnYWo8Ub7r0qb+KYJa7she6yS5h+ly9DgUZRS3MJG/vJXz7YRMTVNh9zlcVs8uv7zsZDRNwkZ4js3BDVsOxTUCbO4XNGVBmy80pPiQFlbt1ZNZXnP98zp1BdejOz2OjYpPBUJSmuwVTjYIbTYVpO0wf8HkR1gNVJqLqmN3HfrN4Byf7u8012kc56+WwY1MyWpKpBDn5vOr74jcPW1dZX2a46yDqH7ROQIYIqT6VZZzLrMrKZh5UR1cwSw2JdFao7KbO4rOvkRN9yMaTRpUfIlUxHdxzWb12Yqax8ux2kIEZ6nEtdNXQ+KusY8OaUTTldi3tZQ7WTaqbSZVM+p60JsvP4tiNaH8jrytZmCHJ1qDQRAow+6eltiLqCKqbdrqkSY9edX2dlgWtcI9TM5EfDK/n+CCqfhAvFo8oTJnQzsv319328s7Lf/hr6f+JDex86v7S7W53APeu7+/DgcioPn9yzgbsNLksKvz53V4FXLz50DP80ITvuxqk9ujQTuE/d9fEy8OHMXS7OXDJJ23Dm5krl9PYVL6HRjattWJ3zdyKOGh5a/Liij4SBdKancw7WDAqGZxX9X7/uT5Iim+2fnwcBlsXwy9mZex6cnT0NLj3DbVu0BUNZv003dtIptN5++HKC+zYSW0n/PtV3dCdjZ5Geff9KhbPi6n4lJygGOsJZS5fwznYFQbXxVQv84/O4rPfmBU1mzrff9zRyLMtlwIs+u/f7GVIMXrVrykX4f6foFoQzNkcX4Nv3v6nPoIccsxVuc2Ts6CjFdhrtuK7uLtqEVqej+FqvkV4x0wF1gbM+6NeFqUDxdT8I1k8nSaV081Ej+8Kg/maiNOMo3auia99GXndMaXTTQbORKmdr5nCkz1WKhBPHfhzr1/JmnWpu065vPF0nlGj+Vl6gmXSyi0QbqNOUyyiWBK4LWgbGwUXihJexL6j3TzldXVyFdEsrL3KQS4NV4oekCb+m2bWuQDR2orN+4BQIuRV04V3KK2KakCx9hAt4WgLVDarfn6nCd9te855Ru1X9l9J09tLbl5WMzAxqtwY3XhQ0NwmRLXquMz6WmKnLmJK/KsIKxJLOHKvcQoFk+8ep0813BivRqNJjdeFY2RIqzNrs8/clltlD172uLUzDxv4/AR2m3BQL698xaUq+fd4yipD83NGhq3mHMQewl6qgWUIamd88J+NKt3V9HksfV265W+sr0wZAnDgembp+r7tFf14O5O8e/u1wxaIdUxLazNjR1zX1a8CXNC11p3lppdLZjaJKEFp+3ZXsP0pWcrna5uXE57JsSRworzY3VdFig/69Cf5DJsH24ExWy7b6jfsu4PtyTLS8bLPMV6vyJxH0bgQ6cJJZ1n9fSwpvuhnZ4R2r0gdv93dedjziSe13NZ4NvS58xn0hvKAy27KgrXKu5ml23/Wqm86V9RExIjYtF7R7Cph9X99U4p29wtjikLYGOUiK1whM8zuLzeY7SJqat6RBqxXgl3+kOb6S0TWNnxlI9xNyduM9pY6WsgHJ19bnkASfxGprmWiUtzra9OCyf1ls5Qppj/AjGSaDqz6KrLt0WHzpxRvdxaTN7R6yumNdNk9SSBOftkBUPUJLiHVpkD2hljNT7rHYJ799MdxwkZJmyIf9xi8OiA+AgPzJLCTt0AA8j+aR1i3auvWjualpPiDVqCqK/y7ndPdgc+2pI+DsISZlVs6JZwOOj959eYsumfzsid+SllU1WBfWOpqcgXDGxlpzR+8R0kB+manIt7ao+u777YpDj3+maL/VAuE+GqzQvptL6+TCWAqhChwt4Xp/n9FYuaAnsq+rUg9ppxucK50PSeuXFJZJrE/Hlj8P8W6OoehzkcW8iOJEEqbi9UT6r5U/7Wo3AfOc4I2O3uP5hi8I9dw5mCKnhqIkppPzrzAp8mHj937K1q8n8nDuHKs5ajKDIGmlH35xRlh1ol8aGPp8QzS/iBMLD2jeDDuVAimNOFGTYb83R4H7eih0njMmKvr1fjhfzorYX+aIZUEbS+EgFf89P5iiHzBlnXsOXb4/mq632EwRBmDH4WYGSL+NvNOGZ1jpt4OQkijMoiNJd2n//JnWD2eU3MRZmsxVUrynWrfPZKvy63/Fpro0dCNbjsgvXePXsfi2+Ucyp/n7NBtylX0TUz5najNf7LtpfwlpwTKQ8+9dCv0qvB7cGUZIPtnYNKPglqzqNrgYGPlRhk0c4bI1pJj3Il7Qe3/vVbf/qtvr9oPBLn2P1DREufP15u4vUDNzCj0f3IswV/Uxg1fB4AWNwtQnNQ1ers5X/72UUnr/r2vtfySC9q96/Fhf69dKNyusEdxwdhve5z8SWqRk/cK3Nef6pXCsTPsmBBCqN3Ti5k1wVuUNgN914D785q+K0SC+bvvm213K1TDQvOssnBa8WXlOmTAYen3POp3plY7q/mCvtzfw9Gkcz1yC5Gss+vaLdY4b9PUITZ8cRABTfi/DP1ND9Bz758AIftXSuO5BbeUBEj7NDNXBZs/RVyiG3m8H7387GH85HH8+ODn519HxO8+pVcq8HxfrzAh9296c2Al0Fx+lbv9m0H3e6+78Pb8KBy9299XOXhS+GvR2J5Pnrya7ajDZ25uonZf9vZ0XSk33opdqOn0ZXez2euHe3s402nnxMlKvLl6+2B30VTT1nEbW2abWnHN1pOyPbebsgf3DEWyHaRlgx3PI6R96QmW/q+74RlqXL8MlIRLIZxZNh8FaB1n0bWne+UazQKFTkt+HhX13DKjNrZ4j56iGHj6Swv0vmYWYod9ZAAA=
runcmd:
- kafka-node units
