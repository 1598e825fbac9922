#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka-1.example.com, launch 2c772d9a
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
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
    CLUSTER='kraft-dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='5b31f644-d319-8a33-91fc-8edcdb9885c5'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    SECRETS='KAFKA_UI_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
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
  content: H4sIAAAAAAACA507aVfbyLLf9Ss6Gt3YJsiynYQEJs4ME5w3vBDIATL3vAPER1ht0KBtJJklxve3v1q6pbbsJHPnQ2Kp1UtVde1VFKWfl+P4Zlq0O2Ju3abRLJbjQuahHwnb6dviLfx8/PD+ZPxx9/jD6NgWj4+izGfSKh6SibWwjG9DT5YT78af3vhukgbSm6Z57JdlmFxZd35Bx4zDpJR5PstKGdCRUTqBo/hEi3+GTnsVkA4enMtylifWVS4z4f5V3MMXnmI3oXz6VJzBWDuXfjC+lveMTH+wJfodWwxFry8uAHr9mUBJA+HuJsIt7/vC/RNWDGzhHsLvc5uXI+bCDURLtGDtNEyC8eXDeDYLTVSCsLgpLPofELmMbkLYdiK8QN56ySyKYH/x+fP+3tB25n8cHXz+OBrjK1AskQs4MBUwM5xIQvhMOL8AtANxgW/yPiytcCrabad9NxHunXjz5g2ARocBhd4Ccp2fRXktE2vqh0C4Qt7KXAMlrv1bCV/DQlzm6Y3MWwVB0hV7svQn17hQTNLsQfhJALS+TNNyRzjtqAAsAO8kFYe7H0ebJ6Pj/d0DwccCUe79/Kro2EAQS06u0wogg0aJH8sGjRARJH8UJrC5hFXzvdEf++9GXhF497fBwlaYqEuH3YGfaKkIE0XP21huJP2fRZDidnTjTD06UUFi041X+/9ES4HUF+oAA2jbOC2AC1Gvog+4GBsTKni4CAN3UuZwqZcViyDh4cL7vcELeL0GFPH1+aBmn/MesNCjmMxKfPWEOxXPlw8omsT6LuprUGboo4InAzl/sRZi8LZmw2VZ5+Pqe1ZXrFBieUtFC9ac9dxt351ebKAITK7l5GZMtz3Gu/Qvo+Y1Fww2CkklFNVBGXOUcPfF4OX25qA36Cxhyoykr/cJ7TJcEmpCFonb31ICYzs4S924IWCe55qXzvLh8EmFmCUafmL+2H8Ql01ZYYp1xbHM/DAXCCfLTVh27YpjlFIp/DiLlu6xkJMyzWE/eL1RP5YaJE0B73A7wnWvZFl8XdF6vA5mtvVOHiDe6VhBIMLpkO7qshj2tz6AEM+ScviyPxBF6ZezYojKxdhqdUVxE2a4tQLOFVsvOp1vrMYbonl4RS9621vidX97AIqikH+Jnqh38QSAANuY+4KG6jDTrofBdmiqrXDofwsDJnVYjBUfxzhd2RR6zlIwNWAl0DIcfT48rW0CKqUYvwGjI2dUMzqrXKPV8kXF7dMwAql5KEoZ02HAmHrD6iRDzvDUJwIEcd3HJV5E7YubC95c+KXgJaC3C4FzZIDMh2qZ+W2BnHXDqI8JX0b/JgD2dLPqSOtMuMhPIHhg4Ux0yawoUeCzJmkCGiwpCJRCpAlZhRzOJKnsio8pGREZAwyTazDvuXgW1thp92BhHX8+HHr5LDE8AuvkdPd0dDJ04JsHSGaFhdiMAf4wGuOdEgLkWjAVJiUoU1jrMsMV6K8I3hBgii15Lydi+62gHeGwROZdEiy8FlriJmJbW5JYuPlUOAyFJaNCWjxpG8lZ5n4mWmhkRb8lTkfHHy0CTMC+Y4KWGLeIJKjD5z08Qnsi4kualWGagJir3T3ilnRWqrN51XbP0BOEeppMNNIa36JMM1ETzcV530ZUI2Cur4mEG6zs1aBDhR7qLv1sKi5412LYq7lLL0d1QFNQYZ+cjj6dEJm6oukO4n9dmdwi4UBwM5kE4BqiDwerbRYUfb4e1dTj0/so8BWl9UJguUvQuTdNo+3wKlYT6jRCC+RpfJfmAexA8Cr3jgCYI2i4iyIjDOoBnPSzWPB+FbPWzmgLx1q0KXEATOe5GuLm4fOjT6f7R4e7B2MCw10wIMY1LN2CX8ohqwEBLjRQHUV0WJ/GLtATdqbwW8PFQa5Bgr/Vn5FgsGb/cAxMdQgO/INEPdVT9Bi8fdpHp0Xq/YDhrmxzR4VxvWHtPRGEYFHYHQIPytwDdi0Ai1bhfan5Y0d4XqujmMO45L7JBHKovxjuJn0AT5XOtA1w4CzwgZGdnL7SoNU007WLwqJcy/bfYm6iNNFZU59ZseFS4uCO037TnNcx3QV5n6XAaL8ffRyBvkRFuzf6bX/3cPz++OjwdHS4h7aPwiZ/UoagfA/ejXcPDobvED2Cl08zKelsABmeDtADB6wVUihqv9oWKzj4pDmRPp+BaUQqoQmExc5A2Bvi4oIZGOxB6UeRMq/lQyZpK/HUdChZLCQYQzUvkJPIz6Vw3+tQ0pwcg5Xhk4UzQisMQZlpj4Bb2f+6C8trUcyCFAyOAgR8x1i86vVIG1oTv5DCmffdBdwSadWOqHSr+PlnDCs5omoYG/oGyrZDKndMupKGUG3A4HV6N+YXFNYByid8LtM06pCiwif88uvOgD9N0jhLARjw7clXYN8EuR33V6ZV5oUe8YHrrmdlkN4lMHTnl5NrtabDBIY9NzoCuDHSWpEHZeFj8F190J7IE1HfAXP+mAizJLX2rPCvgEkMC4GEeUSQHhW+Z677Z5EmF48KpUfClZz1brf76MxJFjxPeI8LZjViq60XSqc8EZWea7EiVZdQtEyRJqv2GgUWzZrTJ5NmK5v2uhbxJd4GDalQ69sV+YEa1SV+355ajctQR5zAaAZUY5Pvq/h3E918ZL4mtfBA88LozLtr8t/YQSBFQdoUPZUln1A7SUoDkPrhMMNUQGFQWPAPlSgSvwxjCf6EeNlTsPAK189CF6L8ArQiuHdk4Qt0ZVykuMyF89vR0enJ6fHup6UAUDxaqIPdUSJanvtWjI6Pj4694GdReN2N83YImrKNwd4FMGB3wzvvexkGrQXqKjepwn6t6gBQWykReKzUyPy346MPo+Px/t4Ou9KVWiH/HoQxkDnEjlkUTnztv/t34La9b52XmGjxPgH3hKjzwUDgxyh69sxSKwo4poCnsu283ESCbQp70wYjAuYTnMjqazG7BJq0na1NsdVZmjgVbeeFePIf4R1A2CbzHUFIe3hHepc3Qh/XEZF/dQVGFEBYWKCb0V+ALdRoR2Q5Rh3qFaiQTuE/1Fi2yDQehUCtSJi7Nea2WGBIDVwYTpgL1t86T/jBRZOiX9AOBkOV5cOw1QLa/TULcwkqcAL8o2xZSdqXQiR47leWDNe4JUqiMwdH4R2YpN198BVcXi1Igt1QODBRhcoL0JyY8mjRN3D48Pun3dPfIbjDH1v87+4fu2MyeLZTPdsEdQsXK/DJzcJTxmz5GnINsV1YuMooKmQWDexYMTb2qY3MHiMBViYBu6scpK5dBXt/zdJ8Fn/nNmJZ+oFf+i7P/MG1BLKY5OElmMTq4oEfGmIpkP1blnP4XgwhHGW2tIHRkvQOGNppwweMo8ET1XPep1GU3uEsuECc5hrT3or+yx7YyrliThtVXw4rADZl8hX+4OP4ghFBbgQyKenGEFAhGIQB00oWWZoEuAaJwvoXk8kG3ZnrKC2VRTOQiGLozYrco3EvCi89nuxNotBVM/B++XLvxG3cjf37ceyjuqZsQO/F65evtowctOYFmVDuBkPFO1Ez9hP1LLRlVopSMXcdy+jTEVhUuPqe42oDiDBKdHveHX38dHQyGu9/3P0f4FlUah1LT0ILjVvsKMxcda5dn6CmQgzGU1UkryYS3RoCqk/8bffDCAIAiFqbWLlTA7D3+wdKluptxzN2ETRe/ZcxO/p6h1mGqUjXzZAF47AoUH25wNWhLHlQbYjP4zAGB4KVVH0Ax+ls7OkxlxXRtDgrCVsvlTo/o5DLCpRwRI0u5YvTdyhlATtVQTNzWOznsMCIhLo4QSk2THzMqxDHNVKAlesgIzNy4t1WpyF8ZTqbXNdz+Oru8rCUQJN4VlYJUJUZAejdkL02zbMg8xSh9JfTJ7+aqZOmc6jdOyJPzfSg/fjFVXSlBBYuzvD6NAIcUS3RWn1RlCYHCbX+oKdUeAULINh0lwjnxiCzbYz4Ou8/HxyoOsxazUtL+ZhxlqfgEhaV44zf9O7LU4zrzsKA4jL4pbCsnVEM/qd/63eMUoCHKz0HZlFU5d36OekcUtweKm0bLnyqU1cqU8HjmnQ3IXE+7GHXsgNU4qjWhfEhf0XM6+imDu7MOIBQYFgrygVucR3GZJCMcpK6suXUpgIJ/eppLuW4yPyJYcoU3UcnJ6iX9C2BlwzTbipx5Y2reE74WYnpZs0P2Q1KPUA3Da9mGLr5FSc0Vyre4Z9AXIH3jwW+7v0UjAmWRtiXoLyj2tefBTCLV3TDtFPTuc4bGJpXwQZa4C/QT3Ax0qqHHgAcFQxOZnlE5+OxLtgSATDA5V8V5MSZQK9Aaa3BKcBlxknVQRXk61Z9fxGCxXrmyTJEkzj7Ng0VdR5m8bjaLpxOZxChFPrYtYjz9Rvr6PIf0EEB0FxwTUDCyuFcURsM66Yf+1/TJAqT2X0XM/HjcAreOchUGKFWG/YWFUpKnxN3YVK4WazC/4acZ9cc3TG0Mdds9NWvqyE1d0AD0KlZPUlVLQYdF1ChPuwBrFwIhyt8XfEeRAZTPWY10CxVwhXMkhnGPxqcWo6oJHSdRhDFpAAhsDiohK7YLVWNdLUkZB5tW1z1Joyqahzd/LoauJ6hKwFr1sJVsmZdLnHrAnyFinEL5C1xhKXLZaoepUt6FHLiqrEuJj0KLClHBpnBNVyqjHWxkGA7tK3N6RodvJo7GXBgeuKrzNNi2PpyJnoXG05L4DslBoYt0Zv3t8DP9ItJGOoxDDpfXXQ789cQD+mS/C1W5V8L9w5rWpw8xMDV9pzqCAxdPafa/bHt1NviZl5GBemawBxNVA0QbJLvwkzCM+g9eo39G2lWfHh0BlzlBzHoxfDqChiE5Klk9xMYzY0xLzBUqVySElLhyjFoFJG+Va2Ca2hWdyw/CMZlOp4C1JffWUdf6urPiiWpr9hPFIurMqieUNWeuuJzwttRkXNBgTfYHYZB5e/AbaJcP411U6AKJ/LAHa7Hm1M4yr/lI4cV+C1nIJ4MebRlLn9rbpDIO514wMTiyjeSjfi2MWy8GqFD4Ms4TcBbjVI/qNVaTtwcLpVw8XbJ9aCYBn2Pvd3T3fHe/vHo3enR8f6Is8PNApynHH1230ogLkTH/5rt/OuqMUMVII/+fYg9LERD4KwxeIAYqy1vphwMgrZAT7tsQqrqA7yqayTAZrEP19179crS/qwqB5iYnYzeHY9OGSFV4xD2Fzp82LWrCgO2pfBF6NCJehxc8UawAwaE9kBZJjLycj8J0tgje0C3pg8mXCjVokdWSzQ60sYT2ePGzEKrVTng8GrmOuR9qQgwNyOjf3kbC4+qUDgD4EV/3F4lErn7FYt1OJhU77gSlSjabrfQMCsVXhN3abZGFvnQRtY0Xs16jL5R1EtVvehv+Htm8G0GZY5KwJ2MjtE+negDIBAOpw90Amc8zSSk9qLbbeCCo8O9E/F2KLZ7jeYiwxR+Ky3QxRTgp9Ho+OTZO1R8sBzI7UPE9ifIVvmA+TEjuYDmJusuUExYT1Z+sjqHCyecYH3ZEAFOLzdkoGCGBh8nA6cSGBLsWFyYWTC68h/Git+jKEBERyEzqTiGPWgyDAxWZ1m4aL6mssHrja1tnSOooICrSjgsY5TgTKpyqHlctBwjGH6CqSU9jrU8Mu2aBM+GNoMh2s6c9/rpJ7DP50lrAVRWvMsflIAqAukdlroHwCmImAMIgnpSlReqYOIwqE4jKJekau1YvhiD8Lo2an7/rnJuUJPpXSUhKtrUIsUrm8lAk810Vd84F3RjOvTAnTYbHeqEgoPf60BHld5xkCwVuu9hEpINr0cnQf1Sdf6xSMDhSMsYllSA4yZTsG3Xuk3ErixgvQ09IedMkNPwxXO05fo/uzqlkc0Qy4ms7kMcoWpvlPZXJ2kKNPNSGHGv2VLTp3k6amrR5T5Hc6Ph8rasOY3MA7eYTDEYN/Wk9jPwkvFjV4ySCGIC6mipGryOVEoEx4CRg9kEdOKmCGQkS6kcIw80HeZ3N6lfrLhO81KqXhmYlGBeF28BeQbLPzrjteqIqTJ0z4LYbXyVp3fTYrWbZtUI4Gx6if2Eku0ZuOkRcCRYpNbqBkrN1HtUgTdLZ8HVLw5UsL80ln6BGQAKAOuWITQErys7QHkaEDkFFrbMKEXNzTWN7x/2Dw7Wqs/GmdlEGv5rB/jt9UvD9iCWmFZ0I+wsq5cV4VdprPLEACzWx8q4qwtTvKIWcaF6KlxM3SuVanNdcVB3c2L7gurenIieu62K5zU1DXUQhSCaw+3XVY+AmRCr+FzN2kJgvov6kDfsdHRarCJnU/WxL7eUfjO1oU5jaquzqgg1aNw0oZKInM4WDW/DcPnIkVs6VSUmKHfmKvVu5LqrLsklzvvvFXndfXVfgWLCsYwOFt8MdIzGOrhEQQQlVc/JeYZtBeo1GU64lbpNwEBCeVJI5lk2RBmsTC/5ppaagO2whufVUSkrWEOZfqtyWVQ2pNrEoVm1YScxVz4tFXrq1gW1t71kvJcXquRyHwMQLv1XrMqb0ZA6c2lHcm9Z3E2HF2m26jBgAaHartFro+hCj5oqPA6WqZj4mWQgdPiP7UPtsy87FxudnfaZ736Fh/aO6PzS7m50PPu8b++IuU29QfBknw/sTWFz7w++vrAXHha0M79AXVIEYrOj6acQeW6vPbqFFXLPfmqvrueF83N7lp3b2KqwKc7tQsoC386c+QA7JjbF4oLGETn8MKeuoGKBgwgBT8anC2psMEDgpEWF/9nZziQp82jn4sLzrrB2f3Z+bl945+dPvatWRW2DOxlC5bWvKc+DQ+68O/gMQdexQMA1I+9gh42aVMn/fLDjXoPZKa8fYBDV6DWo3SrxUF/hj2sQWO3x9UuEuVts3NzW8YXqRWOJB6+m9eUc4+iWoaKph/PPFIypH1EF8RJrGkbbBswZ9PQfJWimbOqdJbarGiQK74tmNfawqHtVnOuuMi9rrTdiXqcROjHlvO86ICQ8q4kiCkHXZ32W284qFwf9WO1qPEhM4NSJ9h/Y3HVQr5YYGpVKhvk6BRISMYl+CQtMFcqNWQV72E/S9A4htKcWmpz+aoItAGn7Zjhom1kQU3lxfXS5D+9vBaoGaeZL1X+r6rioyveNgv36VpY6NbLS+XGTpHcJSHatUByvK/ZSDRkZnzQXKtmG3UjKVDMWXa/+64uK2mbeNQhyLKtpMqp3MQZX6k37ihxU4ePK4vYFyjE2drm0FgcXdscoV2Jznd4gTKwWyly/193An1cD/t2G3w62/zjtkP5URC3oqDYg9epR84+RM6KGMviSRregasoUlIyaiqoG7i25Aq2IVKE7pAJEQpbaaIJbZo1Gy+ys0M3DS4Vlv1FYhtvl1LBozefdE1qxWFTtqErJaV+Gd1z9AyVkxDPddwyot45l5Xm0+89fdVqI/1JP87Nhqys+gTKCcOcB8xSogWMZp/nDjpgVePdF7FOzBgCRIVf4gjRGXpMDOzK7rbpdrpYTzuEjAWcZqnA+dMdVJf6Fqssr/JaiWoK8EFkK/PxQsVJjnBhK0RXAyeSkRMoiERXu71A4FgsBI78Db72jzIj++Ik26R7CPQC1ddtxLVwdxX8D5LyNTz7WGZDhNmaJAnmjo0QeGOJztlFIwD2AwTOKcRlWVaxQUzrE2PjSGkHAC/LX7sHFdIyOxSQVaeKiagfViGAxsrofszpQcaDuBTXIx13KwzXtQHgCdrIvd62ymfInEZqdpfa+jWqAk0r1hA0XwsVZZg7kgD5sX41MJVx3LusBsKxuEKKfCeDrVSr7Vm9jKKzH5bYzAxYQWkm/YLLy+gBqV3IhVJ7gBsY5eomOqDuaSM780/HR3ud34IdwQ7zr8JeFsTiagQ2ENUy+gboJtQPoJH0byhbwB1u1tGEiwtkQw/+AmLfrG3n8mgKJZQb7Pmqouhuupjy6Aoa4Yl3X5TCqv0NgLECz8UHLvXcwg76LZ6K/IDupOoXrsuksCVW+vmpp3ovF1osXzPtFGeAf+mGWhY1/oH6NpEtX5RbFmzeiNTp637LOPsOuF9buFCg1VMVqNcn6t5+UxbDxlyDV17MTfriwjiU2ZtMWKB34JwHW6F5OsD126FL7VnEZmn/U02xutk65qIwrTuRk2O/FwOBn+4znBUEig98ehvEsKkMXRDrvlqjQSguw+Of0WMLoG0RZpZ6F7aVH03VfaqIwAWDicD0B1IJ1tFOKbljrEwt2SgI/D4443aBc1mdKPqxRchvmaRKDjX6P9QuX0Jb16D8h0zI3dAOTj1CvrNDrmD274iOq7+J9mg+pZWYdUT7lcj1dzOaXvwW0agfkilyXQq4KrrkdQdDgok5Pc4zoUItDREcaLYdPFNaR9sVA7zLM8L2//brbf93tdfveYAvHAzn1ge9c5Wa4GUhmgfHW3L4Ejby8ZvDaG7zEVZhagk+DV4uLxT/nUkwE/ndS+7dZ0GxF/1vyanSXrRdYzbh+dOc/FD9kWqDJSjemceZqx2aZP7ja1a07aBqTVv6Ure6R+3+le86bu0AAAA==
runcmd:
- kafka-node units
