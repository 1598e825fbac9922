#cloud-config
# kafka-cloud-init: broker 2 of kraft-prod, kafka-2.example.internal, launch 067e9f0b
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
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
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA508+3faRrO/66/Y6KMROBYC/IjtRmndhNz6JrFzbaffucd2OQIJWzVIVBJ+FPP97Xceu6uVwElve05jkPYxMzvvmSUvgqwYTG/HebMlFtZdOplPo0EeZXEwEXaja4u38Ofzxw9ng8+Hpx/7p7Z4ehJFNo+s/DEZWUvLeOd7UTHyboPxbeAmaRh54zSbBkURJ9fWfZDTNoM4KaIsm8+KKKQtJ+kItuIdLf7jN5qrgLRw4ywq5lliXWfRTLh/5g/whofYdShfvhQX8KyZRUE4uIkeGJlub1d0W7bwRacrrgB69ZpASUPhHibCLR66wv0DZvRs4R7D3y2bpyPmwg2FIxyYO46TcDB8HMznsYlKGOe3uUX/AiLDyW0My46EF0Z3XjKfTGB98fXr0Xvfbix+O/n09XN/gF+BYkm0hA1TASPjUUQIX4jGTwBtT1zht+ghLqx4LJrNRvN+JNx78ebNGwCNNgMKvQXkWj+K4iZKrHEQA+Hy6C7KFFDiJriL4G2ci2GW3kaZkxMkbfE+KoLRDU4Uo3T2KIIkBFoP07Q4EI3mJAcsAO8kFceHn/ubZ/3To8NPgrcFojwE2XXesoEgVjS6STVABo2SYBrVaISIIPkncQKLRzBr8b7/29G7vpeH3sNduLQlJvLQYXXgJ5oq4kTS824abSTdH0WY4nJ04kw92lFCYtOJ6/X/RVOB1FdyAwNo29gthAORX0UXcDEWJlRwcxGH7qjI4FCHmkWQ8HDg3U5vG77eAIr4datXss9lB1joSYzmBX71hDsWW9UN8jqxvon6GpQZ+knOg4GcP1lL0XtbsmFV1nm78pzlEUuUWN5S4cCci467H7jjqw0UgdFNNLod0GkP8CyD4aR+zDmDjUKihUJvNGOOEu6R6O3sb/Y6vVYFU2YkdbwvaBW/ItSELBK3uysFxm7gKHnihoB5nmseOstHg3fKxTxR8BPzT4NHMazLClOsLU6jWRBnAuFkuYmLtq05RiqVPJjOJpVzzKNRkWawHny9lX8s+ZA0BXyH0xGuex0V+V8rWo/nwcimWskDxFstKwxFPPbprIa53939CEI8Twp/p9sTeREU89xH5WIstTojv41nuLQEzhW7263WM7PxhGgcHtF2Z39X7HX3e6Ao8uhP0RHlKp4AEGAZc13QUC1m2vUw2A0aakscus9hwKSO84Hk4ykOlzaFPs9SMDVgJdAynHw9Pi9tAiqlKb4DRkfO0CNaq1yj1PKV5vZxPAGpecyLaEqbAWOqBfVOhpzhri8ECOK6lxVeRO2LiwteXASF4Cmgt3OBY6IQmQ/VMvPbEjnrllEfEL6M/m0I7OnO9JbWhXCRn0DwwMKZ6JJZkaLAe43SBDRYkhMouUgTsgoZ7ElS2RafUzIi0RRgGN2Aec/Eq7jETrkHS+v067HvZfPE8Aiss/PD8/6Z34B3HiA5yy3EZgDwx5MBnqmpPaJJ8OhvddjTYKKMCtCtsJTL/Jej+yJ4fQBxakUP0UjsvxW0AeydRFmb5AxPiaa4idhXhmUq3GwsGgyUFU3yyOJB+0jdIgtmwkGbK7qOOO+ffrYITgHrDgh44mNYhXYbBqNbNx2PK1oWyVHiMYlAjzbou8VPQTLog3gjtvc64iceLDbA4h/wZ5Rv5nXcYAAbEImKdA6Kp7KxaauIqmkyYnqWtMuLdCbK83Bx3PNEU8Qw55cExwVW1qrRVJMK1aL6bOpE+K4kvFMyrpqOmoaGoC04O+9/OSOSt0Xd08R/2lFyh+cMOmEWJSF4negewmybZVDtr55KLpC7d1GXpLMiThPyOHkiHN8Q1Plt3R9o8CzWQHI3QgtEdXCfZiGsQPBKz5EAWCBouIokIzxUD3DQj2LJ62k5KP1cB585tCgSxoPhPFZBXN98cfLl/Ojk+PDTgMBwlwyIcQyVUwiKyGcNI8A7B6qj9PvlbuxdvWA/Dd/VvCfkGiT4W/UaCQZzjo4HwFTHEBs8RqgCO5Ievbcvu+gPRWo9YLhr21xRYlwuWDpmBCGIDntawPDmGrBqDlg4ufd7yR8HwvOclmQO45C7JhNEvnpjeLL0Apxg2tM2wIG9wL1Gdmp0pXLWw0xJnMR5sZbtn2NuojTRWVGfWbHmreLDg0bzTX1cy/REoodZCoz268nnPqhi1OHv+78cHR4PPpyeHJ/3j9+jWaWILBgVMej1T+8Gh58++e8QPYKXdzMp2dgAMrzsoXMPWEukUNR+ti1WlvBKcSK9vgCri1RC6wqTGz1hb4grDr+K7LGi8ikeiFAvnvXfnRy/PxOvYCooQVa9wNg/H/QwNABKlWPe6Jkt02NihbulqAGmLQHPifajhbZAKop4GqXgiHd3xDDIb9BVt0khbr2RerwYzbzGousdeN4SZRbDwoonTYIIJrMIJhPpgRSPs4hIIl6ujAwj8BfkuDAaTYIsEu4HFW2bg6dgiJmCotFHRwXiVtNkg9Sxi3ofFzcin4cp2GQJCLjXU/G60yGtbo2CPBKAhLsEbiPr0BLaRogff8TIm4POmj2md2A0WmQ6BqTz6RGqP3h4k94P+AueTQ/1DLwu0nTSIoWLn/Sp4atROp2lAAyEP+ROsfuGUovrS+8jynL1JADpuZkXYXqfwKP7oBjdyDktJjCsudESwD0Tpd35YZQHmJ/QL5Sz9kKUZ8ASPCDCVLSPPc+Da2B2w9IhYZ4QpCeJ74Xr/pGnydWTROmJcKV4pt1uPzUWJNOeJ7ynJYsMicfuttSNL4TW1w4bBHkIuWOqJmLGPVQ8aJ4bXTLNtrTNe6WqqsgoaHqJWtfW5Adq6EP8tl9g1Q5DbnEGT2dANZbFQKYINjESQuarUws3NA+M9ry/IReXJZPEmKwCem+i5jiRHyllN8hvBxyI5dL/AVor2d3pyK15hBvMYvcORoIyB4eXHJMcvTkXCRxlovHLycn52fnp4Ze6IJO2NvdhvRSHuQX/g1qS2hcYptE0YGotleFx+4lwPPet6J+enpx64Y8i99obl80YzEMTg+cr4Nb2hnfZ9WaYBMhRQbuJTqMo/Q7b2VJzwketOxe/nJ587J8Ojt4fcGiidSnFSyC5YZRBLD6bxKNAxUPBPfi9H5zLAhNX3hdgtRgNHVhFfDmZvHplyRk5bJPDp6LZ2NlEtDeFvWmD5QSfAbxw/TafD4GizcbupthtVQaORbOxLV78R3ifQCVH2YEgpL2WABcVNTRshp62wJFq2TdC7d8Sk+D6GlwJGLa0wEKx0Dbl5JaYZRjWya9AlnQM/6C+s8VMISYzXRDeTQgGm5aQC6sl5Ndnl0C1TNR0S2oCR2PaA8QgHn2LD3nAd1iPLOaSVjBYrSgefceB8/hzHmcR6OAR8Jd0CgpS/xTGwueudglwjlugKmgswOMCm3h+eAROl8uzBakQNxYNGCjTGUvBts6hd+A54/svh+e/QgCOf2zx34e/HQ7Ic7Ab+rNNUDs4WYJP/iruMmAXoqZYIP6Oc1d6FxKZZQ071sy1dUor956RADOXgAMjPc22rQPyP+dpNp9+4zSmURGEQRG4PPI7xxJG+SiLh2CT9cEDP9SiOoEi5ViN4w/C94XNrG6Dh5+k9yAkjSa8wFwHuPRqzId0MknvcRQcIA5zjWFvwf/ogLFeSOa0UfdmMANgk76TxB+cxUAwIrZYggZ5khoDw3SJYBiHTKson6VJiHOQKGwAMOFv0J25jlKHs8kcJCL3vXmeefTcm8RDjwd7o0nsyhF4vny49+Ju2p4GD4NpgPaCMjad7b2d17tGnUDxQpRQfg3j93tRMvYL+Vko10CqbsncZVCodkdg0f1X5zzVC0CoVqDf9e7k85eTs/7g6PPhfwHPoqIkv1CF0JaagO4CLncgsXQlDHa5mxwKgS0PlZkXOZBoWBNWtfsvhx/7EFWhsqth6I4NID8cfZJyVS47mLO/UnqnU46e1ArzGaaOXXeG7DiN8xxVmQscHkcFPyQ/yMR5aeHzQTwFz4aVV7kZJ1XYC6GPWaSJ+XPJNxTesOMqhTLJZ+BSI0LOYtE+w2ip3cdRy6WjQr2K4FBM22bFIWV5vfyrbJ3caZajLkHC0fH/3ug2KIEFK+k8B/PyNMhgghG8tnGAVKGYBlvoqNQ1EsLaS4omZrDLq60OQ/g4CaPHMGPcZ3ERAZWn80Knw2WeDKB3Y30wJB2gXSio7FaTaT+bibS6H6w8WSJPKV6gZ/mLK+lK6UycPEPmUAhwEFyhtXwjKU2+INqXXkcaCw0LIFj3DAnn2kMWiini2/jw9dMnWZVbq+NpKm8zmGUpeL/58ypfcT9OUttW5xp8MItDirHhL4XYzRnx3h/BXdAyKkYezvQaMIoiZO8uyEjtke3w0G7YwAljleGUWSd+rmgqkwGS0gwRe+G3MYkirG6XwgyE5dyFC899fovEKj3RMoQ3oyRCjrHQxA7d/CaekrU06pHylKu5cQksRh3jLIoG+SwYGXZWHlX/7AyVJqeW4/FgOAmSW3XMEFHApFutQXgbHfuKYFZg9UIx1OwWlRLAOo6v5xjmBpqV6jMl90se5D+huIaACcvG7Ycx8AIW3Nj7oWy2XD6YhzCKZ7TjtFUeS5kyMmyFBBG0yZ+gReEcI6t89DgWKn4ezTMwWb1xDvxxnRMkCIALdlA8qKeAzTosVsCuZAg0djDb2FrvrFFZN+vbkxA6VmAv1gI2ms6ep62k2uN8OtCrxuPxHIK9XO3+HYIwnxgrEJc8otMFsLrgboGQFP5Cngc4C5vBNPgrTcCbnz+0sQKEPDdPQEjjCepPv7PUOGpbBGyIxYh6kRT/8bm+owShZeh9rhUq5lhXu6yvgKamVUoIBBQyXQGaCegZwBrA87locGW5LT6ApGEe0KxCmyVyOJN5Msc4UYFTih+VIm/SCUR7KUAIQgA6pi0OC1mbXy1FmlvbFndbEEa6CkyssK73Qo1QFag1c+EoWYdXWytU44dGxTgF8gA5ElVlWlkHVaVkCrBx1kAVMZ8EtjJMDDKDu1upyLaxgGU3aFmbc2AqVDdXMuDAnM9fUZbmvvP7hehcbTQcgd8p2+I7orPo7oJ/EuSjOFbPMDh/fdVuLfYgxlOtIHfYDbIn3HuspZYBvu019BYY4nsNvfpTs1Eui4t5M2qEKAnMEZJuvGHjfx/PIvgMCpK+ToPbyKw08tM5cFUQTkGBxtfXwCAkTwW71MBo7hSTLb7M85OUkOaXLkitePlclRSOoV5VtIIwHBTpYAxQD78xj96UVccVA1QecZBIFpfldzVA1zzb4mvCy1FxfUkJCjBXDINMioKDRoUgetZOgSqcHQW3vnxeH8LZkDve0tfgO42eeOHzU8ec/tZcIInuVYIGs7Ur70g2pne1x8ZXIxwKg2iaJuBpT9IgLNVaRtwcV1oH8HTJl6E4DZ2Z94fnh4P3R6f9d+cnp0d9Lh3UC7+eDFjYUQTfHCP+H+YHP1zXRsjC98m/j7F3imgInDUAXxPjz+pi0i8haHOMEoo6pLJ4xLPaRlZxPg3guDuvX1vKc5a1IhOzs/670/45IyQLYML+nTb327YuP2E7FB+ECgept8YVbwR7dEBoD5RlEk28LEjCdOqRPaBTUxsTLpSBUk9W63cqe4A7sm+P2RLH0a4+fDXzN9FDIQmwMCO8H7yNpUclShwB8KLnb68SiQILzWItDpDld5yJShStuJsrmKUKL4lbGa2QRT60kTWNr2axTp0o6iVdTPwbbqKZULDug7gofUYjvGzItOVZ/xSt1ZksESFdS1le9bA9EIb0LsoeXdI3WOUGvnRJl9ETDgCllpFtePXewUq/x9nJ19N3fbMFooyzECJg+RIqBSKXb1U1FknY1Fu27PIU+aGLvv6y6j+XxQdzE118rAp+aXbr5JC5/5W2CzMokVGoeRJ1TfIcIFWX38gWSMejEiHKRxXZXdSO2eNB3pKkmWpNMokiDOawTc1CgMOig9FkDoTJEB1NbO5GXSG2lODVFyruXk+o5cpmBqFkYt93HCMpjN/IcOEnJiOVMMVuh8MvuQ4zDHuRvE4ZfDPllUah9gEIX9GbiTDKNVqCBqiLAELsnx3HKi9hN+SSlTgHYNjqyJKakcSWUosr8aGqkuj3RxIbmUgRcRarECOyVVSXEjPQMfoYZaeEOVFKPvYlkS+HDh+cGOYI7cbiS79/evbDD2JjiVL6wq89I8E3t6XV1KlxcQa3y4VZ09E9giUNtStZbv9Ny7voet6mJ5ilZUlZczVqkpppYr4GrT0LAG/Q26HYlAUtgo820+lnv0E4CjON7zsq74EFX9dF9YA5ujDCpNg5fIkSYAB2ydA4yTBBxUvHJ4NP/cP3uJCqyTTd7hNlRZ0VTjCQR0bFuMO3sYazebVxOWzo+tPl0LYMyTAprssfKpduFuWl/MhDp28DXX2yvVP5EYIotb33glxsjcbTUZ6Zr2dU4vx0cnbuAq+oZjfeR3ozprJTB17d+ptn3tSOP7p93HRd4m60yH4RzmVRonD58fLslcONv5vwKikrfnPOQRn+hqYsdRgojnqGmSigVJgEqCVUILaWqiXxKtQSWg5kO4ehcszgGkhn4T/+86I6+O3kHBiXToAdBbmOQEo2Fjj9wDVFeNkW75D3wMPPOcQH+7Ap3h+fCTT7QBPsxMUGlrYJXt2iceuOA7YdDxeCuhAjb985o2Q2VkU41JCYth1SORXuqCtb0LNKR1f6g5yA2+PTMcHMhsaR5XxTF1GWilLIdwIpTW0jhrL1/yPKE8GXwLGStPIsW+JKaXeFkEwE4M7YDKEyEUA4EOq2OEKgMJaapHlxsFKQjyagp1yuh+YEs+o61XkF6jPljqdNov19Op9gQxg2j1AXqGKoNFFTJCHbosFg6sizsp9xXEgOv7GhjsOsuBKboY27EA2imi82Ll6A5rkUV1jkVoIs5QWH2Kbc2JV2WhLeNJk8Vs9/UwwfRRy27TXHJuf/ba1WkQl1cEr/4LtKg62iGLWyYIM5FamnaRZJfgcqMtNCyFs9TjgObJdGOQkBDk4GgVGYwikBJiWMRHUQzxEQPuF0vXLq2QIbJtk4lDGmrSz6V6Gjwh5TdePB0CA0xxvnJ1+O3g3oYICD63dSeFyplsF1ayz+5+vJ6dfPbmfZaindpfYxoKnaPrOGXVZFHY6x1mTrvYFCUK/tdrzOmv+wX9BavzyEcXmBMRYFSNUa1suXz9SZw/l05mIpwHUlBGXpOYQTDillw33VvO6TjHDTvnA+9A/Pv572B09M16cSmKPQPuDOEcN8YHefedhcc1EdVwwQS59L47CG7eqPLjWoyamYQ59MuGnBrbqEMjJiH0FNrttKX67T5v3aalybC75KpLsozxyt47IbpBSbNZC5VpCzTxMXjwyoUhb6aRiNg/mkqLgY3CCj16e+mGrPJNtzVF945WkSgTsGMkbNc5XdzYAYos94/CjLvOhm73fQtZVVJ4hetHybmvSZCjyoySbTUtdv5IyW7KXQ664rLJfe5kI7jNIbJsfT5GUJCNDY9H91mA9QTKXTo9Hiiq96V+lcpKxa9bXGe0RWArGVJePG4uzdr/3Ph2zmlVJbtcRU764sKps4pJ6Vy7nMmaIhV8WyWcmkXV1gEsSE81l7loKVevTRaQ6AWsjGakmkhfbWHrDpsgKrXSa2uBOvxuk5u4Qg9TMQ/FmWAntPc7Nfh/jou7Xmb2VGgPVoK0wRSbdf4ue6CqxW1T2l8aqkuepRqqW1U6mhAGFKuKzLKMGelSCdkztEyAQViHqO7dtkGBQJXvlS9ESzseC1/vWvjQZ6vEtgbSl//EIG+pJAaoWKqSxZiiAoB+lOBA0T10SNVAUXGrTNqh5MJevA7fDm+28GATVqMr11E4PpsMtEmVI31Rq2mT8lXQBUMfYFzkx9L50V5rWZsiGhge/LwF/etsCHlH/GolycxJSZL5+OwvKLvkfKegg2R1pO48LsFSmRwAXHUQF+p7yAZOscd7kkfUIuGiHX4RevoXLT/2vrHWudEaLactN+nE4weVu72bE6SFGj3kGDRfo1Sypa1XfHXKxos7diLuRXl2VTYHQx8OWlMVbpzUyoqiTggePLtugnEwjS2HNmZ507ZTF5hs+AqcP5CM0a+toh2yOZpgK7gY1pSG3kE+yOVV0yqyUVedugYz2M88F1lt6P89X7WKvpXBxNX6boAoyEMwN9OwEuBL/HWV1AqpZyDZ18YonMuTlYf2d+4awVOofTKMixB4Aqu2UCVrz1xZ6+tUwdHZiQYyjx0pVKNNL1rNr7j0efPq3VoLU9Z6PIKEy1gM32doyb0og0WZoJXlUsp+XxX5ExyxO9Tqv1WecS5SFJFpGTuDtqLFxM0kitanMXdq+8HoyXVuR14JEA105mn0viGhphEoN0+vt7+maI2VNTtqDwqF0E5puo+7wgeeBVcta1n7xj9o86eGpVAlORVu5wcBtITYeu7arhPj1RW9jMjWBlpwKt9IeoB8eVlsFo4tPXdSsM/P+3AWNh/iABg2LCUUUHXRcDHeOGJxy+oIMgK8FdhwzbCtRrmquWNclbk/RfFUMPZQGv+qpO4vJaITZDuaTmZOIZOa/ygnuR1zXuPdP/W6r10n7V9qqm3YzevwCW0m1bRjdijWfW081sYCP6sX9fXl6pGuBJrEseOeI3n1FEob0dKvJZcqBfvQigtypT0aYDzvYR5/Hdbl6dmkQt7U/KBhS9XYNGGVNLB4y2khVFah0ub+PoFLfpZFUnyoJCF8u/fJtF6xNejB7p7Y0VqbjIOtksNyJhVx07bD3Vy9WuwUli0kdFK34OXkM+CmYRA6GaL/BmX/Pi94OrjdZB8yJw/4IPzQPR+qnZ3mh59mXXPhALm5JY8Mm+7NmbwuZrefh12156TjUZ31L0k4hs2Wu3dvAeh2e/tFfn88TFpT2fXdrY97cpLu08inL8dtFY9PAS0KZYXtFzRA5fLOjCXr7EhwgBD8ZPVxSIGCBwy4jG/+LiYJQU2eTg6srzrvGGycXlpX3lXV6+9K4dTW2DtRlClYFavUSSgjJ59+nrGRhcgYAr7j/AeoccpJXtonfg3oCrUNw8wkO0dTdgG3XbR3mE3+81JclWXybYVob3s/dV9CqvibJ6BY/T+f0Suxgcw47SVe0/UnCAggkpnCH2rhqJTxjT66hakWLKldZ3HVBaFQ7UN3py73fFdaxe6fq6uFR3P72ZqqTQzTHhrWm4oeLf+u6Zap5CO5IYOShH7zHCPHjZ0rjq0MnZVQNpAqWPqJ5XoDE3KSBOpoKwTpjjdaJiwAbLw2tLddf7SfC1rox+7IQ1ONfHasmOSqnX1D7cJl/N1/ydhIpJkUXlQogiZs+unuOay1jqthbIt9zuklrQsugaa5VZFG6K4Rx7TKPchAIPvZIsXkkRVzKHrfKQVu4Z3SaYLlYwV2tL62921ZNy1WnWslRbDa8t3qcKcLKLaSZkQxVe45PeF+Pe9spfdiG2Ub0L67zKLjvw+x3tQajWFaTf2vE/CGzaWxceqR+1qLGj2dcXhoBBbik+k9/FALyYN81rCKBglwBn5nfbqKnwNqZLc/Hh0m4Zjfd4I1YtECeWg1ql22lv4J/XPf67D39blPduxvQTOHKCyjbKr56t6hMSfboFCm/SyV2ElQNQo3IoKlNg7OQa9D6eCDG5qn4BBYybq1XZqZW85rn65QJq7TLcIU5/VF2nyrUJTEJTO6K+szHPl0t9P16qduUu8y6rP8Yks7rS3fCFcxpp57bZ3XrdcowELI965Ttt8QVUMATgj5hFQ7szjaZp9th2ypuspbpgNkIyzWdoiniZA1deeFnKpKmEuOLEESy54FygZpjac2Kb9VdZJDbvUPaWSwFPfgUOekeZOPXyCy3SPgbKrr3u0pJc1kP+2vgSIOMjW23MEwkyqB/WfHDsX2cbeQS4h/Dwgpw9hlW2vMohLU71when/4AFJ9HsAKlbxmXiJBVp4qJdAtFDsBhZdVVabyj5TGXgDfLxDyH4ay7K4Q74YxnVC+VsboPRBG1m5Sruhn6gMvvq+4Z7naXzmflAlsH0k3EEx51F5QPwENwwRi8bwFez5KW3chmzhFG9kGnAAqIZ0V9QPFm5QbViYuyjpqisTUsRqbH4cnry/us78Kf4NzfcBr9ZGpO5HNSS5OvJk5ArgOZRpyFNIr+w5WVPTHY1NrBo7LrN8kSe/kqBxNEM1n1SUIEtU5SnVHcpgHhdwOXYu3tAYCxBf/FG1VupMILei1eiuySVLC/xl8338ySWXZ/61wbeTyGO3Gbez4sQf6YMM3ns+oTyr5HYa8tctnjzRjj9kw+OdfEVVr2yDsdAKV/egZCDrH8HSZH7tR+b0W8vzvjDlXUa4W8m0BIoHfirI1b/IRrhzXXfpYuN+TA2f5Ko/rsD1jmX9XDGWTTyu50pMPjFEeN5RZBE4S+P/nQ+KWIXRDprF2jICguw+Of0qGD0DFFWqWfhZe6T8bo3JVGYADDQX08AOWEd7aSi80t9YsFKSRhk4QnntqTr/UrKh9VP7uIsTaZgiT9ghdYltKPy6T8hU5Ub2qHJR6hXVuh1yg5u/hnVd/4hzXyqDa8jypcsWk8X8+bV3wJaXpTlvu42hY4aroU9geDHRZ2eZhiZohaHyJQ0WgavKDwl7YsB6zCe4ffu/l67u9futLtebxefy7qnK50JdwaSmWPcuLCHoJGrc3p7Xm8HZ2EeE171Xi+vlv+cSzEJ/f+T2r/NguavRPwteTVuQ64XWMW4weQ+eMy/y7RAk5V7ysaeq3eZi+zRVc50eTGrNmjl17LKivoFJiSf+xUrLoV975DWTdTHIoN537nNgnFBVsuxdNjvOz3H6Dl0tId80Nvv7MM76n33HXXXj+9p8H0Mo1FZIsglcqEKw6pIKVR1y7GqP0blO+Ubvr3kO4xcOHYs48f3fCfYHg53Rttbbm93d8cd7+5G7tZeJ3R3R3vd/e2wu7cTDh2LolpcAxvArA9n54e/SFsMe0mRyTeTNMCQEf6iKgOg/k39Jd1Op3OA/wAwtUsV2HipmjCoZ1iU7cOOVSkaOd+vW5Uz6Fq66mzx5BAX+Pzgrtfe7rS3fs5vgt7O7kG0tR8Ge73O7mi0vTfajXqj/f1RtPW6u7+1E0Xj/fB1NB6/Doe7nU6wv781Drd2XofR3vD1zm6vGyE1awlrEyPVJmrJCrjv6Np+5acPQPPjeYstxzrtA/xHWNXznZuimOUHnncdFzfzIajhqYeqeDLHFo1k5I1m1FUSJy7+kBfi/vkIDmm3O+r0Xu9Ew+1ONxx3om4ALtcQENrudofD3vawG+ztdMYAuq4gAtDmWkjTKXogj46FcRbwOJG9144e6LJZm+65gXw7FnUbqgHdlQHM7pv8euuZ17yK7G/8xlowduv5pfCtY3EDlO/AR9Q5/wfWfUhzf1kAAA==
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
