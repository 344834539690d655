cause: calico-rbac-manifest-mismatch
component: cni
title: 'Calico lacks RBAC permissions or CRDs that its version requires'
sentence: 'Calico on {node} lacks the RBAC permissions that the installed version requires'
object:
  - {if: not seen cni.calico.forbidden and seen cni.calico.resource-unknown, apiObject: CustomResourceDefinition, actual: missing}
  - {apiObject: ClusterRole}
messages:
  - 'connection is unauthorized: ... is forbidden: User "system:serviceaccount:kube-system:calico-node" cannot'
  - 'clusterinformations.crd.projectcalico.org "default" is forbidden'
why: >-
  The images are from a different version than the ClusterRole and CRDs. The symptom is a 403 that names the service
  account; an expired token would return 401 Unauthorized.
impact: Calico cannot read its resources, and new pods may be stuck in ContainerCreating.
diagnosis: >-
  The logs show forbidden errors for a Calico service account, or the API server cannot find a Calico resource type.
excludedBy:
  all:
    - cni.program-count exists
    - not seen cni.calico.forbidden within 20 minutes
    - not seen cni.calico.resource-unknown within 20 minutes
supports:
  - strong: seen cni.calico.forbidden
  - hint: seen cni.calico.resource-unknown and seen cni.calico.forbidden
  - strong: seen cni.calico.resource-unknown
contradicts:
  - strong: calico.access is accepted and seen cni.calico.plugin-forbidden
prior: 0.25
explains: [typha, cni]
decidedBy: [cni.agent-log, kubelet.journal]
steps:
  - text: Check the permissions of the calico-node service account.
    command: kubectl auth can-i get clusterinformations.crd.projectcalico.org --as=system:serviceaccount:kube-system:calico-node
  - text: Apply the full calico.yaml that exactly matches the image version.
    command: kubectl -n kube-system get ds calico-node -o yaml | grep image:; kubectl apply --server-side --force-conflicts -f calico.yaml
    risk: calico-node restarts on every node; back up the old manifest
sources:
  - https://docs.tigera.io/calico/latest/operations/upgrading/kubernetes-upgrade
  - https://kubernetes.io/docs/reference/access-authn-authz/rbac/

signatures:
  cni.calico.forbidden:
    component: network
    title: Calico is denied access to required resources
    pattern:
      - 'connection is unauthorized: .{0,120}(?:is forbidden|cannot \w+ resource)'
      - 'system:serviceaccount:[\w-]+:(?:calico[\w-]*|canal[\w-]*|tigera-operator)\\*["\'']? cannot (?P<verb>\w+)(?: resource)?'
      - 'system:serviceaccount:[\w-]+:(?:calico[\w-]*|canal[\w-]*|tigera-operator).{0,120}is attempting to grant RBAC permissions not currently held'
      - '(?:projectcalico\.org|tigera\.io|caliconodestatuses|ipamconfigs|ipreservations|clusterinformations|blockaffinities)\S* .{0,80}is forbidden'
      - '(?:clusterinformations|ippools|felixconfigurations|bgpconfigurations|ipamblocks|globalnetworkpolicies|hostendpoints)\S*crd\.projectcalico\.org.{0,80}is forbidden'

  cni.calico.resource-unknown:
    component: network
    title: A Calico CRD is missing from the cluster
    pattern:
      - 'the server could not find the requested resource \((?:get|list|watch|post|put) \w+\.(?:crd\.projectcalico\.org|policy\.networking\.k8s\.io)'
      - 'Failed to (?:list|watch) \*v\d?\S*.{0,80}crd\.projectcalico\.org.*(?:could not find|forbidden)'
      - 'no matches for kind \\*\"(?:IPPool|IPAMConfig\w*|FelixConfiguration|BGPConfiguration|CalicoNodeStatus|IPReservation|BGPFilter|Tier|ClusterInformation)\\*\" in version \W+crd\.'

  cni.calico.plugin-forbidden:
    component: cni
    health: healthy
    title: Calico is denied access to required resources
    in: [kubelet.journal*, runtime.journal]
    pattern: 'error getting ClusterInformation: .*is forbidden'
