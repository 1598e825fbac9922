name: test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      # The disk tests mount file systems and create loop devices.
      options: --privileged
      volumes:
        # Otherwise the container does not see the device files of new loop devices and their partitions.
        - /dev:/dev
        # The upper directory of an overlay cannot be on the container's own overlay.
        - /var/tmp:/var/tmp
    timeout-minutes: 120
    env:
      KAFKA_RUNTIME_CACHE: /var/cache/kafka-jars
    steps:
      - run: apt-get update -q && apt-get install -q -y --no-install-recommends git make
      - uses: actions/checkout@v4
      # In the container the workspace belongs to another user, which git rejects by default.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache@v4
        with:
          path: ${{ env.KAFKA_RUNTIME_CACHE }}
          key: kafka-jars-${{ hashFiles('Tests/Harnesses/KafkaRuntime/jars.txt') }}
          restore-keys: kafka-jars-
      - run: make dist-test test-all PROGRAM=.build/unpacked/bin/kafka-cloud-init
      - run: Scripts/check-skips --allow .github/allowed-skips.txt .build/lint.log .build/test.log .build/test-slow.log
  boot:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      # For network namespaces, tap devices and /dev/kvm.
      options: --privileged
    timeout-minutes: 90
    env:
      # For the console clients that write and read records from outside the machines.
      KAFKA_VERSION: 3.9.1
    steps:
      - run: apt-get update -q && apt-get install -q -y --no-install-recommends ca-certificates curl default-jre-headless git make
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install Kafka's command-line tools
        run: |
          curl --fail --silent --show-error --retry 3 --output /tmp/kafka.tgz \
            "https://archive.apache.org/dist/kafka/$KAFKA_VERSION/kafka_2.13-$KAFKA_VERSION.tgz"
          tar --extract --file /tmp/kafka.tgz --directory /opt
          echo "/opt/kafka_2.13-$KAFKA_VERSION/bin" >> "$GITHUB_PATH"
      - run: make boot-test SCENARIOS=fast
      - run: Scripts/check-skips .build/boot-test.log
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: boot-test
          path: .build/boot-test
          include-hidden-files: true
