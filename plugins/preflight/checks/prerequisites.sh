[ -z "$ROOT" ] || na recorded-node
grep -rhsE '^[^#]*core:/stable:/v1\.' /etc/apt/sources.list /etc/apt/sources.list.d /etc/yum.repos.d /etc/zypp/repos.d |
  sed 's|.*stable:/v\(1\.[0-9]*\).*|repository \1|'
grep -lsE '^[^#]*(serviceAccountName|secretName|(secret|configMap)(Key)?Ref|configMap|persistentVolumeClaim):' \
  "$ROOT{path.manifests}"/* | sed 's/^/api-reference /'
# kubeadm replaces these files, and cannot if they are immutable.
lsattr -d "$ROOT{path.manifests}" "$ROOT{path.manifests}"/* "$ROOT{path.kubelet-config}" \
  "$ROOT{path.kubelet-flags}" 2>/dev/null | awk '$1 ~ /[ia]/ { print "immutable", $2 }'
{
  cri images | awk '{ print $1 ":" $2 }'
  ! have ctr || ctr -n k8s.io images ls -q
} 2>/dev/null | sed -n 's|.*/\(kube-[a-z-]*\):v\(1\.[0-9.]*\)$|image \1 \2|p'
# kubeadm copies the etcd data to its tmp directory. The new images take about 1 GiB.
size=$(du -sk "$ROOT{path.etcd-data}" 2>/dev/null | awk '{ print $1 }')
for need in "{path.kubernetes} ${size:-0}" "{path.runtime-data} 1048576"; do
  df -Pk "$ROOT${need% *}" 2>/dev/null | awk -v path="${need% *}" -v need="${need#* }" '
    NR == 2 && $4 < need + 102400 { printf "no-space %s (%d MiB < %d MiB)\n", path, $4 / 1024, need / 1024 + 100 }'
done
# A snapshot ends with the SHA-256 of the rest of the file.
snapshot_row() {
  sum=$(head -c -32 -- "$ROW" | sha256sum)
  [ "${sum%% *}" != "$(tail -c 32 -- "$ROW" | od -An -v -tx1 | tr -d ' \n')" ] || printf 'snapshot %s\n' "$ROW"
}
[ -z "$size" ] ||
  rows snapshot_row \
    "$(find /var/backups /backup* /opt/backup* /var/lib/etcd-backup* /var/lib/gordian /root -xdev -maxdepth 4 \
      \( ! -user root -o -perm /022 -o -name '*[![:print:]]*' \) -prune -o -type f -mmin -1440 -size +16k \
      ! -name uploaded.db \
      \( -name '*.db' -o -name '*snap*' -o -name '*etcd*' \) -print 2>/dev/null | sort -r | head -n 3)"
echo 'done'
