fixes:
  release-leaked-pod-ips:
    causes: [host-local-ip-leak]
    title: Release the IP addresses of deleted pods
    effect: Running workloads are not interrupted; pods waiting for the network start.
    risk: low
    actions:
      - run: !file release-leaked-pod-ips.sh
        undo: !file host-local-leases-back-undo.sh
        seconds: 300
        text: >-
          Find the IP lease files that are older than 10 minutes and have no matching sandbox, and move them to the backup directory.
    verify: network-serves
