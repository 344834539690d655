// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A complete diagnosis as text: equal texts mean equal diagnoses, and a failing test can print the result.

#include "core/diagnosis.h"

namespace gordian::test {

QString diagnosisText(const Diagnosis &diagnosis);
/// What every output says before the evidence, in English: the sentence, then the object and its values.
QString statementOf(const CauseVerdict &cause);
/// Causes and problems, one per line.
QString verdictText(const Diagnosis &diagnosis);

} // namespace gordian::test
