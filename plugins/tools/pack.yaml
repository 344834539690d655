# Each probe is a tool for an AI assistant (ADR 31). Its title is the description, and the TOOL_ variables are the arguments.
commands:
  tool-scope: {run: !file scope.sh}
  tool-settings: {run: !file settings.sh}

probes:
  tool.read-file:
    component: host
    writer: tenant
    wave: 5
    title: 'Read a Kubernetes, runtime, CNI, systemd or kernel configuration file'
    ask: gordianctl mcp
    run: !file read-file.sh
    seconds: 20

  tool.list-directory:
    component: host
    writer: tenant
    wave: 5
    title: 'List a configuration directory, with modes and modification times'
    ask: gordianctl mcp
    run: !file list-directory.sh
    seconds: 20

  tool.find-file:
    component: host
    writer: tenant
    wave: 5
    title: 'Find a file or program by its name, also if it was moved or has a suffix such as .bak'
    ask: gordianctl mcp
    run: !file find-file.sh
    seconds: 20

  tool.inspect-certificate:
    component: host
    writer: tenant
    wave: 5
    title: 'Show the subject, issuer, names and validity of a certificate file'
    ask: gordianctl mcp
    run: !file inspect-certificate.sh
    seconds: 20

  tool.inspect-unit:
    component: host
    writer: tenant
    wave: 5
    title: 'Show the state, limits, files and latest log of a systemd unit'
    ask: gordianctl mcp
    run: !file inspect-unit.sh
    seconds: 20

  tool.inspect-port:
    component: host
    writer: tenant
    wave: 5
    title: 'Show the listeners, connections and firewall rules of a port'
    ask: gordianctl mcp
    run: !file inspect-port.sh
    seconds: 20

  tool.get-api-object:
    component: host
    writer: tenant
    wave: 5
    title: 'List API objects, or show one as YAML, through a control plane node; never Secrets'
    ask: gordianctl mcp
    run: !file get-api-object.sh
    seconds: 20

  tool.read-pod-log:
    component: host
    writer: tenant
    wave: 5
    title: 'Read the latest log of a pod from its node, by name or name prefix; works without the API server'
    ask: gordianctl mcp
    run: !file read-pod-log.sh
    syntax: klog
    seconds: 20

  tool.inspect-host:
    component: host
    writer: tenant
    wave: 5
    title: 'Show one topic of a node: processes, units, images, mounts, network, firewall, sysctls or cgroups'
    ask: gordianctl mcp
    run: !file inspect-host.sh
    seconds: 20
