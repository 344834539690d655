# Messages of the Talos console and talosctl.
signatures:
  talos-etcd-not-joined:
    order: 20
    kind: failure
    in: ['*']
    component: etcd
    quotes: false
    pattern: etcd is waiting to join the cluster, if this node is the first node in the cluster
    title: 'Talos waits for etcd: the cluster is not bootstrapped, or the node has not joined it yet'
    object: {unit: etcd, actual: not running}
    why: A new cluster waits until you bootstrap one control plane node. The other control plane nodes print the same message until they join, which is normal for a short time.
    steps:
      - text: Check etcd on every control plane node.
        command: talosctl -n NODE service etcd; talosctl -n NODE etcd members
      - text: If etcd runs on another node, check that the nodes discover each other and that TCP port 2380 is open between them.
        command: talosctl -n NODE get members
      - text: Only if the cluster is new, bootstrap exactly one control plane node.
        command: talosctl -n NODE bootstrap
        risk: If the cluster already exists, this creates a second, empty etcd cluster.
    sources: [https://docs.siderolabs.com/talos/v1.11/troubleshooting/troubleshooting, https://github.com/siderolabs/talos/blob/main/internal/app/machined/pkg/system/services/etcd.go]

  talos-already-bootstrapped:
    order: 20
    kind: failure
    in: ['*']
    component: etcd
    quotes: false
    pattern: code = AlreadyExists desc = etcd data directory is not empty
    title: Talos refuses to bootstrap because the node already has etcd data
    object: {file: /var/lib/etcd, actual: present}
    why: A cluster is bootstrapped only once. This node was already bootstrapped, has joined a cluster, or has data from an earlier installation.
    steps:
      - text: Check etcd on every control plane node.
        command: talosctl -n NODE service etcd; talosctl -n NODE etcd members
      - text: If etcd is healthy, no bootstrap is needed. Otherwise, read its log.
        command: talosctl -n NODE logs etcd
    sources: [https://docs.siderolabs.com/talos/v1.11/troubleshooting/troubleshooting, https://github.com/siderolabs/talos/blob/main/internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go]

  talos-config-ca-mismatch:
    order: 20
    kind: failure
    in: ['*']
    component: certificates
    quotes: false
    pattern: 'x509: certificate signed by unknown authority \(possibly because of .*candidate authority certificate \W{1,3}talos\\?"'
    title: The talosconfig and the Talos node have different certificate authorities
    object: {file: talosconfig}
    why: Each run of talosctl gen config without --with-secrets creates a new CA. Also, talosctl reads ~/.talos/config by default, not the talosconfig in the current directory.
    steps:
      - text: Check which context and endpoints talosctl uses.
        command: talosctl config info
      - text: Use the talosconfig that was generated together with the configuration of the node.
        command: talosctl --talosconfig FILE -e NODE -n NODE version
      - text: If it is lost, generate a new one from the original secrets.
        command: talosctl gen config CLUSTER https://ENDPOINT:6443 --with-secrets secrets.yaml --output-types talosconfig -o NEW_FILE
        risk: The file grants administrator access to the nodes.
    sources: [https://docs.siderolabs.com/talos/v1.11/troubleshooting/troubleshooting, https://github.com/siderolabs/talos/issues/8442]

  talos-endpoints-unset:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: 'error constructing client: failed to determine endpoints'
    title: talosctl has no endpoints to connect to
    object: {setting: endpoints, in: talosconfig, actual: missing}
    why: A newly generated talosconfig lists no endpoints. The --nodes flag selects the target of a request, not the address that talosctl connects to.
    steps:
      - text: Check which context and endpoints talosctl uses.
        command: talosctl config info
      - text: Set the control plane nodes as the endpoints. Do not use the virtual IP.
        command: talosctl config endpoint CONTROL_PLANE_IP
        risk: This replaces the endpoints of the current context.
    sources: [https://docs.siderolabs.com/talos/v1.11/troubleshooting/troubleshooting, https://github.com/siderolabs/talos/blob/main/pkg/machinery/client/client.go]

  talos-endpoint-is-worker:
    order: 20
    kind: failure
    in: ['*']
    component: host
    quotes: false
    pattern: code = PermissionDenied desc = no request forwarding
    title: The talosctl endpoint is a worker node, which does not forward requests
    object: {setting: endpoints, in: talosconfig}
    why: Only control plane nodes forward Talos API requests to other nodes.
    steps:
      - text: Check which context and endpoints talosctl uses.
        command: talosctl config info
      - text: Set the control plane nodes as the endpoints. Do not use the virtual IP.
        command: talosctl config endpoint CONTROL_PLANE_IP
        risk: This replaces the endpoints of the current context.
    sources: [https://docs.siderolabs.com/talos/v1.11/troubleshooting/troubleshooting, https://github.com/siderolabs/talos/blob/main/internal/app/apid/pkg/director/director.go]
