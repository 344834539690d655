cause: apiserver-probes-forbidden
component: apiserver
title: RBAC denies API server health probes (403 Forbidden)
sentence: 'RBAC denies the kubelet''s probes to the API server on {node}: anonymous access is not allowed'
object: {apiObject: 'ClusterRoleBinding system:public-info-viewer'}
messages:
  - 'Liveness probe failed: HTTP probe failed with statuscode: 403'
why: >-
  The kubelet probes /livez and /readyz without credentials. The system:public-info-viewer binding grants this minimal
  access to the system:unauthenticated group. Without it, the probes fail and the kubelet kills a healthy API server
  every few minutes.
impact: The kubelet restarts kube-apiserver every few minutes, interrupting API access.
diagnosis: >-
  Anonymous health requests are forbidden, although /livez returns 200 with credentials. kubelet probes failed with 403
  in the last 3 minutes.
proof:
  all: [given apiserver.anonymous is forbidden, given apiserver.livez is 200, seen apiserver.log.probe-forbidden within 3 minutes]
supports:
  - hint: seen apiserver.log.probe-forbidden within 3 minutes
prior: 0.05
decidedBy: [apiserver.health, workloads.events]
steps:
  - text: Check the subjects of the system:public-info-viewer ClusterRoleBinding.
    command: kubectl get clusterrolebinding system:public-info-viewer -o yaml
  - text: Enable autoupdate on the system:public-info-viewer binding so the API server restores it at the next start.
    command: kubectl annotate clusterrolebinding system:public-info-viewer rbac.authorization.kubernetes.io/autoupdate=true --overwrite
    risk: Anyone with access to the port can read the health and version endpoints again
sources: ['https://kubernetes.io/docs/reference/access-authn-authz/rbac/#discovery-roles']

facts:
  apiserver.anonymous: {type: text, from: [apiserver.health], pattern: '^# (?P<value>forbidden) without a certificate', section: livez}

signatures:
  apiserver.log.probe-forbidden:
    component: apiserver
    health: degraded
    title: API server returns 403 to the kubelet probe
    in: [workloads.events]
    pattern: 'kube-apiserver-\S+ +(?:Unhealthy )?(?:Liveness|Readiness) probe failed: HTTP probe failed with statuscode: 403'
