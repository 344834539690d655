checks:
  host.kubernetes-services:
    component: host
    title: Kubernetes' own services run
    outcomes:
      - if: kubelet.other-distribution exists and kubelet.unit-active exists
        unknown: The distribution's service is judged in its own box
      - if: host.kubernetes-service in [inactive, failed, deactivating]
        failed: '{subject} is set to run, and is {host.kubernetes-service}'
      - if:
          all:
            - host.kubernetes-service[rke2-server.service] is activating
            - static-pods.running[etcd] is false or static-pods.running[kube-apiserver] is false
        unknown: RKE2 waits for the pods of the control plane
      - if: host.kubernetes-service is activating
        degraded: '{subject} has not finished starting'
      - {if: host.kubernetes-service exists, healthy: 'They do, {subject} for one'}
    otherwise: {unknown: Not known}

  host.last-words:
    component: host
    title: Kubernetes' own service does not give up
    outcomes:
      - if:
          all:
            - seen host.log.last-words and kubelet.other-distribution exists
            - check kubelet.running is failed or check kubelet.healthz is failed
        unknown: The distribution's service is judged in its own box
      - if: seen host.log.last-words and not seen host.log.ends-with-the-rest and not seen host.log.crictl-asks-too-much
        failed: 'It ends with: {seen.words}'
    otherwise: {healthy: It has not said so}

facts:
  host.kubernetes-service:
    type: text
    from: [host.kubernetes-services]
    pattern: '^\s{0,2}(?:\S{1,4} )?(?P<subject>(?:kube-[a-z-]+|etcd|k3s(?:-agent)?|rke2-(?:server|agent)|k0s(?:controller|worker))\.service) - [^\n]*\n +Loaded: loaded \([^\n;]*; enabled[^\n]*\n(?: +[^\n]*\n){0,6}? +Active: (?P<value>[a-z]+)'

probes:
  host.kubernetes-services:
    component: host
    writer: root
    title: Services of an installation without pods for the control plane
    ask: systemctl status --no-pager -l 'kube-*' etcd 'k3s*' 'rke2-*' 'k0s*'
    run: !file kubernetes-services.sh
    anyOf: [systemctl]
    kilobytes: 32
    recognise: ^\s{0,2}(?:\S{1,4} )?(?:kube-[a-z-]+|etcd|k3s(?:-agent)?|rke2-(?:server|agent)|k0s(?:controller|worker))\.service -

signatures:
  host.log.last-words:
    component: host
    title: A service of Kubernetes says why it ends
    in: [kubelet.journal, runtime.journal]
    pattern: '(?:^|\s(?:k3s|rke2|k0s)\S*: )(?:time="[^"]+" )?level=fatal msg="(?P<words>(?:[^"\\]|\\.)+)"'

  host.log.crictl-asks-too-much:
    component: host
    health: healthy
    noise: true
    title: crictl asked what this runtime does not know yet; nothing has ended but crictl
    in: [kubelet.journal, runtime.journal]
    pattern: 'level=fatal msg="runtime config: rpc error: code = Unimplemented'

  host.log.ends-with-the-rest:
    component: host
    health: healthy
    noise: true
    title: A part ends because its service is stopping; the reason is in another line
    in: [kubelet.journal]
    pattern: 'level=fatal msg="(?:flannel exited: (?:<nil>|context canceled)|server stopped: http: Server closed|context canceled)"'
