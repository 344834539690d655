cause: cpu-too-old
component: host
title: CPU does not support x86-64-v2 required by images
sentence: 'A binary requires x86-64-v2, which the CPU on {node} does not support'
object:
  - {if: host.cpu-level is 1, resource: CPU, actual: x86-64-v1, expected: x86-64-v2}
  - {resource: CPU}
messages:
  - 'Fatal glibc error: CPU does not support x86-64-v2'
  - 'This program can only be run on AMD64 processors with v2 microarchitecture support'
  - 'CPU ISA level is lower than required'
why: >-
  RHEL 9-based images, including Calico, require x86-64-v2 and exit immediately without it. Most hardware supports it,
  but the kvm64 and qemu64 VM CPU types hide it.
impact: Pods that require x86-64-v2 go into CrashLoopBackOff. If Calico is affected, pod networking fails.
diagnosis: The CPU supports only baseline x86-64, and a process logs an error such as "CPU does not support x86-64-v2".
proof: host.cpu-level is 1 and seen host.log.cpu-level
supports:
  - strong: seen host.log.cpu-level
prior: 0.1
explains: [calico-node, cni]
decidedBy: [host.system]
steps:
  - text: Check which x86-64 levels the CPU supports.
    command: /lib64/ld-linux-x86-64.so.2 --help | grep x86-64-v
  - text: Set the VM CPU type to "host" and power-cycle the VM.
    risk: The node is down during the restart
sources:
  - https://developers.redhat.com/blog/2021/01/05/building-red-hat-enterprise-linux-9-for-the-x86-64-v2-microarchitecture-level

signatures:
  host.log.cpu-level:
    component: host
    title: Binary requires a newer CPU
    in: ['*']
    pattern: 'CPU does not support x86-64-v[234]|can only be run on AMD64 processors with v[234] microarchitecture|CPU ISA level is lower than required'
