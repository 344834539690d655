gordian_add_test(integration tst_assistant LINK gordian_assistant gordian_demo gordian_plugins Qt6::Network COST 600)
