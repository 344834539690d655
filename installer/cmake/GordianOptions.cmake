# Build options and the resulting flags.
include(FeatureSummary)
include(GNUInstallDirs)

option(GORDIAN_TESTS "Build the tests and benchmarks" ON)
option(GORDIAN_WINDOW "Build the desktop app; off: only gordianctl" ON)
set(GORDIAN_SANITIZE "" CACHE STRING "Sanitizers to build with, e.g. address,undefined or thread")
set(GORDIAN_OPTIMIZED "" CACHE STRING "Performance-critical modules to optimize even in an unoptimized build")
option(GORDIAN_LIBFUZZER "Build the fuzz targets for clang's libFuzzer instead of a bounded run" OFF)
set(GORDIAN_PREFIX_CACHE "$ENV{HOME}/.cache/gordian" CACHE PATH "Cache directory for packages built from source")

# Warnings are errors with the reference compiler; a newer compiler's new warning must not break a user's build.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION MATCHES "^16[.]")
    set(reference_compiler ON)
else()
    set(reference_compiler OFF)
endif()
option(GORDIAN_WERROR "Treat warnings as errors" ${reference_compiler})

# Unity builds parse Qt's headers once, cutting the full build time to a quarter. Names in unnamed
# namespaces must then be unique within a module. clang-tidy needs separate translation units.
option(GORDIAN_UNITY "Use a unity build for each module" ON)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
# No source uses C++ modules; the scan would preprocess each one a second time.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTORCC ON)

if(NOT CMAKE_CXX_COMPILER_LAUNCHER)
    find_program(GORDIAN_CCACHE ccache)
    if(GORDIAN_CCACHE)
        # Settings that ccache(1) needs for precompiled headers; also skips its extra preprocessor run.
        set(settings CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=1 CCACHE_INODECACHE=1)
        if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
            # ccache goes by the compiler's name. For "c++" it compares the times of precompiled headers, as
            # Clang does, so another clone would share nothing.
            list(APPEND settings CCACHE_COMPILERTYPE=gcc)
        endif()
        set(CMAKE_CXX_COMPILER_LAUNCHER env ${settings} ${GORDIAN_CCACHE})
    endif()
endif()

# Development builds link often. Packages use the distribution's default linker.
if(GORDIAN_TESTS OR GORDIAN_OPTIMIZED)
    include(CheckLinkerFlag)
    check_linker_flag(CXX -fuse-ld=mold GORDIAN_HAS_MOLD)
    if(GORDIAN_HAS_MOLD)
        # Without the second flag, mold 1.10 sometimes starts RELRO in an unmapped page and the binary fails to load.
        add_link_options(-fuse-ld=mold LINKER:-z,separate-loadable-segments)
    endif()
endif()

# Assertions use project-relative paths, so clones can share compiled objects and packages do not reveal the build directory.
add_compile_options(-fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=)
if(GORDIAN_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    # GCC treats the sources in a unity build as headers.
    add_compile_options(-Wno-subobject-linkage)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    # dtl 1.20 has an ill-formed member, Diff::enableTrivial(), which Gordian never instantiates.
    add_compile_options(-Wno-template-body)
endif()
# RE2 adds one flag and Qt may add the other; precompiled headers require identical flags.
if(WIN32)
    # Windows 10. The libraries in installer/windows/libraries are static; their headers need these macros.
    add_compile_definitions(_WIN32_WINNT=0x0A00 NOMINMAX WIN32_LEAN_AND_MEAN _FILE_OFFSET_BITS=64 LIBSSH_STATIC LIBARCHIVE_STATIC
                            YAML_CPP_STATIC_DEFINE)
    add_compile_options(-Wa,-mbig-obj)
    # Same stack size as on Linux, which the nesting limits assume.
    add_link_options(LINKER:--stack,8388608,--dynamicbase,--nxcompat,--high-entropy-va)
else()
    add_compile_options(-pthread -fPIC)
endif()
add_compile_options(-Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual)
if(GORDIAN_WERROR)
    add_compile_options(-Werror)
endif()
add_compile_definitions(QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_URL_CAST_FROM_STRING
                        QT_NO_FOREACH QT_STRICT_ITERATORS)
if(GORDIAN_SANITIZE)
    add_compile_options(-fsanitize=${GORDIAN_SANITIZE} -fno-omit-frame-pointer -g1)
    add_link_options(-fsanitize=${GORDIAN_SANITIZE})
endif()
