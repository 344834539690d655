cause: kubelet-config-invalid
component: kubelet
title: kubelet config file is invalid or missing
sentence: 'The kubelet on {node} exits at startup: {path.kubelet-config} cannot be loaded'
object:
  - {if: kubelet.config-present is false, file: '{path.kubelet-config}', actual: missing, expected: present}
  - if: seen kubelet.log.config-field
    setting: '{seen.field}'
    in: '{path.kubelet-config}'
    actual: invalid
    sentence: 'The kubelet on {node} exits at startup: it rejects {seen.field} in its configuration'
  - {file: '{path.kubelet-config}', actual: invalid, expected: valid}
messages:
  - 'failed to load kubelet config file ... failed to decode'
  - 'failed to validate kubelet configuration'
  - 'open {path.kubelet}/config.yaml: no such file or directory'
  - 'kubelet.service: Main process exited, code=exited, status=1/FAILURE'
why: 'The kubelet exits immediately if its config file is missing, has bad indentation or has a value of the wrong type.'
impact: The kubelet is in a restart loop. The node is NotReady, and its pods are not started or restarted.
diagnosis: >-
  The kubelet keeps restarting. Its config file cannot be parsed, is reported as invalid in the log, or is missing even
  though kubelet.conf exists.
proof:
  all:
    - any:
        - kubelet.config-error exists
        - seen kubelet.log.config-invalid
        - all:
            - kubelet.config-present is false
            - any:
                - fact: kubelet.part
                  subject: file {path.kubelet-kubeconfig}
                  is: present
                - kubelet.server exists
    - any: [kubelet.unit-sub is auto-restart, kubelet.restarts at least 3 and kubelet.started at least now-30s]
excludedBy:
  any:
    - kubelet.healthz is ok or check kubelet.installed is degraded
    - all: ['host.filesystem[{path.kubelet}] exists', kubelet.config-present is false, check kubelet.client-certificate is failed]
supports:
  - moderate: seen kubelet.log.config-load-failed
  - strong: seen kubelet.log.config-invalid
  - moderate: kubelet.config-error exists
  - strong: seen kubelet.log.config-absent and kubelet.server exists
contradicts:
  - moderate: seen kubelet.log.endpoint-empty
  - strong: kubelet.healthz is ok
prior: 0.2
decidedBy: [kubelet.config, kubelet.journal]
steps:
  - text: Find the invalid config line reported in the kubelet log.
    command: journalctl -u {unit.kubelet} -n 20 --no-pager | grep -i config
  - text: >-
      Back up the kubelet config and fix the invalid line. If the file is missing, kubeadm can regenerate it from the cluster configuration once the
      API is up.
    command: cp -an {path.kubelet-config} /root/kubelet-config.before; vi {path.kubelet-config}
    risk: Changes one line in the kubelet config.
  - text: Restart the kubelet.
    command: systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
sources: [https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/]

signatures:
  kubelet.log.config-field:
    component: kubelet
    health: degraded
    title: The kubelet rejects a value in its config file
    in: [kubelet.journal*]
    pattern: '(?:into Go struct field KubeletConfiguration\.|kubelet configuration, error: invalid configuration: )(?P<field>[a-z]+[A-Z][\w.]*) '

  kubelet.log.config-load-failed:
    component: kubelet
    health: degraded
    title: The kubelet could not load its config file
    in: [kubelet.journal*, apiserver.log]
    pattern: (?i)"?failed to load kubelet config file"?,? (?:err=|error)[^\n]{0,200}[a-z.](?:…|\.{3}|>)?\s*$
