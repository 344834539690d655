cause: control-plane-oom
component: host
title: 'Control plane OOMKilled: node is out of memory'
sentence: '{node} ran out of memory and the kernel killed {seen.process}'
object: {resource: RAM, actual: full}
messages:
  - 'Out of memory: Killed process ... (kube-apiserver)'
  - 'System OOM encountered'
  - 'etcd invoked oom-killer'
  - 'Unable to connect to the server: net/http: TLS handshake timeout'
why: >-
  When memory runs out, the OOM killer kills the largest process. Control plane components restart and are killed again.
impact: Control plane components are repeatedly OOMKilled, and the API may be intermittently unavailable.
diagnosis: The kernel log shows an OOM kill of a control plane process in the last hour.
proof: seen host.log.oom-control-plane within 60 minutes
excludedBy:
  any:
    - all:
        - not seen host.log.oom-control-plane within 10 minutes
        - kubelet.healthz is ok
        - apiserver.readyz is 200 or apiserver.manifest-file is absent
    # The killed process is back: current failures have another cause.
    - all:
        - seen host.log.oom-control-plane within 60 minutes
        - kubelet.unit-active exists
        - not seen host.log.oom-control-plane within 1 minutes
        - not seen host.log.oom-machine within 10 minutes
        - kubelet.healthz is ok or not host.oom-victim is kubelet
        - runtime.answer is ok or not host.oom-victim in [containerd, crio, dockerd]
        - any: [apiserver.manifest-file is absent, apiserver.readyz is 200, 'not host.oom-victim in [etcd, kube-apiserver]']
        - any: [apiserver.manifest-file is absent, controller-manager.healthz is 200, not host.oom-victim is kube-controller]
        - any: [apiserver.manifest-file is absent, scheduler.healthz is 200, not host.oom-victim is kube-scheduler]
supports:
  - hint: seen apiserver.log.crawling
  - strong: seen host.log.control-plane-described and seen workloads.log.oom
  - strong: seen host.log.oom-control-plane-other within 60 minutes
  - moderate: seen host.log.memory-small within 60 minutes
  - moderate: seen host.log.oom within 60 minutes and seen host.log.exit-137 within 60 minutes
  - strong: seen host.log.oom-control-plane within 10 minutes
  - moderate: host.memory-total-kb below 1740800
  - hint: runtime.churning-pod-count at least 3
prior: 0.3
decidedBy: [host.kernel-log, host.memory]
steps:
  - text: Find the top memory consumers.
    command: ps -eo rss,comm --sort=-rss | head
  - text: Add memory to the node or reduce its load.
sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/]

facts:
  host.oom-victim:
    type: text
    from: [host.kernel-log]
    pattern: '[Oo]ut of memory: Kill(?:ed)? process (?P<subject>\d+),? \((?P<value>[\w-]+)\)'

signatures:
  host.log.oom-machine:
    component: host
    health: degraded
    title: Node ran out of memory (system OOM)
    in: [host.kernel-log]
    pattern: 'Out of memory: Kill(?:ed)? process'

  host.log.exit-137:
    component: host
    health: degraded
    title: Process was killed (exit code 137)
    in: ['*']
    pattern: '[Ee]xit(?:ed)? ?[Cc]ode:? \(?137|exit status 137|exitCode\\*\"?: ?137|Exited \(137\)|code=killed, signal=KILL|OOMKilled'

  host.log.memory-small:
    component: host
    title: Insufficient memory for a control plane node
    in: ['*']
    pattern: 'ERROR Mem\]: |the system RAM \(\d+ MB\) is less than the minimum'

  host.log.oom-control-plane-other:
    component: host
    title: Control plane process was OOM-killed
    in: ['*']
    pattern:
      - 'oom-kill:[^\n]*task=(?:etcd|kube-apiserver|kube-controller|kube-scheduler|kubelet|containerd|crio|dockerd)'
      - '(?:etcd|kube-apiserver|kube-controller\S*|kube-scheduler|kubelet|dockerd|containerd) invoked oom-killer'
      - '(?:kubelet|containerd|crio|docker)\.service: (?:A process of this unit has been killed by the OOM killer|Failed with result .oom-kill)'
      - '[Mm]emory cgroup out of memory: Kill(?:ed)? process \d+,? \((?:etcd|kube-apiserver|kube-controller|kube-scheduler)'
      - '(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler)[^\n]*(?:\bOOMKilled|\boom-?kill(?:ed|ing)\b)'
