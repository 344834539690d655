cause: kubelet-client-cert-missing
component: kubelet
title: kubelet client certificate is missing
sentence: kubelet.conf on {node} references a client certificate that does not exist
object:
  - {certificate: '{kubelet.client-certificate-missing}', actual: missing, expected: present}
  - {certificate: '{path.kubelet-client-cert}', actual: missing, expected: present}
messages:
  - 'unable to read client-cert {path.kubelet}/pki/kubelet-client-current.pem'
  - 'unable to load bootstrap kubeconfig: stat {path.kubernetes}/bootstrap-kubelet.conf: no such file or directory'
why: With no client certificate or bootstrap kubeconfig, the kubelet has no credentials and exits.
impact: The kubelet has no credentials and exits at startup. The node becomes NotReady.
diagnosis: The client certificate file referenced in kubelet.conf does not exist.
proof: kubelet.client-certificate-missing exists
excludedBy: kubelet.client-certificate-expired is true or kubelet.bootstrap-present is true
supports:
  - moderate: seen kubelet.log.no-bootstrap-cut
  - strong: seen kubelet.log.client-missing
  - moderate: seen kubelet.log.no-bootstrap
contradicts:
  - strong: seen kubelet.log.bootstrapped
prior: 0.2
decidedBy: [kubelet.client-certificate]
steps:
  - text: Generate a new kubelet.conf for this node on a control plane node.
    command: kubeadm kubeconfig user --org system:nodes --client-name system:node:{node} > /root/kubelet.conf
    risk: 'The file contains a private key: keep it secure.'
  - text: Install the new kubelet.conf and restart the kubelet.
    command: cp /root/kubelet.conf {path.kubelet-kubeconfig} && systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/

facts:
  kubelet.bootstrap-present: {type: bool, from: [kubelet.client-certificate]}

signatures:
  kubelet.log.bootstrapped:
    component: kubelet
    health: healthy
    title: The kubelet requests its client certificate with a bootstrap token
    in: [kubelet.journal*]
    pattern: certificate signing request \S+ is issued|bootstrap\.go:\d+\] "?Using bootstrap kubeconfig to generate TLS client cert

  kubelet.log.client-missing:
    component: kubelet
    title: The kubelet client certificate cannot be read
    in: [kubelet.journal*]
    pattern: '[Uu]nable to read client-(?:cert|key) (?P<file>[^\s\]]+)(?:.*no such file|[^:]*$)'

  kubelet.log.no-bootstrap-cut:
    component: kubelet
    title: The kubelet cannot find a bootstrap kubeconfig (truncated log line)
    in: [kubelet.journal*, apiserver.log]
    pattern: '[Uu]nable to load bootstrap kubeconfig: (?:s|st|sta|stat)?(?: /[^\s:]*)?(?:…|\.{3}|>)?\s*$'
