gordian_add_screen(connect
    SOURCES addnodespanel.cpp choicecard.cpp connectpage.cpp contextspanel.cpp demomenu.cpp discoveredpanel.cpp hostkeymodel.cpp
            hostkeyspanel.cpp nodedetail.cpp nodespanel.cpp othersourcespanel.cpp pastepanel.cpp
            howitworkspanel.cpp secretpanel.cpp loginoptions.cpp discoveredhosts.cpp recentpanel.cpp nodeeditor.cpp
            hostfield.cpp clusterdialogs.cpp clusterrows.cpp clusterspanel.cpp clustertable.cpp
    LINK gordian_ui_shared gordian_session gordian_demo gordian_inventory gordian_transport Qt6::Concurrent)
