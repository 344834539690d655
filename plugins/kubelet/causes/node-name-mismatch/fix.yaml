fixes:
  restore-hostname:
    causes: [node-name-mismatch]
    if: not kubelet.hostname-override exists
    title: 'Set the hostname to match the certificate: {kubelet.client-name}'
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - edit: /etc/hostname
        format: lines
        ifThere: true
        changes:
          - {replace: '^[^#\s]\S*$', with: '{kubelet.client-name}'}
        text: Persist the hostname across reboots.
      - run: hostname {kubelet.client-name}
        was: hostname
        undo: hostname "$WAS"
        text: Apply the hostname to the running system.
      - restart-kubelet
    verify: kubelet-answers
