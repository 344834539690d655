{use:tool-scope}
case ${TOOL_UNIT:?} in cloud-* | run-* | session-* | user* | init.* | *.slice) refuse 'Refused: this unit logs the commands of users.' ;; esac
unit_file_row() { ! resolve "$ROW" || show "$ROOT$real" | grep -av '^Description='; }
systemctl show -p LoadState,ActiveState,SubState,FreezerState,UnitFileState,Result,NRestarts,ExecMainStatus,ActiveEnterTimestamp,NeedDaemonReload \
  -p MemoryCurrent,MemoryMax,TasksCurrent,TasksMax,CPUQuotaPerSecUSec,LimitNOFILE -- "$TOOL_UNIT"
rows unit_file_row "$(systemctl show -p FragmentPath,DropInPaths --value -- "$TOOL_UNIT" | tr ' ' '\n')"
section journal
journalctl --unit="$TOOL_UNIT" -n 40 -o short-iso --no-pager | sed -E 's/(CMD \(|COMMAND=| - \/).*/\1withheld/'
