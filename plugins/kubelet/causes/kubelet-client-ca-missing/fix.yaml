fixes:
  restore-kubelet-client-ca:
    causes: [kubelet-client-ca-missing]
    title: Restore the CA certificate from kubelet.conf
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    # Any other file may have held another CA: the cluster's CA would admit different clients.
    paths: ['{path.ca-cert}']
    actions:
      - run: 'sed -n ''s/.*certificate-authority-data: //p'' {path.kubelet-kubeconfig} | base64 -d >{kubelet.client-ca-missing} && chmod 644 {kubelet.client-ca-missing} && openssl x509 -noout -subject -in {kubelet.client-ca-missing}'
        touches: ['{kubelet.client-ca-missing}']
        check: '[ ! -e {kubelet.client-ca-missing} ] && [ -d "$(dirname {kubelet.client-ca-missing})" ] && sed -n ''s/.*certificate-authority-data: //p'' {path.kubelet-kubeconfig} | base64 -d | openssl x509 -noout'
        text: Write the CA certificate to {kubelet.client-ca-missing}.
      - restart-kubelet
    verify: kubelet-answers
