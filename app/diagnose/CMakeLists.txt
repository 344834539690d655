# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
gordian_add_room(diagnose
    SOURCES answer.cpp changes.cpp comparison.cpp complaintbook.cpp peervalues.cpp nextquestions.cpp coverage.cpp cycles.cpp derivation.cpp derivedverdict.cpp diagnose.cpp effects.cpp evaluator.cpp factbook.cpp graph.cpp grounds.cpp judge.cpp lastwords.cpp
            logbook.cpp logtail.cpp missinganswers.cpp parserwatch.cpp patternfacts.cpp ranking.cpp reader.cpp remedies.cpp timeline.cpp
            version.cpp vertices.cpp weighing.cpp witness.cpp wording.cpp causeorder.cpp suspects.cpp
            takeback.cpp rejectedsetting.cpp wordingevidence.cpp
            meanings.cpp lasting.cpp ownlines.cpp provenance.cpp
    LINK gordian_core gordian_sdk gordian_knowledge gordian_match
    PRIVATE_LINK PkgConfig::RE2 Qt6::Concurrent)
