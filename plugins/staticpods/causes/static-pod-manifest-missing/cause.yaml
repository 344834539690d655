cause: static-pod-manifest-missing
component: static-pods
title: Control plane static pod manifest is missing
sentence: '{node} has no manifest for {static-pods.no-manifest} in {static-pods.directory}'
object:
  - {file: '{path.manifests}/{static-pods.no-manifest}.yaml', actual: missing, expected: present}
  - {file: '{path.manifests}'}
messages:
  - 'The connection to the server ... was refused - did you specify the right host or port?'
  - 'Failed to connect to 127.0.0.1 port 10259'
why: >-
  The kubelet runs static pods only from its manifests directory. Moving a manifest out (as a backup, or in an aborted upgrade) stops the component
  and everything that depends on it.
impact: >-
  The component does not run on this node. With a single control plane node, the API is down, new pods stay Pending, or
  workloads are not reconciled, depending on the component.
diagnosis: >-
  A component expected on this control plane node has no manifest in the static pod directory and is not running.
proof:
  any:
    - all:
        - static-pods.no-manifest is etcd
        - static-pods.expected[etcd] is true
        - static-pods.running[etcd] is false
        - static-pods.control-plane is true
    - all:
        - static-pods.no-manifest is kube-apiserver
        - static-pods.expected[kube-apiserver] is true
        - static-pods.running[kube-apiserver] is false
        - static-pods.control-plane is true
    - all:
        - static-pods.no-manifest is kube-controller-manager
        - static-pods.expected[kube-controller-manager] is true
        - static-pods.running[kube-controller-manager] is false
        - static-pods.control-plane is true
    - all:
        - static-pods.no-manifest is kube-scheduler
        - static-pods.expected[kube-scheduler] is true
        - static-pods.running[kube-scheduler] is false
        - static-pods.control-plane is true
excludedBy: kubelet.config-error exists or static-pods.control-plane is false
supports:
  - if: {all: [seen static-pods.log.other-directory, seen apiserver.log.refused or seen kubelet.log.api-refused]}
    weight: 2
  - if:
      any:
        - static-pods.no-manifest is etcd and static-pods.control-plane is true
        - static-pods.no-manifest is kube-apiserver and static-pods.control-plane is true
        - static-pods.no-manifest is kube-controller-manager and static-pods.control-plane is true
        - static-pods.no-manifest is kube-scheduler and static-pods.control-plane is true
    weight: 2
  - if:
      all:
        - static-pods.listed is kube-apiserver
        - not static-pods.listed is etcd
        - any: [seen apiserver.log.etcd-unreachable within 10 minutes]
    weight: 2.4
  - if:
      all:
        - static-pods.listed is kube-controller-manager
        - not static-pods.listed is kube-apiserver
        - any: [seen apiserver.log.refused within 10 minutes, seen kubelet.log.api-refused within 10 minutes]
    weight: 2.4
  - {if: seen static-pods.log.mirror-deleted within 10 minutes, weight: 1.6}
  - if:
      any:
        - all:
            - static-pods.listed is kube-apiserver
            - not static-pods.listed is kube-scheduler
            - seen scheduler.text.no-answer
        - all:
            - static-pods.listed is kube-apiserver
            - not static-pods.listed is kube-controller-manager
            - seen controller-manager.text.no-answer
    weight: 3
contradicts:
  - if:
      all:
        - static-pods.listed is etcd
        - static-pods.listed is kube-apiserver
        - static-pods.listed is kube-controller-manager
        - static-pods.listed is kube-scheduler
    weight: 3
prior: 0.3
decidedBy: [static-pods.manifests, static-pods.control-plane]
repair:
  # The API server's manifest may have had settings that kubeadm does not know, such as its encryption.
  - if: {all: ['kubelet.static-pod-path matches ^{path.manifests}/?$', 'static-pods.has-manifest[kube-apiserver] is true', 'static-pods.running[kube-apiserver] is true']}
    changes:
      - {if: 'static-pods.no-manifest[kube-scheduler] exists', file: '{path.manifests}/kube-scheduler.yaml', do: regenerate}
      - {if: 'static-pods.no-manifest[kube-controller-manager] exists', file: '{path.manifests}/kube-controller-manager.yaml', do: regenerate}
  - if: {all: [kubelet.static-pod-path exists, 'not kubelet.static-pod-path matches ^{path.manifests}/?$', apiserver.manifest-file is present]}
    setting: staticPodPath
    in: '{path.kubelet-config}'
    to: '{path.manifests}'
steps:
  - text: 'Search for the manifest: kubeadm keeps backups in {path.kubernetes}/tmp.'
    command: find {path.kubernetes} /root {path.kubelet} -name '*.yaml' -newermt '-400 days'
  - text: >-
      Restore the manifest. If there is no backup, regenerate it: kubeadm init phase etcd local, or kubeadm init phase
      control-plane NAME.
    command: kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={$.data.ClusterConfiguration}' > /root/kubeadm.yaml && name={static-pods.no-manifest}; kubeadm init phase control-plane ${name#kube-} --config /root/kubeadm.yaml
    risk: >-
      Pass the cluster's configuration to kubeadm, or the manifest will differ from the original. Data in
      {path.etcd-data} is preserved.
  - text: Verify that the container starts within 2 minutes.
    command: crictl ps
sources:
  - https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/

checks:
  static-pods.present:
    component: static-pods
    title: Control plane manifests
    showsHealth: true
    outcomes:
      - if: static-pods.control-plane is true and static-pods.directory-missing is true
        failed: The manifests directory {static-pods.directory} does not exist
      - if:
          all:
            - static-pods.no-manifest[etcd] exists
            - static-pods.expected[etcd] is true
            - static-pods.control-plane is true
        failed: No etcd manifest in {static-pods.directory}
      - if:
          all:
            - static-pods.no-manifest[kube-apiserver] exists
            - static-pods.expected[kube-apiserver] is true
            - static-pods.control-plane is true
        failed: No kube-apiserver manifest in {static-pods.directory}
      - if:
          all:
            - static-pods.no-manifest[kube-controller-manager] exists
            - static-pods.expected[kube-controller-manager] is true
            - static-pods.control-plane is true
        failed: No kube-controller-manager manifest in {static-pods.directory}
      - if:
          all:
            - static-pods.no-manifest[kube-scheduler] exists
            - static-pods.expected[kube-scheduler] is true
            - static-pods.control-plane is true
        failed: No kube-scheduler manifest in {static-pods.directory}
      - if: static-pods.has-manifest[kube-apiserver] is true and static-pods.control-plane is true
        healthy: All expected manifests are present
    otherwise: {unknown: Could not determine which manifests this node should have}

facts:
  static-pods.directory: {type: text, from: [static-pods.manifests]}
  static-pods.directory-missing: {type: bool, from: [static-pods.manifests]}
  static-pods.expected: {type: bool, from: [static-pods.control-plane]}
  static-pods.no-manifest: {type: text, from: [static-pods.manifests]}

signatures:
  apiserver.log.etcd-unreachable:
    component: apiserver
    health: degraded
    title: kube-apiserver cannot reach etcd
    pattern: '(?:grpc|addrConn|etcd|storage|clientconn)[^\n]*dial tcp (?P<addr>\S+:2379): (?:(?:connect|getsockopt): connection refused|i/o timeout)|dial tcp \S+:2379: (?:connect|getsockopt): connection refused|[Uu]nable to create storage backend|error while dialing: dial tcp \S+:2379'

  controller-manager.text.no-answer:
    component: controller-manager
    title: kube-controller-manager is not responding on its port
    in: ['*']
    pattern: '^curl: \(7\) Failed to connect to (?:127\.0\.0\.1|localhost|::1) port (?:10257|10252)\b'

  static-pods.log.mirror-deleted:
    component: static-pods
    health: degraded
    title: kubelet is deleting a control plane pod whose manifest was removed
    in: [kubelet.journal*]
    pattern: Failed deleting a mirror pod[^\n]*(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler)-

  static-pods.log.other-directory:
    component: static-pods
    health: degraded
    title: kubelet staticPodPath differs from the kubeadm manifests directory
    in: [kubelet.config, kubelet.journal*, kubelet.flags]
    pattern: '^\s*staticPodPath: *\"?/(?:etc/kubelet\S*|etc/kubernetes/?\"?\s*$|etc/kubernetes/[a-ln-z]\S*|var/\S+|opt/\S+|root\S*|home/\S*|tmp\S*|srv/\S*|usr/\S*)|--pod-manifest-path[= ]/(?:etc/kubelet|var/|opt/|tmp|root|home)\S*'
