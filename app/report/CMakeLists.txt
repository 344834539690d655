gordian_add_module(report
    SOURCES causepage.cpp clustercheck.cpp connectionphrases.cpp documentpieces.cpp errorphrases.cpp graphpainter.cpp graphpicture.cpp html.cpp htmlblocks.cpp htmlgraph.cpp
            htmlpieces.cpp htmltimeline.cpp htmlverdict.cpp fixrunphrases.cpp fixruntranscript.cpp phrases.cpp renderdocument.cpp renderhtml.cpp
            renderjson.cpp rendermarkdown.cpp renderpdf.cpp reportcontext.cpp timelinepicture.cpp visibletext.cpp
            writefile.cpp designtokens.cpp document.cpp documentappendix.cpp documentpage.cpp documentparts.cpp jsonfilter.cpp jsonheadline.cpp verticesdown.cpp
            annotatedtext.cpp caseformatter.cpp computedtext.cpp headline.cpp leadingsymptom.cpp narrative.cpp selectedevidence.cpp distributionpage.cpp stoppedcase.cpp
    LINK gordian_core gordian_knowledge gordian_layout gordian_casefile gordian_network gordian_overview
    PRIVATE_LINK Qt6::Gui)

# The picture of the graph, which the window shows too.
target_sources(gordian_report PRIVATE componentstate.cpp failurechain.cpp graphcontent.cpp graphfigures.cpp graphplan.cpp graphtext.cpp
               drawing.cpp iconoutline.cpp impactsummary.cpp)
file(GLOB icons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/icons/*.svg)
qt_add_resources(gordian_report report_icons PREFIX /report BASE ${CMAKE_SOURCE_DIR}/resources FILES ${icons})

# Reports have separate translations: an English window may write a report in Russian.
qt_add_lrelease(gordian_report
    TS_FILES ${CMAKE_SOURCE_DIR}/resources/translations/report_ru.ts
    QM_FILES_OUTPUT_VARIABLE report_qm)
qt_add_resources(gordian_report report_words PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${report_qm})
qt_add_resources(gordian_report report_style PREFIX /report BASE ${CMAKE_SOURCE_DIR}/resources/report
                 FILES ${CMAKE_SOURCE_DIR}/resources/report/report.css)
# Anonymizing a case for sharing, and naming its report.
target_sources(gordian_report PRIVATE addressaliases.cpp anonymize.cpp artifactedits.cpp certificatealiases.cpp
               namealiases.cpp namepositions.cpp textaliases.cpp reportname.cpp)
qt_add_resources(gordian_report report_names PREFIX /report FILES namepositions.txt)
target_link_libraries(gordian_report PRIVATE OpenSSL::Crypto)

# The network tests.
target_sources(gordian_report PRIVATE htmlnetwork.cpp jsonnetwork.cpp networkblocks.cpp networksummary.cpp networktexts.cpp)

# Preflight checks.
target_sources(gordian_report PRIVATE calendar.cpp comparison.cpp preflightsummary.cpp preflightreport.cpp)

# Fixes and the postmortem.
target_sources(gordian_report PRIVATE incident.cpp jsonfixrun.cpp postmortem.cpp)

# AI assistants.
target_sources(gordian_report PRIVATE brief.cpp modelanswer.cpp)
