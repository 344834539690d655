# A pack is data, and needs no CMakeLists.txt. One that has parsers registers them with gordian_add_plugin().
file(GLOB lists CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */CMakeLists.txt)
foreach(list IN LISTS lists)
    get_filename_component(directory ${list} DIRECTORY)
    add_subdirectory(${directory})
endforeach()

# Link gordian_plugins to get all plugins. The import must be in one of the binary's own object files, or the linker drops the
# unreferenced code.
get_property(plugins GLOBAL PROPERTY GORDIAN_PLUGINS)
get_property(classes GLOBAL PROPERTY GORDIAN_PLUGIN_CLASSES)
set(imports "#include <QtPlugin>\n\n")
foreach(class IN LISTS classes)
    string(APPEND imports "Q_IMPORT_PLUGIN(${class})\n")
endforeach()
file(CONFIGURE OUTPUT importplugins.cpp CONTENT "${imports}" @ONLY)
add_library(gordian_plugins INTERFACE)
target_sources(gordian_plugins INTERFACE ${CMAKE_CURRENT_BINARY_DIR}/importplugins.cpp)
target_link_libraries(gordian_plugins INTERFACE ${plugins} Qt6::Core)
