# The programs that read these files, and what follows a change to one.
readers:
  kubelet-files:
    reads:
      - '{path.kubelet-config}'
      - '{path.kubelet}/instance-config.yaml'
      - '{path.kubelet-flags}'
      - '{path.kubelet-kubeconfig}'
      - '{path.kubelet-pki}/*'
      - '{path.kubelet-program}'
      - '{path.kubernetes}/*.d/*.conf'
      - '{path.kubelet}/*.d/*.conf'
      - /etc/default/kubelet
      - /etc/sysconfig/kubelet
      - /etc/systemd/system/kubelet.service
      - /etc/systemd/system/kubelet.service.d/*.conf
      - /lib/systemd/system/kubelet.service
      - /lib/systemd/system/kubelet.service.d/*.conf
      - /usr/lib/systemd/system/kubelet.service
      - /usr/lib/systemd/system/kubelet.service.d/*.conf
    effect: The kubelet restarts; containers keep running. If the kubelet-config ConfigMap has the earlier value, change it there too before the next upgrade.
    risk: moderate
    interrupts: [kubelet]
    actions: [restart-kubelet]
    verify: kubelet-answers
