#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Functions for the scripts in */*.ini and ../assistant-faults.ini, which run on the node.
export KUBECONFIG=/etc/kubernetes/admin.conf
has_flag() { pgrep -f -- "$1" > /dev/null; }
await_flag() {
    for _ in $(seq 120); do has_flag "$1" && kubectl get --raw /readyz && return; sleep 1; done
    return 1
}
# The kubelet would take a temporary file in its directory for a manifest.
edit_manifest() { # COMPONENT SED-SCRIPT
    sed "$2" "/etc/kubernetes/manifests/$1.yaml" > /etc/kubernetes/edited
    mv /etc/kubernetes/edited "/etc/kubernetes/manifests/$1.yaml"
}
add_flag() { edit_manifest "$1" "/^    - $1\$/a\\    - $2"; }
edit_configmap() { # NAME SED-SCRIPT
    kubectl -n kube-system get configmap "$1" -o yaml | sed "$2" | kubectl replace -f -
}
logged() { journalctl -b --since -3min | grep -q -- "$1"; }
deploy_on_cp1() { # NAMESPACE [JQ-FILTER for the pod spec]
    kubectl create namespace "$1"
    kubectl -n "$1" create deployment "$1" --image=images.lab.test/idle:1 --dry-run=client -o json |
        jq '.spec.template.spec |= (.nodeSelector = {"kubernetes.io/hostname":"cp1"} | .terminationGracePeriodSeconds = 1 | '"${2:-.})" | kubectl create -f -
    kubectl -n "$1" rollout status "deploy/$1" --timeout=90s
}
