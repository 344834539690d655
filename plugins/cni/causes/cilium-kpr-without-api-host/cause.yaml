cause: cilium-kpr-without-api-host
component: cni
title: Cilium kube-proxy replacement has no API server address (k8sServiceHost)
sentence: 'Cilium on {node} connects to the API server through its Service IP, which works only after Cilium has started'
object: {setting: k8sServiceHost, in: values.yaml, actual: missing}
messages:
  - 'Unable to contact k8s api-server'
  - 'dial tcp 10.96.0.1:443: i/o timeout'
why: >-
  The API's Service IP address requires address translation. Without kube-proxy, Cilium provides it, but Cilium cannot
  start until it reaches the API, so it needs the direct address.
impact: Cilium agents fail to start, so pod networking and Services do not work.
diagnosis: >-
  The Cilium log shows failed connections to the API's Service IP address, or API connection errors with kube-proxy
  replacement enabled.
excludedBy:
  all:
    - cni.program-count exists
    - not seen cni.cilium.api-by-service within 20 minutes
    - not seen cni.cilium.no-api within 20 minutes
supports:
  - moderate: seen cni.cilium.asks-api-by-service 2 times
  - strong: seen cni.cilium.api-by-service
  - strong: {all: [seen cni.cilium.api-by-service or seen cni.cilium.no-api, seen cni.text.cilium-replaces-kube-proxy]}
  - moderate: (seen cni.cilium.api-by-service or seen cni.cilium.no-api) and seen cni.text.cilium-api-host
  - hint: seen cni.cilium.no-api
  - moderate: seen cni.cilium.api-by-service and firewall.service-rules is 0
contradicts:
  - moderate: seen cni.cilium.api-connected
prior: 0.25
decidedBy: [cni.agent-log, kube-proxy.health]
steps:
  - text: Check whether kube-proxy is running, and review the Cilium Helm values.
    command: kubectl -n kube-system get ds kube-proxy; helm -n kube-system get values cilium
  - text: Set k8sServiceHost to the direct API address (control plane node or load balancer).
    command: helm upgrade cilium cilium/cilium -n kube-system --reuse-values --set kubeProxyReplacement=true --set k8sServiceHost={your.api_address} --set k8sServicePort=6443
    risk: 'The Cilium agents restart. To roll back: helm rollback'
sources: [https://docs.cilium.io/en/stable/network/kubernetes/kubeproxy-free/]

signatures:
  cni.cilium.api-connected:
    component: cni
    health: healthy
    title: Cilium connected to the API server
    pattern: Connected to apiserver

  cni.cilium.asks-api-by-service:
    component: cni
    health: degraded
    title: Cilium connects to the API server through its Service IP address
    pattern: Establishing connection to apiserver\\*" +host=\\*"?https://(?:10\.\d+\.\d+\.1|172\.\d+\.\d+\.1|192\.168\.\d+\.1|\[fd[0-9a-f:]+\]):443

  cni.text.cilium-api-host:
    component: network
    health: healthy
    title: The pasted text mentions Cilium's API server address setting
    pattern: k8sService(?:Host|Port)|k8s-service-host|KUBERNETES_SERVICE_HOST|k8s-api-server

  cni.text.cilium-replaces-kube-proxy:
    component: network
    health: healthy
    title: Cilium replaces kube-proxy
    pattern:
      - '(?i)kube-?proxy-?replacement["\'']?\s*[=:]\s*["\'']?(?:true|strict|enabled|partial|probe)'
      - '(?i)skip-phases[= ]\S*kube-proxy'
      - '(?i)(?:delete|patch) (?:-n kube-system )?(?:ds|daemonset)[ /]kube-proxy'
