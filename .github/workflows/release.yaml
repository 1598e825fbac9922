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
    timeout-minutes: 60
    steps:
      - run: apt-get update -q && apt-get install -q -y --no-install-recommends git make
      - uses: actions/checkout@v4
      # In the container the workspace belongs to another user, which git rejects by default.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make dist
      - run: mv dist/SHA256SUMS dist/SHA256SUMS-${{ matrix.architecture }}
      - uses: actions/upload-artifact@v4
        with:
          name: dist-${{ matrix.architecture }}
          path: dist/
          if-no-files-found: error
  publish:
    needs: dist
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
