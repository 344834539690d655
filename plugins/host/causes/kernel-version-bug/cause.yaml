cause: kernel-version-bug
component: host
title: Known bug in this kernel version
sentence: Kernel {host.kernel} on {node} has a version-specific bug
object: {program: Linux, actual: '{host.kernel}'}
messages:
  - 'Extension MARK revision 0 not supported, missing kernel module?'
  - 'unknown option "--xor-mark"'
why: >-
  A kernel update broke a feature that pods need. In late 2024, several kernels lost the ip6tables MARK target, so
  kube-proxy, Calico, Cilium, and k3s could not program rules. Since nothing else changed, it looks like a fault in
  those components.
impact: kube-proxy or the CNI plugin cannot program rules, which breaks Service or pod networking.
diagnosis: The running kernel version has a known bug.
proof: check host.kernel-known-bad is failed
supports:
  - strong: seen host.log.kernel-mark
  - moderate: seen host.log.kernel-oops
  - moderate: seen host.log.unregister-netdevice
  - moderate: seen host.log.unregister-netdevice and seen host.log.kernel-310
prior: 0.25
decidedBy: [host.system, host.kernel-log, kube-proxy.log]
steps:
  - text: List the running and installed kernels.
    command: uname -r; ls /boot/vmlinuz-*
  - text: Boot the previous kernel or install a newer one, then check again.
    command: apt-get install --only-upgrade linux-image-generic; systemctl reboot
    risk: The node reboots; drain it first.
sources:
  - https://github.com/siderolabs/pkgs/pull/1065
  - https://github.com/rancher/rke2/issues/8042
  - https://github.com/canonical/microk8s/issues/4961
  - https://github.com/k3s-io/k3s/issues/11175

signatures:
  host.log.kernel-mark:
    component: host
    title: ip6tables MARK target is unavailable
    in: ['*']
    pattern: 'Extension MARK revision \d not supported, missing kernel module|ip6?tables(?:-restore)? v[\d.]+ \((?:nf_tables|legacy)\): unknown option \\*"--(?:xor-mark|set-xmark|set-mark)'
