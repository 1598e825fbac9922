#cloud-config
# kafka-cloud-init: broker 1 of quickstart, kafka-1, launch d3809f2a
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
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
    CLUSTER='quickstart'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets metadata start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='31f410ba-9839-c5ee-7ecb-081d84574ee9'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    SECRETS=''
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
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
  content: H4sIAAAAAAACA507a1fbxrbf9SsmqhrbBFm2m5BA4/RQcG65JcACcs65C4iXsMagolclmUeNz2+/+zEjjWUn7ekHsDWa2bP3nv2e7aL083Ic302LdkfMrfs0msVyXMg89CNhO31bfICPT79+PBt/2j39dXRqi+dnUeYzaRVPycRaWMa7oSfLiXfnT+98N0kD6U3TPPbLMkxurAe/oG3GYVLKPJ9lpQxoyyidwFa8o8UfQ6e9ikgHN85lOcsT6yaXmXB/Lx7hDU+xm1i+fCkuYKydSz8Y38pHJqY/2BL9ji2GotcXV4C9fk2opIFwdxPhlo994f4GKwa2cI/g8weblyPlwg1ES7Rg7TRMgvH103g2C01SgrC4Kyz6D4RcR3chgJ0IL5D3XjKLIoAvPn8+2B/azvyfx4efP43G+AgcS+QCNkwFzAwnkgi+EM5PgO1AXOGTfAxLK5yKdttpP0yE+yDev38PqNFmwKEPQFznR1HeysSa+iEwrpD3MtdIiVv/XsLbsBDXeXon81ZBmHTFviz9yS0uFJM0exJ+EgCvr9O03BFOOyqACqA7ScXR7qfR5tno9GD3UPC2wJRHP78pOjYwxJKT27RCyOBR4seywSMkBNkfhQkAl7Bqvj/658HeyCsC7/E+WNiKEnXoAB3kiZaKMFH8vI/lRtL/UQQpgqMTZ+7RjgoTm068gv8dLQVWX6kNDKRtY7cADkQ9ij7QYgAmUnBzEQbupMzhUK8rEUHGw4H3e4PX8HgLJOLjD4NafC57IELPYjIr8dET7lT8sLxB0WTWN0lfQzJjHxU8Gdj5k7UQgw+1GC7rOm9Xn7M6YkUS61sqWrDmoudu++70agNVYHIrJ3djOu0xnqV/HTWPuWC0UUkqpag2yliihHsgBm+2Nwe9QWeJUhYkfbwvCMpwSamJWGRuf0spjO3gLHXihoJ5nmseOuuHwzsVYpZo/En4Y/9JXDd1hTnWFacy88NcIJ6sN2HZtSuJUUal8OMsWjrHQk7KNAd48HinPiw1SJYCnuF0hOveyLL4Y8Xq8TqY2daQPCC807GCQITTIZ3VdTHsb/0KSjxLyuGb/kAUpV/OiiEaFwPU6oriLswQtELOFVuvO52vrMYTonl4RK9721viXX97AIaikL+LnqiheAJQADAmXLBQHRba9TjYDk21FQ39r1HArA6LsZLjGKcrn0LfsxRcDXgJ9AzHn4/Oa5+ARinGdyDoKBnVjM6q1GizfFVJ+zSMQGueilLGtBkIpgZY7WToGe76QoAirnu5JItofRG4YODCLwUvAbtdCJwjAxQ+NMssbwuUrDsmfUz0Mvl3AYinm1VbWhfCRXkCxQMPZ5JLbkWpAu81SROwYElBqBQiTcgr5LAnaWVXfErJicgYcJjcgnvPxauwpk6HBwvr9PPR0MtniRERWGfnu+ejs6ED7zwgMisspGYM+IfRGM+UCKDQgrkwKcGYwlqXBa7AeEUwQMAptuSjnIjtD4IgwmaJzLukWHgstMRNxLb2JLFw86lwGAtLRoW0eNI2srPM/Uy00MmKfkucj04/WYSYALhjwpYEt4gkmMMferiFjkTElzQrwzQBNVfQPZKWdFaqvXnVds+wE0R6mkw00ZreokwzUTPNxXlfJ1QTYK6vmYQAVmA1+FCRh7ZLfzcNFzxrNezV0qWXozmgKWiwz85HJ2fEpq5ohoP4ryuTe2QcKG4mkwBCQ4zhYLXNiqL316Oae7x7HxW+4rReCCJ3DTb3rum0HV7FZkLtRmSBPo0f0jwACISvCu8IgTmihlAUG2FQD+CkH8WC4VXCWgejLRxrEVCSAJjOczXGzc3nxyfnB8dHu4djQsNdMCLGMSydgl/KIZsBASE0cB1VdFjvxiHQCw6m8F0jxEGpQYZ/0K+RYbDm4GgMQnUEAfyTRDvVU/wYfHjZx6BFanggcDe2CVFRXAOsoyfCEDwKh0MQQZkwAGoBVLQK70stHzvC81odJRzGIfdNIZBD/cYIN+kFRKq0p22gA3tBDIzi5PSVBa2mmaFdFBblWrH/mnATp4nPmvssio2QEgd3nPb75ryOGS7IxywFQfvl+NMI7CUa2v3Rzwe7R+OPp8dH56OjffR9lDb5kzIE43u4N949PBzuIXmEL+9mctLZADa8HGAEDlQrolDV/mFbbODglZZEen0BrhG5hC4QFjsDYW+IqysWYPAHpR9Fyr2WT5kkUOKlGVCyWkhwhmpeICeRn0vhftSppDk5Bi/DOwtnhF4YkjLTH4G0cvz1EJa3opgFKTgchQjEjrF42+uRNbQmfiGFM++7CzglsqodUdlW8eOPmFZyRtVwNvQOjG2HTO6YbCUNodmAwdv0YcwPqKwD1E94XaZp1CFDhd/wzT92BvxqksZZCshAbE+xAscmKO0IX7lWmRd6xAepu52VQfqQwNCDX05u1ZoOMxhgbnQESGOkrSIPysLH5Lt6oSORF6I+A5b8MTFmSWvtWeHfgJAYHgIZ84woPSt6L1z3tyJNrp4VSc9EKwXr3W732ZmTLnie8J4XLGokVluvlU15ISo712JDqg6haJkqTV7tHSosujWnTy7NVj7tXa3iS7INFlKR1rcr9gM3qkP8tj+1GoehtjiD0Qy4xi7fV/nvJob5KHxNbuGG5oHRng+3FL9xgECGgqwpRipLMaEOkpQFIPPDaYZpgMKgsOAPjSgyvwxjCfGEeNNTuPAK189CF7L8AqwihHfk4QsMZVzkuMyF8/Px8fnZ+enuyVICKJ4ttMHuKBEtz/0gRqenx6de8KMovO7GZTsES9nGZO8KBLC74V32vQyT1gJtlZtUab82dYCorYwIfK3MyPzn0+NfR6fjg/0dDqUrs0LxPShjIHPIHbMonPg6fvcfIGz72LossdDinYD0hGjzwUHgyyh69cpSKwrYpoBvZdt5s4kM2xT2pg1OBNwnBJHV22J2DTxpO1ubYquzNHEq2s5r8eI/wjuEtE3mO4KI9vCMNJT3Qm/XEZF/cwNOFFBYWGCbMV4AEGq0I7Icsw71CFxIp/APLZYtMk1HIdAqEuVuTbktFphSgxSGE5aC9afOE/7koMnQLwiCIVBl+TRstYB3v8/CXIIJnID8KF9WkvWlFAm+9ytPhmvcEjXRmUOgsAcuafcAYgWXVwvSYDcUDkxUqfICLCeWPFr0DgI+fH+ye/4LJHf4YYv/3f3n7pgcnu1U323CuoWLFfoUZuEuY/Z8Db2G3C4sXOUUFTGLBnVsGBtwaiezz0SAl0nA76oAqWtXyd7vszSfxd84jViWfuCXvssz/+RYAllM8vAaXGJ18CAPDbUUKP4tyzn6KIaQjrJY2iBoSfoAAu204QXm0RCJ6jkf0yhKH3AWHCBOc41pH0T/TQ985VwJp42mL4cVgJty+Yp+iHF8wYSgNAKblHZjCqgIDMKAeSWLLE0CXINMYfuLxWSD7yx1VJbKohloRDH0ZkXu0bgXhdceT/YmUeiqGXi+fLgP4j7uxv7jOPbRXFM1oPf63Zu3W0YNWsuCTKh2g6nig6gF+4X6LrRnVoZSCXedy+jdEVk0uPqc4woAZBglhj17x59Ojs9G44NPu/8DMotGrWPpSeihEcSOosxV+9r1Dmoq5GA8VWXyaiLxraGgesefd38dQQIAWWuTKndqIPbx4FDpUg12POMQQdPVfxNzoK8hzDIsRbpuhiIYh0WB5ssFqQ5lyYMKIH4fhzEEEGyk6g04T2dnT19zWTFNq7PSsPVaqeszirisQA1H0uhQvjh9h0oWAKlKmlnCYj+HBUYm1MUJyrBh4WNepTiuUQKsQgcZmZkTQ1udhviV6WxyW8/ho3vIw1ICT+JZWRVAVWUEsHdDjtq0zILOU4bSXy6f/MMsnTSDQx3eEXtqoQfrxw+u4isVsHBxhsenCeCMaonX6o3iNAVIaPUHPWXCK1yAwGa4RDQ3BllsY6TX+fj58FDdw6y1vLSUtxlneQohYfF1Q6zlExfpbZfXGnKQhQElbPBJ+Vo7o+T8N//e7xh3BB6u9ByYRemWd+/nZIzIontozW2QhKmuaakSBo9rnqrMUnGaMeLQ9C4kZQHodq1uwFhOhF0YH/JbZFadENX5oJk6EHFMRcXswC1uw5h8mHEDpU55uRqqkMVQfJpLOS4yf2J4P3VUo7MzNGV8sJRhgfaMtWcz+DvLo+FtWWY7ntff2u4O3rzuqk8vAj0vStCPO4wZ8D9Y0ckMb0aKaSzekEUAvj8+idZGS7j/Fiefz4X7i2j92/UfCldOBrUvpfVuWUbgQoHsoNgRW72WcACcB9GuR+871jfA/yLsr8GFU6JPNJEIEN/S4Xp02fFsVGM1L4SGoJMYwwtypanfZQcISQmw+K6yjnwoVfos/KzE6r5Wv+wOjSyQOA1vZpgp+5XiNVcqVeWPQNxAsoX3qd3HKagM3kRx6EZlXgXXnwUwi1d0w7RTS29dpjEcncINjO7v4A6AXGnVQ09ToXNvYjvuj9u64LoF4AC8vykoZjaRXsHSWkNTgMuMnaqNKszXrfr2IkSLzfqLZYwmcfZ1HiruPM3icQUunE5nkBAWetu1hLPqGOvo8J8wHgTUXBBjsBTlcK64DXHMph/7f6RJFCazxy5efIzDKSRDYKnCCJ3IsLeoSFLuk6QLa/DNu0H8N+RrDW0NOobz4ysyffTrruyaENDfdmozkaTq6gvNM3gsH2CAKBfC4QvVrvgI5gYra+blq3kzDEcwS2aYbmp0ahtEN3C3aQRJYwoYgoiDonXFbqmupFdv4MytbYubDIii6vKTTn5dy4GeoS9e1qyFo2RHttxRoPsdKlKMU6DglBNafTuprv/0DSpl+LhqrO/ungXe4EcGmyESX7qI7OK9je0QWJurY7pWYEIy8MBq0B8yT4th68uF6F1tOC2Bz1SHGbZEb97fgrDeLyZhqMcwx3971e3M30H6qTsg7rEJ4p1wH/AKkWu1WCewPafaAisFnlNBf247NVgE5mV0/18zmJO3qt+EI6CHMJPwHewePcb+nTQv2Hh0BlLlBzHYxfDmBgSE9KnkaB8EzY2xDDNUlXPSEnJ/Kg5r3Nl97XIQjqF5mWb5QTAu0/EUsL7+xjp6U1+2rXjh+oj9RIm4unXWE6qrvq74nDA4ulNeUJ0DfDbjoMqlEKXS1QqNdVPgCtdNIfuox5tTuKhyz1sOK/RbzkC8GPJoy1z+wQSQyAdd58E67so70o34vjFsPBqZWuDLOE0gOYhSP6jNWk7SHC7dmOPpUkBHKSRGdPu757vj/YPT0d758enBiIvxzftOT+VVHC2XwFx3Ir6f7Xx/05ih7nuP/3WELUPEQ5CsMQTcmBovA1PBGWFbYGJTNjFV1zG8qmvUG2exD8fde/vW0umDun0xKTsb7Z2OzpkgdaUk7C+0+bBrVxc62AXEB6EzVWopccV7wWEtMNoDY5nIyMv9JEhjj/wBnZremGihypYeWb0Rq0Ie2JETHCzktFpVvgOPZmlJPpaKAXMzEf3e21h4dOmHMzAm9CtVMZlE2VUlYh3O3dUzrkQjir7bLTTOyoTXzF2arYlFObRRNI1H8/pLG4zVYJd6PO79aCbBeieywMoZJRc4jid2cAT55tHeCALo810UTDo7WgF0rsTRmIbi2u82hgsgkGC+GqrB778fbiyGDi22ndZl0uJDqjlvO7SiMnFhIJMyLJ+UWTVoqKQUbW115fgX4n+zfmPm9Y6q4Z6NTtHnnukN7mUeThkBLpqbdWydb7XbINnHR/tn4sNQbPca/WmGe/9aZamLVeST0ej07NUeGnNYDiLkQ9L/G9iL8glLrEZ9Cl1o1l2g6rPtr/ImtQ/fvXGN/k1DrfmGoqHXBSspxG0ZBMqgZOCb48IspJIY/2m54VscBYxoK1QQlfFyVkDOjtHqLBsMmq+5bOhvA7Sty0wVFnBUCWf2TBLsSRdlah7fe48RDT/B6qQex+tgClc0C0B6GQ3RduYM67vvNkh6F8BlpY/8QhkdxSANYakBBQKdiCWAMKgnVaXFCidOi+tKlAqzqu6g5YMxGK+v183333Q4DW4yv6s6VsWbWqV4ZbOMYYqZbgwx9gV7nw49SBHMXpm6JuXg+zp5U90bOEjeF1OSMAkpLqlHJ0H9UDWPskrA5sjLGJZUiCOQKfjrW91pZFdevQZD31ByJihp+OA52hv/n13t0iiIieVaaPcpjtBdNbpDVidpDjRLm1ibWQNS86e5O3of0eVWWRPQcBksewOjeMVdSlMszph2UsdOeMj4sitGSQR5DjVFVT2Cx6qqhmMgyMFsAjZxUwQykqVUwZ4Hlg6vCDap5bC4TfNSqnYrmJTg1QCeAsoM3iDqoulqcKmqED0L8tHxTZ4+TIvVhqxVJ4Cz6SH2E7qvySD1iEAiwcu2VgEoM1PDqIoJrJ0FX6By8oUtyrH0C6xqUFJbd52hI3hX+QGq6IHKKbSw60oZau7Parz/9eDwcK35bOyZTaQRk3dA3t69MXwPUomVaTfC5sR6WRH+IY1VnhiAx/pUBSzqwJSsqEXc6zAVLt7+KJNq89X0oG4Ixg4Y1QA8ET13W/Vf1Nw0zEEUgmoOt99VbSZmTbUuQfKsLUTmm6QPGWCnowuoFTubpo/j079XwW0WEw0rqivo2lutGtC1VVW+SRENwEb4S0HtEraqSEM1WFe5BeOapWrQXZLY/94B1I1/jxUqJh7L5OC9r0GO0dMJhy/oIMhF8L0Q47aC9ZriOpxm3aFiEKEiMGTzLBui7lYum+J0S03ATmwjYuuo8h2soUsmqwp1VGWoAuLQrDogIPOg4nu6Y6y7ZhRse8npLy9U9xp9TMa466QScQZGQ2rPJYgU6rOZMIN/5NlqoIF3VxW4RpuX4gt91VzhcfBoxcTPJCOhSyHYuda++LJztdHZaV/47h/wpb0jOj+1uxsdz77s2ztiblNbGnyzLwf2prC57QwfX9sLD3spMr9AG1QEYrOj+acI+cFeu3ULmzM8+6W9up4Xzi/tWXZp41XEpri0CykLfLpw5gNs1tkUiysaR+LwxZwa0ooFDiIGPBm/XVFPjYECZxoV/RcXO5OkzKOdqyvPu8G2kYvLS/vKu7x86d20Km4b0skYqmh/TWcIBPLO3uFnSEBPBSKuBXkHm7vUpEr/54Md9xbcVXn7BINofm/BXFdFmPoI//z6Cy8aff0QYR0be4a3dV6i2iBZ4yEaan25xJpCyzDt1D78WwpO2I/o8voar9OMjiGYM+jp38NooWzanSWxq3pzCu+LFjWOzKhxWlzqhkYva613fl6nkXIx57xvBi6kPKtFM0rH11fAljseq9AI418dojxJLGbVlw5/4qvXYb16VdW4JGecb1NgITGT+JewwlQp4JhNsIetTM2o8llw91ZOP9hhD0DWvplG2mZFyDRefDW/3AL6lxJcgzXzpcYTq2r2qTpHGr0i67uo6jLRStPRXZI+JKDZtUFxvK7YTzVm5HzSXKjCIzbCKVfNVHS9+oc/FbfNGnQQAJTC0mxUz2IMIdj79g0FtsLHlcX9a9Rj7Cl0aS0OLuyOcVOOfZ0aQJhYLdS5fq+7gR9vB/y5DZ8d7Dxz2iH9Skkt6KgONPXoUd+ZUT+jXkZ4k0b3YGrKFIyMmoqmBs4tuQGriFyhM9T1HDgto/9yWTQa3dqzQvetL/U0+I2eBjhdLpOL1nzePaMVi0XVCa2MnI5lGOLqb+NQEC90yzuQ3jqVVeTR7v/wttNC+pfa6V8NW11xAsYI0qQnrG+gBY5lnOZPO2JW4NkXsU99QoBEhlLhC7IYec0ObAbutupOzVpP+D4DGTjL0ITzpjuu6i5ZqJYQRd9SNkyYFyJLQZ6fKlFqjJNAKb4COpmclMhZZKKifQ+VY7EQMPILyNYeVVT0yxMC0j2CcwBu6473Wrk6Sv4GKHkbJz7euaDAbcwShfJGR6k8CMTnbIPvqmHwgnJjxlVd3KgpHRJsfGiNIFEG/Wv34GA6RrNskoo0cdG0g2lEtJhY3QpcbagkULchG+zjBvnhmk403AF/RLHcMM1uyp9E6HaWOks3qgEuRtUTNlxIM2eZOZAD+QC+GplKOO5c1gPgWd0gxDgT0NerVNWuBmMYrOfljkcDF1BaSZ/gsvJ6A+qUcyHFniAAYx+9RGfiHc0kZ35yerz/eQ/iEP4thuvwm4WxOJqBD4Q1zL6BOgkFAWySPg3lC/iFrbopsYDhbIjhf0DN2/WJPP+RAotlBnCfNVbdDVdzHkMBQ13xjtvlNKq/Q2gswLLxRsttnzCD3otXor8gP6ma1Osr5FkSqruLqpt+PxZbr1+z7BdlgL8xxeoMO/9AfRrFmq7ug3j/XrRGxx9b1sVngHpl7U6BU0N1ca8mWf/yk7IYNn6EVL29OOMvV9apxN8EEAjUDvw1ijV6lBPszB661DlYXIfm78maffXWOV+w44ozORn2ezEI+MUB03lFmMjg56dhPIvK0AWVzrslGrTSAir+Pj+WKPoKU1a5Z2Fn8/F03ZuaKcwAmDhczwC1YB3vlKEb1vbEAkhJ4OfBMZcpVMj6SumHNUruwzxNYvDRH/EuxyWyZT36d9i0LA3dwJQjtCsr/DrlyK74hOa7+JjmQ2rKWseUk1yu54vZRPWXkFadqHw72aWUq8JrbkeQNLho09McMzq04pDRkUXL4RWldWR9MdG7DjN87m+/6/bfdXvdvjfYwvFATn2QO1eFGW4GmllgvjW3r8EiL68ZvPMGb3AVlqTg1eDt4mrx96UUC4j/ndb+ZRE0fwXxl/TVaGxcr7BacP3owX8q/lRogScrjcDGnqvNwmX+5OpQt+4makxa+RVl3Z75/04TwtM2QwAA
runcmd:
- kafka-node units
