cause: kubelet-kubeconfig-path-wrong
component: kubelet
title: kubelet kubeconfig path is wrong
sentence: The kubelet's kubeconfig path on {node} is a directory or a missing file
object: {flag: --kubeconfig, in: kubelet}
messages:
  - 'failed to run Kubelet: invalid kubeconfig: error loading config file'
  - 'invalid kubeconfig: stat ... no such file or directory'
why: >-
  --kubeconfig or --bootstrap-kubeconfig points to a directory or a nonexistent path, so the kubelet cannot locate the
  API server and exits.
impact: The kubelet cannot locate the API server and exits. The node is NotReady or never registers.
diagnosis: The kubelet logs that its kubeconfig is a directory or does not exist.
supports:
  - strong: seen kubelet.log.kubeconfig-directory
prior: 0.35
decidedBy: [kubelet.unit-files, kubelet.flags, kubelet.kubeconfig]
steps:
  - text: Compare the kubeconfig flags in the unit with the files on disk.
    command: systemctl cat {unit.kubelet} | grep -n kubeconfig; ls -ld {path.kubernetes}/*.conf
  - text: Point --kubeconfig or --bootstrap-kubeconfig to the correct file and restart the kubelet.
    command: systemctl daemon-reload && systemctl restart {unit.kubelet}
    risk: Running pods are not affected.
sources:
  - https://kubernetes.io/docs/reference/command-line-tools-reference/kubelet/
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/

signatures:
  kubelet.log.kubeconfig-directory:
    component: kubelet
    title: The kubeconfig is a directory or does not exist
    in: ['*']
    pattern:
      - '(?:kubeconfig|error loading config file)[^\n]*(?:read (?P<file>/\S+?): is a directory)'
      - 'invalid kubeconfig: (?:stat|open) (?P<other>\S+?): no such file'
      - '[Uu]nable to (?:load|read) (?:existing )?(?:bootstrap )?(?:client )?(?:kubeconfig|config) from \\*"?(?P<third>\S+?)\\*"?: [^\n]*(?:is a directory)'
      - '[Cc]ould not load kubeconfig file \S+ [^\n]*(?:is a directory|no such file)'
