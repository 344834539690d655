# Changes to the kubelet's configuration file.
actions:
  # As a line, so that a number stays a number. `otherwise` is the reason for a refusal.
  set-top-level-key:
    text: Set {object.name} to {option.value}.
    edit: '{with.file}'
    check: |
      grep -q '^'{object.name}': *[^[{ ]' {with.file} || { echo '{with.otherwise}'; exit 1; }
    format: lines
    changes: [{replace: '^{object.name}:.*', with: '{object.name}: {option.value}'}]

fixes:
  regenerate-kubelet-config:
    objects: {file: '{path.kubelet-config}', actual: missing}
    title: Regenerate the kubelet config from the cluster with kubeadm
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - run: kubeadm upgrade node phase kubelet-config
        touches: ['{path.kubelet-config}', '{path.kubernetes}/tmp']
        check: |
          {use:kube}
          [ {path.kubelet-config} = {path.kubelet}/config.yaml ] || { echo 'this kubelet does not read the config file that kubeadm writes'; exit 1; }
          [ ! -e {path.kubelet-config} ] && command -v kubeadm >/dev/null && kube get --raw /livez >/dev/null
        seconds: 120
        text: Write {path.kubelet-config} from the ConfigMap managed by kubeadm.
        risk: 'Settings that existed only in the missing config file are not restored, including authentication, authorization and TLS settings.'
      - restart-kubelet
    verify: kubelet-answers

  set-kubelet-setting:
    objects: {setting: '*', in: '{path.kubelet-config}'}
    title: Change {object.name} of the kubelet
    effect: 'The kubelet restarts; containers keep running. If the kubelet-config ConfigMap has the setting too, change it there before the next upgrade.'
    risk: moderate
    interrupts: [kubelet]
    ask: {id: value, question: 'Which value should {object.name} have?', value: '{object.expected}', pattern: '^\S+$'}
    actions:
      - {use: set-top-level-key, with: {file: '{path.kubelet-config}', otherwise: the setting is not a single value at the top level}}
      - restart-kubelet
    verify: kubelet-answers
