cause: k0s-worker-profile-missing
component: kubelet
title: k0s worker profile does not exist in the cluster
sentence: 'k0s on {node} does not start the kubelet: it cannot fetch its configuration from {seen.map}'
object: {apiObject: 'ConfigMap kube-system/{seen.map}'}
messages:
  - 'configmaps "worker-config-..." is forbidden'
why: >-
  A worker fetches its config by its --profile name and minor version. Controllers publish only the profiles in
  spec.workerProfiles, for their own version; any other name returns "forbidden".
impact: The kubelet does not start, so the worker does not register or is NotReady.
diagnosis: >-
  k0s exits or keeps retrying because its request for the worker-config or kubelet-config ConfigMap returns "forbidden"
  or "not found".
# Not conclusive: a new cluster has no profile for the first few seconds.
supports:
  - strong: seen kubelet.log.k0s-profile-fatal within 5 minutes
  - strong: seen kubelet.log.k0s-profile 3 times within 2 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: 'On a controller, list the available worker profiles and their versions.'
    command: k0s kubectl -n kube-system get configmaps | grep -E '(worker|kubelet)-config'
  - text: >-
      If the profile is missing, add it to spec.workerProfiles on all controllers and restart them one at a time, or fix --profile on this node. If it
      exists only for another version, install the controllers' k0s version on this node.
    command: systemctl edit --full {unit.kubelet}
    risk: Takes effect when the component reloads its configuration.
  - text: Restart k0s.
    command: k0s stop; k0s start
    risk: Running pods are not affected.
sources:
  - https://github.com/k0sproject/k0s/issues/584
  - https://github.com/k0sproject/k0s/blob/main/pkg/component/worker/config/loader.go

signatures:
  # kubelet-config-: thread 584. worker-config-: from the source, not seen in a thread.
  kubelet.log.k0s-profile:
    component: kubelet
    health: degraded
    title: Worker cannot fetch its profile
    in: ['*']
    pattern: 'configmaps \\*"(?P<map>(?:worker|kubelet)-config-[a-z][a-z0-9.-]*-1\.\d+)\\*" (?:is forbidden|not found)'

  kubelet.log.k0s-profile-fatal:
    component: kubelet
    title: Worker exits because its profile is unavailable
    in: ['*']
    pattern: '(?:\bError: |level=fatal )[^\n]*configmaps \\*"(?P<map>(?:worker|kubelet)-config-[a-z][a-z0-9.-]*-1\.\d+)\\*" (?:is forbidden|not found)'
