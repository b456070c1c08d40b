name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  # The page links to this address.
  RAFT_WORKSHOP_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}

jobs:
  package:
    strategy:
      fail-fast: false
      matrix:
        include:
          # The oldest supported Debian, so that the binary needs only an old glibc.
          - { name: linux, os: ubuntu-latest, container: "rust:1.100-bookworm" }
          - { name: macos-arm, os: macos-latest }
          - { name: macos-intel, os: macos-26-intel }
          - { name: windows, os: windows-latest }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: rustup default 1.100
      # The page needs wasm-opt, which comes from npm.
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: cargo xtask package --tag "$GITHUB_REF_NAME"
        shell: bash
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.name }}
          path: target/release-files
          if-no-files-found: error

  publish:
    needs: package
    # The draft needs only Linux: without its files, the first step fails.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      # Every system builds the site, the sources and the single file. Publish the copies from Linux.
      - uses: actions/download-artifact@v7
        with:
          name: linux
          path: release
      - uses: actions/download-artifact@v7
        with:
          path: built
      - name: Collect the files
        run: |
          echo "See CHANGELOG.md." > notes.md
          for platform in macos-arm macos-intel windows; do
            if [ -d "built/$platform" ]; then
              mv "built/$platform"/*-"${platform%-*}"-* release
            else
              printf '\nThere is no archive for %s, because its build failed.\n' "$platform" | tee -a notes.md
            fi
          done
          cd release
          sha256sum raft-workshop* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" release/* --draft --verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
