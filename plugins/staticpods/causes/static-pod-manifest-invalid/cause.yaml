cause: static-pod-manifest-invalid
component: static-pods
title: Static pod manifest cannot be parsed
sentence: 'A manifest on {node} cannot be parsed: {static-pods.invalid}'
messages:
  - 'Could not process manifest file'
  - 'couldn''t parse as pod'
  - 'The connection to the server ... was refused - did you specify the right host or port?'
why: The kubelet skips files it cannot parse; after the next kubelet restart, the component no longer runs.
impact: The kubelet ignores the manifest. The component stops on this node no later than the next kubelet restart.
diagnosis: >-
  A file in the manifests directory fails to parse, or the kubelet logged a manifest parse error in the last minute.
# The kubelet validates more than the syntax, and repeats its error every 20 seconds.
proof: static-pods.invalid exists or seen static-pods.log.manifest-invalid within 1 minutes
supports:
  - moderate: {all: [seen static-pods.log.manifest-event, seen kubelet.log.api-refused or seen apiserver.log.refused]}
  - strong: seen static-pods.log.manifest-invalid
prior: 0.3
decidedBy: [static-pods.manifests]
steps:
  - text: Find the parse error in the kubelet log.
    command: journalctl -u {unit.kubelet} --no-pager | grep 'manifest file' | tail -n 3
  - text: 'Copy the manifest out of {path.manifests}, fix the parse error in the copy, and move it back.'
    command: cp -a {path.manifests} /root/manifests.before; kubectl create --dry-run=client -o name -f /root/manifests.before/kube-apiserver.yaml
    risk: The kubelet starts the pod immediately.
sources: [https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/]

signatures:
  static-pods.log.manifest-event:
    component: static-pods
    health: degraded
    title: kubelet failed to parse a manifest when the file changed
    in: [kubelet.journal*]
    pattern: process config file \\*"/\S+/[^./\s"][^/\s"]*"[^\n]*couldn't parse as pod

  static-pods.log.manifest-invalid:
    component: static-pods
    title: Static pod manifest cannot be parsed
    in: [kubelet.journal*]
    pattern: '(?:Could not|Can''t) process manifest file.*?(?P<file>/[^ :\"\\]+)[:\"].*couldn''t parse as pod|(?:[Cc]ould not|[Cc]an''t) process manifest file[^\n]*(?:yaml: line \d+|error converting YAML|did not find expected|mapping values are not allowed|invalid pod: |cannot unmarshal|unknown field)|(?:[Cc]ould not|[Cc]an''t) process manifest file \S*?(?P<cut>/[^ :\"\\]+)\S*: /\S+: (?:c|co|cou|coul|could|couldn|couldn''t?(?: p\w*)?(?: as \w*)?)(?:…|\.{3}|>)\**\s*$'
