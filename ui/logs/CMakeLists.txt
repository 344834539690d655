gordian_add_screen(logs
    SOURCES logsearch.cpp logsources.cpp logspage.cpp matchlist.cpp sourcemodel.cpp sourcetree.cpp
    LINK gordian_session gordian_ui_evidence gordian_ui_shared
    PRIVATE_LINK PkgConfig::RE2)
