gordian_add_screen(fixes
    SOURCES causedelegate.cpp causeitems.cpp causelistmodel.cpp fixcard.cpp fixespage.cpp fixlayout.cpp optionfields.cpp planmarkdown.cpp questiondialog.cpp
            recoverydialog.cpp recoverywidgets.cpp rollbackbar.cpp stepcard.cpp steprow.cpp stepssidebar.cpp
            unfinishedbar.cpp
            change/changedialog.cpp change/changeform.cpp change/changerequests.cpp change/changewords.cpp
            change/proposalspanel.cpp
            run/fixrunadvice.cpp run/fixruncard.cpp run/fixrunlog.cpp
            run/fixrunpanel.cpp run/fixrunpresenter.cpp run/fixrunpreview.cpp run/fixrunsidebar.cpp run/fixruntexts.cpp
            run/outputtext.cpp run/transcriptpanel.cpp
    LINK gordian_ui_shared gordian_report gordian_session)
