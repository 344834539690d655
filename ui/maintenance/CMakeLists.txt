gordian_add_screen(maintenance
    SOURCES maintenancecard.cpp maintenanceformatter.cpp maintenancepage.cpp maintenancestate.cpp preflightpanel.cpp
    LINK gordian_ui_shared gordian_overview gordian_session
    PRIVATE_LINK gordian_demo Qt6::Concurrent)
