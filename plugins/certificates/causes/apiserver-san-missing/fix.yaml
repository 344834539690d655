fixes:
  reissue-apiserver-certificate:
    causes: [apiserver-san-missing]
    if:
      all:
        - certificate.validity[{path.ca-cert}] is valid
        - apiserver.flag-advertise-address exists
        - apiserver.flag-service-cluster-ip-range exists
        - not certificates.operator-host exists
    title: Reissue the API server certificate to add the missing SANs
    effect: >-
      The API server on this node restarts. With a single control plane node, the API is unavailable during the restart.
    risk: high
    downtime: 60
    interrupts: [apiserver]
    snapshotsEtcd: true
    actions:
      - {use: reissue-apiserver-certificate, with: {names: kubernetes}}
      - restart-kube-apiserver
    verify:
      command: !file reissue-apiserver-certificate-2.sh
      says: the API server responds at every address used in the kubeconfigs
      stable: 30
      within: 240

  add-apiserver-name:
    causes: [apiserver-san-missing]
    if:
      all:
        - certificates.operator-host exists on any node
        - certificate.validity[{path.ca-cert}] is valid
        - apiserver.flag-advertise-address exists
        - apiserver.flag-service-cluster-ip-range exists
    # The name may be that of a load balancer.
    alsoOn: apiserver.flag-advertise-address exists
    title: Add {object.expected} to the API server certificate
    effect: >-
      The API server on this node restarts. With a single control plane node, the API is unavailable during the restart.
    risk: high
    downtime: 60
    interrupts: [apiserver]
    snapshotsEtcd: true
    actions:
      - {use: reissue-apiserver-certificate, with: {names: '{object.expected}'}}
      - restart-kube-apiserver
    verify:
      command: '{use:kubectl} --server https://127.0.0.1:{port.api} --tls-server-name {object.expected} get --raw /readyz >/dev/null'
      says: the API server is ready, and its certificate is valid for {object.expected}
      stable: 30
      within: 240
