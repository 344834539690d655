probes:
  runtime.journal:
    component: runtime
    writer: root
    title: Runtime log
    ask: journalctl -u containerd -n 100 --no-pager
    run: !file journal.sh
    privilege: root
    paths: [/rke2/containerd.log, '/*.daemon-containerd/journal.log']
    syntax: journal
    seconds: 8
    kilobytes: 512
    keep: tail
    recognize:
      - '\s(containerd|crio|dockerd|cri-dockerd)\[\d+\]: |systemd\[1\]: (?:Start(?:ed|ing) )?(?:containerd|crio)\b|^time="[^"]+" level=((warning|error|fatal) msg=|info msg="RunPodSandbox )|^\{[^\n]*"SYSLOG_IDENTIFIER":"(containerd|crio|dockerd|cri-dockerd)"'
      # Stack frames of the daemon. The kubelet contains the client packages.
      - '^\s*(?:created by )?\S*github\.com/containerd/containerd/(?:v2/)?(?:cmd|vendor|plugins|services|(?:core/)?metadata|snapshots|pkg/cri)\b[^\s"]*(?:\(|\.go:\d|$| in goroutine)'
