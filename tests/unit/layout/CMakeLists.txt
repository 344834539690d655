gordian_add_test(unit tst_edgerouter LINK gordian_layout)
