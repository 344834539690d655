# Only for cred/passwd: keys and CAs may have been replaced on purpose.
fixes:
  move-k3s-passwd-file:
    causes: [k3s-files-newer-than-datastore]
    if: seen kubelet.log.k3s-newer-passwd within 10 minutes
    title: Move {seen.file} to the backup directory
    effect: The service restarts and restores the file from the datastore.
    risk: moderate
    interrupts: [kubelet]
    paths: ['{path.data}/server/cred/passwd']
    affects: ['*']
    actions:
      - setAside: '{seen.file}'
        text: Move server/cred/passwd to the backup directory.
        risk: 'Authentication changes: the join tokens in the datastore become valid again, and those only in this file stop working.'
      - restart-kubelet
    verify:
      command: systemctl is-active --quiet {unit.kubelet}
      says: the server has started and keeps running
      stable: 20
      within: 180
