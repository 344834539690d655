# Fixes for the problems in this directory. A tenant chooses the names and fields that fill them, so each changes only the object
# that its title names, after a question or with a value from the objects of the same namespace.
fixes:
  set-pull-secret:
    causes: [derived.workloads.pull-secret-absent, derived.workloads.registry-login-refused]
    title: Save a registry login in {match.related}
    effect: It replaces what the Secret holds. Whoever can create a pod in {match.namespace} can read the password, so use one that can only pull.
    risk: moderate
    ask:
      - {id: registry, question: 'Which registry server has {match.actual}?', value: '{match.detail}', pattern: '[\w.:/-]+'}
      - {id: username, question: 'Which user name may pull {match.actual}?', pattern: '\w[\w@%+=,./-]*'}
      - {id: password, question: 'What is its password or token?', pattern: '.+', secret: true}
    actions:
      - text: Create or update the Secret with the login for {option.registry}.
        onControlPlane: true
        # A tenant can list any Secret as a pull secret.
        check: |
          field() { {use:kubectl} -n {match.namespace} get secret {match.related-name} --ignore-not-found -o "jsonpath=$1"; }
          type=$(field '{.type}') && config=$(field '{.data.\.dockerconfigjson}') || exit
          case $type in '' | *dockerconfigjson) ;; *) echo 'this Secret is no pull secret'; exit 1 ;; esac
          ! echo "$config" | base64 -d | tr -d ' \t\n' | grep -o '"[^"]*":[{]' | grep -qvF -e '"auths"' -e \"{option.registry}\" ||
            { echo 'this Secret has a login for another registry'; exit 1; }
        run: |
          ask() { {use:kubectl} -n {match.namespace} "$@"; }
          [ -s {option.password} ] || { echo 'a password is never saved: apply the fix again'; exit 1; }
          login=$(printf %s: {option.username} | cat - {option.password} | base64 -w 0)
          config=$(printf '{ "auths": { "%s": { "auth": "%s" } } }' {option.registry} "$login" | base64 -w 0)
          ask get secret {match.related-name} --ignore-not-found -o 'jsonpath={.data}' >"$KEEP/data" || exit
          if [ -s "$KEEP/data" ]; then
            printf '{ "data": { ".dockerconfigjson": "%s" } }' "$config" |
              ask patch secret {match.related-name} --patch-file /dev/stdin -o 'jsonpath={.metadata.resourceVersion}'
          else
            printf '{ "apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/dockerconfigjson", "metadata": { "name": "%s" },
              "data": { ".dockerconfigjson": "%s" } }' {match.related-name} "$config" | ask create -f - -o 'jsonpath={.metadata.resourceVersion}'
          fi >"$KEEP/version"
        undo: |
          ask() { {use:kubectl} -n {match.namespace} "$@"; }
          [ -s "$KEEP/version" ] || exit 0
          now=$(ask get secret {match.related-name} --ignore-not-found -o 'jsonpath={.metadata.resourceVersion}') || exit
          case $now in '') exit 0 ;; "$(cat "$KEEP/version")") ;; *) echo 'the Secret has been changed since'; exit 1 ;; esac
          if [ -s "$KEEP/data" ]; then
            printf '{ "data": %s }' "$(cat "$KEEP/data")" | ask patch secret {match.related-name} --patch-file /dev/stdin
          else
            ask delete secret {match.related-name}
          fi && rm "$KEEP/version"
    verify:
      says: no pod waits for the image
      command: |
        waits=$({use:kubectl} -n {match.namespace} get pods -o go-template --template='{{ range .items }}
          {{ range .status.initContainerStatuses }}{{ .image }} {{ .state }} {{ end }}
          {{ range .status.containerStatuses }}{{ .image }} {{ .state }}
          {{ end }}{{ end }}') || exit
        ! echo "$waits" | grep -F {match.actual}' ' | grep -qE 'reason:(ErrImage|Image|ContainerCreating)'
      stable: 10
      within: 360 # the kubelet waits up to five minutes between two pulls

  stop-workload:
    causes: [derived.workloads.node-out-of-memory, derived.workloads.evicted-for-memory]
    title: Scale {match.object} to 0
    workaround: The application stays stopped. The repair is to give it a memory limit, and then to start it again.
    effect: The node gets its memory back.
    risk: high
    ask: {id: workload, question: 'Which application may be stopped to free the memory of {match.machine}?', candidates: ['{match.name}']}
    actions:
      - {text: Set spec.replicas to 0., api: &object '{match.namespace}/{match.kind}/{match.name}', changes: [{set: [spec, replicas], to: 0}]}
    verify:
      says: the node is Ready, and has no memory pressure
      command: |
        conditions=$({use:kubectl} get node {match.machine} -o 'jsonpath={range .status.conditions[*]}{.type}={.status} {end}') || exit
        case $conditions in *MemoryPressure=False*Ready=True*) ;; *) false ;; esac
      stable: 20
      within: 480 # the kubelet keeps a pressure condition for five minutes

  remove-selector-label:
    causes: [derived.workloads.wrong-selector]
    title: Remove {match.surplus} from the selector of {match.object}
    effect: The Service sends its traffic to those pods.
    risk: moderate
    ask: {id: backend, question: 'Which application should get the traffic of {match.object}?', candidates: ['{match.related-name}']}
    actions:
      - {text: Remove the label from the selector., api: *object, changes: [remove: [spec, selector, '{match.surplus}']]}
    verify: &has-endpoints
      says: the Service has a ready endpoint with a port
      command: |
        {use:kubectl} -n {match.namespace} get endpointslices -l kubernetes.io/service-name={match.name} \
          -o 'jsonpath={..ports[*].port} {..conditions.ready}' | grep -qE '^[0-9].* true'
      stable: 5
      within: 30

  set-external-ip:
    causes: [derived.workloads.load-balancer-absent]
    title: Give {match.object} an external IP address
    workaround: The Service stays pending, and works only while the node with the address is up. The repair is to install a load balancer controller.
    effect: Whoever reaches that address can connect to the Service.
    risk: moderate
    ask: {id: address, question: 'On which address of a node should {match.object} be reachable?', pattern: '[0-9a-f.:]{3,39}'}
    actions:
      - text: Add {option.address} to spec.externalIPs.
        api: *object
        changes: [{addItem: '{option.address}', in: [spec, externalIPs]}]
        # kube-proxy would take that port from the node.
        check: |
          ports=$({use:kubectl} -n {match.namespace} get {match.kind} {match.name} -o 'jsonpath={.spec.ports[*].port}') || exit
          for port in $ports; do
            [ "$port" != 10250 ] && [ -z "$(ss -Hlnut "sport = :$port" | grep -v ' 127\.')" ] || { echo "the nodes use port $port"; exit 1; }
          done
    verify: *has-endpoints

  relax-disruption-budget:
    causes: [derived.workloads.budget-allows-nothing]
    title: Let {match.object} allow one eviction
    workaround: The budget no longer protects {match.related}, so roll back after the drain. The repair is to add a replica.
    effect: The drain continues and evicts a pod.
    risk: moderate
    ask:
      id: disruption
      question: 'May {match.related} lose a pod until it has started on another node? Answer allowed if so; otherwise, add a replica.'
      candidates: [allowed]
    actions:
      - {text: 'Set {match.path} to {match.replacement}.', api: *object, changes: [{set: ['{match.path}'], toLiteral: '{match.replacement}'}]}
    verify:
      says: the budget allows an eviction, or one has happened
      command: |
        set -- $({use:kubectl} -n {match.namespace} get {match.kind} {match.name} -o 'jsonpath={.status.desiredHealthy} {.status.expectedPods}')
        [ "$1" -lt "$2" ]
      stable: 3
      within: 30

  remove-finalizer:
    causes: [derived.workloads.contents-block-deletion]
    title: Remove the finalizer {match.actual} from the objects in {match.object}
    effect: The namespace is deleted. Whatever the controller would have cleaned up stays behind.
    risk: high
    ask:
      id: controller
      question: 'A controller must clean up for {match.actual}. Answer retired if it is gone for good; otherwise, restore it.'
      candidates: [retired]
    actions:
      - text: Save these objects, and remove the finalizer from them.
        onControlPlane: true
        irreversible: true
        seconds: 180
        check: |
          case {match.actual} in kubernetes.io/* | *.kubernetes.io/* | *.k8s.io/*) echo 'this finalizer protects data or is managed by Kubernetes'; exit 1 ;; esac
          [ "$({use:kubectl} get {match.kind} {match.name} -o 'jsonpath={.status.phase}')" = Terminating ]
        targets: |
          ask() { {use:kubectl} -n {match.name} "$@"; }
          kinds=$(ask api-resources --namespaced --verbs=list,patch -o name | paste -sd , -) &&
          objects=$(ask get "$kinds" -o go-template --template='{{ range .items }}{{ $o := . }}{{ range .metadata.finalizers }}
            {{ if eq . "'{match.actual}'" }}{{ $o.kind }} {{ $o.apiVersion }} {{ $o.metadata.name }}{{ end }}{{ end }}{{ end }}' 2>/dev/null) || exit
          echo "$objects" | awk 'NF == 3 { n = split($2, api, "/"); print $1 (n == 2 ? "." api[2] "." api[1] : "") "/" $3 }'
        run: |
          ask() { {use:kubectl} -n {match.name} "$@"; }
          for object in $TARGETS; do
            at=$(ask get "$object" --ignore-not-found -o go-template --template='{{ range $i, $f := .metadata.finalizers }}{{ if eq $f "'{match.actual}'" }}{{ $i }}{{ end }}{{ end }}')
            [ -n "$at" ] || continue
            ask get "$object" -o yaml >>"$KEEP/objects.yaml" && echo --- >>"$KEEP/objects.yaml" || exit
            item="\"path\": \"\\u002fmetadata\\u002ffinalizers\\u002f$at\""
            ask patch "$object" --type json -p "[{\"op\": \"test\", $item, \"value\": \""{match.actual}"\"}, {\"op\": \"remove\", $item}]" || exit
          done
    verify:
      says: the finalizer no longer holds the namespace
      command: |
        left=$({use:kubectl} get {match.kind} {match.name} --ignore-not-found -o 'jsonpath={..message}') && ! echo "$left" | grep -qF {match.actual}
      stable: 3
      within: 120

  # https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
  mark-node-out-of-service:
    causes: [derived.workloads.held-by-lost-node, derived.workloads.attached-to-lost-node]
    title: Mark {match.machine} as out of service
    workaround: The node stays down. The repair is to replace it, or to roll this back and start it again.
    effect: Its pods are deleted and its volumes detached, so that they start on other nodes.
    risk: high
    ask:
      id: fenced
      question: 'If {match.machine} still runs, two writers can corrupt a volume. Enter its name once you know that it is powered off.'
      candidates: ['{match.machine}']
    actions:
      # Controllers keep changing the other taints of a lost node, so a rollback cannot restore the list.
      - text: Add the taint node.kubernetes.io/out-of-service.
        onControlPlane: true
        run: '{use:kubectl} taint --overwrite node {match.machine} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'
        undo: '{use:kubectl} taint node {match.machine} node.kubernetes.io/out-of-service:NoExecute-'
        check: |
          [ "$({use:kubectl} get node {match.machine} -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')" = Unknown ] || exit
          ! ping -c 2 -W 2 {match.address} >/dev/null 2>&1 || { echo 'the machine answers'; exit 1; }
    verify:
      says: no pod of the application waits for the node
      command: |
        left=$({use:kubectl} -n {match.namespace} get pods --field-selector spec.nodeName={match.machine} -o 'jsonpath={..metadata.deletionTimestamp}') &&
        [ -z "$left" ]
      stable: 3
      within: 120

  set-default-class:
    causes: [derived.workloads.no-default-class]
    title: Make {match.detail} the default StorageClass
    effect: Every claim without a class gets a volume of this one.
    risk: low
    ask: {id: class, question: 'Which StorageClass should claims without a class use?', candidates: ['{match.detail}']}
    actions:
      - text: Annotate the class as the default.
        onControlPlane: true
        run: '{use:kubectl} annotate --overwrite storageclass {match.detail} storageclass.kubernetes.io/is-default-class=true'
        undo: '{use:kubectl} annotate storageclass {match.detail} storageclass.kubernetes.io/is-default-class-'
    verify:
      says: the claim has the class
      command: |
        [ -n "$({use:kubectl} -n {match.namespace} get persistentvolumeclaim {match.related-name} -o 'jsonpath={.spec.storageClassName}')" ]
      stable: 3
      within: 60

  # The class of a claim cannot be changed, and a claim that was never bound has no data.
  recreate-claim:
    causes: [derived.workloads.absent-class]
    title: Recreate {match.related} with a StorageClass that exists, such as {match.replacement}
    effect: The claim gets a new volume of that class. Correct the class in your manifests too.
    risk: moderate
    ask: {id: class, question: 'Which StorageClass should it use in place of {match.name}?', candidates: ['{match.replacement}'], pattern: '[a-z0-9][a-z0-9.-]*'}
    actions:
      - text: Save the claim, delete it, and create it with the class {option.class}.
        onControlPlane: true
        # Once the application has written to the volume, a rollback must not take it away.
        irreversible: true
        check: |
          {use:kubectl} get storageclass {option.class} -o name >/dev/null || exit
          [ "$({use:kubectl} -n {match.namespace} get persistentvolumeclaim {match.related-name} -o 'jsonpath={.status.phase}{.spec.volumeName}')" = Pending ] ||
            { echo 'the claim has a volume'; exit 1; }
        run: |
          ask() { {use:kubectl} -n {match.namespace} "$@"; }
          [ -s "$KEEP/claim.yaml" ] || ask get persistentvolumeclaim {match.related-name} -o yaml >"$KEEP/claim.yaml" || exit
          ask patch --local -f "$KEEP/claim.yaml" --type merge -o yaml \
            -p '{ "metadata": { "uid": null, "resourceVersion": null }, "spec": { "storageClassName": "{option.class}" }, "status": null }' >"$KEEP/new.yaml" || exit
          case $(ask get persistentvolumeclaim {match.related-name} --ignore-not-found -o 'jsonpath={.spec.storageClassName} {.spec.volumeName}') in
          '{option.class} '*) ;;
          '' | {match.name}' ') ask replace --force -f "$KEEP/new.yaml" --timeout=40s ;;
          *) echo 'the claim has changed'; exit 1 ;;
          esac
    verify: &claim-bound
      says: the claim is bound
      command: |
        [ "$({use:kubectl} -n {match.namespace} get persistentvolumeclaim {match.related-name} -o 'jsonpath={.status.phase}')" = Bound ]
      stable: 3
      within: 180

  create-local-volume:
    causes: [derived.workloads.no-default-class, derived.workloads.absent-class, derived.workloads.no-free-volume]
    if: node.ready is True
    title: Create a volume on a node for {match.related}
    workaround: The data is on the disk of that node alone, without a size limit. The repair is a StorageClass with a provisioner.
    effect: The pods of the claim can run only on that node.
    risk: moderate
    paths: ['/srv/**', '/mnt/**', '/data/**']
    ask:
      - {id: node, question: 'Which node should store the data of {match.related}?', candidates: ['{list.subject}'], pattern: '[a-z0-9][a-z0-9.-]*'}
      - {id: path, question: 'In which directory under /srv, /mnt or /data? The pods get all that it holds.', pattern: '/(srv|mnt|data)(/\w[\w.-]*)+'}
    actions:
      # Once the application has written to it, a rollback must not take it away.
      - text: Create a hostPath PersistentVolume that is reserved for the claim.
        onControlPlane: true
        irreversible: true
        check: '{use:kubectl} get node {option.node} -o name'
        run: |
          host=$({use:kubectl} get node {option.node} -o 'jsonpath={.metadata.labels.kubernetes\.io/hostname}') &&
          {use:kubectl} -n {match.namespace} get persistentvolumeclaim {match.related-name} -o go-template --template='
          apiVersion: v1
          kind: PersistentVolume
          metadata: { name: "{{ .metadata.namespace }}-{{ .metadata.name }}" }
          spec:
            claimRef: { namespace: "{{ .metadata.namespace }}", name: "{{ .metadata.name }}" }
            storageClassName: "{{ or .spec.storageClassName "" }}"
            accessModes: [ {{ range .spec.accessModes }}{{ . }}, {{ end }}]
            capacity: { storage: "{{ .spec.resources.requests.storage }}" }
            hostPath: { type: DirectoryOrCreate, path: "{option.path}" }
            nodeAffinity:
              required:
                nodeSelectorTerms:
                  - matchExpressions: [ { key: kubernetes.io/hostname, operator: In, values: [ "'"$host"'" ] } ]
          ' | {use:kubectl} create -f -
        undo: |
          case $({use:kubectl} get persistentvolume {match.namespace}-{match.related-name} --ignore-not-found -o 'jsonpath={.status.phase} {.spec.hostPath.path}' || echo Bound) in
          Bound*) echo 'the claim still uses the volume: move its data and delete the claim first'; exit 1 ;;
          *' {option.path}') {use:kubectl} delete persistentvolume {match.namespace}-{match.related-name} --timeout=40s ;;
          esac
    verify: *claim-bound
