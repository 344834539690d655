# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
gordian_add_room(remedy
    SOURCES agentcall.cpp etcdsnapshot.cpp noderepairs.cpp journal.cpp jsonedit.cpp lineedit.cpp linepatch.cpp needs.cpp nodeshell.cpp plan.cpp plancheck.cpp planner.cpp quorum.cpp textedit.cpp
            recipe.cpp protectedsettings.cpp textplace.cpp tomledit.cpp transaction.cpp transcript.cpp unifieddiff.cpp yamledit.cpp yamlplace.cpp
    LINK gordian_core gordian_guard gordian_transport
    PRIVATE_LINK gordian_casefile gordian_collect nlohmann_json::nlohmann_json PkgConfig::RE2 yaml-cpp)
qt_add_resources(gordian_remedy remedy_script PREFIX /gordian/remedy BASE script
                 FILES script/agent.sh script/ours.sh script/patch.awk script/places.sh script/texts.sh)
