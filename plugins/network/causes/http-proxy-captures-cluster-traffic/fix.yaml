fixes:
  bypass-proxy-for-cluster:
    causes: [http-proxy-captures-cluster-traffic]
    if:
      all:
        - any:
            - fact: network.unit-proxy
              subject: unit kubelet
              exists: true
            - fact: network.unit-proxy
              subject: unit containerd
              exists: true
        - apiserver.flag-advertise-address exists
        - controller-manager.flag-cluster-cidr exists
        - apiserver.flag-service-cluster-ip-range exists
    title: Bypass the proxy for kubelet and containerd cluster traffic
    effect: The kubelet and containerd restart; containers keep running.
    risk: moderate
    interrupts: [runtime, kubelet]
    actions:
      - if:
          fact: network.unit-proxy
          subject: unit containerd
          exists: true
        run: |
          old=$(systemctl show containerd -p Environment | sed 's/^Environment=//' | tr ' ' '\n' | tr -d '"' | sed -n 's/^NO_PROXY=//p' | head -n 1)
          mkdir -p /etc/systemd/system/containerd.service.d
          printf '[Service]\nEnvironment="NO_PROXY=%s" "no_proxy=%s"\n' "${old:+$old,}"127.0.0.1,localhost,{apiserver.flag-advertise-address},{apiserver.flag-service-cluster-ip-range},{controller-manager.flag-cluster-cidr},.svc,.cluster.local "${old:+$old,}"127.0.0.1,localhost,{apiserver.flag-advertise-address},{apiserver.flag-service-cluster-ip-range},{controller-manager.flag-cluster-cidr},.svc,.cluster.local >/etc/systemd/system/containerd.service.d/zz-gordian-no-proxy.conf
        text: Append the cluster addresses to NO_PROXY for containerd.
        check: systemctl show containerd -p Environment | grep -qi https_proxy && [ ! -e /etc/systemd/system/containerd.service.d/zz-gordian-no-proxy.conf ]
        touches: [/etc/systemd/system/containerd.service.d]
      - if:
          fact: network.unit-proxy
          subject: unit kubelet
          exists: true
        run: |
          old=$(systemctl show {unit.kubelet} -p Environment | sed 's/^Environment=//' | tr ' ' '\n' | tr -d '"' | sed -n 's/^NO_PROXY=//p' | head -n 1)
          mkdir -p /etc/systemd/system/kubelet.service.d
          printf '[Service]\nEnvironment="NO_PROXY=%s" "no_proxy=%s"\n' "${old:+$old,}"127.0.0.1,localhost,{apiserver.flag-advertise-address},{apiserver.flag-service-cluster-ip-range},{controller-manager.flag-cluster-cidr},.svc,.cluster.local "${old:+$old,}"127.0.0.1,localhost,{apiserver.flag-advertise-address},{apiserver.flag-service-cluster-ip-range},{controller-manager.flag-cluster-cidr},.svc,.cluster.local >/etc/systemd/system/kubelet.service.d/zz-gordian-no-proxy.conf
        text: Append the cluster addresses to NO_PROXY for the kubelet.
        check: systemctl show {unit.kubelet} -p Environment | grep -qi https_proxy && [ ! -e /etc/systemd/system/kubelet.service.d/zz-gordian-no-proxy.conf ]
        touches: [/etc/systemd/system/kubelet.service.d]
      - if:
          fact: network.unit-proxy
          subject: unit containerd
          exists: true
        unit: '{unit.runtime}'
        do: restart
        text: Restart containerd.
      - restart-kubelet
    verify:
      command: |
        systemctl is-active --quiet containerd || exit 1
        {use:kubelet-is-up}
      says: containerd and the kubelet are running and responding
      stable: 20
      within: 180
