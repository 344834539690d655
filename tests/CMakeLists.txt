# Each tests/<kind>/<module> directory registers its binaries with gordian_add_test().
file(GLOB_RECURSE lists CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */CMakeLists.txt)
if(NOT GORDIAN_WINDOW)
    list(FILTER lists EXCLUDE REGEX "^(ui|models|bench/window|bench/graph)/")
endif()
foreach(list IN LISTS lists)
    get_filename_component(directory ${list} DIRECTORY)
    add_subdirectory(${directory})
endforeach()
