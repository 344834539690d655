# These fixes change API objects, so they need a node on which kubectl works: apiserver.ready-kubelet shows that.
fixes:
  calico-use-internal-ip:
    causes: [calico-ip-autodetect-wrong-nic]
    if: apiserver.ready-kubelet exists
    title: Make Calico use the InternalIP of each Node
    effect: calico-node restarts on all nodes, and pod traffic moves to the InternalIP network. Make the same change in your manifest or Helm values.
    risk: high
    downtime: 120
    interrupts: [cni]
    actions:
      - if: container.state[calico-system/calico-node-*] exists
        text: Set nodeAddressAutodetectionV4 in the Installation to NodeInternalIP.
        check: |
          {use:admin-kubectl}
          {use:calico-addresses}
          {use:internal-ips-are-usable}
        api: installation.operator.tigera.io/default
        changes: [{set: [spec, calicoNetwork, nodeAddressAutodetectionV4], to: {kubernetes: NodeInternalIP}}]
      - if: container.state[kube-system/calico-node-*] exists and not container.state[calico-system/calico-node-*] exists
        text: Set IP_AUTODETECTION_METHOD in the calico-node DaemonSet to kubernetes-internal-ip.
        check: |
          {use:admin-kubectl}
          {use:calico-addresses}
          variables=$(k -n kube-system set env daemonset/calico-node -c calico-node --list) || exit
          echo "$variables" | grep -qx IP=autodetect || { echo 'IP is not set to autodetect'; exit 1; }
          ! echo "$variables" | grep '^# IP_AUTODETECTION_METHOD from' || exit
          {use:internal-ips-are-usable}
        was: |
          {use:admin-kubectl}
          k -n kube-system get daemonset calico-node -o 'jsonpath={..containers[?(@.name=="calico-node")].env[?(@.name=="IP_AUTODETECTION_METHOD")].value}'
        run: |
          {use:admin-kubectl}
          k -n kube-system set env daemonset/calico-node -c calico-node IP_AUTODETECTION_METHOD=kubernetes-internal-ip
        undo: |
          {use:admin-kubectl}
          change=${WAS:+=$WAS}
          k -n kube-system set env daemonset/calico-node -c calico-node "IP_AUTODETECTION_METHOD${change:--}"
    verify:
      says: calico-node is updated and ready on all nodes, and uses their InternalIPs
      command: |
        {use:admin-kubectl}
        {use:calico-is-rolled-out}
        {use:calico-addresses}
        echo "$addresses" | awk '$1 != $2 { print "InternalIP " $1 ", Calico " $2; exit 1 }'
      stable: 10
      within: 900

  calico-lower-mtu:
    causes: [overlay-mtu-too-large, pod-path-link-mtu, pod-path-mtu-too-small]
    if:
      all:
        - apiserver.ready-kubelet exists
        - connectivity.fitting-mtu at least 1280
        # WireGuard has a larger overhead.
        - network.mtu[vxlan.calico] exists and not network.mtu[wireguard.cali] exists
        - cni.overlay-excess at least 1 or connectivity.path-mtu exists
    title: Set the Calico MTU to {connectivity.fitting-mtu}
    effect: calico-node restarts on all nodes. Existing pods keep their MTU until you recreate them. Make the same change in your manifest or Helm values.
    risk: moderate
    downtime: 60
    interrupts: [cni]
    actions:
      - if: container.state[calico-system/calico-node-*] exists
        text: Set calicoNetwork.mtu in the Installation.
        was: |
          {use:admin-kubectl}
          k get installation.operator.tigera.io default -o 'jsonpath={.spec.calicoNetwork.mtu}'
        run: |
          {use:admin-kubectl}
          {use:set-calico-network}
          set_network mtu {connectivity.fitting-mtu}
        undo: |
          {use:admin-kubectl}
          {use:set-calico-network}
          set_network mtu "${WAS:-null}"
      - if: container.state[kube-system/calico-node-*] exists and not container.state[calico-system/calico-node-*] exists
        text: Set veth_mtu in the calico-config ConfigMap and restart calico-node.
        was: |
          {use:admin-kubectl}
          k -n kube-system get configmap calico-config -o 'jsonpath={.data.veth_mtu}' | grep -xE '[0-9]+'
        run: |
          {use:admin-kubectl}
          {use:set-veth-mtu}
          set_mtu {connectivity.fitting-mtu}
        undo: |
          {use:admin-kubectl}
          {use:set-veth-mtu}
          set_mtu "$WAS"
    verify:
      says: calico-node is updated and ready on all nodes, and the tunnel has the new MTU
      command: |
        {use:admin-kubectl}
        {use:calico-is-rolled-out}
        grep -qx {connectivity.fitting-mtu} /sys/class/net/vxlan.calico/mtu
      stable: 10
      within: 900

commands:
  admin-kubectl:
    run: k() { kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout 10s "$@"; }
  set-calico-network:
    run: |
      set_network() {
        k patch installation.operator.tigera.io default --type json -p "[{\"op\": \"add\", \"path\": \"/spec/calicoNetwork/$1\", \"value\": $2}]"
      }
  set-veth-mtu:
    run: |
      set_mtu() {
        k -n kube-system patch configmap calico-config -p "{\"data\": {\"veth_mtu\": \"$1\"}}" && k -n kube-system rollout restart daemonset/calico-node
      }
  # One line per Node: its IPv4 InternalIP and its Calico address.
  calico-addresses:
    run: |
      addresses=$(k get nodes -o 'jsonpath={range .items[*]}{.metadata.annotations.projectcalico\.org/IPv4Address}/ {.status.addresses[?(@.type=="InternalIP")].address}{"\n"}{end}') || exit
      addresses=$(echo "$addresses" | awk '{ ip = $2 ~ /:/ ? $3 : $2; sub("/.*", "", $1); print (ip ? ip : "none"), $1 }')
  internal-ips-are-usable:
    run: |
      echo "$addresses" | awk '$1 == "none" || seen[$1]++ { print "InternalIP is missing or not unique: " $1; exit 1 }' || exit
      echo "$addresses" | awk '$1 != $2 { found = 1 } END { if (!found) { print "Calico already uses the InternalIPs"; exit 1 } }'
  calico-is-rolled-out:
    run: |
      namespace=$(k get daemonsets -A --field-selector metadata.name=calico-node -o 'jsonpath={.items[*].metadata.namespace}' | tr ' ' '\n' | grep -m 1 -xE '(calico|kube)-system') || exit
      k -n "$namespace" rollout status daemonset/calico-node --watch=false | grep 'successfully rolled out' || exit
