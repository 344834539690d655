checks:
  kubelet.enabled:
    component: kubelet
    title: kubelet autostart
    outcomes:
      - if: kubelet.unit-enabled in [disabled, masked]
        degraded: The kubelet service is {kubelet.unit-enabled} and will not start after a reboot
      - {if: kubelet.unit-enabled exists, healthy: 'The kubelet service is {kubelet.unit-enabled}'}
    otherwise: {unknown: 'No kubelet service, or systemd was not queried'}

  kubelet.start:
    component: kubelet
    title: kubelet startup
    state: true
    outcomes:
      - if:
          all:
            - any: [kubelet.unit-sub is auto-restart, kubelet.restarts at least 3 and kubelet.started at least now-30s]
            - seen kubelet.log.unknown-flag
        failed: The kubelet rejects the flag {seen.flag}
      - if:
          all:
            - any: [kubelet.unit-sub is auto-restart, kubelet.restarts at least 3 and kubelet.started at least now-30s]
            - any:
                - seen kubelet.log.swap
                - seen kubelet.log.cgroup-v1-refused
                - seen kubelet.log.config-invalid
                - seen kubelet.log.config-absent
                - seen kubelet.log.no-bootstrap
                - seen kubelet.log.protect-kernel
                - seen kubelet.log.cri-unimplemented
                - seen kubelet.log.client-ca
                - seen kubelet.log.feature-gate-refused
                - seen kubelet.log.endpoint-empty
                - seen kubelet.log.endpoint-form
                - seen kubelet.log.docker-cgroup-mismatch
                - seen kubelet.log.cgroup-v2
                - seen kubelet.log.rootfs-info
        failed: The kubelet fails to start; see its log for the reason
      - {if: kubelet.healthz is ok, healthy: The kubelet started}
    otherwise: {unknown: 'No data on kubelet startup'}

facts:
  kubelet.restarts: {type: int, from: [kubelet.unit]}
  kubelet.started: {type: moment, from: [kubelet.unit]}
  kubelet.unit-active: {type: text, from: [kubelet.unit, kubelet.status]}
  kubelet.unit-enabled: {type: text, from: [kubelet.unit, kubelet.status]}
  kubelet.unit-load: {type: text, from: [kubelet.unit, kubelet.status]}
  kubelet.unit-result: {type: text, from: [kubelet.unit, kubelet.status]}
  kubelet.unit-sub: {type: text, from: [kubelet.unit, kubelet.status]}

probes:
  kubelet.unit:
    component: kubelet
    writer: root
    title: kubelet service
    lane: triage
    ask: systemctl status {unit.kubelet} --no-pager -l
    run: TZ=UTC0 systemctl show {unit.kubelet}.service -p Id,LoadState,ActiveState,SubState,UnitFileState,Result,NRestarts,MainPID,ExecMainCode,ExecMainStatus,ExecMainStartTimestamp,ExecMainExitTimestamp,ActiveEnterTimestamp,InactiveEnterTimestamp
    anyOf: [systemctl]
    syntax: ini
    kilobytes: 16
    recognize: ^Id=kubelet\.service
