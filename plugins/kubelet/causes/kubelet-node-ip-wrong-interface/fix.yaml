fixes:
  set-kubelet-node-ip:
    causes: [kubelet-node-ip-wrong-interface]
    title: Set --node-ip on {node} to the address in the cluster network
    effect: The kubelet restarts and registers the new address; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - text: Set --node-ip={object.expected} in {path.kubelet-flags}.
        edit: '{path.kubelet-flags}'
        format: lines
        changes:
          - {replace: '^(KUBELET_KUBEADM_ARGS=")(?:(.*)--node-ip=[\d.]+(,\S*[^\s"])? ?)?', with: '\1\2--node-ip={object.expected}\3 '}
      - if: kubelet.node-ip exists
        text: Correct --node-ip in /etc/default/kubelet, if present.
        edit: /etc/default/kubelet
        format: lines
        ifThere: true
        changes: [{replace: '(--node-ip[= ])[\d.]+', with: '\1{object.expected}'}]
      - if: kubelet.node-ip exists
        text: Correct --node-ip in /etc/sysconfig/kubelet, if present.
        edit: /etc/sysconfig/kubelet
        format: lines
        ifThere: true
        changes: [{replace: '(--node-ip[= ])[\d.]+', with: '\1{object.expected}'}]
      - restart-kubelet
    verify:
      says: the Node has the new IP address
      command: |
        curl -qfsS -m 5 --noproxy '*' --cacert {path.ca-cert} --cert {path.kubelet-client-cert} {kubelet.server}/api/v1/nodes/{kubelet.client-name} |
          tr -d ' "\n' | grep -qF address:{object.expected}\}
      stable: 10
      within: 60
