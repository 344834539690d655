cause: machine-too-small
component: host
title: Insufficient CPU or memory for a control plane node
sentence: '{node} has fewer CPUs or less memory than Kubernetes requires'
object:
  - {if: host.cpus below 2, resource: CPU, actual: '{host.cpus}', expected: '2', from: kubeadm}
  - {resource: CPU/RAM}
messages:
  - '[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2'
  - '[ERROR Mem]: the system RAM (... MB) is less than the minimum 1700 MB'
why: >-
  kubeadm requires 2 CPUs and 1700 MB of memory on a control plane node. With less, preflight checks fail, or components
  start so slowly that probes keep killing them.
impact: Preflight checks fail. If they are skipped, control plane pods may keep restarting on probe timeouts.
diagnosis: The installer reports too few CPUs or too little memory, such as a kubeadm NumCPU or Mem preflight error.
proof: seen host.log.too-small
supports:
  - strong: seen host.log.too-small
  - hint: host.cpus below 2 and static-pods.control-plane is true
  - hint: seen host.text.small-machine and seen apiserver.log.refused
  - strong: seen host.text.small-machine and (seen host.text.starved or seen apiserver.log.etcd-timeout or seen apiserver.log.crawling)
prior: 0.3
decidedBy: [host.system, host.memory]
steps:
  - text: Check the CPU count and memory.
    command: nproc; free -m
  - text: Resize the node to at least 2 CPUs and 2 GB of memory.
    risk: A VM must be stopped for resizing.
  - text: 'For testing only: ignore the NumCPU and Mem preflight errors.'
    command: kubeadm init --ignore-preflight-errors=NumCPU,Mem
    risk: The control plane may restart repeatedly.
sources:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/#before-you-begin
  - https://docs.k3s.io/installation/requirements#hardware

signatures:
  host.text.small-machine:
    component: host
    health: degraded
    title: Node has only 1 CPU or 1 GB of memory
    in: ['*']
    pattern: 'WARNING (?:NumCPU|Mem)\]: |ignore-preflight-errors[= ]\S*(?:NumCPU|Mem)|\bt[234]g?\.(?:nano|micro)\b|\b[ef][12]-micro\b|^Mem: +(?:[1-9]\d\d(?:Mi?)?|0[.,]\dGi?) |(?i:\bpi zero\b)'

  host.log.too-small:
    component: host
    title: Installer reports insufficient CPU or memory
    in: ['*']
    pattern: 'ERROR (?:NumCPU|Mem)\]: |number of available CPUs \d+ is less than the (?:required|minimum)|system RAM \(\d+ MB\) is less than the minimum|RSRC_(?:INSUFFICIENT|DOCKER_CORES|DOCKER_MEMORY|OVER_ALLOC)\w*|has less than 2 CPUs available, but Kubernetes requires'
