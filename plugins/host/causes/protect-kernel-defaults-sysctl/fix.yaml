fixes:
  set-kubelet-sysctls:
    causes: [protect-kernel-defaults-sysctl]
    title: Set and persist the sysctls that the kubelet requires
    effect: The kubelet restarts. From now on, the node reboots 10 seconds after a kernel panic.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - {use: set-sysctl, with: {name: vm.overcommit_memory, value: '1'}}
      - {use: set-sysctl, with: {name: vm.panic_on_oom, value: '0'}}
      - {use: set-sysctl, with: {name: kernel.panic, value: '10'}}
      - {use: set-sysctl, with: {name: kernel.panic_on_oops, value: '1'}}
      - {use: set-sysctl, with: {name: kernel.keys.root_maxkeys, value: '1000000'}}
      - {use: set-sysctl, with: {name: kernel.keys.root_maxbytes, value: '25000000'}}
      - restart-kubelet
    verify: kubelet-answers
