set -e
for each in $WAS; do systemctl unmask "$each"; done
systemctl daemon-reload
for each in $WAS; do case $each in *.swap) ;; *) systemctl start "$each" ;; esac done
