# Changes to the runtime's configuration and trust that are not edits.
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

  # `update` is the command that rebuilds the system store from the directory of `file`.
  trust-ca-on-node:
    actions:
      - {text: 'Save the CA certificate as {with.file}.', place: '{with.file}', content: '{option.ca}', mode: '0644'}
      - text: Check that it verifies {with.server}, and add it to the system store.
        run: curl -sS --max-time 10 --cacert {with.file} -o /dev/null https://{with.server}/v2/ && {with.update}
        undo: rm -f {with.file} && {with.update}
