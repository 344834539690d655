# What kubeadm writes to each node that joins: a reference for a node's own file. See state.yaml.
probes:
  kubelet.cluster-config:
    component: kubelet
    suggest: false
    writer: control-plane
    wave: 2
    clusterWide: true
    title: kubelet-config ConfigMap
    ask: kubectl -n kube-system get configmap kubelet-config -o yaml
    run: |
      [ -z "$ROOT" ] || na recorded-node
      [ -r "$ROOT{path.admin-kubeconfig}" ] || na no-admin-kubeconfig
      section /api/v1/namespaces/kube-system/configmaps/kubelet-config
      kubectl --kubeconfig "$ROOT{path.admin-kubeconfig}" --cache-dir=/dev/null --request-timeout=4s -n kube-system \
        get configmap kubelet-config --ignore-not-found -o 'jsonpath={$.data.kubelet}'
    anyOf: [kubectl]
    privilege: root
    syntax: yaml
    seconds: 8
    kilobytes: 32
    when: apiserver.livez is 200
