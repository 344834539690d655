# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
#
# Takes one file from the installed version of its package. A reinstallation would run scripts and touch other files,
# which no rollback undoes.

# With a merged /usr, dpkg may know the file by its other path.
package_of() {
    for listed in "$1" "${1#/usr}" "/usr$1"; do
        package=$(dpkg-query -S "$listed" 2>/dev/null | sed -n '/^diversion/!s/: .*//p' | head -n 1)
        [ -z "$package" ] || { package=$package=$(dpkg-query -W -f '${Version}' "$package") && return; }
    done
    listed=$1
    package=$(rpm -qf "$1" 2>/dev/null) || {
        echo "no package has $1"
        return 1
    }
}

restore_from_package() {
    package_of "$1" && new=$(mktemp -d "$KEEP/package.XXXXXX") && cd "$new" || return
    trap 'rm -rf "$new"' EXIT
    case $package in
    *=*) apt-get -q -o APT::Sandbox::User=root download "$package" &&
        dpkg-deb --fsys-tarfile ./*.deb | tar -x ".$listed" ;;
    *) dnf -q download "$package" && rpm2cpio ./*.rpm | cpio -id --quiet ".$listed" ;;
    esac || return
    [ -f ".$listed" ] && mkdir -p "${1%/*}" && cp -aT --remove-destination ".$listed" "$1" || return
    ! command -v restorecon >/dev/null || restorecon "$1"
}
