set -e
cd -P {path.etcd-data}
# Top-down: once root owns a directory, its entries cannot be swapped. Until then, it may have become a symlink.
for path in $TARGETS; do
  path=.${path#{path.etcd-data}}
  [ -e "$path" ] || [ -h "$path" ] || continue
  [ "$(cd -P "${path%/*}" && echo "$PWD")" = "$(cd -L "${path%/*}" && echo "$PWD")" ]
  stat -c '%u:%g %a %n' "$path" >>"$KEEP/owners"
  chown -h 0:0 "$path"
  [ -h "$path" ] || chmod u+rwX,go-w "$path"
  [ "$path" != . ] || chmod 700 .
done
