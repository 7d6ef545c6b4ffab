# This workflow passes actionlint, but has not run on GitHub yet.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      # As root on Debian, the gate installs the programs that it needs.
      image: golang:1.27-bookworm
      options: --init --cap-add SYS_PTRACE
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # some checks read the commits of old releases
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Debian's compilers are too old.
      - uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: gate
          create-args: -c conda-forge python=3.15 nodejs=26 openjdk=25 gcc=16 gxx=16
      - uses: dtolnay/rust-toolchain@master
        with:
          toolchain: "1.100"
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - run: micromamba run -n gate bash .ci/run

  # Guests run only on Linux. The quick tests of everything else need only Go.
  portable:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: go.mod
      - run: go mod download # one test runs without a proxy
      - run: go test ./...
      - run: go test -C cmd/simfleet ./...
