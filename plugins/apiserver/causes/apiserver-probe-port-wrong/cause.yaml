cause: apiserver-probe-port-wrong
component: apiserver
title: API server liveness probe uses the wrong port
sentence: >-
  The probe in the manifest on {node} uses port {apiserver.probe-port}, but kube-apiserver listens on
  {apiserver.flag-secure-port}
object: {setting: livenessProbe.httpGet.port, in: '{path.manifests}/kube-apiserver.yaml', actual: '{apiserver.probe-port}'}
messages:
  - 'Liveness probe failed: Get "https://.../livez": dial tcp ... connect: connection refused'
why: >-
  The kubelet kills a container that fails its liveness probe, even if the container is healthy. The probe targets a
  port that nothing is listening on, so the API server starts, runs for a minute, and is killed again.
impact: kube-apiserver keeps restarting, and the API on this node is intermittently unavailable.
diagnosis: The probe port in the kube-apiserver manifest differs from --secure-port.
proof: apiserver.probe-port differs from apiserver.flag-secure-port
supports:
  - strong: apiserver.probe-port differs from apiserver.flag-secure-port
decidedBy: [apiserver.manifest]
steps:
  - text: Compare the probe ports with --secure-port.
    command: grep -E 'port:|--secure-port' {path.manifests}/kube-apiserver.yaml
  - text: In kube-apiserver.yaml, set the liveness, readiness, and startup probe ports to match --secure-port.
sources: ['https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/']

facts:
  apiserver.probe-port:
    type: text
    from: [apiserver.manifest]
    pattern: '^    livenessProbe:\n(?: {6,}.*\n)*? {8}port: (?P<value>\d+)$'
    section: '*/kube-apiserver.yaml'
