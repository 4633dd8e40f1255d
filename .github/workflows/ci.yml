name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    name: Linux
    runs-on: ubuntu-latest
    # As root on Debian, .ci/run installs Chromium, Slurm and sshd for the tests that need them.
    container:
      image: node:26
      options: --init
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      # The checkout belongs to the runner's user, and tests call git as root.
      - run: git config --global --add safe.directory '*'
      - run: .ci/run

  nightly:
    name: Linux, ${{ matrix.parts }}
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        parts:
          - deep algorithms
          - deep mutants
          - deep library
          - deep checker
          - deep labs
          - deep reports
          - deep course
          - deep release
          - deep packages
    container:
      image: node:26
      options: --init
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: git config --global --add safe.directory '*'
      - run: .ci/run ${{ matrix.parts }}

  platforms:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest, ubuntu-24.04-arm]
    timeout-minutes: 30
    defaults:
      run:
        # PowerShell would drop the `--` of an npm command.
        shell: bash
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
      - run: npm run lab:ringbuf -- --quick
        if: ${{ !cancelled() }}

  # Each artifact can be added to the gallery: see "Contribute a run" in CONTRIBUTING.md.
  suite:
    name: Suite on ${{ matrix.os }}
    if: github.event_name == 'workflow_dispatch'
    runs-on: ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, ubuntu-24.04-arm, macos-latest, windows-latest]
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run suite -- --label github-${{ matrix.os }}
      # If one lab fails, the file still has the others, and the reason.
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: suite-${{ matrix.os }}
          path: reports/suite/*.json
          if-no-files-found: error
