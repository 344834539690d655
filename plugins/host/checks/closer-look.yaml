# Run only when something is failing.
probes:
  host.suspended:
    component: host
    writer: root
    wave: 2
    title: Cluster processes suspended by a signal
    quoted: '^lock (.+)'
    composed: ' is in state '
    ask: ps -eo pid,stat,comm | grep ' [Tt]'
    run: !file suspended.sh
    kilobytes: 8
    when:
      any:
        - check kubelet.healthz is failed
        - check runtime.answers is failed
        - check etcd.answering is failed
        - check apiserver.live is failed
        - check controller-manager.healthy is failed
        - check scheduler.healthy is failed
        - check kube-proxy.healthy is failed

  host.places:
    component: host
    writer: root
    wave: 2
    title: Status of files named in errors
    ask: namei -l PATH
    run: !file places.sh
    privilege: root
    seconds: 8
    kilobytes: 16
    when: seen host.log.names-a-place within 6 minutes

signatures:
  host.log.names-a-place:
    component: host
    health: healthy
    title: File access error or CrashLoopBackOff
    in: [kubelet.journal, runtime.journal]
    # Not /proc or /sys, which the probe skips.
    pattern: 'CrashLoopBackOff|[ "=]/(?:[^ps]|p[^r]|s[^y])\S* (?i:no such file|permission denied|operation not permitted|(?:is|not) a directory|read-only file|exec format|file exists|too many levels)'
