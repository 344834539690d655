# Changes to add-ons.jsonl, for tst_addons.
# adds: workloads.unbound-user ClusterRoleBinding system:coredns system:serviceaccount:kube-system:coredns
# a binding loses its subject
- {kind: ClusterRoleBinding, metadata: {name: 'system:coredns'}, roleRef: {name: 'system:coredns'}, subjects: [name: 'system:nodes']}
# adds:
# another binding grants the same role
- {kind: ClusterRoleBinding, metadata: {name: 'system:coredns'}, roleRef: {name: view}}
- {kind: ClusterRoleBinding, metadata: {name: dns}, roleRef: {name: 'system:coredns'}, subjects: [{namespace: kube-system, name: coredns}]}
# adds: workloads.altered-role ClusterRole system:kube-scheduler system:kube-scheduler
# the rules of a role are edited
- {kind: ClusterRole, metadata: {name: 'system:kube-scheduler', managedFields: [{manager: kubectl-edit, fieldsV1: {'f:rules': {}}}]}}
# adds: coredns.service-mistake targetPort 5353
# the Service sends queries to another port
- kind: Service
  metadata: {name: kube-dns, namespace: kube-system}
  spec: {selector: {k8s-app: kube-dns}, ports: [{port: 53, protocol: UDP, targetPort: 5353}]}
# adds: coredns.service-mistake ports: no 53/UDP
# the Service has only TCP
- kind: Service
  metadata: {name: kube-dns, namespace: kube-system}
  spec: {selector: {k8s-app: kube-dns}, ports: [{port: 53, protocol: TCP, targetPort: 53}]}
# adds: coredns.service-mistake selector also matches Deployment kube-system/exporter
# other pods are behind the Service
- kind: Deployment
  metadata: {name: exporter, namespace: kube-system}
  spec: {template: {metadata: {labels: {k8s-app: kube-dns}}, spec: {containers: [ports: [containerPort: 9100]]}}}
  status: {readyReplicas: 1}
- {kind: Deployment, metadata: {name: web, namespace: kube-system}, status: {readyReplicas: 1}}
# adds: coredns.missing-plugin health 8080 | coredns.corefile-mistake it listens on .:1053, not on port 53
# CoreDNS listens on another port
- kind: ConfigMap
  metadata: {name: coredns, namespace: kube-system}
  data: {Corefile: ".:1053 {\nready\nkubernetes cluster.local\nforward . /etc/resolv.conf\n}"}
# adds:
# the Corefile imports its plugins
- {kind: ConfigMap, metadata: {name: coredns, namespace: kube-system}, data: {Corefile: ".:53 {\nimport plugins\n}"}}
