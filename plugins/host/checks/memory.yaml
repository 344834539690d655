facts:
  host.load: {type: real, from: [host.memory], pattern: '^(?P<value>\d+\.\d+) \d', section: /proc/loadavg}
  host.memory-total-kb: {type: int, from: [host.memory], pattern: '^(?:MemTotal: +|Mem: +)(?P<value>\d{6,})\b'}
  host.pressure-cpu:
    type: real
    from: [host.memory]
    pattern: ^some avg10=[\d.]+ avg60=(?P<value>[\d.]+)
    section: /proc/pressure/cpu
  host.pressure-io:
    type: real
    from: [host.memory]
    pattern: ^some avg10=[\d.]+ avg60=(?P<value>[\d.]+)
    section: /proc/pressure/io
  host.swap-device:
    type: int
    from: [host.memory]
    pattern: ^(?P<subject>/\S+)\s+(?:partition|file)\s+(?P<value>\d+)
  host.swap-total-kb: {type: int, from: [host.memory], pattern: '^(?:SwapTotal: +|Swap: +)(?P<value>\d+)(?:B| )'}

probes:
  host.memory:
    component: host
    writer: root
    title: Memory, swap, load and resource pressure (PSI)
    ask: free -h; swapon --show; uptime
    run: |
      show "$ROOT/proc/meminfo" "$ROOT/proc/swaps" "$ROOT/proc/loadavg"
      show "$ROOT/proc/pressure/cpu" "$ROOT/proc/pressure/memory" "$ROOT/proc/pressure/io"
    kilobytes: 64
    recognize: '^(MemTotal|MemAvailable|SwapTotal): +\d+ kB|^(?:Mem|Swap|Swap devices): +\d|^Filename\s+Type\s+Size|^/\S+\s+(partition|file)\s+\d+\s+\d+\s+-?\d+'

signatures:
  host.text.memory-short:
    component: host
    health: degraded
    title: The "free" command shows almost no available memory
    in: [host.memory]
    pattern: '^Mem:(?: +\S+){5} +(?:\d\d?(?:[.,]\d)?Mi?|\d+Ki?|0B)\s*$|^Mem: +\d{4,5}(?: +\d+){4} +\d\d?\s*$'
