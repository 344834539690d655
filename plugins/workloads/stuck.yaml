# Work that nobody takes up, by the lines of workloads.objects. Without a group "detail" an event has to say why.
complaints:
  node-not-ready:
    order: 70
    kind: stuck
    in: [workloads.objects]
    line: ' Node /(?P<object>\S+) ready=(?:False|Unknown) (?P<detail>.+)'
    ends: true
    title: 'The API calls {object} not ready'
    why: >-
      Its kubelet has stopped reporting, or reports that something is missing. The reason is on that node.
    steps:
      - text: 'Examine that node.'
        command: 'gordianctl diagnose {object}'
    sources: ['https://kubernetes.io/docs/reference/node/node-status/']

  agent-on-no-node:
    order: 71
    kind: stuck
    in: [workloads.objects]
    line: ' DaemonSet (?P<object>\S+/(?:kube-proxy|calico-node|cilium|kube-flannel-ds|weave-net|canal)) nodes=0 (?P<detail>nodeSelector=.*)'
    unless: 'non-calico|non-existing|disabled'
    ends: true
    title: '{object} is to run on no node at all'
    why: >-
      Its selector, affinity or tolerations fit no node, so the daemon set has removed its pods and calls itself
      complete.
    steps:
      - text: 'Compare it with the labels of the nodes.'
        command: 'kubectl get nodes --show-labels'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/']

  pods-refused:
    order: 72
    kind: stuck
    in: [workloads.objects]
    line: ' Deployment (?P<object>\S+) .* refused=(?P<detail>.+)'
    title: 'The API refuses the pods of {object}'
    why: >-
      The controller asks for them, and a rule of admission says no. They are never made, so no list of pods shows them.
    steps:
      - text: 'Which rule is it, and in which namespace?'
        command: 'kubectl get events -A --field-selector reason=FailedCreate'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/']

  pods-not-made:
    order: 73
    kind: stuck
    in: [workloads.objects]
    line: ' Deployment (?P<detail>\S+) wanted=[1-9]\d* made=0 paused=false refused=$'
    proof: {in: [controller-manager.manifest], line: '--controllers=|--leader-elect-'}
    title: 'Nobody makes the pods of a deployment'
    why: >-
      Nothing refuses them: nobody asks. That is the work of the deployment controller and the replica set controller,
      both in kube-controller-manager.
    steps:
      - text: 'Does the controller manager lead, and with which controllers?'
        command: 'kubectl -n kube-system get lease kube-controller-manager; grep -e --controllers {path.manifests}/kube-controller-manager.yaml'
    sources: ['https://kubernetes.io/docs/concepts/workloads/controllers/deployment/']

  certificate-not-issued:
    order: 74
    kind: stuck
    in: [workloads.objects]
    line: ' CertificateSigningRequest /(?P<detail>\S+ signer=kubernetes.io/kube-apiserver-client-kubelet state=(?:Approved)?)$'
    proof: {in: [controller-manager.manifest], line: '--controllers=|--cluster-signing'}
    title: 'A kubelet''s request for a certificate is not answered'
    why: >-
      The controller manager approves it if a role binding allows that, and then signs it. Without the certificate the
      node cannot join, or drops out when its old one ends.
    steps:
      - text: 'Does the controller manager lead, and with which controllers?'
        command: 'kubectl -n kube-system get lease kube-controller-manager; grep -e --controllers {path.manifests}/kube-controller-manager.yaml'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/']

  pod-not-ready:
    order: 76
    kind: stuck
    in: [workloads.objects]
    line: ' Pod (?P<object>\S+) (?:Pending|Running) unready'
    proof: {in: [workloads.events], line: ' {object} (?:Unhealthy|Failed|Err|Inspect)'}
    title: '{object} does not become ready'
    why: >-
      The pod has a node. The kubelet there has tried more than once, and its last warning says what stands in the way.
    steps:
      - text: 'All that was said of it:'
        command: 'kubectl get events -A --field-selector type=Warning'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/']
