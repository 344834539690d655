add_library(gordian_test_cli STATIC gordianctlrun.cpp gordianctlrun.h)
gordian_use_headers(gordian_test_cli core)
target_link_libraries(gordian_test_cli PUBLIC Qt6::Test PRIVATE util)
target_compile_definitions(gordian_test_cli PRIVATE GORDIANCTL="$<TARGET_FILE:gordianctl>")
add_dependencies(gordian_test_cli gordianctl)

gordian_add_test(integration tst_gordianctl LINK gordian_test_fixtures gordian_test_cli gordian_casefile)
gordian_add_test(integration tst_gordianctlfiles LINK gordian_test_cli COST 400)
gordian_add_test(integration tst_gordianctlpacks COST 400
    LINK gordian_test_cli gordian_test_fixtures gordian_diagnose gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_gordianctlpaths LINK gordian_test_cli)
gordian_add_test(integration tst_gordianctlssh COST 240 LINK gordian_test_cli gordian_test_ssh gordian_demo)
gordian_add_test(integration tst_gordianctlclusters COST 240 LINK gordian_test_cli gordian_test_ssh)
gordian_add_test(integration tst_gordianctlstored COST 400 LINK gordian_test_cli gordian_test_sources gordian_session gordian_report)
gordian_add_test(integration tst_gordianctloutages COST 400 LINK gordian_demo gordian_test_cli gordian_test_ssh)
gordian_add_test(integration tst_gordianctlsignals LINK gordian_test_cli gordian_casefile gordian_demo)
gordian_add_test(integration tst_gordianctllink LINK gordian_test_cli gordian_test_ssh gordian_casefile Qt6::Network
                 COST 400)
gordian_add_test(integration tst_gordianctlslow COST 600 LINK gordian_test_cli gordian_test_ssh)
gordian_add_test(integration tst_gordianctltools COST 400 LINK gordian_test_cli)
gordian_add_test(integration tst_gordianctlproposals COST 240 LINK gordian_test_cli gordian_test_sources)
gordian_add_test(integration tst_gordianctlroutes COST 600 LINK gordian_test_cli gordian_test_ssh)
# It waits for minutes without using the CPU, so it starts first.
set_tests_properties(tst_gordianctllink PROPERTIES COST 2000)
