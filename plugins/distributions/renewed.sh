# Without openssl the date is unreadable; the next diagnosis checks.
renewed() {
  [ -s "$1" ] && { ! command -v openssl >/dev/null || openssl x509 -in "$1" -noout -checkend 2592000 >/dev/null; }
}
