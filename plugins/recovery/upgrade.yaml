recoveryParts:
  upgrade:
    roles:
      - id: primary
        nodes: control-plane
        highest: [started]
        title: 'Has {versions}; the target is {target}'
      - id: other
        nodes: control-plane
        title: 'Has {versions}; the target is {target}'
    checks:
      - none: control-plane
        refuse: 'Specify all control plane nodes.'
      - some: incomplete
        refuse: 'Specify all control plane nodes.'
      - some: busy
        refuse: 'kubeadm is still running on {node}. Wait for it to exit.'
    steps:
      - nodes: control-plane
        text: 'Back up the manifests, certificates and kubeconfigs on {node}.'
        run: back_up {path.manifests}/* {path.pki}/* {path.etcd-pki}/* {path.kubernetes}/*.conf {path.kubelet-config}
      - pointOfNoReturn: 'From here on, the control plane runs {target} and may rewrite stored objects.'

recoveries:
  upgrade-finish:
    order: 80
    notNeeded: 'no upgrade was interrupted'
    title: 'Finish an interrupted upgrade'
    effect: 'Runs kubeadm upgrade on one control plane node at a time, up to the newest version in their manifests.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd, recovery-upgrade]
    inspect:
      - inspect_node; inspect_etcd; inspect_upgrade
      - label incomplete test "$(words {all.inspected} | wc -w)" -lt {registered}
      - inspect_target "$(newest {all.versions})" {all.configured} {kubeadm} {kubelet}
    roles: [upgrade, cluster]
    options:
      - id: etcd-upgrade
        title: 'Set to false to keep the etcd version'
      - kubeadm
    checks:
      - some: distribution=kubespray
        refuse: 'Kubespray upgrades more than kubeadm does. Run upgrade-cluster.yml again for {target}.'
      - cluster
      - upgrade
      - some: option.etcd-upgrade,option.etcd-upgrade!=true|false
        refuse: 'etcd-upgrade must be true or false.'
      - none: configured
        refuse: 'kubeadm needs a working API server. Use upgrade-rollback first.'
      - some: lost
        refuse: '{node} has no manifest for {lost}. Use upgrade-rollback first.'
      - some: role=primary,!unapplied,!all.pending
        refuse: 'The whole control plane is already at {target}.'
      - some: control-plane,!kubeadm-ready
        refuse: 'Install kubeadm {target} on {node}.'
      - some: role=primary
        warn: 'kubeadm overwrites manual edits to the manifests and to the kubelet configuration. Upgrade the kubelets yourself afterward.'
    steps:
      - snapshot
      - upgrade
      - nodes: role=primary,unapplied
        text: 'Run kubeadm upgrade apply on {node}.'
        run: etcd={option.etcd-upgrade}; kubeadm upgrade apply {target} --yes --etcd-upgrade="${etcd:-true}" --ignore-preflight-errors={option.ignore-preflight-errors}
        seconds: 1800
      - nodes: pending
        text: 'Run kubeadm upgrade node on {node}.'
        run: etcd={option.etcd-upgrade}; kubeadm upgrade node --etcd-upgrade="${etcd:-true}" --ignore-preflight-errors={option.ignore-preflight-errors}; require_version {target}
        seconds: 1800
      - ready
    verify:
      says: 'etcd and the API server are healthy'
      command: require_version {target}; verify_cluster {all.client}
      stable: 10

  upgrade-rollback:
    order: 90
    notNeeded: 'no upgrade was interrupted'
    title: 'Roll back an interrupted upgrade'
    effect: 'Restores the control plane manifests that kubeadm saved. etcd keeps its version and its data.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd, recovery-upgrade]
    inspect:
      - inspect_node; inspect_etcd; inspect_upgrade
      - label incomplete test "$(words {all.inspected} | wc -w)" -lt {registered}
      - inspect_target "$(words {all.configured} {option.version} | xargs | cut -d ' ' -f 1)" {all.configured} {kubeadm} {kubelet}
    roles: [upgrade, cluster]
    options:
      - id: version
        title: 'Previous version, such as v1.33.4; used only if the API is down'
    checks:
      - cluster
      - upgrade
      - none: target
        refuse: 'The API is down, so the previous version is unknown. Set the option version. The manifests have {all.versions}.'
      - none: pending
        refuse: 'The whole control plane is already at {target}.'
      - some: unsaved
        refuse: '{node} has no saved manifest of {unsaved} for {target}. If kubeadm has already recorded the new version, use upgrade-finish.'
      - some: kubelet-newer
        refuse: 'The kubelet on {node} is newer than {target}. Downgrade it, or use upgrade-finish.'
      - some: role=primary
        warn: 'Objects and fields that only the newer API server knows may be lost.'
    steps:
      - snapshot
      - upgrade
      - nodes: pending
        text: 'Restore these manifests of {target} on {node}: {outdated}'
        run: restore_manifests {target} {outdated}; require_version {target}
    verify:
      says: 'etcd and the API server are healthy'
      command: require_version {target}; verify_cluster {all.client}
      stable: 10
