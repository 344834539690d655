gordian_add_screen(graph
    SOURCES componentstrip.cpp graphaccessible.cpp graphcamera.cpp graphlistmodel.cpp graphpanel.cpp
            graphview.cpp graphnavigation.cpp
    LINK gordian_report gordian_ui_shared)
