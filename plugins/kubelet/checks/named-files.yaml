checks:
  kubelet.client-ca:
    component: kubelet
    title: The kubelet's CA file exists
    outcomes:
      - if: kubelet.client-ca-missing exists
        failed: '{kubelet.client-ca-missing}, which clientCAFile names, does not exist'
      - {if: 'kubelet.named-file[clientCAFile] is present', healthy: The file that clientCAFile names is there}
    otherwise: {unknown: Which CA file the kubelet uses is not known}

  kubelet.endpoint:
    component: kubelet
    title: The kubelet's runtime socket exists
    outcomes:
      - if: kubelet.endpoint-missing exists and runtime.unit-active is active
        failed: '{kubelet.endpoint-missing} is no socket, yet {runtime.name} runs'
      - {if: kubelet.endpoint-socket exists, healthy: '{kubelet.endpoint-socket} is there'}
    otherwise: {unknown: Which socket the kubelet uses is not known}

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
    title: Files that the kubelet's settings name
    ask: ls -l {path.ca-cert} {path.kubelet-kubeconfig} {path.kubelet-config}
    run: !file named-files.sh
    rights: root
    seconds: 4
    kilobytes: 8
