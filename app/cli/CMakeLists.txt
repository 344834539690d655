gordian_add_module(cli
    SOURCES argumentchecks.cpp arguments.cpp commandreference.cpp exitcode.cpp explaintext.cpp helptext.cpp suppliedsecrets.cpp optionscope.cpp optionsetters.cpp interrupts.h linewriter.cpp livecommand.cpp
            livecommand.h offlinecommands.cpp outputs.cpp planjson.cpp plantext.cpp questions.cpp questions.h fixcommand.cpp fixcommand.h
            terminal.cpp textlayout.cpp verdicttext.cpp targetnodes.cpp packreview.cpp clusterscommand.cpp comparecommand.cpp recoverycatalog.cpp
            mcpcommand.cpp nodecommand.h opinioncommand.cpp
    OF_SYSTEM console.cpp interrupts.cpp
    LINK gordian_assistant gordian_session gordian_report gordian_demo)

qt_add_lrelease(gordian_cli
    TS_FILES ${CMAKE_SOURCE_DIR}/resources/translations/gordianctl_ru.ts
    QM_FILES_OUTPUT_VARIABLE cli_qm)

# Linked last: the plugins are read after the modules.
add_executable(gordianctl main.cpp)
gordian_use_headers(gordianctl core)
target_link_libraries(gordianctl PRIVATE gordian_cli gordian_plugins Qt6::Gui)
qt_add_resources(gordianctl cli_words PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${cli_qm})
install(TARGETS gordianctl RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
