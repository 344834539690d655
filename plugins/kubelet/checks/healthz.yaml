checks:
  kubelet.healthz:
    component: kubelet
    title: The kubelet answers its health check
    state: true
    outcomes:
      - {if: kubelet.healthz is ok, healthy: The kubelet answers ok}
      - {if: kubelet.healthz exists, failed: 'The kubelet''s health check says: {kubelet.healthz}'}
    otherwise: {unknown: The kubelet was not asked}

facts:
  kubelet.healthz: {type: text, from: [kubelet.healthz], pattern: '^(?P<value>\S.*)$'}

probes:
  kubelet.healthz:
    component: kubelet
    writer: root
    title: kubelet health endpoint
    ask: curl -s http://127.0.0.1:10248/healthz
    run: !file healthz.sh
    seconds: 6
    kilobytes: 8
