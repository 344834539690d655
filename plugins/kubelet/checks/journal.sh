{use:collapsed-journal}

have journalctl || na no-journal
set -- -u {unit.kubelet}
# If the distribution has no such unit, it is a path.
store={unit.datastore}
case $store in /*) ;; *) set -- "$@" -u "$store" ;; esac
log "$@" -n 5000 | collapse 2500
# A kubelet running as a child of the service logs to its own file.
if [ -f "$ROOT{path.kubelet-log}" ]; then
  section {path.kubelet-log}
  # Up to 1.22 its fatal error is followed by thousands of lines of stacks for all threads.
  tail -n 15000 "$ROOT{path.kubelet-log}" |
    grep -a -v -E '^(goroutine [0-9]|created by |$)|^[[:space:]]+[^ ]+\.(go|s):[0-9]|^[a-z][^ ]*\(.*\)$' |
    tail -n 2000 | collapse 600
fi
