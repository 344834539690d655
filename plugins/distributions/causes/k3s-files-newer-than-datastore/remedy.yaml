# For cred/passwd alone: keys and CAs may have been replaced on purpose.
remedies:
  k3s-passwd-aside:
    causes: [k3s-files-newer-than-datastore]
    if: seen kubelet.log.k3s-newer-passwd within 10 minutes
    title: Set {seen.file} aside
    effect: The service restarts and writes the file anew from the datastore.
    risk: moderate
    interrupts: [kubelet]
    paths: ['{path.data}/server/cred/passwd']
    affects: ['*']
    actions:
      - setAside: '{seen.file}'
        text: Move the file of passwords to the backups.
        risk: 'Authentication changes: the join tokens in the datastore become valid again, and those only in this file stop working.'
      - restart-kubelet
    verify:
      command: systemctl is-active --quiet {unit.kubelet}
      says: the server has started and keeps running
      stable: 20
      within: 180
