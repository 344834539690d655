fixes:
  enable-time-sync:
    causes: [clock-skew]
    if:
      any:
        - time.installed[chronyd] exists
        - time.installed[chrony] exists
        - time.installed[systemd-timesyncd] exists
        - time.installed[ntpsec] exists
        - time.installed[ntpd] exists
        - time.installed[ntp] exists
        - time.installed[openntpd] exists
    title: Enable and start the time sync service
    effect: >-
      The clock may jump to the correct time. The API server restarts if its certificate was issued while the clock was
      wrong.
    risk: high
    interrupts: [apiserver]
    snapshotsEtcd: true
    actions:
      - if: time.installed[chronyd] exists
        unit: chronyd
        do: enable
        text: Enable chronyd at boot.
      - if: time.installed[chronyd] exists
        unit: chronyd
        do: start
        text: Start chronyd to synchronize the clock.
        risk: A large clock jump briefly disrupts leases and timers.
      - if: time.installed[chrony] exists and not time.installed[chronyd] exists
        unit: chrony
        do: enable
        text: Enable chrony at boot.
      - if: time.installed[chrony] exists and not time.installed[chronyd] exists
        unit: chrony
        do: start
        text: Start chrony to synchronize the clock.
        risk: A large clock jump briefly disrupts leases and timers.
      - if:
          all:
            - time.installed[systemd-timesyncd] exists
            - not (time.installed[chronyd] exists or time.installed[chrony] exists)
        unit: systemd-timesyncd
        do: enable
        text: Enable systemd-timesyncd at boot.
      - if:
          all:
            - time.installed[systemd-timesyncd] exists
            - not (time.installed[chronyd] exists or time.installed[chrony] exists)
        unit: systemd-timesyncd
        do: start
        text: Start systemd-timesyncd to synchronize the clock.
        risk: A large clock jump briefly disrupts leases and timers.
      - if:
          all:
            - time.installed[ntpsec] exists
            - not:
                any:
                  - time.installed[chronyd] exists
                  - time.installed[chrony] exists
                  - time.installed[systemd-timesyncd] exists
        unit: ntpsec
        do: enable
        text: Enable ntpsec at boot.
      - if:
          all:
            - time.installed[ntpsec] exists
            - not:
                any:
                  - time.installed[chronyd] exists
                  - time.installed[chrony] exists
                  - time.installed[systemd-timesyncd] exists
        unit: ntpsec
        do: start
        text: Start ntpsec to synchronize the clock.
        risk: A large clock jump briefly disrupts leases and timers.
      - if:
          all:
            - time.installed[ntpd] exists
            - not:
                any:
                  - time.installed[chronyd] exists
                  - time.installed[chrony] exists
                  - time.installed[systemd-timesyncd] exists
                  - time.installed[ntpsec] exists
        unit: ntpd
        do: enable
        text: Enable ntpd at boot.
      - if:
          all:
            - time.installed[ntpd] exists
            - not:
                any:
                  - time.installed[chronyd] exists
                  - time.installed[chrony] exists
                  - time.installed[systemd-timesyncd] exists
                  - time.installed[ntpsec] exists
        unit: ntpd
        do: start
        text: Start ntpd to synchronize the clock.
        risk: A large clock jump briefly disrupts leases and timers.
      - if:
          all:
            - time.installed[ntp] exists
            - not:
                any:
                  - time.installed[chronyd] exists
                  - time.installed[chrony] exists
                  - time.installed[systemd-timesyncd] exists
                  - time.installed[ntpsec] exists
                  - time.installed[ntpd] exists
        unit: ntp
        do: enable
        text: Enable ntp at boot.
      - if:
          all:
            - time.installed[ntp] exists
            - not:
                any:
                  - time.installed[chronyd] exists
                  - time.installed[chrony] exists
                  - time.installed[systemd-timesyncd] exists
                  - time.installed[ntpsec] exists
                  - time.installed[ntpd] exists
        unit: ntp
        do: start
        text: Start ntp to synchronize the clock.
        risk: A large clock jump briefly disrupts leases and timers.
      - if:
          all:
            - time.installed[openntpd] exists
            - not:
                any:
                  - time.installed[chronyd] exists
                  - time.installed[chrony] exists
                  - time.installed[systemd-timesyncd] exists
                  - time.installed[ntpsec] exists
                  - time.installed[ntpd] exists
                  - time.installed[ntp] exists
        unit: openntpd
        do: enable
        text: Enable openntpd at boot.
      - if:
          all:
            - time.installed[openntpd] exists
            - not:
                any:
                  - time.installed[chronyd] exists
                  - time.installed[chrony] exists
                  - time.installed[systemd-timesyncd] exists
                  - time.installed[ntpsec] exists
                  - time.installed[ntpd] exists
                  - time.installed[ntp] exists
        unit: openntpd
        do: start
        text: Start openntpd to synchronize the clock.
        risk: A large clock jump briefly disrupts leases and timers.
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
