# The preconditions of fixes and recoveries (ADR 32). Each applies to every plan that causes a disruption in `before`.
# A message is the whole refusal, so it names the node and says what to do.
checks:
  precondition.etcd-flags:
    component: host
    before: [etcd-restart, etcd-write, etcd-membership, kubelet-restart, runtime-restart, resume]
    title: 'etcd flags at the next start'
    outcomes:
      - if:
          all:
            - preflight.forced-cluster exists
            - not preflight.disruption in [etcd-write, etcd-membership]
            - etcd.leading-metric is 1
            - not etcd.peer-count above 0
        healthy: 'etcd has --force-new-cluster, but is the only member'
      - if: 'preflight.forced-cluster exists'
        failed: 'etcd on {node} still has --force-new-cluster, and would drop the other members at its next start. Remove that flag from {preflight.forced-cluster}, then try again'
      - if: 'preflight.etcd-start-read exists'
        healthy: 'etcd does not start with --force-new-cluster'
    otherwise: {unknown: 'The etcd settings on {node} could not be read. Try again'}

  precondition.etcd-storage:
    component: host
    before: [etcd-restart, etcd-write, kubelet-restart, runtime-restart, resume]
    title: 'etcd data at the next start'
    outcomes:
      - if:
          all:
            - preflight.unmounted exists
            - preflight.disruption in [etcd-restart, etcd-write] or not preflight.running is etcd
        failed: '{preflight.unmounted} on {node} is not mounted, so etcd would not use the data on that disk, and the next mount would hide what it writes. Mount it, or remove its /etc/fstab entry or mount unit if the disk is gone'
      - if:
          all:
            - preflight.change is planning
            - preflight.running is etcd
            - preflight.etcd-start-read exists
            - preflight.etcd-data does not exist
            - preflight.disruption is etcd-restart
            - not preflight.disruption is etcd-write
        failed: 'etcd on {node} is running, but its data directory was moved or deleted, so a restart would lose its data. Take a snapshot with the recovery etcd-snapshot first'
      - if: 'preflight.etcd-start-read exists'
        healthy: 'The etcd data is on a mounted file system'
    otherwise: {unknown: 'The mounts on {node} could not be read. Try again'}

  # A plan has its own quorum check, but a rollback may come days later.
  precondition.quorum:
    component: host
    before: [resume]
    title: 'etcd quorum during a restart'
    outcomes:
      - if:
          all:
            - preflight.fix exists
            - preflight.disruption is etcd-restart
            - etcd.leader-metric is 1
            - not etcd.learner-metric is 1
            - etcd.members above 1
            - etcd.spare-voters below 1
        failed: 'etcd would lose its quorum while the member on {node} restarts. Bring the other members back first'
      - if: 'preflight.running-read exists'
        healthy: 'No restart of etcd is known to cost the quorum'
    otherwise: {unknown: 'The services on {node} could not be checked. Try again'}

  # Only the kubelet can start a static pod again. A fix that restarts a failed kubelet is meant for it.
  precondition.kubelet-running:
    component: host
    before: [etcd-restart, apiserver-restart]
    title: 'kubelet for the static pods'
    outcomes:
      - if: 'preflight.running is kubelet or (preflight.fix exists and preflight.disruption is kubelet-restart)'
        healthy: 'The kubelet is running, or the fix restarts it'
      - if: 'kubelet.config-error exists'
        failed: 'The kubelet on {node} cannot start the control plane. Correct its configuration first: {kubelet.config-error}'
      - if: 'preflight.recovery is address-change or (preflight.recovery is certificates and kubelet.client-certificate-expired is true)'
        healthy: 'The recovery corrects the kubelet before it stops a pod'
      - if:
          all:
            - kubelet.unit-load is loaded
            - any:
                - kubelet.unit-active in [failed, activating]
                - kubelet.restarts at least 3 and kubelet.started at least now-30s
                - preflight.fix exists and kubelet.unit-active is inactive
        failed: 'The kubelet on {node} is not running, so nothing would start the control plane again. Diagnose the node and fix the kubelet first'
      - if: 'preflight.running-read exists'
        healthy: 'The kubelet is not known to fail'
    otherwise: {unknown: 'The services on {node} could not be checked. Try again'}

  # A rollback is held to the services that were up before, so it would pass without those that nothing could ask.
  precondition.rollback-check:
    component: host
    before: [etcd-restart, apiserver-restart, kubelet-restart, runtime-restart]
    title: 'Verification of a rollback'
    outcomes:
      - if: 'preflight.change is planning and preflight.no-client exists'
        failed: '{node} has neither curl nor kubectl, so a rollback could not verify the API server or the etcd quorum. Install curl first'
      - if: 'preflight.running-read exists'
        healthy: 'A rollback can be verified'
    otherwise: {unknown: 'The services on {node} could not be checked. Try again'}

  # New certificates take their dates from the node that signs them.
  precondition.clock:
    component: host
    before: [etcd-restart, kubelet-restart]
    title: 'Date for new certificates'
    outcomes:
      - if: 'preflight.recovery is certificates and check time.plausible is failed'
        failed: 'The date on {node} is wrong: {time.now}. Correct its clock first; the certificates may be valid'
    otherwise: {healthy: 'The date is not known to be wrong'}

  # What preflight.restart finds for the kubelet, except for what the fix itself changes.
  precondition.kubelet-restart:
    component: host
    before: [kubelet-restart]
    title: 'kubelet at the next start'
    outcomes:
      - if: 'preflight.running-read exists and not preflight.running is kubelet'
        healthy: 'The kubelet is not running'
      - if: 'kubelet.config-error exists and not preflight.planned-path is {path.kubelet-config}'
        failed: 'The kubelet on {node} would not start again. Correct its configuration first: {kubelet.config-error}'
      - if: 'preflight.cannot-start contains "(kubelet" and not preflight.planned-path contains kubelet'
        failed: 'The kubelet on {node} would not start again, because this is missing or invalid: {preflight.cannot-start}. Correct it first'
      - if: 'check kubelet.swap is degraded and not preflight.planned-path is /etc/fstab and not preflight.planned-path is {path.kubelet-config}'
        failed: 'The kubelet on {node} would not start again, because swap is on. Turn it off first'
      - if:
          all:
            - kubelet.client-certificate-expired is true
            - not preflight.recovery is certificates
            - not preflight.planned-path contains {path.kubelet-pki}
            - not preflight.planned-path is {path.kubelet-kubeconfig}
        failed: 'The kubelet on {node} would not start again, because its client certificate has expired. Run the recovery "certificates" first'
      - if: 'preflight.running-read exists'
        healthy: 'Nothing that the kubelet needs is known to be missing or invalid'
    otherwise: {unknown: 'The services on {node} could not be checked. Try again'}

  precondition.static-pods:
    component: host
    before: [etcd-restart, apiserver-restart]
    title: 'Static pods at the next start'
    outcomes:
      - if:
          all:
            - any:
                - 'static-pods.absent-file[etcd] contains /pki/ and preflight.running is etcd and preflight.disruption is etcd-restart'
                - 'static-pods.absent-file[kube-apiserver] contains /pki/ and preflight.running is kube-apiserver and preflight.disruption is apiserver-restart'
            - not preflight.planned-path contains /pki/
        failed: 'A control plane component on {node} would not start again without {static-pods.absent-file}. Restore that file first'
      - if: 'static-pods.absent-image exists'
        degraded: 'The image {static-pods.absent-image} is not on {node}. Its pod starts again only if the image can be pulled.'
      - if: 'preflight.running-read exists'
        healthy: 'No file or image of a static pod is known to be missing'
    otherwise: {unknown: 'The services on {node} could not be checked. Try again'}

  # The facts of the upgrade.*-edits checks. During an upgrade, the images differ on purpose.
  precondition.kubeadm-settings:
    component: host
    before: [manifest-rewrite]
    title: 'Settings that kubeadm does not know'
    outcomes:
      - if: 'preflight.manifests-edit matches "^--[a-z-]*(admission|audit|auth|cipher|encrypt|etcd-|oidc|service-account|service-cluster|tls-)[a-z-]*: [^<]"'
        failed: 'The manifests that kubeadm writes would lack a protected setting of {node}: {preflight.manifests-edit}. Add it to the kubeadm-config ConfigMap first'
      - if: 'preflight.etcd-edit matches "^(hostPath|--(data-dir|wal-dir|quota|cipher|[a-z-]*-file))"'
        failed: 'The etcd manifest that kubeadm writes would lack a protected setting of {node}: {preflight.etcd-edit}. Add it to the kubeadm-config ConfigMap first'
      - if: 'preflight.manifests-read does not exist or preflight.control-plane-read does not exist'
        unknown: 'The manifests on {node} could not be compared with kubeadm-config. Check that kubeadm upgrade diff works there'
      - if: 'preflight.manifests-edit matches "^(--|spec[.](volumes|containers[^.]*[.](env|resources)))"'
        degraded: 'The manifests that kubeadm writes will lack a manual edit on {node}: {preflight.manifests-edit}'
      - if: 'preflight.etcd-edit exists'
        degraded: 'The etcd manifest that kubeadm writes will lack a manual edit on {node}: {preflight.etcd-edit}'
      - if: 'preflight.manifests-read exists and preflight.control-plane-read exists'
        healthy: 'The manifests match kubeadm-config'
    otherwise: {unknown: 'The manifests on {node} could not be compared with kubeadm-config. Check that kubeadm upgrade diff works there'}

probes:
  preflight.running:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [planning, resume]
    title: 'Services that are up'
    ask: systemctl is-active {unit.kubelet}; crictl ps
    suggest: false
    run: !file running.sh
    privilege: root
    seconds: 30

  preflight.etcd-start:
    component: host
    writer: root
    wave: 4
    when: preflight.change in [planning, resume]
    title: 'Flags and mounts for the next start of etcd'
    ask: grep -e force-new-cluster -e data-dir {path.manifests}/etcd.yaml; findmnt --verify
    suggest: false
    run: !file etcd-start.sh
    privilege: root
    seconds: 30

facts:
  preflight.disruption: {type: text, from: [preflight.plan], pattern: '^disruption (?P<value>\S+)'}
  preflight.fix: {type: text, from: [preflight.plan], pattern: '^fix (?P<value>\S+)'}
  preflight.recovery: {type: text, from: [preflight.plan], pattern: '^recovery (?P<value>\S+)'}
  preflight.planned-path: {type: text, from: [preflight.plan], pattern: '^path (?P<value>.+)'}

  preflight.running: {type: text, from: [preflight.running], pattern: '^up (?P<value>.+)'}
  preflight.no-client: {type: text, from: [preflight.running], pattern: '^no-client (?P<value>.+)'}
  preflight.running-read: {type: text, from: [preflight.running], pattern: '^(?P<value>done)$'}

  preflight.forced-cluster: {type: text, from: [preflight.etcd-start], pattern: '^forced (?P<value>.+)'}
  preflight.etcd-data: {type: text, from: [preflight.etcd-start], pattern: '^data (?P<value>.+)'}
  preflight.unmounted: {type: text, from: [preflight.etcd-start], pattern: '^pending-mount (?P<value>.+)'}
  preflight.etcd-start-read: {type: text, from: [preflight.etcd-start], pattern: '^(?P<value>done)$'}
