# Based on the k0s source; never run on a live node.
fixes:
  renew-k0s-certificates:
    causes: [k0s-certificate-expired]
    # Startup renews all but the CA.
    if: certificate.validity[{path.pki}/ca.crt] is valid and certificate.validity[{path.apiserver-cert}] is expired
    title: Restart k0s to reissue its certificates
    effect: >-
      The API and etcd on this controller are down for a minute; running pods are not affected. The expired certificates are not backed up. This fix
      is based on the k0s source code and has not been tested on a live node.
    risk: high
    downtime: 60
    interrupts: [kubelet, apiserver, etcd]
    snapshotsEtcd: true
    actions:
      - unit: '{unit.kubelet}'
        do: restart
        text: Restart the k0s controller.
    verify:
      command: k0s kubectl --cache-dir=/dev/null --request-timeout 5s get --raw /readyz >/dev/null
      says: the API is ready, and its certificate is accepted
      stable: 20
      within: 240
