# compare_mounts MOUNTINFO: reads lines "needed PATH", and prints the mount points above them that are not
# as configured.
# A line "saved MOUNT-POINT" adds one to those that are mounted at boot.
# A mount that is missing after the boot exposes an empty directory. One that appears hides the data.
compare_mounts() {
  {
    awk '!/^[ \t]*#/ && NF > 2 && $4 !~ /noauto/ { print "saved", $2, $3 }' "$ROOT/etc/fstab"
    sed -n 's/^Where=/saved /p' "$ROOT"/etc/systemd/system/*.wants/*.mount "$ROOT"/etc/systemd/system/*.requires/*.mount
    # The kubelet binds its directory onto itself. ZFS mounts its own datasets.
    awk '{
      for (i = 7; $i != "-"; i++);
      if ($4 != $5 && $(i + 1) != "zfs") print "mounted", $5, $(i + 1); else print "implicit", $5
    }' "$1"
    cat
  } 2>/dev/null | awk '
    { sub(/\/$/, "", $2) }
    $1 != "needed" { if ($2 != "") { points[$2]; state[$1, $2] = $3 } next }
    $2 ~ /^\/(tmp|run)\// { print "unsaved-mount", $2; next }
    { for (point in points) if (index($2 "/", point "/") == 1 && !(("implicit", point) in state) && !said[point]++) {
        if (!(("mounted", point) in state)) print "pending-mount", point
        else if (!(("saved", point) in state) || state["mounted", point] ~ /^(tmp|ram)fs$/) print "unsaved-mount", point
    } }'
}
