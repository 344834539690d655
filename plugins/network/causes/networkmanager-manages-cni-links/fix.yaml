fixes:
  exclude-cni-from-networkmanager:
    causes: [networkmanager-manages-cni-links]
    if: network.nm-state[*] exists
    title: Exclude CNI interfaces from NetworkManager
    effect: NetworkManager reloads its configuration; node interfaces stay up.
    risk: low
    actions:
      # Without the plus sign, the devices that other files exclude would become managed.
      - place: /etc/NetworkManager/conf.d/gordian-kubernetes.conf
        content: |
          [keyfile]
          unmanaged-devices+=interface-name:cali*;interface-name:tunl*;interface-name:vxlan.calico;interface-name:flannel*;interface-name:cni*;interface-name:cilium*;interface-name:lxc*;interface-name:kube-ipvs*
        text: Mark the CNI interfaces as unmanaged.
      - run: systemctl reload NetworkManager
        text: Reload NetworkManager.
        check: systemctl is-active --quiet NetworkManager
        undo: rm -f /etc/NetworkManager/conf.d/gordian-kubernetes.conf; systemctl reload NetworkManager
    verify:
      command: '! nmcli -t -f DEVICE,STATE device | grep -E ''^(cali|tunl|vxlan[.]calico|flannel|cni|cilium|lxc|kube-ipvs)'' | grep -v -q '':unmanaged$'''
      says: CNI interfaces are unmanaged in NetworkManager
      stable: 10
      within: 60
