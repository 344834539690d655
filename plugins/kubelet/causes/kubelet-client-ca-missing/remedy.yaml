remedies:
  kubelet-client-ca-back:
    causes: [kubelet-client-ca-missing]
    title: Write the CA's certificate from kubelet.conf
    effect: The kubelet restarts; containers go on running.
    risk: moderate
    interrupts: [kubelet]
    # Any other file may have held another CA: the cluster's CA would admit different clients.
    paths: ['{path.ca-cert}']
    actions:
      - run: 'sed -n ''s/.*certificate-authority-data: //p'' {path.kubelet-kubeconfig} | base64 -d >{kubelet.client-ca-missing} && chmod 644 {kubelet.client-ca-missing} && openssl x509 -noout -subject -in {kubelet.client-ca-missing}'
        touches: ['{kubelet.client-ca-missing}']
        check: '[ ! -e {kubelet.client-ca-missing} ] && [ -d "$(dirname {kubelet.client-ca-missing})" ] && sed -n ''s/.*certificate-authority-data: //p'' {path.kubelet-kubeconfig} | base64 -d | openssl x509 -noout'
        text: Write it to {kubelet.client-ca-missing}.
      - restart-kubelet
    verify: kubelet-answers
