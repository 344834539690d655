# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
gordian_add_module(fix
    SOURCES agentcall.cpp etcdsnapshot.cpp nodefixruns.cpp journal.cpp jsonedit.cpp lineedit.cpp linepatch.cpp requiredpaths.cpp nodeshell.cpp plan.cpp plancheck.cpp planner.cpp quorum.cpp textedit.cpp
            disruptions.cpp download.cpp recoveryplan.cpp recoveryplanner.cpp sshportcheck.cpp
            recipe.cpp rollbackplan.cpp protectedsettings.cpp textposition.cpp tomledit.cpp transaction.cpp transcript.cpp unifieddiff.cpp yamledit.cpp yamltext.cpp
    LINK gordian_core gordian_guard gordian_transport
    PRIVATE_LINK gordian_casefile gordian_collect nlohmann_json::nlohmann_json PkgConfig::RE2 Qt6::Network yaml-cpp)
qt_add_resources(gordian_fix fix_script PREFIX /gordian/fix BASE script
                 FILES script/agent.sh script/ownership.sh script/patch.awk script/digests.sh script/contents.sh)
