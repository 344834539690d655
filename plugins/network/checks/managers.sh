links='(cali|flannel|vxlan[.]calico|cilium_|lxc|cni0|tunl0|kube-ipvs0)'
# Any one interface can be the faulty one, so a few are kept of each state.
section networkd
have networkctl && [ "$(systemctl is-active systemd-networkd.service 2>/dev/null)" = active ] &&
  networkctl list --no-legend --no-pager 2>/dev/null |
  awk -v links="^$links" '$2 ~ links && kept[$NF]++ < 12 { print "networkd", $2, $NF }'
section network-manager
have nmcli && [ "$(systemctl is-active NetworkManager.service 2>/dev/null)" = active ] &&
  nmcli -t -f DEVICE,STATE device 2>/dev/null |
  awk -F: -v links="^$links" '$1 ~ links && kept[$2]++ < 12 { print "network-manager", $1, $2 }'
section pod-links
kept=
for f in "$ROOT"/proc/sys/net/ipv4/conf/lxc*/rp_filter "$ROOT"/proc/sys/net/ipv4/conf/cilium_*/rp_filter; do
  read -r value 2>/dev/null <"$f" || continue
  case $kept in *"$value"*"$value"*"$value"*"$value"*) continue ;; esac
  kept=$kept$value
  d=${f%/rp_filter}
  printf 'pod-link %s rp-filter %s\n' "${d##*/}" "$value"
done
section ranges
setting r --cluster-cidr= "$ROOT{path.manifests}/kube-controller-manager.yaml" && echo "pod-range $r"
setting r --service-cluster-ip-range= "$ROOT{path.manifests}/kube-apiserver.yaml" && echo "service-range $r"
# A worker has no manifests, but the kubelet keeps kube-proxy's configuration while the API is unreachable.
for logs in "$ROOT"/var/log/pods/kube-system_kube-proxy-*; do
  f="$ROOT{path.kubelet}/pods/${logs##*_}/volumes/kubernetes.io~configmap/kube-proxy/config.conf"
  setting r clusterCIDR: "$f" && echo "proxy-range $r"
done
hosts_own() {
  case $2 in
  cali* | flannel* | vxlan* | cilium* | lxc* | cni* | cbr* | tunl* | wireguard.cali* | antrea* | ovn* | kube-* | \
    dummy* | docker* | br-* | veth* | weave* | nodelocaldns* | podman* | virbr*) return ;;
  esac
  case "$3 $ROW" in 'inet '*' scope global'*) echo "host-address $4 $2" ;; esac
}
have ip && recall own ip -o addr show && rows hosts_own "$own"
:
