{use:tool-scope}
{use:tool-settings}
case ${TOOL_UNIT:?} in
cloud-* | run-* | session-* | user* | init.* | *.slice) refuse 'Refused: this unit logs the commands of users.' ;;
esac
unit_file_row() { ! resolve read "$ROW" || show_settings; }
systemctl show \
  -p LoadState,ActiveState,SubState,FreezerState,UnitFileState,Result,NRestarts,ExecMainStatus,ActiveEnterTimestamp,NeedDaemonReload \
  -p MemoryCurrent,MemoryMax,TasksCurrent,TasksMax,CPUQuotaPerSecUSec,LimitNOFILE -- "$TOOL_UNIT"
rows unit_file_row "$(systemctl show -p FragmentPath,DropInPaths --value -- "$TOOL_UNIT" | tr ' ' '\n')"
section journal
# Docker and HAProxy are not listed: they can log the output and the requests of applications.
case ${TOOL_UNIT%.service} in
kubelet | containerd | crio | cri-docker | etcd | keepalived | k3s | k3s-agent | rke2-server | rke2-agent | \
  k0scontroller | k0sworker) ;;
chrony | chronyd | firewalld | nftables | ufw | NetworkManager | systemd-networkd | systemd-resolved | \
  systemd-timesyncd | systemd-sysctl) ;;
systemd-modules-load | systemd-oomd | snap.microk8s.daemon-kubelite | snap.microk8s.daemon-containerd | \
  snap.microk8s.daemon-k8s-dqlite) ;;
*) may_read_applications || {
  echo "$TOOL_APPLICATION_DATA"
  exit 0
} ;;
esac
journalctl --unit="$TOOL_UNIT" -n 40 -o short-iso --no-pager | sed -E 's/(CMD \(|COMMAND=| - \/).*/\1withheld/'
