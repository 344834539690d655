// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTest>

/// Ends a test for which this machine lacks a privilege or a program. It fails if GORDIAN_NO_SKIPS is set, as
/// in CI, where a skip would hide that the test never runs. QSKIP is for tests that are left out by design.
#define SKIP_OR_FAIL(reason)                                                                                 \
    do {                                                                                                     \
        if (qEnvironmentVariableIsEmpty("GORDIAN_NO_SKIPS")) {                                               \
            QSKIP(reason);                                                                                   \
        }                                                                                                    \
        QFAIL("GORDIAN_NO_SKIPS is set, and the test cannot run: " reason);                                  \
    } while (false)
