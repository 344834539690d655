gordian_add_test(integration tst_secrets
    SOURCES tst_secrets.cpp ../../support/fakenode.cpp
    LINK gordian_test_cli gordian_casefile)
gordian_add_test(integration tst_hostilevalues
    SOURCES tst_hostilevalues.cpp ../../support/fakenode.cpp
    LINK gordian_test_script_run gordian_guard gordian_pluginhost gordian_plugins
    COST 400)
