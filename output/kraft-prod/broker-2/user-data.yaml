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
  content: H4sIAAAAAAACA508a1fbxrbf9SsmOmpkE2TZJiFAo7Q0cU65TSAXSM+6C4iXsGRQsSVXknnU+Pz2ux8zo5Fskp7TtRoszWvPnv3ee1SUYV4OpzfjotUWC+s2m8yn8bCI8yScCNvp2eIt/Pn024eT4af9498Gx7Z4fBRlPo+t4iEdWUvLaAv8uBz5N+H4JvTSLIr9cZZPw7JM0ivrLixomWGSlnGez2dlHNGSk2wES/GKFv8JnNYqIG1cOI/LeZ5aV3k8E96fxT20cBe7CeXz5+IM3rXyOIyG1/E9b6bX3xa9ti0C0e2JC4BeNRMoWSS8/VR45X1PeH/AiL4tvEP4u2XzcNy58CLhChfGjpM0Gl4+DOfzxNxKlBQ3hUX/wkYuJzcJTDsSfhTf+ul8MoH5xZcvB+8D21n8fvTxy6fBEB8BY2m8hAUzAT2TUUwbPhPOTwBtX1zgU3yflFYyFq2W07obCe9OvHnzBkCjxQBDb2Fz7R9FeR2n1jhMAHFFfBvnCihxHd7G0JoU4jLPbuLcLQiSjngfl+HoGgeKUTZ7EGEaAa4vs6zcE05rUsAuYN9pJg73Pw02TwbHB/sfBS8LSLkP86uibQNCrHh0nWmADByl4TRu4Ag3guifJClMHsOoxfvB7wfvBn4R+fe30dKWO5GHDrMDPdFQkaQSn7fTeCPt/SiiDKejE2fs0YoSEptOXM//DxoKqL6QCxhA28ZqERyIfBQ92IsxMW0FFxdJ5I3KHA71UpMIIh4OvNftv4THa9giPm71K/I57wIJPYrRvMRHX3hjsVVfoGgi65tbX7Nlhn5ScGdA50/WUvTfVmRY53VerjpnecRyS8xvmXBhzFnX2w298cUGssDoOh7dDOm0h3iW4eWkecwFg41MoplCLzRjihLegei/2t3sd/vt2k6ZkNTxPqNZghpT02YRub1tyTC2g73kiRsM5vueeejMHw6vVIh5quDviON4Fia5QDiYL5KyY2uKkEKjCKezSe2cinhUZjnwFjzeyD+WfEmSAJ4B+8LzruKy+GtFqvE46NlSM/mwsXbbiiKRjAM6i8si6G3/Bkw6T8vgVa8vijIs50WAwsOYanVEcZPMcGoJnCe2X7bbT4zGE6B+eAQvu7vbYqe32wdBUMR/iq6oZvEFgADTmPOCBGozUa6HwXaoqy330HtqB4zqpBhKOp1id6kz6PcsA1UCWgAl/9GXw9NK5qPQmWIbEDKevO7RXqUKJXYvNDWPkwlwxUNRxlNaDAhPTahXMvgIV30mgNHWNdZoDaUrTi54chGWgoeAXC4E9okjJD4Uu0xvS6SsG976kPbL27+JgDy9mV7SOhMe0hMwFmgwc7ukNiSp81qjLAUJlRYESiGylKR+DmsS13XEp4yURDwFGEbXoL5z8SKpdqfU/9I6/nIY+Pk8NTS+dXK6fzo4CRxo82GTs8LC3QwB/mQyxDM1pUM8CR+CrS5bEoyUUQmyE6bymP4KNE8Ezw8gTq34Ph6J3beCFoC10zjvEJ/hKdEQLxW7SnFMhZePhcNAWfGkiC3utIvYLfNwJlzUqaLnitPB8SeL4BQw75CAJzqGWWi1y3B042XjcU2KIjqqfUxikJMOPVv8FjiDfog34uVOV/zEncUGaPQ9/o38zbSOCwxhAUJRmc1B8NQWNnURYTVLR4zPCndFmc1EdR4e9nsaaQoZ5vgK4TjBylwNnGpUoVhUv02ZCM+Kw7sV4arhKGmoC8r6k9PB5xNCeUc0LUn8pxOnt3jOIBNmcRqBVYnmH4y2mQfV+uqtpAK5eg9lSTYrkywli5IHwvFdgji/aep7h0exBJKr0baAVYd3WR7BDASvtAwJgAWChrNINMJL9QI7/SiWPJ/mg8qOdfGdS5MiYnzozn0VxM3FF0efTw+ODvc/DgkMb8mAGMdQO4WwjAOWMAKsb8A6cn9QrcbW0zO2w7CtYR0h1SDC36pmRBiMOTgcAlEdgu3/EKMI7Ep89N8+76G9E6v5gOCubHNGueNqwsrwIgiBddiSAoI354BZC9iFW/hfK/rYE77vtiVxGIfcM4kgDlSLYalSAxi5tKZtgANrgfmM5OT0pHDW3UxOnCRFuZbsnyJuwjThWWGfSbFhjeLLPaf1ptmvbVoi8f0sA0L79ejTAEQxyvD3g18O9g+HH46PDk8Hh+9RrZLHFY7KBOT6x3fD/Y8fg3e4PYKXVzMx6WwAGp730XiHXctNIav9bFssLKFJUSI1n4HWRSyhdoXBTl/YG+KC3asyf6iJfLL3Y5SLJ4N3R4fvT8QLGApCkEUvEPbPe300/QFTVZ83emTbtJhY4G4pbIBqS8FyovVooi3gijKZxhkY2r1X4jIsrtEUt0kgbr2RcrwczXxn0fP3fH+JPItuX81SJkYElVmGk4m0QMqHWUwoEc9XekYx2AuyXxSPJmEeC++D8qbNzlNQxIxB4QzQUAG/1FTZwHXsrt0l5bUo5lEGOlkCAubzVLzudkmqW6OwiAVswlsCtZF2aAutI8SPP6JnzU5lQx9TGyiNNqmOIcl8eoXiD15eZ3dDfsCz6aOcgeYyyyZtErj4S58aNo2y6SwDYMC9IXOKzTfkWpxfWh9xXqg3IXDP9byMsrsUXt2F5ehajmkzgmHOjbYA6pko6c4v4yLE+INuUMbaM1GdAXPwkBBTkz72vAivgNgNTYeIeUSQHuV+zzzvjyJLLx7llh5pr+SvdDqdR2dBPO37wn9cMssQe2y/lLLxmdDy2mWFIA+hcE3RRMS4g4IH1bPTI9VsS928U4mqGo+CpJdb69ka/YANfYjftgusxmHIJU7g7QywxrwYyhDAJnpCSHxNbOGC5oHRmnfXZOIyZxIbk1ZA6000DCeyIyXvhsXNkIMShbR/ANeKd1915dLcwwtniXcLPUGYg8FLhkmB1pyHCI5z4fxydHR6cnq8/7nJyCStzXVYLiVRYcH/IJak9AWCcVoGTO2lUjzeIBWu770Vg+Pjo2M/+lEUfmfjvJWAemihc3wB1NrZ8M97/gyd/AIFtJfqMImS77CcLSUn/NSyc/HL8dFvg+Phwfs9dk20LCV/CTg3inPwtWeTZBQqfyi8A7v3g3teYmDK/wyklqCiA62IjZPJixeWHFHAMgX8KlvOq03c9qawN23QnGAzgBWuW4v5JWC05Wxviu12reNYtJyX4tm/hf8RRHKc7wnatN8WYKKihIbF0NIW2FNN+0ao9dtiEl5dgSkB3ZYWaChm2pYc3BazHN06+QhoycbwD8o7W8zUxmQkC9y7CcFg0xRyYjWFfHxyChTLhE2vwiZQNIY1gA2S0bfokDt8h/RIYy5pBoPUyvIhcF04jz/nSR6DDB4BfUmjoCTxT24s/O5pkwDHeCWKAmcBFhfoxNP9AzC6PB4tSIR4iXCgowztLQXrOpfawHLG9s/7p7+CA45/bPE/+7/vD8lysB392yaoXRwswSd7FVcZsgnRECzgfyeFJ60LuZllY3csmRvzVFruPW8C1FwKBoy0NDu2dsj/nGf5fPqN05jGZRiFZehxz+8cSxQXozy5BJ2sDx7ooeHVCWQp13IOP4ggEDaTug0WfprdAZM4LWjAWAeY9KrPh2wyye6wFxwgdvOMbm/B/uiCsl5I4rRR9uYwAmCTtpPcPxiLoeCN2GIJEsQqSI/5xghHCwnhG+Fc4aMwMvu1WlXPF6IHEHTBgOIxRj8fHSEpmDAaIPEYJREfSVzMsjRC0BD3rGcwb2AcLxM3RSBnkzkwXhH48yL36b0/SS597uyPJokneyAZMQ3didtpZxreD6chqiUKDHVf7rx6vW2kGxTJxSmG6ShMcCcq/nkmfwtlgUgNIXmo8j3V6ggsehmKnKZ6AvAISzTv3h19+nx0MhgefNr/J7AGymMyP5WnbqkBaJXgdHtyl56Ewa5Wk13Bf+auMsAjOxIOGzJBrf7L/m8DcN5QpjZ26I0NID8cfJTsW007nLNZVBnBU3bS1AzzGUagPW+GVD9NigIlpgeMlMQlvyRzy9zz0sL3w2QKBhTLyGoxjt2wsUM/81gj8+eKbsiLYvtY8n5azMByxw25i0XnBJ2yzgB7LZeu8ihr/Emuc4flkxQZ68WMCgrKlWYFiixEHB3/V6fnUJwMZtLhFKblaZjDAMNH7mAHKakx2rbQzq9nxJW1MRZPTJ+aZ1vthvBxrEf3YcK4y5MyBixP56WOqstwHEDvJfpgiDtAiJHv2qvH7H4243VNc1sZzISeir1AnPODJ/FKUVMcPEPiUBtgX7uGa9kiMU0mJ6qxflfJJwULbLBpgNKeGy+ZKaa4X7KNx3j0MrRIhupapUKT8ILDWZ6BuV08rWMUH+Cgby8loatPbJDLLInI44e/5PC3ZkSif4S3YdvIT/k40negF/nr/m2Yk3QkTeajFrOBYMYq3ipjYPxeoV6GJuSBMETsE9wkxLEwu13xPOCfIykevA+4FTda2cVVQMH02WhzvAt9JpFXXCdT0t1G9lMSQz1SL4FFH2icx/GwmIUjQ+s7H758/Dj8NDg5QdnKge5kPLychOmNogbwb2DQjRY0vIz2xEU4KzGXouhudoOyC2AdJ1dzdLpDTXHNkZJJJKnyn0hcgfuGSerO/RgIBdN7bItRbF1OH84j6MUjOknWro6lCmAZKkWCCELnTxC2cI6xVb16GAvlzY/mOWi2/rgA+rgqCBIEwAN1Ke7VW9jNul2sgF2LV+jdwWhjab2y3sq6Ud8ehNCxnHu2FrDRdPY0biXWHubToZ41GY/n4HoWavXvIITpxJiBqOQBTUCA1QPjD5ikDBbyPMCm2Ayn4V9ZCr7F/L6D+SikuXkKTJpMUMwG3aXeo1ZZQIaYGmmmZPGfgLNNihHahnrgzKQijnWZ0uYMqJHaFYeAeyODJyC2AJ8hzAE0XwiH89gd8QE4DaOSZs7bTMjDmczTOdmPEpyK/SjxeZ1NwPfMAEJgApAxHbFfykoAs0hAgmEsbVtc20E70jlnIoV1lR6qh8qHrRkLR8nyt17IocpM9FaMUyBDkf1ilRSWWVmVuCZ3H0cNVUr1UWDhxMRAMxjf9fwvptNsh6a1OSKnAgfmTAYcGIH6K86zInC/nonuxYbjCnym2E/giu6itw1mTFiMkkS9w1DB64tOe7EDHqcqPLnF2pMd4d1hZrcKN9i+o5fAgIPv6NkfW041LU7mz6jsokIw+2u6zIdthLtkFsNvEJD0OA1vYjPvyW/nQFVhNAUBmlxdAYEQP5VseQOheVMM/QQy60BcQpJfWiqNVOpTOVs4hmaO0wqjaFhmwzFAffmNcdRS5UBXFFB1xGEqSVwm+1UHnYHtiC8pT0ep/iWFS0BdMQwyRAt2HKWl6F0nA6xwrBas/+p9swvHZm55yUCD7zp98Szgt645/K05QRrfqXARxo5X2og3preN18aj4TVFYTzNUjDIJ1kYVWItJ2pOaoUMeLpky5A7h8bM+/3T/eH7g+PBu9Oj44MBJzKaaWhf+jVsT4IJj/GHH+Z7P1w1esg0/NG/DrFSi3AIlDUEkxS94fpk0i4haAt0JsompDKVxaM6RoxzPg3huLuvX1vKwJaZK3NnJ4N3x4NT3pBMxwn7Ky0edGydDMPiKz4I5TVSJY8n3gi26ADRPgjLNJ74eZhG2dQnfUCnphamvVA8TL1ZzSaqWAauyC4Axm5cV3sE8GhGk+L7UiJgYTqCP/gbS58SptgD4EUHwV5FEvkfmsTa7EfLZxyJQhS1uFcomKUIr5Bb6602i3RoI2kaj2bqUJ0oyiWd2vwbZqIZd7DuwqSsbEbDC1XxkZPBMWqrE5mwQrxWvLxqYfvADNltnD94JG8w5w506ZEsozfsJ0opI4v+mpWKteqTk6Mvx+8GZkFG5Y4hREDyFVQKRE4mq9wworCll2zb1SnySw9t/WXdfq5SIeYiOhVaZ/xK7TbRITMRK0UgplMinVXzJJqS5ClA6ia/EVSQhkfNkZSvary7aByzz538JXEzZb5krEUYxGGbkoUAh0mHo8kcEJPjdjSyufZ1BdmSg1cblHu+HlHLlcUMRMk0Q+C6Rogan0hx4S9GIyVUxXaX3S85DxMMW5E8T+WjM+aVRKFiBnBf0ZqJ0QU2CpSGKIsAQqzWHScqfGE7csqanwMwbHVlgs8IqUuuxZn4UFWC9vs9iYzMTRFyFqsQ42brW13KnYGM0cco6zbMgZLzsUqKbDk0+ODEMJRoO4vPg8HxyQ8/iI0lcumzoPGOGN9clmZTp8apIlyuEGaGSVckVjjUpmS1PE1VJ+ye72/6gulYZrU1KaP4aOgjJmYQ1bMQNgvCOhKbMqdGQNEKOgIeOLQxYWYSAldFQjDn7HkoEzB+F8UYMDuFhziFU2c7DDWS9A2Uk3R4NPw42H+PE6m0UMvrPVLE1F05foPwkTrR2QhsTCNtXmycX1bR7fNL2zLYwUSzzsCocL5ZFyCZRp40PQ11Asz2j+VP8JzU8v4zsqv1Nh4PitxsnlGW9ePRyakHBKLq7XgdacKYEk6dcn3p1YNuaRMfDTwu5q42bJTefhbueVnBff7b+ckLlwuKN6EprTKNc442GZZFlQLAygZFRk9QELmOCvwQ5YFyudaissJYDUVCU7wsIzGEi4z73qXB05w4/P3oFEiUcM12gBwsEH3OAofveSaHLjviHVIZGPAFe/Ag/jfF+8MTgVodEIE17Vgt0zFhaiosrhNyQXXjMYLPFqFjHbgnFNLG3Ah7EnJ7HZckSo0OmrIUxKgSwbViJDfkWvtsTDCzHnFl7YApaigIRYHkW4HopRoVQ5YG/xbVMWAj0KZErTzAtrhQwlttSPr5uDJWXqhAAyAO2LcjDhAodJUmWVHurWT/4wlIJI+TrwXBrEpcq2QUFrVyedUm4f4um0+w+gwrVajkVFFRlqohEpEd4TCY2rGsrcd1S1z5hPgInA0Ku5wJh9ATiI2zZyBMzsUFps4Vb0puwC62yRV2rUiXWDNLJw/1g94Ulw8iiTr2mvOR4/+2oKoRvzohJVKwrVa2q1BDBTLT8IFT39MsjyVhA7qYOsF1rZ8b4B2LsJEhIoBDyLTfdArHATupYCT0Ah+OAMMUwCRnJJAVLj+ASZyMHzaWVUUR61dD4RosNMaglEX/qk0qp8aU0Xhc1AmV7cbp0eeDd0M6LiDg5v0W7lfJXzDMnMX/fjk6/vLJ6y7bbSWv1DoGNHUlZ+bLq/ynyx7Umli8P1Qb1HN7Xb+75j+sTbTWTw9OWlGiB0XuTz2R9fz5EzntaD6deRjo9zwJQZXmjuDcIwrIcA03z/so/ddsINwPg/3TL8eD4SPj9bEC5iCy97hKxVAZWElokgAnXlR1FwPEzOdRP8yXe/qnR8VwcihGyCcTLpDw6gaf9HvSDLzYMZBOTS2usMnahB8pwq+n2HdP/ERasPVT0Nn4EKIzA69avfPisXUevWh3NkCYgaXeUcsE5/12G/PppOKEl0v9h/DsUbET5y3L8CbGAPQdVcajsCLQNsXddQISk+9QZZmALWgZtqclFfOKTOeinbzbRdtUpo3A/dCMbcrKJzLtIAhbbDvpBIwc0ZalGXredQnkynJcaONPmrNkRJrkKgEB5jMNWO2nAxRTeVJ6W5zZVW21QkgKi9Wb9b5HpAdwtzI1DGLm3a+DT/usyJU0W9W1lNeuTVqnHDmdx8QnHDkr5r0qOuzpDJEgep3POrMMzvAhQAMYyIgoVU2JuNC0d481nDVY7SoyxYV9Dde3YEsPGHsGvD3LMzBxpoVZ/kO89d2c8rdCGyCtaSmM8UgTXu7P8xRY7brVSf1VTnLVUFRTa1tRQ5GCQcPpW94SrFnzsjk6Q4hMUUao91gNTrJfoeBFYDMYouUseK5//GPDQUN2CaQtDVNukJ66RJCaoaYjK5IiCKpOuuJAw8RJTSPWwJkCrZbqB1MLG3B1vdn+zZhpA5uMb12sYNrhMtLFI5sZajMASrIAsGKsC5SZBX42K81bOFXhgYPtlecuL2/gSwogY1YtSRMKrVdvR1H1oK+dshyCxRGX06Q0a0KqTeCE47gEOSnvM9k6SF1NSb+QikZIdfjgOyq4/H+2XrFRASHqpTWdh+kEo6+NiyKrnRQ2mpUymGVfM6XCVXN1DKaKDhsk5kRBfVoOZJhBSxX0x6PFsoKOGKQTUEFsBbPhzSW2GOfCd0C+0XyEhhnazRHoWZSSHFECDYEVbYDXk9P99YvIJCyiHokGK2+blRSyi7qCC1RRYlDpjXjT4n2XmSrcXlOzCx4mWGg/YVFbf0dfODZuLKnpqWICA15yLrrKYIRzxW8HHz+uirQqkb42pyMvX3TXxIzvxwU/TNESGQl3BtubAKeA+eWu3mGT4q+aw+AToxDEkqbBUNWCqGemcTPxX+GABsq72tM4LLAggdLMVTRYvA1Ehb9VZNVC33RBTYVB6Srb9wasR65RXKQPWVVOPYVrC/F6lWd348LIt9X3NhvFRjauDbS088q4jI6HQNp5glWJ1bAi+Ss2Rvmi3223P+kAqiR3u0KuXp/CsF5UvVhaclKOMIyFh0EsqalsLpTvVze08V6RvJE9EmARy5B8RQyGlJ0kIPGC3R19eacqEtJFOdxlGyH9Jl4Cno28lsYRrkTO/255E+omU/mo2y9Kya/qnbWlRFzDSJVEZmwIc1i1WihpOFK1EWWGjLjSc11NhJ4tacwa8/znOnMszO898ComOPWtoKmntmLrqktp26tgF4XdEoxf4bMf1SesXfU2OX1NZmOVvX2kfbxdvSoXseLLI8Ego+uKknQDl3+vK2J8ouS6Un2V7GqsVY84GnWQIUyla9OMyswGjazHoVnMR8jirF51X6hupEwSndcpcH/zWUA+iDLVKJNpyY5B/e6FXqqKt5tOCtsQOI6v0/PsVDBraZtbVtno5RzqZQytjFRaSqZNqVq7ugCl4/imIVofKLMmPcxx8wUiLSJ4MnqllzdmpAwqi3Yzp4qIXTV+sQxXT9e4eSiRST8Vrvg9WFbFKJzFDISqMMHLlK2zr3sXG+291lno/QU/Wnui/VOrs9H27fOevScWNoXy4Jd93rc3hc03IfHxpb303Xryoa3wJzeyZa9d2sWrM7793F4dzwMX5/Z8dm6jSNoU53YRxwU+nTmLPt672hTLC3qPm8OGBd2RLJb4EiHgzvjrgpw1AwSui9H7PzvbG6VlPtm7uPD9K6yjPzs/ty/88/Pn/pWrsW2QNkOownOr93YysCDeffxyAnpbIOCK+vcwvyM7aTm76O9512CqlNcPS66g6EsPZyVcQprtGjSlVnzVAX+/Kpf4Xj1MsLIOL8zvKv9f3ttlgQs2u/v1HAs5XENr0t35PzIwC8IJiaNLrPI1gsPQp99V6TJFsms9Y0t5KYbRWPtkQd1ctGqUrC9jFf5XRb0spunLA+JcXdv1ZyoDRZf+hL+mOokypetLjerXcrWVjV6aMpQeYswqVGbgqmEqR9eLGUyg9GE2YzjU5zqDjRPGvuvr1+Jm7Wpt3c73nm5SDDQ/FRdoBp1qOfPV3cmd8yiiBFl7rgWMBYdEAS8lX4Dvn1O4urwO8a5WURaCrw5WgR+kJnib5TcyA9HQROc93wIx5zt+R7zPVACNmrJcyBIujnrT9wP86pM1lftuymu+ZFG/iP03wnTm0ZtXlhTN9O06ua65LqjuEwJa5FrnVJaYx1eYv87jaFNczrHuOC5MEJC2vxs6XX9zsCKNlUtxkjiWJoUqZK2zbXvsy+x2tdGjSopwD2v7/yCwmHKdL6w+fdKgfLPeMopg+4UlXVf1LIbkwF6BtwyrhDiyuH2JwhXv7Ho0Fl8u7bZxbwLvTasJktRyUdT1up0N/PO6z3934W+bMhathD6EJAe05aVN+ejbKt8kt093haElm9zGmAkCyS+7ovwHykqvQFXhcRKVqbQlYMC431xnxUaucl6o71tQyZ1hwXFUq27t1W69YPqAykT1lZt5sVzqryhIbSSk48SrrH6SSybepIUUCPc41jZ4q7f1uu1uVMlH7vUicDviM+iF8BLTbHO87Smm8TTLHzpudd+5kj5MRoim+Qy1J0+z58n7SksZC5cQ1+xOgqUQHOLVBNN4T2Sz/iaS3M075KDlUsCbX4GC3pHQVY2faZLOIWB27W2ltqSyPtLXxucQCR/JamOeSpBBBLDogWP/MtsoYth7BC/PyD5lWGUpsuzS5gg+PLiDe0wgilYXUN02rpynmchSD1UgsB6CxZtVF+r1gpLOVLrHQB9/LiNYc50SV8BPqtQ/OyC/0zNPvREIdOAOOQHwFKzDrRuouuVPdV9TvYBdA6vE9BcEQa4bGrmndjWdGqJCZnpNZ/H5+Oj9l3dgkvGXUjyHW5bGYE6steV2+hIzNagJO1JHcIMtr+ii7eJsYPbd81oVhh7/ykB+xzOY91FBBfJdXV2njELFEHitwmN3vbdHYCxBnvBC9bvE0IPa8R7nUsZDsvolhXmayOpY/Y2I91NwRV8yLRZlhB+Pw4ApWz2R/GvETzvSTBBv3gh3cPTBtc6+wKwX1v4YMBXIuyKyk/WvMC2LoPGJIN16dsI/LqzjGL90QVMgteK3YqzBfTzC7w0EHt0TLS4T80NSza9FWKecIMURJ/Eo6HWnQHBnB7zPC4Ikjn55CKbzSZl4wGJ5p0TFUlqwi/8eH7UdPYGUVexZeAX/aLyupUIKIwA6BusRIAesw50UPEHF3xbMlEZhHh1xuEva5y8kf1iD9DbJs3QKmvED5ro92nZcvf1v0FSnhk5k0hHapSv4OmbbtviE4rT4kOUBZdnXIeVzHq/Hi3lD7W8BLe8dc/17h7xPDdfCnoCH5KGMzXJ0blGqgnMLjpEX5dBEHi5JQ/R5L5MZPvd2dzq9nU630/P72/g+isch0J0nlbs3A84s0PVc2JcgIetj+jt+/xWOwtAnNPVfLy+W/z2VYnj/P+Pav02C5rc9/ha/GpdL1zOsItxwchc+FN8lWsDJyrVvY83Vq+Fl/uApF6C6wNbotPKNs6o2Qd0A+Cod9+DJD5FRhhsv3b59uos+DTWbe5OH45KUlWvpgEHg9l2jOtPVhupef7e7C21cjeOqq5B8jYWvqxh13HJfXIAgVNpdu30qd+ha9S+HBW7V0rzmgVWhqnCEqphFVdDsWrUsmPv9RFw1gu7Tq2ocX3bxgKL2bvudl93O1s/Fddh/tb0Xb+1G4U6/uz0avdwZbcf90e7uKN563dvdehXH493odTwev44ut7vdcHd3axxtvXodxTuXr19t93txNNZYVhFlc0eqhtWSKf3A1cUKtU9DgIxFFIst10KDHk6RdtnvxPd026xDF92AcF2L6hFVh95KBz7QTW7eeqKZZ5EVkN+YC/puPT0VtroW10gFLvxEZvp/Dg53ae5ZAAA=
runcmd:
- kafka-node units
