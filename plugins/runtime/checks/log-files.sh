[ -d "$ROOT/var/log/pods" ] || na no-pod-logs
clock
echo "now $NOW"
(cd "$ROOT/" && exec stat -L -c '%Y %s /%n' var/log/pods/*/*/*.log 2>/dev/null) | sort -rn
