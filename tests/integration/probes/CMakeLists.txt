gordian_add_test(integration tst_probeshells LINK gordian_pluginhost)
gordian_add_test(integration tst_firewallfix LINK gordian_test_fixtures gordian_diagnose gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_largelists SOURCES tst_largelists.cpp ../../support/fakenode.cpp LINK gordian_test_script_run gordian_test_fixtures gordian_diagnose gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_probeoutputs
    SOURCES tst_probeoutputs.cpp ../../support/fakenode.cpp
    LINK gordian_test_script_run gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_omissions
    SOURCES tst_omissions.cpp ../../support/fakenode.cpp
    LINK gordian_test_script_run gordian_test_fixtures gordian_diagnose gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_objectlists
    SOURCES tst_objectlists.cpp ../../support/fakenode.cpp
    LINK gordian_test_script_run gordian_kube gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_pathmtu LINK gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_overriddennames LINK gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_flagpaths
    SOURCES tst_flagpaths.cpp ../../support/fakenode.cpp
    LINK gordian_test_script_run gordian_test_fixtures gordian_diagnose gordian_pluginhost gordian_plugins)
