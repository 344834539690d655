n=0
set -f
for id in $(cri ps -a -q --state Exited); do
  operand "$id" || continue
  n=$((n + 1))
  [ $n -le 150 ] || incomplete limit containers || break
  section "$id"
  # Without -q, the runtime adds the container's spec and environment.
  cri inspect -q -o json "$id" |
    grep -E '^ *"(id|state|attempt|startedAt|finishedAt|exitCode|reason|message|io\.kubernetes\.(container\.name|pod\.name|pod\.namespace))": '
done
