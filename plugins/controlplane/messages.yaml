# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
signatures:
  pod-cidr-too-small:
    order: 20
    kind: failure
    in: ['*']
    component: controller-manager
    quotes: false
    pattern: 'mask size of cluster CIDR must be less than|size of podSubnet with mask \d+ is smaller than'
    title: 'The pod CIDR is smaller than the subnet of a single node'
    object: {flag: --cluster-cidr, in: kube-controller-manager}
    steps:
      - text: 'Use a larger pod CIDR, or raise --node-cidr-mask-size.'
    sources: ['https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/']
