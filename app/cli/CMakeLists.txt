gordian_add_module(cli
    SOURCES answerprompt.cpp exitcode.cpp interrupts.h linewriter.cpp outputs.cpp planjson.cpp plantext.cpp proposalreview.cpp questions.cpp
            suppliedsecrets.cpp targetnodes.cpp terminal.cpp textlayout.cpp typedchanges.cpp verdicttext.cpp
            commands/checkcommand.cpp commands/clusterscommand.cpp commands/comparecommand.cpp commands/fixcommand.cpp commands/livecommand.cpp
            commands/mcpcommand.cpp commands/nodecommand.h commands/offlinecommands.cpp commands/opinioncommand.cpp
            commands/packreview.cpp commands/recoverycatalog.cpp
            options/argumentchecks.cpp options/arguments.cpp options/commandline.cpp options/commandreference.cpp
    PLATFORM_SOURCES console.cpp interrupts.cpp
    LINK gordian_assistant gordian_session gordian_report gordian_demo
    PRIVATE_LINK CLI11::CLI11)
# A per-file definition keeps the file out of the unity build: CLI11 is slow to compile, and on Windows it includes system headers.
set_source_files_properties(options/commandline.cpp PROPERTIES COMPILE_DEFINITIONS CLI11_HAS_FILESYSTEM=0)

qt_add_lrelease(gordian_cli
    TS_FILES ${CMAKE_SOURCE_DIR}/resources/translations/gordianctl_ru.ts
    QM_FILES_OUTPUT_VARIABLE cli_qm)

# Linked last: the plugins are read after the modules.
add_executable(gordianctl main.cpp)
gordian_use_headers(gordianctl core)
target_link_libraries(gordianctl PRIVATE gordian_cli gordian_plugins Qt6::Gui)
qt_add_resources(gordianctl cli_words PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${cli_qm})
gordian_ship_runtime(gordianctl)
install(TARGETS gordianctl RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
