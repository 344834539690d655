#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Single-file Gordian. Extracts itself once, into ~/.cache/gordian, and installs nothing.
#   ./FILE [ARGUMENT...]       the desktop app
#   ./FILE ctl ARGUMENT...     gordianctl; a link or copy named gordianctl also runs it
set -eu
home=${XDG_CACHE_HOME:-${HOME:?}/.cache}/gordian/@ID@
if [ ! -d "$home" ]; then
    fresh=$(umask 077 && mkdir -p "${home%/*}" && mktemp -d "$home.XXXXXX") || {
        echo "gordian: cannot unpack into ${home%/*}: set XDG_CACHE_HOME to a directory that you own" >&2
        exit 1
    }
    if ! tail -n +@LINE@ "$0" | tar -xzf - -C "$fresh"; then
        rm -rf "$fresh"
        echo "gordian: cannot unpack: this file is incomplete, the disk is full, or tar or gzip is missing" >&2
        exit 1
    fi
    # A concurrent launch may have finished first.
    mv -T "$fresh" "$home" 2>/dev/null || rm -rf "$fresh"
fi
[ -x "$home/loader" ] || {
    echo "gordian: cannot execute binaries in $home: set XDG_CACHE_HOME to a directory that allows execution" >&2
    exit 1
}
program=gordian
case ${0##*/}:${1:-} in
gordianctl*) program=gordianctl ;;
*:ctl) program=gordianctl && shift ;;
esac
[ -e /etc/fonts/fonts.conf ] || export FONTCONFIG_FILE="$home/fonts/fonts.conf"
# No Wayland, theme or OpenGL plugins are bundled, and the system's plugins belong to a different Qt build.
unset QT_PLUGIN_PATH QT_QPA_PLATFORMTHEME QT_STYLE_OVERRIDE
[ -z "${DISPLAY:-}" ] || [ "${QT_QPA_PLATFORM:-}" = offscreen ] || export QT_QPA_PLATFORM=xcb
exec "$home/loader" --library-path "$home/lib" --argv0 $program "$home/$program" "$@"
