#cloud-config
# kafka-cloud-init: broker 2 of prod, kafka-2.example.internal, launch dfb71fcc
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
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
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA6U8W1vbSJbv+hUVjTuyCbJsE64dZZoGZ5sNAT4gPbsLtD9hyaDBltySzKWN97fvuVSVSrKT7pl9SLBUt1Onzv2cUl4EWTGYPIzyZkvMrcd0PJtEgzzK4mAs7EbXFh/hz5fPny4GX/bPP/fPbfH6KopsFln5SzK0FpbR5ntRMfQegtFD4CZpGHmjNJsERREnd9ZTkNMygzgpoiybTYsopCXH6RCW4hUt/uM3msuAtHDhLCpmWWLdZdFUuL/nz9DCXew6lG/fiit418yiIBzcR8+8mW5vS3RbtvBFpytuAHrVTKCkoXD3E+EWz13h/hNG9GzhnsDfDZuH486FGwpHODB2FCfh4PZlMJvF5lbCOH/ILfofNnI7fohh2qHwwujRS2bjMcwvvn49OvTtxvzX0+OvX/oDfASMJdECFkwF9IyHEW34SjT+DtD2xA0+Rc9xYcUj0Ww2mk9D4T6JDx8+AGi0GGDoI2yu9aMo7qPEGgUxIC6PHqNMASXug8cIWuNc3GbpQ5Q5OUHSFodREQzvcaAYptMXESQh4Po2TYs90WiOc9gF7DtJxcn+l/76Rf/8aP9Y8LKAlOcgu8tbNiDEiob3qQbIwFESTKIajnAjiP5xnMDkEYyaH/Z/PTroe3noPT+GC1vuRB46zA70RENFnEh8Pk6itaT7owhTnI5OnLFHK0pIbDpxPf/faCig+kYuYABtG6uFcCDyUXRhL8bEtBVcXMShOywyONRbTSKIeDjwbqf3Hh7vYYv4uNEryee6AyT0KoazAh894Y7ERnWBvI6s7259xZYZ+nHOnQGdf7cWovexJMMqr/Ny5TnLI5ZbYn5LhQNjrjrubuCObtaQBYb30fBhQKc9wLMMbsf1Y84ZbGQSzRR6oSlTlHCPRG9zd73X6bUqO2VCUsf7hmbxK0xNm0Xkdrckw9gN7CVP3GAwz3PNQ2f+aPBKuZglCn4i/knwIm7rvMIYa4vzaBrEmUA4mW/iom1ripFCJQ8m03HlHPNoWKQZzAePD/KPJV+SpIBnOB3hundRkf+xJPV4HPRsqpk82HirZYWhiEc+ndVt7ne3PgMTz5LC3+z2RF4ExSz3UbgYUy2PyB/iKU4tgXPF1vtW6xuj8YSoHx7R+87ultjp7vZAUOTR76Ijylk8ASDANOa8IKFaTLSrYbAb1NWWe+h+aweM6jgfSDqeYHepU+j3NAVVA1oCNcPp15PLUiegUJpgGxA6Uobu0VqmGiWWbzS1j+IxcM1LXkQTWgwIU02oVzL4DFd9I4ARVzVWaBGlL04ueHIRFIKHgNzOBfaJQiQ+FMtMbwukrAfe+oD2y9t/CIE83ale0roSLtITMB5oOHO7pFYkK/BawzQBCZbkBEou0oS0QgZrEle2xZeUlEg0ARiG96DeM/EuLnenzIOFdf71xPeyWWJYBNbF5f5l/8JvQJsHm5zmFu5mAPDH4wGeqSk9onHw4m902NJgpAwLkK0wlcv0l6P5Inh+AHFiRc/RUOx+FLQArJ1EWZv4DE+JhriJ2FWKZSLcbCQaDJQVjfPI4k67iN0iC6bCQZ0ruo647J9/sQhOAfMOCHiiY5iFVrsNhg9uOhpVpCyio9zHOAI52qBni98CZ9AP8UG83+mIv3NnsQYaf49/I38zreMCA1iAUFSkMxA8lYVNXUVYTZMh47PEXV6kU1Geh4v9vo00hQxzfIlwnGBprhpONapQLKrfpkyEZ8XhnZJw1XCUNNQFdcHFZf/sglDeFnVLE/9rR8kjnjPIhGmUhGB1onkIo23mQbW+eiupQK7eRVmSTos4Tcji5IFwfLcgzh/q9kCDR7EEkqvRtoBVB09pFsIMBK+0HAmAOYKGs0g0wkv1Ajv9KBY8n+aD0s518J1DkyJiPOjOfRXE9cXnp2eXR6cn+8cDAsNdMCDGMVROISginyWMAOscsI7c75ersXX1hu00bKtZT0g1iPCPqhkRBmOOTgZAVCfgG7xEKAI7Eh+9j2+7aA9Faj4guDvbnFHuuJywNMwIQmAdtrSA4M05YNYcduHk3m8lfewJz3NakjiMQ+6aRBD5qsWwZKkBjGBa0zbAgbXAvEZyanSlcNbdTE4cx3mxkuy/RdyEacKzwj6TYs1axZd7jeaHer+WaYlEz9MUCO2X0y99EMUoww/7Px/tnww+nZ+eXPZPDlGtkkcWDIsY5PrxwWD/+Ng/wO0RvLyaicnGGqDhbQ+Ne9i13BSy2k+2xcISmhQlUvMVaF3EEmpXGNzoCXtN3LD7VWQvFZFP/kCEcvGif3B6cngh3sFQEIIseoGwf9rroWsAmCr7fNAjW6bFxAJ3Q2EDVFsClhOtRxNtAFcU8SRKwRDvborbIL9HU90mgbjxQcrxYjj1GvOut+d5C+RZdAsrljQxIqjMIhiPpQVSvEwjQol4u9QzjMBekP3CaDgOski4n5S3bXaegCJmDIpGHw0V8FtNlQ1cxybqU1zci3wWpqCTJSBgXk/EdqdDUt0aBnkkYBPuAqiNtENLaB0hfvwRPW92Omv6mNpAabRIdQxI5tMrFH/w8j59GvADnk0P5Qw0F2k6bpHAxV/61LBpmE6mKQAD7g+ZU2y+Idfi/NL6iLJcvQmAe+5nRZg+JfDqKSiG93JMixEMc661BFDPWEl3fhnlAcYndIMy1t6I8gyYgweEmIr0sWd5cAfEbmg6RMwrgvQq93vluv/M0+TmVW7plfZK/ky73X5tzImnPU94rwtmGWKPrfdSNr4RWl47rBDkIeSOKZqIGHdQ8KB6bnRJNdtSN++UoqrCoyDp5da6tkY/YEMf4vftAqt2GHKJC3g7BawxLwYyRLCOnhASXx1buKB5YLTm0z2ZuMyZxMakFdB6EzXDiexIybtB/jBgRyyX9g/gWvHuZkcuzT3cYBq7j9AThDkYvGSY5GjNuYjgKBONn09PLy8uz/fP6oxM0tpch+VSHOYW/AOxJKUvEEyjacDUWijF4/YT4XjuR9E/Pz8998IfRe61166bMaiHJjrPN0Ct7TXvuutNMQiQo4B2Ex1GUfIdlrOl5ISfWnbOfz4//dw/Hxwd7rFromUp+UvAuWGUgS8+HcfDQPlDwRPYvZ+c6wIDV94ZkFqMig60IjaOx+/eWXJEDsvk8KtoNjbXcdvrwl63QXOCzQBWuG7NZ7eA0WZja11stSodR6LZeC/e/K/wjkEkR9meoE17LQEmKkpoWAwtbYE91bQfhFq/JcbB3R2YEtBtYYGGYqZtysEtMc3QrZOPgJZ0BP+hvLPFVG1MRrrAvRsTDDZNISdWU8jHb06BYpmw6ZbYBIrGsAewQTz8Hh1yhz8hPdKYC5rBILWiePEdB87j91mcRSCDh0Bf0igoSPyTGwu/u9okwDFugaKgMQeLC3Ti5f4RGF0ujxYkQtxYNKCjDGcsBOs6h9rAcsb2s/3LX8ABxz+2+M/9X/cHZDnYDf3bJqgdHCzBJ3sVVxmwCVETLOB/x7krrQu5mUVtdyyZa/OUWu6QNwFqLgEDRlqabVsKhT9S2E40lbNIFS8cQuZ9mhd7jf85BY7pnwHTHBwf9U8uB2en55fACcRoefaYgWzeQKzCEYsPbzccYaJNz68DAFGSR5NqoIsib/kwi6eFvzyvNOPBcwbBiAuQ6Udj0PRrmsvx6TCJ4ql83v/0eX9gbOEUrOmDS44lrmMkmqMpauN2A+fFY2JwbLFidgwlk5T5nzT9TJujYANDxGgGwALx+yzNZhPbCLYk0dNgOJ7B6WbG9kn0sADyWSxqrJXRwzPhnCACqNueuP58Hb5zTGut2aQm8cEXm2zGmbTsOytPxRF1DtRNbn4fAVNfW7ZBDM2Vs5T4XkksLRsDOJ6U9Z7kbrWz50/CubpxSLtiNsUgaoM6puMZiJvc92Z55tF7bxzfetzZG45jV/ZA5mHOeRKPk/YkeB5MAlTGFA7rvN/Z3N4ykjCK0aKEgpcYHHkSpdR4o85f2V1SL0rJUXrcanUEFn0rhdCJngD84AKN2oPTL2enF/3B0Zf9/wCBgFqITkvFJyw1YCqpcU/u0pUw2OVqsms2UYTLYS3ZkXBYk4Rq9Z/3P/fBZUVNUtuhOzKA/HR0LIVWOe1gxsZgafpP2DVVM8ymGJd33SkaIpM4z1FPuC7AERX8koxMc88LC98P4gmYjbkURWoxjlixiUc/s0gj8ydb0w35juwVSImX5FPkadiQM5+3L9AVbfex12LhKD/aNJmYINvMqlJQrhauKhQqV5rmKJ8QcXT8vzW6DYoOwkw6iMS0PAkyGGBEBtrYQeonjDHOtcvvGtF2bYJGYzOSwLMtd0P4OMKl+zBhPGVxEQGWJ7NC5xpkEBKgd2N9MMQdKNA/ctzDjFT+ZEYp606GchMIPSV7gRLjB1filWLFOHiKxKE2wBGGCq5li8Q0GdqovHsdQxoTLLDButlNe669ZKaY4H4bn74eH8uU50oFSkN5mcE0S8G1yL+tTxX14yC1bHWsQQfTOCQtBn9ZiU2J9v4ZPAYtIx3n4UivAb0o/OA9BhmJPTKTvDAoAhsoYaTCxzKkx+8VTmWkRWKaIWIX5yEmVoTZ7ZKZAbEcGHLhvc+tiKzSzC/jI6YLSpvjXWhkh6BD4gmZIkayV55yNfEggUWXbpRF0SCfBkPDiJFH1b+4QKHJcft4NLgdB8mDOmZw12DQg5YgvIwOLIhgWmBqSBHU9AGFEsA6iu9mGEMINCnVR0rqlzTIf0JxB94o5uTbzyOgBcxmsmlJqQI5fTALoRePaMdpqzyWMh5n6AoJIkiT30GKwjlGVvnqZSRUcGI4y0Bl9UY50MddTpAgAC7oQfGs3sJuVu1iCexK+EXvDkYbS+uV9VZWjfr+IISOBdiblYANJ9Nv41Zi7WU2GehZ49FoBp50rm207yOE6cSYgagEnglWF1wMYJLCn8vzAGNhPZgEf6QJuEqz5zam15DmZgkwaTxG+el3FnqPWhcBGWKmp56Bxv98Tp4pRmgZcp8TsYo4ViWG6zOgqmmVHALemowFgWQCfAYwB9B8Lhqctm+LT8BpGGQ1U/xm/QGcySyZoROuwCnZj/K89+kYXOkUIAQmABnTFvuFLHxYzvOaS9sWl7LQjnSKnUhhVWGL6qHSeyvGwlGyDK/WraiqGr2Vb1rZZpJZ5ekpeoGjBipD/CqwTmRsoLnRraa725gdtBs0rc0BRhUHMWcy4MCA2h9Rlua+89uV6NysNRyBzxTK8h3RmXe3wD4J8mEcq3cY+di+abfmO+BAqzqbRyy12RHuEyaqy+iJ7TX0Ehg/8Rp69tdmo5wWJ/OmVGVSIpjdT13VxMr/KZ5G8BsEJD1OgofITOPy2xlQVRBOQIDGd3dAIMRPBZvUQGjuBCNZvkyiEJeQ5JcmSC0z/K0UNBxDPWVrBWE4KNLBCKC+/c44ailTuksKqDziIJEkLmsbVAedUG6LrwlPR5ULC4r+gLpiGGTEGQw0yrLRu3YKWOHQM5j15ft6Fw41PfKSvgbfafTEG5/fOubwj+YE4Fyq6BeGwpfaiDcmj7XXxqPhDoVBNEkTsLTHaRCWYi0jao4rdRl4ulWP/HD/cn9weHQOjvbp+VGf8zL1rLonHRY2FME2x3DKD7O9H+5qPWRVwek/TrAwjXAIlDUAWxPOqDaZtEsI2hy9hKIOqczM8ai2EbKdTcDxFp3tbUtZzjIRZ+7son9w3r/kDamwhP0bLe63bZ3b0wGChnIHqXDJFR8EW3SAaA+EZRKNvSxIwnTikT6gU1ML014ovKfeLCdHJ1ERoCTGFdm2RyfccbSpD49mcCx6LiQC5qaH94O3tvAo/4s9AF60/O1lJJFjoUmsxQ6yfMaRKERRi7u5glmK8BK5ld5qs0iHNpKm8WhmQtWJolzSmdq/YCaaAQXrKYiL0mY03MuGjAlf9M9RW13I/BviteTlZQvbA2ZIH6PsxSV5gyUEQJcuyTJ6ww6glDKyxrFemFkpprk4/Xp+0DfrS0o/CyECki+hUiByblyluhGFTb1kyy5PkV+6aOsvqvZzmdkxF9GZ3Srjl2q3jg6ZWFmqaTGdEumFmidRlyTfAqRq8hvRAml4VDxE+arCu/PaMct4lLcgbqZEnor+GcRhm5KFAIdJVQwPt6ORzaW+S8iWHLzcoPzu1YhaLC1mIEpG0nzHMSLu+ESKC38xGik/LLY67H7JeZhg2IrkeUrnmzGvJArVZoD7itZMhF6uUW81QFkEEGJx8ihWcQm7Iaes+DkAw0ZH5iuNDIHkWpyJD1Xlm/+8J5GRuSlCznwZYtxsdasLuTMjFKvKUMyBkvOx6ItsOTT44MQwRmg35mf9/vnFDz+ItQVy6Ru/9o4Y31yWZlOnxiFeXC4XZsJMF2CWONSmZLn8dzXvvOt5655YrIxpoySpqSama5Da0wD2DXI7FOsyMUDw0WI65eI3aI+1uLKKe2A23XVRPGCMLowwKHYJD1ECBMAmGSon6SYof+nkdHDc3z/EiVTCq+l2Xykq6ixRgrF5JFT0O3wbE2TrN2vXtw2d3Lu+tS2DM0yM69xSGGGI/zYyY+iSf+Sh09NAp/Zs71z+BCdKLe+9IRNbb+P1KM/M5inlj49PLy5doBVVScjrSGvGFHbqwKtLf/fMm9rwR7OPK9rLvduVDMJ1UW7h+vP1xTtHZ0KukzKdOuMYlGFvaMxS+YaiqG8QEzmUaicBSgnliK3Eaom8CraE5gNZK2OIHNO5BtRZ+J//bVYd/Hp6CYRLJ8CGgpxHICYbcxy+55osvGiLA6Q9sPBzdvFBP6yLw5MLgWofcIJlzlgd1DbBq2s0rotyQLfj4YJTF6Ln7TsXFMzGylB2NeRO2w6JnAp11IUtyFkloyvFV07Adw/SEcHMisaRtRKmLKIoFYWQHwVimmpyDGHr/68oTwQbgWIlauVZtsSNku5qQzIQgCtjpYmKRADigKnb4giBQl9qjFmkpWqHaAxyyuVkc04wq5JeHVegIl4uJ1sn3D+lszFW22FlDpXYKoJKEzVEIrItGgym9jwr6xnHhejwG2vqOMx0NpEZ6rgr0SCs+WLt6g1InmtxgxUEipElv2AX2+Qbu1KrTMybJuOX6vmvi9sXEYdte8WxyfF/WapVeEIdnJI/2FapXlYYozohrN6nCoBJmkWS3gGLTLTg8laPE44Da9GRT0KAg4NBoBQmcEqwkxJGwjqw5xAQn3C4Xhn1WGtntsKZNGXgOqILUEI2tPnQ2tQbsNDmvB2BRAvjdgCPurQruAviBMEYg6L3HV1TxdTH0d+ctVRcvLhUeKaOX78No1EwG2P2iaZxZG1zg54I6eOoiORsfwKqI/r/dXRp6bGAvL820OeMJdlIm1ZLZdNlp7qO8L8/mSLlLtIxe6k4/RoJg+b/F0ulauWqGz0/FdtUCzFV1hxAE4eER6QtqsirrG46guB1xaMXmd5E83K3gyadzLaA1a7p2pQgIdAnpWyifJomlHfBUC+IhybjUuct5IiWLNDQ865KqJZW1lwbStIKJINrRf0A4Ni0+7R7C1BMpLLX2+JMp2qrlENSNKnarPc9JOmIu5Wp0sb84uCX/pd9Vm+KmZc1EOV5K5PKOh0pX+R0LtfoiIacFdNFpbDs6sSKICKcTdvTFKTzi4/GYgDYQsdWTYm4MKsB7CqsdhnQ4fK+GqXnbAqls2I6K8Q0S4G8J7lZBER09Kc51u9FBID0aCkMjUhzV+7PdRVYrapZRv1VKm/ZklJTa2NKQwHMlHA6k7cEa1acUw5qECITwLZ+jzXhZMsqFLzzJeuJZmPOc/3tb2sNtPQWQNqS/7hBOrgSQWqGioooSYogKDvpDLyGiXOBhovOAXZtZlcPpuJtc4292f5d47eGTca3Tt6bhqoMEJlFOmXu1owbstQB7QWQs19JBnZCNfFcT/Rl/2T/P2DZs/2Li3+cnh9iVQpolyCcxMke1iWujJ29WpS2c/OL0UT0OkDrAlx297NwRVlhs9vpdDzpl+bi2nIpHuDCwCgZoq1k//HwC3REUjRFSwVqox7n8+AXMEUuwEuFuUJZoNA4OP56ARbxWxr1K5e0+L12r915m0cAJYjzsywt0mE69oEb+wdfz48u/3twdn56eXpweuyeHYPzd9n/r8vFW2Ds8QEwPdh74DmRkIedSpejL5xDQO2b12CMCZMXvIILsDsK1yR3gQKNM4aBqe+l08K891QWPTSwvQwuyOsy+JJi3Jj4i5OYov/l22FYPuiLwCzzYXGk20lcmPUoJcHghKOoANtW3iCzdRy9nJJ+IccOkcPxwWuo+Pd/23rFWvWFqJb1tF8mYwwQ167mLHdS2KhX6WAhwIopFa7qq2O8V7TZYTQn8qvTsto1KiX49tkIKwHMaKvKViBzYWNb9JMxOIJsnbNDwKXOGKDDdyBAwtkQyRztebahZIbFAx2NBZ+IbaQTLG9WlTjLaRt5XaRjPY/ywV2WPo3y5Qt1yyFj7E0PwDVUyzkFGh0DFQKLOssTSDFezqEDXCz9cq7u1s9MLxwZwxvnkyjIsc6AssdlkFd89MWOvnZOVSMY9GMo8dacCmbS/bpa++ej4+OV2qq25nQYGcmvFpDZzqZx1R03TVp9jHdNy2F5/EdkjPJAarVaX7R0k4ckSUQO4gqskXAxECQ1mM1l9L3yfjfeOpL3uYcCvCgZ4S6Ra0iEcQzc6e/u6Ks9Zt1OWebCvbYQmO9u3ecJWy1VpKPRWdc08pLgv1UlVMtEmEqrcgmHS01q+mpl5Q7XAoraxGb8BbNHFWilgqA6H1dqYaNQUN+3rhDwv65vR8L8ogSDYsJR3Q6aicZ2jCu6cPiCDoI0Mlc2MmxLUK8o4FrUOG9FYmGZDT3kBbyrrUrBy3uhWHDlkpiTwW2kvEoDF5OvKg78RgF3KdZL/VVba2Vp85SS7+7vujTMqHis0cxqvJlFcoQ/9qXK20dVBTyOdVolx/3NpqTYtWVJiURLdvSrNzn0UmW423R2WD/iOL6cz7NTIaqlbXdZ5KKXa1AvY2hp7NJSMmtJVk95nUqH0U2DtjpQJi26mGLm60hanvBk9Eovb8xICUyWyWZKExG7bERjeauernaPUSKTfipc8XuwGvJhMI0YCFXggWZo8+q3vZu11l7zKnD/gB/NPdH6e7O91vLs6669J+Y2Bcrgl33ds9eFzfcq8fG9vfCcasC/pfAnN7Jhr1zawYs4nv3WXh7PA+fX9mx6bWNt4bq4tvMoyvHpqjHv4S2udbG4ofe4OWyY043LfIEvEQLujL9uyOkzQCjNcNr/1dXeMCmy8d7Njefd4RWhq+tr+8a7vn7r3Tka2wZpM4QqyrV8CygFYSKNYoGAK+rfw5yK7KSF7by3596DqVDcv8BL1HX3oBt1aUl5hH9ez0qcrR7GWLqGF+x3VaRA3vNl8QoWp/PbNVZKOIYepbv2/0zBAArGJHBusT7WCK5Cn15H5aMUUS6V12vn3apQoL6SBb6PojoWr/T9AXGtLu+C1yMtarr6J7wVRT2UYFxdoVONCWlDEr00Zei9RBhrL8smlw06ObqqIE2g9BHVYzjUB/0vKoozHL72mg4KDVhheezfVU3vV8H38jL6Wg1LcM7B1QJLlXSyKX24FL8aG/srwSsTI/PaDRuFzp5dPckV9+nUhTvgcLngNRW6ZdEdZkSzKFwXtzOsZI1yEw489kpIeikQXamxb5XHtHRV7CHBoLSCuZrBWn05rx4CrQ6zFqXganhtcZgqwEkzppmQZVt4E1PaX7z3tld+nIcIR1VIrLIru2zC73a0DaEKZBB/K/v/ILA0cJWDpL5LUiNIs3owDGEHuaUoTT6LAdgxH5p34ELBKgGOzB/fo6zCC7Wuji8s7JZR3o+XmtUEcWI5KFe6nfYa/tnu8d9d+NvCm5SNZkxfMZIDVGxXPnq2yoLI7dNFXmhJx48R5idAkMquKE6BtJM7kPx4IkTmKscGGDAuH1e5p5ZYm+Xq4xNUQGYYRBxsqhpPlcsZQJ9c9KhvhszyxUJ/4kAKd2Uw8yrL39OSMXRpcPjCOY+0edvsbmy3HCPczb3e+U5bnIEQBhf8BWOWqHkm0STNXtpOeRm5FBhMRoim2RSVEU+z58prNQsZopYQV8w4giUXHHnVBFN7T2Sz+sKM3M0B8t5iIeANBp4OKO6pGs9okvYJYHblpZqWpLIe0tfaWYCEj2S1NkskyCB+WPbBsX+druUR7D2El1dk7jGssrBWdmlxYB0enP4zprVEswOobhn3wZNUpImLmglYD8Hizarb7npBSWcq32Ggj79l4a+4goor4PdOqt8EYIUbDMeoNSu3qdf0C5VHUc9r7l2WzqbmC5ls029GERx3FpUvwEZwwxjtbABfjeKLhsY0Zu1M9U6tAQuwJuWsKHRXLkD5IlcJVWMdNUTFbVoKSY352fnp4dcDsKj4sylug1sWxmAOabYk+nryJOQMIHnUaUilyA22vK+L4a7GGqamXbdZnsirvoHYelVQgS5TmKfEQsmAeCnBZe+7u0dgLEB+8ULVi8XQg9rFO9FdkEiW32EoS/xnSSxrS/UHIw4n4Em+Z9rPixC/NIexPDZ+QvnXCO21ZeZAfPggnP7pJ8e6+gqz3lj7I8xVypsWspP1jyApcr/2vSDdenXBP26s8wg/e0FTIHfgh2Os/nM0xI8P+C5dn8xvY/OrUvVPR1iXfAECR1xEQ7/bmQCBXx3xPm8Ikij8+cWfzMZF7GLou12gIiss2MW/j4/Kjr6BlGXsWXgf/3S0qqVECiMAOvqrESAHrMKdFHR+KU8smCkJgyw85eiWNL7fSf6w+sljnKXJBDTxJ6y1dWnbUfn230FTlRraoUlHKFeW8HXOJm7+BcV3/inNfLovtgopZ1m0Gi/m/a6/BLS8jsvV421yHjVcc3sM7o+LMj3N0DdFKQ6+KUm0DJrIQSXpiy7rbTzF5+7uTru70+60u15vC9/LLLMrjQl3CpyZo+c4t29BIlfH9Ha83iaOwkgmNPW2FzeLf59KMQz9r3HtXyZB80Mff4lfjTuXqxlWEW4wfgpe8j8l2n8dJ+U1P4Ms02kEjILfvquTpcbEMYZfT04p1yAvZNPyS5exjS0vX9gushdX2fIlJMZFtFr/pU+vlbXVVxgc/dYn0TgF+meoWTVQb10GFnwHdZRj6eCD7/Qco7rS+OhCb7ezC201teo7FdXmWHQLAKaVtx75xgrfTDFKtuXWuWhCqFIBlbYWKgfnWNVvnvlO2cL3uHyHtx2OHMv4xqPv3A6D9xu72+BNbu9uuFvb3Y671ekGbm93q7O9ubOzNdwZOhb53jgHlsJZny4u93+WG4O1JFvn60kaoGMLf1HcAlD/oCrTbm/j/eYe/Q/g1C6Y+M4fD5QnFfC3eE5ciqSU5dSOVUlwOX+eYytH0DV99fUET3ZxgSP3Hnvt9532xk/5fdDb3NqLNnbDYKfX2RoO3+8Mt6LecHd3GG1sd3c3NqNotBtuR6PRdni71ekEu7sbo3BjczuMdm63N7d63QhxWguuw670BxZk1awlCyN8R5d8uPr7KjGpKDx0seFY530A/wgTkL5zXxTTfM/z7uLifnYLjEnMOxrPsHInAd30zBfhaNdfjuCQer3h9k7Y3X5/29ndfh9t7+52Ozu7nZ2trd2tzdFoFG5uDoNgE2hU5zmBXqYu8IgbJy5+e85CD9B3GM29tlyjTff8QPIAdWO1perQXerATLDOzRvfaOZZZH3n9+bq7nS/MxW0OiSD/g+3cJ+l0VsAAA==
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
runcmd:
- bash /etc/kafka-node/support.sh
- kafka-node units
