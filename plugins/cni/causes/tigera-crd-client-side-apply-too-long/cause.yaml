cause: tigera-crd-client-side-apply-too-long
component: cni
title: 'Calico CRD not installed: annotation too long for kubectl apply'
sentence: 'kubectl apply failed for a Tigera operator CRD: the annotation is too long'
object:
  - {apiObject: 'CustomResourceDefinition {seen.crd}', actual: missing, expected: present}
  - {apiObject: CustomResourceDefinition installations.operator.tigera.io, actual: missing, expected: present}
messages:
  - 'The CustomResourceDefinition "installations.operator.tigera.io" is invalid: metadata.annotations: Too long: must have at most 262144 bytes'
  - 'no matches for kind "Installation" in version "operator.tigera.io/v1"'
why: >-
  kubectl apply stores the whole object in an annotation, which is limited to 256 KiB. The Installation CRD is larger,
  so it requires kubectl create or server-side apply.
impact: The Installation resource cannot be created, so Calico is not deployed and the nodes stay NotReady.
diagnosis: >-
  kubectl apply reports "metadata.annotations: Too long" for a Calico CRD, or "no matches for kind" for a Tigera
  operator resource.
supports:
  - strong: seen cni.tigera.crd-too-long
  - strong: seen cni.tigera.annotation-too-long and seen cni.text.tigera
  - strong: seen cni.tigera.kind-missing
  - moderate: seen cni.tigera.annotation-too-long
prior: 0.3
decidedBy: [cni.agent-log]
steps:
  - text: Check whether the Installation CRD exists.
    command: kubectl get crd installations.operator.tigera.io
  - text: Install the CRD with kubectl create or server-side apply, then apply custom-resources.yaml.
    command: kubectl apply --server-side --force-conflicts -f tigera-operator.yaml
    risk: Changes only the operator's own objects
sources:
  - https://github.com/projectcalico/calico/issues/7826
  - https://kubernetes.io/docs/reference/using-api/server-side-apply/
  - https://docs.tigera.io/calico/latest/getting-started/kubernetes/quickstart

signatures:
  cni.tigera.annotation-too-long:
    component: network
    title: An annotation is too long
    pattern: 'metadata\.annotations: Too long: (?:must have at most|may not be (?:more|longer) than) \d+'

  cni.tigera.crd-too-long:
    component: network
    title: A Calico CRD is too large for kubectl apply
    pattern: 'CustomResourceDefinition \\*"(?P<crd>\S+(?:operator\.tigera\.io|projectcalico\.org))\\*" is invalid: metadata\.annotations: Too long'

  cni.tigera.kind-missing:
    component: network
    title: The "Installation" resource type is not registered
    pattern:
      - 'no matches for kind \\*"(?P<kind>Installation|APIServer|Goldmane|Whisker|TigeraStatus|ImageSet)\\*" in version \\*"operator\.tigera\.io/v\d\w*'
      - '(?:the server )?(?:doesn.t have a resource type|[Cc]ould not find the requested resource).{0,60}(?:tigerastatus|installations?\.operator|operator\.tigera\.io)'
      - 'installations\.operator\.tigera\.io\\*"? not found'
      - 'crds? .{0,20}operator\.tigera\.io.{0,20}not found'
