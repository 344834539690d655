cause: webhook-deadlock
component: apiserver
title: Admission webhook without endpoints blocks pods (possible deadlock)
sentence: 'Pods cannot be created: a webhook with failurePolicy Fail has no endpoints and may be blocking its own pods'
object:
  - {apiObject: 'Webhook {apiserver.webhook-without-backend}', actual: unreachable}
  - {apiField: webhooks.failurePolicy, actual: Fail}
messages:
  - 'Error creating: Internal error occurred: failed calling webhook'
  - 'failed calling webhook ... no endpoints available for service'
why: >-
  kube-apiserver calls the webhook before creating a pod. The webhook's Service has no running pods, and new ones cannot
  be created until the webhook admits them. After all nodes restart, the cluster cannot recover from this on its own.
impact: New pods, including the webhook's own, are not created, and controllers report FailedCreate.
diagnosis: >-
  The API server is up, and a webhook with failurePolicy Fail has no endpoints. Recent logs show that calls to the
  webhook fail with "no endpoints available" or that it blocks system components.
proof:
  all:
    - any:
        - apiserver.webhook-without-backend same as apiserver.webhook-in-error
        - apiserver.webhook-without-backend exists and apiserver.webhook-in-error does not exist
    - apiserver.livez in [200, 401, 403]
    - any:
        - all:
            - seen apiserver.log.webhook-no-endpoints within 30 minutes
            - seen apiserver.log.webhook-of-pods or seen apiserver.log.webhook-blocks-pods
        - seen apiserver.log.webhook-blocks-system within 30 minutes
supports:
  - moderate: seen apiserver.log.webhook-blocks-pods
  - strong:
      all:
        - seen apiserver.log.webhook-of-pods
        - seen apiserver.log.webhook-unreachable or seen apiserver.log.webhook-no-endpoints
  - moderate: apiserver.webhook-endpoints is "Fail none"
  - strong: seen apiserver.log.webhook-no-endpoints
  - moderate: seen apiserver.log.webhook-no-endpoints within 1 minutes
  - moderate: seen apiserver.log.webhook-blocks-system
  - hint: seen apiserver.log.webhook-blocks-system within 1 minutes
contradicts:
  - moderate: seen apiserver.log.webhook-of-others
  - hint: seen apiserver.log.webhook-unreachable within 60 minutes
  - moderate: seen apiserver.log.refused 2 times within 5 minutes
prior: 0.2
explains: [cni, kube-proxy, tigera-operator]
decidedBy: [apiserver.objects, apiserver.log]
steps:
  - text: Back up all webhook configurations.
    command: kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml > /root/webhooks.yaml
  - text: >-
      Set failurePolicy to Ignore for the webhook named in the error, get its pods running, and set it back to Fail. If its add-on was removed,
      delete the webhook's configuration instead.
    command: kubectl edit validatingwebhookconfigurations,mutatingwebhookconfigurations
    risk: 'Requests bypass the webhook''s checks until it is restored'
  - text: 'Exclude kube-system and the webhook''s own namespace in the webhook''s namespaceSelector.'
sources:
  - https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
  - https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/

signatures:
  apiserver.log.webhook-blocks-pods:
    component: apiserver
    title: A webhook blocks pod creation
    in: ['*']
    pattern:
      - '(?i)Error creating: [^\n]*failed (?:calling|to call) webhook'
      - '(?i)pods? \S* ?is forbidden[^\n]*failed calling webhook'

  apiserver.log.webhook-of-pods:
    component: apiserver
    title: The failing webhook applies to pods
    in: ['*']
    pattern: failed (?:calling|to call) webhook,? \\*\"[^\"\\]*(?:kyverno|gatekeeper|sidecar-injector|linkerd|pod-?identity|vault|\bopa\b|mutate-?pods?|[mv]pod\.|pods?\.|injector)[^\"\\]*\\*\"
