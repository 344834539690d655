cause: webhook-serving-cert-expired
component: apiserver
title: Webhook serving certificate has expired
sentence: The certificate of webhook {seen.webhook} has expired
object: {certificate: '{seen.webhook}', actual: expired, expected: valid}
messages:
  - 'failed calling webhook ... x509: certificate has expired or is not yet valid'
why: >-
  The API server calls the add-on's webhook during admission and rejects the webhook's expired certificate. Despite the "x509: certificate has
  expired" error, the cluster's own certificates are valid.
impact: API requests that depend on the webhook fail with an x509 error.
diagnosis: 'A webhook call failed with "x509: certificate has expired" in the last 30 minutes.'
proof: seen apiserver.log.webhook-expired and seen apiserver.log.webhook-expired within 30 minutes
supports:
  - {if: seen apiserver.log.webhook-expired, weight: 4}
prior: 0.4
explains: [workloads]
decidedBy: [apiserver.objects, apiserver.log]
steps:
  - text: Identify the add-on and Service behind the webhook.
    command: kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations
  - text: Check the certificate dates in the webhook's Secret.
    command: kubectl -n {your.namespace} get secret {your.secret} -o jsonpath='{.data.tls\.crt}' | base64 -d | openssl x509 -noout -dates
  - text: 'Delete the webhook''s TLS Secret and restart the add-on to regenerate the certificate.'
    command: kubectl -n {your.namespace} delete secret {your.secret} && kubectl -n {your.namespace} rollout restart deployment
    risk: The add-on is unavailable for a few seconds.
sources:
  - https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/
  - https://cert-manager.io/docs/troubleshooting/webhook/

signatures:
  apiserver.log.webhook-expired:
    component: apiserver
    title: Webhook certificate has expired
    in: ['*']
    pattern: '(?:failed (?:calling|to call) (?:admission |conversion )?webhook,? \\*"|conversion webhook for )(?P<webhook>[^"\\\s,]+)[^\n]*x509: certificate has expired'
