# Errors of control plane components and of the load balancer in front of them.
signatures:
  api-balancer-without-backends:
    order: 60
    kind: failure
    in: ['*']
    component: apiserver
    quotes: false
    pattern: backend '?(?P<object>[\w.-]*(?i:api-?server|(?:kube|kubernetes|k8s|k3s|rke2)[_-](?:api|master)|control[_-]?plane)[\w.-]*)'? has no server available!
    title: HAProxy has no healthy server in the backend {object}
    object: {setting: 'backend {object}', in: /etc/haproxy/haproxy.cfg}
    why: Every server in the backend fails its health check. The API servers are down or unreachable, or the addresses or the check in haproxy.cfg are wrong. This is expected before kubeadm init.
    steps:
      - text: Find why each server is down, and test it from the load balancer.
        command: journalctl -u haproxy --no-pager | grep 'is DOWN' | tail; curl -k https://ADDRESS:6443/readyz
      - text: If the API servers respond, correct the addresses or the check, and reload HAProxy.
        command: haproxy -c -f /etc/haproxy/haproxy.cfg && systemctl reload haproxy
        risk: The reload applies to every service behind this HAProxy.
    sources: [https://github.com/kubernetes/kubeadm/blob/main/docs/ha-considerations.md]

  leader-credentials-rejected:
    order: 60
    kind: failure
    in: ['*']
    component: certificates
    quotes: false
    pattern: 'error retrieving resource lock kube-system/(?P<object>kube-scheduler|kube-controller-manager): Unauthorized'
    title: The API server rejects the credentials of {object}
    object: {certificate: '{object} client certificate', actual: invalid}
    why: The client certificate has expired or is signed by another CA. The component reads an embedded certificate only at startup, so the error continues after a renewal until it restarts.
    steps:
      - text: Check the certificates on disk and the age of the container. Renew them first if they have expired.
        command: kubeadm certs check-expiration; crictl ps --name {object}
      - text: If they are valid, stop the container; the kubelet starts a new one.
        command: crictl stop $(crictl ps -q --name {object})
        risk: The component is down on this node for a few seconds. Running pods are not affected.
    sources: [https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#manual-certificate-renewal, https://github.com/kubernetes/kubernetes/issues/103575]
