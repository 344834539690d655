# Not conclusive: a proxy or other process may return 401.
cause: rke2-joins-at-api-port
component: kubelet
title: Join URL points to the API server instead of the supervisor
sentence: The "server" setting on {node} points to an API server, but RKE2 registers nodes on port 9345
object: {setting: server, in: '{path.config}'}
messages:
  - 'failed to get CA certs: https://127.0.0.1:6444/cacerts: 401 Unauthorized'
why: >-
  The RKE2 supervisor serves /cacerts without authentication. A 401 means that another service responded, usually the API server on 6443, which is the
  right port only for k3s. The token is not checked at this stage.
impact: The node cannot download the cluster CA and does not join.
diagnosis: The service log shows a 401 response to a /cacerts request in the last 10 minutes.
supports:
  - strong: seen kubelet.log.rke2-cacerts-refused and seen kubelet.log.rke2-cacerts-refused within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: >-
      Set "server: https://SERVER:9345" in config.yaml (for k3s, use port 6443 of a k3s server) and restart the service.
      If you use a load balancer, it must pass that port through.
    command: vi /etc/rancher/*/config.yaml && systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources:
  - https://docs.rke2.io/install/quickstart
  - https://github.com/rancher/rke2/issues/165

signatures:
  kubelet.log.rke2-cacerts-refused:
    component: kubelet
    title: Join URL points to the API server instead of the supervisor
    in: ['*']
    pattern: 'failed to get CA certs[^\n]*/cacerts: 401 Unauthorized'
