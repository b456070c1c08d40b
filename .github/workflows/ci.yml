name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # As root on Debian, xtask installs everything that the tests need.
    container:
      image: rust:1.95-bookworm
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@v5
      - run: .ci/run

  semver:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          # The check needs the commit of the last release.
          fetch-depth: 0
      # The pinned cargo-semver-checks must support this release's rustdoc format.
      - run: rustup toolchain install 1.95 --profile minimal
      - run: cargo +1.95 xtask semver
