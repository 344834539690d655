[ -d "$ROOT/var/log/pods" ] || na no-pod-logs
echo "now $(date +%s)"
cd "$ROOT/" && stat -L -c '%Y %s /%n' var/log/pods/*/*/*.log 2>/dev/null | sort -rn | head -n 600
