# Against derived causes: the one setting that differs from what kubeadm or the package writes, in a file that was changed just
# before the failure. What holds data or addresses is left to a person: `keep` in differences.yaml.
remedies:
  api-flag-out:
    causes: [derived.apiserver.apiserver-differs, derived.etcd.etcd-differs]
    title: Take {difference.added-flag} out of the manifest of {component}
    effect: The kubelet starts {component} anew; on a single control plane the API is away meanwhile.
    risk: high
    downtime: 60
    interrupts: [apiserver]
    snapshotsEtcd: true
    paths: ['{path.manifests}/kube-apiserver.yaml', '{path.manifests}/etcd.yaml']
    actions: [added-flag-out]
    verify: control-plane-runs

  api-flag-back:
    causes: [derived.apiserver.apiserver-differs, derived.apiserver.setting-omitted, derived.etcd.etcd-differs]
    title: Set {difference.changed-flag} of {component} to {difference.usual}, as kubeadm writes it
    effect: The kubelet starts {component} anew; on a single control plane the API is away meanwhile.
    risk: high
    downtime: 60
    interrupts: [apiserver]
    snapshotsEtcd: true
    paths: ['{path.manifests}/kube-apiserver.yaml', '{path.manifests}/etcd.yaml']
    affects: ['{difference.changed-flag}']
    actions: [changed-flag-back]
    verify: control-plane-runs

  controller-flag-out:
    causes: [derived.controller-manager.manager-differs, derived.scheduler.scheduler-differs]
    title: Take {difference.added-flag} out of the manifest of {component}
    effect: The kubelet starts {component} anew; what runs in the cluster goes on running.
    risk: moderate
    downtime: 30
    interrupts: [controller-manager, scheduler]
    paths: ['{path.manifests}/kube-controller-manager.yaml', '{path.manifests}/kube-scheduler.yaml']
    actions: [added-flag-out]
    verify: control-plane-runs

  controller-flag-back:
    causes: [derived.controller-manager.manager-differs, derived.scheduler.scheduler-differs]
    title: Set {difference.changed-flag} of {component} to {difference.usual}, as kubeadm writes it
    effect: The kubelet starts {component} anew; what runs in the cluster goes on running.
    risk: moderate
    downtime: 30
    interrupts: [controller-manager, scheduler]
    paths: ['{path.manifests}/kube-controller-manager.yaml', '{path.manifests}/kube-scheduler.yaml']
    affects: ['{difference.changed-flag}']
    actions: [changed-flag-back]
    verify: control-plane-runs

  kubelet-setting-out:
    causes: [derived.kubelet.kubelet-differs]
    title: Take {difference.added-key} out of the kubelet's configuration
    effect: The kubelet restarts; containers go on running.
    risk: moderate
    interrupts: [kubelet]
    paths: ['{path.kubelet-config}']
    affects: [address]
    actions:
      - edit: '{difference.file}'
        format: yaml
        text: Take the setting out; its default holds again.
        changes:
          - {remove: ['{difference.added-key}']}
      - restart-kubelet
    verify: kubelet-answers

  kubelet-setting-back:
    causes: [derived.kubelet.kubelet-differs]
    title: Set {difference.changed-key} of {component} to {difference.usual}, as kubeadm writes it
    effect: The kubelet restarts; containers go on running.
    risk: moderate
    interrupts: [kubelet]
    paths: ['{path.kubelet-config}']
    affects: ['*{difference.changed-key}']
    actions:
      - edit: '{difference.file}'
        format: lines
        text: Put the usual value back.
        changes:
          - {replace: '^( *{difference.changed-key}):.*', with: '\1: {difference.usual}'}
      - restart-kubelet
    verify: kubelet-answers

  kubelet-drop-in-aside:
    causes: [derived.kubelet.unit-differs]
    title: Set the drop-in {difference.file} aside
    effect: The kubelet restarts; containers go on running.
    risk: moderate
    interrupts: [kubelet]
    paths: [/etc/systemd/system/kubelet.service.d/*.conf]
    affects: [Protect*, Private*, Restrict*, NoNewPrivileges]
    actions: [drop-in-aside, restart-kubelet]
    verify: kubelet-answers

  containerd-drop-in-aside:
    causes: [derived.runtime.unit-differs]
    if: runtime.name is containerd
    title: Set the drop-in {difference.file} aside
    effect: containerd restarts; containers go on running.
    risk: moderate
    interrupts: [runtime]
    paths: [/etc/systemd/system/containerd.service.d/*.conf]
    affects: [Protect*, Private*, Restrict*, NoNewPrivileges]
    actions: [drop-in-aside, restart-containerd]
    verify: containerd-and-kubelet-answer

actions:
  added-flag-out:
    edit: '{difference.file}'
    format: yaml
    text: Take the setting out; its default holds again.
    changes:
      - {removeFlag: '{difference.added-flag}', in: [spec, containers, 0, command]}

  changed-flag-back:
    edit: '{difference.file}'
    format: yaml
    text: Put the usual value back.
    changes:
      - {setFlag: '{difference.changed-flag}', to: '{difference.usual}', in: [spec, containers, 0, command]}

  drop-in-aside:
    setAside: '{difference.file}'
    text: Move the file to the backups, with all that it sets.
