# Prints timings for writing and opening cases and reports, and evaluating many nodes. See resources/docs/reference/performance.md.
gordian_add_test(bench tst_reportbench LINK gordian_session gordian_demo gordian_report gordian_plugins Qt6::Gui
                 COST 600)
