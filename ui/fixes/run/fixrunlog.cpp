// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/run/fixrunlog.h"

#include "fix/rollbackplan.h"
#include "fix/transcript.h"
#include "shared/diff/diffparts.h"
#include "shared/exacttext.h"
#include "shared/language.h"

namespace gordian::ui {

namespace {

LiveText untranslated(const QString &text)
{
    return [text] { return text; };
}

} // namespace

FixRunLog::FixRunLog(const FixRunner &fixRunner, const Language &language)
    : m_fixRunner(fixRunner),
      m_language(language)
{
    connect(&fixRunner, &FixRunner::actionChanged, this, &FixRunLog::addAction);
    connect(&fixRunner, &FixRunner::stateChanged, this, &FixRunLog::addState);
    connect(&fixRunner, &FixRunner::printed, this, &FixRunLog::addOutput);
    connect(&language, &Language::changed, this, &FixRunLog::retranslate);
}

void FixRunLog::setPlan(const Plan &plan)
{
    if (plan.id != m_plan.id) {
        m_parts.clear();
        m_text.clear();
        emit cleared();
    }
    m_plan = plan;
    m_output = {};
    m_isRollingBack = false;
}

void FixRunLog::append(const LiveText &text, Kind kind)
{
    m_parts.emplace_back(text, kind);
    const QString written = text();
    m_text += written;
    emit appended(written, kind);
}

void FixRunLog::retranslate()
{
    m_text.clear();
    emit cleared();
    const auto parts = std::exchange(m_parts, {});
    for (const auto &[text, kind] : parts) {
        append(text, kind);
    }
}

void FixRunLog::addLine(const LiveText &line, Kind kind)
{
    if (!m_text.isEmpty() && !m_text.endsWith(u'\n')) {
        append(untranslated(QStringLiteral("\n")), Kind::Output);
    }
    append(untranslated(kind == Kind::Heading ? QStringLiteral("── ")
                                              : QTime::currentTime().toString(Qt::ISODate) + u' '),
           Kind::Heading);
    append([line]() -> QString { return visibleLines(line()) + u'\n'; }, kind);
}

/// Empty unless `action` is the last one to be rolled back.
QStringList FixRunLog::unitsRestoredAfter(int action) const
{
    const FixRun fixRun = m_fixRunner.knownRun(m_plan.id).value_or(FixRun());
    for (int earlier = 0; earlier < action; ++earlier) {
        if (fixRun.has(JournalEvent::Begin, earlier)) {
            return {};
        }
    }
    QStringList units;
    for (const RollbackStep &step : rollbackSteps(fixRun)) {
        if (step.kind == RollbackStep::Kind::Unit && !units.contains(step.target)) {
            units << step.target;
        }
    }
    return units;
}

// A rollback does nothing at a service's own step: services are restored last, after their files.
void FixRunLog::addAction(int action, ActionState state)
{
    if (!m_isRollingBack || m_plan.actions.value(action).action.kind != Action::Kind::Unit) {
        addStep(action, state);
    }
    if (state == ActionState::Running) {
        m_unitsToRestore = m_isRollingBack ? unitsRestoredAfter(action) : QStringList();
    } else if (state != ActionState::Failed && !m_unitsToRestore.isEmpty()) {
        const QString units = std::exchange(m_unitsToRestore, {}).join(u", ");
        addLine([units] { return tr("Returning services to their previous state: %1").arg(units); },
                Kind::Heading);
    }
}

void FixRunLog::addStep(int action, ActionState state)
{
    const PlannedAction planned = m_plan.actions.value(action);
    if (state == ActionState::Running) {
        const auto heading = [this, action, text = planned.action.text, isRollback = m_isRollingBack] {
            const QString title = isRollback ? tr("Rolling back step %1: %2") : QStringLiteral("%1. %2");
            return title.arg(action + 1).arg(text.in(m_language.code()));
        };
        addLine(heading, Kind::Heading);
        if (!m_isRollingBack && planned.diff.isEmpty()) {
            addLine(untranslated(QStringLiteral("$ ") + changeOf(planned).trimmed()), Kind::Command);
        }
        return;
    }
    if (state == ActionState::Done) {
        const QStringList lines = QString::fromUtf8(planned.diff).split(u'\n');
        for (const DiffPart &part : diffParts(lines)) {
            addLine(untranslated(lines.at(part.line)), Kind::Change);
        }
    }
    addLine([this, state] { return m_language.phrases().actionState(state); },
            state == ActionState::Done || state == ActionState::RolledBack ? Kind::Success : Kind::Failure);
}

void FixRunLog::addState(FixRunState state)
{
    m_isRollingBack = state == FixRunState::RollingBack;
    addLine([this, state] { return m_language.phrases().fixRunState(state); },
            state == FixRunState::Applied ? Kind::Success : Kind::Command);
}

void FixRunLog::addOutput(const QByteArray &bytes)
{
    constexpr qsizetype kMaxLength = 200'000; // unbounded command output would exhaust memory
    if (m_text.size() <= kMaxLength) {
        append(untranslated(m_output.take(bytes)), Kind::Output);
        if (m_text.size() > kMaxLength) {
            addLine([] { return tr("Further output is not shown."); }, Kind::Heading);
        }
    }
}

} // namespace gordian::ui
