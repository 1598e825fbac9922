#cloud-config
# kafka-cloud-init: broker 3 of prod, kafka-3.example.internal, launch dfb71fcc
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
          ZOOKEEPER_SERVER_ID: 3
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
          KAFKA_BROKER_ID: 3
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181,kafka-1.example.internal:2181,kafka-2.example.internal:2181
          KAFKA_BROKER_RACK: ap-northeast-2c
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-3.example.internal:29092,PLAINTEXT_HOST://kafka-3.example.internal:9092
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
        networks: {default: {aliases: [kafka-3.example.internal]}}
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
          SCHEMA_REGISTRY_HOST_NAME: kafka-3.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      ksql-server:
        image: confluentinc/cp-ksql-server:5.3.1
        container_name: ksql-server
        depends_on: [broker]
        environment:
          KSQL_LISTENERS: http://0.0.0.0:8088
          KSQL_BOOTSTRAP_SERVERS: broker:29092
          KSQL_KSQL_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KSQL_KSQL_INTERNAL_TOPIC_REPLICAS: 3
          KSQL_KSQL_STREAMS_REPLICATION_FACTOR: 3
          KSQL_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
          KSQL_KSQL_STREAMS_ACKS: all
        ports: ['8088:8088']
        restart: unless-stopped
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA6U8W1vbSJbv+hUVjTuyCbJsE64dZZoGZ5sNAT4gPbsLtD9hyaDBltySzKWN97fvuVSVSrKT7pl9SLBUt1Onzv2cUl4EWTGYPIzyZkvMrcd0PJtEgzzK4mAs7EbXFh/hz5fPny4GX/bPP/fPbfH6KopsFln5SzK0FpbR5ntRMfQegtFD4CZpGHmjNJsERREnd9ZTkNMygzgpoiybTYsopCXH6RCW4hUt/uM3msuAtHDhLCpmWWLdZdFUuL/nz9DCXew6lG/fiit418yiIBzcR8+8mW5vS3RbtvBFpytuAHrVTKCkoXD3E+EWz13h/hNG9GzhnsDfDZuH486FGwpHODB2FCfh4PZlMJvF5lbCOH/ILfofNnI7fohh2qHwwujRS2bjMcwvvn49OvTtxvzX0+OvX/oDfASMJdECFkwF9IyHEW34SjT+DtD2xA0+Rc9xYcUj0Ww2mk9D4T6JDx8+AGi0GGDoI2yu9aMo7qPEGgUxIC6PHqNMASXug8cIWuNc3GbpQ5Q5OUHSFodREQzvcaAYptMXESQh4Po2TYs90WiOc9gF7DtJxcn+l/76Rf/8aP9Y8LKAlOcgu8tbNiDEiob3qQbIwFESTKIajnAjiP5xnMDkEYyaH/Z/PTroe3noPT+GC1vuRB46zA70RENFnEh8Pk6itaT7owhTnI5OnLFHK0pIbDpxPf/faCig+kYuYABtG6uFcCDyUXRhL8bEtBVcXMShOywyONRbTSKIeDjwbqf3Hh7vYYv4uNEryee6AyT0KoazAh894Y7ERnWBvI6s7259xZYZ+nHOnQGdf7cWovexJMMqr/Ny5TnLI5ZbYn5LhQNjrjrubuCObtaQBYb30fBhQKc9wLMMbsf1Y84ZbGQSzRR6oSlTlHCPRG9zd73X6bUqO2VCUsf7hmbxK0xNm0Xkdrckw9gN7CVP3GAwz3PNQ2f+aPBKuZglCn4i/knwIm7rvMIYa4vzaBrEmUA4mW/iom1ripFCJQ8m03HlHPNoWKQZzAePD/KPJV+SpIBnOB3hundRkf+xJPV4HPRsqpk82HirZYWhiEc+ndVt7ne3PgMTz5LC3+z2RF4ExSz3UbgYUy2PyB/iKU4tgXPF1vtW6xuj8YSoHx7R+87ultjp7vZAUOTR76Ijylk8ASDANOa8IKFaTLSrYbAb1NWWe+h+aweM6jgfSDqeYHepU+j3NAVVA1oCNcPp15PLUiegUJpgGxA6Uobu0VqmGiWWbzS1j+IxcM1LXkQTWgwIU02oVzL4DFd9I4ARVzVWaBGlL04ueHIRFIKHgNzOBfaJQiQ+FMtMbwukrAfe+oD2y9t/CIE83ale0roSLtITMB5oOHO7pFYkK/BawzQBCZbkBEou0oS0QgZrEle2xZeUlEg0ARiG96DeM/EuLnenzIOFdf71xPeyWWJYBNbF5f5l/8JvQJsHm5zmFu5mAPDH4wGeqSk9onHw4m902NJgpAwLkK0wlcv0l6P5Inh+AHFiRc/RUOx+FLQArJ1EWZv4DE+JhriJ2FWKZSLcbCQaDJQVjfPI4k67iN0iC6bCQZ0ruo647J9/sQhOAfMOCHiiY5iFVrsNhg9uOhpVpCyio9zHOAI52qBni98CZ9AP8UG83+mIv3NnsQYaf49/I38zreMCA1iAUFSkMxA8lYVNXUVYTZMh47PEXV6kU1Geh4v9vo00hQxzfIlwnGBprhpONapQLKrfpkyEZ8XhnZJw1XCUNNQFdcHFZf/sglDeFnVLE/9rR8kjnjPIhGmUhGB1onkIo23mQbW+eiupQK7eRVmSTos4Tcji5IFwfLcgzh/q9kCDR7EEkqvRtoBVB09pFsIMBK+0HAmAOYKGs0g0wkv1Ajv9KBY8n+aD0s518J1DkyJiPOjOfRXE9cXnp2eXR6cn+8cDAsNdMCDGMVROISginyWMAOscsI7c75ersXX1hu00bKtZT0g1iPCPqhkRBmOOTgZAVCfgG7xEKAI7Eh+9j2+7aA9Faj4guDvbnFHuuJywNMwIQmAdtrSA4M05YNYcduHk3m8lfewJz3NakjiMQ+6aRBD5qsWwZKkBjGBa0zbAgbXAvEZyanSlcNbdTE4cx3mxkuy/RdyEacKzwj6TYs1axZd7jeaHer+WaYlEz9MUCO2X0y99EMUoww/7Px/tnww+nZ+eXPZPDlGtkkcWDIsY5PrxwWD/+Ng/wO0RvLyaicnGGqDhbQ+Ne9i13BSy2k+2xcISmhQlUvMVaF3EEmpXGNzoCXtN3LD7VWQvFZFP/kCEcvGif3B6cngh3sFQEIIseoGwf9rroWsAmCr7fNAjW6bFxAJ3Q2EDVFsClhOtRxNtAFcU8SRKwRDvborbIL9HU90mgbjxQcrxYjj1GvOut+d5C+RZdAsrljQxIqjMIhiPpQVSvEwjQol4u9QzjMBekP3CaDgOski4n5S3bXaegCJmDIpGHw0V8FtNlQ1cxybqU1zci3wWpqCTJSBgXk/EdqdDUt0aBnkkYBPuAqiNtENLaB0hfvwRPW92Omv6mNpAabRIdQxI5tMrFH/w8j59GvADnk0P5Qw0F2k6bpHAxV/61LBpmE6mKQAD7g+ZU2y+Idfi/NL6iLJcvQmAe+5nRZg+JfDqKSiG93JMixEMc661BFDPWEl3fhnlAcYndIMy1t6I8gyYgweEmIr0sWd5cAfEbmg6RMwrgvQq93vluv/M0+TmVW7plfZK/ky73X5tzImnPU94rwtmGWKPrfdSNr4RWl47rBDkIeSOKZqIGHdQ8KB6bnRJNdtSN++UoqrCoyDp5da6tkY/YEMf4vftAqt2GHKJC3g7BawxLwYyRLCOnhASXx1buKB5YLTm0z2ZuMyZxMakFdB6EzXDiexIybtB/jBgRyyX9g/gWvHuZkcuzT3cYBq7j9AThDkYvGSY5GjNuYjgKBONn09PLy8uz/fP6oxM0tpch+VSHOYW/AOxJKUvEEyjacDUWijF4/YT4XjuR9E/Pz8998IfRe61166bMaiHJjrPN0Ct7TXvuutNMQiQo4B2Ex1GUfIdlrOl5ISfWnbOfz4//dw/Hxwd7rFromUp+UvAuWGUgS8+HcfDQPlDwRPYvZ+c6wIDV94ZkFqMig60IjaOx+/eWXJEDsvk8KtoNjbXcdvrwl63QXOCzQBWuG7NZ7eA0WZja11stSodR6LZeC/e/K/wjkEkR9meoE17LQEmKkpoWAwtbYE91bQfhFq/JcbB3R2YEtBtYYGGYqZtysEtMc3QrZOPgJZ0BP+hvLPFVG1MRrrAvRsTDDZNISdWU8jHb06BYpmw6ZbYBIrGsAewQTz8Hh1yhz8hPdKYC5rBILWiePEdB87j91mcRSCDh0Bf0igoSPyTGwu/u9okwDFugaKgMQeLC3Ti5f4RGF0ujxYkQtxYNKCjDGcsBOs6h9rAcsb2s/3LX8ABxz+2+M/9X/cHZDnYDf3bJqgdHCzBJ3sVVxmwCVETLOB/x7krrQu5mUVtdyyZa/OUWu6QNwFqLgEDRlqabVsKhT9S2E40lbNIFS8cQuZ9mhd7jf85BY7pnwHTHBwf9U8uB2en55fACcRoefaYgWzeQKzCEYsPbzccYaJNz68DAFGSR5NqoIsib/kwi6eFvzyvNOPBcwbBiAuQ6Udj0PRrmsvx6TCJ4ql83v/0eX9gbOEUrOmDS44lrmMkmqMpauN2A+fFY2JwbLFidgwlk5T5nzT9TJujYANDxGgGwALx+yzNZhPbCLYk0dNgOJ7B6WbG9kn0sADyWSxqrJXRwzPhnCACqNueuP58Hb5zTGut2aQm8cEXm2zG4UzTCI2BOpvp+d38PgLOvbZs/WqvitESFI3UlRTRsjFK40mB7kkWVuA/fxLO1Y1DKhRTJgblGiQwHc9ApuS+N8szj9574/jW487ecBy7sgdyCLPHk3ictCfB82ASoMalmFfn/c7m9paRaVHcFCUUocQIyJMoRcMbdcjKuJLKT4qH0q1WqyOw6EAphE70BODsFmi5Hpx+OTu96A+Ovuz/B3A9qho6EhWEsNSAqSS5PblLV8Jgl6vJrtlEUSfHrmRHwmFN3KnVf97/3Ae/FNVFbYfuyADy09GxlEzltIMZW3ylfT9h/1PNMJti8N11p2htTOI8R2XgugBHVPBLsiTNPS8sfD+IJ2Ab5lLeqMU4LMV2HP3MIo3Mn2xNN+QgsukvxVqST5FxYUPOfN6+QH+z3cdei4WjnGXTLmKCbDM/Smm4WoKqeKdcaZqjEELE0fH/1ug2KAQIM+lIEdPyJMhggOH+t7GDVEIYSJxrv941QurazozGZriAZ1vuhvBxGEv3YcJ4yuIiAixPZoVOKMhII0DvxvpgiDtQan/k4IYZjvzJDEXWPQnlCxB6SvYCTcUPrsQrBYRx8BSJQ22AwwgVXMsWiWmyplFD9zqGyCVYYIN125r2XHvJTDHB/TY+fT0+lnnNlVqShvIyg2mWgv+Qf1tpKurHQWrZ6liDDqZxSKoK/rKmmhLt/TN4DFpGzs3DkV4DelGMwXsMMhJ7ZAt5YVAENlDCSMWIZdyO3yucynCKxDRDxH7MQ0ysCLPbJTMDYjn648J7n1sRWaUtXwZBTD+TNse70MgOQYfEE7I3jIyuPOVqdkECi37bKIuiQT4NhoalIo+qf3GBQpOD8/FocDsOkgd1zOCTwaAHLUF4GR09EMG0wPyPIqjpAwolgHUU380wUBBoUqqPlNQvaZD/hOIOXE5MvLefR0ALmLJk+5HyAXL6YBZCLx7RjtNWeSxl0M3QFRJEkCa/gxSFc4ys8tXLSKgIxHCWgcrqjXKgj7ucIEEAXNCD4lm9hd2s2sUS2JUYi94dGgnl0nplvZVVo74/CKFjAfZmJWDDyfTbuJVYe5lNBnrWeDSagbuca0Ps+whhOjFmICqBZ4LVBT8CmKTw5/I8wFhYDybBH2kC/tDsuY05NKS5WQJMGo9Rfvqdhd6j1kVAhpjOqaeZ8T+fM2SKEVqG3OdsqyKOVdnf+gyoalolh4BLJgM+IJkAnwHMATSfiwbn5tviE3AaRlLNPL5ZZABnMktm6GkrcEr2o2TufToGfzkFCIEJQMa0xX4hqxuWk7nm0rbF9Sq0I51HJ1JYVb2ieqgc3oqxcJQsw6vFKap0Rm/lm6a0mUlWyXgKUeCogUoDvwosBhkbaG50qzntNqYA7QZNa3MUUQU7zJkMODBq9keUpbnv/HYlOjdrDUfgM8WrfEd05t0tsE+CfBjH6h2GN7Zv2q35DnjJqpjmEetpdoT7hNnoMkRiew29BAZJvIae/bXZKKfFybwplZKUCGYfU5cusfJ/iqcR/AYBSY+T4CEyc7X8dgZUFYQTEKDx3R0QCPFTwSY1EJo7wXCVLzMlxCUk+aUJUkv/fivPDMdQz8taQRgOinQwAqhvvzOOWsq87ZICKo84SCSJywIG1UFnjdvia8LTUXnCgkI8oK4YBhlWBgONUmn0rp0CVji+DGZ9+b7eheNJj7ykr8F3Gj3xxue3jjn8ozkBeJAqxIXx7qU24o3JY+218Wi4Q2EQTdIELO1xGoSlWMuImuNK8QWebtXtPty/3B8cHp2DN316ftTn5Es9de5Jh4UNRbDNMWbyw2zvh7taD1k6cPqPE6w+IxwCZQ3A1oQzqk0m7RKCNkcvoahDKtNvPKptxGVnE/CJRWd721KWs8y2mTu76B+c9y95Qyr2YP9Gi/ttWyfwdBSgodxBqk5yxQfBFh0g2gNhmURjLwuSMJ14pA/o1NTCtBeK4ak3yxnQSVQEKIlxRbbt0Ql3HG3qw6MZAYueC4mAuenh/eCtLTxK8mIPgBctf3sZSeRYaBJrsYMsn3EkClHU4m6uYJYivERupbfaLNKhjaRpPJrpTnWiKJd0OvYvmIlmQMF6CuKitBkN97IhA78X/XPUVhcyyYZ4LXl52cL2gBnSxyh7cUneYJ0A0KVLsozesAMopYwsZKxXX1YqZi5Ov54f9M0iktLPQoiA5EuoFIicAFf5bERhUy/ZsstT5Jcu2vqLqv1cpm/MRXT6tsr4pdqto0NmT5YKV0ynRHqh5knUJcm3AKma/Ea0QBoeFQ9Rvqrw7rx2zDIe5S2Imylbp0J8BnHYpmQhwGFSFajD7Whkcz3vErIlBy83KL97NaIWS4sZiJKRNN9xjLA6PpHiwl+MRkoCi60Ou19yHiYYtiJ5ntL5ZswriUIFGOC+ojUToZdrFFUNUBYBhFiBPIpVXMJuyCkrfg7AsNGRSUkjDSC5FmfiQ1VJ5T/vSWRkboqQM1+GGDdb3epC7syIt6paE3Og5Hys7CJbDg0+ODGMEdqN+Vm/f37xww9ibYFc+savvSPGN5el2dSpcRyXo69mVkxXWZY41KZkufx3Ne+863nrnlisDFyjJKmpJqZrkNrTAPYNcjsU6zL6T/DRYjqv4jdoj8JMhPiOintgytx1UTxgjC6MMCh2CQ9RAgTAJhkqJ+kmKH/p5HRw3N8/xIlUVqvpdl8pKuosUYKxeSRU9Dt8G7Ng6zdr17cNncG7vrUtgzNMjOsEUhhhHP82MgPlkn/kodPTQOfvbO9c/gQnSi3vvSETW2/j9SjPzOYpJYmPTy8uXaAVVS7I60hrxhR26sCrS3/3zJva8Eezj8vWy73blTTBdVFu4frz9cU7R6c7rpMyZzrjGJRhb2jMUo2GoqhvEBM5lGonAUoJ5YitxGqJvAq2hOYDWRBjiBzTuQbUWfif/21WHfx6egmESyfAhoKcRyAmG3McvueaLLxoiwOkPbDwc3bxQT+si8OTC4FqH3CCtcxYAtQ2watrNC5+ckC34+GCUxei5+07FxTMxvJPdjXkTtsOiZwKddSFLchZJaMrFVZOwBcM0hHBzIrGkQURpiyiKBWFkB8FYpoKbwxh6/+vKE8EG4FiJWrlWbbEjZLuakMyEIArYzmJikQA4oCp2+IIgUJfaox5w6WShmgMcsrljHJOMKu6XR1XoEpdrhlbJ9w/pbMxltRh+Q3V0SqCShM1RCKyLRoMpvY8K+sZx4Xo8Btr6jjMnDWRGeq4K9EgrPli7eoNSJ5rcYNlAoqRJb9gF9vkG7tSkEzMmybjl+r5r4vbFxGHbXvFscnxf1mqVXhCHZySP9hWKVFWGKNiICzRpzT/JM0iSe+ARSZacHmrxwnHgQXnyCchwMHBIFAKEzgl2EkJI2Ed2HMIiE84XK+MeiyoM1vhTJoycB3RLSchG9p8aG3qDVhoc96OQKKFcTuAR12/FdwFcYJgjEHR+44unGLq4+hvzloqLl5cqi5Tx6/fhtEomI0x+0TTOLKAuUFPhPRxVERytj8B1RH9/zq6tPRYQN5fG+hzxpJspE2rpVLmslNdR/jfn0yRchfpmL1UnH6NhEHz/4ulUrVyaY2enypqqtWWKjUOoIlDwiPSFpXdVVY3HUHwuuLRi0xvonm520GTTmZbwGrXdG1KkBDok1I2UT5NE8q7YKgXxEOTcanzFnJES1Zh6HlXJVRLK2uuDSVpBZLBtaJIAHBs2n3avQUoJlLZ621xplO1VWoeKZpUbdb7HpJ0xN3KVGljfnHwS//LPqs3xczLGojyvJVJZTGOlC9yOpcLcURDzorpolJYdnViRRARzqbtaQrS+cVHYzEAbKFjq6ZEXJjVAHYVVrsM6HANX43SczaF0lkxnRVimqVA3pPcrPQhOvrTHOv3IgJAerQUhkakuSv357oKrFbVLKP+KpW3bEmpqbUxpaEAZko4nclbgjUrzikHNQiRCWBbv8fCb7JlFQre+ZL1RLMx57n+9re1Blp6CyBtyX/cIB1ciSA1Q0VFlCRFEJSddAZew8S5QMNF5wC7NrOrB1PxtrmQ3mz/rvFbwybjWyfvTUNVBojMSpwyd2vGDVnqgPYCyNmvJAM7ocJ3Lhr6sn+y/x+w7Nn+xcU/Ts8PsSoFtEsQTuJkD4sPV8bOXi1K27n5xWgieh2gdQEuu/tZuKKsqdrtdDqe9EtzcW25FA9wYWCUDNFWsv94+AU6IimaoqUCtVGP83nwC5giF+ClwlyhLFBoHBx/vQCL+C2N+pVLWvxeu9fuvM0jgBLE+VmWFukwHfvAjf2Dr+dHl/89ODs/vTw9OD12z47B+bvs/9fl4i0w9vgAmB7sPfCcSMjDTqXL0RfOIaD2zWswxoTJC96zBdgdhWuSu0CBxhnDwNT30mlhXm4qix4a2F4GF+SdGHxJMW5M/MVJTNH/8u0wLB/0bV+W+bA40u0kLsx6lJJgcMJRVIBtK6+J2TqOXk5Jv5Bjh8jh+OA1VPz7v229Yq36QlTLetovkzEGiGv3b5Y7KWzUq3SwEGDFlApX9dUx3iva7DCaE/nVaVntGpUSfMVshJUAZrRVZSuQubCxLfrJGBxBts7ZIeB6ZgzQ4TsQIOFsiGSO9jzbUDLD4oGOxqpOxDbSCdYwq0qc5bSNvBPSsZ5H+eAuS59G+fKtueWQMfamB+AaKticAo2OgQqBRZ3lCaQYL+fQAS6WfjmXcOtnpheOjOG18kkU5FhnQNnjMsgrPvpiR98tp6oRDPoxlHg1TgUz6RJdrf3z0fHxSm1VW3M6jIzkVwvIbGfTuM+OmyatPsYLpeWwPP4jMkZ5ILVarS9auslDkiQiB3EF1ki4GAiSGszmWvleeYkbrxbJS9tDAV6UjHCXyDUkwjgG7vR3d/T9HbNupyxz4V5bCMx3t+7zhK2WKtLR6KxrGnkT8N+qEqplIkylVblpw6UmNX21snKHawFFbWIz/oLZowq0UkFQnY8rtbBRKKgvVVcI+F/XtyNhfjaCQTHhqG4HzURjO8Y9XDh8QQdBGpkrGxm2JahXFHAtapy3IrGwzIYe8gJeyFb13uXlTyy4cknMyeA2Ul6lgSvGVxUHfqNKuxTrpf6qrbWyfnlKyXf3d10aZlQ81mhmNd7MIjnCH/tS5RWjqgIexzqtkuP+ZlNS7NqypESiJTv61esaeqky3G06O6wfcRzfwOfZqRDV0ra7LHLRyzWolzG0NHZpKZm1JKunvDOlw+imQVsdKJMWXUwx850jLU94MnqllzdmpAQmy2QzpYmIXTaisbxVT1e7rCiRST8Vrvg9WA35MJhGDIQq8EAztHn1297NWmuveRW4f8CP5p5o/b3ZXmt59nXX3hNzmwJl8Mu+7tnrwubLk/j43l54TjXg31L4kxvZsFcu7eBtG89+ay+P54Hza3s2vbaxtnBdXNt5FOX4dNWY9/Cq1rpY3NB73Bw2zOlaZb7AlwgBd8ZfN+T0GSCUZjjt/+pqb5gU2Xjv5sbz7vAe0NX1tX3jXV+/9e4cjW2DtBlCFeVavuqTgjCRRrFAwBX172FORXbSwnbe23PvwVQo7l/gJeq6e9CNurSkPMI/r2clzlYPYyxdw1v0uypSIC/zsngFi9P57RorJRxDj9KF+n+mYAAFYxI4t1gfawRXoU+vo/JRiiiXyuu1825VKFDfuwLfR1Edi1f6yIC4Vjd0weuRFjXd7xPeiqIeSjCurtCpxoS0IYlemjL0XiKMtZdlk8sGnRxdVZAmUPqI6jEc6oP+FxXFGQ5fe00HhQassDz276qm96vgy3cZfZKGJTjn4GqBpUo62ZQ+XIpfjY39leCViZF57RqNQmfPrp7kiktz6lYdcLhc8JoK3bLoDjOiWRSui9sZVrJGuQkHHnslJL0UiK7U2LfKY1q6D/aQYFBawVzNYK2+gVcPgVaHWYtScDW8tjhMFeCkGdNMyLItvG4p7S/ee9srv8BDhKMqJFbZlV024Xc72oZQBTKIv5X9fxBYGrjKQVIfH6kRpFk9GIawg9xSlCafxQDsmA/NO3ChYJUAR+aP71FW4a1ZV8cXFnbLKO/Hm8tqgjixHJQr3U57Df9s9/jvLvxt4XXJRjOmTxXJASq2Kx89W2VB5Pbpti60pOPHCPMTIEhlVxSnQNrJHUh+PBEic5VjAwwYN4yr3FNLrM1y9YUJKiAzDCIONlWNp8rlDKBPLnrUN0Nm+WKhv2MghbsymHmV5Y9myRi6NDh84ZxH2rxtdje2W44R7uZe73ynLc5ACIML/oIxS9Q8k2iSZi9tp7xxXAoMJiNE02yKyoin2XPltZqFDFFLiCtmHMGSC468aoKpvSeyWX1hRu7mAHlvsRDwBgNPBxT3VI1nNEn7BDC78lJNS1JZD+lr7SxAwkeyWpslEmQQPyz74Ni/TtfyCPYewssrMvcYVllYK7u0OLAOD07/GdNaotkBVLeMS99JKtLERc0ErIdg8WbVlXa9oKQzle8w0McfrPBX3DPFFfCjJtWL/6xwg+EYtWblyvSafqHyKOp5zb3L0tnUfCGTbfrNKILjzqLyBdgIbhijnQ3gq1F8m9CYxqydqV6cNWAB1qScFYXuygUoX+QqoWqso4aouE1LIakxPzs/Pfx6ABYVfxvFbXDLwhjMIc2WRF9PnoScASSPOg2pFLnBlpdyMdzVWMPUtOs2yxN51TcQW68KKtBlCvOUWCgZEC8luOx9d/cIjAXIL16oensYelC7eCe6CxLJ8mMLZYn/LIllban+KsThBDzJ90z7eRHi5+QwlsfGTyj/GqG9tswciA8fhNM//eRYV19h1htrf4S5SnnTQnay/hEkRe7XPgqkW68u+MeNdR7hty1oCuQO/DqM1X+OhviFAd+l65P5bWx+Oqr+fQjrki9A4IiLaOh3OxMg8Ksj3ucNQRKFP7/4k9m4iF0MfbcLVGSFBbv49/FR2dE3kLKMPQsv3Z+OVrWUSGEEQEd/NQLkgFW4k4LOL+WJBTMlYZCFpxzdksb3O8kfVj95jLM0mYAm/oS1ti5tOyrf/jtoqlJDOzTpCOXKEr7O2cTNv6D4zj+lmU/3xVYh5SyLVuPFvN/1l4CW13G5erxNzqOGa26Pwf1xUaanGfqmKMXBNyWJlkETOagkfdFlvY2n+Nzd3Wl3d9qddtfrbeF7mWV2pTHhToEzc/Qc5/YtSOTqmN6O19vEURjJhKbe9uJm8e9TKYah/zWu/cskaH7N4y/xq3HncjXDKsINxk/BS/6nRPuv46S85meQZTqNgFHwA3d1stSYOMbw68kp5RrkhWxafukytrHl5QvbRfbiKlu+hMS4iFbrv/R9tbK2+gqDo9/67hmnQP8MNasG6q3LwILvoI5yLB188J0Nx6iuNL6s0Nvt7PYcq6ZWfaei2hyLbgHAtPLWI99Y4ZspRsm23DoXTQhVKqDS1kLl4Byr+mEz3ylb+B6X7/C2w5FjGR9y9J2w0+mGm2HXDTpb2+4w7Abu1s77obvTG3V2hrfbm7udrmOR741zYCmc9enicv9nuTFYS7J1vp6kATq28BfFLQD1D6oy7fY23m/u0f8ATu2Cie/88UB5UgF/i+fEpUhKWU7tWJUEl/PnObZyBF3TB/jkhwa4iwscuffYa7/vtDd+yu+D3ubWXrSxGwY7vc7WcPh+Z7gV9Ya7u8NoY7u7u7EZRaPdcDsajbbD261OJ9jd3RiFG5vbYbQD2NnqdSPEaS24DrvSH1iQVbOWLIzwHV3y4eqPqMSkovDQBdDVeR/AP8IEpO/cF8U03/O8u7i4n90CYxLzjsYzrNxJQDc980U42vWXIzikXm+4vRN2t9/fdna330fbu7vdzs5uZ2dra3drczQahZubwyDYBBrVeU6gl6kLPOLGiYsfmLPQA/QdRvNGW67Rpnt+IHmAurHaUnXoLnVgJljn5t43mnkWWd/5vbm6O93vTAWtDsmg/wPTfmeztlsAAA==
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
