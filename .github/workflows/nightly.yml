name: nightly
on:
  schedule: [{ cron: "17 1 * * *" }]
  workflow_dispatch:
permissions: { contents: read }
concurrency: nightly

jobs:
  nightly:
    strategy:
      fail-fast: false
      matrix:
        part: [exhaustive, sanitizers, node, clean, history, fixes, interruptions, topologies, versions]
    # A Debian 12 machine with micromamba whose runner is root: see tests/lab/README.md.
    runs-on: [self-hosted, linux]
    timeout-minutes: 720
    env: { MINUTES: 120 }
    steps:
      - uses: actions/checkout@v4
      - run: .ci/nightly ${{ matrix.part }}
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: ${{ matrix.part }}
          path: |
            build/nightly
            resources/docs/reference/fix-results.md
            tests/accuracy/first-attempts.tsv
