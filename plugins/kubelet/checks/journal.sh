{use:collapsed-journal}

have journalctl || na no-journal
set -- -u {unit.kubelet}
# A place that the distribution has not got is a path.
store={unit.datastore}
case $store in /*) ;; *) set -- "$@" -u "$store" ;; esac
log "$@" -n 5000 | collapse 2500
# A kubelet that is the child of the service writes to a file of its own.
if [ -f "$ROOT{path.kubelet-log}" ]; then
  section {path.kubelet-log}
  # Up to 1.22 its last words are followed by the stacks of all its threads, thousands of lines.
  tail -n 15000 "$ROOT{path.kubelet-log}" | grep -a -v -E '^(goroutine [0-9]|created by |$)|^[[:space:]]+[^ ]+\.(go|s):[0-9]|^[a-z][^ ]*\(.*\)$' | tail -n 2000 | collapse 600
fi
