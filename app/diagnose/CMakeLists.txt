# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
gordian_add_module(diagnose
    SOURCES outputstatus.cpp changes.cpp combinedfix.cpp comparison.cpp errorcatalog.cpp configchanges.cpp coverage.cpp cycles.cpp dependencies.cpp
            diagnose.cpp evaluator.cpp factstore.cpp grading.cpp graph.cpp evidenceset.cpp impact.cpp instance.cpp ruleevaluator.cpp
            knowncauses.cpp errormatches.cpp logindex.cpp logtail.cpp meanings.cpp missingoutputs.cpp nextprobes.cpp
            parserwatchdog.cpp patternfacts.cpp peervalues.cpp podstates.cpp preflight.cpp provenance.cpp reader.cpp rejectedsetting.cpp
            fixes.cpp symptoms.cpp revertparameters.cpp timeline.cpp candidate.cpp causalchain.cpp tracing.cpp workloadcauses.cpp version.cpp vertices.cpp textrenderer.cpp
    LINK gordian_core gordian_sdk gordian_knowledge gordian_match gordian_network
    PRIVATE_LINK PkgConfig::RE2 Qt6::Concurrent)
