cause: manifest-uses-removed-api
component: workloads
scope: cluster
title: Manifest or client uses a removed API version
sentence: 'This Kubernetes version no longer serves {seen.kind} with apiVersion {seen.api}'
object: {apiField: apiVersion, in: '{seen.kind}', actual: '{seen.api}'}
messages:
  - 'no matches for kind ... in version'
  - 'resource mapping not found for name'
  - 'no matches for kind "Ingress" in version "extensions/v1beta1"'
  - 'no matches for kind "PodSecurityPolicy" in version "policy/v1beta1"'
why: >-
  Beta APIs are removed a few releases after the stable version ships: extensions/v1beta1 workloads in 1.16; most
  v1beta1 Ingress, RBAC, CRD, webhook, and CSR APIs in 1.22; CronJob, PodSecurityPolicy, PodDisruptionBudget,
  EndpointSlice, and autoscaling/v2beta1 in 1.25; autoscaling/v2beta2 in 1.26; flowcontrol v1beta2 in 1.29 and v1beta3
  in 1.32. Manifests for an older network plugin or operator then apply only partially, leaving objects missing.
impact: Objects that use the removed API version are not created, leaving the application or add-on partially installed.
diagnosis: A client reports "no matches for kind" for an API version that has been removed.
supports:
  - strong: seen apiserver.log.removed-version
prior: 0.15
decidedBy: [apiserver.health]
steps:
  - text: List the API versions the cluster serves.
    command: kubectl api-versions
  - text: Install a plugin or operator release that supports this Kubernetes version; see its documentation.
  - text: Convert your own manifests with the kubectl-convert plugin.
    command: kubectl-convert -f old.yaml > new.yaml
sources: [https://kubernetes.io/docs/reference/using-api/deprecation-guide/]

signatures:
  apiserver.log.removed-version:
    component: apiserver
    title: A removed API version was requested
    in: ['*']
    pattern: 'no matches for kind \\*"(?P<kind>\w+)\\*" in version \\*"(?P<api>extensions/v1beta1|apps/v1beta[12]|{term.group-without-v1beta1}/v1beta1|autoscaling/v2beta[12]|flowcontrol\.apiserver\.k8s\.io/v1beta[123])\\*"'

terms:
  group-without-v1beta1:
    - 'policy'
    - 'batch'
    - 'node\.k8s\.io'
    - 'events\.k8s\.io'
    - 'discovery\.k8s\.io'
    - 'networking\.k8s\.io'
    - 'rbac\.authorization\.k8s\.io'
    - 'admissionregistration\.k8s\.io'
    - 'apiextensions\.k8s\.io'
    - 'apiregistration\.k8s\.io'
    - 'authentication\.k8s\.io'
    - 'authorization\.k8s\.io'
    - 'certificates\.k8s\.io'
    - 'coordination\.k8s\.io'
    - 'scheduling\.k8s\.io'
    - 'storage\.k8s\.io'
