pids kubelet hyperkube
for p in $PIDS; do
  section "$p"
  tr '\0' '\n' <"$ROOT/proc/$p/cmdline" 2>/dev/null
done
true
