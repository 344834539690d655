remedies:
  time-service-on:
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
    title: Start the node's time service, now and at every boot
    effect: The clock may step to the true time; the API server restarts if its certificate was made by a wrong clock.
    risk: high
    interrupts: [apiserver]
    snapshotsEtcd: true
    actions:
      - if: time.installed[chronyd] exists
        unit: chronyd
        do: enable
        text: Let chronyd start at boot.
      - if: time.installed[chronyd] exists
        unit: chronyd
        do: start
        text: Start chronyd; it moves the clock to the true time.
        risk: A large step of the clock disturbs leases and timers for a moment.
      - if: time.installed[chrony] exists and not time.installed[chronyd] exists
        unit: chrony
        do: enable
        text: Let chrony start at boot.
      - if: time.installed[chrony] exists and not time.installed[chronyd] exists
        unit: chrony
        do: start
        text: Start chrony; it moves the clock to the true time.
        risk: A large step of the clock disturbs leases and timers for a moment.
      - if:
          all:
            - time.installed[systemd-timesyncd] exists
            - not (time.installed[chronyd] exists or time.installed[chrony] exists)
        unit: systemd-timesyncd
        do: enable
        text: Let systemd-timesyncd start at boot.
      - if:
          all:
            - time.installed[systemd-timesyncd] exists
            - not (time.installed[chronyd] exists or time.installed[chrony] exists)
        unit: systemd-timesyncd
        do: start
        text: Start systemd-timesyncd; it moves the clock to the true time.
        risk: A large step of the clock disturbs leases and timers for a moment.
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
        text: Let ntpsec start at boot.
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
        text: Start ntpsec; it moves the clock to the true time.
        risk: A large step of the clock disturbs leases and timers for a moment.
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
        text: Let ntpd start at boot.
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
        text: Start ntpd; it moves the clock to the true time.
        risk: A large step of the clock disturbs leases and timers for a moment.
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
        text: Let ntp start at boot.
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
        text: Start ntp; it moves the clock to the true time.
        risk: A large step of the clock disturbs leases and timers for a moment.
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
        text: Let openntpd start at boot.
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
        text: Start openntpd; it moves the clock to the true time.
        risk: A large step of the clock disturbs leases and timers for a moment.
      - if: certificate.validity[{path.apiserver-cert}] is not-yet-valid
        run: |
          {use:kubeadm-renew}
          for i in 1 2 3 4 5 6 7 8 9 10; do openssl verify -CAfile {path.ca-cert} {path.apiserver-cert} >/dev/null 2>&1 && exit 0; sleep 1; done
          renew apiserver
        text: Renew the API server's certificate if by the true time it is still not valid.
        check: '[ -s {path.ca-key} ] && command -v kubeadm openssl >/dev/null'
        touches: ['{path.apiserver-cert}', '{path.apiserver-key}']
        seconds: 150
      - if: certificate.validity[{path.apiserver-cert}] is not-yet-valid
        unit: static-pod:kube-apiserver
        do: restart
        text: Restart the API server, which then shows a certificate that is valid.
    verify:
      command: |
        for each in chronyd chrony systemd-timesyncd ntpsec ntpd ntp openntpd; do systemctl is-active --quiet $each && on=$each; done
        [ -n "$on" ] || { echo 'no time service runs'; exit 1; }
        case $on in
        chrony*) chronyc -n tracking | grep -Ec '^System time *: 0[.]|^Leap status *: Normal' | grep -qx 2 ;;
        *) timedatectl status | grep -q 'synchronized: yes' ;;
        esac || { echo "$on runs, but the clock is not synchronized: check its time sources"; exit 1; }
        [ ! -e {path.manifests}/kube-apiserver.yaml ] || curl -s -o /dev/null --max-time 5 --noproxy '*' --resolve kubernetes:6443:127.0.0.1 --cacert {path.ca-cert} https://kubernetes:6443/livez || { echo 'the API server does not answer, or its certificate is not valid by the clock'; exit 1; }
      says: the clock is synchronized, and the API server's certificate is valid
      stable: 20
      within: 240
