// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "report/summary/fixruntranscript.h"

#include "casefile/fixrunrecords.h"
#include "core/fixing/revision.h"
#include "core/lists.h"
#include "core/overallhealth.h"

#include <algorithm>

namespace gordian {

namespace {

class Writer {
public:
    Writer(const FixRunRecord &record, const Diagnosis &now, const Phrases &phrases)
        : m_record(record),
          m_now(now),
          m_phrases(phrases)
    {
    }

    Transcript write()
    {
        Transcript result;
        result.title = QStringLiteral("%1: %2: %3").arg(nodeName(), in(m_record.title), stateLabel());
        result.facts = facts();
        for (int i = 0; i < m_record.steps.size(); ++i) {
            result.steps.append(step(i));
        }
        result.verification = in(m_record.verification);
        result.verificationCommand = m_record.verificationCommand;
        compare(result);
        for (const FixRunEvent &event : m_record.events) {
            if (const QString what = logEntry(event); !what.isEmpty()) {
                result.events.append({m_phrases.timePoint(event.at), what});
            }
        }
        return result;
    }

private:
    QString say(const char *source) const { return m_phrases.translate(source); }
    QString in(const LocalizedText &text) const { return text.in(m_phrases.language()); }
    QString stateLabel() const { return m_phrases.fixRunState(m_record.state); }
    QString nodeName() const { return m_record.nodeName.isEmpty() ? m_record.address : m_record.nodeName; }

    /// A rollback runs in reverse and its preview has its own numbering, so its steps are named.
    QString logEntry(const FixRunEvent &event) const
    {
        const QString name = in(m_record.steps.value(event.step).text);
        if (event.what == JournalEvent::RollingBack) {
            return say(QT_TRANSLATE_NOOP("report", "Rolling back: %1")).arg(name);
        }
        return event.what == JournalEvent::RolledBack
            ? say(QT_TRANSLATE_NOOP("report", "Rolled back: %1")).arg(name)
            : eventText(event, m_phrases);
    }

    QVector<std::pair<QString, QString>> facts() const
    {
        const QString begun =
            m_record.events.isEmpty() ? QString() : m_phrases.timePoint(m_record.events.first().at);
        const QString ended =
            m_record.events.isEmpty() ? QString() : m_phrases.timePoint(m_record.events.last().at);
        const QString account = m_record.account.isEmpty() ? QString() : m_record.account;
        QVector<std::pair<QString, QString>> result{
            {say(QT_TRANSLATE_NOOP("report", "Status")), stateLabel()},
            {say(QT_TRANSLATE_NOOP("report", "Cause")), in(m_record.causeSentence)},
            {say(QT_TRANSLATE_NOOP("report", "Impact")), in(m_record.effect)},
            {say(QT_TRANSLATE_NOOP("report", "Node")),
             nodeName() == m_record.address ? nodeName()
                                            : QStringLiteral("%1 (%2)").arg(nodeName(), m_record.address)},
            {say(QT_TRANSLATE_NOOP("report", "Applied by")), m_record.by},
            {say(QT_TRANSLATE_NOOP("report", "Node user")), account},
            {say(QT_TRANSLATE_NOOP("report", "Planned")), m_phrases.timePoint(m_record.plannedAt)},
            {say(QT_TRANSLATE_NOOP("report", "Started")), begun},
            {say(QT_TRANSLATE_NOOP("report", "Last step")), ended},
            {say(QT_TRANSLATE_NOOP("report", "Run ID")), m_record.id},
            {say(QT_TRANSLATE_NOOP("report", "Fix ID")), m_record.fix},
            {say(QT_TRANSLATE_NOOP("report", "Plan SHA-256")), m_record.planHash}};
        result.erase(std::remove_if(result.begin(), result.end(),
                                    [](const auto &fact) { return fact.second.isEmpty(); }),
                     result.end());
        return result;
    }

    TranscriptStep step(int index) const
    {
        const FixRunStep &step = m_record.steps.at(index);
        TranscriptStep result;
        result.title =
            QStringLiteral("%1. %2: %3").arg(index + 1).arg(in(step.text), m_phrases.actionState(step.state));
        if (step.began.isValid()) {
            result.when = step.ended.isValid() ? QStringLiteral("%1 – %2").arg(
                              m_phrases.timePoint(step.began), m_phrases.timePoint(step.ended))
                                               : m_phrases.timePoint(step.began);
        }
        result.change = step.change;
        result.isDiff = step.isDiff;
        result.undo = step.undo;
        if (step.isIrreversible) {
            result.notes << say(QT_TRANSLATE_NOOP("report", "This step cannot be rolled back"));
        }
        if (!step.trouble.isEmpty()) {
            result.notes << say(QT_TRANSLATE_NOOP("report", "Output: %1")).arg(step.trouble);
        }
        if (step.rolledBack.isValid()) {
            result.notes << say(QT_TRANSLATE_NOOP("report", "Rolled back %1"))
                                .arg(m_phrases.timePoint(step.rolledBack));
        }
        result.places = step.places;
        return result;
    }

    QString predictionText(const Prediction &predicted) const
    {
        const Finding *finding = findBy(m_now.findings, predicted.finding, findingKey);
        const QString said = in(predicted.says);
        return !said.isEmpty() ? said : finding != nullptr ? in(finding->says) : predicted.finding;
    }

    QStringList texts(const QVector<Prediction> &all) const
    {
        QStringList result = mapped(all, [&](const Prediction &each) { return predictionText(each); });
        result.removeDuplicates();
        return result;
    }

    void compare(Transcript &result) const
    {
        result.stays = texts(m_record.stays);
        if (m_record.state != FixRunState::Applied || m_record.clears.isEmpty()) {
            result.notCleared = texts(m_record.clears);
            return;
        }
        const PredictionResults clearing = checkPredictions(m_record.clears, m_now);
        result.cleared = texts(clearing.cleared);
        result.notCleared = texts(clearing.left);
        result.outcome = say(QT_TRANSLATE_NOOP("report", "%1 of %2 targeted symptoms cleared"))
                             .arg(clearing.cleared.size())
                             .arg(m_record.clears.size());
    }

    const FixRunRecord &m_record;
    const Diagnosis &m_now;
    const Phrases &m_phrases;
};

} // namespace

QString eventText(const FixRunEvent &event, const Phrases &phrases)
{
    static const QVector<std::pair<JournalEvent, const char *>> words{
        {JournalEvent::Confirmed, QT_TRANSLATE_NOOP("report", "Point of no return confirmed")},
        {JournalEvent::Opening, QT_TRANSLATE_NOOP("report", "Locking the node")},
        {JournalEvent::Begin, QT_TRANSLATE_NOOP("report", "Step %1 started")},
        {JournalEvent::BackedUp, QT_TRANSLATE_NOOP("report", "Step %1: backup created")},
        {JournalEvent::Done, QT_TRANSLATE_NOOP("report", "Step %1 completed")},
        {JournalEvent::NotRestored,
         QT_TRANSLATE_NOOP("report", "Step %1: %2 was modified externally; left as is")}};
    if (event.what == JournalEvent::State) {
        const auto state = fixRunStateFromName(event.detail);
        return state ? phrases.fixRunState(*state) : event.detail;
    }
    if (event.what == JournalEvent::Failed) {
        const QString text = event.step < 0
            ? phrases.say(QT_TRANSLATE_NOOP("report", "Fix failed"))
            : phrases.say(QT_TRANSLATE_NOOP("report", "Step %1 failed")).arg(event.step + 1);
        return event.detail.isEmpty() ? text : text + QStringLiteral(": ") + event.detail;
    }
    const auto found = std::find_if(words.cbegin(), words.cend(),
                                    [&](const auto &each) { return each.first == event.what; });
    if (found == words.cend()) {
        return {};
    }
    QString text = phrases.say(found->second).replace(QLatin1String("%1"), QString::number(event.step + 1));
    return text.replace(QLatin1String("%2"), event.detail);
}

bool hasFailed(const FixRunRecord &record)
{
    for (const FixRunEvent &event : record.events) {
        if (event.what == JournalEvent::State && event.detail == nameOf(FixRunState::Applied)) {
            return false;
        }
    }
    return std::ranges::contains(record.events, JournalEvent::Failed, &FixRunEvent::what);
}

Transcript transcriptText(const FixRunRecord &record, const Diagnosis &now, const Phrases &phrases)
{
    return Writer(record, now, phrases).write();
}

QString trialText(Trial trial, const Phrases &phrases)
{
    return phrases.say(
        trial == Trial::MustHelp ? QT_TRANSLATE_NOOP(
            "report", "Gordian diagnoses again after the change, and rolls it back unless it helps.")
                                 : QT_TRANSLATE_NOOP("report",
                                                     "Gordian diagnoses again after the change, and rolls it "
                                                     "back if it only makes things worse."));
}

QString effectText(FixOutcome outcome, bool isKept, const Phrases &phrases)
{
    switch (outcome) {
    case FixOutcome::Resolved:
        return phrases.say(QT_TRANSLATE_NOOP("report", "The change is kept."));
    case FixOutcome::Progress:
        return phrases.say(
            QT_TRANSLATE_NOOP("report", "The change has helped and is kept, but something still fails."));
    case FixOutcome::NoEffect:
        return phrases.say(
            isKept ? QT_TRANSLATE_NOOP("report", "The change is kept, but no failure has cleared.")
                   : QT_TRANSLATE_NOOP("report", "The change has not helped. Rolling back."));
    case FixOutcome::Worse:
        break;
    }
    return phrases.say(QT_TRANSLATE_NOOP("report", "Something new fails since the change. Rolling back."));
}

QString untestedNotice(const Fix &fix, const Phrases &phrases)
{
    return isUntested(fix) ? phrases.say(QT_TRANSLATE_NOOP(
               "report",
               "Untested: this version of the fix has not been run on a live cluster. Review each step."))
                           : QString();
}

} // namespace gordian
