# Changes to the kernel and to services, and the fixes for any cause that points to such an object.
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

fixes:
  set-sysctl:
    objects: {sysctl: '*', expected: '*'}
    title: Set {object.name} to {object.expected}, now and at boot
    effect: Running workloads and services are not interrupted.
    risk: low
    paths: [/etc/sysctl.d/zz-gordian-*.conf]
    actions:
      - {use: set-sysctl, with: {name: '{object.name}', value: '{object.expected}'}}
    verify:
      command: '[ "$(sysctl -n {object.name})" = {object.expected} ]'
      says: '{object.name} stays at {object.expected}'
      stable: 5
      within: 30

  load-module:
    objects: {module: '*', expected: present}
    title: Load the module {object.name}, now and at boot
    effect: Running workloads and services are not interrupted.
    risk: low
    paths: [/etc/modules-load.d/gordian-*.conf]
    actions:
      - {use: load-module, with: {name: '{object.name}'}}
    verify:
      command: '[ -d /sys/module/{object.name} ]'
      says: '{object.name} is loaded'
      stable: 1
      within: 10

  start-unit:
    objects: {unit: '*', expected: running}
    title: Enable and start {object.name}
    effect: Running workloads and services are not interrupted.
    risk: low
    actions:
      - {use: start-unit, with: {name: '{object.name}'}}
    verify:
      command: systemctl is-active {object.name}
      says: '{object.name} keeps running'
      stable: 10
      within: 60
