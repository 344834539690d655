fixes:
  approve-kubelet-serving-csr:
    causes: [kubelet-serving-csr-pending]
    title: Approve the serving certificate of {kubelet.client-name}
    effect: Nothing is interrupted. Each renewal needs another approval, unless the cluster runs a CSR approver.
    risk: low
    actions:
      - text: Approve the newest pending CSR of {kubelet.client-name}, which has only the node's own name and addresses.
        onControlPlane: true
        risk: An issued certificate cannot be revoked.
        irreversible: true
        targets: |
          {use:own-serving-request}
          own_request
        check: |
          {use:own-serving-request}
          request=$(own_request) || exit
          [ "$request" = "$TARGETS" ] || { echo "the kubelet has made a newer request, $request: plan again"; exit 1; }
        run: '{use:kubectl} certificate approve "$TARGETS"'
    verify:
      says: the API server reaches the kubelet
      command: '{use:kubectl} get --raw /api/v1/nodes/{kubelet.client-name}/proxy/healthz'
      stable: 5
      within: 90

commands:
  # The signer does not check the names, and the requester writes its own Node object. So they are compared with the
  # addresses of the node's interfaces. A /32 may be that of a Service or the API's virtual IP.
  own-serving-request:
    run: !file own-serving-request.sh

facts:
  network.interface-address: {type: text, from: [network.addresses], pattern: '^\d+: \S+ +inet6? (?P<value>[\da-f.:]+)/(?:\d|[12]\d|3[01]|48|56|64) .*scope global'}
