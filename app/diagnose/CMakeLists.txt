# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
gordian_add_module(diagnose
    SOURCES coverage.cpp cycles.cpp diagnose.cpp fixes.cpp graph.cpp missingoutputs.cpp
            nextprobes.cpp preflight.cpp rejectedsetting.cpp repairs.cpp repeatedlines.cpp facts/firewallfacts.cpp
            textrenderer.cpp timeline.cpp vertices.cpp
            facts/comparison.cpp facts/evaluator.cpp facts/evidenceset.cpp facts/factstore.cpp facts/outputstatus.cpp
            facts/parserwatchdog.cpp facts/patternfacts.cpp facts/peervalues.cpp facts/podstates.cpp facts/nodeplaces.cpp
            facts/provenance.cpp facts/reader.cpp facts/ruleevaluator.cpp facts/version.cpp
            grading/candidate.cpp grading/causalchain.cpp grading/grading.cpp grading/impact.cpp
            hypotheses/changecauses.cpp hypotheses/changesuspects.cpp hypotheses/citation.cpp
            hypotheses/dependencies.cpp hypotheses/fatalline.cpp hypotheses/knowncauses.cpp hypotheses/symptoms.cpp
            hypotheses/objectcauses.cpp hypotheses/objectvalues.cpp hypotheses/onetenant.cpp hypotheses/tracing.cpp hypotheses/workloadcauses.cpp
            logs/errorcatalog.cpp logs/errormatches.cpp logs/instance.cpp logs/logindex.cpp logs/logtail.cpp
            logs/meanings.cpp
    LINK gordian_core gordian_sdk gordian_knowledge gordian_kube gordian_match gordian_network
    PRIVATE_LINK gordian_remedy gordian_state PkgConfig::RE2 Qt6::Concurrent)
