cause: containerd-stale-sandbox-name
component: runtime
title: Pod sandbox name is reserved by a stale sandbox
sentence: The runtime on {node} still reserves a pod name for a stale sandbox
object:
  - {resource: 'sandbox {seen.holder}', actual: present, expected: missing}
  - {resource: sandbox}
messages:
  - 'failed to reserve sandbox name ... is reserved for'
  - 'failed to reserve container name ... is reserved for'
why: >-
  After a hard power-off or a sandbox creation timeout, the runtime keeps the name reserved for the old sandbox and
  rejects the new one. The pod never starts; if it is kube-proxy or the CNI agent, other pods on the node report routing
  errors.
impact: >-
  The affected pod cannot start (FailedCreatePodSandBox). If it is kube-proxy or the CNI agent, other pods on the node
  have network errors.
diagnosis: An error such as "failed to reserve sandbox name" was logged at least 3 times in the last 3 minutes.
# The kubelet retries every few seconds: a single reserved-name error only means a slow start.
proof: seen runtime.log.sandbox-name-reserved 3 times within 3 minutes
# A sandbox whose network setup and teardown both fail also keeps its name.
excludedBy: cni.bridge-address matches ^other or seen runtime.log.sandbox-network-failed within 3 minutes or cni.unusable-setting exists
supports:
  - strong: seen runtime.log.sandbox-name-reserved within 1 minutes
  - moderate: seen runtime.log.sandbox-name-reserved
  - moderate: seen runtime.log.container-name-reserved
prior: 0.3
explains: [static-pods, cni, kube-proxy, tigera-operator]
decidedBy: [runtime.sandboxes, runtime.journal]
steps:
  - text: 'Find the stale sandbox: its ID follows "reserved for" in the error.'
    command: crictl pods; ctr -n k8s.io containers ls | grep {seen.holder}
  - text: Remove the stale sandbox by ID.
    command: crictl rmp -f {seen.holder}
    risk: Stops the sandbox if it is still running.
  - text: If the sandbox is not listed, restart the runtime to refresh its list of reserved names.
    command: systemctl restart containerd
    risk: Existing containers keep running.
sources:
  - https://github.com/containerd/containerd/blob/main/internal/registrar/registrar.go
  - https://github.com/containerd/containerd/issues/4604

signatures:
  runtime.log.sandbox-name-reserved:
    component: runtime
    title: Sandbox name is reserved by an old sandbox
    in: ['*']
    pattern: '(?:[Ff]ailed to reserve sandbox name [^\n]*is reserved for \\*"|error reserving pod name \S+ for id |Conflict\. The container name \\*"/?k8s_POD_[^\n]*is already in use by container \\*"?)(?P<holder>[0-9a-f]{6,64})'

  runtime.log.sandbox-network-failed:
    component: runtime
    health: degraded
    title: A CNI plugin failed to set up the sandbox network
    in: [runtime.journal]
    pattern: 'failed to setup network for sandbox [^\n]*failed \(add\)'

  runtime.log.container-name-reserved:
    component: runtime
    health: degraded
    title: Container name is reserved by an old container
    in: ['*']
    pattern: '[Ff]ailed to reserve container name [^\n]*is reserved for|error reserving ctr name \S+ for id'
