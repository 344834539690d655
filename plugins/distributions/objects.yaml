# Changes to the config.yaml of k3s and RKE2.
fixes:
  set-rancher-setting:
    objects: {setting: '*', in: '/etc/rancher/*/config.yaml'}
    title: Change {object.name} in {object.in}
    effect: '{unit.kubelet} restarts; containers keep running.'
    risk: moderate
    downtime: 30
    interrupts: [kubelet]
    ask: {id: value, question: 'Which value should {object.name} have?', value: '{object.expected}', pattern: '^\S+$'}
    actions:
      - {use: set-top-level-key, with: {file: '{path.config}', otherwise: 'the setting comes from a flag, a variable or a drop-in'}}
      - restart-kubelet
    verify: kubelet-answers
