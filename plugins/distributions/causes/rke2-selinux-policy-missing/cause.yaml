cause: rke2-selinux-policy-missing
component: host
title: SELinux policy for RKE2 or k3s is not installed
sentence: 'SELinux is enabled for RKE2 or k3s on {node}, but the required SELinux policy is not applied'
object: {program: 'rke2-selinux, k3s-selinux'}
messages:
  - 'SELinux is enabled for rke2 but process is not running in context ''container_runtime_t'''
  - 'rke2-selinux policy may need to be applied'
why: >-
  The policy ships in the rke2-selinux and k3s-selinux packages, not in the tarball. Without it, containers cannot
  access their files and the control plane never responds.
impact: Containers cannot access their files, and the control plane does not come up.
diagnosis: >-
  The service warns that its SELinux policy is not applied and was still waiting for the datastore in the last 2
  minutes.
excludedBy: seen kubelet.log.rancher-is-up or host.selinux in [permissive, disabled]
supports:
  - strong: seen host.log.selinux-policy-absent and seen etcd.log.store-untested within 2 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Check the SELinux mode and denials.
    command: 'getenforce; ausearch -m avc -ts recent | tail'
  - text: Install rke2-selinux (k3s-selinux for k3s), relabel the files, and restart the service.
    command: 'dnf install container-selinux rke2-selinux && restorecon -R /usr/local/bin /var/lib/rancher && systemctl restart {unit.kubelet}'
    risk: The affected service starts or restarts.
sources:
  - https://docs.rke2.io/security/selinux
  - https://github.com/rancher/rke2/issues/3381

signatures:
  host.log.selinux-policy-absent:
    component: host
    title: SELinux policy for RKE2 or k3s is not installed
    in: ['*']
    pattern: 'SELinux is enabled for (?:rke2|k3s) but process is not running in context'

  kubelet.log.rancher-is-up:
    component: kubelet
    health: healthy
    title: k3s or RKE2 is up and running
    in: ['*']
    pattern: '(?:k3s|rke2)(?: agent)? is up and running'
