overview:
  os: {shows: os, fact: host.os}
  load: {shows: load, fact: host.load-per-cpu}
  memory-total: {shows: memory-total, fact: host.memory-total-kb}
  memory-available: {shows: memory-available, fact: host.memory-available-kb}
  disk: {shows: disk-percent, fact: host.disk-used-percent}
  uptime: {shows: uptime, fact: host.uptime}

facts:
  host.uptime: {type: real, from: [host.system], section: age, pattern: '^uptime (?P<value>[\d.]+)$'}
