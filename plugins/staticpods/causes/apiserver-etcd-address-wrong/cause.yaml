cause: apiserver-etcd-address-wrong
component: apiserver
title: Wrong etcd address in kube-apiserver --etcd-servers
sentence: kube-apiserver on {node} points to etcd at {static-pods.other-etcd}, but etcd listens on a different address
object: {flag: --etcd-servers, in: kube-apiserver, actual: '{static-pods.other-etcd}'}
messages:
  - 'grpc: addrConn.createTransport failed to connect to'
  - 'Error creating leases: error creating storage factory: context deadline exceeded'
why: >-
  The API server's --etcd-servers must be among etcd's --listen-client-urls. Otherwise, the API server times out waiting
  for etcd and exits.
impact: kube-apiserver goes into CrashLoopBackOff, and API requests to this node fail.
diagnosis: >-
  etcd is running, the API server fails its liveness check, and --etcd-servers has an address that the local etcd does
  not listen on.
proof:
  all: [static-pods.other-etcd exists, 'static-pods.running[etcd] is true', check apiserver.live is failed]
supports:
  - strong: static-pods.other-etcd exists
prior: 0.2
decidedBy: [static-pods.named, apiserver.log]
repair:
  if: etcd.host-listens-client contains https://127.0.0.1:2379
  flag: --etcd-servers
  in: '{path.manifests}/kube-apiserver.yaml'
  to: https://127.0.0.1:2379
steps:
  - text: Compare --etcd-servers with --listen-client-urls.
    command: grep -H -e --etcd-servers -e --listen-client-urls {path.manifests}/*.yaml
  - text: Back up kube-apiserver.yaml outside the manifests directory, then correct --etcd-servers.
    risk: The kubelet restarts the API server immediately.
sources: [https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/]

facts:
  static-pods.other-etcd:
    type: text
    from: [static-pods.named]
    pattern: ^etcd-server other (?P<value>\S+)$
    title: --etcd-servers address that the local etcd does not listen on
