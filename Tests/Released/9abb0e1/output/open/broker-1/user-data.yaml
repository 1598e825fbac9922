#cloud-config
# kafka-cloud-init: broker 1 of open, kafka.open.internal, launch 44e37258
# Troubleshooting: sudo kafka-node status
# Not for Auto Scaling: a new node has no data. Render with identity: volume and route53: {}.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka.open.internal]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: X-PHbUk7QyjmSihspXwwLQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka.open.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: us-east-1a
          # Clients use PLAINTEXT.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.open.internal:29092,PLAINTEXT_HOST://localhost:9092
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
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '127.0.0.1:9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
      connect:
        image: confluentinc/cp-kafka-connect:8.3.0
        container_name: connect
        depends_on: [broker]
        environment:
          CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
          CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.json.JsonConverter
          CONNECT_BOOTSTRAP_SERVERS: broker:29092
          CONNECT_REST_ADVERTISED_HOST_NAME: connect
          CONNECT_REST_PORT: 8083
          CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 1
          CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 1
          CONNECT_STATUS_STORAGE_REPLICATION_FACTOR: 1
          CONNECT_GROUP_ID: open-connect
          CONNECT_CONFIG_STORAGE_TOPIC: open-connect-configs
          CONNECT_OFFSET_STORAGE_TOPIC: open-connect-offsets
          CONNECT_STATUS_STORAGE_TOPIC: open-connect-status
          KAFKA_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
          CONNECT_PLUGIN_PATH: /usr/share/java,/usr/share/confluent-hub-components,/connect-plugins
        command:
        - bash
        - '-c'
        - |
          # Keep the old group and topic names in a cluster that version 0.1 created.
          kafka() { env -i PATH="$$PATH" "$$@" --bootstrap-server "$$CONNECT_BOOTSTRAP_SERVERS"; }
          if [ "$$CONNECT_CONFIG_STORAGE_TOPIC" = "$$CONNECT_GROUP_ID-configs" ] && [ -z "$$CONNECT_SECURITY_PROTOCOL" ]; then
            until kafka kafka-broker-api-versions | grep -q id: && topics=$$(kafka kafka-topics --list); do sleep 5; done
            if grep -qx docker-connect-configs <<< "$$topics" && ! grep -qx "$$CONNECT_CONFIG_STORAGE_TOPIC" <<< "$$topics"; then
              export CONNECT_GROUP_ID=compose-connect-group CONNECT_CONFIG_STORAGE_TOPIC=docker-connect-configs
              export CONNECT_OFFSET_STORAGE_TOPIC=docker-connect-offsets CONNECT_STATUS_STORAGE_TOPIC=docker-connect-status
            fi
          fi
          exec /etc/confluent/docker/run
        ports: ['8083:8083']
        volumes:
        - /data/connect-plugins:/connect-plugins
        restart: unless-stopped
        healthcheck: {test: bash -c '</dev/tcp/localhost/8083'}
- path: /etc/kafka-node/node.env
  content: |
    DEVICE='/dev/sdf'
    VOLUME_UUID='6f49e8c0-9ee4-982e-28ac-a1930ef2d1dd'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    CLUSTER='open'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DATA_DIRECTORIES='kafka-data connect-plugins'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    NAME='kafka.open.internal'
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
  content: H4sIAAAAAAACA507a1fbxrbf9SsmqhrbBFm2k1CgcVoanFtuCWQB6Vl3AfUSlgwqsqRKMo8an99+92NmNJJN0nM+JFijmT1779nv2SpKPy/Hs9tp0e6IhXWXxvNZOC7CPPJjYTt9W7yHP59++3g6/rR38tvoxBZPT6LM56FVPCYTa2kZ74ZeWE68W39667tJGoTeNM1nfllGybV17xe0zThKyjDP51kZBrRlnE5gK97R4j9Dp72KSAc3zsNynifWdR5mwv2reIA3PMVuYvnypTiHsXYe+sH4JnxgYvqDLdHv2GIoen1xCdir14RKGgh3LxFu+dAX7p+wYmAL9wj+vrZ5OVIu3EC0RAvWTqMkGF89jufzyCQliIrbwqL/gZCr+DYCsBPhBeGdl8zjGOCLL18O9oe2s/j9+PDLp9EYH4FjSbiEDVMBM6NJSASfC+cnwHYgLvEpfIhKK5qKdttp30+Eey/evXsHqNFmwKH3QFznR1HehIk19SNgXBHehblCStz4dyG8jQpxlae3Yd4qCJOu2A9Lf3KDC8UkzR6FnwTA66s0LXeF044LoALoTlJxtPdptHk6OjnYOxS8LTDlwc+vi44NDLHCyU2qETJ4lPizsMEjJATZH0cJAA9h1WJ/9PvBh5FXBN7DXbC0JSXy0AE6yBMtFVEi+Xk3CzeS/o8iSBEcnThzj3aUmNh04hr+d7QUWH0pNzCQto3dAjgQ+Sj6QIsBmEjBzUUUuJMyh0O90iKCjIcD7/cGb+DxBkjEx9eDSnwueiBCT2IyL/HRE+5UvK5vUDSZ9VXS15DM2McFTwZ2/mQtxeB9JYZ1XeftqnOWRyxJYn1LRQvWnPfcHd+dXm6gCkxuwsntmE57jGfpX8XNYy4YbVQSrRR6o4wlSrgHYvB2Z3PQG3RqlLIgqeN9QVCGNaUmYpG5/S2pMLaDs+SJGwrmea556KwfDu9UiHmi8O+KkzDzo1wgHqwXUdm1tURIo1H4syyunVMRTso0B92Cx1v5x5KDZAngGbgvXPc6LIu/V6war4OZbQXJA8I6HSsIRDQd0llcFcP+1m+gpPOkHL7tD0RR+uW8GKLxMECtrihuowxBS+RcsfWm03lmNZ4AzcMjeNPb2RLb/Z0BGIIi/Ev0RAXFE4ACgDHhggXqsFCux8F2aKotaeg/RwGzOirGUk5nOF36DPqdpeBKwAug5T/+cnRW2Xw0OjN8B4KMJ69ndFalQpndSy3N0ygGrXgsynBGm4HgKYB6J0OPcNcXAhRt3cuarKF1ReCCgQu/FLwE7HIhcE4YoPCh2WV5W6Jk3TLpY6KXyb8NQDzdTG9pnQsX5QkUCzyYSS65DSnqvNckTcBCJQWhUog0Iaufw56kdV3xKSUnEc4Ah8kNuO9cvIoq6pT7X1onX46GXj5PDI9vnZ7tnY1Ohw6884DIrLCQmjHgH8VjPFPTOoSx/zh83eNIgpkyKcF2AiiX5a/A8EQwfEBxZoUP4UTsvBe0AeydhHmX9AxPiZa4idhRjmMm3HwqHEbKCuMitHjSDnK3zP1MtNCnin5LnI1OPlmEpwC4Y0Ke5Big0G5X/uTWTafTmhVFdlR0xCHYSYeeLR4FzaAf4p14s90TP/FksQEefZd/o36zrOMGY9iAWFSmczA8tY1NX0RcTZMJ87PiXVGmmajOw8V5zzNNMcNcXzEcAazAavBUswrNovpt2kR4VhreqwRXLUdLQ1PQ1p+ejT6fEsu7ohlJ4n/dMLnDcwabkIVJAFElhn+w2mYdVPurUSkFcvc+2pI0K6M0oYiSF8LxXYE5v236e4dXsQWSuxFZoKrj+zQPAALhKyNDQmCBqCEUyUYYVAM46UexZHhaD6o4toVjLQKKjPFgOs9VGDc3Xxx/Pjs4Pto7HBMa7pIRMY6hdgp+GQ7ZwgiIvoHrqP3DajeOnl5wHIbvGtERSg0y/L16jQyDNQdHYxCqI4j9H0M0gT3Jj8H7l32Md0IFDwTu2jYhSoorgFXgRRiC6nAkBQJvwgCoBVDRKrw/KvnYFZ7X6kjhMA65bwpBOFRvjEiVXkCQS3vaBjqwF4TPKE5OXxpnPc3UxDgqyrVi/5xwE6eJz4r7LIqNaBQHd532u+a8jhmJhA9ZCoL26/GnEZhitOH7o18O9o7GH0+Oj85GR/voVinj8idlBHb98MN47/Bw+AHJI3x5N5OTzgaw4eUAg3egWhKFqvazbbGxhFdKEun1OXhd5BJ6V1jsDIS9IS45vSrzx5rJp3g/RLt4OvpwfLR/Kl7BUjCCbHpBsH/eHWDoD5yq5rzTKztmxMQG97XiBri2BCIn2o8AvQatKKNZmEKg3X8rrvziBkNxmwzi63fSjpeTzHMWfW/X85aos5j21SJlJneSzmaQF7F1fsxC4oh4WZ84A9fKPBHOCEMPyDRNJwx6xAnYfVTeiGIepOBlwRuXPiaGwUz80OuRnbYmfhEKQMtdgvyQve8IbfXFjz9irsxpYsPD0jtwAx1yBmOy4jSEBg0Gb9L7MT8gtwdoOeB1maZxh0wo/tLngK+A8CwFZCBhoQCJAzLUQ4Qv44kwL9SID/pwMy+D9D6BoXu/nNzINR3mGcDc6AiQh1jZax4MCx8rCvqFCr9eCIP/rJRj4kzNoNjzwr8G+TWcF3LmCXF6kgSfu+6fRZpcPkmanohYSkG63e6TsyA19TzhPS1ZC0jit95Ic8eYkAlusY2Xp1C0TGtD8rWNtgQ9rtMnb2tLd7tdWZ+a2oHxlqT1bc1/YIc+xa+7eqtxGnKLUxjNwF6yevkyq9/E5Aalr8kt3NA8Mdrz/oaiVlY20kwy9BiQiUYsRKGhVEe/uB1znaGQIQ3wWqnj257cmme4fha5dzAT7DPEsBRrFBigucjgMBfOL8fHZ6dnJ3ufm7pJBtjch01NFBQW/ANLIw0qCIzTNnDqLJUvcUeJaHnuezE6OTk+8YIfReF1Ny7aEVj8Nua7lyCu3Q3vou9lmLcXaHPdRFc+lMmG7WxpDOGnNoeLX06OfxudjA/2dznb0OaRUiBQ3SDMIX3O4mjiqxTHv4dQ9mProsRak/cZRC1C3wWODl/G8atXllxRwDYF/CrbzttNJHtT2Js2OEMIAyCw1m+L+RVwtO1sbYqtTm3iVLSdN+LFv4V3CFY2zHcFEe11BESdaHRhMwyeBc5UYN8JtX9HxP71NUQHMG1pgdNhrW3LxR2R5ZipyUdgSzqF/9Dg2SJThMniFGRsMeFgEwgJWIGQj8+C8PNQEDfdipsg0VipADWIJl+TQ57wDdEjJ7gkCIaoleXjsNWC8/hrHuUhGOEJyJf08yXZf8pM4Xdfe3lc45ZoCpwFBFHg5s72DiCOcnm1IBPiRsKBibJatxTsvlr0DoJhfP957+xXyKnxjy3+d+/3vTEFA7ajf9uEdQsXS/QpBMVdxhwVNAwLpNRR4cqAQRKzbFDHprkBp3Jz+0wE+LkEYhIZPHZtnWP/NU/z+ewrpzELSz/wS9/lmd84liAsJnl0FcI0dfAgD41ETaBKtSzn6KMYDoXNom5D0J6k96AkThteYPkConQ152Max+k9zoIDxGmuMe09hBQ98NYLKZw22t4cVgBuMhyS9EP85wsmxBZLsCAWWh278IwVjjYSwjMqtMJDY2TOa7erma9EHzDoQUzEa4x5HuY20jBhgi/5GEQBH0lYZCk4U0ANec9+Bq8CjONl4aaiYhbPQfGKoTcvco/GvTi68niyN4kjV85AMWIZuhd3s+7MfxjPfHRLVOvpvdl++8OWcYOgRC5MsPJGmf+9qPTnhfwtVAgiPYTUoSqdVLsjspg4KHGaaQCQ5JUYsn04/vT5+HQ0Pvi09z+gGmiPKaJUybelFmBYguB2JZWuxMGudpNTISXmqbJmIycSDxs2Qe3+y95vI8jH0KY2KHSnBpIfDw6l+lZgx3OOi6q4dsZ5l4Iwz7Co7LoZSv0sKgq0mC4oUhSWPEjxlknz0sLxcTSDAIptZLUZl2M42KGfeaiZ+XMlN5QY0VJJEDAog2AcCWotFt1TzLO6I5y1XLZUkljTT8qGu2yfpMlYb2ZUnU/ulBVospBxdPx/OH2HSl8ASVdIWJZnfg4LjLS3ixOkpcYC2kLns65RKtbBWBibaTJDW52G+HH5Rs9hwbjPozIELs/mpS6UywobYO9G+mBIO8CIUTrar5fhfjZLcM14W0XMxJ5KvcCc84Mr+UqFUFycoXAoAjh9rvFavpGcppAT3digp+yTwgUIbAagRHNjkJVihvRSbDzFo5fVQgpU1zoVAsIbjrM8hXC7eN7HKD3ARV/fSmJXB2yISxYFlMTDX8rh2xmJ6J/+nd8xrpw8XOk5MItScO/Oz8k6kifz0IvZIDBTVUKVZS0eV6yX1QZ5IIwR5wS3EWksQLcrnQf+c3HEhfEhv0VCq7i4qhGYSRsRx1ToMwnc4iaake82LjSlMNSL7xJZzIGmeRiOi8yfGF7f+fjl8HD8aXR6irZVnT9kNDDtVpsWAGymc35W4n2IErTsFo0VIDeNrucQzrm+FrHGQqkUUjT5TyCuIV3De+buwxQEA2/oOPai8riE7s8DmMUrulHaqY6hqkEZLkRiCEbmLzCucG6hVQ09ToVK3yfzHDzZYFqAPFwXhAki4IJ7FA9qFIhZQ8QK1mbFQdMGa42N9b6akDWLvr4GUWOj9mIdVpNZ9jxfJcce57OxBhpNp3NIMwu1+TeYwRJiQCD5eMRwD1B1IdADhSiHC3kWED9s+jP/7zSBPGL+0MXrpHE0hfwJFDKK0aQOe0tNonZPIIB4s9G8UcX/hnxZpIS+Y7gCvlhUgrHuorMJAb1Pp9IGSGVkpQRMFPDTBxgg7oVw+Bq6Kz6CVmFR0byyNu/TQf/myZxiRYlOpWp0b3mTxpBnpoAhKADYk67YK+VFvnnHL9EwtrYtbs0givSVMUnCukYNNUNdZ61ZC0fJtrbeh6G6RDQpxilQUMg5sLrTlZeq6t6ZUntcNVY3ok8C+x5ig80QaNevb/E2zHYIrM3lN1UkMCEZeGC56e8wT4th649z0bvccFoCn6nOM2yJ3qK/BSGLX0yiSI1hWeCHy25nsQ3ZpeobucPWkW3h3uPFbFVasD1Hb4HFBc/R0J/aTgUWgXkZdU1UDObcTHfpcDxwH2Uh/AbbSI8z/zY0ry15dA5S5QczsJ3R9TUICOlTyVE2CJo7wzLPUF4akJaQlZdRSeMm9LkrVziG5hWl5QfBuEzHU8D66ivr6E11hbnibKoj9hMp4vKuXk3QF6hd8SVhcHRTv6TSCLgmxkHWYyFmo1slGuumwBUuzEKkX403p3Ad5o63HGr0W85AvBjyaMtc/t4EkIT3qjSEjVQr70g3ZneNYePRyJACP5ylCQTfceoHlVnLSZqjWh8Cni7FLZS6YeCyv3e2N94/OBl9ODs+ORjxPUTzFtmTOQzHjhCuY63h+/nu99eNGfIW/fhfR9hoRTwEyRpD+ImZbx2YjEEIW5JifY/1DwIIMyM1MxKVK5+OTtCanaoNIDuMpo8y7yrzR7HTwxhGxnewUG9kZtjPpMRdsMusBjpSkis6soai4a7L9ORdBOYUuk7x/fdiA28kIJgRZplHIgKBilnL1GyTFebGCRd8vOAXMwhTwJ+C7ZsVZh2K4sxvJjdf4ysYddoKzLOKqjkyI2PCaHXqokbzVXBs3Fc2QNsqZdZYJCU4dcojmCTYk2465Dy+UsUIJfMTLO6ocbxpJHegWPBqaDMaou0sGNZ334FNv0haSzg6qZD8QgqoZJCCUGubAEcSs4AQBtUknfpqnDi6rjJp6cb0dVX9YAzGq5tb8/1XFbrBTea3zpo1byrF4pXNVMnUTpJ14IqxL1jRdOhBCGZ2eFQZsIPvq9BZNgbgIFk3DPmiJCK7X41OgupBtzSynsHmFIHCEqM4URGBAKdgG29Ur4ytLWgFkn6hFE1Q6vDBc5Tl+z9b79hIxUW9xtN9nMXi3UoTwuokxY1myQbTvTUgFa+au2Nng+hyM6cJaFgHy/GyaSOVR8Kjxfy2K0ZJDNEjNfDIuI/vejBzxzEQ32A+wds6ShLCOCxD6UU9sIBYWgW+np7trd+EQmtmPQoNXgE1U3o5RbV3glSUYqsH7HzXZrohNpAR6ZrLI0is223nJ6yuDrZ1M6vRDaPAU+oOSqFg0TW54T3EbweHh6smrcrw1gYc8mK/t8ZFQdbCD5AiURk+A/Ji0BTh0u1foz9Kmr8KhqEnRkUCEGIroooS6pll3MxIKx7QQtkHPAv9AhNlyoGq1i/xfigq/q0yq+ZpqflJuiFuk/rWgvXMNapc+pBVCe85XlvI1+s8vZ8WRjBYpy2bhEao2AFZ2n5rNDrjIWBB0o2xPF4tK6K/Q2OVJwa9TueTDlGkuNsVc/X+dMPlBtXA0pJAucQ5FS7eSUhPZfON7aDq/sWeFdntOxE9d0e2EFTCYFjZOAKLN9zZ1o0hVbVKV4d4yhZi+lW+DBlap6NqW9URNv3JP66zoW8ynY/qrFBOftXvrK1pcTGdSlrSBbOPev++XpSTgRGVvdyC2armvtRlrXsfjPiyqTz/uc+cCvNbAt7FRKdOCt40KlJsXf5nHPQdAKV9EWZ9+OwFdYC1NmJT01fOZ516eyj72Lm7ahex9OiSYZBVaiVJ+gXfQ66rpj9z91e5vsp2NfaqcdgsyPsAShdJjSuChoys56FZVSZmcSmx6lypBykx5D/SehVI3zwbUoytQjVRhg+lJScO600Aeis5gN3pRhDOMQSu41Zthk43N5aOuWUJSG/n0CxjaRWk0laIDiyia8OqFUfuaNcC0fpCWdnvYwLGnSzaRDAwGtLbGxBxS5tNu9Q+HgHGrga/eB+kwTW62iQz6afiFY9DZFVM/CxkJFT5Axv12ud/7F5udHbb5777N/xo74rOT+3uRsezL/r2rljY1IUHv+yLgb0pbO6yw8c39tLDlovML9DAF4HY7Cj+SUJe22u3bmEPh2e/tFfX88LFhT3PLmw0SZviwi7CsMCnc2cxwAagTbG8pHEkDl8sqP+uWOIgYsCT8dcl9ekYKHDRRtN/fr47Sco83r289LxrvNA9v7iwL72Li5fedUtz2xBtxlDmhWsaSFKIID4cfjkFvy0QcSX9u9gxJidpO7sY7Lo3EKqUN48wiL7rBnyhdm3VEX77Aog0Wz3EWNjFdusdlcHKrk82qRCVt/64wDpCy/CL1Hn9ZwqO34/J4FzhhZLRhQRzBj315ZASyrW5r6XyECMsrDW81wNCqyaruu+n8P5Q8smGmPrWxYVq+vSylsxPqL9MeGuKY1RAX1/pqjd16jga8zAVCj2GWLSqAr3V0FOurldHTKT0YTarEDTnJgXCiWPfzOZrd7Kdam/9nltsbpP0PrGfy/ybZRPbLAatUicp51UkCfKaU5sQCw6JSjbKgoBmv+yKgykw18e2oKIsBHepYY7D1UKUJhhN89tdbnVr+JqLvmeBIfMcryv2U1UColdpLmQFkSvp1H3uVR88VQm6aZH5Pr/exvsPCk3m0ZvdMUpmBnZdXNd0pqnWNWCL3OuCquJ5eA0yH+ZhsCmu5njlFRYmCijbuu9JN9E0ruXXN6lVorHSfyWFY2lKqGLWuui1z9nKTk+HNapoijSsnf+9wFr+umxXfTjTkHyz3B8EQH5hyeRUPYsxpajXkA/DLj6uLO7eoPnE9lCX1uLg0u4YV/TYo6sARInVQlPX73U38M8PA/67A3872BfotCP6jE4u6Mj+QPnoUVegoe7Ulgpv0vgOjq1MwbbLqWjhQbKSa3BGeJwkZXTvlUyQA0YvbV0VG98EzAv1dQRVfI0YjetW9Xiu1mABAsO3FLq7Y14sl7oHX/obIVMj3mX1g05Un3P1sQWwo3US6ii73X/9Q6eFPKl9yPFq2OqKz+AX/Kv4Ecuf6Axn4SzNH7utqrW2sj4sRsimeYb+kcHsurI1ZimruRLjWmRJuBQiS0HoH7XANMZJbNY3vUhqPqAGLZcCRn4FCfpARle9/ExAukfA2bWNMR0pZQOUr43PPgo+itXGPJEogwlg0wPH/iXbKEKgPYDBc4pAGVd5EyandLgGDQ+t0UOE2tzuAas7Rndzkoo0cdEFguohWkysat7WG0o5U43jBvv4Y4vhms493AE/yKm3uMuvvOaJOwGDDtohAYBOwT78dgNdt/ypWgPVAFANqhLSXzAEuX7BDaVuGMPJAMBOBU4tUUUxvaez+HxyvP/lAwRd/J2N6/CbpbE4nqNt7UhyBpIzNayJO9JH8AtbdoNi7OJsiOG/QZHaFYee/k7BfocZwH1SWIF9V13SGMIYCoGX+i4n5P1dQmMJ9oQ3qretwgx6jy2DS1nxSOt35PMkKmWHhvoeYX8GyeYblsWiDPDTYyyJctQTyL9GhbQrwwTx7p1ojY4/tqzzLwD10tqbAqeGslFBTrL+5SdlMWx8YKbfnp/yj0vrJMSvKggESit+aWSNHsIJtrYPXWpJLK4i8zPE5pcJ1hl3EOCK03Ay7PdmIHDnB0znJWESBr88DmfzuIxcULG8W6JjKS2g4r/nR42iZ5iyyj0Lu72Pp+veVExhBsDE4XoGyAXreCcNz7DSbwsgJYGfB8dc0JLx+SupH9YouYvyNJmBZ/yI3425RHZYjf43bKpLQzcw5Qjj0hV+nXBsW3xCc1p8TPMhNVetY8rnPFzPF7MZ6h8hLVtc+fq1S/mlxmthx5AhuWhj0xzTV7SqkL5CYuQGObyiHJasIWa1V1GGz/2d7W5/u9vr9r3BFo4H4dQHuXOlc3cz0MwCk8uFfQUWsr5msO0N3uIqLG7Cq8EPy8vlfy+lWMD/z7T2H4ug+RnJP9JXo49xvcIqwfXje/+x+KbQAk9WOoyNPVe7kMv80VUpQNU+1Zi08oVs1Y35/7GBpShNRQAA
runcmd:
- kafka-node units
