name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    name: List the parts of test:all
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(sh scripts/test-all.sh --list | jq -cnR '[inputs]')" >>"$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.part }}
    needs: parts
    runs-on: ubuntu-24.04
    # The longest parts take two hours on two busy cores.
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          k3s: ${{ startsWith(matrix.part, 'k3s-') }}
      - name: Run the tests
        env:
          PART: ${{ matrix.part }}
        run: sudo env "PATH=$PATH" CI=true TSPLAY_BUILT=1 "TSPLAY_REAL_K3S=${TSPLAY_REAL_K3S:-}" npm run test:all -- "$PART"
