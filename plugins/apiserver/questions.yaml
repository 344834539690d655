# First probes when a client gets no response or the wrong one.
questions:
  api-refused:
    order: 25
    if:
      any:
        - seen apiserver.log.refused
        - seen kubelet.log.api-refused
        - seen apiserver.text.no-control-plane
        - seen kubelet.text.awaits-api
    ask: crictl ps -a; systemctl status {unit.kubelet} --no-pager -l; journalctl -u {unit.kubelet} -n 100 --no-pager
    reason: whether the API server was started and, if not, what is blocking the kubelet

  control-plane-logs:
    order: 26
    if:
      any:
        - seen apiserver.log.refused
        - seen kubelet.log.api-refused
        - seen apiserver.text.no-control-plane
        - seen kubelet.text.awaits-api
        - seen apiserver.text.unwell
    ask: for c in kube-apiserver etcd; do ls -t /var/log/pods/kube-system_$c-*/$c/*.log | head -n 1 | xargs -r tail -v -n 30; done; journalctl -u containerd -n 50 --no-pager
    reason: what the API server and etcd last logged, or why the runtime could not start them

  static-pod-absent:
    order: 18
    if: seen apiserver.text.no-pod-log
    ask: ls -l {path.manifests}; journalctl -u {unit.kubelet} -b --no-pager | grep -iE 'manifest|admit|{seen.name}' | tail -n 20; ls -t /var/log/pods/kube-system_{seen.name}-*/*/*.log | head -n 1 | xargs -r tail -v -n 30
    reason: why the kubelet has not started {seen.name}

  api-address:
    order: 45
    if:
      any:
        - seen apiserver.log.refused
        - seen network.log.no-route
        - seen network.log.api-timeout
    ask: kubectl config view --minify | grep server; ip address; getent hosts API_NAME; cat /etc/hosts; ss -lntp
    reason: whether the API server still listens on the configured address

  api-way:
    order: 28
    if:
      any:
        - seen network.text.api-host
        - seen network.log.api-timeout
        - seen network.log.api-no-route
        - seen network.log.join-timeout
        - seen network.log.join-failed
    ask: ping -c 3 {seen.host}; curl -k -m 5 https://{seen.host}:6443/livez; ip address; ip route; grep -s -e --advertise-address {path.manifests}/kube-apiserver.yaml
    reason: whether the node is unreachable, only the port is closed, or a control plane node has lost its address

  api-firewall:
    order: 29
    if: seen network.text.api-host or seen network.log.join-timeout
    ask: ss -lntu; iptables-save -t filter; nft list ruleset 2> /dev/null | sed -n '/^table inet/,/^}/p'
    reason: on the control plane node, whether the API server listens, and whether a firewall rule blocks its port

  supervisor-way:
    order: 12
    if: seen apiserver.text.no-supervisor
    ask: grep -rshoE '^ *server:.+|^[A-Z0-9]+_URL=\S+|--server[= ]\S+' /etc/rancher/*/config.yaml /etc/systemd/system/k3s*.env; getent hosts SERVER; curl -vk https://SERVER:6443/cacerts; curl -vk https://SERVER:9345/ping
    reason: whether the server this node is joining responds; 127.0.0.1:6444 is only the node's local load balancer

  certificate-dates:
    order: 22
    if:
      any:
        - seen certificates.log.expired
        - seen certificates.client.expired-server
        - seen time.log.either-end
        - seen certificates.client.unauthorized
    ask: date -u; timedatectl; kubeadm certs check-expiration; openssl s_client -connect HOST:6443 </dev/null | openssl x509 -noout -dates; kubectl config view --minify
    reason: whether a certificate has expired or a clock is wrong

  certificate-issuer:
    order: 23
    if:
      any:
        - seen certificates.log.unknown-authority
        - seen certificates.log.wrong-name
    ask: openssl s_client -connect HOST:6443 </dev/null | openssl x509 -noout -issuer -subject -ext subjectAltName -checkip IP; kubectl config view --minify; env | grep -i proxy
    reason: which server actually responds, and the SANs in its certificate

  etcd-state:
    order: 21
    if:
      any:
        - seen apiserver.text.etcd-check-fails
        - seen apiserver.text.no-roles
        - seen apiserver.log.etcd-timeout
        - seen apiserver.log.etcd-unreachable
        - seen etcd.log.no-leader
        - seen apiserver.text.lease-lost
        - seen etcd.log.member-refused
        - seen etcd.log.stale-member
    ask: ls -t /var/log/pods/kube-system_etcd-*/etcd/*.log | head -n 1 | xargs -r tail -v -n 100; etcdctl --cacert {path.etcd-ca-cert} --cert {path.etcd-server-cert} --key {path.etcd-server-key} endpoint status --cluster -w table; vmstat 1 3
    reason: etcd membership, leader status, and disk latency

  extension-state:
    order: 21
    if:
      any:
        - seen apiserver.log.aggregated-client
        - seen apiserver.log.aggregated-down
    ask: kubectl get apiservices | grep -v Local; kubectl logs -n kube-system -l k8s-app=metrics-server --tail 50
    reason: which aggregated API is not responding, and why

  webhook-state:
    order: 21
    if: seen apiserver.log.webhook
    ask: kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations; kubectl get pods,endpoints -A -o wide
    reason: whether the webhook has a running backend

  component-status:
    order: 26
    if: seen apiserver.text.component-status
    ask: kubectl get pods,leases -n kube-system; curl -k https://127.0.0.1:10257/healthz https://127.0.0.1:10259/healthz
    reason: whether the scheduler and controller manager are actually healthy

  rancher-probes:
    order: 11
    if: seen certificates.text.rancher-probes
    ask: 'journalctl -u rancher-system-agent -n 50 --no-pager; for port in 10257 10259; do openssl s_client -connect 127.0.0.1:$port </dev/null | openssl x509 -noout -dates; done'
    reason: 'whether the serving certificates of the controller manager and scheduler have expired'

  join-token:
    order: 50
    confirms: [bootstrap-token-expired, bootstrap-signer-disabled]
    if: true
    ask: 'kubeadm token list; kubectl -n kube-public describe configmap cluster-info; grep -e --controllers {path.manifests}/kube-controller-manager.yaml'
    reason: 'whether the token is gone; if it is listed but has no signature, the bootstrapsigner controller is not running'

  client-settings:
    order: 24
    if: seen apiserver.text.client-settings
    ask: 'printenv KUBECONFIG; kubectl config get-contexts; kubectl config view --minify; env | grep -i proxy'
    reason: 'which server and context the client uses, and whether it goes through a proxy'

signatures:
  apiserver.text.etcd-check-fails:
    component: apiserver
    health: healthy
    title: The API server reports that etcd is not ready
    in: ['*']
    pattern: '\[-\]etcd\S* failed'
  # The default role system:public-info-viewer lets everyone read these paths.
  apiserver.text.no-roles:
    component: apiserver
    health: degraded
    title: The API server has not loaded its roles from etcd
    in: ['*']
    pattern: 'forbidden: User "[^"]+" cannot get path "/(?:readyz|livez|healthz|version)"'
  apiserver.text.no-pod-log:
    component: apiserver
    health: healthy
    title: A control plane pod has no log
    in: ['*']
    pattern: 'ls: cannot access ./var/log/pods/kube-system_(?P<name>etcd|kube-apiserver)-'
  network.text.api-host:
    component: network
    health: healthy
    title: The API server address is unreachable
    in: ['*']
    pattern: '(?:dial tcp |https://)(?P<host>\w[\w.-]*):6443\b.*(?:i/o timeout|no route to host|connection timed out|Client\.Timeout exceeded)'
  apiserver.text.no-control-plane:
    component: apiserver
    health: healthy
    title: kubeadm timed out waiting for the control plane
    in: ['*']
    pattern: 'phase wait-control-plane|couldn''t initialize a Kubernetes cluster|is not healthy after \d|kubelet isn''t running or healthy|apiserver process never appeared|[Ee]rror getting node\b[^\n]*not found|\] node \"[^\"]+\" not found|could not bootstrap the admin user'

  apiserver.text.unwell:
    component: apiserver
    health: healthy
    title: API server responds with errors
    in: ['*']
    pattern:
      - 'Error from server \((?:ServiceUnavailable|InternalError|Timeout)\)'
      - 'Unable to connect to the server: (?:unexpected )?EOF'
      - 'an error on the server \('
      - '\bExited +(?:etcd|kube-apiserver) '
      - 'kube-apiserver-\S+ +0/1 '
      - 'restarting failed container[= ](?:etcd|kube-apiserver) '
      - 'error creating storage factory'

  apiserver.text.no-supervisor:
    component: apiserver
    health: healthy
    title: Node cannot reach the server it is joining
    in: ['*']
    pattern: 'failed to get CA certs|Failed to connect to proxy|Waiting to retrieve agent configuration'

  apiserver.text.component-status:
    component: apiserver
    health: healthy
    title: kubectl get componentstatuses reports a component as Unhealthy
    in: ['*']
    pattern: '^(?:scheduler|controller-manager) +Unhealthy\b'

  apiserver.text.lease-lost:
    component: apiserver
    health: healthy
    title: 'A controller lost its leader lease'
    in: ['*']
    pattern: '(?i)leader ?election lost'

  apiserver.text.client-settings:
    component: apiserver
    health: healthy
    title: 'The client may use the wrong kubeconfig or a proxy'
    in: [host.units, kubelet.journal, runtime.journal, workloads.*, cni.agent-log, apiserver.log]
    pattern: 'Unable to connect to the server: (?:Forbidden|Service Unavailable|Bad Gateway|proxyconnect|http: |tls: first|getting cred)|Error in configuration: |cluster unreachable: |context \S+ does not exist|Please enter Username'

  kubelet.text.awaits-api:
    component: kubelet
    health: degraded
    title: 'The node is waiting for the API server, which is normal only during startup'
    in: [kubelet.journal]
    pattern: '\[kubelet-check\] Initial timeout|failed to get node info: node \S+ not found|mirror pod[^\n]*(?:EOF|timeout|no route)'
