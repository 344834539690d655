# A swap unit is printed as its device, since its name may have escapes.
listed() { systemctl list-units "$@" --state active --plain --no-legend | awk '{ print $1 }'; }
for each in $(listed --type swap) $(listed 'systemd-zram-setup@*.service' zramswap.service); do
  case $(systemctl show "$each" -p FragmentPath,SourcePath | tr '\n' ' ') in
  *fstab* | *'FragmentPath= '*) ;;
  *) case $each in *.swap) systemd-escape --unescape --path "${each%.swap}" ;; *) echo "$each" ;; esac ;;
  esac
done
