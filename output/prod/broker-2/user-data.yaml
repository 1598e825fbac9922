#cloud-config
# kafka-cloud-init: broker 2 of prod, kafka-2.example.internal, launch dfb71fcc
# Troubleshooting: sudo kafka-node status
# For Auto Scaling, set data.claim and route53, or a new node has no data.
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
          ZOOKEEPER_SERVER_ID: 2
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
          KAFKA_BROKER_ID: 2
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181,kafka-1.example.internal:2181,kafka-3.example.internal:2181
          KAFKA_BROKER_RACK: ap-northeast-2b
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2.example.internal:29092,PLAINTEXT_HOST://kafka-2.example.internal:9092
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
        networks: {default: {aliases: [kafka-2.example.internal]}}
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
          SCHEMA_REGISTRY_HOST_NAME: kafka-2.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:5.3.1
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-2.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
          KAFKA_REST_PRODUCER_ACKS: all
        ports: ['8082:8082']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='bca43970-9793-6710-601a-296075886c8c'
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
  content: H4sIAAAAAAACA508W1vbSLLv+hUdrSayCbJsk5DARJlhiLPDCQE+ILN7DjD+hCWDFlvySDKXAe9vP3XpbrVkk8zuQ4KlvlZ13ataRRnm5XB6My5abfFo3WaT+TQeFnGehBNhOz1bfIA/Xz5/Ohl+2Tn+PDi2xdOTKPN5bBUP6chaWEZb4MflyL8Jxzehl2ZR7I+zfBqWZZJeWXdhQcsMk7SM83w+K+OIlpxkI1iKV7T4T+C0ljfSxoXzuJznqXWVxzPh/VHcQwt3sZu7fPlSnMG7Vh6H0fA6vmdgev1N0WvbIhDdnriA3atm2koWCW8nFV553xPev2BE3xbeAfzdsHk4Qi68SLjChbHjJI2Glw/D+TwxQYmS4qaw6H8A5HJyk8C0I+FH8a2fzicTmF98/br3MbCdx98O979+GQzxETCWxgtYMBPQMxnFBPCZcH6C3fbFBT7F90lpJWPRajmtu5Hw7sT79+9ha7QYYOgDANf+UZTXcWqNwwQQV8S3ca42Ja7D2xhak0Jc5tlNnLsF7aQjPsZlOLrGgWKUzR5EmEaA68ssK7eF05oUAAXAnWbiYOfLYP1kcLy3sy94WUDKfZhfFW0bEGLFo+tMb8jAURpO4waOEBBE/yRJYfIYRj1+HPy2tzvwi8i/v40WtoREHjrMDvREQ0WSSnzeTuO1tPejiDKcjk6csUcryp3YdOJ6/r/RUED1hVzA2LRtrBbBgchH0QNYjIkJFFxcJJE3KnM41EtNIoh4OPBet/8aHq8BRHzc6Ffkc94FEnoSo3mJj77wxmKjvkDRRNY3QV8BMu9+UnBnQOdP1kL0P1RkWOd1Xq46Z3nEEiTmt0y4MOas622F3vhiDVlgdB2PboZ02kM8y/By0jzmgreNTKKZQi80Y4oS3p7ov9la73f77RqkTEjqeF/QLEGNqQlYRG5vUzKM7WAveeIGg/m+Zx4684fDKxVinqr9d8RxPAuTXOA+mC+SsmNripBCowins0ntnIp4VGY58BY83sg/lnxJkgCeAfvC867isvhzSarxOOjZUjP5AFi7bUWRSMYBncVlEfQ2PwOTztMyeNPri6IMy3kRoPAwploeUdwkM5xabs4Tm6/b7WdG4wlQPzyC192tTfGut9UHQVDEf4iuqGbxBWwBpjHnBQnUZqJcvQfboa62hKH3HASM6qQYSjqdYnepM+j3LANVAloAJf/h14PTSuaj0JliGxAynrzu0V6mCiV2LzQ1j5MJcMVDUcZTWgwIT02oVzL4CFd9IYDRVjXWaA2lK04ueHIRloKHgFwuBPaJIyQ+FLtMbwukrBsGfUjwMvg3EZCnN9NLWmfCQ3oCxgINZoJLakOSOq81ylKQUGlBWylElpLUz2FN4rqO+JKRkoinsIfRNajvXLxKKuiU+l9Yx18PAj+fp4bGt05Od04HJ4EDbT4AOSsshGYI+08mQzxTUzrEk/Ah2OiyJcFIGZUgO2Eqj+mvQPNE8PywxakV38cjsfVB0AKwdhrnHeIzPCUa4qViSymOqfDysXB4U1Y8KWKLO20hdss8nAkXdaroueJ0cPzFon0KmHdImyc6hllotctwdONl43FNiiI6KjgmMchJh54tfgucQT/Ee/H6XVf8xJ3FGmj0bf6N/M20jgsMYQFCUZnNQfDUFjZ1EWE1S0eMzwp3RZnNRHUeHvZ7HmkKGeb4CuE4wdJcDZxqVKFYVL9NmQjPisO7FeGq4ShpqAvK+pPTwdEJobwjmpYk/teJ01s8Z5AJsziNwKpE8w9G28yDan31VlKBXL2HsiSblUmWkkXJA+H4LkGc3zT1vcOjWALJ1QgsYNXhXZZHMAPtV1qGtIFH3BrOItEIL9UL7PSjWPB8mg8qO9bFdy5NiojxoTv3VTtuLv54eHS6d3iwsz+kbXgL3ohxDLVTCMs4YAkjwPoGrCP3B9VqbD29YDsM2xrWEVINIvyDakaEwZi9gyEQ1QHY/g8xisCuxEf/w8se2juxmg8I7so2Z5QQVxNWhhftEFiHLSkgeHMOmLUAKNzC/72ij23h+25bEodxyD2TCOJAtRiWKjWAkUtr2sZ2YC0wn5GcnJ4UzrqbyYmTpChXkv1zxE2YJjwr7DMpNqxRfLnttN43+7VNSyS+n2VAaL8efhmAKEYZ/nHwy97OwfDT8eHB6eDgI6pV8rjCUZmAXN/fHe7s7we7CB7tl1czMemsARpe9tF4B6glUMhqP9sWC0toUpRIzWegdRFLqF1hsNMX9pq4YPeqzB9qIp/s/Rjl4slg9/Dg44l4BUNBCLLoBcL+ebuPpj9gqurzXo9smxYTC9wNhQ1QbSlYTrQeTbQBXFEm0zgDQ7v3RlyGxTWa4jYJxI33Uo6Xo5nvPPb8bd9fIM+i21ezlIkRQWWW4WQiLZDyYRYTSsTLpZ5RDPaC7BfFo0mYx8L7pLxps/MUFDFjUDgDNFTALzVVNnAdu2t3SXktinmUgU6WGwHzeSredrsk1a1RWMQCgPAWQG2kHdpC6wjx44/oWbNT2dDH1AZKo02qY0gyn16h+IOX19ndkB/wbPooZ6C5zLJJmwQu/tKnhk2jbDrLYDPg3pA5xeYbci3OL62POC/UmxC453peRtldCq/uwnJ0Lce0GcEw51pbAPVMlHTnl3ERYvxBNyhj7YWozoA5eEiIqUkfe16EV0DshqZDxDzhlp4kvGee968iSy+eJEhPBCv5K51O58l5JJ72feE/LZhliD02X0vZ+EJoee2yQpCHULimaCJifIeCB9Wz0yPVbEvd/K4SVTUeBUkvQevZGv2ADX2I37YLrMZhyCVO4O0MsMa8GMoQwDp6Qkh8TWzhguaB0Zp312TiMmcSG5NWQOtNNAwnsiMl74bFzZCDEoW0fwDXinffdOXS3MMLZ4l3Cz1BmIPBS4ZJgdachwiOc+H8cnh4enJ6vHPUZGSS1uY6LJeSqLDgH4glKX2BYJyWsaf2Qikeb5AK1/c+iMHx8eGxH/0oCr+zdt5KQD200Dm+AGrtrPnnPX+GTn6BAtpLdZhEyXdYzpaSE35q2fn4y/Hh58HxcO/jNrsmWpaSvwScG8U5+NqzSTIKlT8U3oHd+8k9LzEw5R8BqSWo6EArYuNk8uqVJUcUsEwBv8qW82YdwV4X9roNmhNsBrDCdWsxvwSMtpzNdbHZrnUci5bzWrz4t/D3QSTH+bYgoP22ABMVJTQshpa2wJ5q2vdCrd8Wk/DqCkwJ6LawQEMx07bk4LaY5ejWyUdASzaG/1De2WKmAJORLHDvJrQHm6aQE6sp5OOzU6BYJmx6FTaBojGsAWyQjL5Fh9zhO6RHGnNBMxikVpYPgevCefwxT/IYZPAI6EsaBSWJf3Jj4XdPmwQ4xitRFDiPYHGBTjzd2QOjy+PRgkSIlwgHOsrQ3kKwrnOpDSxnbD/aOf0VHHD8Y4v/2fltZ0iWg+3o3zbt2sXBcvtkr+IqQzYhGoIF/O+k8KR1IYFZNKBjydyYp9JyHxkIUHMpGDDS0uzYUij8mQE48UzOIlW8cAmZ11lRbjv/dwgcMzgCptnd3xscnA6PDo9PgROI0Yr8NgfZvIFYhSMW719uuMJEm55fBwDitIin9UAWRdaKUZ7MymB5XmnGg+cMghEXINOPxqDp1zKX49NhEsVT+bzz6fPO0ADhEKzp3VOOFa5jpJmjKQpw28F58Zh4O7ZYMTuGiknK/F+WfSbgKNjAO2I0w8ZC8cc8y+dTjhVWdnVnrULKNks0n6wQ/dZ3mTDS+G44msyBFnIDWSSoWFwFLET1wCqWeCTcA0QXddsW55/Po1euadu1WtQk3gfiDRt9ONMsRtOhyZR6fq+4joHPzy27gqCO/2or+ghW0k/bxpiOL8W/Lxlebf/+k3DPLlxSuJhAMejcIJjZZA4SqAj8eZH79N6fJJc+d/ZHk8STPZCfmJnuxO20Mw3vh9MQ9TNFyLqv3715u2nkXRTvxSnGKylecicqQfJCkYQyxaSqlMKkcsLV6rhZdLcUQqd6AnCNS7Rzdw+/HB2eDIZ7X3b+DjICFRMdiQpZWGrATBLotoTSk3uwq9Vk13yqaJkjXbIj4bAhHNXqv+x8HoAXi8qlAaE3Njb5aW9fyrFq2uGc7cPKG5iyt6pmmM8wFO95M7RNpklRoOrwPNhHXPJLsjtNmBcWvh8mU7AkCymd1GIcxGKrj37msUbmz7amG3In2VGQQjAtZsjmAJD7+Ng5Qe+0M8Bei4WrXGvTimKC7DA/Stm5Wt6q6KhcaVagyELE0fH/7vQcChjCTDquxLQ8DXMYYAQLOthBqiwMOz7qKIBnBNi1VRpPzOACz7bcDffHQS/dhwnjLk/KGLA8nZc6vSDjkrB7L9EHQ9yBMv4Dh0LM4OXPZuCy6Xcoz4HQU7EX6DV+8CReKXyMg2dIHAoADjrUcC1bJKbJ9kZ93u8aApr2AgA2LXGCufGSmWKK8JKTMMajlzFWsthXaleahBcczvIM/I7ieWWr+AAHfXspubv6xAa5zJKI9B/8ZfU3IxL9V3gbto1EnY8jfQd6UeDCvw1zko5kYPlRWIY2EMxYBZ5lMJDfK9TLGI08EN4RO0c3CXEszG5XPA/455CSB+8DbkVAKwehiqyYzisBx1DoM4lA1SRTMmKMNLAkhnrKQm4WncFxHsfDYhaODPPH+fR1f3/4ZXBygrKVI/7JeHg5CdMbRQ3g6MGgGy1oeBkdkhDhrMSkkqK72Q3KLtjrOLmaY/Qh1BTXHCmZRJIq/4nEFfixmK3v3I+BUDDPyUYpJRnk9OE8gl48opNk7epYqkieoVLkFkHo/AHCFs4xtqpXD2OhwhqjeQ6arT8ugD6uCtoJbsADdSnu1VuAZhUUS9uuBW40dGhLVEvrlTUoq0Z9exDujuXci5UbG01nz+NWYu1hPh3qWZPxeA4+eKGtu28jhOnEmIGoBJ5prx44J8AkZfAozwNsivVwGv6ZpeBkze87mJhDmpunwKTJBMVs0F1oGLXKAjLEHFEzN43/BZx2U4zQNtQDp2gVcaxKGTdnQI3UrjgE/DwZRQKxBfgMYQ6g+UI4nNDviE/AaRieNZP/ZmUCnMk8naN9q7ZTsR9lgK+zCTjhGewQmABkTEfslLIkwqyWkNswlrYtLnIhiHTynUhhVcmL6qESgyvGwlGy/K1XtKh6Gw3Ksxa3mZ5WGXyKe+CoocotPwmsIJkYaHZ6jUQ45hVth6a1OTSpIijmTMY+MBT3Z5xnReD+fia6F2uOK/CZgmCBK7qPvU0wY8JilCTqHcZM3l502o/vwPVWFTi3WITzTnh3mOKu4i627+glMPLiO3r2p5ZTTYuT+TOqP6kQzI6rrndiG+EumcXwGwQkPU7Dm9hMAPPbOVBVGE1BgCZXV0AgxE8lW95AaN4UY2CBTL8Ql5Dkl5ZKI6f8XPIajqGZ7LXCKBqW2XAMu778xjhqqZLBSwqoOuIwlSQuqx5UB52K7oivKU9HNQ8LihuBuuI9yFg12HGUn6N3nQywwkFrsP6r980uHKS65SUDvX3X6YsXAb91zeEfzAnA0VRxMwyiL7URb0xvG6+NR8NrisJ4mqVgkE+yMKrEWk7UnNQqOvB06778x53TneHHvWNw0Q+P9wac0Wnm433p17A9CSY8BmJ+mG//cNXoIesRDv9xgCVrhEOgrCGYpHBGjcmkXUK7LdCZKJs7lTk9HtUxgr3zKbjOovv2raUMbJnCMyE7GeweD04ZIBXQsH+nxYOOrbOCOrTgKK+RSpo88V6wRQeI9kFYpvHEz8M0yqY+6QM6NbUwwUKBQfVmOa06jcsQJTGuyC4A+uquqz0CeDTDavF9KRHwaDqCP/hrC58yx9gD9osOgr2MJPI/NIm12Y+WzzgShShqca9Qe5YivEJurbcCFunQRtI0Hs0cqjpRlEs6x/sXzEQz7mDdhUlZ2YyGF+rIaPLJ4Bi11YnM3CFeK15etrB9YIbsNs4fPJI3WHwAdOmRLKM37CdKKSOrH5slm7UynJPDr8e7A7MypXLHcEdA8tWu1BY5q66S5IjCll6ybVenyC89tPUXdfu5ygmZi+iccJ3xK7XbRIdMySxVw5hOiXRWzZNoSpLnNlI3+Y2ggjQ8ao6kfFXj3cfGMcuwlb8gbqYUoIobGsRhm5KFNg6TqngegqORzUXAS8iWHLzcoNzz1YhaLC1mIEoG3ALXNWL1+ESKC38xGimzLDa77H7JeZhg2IrkeSofnTGvJApVdYD7itZMjC6wUak1RFkEO8Sy5XGiwhe2I6es+Tmwh42uzHQauQXJtTgTH6rKVH+/J5GRCRQh53F5xwhsHdSFhMwIy6oCFnOg5HwsFyNbDg0+ODEMJdrO49FgcHzyww9ibYFc+iJovCPGN5el2dSpcbiXg7Rmqk2XZlY41KZktfw3Ne9jz/fXfbFYGQ1HSdJQTTqqPQsBbpDbkViXKQXaHy2mkzWBQzAKM7sSuCoognl4z0PxgKG8KMbY2Sk8xCkQAJtkqJykm6D8pYPD4f5g5yNOpFJlLa/3RMFTd4kSDOCRUNHvCGyMvq9frJ1fOjoteH5pWwZnmBjXWakoxuTAZWzG0yX/yEOnp6FOCtr+sfwJTpRa3n9BJrYG42mvyM3mGWWe9w9PTj2gFVWDyOtIa8YUdurA60t/88xb2vBHs49r3SvY7Vo24bysQDj/fH7yytU5lPO0SsTOOQZl2Bsas1T4oSjqGWIih1JBEqKUUI7YSqxWyKthS2g+kFU2hsgxnWtAnYX/Bc+z6vC3w1MgXDoBNhTkPAIx6Tzi8G3PZOFFR+wi7YGFX7CLD/phXXw8OBGo9gEnWP2PdUUdc3tNjcYVVS7odjxccOoi9LwD94Ri3lhTyq6GhLTjksipUUdT2IKcVTK6VrblhnwrIRvTnlnRuLLKwpRFFKWiSPOtQExTNY8hbIN/i+pEsBEoVqJWnmVbXCjprgCSgQBcGWtUVCQCEAdM3RF7uCn0pSaYjFyqk4gnIKc8TlMXtGdVDKzjClT+y4Vo64T7u2w+wTo9rOmh4lxFUFmqhkhEdoTD29SeZ209rvDiGjHER+CsUVzmTDiEnkCsnb0AEXMuLrDIQHGsZAzsYpsMYtfKmYlLs3TyUD/odXH5IJKoY684Hzn+L4uvGvGrE1KCBttqBc4KNVRKNA0fuEhgmuWxJGxAF1Mn+Lb1cwO8Y7k6MkQE++CoD0j/KRwHQFLtkdALfDgCDFOEk7yVQNUCceHnmvy7qEqwsFbPHAon0+LwtXzBMxOVwtgHPGquwnnI5rB9ziQh80s8EwC0TQQesK5rxcKrMElx0xPQ/4Gri7SYKDkoXLDySsoHjyrZFP/ot1E8DucTzF3RNK4slnboiY5oEpexnE1IGDpMdh0FSocTlK4Y/HPv1NJjAdV/bWDA+U4ynd5YbSvNwO0bg3FTUx5LZLMyQ0Y64vdT7LstfiIF0fop6Kx9CtH6h1et3nnx1DqPXrU7a8DcYNp21DLBeb/dBhVikfQXXi5VA+5nm8qk+HjK8CYuSGojnSPz0tbWxd11AgfHt6+yTAAImqe3NeeCv5WMH2T+Ew3LrS4aczLPAva6JnRTdkRAsJTJiYtZllLGBYO8IBhabGHojIUc0ZZFHXreVRnXyr561CaStP/I1FpRcwDS1LT4tGMLu5jKk9JgcSpUtdVKKCmOVG/WcI9ILiK0MpcKbLf76+DLDis2xd3LuocSwbVJ65Qjp/O4rkc4clZMFFXKo6dTKoKIdj7rzDI4w4cAzUQgI3Jp1ZSIC7NcwK7v1a5COVwS2LCDCjaCsnk5m5dilmfADtPCLBwidv5uEvZbsQCQXrQUBkWkoSvh8zy1rXbdIKP+Kom3bEOpqbUZpXcBUiXlfCeDBGvW3FIOZxAiU8C2fo915GTFKhS8CmxZyNJyHnmuv/1tzUEbbwGkLW02bpCurUSQmqGmMyqSoh1UnXSKXu+Js4CGc86hdW1g1w+m5mdzXb7Z/k2zt4FNxrfO7psmqgwNmYU9VUrXjBiy8Ad1Bjtnj5JM65Tq6LkG6cvOwc7fYdmjnZOTfxwef8SyFVAgYTRN0m2sZVwZNXuyKGHnFSfjqeh3gdYFOOveZ+GJqkRrq9vt+tIjLcS55VEkwIOBcTpCK8n+8+ZX6IikaIqW2q6Ngp3Pw1/BNjkB/xTmimQFg7O7/xW08PFLGvUb17wE/U6/031ZxLBL0GtHeVZmo2yCCnuw+/V47/R/h0fHh6eHu4f73tE+uH2ng3+eLl4CY092genB0gOfCUUeQioVyUC4HwG1L57CCaZKHvBaLuzdVbgmuQsUaJwxDMwCP5uV5l2pqirCwfYqrCCv2OBLim5jyi9JE4r7V29HUfWgLwezzIfFkW6nSWkWrFQEgxOO4xJ0krx1ZusIejUl/UKOHSGH44PvqMj3/9p6xUZ5hqjX/XQephMMDTeu8yx3UtholvFgCcCKKRWumqtjpFd02FU0Jwrq03KUxYyoqowEshHWPHTEIJ2AumcLnI1+LoTGIBy+A1ERzUdI0Gizs0Eksyg+aGMsBwW8npzurF5EZogR9Ug0WB/dLPOQXdRFaaCKEiNe78X7FsNdZqq8fkVlNTi6rZbzE14K77/T18KNe2VqeirnwGicnIsunBixZvF5b39/WX1UWf6VCSd5Raa7IqB9Py74ATibalRnAN4EOAXEiLt801CqmmoOg0+MKhVLmmFDVaiinpnGzaqECgc0UN6on8ZhgdUSlAOvQtXiQyAq/C0jqxaXp2uEKkZLFw6/N2A1co3KJ33IqqzrOVxbiNerPLsbF0YysA7bbBQbqcI20NK7N8YnA/AQyBKa4J3ealiR/Bkbo3yQ9O32F60RJLnbFXL1+hQjRhmtXiwsOSmXvY2Fh2E1aRXYfJ2hX92jx9tf8t78SICrKvMFFTEYUnaSgMQLtt7pK1ZVBZOuGOIum7jTb+Il4NnabVXvVB3hUlj/r9ZeoR1gKnp1R0kZVMs6fmWdExdYUpmTGaLCBFutUEtqUiqForSVEd56qUud0Ksm66TGPP+5fTIW5lc5eBVzO3VQ0KxWoNi6JFT6USrmRiZKgmE0fPaj+oS1C/kmp69Iuyyzt4+0j3fgl+UilqN5JBhk6F9Rkm7gIv1VFZbPFMZXqq+SXY21VpaMz6g0wftDF84ZZaMNGlmNQ7PSkJDFKcfqVlfdSJkkOulUIHzzGRk/2vqmNKslOwb1GzJ6qSoZYDqEbEPgOP7oAc9O1byW9m9kCZBezqFextDKIaClZE6XLMPqmppOMphGf32gTOn0MAHP17y0iODJ6JVe3piR0rss2s2ELyJ22dHAGmE9XeN+qEQm/VS44vdgWRWjcBbzJlT5C5rqrbPfty/W2tuts9D7E360tkX7p1Znre3b5z17WzzaFEaEX/Z5314XNt9XxcfX9sJ36+mQtsKfBGTDXrk0XQnw7Zf28nge+Hhuz2fnNoqkdXFuF3Fc4NOZ89jH23HrYnFB7xE4bHikm6zFAl/iDrgz/rogx9jYQuWqEPxnZ9ujtMwn2xcXvn+FV6/Ozs/tC//8/KV/5WpsG6TNO1ShweXbVRlYENJxELhxRf3bmHGSnbScfexve9dgqpTXDwsu7+hLb3IpNEWa7Ro0pVZ81QF/v2SY+F49TLDsDz9rsKViLfJ2NQtcsNnd38+xysQ1tCZ94eBfGZgF4YTE0SWWIBuBaejT76pcniLZlVEIS3kphtFY+7BE3Vy0apSsr8yBn6mol8U0fR9CnKvL1eBhSu+FrmYKf0XpFKVxV9dB1S9PaysbPWJlKD3EmNGozMBlw1SOrldamJvSh9mMl1Ef9HWp9PD7cZVajLJdra3b+XbaTYpB7udiMM0AXy2hvwydhJxHESXIwngtYCw4JAouKvkCfP9SRppDvFEHbq7gC55VkA2pCd5m+Y3MfjQ00XnPt0DM+Y7fER8zFaykpiwXsr6MQ9f0lQe/+rBQFSox5TXfAKlfl/8LIVHz6OsXvRTV9O06wa641qnufQJi5GrnVDWZx1eYXs/jaF1czrEsOi7MTSB1fzdQvfqGZ0UcS5cXJXksTBpV6Fpl3fbYm9nqarNHVTwhDCv7/yCw1nOVN6w+UdOgfbMcNIoA/MKSzqt6FkNyYa/AX4ZVQhxZ3L5G8Yp3qz0dNlrYbeNaB95vVxMkqeWisOt1O2v4522f/27B3zZeqnVaCX2wSg5oy8u18tG3VbZLgk93uqElm9zGmIcC2S+7ogYA2kqvQFnhcRKdqaQpYMC4h15nxkamdF6o75BQRaBhw3EMsW7v1S7lAMFwFau+ETQvFgv9tQupj4R0nXiV5U+nybSftJEC4R7H2gpv9Tbett21KvXJvV4FbkccgWYILzHJN8dbuWIaT7P8oeNW99Ir+cNkhGiaz1B/8jTbnrxOtZCZB7njmuVJeykEB9Q1wTTeE9msviglodlFDlosBLzBeOIuiV3VeESTdA4AsysvU7UllfWRvtaOQiR8JKu1eSq3DCKAhQ8c+9fZWhED7BG8PCMLlfcqK6VllzbnS+DBHdxj+lK0uoDqtvFpgDQTWeqhEgTWw20xsOrDB3pBSWcqn2egjz9rEqy4jYwr4Kdv6p+HkN9TmqfeCEQ6cIecAHgK1uHWNVTe8qfH90T1C4AaWIWyfxQh1Q2cxvNUGq9dTaeGqKCZXtN5PDo+/Ph1F4wy/qKN53DLwhjMkeO2BKcvMVPbNWFHaglusOVVarRenDXM/Xteq8LQk74J2n5SuwL5rj4xQPmbiiHw1ofHDntvm7axAHnCC9XvfEMPahevRG8hIyJZ/Q7FPE1k8a7+lsfHKTijr5kWizLCj/xhyJTtnkj+NSKoHWkoiPfvhTs4/ORaZ19h1gtrZ4xZX3mVRXay/hGmZRE0PuWkW89O+MeFdRzjF0loCqRW/KaPNbiPR/hdiMCja6zFZWJ+8Kv5VQ/rlG+Y4IiTeBT0ulMguLM9hvOCdhJHvzwE0/mkTDzMMHRKVCylBVD89/ioQfQMUpaxZ+GnEg7Hq1oqpDACoGOwGgFywCrcScETVPxtwUxpFObRIQe8pIX+SvKHNUhvkzxLp6AZP2Exs0dgx9Xb/wZNdWroRCYdoWW6hK9jtm6LLyhOi09ZHtCFvFVIOcrj1XgxL9D9pU3La9Fcnt8h/1Pv69GegI/koYzNcnRvUaqCewuukRfl0EQ+LklD9Hovkxk+97bedXrvOt1Oz+9v4ntZ1eBJ5e7NgDMLdD4f7UuQkPUx/Xd+/w2OwuAnNPXfLi4W/z2VYoD/P+Pav0yC5jdY/hK/GndfVzOsItxwchc+FN8l2v8cJ9U9SoMss1kMjIKfJWySpcbEPgZlDw4ppSMvxtPyS5fiDZCXL86X+YOnfJBqJ8ZNv0b/pa/iVcXr6qrE7zKIEDz76TqqbMDbyR+e76IhVrO5qJpcS4ctArfvGlWrxmcw+lvdLWhraNPArWk0V9Yrueo2Kd8E4hs/Rim8hJhLUoQqxNDOqcpwulb9K3SBW7U0b8oE7p83lPYV8Le8Tz0Ka1R14a5Vy9e5308ZViPoswSBqz6swF08oPzt237ndbez8XNxHfbfbG7HG1tR+K7f3RyNXr8bbcb90dbWKN5429vaeBPH463obTwev40uN7vdcGtrYxxtvHkbxe8u377Z7PfiaKxPQsW+ASr9QQlZ/mvJOo/A1RUsnv7ETEKqALEsNlwL/Y7AZSD7nfie7ux16Log8BccJhZtqg69pQ585uvcvPFMM88iy0S/NVfvXe8bU0GrS5z2/0tJYfIyXAAA
runcmd:
- kafka-node units
