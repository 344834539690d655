log() {
  journalctl --utc -a -q --no-pager -o short-iso-precise "$@" 2>/dev/null ||
    journalctl --utc -a -q --no-pager -o short-iso "$@"
}
# collapse LINES: last stage of a pipeline; replaces its shell. A multi-line record is kept or dropped whole, and a kept
# line retains earlier lines of the same write, which identify the writer.
collapse() {
  exec awk -v most="$1" '
    {
      l[NR] = $0; k = $0; sub(/^[^ ]+ [^ ]+ [^ ]+: /, "", k); sub(/^[IWEF][0-9]+ [0-9:.]+ +[0-9]+ /, "", k)
      gsub(/[0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f][0-9a-f]+/, "H", k); gsub(/[0-9]+/, "N", k)
      k = substr(k, 1, 160); kind[NR] = k; n[k]++
    }
    END { for (i = 1; i <= NR; i++) { k = kind[i]; s[k]++
      time = substr(l[i], 1, 26); if (time != before || time !~ /T.*\./) from = start = i; before = time
      if (k !~ /^(\t|    | >)/) keep = s[k] <= 4 || s[k] > n[k] - 12
      if (!keep && s[k] == 5 && n[k] > 16 && i == start) out[++m] = "-- " (n[k] - 16) " similar lines left out"
      while (keep && from <= i) out[++m] = l[from++] }
      for (i = m > most ? m - most + 1 : 1; i <= m; i++) print out[i] }'
}
