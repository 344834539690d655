# The journal, then those of the last 500 lines of the ring buffer that the journal lacks.
if have journalctl; then
  journalctl -k -b --no-pager -q -o short-iso -n 3000 2>/dev/null
  echo '-- ring'
  exec dmesg --time-format iso 2>/dev/null
else
  exec dmesg
fi | awk '
  BEGIN {
    words = split("oom|out of memory|hung|blocked for more|i/o error|ext4-fs|xfs|remount|read-only|nf_conntrack|" \
      "apparmor|avc: |d_type|overlay|thermal|mce:|lockup|segfault|traps:|nfs: server|link is|bpf|seccomp|" \
      "unregister_netdevice|bug|oops|divide error|protection fault|unable to handle|hardware error|edac|ce memory|" \
      "jbd2|btrfs|forced readonly|medium error|target error|read error|sense key|emask|failed command|nvme|stall|" \
      "page allocation|unable to allocate|fork rejected|throttled|temperature|table overflow", word, "|")
  }
  function consider(line,  lower, w) {
    lower = tolower(line)
    for (w = 1; w <= words; w++) if (index(lower, word[w])) { out[++n] = line; return }
  }
  $0 == "-- ring" { inRing = 1; next }
  inRing { ring[++r] = $0; delete ring[r - 500]; next }
  { consider($0); sub(/^.* kernel: /, ""); kept[$0] }
  END {
    for (i = r > 500 ? r - 499 : 1; i <= r; i++) {
      $0 = ring[i]
      at = substr($1, 1, 19) substr($1, length($1) - 5, 3) substr($1, length($1) - 1)
      sub(/^[^ ]+ /, "")
      if (!($0 in kept)) consider(at " ring kernel: " $0)
    }
    for (i = n > 600 ? n - 599 : 1; i <= n; i++) print out[i]
  }'
