# Each night tries new seeds, and one of the release checks. This workflow passes actionlint, but has not run on GitHub yet.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        part: [seeds, release]
    runs-on: ubuntu-latest
    timeout-minutes: 350
    container:
      image: golang:1.27-bookworm
      options: --init --privileged # some release checks mount file systems, or start containers
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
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
      - name: the tests of the gate, with the seeds of this day
        if: matrix.part == 'seeds'
        run: DISTSIM_SAMPLE=$(($(date +%s) / 86400)) micromamba run -n gate bash .ci/run tests adapters
      - name: the release check of this day
        if: matrix.part == 'release'
        run: micromamba run -n gate bash .ci/full --turn $(($(date +%s) / 86400))
      - uses: actions/upload-artifact@v7
        if: matrix.part == 'release'
        with:
          name: passed
          path: .ci/passed.txt
          include-hidden-files: true

  # Only this job may write, and it runs none of the checks' code.
  record:
    needs: check
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v7
        with:
          name: passed
          path: .ci
      - run: |
          git diff --quiet && exit
          git config user.name github-actions
          git config user.email github-actions@users.noreply.github.com
          git commit -m "ci: record a pass of a release check" .ci/passed.txt
          git pull --rebase && git push
