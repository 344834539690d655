gordian_add_screen(shell
    SOURCES appearancesettings.cpp assistantwiring.cpp casetitle.cpp demotransports.cpp diagnosisviews.cpp
            fileopener.cpp filesaver.cpp maintenanceactions.cpp mainwindow.cpp mnemonics.cpp nodeactions.cpp nodeoperations.cpp
            pagenavigator.cpp pagestack.cpp pastedline.cpp screenshottour.cpp windowactions.cpp windowappearance.cpp
            scheduledchecks.cpp windowkeys.cpp
            frame/discoveredbar.cpp frame/framebuttons.cpp frame/framestate.cpp frame/nodepopup.cpp
            frame/searchindex.cpp frame/searchpopup.cpp frame/statusbar.cpp frame/topbar.cpp frame/viewrail.cpp
            frame/watchbar.cpp frame/windowframe.cpp
            help/aboutpanel.cpp help/causespanel.cpp help/knowledgepanel.cpp help/shortcutspanel.cpp
    LINK gordian_ui_connect gordian_ui_overview gordian_ui_progress gordian_ui_findings gordian_ui_fixes gordian_ui_report
         gordian_ui_shared gordian_pluginhost gordian_session gordian_casefile gordian_inventory gordian_demo
         gordian_transport gordian_ui_logs gordian_ui_network gordian_ui_timeline gordian_ui_workloads gordian_ui_assistant
         gordian_ui_changes gordian_ui_maintenance)
set_source_files_properties(help/aboutpanel.cpp PROPERTIES COMPILE_DEFINITIONS
    GORDIAN_HIGHLIGHTING_VERSION="${KF6SyntaxHighlighting_VERSION}${KF5SyntaxHighlighting_VERSION}")

add_executable(gordian WIN32 MACOSX_BUNDLE main.cpp)
gordian_use_headers(gordian widgets)
target_link_libraries(gordian PRIVATE gordian_ui_shell gordian_plugins gordian_pluginhost gordian_session
                                      gordian_transport)
gordian_ship_runtime(gordian)
install(TARGETS gordian RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} BUNDLE DESTINATION .)
