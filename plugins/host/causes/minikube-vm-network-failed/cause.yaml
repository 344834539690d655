cause: minikube-vm-network-failed
component: host
title: minikube virtual network fails to start
sentence: minikube virtual network fails to start
object: {resource: minikube network}
messages:
  - 'Error in driver during machine creation: ensuring active networks'
  - 'Error setting up host only network on machine start'
why: >-
  minikube creates a VM with its own network. libvirt, VirtualBox, Hyper-V, or the workstation firewall rejects that
  network, so neither the VM nor Kubernetes starts.
impact: minikube start fails, and neither the VM nor the cluster comes up.
diagnosis: minikube reports an error creating or starting its virtual network.
proof: seen host.log.minikube-network
supports:
  - strong: seen host.log.minikube-network
prior: 0.35
decidedBy: [firewall.services, network.addresses]
steps:
  - text: List the libvirt networks and start the one named in the error.
    command: virsh --connect qemu:///system net-list --all; virsh --connect qemu:///system net-start default
  - text: If firewalld was recently installed, removed, or restarted, restart libvirtd to restore its rules.
    command: systemctl restart libvirtd
    risk: Running VMs are not affected.
  - text: Recreate the VM or use the docker driver.
    command: minikube delete && minikube start --driver=docker
    risk: All data in this minikube cluster is lost.
sources:
  - https://minikube.sigs.k8s.io/docs/drivers/kvm2/#troubleshooting
  - https://github.com/kubernetes/minikube/blob/master/pkg/minikube/reason/known_issues.go

signatures:
  host.log.minikube-network:
    component: host
    title: minikube VM network error
    in: ['*']
    pattern:
      - 'ensuring active networks'
      - 'starting (?:KVM )?network \S+: '
      - '(?:creating|starting|[Ee]rror creating) (?:the )?(?:private |KVM |libvirt )?network\b[^\n]*virError'
      - '[Nn]etwork not found: no network with matching name'
      - 'network \x27\S+\x27 is not active'
      - 'host-only cidr conflicts'
      - 'host-only adapter we just created is not visible'
      - 'multiple host-only adapters with the same IP'
      - 'INTNET_FLT_IF_NOT_FOUND'
      - 'Error setting up host only network'
      - 'Machine didn.t return an IP after'
      - 'error from vmnet\.framework'
      - 'IP address never found in dhcp leases'
      - 'no External vswitch found'
      - 'precreate: vswitch'
      - '/var/run/socket_vmnet\\*": '
      - 'create host timed out in'
      - 'Failed to start host: provision: IP not found'
