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

fixes:
  set-containerd-setting:
    objects: {setting: '*', in: '{path.runtime-settings}', actual: '*=*'}
    if: runtime.name is containerd
    title: Change {object.name} of containerd
    effect: containerd restarts; containers keep running.
    risk: moderate
    interrupts: [runtime]
    ask: {id: value, question: 'Which value should {object.name} have?', value: '{object.expected}', pattern: '^\S+$'}
    actions:
      # A string keeps its quotes.
      - text: Set {object.name} to {option.value}.
        edit: '{path.runtime-settings}'
        check: |
          test "$(grep -c '^\s*'{object.name}' *= *[^[{ ]' {path.runtime-settings})" = 1 || { echo 'the setting is not a single value in one table'; exit 1; }
        format: lines
        changes: [{replace: '^(\s*{object.name} *= *["'']?)[^"''#\s]*', with: '\1{option.value}'}]
      - restart-containerd
    verify: containerd-and-kubelet-answer
