gordian_add_test(integration tst_demoscenario SOURCES tst_demoscenario.cpp ../collect/shelltransport.h
                 LINK gordian_demo gordian_collect gordian_pluginhost gordian_plugins gordian_diagnose gordian_report)
gordian_add_test(integration tst_demonode LINK gordian_demo gordian_collect gordian_fix)
