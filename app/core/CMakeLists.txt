gordian_add_module(core
    SOURCES addressrange.cpp artifact.cpp case.cpp distribution.cpp fact.cpp json.cpp node.cpp plannedchange.cpp
            privatefile.cpp productversion.cpp secret.cpp untrustedfile.cpp vertexstate.cpp
            fixing/confinement.cpp fixing/options.cpp fixing/revision.cpp fixing/workaround.cpp
            text/glob.cpp text/lineshape.cpp text/linetime.cpp text/localizedtext.cpp text/yamltree.cpp
    PLATFORM_SOURCES untrustedfile.cpp privatefile.cpp system.cpp workdirectory.cpp
    LINK nlohmann_json::nlohmann_json
    PRIVATE_LINK yaml-cpp)
target_compile_definitions(gordian_core PRIVATE GORDIAN_VERSION="${PROJECT_VERSION}")
qt_add_resources(gordian_core tested_fixes PREFIX /gordian BASE ${CMAKE_SOURCE_DIR}/plugins
                 FILES ${CMAKE_SOURCE_DIR}/plugins/tested-fixes.txt)
