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
  # Together, these jobs run what .ci/run does.
  test:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.minutes }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: Checks, command: npm run check && npm run lint:python, minutes: 15 }
          - { name: Tests without hosts, command: npm test, minutes: 25 }
          - { name: Tests on a minimal system, command: TSPLAY_NO_SKIPS=0 sh scripts/bare.sh npm test, minutes: 25 }
          - { name: Lab tests, command: npm run test:lab, minutes: 75 }
          - { name: A real kubeadm cluster, command: npm run test:real -- kubeadm-daily, minutes: 35 }
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Run ${{ matrix.command }}
        env:
          COMMAND: ${{ matrix.command }}
        run: sudo env "PATH=$PATH" CI=true TSPLAY_BUILT=1 TSPLAY_LAB_APK=1 TSPLAY_NO_SKIPS=1 sh -c "$COMMAND"

  k3s:
    name: A published k3s with its default components
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          k3s: true
      - name: Run the scenario k3s-defaults
        run: sudo env "PATH=$PATH" CI=true TSPLAY_BUILT=1 npm run test:real -- --k3s "$TSPLAY_REAL_K3S" k3s-defaults

  user:
    name: Tests and archive without root
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm test && npm run archive
