cause: cri-api-version-skew
component: runtime
title: CRI API version mismatch between the kubelet and the runtime
sentence: The runtime on {node} does not support the CRI version that the kubelet requires
object:
  - {program: '{runtime.name}', actual: '{runtime.version}'}
  - {program: '{unit.runtime}', actual: '{runtime.version}'}
messages:
  - 'CRI v1 runtime API is not implemented for endpoint'
  - 'unknown service runtime.v1.RuntimeService'
  - 'unknown service runtime.v1alpha2.RuntimeService'
why: >-
  kubelet 1.26 and later require CRI v1, available since containerd 1.6, CRI-O 1.23 and cri-dockerd 0.3. containerd 2.0
  removed v1alpha2, which old kubelet and crictl versions need. The runtime is healthy, but the kubelet exits with
  'unknown service runtime'. An old crictl gives the same error with a new runtime.
impact: The kubelet exits at startup. The node is NotReady or cannot join the cluster.
diagnosis: >-
  Logs show "unknown service" for a CRI version. For CRI v1, containerd is older than 1.6 and the kubelet is 1.26 or
  later. For v1alpha2, containerd is 2.0 or later and the kubelet is older than 1.23.
proof:
  any:
    - all:
        - seen runtime.log.no-cri-v1
        - runtime.version-major is 1
        - runtime.version-minor below 6
        - kubelet.version-minor at least 26
    - all: [seen runtime.log.no-cri-v1alpha2, runtime.version-major at least 2, kubelet.version-minor below 23]
excludedBy: runtime.cri-plugin in [error, absent] or kubelet.healthz is ok
supports:
  - moderate: seen runtime.log.only-v1alpha2-asked
  - moderate: seen runtime.log.kubelet-refused-v1
  - moderate: seen runtime.log.no-cri-v1 and seen runtime.log.kubernetes-of-cri-v1alpha2
  - hint: seen runtime.log.no-cri-v1alpha2
  - strong:
      all: [seen runtime.log.no-cri-v1alpha2, seen runtime.log.old-crictl or seen runtime.log.crio-without-v1alpha2]
  - hint: seen runtime.log.no-cri-v1
  - strong:
      all:
        - seen runtime.log.no-cri-v1
        - any:
            - seen runtime.log.old-containerd
            - seen runtime.log.old-dockerd-shim
            - seen runtime.log.crio-without-v1
            - seen runtime.log.api-v1alpha2
            - runtime.version-major is 1 and runtime.version-minor below 6
  - strong: seen runtime.log.other-endpoint
  - strong: {all: [seen runtime.log.no-cri-v1alpha2, seen runtime.log.containerd-2 or runtime.version-major at least 2]}
  - strong: seen kubelet.log.cri-unimplemented within 3 minutes and runtime.cri-plugin is ok
contradicts:
  - moderate: seen runtime.log.neither-cri
  - strong: runtime.file-cri-disabled is true
  - strong: runtime.cri-disabled is true
  - strong: seen runtime.log.cri-plugin-failed or seen runtime.log.cri-config-rejected
prior: 0.2
decidedBy: [runtime.version, kubelet.version, runtime.plugins]
steps:
  - text: Compare the containerd, kubelet and crictl versions.
    command: containerd --version; kubelet --version; crictl version
  - text: 'Verify that the CRI plugin status is ok. If the plugin is missing, it is turned off in disabled_plugins.'
    command: ctr plugins ls | grep cri
  - text: Drain the node and install a compatible version of the runtime (or cri-tools).
    command: apt-get install --only-upgrade containerd.io
    risk: Containers keep running; pods whose settings changed are recreated. Do one node at a time.
  - text: Verify that RuntimeApiVersion is v1.
    command: crictl version
sources:
  - https://kubernetes.io/blog/2022/11/18/upcoming-changes-in-kubernetes-1-26/
  - https://github.com/containerd/containerd/blob/main/RELEASES.md#kubernetes-support

signatures:
  runtime.log.api-v1alpha2:
    component: runtime
    health: healthy
    title: Runtime supports only CRI v1alpha2
    in: [runtime.version]
    pattern: '^RuntimeApiVersion: +v1alpha2'

  runtime.log.containerd-2:
    component: runtime
    health: healthy
    title: containerd is 2.0 or newer
    in: [runtime.version, runtime.journal]
    pattern: containerd://[2-9]\.|starting containerd.*version=\"?v?[2-9]\.|^containerd (?:github\.com/containerd/containerd/v2|containerd\.io) v?[2-9]\.

  runtime.log.crio-without-v1:
    component: runtime
    health: healthy
    title: CRI-O is older than 1.23
    in: ['*']
    pattern: '\b[Cc][Rr][Ii]-?[Oo](?: version)?:? +v?1\.(?:1\d|2[0-2])\.\d+|\bcri-o://1\.(?:1\d|2[0-2])\.'

  runtime.log.kubelet-refused-v1:
    component: runtime
    title: 'kubelet startup failed: the runtime does not support CRI v1'
    in: ['*']
    pattern: 'failed to run [Kk]ubelet: validate service connection: (?:validate )?CRI v1 (?:runtime|image) API[^\n]*(?:not implemented|unknown service)'

  runtime.log.kubernetes-of-cri-v1alpha2:
    component: runtime
    health: healthy
    title: Kubernetes version predates CRI v1
    in: ['*']
    pattern: 'Using Kubernetes version: v1\.(?:1\d|2[0-2])\.'

  runtime.log.no-cri-v1:
    component: runtime
    title: Runtime does not support CRI v1
    in: [kubelet.journal*, runtime.journal]
    pattern: unknown service runtime\.v1\.(?:Runtime|Image)Service|CRI v1 (?:runtime|image) API is not implemented

  runtime.log.no-cri-v1alpha2:
    component: runtime
    title: Runtime does not support CRI v1alpha2
    in: [kubelet.journal*, runtime.journal]
    pattern: unknown service runtime\.v1alpha2\.(?:Runtime|Image)Service

  runtime.log.old-containerd:
    component: runtime
    health: healthy
    title: containerd is older than 1.6
    in: [runtime.version, runtime.journal]
    pattern: containerd://1\.[0-5]\.|starting containerd.*version=\"?v?1\.[0-5]\.|^containerd (?:github\.com/containerd/containerd|containerd\.io) v?1\.[0-5]\.|\bcontainerd(?:\.io)?[ =/_-]+\(?v?1\.[0-5]\.\d+

  runtime.log.old-crictl:
    component: runtime
    health: healthy
    title: crictl version predates CRI v1
    in: ['*']
    pattern: '\bcrictl(?: version)?:? +v?1\.(?:\d|1\d|2[0-2])\.\d+'

  runtime.log.old-dockerd-shim:
    component: runtime
    health: healthy
    title: cri-dockerd is older than 0.3
    in: [runtime.version, runtime.journal]
    pattern: cri-dockerd (?:version )?v?0\.[0-2]\.|Starting cri-dockerd (?:dev )?v?0\.[0-2]\.

  runtime.log.only-v1alpha2-asked:
    component: runtime
    title: Outdated crictl requests CRI v1alpha2, which newer runtimes removed
    in: ['*']
    pattern: 'time="20(?:2[3-9]|[3-9]\d)-[^"]+" level=fatal msg="getting status of runtime: rpc error: code = Unimplemented desc = unknown service runtime\.v1alpha2\.'
