// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The live transcript of one fix and its rollback: steps, commands, node output and results. Owned by the
// presenter; GUI thread; its arguments outlive it.

#include "fixes/run/outputtext.h"
#include "session/fixing/fixrunner.h"
#include "shared/livetext.h"

namespace gordian::ui {

class Language;

class FixRunLog : public QObject {
    Q_OBJECT
public:
    /// Sent beside the text, so that node output cannot pass for a result.
    enum class Kind { Heading, Command, Change, Output, Success, Failure };

    FixRunLog(const FixRunner &fixRunner, const Language &language);

    /// Clears the text unless it belongs to the same plan.
    void setPlan(const Plan &plan);
    void setRollingBack(bool isRollingBack) { m_isRollingBack = isRollingBack; }
    const QString &text() const { return m_text; }

signals:
    void cleared();
    void appended(const QString &text, gordian::ui::FixRunLog::Kind kind);

private:
    void append(const LiveText &text, Kind kind);
    void retranslate();
    void addLine(const LiveText &line, Kind kind);
    void addAction(int action, ActionState state);
    QStringList unitsRestoredAfter(int action) const;
    void addStep(int action, ActionState state);
    void addState(FixRunState state);
    void addOutput(const QByteArray &bytes);

    const FixRunner &m_fixRunner;
    const Language &m_language;
    Plan m_plan;
    QVector<std::pair<LiveText, Kind>> m_parts;
    QString m_text; ///< the parts in the current language
    QStringList m_unitsToRestore; ///< after the running step
    OutputText m_output;
    bool m_isRollingBack = false;
};

} // namespace gordian::ui
