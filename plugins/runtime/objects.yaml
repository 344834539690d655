# Changes to the runtime's configuration that are not edits.
actions:
  # For a file that cannot be parsed. It is replaced only if containerd accepts the result.
  comment-out-containerd-lines:
    text: Comment out lines {with.from} to {with.to}, once containerd accepts the file without them.
    check: sed -n {with.from}p {path.runtime-settings} | grep -q '^[[:space:]]*\[plugins.*registry'
    run: |
      sed '{with.from},{with.to}s/^/# /' {path.runtime-settings} >"$KEEP/config.toml" &&
      containerd -c "$KEEP/config.toml" config dump >/dev/null &&
      cat "$KEEP/config.toml" >{path.runtime-settings}
    touches: ['{path.runtime-settings}']
