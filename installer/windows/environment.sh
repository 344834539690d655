# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2034
#
# Sourced after ../environment.sh: where the cross compiler and the libraries for Windows are.
cache=$GORDIAN_CACHE/windows mingw=$GORDIAN_CACHE/tools/mingw tool=x86_64-w64-mingw32
prefix=$cache/prefix
export PATH="$mingw/bin:$PATH" GORDIAN_WINDOWS_PREFIX="$prefix"
