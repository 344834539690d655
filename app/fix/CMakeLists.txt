# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
gordian_add_module(fix
    SOURCES agentcall.cpp answers.cpp disruptions.cpp download.cpp etcdsnapshot.cpp journal.cpp nodefixruns.cpp nodeshell.cpp
            plan.cpp plancheck.cpp planjoin.cpp planner.cpp protectedsettings.cpp quorum.cpp recipe.cpp recoveryplan.cpp
            recoveryplanner.cpp requiredpaths.cpp rollbackplan.cpp sshportcheck.cpp transaction.cpp transcript.cpp upload.cpp
            workaroundrecord.cpp
            edit/apiedit.cpp edit/jsonedit.cpp edit/lineedit.cpp edit/linepatch.cpp edit/linesetting.cpp edit/namededit.cpp
            edit/treesetting.cpp edit/textedit.cpp edit/textposition.cpp
            edit/tomledit.cpp edit/unifieddiff.cpp edit/yamledit.cpp edit/yamltext.cpp
    LINK gordian_core gordian_guard gordian_transport
    PRIVATE_LINK gordian_casefile gordian_collect gordian_state PkgConfig::RE2 Qt6::Network yaml-cpp)
qt_add_resources(gordian_fix fix_script PREFIX /gordian/fix BASE script
                 FILES script/agent.sh script/ownership.sh script/patch.awk script/digests.sh script/contents.sh)
gordian_includes_dtl(edit/linepatch.cpp edit/unifieddiff.cpp)
