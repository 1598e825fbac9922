#cloud-config
# kafka-cloud-init: broker 1 of prod, kafka-1.example.internal, launch e8a0f03b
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
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA6U8a1vbRtbf9SsmWjeyCbJsc6dRthScLW8I8ABpd1+gfoQlgxZbciWZS8H7299zmRmNZCft9v2QYI3mcubMuZ8zyosgKwaT+1HebIkX6yEdzybRII+yOBgLu9G1xQf48/nTx/PB572zT/0zW7y+iiKbRVb+nAytuWW8872oGHr3weg+cJM0jLxRmk2CooiTW+sxyGmZQZwUUZbNpkUU0pLjdAhL8YoW//EbzUVAWrhwFhWzLLFus2gq3N/yJ3jDXew6lG/fiktoa2ZREA7uoifeTLe3KbotW/ii0xXXAL16TaCkoXD3EuEWT13h/htG9GzhHsPfNZuH486FGwpHODB2FCfh4OZ5MJvF5lbCOL/PLfofNnIzvo9h2qHwwujBS2bjMcwvvnw5PPDtxsvPJ0dfPvcH+AgYS6I5LJgK6BkPI9rwpWj8HaDtiWt8ip7iwopHotlsNB+Hwn0U79+/B9BoMcDQB9hc63tR3EWJNQpiQFwePUSZAkrcBQ8RvI1zcZOl91Hm5ARJWxxERTC8w4FimE6fRZCEgOubNC12RaM5zmEXsO8kFcd7n/ur5/2zw70jwcsCUp6C7DZv2YAQKxrepRogA0dJMIlqOMKNIPrHcQKTRzDq5aD/8+F+38tD7+khnNtyJ/LQYXagJxoq4kTi82ESrSTd70WY4nR04ow9WlFCYtOJ6/n/RkMB1ddyAQNo21gthAORj6ILezEmpq3g4iIO3WGRwaHeaBJBxMOBdzu9dXi8gy3i41qvJJ+rDpDQqxjOCnz0hDsSa9UF8jqyvrn1JVtm6Mc5dwZ0/t2ai96HkgyrvM7Llecsj1huifktFQ6Muey4O4E7ul5BFhjeRcP7AZ32AM8yuBnXjzlnsJFJNFPohaZMUcI9FL2NndVep9eq7JQJSR3vG5rFrzA1bRaR292UDGM3sJc8cYPBPM81D535o8Er5WKWKPiJ+CfBs7ip8wpjrC3OomkQZwLhZL6Ji7atKUYKlTyYTMeVc8yjYZFmMB883ss/lmwkSQHPcDrCdW+jIv99QerxOOjZVDN5sPFWywpDEY98Oqub3O9ufgImniWFv9HtibwIilnuo3Axplockd/HU5xaAueKzfVW6yuj8YSoHx7RemdnU2x3d3ogKPLoN9ER5SyeABBgGnNekFAtJtrlMNgN6mrLPXS/tgNGdZwPJB1PsLvUKfR7moKqAS2BmuHky/FFqRNQKE3wHRA6Uobu0VqkGiWWrzW1j+IxcM1zXkQTWgwIU02oVzL4DFd9I4ARl72s0CJKX5xc8OQiKAQPAbmdC+wThUh8KJaZ3uZIWfe89QHtl7d/HwJ5ulO9pHUpXKQnYDzQcOZ2Sa1IVuC1hmkCEizJCZRcpAlphQzWJK5si88pKZFoAjAM70C9Z+JdXO5OmQdz6+zLse9ls8SwCKzzi72L/rnfgHcebHKaW7ibAcAfjwd4pqb0iMbBs7/WYUuDkTIsQLbCVC7TX47mi+D5AcSJFT1FQ7HzQdACsHYSZW3iMzwlGuImYkcplolws5FoMFBWNM4jizvtIHaLLJgKB3Wu6Drion/22SI4Bcw7IOCJjmEWWu0mGN676WhUkbKIjnIf4wjkaIOeLW4FzqAf4r1Y3+6Iv3NnsQIaf5d/I38zreMCA1iAUFSkMxA8lYVNXUVYTZMh47PEXV6kU1Geh4v9vo40hQxzfIlwnGBhrhpONapQLKrfpkyEZ8XhnZJw1XCUNNQFdcH5Rf/0nFDeFnVLE/9rR8kDnjPIhGmUhGB1onkIo23mQbW+apVUIFfvoixJp0WcJmRx8kA4vhsQ5/d1e6DBo1gCydVoW8Cqg8c0C2EGgldajgTAC4KGs0g0QqNqwE7fiznPp/mgtHMdbHNoUkSMB925r4K4vvjLyenF4cnx3tGAwHDnDIhxDJVTCIrIZwkjwDoHrCP3++VqbF29YTsN39WsJ6QaRPgH9RoRBmMOjwdAVMfgGzxHKAI7Eh+9D2+7aA9Faj4guFvbnFHuuJywNMwIQmAdtrSA4M05YNYcduHk3q8lfewKz3NakjiMQ+6aRBD56o1hydILMIJpTdsAB9YC8xrJqdGVwll3MzlxHOfFUrL/GnETpgnPCvtMijVrFRt3G8339X4t0xKJnqYpENpPJ5/7IIpRhh/0fzzcOx58PDs5vugfH6BaJY8sGBYxyPWj/cHe0ZG/j9sjeHk1E5ONFUDD2x4a97BruSlktR9si4UlvFKUSK8vQesillC7wuBGT9gr4prdryJ7roh88gcilIvn/f2T44Nz8Q6GghBk0QuE/cNuD10DwFTZ570e2TItJha4awoboNoSsJxoPZpoDbiiiCdRCoZ4d0PcBPkdmuo2CcS191KOF8Op13jperueN0eeRbewYkkTI4LKLILxWFogxfM0IpSItws9wwjsBdkvjIbjIIuE+1F522bnCShixqBo9NFQAb/VVNnAdWyiPsbFnchnYQo6WQIC5vVEbHU6JNWtYZBHAjbhzoHaSDu0hNYR4vvv0fNmp7Omj+kdKI0WqY4ByXxqQvEHjXfp44Af8Gx6KGfgdZGm4xYJXPylTw1fDdPJNAVgwP0hc4rNN+RanF9aH1GWq5YAuOduVoTpYwJNj0ExvJNjWoxgmHOlJYB6xkq6c2OUBxif0C+UsfZGlGfAHDwgxFSkjz3Lg1sgdkPTIWJeEaRXud9L1/13nibXr3JLr7RX8mfa7fZr44V42vOE9zpnliH22FyXsvGN0PLaYYUgDyF3TNFExLiNggfVc6NLqtmWunm7FFUVHgVJL7fWtTX6ARv6EL9tF1i1w5BLnEPrFLDGvBjIEMEqekJIfHVs4YLmgdGaj3dk4jJnEhuTVkDrTdQMJ7IjJe8G+f2AHbFc2j+Aa8W7Gx25NPdwg2nsPkBPEOZg8JJhkqM15yKCo0w0fjw5uTi/ONs7rTMySWtzHZZLcZhb8A/EkpS+QDCNpgFTa64Uj9tPhOO5H0T/7OzkzAu/F7nXXrlqxqAemug8XwO1tle8q643xSBAjgLaTXQYRcl3WM6WkhN+atn58uPZyaf+2eDwYJddEy1LyV8Czg2jDHzx6TgeBsofCh7B7v3oXBUYuPJOgdRiVHSgFfHlePzunSVH5LBMDr+KZmNjFbe9KuxVGzQn2Axgheu3+ewGMNpsbK6KzVal40g0G+vizX+EdwQiOcp2BW3aawkwUVFCw2JoaQvsqaZ9L9T6LTEObm/BlIBucws0FDNtUw5uiWmGbp18BLSkI/gP5Z0tpmpjMtIF7t2YYLBpCjmxmkI+fnUKFMuETbfEJlA0hj2ADeLht+iQO/wB6ZHGnNMMBqkVxbPvOHAev83iLAIZPAT6kkZBQeKf3Fj43dUmAY5xCxQFjRewuEAnXuwdgtHl8mhBIsSNRQM6ynDGXLCuc+gdWM74/nTv4idwwPGPLf5n7+e9AVkOdkP/tglqBwdL8MlexVUGbELUBAv433HuSutCbmZe2x1L5to8pZY74E2AmkvAgJGWZtuWQuH3FLYTTeUsUsULh5B5l+bFbuN/T4Bj+qfANPtHh/3ji8HpydkFcAIxWp49ZCCb1xCrcMTi/ds1R5ho0/PrAECU5NGkGuiiyFs+zOJp4S/OK8148JxBMOICZPrRGDT9muZyfDpMongqn/Y+ftobGFs4AWt6/4JjiasYieZoitq43cB58ZgYHFssmR1DySRl/jdNP9HmKNjAEDGaAbBA/DZLs9nENoItSfQ4GI5ncLqZsX0SPSyAfBaLGmtl9PBUOMeIAOq2K64+XYXvHNNaazbplXjviw0243CmaYTGQJ3N9PxufhcB515Ztm7arWK0BEUjdSlFtGyM0nhSoHuShRX4Tx+Fc3ntkArFlIlBuQYJTMczkCm5783yzKN2bxzfeNzZG45jV/ZADmH2eBQPk/YkeBpMAtS4FPPqrG9vbG0amRbFTVFCEUqMgDyKUjS8UYesjCup/KR4KN1qtToCiw6UQuhETwDOboGW6/7J59OT8/7g8PPeP4DrUdXQkagghKUGTCXJ7cpduhIGu1xNds0mijo5diU7Eg5r4k6t/uPepz74paguajt0RwaQHw+PpGQqpx3M2OIr7fsJ+59qhtkUg++uO0VrYxLnOSoD1wU4ooIbyZI09zy3sH0QT8A2zKW8UYtxWIrtOPqZRRqZP9iabshBZNNfirUknyLjwoacl5f2Ofqb7T72ms8d5SybdhETZJv5UUrD5RJUxTvlStMchRAijo7/10a3QSFAmElHipiWJ0EGAwz3v40dpBLCQOKL9utdI6Su7cxobIYLeLbFbggfh7F0HyaMxywuIsDyZFbohIKMNAL0bqwPhrgDpfYHDm6Y4cgfzFBk3ZNQvgChp2Qv0FT84Eq8UkAYB0+RONQGOIxQwbV8IzFN1jRq6F7HELkEC2ywblvTnmuNzBQT3G/j45ejI5nXXKolaSgvM5hmKfgP+deVpqJ+HKSWrY416GAah6Sq4C9rqinR3r+Dh6Bl5Nw8HOk1oBfFGLyHICOxR7aQFwZFYAMljFSMWMbtuF3hVIZTJKYZIvZj7mNiRZjdLpkZEMvRHxfafX6LyCpt+TIIYvqZtDnehUZ2CDoknpC9YWR05SlXswsSWPTbRlkUDfJpMDQsFXlU/fNzFJocnI9Hg5txkNyrYwafDAbdawnCy+jogQimBeZ/FEFN71EoAayj+HaGgYJAk1J9pKR+SYP8JxS34HJi4r39NAJawJQl24+UD5DTB7MQevGIdpy2ymMpg26GrpAggjT5DaQonGNklU3PI6EiEMNZBiqrN8qBPm5zggQBcEEPiifVCrtZtosFsCsxFr07NBLKpfXKeivLRn17EELHAuzNUsCGk+nXcSux9jybDPSs8Wg0A3c514bYtxHCdGLMQFQCzwSrC34EMEnhv8jzAGNhNZgEv6cJ+EOzpzbm0JDmZgkwaTxG+el35nqPWhcBGWI6p55mxv98zpApRmgZcp+zrYo4lmV/6zOgqmmVHAIumQz4gGQCfAYwB9B8Lhqcm2+Lj8BpGEk18/hmkQGcySyZoaetwCnZj5K5d+kY/OUUIAQmABnTFnuFrG5YTOaaS9sW16vQjnQenUhhWfWK6qFyeEvGwlGyDK8Wp6jSGb2Vr5rSZiZZJeMpRIGjBioN/CqwGGRsoLnRrea025gCtBs0rc1RRBXsMGcy4MCo2e9Rlua+8+ul6FyvNByBzxSv8h3Reelugn0S5MM4Vm0Y3ti6brdetsFLVsU0D1hPsy3cR8xGlyES22voJTBI4jX07K/NRjktTuZNqZSkRDD7mLp0iZX/YzyN4DcISHqcBPeRmavl1hlQVRBOQIDGt7dAIMRPBZvUQGjuBMNVvsyUEJeQ5JcmSC39+7U8MxxDPS9rBWE4KNLBCKC++cY4elPmbRcUUHnEQSJJXBYwqA46a9wWXxKejsoT5hTiAXXFMMiwMhholEqjtnYKWOH4Mpj1ZXu9C8eTHnhJX4PvNHrijc+tjjn8gzkBeJAqxIXx7oV3xBuTh1qz8Wi4Q2EQTdIELO1xGoSlWMuImuNK8QWebtXtPti72BscHJ6BN31ydtjn5Es9de5Jh4UNRbDNMWby3Wz3u9taD1k6cPLLMVafEQ6BsgZga8IZ1SaTdglBm6OXUNQhlek3HtU24rKzCfjEorO1ZSnLWWbbzJ2d9/fP+he8IRV7sH+lxf22rRN4OgrQUO4gVSe54r1giw4Q7YGwTKKxlwVJmE480gd0amph2gvF8FTLYgZ0EhUBSmJckW17dMIdR5v68GhGwKKnQiLgxfTwvvNW5h4lebEHwIuWv72IJHIsNIm12EGWzzgShShqcTdXMEsRXiK30lttFunQRtI0Hs10pzpRlEs6HfsnzEQzoGA9BnFR2oyGe9mQgd/z/hlqq3OZZEO8lry8aGF7wAzpQ5Q9uyRvsE4A6NIlWUYt7ABKKSMLGevVl5WKmfOTL2f7fbOIpPSzECIg+RIqBSInwFU+G1HY1Eu27PIUudFFW39etZ/L9I25iE7fVhm/VLt1dMjsyULhiumUSC/UPIm6JPkaIFWT34gWSMOj4iHKpgrvvtSOWcajvDlxM2XrVIjPIA7blCwEOEyqAnW4HY1sruddQLbk4MUXyu9ejqj5wmIGomQkzXccI6yOT6S48BejkZLAYrPD7pechwmGrUiep3S+GfNKolABBrivaM1E6OUaRVUDlEUAIVYgj2IVl7AbcsqKnwMwrHVkUtJIA0iuxZn4UFVS+Y97EhmZmyLkvCxCjJutbnUud2bEW1WtiTlQcj5WdpEthwYfnBjGCO3Gy2m/f3b+3XdiZY5c+savtRHjm8vSbOrUOI7L0VczK6arLEscalOyXP6bmvel63mrnpgvDVyjJKmpJqZrkNrTAPYNcjsUqzL6T/DRYjqv4jdoj8JMhPiOintgytx1UTxgjC6MMCh2AQ9RAgTAJhkqJ+kmKH/p+GRw1N87wIlUVqvpdl8pKuosUIKxeSRU9Dt8G7Ngq9crVzcNncG7urEtgzNMjOsEUhhhHP8mMgPlkn/kodPTQOfvbO9M/gQnSi3vvSETW2/j9TDPzNdTShIfnZxfuEArqlyQ15HWjCns1IFXl/7mmTe14Y9mH5etl3u3K2mCq6LcwtWnq/N3jk53XCVlznTGMSjD3tCYpRoNRVFfISZyKNVOApQSyhFbitUSeRVsCc0HsiDGEDmmcw2os/A//+usOvj55AIIl06ADQU5j0BMNl5w+K5rsvC8LfaR9sDCz9nFB/2wKg6OzwWqfcAJ1jJjCVDbBK+u0bj4yQHdjocLTl2InrfvnFMwG8s/2dWQO207JHIq1FEXtiBnlYyuVFg5AV8wSEcEMysaRxZEmLKIolQUQn4QiGkqvDGErf8fUZ4IvgSKlaiVZ9kS10q6qw3JQACujOUkKhIBiAOmbotDBAp9qTHmDRdKGqIxyCmXM8o5wazqdnVcgSp1uWZslXD/mM7GWFKH5TdUR6sIKk3UEInItmgwmNrzrKxnHBeiw2+sqOMwc9ZEZqjjLkWDsOaLlcs3IHmuxDWWCShGlvyCXWyTb+xKQTIxb5qMn6vnvypunkUctu0lxybH/2mpVuEJdXBK/uC7SomywhgVA2GJPqX5J2kWSXoHLDLRgstbPU44Diw4Rz4JAQ4OBoFSmMApwU5KGAnrwJ5DQHzC4Xpl1GNBnfkWzqQpA9cR3XIS8kWbD61NvQELbc7bEUi0MG4H8Kjrt4LbIE4QjDEoet/RhVNMfRz9zVlLxcWzS9Vl6vh1axiNgtkYs080jSMLmBv0REgfR0UkZ/sDUB3R/+fhhaXHAvL+3ECfM5ZkI21YLZUyl53qOsL/9mSKlLtIx+yl4vQrJAya/18slaqVS2v0/FRRU622VKlxAE0cEB6RtqjsrrK66QiC1xWPnmV6E83LnQ6adDLbAla7pmtTgoRAn5SyifJpmlDeBUO9IB6ajEudt5AjWrIKQ8+7LKFaWlkv2lCSViAZXEuKBADHpt2n3VuAYiKVvd4WZzrVu0rNI0WTqq/1vockHXG3MlXaeDnf/6n/eY/Vm2LmRQ1Eed7KpLIYR8oXOZ3LhTiiIWfFdFEpLLs6sSKICGfT9jQF6fzso7EYALbQsVVTIi7MagC7CqtdBnS4hq9G6TmbQumsmM4KMc1SIO9Jblb6EB39YY71WxEBID1aCkMj0tyV+3NdBVarapZRf5XKW7Sk1NTamNJQADMlnM7kLcGaFeeUgxqEyASwrdux8JtsWYWCd75kPdFsvPBcf/vbSgMtvTmQtuQ/fiEdXIkgNUNFRZQkRRCUnXQGXsPEuUDDRecAuzazqwdT8ba5kN58/03jt4ZNxrdO3puGqgwQmZU4Ze7WjBuy1AHtBZCzX0kGdkKF71w09HnveO8fsOzp3vn5LydnB1iVAtolCCdxsovFh0tjZ68Wpe3c/Hw0Eb0O0LoAl939JFxR1lTtdDodT/qlubiyXIoHuDAwSoZoK9m/3/8EHZEUTdFSgdqox/k0+AlMkXPwUmGuUBYoNPaPvpyDRfyWRv3MJS1+r91rd97mEUAJ4vw0S4t0mI594Mb+/pezw4t/DU7PTi5O9k+O3NMjcP4u+v+8mL8Fxh7vA9ODvQeeEwl52Kl0OfrCOQDUvnkNxpgwecZ7tgC7o3BNchco0DhjGJj6XjotzMtNZdFDA9+XwQV5JwYbKcaNib84iSn6X7YOw/JB3/ZlmQ+LI91O4sKsRykJBiccRQXYtvKamK3j6OWU9As5dogcjg9eQ8W//2XrFWvVF6Ja1tN+nowxQFy7f7PYSWGjXqWDhQBLplS4qq+O8V7RZofRnMivTstq16iU4CtmI6wEMKOtKluBzIUv26KfjMERZOucHQKuZ8YAHbaBAAlnQyRztOfZhpIZFg90NFZ1IraRTrCGWVXiLKZt5J2QjvU0yge3Wfo4yhdvzS2GjLE3PQDXUMHmFGh0DFQILOosTiDFeDmHDnCx9Mu5hFs/M71wZAyvlU+iIMc6A8oel0Fe8cEX2/puOVWNYNCPocSrcSqYSZfoau8/HR4dLdVWtTWnw8hIfrWAzLY3jPvsuGnS6mO8UFoOy+PfI2OUB1Kr1fqspZs8JEkichBXYI2Ei4EgqcFsrpXvlZe48WqRvLQ9FOBFyQh3iVxDIoxj4E5/Z1vf3zHrdsoyF+61icB8c+s+T9hqqSIdjc66ppE3Af9SlVAtE2EqrcpNGy41qemrpZU7XAsoahOb8RfMHlWglQqC6nxcqYWNQkF9qbpCwP+9vh0J87MRDIoJR3U7aCYa2zHu4cLhCzoI0shc2ciwLUC9pIBrXuO8JYmFRTb0kBfwQraq9y4vf2LBlUtiTga3kfIqL7hifFlx4FeqtEuxXuqv2lpL65enlHx3f9OlYUbFY41mluPNLJIj/LEvVV4xqirgcazTKjnubzYlxa4tS0okWrKjX72uoZcqw92ms8P6EcfxDXyenQpRLW27yyIXvVyDehlDS2OXlpJZS7J6yjtTOoxuGrTVgTJp0cUUM9850vKEJ6MmvbwxIyUwWSabKU1E7KIRjeWterraZUWJTPqpcMXtYDXkw2AaMRCqwAPN0Oblr7vXK63d5mXg/g4/mrui9fdme6Xl2Vdde1e82BQog1/2Vc9eFTZfnsTHdXvuOdWAf0vhT25kzV66tIO3bTz7rb04nge+XNmz6ZWNtYWr4srOoyjHp8vGSw+vaq2K+TW14+bwxQtdq8zn2IgQcGf8dU1OnwFCaYbT/i8vd4dJkY13r6897xbvAV1eXdnX3tXVW+/W0dg2SJshVFGuxas+KQgTaRQLBFxR/y7mVGQnLWxfervuHZgKxd0zNKKuuwPdqEtLyiP843pW4mz1MMbSNbxFv6MiBfIyL4tXsDidX6+wUsIx9ChdqP93CgZQMCaBc4P1sUZwFfr0OiofpYhyobxeO+9WhQL1vSvwfRTVsXiljwyIK3VDF7weaVHT/T7hLSnqoQTj8gqdakxIG5LopSlD7znCWHtZNrlo0MnRVQVpAqWPqB7DoT7of1FRnOHwtVd0UGjACstj/65qer8KvnyX0SdpWIJzDq4WWKqkk03pw6X41djYnwlemRh5qV2jUejs2dWTXHJpTt2qAw6XC15RoVsW3WJGNIvCVXEzw0rWKDfhwGOvhKQXAtGVGvtWeUwL98HuEwxKK5irGazlN/DqIdDqMGteCq6G1xYHqQKcNGOaCVm2hdctpf3Fe2975Rd4iHBUhcQyu7LLJvxOR9sQqkAG8be0/3cCSwOXOUjq4yM1gjSrB8MQdpBbitLksxiAHfO+eQsuFKwS4Mj8YR1lFd6adXV8YW63jPJ+vLmsJogTy0G50u20V/DPVo//7sDfFl6XbDRj+lSRHKBiu/LRs1UWRG6fbuvCm3T8EGF+AgSp7IriFEg7uQXJjydCZK5ybIAB44ZxlXtqibVZrr4wQQVkhkHEwaaq8VS5nAH0yUWP+mbILJ/P9XcMpHBXBjOvsvjRLBlDlwaHL5yzSJu3ze7aVssxwt3c653vtMUpCGFwwZ8xZomaZxJN0uy57ZQ3jkuBwWSEaJpNURnxNLuuvFYzlyFqCXHFjCNYcsGRV00wtXYim+UXZuRu9pH35nMBLRh42qe4p3p5SpO0jwGzSy/VtCSV9ZC+Vk4DJHwkq5VZIkEG8cOyD479y3Qlj2DvITRekrnHsMrCWtmlxYF1eHD6T5jWEs0OoLplXPpOUpEmLmomYD0EizerrrTrBSWdqXyHgT7+YIW/5J4proAfNale/GeFGwzHqDUrV6ZXdIPKo6jnFfc2S2dTs0Em23TLKILjzqKyAWwEN4zRzgbw1Si+TWhMY9bOVC/OGrAAa1LOikJ35QKUL3KVUDXWUUNU3KalkNR4OT07OfiyDxYVfxvFbfCbuTGYQ5otib6ePAk5A0gedRpSKfILW17KxXBXYwVT067bLE/kVd9AbL0qqECXKcxTYqFkQLyU4LL33d0lMOYgv3ih6u1h6EHvxTvRnZNIlh9bKEv8Z0ksa0v1VyEOJuBJrjPt50WIn5PDWB4bP6H8a4T22jJzIN6/F07/5KNjXX6BWa+tvRHmKuVNC9nJ+iVIityvfRRIv7085x/X1lmE37agKZA78OswVv8pGuIXBnyXrk/mN7H56aj69yGsC74AgSPOo6Hf7UyAwC8PeZ/XBEkU/vjsT2bjInYx9N0uUJEVFuzir+OjsqOvIGURexZeuj8ZLXtTIoURAB395QiQA5bhTgo6v5QnFsyUhEEWnnB0Sxrf7yR/WP3kIc7SZAKa+CPW2rq07ahs/StoqlJDOzTpCOXKAr7O2MTNP6P4zj+mmU/3xZYh5TSLluPFvN/1p4CW13G5erxNzqOG68Ueg/vjokxPM/RNUYqDb0oSLYNX5KCS9EWX9Sae4nN3Z7vd3W532l2vt4ntMsvsSmPCnQJn5ug5vtg3IJGrY3rbXm8DR2EkE171tubX879OpRiG/u+49k+ToPk1jz/Fr8ady+UMqwg3GD8Gz/kfEu1/j5Pymp9Bluk0AkbBD9zVyVJj4gjDr8cnlGuQF7Jp+YXL2MaWFy9sF9mzq2z5EhLjIlqt/8L31cra6ksMjn7tu2ecAv0j1CwbqLcuAwu+gzrKsXTwwXe6jlFdaXxZobfT2ek5Vk2t+k5FtTkW3QKAaeWtR76xwjdTjJJtIW9CSBRw8YRQJQMqfV3LIKrMnGNVP3fmO+Ubvt3lO4yMcORYxucdfWd7c2N7uxOuuTvRVtftdHeG7nBzNHLXo15vPdzZ3omCwLHII8c5sEDO+nh+sfej3C6sJZk9X03SAN1d+ItCGID6hWpPu7219Y1d+h/AqV078Z3f7yl7KuBv8ZS4FF8pi6wBf3ydw3f2Tk+PDvf3cNUBN4rlmV7HqqTKnD/O1pUj6MI/7El+soC7uMDbuw+99nqnvfZDfhf0NjZ3o7WdMNjudTaHw/Xt4WbUG+7sDKO1re7O2kYUjXbCrWg02gpvNjudYGdnbRSubWyF0fbN1sZmrxvhOdTC9IAJ/akGWX9ryRIL39HFI67+HEtMyg7JR6w51lkfwD/EVKbv3BXFNN/1vNu4uJvdAIuTGBiNZ1gDlICWe+IrdbTrz4dwsL3ecGs77G6t33R2ttajrZ2dbmd7p7O9ubmzuTEajcKNjWEQbAC164wp0NjUBW5z48TFT9VZ6Ev6DqO525ZrtOnGIMgw4BOs21QdegsdmJ1W+fXaV17zLLJS9Ftzdbe735gK3jokzf4PBsi3gQBcAAA=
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
