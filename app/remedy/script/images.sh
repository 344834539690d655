# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC1083 # named paths are filled in
#
# A node may have only one of the two clients.

images() { ctr -a {path.runtime-socket} -n k8s.io images "$@"; }

has_image() {
    if command -v crictl >/dev/null; then
        crictl inspecti -q "$1" >/dev/null 2>&1
    else
        images ls -q | grep -qxF "$1"
    fi
}

pull_image() {
    if command -v crictl >/dev/null; then
        crictl pull "$1"
    else
        images pull --hosts-dir /etc/containerd/certs.d "$1" >/dev/null
    fi
}

# crictl would remove the image under all of its names.
remove_name() {
    if command -v ctr >/dev/null; then images rm "$1"; else ! has_image "$1" || crictl rmi "$1"; fi
}
