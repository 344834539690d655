commands:
  recovery-worker:
    run: !file worker.sh

recoveries:
  worker-node:
    order: 55
    purpose: routine
    title: 'Join a worker node'
    effect: 'Joins a prepared machine with a new token, which is revoked afterward. The other nodes keep serving.'
    scripts: [recovery-node, recovery-etcd, recovery-members, recovery-join, recovery-worker]
    inspect:
      - inspect_node; inspect_worker {option.node}; label may-reset is_named {option.reset}
    options:
      - id: node
        required: true
        title: 'Hostname of the new machine, with kubeadm, the kubelet and a runtime installed'
      - id: reset
        title: 'The same hostname, to set aside the files of an unfinished kubeadm init or join'
      - kubeadm
    roles:
      - id: primary
        nodes: api
        title: 'Creates and revokes the token'
      - id: new
        nodes: new
        title: 'Joins as a worker node'
    checks:
      - some: distribution,distribution!=kubeadm
        refuse: '{node} runs {distribution}. Add the node with its installer.'
      - cluster
      - none: new
        refuse: 'No reachable node has the hostname {option.node}. Add the new machine to the nodes.'
      - several: new
        refuse: 'Several nodes claim the hostname {option.node}.'
      - none: role=primary
        refuse: 'Add a control plane node whose API server responds.'
      - some: role=primary,taken
        refuse: 'The cluster already has a running node named {option.node}.'
      - some: role=primary,!public-endpoint
        refuse: 'kubeadm needs the ConfigMap cluster-info in kube-public to join a node.'
      - some: new,etcd-data
        refuse: '{node} has etcd data, and may be the control plane of another cluster. Use a clean machine.'
      - some: new,has-pods
        refuse: '{node} has pods, and joining would delete their local data. Save what you need, and run kubeadm reset there.'
      - some: new,leftovers,!may-reset
        refuse: '{node} has files from an earlier kubeadm init or join. To set them aside, set the option reset={option.node}.'
      - some: new,!minor
        refuse: 'Install kubeadm and the kubelet {primary.minor} on {node}.'
      - differs: minor
        refuse: 'The nodes have different Kubernetes versions: {all.minor}.'
    steps:
      - nodes: role=new
        text: 'Create a key on {node} to receive the join credentials.'
        run: request_join
      - nodes: role=new,leftovers
        text: 'Stop the kubelet on {node}, and move these into the backups: {leftovers}'
        run: set_leftovers_aside {leftovers}
        undo: restore_leftovers
      - nodes: role=primary
        receive: role=new
        text: 'Create a token on {node} that lasts one hour, encrypted for the new machine.'
        run: grant_worker {public-endpoint}
        undo: revoke_token
      - nodes: role=new
        receive: role=primary
        text: 'Run the preflight checks of kubeadm join on {node}.'
        run: check_worker {option.ignore-preflight-errors}
        seconds: 120
      - pointOfNoReturn: 'From here on, the cluster schedules pods on the new node. To remove it, drain it and run kubeadm reset.'
      - nodes: role=new
        text: 'Run kubeadm join on {node}.'
        run: join_worker {option.ignore-preflight-errors}
      - nodes: role=primary
        text: 'Revoke the join credentials.'
        run: retry 60 revoke_token
    verify:
      says: 'the new node is registered and reports its status'
      command: node_reports {all.new}
      stable: 5
