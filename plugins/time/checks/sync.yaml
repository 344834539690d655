checks:
  time.clock-source:
    component: time
    title: The kernel counts time by a good clock
    outcomes:
      - if: time.clock-source in [jiffies, refined-jiffies, pit]
        degraded: 'The kernel counts time by {time.clock-source}: it lost its better clocks, time drifts'
      - {if: time.clock-source exists, healthy: '{time.clock-source}'}
    otherwise: {unknown: Not known}

  time.hardware-clock:
    component: time
    title: The hardware clock is kept in UTC
    outcomes:
      - if: time.local-rtc is true
        degraded: >-
          The hardware clock is kept in local time: after a reboot the node's clock is hours off until it is
          synchronised
      - {if: time.local-rtc is false, healthy: It is}
    otherwise: {unknown: Not known}

  time.offset:
    component: time
    title: The clock is right to a second
    outcomes:
      - if: time.offset-seconds above 1
        degraded: 'The clock is {time.offset-seconds} s off: etcd warns from one second on'
      - {if: time.offset-seconds exists, healthy: '{time.offset-seconds} s off'}
    otherwise: {unknown: Not known}

  time.plausible:
    component: time
    title: The date can be true
    outcomes:
      - if: time.now below 2021-01-01T00:00:00Z
        failed: 'The node believes it is {time.now}: every certificate is "not yet valid"'
      - if: time.now above 2099-01-01T00:00:00Z
        failed: 'The node believes it is {time.now}: every certificate has expired'
      - {if: time.now exists, healthy: '{time.now}'}
    otherwise: {unknown: Not known}

  time.service-failed:
    component: time
    title: The time service has not failed
    outcomes:
      - {if: time.service is failed, degraded: '{subject} has failed'}
      - {if: time.now exists, healthy: It has not}
    otherwise: {unknown: Not known}

  time.single-service:
    component: time
    title: One service keeps the clock
    outcomes:
      - if:
          any:
            - all:
                - time.service[chronyd] is active or time.service[chrony] is active
                - time.service[systemd-timesyncd] is active
            - all:
                - time.service[chronyd] is active or time.service[chrony] is active
                - any:
                    - time.service[ntpd] is active
                    - time.service[ntp] is active
                    - time.service[ntpsec] is active
                    - time.service[openntpd] is active
            - all:
                - time.service[systemd-timesyncd] is active
                - any:
                    - time.service[ntpd] is active
                    - time.service[ntp] is active
                    - time.service[ntpsec] is active
                    - time.service[openntpd] is active
        degraded: Two time services run and pull the clock to and fro
      - {if: time.service is active, healthy: '{subject}'}
      - {if: time.now exists, healthy: 'None, or one that is not known'}
    otherwise: {unknown: Not known}

  time.synchronised:
    component: time
    title: The clock is synchronised
    alibi: true
    outcomes:
      - {if: time.offset-seconds above 30, failed: 'The clock is {time.offset-seconds} s away from its time server'}
      - {if: time.chrony-leap is Normal, healthy: 'chronyd keeps the clock (stratum {time.chrony-stratum})'}
      - {if: time.synchronised is yes, healthy: The system clock is synchronised}
      - {if: time.chrony-leap is "Not synchronised", degraded: chronyd runs but has no time source}
      - {if: time.synchronised is no, degraded: Nothing synchronises the clock}
    otherwise: {unknown: It could not be told whether the clock is synchronised}

facts:
  time.chrony-leap: {type: text, from: [time.sync], pattern: '^Leap status +: (?P<value>.+?)\s*$'}
  time.chrony-stratum: {type: int, from: [time.sync], pattern: '^Stratum +: (?P<value>\d+)'}
  time.clock-source: {type: text, from: [time.sync], pattern: '^clock-source (?P<value>\S+)$'}
  time.local-rtc: {type: bool, from: [time.sync], pattern: '^LocalRTC=(?P<value>yes|no)$'}
  time.now: {type: moment, from: [time.sync], pattern: '^now (?P<value>\S+)', section: clock, timeline: none}
  time.offset-seconds: {type: real, from: [time.sync], pattern: '^System time +: (?P<value>[\d.]+) seconds'}
  time.service: {type: text, from: [time.sync], pattern: '^service (?P<subject>\S+) (?P<value>\S+)'}
  time.synchronised:
    type: text
    from: [time.sync]
    pattern: '^(?:NTPSynchronized=|System clock synchronized: )(?P<value>yes|no)'

probes:
  time.sync:
    component: time
    writer: root
    title: Clock and its synchronisation
    ask: timedatectl; chronyc tracking
    run: !file sync.sh
    seconds: 6
    kilobytes: 64
    syntax: ini
    recognise: ^(NTPSynchronized=|System clock synchronized:|Reference ID +:|Leap status +:|System time +:|Stratum +:)
