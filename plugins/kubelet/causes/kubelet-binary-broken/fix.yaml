fixes:
  kubelet-executable:
    causes: [kubelet-binary-broken]
    title: Make the kubelet binary executable
    effect: Running workloads and services are not interrupted.
    risk: low
    actions:
      - run: chmod u+x {path.kubelet-program}
        was: stat -c %a {path.kubelet-program}
        undo: chmod $WAS {path.kubelet-program}
        check: '[ -s {path.kubelet-program} ] && [ ! -x {path.kubelet-program} ]'
        text: Make {path.kubelet-program} executable for its owner.
      - restart-kubelet
    verify: kubelet-answers
