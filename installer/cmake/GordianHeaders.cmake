# What every translation unit would repeat is compiled once (resources/docs/development/adr/0014-sources-together.md).

# Headers are precompiled once each for targets without widgets (core), with widgets (widgets), and optimized modules
# (optimized). Only GCC accepts them regardless of a target's other definitions.
function(gordian_add_headers kind library)
    file(CONFIGURE OUTPUT headers.cpp CONTENT "")
    add_library(gordian_headers_${kind} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/headers.cpp)
    set_target_properties(gordian_headers_${kind} PROPERTIES AUTOMOC OFF AUTORCC OFF)
    target_link_libraries(gordian_headers_${kind} PRIVATE ${library})
    target_include_directories(gordian_headers_${kind} PRIVATE ${CMAKE_SOURCE_DIR}/app ${CMAKE_SOURCE_DIR}/installer/cmake)
    list(TRANSFORM ARGN REPLACE "^.+$" "<\\0>" OUTPUT_VARIABLE headers)
    target_precompile_headers(gordian_headers_${kind} PRIVATE ${headers})
endfunction()

get_target_property(moc Qt6::moc LOCATION)
configure_file(${CMAKE_CURRENT_LIST_DIR}/moc.in moc @ONLY)

# gordian_use_headers(TARGET core|optimized|widgets)
function(gordian_use_headers target kind)
    if(TARGET gordian_headers_${kind})
        target_precompile_headers(${target} REUSE_FROM gordian_headers_${kind})
    endif()
    if(TARGET gordian_lists)
        target_link_libraries(${target} PRIVATE gordian_lists)
    endif()
    if(GORDIAN_OPTIMIZED OR NOT GORDIAN_UNITY) # the presets dev, quick and tidy
        set_target_properties(${target} PROPERTIES AUTOMOC_EXECUTABLE ${CMAKE_BINARY_DIR}/moc)
    endif()
endfunction()

# gordian_optimize(LIBRARY): optimizes it in an otherwise unoptimized build.
function(gordian_optimize library)
    target_compile_options(${library} PRIVATE ${GORDIAN_OPTIMIZED_FLAGS})
    gordian_use_headers(${library} optimized)
    # Of the copies of an inline function, mold keeps the first on the command line. Options come before all objects.
    target_link_options(${library} INTERFACE $<TARGET_FILE:${library}>)
endfunction()
set(GORDIAN_OPTIMIZED_FLAGS -O1 -fno-semantic-interposition)

if(GORDIAN_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    set(common algorithm array expected functional memory optional ranges vector QAbstractItemModel QCoreApplication QDateTime
               QDebug QDir QLoggingCategory QProcess QRegularExpression QThread QTimer QUrl QVariant)
    if(GORDIAN_OPTIMIZED)
        add_library(gordian_lists STATIC ${CMAKE_CURRENT_LIST_DIR}/commonlists.cpp)
        set_target_properties(gordian_lists PROPERTIES AUTOMOC OFF AUTORCC OFF)
        target_include_directories(gordian_lists PUBLIC ${CMAKE_SOURCE_DIR}/app ${CMAKE_CURRENT_LIST_DIR})
        target_link_libraries(gordian_lists PUBLIC Qt6::Core)
        target_compile_options(gordian_lists PRIVATE ${GORDIAN_OPTIMIZED_FLAGS})
        target_link_options(gordian_lists INTERFACE $<TARGET_FILE:gordian_lists>)
        set(lists commonlists.h)
    endif()
    gordian_add_headers(core Qt6::Core ${common} ${lists})
    gordian_add_headers(optimized Qt6::Core ${common})
    target_compile_options(gordian_headers_optimized PRIVATE ${GORDIAN_OPTIMIZED_FLAGS})
    gordian_add_headers(widgets Qt6::Widgets ${common} ${lists} QAbstractItemView QApplication QBoxLayout QFutureWatcher
                        QKeyEvent QLabel QPainter QPushButton)
endif()
