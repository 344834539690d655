fixes:
  remove-kubelet-node-ip:
    causes: [kubelet-node-ip-missing]
    title: Remove --node-ip from the kubelet flags
    effect: The kubelet restarts and reports the node's only IP address to the API; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - edit: '{path.kubelet-flags}'
        format: lines
        ifThere: true
        check: '[ "$(ip -4 -o addr show scope global up | awk ''$2 !~ /^(cni|flannel|cali|vxlan|tunl|docker|virbr|veth|kube-|cilium|br-|weave|nodelocal)/'' | wc -l)" = 1 ]'
        changes:
          - {replace: '(^|[ \"''=])(--node-ip)(=[^ \"'']*)?(?:[ ]|($|[\"'']))', with: \1\4}
        text: Remove --node-ip from {path.kubelet-flags}.
      - edit: /etc/default/kubelet
        format: lines
        ifThere: true
        check: '[ "$(ip -4 -o addr show scope global up | awk ''$2 !~ /^(cni|flannel|cali|vxlan|tunl|docker|virbr|veth|kube-|cilium|br-|weave|nodelocal)/'' | wc -l)" = 1 ]'
        changes:
          - {replace: '(^|[ \"''=])(--node-ip)(=[^ \"'']*)?(?:[ ]|($|[\"'']))', with: \1\4}
        text: Remove --node-ip from /etc/default/kubelet.
      - edit: /etc/sysconfig/kubelet
        format: lines
        ifThere: true
        check: '[ "$(ip -4 -o addr show scope global up | awk ''$2 !~ /^(cni|flannel|cali|vxlan|tunl|docker|virbr|veth|kube-|cilium|br-|weave|nodelocal)/'' | wc -l)" = 1 ]'
        changes:
          - {replace: '(^|[ \"''=])(--node-ip)(=[^ \"'']*)?(?:[ ]|($|[\"'']))', with: \1\4}
        text: Remove --node-ip from /etc/sysconfig/kubelet.
      - restart-kubelet
    verify: kubelet-answers
