cause: node-podcidr-not-assigned
component: controller-manager
title: Node podCIDR is not assigned
sentence: The controller manager on {node} has not allocated a pod CIDR to at least one node
object:
  - if: seen controller-manager.log.cidr-exhausted within 60 minutes
    flag: --cluster-cidr
    in: kube-controller-manager
    actual: '{controller-manager.flag-cluster-cidr}'
  - {if: 'controller-manager.flag-allocate-node-cidrs is "true"', apiField: spec.podCIDR, in: Node, actual: missing}
  - {flag: --allocate-node-cidrs, in: kube-controller-manager, actual: '{controller-manager.flag-allocate-node-cidrs}'}
messages:
  - 'Error registering network: failed to acquire lease: node ... pod cidr not assigned'
  - 'required IPv4 PodCIDR not available'
  - 'status is now: CIDRNotAvailable'
  - 'open /run/flannel/subnet.env: no such file or directory'
why: >-
  Flannel and other plugins read the node's pod CIDR from spec.podCIDR. The controller manager sets it only with
  --allocate-node-cidrs=true and --cluster-cidr (kubeadm: --pod-network-cidr), and only while free subnets remain.
impact: 'The CNI agent crashes or hangs waiting for a podCIDR, and pods on the node get no IP address.'
diagnosis: A node has no spec.podCIDR, and the log reports that the pod CIDR is not assigned or that no CIDRs are left.
proof:
  all:
    - controller-manager.node-pod-cidr is none
    - any:
        - seen controller-manager.log.no-pod-cidr within 60 minutes
        - seen controller-manager.log.cidr-exhausted within 60 minutes
supports:
  - moderate: seen cni.text.node-without-cidr
  - moderate: seen controller-manager.log.no-pod-cidr
  - moderate: seen controller-manager.log.no-pod-cidr within 1 minutes
  - moderate: seen controller-manager.log.cidr-exhausted
  - moderate: seen controller-manager.log.cidr-exhausted within 1 minutes
  - moderate:
      all:
        - any:
            - seen controller-manager.log.no-pod-cidr
            - seen cni.log.no-subnet-env
            - controller-manager.node-pod-cidr is none
        - any:
            - all: [controller-manager.image exists, controller-manager.flag-allocate-node-cidrs does not exist]
            - controller-manager.flag-allocate-node-cidrs is "false"
            - all: [controller-manager.image exists, controller-manager.flag-cluster-cidr does not exist]
  - moderate: seen controller-manager.flag-no-cidr
  - moderate: controller-manager.node-pod-cidr is none and seen cni.log.no-subnet-env
contradicts:
  - strong: every controller-manager.node-pod-cidr is not none
prior: 0.2
explains: [cni]
decidedBy: [apiserver.objects, controller-manager.manifest, controller-manager.log]
repair:
  if: controller-manager.flag-cluster-cidr exists and not controller-manager.flag-allocate-node-cidrs is "true"
  flag: --allocate-node-cidrs
  in: '{path.manifests}/kube-controller-manager.yaml'
  to: 'true'
steps:
  - text: Check which nodes have no podCIDR and which CIDR the CNI config uses.
    command: kubectl get nodes -o custom-columns=NAME:.metadata.name,PODCIDR:.spec.podCIDR; kubectl get configmap -A -o yaml | grep -iE '"Network"|cidr' | head
  - text: Back up kube-controller-manager.yaml outside the manifests directory.
    command: cp -a {path.manifests}/kube-controller-manager.yaml /root/
  - text: >-
      In kube-controller-manager.yaml, add --allocate-node-cidrs=true and set --cluster-cidr to the CIDR from the CNI
      config.
    command: vi {path.manifests}/kube-controller-manager.yaml
    risk: Saving the manifest restarts the controller manager
  - text: 'Set podSubnet in kubeadm-config to match --cluster-cidr, or the next upgrade will revert the change.'
    command: kubectl -n kube-system edit configmap kubeadm-config
  - text: Verify that every node has a podCIDR.
    command: kubectl get nodes -o custom-columns=NAME:.metadata.name,PODCIDR:.spec.podCIDR
sources:
  - https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/

checks:
  controller-manager.pod-networks:
    component: controller-manager
    title: Node pod CIDRs
    outcomes:
      - if: {all: [controller-manager.node-pod-cidr is none, controller-manager.flag-allocate-node-cidrs is "true"]}
        degraded: '{subject} has no pod CIDR yet'
      - if: controller-manager.node-pod-cidr exists
        healthy: 'All nodes have a pod CIDR, or CIDR allocation is disabled in the controller manager'
    otherwise: {unknown: 'Node list was not collected'}

facts:
  controller-manager.node-pod-cidr:
    type: text
    from: [apiserver.objects]
    pattern: ^node (?P<subject>\S+) podcidr (?P<value>\S+)$

signatures:
  cni.log.no-subnet-env:
    component: cni
    title: Flannel has not written subnet.env yet
    in: [kubelet.journal*, runtime.journal]
    pattern: 'open /run/flannel/subnet\.env: no such file or directory'

  controller-manager.flag-no-cidr:
    component: controller-manager
    health: degraded
    title: Pod CIDR allocation is disabled in the controller manager
    pattern: --allocate-node-cidrs=false

  controller-manager.log.cidr-exhausted:
    component: controller-manager
    title: No free pod CIDR is left to assign to a node
    pattern: CIDRNotAvailable|no remaining CIDRs left|CIDR allocation failed|CIDRAssignmentFailed

  controller-manager.log.no-pod-cidr:
    component: controller-manager
    title: A node has no pod CIDR
    pattern:
      - '[Pp]od ?[Cc][Ii][Dd][Rr]s? (?:is )?not (?:yet )?(?:assigned|set|found|allocated)'
      - '[Ff]ailed to get pod CIDR from (?:the )?node spec'
      - 'lack of PodCIDR'
      - '[Rr]equired IPv[46] (?:PodCIDR|pod CIDR|alloc(?:ation)? ?CIDR)[^\n]*not available'
      - '[Nn]o [Pp]od ?C[Ii][Dd][Rr]s? (?:is |was |found |assigned |available )?(?:for|to|on|in) node'
      - '(?:spec|Spec)\.[Pp]odCIDRs?[^\n]*(?:not set|empty|missing|nil)'
      - 'has no (?:pod ?)?CIDR\b'
      - 'not have (?:a )?pod ?CIDR'
      - 'getting podcidr[^\n]*not'
      - 'empty podCIDR'
      - '[Ww]aiting for[^\n]*pod ?CIDR'
      - 'usePodCi?dr[^\n]*no podCi?dr'
      - 'podCi?dr is set to be used'
      - 'no podCi?dr for node'

  controller-manager.log.pod-cidr:
    component: controller-manager
    title: Pod CIDR allocation failed for a node
    pattern: 'CIDRNotAvailable|[Nn]o remaining CIDRs|node\(?s?\)? .*spec\.podCIDR|[Ff]ailed to allocate cidr'
