# Each changes only what belongs to a webhook that the API server's errors name.
fixes:
  resume-webhook-backend:
    causes: [webhook-backend-unreachable, webhook-deadlock]
    if: workloads.stopped-service same as apiserver.webhook-service-in-error of any node on any node
    title: Start {workloads.stopped-namespace}/{workloads.stopped-name}, the backend of the admission webhook
    effect: Its controller creates a pod, and the webhook checks requests again.
    risk: moderate
    ask: {id: intended, question: 'Was {workloads.stopped-namespace}/{workloads.stopped-name} stopped on purpose? Answer no to start it.', candidates: ['no']}
    actions:
      - text: Let the backend's own pod past the webhooks that would reject it, until it is ready.
        onControlPlane: true
        targets: &self-blocking !file self-blocking-webhooks.sh
        run: |
          {use:webhook-policy}
          policy Ignore $TARGETS
        undo: |
          {use:webhook-policy}
          policy Fail $TARGETS
        risk: Until then, these webhooks check no request.
      - {text: Set spec.replicas to 1., api: '{workloads.stopped-namespace}/{workloads.stopped-kind}/{workloads.stopped-name}', changes: [{set: [spec, replicas], to: 1}]}
      - text: Wait for the pod, and enforce those webhooks again.
        onControlPlane: true
        targets: *self-blocking
        run: |
          {use:webhook-policy}
          {use:kubectl} -n {workloads.stopped-namespace} wait {workloads.stopped-kind} {workloads.stopped-name} --for 'jsonpath={.status.readyReplicas}=1' --timeout=180s &&
          policy Fail $TARGETS
        undo: ':'
        seconds: 240
    verify:
      says: the backend is ready, and no call to it fails
      command: |
        {use:kubectl} -n {workloads.stopped-namespace} rollout status {workloads.stopped-kind} {workloads.stopped-name} --timeout=3s || exit
        ! {use:kubectl} -n {workloads.stopped-namespace} run gordian-asks --image=none --dry-run=server 2>&1 | grep -F //{workloads.stopped-service}.svc
      stable: 10

  delete-orphaned-webhook:
    causes: [webhook-backend-unreachable, webhook-deadlock]
    if:
      all:
        - apiserver.orphaned-webhook same as apiserver.webhook-in-error of any node
        - not apiserver.orphaned-configuration same as apiserver.served-configuration
    title: Delete the configuration of the admission webhook {list.apiserver.orphaned-webhook}, whose Service no longer exists
    effect: The API accepts the requests that the webhook matched. Nothing checks them in its place.
    risk: moderate
    ask:
      id: backend
      question: 'The Service of {list.apiserver.orphaned-webhook} does not exist. Answer retired if that add-on is gone for good; otherwise, restore it.'
      candidates: [retired]
    actions:
      - {use: delete-api-object, each: apiserver.orphaned-webhook, with: {object: '{apiserver.unserved-kind} {apiserver.unserved-configuration}'}}
    verify:
      says: the webhook does not return
      command: |
        left=$({use:kubectl} get validatingwebhookconfigurations,mutatingwebhookconfigurations -o 'jsonpath={..webhooks[*].name}') || exit
        for name in {list.apiserver.orphaned-webhook}; do ! echo "$left" | tr ' ' '\n' | grep -xF "$name" || exit; done
      stable: 10
      within: 30

  bypass-unavailable-webhooks:
    causes: [webhook-backend-unreachable, webhook-deadlock]
    if: apiserver.unserved-webhook same as apiserver.webhook-in-error of any node
    title: Bypass the admission webhook {list.apiserver.unserved-webhook}
    workaround: The webhook still has no backend, and its policy is not enforced. The repair is to get its pods running, and then to roll this back.
    effect: The API accepts the requests that the webhook matches.
    risk: high
    actions:
      - text: Change failurePolicy of {apiserver.unserved-webhook} from Fail to Ignore.
        each: apiserver.unserved-webhook
        api: '{apiserver.unserved-kind}/{apiserver.unserved-configuration}'
        changes: [{set: [webhooks, '{apiserver.unserved-index}', failurePolicy], to: Ignore}]
        # The list may have been reordered since the diagnosis.
        check: |
          [ "$({use:kubectl} get {apiserver.unserved-kind} {apiserver.unserved-configuration} -o 'jsonpath={.webhooks['{apiserver.unserved-index}'].name}')" = {apiserver.unserved-webhook} ]
        risk: While the webhook is down, nothing checks these requests.
    verify:
      says: the API responds, and the webhook no longer rejects a new pod or Deployment
      command: |
        {use:kubectl} get --raw /readyz >/dev/null || exit
        said=$(for what in run 'create deployment'; do {use:kubectl} $what gordian-asks --image=none --dry-run=server; done 2>&1)
        for name in {list.apiserver.unserved-webhook}; do ! echo "$said" | grep -F "failed calling webhook \"$name\"" || exit; done
      stable: 10
      within: 60

commands:
  # policy VALUE KIND/NAME/WEBHOOK...
  webhook-policy:
    run: |
      policy() {
        value=$1
        shift
        for each; do
          kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout=20s patch "${each%/*}" \
            -p "{ \"webhooks\": [ { \"name\": \"${each##*/}\", \"failurePolicy\": \"$value\" } ] }" || return
        done
      }

facts:
  apiserver.webhook-service-in-error:
    type: text
    from: [apiserver.log]
    pattern: 'failing closed [^\n]*?https://(?P<value>[a-z0-9-]+\.[a-z0-9-]+)\.svc\b'
  workloads.stopped-service: {type: text, from: [workloads.api-objects]}
  workloads.stopped-namespace: {type: text, from: [workloads.api-objects]}
  workloads.stopped-kind: {type: text, from: [workloads.api-objects]}
  workloads.stopped-name: {type: text, from: [workloads.api-objects]}
  apiserver.unserved-webhook: {type: text, from: [apiserver.objects], pattern: '^configured (?P<subject>(?P<value>\S+)) \S+ \d+ Fail (?:stopped|gone)$'}
  apiserver.unserved-kind: {type: text, from: [apiserver.objects], pattern: '^configured (?P<subject>\S+) (?P<value>\w+)/\S+ \d+ Fail (?:stopped|gone)$'}
  apiserver.unserved-configuration: {type: text, from: [apiserver.objects], pattern: '^configured (?P<subject>\S+) \w+/(?P<value>\S+) \d+ Fail (?:stopped|gone)$'}
  apiserver.unserved-index: {type: int, from: [apiserver.objects], pattern: '^configured (?P<subject>\S+) \S+ (?P<value>\d+) Fail (?:stopped|gone)$'}
  apiserver.orphaned-webhook: {type: text, from: [apiserver.objects], pattern: '^configured (?P<subject>(?P<value>\S+)) \S+ \d+ Fail gone$'}
  apiserver.orphaned-configuration: {type: text, from: [apiserver.objects], pattern: '^configured (?P<subject>\S+) (?P<value>\S+) \d+ Fail gone$'}
  apiserver.served-configuration: {type: text, from: [apiserver.objects], pattern: '^configured \S+ (?P<value>\S+) \d+ \S+ (?:stopped|served)$'}
