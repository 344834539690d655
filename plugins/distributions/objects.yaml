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
      - text: Set {object.name} to {option.value}.
        edit: '{path.config}'
        check: |
          grep -q '^'{object.name}': *[^[{ ]' {path.config} || { echo 'the setting comes from a flag, a variable or a drop-in'; exit 1; }
        format: lines
        changes: [{replace: '^{object.name}:.*', with: '{object.name}: {option.value}'}]
      - restart-kubelet
    verify: kubelet-answers
