# Changes to the kernel and to services.
actions:
  set-sysctl:
    actions:
      - text: Set {with.name} to {with.value}.
        run: sysctl -w {with.name}={with.value}
        # The sysctl of a module appears only once an earlier action has loaded it.
        was: sysctl -e -n {with.name}
        undo: '[ -z "$WAS" ] || sysctl -w {with.name}="$WAS"'
      # The last file by name wins at boot, and most others begin with a digit. https://www.freedesktop.org/software/systemd/man/latest/sysctl.d.html
      - text: Keep {with.name} at {with.value} after a reboot.
        place: /etc/sysctl.d/zz-gordian-{with.name}.conf
        content: '{with.name} = {with.value}'

  load-module:
    actions:
      - text: Load the module {with.name}.
        run: '[ -d /sys/module/{with.name} ] || modprobe {with.name}'
        was: '[ -d /sys/module/{with.name} ] && echo loaded || echo absent'
        # modprobe -r would unload its dependencies too: with br_netfilter goes bridge, and with that every bridge.
        undo: '[ "$WAS" = loaded ] || rmmod {with.name} || true'
      - text: Load {with.name} at boot.
        place: /etc/modules-load.d/gordian-{with.name}.conf
        content: '{with.name}'

  # Deleting a file that is still open frees nothing. Its directory may belong to a daemon, so no link is followed.
  empty-file:
    text: Empty {with.path}.
    risk: The file is too large to back up, so its contents cannot be restored.
    check: '[ "$(stat -c ''%F %h'' {with.path})" = ''regular file 1'' ]'
    run: |
      file={with.path}
      cd -P "$(dirname "$file")" && [ "$PWD" = "$(dirname "$file")" ] &&
      dd if=/dev/null of="${file##*/}" oflag=nofollow,nonblock conv=nocreat status=none
    irreversible: true

  start-unit:
    actions:
      - {text: 'Enable {with.name} at boot.', unit: '{with.name}', do: enable}
      - {text: 'Start {with.name}.', unit: '{with.name}', do: start}
