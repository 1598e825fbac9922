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
  content: H4sIAAAAAAACA518e3fbOO7o//oUqNZT2Wlk2U6bNpm6s5nWvZs7bdObpLvnnibjo1h0oo0teSQ5j0n8++w/PEiJkt129tlIFAkCIACCAOi8CLNiPL+e5u0OPDg36Ww5V+NcZXE4A7fVd+EN/vn42/uT8ceD499Gxy48PkKRLZWT3ycTZ+VY34aBKibBdTi9Dv0kjVQwTbN5WBRxcunchjlPM46TQmXZclGoiKecpROcSmZ05M+w1V5HpEMTZ6pYZolzmakF+H/kd/hFurhNLJ8+ha/Y1s5UGI2v1J0Q0x/sQr/jwhB6fThH7M1nRiWNwD9IwC/u+uD/G0cMXPA/4d8dV4YT5eBH4IGHY6dxEo0v7sfLZWyTEsX5de7wv0jIxew6RrATCCJ1EyTL2Qzhw5cvh++Gbuvhn0cfvnwcjekVOZaoFU6YAvaMJ4oJ/gqtXxDbAZzTm7qLCyeeQrvdat9OwL+F169fI2o8GXLoDRLX+RmKK5U40zBGxuXqRmUGKbgKbxR+jXO4yNJrlXk5Y9KFd6oIJ1c0ECbp4h7CJEJeX6RpsQ+t9ixHKpDuJIVPBx9H2yej48ODDyDTIlPuwuwy77jIEEdNrtISIYtHSThXDR4RIcT+WZwgcAXIjnejfx6+HQV5FNzdRCtXUyKLTtBRnngoxInm581cbSX9nyFKCRyvuHCPZ9SYuLTiFfy/8VBk9blMYCPtWrNFuCD6FfpIiwFsSKHJIY78SZHhol6UIoKMpwXv9wbP8fUKSaTXnUElPmc98PBtsizoNQB/Cjv1CfIGs75P+gaSBftZzp2Jnb84Kxi8qcSwrusyXbXOeok1SaJvKXg45mvP3wv96fkWqcDkSk2ux7zaY1rL8GLWXOZc0CYlKZWinGghEgX+IQxe7G0PeoOOTakWMbO8TxjK0FZqIZaY29/VCuO2qJesuK1gQeDbiy760ZKZclgmBv8uHKtFGGdAeIhexEXXNRJhjEYezhez2jrlalKkGeoWvl7rP440EtH8jtwH379URf7nmlXjDtSzbSAFSFin40QRxNMhr8VFPuzv/oZKukyK4Yv+ANCAF8t8SMbDArU+Ir+OFwRaI+fD7vNOZ/NoXgHqx0vwvLe3C6/6ewNoIV5/QA8qKAEgCgjGgksWqMMLthkHbOCurqahvxkHw+o4H2s5nVN3vWfw8yKNkwJ3AbL8R18+nVY2n4zOnL4lKds300PswGaze15K8zSeoVbc54Wa02QkeBpgNZOlRzTrE5jlGz/WZI2sKwEHAQ5hATIE7XIO1EdFJHxkdkXeVg6xSkgfM71C/nWE4ukvyimdr+CTPKFigX9gk8vbhkyv55qkCVqoJGdUckgTtvoZzsla14WPKW8Sat51kSNhUWTwLDbDq+1/5Rx/+TQMsmVi7fjOyenB6ehk2MJvARK5yB2iZoz4x7MxraltHdQsvB/u9MSTEKZMihn4CMoX+WP3BAQ+ojh31J2awN4boAlo7kRlXerJq8RD/AT2zMYxBz+bQkuQctQsV4502iPuFlm4AI/2VOh7cDo6/ugwnoBwx4w8yTFB4dkuwsm1n06nNStK7KjomCm1gBa/O9KKmsEP8Bqev+rBLyBvWzCAfXnudIys0wRjnIBZVKTLyVV9YnsvYq6myUT4WfEuL9IFVOvhU79vM80wwx6vGa4BNGE1eVqyyllVz9Ya07vR8F4luHo4WRrpEifUNvp8wizvQtOTpH+6KrmhdUabsFBJhF4lSiWNdkUHzfymVUuBnr1PtiRdFHGahDPThZbvAs35dXO/b/EooqqajclCVR3fplkEruCrPUNG4IFQIyjCRmrUDdQJ8VkJPKMHlh/rUZsHrmZMgN2lr8G4OfnD0efTw6NPBx/GjIa/EkSsZaitQliooVgYUFmWZqz9w2o28Z6eiB9G3xreEUkNMfyN+UwMwzGHn8YoVJ/Q979XZAJ7ggbqyNM++TvKwEOBu3RtiJpiA9B2vBhDVB3xpFDgbRgINUcqvDz4vZKPfQgCr0MI1Re5bwuBGpovlqfKH9DJ5TldCx2cC1wWp1ZfG+eym62JszgvNor9t4SbOe0ra62pU53fWj73W+3XzX4d2xNRd4sUBe0fRx9Hw4Bt+LvRr4cHn8bvj48+nY4+vaNtlU9c4aSI0a5/eDs++PBh+JbII3z1bDYnW1vIhqcDhE5Ua6JI1f7uOmIs8ZORRP78FXdd4hLtrji4NQB3C87leFVk97bJF39fkV08Gb09+vTuBJ7h0E5HTC8J9t/3ByuXOVX1eV2O7NgekxjcHcMN3NoSNZE9kgHtoFYU8VylS8T6BVyE+RW54i4bxJ3X2o4Xk0XQeugH+0GwIp2lY59t40UR4wRFZTbTHkhxv1DMEni61jNS6C/ofpGazMJMgf9e9KLeeR7GiXAQWiNyVIbQs7ds1Do5rt3GxRXkyyjFPVkjAn40h5e9Hlt1ZxLmCpAIf4XSxrtDB8o9An7+mU7Wcqis78f8jTaNDm8dYxIBaSLzh41X6e1YXmhtBmhn6HORprMOG1x60qsmnybpfJEiMo/A7pS4b/TK8LX3obLctISoPVfLIkpvE2y6DYvJlR7TIQYzzK0OTJBkVrOyUeUhxR/KD8ZZewLVGogGj5kxbk2/lnl4qfbtnY4Y80goPWp6v/r+v/M0OX/UJD0SrXJe6Xa7j60H1ukggOBxJSrD6rH7nBSUESnttScbgl6E3LNNEwvjKzI8tD23+rw1u3pvfkWw1nWULL2Qhk8l+5EbZhF/4Bc4jcXQU5xg6wK5JroY6hDANqQZC1+TWzShvWA85+0VubhaM1mNeVcg782WfuNHGt0N8+uxBCXEjjKvje6+6OmppYcfLmL/BnuiMc/BZ8ckJ2/OJwarDFq/Hh2dnpweH3xuKjJZaz2Pba/jKHfiiM5ewggSmFbbwqmzMhuPP0rAC/w3MDo+PjoOop8hD7pbZ+0Yt4c2HY7PUVq7W8FZP1h4NIYMtJ+UYRJj33E6VywnPZa28+HX4yMMYI0P3+3L0aS0pXReIs2NVDbO1GIWT0JzHgpvr9HCeGcFBaaCzyhqMW10uCvSx9ns2TNHj8hxmhyfinbrxTaRvQ3utttBozImL7z8mi8vkKPt1u427HbsjhR9aj2HJ/8DwQcVIi77wEQHHUAXlSw0TkaeNlBPA/Y1mPk7MAsvL9GVwG4rB3coUdq2HtyBRUbHOv0KLj7hP2TvXFgYwnQkK0lhxji4DEIDNiD06zdBkFlmbvoVN1GiKayBahBPvieH3OFHosc75oohWKJWFPdDz8P1+GMZZwpt8ATlSzsFBZl/2oL4uV+6BDTGL8gUtB7Q48I98fTgEJ0uX0YDmxA/hhZ21KG9Fche5/E39Jzp++eD03/gAZz+uPB/D/55MCbPAVvKZ5ex9miwRj/ONY5jcSHqhoXO33HuyyfQxKwa1PGQJpxql3snRMQ5LmhhPM2uWx7I/1im2XL+ndWYqyKMwiL0pecPliVS+SSLLxT4ZuFJHhqnOiCV8pzWp/cwHIIrou7CA6J4C0NotfEDxTpgVfZ5n85m6S32ogWkbr7V7Q36Hz3crB+0cLpkezMcoTLtOxn64wRCEEJcWKEFcXLexwJrRKs0EhBY4VwIfoZ6v3a76vkM+ohBr9PRY6x+AR2EtGGiaIDmYxRHsiQqX6RJRKgR72lleD+zl1eEmyOQi9kSFS8fBss8C7g9mMUXgXQOJrPY1z1IjESGbuFm3p2Hd+N5uBjrwFDv+asXL3fNPmGJnEooTAe+T0yu9OeJfgbjgegdQutQdfY0sxOyaPFLcZqXADIVFuTevT36+PnoZDQ+/Hjwf1A1yB6z+2lO6o4ZQF4JgdvXVPoaB7eaTXfN5rqrDvDojsTDpk0ws/968NsID29kUxsU+lMLyfeHH7T6VmDHS3GLKid4Loc0A2G5oAi07y9I6udxnpPF9H3EQxXSSABtmhE4tY/jeXipw5/VZBK7YeGQx0yVzPx7JTd8iuKhmiBk0EJNCiLIe3jontChrDuiXquVOEtN/eSjc1fskzYZm82MCQrqmRY5ihszjpf/91a/5XYk/EeusiXL8zDDAdYZuUsdSNJ0tO2hPPz6Vly5dMbUzD5TC7T1boSfxHpMHy0Yt1lcKOTyfFmYqLoOxxH2fswcLbUDjRifXft2zM7ugRCb7jaDNFmTUr3InMuLr/nKUVMavMAXQwANbPJaf5E2HsHb2KBn7JPBZRo3HVCmudkoSjEnetk3ntLS81MujurGTYWByITjRZZOVJ5/e4/RosuDvj+Vxq4O2BKXRRzRiZ/+8oG/vWAR/Xd4E3as/FRAI4MW9uLzenATZmwdeScLaBdzwVdTE2+Vdl/aNevlOF4uiGAkZ4LrmDSWoLuVzg96OiflY/tQvhKhpTpZAQX7zMbECRXlmkR+fhXPic129pNoW4vUa2TpDDTNlBrni3Bi7fqt918+fBh/HJ2ckG2VQHc8HV/MwuRaSwOdb3DQtTE0NI19EodwUVAuxcjd4ppsF+I6jS+XdOgOS4lrjtRKIsKj/0RwGRdASeru3TQHSrCRdprYugYfLqO40CO6cUq2Yy1PaW0pGkU0On+gscV1VE7VdD8FjRJMltkM1GCao3xc5owJIeDjdgl3upWo2UTFGtqO3ctQR6Otqc3MFSmbRn1/EGEndu7JRsQm88W3eau5dr+cj0uo8XS6LOJZrkf9iCEsJzYEkhJ6Z1x9P1eoJMXwQdaDfIrtcB7+mSazOFnedSkfRTK3TFBJ4xmZ2WFvZWistiy14BRnMyVL/6D/YCtCx9oe6HMpHBszpU0ItCN1Kg1JUhCNIrMVFpSJJJnPoSV57C68R02jqKSd87YT8nGOtC1zFRl0DHD9DlfpLMohRQwzIBvThQOep14koNGwp3Ydqe1gigx0EYVNlR6mhzBj49hprO1vvZBDl5lUpFirwI6inIuRi3ZW1iSu+bhPo8Y6pYptVDgxK9lMPRv5X9ehHZHBcqUIOwdrkCw8KAL1p8rSfOj9/hV651stD+idYz9DD3oP/d2Vh+ybxLFu41DBy/Nu5+HVyisLT26o9uQV+LeU2a3CDW7QKqeggEPQKqE/tlsVWAIWLEhmLQYznlWZj/gIt/FC4bMfyus8vFZ23lNalyhVYTSHIosvL1Um+lSw502C5s8p9DOkrlpLxPLThOup1M05WxbIZo7TCaNoXKTjKWJ98Z1x/KVsWU8VV0scJlrEdbJfd6gysF34knCjpPpXHC4JJ0pw0CFaX0laitu6KXJFYrWThdXe7CKxmRuZclii77UG8GQorZ49/I0NIFG3+lTGsePmN9GN+U2j2Xq1Tk1RqOZp4mdqloZRZdYyluZY5Y1THIkQP7Az8+7g9GD87vB49Pb06PhwJImMZho60Oca8SeLsKD4w0/L/Z8uGz10Gv7oX+g66xQ1StYYXVKVNbpqv0SwzekwUTQx1aksGdW1YpzLeYjL3Xv5UidTy8yVTRlmGI5Hp0KQTseB+ztPPuy6ZgyhqBfCnBozPjjBaxCPDhkdoLFM1CzIwiRK5wHvB7RqGoimhdasbFnPJppYBs0oRwCK3XgUlSpf7WiSuis0Ax7sg+BPwdYq4IQp9UB86YDgrjOJzx+liHXkHK3faSRSzru4n2uctQm3mFvrbYglOXRJNK1XA8Hy7tguETl/1U204w4Ye46L0me0T6EmPoJVTLRbneiEFfG10uV1DztAZUgxanDvs72hnDvKpc+2jFvknKitTBytl0w2q09Ojr4cvx3ZBRnaIRWMSOQrrAyKkkw2ueEbgllO2XGrVZRGn3z9Vd1/rlIh9iR65ZqKb7bddXboTIR9oGz2kcWsr0RDP7+JSA1lO6igHQ/7IKmb6rr70FjmQDoFK9JmPs6bWAtYwuHaloURR6DjyWyZFzRBXK0vvNnIbK3B6x/M8Xwzo1Zrk1mM0mmGoedVIWp+o42L24WNnFCF3Z4cvzQcERhu0XA0h0vOa4sipRMqG5M3o+gIbBUojbEfYYitnHSa6dCABlm5soLDTk8n+Cp8aQYNSS+qSdD+uCeLUUWUZs7DOsZEbJ3UlaYMbYwZjLDWBhJA2ZvElyOHD1fsYsalp59Ho+OTn36CrRVp6ZNhvU0U356WoZlVk1QRTZeDnWEqKxL1u4BpTs+g6oLdD4LtAESOdVbbyC2bD3s/MsKMjSg7SCz4eQTbOFGJFM9QRsCHLSYM7EzC0NMaQrERiozPJX4XKQqYneKLSnDVxQ+jHUmfDcwh6dPR+MPo4B0BMmmhtt9/5Iipt7b8leCzdNJhY+hSGmn7fOvsoopun124TjmqzuYyA2PC+XZdgFYavdL8Ni4TYG5wrB/3oWWmD56wX12S8XiYZ/bnBWdZPxydnPooIKbeTubRLoxt4WSVm1OvL3Rbu/i8++pi7opgq/T2M2B2r8L77Lezk2eeFBRv46ekyjQuJdpUeRYVO7myQUvMZgnSR0eDfkj2QB+5NrOy4liNRVBKvLNqGheGRvHH4bc1cfzPo1MUUea1+AF6MBD7Wg80fN+3NXTVhbckZRAXuZzg0fxvw7tPJ0C7ehZxTfsizcS/rxmftUopL0n5OOxBGNHBeuidcEgbqdeHZU1e13O+NuWgaUvjaWmCa8VIXii19umUcZZ9xNO1A7ap4SAUB5JvgNhL75aUwPB/oFoG+oiy2WrbC9iBc2O8DUH6nE8zIy/17Mw4VN8uHBJSdFSapXmxv5b9VzO0SL4kX3PCWa+SFTYgokHKq7aZ97fpckbVZ2GumJGlFKWJGaIZ2YWWoFkeLO35RI105RPxY9jaQpYRi1r0Son0r0/QmJzBOaXOaU0qbeAurq0Vbq1Il1UzTWb39YXehot7iKOuu2F9ZPxfN1Sl8NsrZEwKfauV7WrW8AeYh/eS+p6nmdKCjewS6YyLxroh36NIFCJCPECn/ebzMCFKKhyJvaSHE+QwBzD5MDLUFS4/oUscT++3VlVFEa5LfcO1VGhKQSmH/zVEmkONbaNpubgTbbZbp0efD9+OablIgJv3W6RfZX/hDb78vy9Hx18++r1Vp4Po1OapsGlscna+vMp/enKC2hCLD8aGwBK23wt6G/5DtYnOZvBQqLygExQff2BQLx7/Rk47Ws4XPsIE39cYVGnuCNc94oAMATRwHx29V4zAez86OP1yPBo/Cl8fK2QOI3dfqlSsLQP5VxMB5p+p7hKEtPL51I/z5X756HMxnAyl9nA2kwIJv1IJ69yTpIUaT9VtfVtsqkmDT/ZG+Psp9d2HX3gXbP8y7G69D+kwg03t/ln+2D6LnnW6W3FCnnrXTDM8G3Q6lE/nLQ78TO9/hM8+FzvlYuTDa+QpqRvpda60Bm8DVjZNrkT9kC+AJJQ2bL+0VKIrRJL2k/d6EOcmbbRcECPWbOW3Mu1dtOPiO5UJGD2iQxPacDclkCvP8aF0/niz1E6kLa4CiJTPdmDLczpiMQ/zOlmS2TXf4Gm9uqv5uaR7QvsAUat7AJqZt/8YfTyQjbwL39priWQbaFNyNDhfhA9aGir4thz2ywwRsLwuF91Fimt4PyQHGMWIEC1BEi9K2bt7D24d13LVTWFf4+ib87+Air1A3V5kKbo489wu/2Hd+lFO+XuhDbLWNAltOrobaPp836DVqXud3F/nJK2tsQm69BVLLJIiTiR9KyThnLVTtkRnmJEJclu3SzU4237DgmdDV9CAdutBYP3tb1stcmRXHdeElOSDPqlrBhkIyJxNIsUYVJ1ofeo48QrZsQbyvKttqb4wNuMlzl3//r2YaZObzO+qWMHwxhCh39cz1HYAlG0BcsWaFyUzHQbporBv4VSFBy36Duf1CzHcyAFkyqrFScyh9ap1ElUv5bVTsUPpknk5jwu7JqQiggBOFeYFzH0m1wSpK5DyRFKEE7n8ErRMcPn/u2bGZgUE1EtruvfzGbxeuyiy3klzo1kpw1n29d4lr5qzUzAVuuKQ2ICGdbASyLCDliboT0tLZQVdGCUz3ILYC9aOt5TYotmhNtKSaDlRWc5+c6RmqlCgI0qZ4oq2rktXrTZPopOwXVeEhipvm5UUuou5gotSUVBQ6TW8bgvdRaqTKZtqdjs/k4f2C37qD16ZC8cSZK+DJ4o44KVhua0a0i78dvjhw5qmVIn0zTkd+Qy99ZgxJYblBV1crn5cIHkz1BTwc2/tDhuRX4chpDQLQRztGoxNLYh5Fxmv8NU8qAbqu9pzFeZUkMBpZoMGubFDKPnXZFYz9M0X1PReyAW2Pxywmbksn41FJvH4Hq8d4utllt5O8xL7Jm2LiUoKi7bX8OpFdRmdF4F35xm07GF5/KeyRgUwwArFj+DWxd2tmKu/6DCsH1UNK0cDlQjDFHwKYumdisy33Oh/hOpekb6RPQH0iHF8XRgsKzuL0eIN916ZyzvlElf2QnfZJUy/y5ehQKNTS3MJG/vJXy5vIuJqm4+5/WI2+fV9Z2MpEX+SSiI7NkQ5LLsWypxzqNqIM0N2XOkpMaCMrTurpvL853vmFKp7cmYWGx2bFJ6qJMU1mGoczHAqqeUwfcDvQVQHWNVD1TW9iftm9Q5I9nefb7KLVPHls2FQs0qS7A9S/r2piPEbJdfV1lfZrjrIOoftOsgQQZW1aVZlZl1GNvOwMqKaWWJYrPtCdSdlFpd5nZzoWy6GNLr0CDmT6eiOw/rdCzOVFW+3DymIkR7nUlcNnQtmHQPeVNmU07W4lzXUOKl6Kp025WptTZAdx68c0eZAXle2NkOQC0SliRBg1KSntyHqDKqYdjunSoxdd36dlQWucfNQM5MfDa+k/RFUPgkXikeVFSZ0mbL99fd9vLmy3/4a+n/iQ3sfOr+0u1udwD3ru/vw4HIoD5/cs4G7DS5LCr8+d1eBV08+dAz/NCE77sapPbo6E7hP3fXxMvDhzF0uzlwySdtw5uZK5fT2FW+i0b2rbVidUzsRxx8eWvy4okbCQDrT0zkf1gwKhmcV/V+/7k+SIpvtn58HAabFsOXszD0Pzs6eBpee4bYt2oKhrN+mezvpFFpvP3w5wX0bia2kf5/yO7qTsbNIz75/pcJZcXW/kgqKgT7hrIVLeGe7gqDa+KoF/nFVLuu9eUGTmfOF+T2NHMtyeeBFn937/QwpBq/aNeXu/L9TdAvCGZujC/DtK+PUZ9BDjtkKt/lk7OhTiu00Vue6prtoE1pVR/FNYCO9YqYD6gJnfdCvC5OB4kt/EKxXJ0mmdHOpkX1tULeZU5pxlO5V0bUvMK87pjS66aDZSJWzNWM40ucqRcKJYz8+69fiZp1qbvNd33u6TijQ/K24QDPoZCeJNlAnlOtRLAmcF7QMjIOLxAEvY19Q759yuLq4CumuVl7kIFcHq8APSRO2ptm1zkA0dqKzfuAUCLkVdOFdyitiPiFZuoQLeFoC1Q2qn6ypju+2veY9o3YR+y+F6eylt68sGZkZ1O4ObrwuaO4TIlv0XGdclpipy5iCvyrCDMSS6o5VbqFAsv3j0Onmm4OVaFThsbpwrGwJFWZt9vn7cpbZQ9e9ri1Mw8b+PwEVU246C+ufPmlKvl1vGUVIfu7oo6t5hzEfYC9VQbOENDK/eU7Gle7s+jyWGlduuVvre9MGQJw4Hpm6fq+7RX9eDuTvHv7tcMaiHVMQ2szY0Zc29WvAVzUtdad5aaXS2Y2iTBBaft2V7D9KVnK52ublxOcybUkcKO83N1XRYoP+iQr+QybB9uBMVMu2+o1bL+D7UiZaXrlZ5qtV+SsKejcCfXCSWdZ/kksSb/ozssM7VqUP3u7vvOx4xJPaT3E8G3pd+Iz7QnhBabZlQVvlXM3T7L7rVfedK+sjYkRsWi5o9xQw+76+r8Q7e4WxxSFtDXKQEK8RmGY7i83mm0iamrekQasVYMs/0hxfyeiaj58ZSPcTcnbjbaWOlrIBydfW55AEn8Rqa5lolLc62vTgsn9ZbOUKaY+wkQyTwVWXIusuHRZfevFGdzFpc7uHrO5YV86TFNLEpy0QVY/QEmJdGmRPqOXMpHss9snPZQw3XKekGfJhv/GzA+IDICB/MgtJOzQAz6N55OsWbd360dzXNA1INaqK4r/LOV0+2Jx76gg4e4gJmZVzYm3A8dG7L2/RJZNfSvFb8mVVDdaJtY4mZ6A5Y2Mt3NF7hHwgv8xk5FtblH33/XbFocc/U7TfaoFwHw1WaN/N1XVyYSyFUAWOluN6f5/RWLmgJ7IvrVIP+U73OFc6HpLWLyksk1hXx5a/EfFujkfR5yKLeRHFiQRMxeuJ9F8rftrVbgJgmNMbHb3H+oYvCPXcOZgip4aiJKaT868wKfJh4yeCyq9fT+Th3DlWc9RkBkHSSr8V44ww60S/NzD0+Z5ofhEnFh7QvB92KglSGnGiJsN+b44C9/VQ6DxnTFT06/1wvpwVsb/MEcuCNpbCQSr+e34wRT9gyjr3HLqCfzS1v6wzRRiAHYebGSD9NvJOG55hpd8OQkqiMIuOJNyl/fNnWj+cUXITZ2kyV0nxnnLdPpOtytb/ik11aehGthyRX7rGr2PxbfOPZE7z92k25Cz7JqZ8ztRmvtg31P4S0oJlIPXvXTr6VXg9uDM8IflkY9OMDrdkVbfBxYORH2X4iU+4bA3pzHsRL+i9v/eq23/V7XX7wWCX2iM1DVHufL25+wvUzJyOng/uRZir+pjBq2DwgkZR6BM/DV6uzlf/vZRSeP8/09q/LIL2b3v8WF/rl0s3K6wR3HB2G97nPxJapGT92rc15/rVcMxM++YIIFRv6MSfN8FZlTcAftcH9+E3f4iMBvGl2zff7lKuhoHmXWfhtODNynPKgMHQ63tWdaZXOqr7g73e3sDT1TieuQrJ11j07Rerjhv09QhNnxQigEm/l8c/k0P0HPsXxAh+9aVx3YO+lQUkXM0MVWGz5+grFEPvt4P3vx2MvxyOPx+cnPzr6Pid59QyZd6Pk3VmhL5zbyp2At3FR6nbvxl0n/e6O3/Pr8LBi919tbMXha8Gvd3J5Pmrya4aTPb2JmrnZX9v54VS073opZpOX0YXu71euLe3M412XryM1KuLly92B30VTT2nEXW2qTV1ro6k/fGbqT2wfz6C7TAtA+x4Djn9Q0+o7HfVHd9I6/JluCREArlm0XQYrHWQRd+Wzzvf+Ow5pkry+7Cw785mUOar50gd1dDDR1K4/wVANDTXEloAAA==
runcmd:
- kafka-node units
