gordian_add_screen(findings
    SOURCES changesbar.cpp componentmenu.cpp cyclecard.cpp drawer.cpp findingsfilter.cpp findingsmodel.cpp findingsnames.cpp
            findingspage.cpp findingspanel.cpp findingsview.cpp inspector.cpp
            inspectorwriter.cpp evidencestrip.cpp
            verdictbanner.cpp
    LINK gordian_report gordian_session gordian_ui_evidence gordian_ui_graph gordian_ui_shared)
