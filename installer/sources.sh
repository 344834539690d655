# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Sourced. Fetches Debian source packages for libraries that Gordian has to build itself. They come from the host's
# apt mirror and are verified against Debian's keys; the host's package lists are not modified.

# apt_for RELEASE LISTS ARGUMENT...: runs apt-get with only that release's sources, keeping the index in LISTS.
apt_for() (
    release=$1 lists=$2
    shift 2
    apt() {
        apt-get -o Dir::Etc::sourcelist="$lists/sources.list" -o Dir::Etc::sourceparts="$lists/parts" \
            -o Dir::State::lists="$lists/lists" -o Dir::Cache="$lists" -o APT::Sandbox::User=root -qq "$@"
    }
    if [ ! -e "$lists/complete" ]; then
        mirror=$(apt-get indextargets --format '$(RELEASE)|$(REPO_URI)' 'Created-By: Packages' 2>/dev/null |
            awk -F'|' '$1 !~ /security|updates|backports/ { print $2; exit }')
        [ -n "$mirror" ] || {
            echo "no package mirror is configured" >&2
            exit 1
        }
        mkdir -p "$lists/lists/partial" "$lists/parts"
        echo "deb-src [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $release main" \
            >"$lists/sources.list"
        apt update && touch "$lists/complete" || exit 1
    fi
    apt "$@"
)

# record_version PACKAGE DIRECTORY: writes DIRECTORY/.version from the .dsc in the working directory.
record_version() { echo "$1 $(sed -n 's/^Version: //p' ./*.dsc | head -n 1)" >"$2/.version"; }

# debian_source RELEASE PACKAGE DIRECTORY: unpacks it there, with Debian's patches. The index is kept beside DIRECTORY.
debian_source() (
    rm -rf "$3" "$3.packed" && mkdir -p "$3.packed" && cd "$3.packed" &&
        apt_for "$1" "$(dirname "$3")/apt-$1" source --download-only "$2" &&
        dpkg-source --no-check --no-copy -q -x ./*.dsc "$3" && record_version "$2" "$3" && rm -rf "$3.packed"
)

# upstream_source RELEASE PACKAGE DIRECTORY: unpacks the unpatched upstream source.
upstream_source() (
    rm -rf "$3" "$3.packed" && mkdir -p "$3" "$3.packed" && cd "$3.packed" &&
        apt_for "$1" "$(dirname "$3")/apt-$1" source --download-only "$2" &&
        tar -C "$3" --strip-components=1 -xf ./*.orig.tar.?z && record_version "$2" "$3" && rm -rf "$3.packed"
)

# source_versions PACKAGE...: prints "NAME VERSION" for the source of each installed package, for installer/sbom.
source_versions() { dpkg-query -W -f '${source:Package} ${source:Version}\n' "$@"; }

# runtime_version BUILD: the same for the libstdc++ and libgcc of a compiler that is not the distribution's, if any.
runtime_version() {
    [ ! -d "$1/runtime" ] || echo "gcc $(${CXX:-c++} -dumpfullversion) generic"
}

# conda_field PREFIX PACKAGE FIELD: a field of the record of an installed conda package.
conda_field() {
    python3 -c 'import json, sys; print(json.load(open(sys.argv[1]))[sys.argv[2]])' "$1/conda-meta/$2"-[0-9]*.json "$3"
}

# The libraries that consist of headers, which every build has compiled in.
header_versions() { source_versions nlohmann-json3-dev libtomlplusplus-dev libcli11-dev libdtl-dev; }

# The same for a Linux build, which on Debian 12 also has a static KSyntaxHighlighting.
compiled_in_versions() {
    header_versions
    find "${GORDIAN_PREFIX_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/gordian}/ksyntaxhighlighting" -maxdepth 1 \
        -name '.complete-*' 2>/dev/null | sed 's/.*[.]complete-\(.*\)[.][0-9]*$/ksyntax-highlighting \1/'
}
