fixes:
  enable-time-sync:
    causes: [clock-skew]
    # A second service would stop the one that runs, and a rollback would leave none.
    if: time.installed exists and not time.service is active
    title: Enable and start the time sync service
    effect: >-
      The clock may jump to the correct time. The API server restarts if its certificate was issued while the clock was
      wrong.
    risk: high
    snapshotsEtcd: true
    actions:
      # The first one that is installed.
      - if: time.installed[chronyd] exists
        use: start-unit
        with: {name: chronyd}
      - if: time.installed[chrony] exists and not time.installed[chronyd] exists
        use: start-unit
        with: {name: chrony}
      - if: >-
          time.installed[systemd-timesyncd] exists and not
          (time.installed[chronyd] exists or time.installed[chrony] exists)
        use: start-unit
        with: {name: systemd-timesyncd}
      - if: >-
          time.installed[ntpsec] exists and not
          (time.installed[chronyd] exists or time.installed[chrony] exists or time.installed[systemd-timesyncd] exists)
        use: start-unit
        with: {name: ntpsec}
      - if: >-
          time.installed[ntpd] exists and not
          (time.installed[chronyd] exists or time.installed[chrony] exists or time.installed[systemd-timesyncd] exists
          or time.installed[ntpsec] exists)
        use: start-unit
        with: {name: ntpd}
      - if: >-
          time.installed[ntp] exists and not
          (time.installed[chronyd] exists or time.installed[chrony] exists or time.installed[systemd-timesyncd] exists
          or time.installed[ntpsec] exists or time.installed[ntpd] exists)
        use: start-unit
        with: {name: ntp}
      - if: >-
          time.installed[openntpd] exists and not
          (time.installed[chronyd] exists or time.installed[chrony] exists or time.installed[systemd-timesyncd] exists
          or time.installed[ntpsec] exists or time.installed[ntpd] exists or time.installed[ntp] exists)
        use: start-unit
        with: {name: openntpd}
      - if: certificate.validity[{path.apiserver-cert}] is not-yet-valid
        run: |
          {use:kubeadm-renew}
          for i in 1 2 3 4 5 6 7 8 9 10; do openssl verify -CAfile {path.ca-cert} {path.apiserver-cert} >/dev/null 2>&1 && exit 0; sleep 1; done
          renew apiserver
        text: Renew the API server certificate if it is still invalid after the time is corrected.
        check: '[ -s {path.ca-key} ] && command -v kubeadm openssl >/dev/null'
        touches: ['{path.apiserver-cert}', '{path.apiserver-key}']
        seconds: 150
      - if: certificate.validity[{path.apiserver-cert}] is not-yet-valid
        unit: static-pod:kube-apiserver
        do: restart
        text: Restart the API server so that it uses the valid certificate.
    verify:
      command: |
        for each in chronyd chrony systemd-timesyncd ntpsec ntpd ntp openntpd; do systemctl is-active --quiet $each && on=$each; done
        [ -n "$on" ] || { echo 'no time sync service is running'; exit 1; }
        case $on in
        chrony*) chronyc -n tracking | grep -Ec '^System time *: 0[.]|^Leap status *: Normal' | grep -qx 2 ;;
        *) timedatectl status | grep -q 'synchronized: yes' ;;
        esac || { echo "$on is running, but the clock is not synchronized: check its time sources"; exit 1; }
        [ ! -e {path.manifests}/kube-apiserver.yaml ] || curl -s -o /dev/null --max-time 5 --noproxy '*' --resolve kubernetes:6443:127.0.0.1 --cacert {path.ca-cert} https://kubernetes:6443/livez || { echo 'the API server does not respond, or its certificate is not valid at the current system time'; exit 1; }
      says: the clock is synchronized and the API server certificate is valid
      stable: 20
      within: 240
