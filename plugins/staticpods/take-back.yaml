# Fixes for derived causes: roll back the one setting that differs from the kubeadm or package default, in a file changed just
# before the failure. Data and address settings are left to the user: `keep` in differences.yaml.
fixes:
  remove-added-apiserver-flag:
    causes: [derived.apiserver.apiserver-differs, derived.etcd.etcd-differs]
    title: Remove {difference.added-flag} from the {component} manifest
    effect: >-
      The kubelet restarts {component}; with a single control plane node, the API is unavailable during the restart.
    risk: high
    downtime: 60
    interrupts: [apiserver]
    snapshotsEtcd: true
    paths: ['{path.manifests}/kube-apiserver.yaml', '{path.manifests}/etcd.yaml']
    actions: [added-flag-out]
    verify: control-plane-runs

  reset-apiserver-flag:
    causes: [derived.apiserver.apiserver-differs, derived.apiserver.setting-omitted, derived.etcd.etcd-differs]
    title: Reset {difference.changed-flag} in {component} to the kubeadm default, {difference.usual}
    effect: >-
      The kubelet restarts {component}; with a single control plane node, the API is unavailable during the restart.
    risk: high
    downtime: 60
    interrupts: [apiserver]
    snapshotsEtcd: true
    paths: ['{path.manifests}/kube-apiserver.yaml', '{path.manifests}/etcd.yaml']
    affects: ['{difference.changed-flag}']
    actions: [changed-flag-back]
    verify: control-plane-runs

  remove-added-controller-flag:
    causes: [derived.controller-manager.manager-differs, derived.scheduler.scheduler-differs]
    title: Remove {difference.added-flag} from the {component} manifest
    effect: The kubelet restarts {component}; workloads keep running.
    risk: moderate
    downtime: 30
    interrupts: [controller-manager, scheduler]
    paths: ['{path.manifests}/kube-controller-manager.yaml', '{path.manifests}/kube-scheduler.yaml']
    actions: [added-flag-out]
    verify: control-plane-runs

  reset-controller-flag:
    causes: [derived.controller-manager.manager-differs, derived.scheduler.scheduler-differs]
    title: Reset {difference.changed-flag} in {component} to the kubeadm default, {difference.usual}
    effect: The kubelet restarts {component}; workloads keep running.
    risk: moderate
    downtime: 30
    interrupts: [controller-manager, scheduler]
    paths: ['{path.manifests}/kube-controller-manager.yaml', '{path.manifests}/kube-scheduler.yaml']
    affects: ['{difference.changed-flag}']
    actions: [changed-flag-back]
    verify: control-plane-runs

  remove-added-kubelet-setting:
    causes: [derived.kubelet.kubelet-differs]
    title: Remove {difference.added-key} from the kubelet configuration
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    paths: ['{path.kubelet-config}']
    affects: [address]
    actions:
      - edit: '{difference.file}'
        format: yaml
        text: Remove {difference.added-key} to restore its default.
        changes:
          - {remove: ['{difference.added-key}']}
      - restart-kubelet
    verify: kubelet-answers

  reset-kubelet-setting:
    causes: [derived.kubelet.kubelet-differs]
    title: Reset {difference.changed-key} in {component} to the kubeadm default, {difference.usual}
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    paths: ['{path.kubelet-config}']
    affects: ['*{difference.changed-key}']
    actions:
      - edit: '{difference.file}'
        format: lines
        text: Reset {difference.changed-key} to the kubeadm default.
        changes:
          - {replace: '^( *{difference.changed-key}):.*', with: '\1: {difference.usual}'}
      - restart-kubelet
    verify: kubelet-answers

  disable-kubelet-drop-in:
    causes: [derived.kubelet.unit-differs]
    title: Disable the drop-in {difference.file}
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    paths: [/etc/systemd/system/kubelet.service.d/*.conf]
    affects: [Protect*, Private*, Restrict*, NoNewPrivileges]
    actions: [drop-in-aside, restart-kubelet]
    verify: kubelet-answers

  disable-containerd-drop-in:
    causes: [derived.runtime.unit-differs]
    if: runtime.name is containerd
    title: Disable the drop-in {difference.file}
    effect: containerd restarts; containers keep running.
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
    text: Remove {difference.added-flag} to restore its default.
    changes:
      - {removeFlag: '{difference.added-flag}', in: [spec, containers, 0, command]}

  changed-flag-back:
    edit: '{difference.file}'
    format: yaml
    text: Reset {difference.changed-flag} to the kubeadm default.
    changes:
      - {setFlag: '{difference.changed-flag}', to: '{difference.usual}', in: [spec, containers, 0, command]}

  drop-in-aside:
    setAside: '{difference.file}'
    text: Move the drop-in to the backup directory, disabling all its settings.
