#cloud-config
# kafka-cloud-init: broker 1 of prod, kafka-1.example.internal, launch e8a0f03b
# Troubleshooting: sudo kafka-node status
# Not for Auto Scaling: a new node has no data. Render with identity: volume and route53: {}.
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
  content: H4sIAAAAAAACA508W1vbSLLv+hUdrSayCbJsk5DARJlhiLPDCQE+ILN7DjD+hCWDFlvySDKXAe9vP3XpbrVkk8zuQ4KlvlVVV1XXrVWUYV4OpzfjotUWj9ZtNplP42ER50k4EbbTs8UH+PPl86eT4Zed48+DY1s8PYkyn8dW8ZCOrIVltAV+XI78m3B8E3ppFsX+OMunYVkm6ZV1Fxa0zDBJyzjP57MyjmjJSTaCpXhFi/8ETmsZkDYunMflPE+tqzyeCe+P4h5auIvdhPLlS3EG71p5HEbD6/ieken1N0WvbYtAdHviAqBXzQRKFglvJxVeed8T3r9gRN8W3gH83bB5OGIuvEi4woWx4ySNhpcPw/k8MVGJkuKmsOh/QORycpPAtCPhR/Gtn84nE5hffP269zGwncffDve/fhkM8REolsYLWDAT0DMZxYTwmXB+Amj74gKf4vuktJKxaLWc1t1IeHfi/fv3ABotBhT6AMi1fxTldZxa4zABwhXxbZwroMR1eBtDa1KIyzy7iXO3IEg64mNchqNrHChG2exBhGkEtL7MsnJbOK1JAVgA3mkmDna+DNZPBsd7O/uClwWi3If5VdG2gSBWPLrONEAGjdJwGjdohIgg+SdJCpPHMOrx4+C3vd2BX0T+/W20sCUmctNhduAnGiqSVNLzdhqvpb0fRZThdLTjTD1aUUJi047r+f9GQ4HUF3IBA2jbWC2CDZGPoge4GBMTKri4SCJvVOawqZeaRZDwsOG9bv81PF4Divi40a/Y57wLLPQkRvMSH33hjcVGfYGiSaxvor4CZYZ+UnBnIOdP1kL0P1RsWJd1Xq7aZ7nFEiWWt0y4MOas622F3vhiDUVgdB2Pboa020Pcy/By0tzmgsFGIdFCoReaMUcJb0/032yt97v9dg1TZiS1vS9olqAm1IQsEre3KQXGdrCX3HFDwHzfMzed5cPhlQoxTxX8HXEcz8IkFwgHy0VSdmzNEVJpFOF0NqntUxGPyiwH2YLHG/nHki9JE8AzUF943lVcFn8uaTUeBz1baiYfEGu3rSgSyTigvbgsgt7mZxDSeVoGb3p9UZRhOS8CVB7GVMsjiptkhlNL4Dyx+brdfmY07gD1wy143d3aFO96W31QBEX8h+iKahZfAAgwjTkvaKA2M+VqGGyHutoSh95zGDCpk2Io+XSK3eWZQb9nGRwlcAqg5j/8enBa6XxUOlNsA0bGndc92stcodTuhebmcTIBqXgoynhKiwHjqQn1SoYc4aovBAjaqsYar6F2xckFTy7CUvAQ0MuFwD5xhMyHapf5bYGcdcOoDwlfRv8mAvb0ZnpJ60x4yE8gWHCCmejSsSFZndcaZSloqLQgUAqRpaT1c1iTpK4jvmR0SMRTgGF0Dcd3Ll4lFXbq+F9Yx18PAj+fp8aJb52c7pwOTgIH2nxAclZYiM0Q4E8mQ9xTUzvEk/Ah2OiyJcFEGZWgO2Eqj/mvQPNE8PwA4tSK7+OR2PogaAFYO43zDskZ7hIN8VKxpQ6OqfDysXAYKCueFLHFnbaQumUezoSLZ6roueJ0cPzFIjgFzDsk4ImPYRZa7TIc3XjZeFzTokiOCo9JDHrSoWeL34Jk0A/xXrx+1xU/cWexBif6Nv9G+WZexwWGsACRqMzmoHhqC5tnEVE1S0dMz4p2RZnNRLUfHvZ7nmiKGOb4iuA4wdJcDZpqUqFaVL9NnQjPSsK7FeOq4ahpqAvq+pPTwdEJkbwjmpYk/teJ01vcZ9AJsziNwKpE8w9G2yyDan31VnKBXL2HuiSblUmWkkXJA2H7LkGd3zTPe4dHsQaSqxFaIKrDuyyPYAaCV1qGBMAjgoazSDLCS/UCO/0oFjyfloPKjnXxnUuTImF86M59FcTNxR8Pj073Dg929ocEhrdgQIxtqO1CWMYBaxgB1jdQHaU/qFZj6+kF22HY1rCOkGuQ4B9UMxIMxuwdDIGpDsD2f4hRBXYlPfofXvbQ3onVfMBwV7Y5o8S4mrAyvAhCEB22pIDhzTlg1gKwcAv/94o/toXvu23JHMYm90wmiAPVYliq1ABGLq1pG+DAWmA+Izs5PamcdTdTEidJUa5k++eYmyhNdFbUZ1ZsWKP4cttpvW/2a5uWSHw/y4DRfj38MgBVjDr84+CXvZ2D4afjw4PTwcFHPFbJ4wpHZQJ6fX93uLO/H+wiegQvr2ZS0lkDMrzso/EOWEukUNR+ti1WltCkOJGaz+DURSrh6QqDnb6w18QFu1dl/lBT+WTvx6gXTwa7hwcfT8QrGApKkFUvMPbP2300/YFSVZ/3emTbtJhY4W4oasDRloLlROvRRBsgFWUyjTMwtHtvxGVYXKMpbpNC3Hgv9Xg5mvnOY8/f9v0Fyiy6fTVLmdEdZdMp+EWsnR9mMVFEvKx3nMLRyjQRzgBND/A0zUMY5IgdsLukvBbFPMrglIXTuAzRMYym4m23S3raGoVFLAAsbwH8Q/q+LbTWFz/+iL4yu4mNE5ba4Bho02EwJC1Or1Chwcvr7G7ID0jtPmoOaC6zbNImFYq/9D5gEyA+ywAYcFjIQGKDDOUQ55f2RJwX6k0I8nA9L6PsLoVXd2E5upZj2kwzmHOtLYAfJkpf88u4CDGioBuU+fVCGPRnoRwSZWoKxZ4X4RXwr3F4IWWeEKYnifCZ5/2ryNKLJ4nTEyFLLkin03lyHklMfV/4TwuWAuL4zddS3TEkpIJd1vFyFwrX1DbEX+9Ql+CJ6/TotLXlcfuu0j41sQPlLVHr2Zr+QA69i98+6q3GbsglTuDtDPQli1covfp1dG6Q+5rUwgXNHaM1767JamVhI8kkRY8GmWjYQmQaSnEMi5shxxkKadIArZU4vunKpbmHF84S7xZ6gn4GG5ZsjQINNA8JHOfC+eXw8PTk9HjnqCmbpIDNdVjVJFFhwT/QNFKhAsM4LQOm9kKdJd4gFa7vfRCD4+PDYz/6URR+Z+28lYDGb6G/ewHs2lnzz3v+DP32AnWul+rIh1LZsJwtlSH81Orw8Zfjw8+D4+Hex232NrR6JBcIRDeKc3CfZ5NkFCoXJ7wDU/aTe15irMk/AlZL8OyCgw4bJ5NXryw5ooBlCvhVtpw364j2urDXbTgMwQwAw1q3FvNLoGjL2VwXm+1ax7FoOa/Fi38Lfx+0bJxvC0LabwuwOlHpwmJoPAvsqaZ9L9T6bTEJr67AOoBuCwsOHZbalhzcFrMcPTX5CGTJxvAfKjxbzBRiMjgFHtuEYLBpCjmxmkI+PjtFmMeCqOlV1ASOxkgFiEEy+hYfcofvsB4dgguawWC1snwIXBf24495kseghEfAX/KcL0n/k2cKv3v6lMcxXomqwHkEIwqOudOdPbCjPB4tSIV4iXCgo4zWLQQfXy61gTGM7Uc7p7+CT41/bPE/O7/tDMkYsB392yaoXRwswScTFFcZslXQUCzgUieFJw0GicyigR2r5sY81TH3kZGAcy4Fm0Qajx1bKoU/M0AnnslZ5KktXCLmdVaU287/HYLEDI5AaHb39wYHp8Ojw+NTkAQStCK/zUE3byBVYYvF+5cbrjDJpufXPn2cFvG0HpuiYFkxypNZGSzPKy1zcIZBMeICZM3RGLTmWuZyvDvMorgrn3c+fd4ZGigcgoG8e8rhv3UMHnOARCFuOzgvbhODY4sVs2P0l7TM/2XZZ0KO4gcMEZMZAAvFH/Msn085/FeZyp21iijbrNF8MkP0W99lxkjju+FoMgdeyA1ikaJidRWwEtUDq/DgkXAPkFzUbVucfz6PXrmmudZqUZN4H4g3bMfhTLMYbYemUOr5veI6Bjk/t+wKgzr9K1D0Fqzkn7aNYRpfqn9fCrwC//6TcM8uXDpwMSdi8LnBMLPJHDRQEfjzIvfpvT9JLn3u7I8miSd7oDyxMN2J22lnGt4PpyGezxT06r5+9+btppFKUbIXpxiCpBDInagUyQvFEsoWk0elVCaVX61WR2DRg1IEneoJwNst0XbdPfxydHgyGO592fk76Ag8mGhLVBTCUgNmkkG3JZaehMGuVpNd86niZQ5eyY5Ew4ZyVKv/svN5AI4pHi4NDL2xAeSnvX2px6pph3M2ECsDf8oOqJphPsPouufN0DaZJkWBR4fnARxxyS/J8DRxXlj4fphMwZIspHZSi3Fciq0++pnHmpg/25pvyEOkoRIhINAMxRwQch8fOyfocHYG2GuxcJW3bFpRzJAdlkepO1frWxXwlCvNClRZSDja/t+dnkMxQJhJh4qYl6dhDgMM/7+DHeSRhZHER+3Ye0bMXFul8cSMF/Bsy90QPo5j6T7MGHd5UsZA5em81BkDGWoE6L1EbwxJB+r4DxzdMOORP5uxyKbjoVwHIk8lXnCu8YMn6UoRYRw8Q+ZQCHAcoUZr2SIpTbY3nuf9rqGgCRZAsGmJE86NlywUU8SXnIQxbr0Mm5LFvvJ0pUl4weEsz8DvKJ4/bJUc4KBvLyWhq09ssMssiej8g798/M2IRf8V3oZtI/fm40jfgV4Ui/Bvw5y0IxlYfhSWoQ0MM1axZBnf4/eK9DLsIjeEIWLn6CYhiYXZ7Urmgf4cJfLgfcCtiGjlIFTBEtN7JeQYC70nERw1yZSMGCOzK5mhnoWQwKIzOM7jeFjMwpFh/jifvu7vD78MTk5Qt3IQPxkPLydheqO4ARw9GHSjFQ0sY3q54azENJFiu9kNqi4AdZxczcHK9ULNcI2BUkQko/KfSFyBF4vp9879GNgEE5dsklLWQM4eziPoxSM6SdauNqUKzRkHioQQVM4foGphF2OrevUwFiqqMZrncK71xwVwx1VBkCAAHhyW4l69BWRWILEEtRmI0bihHVEtrNfViKwY9O0xCBqruBeroBpNZ8/TVVLsYT4d6kmT8XgO3neh7bpvE4M5xJiB+AOeCVQP3BIQjzJ4lHsB1sR6OA3/zFJwr+b3HcyyIbfNUxDPZIIKNuguNIr6sAIGxIRPM9GM/wWcQ1Mi0DYOBs63KsZYlf9tzoBnUbuSDfDwZAAJFBbQM4Q5gN0L4XB2viM+gYxhrNXM5JtlBiCN83SOlq0CpxI8SudeZxNwvzOAEAQAtEtH7JSyvsEsfZBgGEvbFlesEEY6k06csKp+RfVQWb4VY2ErWfPWy1NU8YxG5Vlb28w1q3Q8RTxw1FAlip8EloNMDDI7vUZWG5OEtkPT2hyVVLETcyYDDozC/RnnWRG4v5+J7sWa4wp8pvBX4IruY28TDJiwGCWJeofRkrcXnfbjO3C6VTnNLVbUvBPeHearq4iL7Tt6CYy5+I6e/anlVNPiZP6MikkqArPLqouX2Dq4S2Yx/AbdSI/T8CY2s7n8dg5cFUZT0J3J1RUwCMlTyTY3MJo3xehXIHMpJCWk86WN0kgQP5eJhm1oZm6tMIqGZTYcA9SX3xhHLVVmd+noqbY4TCWLyxIG1UHnlTvia8rTUQHDgiJGcFAxDDJMDRYcJdvoXScDqnC8Guz+6n2zC4enbnnJQIPvOn3xIuC3rjn8gzkBuJgqYob1ZUttJBvT28Zr49Hwl6IwnmYpmOKTLIwqtZYTNye18gzc3boX/3HndGf4ce8YnPPD470Bp2eayXVfejRsSYLxjiGYH+bbP1w1esjigsN/HGD9GdEQOGsIxijsUWMyaZEQtAW6EWUTUpmg41EdI8w7n4LTLLpv31rKtJb5OBOzk8Hu8eCUEVKhDPt3Wjzo2DrFp4MKjvIXqT7JE+8F23JAaB+UZRpP/BxOwGzq03lAu6YWJlwoJKjeLOdIp3EZoibGFdn4Ry/ddbUvAI9mQC2+LyUBHk0X8Ad/beFTGhh7ALzoGtjLRCLPQ7NYmz1o+YwjUYniKe4VCmapwivi1norZJEPbWRN49FMiKodRb2kE7Z/wUA0Iw7WXZiUlbVo+J+OjCOfDI7xtDqReSmkayXLy7a1D8KQ3cb5g0f6BisJgC890mX0hj1EqWVkKWOz/rJWU3Ny+PV4d2CWmVSOGEIELF9BpUDkFLnKeCMJW3rJtl3tIr/00Mpf1C3nejpILaITvHXBr47dJjlkMmaptMV0R6Sbau5EU5M8B0jd2DfCCdLwqLmQ8lVNdh8b2ywDVv6CpJmyfypiaDCHbWoWAhwmVZE8REcTmyt6l4gtJXi5QTnmqwm1WFrMIJQMtQWua0Tp8YkOLvzFZKQ0sdjssuMl52GGYSuS56m8c6a80ihUogGOK1ozMTq/RtnVEHURQIg1yONEBS5sR05Z83EAho2uTHIaWQUptTgTb6pKO3+/J7GRiRQR53EZYkS2jupCYmYEZFU1ijlQSj7WfpEthwYf7BgGEW3n8WgwOD754QextkApfRE03pHgm8vSbGrXONDL4VkzyabrLCsaalOyWp6mqjN2z/fXfbFYGfxG9dE4j3QQexYCsqCsI7EuMwgEFK2gczOBQ4gJM5kSuCoGgnl3z0OdgJG7KMZQ2Sk8xCnsOttheCJJ30A5SQeHw/3BzkecSGXGWl7viWKl7tL2G4yP3InORmBjsH39Yu380tFZwPNL2zLEwSSzTkJFMeYCLmMzfC6FRu40PQ11DtD2j+VP8JzU8v4Lsqs1Gk97RW42zyjRvH94cuoBg6gqQl5HmjCmhlO7XF96eaNb2sRHA49L1CuE7VrG4Lys4D7/fH7yytV5kvO0SrbOOc5kWBaanFSvodjoGQ4i11GBH6I+UC7XSlJWFKuRSGiOl8UxhnKREd+7NHheEoe/HZ4CixKt2Q6QgwWSz3nE4dueKaGLjthFLgMDvmAPHtT/uvh4cCLwVAdCYFwCa4A6JkzNA4urn1w4unEbwWeL0LEO3BMKZmP9J3sSEr2OSxqlxgdNXSqjTrUTmBYJ+QZBNiaY+RxxZfmEqWooAEUh5FuB5KXKG0OXBv8W1TZgI/CmJK3cwLa4UMpbIST9fFwZq09UoAEIB+LbEXsIFLpKE8wyLhVAxBPQSB7nnwuCWRXu6rABlepy0dg60f4um0+wpg6rdaiQVnFRlqohkpAd4TCY2rGsrcfVWFzPhfQInDUKu5wJh8gTiLWzF6BMzsUFVg8o2ZTSgF1sUyrsWukxiWaWTh7qG70uLh9EEnXsFfsjx/9lRVVjfrVDSqVgW60YWZGGioSm4QNn/6dZHkvGBnIxd4LrWt83oDuWlqNARAAHB3VkiA4wqWAk8oIcjoDCFLwkZySQRT4/gEmcjB/WFlVVFRbUmWNgS1ockJYveEpiT2CBB9xjrqt5yOYAN+eGUOolgQlygg+xBnLr8q/wKkxShHYC53rg6ror5kaO8xZ8PiXlg0f1Zkpw9NsoHofzCWajaBpXVjQ79ER7M4nLWM4mJA4d5reOQqXDKUdXDP65d2rpsUDjvzYw4AwmmURvrLaVZuDOjcFoqZ0PS/yyMudFJ8Lvp9h3W/xEx0Hrp6Cz9ilEqx5etXrnxVPrPHrV7qyBVIPJ2lHLBOf9dhsODIt0vfByeRAgPNtU+MTbU4Y3MUZi76jwHaWWQFsXd9cJbBxfkcoyAShoYd7WIstMIzOaaDBuddFIk5kTsMM1h5tKIwJOpdxMXMyylHIoGLwFjdBiI0LnIOSItizT0POuyqFWJtSjtoKkXUfW1IoqAlCjpiWnHVaAYip3SqPFyU3VVit0pPhQvVnjPSKFiNjK7CjI2+6vgy87fKIpsV4+dCi1W5u0zjlyOo8rdYQjZ8XUT3Vq9HSWRBDTzmedWQZ7+BCgJQhsRK6qmhJpYRYA2HVY7SpEw0V+DR+wYJMnm5ezeSlmeQbiMC3MUiAS5++mVb/l44PaoqUw2CFtWYmf5ymw2nXzi/qrtNyyxaSm1kaThgK0SsoZTEYJ1qy5mxymIEKmQG39Hou9yVBVJHgV2LI0peU88lx/+9uagxbdAlhbWmjcIF1WSSA1Q+2wqFiKIKg66aS7honzeobTzSFzbUPXN6bmP3PxvNn+zeBhg5pMb52vNw1SGfIxS3WqJK0ZCWTlD+cYQJ6bFwRErWV7qTBC4ye6FtneKdXHcyHSl52Dnb8DpEc7Jyf/ODz+iLUrcOaE0TRJt7GgcWUA7cmivJ1XnIynot8F8RDgt3ufhSeqOq2tbrfrS+e0EOeWR0EBDwbG6QgtKvvPm1+hI3KvqY1q6BhVO5+Hv4IdcwKuKswVyTIGZ3f/K5zYxy9p1G9c+BL0O/1O92URA5RwFB7lWZmNsgke7oPdr8d7p/87PDo+PD3cPdz3jvbBGTwd/PN08RJ0wWQX9ARYheBJoZZETOXZMxDuR9iNF0/hBLMmD3jdFmB31faQqgamNdgCBmaBn81K8w5UVRrhYHsVYZBXZ/AlBbox+5ekCaUAqrejqHrQl375mIDFKRmZlGbVSsVjOOE4LuEYk7fJbB1Mr6akXyjkI1QK+OA7Kgj+v7ZesVGjIerFP52H6QSjxI1rOsudFDWaLIt1ACumVLRqro5BX9FhX9KcKKhPywEXM7iqkhMoeVj40BGDdAIWAlvr7CBwNTTG4/AdaJdoPkKGpnwx2VAyoeLDAY41oUDXk9Od1YtQlpVJj0yDRdLNWg/ZRV2ABq4oMfj1XrxvMd5lporsV5RXgyfcajk/4WXv/jt93du4L6amp5oODMzJuegiiRF2Fp/39veXT5wq2b8y96QVzXJs+35c8ANINhWqzgC9CUgKqBF3+QahPJ2qOQw5MUpVLGm5DVW1inpmHjeLEyoa0EB5U34ahwXWTFA6vIpaiw+BqOi3TKxaiJ6uB6pwLV0k/N6A1cQ1yp/0JqvarudobSFdr/LsblwYecE6brNRbGQN28BL794YnwLATSDjaYJ3dathRfJnbIzyQdO321/0iSDZ3a6Iq9encDHqaPViYclJORIyFh4G26QhYfOdhn51Px5vdcn78CMBbq1MHVTMYGjZSQIaL9h6p69OVWVMumyIu2wipN+kS8Cztduq6KnawqUI/18twELTwbQN1N0jZYMtmwUri524ypJqncwYFubaatVa8iSleijKYBnxr5e63gk9cDJoasLzn5s0Y2F+bYNXMcGpo4KWuELF1nWh0vVSQTkyURKMs+GzH9UnrF20NyV9RQZmWbx95H28276sF7EmzSPFILMAipN0A1fqryqzfKY6vjr6Kt3VWGtl3fiMqhS8P3T1nFE72uCR1TQ0yw2JWJx9rO521Y2USaLzTwXiN5+R8aMNdsq4WrJjUL8mo5eq8gKmD8k2BI7jjxnw7FTSa2mXSFYD6eUc6mUMrXwIWkqmd8kyrC6r6XyD6SfUB8rsTg9z8XzXS6sInoxe6eWNGSnTy6rdzP0iYZd9EywU1tM17n1KYtJPRSt+D5ZVMQpnMQOhKmHQVG+d/b59sdbebp2F3p/wo7Ut2j+1Omtt3z7v2dvi0aaQI/yyz/v2urD5Hio+vrYXvltPkrQV/SQiG/bKpelegG+/tJfH88DHc3s+O7dRJa2Lc7uI4wKfzpzHPl6RWxeLC3qPyGHDI91QLRb4EiHgzvjrgnxpAwSu39H4n51tj9Iyn2xfXPj+Fd6/Ojs/ty/88/OX/pWrqW2wNkOowojLV6wysCCk4yAQcMX925iHkp20nn3sb3vXYKqU1w8LrvToSwd0KZpFJ9s1nJT64Ks2+Pt1wyT36mGCFYD4uYItFZ6Rt6ZZ4YLN7v5+jgUnrnFq0pcL/pWBWRBOSB1dYh2yEcSGPv2uSuspll0ZuLCUl2IYjbUPRtTNRavGyfreHPiZintZTdN3H8S5ujQNHqb0Xuh+pvBXVFFRRnd1SVT9UrS2stGJVobSQ4zZj8oMXDZM5eh60YUJlN7MZoiN+qCvS1WI3w/F1MKa7Wpt3c5X1G5SDIg/F7ZpxgRruf1l7CTmPIo4QVbHawVjwSZRPFLpF5D7lzI4HeK1OnBzBd/yrOJyyE3wNstvZKakcRKd93wL1Jzv+B3xMVPxTWrKciFLzTjaTV9v8KsPBlXRFVNf8zWQ+jX4vxBFNbe+fttLcU3frjPsirud6vInEEaudk4FlHl8hZn2PI7WxeUcq6PjwgQCufu7se3V1zwr5li6wSjZY2HyqCLXKuu2x97MVlebPar4CXFY2f8HgWWfq7xh9emZBu+blaFRBOgXlnRe1bMYkgt7Bf4yrBLiyOL2NapXvGDt6bDRwm4bdzvwlruaIEktF5Vdr9tZwz9v+/x3C/628Wat00roQ1RyQFvesJWPvq0yYxJ9utgNLdnkNsacFeh+2RVPAOCt9AoOK9xO4jOVYAUKGLfR68LYyKrOC/V9ESoONGw4DjvW7b3azRxgGC5o1deC5sViob9iIc8jIV0nXmX5k2gyRShtpEC4x7G2wlu9jbdtd61Kk3KvV4HbEUdwMoSXmBCc49VcMY2nWf7QcavL6ZX+YTZCMs1neH7yNNuevFO1kMkKCXHN8iRYCsExeM0wjffENqtvS0lsdlGCFgsBbzCeuEtqVzUe0SSdA6DsyhtVbcllfeSvtaMQGR/Zam2eSpBBBbDygW3/OlsrYsA9gpdnZKEyrLJoWnZpc4oFHtzBPaY6RasLpG4b3wdIM5GlHh6CIHoIFiOrPn+gF5R8plKABvn4cyXBiivJuAJ+0qb+kQj5naR56o1ApYN0yAlApmAdbl3Dw1v+9PiyqH4BWIOoUMKQIqS6gTN/nsr8tavp1BAVNNNrOo9Hx4cfv+6CUcZfqvEcblkYgzly3Jbo9CVlalATdeQpwQ22vE+N1ouzhnUCnteqKPSkr4O2nxRUoN/VdwYo5VMJBN7/8Nhh720TGAvQJ7xQ/eI39KB28Ur0FjIiktWvU8zTRNbx6i96fJyCM/qaebEoI/x4H4ZM2e6J5F8jgtqRhoJ4/164g8NPrnX2FWa9sHbGmCiWd1pkJ+sfYVoWQeMTTbr17IR/XFjHMX6XhKZAbsVv9ViD+3iEH4cIPLrLWlwm5oe8mt/2sE75sgmOOIlHQa87BYY722M8LwiSOPrlIZjOJ2XiYYahU+LBUlqAxX9PjxpGzxBlmXoWfi/hcLyqpSIKEwA6BqsJIAesop1UPEEl3xbMlEZhHh1ywEta6K+kfFiD9DbJs3QKJ+MnrGv2CO24evvfkKnODZ3I5CO0TJfodczWbfEF1WnxKcsDupW3iihHebyaLuYtur8EtLwbzZX6HfI/NVyP9gR8JA91bJaje4taFdxbcI28KIcm8nFJG6LXe5nM8Lm39a7Te9fpdnp+fxPfy0IITx7u3gwks0Dn89G+BA1ZH9N/5/ff4CgMfkJT/+3iYvHfcykG+P8zqf3LLGh+iOUvyatxAXa1wCrGDSd34UPxXab9z2lSXaY02DKbxSAo+LnBJltqSuxjUPbgkFI68nY8Lb90M95Aefn2fJk/eMoHqSAx7vw1+i997a6qY1eZ199lECF49pN0VAyBV5Q/PN9FY6xmc/Foci0dtgjcnmvUshrfwuhvdbf6rtU4TQO3dqK5srbJVVdK+VIQX/4xquKFvGwiMedqFqFqOLSTWs/Pqryna9W/ORe4VUvzKk3g/nlDyWABf8v71KNgR1U4DgDzFZXA3Tk62t/b3cGZh/xSrE5cu1Yt8+d+P/lYjaCvHASu+k4Dd/FAhrZv+53X3c7Gz8V12H+zuR1vbEXhu353czR6/W60GfdHW1ujeONtb2vjTRyPt6K38Xj8Nrrc7HbDra2NcbTx5m0Uv7t8+2az34ujsd5TFUUHSujvU8jyYksWmQSuLp/x9BdrEjpUcL/EhmuhBxO4jGSvE9/TRcAO3UEESQW2wFJR1aG/1IG5Z52bN55p5llkceq35uq9631jKmh1SWb/H4Wh8bBUXAAA
runcmd:
- kafka-node units
