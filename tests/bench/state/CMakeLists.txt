# Prints the cost of snapshots in time and disk space. See resources/docs/reference/performance.md.
gordian_add_test(bench tst_statebench LINK gordian_session gordian_state gordian_casefile gordian_plugins COST 600)
