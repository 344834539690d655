cause: client-os-blocks-local-network
component: network
title: Workstation OS blocks kubectl from accessing the local network
sentence: Workstation OS blocks kubectl from accessing the local network
object: {setting: Local Network, in: macOS}
messages:
  - 'Unable to connect to the server: dial tcp ... connect: no route to host'
why: >-
  macOS 15 and later require a per-app Local Network permission. A terminal without it, and anything started from that
  terminal, gets "no route to host". The built-in curl and ping are exempt; the cluster is reachable and healthy.
impact: kubectl on the workstation fails with "no route to host". The cluster is unaffected.
diagnosis: >-
  On macOS, kubectl reports "no route to host" while the built-in curl gets a response from the same API server.
supports:
  - {if: seen network.log.no-route and seen network.text.curl-is-answered, weight: 3.5}
  - {if: seen network.log.no-route and seen network.text.macos, weight: 1.5}
prior: 0.4
explains: [workloads]
decidedBy: [network.connect]
steps:
  - text: Compare the output of /usr/bin/curl and kubectl.
    command: /usr/bin/curl -k https://{your.api_server}:6443/version; kubectl version
  - text: >-
      Allow access for your terminal app in System Settings > Privacy & Security > Local Network, then restart the
      terminal.
    command: open 'x-apple.systempreferences:com.apple.preference.security?Privacy_LocalNetwork'
    risk: Anything started from that terminal can access the local network.
sources:
  - https://support.apple.com/guide/mac-help/control-access-to-your-local-network-on-mac-mchla4f49138/mac
  - https://developer.apple.com/documentation/technotes/tn3179-understanding-local-network-privacy

signatures:
  network.text.curl-is-answered:
    component: network
    health: healthy
    title: curl gets a response from the API server
    in: [host.units]
    pattern: '^\s*"(?:major|gitVersion)": "'

  network.text.macos:
    component: network
    health: healthy
    title: The workstation runs macOS
    in: [host.units]
    pattern: '\b(?:macOS|MacBook|Mac ?[Mm]ini|Sequoia|Tahoe|Apple Silicon|darwin/(?:arm64|amd64))\b'
