cause: workload-image-pull
component: workloads
title: Workload image cannot be pulled (ImagePullBackOff)
sentence: '{node} cannot pull a workload image'
object:
  - {image: '{seen.image}'}
  - {apiField: spec.containers.image, in: Pod}
messages:
  - 'Back-off pulling image'
  - 'Failed to pull image'
  - 'pull access denied, repository does not exist or may require authorization'
  - 'is waiting to start: trying and failing to pull image'
  - 'failed to resolve reference ... not found'
why: >-
  A pod uses an image that is not in the registry or requires authentication. Typical
  causes: a typo, a nonexistent tag, a missing or wrong pull secret, a rate limit, or a different CPU architecture.
impact: The pod stays in ErrImagePull or ImagePullBackOff, and the rollout does not complete.
diagnosis: >-
  A pod's status shows an image pull error. Recent errors point to a registry rejection or a bad image name, pull policy
  or pull secret. Without such errors, this cause still applies if the API server is healthy and there are no system
  image or pod network errors.
proof:
  any:
    - all:
        - seen workloads.log.row-image-pull
        - apiserver.livez is 200
        - workloads.image-waits exists
        - not seen workloads.log.row-image-pull-system
        - not seen kubelet.log.sandbox-image within 3 minutes
        - not seen kubelet.log.network-not-ready within 3 minutes
    - all:
        - seen workloads.log.row-image-pull
        - any: [seen workloads.log.image-bad within 10 minutes, seen workloads.log.image-name within 10 minutes]
excludedBy: workloads.pod-count at least 1 and not workloads.image-waits exists
supports:
  - strong:
      all:
        - seen workloads.log.row-image-pull
        - apiserver.livez is 200
        - not seen workloads.log.row-image-pull-system
        - not seen kubelet.log.sandbox-image within 3 minutes
        - not seen kubelet.log.network-not-ready within 3 minutes
  - strong: seen workloads.log.image-bad within 10 minutes
  - strong: seen workloads.log.image-name within 10 minutes
  - moderate: seen workloads.log.image-back-off
  - strong: seen workloads.log.row-image-pull
  - moderate: seen workloads.log.image-pull within 10 minutes
contradicts:
  - {if: seen registry-returns-html or seen registry-resolve-not-allowed, weight: 5}
  - moderate: seen apiserver.log.refused
  - moderate: seen kubelet.log.network-not-ready
  - strong:
      any:
        - seen kubelet.log.resolv-conf
        - seen kubelet.log.sandbox-image
        - seen kubelet.log.cgroup-path
        - seen kubelet.log.cgroup-slice-refused
  - moderate: seen workloads.log.row-image-pull-system
  - moderate: seen workloads.log.image-network
  - moderate: seen workloads.log.image-system
  - strong: seen kubelet.log.sandbox-image
  - strong: seen runtime.log.control-plane-pull
prior: 0.15
decidedBy: [workloads.pods, workloads.events, kubelet.journal]
steps:
  - text: Find the pull error in the latest pod events.
    command: kubectl get pods -A --no-headers | grep -vE ' ([0-9]+)/\1 |Completed' | head -n 5 | while read -r ns pod _; do kubectl describe pod $pod -n $ns; done
  - text: 'Try to pull the pod''s image manually on the node.'
    command: crictl pull {your.image}
    risk: 'If the pull succeeds, the image is stored on the node.'
  - text: Correct the image name or tag, or create a pull secret and add it to imagePullSecrets.
    command: kubectl -n {your.namespace} edit deployment {your.name}
    risk: 'The workload''s pods are recreated. To roll back: kubectl rollout undo.'
  - text: Verify that the pod is Running.
    command: kubectl get pods -n {your.namespace}
sources:
  - https://kubernetes.io/docs/concepts/containers/images/#imagepullbackoff
  - https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/

facts:
  workloads.image-waits:
    type: text
    from: [workloads.pods]
    pattern: ^(?P<subject>\S+ +\S+) +\d+/\d+ +(?P<value>(?:Init:)?(?:ErrImagePull|ImagePullBackOff|InvalidImageName|ErrImageNeverPull))\b

signatures:
  workloads.log.image-back-off:
    component: workloads
    health: degraded
    title: kubelet is backing off image pulls
    in: [workloads.events]
    pattern: 'Back-off pulling image \\*\"(?P<image>[^\"\\]+)|Error: (?:ErrImagePull|ImagePullBackOff)\b|[Rr]eason:? +(?:ErrImagePull|ImagePullBackOff)\b|\"reason\": ?\"(?:ErrImagePull|ImagePullBackOff)\"|is waiting to start: (?:trying and failing to pull image|image can''t be pulled)'

  workloads.log.image-bad:
    component: workloads
    health: degraded
    title: Registry rejected the image pull
    in: [kubelet.journal*, runtime.journal, workloads.events]
    pattern: '(?:[Ff]ailed to pull|ErrImagePull|pull and unpack image|PullImage|[Pp]ulling image|initializing source|Error response from daemon|ImagePullBackOff)[^\n]*{term.image-refused}'

  workloads.log.image-name:
    component: workloads
    health: degraded
    title: Invalid image name, pull policy or pull secret
    in: [kubelet.journal*, workloads.events]
    pattern: 'InvalidImageName|[Cc]ouldn''t parse image (?:name|reference)|[Ff]ailed to apply default image tag|ErrImageNeverPull|is not present with pull policy of Never|[Uu]nable to retrieve some image pull secrets|FailedToRetrieveImagePullSecret'

  workloads.log.image-network:
    component: network
    health: degraded
    title: Registry is unreachable
    in: [kubelet.journal*, runtime.journal, workloads.events]
    pattern: '(?:[Ff]ailed to pull image|ErrImagePull|pull and unpack image|[Ff]ailed to resolve reference|[Ff]ailed to do request)[^\n]*{term.unreachable}'

  workloads.log.image-system:
    component: workloads
    health: degraded
    title: System image pull failed
    in: [kubelet.journal*, workloads.events]
    pattern: (?:[Ff]ailed to pull image|Back-off pulling image|ErrImagePull|ImagePullBackOff)[^\n]*(?:calico|tigera|coredns|/kube-|/pause|etcd:|flannel|cilium)

  workloads.log.row-image-pull:
    component: workloads
    health: degraded
    title: Pod is waiting for an image pull
    in: [workloads.pods]
    pattern: (?:^|\s)\d+/\d+ +(?:Init:)?(?:ErrImagePull|ImagePullBackOff|InvalidImageName|ErrImageNeverPull)\b

  workloads.log.row-image-pull-system:
    component: workloads
    health: degraded
    title: System pod is waiting for an image pull
    in: [workloads.pods]
    pattern:
      - '^(?:kube-system|calico-system|calico-apiserver|tigera-operator|kube-flannel|kube-public|cilium\S*|metallb-system|ingress-nginx|cert-manager) +\S+ +\d+/\d+ +(?:Init:)?(?:ErrImagePull|ImagePullBackOff|InvalidImageName|ErrImageNeverPull)\b'
      - '^(?:calico|coredns|kube-|etcd-|cilium|tigera|weave-net|canal|antrea|csi-node-driver|whisker|goldmane)\S* +\d+/\d+ +(?:Init:)?(?:ErrImagePull|ImagePullBackOff|InvalidImageName|ErrImageNeverPull)\b'

terms:
  image-refused:
    - ': not found'
    - 'manifest unknown'
    - 'manifest for [^\n]{0,200} not found'
    - 'pull access denied'
    - 'repository does not exist'
    - 'insufficient_scope'
    - 'authorization failed'
    - 'authentication required'
    - 'no basic auth'
    - '401 Unauthorized'
    - '403 Forbidden'
    - 'toomanyrequests'
    - 'requested access to the resource is denied'
    - 'no match for platform'
    - 'no matching manifest'
    - 'server gave HTTP response to HTTPS client'
    - 'did not resolve to an alias'
    - 'invalid reference format'
    - 'name unknown'
    - 'certificate signed by unknown authority'
    - 'no such image'
    - 'failed to fetch (?:anonymous|oauth) token'
