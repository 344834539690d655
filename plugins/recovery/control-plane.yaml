recoveries:
  control-plane-node:
    order: 50
    notNeeded: 'all checked nodes respond'
    title: 'Replace a control plane node'
    effect: 'Removes a dead node from etcd and Kubernetes, and joins a prepared machine in its place. The other nodes keep serving.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd, recovery-members, recovery-join]
    inspect:
      - inspect_node; inspect_etcd; inspect_replacement {option.member} {option.replacement}
      - label majority has_majority {primary.peers} {all.voter}; echo "silent=$(silent_members {primary.members} {all.voter})"
      - inspect_vacated {primary.dead}; test -z {replacement} || inspect_copies {primary.files} {primary.pods}
      - inspect_absent {primary.dead} {all.vacated} {option.member}
    options:
      - id: member
        required: true
        title: 'Name of the dead node'
      - id: replacement
        title: 'Hostname of the new machine, with kubeadm, the kubelet and a runtime installed (default: only remove)'
      - kubeadm
    roles:
      - majority
      - id: new
        nodes: replacement,option.replacement
        title: 'Joins as a control plane node'
      - cluster
    checks:
      - some: distribution=k3s|rke2
        refuse: "{distribution} has its own procedure. On {node}, run:\nkubectl delete node {option.member}\nThen install the new server with the same {path.kubelet-settings}, with \"server:\" pointing to {node}."
      - some: distribution=kubespray
        refuse: "Kubespray provisions its nodes. Run:\nansible-playbook -b -i INVENTORY remove-node.yml -e node={option.member} -e reset_nodes=false -e allow_ungraceful_removal=true\nThen replace the node in the inventory, and run cluster.yml."
      - cluster
      - etcd
      - majority
      - some: role=primary,!api
        refuse: '{node} cannot reach the API through {path.admin-kubeconfig}. Fix that first.'
      - some: role=primary,!dead,silent
        refuse: 'The missing etcd member is {silent}, not {option.member}.'
      - some: role=primary,!dead,!registered,!option.replacement
        refuse: '{option.member} is neither an etcd member nor a control plane node that is NotReady.'
      - some: alive
        refuse: '{option.member} is still running. Power it off, or fix it with etcd-member.'
      - absent
      - some: option.replacement,!all.replacement
        refuse: 'No reachable node has the hostname {option.replacement}. Add the new machine to the nodes.'
      - several: replacement
        refuse: 'Several nodes claim the hostname {option.replacement}.'
      - some: replacement,!blank
        refuse: '{node} has already joined a cluster, or has etcd data. Use a clean machine.'
      - some: replacement,uncopied
        refuse: 'The control plane needs files that kubeadm does not copy. Copy them from {primary.node} to {node} first: {uncopied}'
      - some: replacement,!minor
        refuse: 'Install kubeadm {primary.minor} on {node}.'
      - differs: minor
        refuse: 'The nodes have different Kubernetes versions: {all.minor}.'
      - some: replacement,!primary.shared-endpoint
        refuse: 'kubeadm needs a controlPlaneEndpoint to join a control plane node.'
      - some: replacement,other-pods
        warn: '{node} will not run these static pods of {primary.node} unless you add them: {other-pods}'
      - some: role=primary
        warn: 'By continuing, you confirm that {option.member} is powered off. Its pods will be deleted. Update your load balancer afterward.'
    steps:
      - snapshot
      - nodes: role=new
        text: 'Create a key on {node} to receive the join credentials.'
        run: request_join
      - pointOfNoReturn: 'A removed member cannot return with its old data.'
      - nodes: role=primary
        text: 'Remove {option.member} from etcd and Kubernetes.'
        run: need_tools; require_fenced {absent}; retry 60 remove_member {option.member}; retry 60 kube delete node --ignore-not-found -- {option.member}
      - nodes: role=primary,option.replacement
        receive: role=new
        text: 'Create join credentials on {node}, encrypted for the new machine.'
        run: grant_join {shared-endpoint}
      - nodes: role=new
        receive: role=primary
        text: 'Run kubeadm join on {node}.'
        run: join_node {primary.peer} {option.ignore-preflight-errors}
      - nodes: role=primary,option.replacement
        text: 'Revoke the join credentials.'
        run: retry 60 revoke_join
      - nodes: role=new
        text: 'Wait for the control plane on {node}.'
        run: await_control_plane
    verify:
      says: 'etcd and the API server are healthy'
      command: verify_cluster {client}
      stable: 10

  address-change:
    order: 60
    notNeeded: 'the addresses match the configuration'
    title: 'Recover from an IP address change'
    effect: 'Updates manifests, certificates, kubeconfigs, etcd and ConfigMaps. If etcd has lost its quorum, it is rebuilt. If you can, restore the old address instead.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd, recovery-members, recovery-certificates, recovery-address, kubeconfig-copies]
    inspect:
      - inspect_node; inspect_addresses {option.addresses}; inspect_source {option.source}
      - has_majority {primary.peers} {all.voter} || { echo rebuild=yes; echo rank={index}; }; inspect_vacated {all.members},{all.initial}
      - inspect_kinship {peer},{members},{initial} {primary.peer},{primary.members},{primary.initial}
      - test -z {rebuild} || inspect_rebuild {all.members} {all.initial} {all.peer},{all.vacated} {option.fenced} {all.recorded}
      - inspect_declared {option.members} {all.name},{option.fenced}
      - test -n {malformed} || { inspect_unassigned {option.addresses} {all.address}; inspect_files {option.addresses} {rebuild}{moved}; }
    options:
      - id: addresses
        required: true
        title: 'IPv4 addresses as OLD=NEW, separated by commas'
      - survivor
      - rebuild
    roles:
      - id: primary
        nodes: data,eligible,!learner
        highest: [votes, rank]
        title: 'Source; raft index {index}'
      - rebuild
      - id: moved
        nodes: moved
        title: 'Moves to {address}'
      - id: other
        nodes: joined
        title: 'References to the old addresses are updated'
      - cluster
    checks:
      - some: distribution=k3s|rke2
        refuse: 'On {distribution}, update node-ip, tls-san and server in {path.kubelet-settings}. Then follow the procedure that etcd-member shows, or etcd-quorum if most servers have moved.'
      - some: malformed
        refuse: 'Specify IPv4 addresses as OLD=NEW, separated by commas. Each address may appear only once.'
      - cluster
      - etcd
      - none: moved
        refuse: 'No control plane node is configured with one of the old addresses.'
      - some: unassigned
        refuse: '{node} does not have the address {unassigned}.'
      - some: unknown-address
        refuse: 'No reachable node has the address {unknown-address}.'
      - some: external,control-plane
        refuse: '{node} has no key for {external}. Issue the certificates with your external CA.'
      - some: role=primary,!control-plane
        refuse: 'This recovery requires etcd on the control plane nodes.'
      - some: role=primary,!rebuild,!votes
        refuse: 'etcd has a quorum without {node}. Remove the option source.'
      - survivor
      - absent
      - rebuild
      - some: role=primary
        warn: 'Update these yourself: load balancers (also nginx-proxy), DNS, CNI settings, your inventory, other copies of the kubeconfig, and nodes that are not listed.'
    steps:
      - snapshot
      - rebuild
      - nodes: moved
        text: 'Back up and update the kubelet configuration on {node}.'
        run: change_kubelet_address {option.addresses} {files}
        undo: restore_files
      - stop
      - nodes: role=moved
        text: 'Stop etcd and the control plane on {node}.'
        run: stop_control_plane
        undo: start_control_plane
      - survivor
      - nodes: role,files
        text: 'Back up and update these files on {node}: {files}'
        run: change_addresses {option.addresses} {files}
        undo: restore_files
      - new-cluster
      - nodes: role=moved,etcd
        text: 'Update the peer URL of {node} in etcd.'
        run: need_tools; endpoint={primary.client}; retry 60 update_member
      - nodes: role=moved
        text: 'Start the control plane on {node}.'
        run: start_control_plane
      - nodes: role=primary|other
        text: 'Restart the kubelet and the controllers on {node} if files have changed.'
        run: restart_clients
      - ready
      - nodes: role=primary
        text: 'Update the ConfigMaps kubeadm-config, kube-proxy and cluster-info.'
        run: update_config_maps {option.addresses}
      - nodes: role
        text: 'On {node}, update the server in the kubeconfig of the login account.'
        run: change_login_kubeconfig {option.addresses} || echo 'update ~/.kube/config yourself'
    verify:
      says: 'etcd and the API server are healthy'
      command: verify_cluster {all.client} {all.peer}; require_fenced {absent}
      stable: 10

  certificates:
    order: 70
    purpose: renewal
    title: 'Renew certificates'
    effect: 'Renews the control plane and kubelet certificates on all nodes, and re-signs an expired CA with its key. The control plane restarts, one node at a time.'
    scripts: [recovery-node, etcd-records, recovery-membership, recovery-etcd, recovery-snapshot, recovery-certificates, kubeconfig-copies]
    inspect:
      - inspect_node; inspect_etcd; inspect_certificates
      - inspect_vacated {all.members}; test -z {leader} || echo serving={peer}; test -z {expiring-ca} || inspect_restarts
      - test -z {etcd-expired} || inspect_absent {all.members} {all.peer},{all.vacated} ''
      - test {peers} = "$(echo {peers} | tr -d ,)" || echo "silent=$(silent_members {members} {all.serving})"
    roles:
      - id: primary
        nodes: control-plane
        title: 'Signs the CA and kubelet certificates'
      - id: other
        nodes: joined
        title: 'Gets new certificates'
      - cluster
    checks:
      - some: distribution=k3s
        refuse: "k3s has its own procedure. On each server in turn, starting with {node}, run:\nsystemctl stop {unit.kubelet}\nk3s certificate rotate --data-dir {path.data}\nsystemctl start {unit.kubelet}\nThen restart the agents."
      - some: distribution=rke2
        refuse: "RKE2 has its own procedure. On each server in turn, starting with {node}, run:\nsystemctl stop {unit.kubelet}\nrke2 certificate rotate --data-dir {path.data}\nsystemctl start {unit.kubelet}\nThen restart the agents."
      - cluster
      - none: control-plane
        refuse: 'Specify all control plane nodes.'
      - some: etcd-service,etcd-expired
        refuse: 'kubeadm does not manage the etcd certificates on {node}. Renew them with the tool that installed etcd.'
      - none: expiring
        refuse: 'No certificate on these nodes expires within 30 days.'
      - some: external,control-plane
        refuse: '{node} has no key for {external}. Issue the certificates with your external CA.'
      - some: chained
        refuse: '{chained} on {node} is a bundle or an intermediate CA. Renew it with its issuer.'
      - some: running
        refuse: 'The etcd member {running} is running, and its certificates must be renewed together with those of {node}. Specify all control plane nodes.'
      - some: control-plane,!kubeadm
        refuse: 'Install kubeadm on {node}.'
      - some: unrotated
        refuse: 'The kubelet on {node} does not use {path.kubelet-client-cert}. Correct {path.kubelet-kubeconfig} first.'
      - some: role=primary
        warn: 'Make sure that the clocks of the nodes are correct. Nodes that are not listed, and other copies of the kubeconfig, keep their old certificates.'
      - some: role=primary,all.leader,all.silent
        warn: 'These etcd members are down or not listed: {all.silent}. Without them, etcd may lose its quorum, and the API is down, while each node restarts.'
      - some: expiring-ca
        warn: 'The CA is re-signed for 10 years. Restart the pods that use the API yourself, except those of the workloads that the last step names.'
    steps:
      - snapshot
      - nodes: role
        text: 'Back up the certificates and kubeconfigs on {node}.'
        run: back_up_certificates
        undo: restore_files
      - nodes: role=primary
        receive: role
        text: 'Sign the expiring CA and kubelet certificates on {node}.'
        run: sign_certificates {due}
      - nodes: role,due
        receive: role=primary
        text: 'Replace the expiring certificates in these files on {node}: {due}'
        run: install_certificates {due}
      - nodes: control-plane,renewals
        text: 'Run kubeadm certs renew on {node} for {renewals}.'
        run: renew_control_plane {renewals}
      - pointOfNoReturn: 'From here on, the cluster runs with the new certificates and distributes them.'
      # Members without a vote come first, so that they can count toward the quorum when the others restart.
      - nodes: control-plane,!leader
        text: 'Restart etcd and the control plane on {node}.'
        run: restart_control_plane ''
      - nodes: control-plane,leader
        text: 'Restart etcd and the control plane on {node}, and wait until it serves again.'
        run: restart_control_plane yes
      - ready
      - nodes: '!control-plane'
        text: 'Restart the kubelet on {node}.'
        run: discard_serving_certificate; restart_kubelet
      - nodes: joined
        text: 'Check that the kubelet on {node} can authenticate.'
        run: retry 120 kubelet_authenticates
      - nodes: control-plane
        text: 'On {node}, update the copies of admin.conf that root and the login account have.'
        run: refresh_copies || echo 'update ~/.kube/config yourself'
      - nodes: role=primary,expiring-ca
        text: 'Publish the CA in cluster-info.'
        run: publish_ca
      - nodes: role=primary,expiring-ca,all.restarts
        text: 'Restart these workloads in kube-system: {all.restarts}'
        run: restart_workloads {all.restarts}
    verify:
      says: 'etcd and the API server are healthy'
      command: verify_cluster {all.client} {all.peer}
      stable: 10
