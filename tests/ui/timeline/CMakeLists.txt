gordian_add_test(ui tst_timeline LINK gordian_ui_timeline gordian_demo gordian_plugins COST 240)
