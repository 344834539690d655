checks:
  kubelet.client-ca:
    component: kubelet
    title: kubelet client CA file
    outcomes:
      - if: kubelet.client-ca-missing exists
        failed: clientCAFile {kubelet.client-ca-missing} does not exist
      - {if: 'kubelet.named-file[clientCAFile] is present', healthy: 'The file set in clientCAFile exists'}
    otherwise: {unknown: 'The kubelet CA file path is unknown'}

  kubelet.endpoint:
    component: kubelet
    title: kubelet runtime socket
    outcomes:
      - if: kubelet.endpoint-missing exists and runtime.unit-active is active
        failed: No socket at {kubelet.endpoint-missing}, although {runtime.name} is running
      - {if: kubelet.endpoint-socket exists, healthy: '{kubelet.endpoint-socket} exists'}
    otherwise: {unknown: 'The kubelet runtime socket is unknown'}

facts:
  kubelet.client-ca-missing:
    type: text
    from: [kubelet.named-files]
    pattern: ^clientCAFile missing (?P<value>/\S+)
  kubelet.endpoint-missing:
    type: text
    from: [kubelet.named-files]
    pattern: ^containerRuntimeEndpoint (?:missing|present) (?P<value>/\S+)
  kubelet.endpoint-socket:
    type: text
    from: [kubelet.named-files]
    pattern: ^containerRuntimeEndpoint socket (?P<value>/\S+)
  kubelet.named-file:
    type: text
    from: [kubelet.named-files]
    pattern: ^(?P<subject>resolvConf|clientCAFile|containerRuntimeEndpoint) (?P<value>socket|present|missing|hidden) /

probes:
  kubelet.named-files:
    component: kubelet
    writer: root
    title: Files referenced by the kubelet configuration
    ask: ls -l {path.ca-cert} {path.kubelet-kubeconfig} {path.kubelet-config}
    run: !file named-files.sh
    privilege: root
    seconds: 4
    kilobytes: 8
