gordian_add_test(ui tst_opiniondialog LINK gordian_test_desk gordian_plugins Qt6::Network COST 300)
