add_library(gordian_test_script_run STATIC scriptrun.cpp shelltransport.h)
gordian_use_headers(gordian_test_script_run core)
target_include_directories(gordian_test_script_run PUBLIC ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(gordian_test_script_run PUBLIC gordian_collect Qt6::Test)

gordian_add_test(integration tst_nodescript LINK gordian_test_script_run COST 600)
gordian_add_test(integration tst_badprobes LINK gordian_test_script_run COST 600)
gordian_add_test(integration tst_helpers LINK gordian_test_script_run)
gordian_add_test(integration tst_layouts LINK gordian_test_script_run gordian_pluginhost gordian_plugins)
gordian_add_test(integration tst_executables LINK gordian_test_script_run gordian_pluginhost gordian_plugins COST 600)
# Probes run at nice 10. Beside other tests, the floods get a tenth of a CPU and reach the probe's timeout.
if(DEFINED ENV{GORDIAN_NIGHTLY})
    set_tests_properties(tst_badprobes PROPERTIES RUN_SERIAL TRUE)
endif()
