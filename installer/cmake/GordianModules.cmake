# The project's target types. Each module is a static library.

# gordian_generated: generated files that sources may include (moc output; resources and translations are compiled separately and
# never included). Once it is built, any file can be analyzed without compiling others: moc reads only headers, so it depends on
# no library.
set(CMAKE_GLOBAL_AUTOGEN_TARGET ON)
set(CMAKE_GLOBAL_AUTOGEN_TARGET_NAME gordian_generated)
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)

include(GordianHeaders)

# gordian_add_module(NAME SOURCES ... PLATFORM_SOURCES ... LINK ...): app/NAME as gordian_NAME, included as "NAME/header.h". PLATFORM_SOURCES:
# per-platform files in its posix and windows directories.
function(gordian_add_module name)
    cmake_parse_arguments(ARG "" "" "SOURCES;PLATFORM_SOURCES;LINK;PRIVATE_LINK" ${ARGN})
    if(WIN32)
        list(TRANSFORM ARG_PLATFORM_SOURCES PREPEND windows/)
        # A per-file definition makes the file compile separately, so windows.h macros do not leak.
        set_source_files_properties(${ARG_PLATFORM_SOURCES} PROPERTIES COMPILE_DEFINITIONS STRICT)
    else()
        list(TRANSFORM ARG_PLATFORM_SOURCES PREPEND posix/)
    endif()
    add_library(gordian_${name} STATIC ${ARG_SOURCES} ${ARG_PLATFORM_SOURCES})
    target_include_directories(gordian_${name} PUBLIC ${CMAKE_SOURCE_DIR}/app)
    target_link_libraries(gordian_${name} PUBLIC Qt6::Core ${ARG_LINK} PRIVATE ${ARG_PRIVATE_LINK})
    if(name IN_LIST GORDIAN_OPTIMIZED)
        gordian_optimize(gordian_${name})
    else()
        gordian_use_headers(gordian_${name} core)
    endif()
endfunction()

# gordian_add_screen(NAME ...): ui/NAME as gordian_ui_NAME, included as "NAME/header.h" from ui/.
function(gordian_add_screen name)
    cmake_parse_arguments(ARG "" "" "SOURCES;LINK;PRIVATE_LINK" ${ARGN})
    add_library(gordian_ui_${name} STATIC ${ARG_SOURCES})
    target_include_directories(gordian_ui_${name} PUBLIC ${CMAKE_SOURCE_DIR}/ui ${CMAKE_SOURCE_DIR}/app)
    target_link_libraries(gordian_ui_${name} PUBLIC Qt6::Widgets ${ARG_LINK} PRIVATE ${ARG_PRIVATE_LINK})
    gordian_use_headers(gordian_ui_${name} widgets)
endfunction()

# gordian_add_plugin(NAME CLASS Class SOURCES ... LINK ...): plugins/NAME, built in as a static Qt plugin. Its
# knowledge pack is compiled with all others, in app/pluginhost.
function(gordian_add_plugin name)
    cmake_parse_arguments(ARG "" "CLASS" "SOURCES;LINK" ${ARGN})
    add_library(gordian_plugin_${name} STATIC ${ARG_SOURCES})
    target_compile_definitions(gordian_plugin_${name} PRIVATE QT_STATICPLUGIN)
    target_include_directories(gordian_plugin_${name} PUBLIC ${CMAKE_SOURCE_DIR}/app ${CMAKE_SOURCE_DIR}/plugins)
    target_link_libraries(gordian_plugin_${name} PUBLIC gordian_sdk PRIVATE ${ARG_LINK})
    gordian_use_headers(gordian_plugin_${name} core)
    set_property(GLOBAL APPEND PROPERTY GORDIAN_PLUGINS gordian_plugin_${name})
    set_property(GLOBAL APPEND PROPERTY GORDIAN_PLUGIN_CLASSES ${ARG_CLASS})
endfunction()

# Seconds. It only detects a hang: a test takes more than twice as long next to other CPU-bound tests.
set(GORDIAN_TEST_TIMEOUT 1200)

# gordian_add_test(KIND NAME SOURCES ... LINK ... COST ...): a Qt Test suite, labeled KIND. Its source defines NAME::main().
# All suites of a kind share the binary gordian_KIND_tests, which runs the one that it is called as. NAME is a link to it, and
# a target that builds it.
function(gordian_add_test kind name)
    cmake_parse_arguments(ARG "" "COST" "SOURCES;LINK" ${ARGN})
    if(NOT ARG_SOURCES)
        set(ARG_SOURCES ${name}.cpp)
    endif()
    if(NOT ARG_COST)
        set(ARG_COST 120)
    endif()
    set(binary gordian_${kind}_tests)
    target_sources(${binary} PRIVATE ${ARG_SOURCES})
    target_link_libraries(${binary} PRIVATE ${ARG_LINK})
    set_property(TARGET ${binary} APPEND PROPERTY GORDIAN_SUITES ${name})
    file(CREATE_LINK ${CMAKE_BINARY_DIR}/tests/${binary} ${CMAKE_CURRENT_BINARY_DIR}/${name} SYMBOLIC)
    add_custom_target(${name})
    add_dependencies(${name} ${binary})
    add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_BINARY_DIR}/${name})
    # Use CTest's timeout: Qt's own, five minutes per function, kills long data-driven tests on busy machines.
    math(EXPR milliseconds "${GORDIAN_TEST_TIMEOUT} * 1000")
    # COST: start the longest tests first, so none is left running alone at the end.
    set_tests_properties(${name} PROPERTIES LABELS ${kind} TIMEOUT ${GORDIAN_TEST_TIMEOUT} COST ${ARG_COST}
                         ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;QTEST_FUNCTION_TIMEOUT=${milliseconds}")
endfunction()

# gordian_includes_dtl(SOURCE...): dtl 1.20 has an ill-formed member, Diff::enableTrivial(), which Gordian never instantiates.
function(gordian_includes_dtl)
    if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
        # A per-file definition makes the file compile separately.
        set_source_files_properties(${ARGN} PROPERTIES COMPILE_DEFINITIONS GORDIAN_INCLUDES_DTL
                                    COMPILE_OPTIONS "-fdelayed-template-parsing;-Wno-delayed-template-parsing-in-cxx20")
    endif()
endfunction()
