add_library(gordian_test_desk STATIC uiharness.cpp)
gordian_use_headers(gordian_test_desk widgets)
target_include_directories(gordian_test_desk PUBLIC ${CMAKE_SOURCE_DIR}/tests)
target_link_libraries(gordian_test_desk PUBLIC gordian_ui_shell gordian_pluginhost Qt6::Test)

gordian_add_test(ui tst_appearance LINK gordian_ui_shared)
gordian_add_test(ui tst_window LINK gordian_test_desk gordian_plugins COST 300)
gordian_add_test(ui tst_screens LINK gordian_test_desk gordian_test_fixtures gordian_plugins COST 400)
gordian_add_test(ui tst_prompts LINK gordian_test_desk gordian_plugins gordian_transport COST 300)
gordian_add_test(ui tst_interaction LINK gordian_test_desk gordian_plugins gordian_casefile gordian_report COST 400)
gordian_add_test(ui tst_nodeoperations LINK gordian_test_desk gordian_plugins COST 600)
gordian_add_test(ui tst_frame LINK gordian_test_desk gordian_plugins gordian_casefile gordian_transport COST 400)
gordian_add_test(ui tst_home LINK gordian_test_desk gordian_plugins gordian_transport COST 400)
gordian_add_test(ui tst_commands LINK gordian_test_desk gordian_plugins COST 300)
gordian_add_test(ui tst_help LINK gordian_test_desk gordian_plugins)
gordian_add_test(ui tst_situations SOURCES tst_situations.cpp situations.cpp
                 LINK gordian_test_desk gordian_test_fixtures gordian_plugins COST 400)
gordian_add_test(ui tst_findingspage SOURCES tst_findingspage.cpp situations.cpp
                 LINK gordian_test_desk gordian_test_fixtures gordian_plugins COST 300)
