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
        part: [exhaustive, sanitizers, incidents_1, incidents_2, faults, fixes, interruptions, node, window, workloads, mcp, topologies, network,
          mutations_told, mutations_unaided, reboots, upgrades, recoveries, versions]
    # A Debian 12 machine with micromamba whose runner is root: see tests/lab/README.md.
    runs-on: [self-hosted, linux]
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v4
      - run: .ci/nightly ${{ matrix.part }}
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: ${{ matrix.part }}
          path: |
            build/nightly
            tests/accuracy/first-attempts.tsv
