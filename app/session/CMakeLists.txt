gordian_add_module(session
    SOURCES casewriter.cpp casewriter.h diagnosisrunner.cpp diagnosisrunner.h filereading.cpp fleet.cpp hostkeyqueue.cpp hostkeyqueue.h
            investigation.cpp investigation.h investigation_p.h libraries.cpp fixrunner.cpp fixrunner.h privatememory.cpp secretqueue.cpp secretqueue.h secretstore.cpp sessionlog.cpp textsource.cpp
            nodewatch.cpp nodewatch.h probefollower.cpp probefollower.h restart.cpp terminalcommand.cpp
    LINK gordian_collect gordian_casefile gordian_diagnose gordian_inventory gordian_network gordian_overview gordian_pluginhost gordian_fix gordian_transport
    PRIVATE_LINK Qt6::Concurrent Qt6Keychain::Qt6Keychain gordian_guard gordian_report
                 # for version queries
                 LibArchive::LibArchive nlohmann_json::nlohmann_json OpenSSL::Crypto PkgConfig::RE2 Qt6::Sql ZLIB::ZLIB
                 ${CMAKE_DL_LIBS})
target_sources(gordian_session PRIVATE exportedcase.cpp clusterchecker.cpp clusterstore.cpp clustertracker.cpp collectionplan.cpp
               plandraft.cpp preconditioncheck.cpp preconditioncheck.h)
# These report no runtime version.
set_source_files_properties(libraries.cpp PROPERTIES COMPILE_DEFINITIONS
    "GORDIAN_YAMLCPP_VERSION=\"${yaml-cpp_VERSION}\";GORDIAN_TOMLPLUSPLUS_VERSION=\"${TOMLPLUSPLUS_VERSION}\";GORDIAN_KEYCHAIN_VERSION=\"${Qt6Keychain_VERSION}\"")
