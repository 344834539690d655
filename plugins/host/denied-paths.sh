# Prints the paths that are denied to a container, the runtime or the kubelet because their label is not the policy's.
# A program stops at its first denial, so the files with the same wrong label in that directory are included.
# Without -F, restorecon keeps container_file_t, which the administrator sets with chcon so that etcd can write.
denied_paths() {
  directories=$(ls -d {path.kubernetes} /etc/cni /opt/cni /var/lib/cni {path.etcd-data} {path.kubelet-pki} 2>/dev/null)
  [ -n "$directories" ] || return 0
  denied='avc: +denied .* comm="([^" ]+)" .* ino=([0-9]+)'
  by='scontext=[^ ]+:(container[a-z_]*|spc|kubelet|init)_t:[^ ]+'
  {
    tail -n 4000 /var/log/audit/audit.log
    journalctl -q --no-pager -o cat -n 4000 _TRANSPORT=audit _TRANSPORT=kernel
  } 2>/dev/null | sed -nE "s/.*$denied $by tcontext=([^ ]+) .*permissive=0.*/\\1 \\2 \\4/p" | sort -u |
    while read -r program inode label; do
      find $directories -inum "$inode" | while read -r path; do
        case $path in {path.etcd-data}*) [ "$program" = etcd ] || continue ;; esac
        [ -d "$path" ] || path=${path%/*}
        restorecon -Rnv "$path" | awk -v label="$label" '/^Would relabel / && NF == 7 && $5 == label { print $3 }'
      done
    done | sort -u
}
