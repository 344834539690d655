gordian_add_screen(shell
    SOURCES aboutpanel.cpp causespanel.cpp demotransports.cpp fileopener.cpp filesaver.cpp mainwindow.cpp pagenavigator.cpp pastedline.cpp screenshottour.cpp appearancesettings.cpp
            knowledgepanel.cpp shortcutspanel.cpp windowactions.cpp windowappearance.cpp
            nodeoperations.cpp watchbar.cpp assistantwiring.cpp
            casetitle.cpp diagnosisviews.cpp discoveredbar.cpp mnemonics.cpp nodeactions.cpp pagestack.cpp
            windowkeys.cpp windowframe.cpp framebuttons.cpp framestate.cpp topbar.cpp viewrail.cpp statusbar.cpp
            nodepopup.cpp searchindex.cpp searchpopup.cpp
    LINK gordian_ui_connect gordian_ui_overview gordian_ui_progress gordian_ui_findings gordian_ui_fixes gordian_ui_report
         gordian_ui_shared gordian_pluginhost gordian_session gordian_casefile gordian_inventory gordian_demo
         gordian_transport gordian_ui_logs gordian_ui_network gordian_ui_timeline gordian_ui_assistant)
set_source_files_properties(aboutpanel.cpp PROPERTIES COMPILE_DEFINITIONS
    GORDIAN_HIGHLIGHTING_VERSION="${KF6SyntaxHighlighting_VERSION}${KF5SyntaxHighlighting_VERSION}")

add_executable(gordian WIN32 MACOSX_BUNDLE main.cpp)
gordian_use_headers(gordian widgets)
target_link_libraries(gordian PRIVATE gordian_ui_shell gordian_plugins gordian_pluginhost gordian_session
                                      gordian_transport)
install(TARGETS gordian RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} BUNDLE DESTINATION .)
