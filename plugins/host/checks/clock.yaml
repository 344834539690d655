facts:
  host.clock-days-ahead: {type: int, from: [time.sync]}
