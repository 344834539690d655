gordian_add_test(ui tst_diffview LINK gordian_ui_fixes)
gordian_add_test(ui tst_fixrunpanel LINK gordian_ui_fixes gordian_test_fix COST 300)
gordian_add_test(ui tst_fixruntakeover LINK gordian_ui_fixes gordian_test_fix COST 300)
