name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  fast:
    name: Checks and fast suite
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run check
      - run: npm test

  all:
    name: Everything
    runs-on: ubuntu-latest
    # As root on Debian, .ci/run installs Chromium, Slurm and sshd for the tests that need them.
    container:
      image: node:26
      options: --init
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      # The checkout belongs to the runner's user, and tests call git as root.
      - run: git config --global --add safe.directory '*'
      - run: .ci/run
