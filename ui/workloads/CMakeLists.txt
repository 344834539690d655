gordian_add_screen(workloads
    SOURCES grouplist.cpp grouppanel.cpp workloadspage.cpp
    LINK gordian_ui_shared gordian_session
    PRIVATE_LINK Qt6::Concurrent)
