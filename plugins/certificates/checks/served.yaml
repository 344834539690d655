probes:
  certificates.served:
    component: certificates
    writer: root
    title: Certificates served on TLS ports
    ask: openssl s_client -connect 127.0.0.1:6443 -showcerts </dev/null | openssl x509 -noout -subject -issuer -dates
    run: !file served.sh
    seconds: 19
    anyOf: [openssl]
    subjects: ['served:6443', 'served:10250', 'served:2379', 'served:2380']
    recognize: '^API server: (?:notAfter=|Certificate will |NTPSynchronized=)'
