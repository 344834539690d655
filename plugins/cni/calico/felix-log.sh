# runit restarts Felix at once, and each start logs hundreds of lines that bury the error.
# The periodic summary shows that it recovered.
for n in calico-system kube-system; do
  for d in "$ROOT/var/log/pods/$n"_calico-node-*; do
    [ -d "$d" ] || continue
    podlog "$n" 'calico-node-*' calico-node 2500 |
      awk '
        !/^[0-9-]+T|^[{]/ && NR > 1 { exit }
        /(WARNING|ERROR|FATAL|PANIC)[]][^ ]* felix.| felix.summary| F panic: [^(]/ {
          print substr($0, 1, 800)
        }' | tail -n 60
    exit
  done
done
na no-calico-node
