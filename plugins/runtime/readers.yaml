# The programs that read these files, and what follows a change to one.
readers:
  containerd-files:
    reads:
      - '{path.runtime-settings}'
      - /etc/containerd/conf.d/*.toml
      - /etc/systemd/system/containerd.service
      - /etc/systemd/system/containerd.service.d/*.conf
      - /lib/systemd/system/containerd.service
      - /usr/lib/systemd/system/containerd.service
    effect: containerd and the kubelet restart; containers keep running.
    risk: moderate
    interrupts: [runtime, kubelet]
    actions: [restart-containerd, restart-kubelet]
    verify: containerd-and-kubelet-answer

  crio-files:
    reads: [/etc/crio/crio.conf, /etc/crio/crio.conf.d/*]
    effect: CRI-O and the kubelet restart; containers keep running.
    risk: moderate
    interrupts: [runtime, kubelet]
    actions:
      - {text: Restart CRI-O., unit: crio, do: restart}
      - restart-kubelet
    verify: kubelet-answers
