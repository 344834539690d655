recoveries:
  etcd-snapshot:
    order: 10
    purpose: backup
    title: 'Take an etcd snapshot'
    effect: 'Saves a snapshot under /var/lib/gordian/fixes on the node and verifies it with a test restore, or by its checksum if etcdutl is missing. It contains every Secret. Nothing is interrupted.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd]
    inspect: [inspect_node; inspect_etcd]
    options:
      - id: download
        title: 'New file on this computer to copy the snapshot to'
    roles:
      - id: primary
        nodes: responds,!learner
        highest: [votes]
        title: 'Source; raft index {index}'
    checks:
      - some: distribution=k3s
        refuse: "k3s has its own procedure. On {node}, run:\nk3s etcd-snapshot save --data-dir {path.data}"
      - some: distribution=rke2
        refuse: "RKE2 has its own procedure. On {node}, run:\nrke2 etcd-snapshot save --data-dir {path.data}"
      - cluster
      - none: role=primary
        refuse: 'etcd does not respond on any of these nodes. Diagnose the cluster first.'
      - differs: quorum
        refuse: 'These nodes form separate etcd clusters. Specify only the node to back up.'
      - some: role=primary,!quorum
        warn: '{node} has no quorum, so its snapshot may lack recent writes.'
      - some: option.download
        warn: '{option.download} will contain every Secret of the cluster. It is not redacted.'
    steps: [snapshot]
    verify:
      says: 'etcd still responds'
      command: http "$endpoint/version" >/dev/null
      stable: 1

  etcd-snapshot-download:
    order: 15
    purpose: download
    title: 'Download an etcd snapshot'
    effect: 'Copies a snapshot from a node to this computer, if its checksum is valid. It contains every Secret. Nothing is interrupted.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd, recovery-members, recovery-snapshot]
    inspect:
      - inspect_node; inspect_etcd; inspect_snapshot {option.snapshot} {option.node}
    options:
      - saved-snapshot
      - id: download
        required: true
        title: 'New file on this computer to copy the snapshot to'
    roles:
      - id: primary
        nodes: snapshot
        title: 'Has the snapshot'
    checks:
      - none: role=primary
        refuse: 'No etcd node has {option.snapshot}. Upload the snapshot to one of them, and specify its absolute path.'
      - differs: snapshot
        refuse: '{option.snapshot} differs between the nodes. Name the node whose file you mean.'
      - some: snapshot,!intact
        refuse: '{option.snapshot} fails its checksum: it is damaged, or was not made by etcdctl snapshot save.'
      - some: option.download
        warn: '{option.download} will contain every Secret of the cluster. It is not redacted.'
    steps:
      - nodes: role=primary
        text: 'Offer {option.snapshot} on {node} for download.'
        run: trusted {option.snapshot}; ln -sf {option.snapshot} "$KEEP/download"
    verify:
      says: 'The snapshot on the node is still intact'
      command: is_intact {option.snapshot}
      stable: 1

  etcd-snapshot-upload:
    order: 17
    purpose: upload
    title: 'Upload an etcd snapshot'
    effect: 'Copies a snapshot from this computer to /var/lib/gordian/fixes on an etcd node, from where you can restore it. Nothing is interrupted.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd, recovery-members]
    inspect:
      - inspect_node; inspect_etcd; inspect_source {option.node}
    options:
      - id: upload
        required: true
        title: 'Snapshot file on this computer'
      - id: node
        title: 'Hostname of the etcd node that gets it'
    roles:
      - id: primary
        nodes: etcd,eligible
        title: 'Gets the snapshot'
    checks:
      - none: role=primary
        refuse: 'The snapshot must go to an etcd node. Add one to the nodes, or check the hostname.'
    steps:
      - nodes: role=primary
        text: 'Copy {option.upload} to {node}, and verify its checksum.'
        run: keep_upload
    verify:
      says: 'The snapshot on the node is still intact'
      command: is_intact "$KEEP/uploaded.db"
      stable: 1

  etcd-quorum:
    order: 20
    notNeeded: 'etcd has its quorum'
    title: 'Recover etcd quorum'
    effect: 'Rebuilds etcd from a surviving member. Use it only if the other members cannot be started again. Workloads keep running.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd, recovery-members]
    inspect:
      - inspect_node; inspect_etcd; inspect_source {option.source}; echo rebuild=yes
      - inspect_vacated {all.members},{all.initial}; inspect_kinship {peer},{members},{initial} {primary.peer},{primary.members},{primary.initial}
      - inspect_rebuild {all.members} {all.initial} {all.peer},{all.vacated} {option.fenced} {all.recorded}
      - inspect_declared {option.members} {all.name},{option.fenced}
    options:
      - survivor
      - rebuild
      - id: delete-nodes
        title: '"yes" to delete the Nodes of the missing members, so that their pods start elsewhere'
    roles:
      - id: primary
        nodes: data,eligible,!learner
        highest: [responds, index]
        title: 'Survivor; raft index {index}'
      - rebuild
      - cluster
    checks:
      - some: distribution=k3s
        refuse: "k3s has its own procedure. Stop {unit.kubelet} on all servers. On the most recent one, remove \"server:\" from {path.kubelet-settings} and run:\ncp -a {path.etcd-data} /root/etcd.backup\nk3s server --cluster-reset\nsystemctl start {unit.kubelet}\nThen, on each other server:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
      - some: distribution=rke2
        refuse: "RKE2 has its own procedure. Stop {unit.kubelet} on all servers. On the most recent one, remove \"server:\" from {path.kubelet-settings} and run:\ncp -a {path.etcd-data} /root/etcd.backup\nrke2 server --cluster-reset\nsystemctl start {unit.kubelet}\nThen, on each other server:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
      - cluster
      - etcd
      - some: quorum,eligible
        refuse: 'etcd on {node} has a quorum. To replace a single member, use etcd-member. If {node} has formed an empty cluster, name the survivor with the option source.'
      - several: quorum
        refuse: 'Several members have a quorum. To replace the other one, use etcd-member. If their data is wrong, stop etcd on them first.'
      - some: quorum
        warn: 'etcd on {node} has a quorum. It will be stopped, and its data replaced.'
      - survivor
      - absent
      - rebuild
      - some: role=primary,absent,option.delete-nodes=yes
        warn: 'The Nodes {absent-names} are deleted, and writes that only they hold will be lost. Their machines must stay powered off: their pods start elsewhere, and they would register again without their taints. Replace them with control-plane-node.'
    steps:
      - snapshot
      - rebuild
      - nodes: role=primary
        text: 'Check that {node} still has no quorum.'
        run: require_no_quorum
      - stop
      - survivor
      - new-cluster
      - ready
      # Pods of a StatefulSet would otherwise wait for their node forever.
      - nodes: role=primary,control-plane,absent,option.delete-nodes=yes
        text: 'Save and delete the Nodes {absent-names}, so that their pods start elsewhere.'
        run: require_fenced {absent}; retry 60 delete_nodes {absent-names} {absent}
    verify:
      says: 'etcd and the API server are healthy'
      command: verify_cluster {all.client} {all.peer}; require_fenced {absent}
      stable: 10

  etcd-restore:
    order: 30
    purpose: restore
    title: 'Restore etcd from a snapshot'
    effect: 'Returns all Kubernetes objects to their state in the snapshot. The current data is moved aside. The API is down meanwhile, and newer pods are then stopped.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd, recovery-members, recovery-snapshot]
    inspect:
      - inspect_node; inspect_etcd; inspect_snapshot {option.snapshot} {option.node}; inspect_encryption; echo rebuild=yes
      - inspect_vacated {all.members},{all.initial},{all.saved}; inspect_kinship {peer},{members},{initial} {primary.peer},{primary.members},{primary.initial},{primary.saved}
      - inspect_rebuild {all.members},"$(former_members {all.saved} {all.name})" {all.initial} {all.peer},{all.vacated} {option.fenced} {all.recorded}
      - inspect_declared {option.members} {all.name},{option.fenced}
      - test -z {snapshot} || label other-cipher needs_other_cipher {option.snapshot} {all.ciphers}
    options:
      - saved-snapshot
      - rebuild
    roles:
      - id: primary
        nodes: etcd,snapshot
        title: 'Restores the snapshot'
      - rebuild
      - cluster
    checks:
      - some: distribution=k3s
        refuse: "k3s has its own procedure. Stop {unit.kubelet} on all servers. On the one with the snapshot, run:\ncp -a {path.etcd-data} /root/etcd.backup\nk3s server --cluster-reset --cluster-reset-restore-path={option.snapshot}\nsystemctl start {unit.kubelet}\nThen, on each other server:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
      - some: distribution=rke2
        refuse: "RKE2 has its own procedure. Stop {unit.kubelet} on all servers. On the one with the snapshot, run:\ncp -a {path.etcd-data} /root/etcd.backup\nrke2 server --cluster-reset --cluster-reset-restore-path={option.snapshot}\nsystemctl start {unit.kubelet}\nThen, on each other server:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
      - cluster
      - etcd
      - none: role=primary
        refuse: 'No etcd node has {option.snapshot}. Upload the snapshot to one of them, and specify its absolute path.'
      - differs: snapshot
        refuse: '{option.snapshot} differs between the nodes. Name the node whose file you mean.'
      - some: snapshot,!intact
        refuse: '{option.snapshot} fails its checksum: it is damaged, or was not made by etcdctl snapshot save.'
      - some: snapshot,!kubernetes
        refuse: '{option.snapshot} contains no Kubernetes data.'
      - some: role=primary,!same-ca
        warn: 'The CA of this cluster was not found in the snapshot. Make sure that it is not from another cluster.'
      - some: role=primary
        warn: 'All writes after the snapshot will be lost. Its file is dated {modified}. Encrypted resources need the encryption keys of that time.'
      - some: role=primary,other-cipher,all.control-plane,!all.ciphers-unread
        warn: 'The snapshot has resources that are encrypted with a key that no API server here has. They will be unreadable until you add that key to the encryption configuration.'
      - some: etcd,!quorum,all.quorum
        warn: 'Other members have a quorum without {node}. If their data is right, use etcd-member instead, which loses no writes.'
      - absent
      - rebuild
    steps:
      - rebuild
      - nodes: role=primary
        text: 'Restore the snapshot into a new directory on {node}, with a revision bump.'
        run: prepare_from_file {option.snapshot} {snapshot}
      - stop
      - new-cluster
      - ready
    verify:
      says: 'etcd and the API server are healthy'
      command: verify_cluster {all.client} {all.peer}; require_fenced {absent}
      stable: 10

  etcd-member:
    order: 40
    notNeeded: 'no member is failing'
    title: 'Replace an etcd member'
    effect: 'Removes a member with lost, damaged or outdated data, and adds it again on the same node. The other members keep serving.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd, recovery-members]
    inspect:
      - inspect_node; inspect_etcd
      - if is_named {option.member}; then echo target={client}; label serving test -n {quorum}; not_a_voter; fi
      - label majority has_majority {primary.peers} {all.voter}; test -z {target} || echo target-peer={peer}
    options:
      - id: member
        required: true
        title: 'Member name or hostname'
    roles:
      - majority
      - id: member
        nodes: etcd,target
        title: 'Rejoins with an empty data directory; raft index {index}'
    checks:
      - some: distribution=k3s|rke2
        refuse: "{distribution} has its own procedure. Stop {unit.kubelet} on {option.member}. On a healthy server, run:\nkubectl delete node {option.member}\nThen, on {option.member}, set \"server:\" in {path.kubelet-settings} and run:\nmv {path.data}/server/db {path.data}/server/db.old\nsystemctl start {unit.kubelet}"
      - cluster
      - etcd
      - none: role=member
        refuse: '{option.member} is not among the reachable members ({all.name}). If its node is gone, use control-plane-node.'
      - majority
      - some: serving
        warn: 'etcd on {node} has a leader. If it has formed a separate cluster, the writes to that cluster will be lost.'
    steps:
      - snapshot
      - nodes: role=member
        text: 'Check that the etcd tools run on {node}.'
        run: need_tools
      - nodes: role=member
        text: 'Stop etcd and the control plane on {node}.'
        run: stop_control_plane
        undo: start_control_plane
      - nodes: role=member,data
        text: 'Check that {node} has no data that is newer than the cluster.'
        run: require_not_ahead {primary.client}
      - pointOfNoReturn: 'A removed member cannot return with its old data.'
      - nodes: role=primary
        text: 'Remove {option.member} from etcd.'
        run: need_tools; retry 60 remove_member {all.target-peer}
      - nodes: role=member
        text: 'Move the old etcd data aside on {node}.'
        run: move_data_aside
      - nodes: role=member
        text: 'Add {node} as a learner, promote it, and start its control plane.'
        run: join_cluster {primary.client}; retry 60 etcd_healthy {client}
      - ready
    verify:
      says: 'etcd and the API server are healthy'
      command: verify_cluster {client},{all.target} {peer},{all.target-peer}
      stable: 10
