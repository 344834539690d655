gordian_add_screen(fixes
    SOURCES causedelegate.cpp causelistmodel.cpp causeitems.cpp diffparts.cpp diffview.cpp fixespage.cpp fixrunadvice.cpp fixrunsidebar.cpp
            fixruncard.cpp fixrunpanel.cpp fixrunpresenter.cpp fixrunpreview.cpp fixruntexts.cpp outputtext.cpp
            planmarkdown.cpp fixcard.cpp stepcard.cpp stepssidebar.cpp unfinishedbar.cpp
            fixlayout.cpp fixrunlog.cpp recoverydialog.cpp recoverywidgets.cpp rollbackbar.cpp steprow.cpp transcriptpanel.cpp
    LINK gordian_ui_shared gordian_report gordian_session)
