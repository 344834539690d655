// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The pages of the window: the five steps of the wizard, then the other views of the Diagnosis step.

#include <QMetaType>

namespace gordian::ui {

enum class Page {
    Connect,
    Collect,
    Findings,
    Fixes,
    Report,
    Overview,
    Network,
    Timeline,
    Logs,
    Workloads,
    Changes,
    Maintenance
};

inline constexpr int kStepCount = 5;
inline constexpr int kPageCount = 12;

constexpr Page stepOf(Page page)
{
    return int(page) < kStepCount ? page : Page::Findings;
}

} // namespace gordian::ui
