gordian_add_screen(overview
    SOURCES cellpainter.cpp overviewformatter.cpp overviewheader.cpp overviewpage.cpp tablepanel.cpp
    LINK gordian_ui_shared gordian_overview gordian_session
    PRIVATE_LINK gordian_ui_graph gordian_demo gordian_remedy Qt6::Concurrent)
