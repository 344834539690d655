# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Rejects an old compiler with one message, before it fails on the first source.
include(CheckCXXSourceCompiles)
# conda-forge has no newer MinGW. Apple numbers its Clang differently, so the library decides there.
if(WIN32)
    set(oldest_GNU 15)
else()
    set(oldest_GNU 16)
endif()
set(oldest_Clang 22)
check_cxx_source_compiles([[
    #include <version>
    static_assert(__cpp_lib_expected >= 202211L && __cpp_lib_ranges_to_container && __cpp_lib_ranges_contains);
    int main() {}]] GORDIAN_HAS_CXX23_LIBRARY)
if(CMAKE_CXX_COMPILER_VERSION VERSION_LESS "${oldest_${CMAKE_CXX_COMPILER_ID}}" OR NOT GORDIAN_HAS_CXX23_LIBRARY)
    message(FATAL_ERROR "Gordian needs GCC ${oldest_GNU}, or Clang ${oldest_Clang} with a C++23 standard library. "
                        "${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}. "
                        "See resources/docs/guide/install.md.")
endif()
