# The programs that read these files, and what follows a change to one.
readers:
  cni-files:
    reads: ['{path.cni-config}/*']
    effect: New pods use the new configuration; running pods keep theirs. An add-on that wrote the file writes it again when it restarts.
    risk: moderate
    verify: network-serves
