gordian_add_screen(changes
    SOURCES baselinepicker.cpp changelist.cpp changepanel.cpp changespage.cpp
    LINK gordian_ui_shared gordian_session
    PRIVATE_LINK Qt6::Concurrent gordian_highlighting)
