signatures:
  time.log.drift:
    component: time
    health: degraded
    title: etcd detected clock drift between peers
    in: ['*']
    pattern:
      - 'clock difference between peers? is too high'
      - 'the clock difference against peer (?P<peer>\S+) is too high'
      - 'prober found high clock drift'
      - 'clock[- ](?:drift|skew|difference)[^\n]*(?:too high|detected|exceed\w*)'
      - 'Forward time jump detected'
      - 'Backward time jump detected'
      - 'System clock wrong by (?:-?\d{2,}\.|[^\n]*adjustment started)'

  time.log.not-yet-valid:
    component: time
    title: Certificate is not yet valid according to the clock of the host that checks it
    pattern:
      - 'certificate has expired or is not yet valid: current time \S+ is before (?P<moment>\S+?)\\*"?$'
      - 'certificate is not (?:yet valid|valid yet)'
      - 'is not yet valid: current time \S+ is before'
      - '(?:token|Token) (?:is )?(?:not valid yet|used before issued)'
      - 'certificate will be valid (?:from|after)'
      - 'cert(?:ificate)? is not active yet'
      - 'notBefore[^\n]*(?:future)'
      - 'service account token is not valid yet'
      - 'issued in the future'
      - 'verify error:num=9:'
      - '"certificate is not yet valid'
