fixes:
  ipvs-modules:
    causes: [ipvs-modules-missing]
    title: Load the IPVS modules now and at boot
    effect: kube-proxy restarts; existing rules keep working.
    risk: moderate
    interrupts: [kube-proxy]
    actions:
      - {use: load-module, with: {name: nf_conntrack}}
      - {use: load-module, with: {name: ip_vs}}
      - {use: load-module, with: {name: ip_vs_rr}}
      - {use: load-module, with: {name: ip_vs_wrr}}
      - {use: load-module, with: {name: ip_vs_sh}}
      - restart-kube-proxy
    verify:
      command: '[ -n "$(for p in $(pgrep -f ''^([^ ]*/)?kube-proxy ''); do ! grep -qs -e kubepods -e /system.slice/kube-proxy "/proc/$p/cgroup" || echo "$p"; done)" ] && { ! command -v curl >/dev/null || curl -sf --max-time 3 http://127.0.0.1:10256/healthz >/dev/null; }'
      says: kube-proxy is running and responding
      stable: 30
      within: 240
