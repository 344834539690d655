# Based on the MicroK8s source; never run on a live node. One certificate per fix: --undo rolls back only the last refresh. On a
# worker --check lists none, so nothing is done.
fixes:
  microk8s-refresh-server:
    causes: [microk8s-certificate-expired]
    if: certificate.validity[{path.pki}/server.crt] is expired or seen certificates.log.microk8s-expired within 5 minutes
    title: Renew server.crt with microk8s refresh-certs
    effect: >-
      kubelite restarts; running pods are not affected. This fix is based on the MicroK8s source code and has not been
      tested on a live node.
    risk: high
    downtime: 60
    interrupts: [kubelet, apiserver]
    actions:
      - {use: refresh-microk8s-certificate, with: {file: server.crt, name: server}}
    verify:
      command: |
        /snap/bin/microk8s refresh-certs --check | grep -q 'server certificate will expire in [0-9]' || exit 1
        /snap/bin/microk8s kubectl --cache-dir=/dev/null --request-timeout 5s get --raw /readyz >/dev/null
      says: the certificate is valid, and the API is ready
      stable: 20
      within: 240

  microk8s-refresh-front-proxy:
    causes: [microk8s-certificate-expired]
    if:
      all:
        - certificate.validity[{path.pki}/front-proxy-client.crt] is expired
        - certificate.validity[{path.pki}/server.crt] is valid
    title: Renew front-proxy-client.crt with microk8s refresh-certs
    effect: >-
      kubelite restarts; running pods are not affected. This fix is based on the MicroK8s source code and has not been
      tested on a live node.
    risk: high
    downtime: 60
    interrupts: [kubelet, apiserver]
    actions:
      - {use: refresh-microk8s-certificate, with: {file: front-proxy-client.crt, name: front proxy client}}
    verify:
      command: |
        /snap/bin/microk8s refresh-certs --check | grep -q 'front proxy client certificate will expire in [0-9]' || exit 1
        /snap/bin/microk8s kubectl --cache-dir=/dev/null --request-timeout 5s get --raw /readyz >/dev/null
      says: the certificate is valid, and the API is ready
      stable: 20
      within: 240

actions:
  # `name` is what refresh-certs --check calls the certificate.
  refresh-microk8s-certificate:
    text: 'If the certificate has expired and the CA is still valid, back up the certificate and reissue it with microk8s refresh-certs.'
    risk: Rolling back restarts all of MicroK8s and restores the backup from the last certificate renewal.
    check: |
      left=$(/snap/bin/microk8s refresh-certs --check) || exit 1
      case $left in *'CA certificate will expire in -'*) exit 1 ;; *'{with.name} certificate will expire in -'*) ;; *) exit 1 ;; esac
    run: /snap/bin/microk8s refresh-certs --cert {with.file}
    undo: /snap/bin/microk8s refresh-certs --undo
    seconds: 300
