section clock
clock
echo "now $TODAY"
c=$ROOT/sys/devices/system/clocksource/clocksource0/current_clocksource
[ -r "$c" ] && {
  read -r s <"$c"
  printf 'clock-source %s\n' "$s"
}
section services
running=
# An empty line separates units. Aliases have the Id of their target unit.
all=
have systemctl &&
  all=$(systemctl show chronyd.service chrony.service systemd-timesyncd.service ntpd.service ntp.service \
    ntpsec.service openntpd.service -p Id,LoadState,ActiveState 2>/dev/null)$NL$NL
property() { case $1 in Id=*) id=${1#*=} ;; LoadState=*) load=${1#*=} ;; ActiveState=*) s=${1#*=} ;; esac }
for u in chronyd chrony systemd-timesyncd ntpd ntp ntpsec openntpd; do
  id='' load='' s=
  rows property "${all%%"$NL$NL"*}"
  all=${all#*"$NL$NL"}
  case "$s" in active | failed | activating) printf 'service %s %s\n' "$u" "$s" ;; esac
  [ "$s" = active ] || [ "$id $load" != "$u.service loaded" ] || echo "installed $u loaded"
  case "$s" in active | activating) running="$running $u" ;; esac
done
n=
have ntpq && n=$(ntpq -pn 2>&1)
section kept
if have systemctl; then
  if [ -e "$ROOT/etc/adjtime" ] && grep -q -x LOCAL "$ROOT/etc/adjtime" 2>/dev/null; then
    echo LocalRTC=yes
  else
    echo LocalRTC=no
  fi
  t="$ROOT/run/systemd/timesync" s=
  case "$running:$n" in
  *timesyncd*) [ ! -d "$t" ] || { [ -e "$t/synchronized" ] && s=yes || s=no; } ;;
  *ntp*:*remote*) printf '%s\n' "$n" | grep -q '^[*o]' && s=yes || s=no ;;
  :*) s=no ;;
  esac
  [ -z "$s" ] || echo "NTPSynchronized=$s"
fi
if have chronyc; then
  section chronyc
  o=$(chronyc -n -h 127.0.0.1 tracking 2>/dev/null) && printf '%s\n' "$o" || chronyc -n tracking 2>&1
fi
[ -z "$n" ] || {
  section ntpq
  printf '%s\n' "$n"
}
:
