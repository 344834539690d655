cause: webhook-backend-unreachable
component: apiserver
title: Admission webhook has no backend
sentence: 'Objects cannot be created: the admission webhook {subject} is not responding'
object:
  - {apiObject: 'Webhook {apiserver.webhook-without-backend}', actual: unreachable}
  - {apiObject: 'Webhook {seen.webhook}', actual: unreachable}
  - {apiField: webhooks.clientConfig, actual: unreachable}
messages:
  - 'Internal error occurred: failed calling webhook'
  - 'failed to call webhook: ... no endpoints available for service'
  - 'failed calling webhook "validate.nginx.ingress.kubernetes.io"'
  - 'failed to call webhook: ... connect: connection refused'
why: >-
  The webhook's Service is missing or its pods are not running. With failurePolicy Fail, the API server rejects all
  requests that match the webhook.
impact: API requests that match the webhook are rejected with "failed calling webhook".
diagnosis: >-
  The API server is up, a webhook with failurePolicy Fail has no endpoints, and webhook calls failed in the last 10
  minutes. The logs show no sign of a deadlock.
proof:
  all:
    - any:
        - apiserver.webhook-without-backend same as apiserver.webhook-in-error
        - apiserver.webhook-without-backend exists and apiserver.webhook-in-error does not exist
    - apiserver.livez in [200, 401, 403]
    - seen apiserver.log.webhook within 10 minutes
    - any:
        - not seen apiserver.log.webhook-no-endpoints within 30 minutes
        - not (seen apiserver.log.webhook-of-pods or seen apiserver.log.webhook-blocks-pods)
    - not seen apiserver.log.webhook-blocks-system within 30 minutes
excludedBy: apiserver.webhook-endpoints does not exist
supports:
  - moderate: seen apiserver.log.webhook-of-others and seen apiserver.log.webhook-no-endpoints
  - strong: seen apiserver.log.webhook within 10 minutes and apiserver.livez in [200, 401, 403]
  - moderate: seen apiserver.log.webhook
  - moderate: seen apiserver.log.webhook within 1 minutes
  - hint: seen apiserver.log.webhook-unreachable
  - hint: seen apiserver.log.webhook-unreachable within 1 minutes
  - moderate: apiserver.webhook-endpoints is "Fail none"
contradicts:
  - strong: seen apiserver.text.webhook-untrusted
  - strong: seen apiserver.log.webhook-of-pods
  - strong: {all: [every apiserver.webhook-endpoints matches some, not seen apiserver.log.webhook within 1 minutes]}
  - moderate: seen apiserver.log.webhook-proxied
  - moderate: seen apiserver.log.webhook-no-endpoints
  - hint: seen apiserver.log.refused
prior: 0.2
explains: [workloads]
decidedBy: [apiserver.log, apiserver.health]
steps:
  - text: Identify the webhook and back up its configuration.
    command: kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml | tee /root/webhooks.yaml
  - text: Get the pods behind the webhook's Service running. If its add-on was removed, delete the webhook's configuration.
  - text: As a workaround, set failurePolicy of that webhook to Ignore, and back to Fail once it has recovered.
    command: kubectl edit validatingwebhookconfigurations,mutatingwebhookconfigurations
    risk: 'Requests bypass the webhook''s checks until it is restored'
sources: [https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/]

signatures:
  apiserver.log.webhook-proxied:
    component: apiserver
    title: A proxy responds instead of the admission webhook
    pattern: failed (?:calling|to call) webhook[^\n]*(?:Gateway Time-?out|proxyconnect|Bad Gateway|Proxy Authentication|Service Unavailable|Forbidden$)

  apiserver.text.webhook-untrusted:
    component: apiserver
    health: healthy
    title: 'The webhook responds with an untrusted certificate'
    in: [host.units]
    pattern: 'failed calling webhook \W+(?P<object>[\w.-]+).*x509: certificate signed by unknown authority'
