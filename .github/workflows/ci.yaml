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
  test:
    name: Node.js ${{ matrix.node }}
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24]
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: ${{ matrix.node }}
      - name: Install micromamba, for the tests with a Kubernetes API server
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Run all checks and tests
        # The lab needs root.
        run: |
          sudo chown -R root: .
          sudo env "PATH=$PATH" CI=true bash .ci/run
