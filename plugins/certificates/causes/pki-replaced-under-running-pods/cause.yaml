cause: pki-replaced-under-running-pods
component: certificates
title: PKI directory was replaced while pods were running
sentence: 'A control plane container on {node} cannot open its certificates: it still mounts the deleted directory'
object:
  - {file: '{seen.file}'}
  - {file: '{path.pki}'}
messages:
  - 'open {path.kubernetes}/pki/...: no such file or directory'
why: 'If a mounted directory is deleted, the container keeps seeing the deleted directory, even after a copy is created at the same path.'
impact: >-
  Running control plane containers cannot read their certificates, and the API server may fail its readiness check.
diagnosis: >-
  A control plane process recently logged "no such file or directory" for a PKI file, although the API server and etcd
  certificates on the host are present and valid.
proof:
  all:
    - certificates.deleted-mount exists
    - seen certificates.log.file-gone within 30 minutes
    - seen certificates.log.file-gone
    - any:
        - not apiserver.readyz is 200
        - all: [seen certificates.log.file-gone within 10 minutes, not seen certificates.log.file-gone-fatal]
    - certificate.validity[{path.etcd-server-cert}] is valid
    - certificate.validity[{path.apiserver-cert}] is valid
    - not check certificates.signers is failed
    - not check certificates.keys is failed
excludedBy:
  any:
    - kubelet.client-ca-missing exists
    - seen kubelet.log.client-ca
    - static-pods.absent-file exists
    - apiserver.unmounted-file matches /pki/
    - controller-manager.unmounted-file matches /pki/
    - scheduler.unmounted-file matches /pki/
    - etcd.unmounted-file matches /pki/
    - etcd.certificates-volume is not {path.etcd-pki}
supports:
  - moderate: seen certificates.log.file-gone
  - moderate: seen certificates.log.file-gone within 1 minutes
contradicts:
  - strong: seen certificates.text.never-copied
  - strong: apiserver.readyz is 200
prior: 0.1
explains: [etcd]
decidedBy: [etcd.log, apiserver.log]
repair:
  changes:
    - {unit: 'static-pod:etcd', do: restart}
    - {unit: 'static-pod:kube-apiserver', do: restart}
    - {unit: 'static-pod:kube-controller-manager', do: restart}
    - {unit: 'static-pod:kube-scheduler', do: restart}
steps:
  - text: >-
      Restart the etcd static pod: move its manifest out of the directory, wait for the process to exit, then move it
      back.
    command: mv {path.manifests}/etcd.yaml /root/ && while pidof etcd; do sleep 1; done; mv /root/etcd.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
  - text: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the process to exit, then
      move it back.
    command: mv {path.manifests}/kube-apiserver.yaml /root/ && while pidof kube-apiserver; do sleep 1; done; mv /root/kube-apiserver.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
  - text: >-
      Restart the kube-controller-manager static pod: move its manifest out of the directory, wait for the process to
      exit, then move it back.
    command: mv {path.manifests}/kube-controller-manager.yaml /root/ && while pidof kube-controller-manager; do sleep 1; done; mv /root/kube-controller-manager.yaml {path.manifests}/
    risk: Workloads keep running
  - text: >-
      Restart the kube-scheduler static pod: move its manifest out of the directory, wait for the process to exit, then
      move it back.
    command: mv {path.manifests}/kube-scheduler.yaml /root/ && while pidof kube-scheduler; do sleep 1; done; mv /root/kube-scheduler.yaml {path.manifests}/
    risk: Workloads keep running
  - text: Verify that the API server responds.
    command: kubectl --kubeconfig {path.admin-kubeconfig} get --raw /readyz
sources: [https://docs.kernel.org/filesystems/sharedsubtree.html]

probes:
  certificates.mounts:
    component: certificates
    suggest: false
    writer: root
    title: PKI mounts of the control plane containers
    ask: grep //deleted /proc/[0-9]*/mountinfo
    run: !file mounts.sh
    privilege: root
    kilobytes: 16

facts:
  certificates.deleted-mount: {type: text, from: [certificates.mounts], pattern: '^mount (?P<subject>\S+) deleted (?P<value>\S+)$'}

checks:
  certificates.keys:
    component: certificates
    title: Certificate/key pairs
    showsHealth: true
    outcomes:
      - {if: certificate.key-match is false, failed: 'The private key does not match the certificate {subject}'}
    otherwise: {healthy: 'No key mismatch found: each key either matches its certificate or was saved at the same time'}

signatures:
  certificates.log.file-gone:
    component: certificates
    title: A process cannot open a certificate file
    pattern: 'open (?P<file>(?:{path.pki}|{path.etcd-pki})/\S+?): no such file or directory|failed to (?:load key pair|read ca file) while getting backends: open \S+: no such file'

  certificates.log.file-gone-fatal:
    component: certificates
    title: etcd exited because it could not open a certificate file
    pattern: 'etcdmain: open (?:{path.pki}|{path.etcd-pki})/\S+?: no such file or directory|"level":"fatal"[^\n]*open (?:{path.pki}|{path.etcd-pki})/\S+?: no such file or directory'

  certificates.text.never-copied:
    component: certificates
    health: healthy
    title: 'kubeadm join does not find the shared certificates'
    in: [host.units]
    pattern: 'failure loading (?:certificate|key) for (?:CA|service account|front-proxy CA|etcd CA): .*no such file'
