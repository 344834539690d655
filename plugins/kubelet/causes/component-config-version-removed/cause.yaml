cause: component-config-version-removed
component: kubelet
title: Component config file uses a removed apiVersion
sentence: '{seen.kind} uses {seen.api}, which this release no longer supports'
object: {setting: apiVersion, in: '{seen.kind}', actual: '{seen.api}'}
messages:
  - 'no kind "KubeSchedulerConfiguration" is registered for version'
  - 'no kind "Policy" is registered for version "audit.k8s.io/v1beta1"'
why: >-
  Scheduler, kube-proxy, audit policy and other config files have their own API versions, and old ones are removed:
  kubescheduler v1beta1 in 1.23, v1beta2 in 1.28, v1beta3 in 1.29, audit v1beta1 in 1.24. After an upgrade, the
  component exits at startup.
impact: >-
  The affected component exits at startup and goes into CrashLoopBackOff. Depending on the component, new pods stay
  Pending, Service rules go stale or the API is down.
diagnosis: >-
  In the last 30 minutes, the component logged that the "kind" in its config file is not registered for the specified
  API version.
proof: seen kubelet.log.config-version and seen kubelet.log.config-version within 30 minutes
supports:
  - strong: seen kubelet.log.config-version
prior: 0.35
explains: [kubelet, scheduler, apiserver, controller-manager, kube-proxy]
decidedBy: [scheduler.log, apiserver.log, kube-proxy.log]
steps:
  - text: Find the config file path in the component's flags.
    command: grep -nE 'config|policy-file' {path.manifests}/*.yaml
  - text: 'Migrate the config file to a supported apiVersion, following the component''s API reference.'
    command: grep -n apiVersion {your.file}
    risk: Takes effect when the component reloads its configuration.
  - text: Restart kube-proxy if affected; the kubelet restarts static pods automatically.
    command: kubectl -n kube-system rollout restart ds/kube-proxy
    risk: Existing Service rules stay in place while kube-proxy restarts.
sources:
  - https://kubernetes.io/docs/reference/config-api/
  - https://kubernetes.io/docs/reference/using-api/deprecation-guide/
  - https://kubernetes.io/docs/reference/scheduling/config/

signatures:
  kubelet.log.config-version:
    component: kubelet
    title: A config file has an unknown apiVersion
    in: ['*']
    pattern: 'no kind \\*"(?P<kind>{term.component-with-config}Configuration|CredentialProviderConfig|Policy)\\*" is registered for version \\*"(?P<api>[^"\\]+)\\*"'

terms:
  component-with-config:
    - 'KubeScheduler'
    - 'KubeProxy'
    - 'KubeControllerManager'
    - 'Admission'
    - 'EgressSelector'
    - 'Tracing'
    - 'Authentication'
    - 'Authorization'
    - 'ResourceQuota'
    - 'PodSecurity'
    - 'ImagePolicy'
    - 'WebhookAdmission'
    - 'CredentialProvider'
