# The programs that read these files, and what follows a change to one.
readers:
  name-files:
    reads: [/etc/hosts, /etc/resolv.conf, /etc/nsswitch.conf]
    effect: Running pods keep their own copies of the file.
    risk: low
    verify: kubelet-answers

  keepalived-files:
    reads: [/etc/keepalived/*]
    effect: keepalived restarts, so the virtual IP may move to another node.
    risk: moderate
    actions: [{text: Restart keepalived., unit: keepalived, do: restart}]
    verify: {command: systemctl is-active keepalived, says: keepalived keeps running, stable: 10, within: 60}

  local-balancer-files:
    reads: [/etc/nginx/nginx.conf]
    effect: The load balancer restarts; containers keep running.
    risk: moderate
    # A static pod is located by its process title: "nginx: master process".
    actions: [{text: Restart the load balancer., unit: 'static-pod:nginx:', do: restart}]
    verify:
      command: kubectl --cache-dir=/dev/null --kubeconfig {path.kubelet-kubeconfig} --request-timeout 5s get --raw /livez >/dev/null
      says: the API server responds through the load balancer
      stable: 20
      within: 180

  networkmanager-files:
    reads: [/etc/NetworkManager/NetworkManager.conf, /etc/NetworkManager/conf.d/*]
    effect: NetworkManager reloads its configuration; node interfaces stay up.
    risk: low
    actions: [{text: Reload NetworkManager., run: systemctl reload NetworkManager, undo: systemctl reload NetworkManager}]
    verify: kubelet-answers
