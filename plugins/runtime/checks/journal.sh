{use:collapsed-journal}

have journalctl || na no-journal
# As a child of a distribution's service it logs to a file.
[ ! -f "$ROOT{path.runtime-log}" ] || log() { tail -n 3000 "$ROOT{path.runtime-log}"; }
unit={unit.runtime}
log -u "${unit#/}" -u crio -u docker -u cri-docker -n 3000 |
  grep -v -e 'msg="loading plugin' -e 'level=info msg="skip loading plugin' -e 'Found left-over process' \
    -e 'This usually indicates unclean termination' |
  collapse 1500
