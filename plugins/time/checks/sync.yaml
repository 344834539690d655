checks:
  time.clock-source:
    component: time
    title: Kernel clock source
    outcomes:
      - if: time.clock-source in [jiffies, refined-jiffies, pit]
        degraded: 'The kernel fell back to a less accurate clock source: {time.clock-source}'
      - {if: time.clock-source exists, healthy: 'Clock source is {time.clock-source}'}
    otherwise: {unknown: 'No data on the kernel clock source'}

  time.hardware-clock:
    component: time
    title: Hardware clock (RTC)
    outcomes:
      - if: time.local-rtc is true
        degraded: >-
          The hardware clock uses local time: after a reboot, the system clock is hours off until it synchronizes
      - {if: time.local-rtc is false, healthy: 'The hardware clock uses UTC'}
    otherwise: {unknown: 'No data on the hardware clock (RTC)'}

  time.offset:
    component: time
    title: Clock offset
    outcomes:
      - if: time.offset-seconds above 1
        degraded: Clock offset is {time.offset-seconds} s; the etcd warning threshold is 1 s
      - {if: time.offset-seconds exists, healthy: 'Clock offset is {time.offset-seconds} s'}
    otherwise: {unknown: 'No data on clock offset'}

  time.plausible:
    component: time
    title: System date
    outcomes:
      - if: time.now below 2021-01-01T00:00:00Z
        failed: 'Node time is {time.now}: all certificates appear "not yet valid"'
      - if: time.now above 2099-01-01T00:00:00Z
        failed: 'Node time is {time.now}: all certificates appear expired'
      - if: host.clock-days-ahead exists and (time.synchronized is no or time.chrony-leap is "Not synchronised") and not time.chrony-leap is Normal
        failed: The clock is not synchronized, and is {host.clock-days-ahead} days ahead of this computer
      - {if: time.now exists, healthy: 'Node time is {time.now}'}
    otherwise: {unknown: 'No data on the system date'}

  time.service-failed:
    component: time
    title: Time sync service
    outcomes:
      - {if: time.service is failed, degraded: 'Time sync service {subject} has failed'}
      - {if: time.now exists, healthy: 'No failed time sync services'}
    otherwise: {unknown: 'No data on the time sync service'}

  time.single-service:
    component: time
    title: Time sync service conflicts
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
        degraded: Two conflicting time sync services are running
      - {if: time.service is active, healthy: '{subject}'}
      - {if: time.now exists, healthy: 'No known time sync service is running'}
    otherwise: {unknown: 'No data on time sync service conflicts'}

  time.synchronized:
    component: time
    title: Time synchronization
    showsHealth: true
    outcomes:
      - {if: time.offset-seconds above 30, failed: 'Clock offset from the time server is {time.offset-seconds} s'}
      - {if: time.chrony-leap is Normal, healthy: 'The clock is synchronized by chronyd (stratum {time.chrony-stratum})'}
      - {if: time.synchronized is yes, healthy: 'The system clock is synchronized'}
      - {if: time.chrony-leap is "Not synchronised", degraded: 'chronyd is running but has no time source'}
      - {if: time.synchronized is no, degraded: 'The system clock is not synchronized'}
    otherwise: {unknown: 'Time synchronization status is unknown'}

facts:
  time.chrony-leap: {type: text, from: [time.sync], pattern: '^Leap status +: (?P<value>.+?)\s*$'}
  time.chrony-stratum: {type: int, from: [time.sync], pattern: '^Stratum +: (?P<value>\d+)'}
  time.clock-source: {type: text, from: [time.sync], pattern: '^clock-source (?P<value>\S+)$'}
  time.local-rtc: {type: bool, from: [time.sync], pattern: '^LocalRTC=(?P<value>yes|no)$'}
  time.now: {type: moment, from: [time.sync], pattern: '^now (?P<value>\S+)', section: clock, timeline: none}
  time.offset-seconds: {type: real, from: [time.sync], pattern: '^System time +: (?P<value>[\d.]+) seconds'}
  time.service: {type: text, from: [time.sync], pattern: '^service (?P<subject>\S+) (?P<value>\S+)'}
  time.synchronized:
    type: text
    from: [time.sync]
    pattern: '^(?:NTPSynchronized=|System clock synchronized: )(?P<value>yes|no)'

probes:
  time.sync:
    component: time
    writer: root
    title: System time and sync status
    ask: timedatectl; chronyc tracking
    run: !file sync.sh
    seconds: 6
    kilobytes: 64
    syntax: ini
    recognize: ^(NTPSynchronized=|System clock synchronized:|Reference ID +:|Leap status +:|System time +:|Stratum +:)
