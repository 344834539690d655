cause: kubelet-newer-than-apiserver
component: kubelet
title: 'Version skew: kubelet is newer than the API server'
sentence: 'The kubelet on {node} is newer than the API server and sends requests that the server does not support'
object: {program: kubelet, actual: '{kubelet.version}', expected: '{other.apiserver.image-version}', from: kube-apiserver}
messages:
  - '"spec.clusterIP" is not a known field selector'
  - 'the kubelet version is higher than the control plane version'
  - 'field label not supported: spec.clusterIP'
  - 'configmaps "kubelet-config" is forbidden'
why: >-
  The kubelet may be older than the API server, but never newer. After a package upgrade, it uses a Service field
  selector or a resource kind that the API server does not support yet. As a result, no containers can be created on the
  node.
impact: The kubelet cannot create containers, so new pods on the node do not start.
diagnosis: >-
  The kubelet is at least one minor version ahead of an API server and logged an unsupported field selector error in the
  last 10 minutes.
proof:
  all:
    - seen kubelet.log.asks-ahead within 10 minutes
    - given kubelet.version newer than apiserver.image-version of any node by 1 minors
supports:
  - strong: seen kubelet.log.config-of-other-version
  - moderate: seen kubelet.log.services-never-read
  - strong: seen kubelet.log.asks-ahead within 10 minutes
prior: 0.2
decidedBy: [kubelet.version, apiserver.manifest]
steps:
  - text: Upgrade the control plane first, or downgrade the kubelet to the API server version and hold the package.
    command: kubelet --version; kubectl version; kubeadm upgrade plan
sources: [https://kubernetes.io/releases/version-skew-policy/#kubelet, https://github.com/kubernetes/kubernetes/issues/127316]

signatures:
  kubelet.log.services-never-read:
    component: kubelet
    title: 'The kubelet has never been able to list Services'
    in: ['*']
    pattern: 'services have not yet been read at least once'

  kubelet.log.config-of-other-version:
    component: kubelet
    title: kubeadm requests the kubelet config for a version the cluster does not have
    in: ['*']
    pattern: 'configmaps \\?"kubelet-config(?:-1\.\d+)?\\?" (?:is forbidden|not found)'

  kubelet.log.asks-ahead:
    component: kubelet
    title: The kubelet uses a field selector the API does not support
    pattern: '[Ff]ailed to list \*v1\.Service: [^\n]*spec\.clusterIP\\?" is not a known field selector|field label not supported: spec\.clusterIP'
