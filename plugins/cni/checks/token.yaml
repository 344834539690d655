checks:
  cni.calico-token:
    component: cni
    title: Calico CNI token
    outcomes:
      - {if: calico.access is accepted, healthy: 'The API server accepts the Calico CNI token'}
      - if:
          all:
            - calico.pod is calico-node
            - any:
                - calico.access in [unauthorized, forbidden, untrusted]
                - calico.access is unreachable and calico.server differs from calico.server of most nodes
        failed: 'The API request of the Calico CNI plugin fails: {calico.access}'
      - {if: seen cni.log.token-refused within 10 minutes, failed: 'The API server rejects the Calico CNI token: pods cannot get IP addresses'}
      - {if: cni.calico-token exists, healthy: 'No Calico CNI token errors found'}
      - {if: cni.calico-token does not exist, healthy: 'Calico is not in use'}
    otherwise: {unknown: 'No data on the Calico CNI token'}

facts:
  cni.calico-token: {type: text, from: [cni.token], pattern: '^calico-kubeconfig (?P<value>older|fresh)$'}

probes:
  cni.token:
    component: cni
    suggest: false
    writer: root
    title: Calico CNI token age
    ask: ls -l --time-style=full-iso {path.cni-config}/calico-kubeconfig
    run: !file token.sh
    privilege: root
    seconds: 3
    kilobytes: 8
