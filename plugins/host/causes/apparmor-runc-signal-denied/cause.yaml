cause: apparmor-runc-signal-denied
component: host
title: 'Pods stuck in Terminating: AppArmor denies runc signals'
sentence: AppArmor on {node} denies the signals that runc sends to stop containers
object: {resource: AppArmor}
messages:
  - 'unable to signal init: permission denied'
  - 'unknown error after kill: runc did not terminate successfully'
why: >-
  Ubuntu 23.10 and 24.04 give runc its own AppArmor profile, and the container profile in older containerd packages does not allow signals from runc.
  Containers start and run, but pods get stuck in Terminating.
impact: Containers cannot be stopped, and deleted pods are stuck in Terminating.
diagnosis: AppArmor is enabled and logged a denied signal from runc in the last 3 hours.
proof: seen host.log.apparmor-signal within 180 minutes and given host.apparmor is enabled
supports:
  - strong: seen host.log.apparmor-signal
  - strong: seen host.log.unable-to-signal
prior: 0.1
decidedBy: [host.kernel-log, host.security, kubelet.journal]
steps:
  - text: Check the kernel log for signals denied by AppArmor.
    command: journalctl -k --grep 'apparmor.*DENIED.*signal' | tail
  - text: Install the fixed containerd (1.7.19 or the distribution's update) and runc packages.
    command: apt-get update && apt-get install --only-upgrade containerd runc
    risk: The package manager may restart services.
  - text: As a workaround, unload only the AppArmor profile for runc.
    command: ln -s /etc/apparmor.d/runc /etc/apparmor.d/disable/ && apparmor_parser -R /etc/apparmor.d/runc
    risk: runc runs unconfined until you remove the /etc/apparmor.d/disable/runc symlink
sources:
  - https://github.com/opencontainers/runc/issues/4281
  - https://bugs.launchpad.net/ubuntu/+source/apparmor/+bug/2039294

signatures:
  host.log.unable-to-signal:
    component: host
    title: 'Runtime cannot signal containers: permission denied'
    in: ['*']
    pattern:
      - '[Uu]nable to signal init: permission denied'
      - 'signaling init process caused \\*\"permission denied'
      - 'send signal to pidfd: [Pp]ermission denied'
      - 'unknown error after kill:[^\n]*permission denied'
      - '(?:KillContainer|KillPodSandbox|StopContainer|StopPodSandbox|failed to (?:kill|stop) container)[^\n]*(?:signal|kill)[^\n]*permission denied'
