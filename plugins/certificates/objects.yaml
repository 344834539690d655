# Changes to certificates, and to the operator's copies of admin.conf.
commands:
  kubeconfig-copies:
    run: !file kubeconfig-copies.sh

actions:
  # `call` is a function of kubeconfig-copies.sh with its arguments.
  write-kubeconfig-copies:
    text: As the account itself, write ~/.kube/config from admin.conf. An existing file is kept next to it.
    risk: The admin kubeconfig grants full access to the cluster.
    check: command -v setpriv openssl >/dev/null
    run: |
      {use:kubeconfig-copies}
      {with.call}
    undo: |
      {use:kubeconfig-copies}
      restore_copies

  set-kubeconfig-ca:
    text: Verify that {path.ca-cert} signed the API server certificate, then set that CA in {with.file}.
    check: |
      server=$(sed -n 's/^ *server: *"\{0,1\}\(https:[^" ]*\).*/\1/p' {with.file} | head -n 1) &&
        command -v curl >/dev/null && curl -s -o /dev/null --max-time 5 --noproxy '*' --cacert {path.ca-cert} "$server/version"
    run: |
      cluster=$(kubectl --cache-dir=/dev/null --kubeconfig {with.file} config view --minify -o 'jsonpath={.clusters[0].name}') &&
        kubectl --cache-dir=/dev/null --kubeconfig {with.file} config set-cluster "$cluster" --certificate-authority {path.ca-cert} --embed-certs=true
    touches: ['{with.file}']

  # `name` is what kubeadm calls the certificate, and `pair` its path without the suffix. With a kubeconfig, kubeadm would
  # wait for the API server.
  renew-certificate:
    text: Renew {with.pair}.crt, keeping its SANs.
    check: '[ -s {path.ca-key} ] && command -v kubeadm >/dev/null'
    run: kubeadm certs renew {with.name} --cert-dir {path.pki} --kubeconfig "$KEEP/none"
    touches: ['{with.pair}.crt', '{with.pair}.key']
    seconds: 120

  # `name` is what kubeadm calls the file.
  renew-kubeconfig:
    text: Renew the client certificate in {with.name}.
    check: '[ -s {path.ca-key} ]'
    run: |
      {use:kubeadm-renew}
      renew {with.name} --cert-dir {path.pki} --kubeconfig "$KEEP/none"
    touches: ['{with.file}']
    seconds: 120

  re-sign-etcd-certificate:
    text: If {with.file} has expired, re-sign it with a 10-year validity, keeping its key, SANs and usages.
    check: '[ -s {path.etcd-ca-key} ] && [ -s {path.etcd-server-cert} ] && command -v openssl >/dev/null'
    run: !file re-sign-etcd-certificates.sh
    touches: ['{with.file}']

  # `names` are added to the SANs.
  reissue-apiserver-certificate:
    text: >-
      Generate the certificate with kubeadm in a separate directory. Include all existing SANs, the node's names,
      and {with.names}. Then install the certificate.
    check: '[ -s {path.ca-key} ] && command -v kubeadm openssl >/dev/null && grep -q -e ''--service-cluster-ip-range=[^,]*$'' {path.manifests}/kube-apiserver.yaml'
    run: !file reissue-apiserver-certificate.sh
    touches: ['{path.apiserver-cert}', '{path.apiserver-key}']
    seconds: 120
