name: Fuzz

on:
  # GitHub disables this after 60 days without activity in a public repository.
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  fuzz:
    strategy:
      fail-fast: false
      matrix:
        command:
          - fuzz --minutes 60
          # The seed chooses the window sizes at which nothing may be clipped, and the lag varies where runs pause.
          - test browser published
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size 2g
    env:
      CARGO_INCREMENTAL: 0
      CARGO_PROFILE_DEV_DEBUG: 0
      PROPTEST_RNG_SEED: ${{ github.run_id }}
      RAFT_WORKSHOP_LAG_MS: 200
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: cargo xtask ${{ matrix.command }}

  # The other workflows pin Rust, but users build with the latest release.
  stable:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: rust:bookworm
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup update stable && rustup default stable
      # A badly split module can fail only at run time, so open the page and a lesson. The download
      # budget is tuned for the pinned Rust, and without `CI` it only warns.
      - run: "CI=false cargo xtask test published -- first_minute::"
