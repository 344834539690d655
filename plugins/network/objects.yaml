# Changes to pod networks and resolvers.
commands:
  # answers SERVER: it answers a query for the root name servers without an error (RFC 1035, section 4.1.1).
  dns-answers:
    run: |
      answers() {
        timeout 3 bash -c 'exec 3<>"/dev/udp/$1/53" && printf "GD\1\0\0\1\0\0\0\0\0\0\0\0\2\0\1" >&3 && od -An -tx1 -N4 <&3' gordian "$1" |
          grep -q '[03]$' || { echo "$1 does not resolve external names"; false; }
      }

  # Prints the PID of each sandbox that has its own network namespace.
  pod-sandboxes:
    run: |
      sandboxes() {
        for pid in $(pgrep -x pause); do
          ! grep -qs kubepods /proc/"$pid"/cgroup || [ /proc/"$pid"/ns/net -ef /proc/self/ns/net ] || echo "$pid"
        done
      }

  # set_mtu MTU LINK...: also for the pod at the other end of each. A pod may exit meanwhile. It needs pod-sandboxes.
  set-mtu:
    run: |
      set_mtu() {
        mtu=$1 && shift
        peers=$(for link; do cat "/sys/class/net/$link/ifindex" 2>/dev/null; done | sed 's/.*/@if&:/')
        for pid in $(sandboxes); do
          [ -n "$peers" ] && nsenter -t "$pid" -n ip -o link show eth0 | grep -qF "$peers" || continue
          nsenter -t "$pid" -n ip link set eth0 mtu "$mtu" || [ ! -e "/proc/$pid" ] || exit
        done
        for link; do ip link set "$link" mtu "$mtu" || [ ! -e "/sys/class/net/$link" ] || exit; done
      }

  # pod_of PID: NAMESPACE/NAME, or else the UID. Its cgroup has the UID, and so has the name of its log directory.
  pod-name:
    run: |
      pod_of() {
        uid=$(sed -n 's/.*pod\([0-9a-f_-]\{32,36\}\).*/\1/p' /proc/"$1"/cgroup | head -n 1 | tr _ -)
        set -- /var/log/pods/*_"$uid"
        if [ -d "$1" ]; then basename "${1%_*}" | tr _ /; else echo "$uid"; fi
      }

  # rules_like FAMILY TABLE CHAIN RULE... prints the handle, the index and the text of each such rule, with or without a counter.
  nft-rules:
    run: |
      rules_like() {
        nft -s -a list chain "$1" "$2" "$3" | awk -v wanted="$(shift 3 && echo "$*")" '
          $1 != "table" && $1 != "chain" && $(NF - 1) == "handle" {
            handle = $NF; sub(/ # handle .*/, ""); $1 = $1; bare = $0; sub(/counter /, "", bare)
            if (bare == wanted) print handle, n + 0, $0
            n++
          }'
      }

actions:
  disable-tx-checksum:
    actions:
      - text: Disable TX checksum offload.
        check: command -v ethtool >/dev/null
        was: ethtool -k {with.link} | awk '$1 == "tx-checksum-ip-generic:" { print $2 }'
        run: ethtool -K {with.link} tx-checksum-ip-generic off
        undo: ethtool -K {with.link} tx-checksum-ip-generic "$WAS"
      - text: Disable checksum offload whenever the interface is created.
        place: /etc/udev/rules.d/90-gordian-{with.link}.rules
        content: ACTION=="add", SUBSYSTEM=="net", KERNEL=="{with.link}", RUN+="/usr/sbin/ethtool -K {with.link} tx-checksum-ip-generic off"

  # The rollback includes the pods that were started with the new MTU.
  set-pod-mtu:
    text: Set the MTU to {with.mtu} on these interfaces, and in the pods behind them.
    guarded: true
    check: grep -qsx pause /proc/[0-9]*/comm # CRI-O may run no sandbox process
    targets: '[ ! -e /sys/class/net/{with.bridge} ] || { echo {with.bridge}; ls /sys/class/net/{with.bridge}/brif | grep ^veth || :; }'
    run: |
      {use:pod-sandboxes}
      {use:set-mtu}
      set_mtu {with.mtu} $TARGETS
    undo: |
      {use:pod-sandboxes}
      {use:set-mtu}
      set_mtu {with.was} $(ls /sys/class/net/{with.bridge}/brif | grep ^veth) {with.bridge}

  # The bridge plugin refuses to add a pod while its bridge has an address from another subnet.
  # When a sandbox exits, the kubelet stops its containers gracefully and creates it again, with a new address. Volumes stay.
  readdress-pods:
    text: Remove these addresses from {with.bridge}, and stop these pods.
    risk: Pods with restartPolicy Never do not start again.
    guarded: true
    check: grep -qsx pause /proc/[0-9]*/comm # CRI-O may run no sandbox process
    targets: |
      {use:pod-sandboxes}
      {use:pod-name}
      ip -4 -o address show dev {with.bridge} | awk '{ print $4 }'
      for pid in $(sandboxes); do pod_of "$pid"; done
    was: |
      ip -4 -o address show dev {with.bridge} | awk '{ printf "%s%s ", $4, $5 == "brd" ? ",brd," $6 : "" }'
    run: |
      {use:pod-sandboxes}
      {use:pod-name}
      for each in $TARGETS; do
        case $each in [0-9]*.*.*.*/*) ip -4 address flush dev {with.bridge} to "${each%/*}" || exit ;; esac
      done
      for pid in $(sandboxes); do case " $TARGETS " in *" $(pod_of "$pid") "*) kill "$pid" || : ;; esac; done
    undo: |
      ip -4 address flush dev {with.bridge} || exit
      for address in $WAS; do ip address replace $(echo "$address" | tr , ' ') dev {with.bridge} || exit; done
      {use:pod-sandboxes}
      sandboxes | xargs -r kill || :

  bypass-proxy-in-unit:
    actions:
      - text: Append the cluster addresses to NO_PROXY for {with.unit}.
        check: '[ ! -e /etc/systemd/system/{with.unit}.service.d/zz-gordian-no-proxy.conf ]'
        touches: ['/etc/systemd/system/{with.unit}.service.d']
        targets: |
          sed -n 's#^ *server: *"*https://\([A-Za-z0-9][A-Za-z0-9.-]*\).*#\1#p' {path.kubelet-kubeconfig} 2>/dev/null
          printf '%s\n' localhost 127.0.0.1 {all.network.node-address} {all.network.cluster-range} .svc .cluster.local
        run: |
          old=$(systemctl show {with.unit} -p Environment | tr -d '"' | grep -io 'no_proxy=[^ ]*' | cut -d= -f2)
          set -f
          all=$(echo $old $TARGETS | tr ' ' ,)
          mkdir -p /etc/systemd/system/{with.unit}.service.d &&
            printf '[Service]\nEnvironment="NO_PROXY=%s" "no_proxy=%s"\n' "$all" "$all" >/etc/systemd/system/{with.unit}.service.d/zz-gordian-no-proxy.conf
      - {text: 'Restart {with.unit}.', unit: '{with.unit}', do: restart}

  bypass-proxy-in-manifest:
    text: Append the cluster addresses to NO_PROXY for {with.name}.
    edit: '{path.manifests}/{with.name}.yaml'
    format: lines
    changes:
      - replace: 'value: ["'']?{list.network.bypassed-host}["'']?$'
        with: 'value: {list.network.bypassed-host},{all.network.node-address},{all.network.cluster-range},.svc,.cluster.local'
