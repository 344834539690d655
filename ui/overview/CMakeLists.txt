gordian_add_screen(overview
    SOURCES cellpainter.cpp overviewformatter.cpp overviewheader.cpp overviewpage.cpp overviewtable.cpp tablepanel.cpp
    LINK gordian_ui_shared gordian_overview gordian_session
    PRIVATE_LINK gordian_ui_graph gordian_demo Qt6::Concurrent)
