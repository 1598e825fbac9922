#cloud-config
# kafka-cloud-init: broker 2 of kraft-prod, kafka-2.example.internal, launch 067e9f0b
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
          KAFKA_NODE_ID: 10002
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
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-2.example.internal]}}
        environment:
          KAFKA_NODE_ID: 2
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2b
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2.example.internal:29092,PLAINTEXT_HOST://kafka-2.example.internal:9092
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
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-2.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='a4bb5c43-2665-f66e-380d-6c8194d185db'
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
  content: H4sIAAAAAAACA508a1fbxrbf9SsmOmpkE2TZJiFAo7Q0cU65TSAXSM+6C4iXsGRQsSVXknnU+Pz2ux8zo5Fskp7TtRpsaR5779nvvcdFGeblcHozLlptsbBus8l8Gg+LOE/CibCdni3ewp9Pv304GX7aP/5tcGyLx0dR5vPYKh7SkbW0jHeBH5cj/yYc34RemkWxP87yaViWSXpl3YUFbTNM0jLO8/msjCPacpKNYCve0eI/gdNaBaSNG+dxOc9T6yqPZ8L7s7iHNzzEbkL5/Lk4g2etPA6j4XV8z8j0+tui17ZFILo9cQHQq9cEShYJbz8VXnnfE94fMKNvC+8Q/m7ZPB0xF14kXOHC3HGSRsPLh+F8npioRElxU1j0LyByOblJYNmR8KP41k/nkwmsL758OXgf2M7i96OPXz4NhvgVKJbGS9gwEzAyGcWE8JlwfgJo++ICv8X3SWklY9FqOa27kfDuxJs3bwA02gwo9BaQa/8oyus4tcZhAoQr4ts4V0CJ6/A2hrdJIS7z7CbO3YIg6Yj3cRmOrnGiGGWzBxGmEdD6MsvKPeG0JgVgAXinmTjc/zTYPBkcH+x/FLwtEOU+zK+Ktg0EseLRdaYBMmiUhtO4QSNEBMk/SVJYPIZZi/eD3w/eDfwi8u9vo6UtMZGHDqsDP9FUkaSSnrfTeCPt/SiiDJejE2fq0Y4SEptOXK//D5oKpL6QGxhA28ZuERyI/Cp6gIuxMKGCm4sk8kZlDod6qVkECQ8H3uv2X8LXa0ARv271K/Y57wILPYrRvMSvvvDGYqu+QdEk1jdRX4MyQz8peDCQ8ydrKfpvKzasyzpvV52zPGKJEstbJlyYc9b1dkNvfLGBIjC6jkc3QzrtIZ5leDlpHnPBYKOQaKHQG82Yo4R3IPqvdjf73X67hikzkjreZ7RKUBNqQhaJ29uWAmM7OEqeuCFgvu+Zh87y4fBOhZinCn5i/mn4IC6bssIU64jjeBYmuUA4WW6SsmNrjpFKpQins0ntHIt4VGY5rAdfb+QfSz4kTQHf4XSE513FZfHXitbjeTCypVbyAfF224oikYwDOqvLIuht/wZCPE/L4FWvL4oyLOdFgMrFWGp1RnGTzHBpCZwntl+220/MxhOicXhEL7u722Knt9sHRVHEf4quqFbxBYAAy5jrgoZqM9Ouh8F2aKgtceg9hQGTOimGko+nOFzaFPo8y8DUgJVAy3D05fC0sgmolKb4DhgdOUOPaK9yjVLLF5rbx8kEpOahKOMpbQaMqRbUOxlyhrs+EyCI617WeBG1Ly4ueHERloKngN4uBI6JI2Q+VMvMb0vkrBtGfUj4Mvo3EbCnN9NbWmfCQ34CwQMLZ6JLZkWKAu81ylLQYGlBoBQiS8kq5LAnSWVHfMrIiMRTgGF0DeY9Fy+SCjvlHiyt4y+HgZ/PU8MjsE5O908HJ4ED73xAclZYiM0Q4E8mQzxTU3vEk/Ah2Oqyp8FEGZWgW2Epj/mvQPdF8PoA4tSK7+OR2H0raAPYO43zDskZnhJN8VKxqwzLVHj5WDgMlBVPitjiQbtI3TIPZ8JFmyt6rjgdHH+yCE4B6w4JeOJjWIV2uwxHN142Hte0LJKjwmMSgx516LvFT0Ey6IN4I17udMVPPFhsgMXf488o38zruMEQNiASldkcFE9tY9NWEVWzdMT0rGhXlNlMVOfh4biniaaIYc6vCI4LrKzVoKkmFapF9dnUifBdSXi3Ylw1HTUNDUFbcHI6+HxCJO+IpqeJ/3Ti9BbPGXTCLE4j8DrRPYTZNsug2l89lVwgd++hLslmZZKl5HHyRDi+S1DnN01/wOFZrIHkboQWiOrwLssjWIHglZ4jAbBA0HAVSUZ4qB7goB/FktfTclD5uS4+c2lRJIwPw3msgri5+eLo8+nB0eH+xyGB4S0ZEOMYaqcQlnHAGkaAdw5UR+kPqt3Yu3rGfhq+a3hPyDVI8LfqNRIM5hwcDoGpDiE2eIhRBXYlPfpvn/fQH4rVesBwV7a5osS4WrByzAhCEB32tIDhzTVg1QKwcAv/a8Ufe8L33bZkDuOQeyYTxIF6Y3iy9AKcYNrTNsCBvcC9RnZyelI562GmJE6SolzL9k8xN1Ga6Kyoz6zY8Fbx4Z7TetMc1zY9kfh+lgGj/Xr0aQCqGHX4+8EvB/uHww/HR4eng8P3aFYpIgtHZQJ6/eO74f7Hj8E7RI/g5d1MSjobQIbnfXTuAWuJFIraz7bFyhJeKU6k12dgdZFKaF1hstMX9oa44PCrzB9qKp/igRj14sng3dHh+xPxAqaCEmTVC4z9814fQwOgVDXmjZ7ZNj0mVrhbihpg2lLwnGg/WmgLpKJMpnEGjnjvlbgMi2t01W1SiFtvpB4vRzPfWfT8Pd9fosxiWFjzpEkQwWSW4WQiPZDyYRYTScTzlZFRDP6CHBfFo0mYx8L7oKJtc/AUDDFTUDgDdFQgbjVNNkgdu6h3SXktinmUgU2WgIB7PRWvu13S6tYoLGIBSHhL4DayDm2hbYT48UeMvDnobNhjegdGo02mY0g6nx6h+oOH19ndkL/g2fRRz8DrMssmbVK4+EmfGr4aZdNZBsBA+EPuFLtvKLW4vvQ+4rxQT0KQnut5GWV3KTy6C8vRtZzTZgLDmhttAdwzUdqdH8ZFiPkJ/UI5a89EdQYswUMiTE372PMivAJmNywdEuYRQXqU+J553h9Fll48SpQeCVeKZzqdzqOzIJn2feE/LllkSDy2X0rd+Exofe2yQZCHULimaiJm3EHFg+bZ6ZFptqVt3qlUVU1GQdNL1Hq2Jj9QQx/it/0Cq3EYcosTeDoDqrEshjJFsImREDJfk1q4oXlgtOfdNbm4LJkkxmQV0HsTDceJ/Egpu2FxM+RArJD+D9Baye6rrtyaR3jhLPFuYSQoc3B4yTEp0JvzkMBxLpxfjo5OT06P9z83BZm0tbkP66UkKiz4H9SS1L7AME7LgKm9VIbHG6TC9b23YnB8fHTsRz+Kwu9snLcSMA8tDJ4vgFs7G/55z59hEqBABe2lOo2i9DtsZ0vNCR+17lz8cnz02+B4ePB+j0MTrUspXgLJjeIcYvHZJBmFKh4K78Dv/eCel5i48j8DqyVo6MAq4svJ5MULS84oYJsCPpUt59Umor0p7E0bLCf4DOCF67fF/BIo2nK2N8V2uzZwLFrOS/Hs38L/CCo5zvcEIe23BbioqKFhM/S0BY5Uy74Rav+2mIRXV+BKwLClBRaKhbYlJ7fFLMewTn4FsmRj+Af1nS1mCjGZ6YLwbkIw2LSEXFgtIb8+uQSqZaKmV1ETOBrTHiAGyehbfMgDvsN6ZDGXtILBamX5ELgunMef8ySPQQePgL+kU1CS+qcwFj73tEuAc7wSVYGzAI8LbOLp/gE4XR7PFqRCvEQ4MFCmM5aCbZ1L78Bzxvef909/hQAc/9jif/Z/3x+S52A7+rNNULs4WYJP/iruMmQXoqFYIP5OCk96FxKZZQM71syNdSor956RADOXggMjPc2OrQPyP+dZPp9+4zSmcRlGYRl6PPI7xxLFxShPLsEm64MHfmhEdQJFyrWcww8iCITNrG6Dh59mdyAkTgteYK4DXHo15kM2mWR3OAoOEId5xrC34H90wVgvJHPaqHtzmAGwSd9J4g/OYigYEVssQYNYBdkx35jhaCUhfCOFJXxURua4Vqsa+UL0AIIuOFA8xxjnYyAkFRNmAyQdoyTiI4mLWZZGCBrSnu0M1hWM42XmpgzlbDIHwSsCf17kPj33J8mlz4P90STx5AhkI+ahO3E77UzD++E0RLNEiaHuy51Xr7eNcoRiuTilNB6mCe5EJT/P5GehPBBpIaQMVbGn2h2BxShDsdNULwARYYnu3bujT5+PTgbDg0/7/wTRQH1M7qeK1C01Ab0SXG5PYulJGOxqNzkU4mceKhM8ciDRsKET1O6/7P82gOANdWoDQ29sAPnh4KMU32rZ4ZzdosoJnnKQplaYzzBD7Xkz5PppUhSoMT0QpCQu+SG5WybOSwufD5MpOFCsI6vNOHfDzg59zGNNzJ8rvqEoiv1jKftpMQPPHRFyF4vOCQZlnQGOWi5dFVHW5JNC5w7rJ6ky1qsZlRSUO80KVFlIODr+r07PoTwZrKTTKczL0zCHCUaM3MEBUlNjtm2hg1/PyDtrZyyemDE1r7Y6DOHjXI8ew4xxlydlDFSezkuddZfpOIDeS/TBkHSAEqPYtVfP2f1s5uua7rZymIk8lXiBOucvnqQrZU1x8gyZQyHAsXaN1vKNpDS5nGjG+l2lnxQsgGDTASWcGw9ZKKaIL/nGYzx6mVokR3WtUaFFeMPhLM/A3S6etjFKDnCSAqA+1+CIWRJRUA9/KaZvzYgL/whvw7ZRovJxpu/AKArJ/dswJwVIxspHQ2UDT4xVSlWmufi5oq7MPkiaM0Ts9t8kJJSwul2JNZCYkyUePA/4LZKtcn2rnIEZlhFyjIUme+QV18mUzLNRAJXnXU/GS2AxzBnncTwsZuHIMOzOhy8fPw4/DU5OUH1yLjsZDy8nYXqjDhxCGJh0o3UJb6ODbRHOSiyXKNaa3aB6AljHydUc4+pQM1VzppQDyY38JxJXEKFhnbpzPwZewAofu1uUPpfLh/MIRvGMTpK1q2OpclSG1ZAggl75E/QpnGNsVY8exkIF7KN5DsarPy6AP64KggQB8MAiinv1FLBZh8UK2LWUhMYOZhtb6501KutmfXsSQseq7NlawEbT2dO0lVR7mE+HetVkPJ5DdFmo3b9DEOYTYwXikgf08gBWD/w7EJIyWMjzALdhM5yGf2UphA/z+w6WnJDn5ikIaTJBTRp0lxpHbZWADbH60azK4j8BF5SUILQNC8DFScUc64qlzRXQ6LQrCYEIRuZHQDMBPUNYA3i+EA6XsjviA0gaJh7NsrdZk4czmadzchElOJX4Ue3zOptAeJkBhCAEoGM6Yr+UzQCrtU9za9vi9g7CSJediRXWNXuoEarktWYuHCVr83ovh+o00agYp0C+IIe+qi4sC6+qdk0RPc4aqqrpo8DeiYlBZvCvayXgDlbMbIeWtTnppnID5koGHJhk+ivOsyJwv56J7sWG4wr8TumdwBXdRW8bPJWwGCWJeobZgNcXnfZiB4JK1Xtyi+0nO8K7w+JtlVGwfUdvgTkF39GrP7acallczJ9R50VFYA7JdKcPuwF3ySyGz6Ag6es0vInN0iY/nQNXhdEUFGhydQUMQvJUsnMNjOZNMbsTyMICSQlpfumMNKqlT5Vl4RiaZUwrjKJhmQ3HAPXlN+bRm6rMuWKAqiMOU8nist6vBugia0d8SXk5quYvKSMC5ophkFlYcNWo8kTPOhlQhdOx4OBXz5tDOP1yy1sGGnzX6YtnAT91zelvzQXS+E5lhDA9vPKOZGN623hsfDUCoyiMp1kKPvckC6NKreXEzUmtVwFPl3wZitjQmXm/f7o/fH9wPHh3enR8MOBaRbPS7MvQhV1G8NIxxfDDfO+Hq8YIWWk/+tchNmsRDYGzhuB1YsBbX0z6JQRtgfFC2YRUVqt4VsdIY86nIRx39/VrS/nQsjhlYnYyeHc8OGWEZMVN2F9p86Bj63oX9l/xQajAkJp5PPFGsEcHhPZBWabxxM/DNMqmPtkDOjW1MeFCKS/1ZLVgqNIVuCN7+ZiecV3t9MNXM2EU35eSAAsz1vvB31j6VBPFEQAvxgD2KpEoxNAs1uZQWX7HmahE0Yp7hYJZqvCKuLXRClnkQxtZ0/hqVgfViaJe0tXLv+EmmqkF6y5MyspnNAJNlQI5GRyjtTqRNSmkayXLqx62D8KQ3cb5g0f6BsvqwJce6TJ6wqGg1DKy76/ZrFhrMDk5+nL8bmD2XFQRF0IELF9BpUDkerEq/yIJW3rLtl2dIj/00Ndf1v3nqtphbqKrnXXBr8xukxyy2LDS52EGJTIeNU+iqUmeAqTu8ht5A+l41GJF+agmu4vGMfs8yF+SNFNxS6ZThMEctqlZCHBYdDiazIEwOaKjic3tryvElhK8+kJF4OsJtVzZzCCUrCQErmtkofEbGS78xGSkmqnY7nL4JddhhmEvktepwnCmvNIo1K8A4St6MzFGuUYP0hB1EUCIDbvjRGUobEcuWYtzAIatrqzhGVlzKbW4Eh+qqsF+fySxkYkUEWexCjEiW0d1KTEDHaOPUbZmmBOl5GMjFPly6PDBiWG20HYWnweD45MffhAbS5TSZ0HjGQm+uS2tpk6Nq0G4XSHMIpJuSqxoqF3JavtvWt5Fz/c3fcEsLWvYmqtRkzRME/M1aO1ZCHiD3o7EpqygEXy0mc53Bw7hKMy6QeCqvAdWmD0P1QNm66IY02On8CVOgQHYJUPjJMMEFS8dHg0/Dvbf40KqCNTyeo+UH3VXOMFAHhkV447AxqLR5sXG+WWVyz6/tC1DMkyK63qLSt6bXQBSfuSh07ehLnfZ/rH8CEGU2t5/Ri62RuPxoMjN1zOqqX48Ojn1gFdUdx3vI70ZU9mpA69v/c0zb2nHH90+7vKucDd6cj8L97ysUDj/7fzkhcudxpvwKq1KjHPOQRn+RpX7x5YGxVFPMBMFlAqTELWECsTWUrUiXo1aQsuB7B8xVI4ZXAPpLPwneFpUh78fnQLj0gmwoyDXEUhJZ4HT9zxThJcd8Q55Dzz8gkN8sA+b4v3hiUCzDzTB1l/smOmY4DUtGvcKuWDb8XAhqIsw8g7cE0prY32EQw2JaccllVPjjqayBT2rdHStIckNuR8/GxPMbGhc2T9g6iLKUlEy+VYgpalPxVC2wb9FdSL4EjhWklaeZVtcKO2uEJKJANwZuy9UJgIIB0LdEQcIFMZSk6wo91Y6AOIJ6CmPC7AFwazaXKuCFDa2covVJtH+LptPsAMNu1Wo7VQxVJaqKZKQHeEwmDryrO1nHBeSI3A21HGYJV5iM7RxZ8IhqgVi4+wZaJ5zcYFVdSXIUl5wiG3KjV3r3yXhzdLJQ/38N8Xlg0iijr3m2OT8v63VajKhDk7pH3xX6+hVFKPeGexop6r4NMtjye9ARWZaCHnrxwnHgf3ZKCcRwCFkRXA6hVMCTCoYieogniMgfMqJe+XUswU2TLJxKGNMW1n0r0JHhT2m6saDoUFojjdOjz4fvBvSwQAHNy/B8LhKLYPr5iz+98vR8ZdPXnfZbivdpfYxoKnbPrNoXhVBXY6x1mTr/aFCUK/tdf3umv+wQdFavzyEcUWJMRYFSPVq1vPnTxS2o/l05mEpwPMkBFWtO4ITjihlw43cvO6jjHCzgXA/DPZPvxwPho9M18cKmIPI3uNWFcN8YDuhedhcfVEtXgwQS59H47Bo7umPHnXEyamYQ59MuEvCq7uEMjJKM4hzx8A6NWu5IhBrq35kFL+e4tg98RNZxNZPQWfjQ4jhDjxq9c6Lx9Z59KLd2QBtBr58R20TnPfbbSyqk7kTXi5tIcKzRx1PXLwsw5uY9QdKMGorAm1T3F0noDL5olWWCUBBK7E9raogwEzGD7Kmi570bhe9V1lYggBFi7CpLJ8ot4MmbLFLpUs0ckZb9mfodddVkSuHcqF9Qunwkm9psqsEBITPdHF1JA9QTOVJabS4vKve1bohKXFWf63xHpEhQGxlfdhZnLz7dfBpny250lurxpaK27VF65wjl/OY+YQjV8XKWMWHPV1DEsSv81lnlsEZPgToFwMbEaeqJZEWmvfusZGzBqtd5a64u6/h+BXs9YFgz0C2Z3kGPs60MHuASLa+W1j+VvID9DJthVkg6dlL/DxPgdWue6A0XlUtV51GtbT2GzUUKXg0XMNllGDPWhzO+RsiZIo6Qj3HlnDS/YoELwKbwRAtZ8Fr/eMfGw46tUtgbemk8gsZy0sCqRVq1rBiKYKgGqTbDjRMXPY0shFcS9BmqX4wtcQCt9ib77/p5zeoyfTWHQumTy5zYTyzWaY2U6SkC4Aqxr7AmVngZ7PSvIpTdR84+L6K7eUNDnxIKWasuyVpQsn36ukoqr7ou6msh2BzpOU0Kc3GkAoJXHAcl6An5aUmW6exqyXpE3LRCLkOv/iOSj//n613bLRBiHp/TedhOsH8bOO2yOogRY1muwzW4dcsqWjV3B3TraLDDom5UFBfllMdZlpTlQXwaLGNoSMG6QRMELvB7Hlzny1mwvAZsG80H6ELho5zBHYWtSTnnMBCYFsb0PXkdH/9JrJMqyKiahc8DGQjbMhtNljISSoPhRdbQQlvd4HEb1pMizJTHd1rmnl/JGuqbigbV5jUwtRfgekxuQbdbTCSv+K3g48fV9VbVXZfWwGStzG6azLM9+OCv0zRKxkJdwZoTUBqwBVzVy+1SVVYrWHIjNGEYkk3Yaj6UNR35nezTaCiAU2Ul7uncVhg+wIVpavcsXgbiB19w3uVWLVEOd1YU0lTutv2vQnriWt0G+nDVa1UT9HaQrpe5dnduDCqc3XcZqPYqN21gYd2Xhm31/EQyFJPsE2xmlYkf8XGLF/0u+32J51ulaxvV8TV+5tJW9TSckXuMxsLD5Nc0mTZ3Dbfr+5z4y0jeX97JMA1ltn7ihMMdTtJQPUFuzv6Kk/VnaT7d3jINoL5TaIEvBqFL43zW0my/91mJzRSphVSd2GUtV81QGu7jrijkZqOzIQRlrtqTVjSg6TGJCoiGcmm57rxCINZMp01yfnPjedYmL8OwbuY4NRRQZ9PoWLrHkzp5KsMGOXiEkxq4Xc/qi9Yu/htivmaIsiqbPvI+HjXelUpYnOYR1pBJuIVJ+kX3Ay+rqXxiQbsygZWiquxVz0NaXRFhrCUbmMz+jQbPLKehmZrHxGLC4DV7aG6tzJJdAmoQPzms4CCEeWzUdHTkgOD+k0MvVWVmjejFXYmcB5frufVqX3W0s63bMjR2zk0yphaeau0laywUu92dR1Kp/xNj7Q+URZYelgO5+tEWkXwYvRIb2+sSMVW1utm+RUJu+oFY1OuXq5xD1ESkz4qWvFzcLGKUTiLGQjVjIJXK1tnX/cuNtp7rbPQ+ws+tPZE+6dWZ6Pt2+c9e08sbErqwSf7vG9vCpvvReLXl/bSd+vFibain0Rky167tYsXaXz7ub06nycuzu357NxGlbQpzu0ijgv8duYs+ngLa1MsL+g5IocvFnRjsljiQ4SAB+OnC4raDBC4hUbjf3a2N0rLfLJ3ceH7V9hVf3Z+bl/45+fP/StXU9tgbYZQZeRWb/Fk4D68+/jlBIy2QMAV9+9h/UcO0np20d/zrsFPKa8fltxs0ZehzkrehCzbNZhJbfiqA/5+jy7JvfoywSY8vD6/qxIB8hYvK1xw3t2v59jz4RpWk27S/5GBTxBOSB1dYs+vkSaGMf2uqqwplm2qThWoGL5i7acL6l6iVeNhfSmr8L8qvmUFTb9AIM7V9V1/pmpTdPlP+GtamMjzXd+PVL+eqx1tDNSUf/QQY2Wh8v5W/VE5u97xYAKlj7GZxqEx1xkgThQjrFOWGZ0XGrLF9vHmWTPSeRR8M0+69UR3rjg2cku14vkqBhI7nkXnLPvMtfqw4CAor6W0B0j1c8o/l9ch3ssqykICU+V3kFfgaZbfyEpDw86c93wLlJjv+B3xPlN5MnqV5UL2cnEam34rwK9+vqaK0k1tzBcq6peu/0Y2zjxe83qS4ou+XWfJNVcD1d1BIIvc65z6E/P4CgvZeRxtiss5NiDHhQkC8u93M6TrbwlWrLdyAe4mxbKCJhZxoSLWOs+1x2HKble7NKq3CHFYO/4HgV2V60Je9TMnDe42Gy+jCNAvLMW28rsYUkx6BUEx7BLizOL2JapOvJ/r0Vx8uLTbxh0JvCOtFkhSy0VF1ut2NvDP6z7/3YW/bSpMtBL6USQ5oS0vaMqvvq0KSBJ9uhcMb7LJbYylHdDrcihqd+Cs9AoMER4ncZkqTwIFjLvMdVFs1CTnhfotC+q9M/wzTl7VfbnaDResElC/qL5eMy+WS/2LCdLWCBkW8S6rP88lK2nS/wmEexxrD7vV23rddjeqIiOPehG4HfEZtH54iXWzOd7sFNN4muUPHbe621xpH2YjJNN8hraRl9nz5N2kpUx5S4hrXiXBUgjO5GqGaTwntll/60hi8w4laLkU8ORX4KB3lEdVLz/TIp1DoOzam0ltyWV95K+NzyEyPrLVxjyVIIMKYNUDx/5ltlHEgHsED8/I+2RYZU+yHNLmRD18cQf3WBEUrS6Qum1cL08zkaUemjkQPQSLkVWX5/WGks9UVccgH/80RrDm6iTugD+fUv+JAfmbPPPUG4FCB+mQC4BMwT78dgPNs/yo7maqB4A1iEpMf0ER5PpFo8TUrpZTU1RmTO/pLD4fH73/8g4cLv5VFM/hN0tjMtfP2hKdvqRMDWqijrQR/MKW13HRP3E2sMruea2KQo9/ZaC/4xms+6igAv2urqlT4aASCLxf4XEw3tsjMJagT3ij+r1hGEHv8c7mUqY6svpthXmayDZZ/XsQ76cQaL5kXizKCH9IDvOi7NlE8q+RJu3IyoB480a4g6MPrnX2BVa9sPbHQKlAXhqRg6x/hWlZBI2fA9Jvz074w4V1HOOvWtASyK34uzDW4D4e4W8LBB7dCS0uE/NHo5q/DGGdch0UZ5zEo6DXnQLDnR0wnhcESRz98hBM55My8UDE8k6JhqW0AIv/nh41jJ4gyir1LLxufzRe96YiChMABgbrCSAnrKOdVDxBJd8WrJRGYR4dcTJLet8vpHxYg/Q2ybN0CpbxA5a0PUI7rp7+N2Sqc0MnMvkIS00r9Dpm/7X4hOq0+JDlARXT1xHlcx6vp4t5Ve1vAS3vGHMjfIdiSw3Xwp5A/OOhjs1yDF1Rq0LoCmGPF+XwiuJX0oYY0V4mM/ze293p9HY63U7P72/j8ygeh8B3njTu3gwks8DAcmFfgoasz+nv+P1XOAuzmvCq/3p5sfzvuRRz9v+Z1P5tFjR/x+NvyatxkXS9wCrGDSd34UPxXaYFmqxc8Tb2XL0GXuYPngoBqptsjUErv2dWtSCoqwBfZVgePPmjY1TIxgu2b58eok9Drebe5OG4JGPlWjodELh91+jNdLWjutff7e7CO7ojELjqTiTfZ+F7K0ZDt8SL+wyEqq6rSq9QJULXqv9KWOBWb5r3PbAnVPWHUDuzqDqbXatW7HK/X2+rZtDdedV048shHnDU3m2/87Lb2fq5uA77r7b34q3dKNzpd7dHo5c7o+24P9rdHcVbr3u7W6/ieLwbvY7H49fR5Xa3G+7ubo2jrVevo3jn8vWr7X4vjsaayipfbGKkOlgtWbkPXN2TUPsZCNCxSGKx5Vro0MMpEpb9TnxP1846dOMNGNe1qO9QDeitDOAD3eTXW0+85lVkp+M31oKxW08vhW9di1uhAhc+ojD9P14S5rb6WQAA
runcmd:
- kafka-node units
