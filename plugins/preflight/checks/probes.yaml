# The output for the checks in this pack. Each script prints "done" last, so that a failed command never passes a check.
commands:
  changed-files: {run: !file changed.sh}
  compare-mounts: {run: !file mounts.sh}
  pending-changes: {run: !file pending.sh}
  api-reachable:
    run: |
      is_reachable() { curl -sgk --noproxy '*' --max-time 3 -o /dev/null "https://$1/livez"; case $? in 6 | 7 | 28) false ;; esac; }
  unsaved-state: {run: !file unsaved.sh}
  runtime-inventory: {run: !file inventory.sh}

probes:
  preflight.plan:
    component: host
    writer: root
    wave: 4
    title: 'Planned change'
    ask: gordianctl preflight
    suggest: false
    run: na computed-on-the-workstation

  preflight.api-objects:
    component: host
    writer: tenant
    wave: 4
    clusterWide: true
    when: preflight.change in [upgrade, reboot] and apiserver.livez exists
    title: 'Nodes, pods and PodDisruptionBudgets'
    ask: kubectl get nodes,pdb,pods -A -o json
    suggest: false
    run: |
      {use:api-reader}
      {use:preflight-lists}
    privilege: root
    seconds: 50
    kilobytes: 32768

  preflight.cluster:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [upgrade, reboot]
    title: 'Configuration and permissions of kube-proxy and CoreDNS'
    ask: kubectl -n kube-system get configmap kube-proxy coredns -o yaml
    suggest: false
    run: !file addons.sh
    privilege: root
    seconds: 30

  preflight.identity:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [upgrade, reboot]
    title: 'Hostname and addresses after a reboot'
    ask: hostnamectl; ip address
    suggest: false
    run: !file identity.sh
    privilege: root
    seconds: 30

  preflight.services:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [upgrade, reboot]
    title: 'Service configuration on disk'
    ask: systemctl cat {unit.kubelet}
    suggest: false
    run: !file services.sh
    privilege: root
    seconds: 30

  preflight.credentials:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [upgrade, reboot]
    title: 'API access with edited kubeconfigs'
    ask: kubectl --kubeconfig {path.kubelet-kubeconfig} get services
    suggest: false
    run: !file credentials.sh
    privilege: root
    seconds: 15

  preflight.boot:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [reboot]
    title: 'Boot configuration'
    ask: findmnt --verify; systemd-analyze cat-config sysctl.d
    suggest: false
    run: !file boot.sh
    privilege: root
    seconds: 30

  preflight.configz:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [reboot]
    title: 'Running kubelet configuration'
    ask: kubectl get --raw /api/v1/nodes/NODE/proxy/configz
    suggest: false
    run: !file configz.sh
    privilege: root
    seconds: 30

  preflight.manifests:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [upgrade]
    title: 'Manifests that kubeadm would write'
    ask: kubeadm upgrade diff
    suggest: false
    run: !file generated.sh
    privilege: root
    seconds: 30

  preflight.kubelet:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [upgrade]
    title: 'kubelet configuration that kubeadm would write'
    ask: kubectl -n kube-system get configmap kubelet-config -o yaml
    suggest: false
    run: !file kubelet.sh
    privilege: root
    seconds: 30

  preflight.control-plane:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [upgrade]
    title: 'kubeadm configuration and deprecated API requests'
    ask: kubectl -n kube-system get configmap kubeadm-config -o yaml
    suggest: false
    run: !file control-plane.sh
    privilege: root
    seconds: 30

  preflight.prerequisites:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [upgrade]
    title: 'Packages, images, disk space and etcd snapshots'
    ask: df -h; crictl images
    suggest: false
    run: !file prerequisites.sh
    privilege: root
    seconds: 30

facts:
  preflight.change: {type: text, from: [preflight.plan], pattern: '^change (?P<value>\S+)'}
  preflight.target: {type: text, from: [preflight.plan], pattern: '^change upgrade (?P<value>\S+)'}
  preflight.distribution: {type: text, from: [preflight.plan], pattern: '^distribution (?P<value>\S+)'}
  preflight.manifests-edit: {type: text, from: [preflight.manifests]}
  preflight.kubelet-edit: {type: text, from: [preflight.kubelet]}
  preflight.kubelet-saved: {type: text, from: [preflight.configz]}
  preflight.kubelet-running: {type: text, from: [preflight.configz]}
  preflight.configz-read: {type: text, from: [preflight.configz]}
  preflight.kubeadm-until:
    type: text
    from: [preflight.control-plane]
    pattern: '^kubeadm (?P<value>.+)'
    table: !file kubeadm.txt
  # The last version that reads a configuration API: https://github.com/kubernetes/kubernetes/tree/master/CHANGELOG
  preflight.config-until:
    type: text
    from: [preflight.services]
    pattern: '^config-version (?P<value>.+)'
    table: !file config-versions.txt
  preflight.image: {type: text, from: [preflight.prerequisites], pattern: '^image (?P<subject>\S+) (?P<value>\S+)'}
  preflight.ignores-cgroup-v1: {type: text, from: [preflight.kubelet], section: generated, pattern: '^failCgroupV1: (?P<value>false)'}

  preflight.irreplaceable: {type: text, from: [preflight.api-objects]}
  preflight.left-behind: {type: text, from: [preflight.api-objects]}
  preflight.unverified: {type: text, from: [preflight.api-objects]}
  preflight.stale-configmap: {type: text, from: [preflight.api-objects]}
  preflight.no-capacity: {type: text, from: [preflight.api-objects]}
  preflight.unauthorized: {type: text, from: [preflight.cluster], pattern: '^unauthorized (?P<value>.+)'}
  preflight.cluster-read: {type: text, from: [preflight.cluster], pattern: '^(?P<value>done)$'}
  preflight.drained-pod: {type: text, from: [preflight.api-objects]}
  preflight.absent-tag: {type: text, from: [preflight.api-objects]}
  preflight.required-path: {type: text, from: [preflight.api-objects]}
  preflight.addon-edited: {type: text, from: [preflight.api-objects]}
  preflight.addon-reloads: {type: text, from: [preflight.cluster], pattern: '^addon-reloads (?P<value>(?P<subject>\S+))'}
  preflight.addon-invalid: {type: text, from: [preflight.cluster], pattern: '^addon-invalid (?P<subject>\S+) (?P<value>.+)'}
  preflight.listed-node: {type: text, from: [workloads.objects], pattern: '^\S+ Node /(?P<value>\S+) ready='}
  preflight.node: {type: text, from: [preflight.api-objects]}
  preflight.local-service: {type: text, from: [preflight.api-objects]}
  preflight.dead-webhook: {type: text, from: [preflight.api-objects]}
  preflight.failed-mount: {type: text, from: [preflight.api-objects]}
  preflight.budget: {type: text, from: [preflight.api-objects]}
  preflight.temporary-volume: {type: text, from: [preflight.api-objects]}
  preflight.missing-object: {type: text, from: [preflight.api-objects]}
  preflight.local-image: {type: text, from: [preflight.api-objects]}
  preflight.unmanaged: {type: text, from: [preflight.api-objects]}
  preflight.last-replica: {type: text, from: [preflight.api-objects]}

  preflight.identity-read: {type: text, from: [preflight.identity], pattern: '^(?P<value>done)$'}
  preflight.node-name: {type: text, from: [preflight.identity], pattern: '^node-name (?P<value>.+)'}
  preflight.next-hostname: {type: text, from: [preflight.identity], pattern: '^next-hostname (?P<value>.+)'}
  preflight.dhcp-address: {type: text, from: [preflight.identity], pattern: '^dhcp-address (?P<value>.+)'}
  preflight.unsaved-address: {type: text, from: [preflight.identity], pattern: '^unsaved-address (?P<value>.+)'}
  preflight.unlisted-address: {type: text, from: [preflight.identity], pattern: '^unlisted-address (?P<value>.+)'}

  preflight.pending-setting: {type: text, from: [preflight.services], pattern: '^pending-setting (?P<value>.+)'}
  preflight.moved-volume: {type: text, from: [preflight.services], pattern: '^moved-volume (?P<value>.+)'}
  preflight.services-read: {type: text, from: [preflight.services], pattern: '^(?P<value>done)$'}
  preflight.layer-data: {type: text, from: [preflight.services], pattern: '^layer-data (?P<value>.+)'}
  preflight.lost-configuration: {type: text, from: [preflight.services], pattern: '^lost-configuration (?P<value>.+)'}
  preflight.redis: {type: text, from: [preflight.services], pattern: '^redis (?P<value>.+)'}
  preflight.pull-always: {type: text, from: [preflight.api-objects]}
  preflight.database: {type: text, from: [preflight.services], pattern: '^database (?P<value>.+)'}
  preflight.not-enabled: {type: text, from: [preflight.services], pattern: '^not-enabled (?P<value>.+)'}
  preflight.not-validated: {type: text, from: [preflight.services], pattern: '^not-validated (?P<value>.+)'}
  preflight.cannot-start: {type: text, from: [preflight.services, preflight.credentials], pattern: '^cannot-start (?P<value>.+)'}
  preflight.other-binary: {type: text, from: [preflight.services], pattern: '^other-binary (?P<value>.+)'}
  preflight.changed: {type: text, from: [preflight.services], pattern: '^changed (?P<value>.+)'}

  preflight.moved-tag: {type: text, from: [preflight.boot], pattern: '^moved-tag (?P<value>.+)'}
  preflight.boot-read: {type: text, from: [preflight.boot], pattern: '^(?P<value>done)$'}
  preflight.untested: {type: text, from: [preflight.boot], pattern: '^untested (?P<value>.+)'}
  preflight.manual-path: {type: text, from: [preflight.boot], pattern: '^manual-path (?P<value>.+)'}
  preflight.loopback-resolver: {type: text, from: [preflight.boot], pattern: '^loopback-resolver (?P<value>.+)'}
  preflight.missing-device: {type: text, from: [preflight.boot], pattern: '^missing-device (?P<value>.+)'}
  preflight.unsaved-mount: {type: text, from: [preflight.boot], pattern: '^unsaved-mount (?P<value>.+)'}
  preflight.pending-mount: {type: text, from: [preflight.boot], pattern: '^pending-mount (?P<value>.+)'}
  preflight.swap-unit: {type: text, from: [preflight.boot], pattern: '^swap-unit (?P<value>.+)'}
  preflight.unsaved-sysctl: {type: text, from: [preflight.boot], pattern: '^unsaved-sysctl (?P<value>.+)'}
  preflight.disabled-sysctl: {type: text, from: [preflight.boot], pattern: '^disabled-sysctl (?P<value>.+)'}
  preflight.other-sysctl: {type: text, from: [preflight.boot], pattern: '^other-sysctl (?P<value>.+)'}
  preflight.sysctls-read: {type: text, from: [preflight.boot], pattern: '^(?P<value>sysctls-read)$'}
  preflight.unsaved-state: {type: text, from: [preflight.boot], pattern: '^unsaved-state (?P<value>.+)'}
  preflight.absent-image: {type: text, from: [preflight.boot], pattern: '^absent-image (?P<value>.+)'}
  preflight.module: {type: text, from: [preflight.boot], pattern: '^module (?P<value>.+)'}
  preflight.next-kernel: {type: text, from: [preflight.boot], pattern: '^next-kernel (?P<value>.+)'}
  preflight.kernel-file: {type: text, from: [preflight.boot], pattern: '^kernel-file (?P<value>.+)'}
  preflight.firewall: {type: text, from: [preflight.boot], pattern: '^firewall (?P<value>.+)'}
  preflight.firewall-edited: {type: text, from: [preflight.boot], pattern: '^firewall-edited (?P<value>.+)'}
  preflight.volatile-file: {type: text, from: [preflight.boot], pattern: '^volatile-file (?P<value>.+)'}
  preflight.port-conflict: {type: text, from: [preflight.boot], pattern: '^port-conflict (?P<value>.+)'}
  preflight.stopped-unit: {type: text, from: [preflight.boot], pattern: '^stopped-unit (?P<value>.+)'}

  preflight.manifests-read: {type: text, from: [preflight.manifests], pattern: '^(?P<value>done)$'}
  preflight.rejected: {type: text, from: [preflight.manifests], pattern: '^rejected (?P<value>.+)'}

  preflight.kubelet-read: {type: text, from: [preflight.kubelet], pattern: '^(?P<value>done)$'}

  preflight.control-plane-read: {type: text, from: [preflight.control-plane], pattern: '^(?P<value>done)$'}
  preflight.renews-for-one-year: {type: text, from: [preflight.control-plane], pattern: '^(?P<value>renews-for-one-year)$'}
  preflight.short-validity: {type: text, from: [preflight.control-plane], pattern: '^short-validity (?P<value>.+)'}
  preflight.job-denied: {type: text, from: [preflight.control-plane], pattern: '^job-denied (?P<value>.+)'}
  preflight.job-admitted: {type: text, from: [preflight.control-plane], pattern: '^(?P<value>job-admitted)$'}
  preflight.etcd-edit: {type: text, from: [preflight.control-plane], pattern: '^etcd-edit (?P<value>.+)'}
  preflight.addon-removed: {type: text, from: [preflight.control-plane], pattern: '^addon-removed (?P<value>\S+)'}
  preflight.addon-edit: {type: text, from: [preflight.control-plane], pattern: '^addon-edit (?P<value>.+)'}
  preflight.dns-plugin: {type: text, from: [preflight.control-plane], pattern: '^dns-plugin (?P<value>.+)'}
  preflight.api: {type: text, from: [preflight.control-plane], pattern: '^api (?P<value>\S+) (?P<subject>.+)'}
  preflight.metrics-read: {type: text, from: [preflight.control-plane], pattern: '^(?P<value>metrics-read)$'}

  preflight.prerequisites-read: {type: text, from: [preflight.prerequisites], pattern: '^(?P<value>done)$'}
  preflight.repository: {type: text, from: [preflight.prerequisites], pattern: '^repository (?P<value>.+)'}
  preflight.api-reference: {type: text, from: [preflight.prerequisites], pattern: '^api-reference (?P<value>.+)'}
  preflight.immutable: {type: text, from: [preflight.prerequisites], pattern: '^immutable (?P<value>.+)'}
  preflight.no-space: {type: text, from: [preflight.prerequisites], pattern: '^no-space (?P<value>.+)'}
  preflight.snapshot: {type: text, from: [preflight.prerequisites], pattern: '^snapshot (?P<value>.+)'}
