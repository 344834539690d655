# Pods that have a node and are not Ready.
problems:
  absent-config:
    problem: config-missing
    title: '{object} does not exist, and {workload} needs it'
    object: {apiObject: '{object}', actual: missing}
    steps:
      - text: 'Create it, or correct its name in the pod template. The pods then start by themselves.'
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/']

  absent-key:
    problem: key-missing
    title: '{object} has no key {detail}, and {workload} needs it'
    object: {apiField: 'data.{detail}', in: '{object}', actual: missing}
    steps:
      - text: List the keys that it has.
        command: 'kubectl -n {match.namespace} describe {match.target}'
      - text: 'Add the key, or correct its name in the pod template.'
    sources: ['https://kubernetes.io/docs/concepts/configuration/secret/']

  image-name-invalid:
    problem: image-pull
    order: 10
    pattern: '^InvalidImageName'
    title: 'The image name {actual} is invalid'
    object: {image: '{actual}'}
    steps:
      - text: Set an image that exists.
        command: 'kubectl -n {match.namespace} set image {match.target} {match.container}={your.image}'
        risk: The pods of the workload are replaced.
      - text: 'Only if you need to undo that:'
        command: 'kubectl -n {match.namespace} set image {match.target} {match.container}={match.actual}'
        risk: The failure returns.
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  image-never-pulled:
    problem: image-pull
    order: 11
    pattern: '^ErrImageNeverPull'
    title: 'The image {actual} is not on {machine}, and imagePullPolicy is Never'
    object: {image: '{actual}'}
    steps:
      - text: 'Import the image on the node, or change imagePullPolicy.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  registry-rate-limit:
    problem: image-pull
    order: 12
    pattern: '(?i)toomanyrequests|429 Too Many Requests'
    title: 'The registry limits the rate of pulls, and refuses {actual}'
    object: {image: '{actual}'}
    steps:
      - text: 'Wait for the limit to reset, log in with a pull secret, or use a mirror.'
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  registry-untrusted:
    problem: image-pull
    order: 13
    pattern: 'https://(?P<registry>[\w.:-]+)/.*x509: '
    suspected: true
    title: '{machine} does not trust the certificate of the registry {registry}'
    object: {resource: '{registry}'}
    steps:
      - text: 'Diagnose {machine} over SSH.'
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  registry-without-tls:
    problem: image-pull
    order: 14
    pattern: 'https://(?P<registry>[\w.:-]+)/.*HTTP response to HTTPS'
    title: 'The registry {registry} speaks plain HTTP, and {machine} expects HTTPS'
    object: {resource: '{registry}'}
    steps:
      - text: 'Diagnose {machine} over SSH.'
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  registry-unresolved:
    problem: image-pull
    order: 15
    pattern: 'lookup (?P<registry>[\w.-]+)(?: on \S+)?: '
    suspected: true
    title: '{machine} cannot resolve the registry {registry}'
    object: {resource: '{registry}'}
    steps:
      - text: 'Check the name in the image. If it is right, diagnose {machine} over SSH.'
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  registry-unreachable:
    problem: image-pull
    order: 16
    pattern: 'https?://(?P<registry>[\w.:-]+)/.*(?:dial tcp|proxyconnect|handshake timeout|connection reset)'
    suspected: true
    title: '{machine} cannot connect to the registry {registry}'
    object: {resource: '{registry}'}
    steps:
      - text: 'Diagnose {machine} over SSH.'
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  pull-secret-absent:
    problem: image-pull
    order: 17
    pattern: '(?:(?i)unauthorized|no basic auth|authorization failed|authentication required|access denied|403 Forbidden|denied:).*image pull secrets \((?P<secret>[\w., -]+)\)'
    title: 'The pull secret {secret} of {object} does not exist'
    object: {apiObject: 'Secret {namespace}/{secret}', actual: missing}
    steps:
      - text: 'Create a pull secret with valid credentials, and list it in imagePullSecrets.'
        command: 'kubectl -n {match.namespace} create secret docker-registry {your.secret} --docker-server={your.registry} --docker-username={your.user} --docker-password={your.password}'
        risk: Every pod in the namespace can pull with these credentials.
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  image-denied-or-absent:
    problem: image-pull
    order: 18
    pattern: repository does not exist or may require
    unless: no basic auth
    suspected: true
    title: 'The image {actual} does not exist, or the registry requires a login'
    object: {image: '{actual}'}
    steps:
      - text: Set an image that exists.
        command: 'kubectl -n {match.namespace} set image {match.target} {match.container}={your.image}'
        risk: The pods of the workload are replaced.
      - text: 'Create a pull secret with valid credentials, and list it in imagePullSecrets.'
        command: 'kubectl -n {match.namespace} create secret docker-registry {your.secret} --docker-server={your.registry} --docker-username={your.user} --docker-password={your.password}'
        risk: Every pod in the namespace can pull with these credentials.
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  registry-login-refused:
    problem: image-pull
    order: 19
    pattern: '(?i)unauthorized|no basic auth|authorization failed|authentication required|access denied|403 Forbidden|denied:'
    title: 'The registry refuses to give {actual} without valid credentials'
    object: {image: '{actual}'}
    steps:
      - text: 'Create a pull secret with valid credentials, and list it in imagePullSecrets.'
        command: 'kubectl -n {match.namespace} create secret docker-registry {your.secret} --docker-server={your.registry} --docker-username={your.user} --docker-password={your.password}'
        risk: Every pod in the namespace can pull with these credentials.
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  image-wrong-platform:
    problem: image-pull
    order: 20
    pattern: 'no match for platform|no matching manifest|no image found in (?:manifest list|image index)'
    title: 'The image {actual} is not built for the architecture of {machine}'
    object: {image: '{actual}'}
    steps:
      - text: Set an image that exists.
        command: 'kubectl -n {match.namespace} set image {match.target} {match.container}={your.image}'
        risk: The pods of the workload are replaced.
      - text: 'Only if you need to undo that:'
        command: 'kubectl -n {match.namespace} set image {match.target} {match.container}={match.actual}'
        risk: The failure returns.
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  image-absent:
    problem: image-pull
    order: 21
    pattern: '(?i): not found|manifest unknown|name unknown|manifest for \S+ not found'
    title: 'The image {actual} does not exist in its registry'
    object: {image: '{actual}'}
    steps:
      - text: Set an image that exists.
        command: 'kubectl -n {match.namespace} set image {match.target} {match.container}={your.image}'
        risk: The pods of the workload are replaced.
      - text: 'Only if you need to undo that:'
        command: 'kubectl -n {match.namespace} set image {match.target} {match.container}={match.actual}'
        risk: The failure returns.
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  pull-error:
    problem: image-pull
    quotes: true
    title: 'The image {actual} cannot be pulled'
    object: {image: '{actual}'}
    steps:
      - text: "the events that say why"
        command: 'kubectl -n {match.namespace} get events --field-selector involvedObject.name={match.pod} -o json'
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  command-absent:
    problem: start-failed
    order: 10
    pattern: 'exec: \W*?(?P<command>[\w./-]+)\W*: '
    title: 'The command {command} of {object} is not in its image, or is not executable'
    object: {apiField: command, in: '{object}', actual: '{command}'}
    steps:
      - text: 'Correct the command in the pod template, or use an image that contains it.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/']

  root-image-refused:
    problem: start-failed
    order: 11
    pattern: has runAsNonRoot
    title: '{object} sets runAsNonRoot, but its image has no numeric non-root user'
    object: {apiField: securityContext.runAsNonRoot, in: '{object}'}
    steps:
      - text: 'Set runAsUser in the pod template, or use an image that runs as another user.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/security-context/']

  post-start-hook-fails:
    problem: start-failed
    order: 9
    pattern: PostStartHook
    object: {apiField: lifecycle.postStart, in: '{object}'}
    title: 'The postStart hook of {container} in {object} fails'
    steps:
      - text: 'Correct the lifecycle.postStart hook in the pod template.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/']

  sub-path-mismatch:
    problem: start-failed
    order: 9
    pattern: '/volume-subpaths/(?P<volume>[\w-]+)/.*not a directory'
    object: {apiField: subPath, in: '{object}'}
    title: '{object} cannot mount a subPath of the volume {volume}: one side is a directory'
    steps:
      - text: 'Check that subPath names an existing key or file, and that mountPath includes the file name.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/storage/volumes/#using-subpath']

  start-error:
    problem: start-failed
    quotes: true
    title: 'The container {container} of {object} cannot start'
    steps:
      - text: "the status and the events of the pod"
        command: 'kubectl -n {match.namespace} describe pod {match.pod}'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/']

  sandbox-error:
    problem: sandbox-failed
    quotes: true
    title: '{machine} cannot create the sandbox for {object}'
    steps:
      - text: "why this happens on {machine}"
        command: 'gordianctl diagnose {match.address}'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/']

  memory-limit-exceeded:
    problem: oom-killed
    title: 'The container {container} of {object} is killed at its memory limit of {actual}'
    steps:
      - text: 'Raise the limit, unless the application leaks memory.'
        command: 'kubectl -n {match.namespace} set resources {match.target} -c {match.container} --limits=memory={your.size}'
        risk: The pods of the workload are replaced.
      - text: 'Only if you need to undo that:'
        command: 'kubectl -n {match.namespace} set resources {match.target} -c {match.container} --limits=memory={match.actual}'
        risk: The failure returns.
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/']

  # The kernel kills the largest process among those that are least protected.
  node-out-of-memory:
    problem: oom-without-limit
    suspected: true
    title: '{machine} runs out of memory, and {object} has no memory limit'
    steps:
      - text: 'Set a memory limit that the node can provide, or run fewer replicas there.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#node-out-of-memory-behavior']

  stalled-node:
    problem: node-stalled
    suspected: true
    ends: true
    title: '{machine} hangs, probably out of memory: {object} has no memory limit'
    why: Its kernel accepts connections, but neither sshd nor the kubelet answers. A saturated disk looks the same.
    # No fix: the kubelet would have to stop the pods, and a rollback would start them again.
    steps:
      - text: 'Stop {object}, which started last on that node.'
        command: 'kubectl -n {match.namespace} scale {match.target} --replicas=0'
        risk: The application stops.
      - text: 'If {machine} does not recover within a few minutes, restart it from its console or hypervisor.'
      - text: 'Set a memory limit that the node can provide, or run fewer replicas there.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://github.com/kubernetes/kubernetes/issues/18975']

  probe-on-closed-port:
    problem: probe-port-closed
    title: 'The {detail} probe of {object} checks port {actual}, on which nothing listens'
    steps:
      - text: 'Set the probe''s port to the one on which the container listens.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/']

  probe-path-absent:
    problem: readiness-failing
    order: 10
    pattern: 'statuscode: 404'
    title: 'The readiness probe of {object} requests a path that does not exist'
    steps:
      - text: 'Correct the probe, or give the container more time with a startup probe.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/']

  readiness-error:
    problem: readiness-failing
    quotes: true
    title: 'The container {container} of {object} fails its readiness probe'
    steps:
      - text: "the log of the container"
        command: 'kubectl -n {match.namespace} logs {match.pod} -c {match.container} --tail=50'
    sources: ['https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/']

  killed-by-probe:
    problem: probe-kills
    title: 'The kubelet restarts {container} of {object} because its {detail} probe fails'
    steps:
      - text: 'Read the log of the container''s last run.'
        command: 'kubectl -n {match.namespace} logs {match.pod} -c {match.container} --previous --tail=50'
      - text: 'Correct the probe, or give the container more time with a startup probe.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/']

  command-ends:
    problem: command-completes
    title: 'The command of {container} in {object} ends at once, and is restarted'
    steps:
      - text: 'Keep the process in the foreground, or run it as a Job.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy']

  # The message of these is the last line of the log. Only errors that the pod's own spec causes have words.
  writes-to-read-only:
    problem: crashing
    order: 10
    pattern: '(?i)read-only file system'
    suspected: true
    object: {apiField: securityContext.readOnlyRootFilesystem, in: '{object}'}
    title: 'The container {container} of {object} writes to a read-only file system'
    steps:
      - text: 'Mount a writable volume such as an emptyDir there, or turn off readOnlyRootFilesystem.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/security-context/']

  token-absent:
    problem: crashing
    order: 11
    pattern: '(?i)/serviceaccount/.*no such file'
    suspected: true
    object: {apiField: automountServiceAccountToken, in: '{object}'}
    title: 'The container {container} of {object} needs a service account token, and has none'
    steps:
      - text: 'Set automountServiceAccountToken: true in the pod template.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/']

  account-forbidden:
    problem: crashing
    order: 12
    pattern: 'system:serviceaccount:[\w-]+:(?P<account>[\w.-]+)\W+ cannot (?P<verb>\w+) resource \W+(?P<resource>[\w/]+)'
    suspected: true
    object: {apiObject: 'ServiceAccount {namespace}/{account}'}
    title: 'The ServiceAccount {account} of {object} may not {verb} {resource}'
    steps:
      - text: 'Bind a Role with that permission to the ServiceAccount, or correct serviceAccountName.'
        command: 'kubectl -n {match.namespace} get rolebindings -o wide'
    sources: ['https://kubernetes.io/docs/reference/access-authn-authz/rbac/']

  binary-for-other-platform:
    problem: crashing
    order: 13
    pattern: exec format error
    suspected: true
    object: {apiField: image, in: '{object}'}
    title: 'The program in {container} of {object} is not built for the architecture of {machine}'
    steps:
      - text: 'Use an image for the architecture of the node. A script needs a first line that begins with #!.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  application-exits:
    problem: crashing
    quotes: true
    title: 'The container {container} of {object} keeps exiting ({detail})'
    steps:
      - text: "the log of the container's last run"
        command: 'kubectl -n {match.namespace} logs {match.pod} -c {match.container} --previous --tail=50'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/']

  run-fails:
    problem: run-failed
    quotes: true
    title: 'The container {container} of {object} failed ({detail})'
    steps:
      - text: "the log of the container"
        command: 'kubectl -n {match.namespace} logs {match.pod} -c {match.container} --tail=50'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/']

  storage-limit-exceeded:
    problem: pod-failed
    order: 10
    pattern: 'exceed.*limit'
    title: '{object} was evicted for exceeding its limit on ephemeral storage'
    steps:
      - text: 'Raise the limit, or write the data to a persistent volume.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/']

  evicted-for-memory:
    problem: pod-failed
    order: 11
    pattern: 'low on resource: memory'
    suspected: true
    title: '{machine} is low on memory, and evicts {object}, which uses more than it requests'
    steps:
      - text: 'Set a memory limit that the node can provide, or run fewer replicas there.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/']

  pod-deadline-reached:
    problem: pod-failed
    order: 12
    pattern: longer than the specified deadline
    object: {apiField: activeDeadlineSeconds, in: '{object}'}
    title: 'The kubelet stops the pods of {object} at their activeDeadlineSeconds'
    steps:
      - text: 'Raise or remove activeDeadlineSeconds in the pod template.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/']

  pod-ended:
    problem: pod-failed
    quotes: true
    title: 'The pod {namespace}/{pod} has failed ({detail})'
    steps:
      - text: "the status and the events of the pod"
        command: 'kubectl -n {match.namespace} describe pod {match.pod}'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/']

  init-never-ends:
    problem: init-not-finished
    object: {apiField: initContainers, in: '{object}', actual: '{container}'}
    title: '{object} stays in Init, because its init container {container} does not exit'
    steps:
      - text: 'Read the init container log. If it is a sidecar, set restartPolicy: Always.'
        command: 'kubectl -n {match.namespace} logs {match.pod} -c {match.container} --tail=50'
    sources: ['https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/']

  readiness-gate:
    problem: readiness-gate
    suspected: true
    title: 'No controller has cleared the readiness gate of {object}'
    steps:
      - text: 'Start the controller that owns the gate, or remove the gate from the pod template.'
        command: 'kubectl -n {match.namespace} edit {match.target}'
        risk: The pods of the workload are replaced.
    sources: ['https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-readiness-gate']

  stays-unready:
    problem: not-ready
    quotes: true
    title: '{object} does not become Ready'
    steps:
      - text: "the status and the events of the pod"
        command: 'kubectl -n {match.namespace} describe pod {match.pod}'
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/']
