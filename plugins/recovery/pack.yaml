# Guided recoveries (ADR 30), and the parts that they share.
commands:
  recovery-node:
    run: !file node.sh
  recovery-etcd:
    run: !file etcd.sh
  recovery-membership:
    run: !file membership.sh
  recovery-members:
    run: !file members.sh
  recovery-snapshot:
    run: !file snapshot.sh
  recovery-join:
    run: !file join.sh
  recovery-certificates:
    run: !file certificates.sh
  recovery-address:
    run: !file address.sh
  recovery-upgrade:
    run: !file upgrade.sh

recoveryParts:
  cluster:
    roles:
      - id: unreachable
        nodes: unreachable
        title: 'Unreachable; not changed'
    checks:
      - some: distribution,distribution!=kubeadm|kubespray
        refuse: '{node} runs {distribution}. This recovery supports only kubeadm and Kubespray.'
      - some: lacks
        refuse: 'Install {lacks} on {node}.'
      - differs: ca
        refuse: '{node} has a different cluster CA. Specify the nodes of one cluster only.'
      - some: duplicate
        refuse: '{node} has several manifests for {duplicate}. Move the copies out of {path.manifests}.'
      - some: role=primary,responds,!tools
        refuse: '{node} needs either ctr and the etcd image, or etcd, etcdctl and etcdutl in PATH.'
      - some: role=primary,responds,!space
        refuse: 'Free up disk space on {node}: five times the size of the etcd data plus 400 MB is required.'

  etcd:
    checks:
      - none: etcd
        refuse: 'None of these nodes is an etcd member. Specify the control plane and etcd nodes.'
      - some: role,custom
        refuse: 'etcd on {node} has a separate WAL directory, a remapped data directory or a nonstandard peer URL. Recover it manually.'
      - some: etcd,role,!tools
        refuse: '{node} needs either ctr and the etcd image, or etcd, etcdctl and etcdutl in PATH.'
      - some: role,mismatch
        refuse: 'etcd, etcdctl and etcdutl in PATH on {node} must have the same minor version as its etcd member.'
      - some: etcd,role,!space
        refuse: 'Free up disk space on {node}: five times the size of the etcd data plus 400 MB is required.'
      - some: etcd-expired
        refuse: 'An etcd certificate on {node} has expired or is unreadable. Run the recovery "certificates" first.'

  snapshot:
    steps:
      - nodes: role=primary,responds
        text: 'Take and verify an etcd snapshot on {node}.'
        run: take_snapshot

  saved-snapshot:
    options:
      - id: snapshot
        required: true
        title: 'Absolute path of the snapshot on one of the etcd nodes'
      - id: node
        title: 'Hostname of that node, if several have a file with this path'

  majority:
    roles:
      - id: primary
        nodes: quorum
        title: 'Healthy member; changes the membership'
    checks:
      - differs: quorum
        refuse: 'These nodes form separate etcd clusters. Stop etcd on the outdated members first.'
      - none: majority
        refuse: 'The other members are not a healthy majority. Specify all etcd nodes; if the quorum is lost, use etcd-quorum.'

  # A member that was not inspected is up if its machine answers anyone in any way.
  absent:
    checks:
      - some: running
        refuse: 'The machines of these etcd members are running, but could not be inspected: {running}. Add them to the nodes. If they are a healthy majority, use etcd-member for the failed member.'
      - some: answered
        refuse: 'These etcd members answer this computer, but not {node}: {answered}. Fix the network between them, and add them to the nodes. If they are a healthy majority, use etcd-member for the failed member.'
      - some: answers,all.absent
        refuse: '{node} answers, but could not be inspected, and may be an etcd member. Fix the login, then connect again. If it is part of a healthy majority, use etcd-member.'
      # A member that has lost its data no longer knows the others.
      - some: answers,all.rebuild
        refuse: '{node} answers, but could not be inspected, and may be an etcd member. Fix the login, then connect again. If it is part of a healthy majority, use etcd-member.'

  rebuild:
    options:
      - id: fenced
        title: 'Missing members that you have powered off or disconnected for good, separated by commas'
      - id: members
        title: 'All etcd members, separated by commas; needed only if no node has a record of them'
    roles:
      - id: member
        nodes: rebuild,etcd
        title: 'Rejoins with an empty data directory; raft index {index}'
      - id: client
        nodes: rebuild,control-plane
        title: 'Its control plane is restarted'
    checks:
      - some: rebuild,role,stranger
        refuse: 'etcd on {node} belongs to a different cluster than on {primary.node}. Specify the nodes of one etcd cluster only.'
      - some: rebuild,api,!all.leader
        refuse: 'The API serves data, so etcd has a quorum on nodes that could not be inspected. Add them, and use etcd-member for a single member.'
      - some: rebuild,role=primary,unknown
        refuse: 'These etcd members do not answer: {unknown}. They may be cut off by a network fault and still accept writes: then fix the network, add them to the nodes, and use etcd-member. Only if their machines are lost and stay down, set the option fenced={absent-names}.'
      - some: rebuild,role=primary,unrecorded,!option.members
        refuse: 'No node has a complete record of the etcd members, so others may be running. Add the other control plane and etcd nodes; if they are a healthy majority, use etcd-member. If there are no others, set the option members={all.name}.'
      - some: rebuild,role=primary,unlisted
        refuse: 'These etcd members are neither among the nodes nor fenced: {unlisted}. Add them to the nodes.'
      - some: rebuild,role=primary,unrecorded
        warn: 'You have declared that etcd has no other members than {option.members}. If another one is running, you will have two clusters.'
      - some: rebuild,role=primary,absent,option.delete-nodes!=yes
        warn: 'You have declared these members fenced: {absent-names}. Writes that only they hold will be lost. Bring them back one at a time with etcd-member: together they could form a second cluster.'
      - some: unreachable
        warn: '{node} is unreachable and will not be changed.'
    steps:
      - nodes: rebuild,role=primary
        text: 'On {node}, check the etcd version and that the missing members are down.'
        run: require_rebuild_possible {absent}
      - nodes: rebuild,role=member
        text: 'Check that the etcd tools run on {node}.'
        run: need_tools

  stop:
    steps:
      - nodes: rebuild,role=primary|member|client
        text: 'Stop etcd and the control plane on {node}.'
        run: stop_control_plane
        undo: start_control_plane
      - nodes: rebuild,control-plane
        text: 'Check on {node} that no other etcd serves the API.'
        run: require_api_down

  survivor:
    options:
      - id: source
        title: 'Member to rebuild from (default: the most recent one that responds)'
    checks:
      - some: rebuild,moved-aside
        refuse: 'An unfinished recovery has moved the etcd data on {node} aside. Rename the latest member.before-* to member first.'
      - none: role=primary
        refuse: 'No matching member has etcd data. The members are {all.name}. If all data is lost, use etcd-restore.'
      - some: rebuild,role=primary
        warn: 'etcd is rebuilt from {node}. Writes that it had not seen committed will be lost, even if another member acknowledged them. If it was lagging, these can be many.'
    steps:
      - nodes: rebuild,data,!learner
        text: 'Open a copy of the etcd data on {node} and read its revision.'
        run: report_revision
      - nodes: rebuild,role=primary
        receive: data,!learner
        text: 'Check that {node} has the most recent data, and prepare a one-member cluster from it.'
        run: require_most_recent; prepare_cluster "$KEEP/latest.db" {peer}

  new-cluster:
    steps:
      - pointOfNoReturn: 'From here on, etcd accepts writes with its new membership. A rollback would lose them.'
      - nodes: rebuild,etcd
        text: 'On {node}, check that no old member has started again.'
        run: require_fenced {absent}; require_data_unchanged
      - nodes: rebuild,etcd
        text: 'Move the old etcd data aside on {node}.'
        run: move_data_aside
      - nodes: rebuild,role=primary
        text: 'Start the new etcd cluster and the control plane on {node}.'
        run: start_new_cluster
      - nodes: role=member
        text: 'Add {node} as a learner, promote it, and start its control plane.'
        run: join_cluster {primary.client}
      - nodes: role=client
        text: 'Start the control plane on {node}.'
        run: start_control_plane

  ready:
    steps:
      - nodes: control-plane
        text: 'Wait for the control plane on {node}.'
        run: await_control_plane

  kubeadm:
    options:
      - id: ignore-preflight-errors
        title: 'Preflight checks that kubeadm may ignore, separated by commas'
