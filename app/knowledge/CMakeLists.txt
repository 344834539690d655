# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
gordian_add_module(knowledge
    SOURCES conditiontext.cpp cursor.cpp expressionreader.cpp expressions.cpp lint/forbidden.cpp knowledgebase.cpp literals.cpp packdocument.cpp packdistributions.cpp
            packdirectory.cpp lint/packlint.cpp packedknowledge.cpp packloader.cpp probeofcommand.cpp packerrorpatterns.cpp packcomponents.cpp packfixes.cpp packrules.cpp packshared.cpp catalogs.cpp pattern.cpp lint/fixlint.cpp
            objectfixes.cpp packobjects.cpp packoverview.cpp packprovenance.cpp packrecoveries.cpp packstate.cpp lint/rootshell.cpp runbookindex.cpp syntaxes.cpp
    LINK gordian_core gordian_guard gordian_sdk
    PRIVATE_LINK gordian_kube nlohmann_json::nlohmann_json PkgConfig::RE2 SQLite3::SQLite3 yaml-cpp)

add_executable(gordian-packlint lint/packlint_main.cpp)
gordian_use_headers(gordian-packlint core)
target_link_libraries(gordian-packlint PRIVATE gordian_knowledge)
