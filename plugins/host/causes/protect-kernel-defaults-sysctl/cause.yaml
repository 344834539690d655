cause: protect-kernel-defaults-sysctl
component: kubelet
title: sysctl values conflict with the kubelet's protectKernelDefaults setting
sentence: >-
  The kubelet on {node} runs with protectKernelDefaults, but the kernel settings do not match the required values
object:
  - {sysctl: '{seen.sysctl}'}
  - {if: check host.kernel-defaults is failed, sysctl: '{subject}', actual: '{host.sysctl}'}
  - {resource: sysctl}
messages:
  - 'invalid kernel flag: vm/overcommit_memory, expected value: 1, actual value: 0'
  - 'invalid kernel parameter value'
  - 'Failed to start ContainerManager'
why: >-
  With protectKernelDefaults, the kubelet does not set vm.overcommit_memory, kernel.panic, and kernel.panic_on_oops itself, and fails to start unless
  they have the required values. The values reset on reboot unless persisted in a file.
impact: The kubelet exits on every start and the node is NotReady.
diagnosis: The kubelet has failed or keeps restarting, and its log reports an invalid kernel flag.
proof:
  all:
    - seen kubelet.log.protect-kernel
    - any:
        - kubelet.unit-sub is auto-restart
        - check kubelet.child is failed
        - kubelet.unit-active in [activating, failed]
        - kubelet.restarts at least 3 and kubelet.started at least now-30s
excludedBy: kubelet.healthz is ok
supports:
  - strong: seen kubelet.log.protect-kernel or seen host.log.protect-kernel-refused
  - strong: check host.kernel-defaults is failed
  - hint: seen host.log.protect-kernel-setting
prior: 0.2
decidedBy: [host.kernel-settings, kubelet.config, kubelet.journal]
repair:
  changes:
    - {sysctl: vm.overcommit_memory, to: '1'}
    - {sysctl: vm.panic_on_oom, to: '0'}
    - {sysctl: kernel.panic, to: '10'}
    - {sysctl: kernel.panic_on_oops, to: '1'}
    - {sysctl: kernel.keys.root_maxkeys, to: '1000000'}
    - {sysctl: kernel.keys.root_maxbytes, to: '25000000'}
    - {unit: '{unit.kubelet}', do: restart}
steps:
  - text: Write the required sysctls to a file in /etc/sysctl.d and apply them.
    command: printf 'vm.overcommit_memory = 1\nvm.panic_on_oom = 0\nkernel.panic = 10\nkernel.panic_on_oops = 1\nkernel.keys.root_maxkeys = 1000000\nkernel.keys.root_maxbytes = 25000000\n' >> /etc/sysctl.d/90-kubelet.conf && sysctl --system
    risk: The node reboots 10 seconds after a kernel panic
  - text: Restart the kubelet service.
    command: systemctl restart {unit.kubelet}
sources: [https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/]

checks:
  host.kernel-defaults:
    component: host
    title: protectKernelDefaults sysctls
    outcomes:
      - if:
          all:
            - kubelet.protect-kernel-defaults is true
            - any:
                - host.sysctl[vm.overcommit_memory] is not 1
                - host.sysctl[kernel.panic] is not 10
                - host.sysctl[kernel.panic_on_oops] is not 1
                - host.sysctl[vm.panic_on_oom] is not 0
        failed: '{subject} is {host.sysctl}, which prevents the kubelet from starting'
    otherwise: {healthy: 'No sysctls conflict with protectKernelDefaults'}

facts:
  kubelet.protect-kernel-defaults: {type: bool, from: [kubelet.config]}

signatures:
  host.log.protect-kernel-refused:
    component: kubelet
    title: kubelet rejected a sysctl value
    in: ['*']
    pattern: '[Ii]nvalid kernel flag: [\w./]+, expected value|[Ii]nvalid kernel parameter value [\w./]+=\S+ - expected'

  host.log.protect-kernel-setting:
    component: kubelet
    health: degraded
    title: kubelet has protectKernelDefaults enabled
    in: [host.units]
    pattern: 'protectKernelDefaults: +true|--protect-kernel-defaults(?:=true)?\b'
