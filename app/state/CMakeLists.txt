# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
gordian_add_module(state
    SOURCES configfile.cpp diff.cpp nodestate.cpp
    LINK gordian_core gordian_knowledge
    PRIVATE_LINK gordian_guard PkgConfig::RE2 yaml-cpp)
