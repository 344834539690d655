facts:
  certificates.api-host: {type: text, from: [certificates.files, certificates.kubeconfigs], section: context, pattern: '^api-host (?P<value>\S+)$'}

# Neither fix restarts the API server: it reloads its serving certificate when the files change.
fixes:
  reissue-apiserver-certificate:
    causes: [apiserver-san-missing]
    if:
      all:
        - certificate.validity[{path.ca-cert}] is valid
        - apiserver.flag-advertise-address exists
        - apiserver.flag-service-cluster-ip-range exists
        - not certificates.operator-host exists or certificate.names-complete[{path.apiserver-cert}] is false
    title: Reissue the API server certificate to add the missing SANs
    effect: >-
      The API server loads the new certificate without a restart. The addresses are those that this node uses, so they are not added to
      the kubeadm-config ConfigMap.
    risk: moderate
    snapshotsEtcd: true
    actions:
      - {use: reissue-apiserver-certificate, with: {names: '{list.certificates.api-host}'}}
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
    effect: The API server loads the new certificate without a restart. Control plane nodes that join later get the name too.
    risk: moderate
    snapshotsEtcd: true
    actions:
      - text: Add {object.expected} to certSANs in the kubeadm-config ConfigMap.
        api: kube-system/configmap/kubeadm-config
        field: [data, ClusterConfiguration]
        format: yaml
        changes:
          - {set: [apiServer, certSANs], to: ['{object.expected}'], ifMissing: true}
          - {addItem: '{object.expected}', in: [apiServer, certSANs]}
      - {use: reissue-apiserver-certificate, with: {names: '{object.expected}'}}
    verify:
      command: '{use:kubectl} --server https://127.0.0.1:{port.api} --tls-server-name {object.expected} get --raw /readyz >/dev/null'
      says: the API server is ready, and its certificate is valid for {object.expected}
      stable: 30
      within: 240
