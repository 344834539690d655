# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
name: packages
on:
  workflow_dispatch:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  linux-and-windows:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - uses: actions/checkout@v4
      - run: installer/package && installer/package --windows && installer/bootstrap --tests
      - run: tests/integration/package/portable build/package/*.run
      - run: tests/integration/package/windows build/package/*-setup.exe
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: |
            build/package/*.deb
            build/package/*.run
            build/package/*.zip
            build/package/*-setup.exe
  macos:
    runs-on: macos-latest
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}
      - run: git switch -c built && installer/macos/install && brew test --HEAD local/gordian/gordian
