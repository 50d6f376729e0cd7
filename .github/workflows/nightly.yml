# Runs every test, including the files named *.slow.test.ts: fresh random seeds, every sample, Firefox and WebKit.
# A skipped test fails its job.
name: Nightly

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    # All samples take hours, and GitHub ends a job after six, so each stage has its own job.
    # The job of the unit tests ends with a minute of fresh seeds in the simulation loop.
    strategy:
      fail-fast: false
      matrix:
        stage: [unit, conformance, e2e]
    runs-on: ubuntu-latest
    # Debian 12 has Redis 7.0.15, which the conformance tests compare against.
    container: node:26-bookworm
    timeout-minutes: 360
    env:
      SLOTSCOPE_SWEEP: '1'
    steps:
      - uses: actions/checkout@v7
      # The browser tests expect only the built-in lessons and scenarios, and not the course of a fork.
      - run: rm -f course/*.json course/title.txt
        shell: bash
      # .ci/install gets Redis 8.8 and Valkey 9.1 from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: bash .ci/install --full
      - run: npm ci
      - run: npm run test:full -- --no-skips ${{ matrix.stage }}
