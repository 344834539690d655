name: ci
on:
  push: { branches: [main] }
  pull_request:

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        image: ["debian:12", "debian:13"]
    runs-on: ubuntu-latest
    container: ${{ matrix.image }}
    steps:
      - run: apt-get update -qq && apt-get install -y -qq git ca-certificates
      - uses: actions/checkout@v4
      - uses: ./.github/actions/micromamba
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/gordian
            ~/.cache/ccache
          key: ${{ matrix.image }}-${{ hashFiles('installer/**') }}
      - run: installer/test
      - run: . installer/environment.sh && tests/accuracy/replay

  # The nearest thing to a Mac: its compiler, and a recent Qt.
  clang:
    runs-on: ubuntu-latest
    container: debian:testing
    steps:
      - run: apt-get update -qq && apt-get install -y -qq git ca-certificates clang
      - uses: actions/checkout@v4
      - uses: ./.github/actions/micromamba
      - run: CXX=clang++ installer/run

  sanitizers:
    strategy:
      fail-fast: false
      matrix:
        preset: [asan, tsan]
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - run: apt-get update -qq && apt-get install -y -qq git ca-certificates
      - uses: actions/checkout@v4
      - uses: ./.github/actions/micromamba
      - run: installer/sanitize ${{ matrix.preset }}

  lint:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - run: apt-get update -qq && apt-get install -y -qq git ca-certificates
      - uses: actions/checkout@v4
        with: { fetch-depth: 0 } # the history tells old files from new ones
      - uses: ./.github/actions/micromamba
      - run: installer/lint
