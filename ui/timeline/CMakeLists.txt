gordian_add_screen(timeline
    SOURCES timelinelegend.cpp timelinemodel.cpp timelinepage.cpp timelineview.cpp
    LINK gordian_report gordian_session gordian_ui_shared)
