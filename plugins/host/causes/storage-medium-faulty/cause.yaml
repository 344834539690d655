cause: storage-medium-faulty
component: host
title: SD card or USB drive is failing
sentence: The memory card on {node} returns errors
object: {resource: SD/USB}
messages:
  - 'mmc0: Timeout waiting for hardware interrupt'
  - 'I/O error, dev mmcblk0'
why: >-
  SD cards and USB flash drives wear out under constant writes from etcd, the k3s database, and logs. They slow down
  first, then corrupt files or disappear until reinserted.
impact: The datastore slows down, then files are corrupted or the device disappears and the node goes down.
diagnosis: The kernel log shows MMC or USB storage errors.
supports:
  - strong: seen host.log.card
  - hint: seen host.log.input-output
prior: 0.35
decidedBy: [host.kernel-log, host.storage]
steps:
  - text: Check the kernel log for MMC and USB errors.
    command: journalctl -k --no-pager | grep -iE 'mmc|usb.*reset|uas|i/o error' | tail -n 40
  - text: Back up the cluster data and move it to an SSD.
    command: tar -C /var/lib/rancher/k3s/server -czf /root/k3s-server.tgz db token
    risk: Stop the k3s service first, or the backup may be inconsistent.
sources:
  - https://docs.k3s.io/installation/requirements#disks
  - https://www.raspberrypi.com/documentation/computers/getting-started.html

signatures:
  host.log.card:
    component: host
    title: SD card or USB drive returns errors
    in: ['*']
    pattern:
      - 'mmc\d: (?:error -\d+|[Tt]imeout waiting for|Card stuck|card [0-9a-f]+ removed|cache flush error|tried to HW reset|Internal clock never|req failed)'
      - 'mmcblk\d\w*: (?:error -?\d+|unable to|recovery failed|timed out)'
      - '(?:I/O error,? (?:on )?dev(?:ice)? |EXT4-fs error \(device |JBD2: [^\n]*)mmcblk'
      - 'uas_eh_abort_handler'
      - 'Buffer I/O error on dev mmcblk'
