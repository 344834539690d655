// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Output of `fix list|plan|status --json`, for scripts and interactive tools. Members are only ever added.
// Pure functions, any thread.

#include "core/diagnosis.h"
#include "fix/journal.h"
#include "report/phrases.h"

#include <QByteArray>

namespace gordian {

struct Proposal;

/// {"schema": "gordian.fixes/1", "fixes": [...], "proposals": [...]}
QByteArray offersJson(const Diagnosis &diagnosis, const QVector<Proposal> &proposals,
                      const QVector<SettingTable> &settings, const Phrases &phrases);
/// {"schema": "gordian.plan/1", "hash": ..., "allowed": ..., "steps": [...], ...}
QByteArray planJson(const Plan &plan, const Phrases &phrases);
/// {"schema": "gordian.applied-fixes/1", "appliedFixes": [...]}
QByteArray fixRunsJson(const QVector<FixRun> &fixRuns, const Phrases &phrases);

} // namespace gordian
