gordian_add_test(unit tst_visibletext LINK gordian_report gordian_test_support)
gordian_add_test(unit tst_report LINK gordian_report gordian_test_support Qt6::Gui)
gordian_add_test(unit tst_fixruntranscript LINK gordian_report gordian_casefile gordian_test_support Qt6::Gui Qt6::Sql)
gordian_add_test(unit tst_manualsteps LINK gordian_report)
