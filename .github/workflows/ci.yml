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
    timeout-minutes: 120
    # As root on Debian, xtask installs everything that the tests need.
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@v7
      - uses: actions/cache@v5
        with:
          path: |
            /usr/local/cargo/registry
            ~/.cache/raft-workshop
            target
          key: test-${{ runner.os }}-${{ hashFiles('Cargo.*', 'xtask/src/tools/mod.rs', '.github/workflows/ci.yml') }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .ci/run
      - run: cargo xtask test release
        # As in `.ci/run`, so that its build is reused.
        env:
          CARGO_INCREMENTAL: 0
          CARGO_PROFILE_DEV_CODEGEN_UNITS: 1
          CARGO_PROFILE_DEV_DEBUG: 0

  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env:
      CARGO_INCREMENTAL: 0
      CARGO_PROFILE_DEV_DEBUG: 0
    steps:
      - uses: actions/checkout@v7
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cargo/registry
            target
          key: quick-${{ runner.os }}-${{ hashFiles('Cargo.*', 'xtask/src/tools/mod.rs', '.github/workflows/ci.yml') }}
      - run: rustup default 1.100
      - run: cargo xtask test quick
