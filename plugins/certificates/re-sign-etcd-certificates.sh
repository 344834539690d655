set -e
for each in {path.etcd-server-cert} {path.etcd-client-cert} {path.apiserver-etcd-client-cert}; do
  [ -s "$each" ] && ! openssl x509 -in "$each" -noout -checkend 0 >/dev/null || continue
  # OpenSSL 3 cannot re-sign a certificate issued by another, and a CSR loses SANs.
  names=$(openssl x509 -in "$each" -noout -text | sed -n '/Subject Alternative Name/{n; s/IP Address/IP/g; s/^ *//p; }')
  printf 'basicConstraints=CA:FALSE\nextendedKeyUsage=clientAuth,serverAuth\n%s\n' \
    "${names:+subjectAltName=$names}" >"$KEEP/extensions"
  openssl x509 -x509toreq -in "$each" -signkey "${each%.pem}-key.pem" -out "$KEEP/request"
  signed=$(openssl x509 -req -in "$KEEP/request" -extfile "$KEEP/extensions" -days 3650 \
    -CA {path.etcd-ca-cert} -CAkey {path.etcd-ca-key} -set_serial "0x$(openssl rand -hex 16)")
  # Overwrite in place to preserve owner and mode.
  printf '%s\n' "$signed" >"$each"
done
