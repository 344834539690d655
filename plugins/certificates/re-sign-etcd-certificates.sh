set -e
file={with.file}
# The expired one may be the copy of another node's certificate.
[ -s "$file" ] && ! openssl x509 -in "$file" -noout -checkend 0 >/dev/null || exit 0
# OpenSSL 3 cannot re-sign a certificate issued by another, and a CSR loses the extensions.
extension() { openssl x509 -in "$file" -noout -text | sed -n "/X509v3 $1/{n; s/IP Address/IP/g; s/^ */$2=/p; }"; }
{
  echo basicConstraints=CA:FALSE
  extension 'Extended Key Usage' extendedKeyUsage
  extension 'Subject Alternative Name' subjectAltName
} >"$KEEP/extensions"
openssl x509 -x509toreq -in "$file" -signkey "${file%.pem}-key.pem" -out "$KEEP/request"
signed=$(openssl x509 -req -in "$KEEP/request" -extfile "$KEEP/extensions" -days 3650 \
  -CA {path.etcd-ca-cert} -CAkey {path.etcd-ca-key} -set_serial "0x$(openssl rand -hex 16)")
# Overwrite in place to preserve owner and mode.
printf '%s\n' "$signed" >"$file"
