cause: workload-bad-command
component: workloads
title: Workload command cannot be executed (RunContainerError)
sentence: 'A container on {node} cannot start: its command is not in the image or is not executable'
object: {apiField: spec.containers.command, in: Pod, actual: '{seen.command}'}
messages:
  - 'exec: ... executable file not found in $PATH'
  - 'OCI runtime create failed: runc create failed: unable to start container process: exec:'
  - 'failed to "StartContainer" for ... with RunContainerError'
why: >-
  The executable set in the "command" field or the image entrypoint cannot run. It is not in the image, lacks execute
  permission, needs a missing interpreter, or is built for another CPU architecture. runc reports the error at container
  start.
impact: The container never starts; the pod shows RunContainerError, StartError or CrashLoopBackOff.
diagnosis: >-
  A pod fails to start, with an error such as "executable file not found" in the last 10 minutes. The error refers to
  the container command, not a node binary.
proof:
  all:
    - seen workloads.log.row-command or seen workloads.log.row-crash
    - seen workloads.log.bad-command within 10 minutes
    - not seen workloads.log.bad-helper
excludedBy: workloads.pod-count at least 1 and not workloads.command-waits exists
supports:
  - strong: seen workloads.log.bad-command within 10 minutes
  - moderate: seen workloads.log.row-command
contradicts:
  - moderate: seen kubelet.log.network-not-ready
  - strong:
      any:
        - seen kubelet.log.resolv-conf
        - seen kubelet.log.sandbox-image
        - seen kubelet.log.cgroup-path
        - seen kubelet.log.cgroup-slice-refused
  - strong: seen workloads.log.bad-helper
prior: 0.15
decidedBy: [runtime.journal, workloads.pods, workloads.events, kubelet.journal]
steps:
  - text: Read the error in the pod status.
    command: kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl describe pod $pod -n $ns; done | grep -A4 -E 'Message|StartError'
  - text: Check the image contents and architecture.
    command: kubectl debug {your.pod} -n {your.namespace} --image=busybox --target={your.container} -it
    risk: Adds an ephemeral container to the pod.
  - text: Correct the "command" or "image" field in the Deployment.
    command: kubectl -n {your.namespace} edit deployment {your.name}
    risk: 'The workload''s pods are recreated. To roll back: kubectl rollout undo.'
sources:
  - https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/
  - https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/

facts:
  workloads.command-waits:
    type: text
    from: [workloads.pods]
    pattern: ^(?P<subject>\S+ +\S+) +\d+/\d+ +(?P<value>(?:Init:)?(?:RunContainerError|StartError|ContainerCannotRun|CreateContainerError|CrashLoopBackOff|Error))\b

signatures:
  workloads.log.bad-helper:
    component: runtime
    health: degraded
    title: Helper binary on the node cannot be executed
    in: [workloads.events, kubelet.journal*, runtime.journal]
    pattern:
      - 'exec: \\*\"(?:\S*/)?(?:runc|crun|conmon|containerd-shim\S*|apparmor_parser|iptables\S*|nsenter|newuidmap|pigz|unpigz|nvidia-\S+|kubelet|mount\S*|modprobe)\\*\"'
      - '(?:in path \[|exec:? \\*"?|stat )/opt/cni/bin'
      - 'failed \((?:add|delete)\)'
      - 'fork/exec /opt'
      - 'OCI runtime exec failed'
      - 'ExecSync'
      - '[Pp]robe (?:errored|failed)[^\n]*(?:\bexec\b|no such file|executable)'

  workloads.log.row-command:
    component: workloads
    health: degraded
    title: Container failed to start
    in: [workloads.pods]
    pattern: (?:^|\s)\d+/\d+ +(?:Init:)?(?:RunContainerError|StartError|ContainerCannotRun|CreateContainerError)\b
