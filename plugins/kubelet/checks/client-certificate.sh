# Nothing is verified here, and loading the trusted CAs of the node costs five times as much as the rest.
section files
ls -la "$ROOT{path.kubelet-pki}/" 2>&1
for f in {path.kubelet-kubeconfig} {path.bootstrap-kubeconfig}; do [ -e "$ROOT$f" ] && echo "present $f"; done
if setting f client-certificate: "$ROOT{path.kubelet-kubeconfig}"; then
  if [ -e "$ROOT$f" ]; then echo "present $f"; else echo "missing $f"; fi
  [ -r "$ROOT$f" ] && have openssl && {
    section "$f"
    SSL_CERT_FILE=/dev/null openssl x509 -noout -subject -issuer -startdate -enddate -in "$ROOT$f" 2>&1
  }
fi
section clock
clock
echo "$TODAY"
