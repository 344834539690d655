fixes:
  empty-large-file:
    causes: [disk-full-eviction, etcd-disk-full]
    if:
      all:
        - host.disposable-file exists
        # An emptied file keeps its inode.
        - not (host.etcd-inodes-used-percent at least 99 and host.etcd-disk-used-percent below 90)
    title: Empty the log or core dump that fills the disk on {node}
    effect: The contents of the file are lost. The kubelet restarts; containers keep running.
    risk: high
    interrupts: [kubelet]
    ask: {id: remove, question: 'Which file can be emptied?', candidates: ['{list.subject}'], notes: host.disposable-file}
    paths: [/var/log/**, /var/crash/**, /var/lib/systemd/coredump/*, /var/lib/apport/coredump/*, /var/lib/docker/containers/*/*, /core*]
    actions:
      - {use: empty-file, with: {path: '{option.remove}'}}
      # Otherwise, it keeps DiskPressure and its taint, or delays the start of etcd, for five more minutes.
      - restart-kubelet
    verify:
      command: |
        {use:kubelet-is-up}
        df -Pk {option.remove} | awk 'NR == 2 { exit $4 < $2 * 0.15 }'
      says: the disk has at least 15% free space, and the kubelet responds
      stable: 10
      within: 90
