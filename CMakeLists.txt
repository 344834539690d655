# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
cmake_minimum_required(VERSION 4.4)
project(Gordian VERSION 1.2.0 LANGUAGES CXX
        DESCRIPTION "Finds the one cause behind a Kubernetes cluster that does not come up")

list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/installer/cmake)
include(GordianOptions)
include(GordianCompiler)
include(GordianRuntime)
include(GordianPackages)
include(GordianModules)
include(GordianUnity)

add_subdirectory(app)
add_subdirectory(plugins)
if(GORDIAN_WINDOW)
    add_subdirectory(ui)
endif()
if(GORDIAN_TESTS)
    enable_testing()
    add_subdirectory(tests)
endif()
add_subdirectory(installer)
if(GORDIAN_UNITY)
    gordian_enable_unity_builds(${CMAKE_SOURCE_DIR})
endif()

feature_summary(WHAT ENABLED_FEATURES DISABLED_FEATURES)
