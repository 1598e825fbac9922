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
  contributor:
    # The runner's user is not root, and has sudo.
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      SWIFT: 6.3.1
    steps:
      - uses: actions/checkout@v4
      - name: Install Swift
        run: |
          curl --fail --silent --show-error --location --retry 3 \
            "https://download.swift.org/swift-$SWIFT-release/ubuntu2404/swift-$SWIFT-RELEASE/swift-$SWIFT-RELEASE-ubuntu24.04.tar.gz" |
            tar --extract --gzip --directory "$RUNNER_TEMP"
          echo "$RUNNER_TEMP/swift-$SWIFT-RELEASE-ubuntu24.04/usr/bin" >> "$GITHUB_PATH"
      - run: make render NOT_LAUNCHED=1 && git diff --exit-code
      - run: make test
  # Without Kafka's jars, the node pulls Confluent's images and checks out the real repository, so its user-data is unedited.
  boot:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      # For systemd-nspawn, and for a control group that limits the machine's memory.
      options: --privileged --cgroupns=host
      # As in the job `test`, for loop devices and overlays.
      volumes:
        - /dev:/dev
        - /var/tmp:/var/tmp
    timeout-minutes: 45
    env:
      XDG_CACHE_HOME: /var/tmp/cache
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
      - run: make boot-test SCENARIOS=quickstart
      - run: Scripts/check-skips .build/boot-test.log
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: boot-test
          path: .build/boot-test
          include-hidden-files: true
