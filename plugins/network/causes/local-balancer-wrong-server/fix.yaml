fixes:
  correct-local-load-balancer:
    causes: [local-balancer-wrong-server]
    if:
      all:
        - network.local-balancer-file is /etc/nginx/nginx.conf
        - network.upstream-address differs from apiserver.flag-advertise-address of another node
    title: Point the load balancer to {other.apiserver.flag-advertise-address}
    effect: The load balancer restarts; containers keep running.
    risk: moderate
    actions:
      - edit: /etc/nginx/nginx.conf
        format: lines
        text: Replace the unresponsive upstream in nginx.conf with the API server address.
        changes:
          - {replace: 'server {network.upstream-address}:', with: 'server {other.apiserver.flag-advertise-address}:'}
      # A static pod is located by its process title: "nginx: master process".
      - {unit: 'static-pod:nginx:', do: restart, text: 'Restart the load balancer.'}
    verify:
      command: kubectl --cache-dir=/dev/null --kubeconfig {path.kubelet-kubeconfig} --request-timeout 5s get --raw /livez >/dev/null
      says: the API server responds through the load balancer
      stable: 20
      within: 180
