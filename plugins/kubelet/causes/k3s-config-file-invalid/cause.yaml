cause: k3s-config-file-invalid
component: kubelet
title: k3s or RKE2 config file is invalid
sentence: The service on {node} cannot read {path.config} or a file in the same directory
object: {file: '{path.config}', actual: invalid}
messages:
  - 'level=fatal msg="yaml: line'
  - 'Job for k3s.service failed because the control process exited with error code'
why: >-
  config.yaml or registries.yaml is invalid YAML, is a directory, or has a key unknown to this version. The service
  exits before any Kubernetes component starts; the last level=fatal line shows the location.
impact: The k3s or RKE2 service exits before starting Kubernetes. The node is NotReady or never registers.
diagnosis: >-
  The service logged a fatal configuration error in the last 30 minutes, such as invalid YAML or an unknown option.
proof: seen kubelet.log.k3s-config and seen kubelet.log.k3s-config within 30 minutes
supports:
  - strong: seen kubelet.log.k3s-config
  - strong: seen kubelet.log.yaml-fatal and (seen host.text.of-k3s or seen host.text.of-rke2)
prior: 0.35
decidedBy: [kubelet.installed]
steps:
  - text: Check the last fatal error in the service log.
    command: journalctl -u k3s -u rke2-server -u k3s-agent -u rke2-agent --no-pager | grep -E 'level=fatal|Usage|not defined' | tail -n 5
  - text: Locate the error with a YAML parser.
    command: for f in /etc/rancher/*/*.yaml; do echo $f; python3 -c 'import sys, yaml; yaml.safe_load(open(sys.argv[1]))' $f; done
  - text: 'Fix the error in {path.config} or the other file that the log names, then start the service.'
    command: systemctl restart {unit.kubelet}
    risk: Running pods are not affected.
sources:
  - https://docs.k3s.io/installation/configuration#configuration-file
  - https://docs.k3s.io/installation/private-registry
  - https://github.com/rancher/rke2/issues/4744
  - https://github.com/k3s-io/k3s/issues/7932

signatures:
  kubelet.log.yaml-fatal:
    component: kubelet
    title: A process exited because of invalid YAML
    in: ['*']
    pattern: '(?:FATA\[\d+\] |panic: )(?:[^\n]{0,80}: )?yaml: (?:line \d+|unmarshal errors)'

  kubelet.log.k3s-config:
    component: kubelet
    title: k3s or RKE2 cannot read its configuration
    in: ['*']
    pattern:
      - 'level=fatal msg=\\*"(?:[^"\n]{0,160}: )?(?:(?P<words>yaml: [^"\n]*)|error (?:unmarshaling|converting) |flag provided but not defined: -|read /etc/rancher/\S+: is a directory|failed to (?:read|parse|load) (?:config|registries|/etc/rancher))'
      - 'level=fatal[^\n]*/etc/rancher/\w+/(?:config|registries)\S*\.ya?ml'
      - '(?:/etc/rancher/\w+/config\S*|registries)\.ya?ml[^\n]*(?:yaml: (?:line \d+|unmarshal errors)|did not find expected|mapping values are not allowed)'
