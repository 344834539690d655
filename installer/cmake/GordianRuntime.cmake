# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# A compiler that is newer than the distribution's has its own libstdc++ and libgcc, which the programs need. They
# get a private copy, in the build directory and when they are installed. Linking them statically would leave Qt and
# yaml-cpp with a second libstdc++ in the same process.

# gordian_ship_runtime(PROGRAM): for a program that is installed. It has one search path in both places, because CMake
# would otherwise reserve room for the second with an empty entry, which stands for the working directory.
function(gordian_ship_runtime program)
    if(EXISTS ${CMAKE_BINARY_DIR}/runtime)
        set_target_properties(${program} PROPERTIES INSTALL_RPATH $ORIGIN/../lib/gordian BUILD_WITH_INSTALL_RPATH ON)
        file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/../lib)
        file(CREATE_LINK ${CMAKE_BINARY_DIR}/runtime ${CMAKE_CURRENT_BINARY_DIR}/../lib/gordian SYMBOLIC)
    endif()
endfunction()

if(NOT LINUX)
    return()
endif()
file(REMOVE_RECURSE ${CMAKE_BINARY_DIR}/runtime)
separate_arguments(flags NATIVE_COMMAND "${CMAKE_CXX_FLAGS}")
foreach(name libstdc++.so.6 libgcc_s.so.1)
    execute_process(COMMAND ${CMAKE_CXX_COMPILER} ${flags} -print-file-name=${name} OUTPUT_VARIABLE library
                    OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
    if(IS_ABSOLUTE ${library})
        file(REAL_PATH ${library} library)
        if(NOT library MATCHES "^(/usr)?/lib")
            file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/runtime)
            execute_process(COMMAND ${CMAKE_STRIP} -o ${CMAKE_BINARY_DIR}/runtime/${name} ${library} COMMAND_ERROR_IS_FATAL ANY)
        endif()
    endif()
endforeach()
if(EXISTS ${CMAKE_BINARY_DIR}/runtime)
    set(CMAKE_BUILD_RPATH ${CMAKE_BINARY_DIR}/runtime)
    # RUNPATH, which the portable file's --library-path overrides.
    add_link_options(LINKER:--enable-new-dtags)
    install(DIRECTORY ${CMAKE_BINARY_DIR}/runtime/ DESTINATION lib/gordian)
endif()
