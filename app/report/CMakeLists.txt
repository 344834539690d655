gordian_add_module(report
    SOURCES computedtext.cpp connectionphrases.cpp errorphrases.cpp fixrunphrases.cpp networktexts.cpp phrases.cpp
            reportcontext.cpp reportname.cpp timelinetexts.cpp visibletext.cpp writefile.cpp
            document/causepage.cpp document/distributionpage.cpp document/document.cpp document/documentappendix.cpp
            document/documentpage.cpp document/documentparts.cpp document/documentpieces.cpp document/networkblocks.cpp
            document/explanation.cpp document/preflightreport.cpp
            formats/brief.cpp formats/calendar.cpp formats/html.cpp formats/htmlblocks.cpp formats/htmlgraph.cpp
            formats/htmlnetwork.cpp formats/htmlpieces.cpp formats/htmltimeline.cpp formats/htmlverdict.cpp
            formats/jsonchanges.cpp formats/jsonfilter.cpp formats/jsonfixrun.cpp formats/jsonheadline.cpp formats/jsonnetwork.cpp
            formats/renderdocument.cpp formats/renderhtml.cpp formats/renderjson.cpp formats/rendermarkdown.cpp
            formats/renderpdf.cpp
            summary/annotatedtext.cpp summary/anonymizationnote.cpp summary/caseformatter.cpp changes/changesummary.cpp
            summary/clustercheck.cpp summary/casedamage.cpp changes/comparison.cpp summary/componentstate.cpp summary/failurechain.cpp summary/faulttext.cpp summary/fixruntranscript.cpp
            summary/graphsummary.cpp summary/headline.cpp summary/impactsummary.cpp summary/incident.cpp
            summary/leadingsymptom.cpp summary/manualsteps.cpp opinion/modelanswer.cpp summary/narrative.cpp summary/networksummary.cpp
            summary/postmortem.cpp opinion/quotations.cpp summary/relatedrunbooks.cpp summary/preflightsummary.cpp summary/selectedevidence.cpp summary/stoppedcase.cpp
            changes/logdigest.cpp changes/workbench.cpp
            summary/verticesdown.cpp summary/workloadsummary.cpp
    LINK gordian_core gordian_knowledge gordian_drawing gordian_casefile gordian_network gordian_overview gordian_remedy
    PRIVATE_LINK gordian_kube gordian_match Qt6::Gui)

# Reports have separate translations: an English window may write a report in Russian.
qt_add_lrelease(gordian_report
    TS_FILES ${CMAKE_SOURCE_DIR}/resources/translations/report_ru.ts
    QM_FILES_OUTPUT_VARIABLE report_qm)
qt_add_resources(gordian_report report_words PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${report_qm})
qt_add_resources(gordian_report report_style PREFIX /report BASE ${CMAKE_SOURCE_DIR}/resources/report
                 FILES ${CMAKE_SOURCE_DIR}/resources/report/report.css)
