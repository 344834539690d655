gordian_add_screen(shared
    SOURCES commandbox.cpp commandtext.cpp currentnarrative.cpp emptystate.cpp exacttext.cpp filedialogs.cpp
            flowtext.cpp healthbadge.cpp labels.cpp language.cpp layouts.cpp messagebar.cpp nodedelegate.cpp
            nodemodel.cpp noderows.cpp panel.cpp pill.cpp recent.cpp rowtable.cpp segmentedcontrol.cpp summary.cpp
            verdictstatus.cpp
            diff/diffparts.cpp diff/diffview.cpp lists/rowpainting.cpp lists/splitview.cpp
            style/basestyle.cpp style/colors.cpp style/healthstyle.cpp style/icons.cpp style/stylesheet.cpp
            style/syntaxcolors.cpp style/theme.cpp
    LINK gordian_core gordian_report gordian_session Qt6::Concurrent
    PRIVATE_LINK gordian_highlighting)

# KSyntaxHighlighting loads the definitions in this resource directory by itself.
set(syntax ${CMAKE_SOURCE_DIR}/resources/syntax)
qt_add_resources(gordian_ui_shared gordian_syntax PREFIX /org.kde.syntax-highlighting/syntax-addons BASE ${syntax}
                 FILES ${syntax}/gordian-log.xml ${syntax}/gordian-table.xml)

set(icons ${CMAKE_SOURCE_DIR}/resources/icons)
file(GLOB drawings CONFIGURE_DEPENDS ${icons}/*.svg)
if(TARGET Qt6::Svg)
    target_link_libraries(gordian_ui_shared PRIVATE Qt6::Svg)
    qt_add_resources(gordian_ui_shared gordian_icons PREFIX /gordian/icons BASE ${icons} FILES ${drawings})
else()
    # Qt Svg is not built for Windows: two dozen icons are not worth a library. Pre-render them at large size.
    find_program(GORDIAN_RSVG rsvg-convert REQUIRED)
    foreach(drawing IN LISTS drawings)
        cmake_path(GET drawing STEM name)
        set(picture ${CMAKE_CURRENT_BINARY_DIR}/${name}.png)
        add_custom_command(OUTPUT ${picture} COMMAND ${GORDIAN_RSVG} -w 192 -h 192 -o ${picture} ${drawing} DEPENDS ${drawing})
        list(APPEND pictures ${picture})
    endforeach()
    qt_add_resources(gordian_ui_shared gordian_icons PREFIX /gordian/icons BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${pictures})
endif()

set(translations ${CMAKE_SOURCE_DIR}/resources/translations/gordian_en.ts
                 ${CMAKE_SOURCE_DIR}/resources/translations/gordian_ru.ts)
qt_add_lrelease(gordian_ui_shared TS_FILES ${translations} QM_FILES_OUTPUT_VARIABLE translated)
qt_add_resources(gordian_ui_shared gordian_translations PREFIX /gordian/translations
                 BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${translated})

# `ninja update_translations`: extracts new UI strings into the .ts files. Class names are found through -I: without them a string
# would get a context that tr() does not look up.
set(lupdate Qt6::lupdate -silent -I ${CMAKE_SOURCE_DIR}/ui -I ${CMAKE_SOURCE_DIR}/app -locations none -no-obsolete)
set(files ${CMAKE_SOURCE_DIR}/resources/translations)
add_custom_target(update_translations
    COMMAND ${lupdate} ${CMAKE_SOURCE_DIR}/ui -ts ${files}/gordian_ru.ts
    COMMAND ${lupdate} -pluralonly ${CMAKE_SOURCE_DIR}/ui -ts ${files}/gordian_en.ts
    COMMENT "Taking texts into resources/translations"
    VERBATIM)
