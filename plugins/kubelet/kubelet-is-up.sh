systemctl is-active --quiet {unit.kubelet} || exit 1
at=$(sed -n 's/^healthzPort: *//p' {path.kubelet-settings} 2>/dev/null)
# A non-root listener there confirms nothing.
[ "$at" = 0 ] ||
  awk -v port="$(printf ':%04X' "${at:-10248}")" '
    $4 == "0A" && $8 != 0 && substr($2, length($2) - 4) == port { other = 1 }
    END { exit other }' /proc/net/tcp || exit 1
[ "$at" = 0 ] || ! command -v curl >/dev/null ||
  curl -sf --max-time 3 "http://127.0.0.1:${at:-10248}/healthz" >/dev/null || exit 1
