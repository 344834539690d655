cause: sandbox-image-unreachable
component: runtime
title: Sandbox (pause) image registry is unreachable
sentence: '{node} cannot pull the sandbox image {seen.image}, so new pods cannot start'
object:
  - {image: '{seen.image}', actual: unreachable}
  - {image: pause, actual: unreachable}
messages:
  - 'failed to get sandbox image'
  - 'error execution phase wait-control-plane: couldn''t initialize a Kubernetes cluster'
  - '[api-check] The API server is not healthy after'
  - '[kubelet-check] Initial timeout of 40s passed'
why: >-
  Every pod, including control plane pods, needs a sandbox created from the pause image. The runtime's default registry is unreachable from this
  network (blocked, moved, or no proxy set for the runtime). The kubeadm imageRepository setting does not affect the runtime's sandbox image.
impact: No new pods start on the node, including control plane pods. They stay in ContainerCreating.
diagnosis: >-
  The node has no pause image, and pulls in the last 30 minutes failed to connect to the registry. Logs show no sign
  that the node itself is offline.
proof:
  all:
    - seen kubelet.log.sandbox-image within 30 minutes
    - seen runtime.log.sandbox-no-registry within 30 minutes
    - runtime.pause-image-count is 0
    - not seen runtime.log.sandbox-offline within 30 minutes
    - not seen network.log.no-default-route within 30 minutes
supports:
  - {if: seen kubelet.log.kubeadm-gave-up, weight: 0.35}
  - {if: seen kubelet.log.sandbox-image, weight: 2}
  - {if: seen runtime.log.pull-pause, weight: 1.5}
  - {if: seen runtime.log.sandbox-no-registry, weight: 1.5}
  - {if: seen runtime.log.control-plane-pull, weight: 1}
contradicts:
  - {if: runtime.pause-image-count at least 1, weight: 2}
  - {if: seen kubelet.log.cgroup-path, weight: 1}
  - {if: seen runtime.log.sandbox-offline and runtime.pause-image-count is 0, weight: 2}
prior: 0.25
explains: [static-pods, cni, kube-proxy, tigera-operator]
decidedBy: [runtime.images, runtime.config, runtime.journal]
steps:
  - text: Check the configured sandbox image and try to pull it.
    command: containerd config dump | grep -E 'sandbox(_image)? ='; crictl pull {seen.image}
  - text: Import the pause image from another host.
    command: ctr -n k8s.io images import pause.tar
    risk: 'One image is added to the node; nothing else changes.'
  - text: >-
      Or use a sandbox image from a reachable registry (set sandbox_image in containerd 1.x, pinned_images.sandbox in
      2.x, or pause_image in CRI-O) and restart the runtime.
    command: systemctl restart containerd
    risk: Containers keep running; pods whose settings changed are recreated. Do one node at a time.
  - text: 'If the node uses a proxy, set it in the runtime''s systemd unit too.'
    command: systemctl show containerd -p Environment
  - text: >-
      On k3s and RKE2, copy the image archive to the agent/images directory. Alternatively, set the pause-image or
      system-default-registry option. Configure mirrors in registries.yaml.
sources:
  - https://kubernetes.io/docs/setup/production-environment/container-runtimes/#override-pause-image-containerd
  - https://kubernetes.io/blog/2023/03/10/image-registry-redirect/

checks:
  kubelet.running:
    component: kubelet
    title: kubelet service state
    showsHealth: true
    state: true
    outcomes:
      - {if: kubelet.unit-load is not-found, failed: 'No kubelet service on {node}'}
      - if: {any: [kubelet.unit-sub is auto-restart, kubelet.restarts at least 3 and kubelet.started at least now-30s]}
        failed: The kubelet on {node} is in a restart loop
      - if: kubelet.unit-active in [inactive, failed, deactivating]
        failed: The kubelet on {node} is {kubelet.unit-active}
      - {if: kubelet.unit-active is active, healthy: 'kubelet service state'}
    otherwise: {unknown: 'kubelet state is unknown'}

signatures:
  runtime.log.pull-pause:
    component: runtime
    title: Sandbox image pull failed
    in: [kubelet.journal*, runtime.journal, workloads.events]
    pattern: (?:ull(?:ing)? image|docker://|resolve reference|pull and unpack image|PullImage)[ :=\\\"]{0,6}(?P<image>[^\s\"\\]*(?:/|^)pause[^\s\"\\]*)[^\n]*(?:fail|error|denied|timeout|refused|no such host|not found|EOF|unreachable|unexpected status|canceled|deadline)

  runtime.log.sandbox-no-registry:
    component: runtime
    title: Sandbox image registry is not responding
    in: [kubelet.journal*, runtime.journal, workloads.events]
    pattern: '(?:/pause[:@]|sandbox image)[^\n]*(?:{term.unreachable}|unexpected EOF|: EOF|unexpected status(?: code)?[^\n]{0,80}(?:40[0-9]|5\d\d)|403 Forbidden|x509:|[Ff]ailed to do request|failed to authorize|not found)'
