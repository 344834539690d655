# What kubeadm 1.20 to 1.36 and the packages write (`unless`). Whatever else is set stays unmentioned until something fails.
complaints:
  apiserver-differs:
    order: 80
    kind: difference
    in: [apiserver.manifest]
    line: '^(?:- )?(?P<object>--\S+|(?:scheme|port|runAsUser|runAsNonRoot|readOnlyRootFilesystem|activeDeadlineSeconds|failureThreshold): \S+|path: /\S+|limits:)'
    unless: '--(?:advertise-address|kubelet-preferred-address-types|requestheader-\S+-headers\S*|service-account-issuer|service-cluster-ip-range)=|--(?:allow-privileged=true|authorization-mode=Node,RBAC|client-ca-file=\S+/(?:pki|ssl)/ca.crt|enable-admission-plugins=NodeRestriction|enable-bootstrap-token-auth=true|etcd-cafile=\S+/etcd/ca.crt|etcd-\w+file=\S+/apiserver-etcd-client\.\w+|etcd-servers=https://127.0.0.1:2379|insecure-port=0|kubelet-client-\S+/apiserver-kubelet-client\.\w+|proxy-client-\S+/front-proxy-client\.\w+|requestheader-allowed-names=front-proxy-client|requestheader-client-ca-file=\S+/front-proxy-ca.crt|secure-port=6443|service-account-\S+/sa\.\w+|tls-\S+/apiserver\.\w+)$|^(?:scheme: HTTPS|port: (?:6443|probe-port)|failureThreshold: (?:3|8|24)|path: /(?:healthz?\S*|livez|readyz|usr/\S+|etc/(?:ssl/certs|ca-certificates|pki\S*)|\S+/(?:pki|pki/etcd|lib/etcd|[\w-]+\.conf)))$'
    title: '{component} does not work since its settings were changed, and this one is not the usual one'
    why: >-
      It has not said why. One of its files was changed within the last day, and neither kubeadm nor the package writes
      this.
    steps:
      - text: 'Take the change back, and see whether it comes up.'
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  etcd-differs:
    order: 80
    kind: difference
    in: [etcd.manifest]
    line: '^(?:- )?(?P<object>--\S+|(?:scheme|port|runAsUser|runAsNonRoot|readOnlyRootFilesystem|activeDeadlineSeconds|failureThreshold): \S+|path: /\S+|limits:)'
    unless: '--(?:name|initial-cluster|initial-cluster-state|experimental-initial-corrupt-check|\S*watch-progress-notify-interval)=|--(?:advertise-client-urls=https://\S+:2379|\S+-peer-urls=https://\S+:2380|listen-client-urls=https://127.0.0.1:2379,\S+|listen-metrics-urls=http://127.0.0.1:2381|\S+-file=\S+/etcd/(?:server|peer|ca)\.\w+|\S*client-cert-auth=true|data-dir=\S+/lib/etcd|snapshot-count=10000|feature-gates=InitialCorruptCheck=true)$|^(?:scheme: HTTP|port: (?:2381|probe-port)|failureThreshold: (?:3|8|24)|path: /(?:healthz?\S*|livez|readyz|usr/\S+|etc/(?:ssl/certs|ca-certificates|pki\S*)|\S+/(?:pki|pki/etcd|lib/etcd|[\w-]+\.conf)))$'
    title: '{component} does not work since its settings were changed, and this one is not the usual one'
    why: >-
      It has not said why. One of its files was changed within the last day, and neither kubeadm nor the package writes
      this.
    steps:
      - text: 'Take the change back, and see whether it comes up.'
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  manager-differs:
    order: 80
    kind: difference
    in: [controller-manager.manifest]
    line: '^(?:- )?(?P<object>--\S+|(?:scheme|port|runAsUser|runAsNonRoot|readOnlyRootFilesystem|activeDeadlineSeconds|failureThreshold): \S+|path: /\S+|limits:)'
    unless: '--(?:cluster-cidr|cluster-name|service-cluster-ip-range)=|--(?:allocate-node-cidrs=true|\S*kubeconfig=\S+/controller-manager.conf|bind-address=127.0.0.1|\S+-file=\S+/(?:pki|ssl)/(?:ca|sa|front-proxy-ca)\.\w+|controllers=\*,bootstrapsigner,tokencleaner|leader-elect=true|port=0|use-service-account-credentials=true)$|^(?:scheme: HTTPS|port: (?:10257|probe-port)|failureThreshold: (?:3|8|24)|path: /(?:healthz?\S*|livez|readyz|usr/\S+|etc/(?:ssl/certs|ca-certificates|pki\S*)|\S+/(?:pki|pki/etcd|lib/etcd|[\w-]+\.conf)))$'
    title: '{component} does not work since its settings were changed, and this one is not the usual one'
    why: >-
      It has not said why. One of its files was changed within the last day, and neither kubeadm nor the package writes
      this.
    steps:
      - text: 'Take the change back, and see whether it comes up.'
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  scheduler-differs:
    order: 80
    kind: difference
    in: [scheduler.manifest]
    line: '^(?:- )?(?P<object>--\S+|(?:scheme|port|runAsUser|runAsNonRoot|readOnlyRootFilesystem|activeDeadlineSeconds|failureThreshold): \S+|path: /\S+|limits:)'
    unless: '--(?:port)=|--(?:\S*kubeconfig=\S+/scheduler.conf|bind-address=127.0.0.1|leader-elect=true)$|^(?:scheme: HTTPS|port: (?:10259|probe-port)|failureThreshold: (?:3|8|24)|path: /(?:healthz?\S*|livez|readyz|usr/\S+|etc/(?:ssl/certs|ca-certificates|pki\S*)|\S+/(?:pki|pki/etcd|lib/etcd|[\w-]+\.conf)))$'
    title: '{component} does not work since its settings were changed, and this one is not the usual one'
    why: >-
      It has not said why. One of its files was changed within the last day, and neither kubeadm nor the package writes
      this.
    steps:
      - text: 'Take the change back, and see whether it comes up.'
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  unit-differs:
    order: 80
    kind: difference
    in: ['*.unit-files']
    line: '^(?P<object>[A-Z]\w+=\S.*)'
    unless: '^(?:Description|Documentation|Wants|After|Before|WantedBy|Alias|ExecStart|ExecReload|Restart\w*|StartLimit\w+|Delegate|KillMode|OOMScoreAdjust|\w+Accounting)=|=-/|=infinity$|=1048576$|^Type=notify|^Environment="KUBELET_(?:KUBE)?CONFIG_ARGS'
    title: '{component} does not work since its settings were changed, and this one is not the usual one'
    why: >-
      It has not said why. One of its files was changed within the last day, and neither kubeadm nor the package writes
      this.
    steps:
      - text: 'Take the change back, and see whether it comes up.'
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.unit.html']

  kubelet-differs:
    order: 80
    kind: difference
    in: [kubelet.config]
    line: '^(?P<object>[a-z]\w+:.*)'
    unless: ': (?:0s?|"0?"|\{\})$|^(?:apiVersion|kind|authentication|authorization|anonymous|webhook|x509|enabled|mode|clientCAFile|cgroupDriver|clusterD\w+|containerRuntimeEndpoint|logging|options|json|text|resolvConf|rotateCertificates|staticPodPath|imageGC\w+):|^healthz(?:Port: 10248|BindAddress: 127.0.0.1)$'
    title: '{component} does not work since its settings were changed, and this one is not the usual one'
    why: >-
      It has not said why. One of its files was changed within the last day, and neither kubeadm nor the package writes
      this.
    steps:
      - text: 'Take the change back, and see whether it comes up.'
    sources: ['https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/']
