facts:
  certificates.kubeconfig-ca: {type: text, from: [certificates.kubeconfigs]}
  certificates.kubeconfig-server: {type: text, from: [certificates.kubeconfigs]}

probes:
  certificates.kubeconfigs:
    component: certificates
    writer: root
    title: Certificates and server addresses in kubeconfigs
    ask: 'kubeadm certs check-expiration; grep server: {path.kubernetes}/*.conf'
    run: !file kubeconfigs.sh
    kilobytes: 512
    privilege: root
    syntax: yaml
    recognize: '^ *(certificate-authority-data|client-certificate-data):'
