cause: node-name-mismatch
component: kubelet
title: Node name does not match the kubelet certificate
sentence: >-
  The kubelet on {node} requests a Node whose name does not match its certificate (system:node:{kubelet.client-name})
object:
  - {if: kubelet.hostname-override exists, flag: --hostname-override, in: kubelet, actual: '{kubelet.hostname-override}'}
  - {setting: hostname, actual: '{host.host-name}'}
messages:
  - 'is forbidden: node ... is not allowed to modify node'
  - 'can only access node lease with the same name as the requesting node'
  - 'Error getting node ... not found'
why: >-
  The hostname or --hostname-override changed after the node joined. The kubelet registers under the new name with the
  old certificate, but the API lets a node access only its own objects.
impact: The existing Node becomes NotReady, and the kubelet cannot register under the new name.
diagnosis: >-
  The name in the kubelet client certificate differs from the hostname or --hostname-override, and the kubelet was
  denied access to the Node or its Lease in the last 2 minutes.
proof:
  all:
    - seen kubelet.log.other-node within 2 minutes
    - kubelet.client-name exists
    - any:
        - kubelet.client-name differs from host.host-name
        - all: [kubelet.hostname-override exists, kubelet.client-name differs from kubelet.hostname-override]
supports:
  - moderate: seen kube-proxy.log.own-node-unknown
  - strong: seen kubelet.log.other-node within 2 minutes
  - strong: seen kubelet.log.node-object-gone
  - hint: kubelet.client-name differs from host.host-name and not kubelet.hostname-override exists
prior: 0.2
decidedBy: [kubelet.client-certificate, kubelet.journal, kubelet.flags]
steps:
  - text: Compare the hostname, --hostname-override and the certificate subject.
    command: hostname; grep -o 'hostname-override=[^ "]*' {path.kubelet-flags}; openssl x509 -noout -subject -in {path.kubelet-client-cert}; kubectl get nodes
  - text: Restore the previous hostname.
    command: hostnamectl set-hostname {kubelet.client-name} && systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
  - text: 'Or, to keep the new hostname, drain and delete the old Node, then reset and rejoin this node.'
    command: kubeadm reset
    risk: Deletes all Kubernetes state on this node, including etcd data. Never run this on the only control plane node.
sources:
  - https://kubernetes.io/docs/reference/access-authn-authz/node/
  - https://kubernetes.io/docs/concepts/architecture/nodes/#node-name-uniqueness

checks:
  kubelet.node-name:
    component: kubelet
    title: Node name in the kubelet certificate
    outcomes:
      - if:
          all:
            - kubelet.client-name differs from host.host-name
            - not kubelet.hostname-override exists
            - seen kubelet.log.other-node
        failed: The hostname is {host.host-name}, but the certificate is issued to {kubelet.client-name}
      - {if: kubelet.client-name exists, healthy: 'The certificate is issued to system:node:{kubelet.client-name}'}
    otherwise: {unknown: 'The name in the kubelet certificate is unknown'}

signatures:
  kube-proxy.log.own-node-unknown:
    component: kube-proxy
    title: kube-proxy cannot find its Node object
    in: ['*']
    pattern: 'invalid nodeIP, initiali[sz]\w+ kube-proxy with 127\.0\.0\.1|[Ff]ailed to retrieve node info(?:: |" err=")nodes \\?"(?P<name>[^"\\]+)\\?" not found|Can.t get Node "[^"]+", assuming iptables proxy, err: nodes "[^"]+" not found'

  kubelet.log.node-object-gone:
    component: kubelet
    title: kubeadm cannot find the Node object for this host
    in: [kubelet.installed]
    pattern: '(?:error uploading crisocket|failed to (?:get|retrieve) (?:the )?(?:corresponding node|node registration)|corresponding node|[Cc]ould not retrieve the node registration)[^\n]*nodes? \\*\"(?P<name>[^\"\\]+)\\*\" not found'

  kubelet.log.other-node:
    component: kubelet
    title: The kubelet requests a Node that does not match its certificate
    in: [kubelet.journal*, apiserver.log]
    pattern:
      - 'is forbidden: User \\*\"system:node:(?P<user>[^\"\\]+)[^\n]*(?:only its own Node object|can only access node lease with the same name|cannot (?:read|modify|get) ''[^'']+'', only)'
      - 'is forbidden: node \\*\"[^\"\\]+\\*\" (?:cannot|is not allowed to) (?:modify|create|delete|read|update) node'
      - 'can only access node lease with the same name as the requesting node'
      - 'is forbidden: node [\w.-]+ (?:cannot|is not allowed to) (?:modify|create|delete|read|update) node'
      - 'unknown node for user \\*"system:node:'
      - 'no relationship found between node ''[^'']+'' and node'
      - 'nodes? \\*\"[^\"\\]+\\*\" is forbidden: User \\*\"system:node\\*\" cannot'
      - 'can only access CSINode with the same name'
