# Tests each pull request. pages.yml calls this workflow for a push to main that changes more than the course.
name: Test

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      # The browser tests expect only the built-in lessons and scenarios, and not the course of a fork.
      - run: rm -f course/*.json course/title.txt
        shell: bash
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm cit
      # Released links and results must replay identically on every platform.
      - run: npx vitest run --project unit-long test/released

  gate:
    runs-on: ubuntu-latest
    # Debian 12 has Redis 7.0.15, which the conformance tests compare against.
    container: node:26-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      # The browser tests expect only the built-in lessons and scenarios, and not the course of a fork.
      - run: rm -f course/*.json course/title.txt
        shell: bash
      # .ci/install gets Redis 8.8 and Valkey 9.1 from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: bash .ci/run --no-skips

  # These tests would take the gate past its time limit, so they have a machine of their own.
  costly:
    runs-on: ubuntu-latest
    container: node:26-bookworm
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: rm -f course/*.json course/title.txt
        shell: bash
      - run: bash .ci/install
      - run: npm ci
      - run: npm test -- --costly --no-skips
