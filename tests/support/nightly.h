// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTest>

/// Starts an exhaustive test that takes half a minute of CPU time or more. `.ci/nightly exhaustive` runs it.
#define NIGHTLY_ONLY()                                                                                       \
    if (qEnvironmentVariableIsEmpty("GORDIAN_NIGHTLY"))                                                      \
    QSKIP("exhaustive: set GORDIAN_NIGHTLY=1")
