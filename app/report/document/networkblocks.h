// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The network tests as blocks of the report document; none if the tests were not run. Pure; any thread.

#include "report/document/document.h"

namespace gordian {

class CaseFormatter;

/// Lists up to `maxEntries` failures, and shows the path of the first.
QVector<Block> networkBlocks(const ReportContext &context, DetailLevel extent, qsizetype maxEntries);
/// Every test.
QVector<Block> networkAppendixBlocks(const ReportContext &context);

/// The next step for a healthy cluster. It says so if no packet was sent between pods.
QString healthyAdvice(const CaseFormatter &words);

} // namespace gordian
