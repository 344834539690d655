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
  linux:
    runs-on: ubuntu-latest
    # The package tests mount file systems.
    container: { image: "debian:12", options: --privileged }
    steps:
      - run: apt-get update -qq && apt-get install -y -qq git ca-certificates debootstrap
      - uses: actions/checkout@v4
      - uses: ./.github/actions/micromamba
      - run: installer/test && installer/package
      - run: debootstrap --variant=minbase bookworm build/minimal
      - run: tests/integration/package/portable build/package/*.run build/minimal
      - run: tests/integration/package/deb build/package/*.deb build/minimal
      - uses: actions/upload-artifact@v4
        with:
          name: linux
          if-no-files-found: error
          path: |
            build/package/*.deb*
            build/package/*.run*

  windows:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - run: apt-get update -qq && apt-get install -y -qq git ca-certificates
      - uses: actions/checkout@v4
      - uses: ./.github/actions/micromamba
      - run: installer/package --windows && installer/bootstrap --tests
      - run: tests/integration/package/windows build/package/*-setup.exe
      - uses: actions/upload-artifact@v4
        with:
          name: windows
          if-no-files-found: error
          path: |
            build/package/*.zip*
            build/package/*-setup.exe*

  release:
    if: github.ref_type == 'tag'
    needs: [linux, windows]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with: { path: build/package, merge-multiple: true }
      - run: installer/release "$GITHUB_REF_NAME" build/package >build/notes.md
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file build/notes.md build/package/*
        env:
          GH_TOKEN: ${{ github.token }}

  # Not part of a release: it has never run.
  macos:
    runs-on: macos-latest
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 0}
      - run: git switch -c built && installer/macos/install && brew test --HEAD local/gordian/gordian
