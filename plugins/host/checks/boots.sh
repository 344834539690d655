# Only the parameters that affect containers or the network: others can hold a secret.
# https://docs.kernel.org/admin-guide/kernel-parameters.html
parameters() {
  awk '
    BEGIN {
      count = split("systemd.unified_cgroup_hierarchy cgroup_no_v1 cgroup_enable cgroup_disable ipv6.disable " \
        "net.ifnames selinux enforcing apparmor lsm", name, " ")
    }
    $1 $2 == "Linuxversion" { print "boot Linux", $3 }
    /^(Kernel c|C)ommand line: / && !isRead++ {
      for (i = 3; i <= NF; i++) if ((at = index($i, "="))) value[substr($i, 1, at - 1)] = substr($i, at + 1)
      for (i = 1; i <= count; i++) print "boot", name[i], (name[i] in value) ? value[name[i]] : "default"
    }'
}
section current
read -r words 2>/dev/null <"$ROOT/proc/cmdline" && printf 'Command line: %s\n' "$words" | parameters
section previous
! have journalctl || journalctl -k -b -1 --no-pager -q -o cat 2>/dev/null | head -n 300 | parameters
