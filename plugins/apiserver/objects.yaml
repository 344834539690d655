# Changes to API objects that are not edits. They run on a control plane node.
commands:
  kubectl:
    run: kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout=20s

actions:
  # `object` is KIND/NAME, with -n NAMESPACE before it if it has one.
  delete-api-object:
    text: Save and delete {with.object}.
    onControlPlane: true
    check: '{use:kubectl} delete {with.object} --dry-run=server'
    run: |
      {use:kubectl} apply view-last-applied {with.object} -o json >"$KEEP/applied.json" 2>/dev/null
      {use:kubectl} get {with.object} -o yaml >"$KEEP/deleted.yaml" &&
      {use:kubectl} delete {with.object} --timeout=40s
    # kubectl create writes the old UID into the last applied configuration, which would break the next kubectl apply.
    undo: |
      {use:kubectl} get {with.object} >/dev/null 2>&1 || {use:kubectl} create -f "$KEEP/deleted.yaml" || exit
      [ ! -s "$KEEP/applied.json" ] || {use:kubectl} apply set-last-applied -f "$KEEP/applied.json"

  # Only new objects, so that a rollback deletes nothing else. A dry run does not create the namespace that the other objects need.
  create-api-objects:
    actions:
      - {text: 'Copy the manifest to {with.file}.', onControlPlane: true, place: '{with.file}', content: '{with.content}', mode: '0600'}
      - text: Check that none of its objects exists, and create them after a server-side dry run.
        onControlPlane: true
        run: |
          existing=$({use:kubectl} get -f {with.file} --ignore-not-found -o name) || exit
          [ -z "$existing" ] || { echo "already in the cluster: $existing"; exit 1; }
          ! {use:kubectl} apply -f {with.file} --server-side --dry-run=server 2>&1 >/dev/null | grep -vE '^Warning|namespaces "[^"]*" not found' &&
          touch "$KEEP/created" && {use:kubectl} apply -f {with.file} --server-side
        undo: '[ ! -e "$KEEP/created" ] || {use:kubectl} delete -f {with.file} --ignore-not-found --cascade=foreground --timeout=90s'
        seconds: 180

  # All at once, unlike a rollout: for pods that do not work anyway.
  recreate-pods:
    text: Delete every pod in {with.namespace} that has the label {with.selector}, so that its controller creates a new one.
    onControlPlane: true
    run: '{use:kubectl} -n {with.namespace} delete pod -l {with.selector} --wait=false'
    undo: '{use:kubectl} -n {with.namespace} delete pod -l {with.selector} --wait=false'

fixes:
  mount-apiserver-file:
    objects: {mount: '/*', in: kube-apiserver, expected: present}
    title: Mount {object.name} in the API server pod
    effect: >-
      The kubelet restarts the API server. With a single control plane node, the API is unavailable during the restart.
    risk: moderate
    downtime: 30
    interrupts: [apiserver]
    snapshotsEtcd: true
    paths: ['{path.kubernetes}/**']
    actions:
      - text: Add a volume for the file, and mount it read-only at the same path.
        edit: '{path.manifests}/kube-apiserver.yaml'
        format: yaml
        changes:
          - {addItem: {mountPath: '{object.name}', name: host-file, readOnly: true}, in: [spec, containers, 0, volumeMounts]}
          - {addItem: {hostPath: {path: '{object.name}', type: File}, name: host-file}, in: [spec, volumes]}
        # The name can come from a log, so a flag must have it too.
        check: |
          [ -s {object.name} ] && tr -d "\"'" <{path.manifests}/kube-apiserver.yaml | cut -s -d = -f 2- | grep -qxF {object.name} || exit
          ! grep -q 'name: host-file$' {path.manifests}/kube-apiserver.yaml || { echo 'rename the volume host-file first'; exit 1; }
    verify: api-answers
