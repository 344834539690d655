gordian_add_screen(connect
    SOURCES addnodespanel.cpp choicecard.cpp connectpage.cpp contextspanel.cpp demomenu.cpp discoveredpanel.cpp hostkeymodel.cpp
            hostkeyspanel.cpp nodedetail.cpp nodespanel.cpp othersourcespanel.cpp pastepanel.cpp
            howitworkspanel.cpp secretpanel.cpp loginoptions.cpp discoveredhosts.cpp recentpanel.cpp nodeeditor.cpp
            hostfield.cpp clusterdialogs.cpp clusterrows.cpp clusterspanel.cpp clustertable.cpp scheduleform.cpp
    LINK gordian_ui_shared gordian_session gordian_demo gordian_inventory gordian_transport Qt6::Concurrent)

# Only the window offers these demos, so gordianctl does not carry them.
file(GLOB gallery CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/demo/*/cluster.gordian)
list(FILTER gallery EXCLUDE REGEX "/healthy/cluster")
qt_add_resources(gordian_ui_connect demo_gallery PREFIX /gordian/demo BASE ${CMAKE_SOURCE_DIR}/resources/demo FILES ${gallery})
