cause: static-pod-manifest-duplicate
component: static-pods
title: Duplicate static pod manifest in the manifests directory
sentence: Multiple files in the manifests directory on {node} define the same pod
object:
  - {if: static-pods.overridden exists, file: '{static-pods.copy}', sentence: 'The kubelet on {node} runs the copy {static-pods.copy}'}
  - {file: '{static-pods.duplicate}'}
  - {file: '{static-pods.listed-copy}'}
  - {file: '{path.manifests}'}
messages:
  - 'static Pod hash for component ... on Node ... did not change after'
why: >-
  The kubelet reads every file in the directory except dotfiles, so it also reads backups. The manifests override each
  other, and the pod keeps restarting.
impact: >-
  The static pod restarts repeatedly or runs with an outdated spec. Manifest edits and kubeadm upgrade may not take
  effect.
diagnosis: Two or more files in the kubelet's manifests directory define the same pod.
proof: static-pods.duplicate exists and (kubelet.unit-active is active or kubelet.version exists)
supports:
  - strong: static-pods.duplicate exists
  - strong: static-pods.overridden exists
  - moderate: static-pods.listed-copy exists
  - moderate: static-pods.listed-copy exists and seen static-pods.log.hash-unchanged
  - hint: seen static-pods.log.hash-unchanged
prior: 0.35
decidedBy: [static-pods.manifests]
steps:
  - text: List the manifests directory, including hidden files.
    command: ls -la {path.manifests}
  - text: Move the duplicate out of the manifests directory; keep the intended file.
    command: mkdir -p /root/manifests-copies && mv {path.manifests}/*.bak /root/manifests-copies/
    risk: 'Make sure you keep the correct file: the kubelet runs the one that remains.'
  - text: Restart the kubelet to clear the duplicate manifest from its cache.
    command: systemctl restart {unit.kubelet}
sources: [https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/#static-pod-creation]

checks:
  static-pods.overridden:
    component: static-pods
    title: Duplicate manifests
    outcomes:
      - if: static-pods.overridden exists
        failed: '{subject} runs with other flags than its manifest has: {static-pods.overridden}'
    otherwise: {healthy: No manifest is overridden by a copy}

probes:
  static-pods.overridden:
    component: static-pods
    suggest: false
    writer: root
    wave: 2
    title: Flags that a duplicate manifest overrides
    ask: pgrep -a 'etcd|kube-'; grep -e '- --' {path.manifests}/*
    run: !file overridden.sh
    privilege: root
    when: static-pods.copy exists

facts:
  static-pods.overridden: {type: text, from: [static-pods.overridden], pattern: '^(?P<subject>\S+) (?:runs with|runs without) (?P<value>--[\w-]+)$'}
  static-pods.copy: {type: text, from: [static-pods.manifests]}
  static-pods.original: {type: text, from: [static-pods.manifests]}
  static-pods.listed-copy:
    type: text
    from: [static-pods.directory]
    pattern: '(?:^|[\s/])(?P<value>(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler)\.ya?ml[.~_-]\S*)$'

signatures:
  static-pods.log.hash-unchanged:
    component: static-pods
    title: kubelet still runs the old pod after a manifest change
    in: ['*']
    pattern: 'static Pod hash for component \S+ on Node \S+ did not change after'
