gordian_add_module(session
    SOURCES casewriter.cpp changediff.cpp collectionplan.cpp diagnosisrunner.cpp exportedcase.cpp filereading.cpp fleet.cpp
            hostkeyqueue.cpp investigation.cpp kubeconfigsource.cpp libraries.cpp probefollower.cpp secretqueue.cpp
            secretstore.cpp sessionlog.cpp terminalcommand.cpp textsource.cpp
            clusters/clusterchecker.cpp clusters/clusterstore.cpp clusters/damagedcluster.cpp clusters/clustertracker.cpp clusters/schedule.cpp
            clusters/snapshotstore.cpp clusters/webhook.cpp
            fixing/fixrunner.cpp fixing/journaledits.cpp fixing/nodewatch.cpp fixing/offercheck.cpp fixing/plandraft.cpp fixing/preconditioncheck.cpp
            fixing/fixsession.cpp fixing/proposals.cpp fixing/restart.cpp
    PLATFORM_SOURCES privatememory.cpp
    LINK gordian_anonymize gordian_collect gordian_casefile gordian_diagnose gordian_import gordian_inventory gordian_network
         gordian_overview gordian_pluginhost gordian_fix gordian_remedy gordian_transport
    PRIVATE_LINK Qt6::Concurrent Qt6::Network Qt6Keychain::Qt6Keychain gordian_guard gordian_report
                 # for version queries
                 LibArchive::LibArchive nlohmann_json::nlohmann_json OpenSSL::Crypto PkgConfig::RE2 Qt6::Sql ZLIB::ZLIB
                 ${CMAKE_DL_LIBS})
# These report no runtime version.
set_source_files_properties(libraries.cpp PROPERTIES COMPILE_DEFINITIONS
    "GORDIAN_YAMLCPP_VERSION=\"${yaml-cpp_VERSION}\";GORDIAN_TOMLPLUSPLUS_VERSION=\"${TOMLPLUSPLUS_VERSION}\";GORDIAN_KEYCHAIN_VERSION=\"${Qt6Keychain_VERSION}\"")
