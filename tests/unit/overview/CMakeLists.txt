gordian_add_test(unit tst_overview
    LINK gordian_overview gordian_casefile gordian_demo gordian_diagnose gordian_pluginhost gordian_plugins)
