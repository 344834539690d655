checks:
  kubelet.client-certificate:
    component: kubelet
    title: kubelet client certificate validity
    outcomes:
      - if: kubelet.client-certificate-missing exists
        failed: '{kubelet.client-certificate-missing} does not exist'
      - {if: kubelet.client-certificate-expired is true, failed: 'The kubelet client certificate expired at {kubelet.client-certificate-end}'}
      - if:
          all:
            - kubelet.client-certificate-end below now+14d
            - any:
                - certificate.not-before[{path.kubelet-client-cert}] below now-126d
                - kubelet.rotate-certificates is false
        degraded: The kubelet client certificate expires at {kubelet.client-certificate-end}
      - if: kubelet.client-certificate-expired is false
        healthy: The kubelet client certificate is valid until {kubelet.client-certificate-end}
    otherwise: {unknown: 'The kubelet client certificate was not read'}

facts:
  kubelet.client-certificate-end: {type: moment, from: [kubelet.client-certificate], timeline: expires}
  kubelet.client-certificate-expired: {type: bool, from: [kubelet.client-certificate]}
  kubelet.client-certificate-missing: {type: text, from: [kubelet.client-certificate]}
  kubelet.client-name:
    type: text
    from: [kubelet.client-certificate]
    pattern: ^subject=.*CN ?= ?system:node:(?P<value>[^\s,/]+)

probes:
  kubelet.client-certificate:
    component: kubelet
    suggest: false
    writer: root
    title: kubelet client certificate
    ask: openssl x509 -in {path.kubelet-client-cert} -noout -subject -issuer -dates
    run: !file client-certificate.sh
    privilege: root
    kilobytes: 16
