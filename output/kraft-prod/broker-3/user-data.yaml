#cloud-config
# kafka-cloud-init: broker 3 of kraft-prod, kafka-3.example.internal, launch 067e9f0b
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
          KAFKA_NODE_ID: 10003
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
        - kafka-3.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-3.example.internal]}}
        environment:
          KAFKA_NODE_ID: 3
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2c
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-3.example.internal:29092,PLAINTEXT_HOST://kafka-3.example.internal:9092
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
        - kafka-3.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-3.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='7c3a066e-3e23-e78c-82d1-ff6ea1fbd2df'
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
  content: H4sIAAAAAAACA508a1fbxrbf9SsmOmpkE2TZJiFAo7Q0cU65TSAXSM+6C4iXsGRQsSVXknnU+Pz2ux8zo5Fskp7TtRpsaR5779nvvcdFGeblcHozLlptsbBus8l8Gg+LOE/CibCdni3ewp9Pv304GX7aP/5tcGyLx0dR5vPYKh7SkbW0jHeBH5cj/yYc34RemkWxP87yaViWSXpl3YUFbTNM0jLO8/msjCPacpKNYCve0eI/gdNaBaSNG+dxOc9T6yqPZ8L7s7iHNzzEbkL5/Lk4g2etPA6j4XV8z8j0+tui17ZFILo9cQHQq9cEShYJbz8VXnnfE94fMKNvC+8Q/m7ZPB0xF14kXOHC3HGSRsPLh+F8npioRElxU1j0LyByOblJYNmR8KP41k/nkwmsL758OXgf2M7i96OPXz4NhvgVKJbGS9gwEzAyGcWE8JlwfgJo++ICv8X3SWklY9FqOa27kfDuxJs3bwA02gwo9BaQa/8oyus4tcZhAoQr4ts4V0CJ6/A2hrdJIS7z7CbO3YIg6Yj3cRmOrnGiGGWzBxGmEdD6MsvKPeG0JgVgAXinmTjc/zTYPBkcH+x/FLwtEOU+zK+Ktg0EseLRdaYBMmiUhtO4QSNEBMk/SVJYPIZZi/eD3w/eDfwi8u9vo6UtMZGHDqsDP9FUkaSSnrfTeCPt/SiiDJejE2fq0Y4SEptOXK//D5oKpL6QGxhA28ZuERyI/Cp6gIuxMKGCm4sk8kZlDod6qVkECQ8H3uv2X8LXa0ARv271K/Y57wILPYrRvMSvvvDGYqu+QdEk1jdRX4MyQz8peDCQ8ydrKfpvKzasyzpvV52zPGKJEstbJlyYc9b1dkNvfLGBIjC6jkc3QzrtIZ5leDlpHnPBYKOQaKHQG82Yo4R3IPqvdjf73X67hikzkjreZ7RKUBNqQhaJ29uWAmM7OEqeuCFgvu+Zh87y4fBOhZinCn5i/mn4IC6bssIU64jjeBYmuUA4WW6SsmNrjpFKpQins0ntHIt4VGY5rAdfb+QfSz4kTQHf4XSE513FZfHXitbjeTCypVbyAfF224oikYwDOqvLIuht/wZCPE/L4FWvL4oyLOdFgMrFWGp1RnGTzHBpCZwntl+220/MxhOicXhEL7u722Knt9sHRVHEf4quqFbxBYAAy5jrgoZqM9Ouh8F2aKgtceg9hQGTOimGko+nOFzaFPo8y8DUgJVAy3D05fC0sgmolKb4DhgdOUOPaK9yjVLLF5rbx8kEpOahKOMpbQaMqRbUOxlyhrs+EyCI617WeBG1Ly4ueHERloKngN4uBI6JI2Q+VMvMb0vkrBtGfUj4Mvo3EbCnN9NbWmfCQ34CwQMLZ6JLZkWKAu81ylLQYGlBoBQiS8kq5LAnSWVHfMrIiMRTgGF0DeY9Fy+SCjvlHiyt4y+HgZ/PU8MjsE5O908HJ4ED73xAclZYiM0Q4E8mQzxTU3vEk/Ah2Oqyp8FEGZWgW2Epj/mvQPdF8PoA4tSK7+OR2H0raAPYO43zDskZnhJN8VKxqwzLVHj5WDgMlBVPitjiQbtI3TIPZ8JFmyt6rjgdHH+yCE4B6w4JeOJjWIV2uwxHN142Hte0LJKjwmMSgx516LvFT0Ey6IN4I17udMVPPFhsgMXf488o38zruMEQNiASldkcFE9tY9NWEVWzdMT0rGhXlNlMVOfh4biniaaIYc6vCI4LrKzVoKkmFapF9dnUifBdSXi3Ylw1HTUNDUFbcHI6+HxCJO+IpqeJ/3Ti9BbPGXTCLE4j8DrRPYTZNsug2l89lVwgd++hLslmZZKl5HHyRDi+S1DnN01/wOFZrIHkboQWiOrwLssjWIHglZ4jAbBA0HAVSUZ4qB7goB/FktfTclD5uS4+c2lRJIwPw3msgri5+eLo8+nB0eH+xyGB4S0ZEOMYaqcQlnHAGkaAdw5UR+kPqt3Yu3rGfhq+a3hPyDVI8LfqNRIM5hwcDoGpDiE2eIhRBXYlPfpvn/fQH4rVesBwV7a5osS4WrByzAhCEB32tIDhzTVg1QKwcAv/a8Ufe8L33bZkDuOQeyYTxIF6Y3iy9AKcYNrTNsCBvcC9RnZyelI562GmJE6SolzL9k8xN1Ga6Kyoz6zY8Fbx4Z7TetMc1zY9kfh+lgGj/Xr0aQCqGHX4+8EvB/uHww/HR4eng8P3aFYpIgtHZQJ6/eO74f7Hj8E7RI/g5d1MSjobQIbnfXTuAWuJFIraz7bFyhJeKU6k12dgdZFKaF1hstMX9oa44PCrzB9qKp/igRj14sng3dHh+xPxAqaCEmTVC4z9814fQwOgVDXmjZ7ZNj0mVrhbihpg2lLwnGg/WmgLpKJMpnEGjnjvlbgMi2t01W1SiFtvpB4vRzPfWfT8Pd9fosxiWFjzpEkQwWSW4WQiPZDyYRYTScTzlZFRDP6CHBfFo0mYx8L7oKJtc/AUDDFTUDgDdFQgbjVNNkgdu6h3SXktinmUgU2WgIB7PRWvu13S6tYoLGIBSHhL4DayDm2hbYT48UeMvDnobNhjegdGo02mY0g6nx6h+oOH19ndkL/g2fRRz8DrMssmbVK4+EmfGr4aZdNZBsBA+EPuFLtvKLW4vvQ+4rxQT0KQnut5GWV3KTy6C8vRtZzTZgLDmhttAdwzUdqdH8ZFiPkJ/UI5a89EdQYswUMiTE372PMivAJmNywdEuYRQXqU+J553h9Fll48SpQeCVeKZzqdzqOzIJn2feE/LllkSDy2X0rd+Exofe2yQZCHULimaiJm3EHFg+bZ6ZFptqVt3qlUVU1GQdNL1Hq2Jj9QQx/it/0Cq3EYcosTeDoDqrEshjJFsImREDJfk1q4oXlgtOfdNbm4LJkkxmQV0HsTDceJ/Egpu2FxM+RArJD+D9Baye6rrtyaR3jhLPFuYSQoc3B4yTEp0JvzkMBxLpxfjo5OT06P9z83BZm0tbkP66UkKiz4H9SS1L7AME7LgKm9VIbHG6TC9b23YnB8fHTsRz+Kwu9snLcSMA8tDJ4vgFs7G/55z59hEqBABe2lOo2i9DtsZ0vNCR+17lz8cnz02+B4ePB+j0MTrUspXgLJjeIcYvHZJBmFKh4K78Dv/eCel5i48j8DqyVo6MAq4svJ5MULS84oYJsCPpUt59Umor0p7E0bLCf4DOCF67fF/BIo2nK2N8V2uzZwLFrOS/Hs38L/CCo5zvcEIe23BbioqKFhM/S0BY5Uy74Rav+2mIRXV+BKwLClBRaKhbYlJ7fFLMewTn4FsmRj+Af1nS1mCjGZ6YLwbkIw2LSEXFgtIb8+uQSqZaKmV1ETOBrTHiAGyehbfMgDvsN6ZDGXtILBamX5ELgunMef8ySPQQePgL+kU1CS+qcwFj73tEuAc7wSVYGzAI8LbOLp/gE4XR7PFqRCvEQ4MFCmM5aCbZ1L78Bzxvef909/hQAc/9jif/Z/3x+S52A7+rNNULs4WYJP/iruMmQXoqFYIP5OCk96FxKZZQM71syNdSor956RADOXggMjPc2OrQPyP+dZPp9+4zSmcRlGYRl6PPI7xxLFxShPLsEm64MHfmhEdQJFyrWcww8iCITNrG6Dh59mdyAkTgteYK4DXHo15kM2mWR3OAoOEId5xrC34H90wVgvJHPaqHtzmAGwSd9J4g/OYigYEVssQYNYBdkx35jhaCUhfCOFJXxURua4Vqsa+UL0AIIuOFA8xxjnYyAkFRNmAyQdoyTiI4mLWZZGCBrSnu0M1hWM42XmpgzlbDIHwSsCf17kPj33J8mlz4P90STx5AhkI+ahO3E77UzD++E0RLNEiaHuy51Xr7eNcoRiuTilNB6mCe5EJT/P5GehPBBpIaQMVbGn2h2BxShDsdNULwARYYnu3bujT5+PTgbDg0/7/wTRQH1M7qeK1C01Ab0SXG5PYulJGOxqNzkU4mceKhM8ciDRsKET1O6/7P82gOANdWoDQ29sAPnh4KMU32rZ4ZzdosoJnnKQplaYzzBD7Xkz5PppUhSoMT0QpCQu+SG5WybOSwufD5MpOFCsI6vNOHfDzg59zGNNzJ8rvqEoiv1jKftpMQPPHRFyF4vOCQZlnQGOWi5dFVHW5JNC5w7rJ6ky1qsZlRSUO80KVFlIODr+r07PoTwZrKTTKczL0zCHCUaM3MEBUlNjtm2hg1/PyDtrZyyemDE1r7Y6DOHjXI8ew4xxlydlDFSezkuddZfpOIDeS/TBkHSAEqPYtVfP2f1s5uua7rZymIk8lXiBOucvnqQrZU1x8gyZQyHAsXaN1vKNpDS5nGjG+l2lnxQsgGDTASWcGw9ZKKaIL/nGYzx6mVokR3WtUaFFeMPhLM/A3S6etjFKDnDSt7eS0NUXNthllkQU8cNfCvhbM2LRP8LbsG3Ur3yc6TswiuJ1/zbMSTuSJfPRitnAMGOVb5U5MH6uSC9TE/JAGCKOCW4SklhY3a5kHujPmRQPngf8FhGt/OIqoWDGbIQcY6HPJPKK62RKttuojkpmqGfqJbAYA43zOB4Ws3BkWH3nw5ePH4efBicnqFs50Z2Mh5eTML1R3ADxDUy60YqGt9GRuAhnJdZSFN/NblB3Aazj5GqOQXeoOa45UwqJZFX+E4krCN+wiN25HwOjYPmPfTHKrcvlw3kEo3hGJ8na1bFUCSzDpEgQQen8CcoWzjG2qkcPY6Gi+dE8B8vWHxfAH1cFQYIAeGAuxb16Ctisw2IF7Fq+QmMHs42t9c4alXWzvj0JoWM992wtYKPp7GnaSqo9zKdDvWoyHs8h9CzU7t8hCPOJsQJxyQO6gACrB84fCEkZLOR5gE+xGU7Dv7IUYov5fQfrUchz8xSENJmgmg26S42jNlnAhlgaaZZs8Z+Aq01KENqGeeDKpWKOdZXU5gpokdqVhEB4I5MnoLaAniGsATxfCIfr3B3xASQNs5JmTdws2MOZzNM5+Y8SnEr8qDB6nU0g9swAQhAC0DEdsV/KToHVwqi5tW1x7wdhpGvSxArrOkHUCFUPWzMXjpL1b73RQ7WhaFSMUyBHkeNiVTSWVVlV2KZwH2cNVUn1UWBjxcQgMzjftfpwB8tptkPL2pyRU4kDcyUDDsxA/RXnWRG4X89E92LDcQV+p9xP4IruorcNbkxYjJJEPcNUweuLTnuxAxGnaky5xd6UHeHdYWW3SjfYvqO3wISD7+jVH1tOtSwu5s+oLaMiMMdrug2IfYS7ZBbDZ1CQ9HUa3sRm3ZOfzoGrwmgKCjS5ugIGIXkq2fMGRvOmmPoJZNWBpIQ0v/RUGqXUp2q2cAzNGqcVRtGwzIZjgPryG/PoTVUDXTFA1RGHqWRx2QygBugKbEd8SXk5KvUvKV0C5ophkCla8OOoLEXPOhlQhXO14P1Xz5tDODdzy1sGGnzX6YtnAT91zelvzQXS+E6lizB3vPKOZGN623hsfDWipiiMp1kKDvkkC6NKreXEzUmtkQFPl3wZCufQmXm/f7o/fH9wPHh3enR8MOBCRrMM7cu4hv1JcOEx//DDfO+Hq8YIWYY/+tchdnIRDYGzhuCSYjRcX0z6JQRtgcFE2YRUlrJ4VsfIcc6nIRx39/VrSznYsnJlYnYyeHc8OGWEZDlO2F9p86Bj62IYNmfxQaiokTp9PPFGsEcHhPZBWabxxM/DNMqmPtkDOjW1MeFC+TD1ZLWaqHIZuCOHAJi7cV0dEcBXM5sU35eSAAszEPzB31j6VDDFEQAvBgj2KpEo/tAs1uY4Wn7HmahE0Yp7hYJZqvCKuLXRClnkQxtZ0/hqlg7ViaJe0qXNv+EmmnkH6y5MyspnNKJQlR85GRyjtTqRBSukayXLqx62D8KQ3cb5g0f6BmvuwJce6TJ6wnGi1DKyKbDZyVjrPjk5+nL8bmA2ZFThGEIELF9BpUDkYrKqDSMJW3rLtl2dIj/00Ndf1v3nqhRibqJLoXXBr8xukxyyErHSBGIGJTJYNU+iqUmeAqTu8htJBel41AJJ+agmu4vGMfs8yF+SNFPlS+ZahMEctqlZCHBYdDiazIEwOaKjic29sSvElhK8+kKF5+sJtVzZzCCULDMErmukqPEbGS78xGSkgqrY7nL4JddhhmEvktepYnSmvNIo1MwA4St6MzGGwEaD0hB1EUCI3bzjRKUvbEcuWYtzAIatrizwGSl1KbW4Eh+qKtB+fySxkYkUEWexCjEiW0d1KTEDHaOPUfZtmBOl5GOXFPly6PDBiWEq0XYWnweD45MffhAbS5TSZ0HjGQm+uS2tpk6NS0W4XSHMCpPuWKxoqF3JavtvWt5Fz/c3fcEsLQvcmqtRkzRME/M1aO1ZCHiD3o7EpiyvEXy0mU6GBw7hKMyiQuCqpAiWnz0P1QOm8qIYc2en8CVOgQHYJUPjJMMEFS8dHg0/Dvbf40KqQtTyeo+UPHVXOMFAHhkV447AxorS5sXG+WWV6D6/tC1DMkyK62KMyuybLQJSfuSh07ehroXZ/rH8CEGU2t5/Ri62RuPxoMjN1zMquH48Ojn1gFdU6x3vI70ZU9mpA69v/c0zb2nHH90+bgGvcDcadj8L97ysUDj/7fzkhcttyJvwKq3qj3POQRn+RlUYwH4HxVFPMBMFlAqTELWECsTWUrUiXo1aQsuBbC4xVI4ZXAPpLPwneFpUh78fnQLj0gmwoyDXEUhJZ4HT9zxThJcd8Q55Dzz8gkN8sA+b4v3hiUCzDzTBvmBsp+mY4DUtGjcSuWDb8XAhqIsw8g7cE8p5Y/GEQw2JaccllVPjjqayBT2rdHStW8kNuVk/GxPMbGhc2Vxg6iLKUlGm+VYgpamJxVC2wb9FdSL4EjhWklaeZVtcKO2uEJKJANwZWzNUJgIIB0LdEQcIFMZSk6wo91baA+IJ6CmPq7MFwax6YKtqFXa9cv/VJtH+LptPsD0NW1moJ1UxVJaqKZKQHeEwmDryrO1nHBeSI3A21HGY9V9iM7RxZ8IhqgVi4+wZaJ5zcYEldyXIUl5wiG3KjV1r7iXhzdLJQ/38N8Xlg0iijr3m2OT8v63VajKhDk7pH3xXa/dVFKPGGmx3p5L5NMtjye9ARWZaCHnrxwnHgc3bKCcRwCFkuXA6hVMCTCoYieogniMgfMpZfeXUswU2TLJxKGNMW1n0r0JHhT2m6saDoUFojjdOjz4fvBvSwQAHN2/I8LhKLYPr5iz+98vR8ZdPXnfZbivdpfYxoKnbPrOiXlVIXY6x1mTr/aFCUK/tdf3umv+we9FavzyEcUWJMRYFSPVS1/PnT1S9o/l05mEpwPMkBFUhPIITjihlw13evO6jjHCzgXA/DPZPvxwPho9M18cKmIPI3uM+FsN8YK+hedhcmlH9XwwQS59H47Ci7umPHrXLyamYQ59MuIXCq7uEMjJKM4hzx8A6NWu5IhBrS4JkFL+e4tg98RNZxNZPQWfjQ4jhDjxq9c6Lx9Z59KLd2QBtBr58R20TnPfbbay4k7kTXi5tIcKzR+1QXNksw5uY9QdKMGorAm1T3F0noDL5FlaWCUBBK7E9raogwEzGD7Lgi570bhe9V1lYggBFi7CpLJ+oxYMmbLFLpUs0ckZbNm/oddeVmCuHcqF9Qunwkm9psqsEBITPdHF1JA9QTOVJabS49qve1VolKXFWf63xHpEhQGxl8dhZnLz7dfBpny250lurxpYq37VF65wjl/OY+YQjV8XKWMWHPV1DEsSv81lnlsEZPgToFwMbEaeqJZEWmvfuscuzBqtd5a649a/h+BXs9YFgz0C2Z3kGPs60MBuESLa+W3X+VvID9DJthVkg6dlL/DxPgdWue6A0XlUtV51GtbT2GzUUKXg0XOBllGDPWhzO+RsiZIo6Qj3HfnHS/YoELwKbwRAtZ8Fr/eMfGw46tUtgbemk8gsZy0sCqRVq1rBiKYKgGqR7EjRMXPY0shFcS9BmqX4wtcQC99+b77/p5zeoyfTW7QymTy5zYTyzWcM2U6SkC4Aqxr7AmVngZ7PSvKdTtSY4+L6K7eX1DnxIKWasuyVpQsn36ukoqr7oi6ush2BzpOU0Kc2ukQoJXHAcl6An5Y0nW6exqyXpE3LRCLkOv/iOSj//n613bPRIiHrzTedhOsH8bOMqyeogRY1mLw3W4dcsqWjV3B3TraLDDom5UFBfllMdZlpTlQXwaLHxoCMG6QRMELvB7HlzEy5mwvAZsG80H6ELho5zBHYWtSTnnMBCYM8b0PXkdH/9JrJMqyKiahc8DGQj7NZtdl/ISSoPhbdeQQlvd4HEb1pMizJT7d5rOn1/JGuqri8b95vUwtRfgekxuQZdfDCSv+K3g48fV9VbVXZfWwGSVzW6azLM9+OCv0zRKxkJdwZoTUBqwBVzV2+8SVVYrWHIjNE2Ykk3Yag6R9R35nezTaCiAU2UN7+ncVhg+wIVpavcsXgbiB19/XuVWLVEOV1nU0lTuvj2vQnriWu0IunDVX1WT9HaQrpe5dnduDCqc3XcZqPYqN21gYd2XhlX2/EQyFJPsIexmlYkf8XGLF/0u+32J51ulaxvV8TV+5tJW9TSckVuQhsLD5Nc0mTZ3FPfry574xUkebl7JMA1ltn7ihMMdTtJQPUFuzv6nk/VT6T7d3jINoL5TaIEvBqFL43zW0my/91OKDRSphVSF2WUtV81QGu7jrjdkZqOzIQRlrtqbVPSg6TGJCoiGcmm57rxCINZMp01yfnPjedYmD8dwbuY4NRRQZ9PoWLrBk3p5KsMGOXiEkxq4Xc/qi9YuxVuivmaIsiqbPvI+HgRe1UpYnOYR1pBJuIVJ+kX3Cm+rt/xie7sygZWiquxVz0NabRMhrCUbmMzmjgbPLKehmbfHxGLC4DV1aK6tzJJdAmoQPzms4CCEeWzUdHTkgOD+jUNvVWVmjejFXYmcB7fvOfVqbfW0s63bMjR2zk0yphaeau0laywUmN3dVdKp/xNj7Q+URZYelgO57tGWkXwYvRIb2+sSMVW1utm+RUJu+oFY8euXq5xSVESkz4qWvFzcLGKUTiLGQjVjIL3LltnX/cuNtp7rbPQ+ws+tPZE+6dWZ6Pt2+c9e08sbErqwSf7vG9vCpsvTeLXl/bSd+vFibain0Rky167tYu3bHz7ub06nycuzu357NxGlbQpzu0ijgv8duYs+nhFa1MsL+g5IocvFnSdsljiQ4SAB+OnC4raDBC4hUbjf3a2N0rLfLJ3ceH7V9hyf3Z+bl/45+fP/StXU9tgbYZQZeRWr/hk4D68+/jlBIy2QMAV9+9h/UcO0np20d/zrsFPKa8fltxs0ZehzkrehCzbNZhJbfiqA/5+Ay/JvfoywSY8vFu/qxIB8oovK1xw3t2v59jz4RpWk67Z/5GBTxBOSB1dYkOwkSaGMf2uqqwplm2qThWoGL5i7XcN6l6iVeNhfWOr8L8qvmUFTT9PIM7V3V5/pmpTdDNQ+GtamMjzXd+PVL+7qx1tDNSUf/QQY2Wh8v5W/VE5u97xYAKlj7GZxqEx1xkgThQjrFOWGZ0XGrLF9vFaWjPSeRR8bU+69UR3rjg2cku14vkqBhI7nkXnLJvQtfqw4CAor6W0B0j1c8o/l9chXtoqykICU+V3kFfgaZbfyEpDw86c93wLlJjv+B3xPlN5MnqV5UL2cnEam35IwK9+26aK0k1tzLct6jey/0Y2zjxe8+6S4ou+XWfJNfcG1cVCIIvc65z6E/P4CgvZeRxtiss5NiDHhQkC8u93M6TrrxBWrLdyO+4mxbKCJhZxoSLWOs+1x2HKble7NKq3CHFYO/4HgV2V60Je9RsoDe42Gy+jCNAvLMW28rsYUkx6BUEx7BLizOL2JapOvLzr0Vx8uLTbxgUKvECtFkhSy0VF1ut2NvDP6z7/3YW/bSpMtBL6xSQ5oS1vb8qvvq0KSBJ9ujQMb7LJbYylHdDrcihqd+Cs9AoMER4ncZkqTwIFjIvOdVFs1CTnhfqhC+q9M/wzTl7Vfbna9ResElC/qL57My+WS/1zCtLWCBkW8S6rv90lK2nS/wmEexxrD7vV23rddjeqIiOPehG4HfEZtH54iXWzOV77FNN4muUPHbe6+FxpH2YjJNN8hraRl9nz5MWlpUx5S4hrXiXBUgjO5GqGaTwntll/JUli8w4laLkU8ORX4KB3lEdVLz/TIp1DoOzaa0ttyWV95K+NzyEyPrLVxjyVIIMKYNUDx/5ltlHEgHsED8/I+2RYZU+yHNLmRD18cQf3WBEUrS6Qum3cPU8zkaUemjkQPQSLkVU36/WGks9UVccgH/9uRrDmXiXugL+tUv/9AfmDPfPUG4FCB+mQC4BMwT78dgPNs/yoLm6qB4A1iEpMf0ER5PpFo8TUrpZTU1RmTO/pLD4fH73/8g4cLv7JFM/hN0tjMtfP2hKdvqRMDWqijrQR/MKWd3XRP3E2sMruea2KQo9/ZaC/4xms+6igAv2u7rBT4aASCLxf4XEw3tsjMJagT3ij+qViGEHv8ULnUqY6svpthXmayDZZ/WMR76cQaL5kXizKCH9lDvOi7NlE8q+RJu3IyoB480a4g6MPrnX2BVa9sPbHQKlAXhqRg6x/hWlZBI3fCtJvz074w4V1HONPXtASyK34ozHW4D4e4Q8PBB5dGC0uE/MXpZo/G2Gdch0UZ5zEo6DXnQLDnR0wnhcESRz98hBM55My8UDE8k6JhqW0AIv/nh41jJ4gyir1LLyLfzRe96YiChMABgbrCSAnrKOdVDxBJd8WrJRGYR4dcTJLet8vpHxYg/Q2ybN0CpbxA5a0PUI7rp7+N2Sqc0MnMvkIS00r9Dpm/7X4hOq0+JDlARXT1xHlcx6vp4t5Ve1vAS0vIHMjfIdiSw3Xwp5A/OOhjs1yDF1Rq0LoCmGPF+XwiuJX0oYY0V4mM/ze293p9HY63U7P72/j8ygeh8B3njTu3gwks8DAcmFfgoasz+nv+P1XOAuzmvCq/3p5sfzvuRRz9v+Z1P5tFjR/5ONvyatxy3S9wCrGDSd34UPxXaYFmqzc/zb2XL0jXuYPngoBqptsjUErP3ZWtSCoqwBfZVgePPmLZFTIxtu3b58eok9Drebe5OG4JGPlWjodELhbrtGb6WpHda+/293tuxbdEQhcdSeS77PwvRWjoVvixX0GQlXXVaVXqBKha9V/QixwqzfN+x7YE6r6Q6idWVSdza5VK3a536+3VTPoYr1quvHlEA84au+233nZ7Wz9XFyH/Vfbe/HWbhTu9Lvbo9HLndF23B/t7o7irde93a1XcTzejV7H4/Hr6HK72w13d7fG0dar11G8c/n61Xa/F0djTWWVLzYxUh2slqzcB67uSaj9RgToWCSxgFNChx5OkbDc6sT3dO2sQzfegHFdi/oO1YDeygA+0E1+3X/iNa8iOx2/sRaM3Xp6KXzrWtwKRQyGwvT/LdGp7BdaAAA=
runcmd:
- kafka-node units
