cause: multus-delegate-missing
component: cni
title: Multus is the primary CNI plugin, but the plugin it delegates to is missing
sentence: 'Multus on {node} is called for every pod, but one of its dependencies is missing: no pod gets a network'
object:
  - {if: cni.multus-part is missing, file: '{subject}', actual: missing, expected: present}
  - {program: multus-daemon, actual: unreachable}
messages:
  - 'plugin type="multus" ... failed (add): ... failed to find plugin'
  - 'dial unix ...multus.sock: connect: no such file or directory'
why: >-
  00-multus.conf sorts before all other configs, so the runtime calls Multus for every pod that does not use hostNetwork. Multus hands network setup
  to the plugin set in its "clusterNetwork" or "delegates" field. In thick plugin mode, it does this through a daemon socket. If the network plugin
  was replaced, or Multus was deleted but its config remained, these references break. The daemon's own pod may then wait for the network it should
  provide.
impact: All new pods on the node that need the pod network are stuck in ContainerCreating.
diagnosis: >-
  The Multus config depends on something that is missing from the node, such as the clusterNetwork file or the daemon
  socket.
proof: cni.multus-part is missing
supports:
  - strong: cni.multus-part is missing
  - strong: seen cni.multus.no-daemon
prior: 0.2
decidedBy: [cni.multus, cni.config]
steps:
  - text: Check that the files referenced by 00-multus.conf exist.
    command: ls -l {path.cni-config} /run/multus; grep -o '"clusterNetwork"[^,]*' {path.cni-config}/00-multus.conf
  - text: >-
      If you still need Multus, restart its pods after the cluster network plugin has written its config. They
      regenerate 00-multus.conf.
    command: kubectl -n kube-system delete pod -l app=multus --field-selector spec.nodeName={node}
    risk: New pods on this node cannot start until Multus has restarted.
  - text: >-
      If you do not need Multus, move 00-multus.conf out of the CNI config directory so that the next config is used.
    command: mv {path.cni-config}/00-multus.conf /root/
    risk: Pods lose their secondary interfaces when recreated.
sources:
  - https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/docs/thick-plugin.md
  - https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/docs/configuration.md

checks:
  cni.multus:
    component: cni
    title: Multus dependencies
    outcomes:
      - {if: cni.multus-part is missing, failed: 'Multus config references a missing dependency: {subject}'}
      - {if: cni.multus-part is present, healthy: 'Multus dependencies are present'}
      - {if: cni.multus-part does not exist, healthy: 'Multus is not in use or has no missing dependencies'}
    otherwise: {unknown: 'No data on Multus dependencies'}

facts:
  cni.multus-part:
    type: text
    from: [cni.multus]
    pattern: ^multus-part (?P<subject>\S+ \S+) (?P<value>present|missing)$

probes:
  cni.multus:
    component: cni
    writer: root
    title: Plugins that Multus delegates to
    ask: ls -l {path.cni-config} {path.cni-config}/multus.d
    run: !file multus.sh
    privilege: root
    seconds: 3
    kilobytes: 8

signatures:
  cni.multus.no-daemon:
    component: cni
    title: Multus shim cannot reach the Multus daemon
    in: ['*']
    pattern: '\(shim\): [^\n]{0,200}(?:dial unix \S*multus\.sock|multus\.sock: connect)[^\n]{0,40}(?:no such file|connection refused)'
