# Writes sample reports, then checks them in the distribution's Chromium. ./install caches the npm packages.
add_executable(write_sample_reports write_sample_reports.cpp)
set(real_cases gordian_report gordian_session gordian_demo gordian_plugins gordian_test_fixtures Qt6::Gui)
target_link_libraries(write_sample_reports PRIVATE gordian_test_support ${real_cases})
gordian_use_headers(write_sample_reports core)
gordian_add_test(integration tst_realreports LINK ${real_cases} Qt6::Network COST 600)

gordian_add_test(integration tst_postmortem LINK ${real_cases} COST 600)
add_test(NAME tst_report_in_chromium
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:write_sample_reports> ${CMAKE_CURRENT_BINARY_DIR}/pages)
set_tests_properties(tst_report_in_chromium PROPERTIES LABELS integration TIMEOUT ${GORDIAN_TEST_TIMEOUT} COST 600
                     ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8")
