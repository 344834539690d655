gordian_add_screen(progress
    SOURCES collectclock.cpp collectmodel.cpp collectpage.cpp collectrows.cpp collecttable.cpp commandspanel.cpp
            gapspanel.cpp interimverdict.cpp
    LINK gordian_ui_shared gordian_session)
