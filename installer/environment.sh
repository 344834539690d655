# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# The environment of a build. Source it at the root of the clone, in a script or in your shell.
GORDIAN_CACHE=${GORDIAN_PREFIX_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/gordian}
# What installer/tools has installed, because the system's was too old.
case $PATH in "$GORDIAN_CACHE/tools/bin:"*) ;; *) PATH=$GORDIAN_CACHE/tools/bin:$PATH ;; esac
# Share ccache objects across clones and build directories.
export PATH CCACHE_BASEDIR="$PWD" CCACHE_NOHASHDIR=1

# configure PRESET [OPTION...]: the second attempt shows the errors, and forgets a compiler that has been replaced.
configure() { cmake --preset "$@" >/dev/null 2>&1 || cmake --fresh --preset "$@"; }
