gordian_add_test(unit tst_reverts LINK gordian_state gordian_diagnose)
gordian_add_test(unit tst_results LINK gordian_state)
