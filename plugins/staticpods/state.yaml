state:
  manifests:
    kind: file
    probe: static-pods.manifests
    perRole: true
    perNode: ['--initial-cluster*']
    upgradeChanges: ['*.image', '*initial-corrupt-check', '*watch-progress-notify-interval']
