cause: static-pod-bad-flag
component: static-pods
title: Unknown or invalid flag in a control plane manifest
sentence: A control plane container on {node} rejects {seen.flag} and exits immediately
object:
  - if: 'seen static-pods.log.bad-flag in [apiserver.log, apiserver.log-after-edit]'
    flag: '{seen.flag}'
    in: kube-apiserver
    sentence: kube-apiserver on {node} rejects {seen.flag} and exits immediately
  - if: 'seen static-pods.log.bad-flag in [controller-manager.log]'
    flag: '{seen.flag}'
    in: kube-controller-manager
    sentence: kube-controller-manager on {node} rejects {seen.flag} and exits immediately
  - if: 'seen static-pods.log.bad-flag in [scheduler.log]'
    flag: '{seen.flag}'
    in: kube-scheduler
    sentence: kube-scheduler on {node} rejects {seen.flag} and exits immediately
  - if: 'seen static-pods.log.bad-flag in [etcd.log]'
    flag: '{seen.flag}'
    in: etcd
    sentence: etcd on {node} rejects {seen.flag} and exits immediately
  - {flag: '{seen.flag}'}
  - {file: '{path.manifests}'}
messages:
  - 'Error: unknown flag:'
  - 'invalid argument ... for ... flag'
  - 'unrecognized feature gate'
  - 'The connection to the server ... was refused - did you specify the right host or port?'
why: The process exits at startup, and the kubelet restarts it with an increasing delay (CrashLoopBackOff).
impact: >-
  The component exits at startup and goes into CrashLoopBackOff. If it is etcd or kube-apiserver, the API on this node
  is unavailable.
diagnosis: >-
  A control plane component is down, and logs report an unknown flag, an invalid flag value or an unknown admission
  plugin.
proof:
  all:
    - any: [seen static-pods.log.bad-flag, seen static-pods.log.bad-argument, seen static-pods.log.unknown-plugin]
    - any:
        - static-pods.running[etcd] is false and given static-pods.expected[etcd] exists
        - static-pods.running[kube-apiserver] is false and given static-pods.expected[kube-apiserver] exists
        - static-pods.running[kube-controller-manager] is false and given static-pods.expected[kube-controller-manager] exists
        - static-pods.running[kube-scheduler] is false and given static-pods.expected[kube-scheduler] exists
        - check apiserver.live is failed
supports:
  - {if: seen static-pods.log.server-flag, weight: 3}
  - {if: seen static-pods.log.unknown-plugin, weight: 5}
  - {if: seen static-pods.log.bad-flag or seen static-pods.log.bad-argument, weight: 2}
  - {if: seen static-pods.log.cobra-flag, weight: 2}
contradicts:
  - strong: seen host.text.client-usage
  - {if: seen kubelet.log.kubelet-flag, weight: 2}
  - {if: seen kubelet.log.feature-gate-refused, weight: 3}
prior: 0.3
decidedBy: [apiserver.log, etcd.log, static-pods.manifests]
repair: {if: seen static-pods.log.bad-flag, flag: '{seen.flag}', in: '{object.in}', do: correct}
steps:
  - text: Find the rejected flag in the static pod manifests.
    command: grep -n -- {seen.flag} {path.manifests}/*.yaml
  - text: Back up the manifests to another directory.
    command: cp -a {path.manifests} /root/manifests.before
  - text: Correct the rejected flag in its manifest. The kubelet restarts the pod automatically.
    risk: The component restarts.
sources: [https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/]

probes:
  apiserver.log-after-edit:
    component: apiserver
    writer: control-plane
    wave: 2
    when: check apiserver.live is failed and static-pods.has-manifest[kube-apiserver] is true and not static-pods.invalid exists
    title: kube-apiserver log after a manifest edit
    ask: crictl logs --tail 20 $(crictl ps -a --name kube-apiserver -q | head -n 1)
    suggest: false
    run: !file first-start.sh
    syntax: klog
    privilege: root
    seconds: 60
    kilobytes: 32
    keep: tail

signatures:
  static-pods.log.bad-flag:
    component: static-pods
    title: Unknown flag in a control plane manifest
    in: [apiserver.log*, etcd.log, controller-manager.log, scheduler.log]
    pattern: '(?:unknown (?:shorthand )?flag: |flag provided but not defined: )(?P<flag>-\S+)'

  static-pods.log.cobra-flag:
    component: static-pods
    title: Control plane component has an invalid flag
    in: [apiserver.log*, etcd.log, controller-manager.log, scheduler.log]
    pattern: '^(?:\S+ std(?:out|err) [FP] )?Error: (?:unknown (?:shorthand )?flag: |invalid argument |\[?[\w-]+ (?:is|are) required)|^(?:\S+ std(?:out|err) [FP] )?flag provided but not defined: -'

  static-pods.log.unknown-plugin:
    component: static-pods
    title: Unknown admission plugin or API group in kube-apiserver flags
    in: ['*']
    pattern: '(?P<flag>(?:enable|disable)-admission-plugins) plugin \\*"(?P<plugin>[A-Za-z]+)\\*" is unknown|Unknown admission plugin: (?P<old>[A-Za-z]+)|unknown api groups? [a-z][a-z0-9.]+\.k8s\.io'
