# Changes to the CNI configuration.
actions:
  # An add-on writes its configuration at startup, and leaves it behind when it is deleted.
  expect-cni-config:
    text: Check that {path.cni-config} has no configuration. A rollback moves what the add-on writes there into the backups.
    run: '! ls {path.cni-config} 2>/dev/null | grep -E "\.(conf|conflist|json)$"'
    undo: '[ ! -d {path.cni-config} ] || find {path.cni-config} -maxdepth 1 -type f -name "*.conf*" -exec mv -t "$KEEP" {} +'
