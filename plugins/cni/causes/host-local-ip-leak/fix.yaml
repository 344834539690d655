fixes:
  release-leaked-pod-ips:
    causes: [host-local-ip-leak]
    title: Release the IP addresses of deleted pods
    effect: Running workloads are not interrupted; pods waiting for the network start.
    risk: low
    actions:
      - text: Move the lease files that are older than 10 minutes and have no sandbox to the backup directory.
        targets: |
          {use:leaked-lease}
          # One plan names at most 200 objects, which frees enough addresses.
          find /var/lib/cni/networks -mindepth 2 -maxdepth 2 -type f -name '[0-9]*' -mmin +10 | sort |
            while read -r file; do ! is_leaked "$file" || echo "$file"; done | head -n 200
        run: |
          {use:leaked-lease}
          for lease in $TARGETS; do
            is_leaked "$lease" && [ -n "$(find "$lease" -mmin +10)" ] || continue
            to=$KEEP/leases/$(basename "${lease%/*}")
            mkdir -p "$to" && mv "$lease" "$to/" || exit
          done
        undo: !file host-local-leases-back-undo.sh
        seconds: 300
    verify: network-serves

commands:
  # is_leaked FILE: no sandbox has the ID in its first line. Without a list of sandboxes, every lease would look leaked.
  leaked-lease:
    run: |
      live=$(crictl pods -q --no-trunc 2>/dev/null || ctr -n k8s.io containers ls -q) && [ -n "$live" ] || exit
      cr=$(printf '\r')
      is_leaked() {
        [ -f "$1" ] || return
        read -r id <"$1"
        ! echo "$live" | grep -qxF -e "${id%"$cr"}"
      }
