name: release
on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+"]
permissions:
  contents: read
jobs:
  dist:
    strategy:
      matrix:
        include:
          - runner: ubuntu-24.04
            architecture: x86_64
          - runner: ubuntu-24.04-arm
            architecture: aarch64
    runs-on: ${{ matrix.runner }}
    container: swift:6.3-bookworm
    timeout-minutes: 90
    steps:
      - run: apt-get update -q && apt-get install -q -y --no-install-recommends git make
      - uses: actions/checkout@v4
      # In the container the workspace belongs to another user, which git rejects by default.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Nothing is published unless the executable in the archive passes the tests.
      - run: make dist-test test PROGRAM=.build/unpacked/bin/kafka-cloud-init
      - run: mv dist/SHA256SUMS dist/SHA256SUMS-${{ matrix.architecture }}
      - uses: actions/upload-artifact@v4
        with:
          name: dist-${{ matrix.architecture }}
          path: dist/
          if-no-files-found: error
  macos:
    runs-on: macos-26
    # A failure here must not hold back the Linux packages.
    continue-on-error: true
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - run: make install DESTDIR="$PWD/kafka-cloud-init-$GITHUB_REF_NAME-macos-arm64" PREFIX=
      # The tests need Linux. The executable must at least render the committed output, byte for byte.
      - run: .build/release/kafka-cloud-init render profiles/*.yaml && git diff --exit-code
      - run: |
          name=kafka-cloud-init-$GITHUB_REF_NAME-macos-arm64
          mkdir dist && tar -czf "dist/$name.tar.gz" "$name"
          cd dist && shasum -a 256 "$name.tar.gz" > SHA256SUMS-macos
      - uses: actions/upload-artifact@v4
        with:
          name: dist-macos
          path: dist/
          if-no-files-found: error
  image:
    needs: dist
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          pattern: dist-*
          path: dist
          merge-multiple: true
      # The image gets the executables that were tested, in place of the Dockerfile's build stage.
      - run: |
          for pair in x86_64:amd64 aarch64:arm64; do
            mkdir -p "tested/${pair#*:}"
            tar --extract --file dist/*-linux-"${pair%:*}".tar.gz --directory "tested/${pair#*:}" --strip-components 2 --wildcards '*/bin/*'
          done
      - uses: docker/setup-qemu-action@v3
      - uses: docker/setup-buildx-action@v3
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
        env:
          TOKEN: ${{ github.token }}
      - run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker buildx build --push --platform linux/amd64,linux/arm64 --build-context build=tested \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --tag "$image:$GITHUB_REF_NAME" --tag "$image:latest" .
  publish:
    needs: [dist, macos, image]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: dist-*
          path: dist
          merge-multiple: true
      - run: cat SHA256SUMS-* > SHA256SUMS && rm SHA256SUMS-* && sha256sum --check SHA256SUMS
        working-directory: dist
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes dist/*
        env:
          GH_TOKEN: ${{ github.token }}
