cause: port-6443-in-use
component: apiserver
title: Port 6443 is in use by another process
sentence: '{network.port-owner} is listening on port 6443 on {node}, so kube-apiserver cannot bind to it'
object:
  - {if: 'network.port-owner[6443] exists', program: '{network.port-owner}'}
  - {resource: '6443/tcp'}
messages:
  - '[ERROR Port-6443]: Port 6443 is in use'
  - 'failed to create listener: failed to listen on ...:6443: bind: address already in use'
why: The port is often taken by a load balancer on the same node or by a second Kubernetes installation.
impact: kube-apiserver exits with "address already in use", and the API on this node is unavailable.
diagnosis: >-
  A process other than the API server is listening on port 6443. In addition, kube-apiserver logs a bind error or /livez
  fails.
proof:
  all:
    - network.port-owner[6443] exists
    - not: network.port-owner[6443] matches "^(?:kube-apiserver|hyperkube|k3s|k0s|rke2|kubelite|docker-proxy)"
    - seen apiserver.log.bind within 60 minutes or not apiserver.livez in [200, 401, 403]
# A load balancer may own the port if the API server is configured for another one.
excludedBy: apiserver.flag-secure-port is not "6443"
supports:
  - moderate: seen apiserver.log.port-check-skipped
  - strong: seen apiserver.log.bind within 10 minutes
  - strong: seen apiserver.log.balancer-bind
contradicts:
  - moderate: seen apiserver.log.leftovers
prior: 0.2
decidedBy: [network.listeners, apiserver.log]
steps:
  - text: Identify the process on port 6443 and its unit or container.
    command: ss -ltnp 'sport = :6443'; ps -o pid,unit,args -p $(ss -Hltnp 'sport = :6443' | sed -n 's/.*pid=\([0-9]*\).*/\1/p' | head -n 1)
  - text: 'If the process on port 6443 is not needed, stop and disable its systemd unit.'
    command: systemctl disable --now {your.unit}
    risk: 'The stopped service becomes unavailable to its clients. To roll back: systemctl enable --now UNIT'
  - text: >-
      If the process is the cluster load balancer, move it to another port (such as 8443) or host, and update
      controlPlaneEndpoint and the kubeconfigs.
    command: grep -rn 6443 /etc/haproxy/haproxy.cfg /etc/nginx 2>/dev/null
    risk: 'All nodes use this endpoint: update the kubeconfigs on every node'
  - text: Restart the kubelet to start kube-apiserver immediately, then check which process is listening on port 6443.
    command: systemctl restart {unit.kubelet} && sleep 20 && ss -ltnp 'sport = :6443'
    risk: Running pods are not affected
sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/]

signatures:
  apiserver.log.balancer-bind:
    component: apiserver
    title: Load balancer cannot bind to port 6443
    pattern: (?:cannot bind (?:UNIX )?(?:TCP )?socket|bind\(\) to|Starting (?:frontend|proxy|listener))[^\n]*6443[^\n]*(?:[Aa]ddress already in use|in use|failed)|cannot bind socket \(?Address already in use\)?[^\n]*6443

  apiserver.log.leftovers:
    component: apiserver
    health: degraded
    title: Leftovers from a previous installation were found
    pattern: ERROR (?:FileAvailable--etc-kubernetes|DirAvailable--var-lib-etcd|Port-(?:10250|10257|10259|2379|2380)\b)

  apiserver.log.port-check-skipped:
    component: apiserver
    health: degraded
    title: kubeadm was run with the Port-6443 preflight error ignored
    in: ['*']
    pattern: ignore-preflight-errors[= ]\S*Port-6443
