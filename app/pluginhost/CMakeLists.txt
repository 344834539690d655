gordian_add_module(pluginhost SOURCES packapproval.cpp pluginhost.cpp LINK gordian_knowledge gordian_sdk)

# Lints all packs together, since they refer to each other. An error fails the build and shows its location. At startup Gordian
# reads the gordian-packlint output (knowledge/packedknowledge.h), not these packs. Its strings are used in place, so that file is
# not compressed.
file(GLOB_RECURSE packs CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/plugins/*.yaml ${CMAKE_SOURCE_DIR}/plugins/*.json
     ${CMAKE_SOURCE_DIR}/plugins/*.sh ${CMAKE_SOURCE_DIR}/plugins/*.txt)
file(GLOB pack_directories CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/plugins/*/*.yaml)
list(TRANSFORM pack_directories REPLACE "/[^/]+$" "")
list(REMOVE_DUPLICATES pack_directories)
set(packed ${CMAKE_CURRENT_BINARY_DIR}/knowledge.bin)
set(texts ${CMAKE_CURRENT_BINARY_DIR}/packs.json)
add_custom_command(
    OUTPUT ${packed} ${texts}
    COMMAND gordian-packlint --pack ${packed} --sources ${texts} ${pack_directories}
    DEPENDS gordian-packlint ${packs}
    COMMENT "Checking the knowledge packs"
    VERBATIM)
add_custom_target(gordian_lint_packs ALL DEPENDS ${packed})
qt_add_resources(gordian_pluginhost packed_knowledge PREFIX /gordian BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${packed}
                 OPTIONS --no-compress)
qt_add_resources(gordian_pluginhost pack_texts PREFIX /gordian BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${texts})
