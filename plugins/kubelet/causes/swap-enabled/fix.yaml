fixes:
  swap-off:
    causes: [swap-enabled]
    title: Disable swap and keep it off after reboots
    effect: Swapped-out data moves into memory; the kubelet restarts.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - run: |
          set -e
          for each in $TARGETS; do
            case $each in
            *.service) systemctl mask "$each" && systemctl stop "$each" || exit ;;
            *) systemctl mask "$(systemd-escape --path --suffix swap "$each")" ;;
            esac
          done
        text: Mask the systemd and zram swap units not listed in fstab so that they do not start at boot.
        targets: !file swap-units.sh
        undo: !file swap-off-undo.sh
        seconds: 120
      - run: for each in $TARGETS; do ! grep -q "^$each " /proc/swaps || swapoff "$each" || exit; done
        text: Check that the swapped-out data fits in memory, then disable swap.
        check: '[ $(awk ''/^MemAvailable/ { print $2 }'' /proc/meminfo) -gt $(awk ''NR > 1 { used += $4 } END { print used + 0 }'' /proc/swaps) ]'
        targets: awk 'NR > 1 { print $1 }' /proc/swaps
        undo: for each in $TARGETS; do grep -q "^$each " /proc/swaps || swapon "$each" || exit; done
        seconds: 300
        risk: Takes minutes if swap usage is high.
      - edit: /etc/fstab
        format: lines
        ifThere: true
        changes:
          - {replace: '^([^#\s]\S*\s+\S+\s+swap\s.*)$', with: '# \1'}
        text: Comment out the swap entry in /etc/fstab.
      - restart-kubelet
    verify: kubelet-answers
