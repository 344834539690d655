components:
  certificates:
    name: Certificates
    layer: 12
    log: certificates.files
    ownsFiles: false
    needs:
      - {component: time, why: 'certificate validity is checked against the system time'}
    card:
      icon: certificate
      lane: host
      row: 1
      status:
        - {if: check certificates.not-expired is failed and certificate.validity is expired, failed: Expired}
        - if:
            all:
              - every certificate.validity is valid
              - certificate.days-left exists
          healthy: '{certificate.days-left} days left'
