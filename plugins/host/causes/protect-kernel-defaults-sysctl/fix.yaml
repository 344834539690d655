fixes:
  set-kubelet-sysctls:
    causes: [protect-kernel-defaults-sysctl]
    title: Set and persist the sysctls that the kubelet requires
    effect: The kubelet restarts. From now on, the node reboots 10 seconds after a kernel panic.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - run: |
          for each in vm.overcommit_memory vm.panic_on_oom kernel.panic kernel.panic_on_oops kernel.keys.root_maxkeys kernel.keys.root_maxbytes; do echo "$each=$(sysctl -n $each)" || exit; done >"$KEEP/sysctl"
          sysctl -w vm.overcommit_memory=1 vm.panic_on_oom=0 kernel.panic=10 kernel.panic_on_oops=1 kernel.keys.root_maxkeys=1000000 kernel.keys.root_maxbytes=25000000
        text: Back up the current values and set the six sysctls the kubelet requires.
        check: sysctl -n vm.overcommit_memory vm.panic_on_oom kernel.panic kernel.panic_on_oops kernel.keys.root_maxkeys kernel.keys.root_maxbytes >/dev/null
        undo: while read -r each; do sysctl -w "$each" || exit; done <"$KEEP/sysctl"
      - place: /etc/sysctl.d/90-gordian-kubelet.conf
        content: |
          vm.overcommit_memory = 1
          vm.panic_on_oom = 0
          kernel.panic = 10
          kernel.panic_on_oops = 1
          kernel.keys.root_maxkeys = 1000000
          kernel.keys.root_maxbytes = 25000000
        text: Persist the sysctls across reboots.
      - restart-kubelet
    verify: kubelet-answers
