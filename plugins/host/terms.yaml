# Parts of patterns that several packs use.
terms:
  private-address:
    - '10\.\d+\.\d+\.\d+'
    - '172\.(?:1[6-9]|2\d|3[01])\.\d+\.\d+'
    - '192\.168\.\d+\.\d+'
    - '100\.64\.\d+\.\d+'
    - '198\.1[89]\.\d+\.\d+'
    - '\[fd[0-9a-f:]+\]'
  # Of a NAT adapter, or of a bridge for containers or virtual machines.
  host-only-address:
    - '10\.0\.2\.15'
    - '172\.(?:1[7-9]|2\d|3[01])\.0\.1'
    - '192\.168\.122\.1'
    - '192\.168\.(?:99|65)\.1'
    - '10\.8[58]\.0\.1'
    - '10\.32\.0\.1'
    - '169\.254\.\d+\.\d+'
    - '10\.244\.\d+\.[01]'
  # The innermost error of a connection that was not established.
  unreachable:
    - 'i/o timeout'
    - 'TLS handshake timeout'
    - 'Client\.Timeout'
    - 'deadline exceeded'
    - 'request canceled'
    - 'connection (?:refused|reset|timed out)'
    - 'no such host'
    - 'server misbehaving'
    - 'failure in name resolution'
    - 'network is unreachable'
    - 'no route to host'
    - 'proxyconnect'
