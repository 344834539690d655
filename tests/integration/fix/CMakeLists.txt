add_library(gordian_test_fix STATIC fixsandbox.cpp fixsandbox.h)
gordian_use_headers(gordian_test_fix core)
target_include_directories(gordian_test_fix PUBLIC ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(gordian_test_fix PUBLIC gordian_fix gordian_test_script_run gordian_test_sources Qt6::Test)

gordian_add_test(integration tst_fixrun LINK gordian_test_fix COST 900)
gordian_add_test(integration tst_fixrunsafety LINK gordian_test_fix COST 600)
gordian_add_test(integration tst_fixrunhostile LINK gordian_test_fix COST 900)
gordian_add_test(integration tst_fixruncommands LINK gordian_test_fix COST 900)
gordian_add_test(integration tst_fixrunfaults LINK gordian_test_fix COST 900)
gordian_add_test(integration tst_fixrunnodes LINK gordian_test_fix COST 600)
gordian_add_test(integration tst_fixlimits
    LINK gordian_test_fix gordian_test_fixtures gordian_diagnose gordian_pluginhost gordian_plugins COST 600)
gordian_add_test(integration tst_etcdfixes
    LINK gordian_test_fix gordian_test_fixtures gordian_diagnose gordian_pluginhost gordian_plugins COST 600)
gordian_add_test(integration tst_workarounds LINK gordian_test_fix gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_resources
    LINK gordian_test_fix gordian_test_fixtures gordian_remedy gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_offercheck LINK gordian_test_fix gordian_session gordian_plugins)
gordian_add_test(integration tst_recoveryscripts
    LINK gordian_test_fix gordian_pluginhost gordian_plugins Qt6::Network)

# With a real sshd and the real gordianctl.
add_library(gordian_test_loopback_node STATIC loopbacknode.cpp loopbacknode.h)
gordian_use_headers(gordian_test_loopback_node core)
target_include_directories(gordian_test_loopback_node PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(gordian_test_loopback_node PUBLIC gordian_test_fix gordian_test_cli gordian_test_ssh)
gordian_add_test(integration tst_fixrunkilled LINK gordian_test_loopback_node COST 1200)
gordian_add_test(integration tst_gordianctlfix LINK gordian_test_loopback_node COST 600)
gordian_add_test(integration tst_gordianctlrecover LINK gordian_test_loopback_node COST 600)
gordian_add_test(integration tst_fixjournals LINK gordian_test_cli gordian_test_sources COST 300)
gordian_add_test(integration tst_fixfulldisk
    SOURCES tst_fixfulldisk.cpp ../../support/fakenode.cpp
    LINK gordian_test_fix gordian_pluginhost gordian_plugins COST 600)
