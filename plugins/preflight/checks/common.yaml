checks:
  preflight.drain:
    component: kubelet
    before: [upgrade, reboot]
    title: 'Node drain'
    outcomes:
      - if: 'preflight.node-name same as preflight.budget[*] of any node'
        failed: 'The drain would hang, because a PodDisruptionBudget allows too few disruptions or overlaps another: {other.subject}'
      - if: 'preflight.node-name same as preflight.unmanaged[*] of any node'
        failed: 'Pods without a controller stop the drain, or are lost with --force: {other.subject}'
      - if: 'preflight.node-name same as preflight.local-image[*] of any node'
        failed: 'These pods cannot move, because their image was imported only on this node: {other.subject}'
      - if: 'preflight.dead-webhook exists on any node'
        failed: 'A webhook that must admit evictions or pod bindings has no endpoints: {preflight.dead-webhook}'
      - if: 'preflight.layer-data exists'
        failed: 'A database is outside the volumes of its pod, and is deleted with the container: {preflight.layer-data}'
      - if: 'preflight.database same as preflight.drained-pod[*] of any node'
        failed: 'The drain deletes a database in an emptyDir volume of {other.subject}'
      - if: 'preflight.redis same as preflight.drained-pod[*] of any node'
        degraded: 'The drain deletes the Redis data of {other.subject}, which is safe only for a cache'
      - if: 'preflight.node-name same as preflight.node[*] of any node and preflight.cluster-read exists on any node'
        healthy: 'No PodDisruptionBudget blocks the drain'
    otherwise: {unknown: 'This node was not found through the API server: include a control plane node'}
    steps:
      - text: 'Add replicas or relax the budget. Save the manifests of pods without a controller.'
        command: 'kubectl get pdb -A'
      - text: 'If a webhook is named, restore its Service or delete its configuration. Copy local images and data to the other nodes or to persistent storage.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/']

  preflight.replicas:
    component: kubelet
    before: [upgrade, reboot]
    title: 'Last replicas'
    outcomes:
      - if: 'preflight.node-name same as preflight.last-replica[*] of any node'
        degraded: 'All ready replicas are on this node: {other.subject}'
      - if: 'preflight.node-name same as preflight.node[*] of any node and preflight.cluster-read exists on any node'
        healthy: 'Its workloads have ready replicas on other nodes'
    otherwise: {unknown: 'This node was not found through the API server: include a control plane node'}
    steps:
      - text: 'To avoid downtime, start a replica on another node first.'

  preflight.references:
    component: kubelet
    before: [upgrade, reboot]
    title: 'Objects that pods need to start'
    outcomes:
      - if: 'preflight.node-name same as preflight.missing-object[*] of any node'
        failed: 'A pod cannot start again without {other.subject}'
      - if: 'preflight.change is reboot and preflight.unauthorized exists on any node'
        failed: 'A restarted add-on has no access to the API: {preflight.unauthorized}'
      - if: 'preflight.node-name same as preflight.failed-mount[*] of any node'
        degraded: 'The kubelet recently failed to refresh a volume of a running pod (FailedMount), so the pod may not start again: {other.subject}'
      - if: 'preflight.node-name same as preflight.node[*] of any node and preflight.cluster-read exists on any node'
        healthy: 'Their ConfigMaps, Secrets and ServiceAccounts exist'
    otherwise: {unknown: 'This node was not found through the API server: include a control plane node'}
    steps:
      - text: 'Restore the object while the pod still has its values.'

  preflight.quorum:
    component: etcd
    before: [upgrade, reboot]
    stops: true
    title: 'etcd quorum without this member'
    outcomes:
      - if: 'etcd.members is 1'
        degraded: 'This is the only member: the API is unavailable while it restarts'
      - if: 'etcd.spare-voters below 1'
        failed: 'etcd loses its quorum without this member: {etcd.members-answering} of {etcd.members} members respond'
      - if: 'etcd.spare-voters at least 1'
        healthy: 'The other members keep the quorum'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Plan for API downtime, or continue when at least three members are healthy.'
    sources: ['https://etcd.io/docs/v3.6/faq/']

  preflight.restart:
    component: kubelet
    before: [upgrade, reboot]
    title: 'Service restart'
    outcomes:
      - if: 'preflight.cannot-start exists'
        failed: 'A service cannot start again, because this is missing or invalid: {preflight.cannot-start}'
      # kubeadm mounts the PKI directory at the same path in its pods.
      - if: 'static-pods.absent-file contains /pki/'
        failed: 'A control plane component cannot start again without {static-pods.absent-file}'
      - if: 'preflight.lost-configuration exists'
        failed: 'Configuration in use was deleted or overridden on disk: {preflight.lost-configuration}'
      - if: 'preflight.pending-setting exists'
        failed: 'The next start applies a setting that is not in effect now: {preflight.pending-setting}'
      - if: 'preflight.changed matches "[.](?:yaml|conf) .kubelet.$" and preflight.kubelet-saved differs from preflight.kubelet-running of any node and preflight.node-name same as preflight.configz-read[*] of any node'
        failed: 'The kubelet configuration on disk differs from the running one: {subject}'
      - if: 'preflight.moved-volume exists'
        failed: 'A restarted container loses its data, because the mounted directory is no longer at {preflight.moved-volume}'
      - if: >-
          (preflight.addon-invalid[coredns] exists on any node and preflight.addon-edited[coredns] exists on any node)
          or (preflight.addon-invalid[kube-proxy] exists on any node and preflight.addon-edited[kube-proxy] exists on any node)
        failed: 'CoreDNS or kube-proxy cannot start with its edited configuration: {preflight.addon-invalid}'
      - if: 'preflight.config-until older than apiserver.version or preflight.config-until older than preflight.target'
        failed: 'A control plane configuration file uses a removed API version: {subject}'
      - if: 'check kubelet.swap is degraded'
        failed: 'Swap is on, so the kubelet cannot start again'
      - if: 'preflight.not-validated exists'
        unknown: 'This configuration can load code, so it is not validated as root, and validation without root was not possible: {preflight.not-validated}'
      - if: 'preflight.services-read exists'
        healthy: 'Nothing that a service needs is missing or invalid'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Correct or roll back the change. Then restart that service by itself, while you can still watch it.'

  preflight.edits:
    component: kubelet
    before: [upgrade, reboot]
    title: 'Edits since the last start'
    outcomes:
      - if: 'preflight.changed exists'
        unknown: 'The next start uses a configuration or binary that has not run yet: {preflight.changed}'
      - if: >-
          preflight.addon-edited[kube-proxy] exists on any node
          or (preflight.addon-edited[coredns] exists on any node and not preflight.addon-reloads[coredns] exists on any node)
        unknown: '{preflight.addon-edited} was edited after its pods started'
      - if: 'preflight.node-name same as preflight.stale-configmap[*] of any node'
        degraded: 'A pod restarts with a ConfigMap that was edited after it started: {other.subject}'
      - if: 'preflight.services-read exists'
        healthy: 'The configuration on disk is the one that is running'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Correct or roll back the change. Then restart that service by itself, while you can still watch it.'

  preflight.expiry:
    component: certificates
    before: [certificates]
    title: 'Certificate expiry'
    outcomes:
      - if: 'certificate.validity is expired'
        failed: '{subject} has expired'
      - if: 'check certificates.expire-soon is degraded'
        failed: 'A certificate expires within three weeks'
      - if: 'check certificates.served-is-current is degraded'
        degraded: 'A component still serves an older certificate than the one on disk'
      - if: 'certificate.days-left[*] below 21'
        degraded: '{subject} expires within three weeks'
      - if: 'check certificates.not-expired is healthy'
        healthy: 'No certificate expires within three weeks'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Renew the certificates on each control plane node, then restart its static pods.'
        command: 'kubeadm certs renew all'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/']

  preflight.expiry-coverage:
    component: certificates
    before: [certificates]
    title: 'All nodes'
    outcomes:
      - if:
          any:
            - every preflight.listed-node same as kubelet.client-name[*] of any node
            - every preflight.listed-node same as host.host-name[*] of any node
        healthy: 'Every node of the cluster was checked'
      - if: 'preflight.listed-node exists'
        unknown: 'Some nodes of the cluster were not checked'
      - if: 'preflight.listed-node exists on any node'
        healthy: 'A control plane node has the list of nodes'
      - if: 'apiserver.server-cert is present on any node'
        degraded: 'The API server did not list the nodes, so the result covers only those that you specified'
      - if: 'check certificates.not-expired is healthy'
        unknown: 'No control plane node was checked'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Run the check on all nodes of the cluster.'
        command: 'kubectl get nodes -o wide'

  upgrade.certificates:
    component: apiserver
    before: [upgrade]
    title: 'Certificates that kubeadm renews'
    outcomes:
      - if: 'preflight.renews-for-one-year exists and certificate.days-left[{path.apiserver-cert}] above 400'
        failed: 'The upgrade replaces a long-lived API server certificate with one that is valid for one year'
      - if: 'preflight.short-validity exists'
        failed: 'The renewed certificates expire within three weeks: certificateValidityPeriod is {preflight.short-validity}'
      - if: 'preflight.control-plane-read exists'
        healthy: 'The upgrade does not shorten their validity'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Set certificateValidityPeriod in kubeadm-config, or upgrade with --certificate-renewal=false.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/']
