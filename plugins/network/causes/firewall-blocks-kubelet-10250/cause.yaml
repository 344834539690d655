cause: firewall-blocks-kubelet-10250
component: firewall
title: Firewall blocks API server access to kubelet port 10250
sentence: 'A firewall rule on {node} blocks connections to kubelet port 10250'
object:
  - {if: 'firewall.blocks[10250] exists', rule: '{firewall.blocks}'}
  - {rule: 10250/tcp}
messages:
  - 'error dialing backend: dial tcp ...:10250: i/o timeout'
  - 'dial tcp ...:10250: connect: no route to host'
why: >-
  The kubelet still reports to the API server, so the node is Ready. But the API server and metrics-server connect to
  port 10250 on the node, so logs, exec, port-forward and metrics hang or fail.
impact: The node stays Ready, but kubectl logs, exec, port-forward and metrics hang or fail for its pods.
diagnosis: A rule on the node blocks port 10250, and a connection to its kubelet fails.
proof:
  any:
    # A timeout alone shows no firewall: a node that has just failed or hung is still Ready.
    - all:
        - firewall.blocks[10250] exists
        - kubelet.client-name same as apiserver.unreachable-kubelet[*] of any node
    - all:
        - firewall.blocks[10250] exists
        - not firewall.blocks[6443] exists
        - network.port-listening[10250] exists
        - fact: network.connection
          subject: kubelet *
          in: [timed-out, no-route, unreachable, refused]
supports:
  - strong: seen firewall.log.kubelet-port
  - hint: seen firewall.log.kubelet-port-refused
  - strong: firewall.blocks[10250] exists and not firewall.blocks[6443] exists
prior: 0.3
explains: [workloads]
decidedBy: [firewall.rules, apiserver.objects, network.connect]
steps:
  - text: Test port 10250 from a control plane node.
    command: curl -k --max-time 5 https://{node}:10250/healthz
  - text: Check the blocking rule, its counters and the active firewall service.
    command: iptables -L INPUT -v -n --line-numbers | grep -E 'DROP|REJECT'; systemctl is-active firewalld ufw nftables
  - text: In the tool that manages the firewall, allow 10250/tcp from the nodes and the pod CIDR.
    command: ufw allow proto tcp from {your.node_address} to any port 10250
    risk: Repeat it for each source. Without one, the ports are open to everyone
  - text: Verify that kubectl logs works.
    command: kubectl --kubeconfig {path.admin-kubeconfig} -n kube-system logs --tail 1 -l k8s-app=kube-proxy
sources: [https://kubernetes.io/docs/reference/networking/ports-and-protocols/]

checks:
  firewall.kubelets:
    component: firewall
    title: Control plane to kubelet connectivity
    state: true
    outcomes:
      - if:
          all:
            - kubelet.client-name same as apiserver.refusing-kubelet[*] of any node
            - kubelet.healthz is ok and network.port-listening[10250] exists and kubelet.started below now-30s
            - {fact: network.connection, subject: kubelet *, is: refused}
        failed: 'The kubelet is listening, but new connections to its port are rejected: kubectl exec fails'
      - if: apiserver.ready-kubelet is 28
        degraded: 'Node {subject} is Ready, but its kubelet is unreachable from this node: kubectl logs and exec time out'
      - {if: apiserver.ready-kubelet is 7, unknown: 'The kubelet on {subject} did not accept a connection'}
      - {if: apiserver.ready-kubelet exists, healthy: 'The kubelet responds on all Ready nodes'}
    otherwise: {unknown: 'No kubelets were probed from this node'}

facts:
  apiserver.unreachable-kubelet:
    type: text
    from: [apiserver.objects]
    pattern: ^kubelet (?P<value>\S+) \S+ ready True curl 28$
  apiserver.refusing-kubelet:
    type: text
    from: [apiserver.objects]
    pattern: ^kubelet (?P<value>\S+) \S+ ready True curl 7$
  apiserver.ready-kubelet:
    type: int
    from: [apiserver.objects]
    pattern: ^kubelet (?P<subject>\S+) \S+ ready True curl (?P<value>\d+)$
    title: 'curl exit code for a request to the kubelet on a Ready node (28: timeout)'

signatures:
  firewall.log.kubelet-port:
    component: firewall
    title: kubelet port 10250 is unreachable
    in: ['*']
    pattern:
      - 'dial tcp (?P<addr>\S+:10250): (?:i/o timeout|(?:connect|getsockopt): (?:no route to host|connection timed out|network is unreachable))'
      - 'https://[^/\s\"]+:10250/[^\n]*(?:i/o timeout|no route to host|context deadline exceeded|Client\.Timeout exceeded|connection timed out)'
      - '(?:Connection to|connect to) \S+ (?:port )?10250[^\n]*(?:timed out|No route to host|filtered)'

  firewall.log.kubelet-port-refused:
    component: firewall
    health: degraded
    title: The API server cannot connect to a kubelet
    in: ['*']
    pattern: 'dial tcp (?P<addr>\S+:10250): (?:connect|getsockopt): connection refused|error dialing backend'
