# Dependencies of a failing pod, in cases saved by 0.26 and earlier; newer ones have the objects, which problems/ explains.
# A line is a fault only if `error` matches a symptom of the same workload.
errors:
  label-missing:
    order: 26
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    line: '^- Spec (?P<pod>\S+) label=(?P<object>\S+) (?P<detail>.+)'
    error: ' {workload} .*(?:affinity|missing required label|volumes to bind)'
    title: 'No node has the label {object}, which {detail} requires for pod {pod}'
    object: {apiField: 'metadata.labels.{object}', in: Node, actual: missing}
    steps:
      - text: 'Add the missing label to a node, or correct the selector or constraint that requires it.'
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  request-oversized:
    order: 26
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    line: '^- Spec (?P<pod>\S+) oversized=(?P<object>(?P<resource>\S+) .+) capacity=(?P<detail>\S+)'
    error: ' {workload} .*(?:Insufficient {resource})'
    title: 'Pod {pod} requests {object}, but the largest node has {detail}'
    object: {apiField: 'spec.containers.resources.requests.{resource}', in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Correct the resource requests in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']

  nodes-full:
    order: 30
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) crowded=(?P<object>(?P<resource>\S+) .+) holder=(?P<detail>.+)'
    error: ' {workload} .*(?:Insufficient {resource})'
    title: Pod {pod} requests {object}, more than any node has free; the largest consumer is {detail}
    object: {apiField: 'spec.containers.resources.requests.{resource}', in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Stop the conflicting pod, or change the spec of either pod.
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']

  host-port-held:
    order: 28
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>hostPort=\d+) holder=(?P<detail>.+)'
    error: ' {workload} .*(?:free ports)'
    title: Pod {detail} is using {object}, which pod {pod} needs
    object: {apiField: spec.containers.ports.hostPort, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Stop the conflicting pod, or change the spec of either pod.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  claim-held:
    order: 28
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>claim=\S+) holder=(?P<detail>.+)'
    error: ' {workload} .*(?:ReadWriteOncePod|Multi-Attach)'
    title: Pod {detail} is using {object}, which pod {pod} needs
    object: {apiField: spec.volumes.persistentVolumeClaim, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Stop the conflicting pod, or change the spec of either pod.
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/']

  pod-repelled:
    order: 28
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) repelled=(?P<object>.+)'
    error: ' {workload} .*(?:existing pods anti-affinity)'
    title: 'Another pod''s anti-affinity prevents scheduling {pod}: {object}'
    object: {apiField: spec.affinity.podAntiAffinity, in: Pod, actual: '{object}'}
    steps:
      - text: Stop the conflicting pod, or change the spec of either pod.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  pod-spread:
    order: 30
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>(?:podA\w+|topologySpreadConstraints)=.*)'
    error: ' {workload} .*(?:pod (?:anti-)?affinity|topology spread)'
    title: No available node satisfies the constraint {object} of pod {pod}
    object: {apiField: spec, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Correct the scheduling constraints in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  pod-selector:
    order: 31
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>nodeSelector=.*)'
    error: ' {workload} .*(?:(?:available|control-plane: \},?):? \d+ node\(s\) didn.t match Pod.s node affinity/selector(?:\.|, .*control-plane))'
    title: No available node satisfies the constraint {object} of pod {pod}
    object: {apiField: spec, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Correct nodeSelector or node affinity in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/']

  volume-mismatch:
    order: 27
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) mismatch=(?P<claim>\S+) (?P<object>\S+) (?P<detail>.+)'
    error: ' {workload} .*(?:unbound immediate|volumes to bind|binding volumes)'
    title: 'PersistentVolume {object} does not match PVC {claim}: {detail}'
    object: {apiObject: 'PersistentVolume {object}', actual: '{detail}'}
    steps:
      - text: Correct the PersistentVolume or PVC spec so that the volume can be bound and mounted.
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/']

  volume-unprovisioned:
    order: 28
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) unprovisioned=(?P<claim>\S+) (?P<object>.+)'
    error: ' {workload} .*(?:unbound immediate|volumes to bind|binding volumes)'
    title: StorageClass {object} has not provisioned a volume for PVC {claim}
    object: {apiObject: 'StorageClass {object}'}
    steps:
      - text: Correct the PersistentVolume or PVC spec so that the volume can be bound and mounted.
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/']

  volume-unusable:
    order: 33
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) volume=(?P<object>(?P<volume>\S+) .*)'
    error: ' {workload} .*(?:volume \W*{volume}\W|Volume.s node affinity|volume node affinity|volumeMode)'
    title: 'Pod {pod} cannot use PersistentVolume {object}'
    object: {apiObject: 'PersistentVolume {volume}'}
    steps:
      - text: Correct the PersistentVolume or PVC spec so that the volume can be bound and mounted.
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/']

  pod-memory-limit:
    order: 31
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    line: '^- Spec (?P<pod>\S+) (?P<object>limits\.memory=.*)'
    error: ' {workload} .*(?:OOM|memory limit too low)'
    title: Pod {pod} needs more memory than {object} allows
    object: {apiField: spec.containers.resources.limits.memory, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Raise limits.memory in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']

  token-not-mounted:
    order: 33
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    line: '^- Spec (?P<pod>\S+) (?P<object>automountServiceAccountToken=.*)'
    error: ' {workload} .*(?:/serviceaccount/)'
    title: Pod {pod} needs a service account token, but {object} is set
    object: {apiField: spec.automountServiceAccountToken, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: 'Set automountServiceAccountToken: true in the pod template.'
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/']

  pod-volume:
    order: 35
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>mountPath=(?P<path>\S+) volume=(?P<volume>\S+).*)'
    error: ' {workload} .*(?:[ "\x27]{path}[/ :"\x27\\].*(?i:denied|no such|not found|read-only|directory|no space)|(?:volume|volumeMount) \W*{volume}\W)'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec.containers.volumeMounts, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Correct the volume or its mount in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/storage/volumes/']

  pod-image:
    order: 36
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>image=.*)'
    error: ' {workload} .*(?:ErrImage|ImagePull|InvalidImageName|pull image)'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec.containers.image, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: 'Correct image, imagePullPolicy or imagePullSecrets in the pod template.'
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  pod-hook:
    order: 34
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>lifecycle\.postStart)='
    error: ' {workload} .*(?:PostStartHook)'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec.containers.lifecycle.postStart, in: 'Pod {pod}'}
    steps:
      - text: Correct the lifecycle.postStart hook in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/']

  pod-read-only:
    order: 36
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>\S+readOnlyRootFilesystem=true)'
    error: ' {workload} .*(?:[Rr]ead-only file system)'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec.containers.securityContext.readOnlyRootFilesystem, in: 'Pod {pod}', actual: 'true'}
    steps:
      - text: 'In the pod template, mount a writable volume or disable readOnlyRootFilesystem.'
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/security-context/']

  pod-privileges:
    order: 38
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) securityContext=(?P<object>.*)'
    error: ' {workload} .*(?:(?i:permission denied|not permitted|non-?root))'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec.containers.securityContext, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: 'Correct the user or privileges in the pod template''s securityContext.'
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/security-context/']

  pod-storage-limit:
    order: 36
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>limits\.ephemeral-storage=.*)'
    error: ' {workload} .*(?:ephemeral (?:local )?storage)'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec.containers.resources.limits.ephemeral-storage, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Raise limits.ephemeral-storage in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']

  pod-deadline:
    order: 36
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>activeDeadlineSeconds=.*)'
    error: ' {workload} .*(?:DeadlineExceeded)'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec.activeDeadlineSeconds, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Raise or remove activeDeadlineSeconds in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/']

  pod-network:
    order: 39
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) network=(?P<object>.*)'
    unless: '^- Spec kube-system/'
    error: ' {workload} .*(?:(?i:bad address|resolve|NXDOMAIN|no such host|address (?:already )?in use))'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Correct the DNS or hostNetwork settings in the pod template.
    sources: ['https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/']

  pod-permissions:
    order: 39
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>serviceAccountName=.*)'
    unless: '^- Spec kube-system/'
    error: ' {workload} .*(?:403 Forbidden|is forbidden: User)'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec.serviceAccountName, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Correct serviceAccountName in the pod template.
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/rbac/']

  pod-probe:
    order: 76
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>(?P<probe>\w+)Probe=.*)'
    unless: '^- Spec kube-system/'
    error: ' {workload} .*(?:(?i:{probe}) probe (?:failed|errored))'
    title: 'Pod {pod} fails its probe: {object}'
    object: {apiField: 'spec.containers.{probe}Probe', in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: 'Correct the failing probe''s settings in the pod template.'
    sources: ['https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/']

  pod-setting:
    order: 37
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>(?:env|hostAliases|workingDir|subdomain|runtimeClassName|\S*securityContext\.\S+)=(?P<value>\S{4,}).*)'
    unless: '=false$'
    error: ' {workload} .*(?:[ "\x27/.(]{value}\W)'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: 'In the pod template, correct the field whose value appears in the error.'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/']

  image-differs:
    order: 36
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) variants=(?P<object>\S+) (?P<here>\S+) (?P<there>\S+)'
    error: ' {workload} .*(?:exec:? |shared librar)'
    title: '{object} is a different image on {here} than on {there}, and pod {pod} is failing'
    object: {image: '{object}'}
    steps:
      - text: 'Pull or import the intended image on that node, or refer to it by digest.'
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  pod-command:
    order: 37
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    line: '^- Spec (?P<pod>\S+) (?P<object>command=(?P<path>\S+).*)'
    error: ' {workload} .*exec:? \W*{path}\W'
    title: 'Pod {pod} with {object} is failing'
    object: {apiField: spec.containers.command, in: 'Pod {pod}', actual: '{path}'}
    steps:
      - text: Correct the command in the pod template, or use an image that contains it.
    sources: ['https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/']

  claim-unbound:
    order: 32
    kind: dependency
    suspected: true
    in: [workloads.objects]
    scope: cluster
    line: '^- Spec \S+ classless=(?P<object>.+)'
    error: ' {workload} .*(?:unbound immediate|persistent volumes to bind)'
    title: 'The PVC''s StorageClass does not exist, or there is no default StorageClass: {object}'
    object: {apiField: spec.storageClassName, in: PersistentVolumeClaim, actual: '{object}'}
    steps:
      - text: Check that the StorageClass exists and has a running provisioner, or create a matching PersistentVolume.
        command: 'kubectl get storageclass,pv'
    sources: ['https://kubernetes.io/docs/concepts/storage/persistent-volumes/']

  pod-memory-minimum:
    order: 30
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    line: '^- Spec (?P<pod>\S+) (?P<object>limits\.memory=(?:\d{1,9}m|\d{1,6}|\d{1,3}(?:k|Ki)|[1-5]Mi?))$'
    error: ' {workload} .*(?:OOM|memory|no space left|probe failed|runc )'
    title: 'Pod {pod} sets {object}, which is too low to start a container'
    object: {apiField: spec.containers.resources.limits.memory, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: 'Raise limits.memory and check its unit: Mi is mebibytes, m is millibytes.'
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']

  pod-host-path:
    order: 32
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    line: '^- Spec (?P<pod>\S+) mountPath=.* (?P<object>hostPath\.path=(?P<path>\S+) hostPath\.type=\S+)'
    error: ' {workload} .*hostPath type check failed: {path} '
    title: Pod {pod} requires {object}, which is missing or has another type on {node}
    object: {file: '{path}'}
    steps:
      - text: 'Create the missing file or directory on the node, or correct the hostPath volume.'
    sources: ['https://kubernetes.io/docs/concepts/storage/volumes/#hostpath']

  pod-default-account:
    order: 33
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<object>\S+) defaultAccount='
    error: 'serviceaccount:kube-system:default\W* cannot'
    title: Pod {object} has no serviceAccountName of its own, and the "default" ServiceAccount lacks permissions
    object: {apiField: spec.serviceAccountName, in: 'Pod {object}', actual: 'default'}
    steps:
      - text: 'Set serviceAccountName in the pod template.'
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/']

  pod-environment:
    order: 36
    kind: dependency
    in: [workloads.objects]
    scope: cluster
    suspected: true
    line: '^- Spec (?P<pod>\S+) (?P<object>envFrom=.*)'
    error: ' {workload} .*(?:argument list too long|environment variable|invalid UTF-8)'
    title: 'Pod {pod} cannot start with the environment variables from {object}'
    object: {apiField: spec.containers.envFrom, in: 'Pod {pod}', actual: '{object}'}
    steps:
      - text: Remove oversized or binary values from the object referenced in envFrom, or mount it as a volume.
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/']
