# The copies of admin.conf that root and the login account have. An account controls every path in its home directory,
# so whatever reads or writes there runs as that account.
accounts() { printf '%s\n' "${SUDO_USER:-root}" root | uniq; }
as_owner() { setpriv --reuid "$(id -u "$account")" --regid "$(id -g "$account")" --clear-groups "$@"; }
choose() {
  account=$1 kept=${KEEP%/*}
  config=$(getent passwd "$1" | cut -d : -f 6)/.kube/config
  kept=$config.before-${kept##*/} new=$KEEP/kubeconfig.$1
}
value_of() { sed -n "s/^[ -]*$1: *//p" "$2"; }
common_name() {
  value_of client-certificate-data "$1" | base64 -d | openssl x509 -noout -subject | sed 's/.*CN *= *//'
}
ca_of() { value_of certificate-authority-data "$1" | base64 -d | openssl x509 -noout -pubkey; }

# Installs $new, and keeps the old file next to it.
install_copy() {
  as_owner test -d "${config%/*}" || { as_owner mkdir "${config%/*}" && touch "$KEEP/made.$account"; } || return
  as_owner tee "$kept.new" <"$new" >/dev/null && as_owner sync "$kept.new" || return
  as_owner test ! -e "$config" || as_owner mv -T "$config" "$kept" || return
  as_owner mv -T "$kept.new" "$config" && echo "updated $config"
}

# One cluster, which is this one, and one identity, which is that of admin.conf.
is_copy() {
  [ "$(grep -cE '^[ -]*(cluster|user): *$' "$1")" = 2 ] && grep -q client-key-data: "$1" &&
    [ "$(common_name "$1")" = "$(common_name {path.admin-kubeconfig})" ] || return
  [ "$(value_of server "$1")" = "$(value_of server {path.admin-kubeconfig})" ] ||
    [ "$(ca_of "$1")" = "$(ca_of {path.admin-kubeconfig})" ]
}

# refresh_copies [ACCOUNT...], by default both. Takes the certificates and the key from admin.conf, and keeps the rest,
# such as the server and the namespace.
refresh_copies() {
  [ $# -gt 0 ] || set -- $(accounts)
  for each; do
    accounts | grep -qxF -e "$each" || return
    choose "$each"
    as_owner head -c 1048576 "$config" >"$KEEP/copy" 2>/dev/null || continue
    is_copy "$KEEP/copy" || {
      echo "$config is not a plain copy of admin.conf, and stays as is"
      continue
    }
    awk 'NR == FNR { if ($1 ~ /-data:$/) data[$1] = $2; next } $1 in data { sub(/:.*/, ": " data[$1]) } 1' \
      {path.admin-kubeconfig} "$KEEP/copy" >"$new" || return
    cmp -s "$new" "$KEEP/copy" || install_copy || return
  done
}

# create_copies ACCOUNT...: where there is no file, or a copy that the account cannot read.
create_copies() {
  for each; do
    accounts | grep -qxF -e "$each" || return
    choose "$each"
    as_owner test ! -e "$config" || timeout 5 cmp -s "$config" {path.admin-kubeconfig} || {
      echo "$config exists, and is not a copy of admin.conf"
      return 1
    }
    as_owner test -e "$config" || touch "$KEEP/created.$account"
    cp {path.admin-kubeconfig} "$new" && install_copy || return
  done
}

restore_copies() {
  for each in "$KEEP"/kubeconfig.*; do
    [ -e "$each" ] || continue
    choose "${each#"$KEEP/kubeconfig."}"
    as_owner rm -f "$kept.new"
    if as_owner test -e "$kept"; then
      as_owner mv -T "$kept" "$config" || return
    elif [ -e "$KEEP/created.$account" ] && as_owner cmp -s "$config" - <"$new"; then
      as_owner rm -f "$config" || return
    fi
    [ ! -e "$KEEP/made.$account" ] || as_owner rmdir "${config%/*}" || :
    rm "$new"
  done
}
