# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# The distribution's packages, sourced by installer/bootstrap. Where Debian 12 and 13 name one differently, both names
# are listed, separated by |, and the first available one is used.
GORDIAN_BUILD_PACKAGES="
    build-essential ninja-build ccache mold pkgconf git ca-certificates
    qt6-base-dev qt6-base-dev-tools qt6-tools-dev qt6-tools-dev-tools qt6-l10n-tools qt6-svg-dev|libqt6svg6-dev
    libqt6sql6-sqlite
    libgl-dev libegl-dev libvulkan-dev libxkbcommon-dev qt6-qpa-plugins qt6-translations-l10n fonts-dejavu-core
    fontconfig fonts-inter fonts-jetbrains-mono
    libssh-dev nlohmann-json3-dev libyaml-cpp-dev libtomlplusplus-dev libcli11-dev
    qtkeychain-qt6-dev libre2-dev libssl-dev zlib1g-dev libsqlite3-dev libarchive-dev libdtl-dev"
GORDIAN_WINDOW_PACKAGES="xvfb xauth x11-utils"
GORDIAN_TEST_PACKAGES="
    openssh-server openssh-client dash busybox sudo chromium poppler-utils procps iproute2 strace
    iptables nftables ufw iputils-ping
    tcsh fish zsh pssh clustershell python3 xz-utils python3-jsonschema python3-yaml xdotool imagemagick dbus ripgrep
    ansible-core netcat-openbsd openssl etcd-server etcd-client haproxy cmark-gfm optipng promtool|prometheus
    gawk original-awk xfsprogs kubectl|kubernetes-client"
GORDIAN_DEB_PACKAGES="dpkg-dev file libdeflate-tools"
GORDIAN_WINDOWS_PACKAGES="
    wine wine64 nsis zip icoutils librsvg2-bin osslsigncode tcl
    python3 python3-six unicode-data"
GORDIAN_LINT_PACKAGES="python3-ruamel.yaml clang-tidy-22 clang-format shellcheck shfmt"
GORDIAN_FUZZ_PACKAGES="clang-22 libclang-rt-22-dev"
# Debian 12 has KSyntaxHighlighting for Qt 5 only; installer/ksyntaxhighlighting builds it with these.
GORDIAN_HIGHLIGHTING_PACKAGES="extra-cmake-modules dpkg-dev xz-utils"
