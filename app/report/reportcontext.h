// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Context shared by all report formats: options, strings, picture labels. Lives while one report is written
// and references its input. One thread.

#include "report/summary/caseformatter.h"

#include <QStringList>

namespace gordian {

/// When the latest data was collected or imported.
QDateTime reportTime(const Case &investigated);

class ReportContext {
public:
    ReportContext(const ReportInput &reportInput, const ReportOptions &reportOptions)
        : input(reportInput),
          options(reportOptions),
          phrases(reportOptions.language),
          words(reportInput, phrases)
    {
    }

    const ReportInput &input;
    const ReportOptions &options;
    const Phrases phrases;
    const CaseFormatter words;

    const Diagnosis &diagnosis() const { return input.diagnosis; }
    const Case &investigated() const { return input.investigated; }
    QString say(const char *source) const { return phrases.translate(source); }
    QString in(const LocalizedText &text) const { return words.in(text); }

    QString nodeName(const QString &node) const { return words.nodeName(node); }
    QString componentName(const QString &component) const { return words.componentName(component); }
    QString probeTitle(const QString &probe) const { return words.probeTitle(probe); }
    /// The command as it would be typed; for a whole script, the probe's title instead.
    QString asked(const QString &probe, const QString &command) const;

    QVector<const Finding *> unexplained() const; ///< symptoms that no cause explains
    /// The sudoers lines to request from the node's admin; empty if no output is missing for lack of
    /// privileges.
    QStringList requiredSudoers() const;
    /// The case as the report embeds it, in base64.
    QByteArray embeddedCase() const;
};

} // namespace gordian
