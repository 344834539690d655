add_library(gordian_test_repair STATIC repairscene.cpp repairscene.h)
gordian_use_headers(gordian_test_repair core)
target_include_directories(gordian_test_repair PUBLIC ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/tests)
set_source_files_properties(repairscene.cpp PROPERTIES COMPILE_DEFINITIONS GORDIAN_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
target_link_libraries(gordian_test_repair PUBLIC gordian_remedy gordian_test_script_run Qt6::Test)

gordian_add_test(integration tst_repair LINK gordian_test_repair TIMEOUT 900)
gordian_add_test(integration tst_repairsafety LINK gordian_test_repair TIMEOUT 600)
gordian_add_test(integration tst_repairhostile LINK gordian_test_repair TIMEOUT 900)
gordian_add_test(integration tst_repaircommands LINK gordian_test_repair TIMEOUT 900)
gordian_add_test(integration tst_repairfaults LINK gordian_test_repair TIMEOUT 900)

# With a real sshd and the real gordianctl.
add_library(gordian_test_loopback_node STATIC loopbacknode.cpp loopbacknode.h)
gordian_use_headers(gordian_test_loopback_node core)
target_include_directories(gordian_test_loopback_node PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(gordian_test_loopback_node PUBLIC gordian_test_repair gordian_test_cli gordian_test_ssh)
gordian_add_test(integration tst_repairkilled LINK gordian_test_loopback_node TIMEOUT 1200)
gordian_add_test(integration tst_gordianctlremedy LINK gordian_test_loopback_node TIMEOUT 600)
