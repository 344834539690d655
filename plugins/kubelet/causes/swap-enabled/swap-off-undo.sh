set -e
for each in $TARGETS; do
  case $each in *.service) ;; *) each=$(systemd-escape --path --suffix swap "$each") ;; esac
  systemctl unmask "$each"
done
systemctl daemon-reload
for each in $TARGETS; do case $each in *.service) systemctl start "$each" ;; esac done
