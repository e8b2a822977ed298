name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  slow:
    name: ${{ matrix.script }}, with the slow tests
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        script: [test, 'test:lab']
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Run the tests
        env:
          SCRIPT: ${{ matrix.script }}
        run: sudo env "PATH=$PATH" CI=true TSPLAY_SLOW=1 TSPLAY_BUILT=1 TSPLAY_LAB_APK=1 TSPLAY_NO_SKIPS=1 npm run "$SCRIPT"

  registry:
    name: List the scenarios
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      scenarios: ${{ steps.list.outputs.scenarios }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm ci --ignore-scripts
      # Each line has a scenario and its needs.
      - id: list
        run: echo "scenarios=$(npx tsx test/run.ts real | jq -cnR '[inputs | split(" ") | { name:.[0], needs:.[1:] } | select(.needs | index("flannel") | not)]')" >>"$GITHUB_OUTPUT"

  scenario:
    name: ${{ matrix.name }}
    needs: registry
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.registry.outputs.scenarios) }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Build the last release
        if: contains(matrix.needs, 'earlier')
        env:
          LAST_RELEASE: b3306fed
        run: |
          git clone . "$RUNNER_TEMP/earlier"
          git -C "$RUNNER_TEMP/earlier" checkout "$LAST_RELEASE"
          sh "$RUNNER_TEMP/earlier/scripts/setup.sh"
          echo "TSPLAY_REAL_EARLIER=$RUNNER_TEMP/earlier" >>"$GITHUB_ENV"
      - uses: opentofu/setup-opentofu@v1
        if: contains(matrix.needs, 'tofu')
        with:
          tofu_wrapper: false
      - uses: ./.github/actions/setup
        with:
          k3s: ${{ contains(matrix.needs, 'k3s') || contains(matrix.needs, 'network') }}
      - name: Run the scenario
        env:
          SCENARIO: ${{ matrix.name }}
        run: sudo --preserve-env=TSPLAY_REAL_K3S,TSPLAY_REAL_EARLIER env "PATH=$PATH" CI=true TSPLAY_BUILT=1 npm run test:real -- "$SCENARIO"
