fixes:
  kubelet-client-certificate-recreate:
    causes: [kubelet-client-cert-expired, kubelet-client-cert-missing]
    if:
      all:
        - certificate.validity[{path.ca-cert}] is valid
        # Without an API server, a new certificate does not help. The recovery renews both.
        - not certificate.validity[{path.apiserver-cert}] is expired
        - kubelet.own-name exists
        - apiserver.flag-advertise-address exists
        - apiserver.image-version exists
    title: Reissue the kubelet client certificate with the CA on this node
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - run: !file kubelet-client-certificate-recreate.sh
        text: >-
          Issue a certificate for {kubelet.own-name} with kubeadm in a separate directory, then install the certificate
          and key for the kubelet; it rotates them automatically afterward.
        check: '[ -s {path.ca-key} ] && command -v kubeadm >/dev/null && grep -q {path.kubelet-client-cert} {path.kubelet-kubeconfig}'
        touches: ['{path.kubelet-pki}']
        seconds: 120
      - restart-kubelet
    verify:
      command: |
        {use:kubelet-is-up}
        kubectl --cache-dir=/dev/null --kubeconfig {path.kubelet-kubeconfig} --request-timeout 5s get --raw /api/v1/nodes/{kubelet.own-name} >/dev/null || exit 1
      says: 'the kubelet is running and authenticates to the API server with the node''s identity'
      stable: 20
      within: 180

facts:
  kubelet.drop-in-driver: {type: text, from: [kubelet.config], section: '*.conf', pattern: '^cgroupDriver: *"?(?P<value>\w+)'}
  # kubeadm names the etcd member after the node; Kubespray sets the kubelet name.
  kubelet.own-name: {type: text, from: [etcd.manifest, kubelet.flags], pattern: '[\s"\x27]--(?:name|hostname-override)=(?P<value>[^"\x27\s]+)'}

commands:
  kubelet-is-up:
    run: !file kubelet-is-up.sh

actions:
  restart-kubelet:
    text: Restart the kubelet.
    unit: '{unit.kubelet}'
    do: restart

verifications:
  kubelet-answers:
    says: the kubelet is running and responding
    command: '{use:kubelet-is-up}'
    stable: 20
    within: 120
