#cloud-config
# kafka-cloud-init: broker 1 of quickstart, kafka-1, launch d3809f2a
# In the EC2 console, paste this file, and do not select "User data has already been base64 encoded".
# Not for Auto Scaling groups: a replacement would start without data. See README.md.
# Troubleshooting: sudo kafka-node status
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
          KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1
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
  content: H4sIAAAAAAACA508a3fTSLLf/SsajcF2iCzbQCAZzEwGzJ3cgYSThN29Jwk+itVONJEljR55TPD+9luP7lZLdoDdD2Bb6q6uqq53Vycv/KyYLq7mebcn7lvXSVQu5DSXWehHwmkPHfEGPj7+8f5o+nH38I/JoSO+fhVFVspWfhfPWsuW9W7syWLmXfnzK9+Nk0B68yRb+EURxhetGz+nZaZhXMgsK9NCBrRklMxgKV6xxR/jdncVkR4unMmizOLWRSZT4f6V38IbHuI0sXzyRJzAs24m/WB6KW+ZmOFoSwx7jhiLwVCcAfb6NaGSBMLdjYVb3A6F+yfMGDnC3YfPZw5PR8qFG4iO6MDceRgH0/O7aVmGNilBmF/lLfofCDmPrkIAOxNeIK+9uIwigC8+f957N3ba9/84+PD542SKP4FjsVzCgomAkeFMEsEnov0LYDsSZ/hL3oZFK5yLbrfdvZkJ90a8fv0aUKPFgENvgLjez6K4lHFr7ofAuFxey0wjJS79awlvw1ycZ8mVzDo5YdIX72Thzy5xopgl6Z3w4wB4fZ4kxY5od6McqAC640Ts736cbB5NDvd2PwheFphy62cXec8BhrTk7DIxCFk8iv2FbPAICUH2R2EMwCXMun83+cfe24mXB97tdbB0FCVq0wE6yBNNFWGs+Hm9kBvx8GcRJAiOdpy5RysqTBzacQP/J5oKrD5TC1hIO9ZqAWyI+imGQIsFmEjBxUUYuLMig009NyKCjIcNHw5Gz+HnJZCIP5+NKvE5HYAIfRWzssCfnnDn4ll9gbzJrG+SvoZkxj7KeTCw85fWUozeVGJY13VertpntcWKJNa3RHRgzsnA3fbd+dkGqsDsUs6uprTbU9xL/zxqbnPOaKOSGKUwC6UsUcLdE6MX25ujwahXo5QFSW/vI4Iyrik1EYvMHW4phXHaOErtuKVgnufam8760eaVclHGGv++OJSpH2YC8WC9CIu+YyRCGY3cX6RRbZ9yOSuSDHQLfl6pj5Z6SJYAfgP3heteyCL/e8Wq8TwY2dWQPCCs12sFgQjnY9qL83w83PoDlLSMi/GL4UjkhV+U+RiNhwVqdUZ+FaYIWiHniq3nvd4Ds3EHaBxuwfPB9pZ4NdwegSHI5V9iICoongAUAIwNFyxQj4VyPQ5Om4Y6iobhQxQwq8N8quR0gcOVz6DvaQKuBLwAWv6Dz/vHlc1Ho7PAdyDIuPNmRG9VKrTZPTPSPA8j0Iq7vJALWgwETwM0K1l6hKs+EqBo617WZA2tKwIXDFz4heApYJdzgWNkgMKHZpdMcRgDb+KZZOFbophdMR+mRDzz4ioAWXVTs37rRLgoXKBl4M5s2smHKLnnhWdJDOYqzgmvXCQxrZshAqgYffExIY8B2MoolzeXMkNsZpfg1TPxNKyI1lHBsnX4eX/sZWVsBQKto+Pd48nRuA3vPKA9zVtI5BQoCaMpbrVtNGTk342fDTjAYF7NCjCpAMplscwxahEMH5BdtOStnIntN4IWgLVjmfVJ/XDzaIobi23tTxbCzeaizUi1kLAWD9pGPheZn4oOulox7IjjyeHHFuEpAO6UkCfxBii02rk/u3KT+bxmXJEdFR2RBPPZpt8tfgoKQ1/Ea/H81UD8woPFBjj6Hf6Oas8qQJxKQAyIRxU/8iJJRcVjF8c9zAhNoD2/YiICWIHV4JMhHy2g/m6bP/itlXlQiaWejkaFhqBZPzqefDoiNvZFM2jE//oyvsa9A/VPZRxAAImRHsx2WN30+vqp2lm1+hDNRpIWYRJT8MgTYUvOwXJfNV17m2exsVGrEVmgldObJAsAAuGrgkBC4B5RQyiKjfBQP8BBP4slwzOyXYWsHXzWIaDIGA+G81iNcXPx+4NPx3sH+7sfpoSGu2RErG2o7YJfyDEbEwGBNnAddXtcrcaB0iMOufBdIxBCqUGGv9GvkWEwZ29/CkK1D2H+nURrN1D8GL15MsTQRmp4IHAXjg1RUVwBrGIswhDUgYMmiLNsGAA1Byo6ufelko8d4XmdnhIOa5OHthDIsX5jBaX0AuJZWtOx0IG1IFJGcWoPlR02w+wAMArzYq3YPyTcxGnis+Y+i2Ij8MSHO+3u6+a4nh10yNs0AUH7/eDjBMwrWuh3k9/2dven7w8P9o8n++/Qg1Jy5c+KEKz2h7fT3Q8fxm+RPMKXV7M52d4ANjwZYZwOVCuiUNV+dVpsAOGVlkR6fQIOFrmEjhQmt0fC2RBnZ2rYLFksIHWgkcVdKgmSeGJHnRg9Fdldzd5TDiDRKB5N3h7svzsST2ENsIBsd0EDft0ZYToALK3GvDYze3YUxdb2mbGeYJ6nYJ4Zp6SEaK5mtu39BW8YQ+RFQ2nRZ6BqRbiQCQTqwxfi3M8vMZR3yMo+e63oKmap174fejuet0RDgGnjqE7zApws80+0JxiRQAJqu2PQOc7LbsLiUuRlkICXJfeP+WKwEC8HA8K7NfNzKWA1dwmyRr6hJ4yHED//jCk0Z48ND0vvwGX0yHFMyeLTIzR+8PAyuZnyD2T4CK0MvC6SJOqRucVvZivwFWx2mgAykMdQ3MRxGuoswleRhcxy/cQH3bksiyC5ieHRjV/MLtWcHssJwNzoCRCJSNt2fihzHwsN5oWOyh4JS+ZYgafEmZrxccrcvwBZtxwdcuYr4vRVEXziun/mSXz2VdH0lYilzKTf739t35NKe57wvi5ZY0g7tp4r08iYkLnusD9Qu5B3bMtEYvMK7Q5KYHtIntlRrvlVZalqKgqGXpE2dAz/gR02A4kjN5cUW7L4k66Qjcb4SDRCE4rUlIL4+dWUqwG50hEgXQv9i4HiG49w/TR0r2EkmFYILilMyDFecpFemYn2bwcHx0fHh7ufmhpAttNeh5U/DPIW/APdV7YQ9q/dtXDqLbUbcCex6HjuGzE5PDw49IKfRe71N067IRjrLmalZyA9/Q3vdOilmF3naC7d2NQntLWF5Rxlx+CrsWT3vx0e/DE5nO692+GcwFg2SlRAkwKZQZKbRuHM14mIfwOR5fvOaYEVIe8T7HyIbgd8FL6MoqdPW2pGDsvk8K3otl9sItmbwtl0wI+BB4c417zNy3PgaLe9tSm2erWBc9FtPxeP/i28D2D3ZLYjiGivJ8CMoRmExTCWFThSg30t9Po9EfkXF+DYYdiyBf6ClairJvdEmmE+pX4CW5I5/If2xxGpJkyVkCCviggHh0AowBqE+vkgCD+TgrjpVtwEicZ6AuhkOPuWHPKA74ge+a8lQbBErSjuxp0O7MdfZZhJsIkzkC/logsyx5Q/wvehcdA4xy1QM9v3EP+A4zne3YMQyOXZgjTaDUUbBqqa2lKwk+jQO4hj8f2n3ePfIfPFD0f87+4/dqfkx522+e4Q1h2crNCn6BFXmbJDb4T/kPiGuat8vSJm2aCOLWUDTuV13jER4HZiCCdU3NcX7yGYoUqgX+ZyE5/viD8TcJJ+RAuXajnHpMx/lUlWLr6xbQtZ+IFf+C6P/M7+BTKfZeG5hGFaQkBwGgmWQN3rtNr778UYknrWCQcC8zi5AW1qd+EFViMgEtdj3idRlNzgKNhpHOZaw96Ahx+Al71XUuygB8tgBuCmQh7FKIjxfMGEOGIJpqaF5snJPWtG21gT4VkFV+Gh1bLHdbvVyKdiCBgMIJzhOdY4D/MXZcFwbxQfgzDgvZN5moATBNSQ97gz5IdsOWAtoBphGpWgofnYK/PMo+deFJ57PNibRaGrRqC8sbDdiOtFf+HfThc+Oncq3Qyev3rxcss6ENCyKWMspFHGfiMqRXukvgsdOihXopStShn16ogsJgdanBYGACRyBYaXbw8+fjo4mkz3Pu7+D+gQGm4KBnXY19ITMJxAcDuKSlfh4FSrqaGQ9vJQVXVRA4mHDeOhV/9t948J5FxofBsUunMLyfd7H5SeV2CnJcczVZi54NxKQyhTrBG7bopSvwjzHE2rC4oUyoIfUpxk07xs4fNpuIDAh41ptRiXUThIoa+ZNMz8tZIbSn5oqiIIGJRCbIwEde7v+0eYS/UnOGq57OhEsKaflPH22ZAp27LeHumynVopzdG2IeNo+7+0h20qXgEkUwVhWV74GUywUts+DlAmHUtg9yZnda3KrwmiZGSnwgxtdRjix4mDGcOCcZOFhQQuL8rC1L1VZQywd0OzMaQdYMQo5RzWy2e/2qUzE5l/u9TTakTYyi4cwdMULBFnTb46wNnEOjZmFM0I2NELWoG5Dq1pP6r1wdHwD1dtJBVScXKK0qg5xjl5bXPVG7W1RAc62NFAG0RNPHC0SRUxufGQtXCBDKYgeo6ypsqKRP1ad0dAeMFpmiUQl+cPeT/H5DU46dtLzaMy1yG4RrW+iiWsaRhQmQA+qUrQTUlB/vSv/Z4uFmAWQbs0RWcpHA/BeG2YolMIVapQjOfFOEm4CskU4NjKmACfubLiwvMxv0WCqsi8RkNVbbAfa6FYX3XXVReMNsnaqSo0204rMyQwTLTZz8DNL8MFRSTWYaoSpHrhX62DLJpnUk7z1J9ZsUz7/ecPH6YfJ0dH6Agw6vbDbIqMmAJkiMWUPK15UTvCuVjIuMhNjSzQBKkKJe6LKqSH9l4BrClESysnlhogHnphBhT4aJSDqX7eqygApxppb+4HFIEhlkJhSULTRKXvWNZOw/xP8CN5CmQk8ZBeHTrwchC78yFzpA6ZDfieYdOmgKQTDOMfuI64QQkEo1OGUQCIUdbFx51xh4Mq8B2P8z6tcDroNOHqTE24A0F69zAIZMyPg1HZZ5P31r7T8UeL/h/z+dHafXcpeupsVOt3hJuHf0vxdDic2VWoE1Vc1JuhqkyDBklY8YSY0/0khltKU/+agdoqmhSERvaulqhDenDyV6HbGq6xs+G5cG+GeBSd+mDQIfR9rTNvHt9T4Sxl27n3pStOb572fhGD+1dLcfLltDjbOC26/Y3eacWEtnc6gpybXf2KzNk2kK0i20Flh/E8m8wcp/APmcK2Gr/aFNA8pq/PVFU38LtUNPWu/YxiXRrhqW2V8/VqrqBZcChSaI70IIZKIJa9c8k6Ylkxh+CMjB89YVD6OG+qsyGC+VcJE80jdeKubYJ9CijMGFVcsqJ/PsgY9tGn1wFa3C+zaHxZFOmO5w23tvujF8/76tOLIJrLCwhzrjDpxf9BDWYl9jXk84V4QaEi7MDtHUg/iO2/xKfPx8L9XXT+5fo3uStnoyrHo/luUUSQ2oGlD/IdsQVq2gZwnp+GHr23lAV27RtL/S6ch9YAx0efGFMjcHzLG8LHIxdZUqZU1JTNExJ1StDuNtjvl0WSwyiwhh4EwhewjRAkytndLJIuzam15Yxs7dYFpnsa9xP31MhAVeuyGGLzKaFUi7IsJHvNkwGcBZjscG3YCAJ9F34sdgFbccToCgK0Sa07PlV9wD+inRM3xrEAOSIsckGksnvVZ8uZnIOuWvhZzBJ/o4ppjtkI/+eSSnnqpsgTpmnh3wlI9IEWuUiLuxreD9GonZ460amYhmgCgit6JgxMD6KtMPLPwygs7lwc3zOH81WSjsfxcUJcUvxch4biq8IY+ErFewy7kMWKu2K3UB0kOVg8eR0mpX63iYU6P77rO+K05WDRxdd7CDtBvhg+MxJoMc+Sha5hz6KkDNwwDpGfWEcT7bcfPh8dTw6xR4dxc0H3AJEAaAZKx6o2z087MKKQL56N75cdWls9xswg718meTHmhe7DYNnXsPt0thT7UUfUxiMT8/FJGz/PzDsIKUK0iOOTyC/j2aULyUOKVuasUxe488iPdbEXHUZNQbiujgxQO2zltWqzaoKrUwaZTiE6vDLpr/In+qjATwtswdG5SXqFCTVYqnl4UWbAJd9kJY2JKnFT2Qx/BOICNgJbG/u3c5AbbArjQiI1YSjofhnAKJ7RDxNL0ytHZpU5FIbg0P8SZRqgwaoe3c2FPhoiuylH8xwMJgQDiAkiACISilv9FIhZQ8QK1vYJnqEN5loLm3UNIWsmfXsOosaJ96N1WM0W6cN8VRy7KxdTAzScz0tId3O9+HeYwRJiQSD5uMOSJKBKwpukxfhe7cV4ONiEqBFkG/S+vO1jB9M0nE/LWBmSSI4HS0OiKaGAAGL/TLOJD/9T8aXOdXpWAM+9bFow1vXWNSFgPGoZYTBaStPBmPkF+x8B1qzNnY9Y2y1jPNy2uyTtFk4I4Mq4pHqmQqfKsKhV7jKJAkgOAMOMDKSxcPW2UoWGtbTT0FRqDSbyTMsiicW6RmE9QrdTrZkL+8q5er0PWHcpG7qsLaEqJp/u6J5C1dSn+x4pbcBZU92R91VQSmTxvD38sfZB9Fe0lsOHvzorscFbyOFh598yS/Jx58uJGJxttDsCf9Mp47gD8fhwa9kBBs/CUD/DU7CXZ/0ehOqdVi3qfwVR/wsK+3Vs73htswSepXltA/1rt12BRWBeSq28Fde5PGVax7mqdROmEr67HMO2Fv6VtHvp+GkJcucHC7Cu4cUFiBBpXMG1YhBFd4GnmmPV3kJ6ROm/qq012vMe6gOEvWm2yrX8IJgWyXQOWJ9/Yx69qYoYK1WIat/9WCmBaiDVA0xXX198jhkc7T+VHjBSYByqfIL6n+hZPwGucEQ5S63nzSF87HjNS44N+p32SDwa89OOPf2NDSCWNzpQxe7+lXekMIvrxmPrp1WXDHy5SGI3k1HiB5Xhy0iaw1plBXeX8j5KobGW8W73eHf6bu9w8vb44HBvwh0zzW5GT1XiuSAJ4R4erT0udx5fNEao1s6Df+5j9z/xECRrmtzEeH5TB6ZqXIRtjuXvoomp6pniWX2r8loufNjuwcuXLV0SVi1SNmVHk7eHk2MmSPV9CecLLT7uO6brChv6eSP0OQd1h0NKrjJiYLQH5jSWkZeBj0wWHnkM2jW9MNFCxTf9ZLVtzcTBsCIXrfFYstMxNWz4aR+UyttCMeDePrp47G0sPerMwxGYIPpGVWwmUcXciFiPAzn1G2eiZUU/7+YaZ2XXK+bWRmtiUQ4dFE3rp92jpg3GauZL9vjaj0op8HA7x3NgqkHgc9yxvf2j4939t5Ppx8nxLgom7R3NWJtQQJKHc3/aGC+BQIL5dKwePn483liO2zTZaWNxhjep4rzTphnGxOkwXZlViwYjpWhrTV/gD9Q/7dO/tcXQb4Xf9nGRPsg8mhyiGz/SGEFwH87v1KFYkd2J7QFWHBUkmGhlhlVm9cB5ZR8CErbupjKsZvTUSbiBu+4YTvVt4a6YQ+THj8UGdm9BFC/sw3qFCEio3ZFSWQNu22mYg5x1GwLCFOJz0E3w84vc7iYg6f/uydO3+AoCTEuhXqkTCE5JyEcyWr26naHxdsFMqX0DtKPPMw0WIG0xn7kwSbAmtY+pcdzTiqF56sd48q6fY6snhT6aBSD0jIbotu8Z1k8/bZDQL2HrlBrzC2WrFIM0hFpXelUCJwyqQeZc0uDEpwlWOqgLZyqfqm+MxXjdOmu//6afanCT+W2ONA1vKk3kmY2miuNEdQqHhWqpWH8mZ/smUglgnoUeqHIy9iBFsbvrq1PMNr6vUkvVwI0PybdjSkR1A3BI1dNZUP0wt8xYHWFxytBginXAXNGKAOcQGVya6wtvcR4VL2DuOWYbggsHkA36M6zg9h0TY1TL0jcUyBkKMP7w2jo2+D/HYNU4chX1s/z+3SJC59loKF8dpDnWPJrHQvAakJqfzdXRF4o+l9ttQOM6WPZNtn3WMRtKCR4r9sUkjrDaSIzT5aFEHZjiM9CEoJxhNyUl2nhgI/VxEBhTbKEBvoITW78Ipaf17VGtj8mcalOT346qgiAJH/YNNk9bFRh9cw+kqxBbA2D56y7zBiJslfmt6Tjs/YwXF3/BTpvRK3NP0erJ1eDpIBV0UMOitmjLu4k/9j58WLWgVSVlbdhujmBWXegtpJv0Y+HH1LuVAnkRaBzEKJ3VOy7K2lYwLH2zDosBITZa+rxY/2ZdsSs/FQ9oorriuZB+jgUpqjVUF3nEm7Go+LfKrFokQBdYdK2Mrrp8b8J65lodD2aTdTvHQ7xuIV8horiZ51ZKVactnUkr4eqBLL16Yd1hxU3ACrQbYatUNY0O3apZnhgNer2PJhpVKuFUzDXr80F1UEOI8rDqkN9cEWycjS9banlujJkLFzvZlAt1uD93VF0BxdsM6srnTAzcbXWaVImNZdejEGzsePvVN7BRQ7YQk29ycMzQej3dk1BtdtPR/XCzBDpN2yvq9ngdfaw6xLUNC9yCRf0KVupDCU2ts0JFbNTTQGnCyAQx4ok59LvxwSUsm2r2nzvzubAvlPMqNjp1UrCR1SKFbSxEXldgmy8gdu07ppOMETPtZFR7CbH0gr+9wGm0k1gXTG1DsbJp66yDh6qDdzpXzSqee7pkV1TDkxYv84J7X9c1Zj3Qb1p518r0Ndaqsd3u7fIBlOl4sbrNGoKznod2vxAxi/O+6vJCPVaKQnNQkCN9ZTqmjEAHlpTrttTAcb3x3CylHugWDg2OwhScx5d4GTo1AbZMhqAqtWa5No2yplYhNS2lEmvqdKhuY6gVnVrYXJ+oDsSGWAXhywzGbjAwemSWtyBSjs2ewc66kbGroTq2FhpwjUtQipn0VfOKn0Pwls/8VDISugaJ7QXdky87Zxu9ne6J7/4NX7o7ovcLdhd4zunQ2RH3Dh/x7QjndORsCocvZeHP587S61R9DHkgNnuaf4qQZ87apTt4b8Bznjir83ni/alTpqcO2qlNcerkUub466R9P8I7IJtieUbPkTh8cU/XtfIlPkQMeDB+O6PDXwsFTvEN/ScnO7O4yKKdszPPu8De4JPTU+fMOz194l10DLct0WYMVRa75tICtu3o00BEXEv/Dl4aUoOM8b0f7biXEOkUl3fwsHZGTe7tEhyr8ZPVhn6/0Y/0XP+I8DQG799u6+xbXRlkqwtpQOfLKZb2OpbrpKu4dtf5OTYOWukSjBkN9F+Y0CK6Nm9v6eTIijFrd6Hr0WWrJrm1XhglrWyW6SKzONU3BrEBhpMmunAkvDX1aqqEfbONTm2MCdwxh9Rx1Z0s+vbdydU4Vs2ul4JspMxmNisoNAaPfulE6PuViFqzb69a27znSx5XcXITb4pzSXcJxFsFLpN/yhlkHbU8qe88VN1oloYcu467ygXFIZ5FEqP6bI3hacFmUllK2x2wB0/6Ym8Om+DjBZYckOP7VJTJUqGfjrvJ0avcveGhTodeC8yf1/b64l2iy1z0KslMmwAtS1ecveoPaFRFCNuOc0N5vSPkB4pptojY1zO0bI2culivuUOlL1kBW9Rap3TKlckL0A2ZyQD2tMTzbJnbKKAOmBs65hZHoy98/XWqSoRWbgo1hKh2EYh1r7qJQmKuObkuSh5y/rQ9MJGSrlQjgWvHP8Y+jGBdjt6vtbka9bGP8YIgw443lS7r32JKSfMFZPGwio8z8+vnaJHx0qFLc/Hh0ulZDeR481MDCONWB+3lcNDfwI+XI/7chs8eXm9rd0P6my1qQk9dc1M/PbrcZtkMuuwIb5LoGva0SMBdqKHoNEDs4gvwbzH9ZQqrFwk4YN3QrOtpo42ozPX9fDrJscI+LtzVQ8Ra+z9IE58+mrsHZb5cmlvgyoUJlYLxKquNgqhbJ/q6P7CjcyhNNN8dPnvZ6yBPan9K4Om40xefwLn459EdVrTQvy7kIsnu+p3qwmZlmliMkE1lii6Xwey46uLGUpWzFca1YJVwyUWagEbcGYFpPCexWX8lQ1HzFtVruRTw5HeQoLdkufXLTwSkvw+cXXtto6ekbITytfEJ9S1AsdooY4Uy2Ae2S7Dtn9MN7vCDhycU1DKu6oRbDelxER5+dCa3Iap6dwCs7ll3ZuNEJLGLugyqh2gxsfpKsFlQyZm+jmyxj6/7j9fcK8MV8E9C1C9Oq78dUsbuDKw9aIcCADoF6/DbDfT/6qu+uKYfANWgKpI+wRBk5gXfi3RlBDsDAHsVOD1Fl/LMmu37T4cH7z6/hTiO/9KD2+Y3S2tyVKLh7SlyRoozNayJO8qB8AtHXWrEAKi9Icb/BkXqVhz6+ncCxl2mAPerxgqMv77si3GQpRDYzuNy4j/cITSWYE94ofrtSxhB7/FC21LVYJJ6d0wZh+rQ1dxyf7eA/PU5y2JeBNgXjIVcDp0C9WnVdfu6ufD1a9GZHLzvtE4+A9Sz1u4cODVWLUpqUOufPnbhN/7EiXl7csRfzlqHEu/qEwiUVvxbF63JrZzh5ZqxSxfm8vPQ/uM2zfvurWPuHcIZR3I2Hg4WIHAne0znGWEig9/uxosyKkIXe/z63GraAir+e37UKHqAKavca+Gl5YP5ujcVU5gBMHC8ngFqwjreKcMzrvS7BZDiwM+CAy6cqSD/qdKP1iS+DrMkxnbN93gI7RLZsnr637CpLg39wJYjDG5X+HXIAXL+Ec1p/j7JxtQsvo4pnzK5ni/27ZcfQlpdwOS2ij6lrAavewc7Kl20sUmGGTFaVciIIbtygwybLTEtJmuIifJ5mOLv4far/vBVf9AfeqMtfB7IuQ9y5yrn7qagmTnmq/fOOVjI+pzRK2/0AmdhuRVejV4uz5b/vZTikcJ/prU/LIL2X0P4IX21Lr2tV1gtuH5049/l3xVa4MnK/VdrzdU7skV25+r8oGqcbAxa+RtN1V3B/wdvv2INulMAAA==
runcmd:
- kafka-node units
