cause: kubelet-resolvconf-missing
component: kubelet
title: kubelet resolvConf points to a missing resolv.conf
sentence: 'The kubelet on {node} cannot create a sandbox: {kubelet.resolv-conf-missing} does not exist'
object:
  - {file: '{kubelet.resolv-conf-missing}', actual: missing, expected: present}
  - {file: '{seen.file}', actual: missing, expected: present}
  - {setting: resolvConf, in: '{path.kubelet-config}'}
messages:
  - 'Failed to create pod sandbox: open /run/systemd/resolve/resolv.conf: no such file or directory'
  - 'Could not open resolv conf file'
why: >-
  The kubelet reads the resolvConf file for every pod that uses the node's DNS, including control plane pods. kubeadm selects the systemd-resolved
  file if that service was running at node setup. If the service is off (for example, on another distribution or with a copied config), no sandboxes
  or containers are created.
impact: Sandbox creation fails, so new pods stay in ContainerCreating. Control plane static pods are also affected.
diagnosis: >-
  The file set in resolvConf does not exist. The kubelet is either running or has logged an error about that file.
proof:
  all: [kubelet.resolv-conf-missing exists, seen kubelet.log.resolv-conf or kubelet.unit-active is active]
excludedBy: kubelet.named-file[resolvConf] is present
supports:
  - strong: seen kubelet.log.resolv-conf
  - moderate: seen kubelet.log.resolv-conf-gone
  - strong: kubelet.resolv-conf-missing exists
contradicts:
  - strong: kubelet.named-file[resolvConf] is present
prior: 0.2
explains: [static-pods, cni, kube-proxy, tigera-operator]
decidedBy: [kubelet.named-files, kubelet.config, kubelet.journal]
# A resolver on the loopback address would make CoreDNS forward to itself.
repair: {if: 'network.nameserver exists and not network.nameserver matches ^127\.', setting: resolvConf, in: '{path.kubelet-config}', to: /etc/resolv.conf}
steps:
  - text: Check resolvConf and which resolv.conf files exist.
    command: grep -i resolvConf {path.kubelet-config}; ls -lL /run/systemd/resolve/resolv.conf /etc/resolv.conf
  - text: Start systemd-resolved.
    command: systemctl enable --now systemd-resolved
    risk: DNS resolution on the node may change.
  - text: Or back up the kubelet config and set resolvConf to an existing file.
    command: 'cp -a {path.kubelet-config} /root/kubelet-config.before && sed -i ''s#^resolvConf:.*#resolvConf: /etc/resolv.conf#'' {path.kubelet-config}'
    risk: Changes one line in the kubelet config.
  - text: Restart the kubelet and verify that sandboxes are created.
    command: systemctl restart {unit.kubelet}; sleep 20; crictl pods
    risk: The kubelet restarts; running pods are not affected.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/#known-issues
  - https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/

checks:
  kubelet.resolv-conf:
    component: kubelet
    title: kubelet resolv.conf
    outcomes:
      - if: kubelet.resolv-conf-missing exists
        failed: The resolvConf file {kubelet.resolv-conf-missing} does not exist
      - {if: 'kubelet.named-file[resolvConf] is present', healthy: 'The file set in resolvConf exists'}
    otherwise: {unknown: 'The kubelet''s resolv.conf path is unknown'}

facts:
  kubelet.resolv-conf-missing:
    type: text
    from: [kubelet.named-files]
    pattern: ^resolvConf missing (?P<value>/\S+)

signatures:
  kubelet.log.resolv-conf-gone:
    component: kubelet
    title: A shell command reports that resolv.conf does not exist
    in: [kubelet.installed]
    pattern: '(?:cannot access|cat:|stat:|ls:) *''?(?P<file>/[^''\s:]*resolv\.conf)''?: No such file or directory'
