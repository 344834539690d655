// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Twelve scenarios for the Findings page, built from real node output.

#include "ui/shell/uiharness.h"

namespace gordian::test {

QStringList situationNames();

/// Loads the scenario and waits for the verdict. False if setup failed.
bool enterSituation(UiHarness &harness, const QString &name);

/// Saves the window to $GORDIAN_SCREENSHOTS, if set, in each look that matches $GORDIAN_LOOKS.
void takeScreenshots(UiHarness &harness, const QString &situation);

} // namespace gordian::test
