set -e
cd {path.etcd-data}
# Top-down: once root owns a directory, its entries cannot be swapped.
find . -exec sh -c 'case $1 in *[!A-Za-z0-9._/-]*) exit 0 ;; esac
    stat -c "%u:%g %a %n" "$1" >>"$KEEP/owners" && chown -h 0:0 "$1" &&
      { [ -h "$1" ] || chmod u+rwX,go-w "$1"; }' sh {} \;
chmod 700 .
