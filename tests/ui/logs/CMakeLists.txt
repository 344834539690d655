gordian_add_test(ui tst_logs LINK gordian_ui_logs gordian_demo gordian_plugins COST 240)
