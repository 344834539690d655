# Gordian.app. Not yet built on a Mac: see resources/docs/guide/install.md.
find_program(GORDIAN_RSVG rsvg-convert REQUIRED)
set(icons ${CMAKE_CURRENT_BINARY_DIR}/gordian.iconset)
file(MAKE_DIRECTORY ${icons})
foreach(side 16 32 128 256 512)
    math(EXPR doubled "${side} * 2")
    execute_process(COMMAND ${GORDIAN_RSVG} -w ${side} -o ${icons}/icon_${side}x${side}.png ${CMAKE_SOURCE_DIR}/resources/icons/gordian.svg
                    COMMAND ${GORDIAN_RSVG} -w ${doubled} -o ${icons}/icon_${side}x${side}@2x.png ${CMAKE_SOURCE_DIR}/resources/icons/gordian.svg
                    COMMAND_ERROR_IS_FATAL ANY)
endforeach()
execute_process(COMMAND iconutil -c icns ${icons} COMMAND_ERROR_IS_FATAL ANY)

configure_file(Info.plist.in Info.plist @ONLY)
set_target_properties(gordian PROPERTIES MACOSX_BUNDLE_INFO_PLIST ${CMAKE_CURRENT_BINARY_DIR}/Info.plist)
set(demo ${CMAKE_SOURCE_DIR}/resources/demo/demo.html)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/gordian.icns ${demo} DESTINATION gordian.app/Contents/Resources)
install(FILES ${demo} DESTINATION Resources) # same relative path from gordianctl as the other copy has from the app binary
install(DIRECTORY ../ansible DESTINATION ${CMAKE_INSTALL_DATADIR}/gordian)
