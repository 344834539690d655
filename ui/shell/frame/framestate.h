// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What the top bar, the view rail and the status bar show about an investigation. Plain values in the UI
// language; GUI thread.

#include "core/finding.h"
#include "shell/page.h"

#include <array>

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class Language;

struct StepState {
    enum class Progress { Pending, NeedsInput, Done };
    Progress progress = Progress::Pending;
    QString detail; ///< "2 causes"; may be empty
};

struct FrameState {
    QString name; ///< empty: there are no nodes
    QString detail; ///< distribution, version and node count
    Health health = Health::Unknown;
    std::array<StepState, kStepCount> steps;
    QVector<Page> views; ///< those that have data
    QStringList liveNodes; ///< IDs of the nodes that can be connected to
    QString addresses;
    QString collection; ///< when and how much
    bool canCheckAgain = false;
};

FrameState frameStateOf(const Investigation &investigation, const Language &language);

} // namespace gordian::ui
