cause: static-pod-manifest-invalid
component: static-pods
title: Static pod manifest cannot be parsed
sentence: A manifest on {node} cannot be parsed
object:
  - if: static-pods.misaligned-flag exists
    file: '{subject}'
    actual: '{static-pods.misaligned-flag}'
    sentence: 'Invalid YAML in {subject} on {node}: {static-pods.misaligned-flag} is misaligned'
  - {if: static-pods.invalid exists, file: '{subject}', actual: '{static-pods.invalid}', sentence: '{subject} on {node} cannot be parsed'}
  - {file: '{seen.file}', actual: invalid}
  - {file: '{path.manifests}'}
messages:
  - 'Could not process manifest file'
  - 'couldn''t parse as pod'
  - 'The connection to the server ... was refused - did you specify the right host or port?'
why: The kubelet skips files it cannot parse; after the next kubelet restart, the component no longer runs.
impact: The kubelet ignores the manifest. The component stops on this node no later than the next kubelet restart.
diagnosis: >-
  A file in the manifests directory fails to parse, or the kubelet logged a manifest parse error in the last minute.
# The kubelet validates more than the syntax, and repeats its error every 20 seconds.
proof:
  any:
    - static-pods.invalid exists
    - seen static-pods.log.manifest-invalid within 1 minutes
    # A flag that is indented too far is still YAML, but becomes part of the line above it.
    - all:
        - static-pods.misaligned-flag[*/kube-apiserver.yaml] exists
        - static-pods.running[kube-apiserver] is false
        - given host.file.changed[*/kube-apiserver.yaml] at least now-1h
    - all:
        - static-pods.misaligned-flag[*/kube-controller-manager.yaml] exists
        - static-pods.running[kube-controller-manager] is false
        - given host.file.changed[*/kube-controller-manager.yaml] at least now-1h
    - all:
        - static-pods.misaligned-flag[*/kube-scheduler.yaml] exists
        - static-pods.running[kube-scheduler] is false
        - given host.file.changed[*/kube-scheduler.yaml] at least now-1h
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

# Both need kubeadm's layout, in which the program shows where its flags belong.
facts:
  static-pods.misaligned-flag:
    type: text
    from: [static-pods.manifests]
    pattern: '^  - command:\n    - (?:etcd|kube-[a-z-]+)\n(?:    - --.*\n|[ \t]*(?:#.*)?\n)*(?:(?: {0,3}| {5,}| *\t[ \t]*)- +|[ \t]*-)(?P<value>--[a-z][\w-]*)'
  static-pods.other-flag-list:
    type: text
    from: [static-pods.manifests]
    pattern: '^  - command:\n    - (?:etcd|kube-[a-z-]+)\n(?s:.*)^[ \t-]*(?:image|args|env):(?s:.*)^[ \t]*- *(?P<value>--[a-z][\w-]*)'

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
    pattern:
      - '(?:Could not|Can''t) process manifest file.*?(?P<file>/[^ :\"\\]+)[:\"].*couldn''t parse as pod'
      - '(?:[Cc]ould not|[Cc]an''t) process manifest file[^\n]*(?:yaml: line \d+|error converting YAML|did not find expected|mapping values are not allowed|invalid pod: |cannot unmarshal|unknown field)'
      - '(?:[Cc]ould not|[Cc]an''t) process manifest file \S*?(?P<cut>/[^ :\"\\]+)\S*: /\S+: (?:c|co|cou|coul|could|couldn|couldn''t?(?: p\w*)?(?: as \w*)?)(?:…|\.{3}|>)\**\s*$'
