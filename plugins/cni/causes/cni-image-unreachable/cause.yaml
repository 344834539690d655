cause: cni-image-unreachable
component: cni
title: Network add-on image pull failed (ImagePullBackOff)
sentence: The network add-on image cannot be pulled on {node}
object: {image: CNI, actual: unreachable}
messages:
  - 'Failed to pull image "...flannel...'
  - 'Failed to pull image "...calico/cni...'
  - 'NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
why: >-
  The network agent writes the CNI configuration at startup, but it cannot start without its image, so all nodes stay
  NotReady with "no networks found". The registry may be blocked, may be rate-limiting pulls, or may have moved. The
  nodes may also lack outbound access.
impact: The network agent does not start, so nodes stay NotReady and pods stay Pending.
diagnosis: A network add-on pod is in ErrImagePull or ImagePullBackOff, or the logs show a failed pull of its image.
supports:
  - {if: seen cni.log.agent-image or seen cni.log.agent-image-row, weight: 3}
prior: 0.4
explains: [calico-node, cni]
decidedBy: [workloads.pods, workloads.events, runtime.images]
steps:
  - text: Check the pod events for the pull error.
    command: kubectl get pods -A -o wide | grep ImagePull; kubectl -n kube-system describe pod {your.pod} | tail -n 20
  - text: Pull the image manually on a node.
    command: crictl pull {your.image}
  - text: Set a reachable registry in the add-on manifest, or import the image on every node.
    command: ctr -n k8s.io images import cni.tar
    risk: The command only imports an image on the node.
sources:
  - https://kubernetes.io/docs/concepts/containers/images/#imagepullbackoff
  - https://docs.docker.com/docker-hub/usage/pulls/

signatures:
  cni.log.agent-image-row:
    component: cni
    title: A network add-on pod is waiting for an image pull
    in: ['*']
    pattern: '\b(?:flannel|calico|cilium|weave|canal|antrea|kube-router|multus|tigera|kube-ovn|kindnet)\S*\s+\d+/\d+\s+(?:Init:)?(?:ErrImagePull|ImagePullBackOff)\b'

  cni.log.agent-image:
    component: cni
    title: Failed to pull the network add-on image
    in: ['*']
    pattern: '(?:[Ff]ailed to pull image|[Bb]ack-off pulling image|ImagePullBackOff|ErrImagePull|[Ff]ailed to pull and unpack image|(?:[Ee]rror|[Ff]ailed) pulling image)[^\n]{0,60}[\s"\\/](?:flannel|calico|cilium|weave|canal|antrea|kube-router|multus|tigera|kube-ovn|kindnet)[^\s"\\]*'
