gordian_add_test(unit tst_effect LINK gordian_remedy)
