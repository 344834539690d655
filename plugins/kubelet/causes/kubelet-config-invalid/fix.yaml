fixes:
  regenerate-kubelet-config:
    causes: [kubelet-config-invalid]
    if: kubelet.config-present is false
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
