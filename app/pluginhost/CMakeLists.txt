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
# A file that was deleted or moved is not newer than the output, but this list is.
file(CONFIGURE OUTPUT packs.list CONTENT "${packs}" @ONLY)
add_custom_command(
    OUTPUT ${packed} ${texts}
    COMMAND gordian-packlint --pack ${packed} --sources ${texts} ${pack_directories}
    DEPENDS gordian-packlint ${packs} ${CMAKE_CURRENT_BINARY_DIR}/packs.list
    COMMENT "Checking the knowledge packs"
    VERBATIM)
add_custom_target(gordian_lint_packs ALL DEPENDS ${packed})

# As a C++ array, these megabytes would take half a minute to compile after every change to a pack.
function(embed name file)
    cmake_path(GET file FILENAME alias)
    file(CONFIGURE OUTPUT ${name}.qrc CONTENT "<RCC><qresource prefix=\"/gordian\"><file>${alias}</file></qresource></RCC>\n")
    qt_add_big_resources(object ${CMAKE_CURRENT_BINARY_DIR}/${name}.qrc OPTIONS ${ARGN})
    target_compile_options(rcc_object_${name} PRIVATE -fno-lto) # rcc writes the data into the machine code
    add_dependencies(big_resources_${name} gordian_lint_packs)
    target_sources(gordian_pluginhost PRIVATE ${object})
endfunction()
embed(packed_knowledge ${packed} --no-compress)
embed(pack_texts ${texts})
