cause: join-token-malformed
component: kubelet
title: Join token is malformed
sentence: The join token on {node} has an invalid format
object: {flag: --token, actual: invalid}
messages:
  - 'invalid token CA hash length'
  - 'invalid token format'
  - 'discovery.bootstrapToken.token: Invalid value'
  - 'failed to normalize server token; must be in format'
why: >-
  The token lost a character, was copied with a newline or quote, or came from an empty variable. It is rejected either locally or by the server; this
  is not a certificate or TLS problem.
impact: The join fails, and the node does not appear in the cluster.
diagnosis: The join output or service log reports an empty or malformed token, such as "invalid token format".
proof: seen kubelet.log.token-form
supports:
  - strong: seen kubelet.log.token-form
prior: 0.3
decidedBy: [kubelet.installed]
steps:
  - text: >-
      Compare the token length on this node and on the server: a kubeadm token has 23 characters; a k3s token starts with K10.
    command: wc -c /var/lib/rancher/k3s/server/token /var/lib/rancher/rke2/server/token 2>/dev/null
  - text: Print a new join command and copy it as one line.
    command: kubeadm token create --print-join-command
    risk: 'For 24 hours, anyone with the token can add a node to the cluster.'
  - text: 'k0s: create a token for the node''s role and save it to the --token-file path.'
    command: k0s token create --role=worker --expiry=1h
    risk: 'For one hour, anyone with the token can add a node to the cluster.'
sources:
  - https://docs.k3s.io/cli/token
  - https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/#token-format
  - https://docs.k0sproject.io/stable/k0s-multi-node/

signatures:
  kubelet.log.token-form:
    component: kubelet
    title: Invalid token format
    in: ['*']
    pattern:
      - 'invalid token format'
      - 'discovery\.bootstrapToken\.token: '
      - 'invalid token CA hash length'
      - 'token must not be empty'
      - 'failed to normalize (?:server )?token'
      - '(?:bootstrap )?token \[?\\*"[^"\n]*\\*"\]? (?:was|is) not of (?:the )?form'
      - 'bootstrap token[^\n]{0,80}is invalid'
      - 'failed to decode (?:join )?token'
      - 'Connection failed\. Invalid token'
      - 'token file \\*"[^"\n]+" is empty'
      - '(?:join|bootstrap) token[^\n]{0,60}(?:illegal base64|gzip: invalid|flate: corrupt|unexpected EOF)'
