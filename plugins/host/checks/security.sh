section selinux
if [ -r "$ROOT/sys/fs/selinux/enforce" ]; then
  read -r v <"$ROOT/sys/fs/selinux/enforce"
  case $v in 1) v=enforcing ;; 0) v=permissive ;; esac
  printf 'selinux %s\n' "$v"
else
  echo 'selinux disabled'
fi
section apparmor
if [ -r "$ROOT/sys/module/apparmor/parameters/enabled" ]; then
  read -r v <"$ROOT/sys/module/apparmor/parameters/enabled"
  case $v in Y) v=enabled ;; N) v=disabled ;; esac
  printf 'apparmor %s\n' "$v"
else
  echo 'apparmor disabled'
fi
have apparmor_parser && echo 'apparmor-parser installed' || echo 'apparmor-parser missing'
section workarounds
for record in "$ROOT"/var/lib/gordian/workarounds/* "$ROOT"/run/gordian/workarounds/*; do
  [ ! -f "$record" ] || printf 'workaround %s\n' "${record##*/}"
done
section denials
[ -r "$ROOT/var/log/audit/audit.log" ] &&
  tail -n 4000 "$ROOT/var/log/audit/audit.log" | grep -E 'avc: +denied|apparmor="DENIED"' | tail -n 60
