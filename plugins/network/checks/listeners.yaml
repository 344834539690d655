checks:
  network.port-10248:
    component: network
    title: 'Port 10248: kubelet (healthz)'
    outcomes:
      - if:
          all:
            - network.port-owner[10248] exists
            - not: network.port-owner[10248] matches "^(?:kubelet|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: kubelet health port {subject} is in use by {network.port-owner}
      - {if: 'network.port-owner[10248] exists', healthy: '{network.port-owner} is listening on port 10248'}
      - {if: 'network.port-listening[10248] exists', unknown: 'Port 10248 is in use; no permission to identify the process'}
      - {if: network.port-listening exists, healthy: 'Port 10248 is not in use'}
    otherwise: {unknown: 'No data on port 10248'}

  network.port-10249:
    component: network
    title: 'Port 10249: kube-proxy (metrics)'
    outcomes:
      - if:
          all:
            - network.port-owner[10249] exists
            - not: network.port-owner[10249] matches "^(?:kube-proxy|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        degraded: 'Port {subject} is in use by {network.port-owner}: kube-proxy cannot serve metrics'
      - {if: 'network.port-owner[10249] exists', healthy: '{network.port-owner} is listening on port 10249'}
      - {if: 'network.port-listening[10249] exists', unknown: 'Port 10249 is in use; no permission to identify the process'}
      - {if: network.port-listening exists, healthy: 'Port 10249 is not in use'}
    otherwise: {unknown: 'No data on port 10249'}

  network.port-10250:
    component: network
    title: 'Port 10250: kubelet'
    outcomes:
      - if:
          all:
            - network.port-owner[10250] exists
            - not: network.port-owner[10250] matches "^(?:kubelet|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: >-
          Port {subject} is in use by {network.port-owner}: the kubelet cannot bind it, so kubectl logs and exec fail
      - {if: 'network.port-owner[10250] exists', healthy: '{network.port-owner} is listening on port 10250'}
      - {if: 'network.port-listening[10250] exists', unknown: 'Port 10250 is in use; no permission to identify the process'}
      - {if: network.port-listening exists, healthy: 'Port 10250 is not in use'}
    otherwise: {unknown: 'No data on port 10250'}

  network.port-10256:
    component: network
    title: 'Port 10256: kube-proxy (healthz)'
    outcomes:
      - if:
          all:
            - network.port-owner[10256] exists
            - not: network.port-owner[10256] matches "^(?:kube-proxy|cilium-agent|kube-router|antrea|calico-node|ovnkube|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        degraded: >-
          Port {subject} is in use by {network.port-owner}: load balancers need this port for Service health checks
      - {if: 'network.port-owner[10256] exists', healthy: '{network.port-owner} is listening on port 10256'}
      - {if: 'network.port-listening[10256] exists', unknown: 'Port 10256 is in use; no permission to identify the process'}
      - {if: network.port-listening exists, healthy: 'Port 10256 is not in use'}
    otherwise: {unknown: 'No data on port 10256'}

  network.port-10257:
    component: network
    title: 'Port 10257: kube-controller-manager'
    outcomes:
      - if:
          all:
            - network.port-owner[10257] exists
            - not: network.port-owner[10257] matches "^(?:kube-controller|cloud-controller|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: 'Port {subject} is in use by {network.port-owner}: kube-controller-manager cannot bind it'
      - {if: 'network.port-owner[10257] exists', healthy: '{network.port-owner} is listening on port 10257'}
      - {if: 'network.port-listening[10257] exists', unknown: 'Port 10257 is in use; no permission to identify the process'}
      - {if: network.port-listening exists, healthy: 'Port 10257 is not in use'}
    otherwise: {unknown: 'No data on port 10257'}

  network.port-10259:
    component: network
    title: 'Port 10259: kube-scheduler'
    outcomes:
      - if:
          all:
            - network.port-owner[10259] exists
            - not: network.port-owner[10259] matches "^(?:kube-scheduler|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: 'Port {subject} is in use by {network.port-owner}: kube-scheduler cannot bind it'
      - {if: 'network.port-owner[10259] exists', healthy: '{network.port-owner} is listening on port 10259'}
      - {if: 'network.port-listening[10259] exists', unknown: 'Port 10259 is in use; no permission to identify the process'}
      - {if: network.port-listening exists, healthy: 'Port 10259 is not in use'}
    otherwise: {unknown: 'No data on port 10259'}

  network.port-2379:
    component: network
    title: 'Port 2379: etcd'
    outcomes:
      - if:
          all:
            - network.port-owner[2379] exists
            - not: network.port-owner[2379] matches "^(?:etcd|kine|haproxy|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: 'Port {subject} is in use by {network.port-owner}: etcd cannot bind it'
      - {if: 'network.port-owner[2379] exists', healthy: '{network.port-owner} is listening on port 2379'}
      - {if: 'network.port-listening[2379] exists', unknown: 'Port 2379 is in use; no permission to identify the process'}
      - {if: network.port-listening exists, healthy: 'Port 2379 is not in use'}
    otherwise: {unknown: 'No data on port 2379'}

  network.port-2380:
    component: network
    title: 'Port 2380: etcd (peers)'
    outcomes:
      - if:
          all:
            - network.port-owner[2380] exists
            - not: network.port-owner[2380] matches "^(?:etcd|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: 'Port {subject} is in use by {network.port-owner}: etcd peers cannot reach this member'
      - {if: 'network.port-owner[2380] exists', healthy: '{network.port-owner} is listening on port 2380'}
      - {if: 'network.port-listening[2380] exists', unknown: 'Port 2380 is in use; no permission to identify the process'}
      - {if: network.port-listening exists, healthy: 'Port 2380 is not in use'}
    otherwise: {unknown: 'No data on port 2380'}

  network.port-6443:
    component: network
    title: 'Port 6443: kube-apiserver'
    outcomes:
      - if:
          all:
            - network.port-owner[6443] exists
            - not: network.port-owner[6443] matches "^(?:kube-apiserver|haproxy|nginx|envoy|kube-vip|traefik|keepalived|gobetween|sshd|k3s-server|k3s|k0s|rke2|hyperkube|microk8s|kubelite|k8s-dqlite)"
        failed: 'Port {subject} is in use by {network.port-owner}: kube-apiserver cannot bind it'
      - {if: 'network.port-owner[6443] exists', healthy: '{network.port-owner} is listening on port 6443'}
      - {if: 'network.port-listening[6443] exists', unknown: 'Port 6443 is in use; no permission to identify the process'}
      - {if: network.port-listening exists, healthy: 'Port 6443 is not in use'}
    otherwise: {unknown: 'No data on port 6443'}

facts:
  network.port-listening: {type: list, from: [network.listeners]}
  network.udp-resolver: {type: text, from: [network.listeners], pattern: '^udp6? +(?:UNCONN +)?\d+ +\d+ +(?P<value>\S+):53 '}
  network.port-owner: {type: text, from: [network.listeners]}

probes:
  network.listeners:
    component: network
    writer: root
    title: Listening ports and processes
    ask: ss -lntp
    run: |
      if have ss; then ss -lntup
      elif have netstat; then netstat -lntup 2>/dev/null
      else show "$ROOT/proc/net/tcp" "$ROOT/proc/net/tcp6"; fi
    kilobytes: 128
    privilege: root
    recognize: ^(tcp|udp) +(LISTEN|UNCONN) |^LISTEN +\d+ +\d+ |^tcp6? +\d+ +\d+ \S+:\d+ +\S+ +LISTEN
