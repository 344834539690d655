# First probes for a host, and where each installer keeps its logs.
questions:
  access-denied:
    order: 28
    if: seen host.text.access-denied
    ask: 'namei -l PATH; ls -ld {path.cni-programs}; getenforce; systemd-detect-virt'
    reason: whether access is denied because of file ownership, SELinux or the container the node runs in
  k3s-log:
    order: 20
    if: seen host.text.of-k3s
    ask: journalctl -u 'k3s*' -n 100 --no-pager; grep -viE 'token|secret|key|endpoint' /etc/rancher/k3s/config.yaml; k3s check-config
    reason: why k3s exits or hangs, and how it is configured

  rke2-log:
    order: 19
    if: seen host.text.of-rke2
    ask: journalctl -u 'rke2-*' -n 100 --no-pager; grep -viE 'token|secret|key|endpoint' /etc/rancher/rke2/config.yaml; tail -n 50 /var/lib/rancher/rke2/agent/logs/kubelet.log /var/lib/rancher/rke2/agent/containerd/containerd.log
    reason: why RKE2, its kubelet or its runtime exits or hangs

  k0s-log:
    order: 20
    if: seen host.text.of-k0s
    ask: journalctl -u 'k0s*' -n 100 --no-pager; k0s status; k0s sysinfo
    reason: what k0s last logged, and whether the node meets its requirements

  microk8s-log:
    order: 20
    if: seen host.text.of-microk8s
    ask: journalctl -u 'snap.microk8s.*' -n 100 --no-pager; microk8s kubectl get leases -A; snap changes; microk8s inspect
    reason: which MicroK8s service is failing, and whether a snap refresh is incomplete

  minikube-log:
    order: 20
    if: seen host.text.of-minikube
    ask: minikube logs --problems; minikube status; minikube start --alsologtostderr --dry-run
    reason: what failed inside the minikube node

  kind-log:
    order: 20
    if: seen host.text.of-kind
    ask: docker ps -a --filter label=io.x-k8s.kind.cluster; docker logs --tail 50 kind-control-plane; kind export logs
    reason: >-
      whether the node containers are running, and what they logged (kind create cluster --retain keeps the containers
      after a failure)

  talos-log:
    order: 20
    if: seen host.limits.talos
    ask: talosctl -n NODE dmesg; talosctl -n NODE services; talosctl -n NODE get disks --insecure
    reason: the Talos boot log, services and disks

  openshift-log:
    order: 20
    if: seen host.limits.openshift
    ask: journalctl -b -u bootkube -u release-image -u kubelet -n 100 --no-pager; oc get csr,clusteroperators; openssl s_client -connect API_INT:22623 </dev/null | openssl x509 -noout -dates
    reason: how far the bootstrap got, and whether its short-lived certificates are still valid

  rke-log:
    order: 20
    if: seen host.text.of-rke
    ask: docker ps -a; docker logs --tail 50 kubelet; docker logs --tail 50 kube-apiserver; docker logs --tail 50 etcd
    reason: which RKE container exited, and why

  failed-unit:
    order: 15
    if: seen host.text.job-failed
    ask: journalctl -u {seen.unit} -n 100 --no-pager; systemctl cat {seen.unit}
    reason: why {seen.unit} did not start

  machine-state:
    order: 35
    if: seen host.log.stall-more
    ask: journalctl -k -b -1 --no-pager -n 100; dmesg -T | tail -n 100; free -h; uptime
    reason: kernel messages about memory, disks and stalls, including those from the previous boot

  machine-load:
    order: 34
    if:
      any:
        - seen host.text.starved
        - seen apiserver.log.crawling
    ask: uptime; nproc; free -h; vmstat 1 5; df -h
    reason: whether the node is short on CPU or memory, or has a slow disk or high CPU steal

  disk-room:
    order: 30
    if:
      any:
        - seen host.log.disk-pressure
        - seen host.log.no-space
        - seen host.text.evicted
    ask: df -h; df -i; kubectl describe nodes | grep -A8 Conditions
    reason: where disk space or memory ran low

  versions:
    order: 70
    if: seen host.text.since-update
    ask: kubelet --version; containerd --version; runc --version; uname -r; tail -n 40 /var/log/dpkg.log /var/log/dnf.rpm.log
    reason: which versions are in use, and what was installed last

  cgroups:
    order: 33
    if: seen host.text.cgroups
    ask: cat /proc/cgroups /proc/cmdline; stat -fc %T /sys/fs/cgroup; uname -r; systemd-detect-virt
    reason: which cgroups the kernel supports, and whether the node is a container

  installer-task:
    order: 18
    if: seen host.text.ansible-failed
    ask: ssh -v USER@NODE true; ssh USER@NODE 'systemctl --failed; journalctl -u kubelet -u containerd -u etcd -n 100 --no-pager'
    reason: whether the installer can reach the node, and what failed there

  after-reboot:
    order: 36
    if: seen host.text.after-reboot
    ask: 'systemctl --failed; swapon --show; ip -br address; sysctl net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables; journalctl -b -u {unit.kubelet} -n 100 --no-pager'
    reason: 'what the reboot changed: services, swap, the IP address or kernel settings'

  host-platform:
    order: 29
    if: seen host.text.host-platform
    ask: 'systemctl --version; runc --version; findmnt; systemd-detect-virt; dmesg -T | tail -n 50'
    reason: 'whether systemd, runc, the mounts or the kernel prevent container setup'

  named-file:
    order: 37
    if: seen host.text.named-file
    ask: 'ls -ldZ {seen.file}; file {seen.file}; findmnt -T {seen.file}'
    reason: 'whether the file in the error is missing, empty or inaccessible'

signatures:
  host.text.named-file:
    component: host
    health: healthy
    title: 'A fatal error names a file'
    in: [host.units, kubelet.journal, runtime.journal, workloads.*, cni.agent-log, etcd.log, apiserver.log]
    pattern: '(?:fatal|FATA|F\d{4} |command failed|error execution phase).*(?:file|open|stat|read|directory) \W{0,2}(?P<file>/(?:etc|var|opt|usr|run)/[\w./-]*\w)'

  host.text.host-platform:
    component: host
    health: healthy
    title: 'Container setup failed on the host'
    in: [host.units, kubelet.journal, runtime.journal, workloads.*, cni.agent-log, etcd.log, apiserver.log]
    pattern: 'Failed to start (?:ContainerManager|cAdvisor)|error during container init|container init caused|failed to mount rootfs'

  host.text.access-denied:
    component: host
    health: healthy
    title: 'Access is denied'
    in: [host.units, kubelet.journal, runtime.journal, workloads.*, cni.agent-log, etcd.log, apiserver.log, coredns.log, kube-proxy.log]
    pattern: '[Pp]ermission denied|[Oo]peration not permitted'

  host.text.of-k3s:
    component: host
    health: healthy
    title: The pasted text mentions k3s
    in: ['*']
    pattern: '(?i)\bk3s\b'

  host.text.of-rke2:
    component: host
    health: healthy
    title: The pasted text mentions RKE2
    in: ['*']
    pattern: '(?i)\brke2'

  host.text.of-k0s:
    component: host
    health: healthy
    title: The pasted text mentions k0s
    in: ['*']
    pattern: '(?i)\bk0s'

  host.text.of-microk8s:
    component: host
    health: healthy
    title: The pasted text mentions MicroK8s
    in: ['*']
    pattern: '(?i)\bmicrok8s'

  host.text.of-minikube:
    component: host
    health: healthy
    title: The pasted text mentions minikube
    in: ['*']
    pattern: '(?i)\bminikube\b'

  host.text.of-kind:
    component: host
    health: healthy
    title: The pasted text mentions kind (Kubernetes in Docker)
    in: ['*']
    pattern: 'kindest/node|\bkind-(?:control-plane|worker|kind)|\bkind (?:create|cluster|version|v0\.)|ERROR: failed to create cluster'

  host.text.of-rke:
    component: host
    health: healthy
    title: The pasted text mentions RKE
    in: ['*']
    pattern: '\brke (?:up|version|etcd)|\bRKE1?\b|(?:FATA|WARN)\[\d+\] \[\w+\]|rancher/hyperkube'

  host.text.job-failed:
    component: host
    health: healthy
    title: systemd could not start a service
    in: ['*']
    pattern: 'Job for (?P<unit>[\w@.-]+)\.service failed'

  host.text.starved:
    component: host
    health: healthy
    title: Responses are slow or time out
    in: ['*']
    pattern: 'net/http: TLS handshake timeout|(?i:leader ?election lost)|failed to renew lease|http: Handler timeout|[Hh]ousekeeping took longer|unable to return a response in the time allotted'

  host.text.evicted:
    component: host
    health: healthy
    title: Pods were evicted
    in: ['*']
    pattern: '\d/\d +(?:Evicted|ContainerStatusUnknown)\b'

  host.text.since-update:
    component: host
    health: healthy
    title: Packages were upgraded
    in: [host.units]
    pattern: '\bapt(?:-get)? (?:-y )?(?:dist-|full-)?upgrade\b|\b(?:dnf|yum) (?:-y )?up(?:date|grade)\b|^Unpacking \S+ \(\S+\) over \('

  host.text.cgroups:
    component: host
    health: healthy
    title: A cgroup operation failed
    in: ['*']
    pattern: 'Failed to start ContainerManager|(?:[Ff]ailed to|[Uu]nable to|cannot) (?:find|apply|set|create|enter|write)[^\n]{0,40}cgroup'

  host.text.ansible-failed:
    component: host
    health: healthy
    title: An Ansible task failed
    in: ['*']
    pattern: '^fatal: \[\S+[^\]]*\]: (?:FAILED|UNREACHABLE)!|^FAILED - RETRYING: '

  host.text.after-reboot:
    component: host
    health: healthy
    title: The journal shows a reboot
    in: [host.units]
    pattern: '^-- (?:Reboot|Boot [0-9a-f]{32}) --'

  host.text.client-usage:
    component: host
    health: healthy
    title: 'A command-line client may have rejected the flag'
    in: [host.units]
    pattern: '^error: unknown (?:shorthand )?flag|^See .kubectl [\w -]*--help|[$#] (?:sudo )?(?:\w+=\S+ )?(?:etcdctl snapshot|helm) |^unknown flag: --(?:experimental-(?:upload-certs|control-plane|patches)|pod-network|apiserver-|discovery-)'
