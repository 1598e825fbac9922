#cloud-config
# kafka-cloud-init: broker 1 of quickstart, kafka-1, launch d3809f2a
# Troubleshooting: sudo kafka-node status
# Not for Auto Scaling: a new node has no data. Render with identity: volume and route53: {}.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: Tad-gRNH20Lf-F5SUCXlDA
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:29092,PLAINTEXT_HOST://${LOCAL_IPV4}:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'true'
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
          KAFKA_HEAP_OPTS: -Xms512m -Xmx512m -XX:+ExitOnOutOfMemoryError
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
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='31f410ba-9839-c5ee-7ecb-081d84574ee9'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    CLUSTER='quickstart'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets metadata start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DATA_DIRECTORIES='kafka-data'
    SECRETS=''
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    INSTANCE_METADATA='LOCAL_IPV4=local-ipv4'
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
  content: H4sIAAAAAAACA508a3fTSLLf9SsajcBWQJZtIJCAmcmAuZM7kHCSsLv3JMFHseREE1nSSHIek3h/+61Hd6slOzC7H4ZYre7qqup6d2nKKiiqyfxyVnZdcWddZcliHk3KqIiDRNjOwBbv4M/n3z8eTj7vHPw+PrDF/b2oikVklbfp1FpaxruRH1VT/zKYXQZemoWRP8uKeVBVcXpuXQclbTOJ0yoqikVeRSFtmWRT2Ip3tPjPyOmuIuLixkVULYrUOi+iXHh/ljfwhqfYbSyfPBHHMNYtoiCcXEQ3TMxguCkGri1Goj8Qp4C9ek2oZKHwdlLhVTcD4f0BK4a28Pbg73OblyPlwgtFR3Rg7SxOw8nZ7WSxiE1Swri8LC36Fwg5Sy5jADsVfhhd+ekiSQC++Pp198PIdu7+sf/p6+fxBB+BY2m0hA0zATPjaUQEHwvnZ8B2KE7xKbqJKyueiW7X6V5PhXct3r59C6jRZsChd0Cc+0ZUF1FqzYIYGFdGV1GhkBIXwVUEb+NSnBXZZVR0SsKkJz5EVTC9wIVimuW3IkhD4PVZllXbwukmJVABdKeZ2Nv5PH52OD7Y3fkkeFtgyk1QnJeuDQyxoulFphEyeJQG86jFIyQE2Z/EKQCPYNXdh/E/dt+P/TL0b67CpS0pkYcO0EGeaKmIU8nPq3m0kQ7eiDBDcHTizD3aUWJi04lr+D/RUmD1qdzAQNo2dgvhQOSjGAAtBmAiBTcXcehNqwIO9UyLCDIeDnzQH76AxwsgER+fD2vxOemDCN2L6aLCR194M/G8uUHZZtZ3SV9DMmOflDwZ2PmztRTDd7UYNnWdt6vPWR6xJIn1LRMdWHPc97YCb3a6gSowvYimlxM67QmeZXCWtI+5ZLRRSbRS6I1ylijh7Yrhy61nw/7QbVDKgqSO9xFBGTWUmohF5g42pcLYDs6SJ24omO975qGzfji8UykWqcK/Jw6iPIgLgXiwXsRVz9YSIY1GGczzpHFOZTStsgJ0Cx4v5R9LDpIlgGfgvvC886gq/1qxarwOZnYVJB8Ic10rDEU8G9FZnJWjwebvoKSLtBq9HAxFWQXVohyh8TBAra4oL+McQUvkPLH5wnUfWI0nQPPwCF70tzbF68HWEAxBGf0p+qKG4gtAAcCYcMECuSyU63GwHZpqSxoGD1HArI7LiZTTOU6XPoN+5xm4EvACaPn3v+4d1TYfjc4c34Eg48nrGe6qVCize6qleRYnoBW3ZRXNaTMQPAVQ72ToEe76SICirXvZkDW0rghcMHARVIKXgF0uBc6JQhQ+NLssb0uUrEsmfUL0MvmXIYinl+strWPhoTyBYoEHM8kltyFFnfeaZilYqLQkVEqRpWT1C9iTtK4nPmfkJKI54DC9APddiKdxTZ1y/0vr4OveyC8WqeHxrcOjnaPx4ciBdz4QmZcWUjMB/ONkgmdqWocoCW5Hz/scSTBTphXYTgDlsfyVGJ4Ihg8ozq3oJpqKrXeCNoC906jokZ7hKdESLxVbynHMhVfMhMNIWVFSRhZP2kLuVkWQiw76VDHoiKPxwWeL8BQAd0LIkxwDFNrtLJheetls1rCiyI6ajiQCO+nQs8WjoBn0Q7wVL173xc88WWyAR9/m36jfLOu4wQQ2IBZV2QIMT2Nj0xcRV7N0yvyseVdWWS7q8/Bw3sNMU8ww19cMRwArsFo81axCs6h+mzYRnpWG92vBVcvR0tAUtPWHR+Mvh8TynmhHkvhPL0qv8JzBJuRRGkJUieEfrLZZB9X+alRKgdx9gLYky6s4Symi5IVwfGdgzi/b/t7hVWyB5G5EFqjq5DorQoBA+MrIkBC4Q9QQimQjDKoBnPRGLBme1oM6ju3gWIeAImN8mM5zFcbtze/2vxzt7u/tfJoQGt6SETGOoXEKQRWN2MIIiL6B66j9o3o3jp4ecRyG71rREUoNMvydeo0MgzW7exMQqj2I/W8jNIF9yY/huycDjHciBQ8E7tw2IUqKa4B14EUYgupwJAUCb8IAqCVQ0Sn9b7V8bAvf77hSOIxDHphCEI3UGyNSpRcQ5NKetoEO7AXhM4qTM5DGWU8zNTGJy2qt2D8k3MRp4rPiPotiKxrFwW2n+7Y9zzUjkegmz0DQftv/PAZTjDb8w/jX3Z29yceD/b2j8d4HdKuUcQXTKga7/un9ZOfTp9F7JI/w5d1MTjobwIYnQwzegWpJFKraL7bFxhJeKUmk18fgdZFL6F1hsTMU9oY45fSqKm4bJp/i/Qjt4uH4/f7eh0PxFJaCEWTTC4L9y/YQQ3/gVD3nrV7pmhETG9znihvg2lKInGg/AvQctKKK51EGgfbgpTgLygsMxW0yiM/fSjteTXPfuRv4276/RJ3FtK8RKTO502w+h7yIrfNtHhFHxJPmxDm4VuaJcMYYekCmaTph0CNOwK7j6kKUizADLwveuAowMQzn4lW/T3bamgZlJAAtbwnyQ/beFdrqizdvMFfmNLHlYekduAGXnMGErDgNoUGDwYvsesIPyO0hWg54XWVZ4pIJxV/6HPAVEJ5ngAwkLBQgcUCGeojwZTwRFaUaCUAfLhZVmF2nMHQdVNMLucZlngHMDVeAPCTKXvNgVAZYUdAvVPj1SBj8Z6WcEGcaBsVelME5yK/hvJAz94jTvST42PP+KLP09F7SdE/EUgrS6/XunTtSU98X/v2StYAkfvOFNHeMCZngDtt4eQplx7Q2JF+v0Zagx3UG5G1t6W5f19anoXZgvCVpA1vzH9ihT/H7rt5qnYbc4hBGc7CXrF6BzOqfYXKD0tfmFm5onhjteX1BUSsrG2kmGXoMyEQrFqLQUKpjUF5OuM5QypAGeK3U8WVfbs0zvCCPvSuYCfYZYliKNUoM0DxkcFQI59f9/aPDo4OdL23dJANs7sOmJg5LC/4DSyMNKgiM0zVwcpfKl3jjVHR8750YHxzsH/jhG1H6vY2TbgwWv4v57imIa2/DPxn4OebtJdpcL9WVD2WyYTtbGkP4qc3h3a8H+7+PDya7H7Y529DmkVIgUN0wKiB9zpN4GqgUJ7iGUPZj56TCWpP/BUQtRt8Fjg5fJsnTp5ZcUcI2Jfyqus7LZ0j2M2E/s8EZQhgAgbV+Wy7OgKNdZ/OZ2HQbE2ei67wQj/4t/E9gZaNiWxDRvisg6kSjC5th8CxwpgL7Vqj9XZEE5+cQHcC0pQVOh7W2Kxe7Ii8wU5OPwJZsBv+gwbNFrgiTxSnI2BLCwSYQErACIR8fBBEUkSBuejU3QaKxUgFqEE+/J4c84QeiR05wSRAMUauq21GnA+fx5yIuIjDCU5Av6ecrsv+UmcLvgfbyuMar0BQ4dxBEgZs72tmFOMrj1YJMiBcLBybKat1SsPvq0DsIhvH9l52j3yCnxj+2+N+df+xMKBiwHf3bJqw7uFiiTyEo7jLhqKBlWCCljktPBgySmGWLOjbNLTi1m/vARICfSyEmkcFjz9Y59p+LrFjMv3Ma86gKwqAKPJ75g2MJo3JaxGcRTFMHD/LQStQEqlTHcvY+itFI2CzqNgTtaXYNSuJ04QWWLyBKV3M+ZkmSXeMsOECc5hnT3kFI0QdvfSeF00bbW8AKwE2GQ5J+iP8CwYTYYgkWxEKrY5e+scLRRkL4RoVW+GiMzHndbj3zqRgABn2IiXiNMc/H3EYaJkzwJR/DOOQjico8A2cKqCHv2c/gVYBxvCzcVFTMkwUoXjnyF2Xh07ifxGc+T/anSezJGShGLEPX4mremwc3k3mAbolqPf0Xr1++2jRuEJTIRSlW3ijzvxa1/jySv4UKQaSHkDpUp5Nqd0QWEwclTnMNAJK8CkO29/ufv+wfjie7n3f+B1QD7TFFlCr5ttQCDEsQ3Lak0pM42PVuciqkxDxV1mzkROJhyyao3X/d+X0M+Rja1BaF3sxA8uPuJ6m+NdjJguOiOq6dc96lICxyLCp7Xo5SP4/LEi2mB4oURxUPUrxl0ry0cHwSzyGAYhtZb8blGA526GcRaWb+UssNJUa0VBIEDMohGEeCOnd3vUPMs3pjnLVcdlSS2NBPyoZ7bJ+kyVhvZlSdT+6Ul2iykHF0/N+cgUOlL4CkKyQsy/OggAVG2tvDCdJSYwHtTueznlEq1sFYlJhpMkNbnYb4cflGz2HBuC7iKgIuzxeVLpTLChtg78X6YEg7wIhROjpoluF+MUtw7XhbRczEnlq9wJzzgyf5SoVQXJyjcCgCOH1u8Fq+kZymkBPd2LCv7JPCBQhsB6BEc2uQlWKO9FJsPMOjl9VCClTXOhUCwhtO8iKDcLt82McoPcBF399KYtcEbIhLHoeUxMNfyuG7OYnoH8FV4BpXTj6u9B2YRSm4fxUUZB3Jk/noxWwQmJkqocqyFo8r1stqgzwQxohzgsuYNBag27XOA/+5OOLB+IjfIqF1XFzXCMykjYhjKvSZhF55Ec/JdxsXmlIYmsV3iSzmQLMiiiZlHkwNr+98/Prp0+Tz+PAQbSufP+W2oGQT5dEN/i6KZHRRVTkk3oPNrd7w5Yue/OsnYC3KCtToEmMl/BfM+nSBF23lbC5ekikCvt/cis5GR3j/El++HgnvN9H5lxdcl140HdYxBK33qiqB0AHIDsttsdnvCAfA+ZB3+PTetb4D/jdhPwQXTon+op1GgPiWDtenu7N7o/iveCEUBJU9Gm6Zq4+DHltWyAaBxZfaLMOhmKlwkFd4l6SUNL9EQw8UzuLzBYTCXqDVs7VQGhSp1vwnFOeQ6uIdfe9mBkqFt5sct9LVgoQeLEKYxSt6cebWIlzX7wz3KzEEA/0nOCagObLqoduZUKUP4n00nJXA9POSMEEEPAgtxI0aBWLWELGCtVmt0bTBWmNjva8mZM2i769B1NghPFqH1XSeP8xXybHbxXyigcaz2QJS9FJt/gNmsHYZEEg+bjFUBlQ9kHQwJtXoTp4FxF7PgnnwV5ZCDra46eFV3CSeQe4JxixO0B2N+ktNonbtIIB4K9S+jcZ/RnzRpgyGa7hRvpRVgrHukrgNAT23W1sSSANllQnMO/AzABgg7qVw+Aq/Jz6CRcKCrHndb/YigO1apAuKsyU6tZmiO9+LLIEcPQMMQQFAF3tip5JNEGZ/hETD2Nq2uK2FKNLX7SQJ65pc1Ax1FbhmLRwl+6lmD4vqsNGkGKdAATXXD9R9uLyQVnf2VBbBVRN1m3wvsGckMdgMSUrz6htvEm2HwNpculQFFhOSgQeW6v6Kiqwcdb4di/7phtMR+Ew1slFH9O8GmxDuBeU0jtUYllRenfbcu9eQmauemytsu3ktvGu81K7LMrbv6C2wMOM7Gvp916nBIjA/p46TmsGc1+oOJ46lruM8gt9gG+lxHlxG5pUvjy5AqoJwDrYzPj8HASF9qjhDAUHz5lgiG8kLF9IS8pAyomvdIj90XQ3H0L7etYIwnFTZZAZYn31nHb2pr39XHHV9xEEqRVz2OagJ+vK5J76mDI66HJZUVgK3zjjIWjbEu3QjR2O9DLjCRW3Ikurx9hSuYV3xliONfscZikcjHu2Yy9+ZANLoWpXVsAlt5R3pxvyqNWw8GtllGETzLIXEJcmCsDZrBUlz3OjhwNOlmI/SXgz6Puwc7Uw+7B6M3x/tH+yO+Q6nfQPvy/yP425IdbBO83ix/fi8NUN2IOz/cw+b1IiHIFkTCN2xatAEJuM3wrbEpKtqYypv8XhVz6gFL+YBHHf/1StLJSLy0s6k7HD8/mB8xATJm0hhf6PNRz1b3wNi3xkfhMquqYnJE28FR77AaB+MZRolfgEeMJv75A/o1NTGRAvVDdXI6kWqjopgR06VsMbV6ejMCR7Nqlt0U0kG3JkJ82N/Y+nTXTHOwLAx0KpiMonyNC1iLtcb5DOuRCOKXtwrFc7ShNfMbcxWxKIc2iiaxqN5a6oMxmo8TF1HV0GyiARWSkssKlL+geN4Yrt7kLnuvR9DjH20g4JJZ0crgM6VUBsTWlz708ZoCQQSzKcjOfj48WhjOXJose10TtIOH1LNeduhFdrExWGUVnF1K82qQYOWUrS1+qb6b6QIZs3JrDmoatjh+AB97qHa4Coq4tmtrKxUxa3Y6mOWIjM4WKg3MmtoDxS9ehA9sLHWuZBc4coqqYa7rpYjbxuRyboS+fix2MA7Rwi5hVnIlYiAwJm3FbVy8x1SS7tLVlWI3nIIpkHVwEPPS7PSTML8w/LF9/gK8khboZrIvJnzB3J5jJbbNBs0X6W/hha3QNuqKKaxAOFJuVLAJMGedJcp53HTBMbReZBi+VaNYy8BBS2KBSDDjIboOncM66efNkiGl3B0Uiv5hTQ9kkEKQqMxCsKdhAWEMKgn6eKWxonz57pWJoMtfSHdPBiD8ao3w3z/XbfT4ibzW9fFNG9qxeKV7WKI6UNI1oErxr5g9bORD4mC2cNV17gcfF8neLL1BwfJB2NiEqcxRSf16DSsH3TTMusZbE55Eiwxyo81EQhwBh78QnXD2drP1yDpF0rRFKUOH3xH+ef/s/WOrWKbaFZxe7fzBB1Yq81odZLiRrsoiwWdNSAVr9q7oz8SPW7XNgGNmmDZP5g2UsVNeLRYweqJcZpAjkMtejI74dtcrM3hGIhvuJjifTylslESVZGM9XywgHh5AnwFR7J+E0oAmfUoNHjJ2y7aySmqgRukohKbfWDn2y7TDRGszJvWXA+7b7B//We8Pxm+1u3qRr+bAk/FOVAKBYsaYQzvIX7f/fRp1aTVdYi1YbEssfTXuCjIrfkBEnm6aMuBvAQ0BWKAzmoHpDR/NQxDT4yaIyDEVkSVHdUzy7hZN6l5QAtlp/88Ckos51CmXjd3incjUfNvlVkNT0vtjdINcSPkjxasZ65Rx9aHrIr0D/HaQr6eF9n1rDRSliZt+TQyEhoXZOn1S+NTBjwEvHLwErwAq5eV8V+RscoXw77rftbRnhR3u2au3p9iUS+sB5aWBMqXGDPh4a2j9FQ292QM6/5+7EqT/fxT0fe2ZJNQLQyGlU1isHijrde69auuR+v6L0/ZREy/y5cRQ3NdVb2uj7DtT/52JR19k+l8VO+UcvKrfmdt1Zqvy6hobSQMlAY0yu4yMKLCNgXXQx0riCe6cH0dgBFftpXnP/eZM2F+LcS7mOg0ScFeAkWKrS/4GAd9y0fFiRhrE/jsh02AjQ8FTE1fOZ916u2j7GNv/qpdxMsFjwyDvIdSkqRfcKfBuvuyB273a9dX267WXg0Om1duAYDS1yDGJWBLRtbz0Lw3ImZxYlT3pjWDlASydGm9SqRvkY8oxlahGiWDlpw4arb56K3kAH5/YgThHEPgOv4Yg6HT3aylY25ZqNTbOTTLWFoHqbSVzDypMaButpM72o1AtLlQ3t0NsEzAvWraRDAwGtLbGxApCWXTbqalyNjV4BdvfDW4Vt+qZCb9VLzicYisymmQR4yEKtJhK273+Nv26Ya73T0OvL/gR3dbuD93exuub58M7G1xZ1OfLfyyT4b2M2FzHy0+vrCXPjZV5UGJBr4MxTNX8U8S8txeu3UHu7R8+4m9up4X3p3Yi/zERpP0TJzYZRSV+HTs3A2xxe+ZWJ7SOBKHL+6ow7Zc4iBiwJPx1yl14hkocA6s6T8+3p6mVZFsn576/jm2bByfnNin/snJE/+8o7ltiDZjKPPCNS1iGUQQ7z99PQS/LRBxJf3b2BMqJ2k7ezfc9i4gVKkubmEQfdcF+ELt2uoj/PEVL2m2ekjw+gE/qNhSGazs62aTClF559sJVrs6hl+kbyv+yMDxBwkZnDO8Mjb6DGHOsK++DVRCuTb3tVQeYoSFjU9amgGh1ZBV3dlX+t+UfLIhpi9TxIlq6/bzjsxPqINU+GtKuFQcWl+PbbZt6zga8zAVCt1GWFqtA73V0FOublZHTKT0YbarEDTnIgPCiWM/zOYbXRduvbd+z010l2l2ndoPZf7tsoltlixXqZOU8yqSBNnIoE2IBYdEJRtlQUCzn/TE7gyYG2DjX1mVgvtQMcfhmjZKE4xmxeU2N7O2fM3JwLfAkPmO3xMfMlUColdZIWSdm+976PsSv/6ksU7QTYvMHTvNRv2/UWgyj97sf1MyM7Sb4rqm91Q1pwJb5F4ndHdTROcg81ERhc/E2QIvZqPSRAFlW3c26ja5VuPN+jbUWjRWOiylcCxNCVXMWhe9Djhb2errsEbVXZGGtfMfC7xxWpftqk/jWpJvXkqFIZBfWjI5Vc9iQinqOeTDsEuAK8urF2g+sQHco7U4uLRdowkHu/AVgDi1OmjqBv3eBv55NeS/W/DXxc5fpxvTh7JygSs7gOWjT32/hrpT4zm8yZIrOLYqA9sup6KFB8lKz8EZ4XGSlKkCL3DA6JZvqmLrq59Fqb5/onsJI0bjulUznmu0UIHA8F2a7t9alMul/spG+hshUyPeZfWTbVSfY/U5FbCjcxDpKLs7eP7K7SBPGp9qPR11euIL+IXgLLnF8ic6w3k0z4rbXqdunq+tD4sRsmmRo39kMNuebH5bymquxLgRWRIupcgzEPpbLTCtcRKb9W1tkpr3qEHLpYCR30CC3pPRVS+/EJDeHnB2beubK6VsiPK18SVAwUex2likEmUwAWx64Ni/5hvcxQKDxxSBMq7yvlZOcbkGDQ+d8U2M2tztA6td4/uFNBNZ6qELBNVDtJhY9XmG3lDKmfo0xGAff041WtObizvgJ3fNj1jkd5yL1JuCQQftkABAp2AffruBrlv+VM2/agCoBlWJ6C8YgkK/4JZxL0rgZACgW4NTS1RRTO/p3H052P/w9T0EXfwlnefwm6WxOFmgbXUlOUPJmQbWxB3pI/iFLfu9MXZxNsTo36BI3ZpD939lYL+jHODeK6zAvqvvIDCEMRQCW088TsgH24TGEuwJb9RsTIcZ9B6bgpey4pE1OzkWaSyvEPUXRx/mkGy+YFksqxD/5wJYEuWoJ5R/jQppT3UsvX0rOuP9jx3r+CtAPbV2ZsCpkWynkZOsfwZpVY5an5Dqt8eH/OPUOojwuykCgdKK3xJa45toih+vjDxqOi7PYvND4/a3R9YR97ngisNoOhr05yBwx7tM5ylhEoW/3o7mi6SKPVCxolehY6ksoOK/50eDogeYsso9C7/n2J+te1MzhRkAE0frGSAXrOOdNDyjWr8tgJSGQRHuc0FLxudPpX5Y4/QqLrJ0Dp7xI16pekR2VI/+N2xqSkMvNOUI49IVfh1wbFt+RnNafsyKEbVPrmPKlyJazxez3fFvIS2b2LlJoEf5pcbrzk4gQ/LQxmYFpq9oVSF9hcTICwt4RTksWUPMas/iHJ8HW697g9e9fm/gDzdxPIxmAcidJ527l4Nmlphc3tlnYCGba4av/eFLXIXFTXg1fLU8Xf73UooF/P9Ma/+2CJofiv0tfTU6ldcrrBLcILkObssfCi3wZOUbAmPP1e8MquLWUylA3eTXmrTyDXzdb/3/1AHCji9JAAA=
runcmd:
- kafka-node units
