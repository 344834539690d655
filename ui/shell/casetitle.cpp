// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/casetitle.h"

#include "shared/currentnarrative.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/summary.h"

#include "session/investigation.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace gordian::ui {

namespace {

constexpr qsizetype kMaxNodeNameLength = 48;

QString firstNodeOf(const Case &shown)
{
    return shown.nodes.isEmpty() ? QString()
                                 : nodeName(shown, shown.nodes.first().node.id).left(kMaxNodeNameLength);
}

/// In local time. An empty case may have been open for days before its first connection.
QDateTime startOf(const Case &shown)
{
    const bool isOverSsh = !shown.nodes.isEmpty() && shown.nodes.first().node.via == Via::Ssh;
    return (!isOverSsh                 ? shown.createdAt
                : shown.runs.isEmpty() ? QDateTime::currentDateTime()
                                       : shown.runs.first().at)
        .toLocalTime();
}

QString caseSubject(const Case &shown, const Phrases &phrases)
{
    const Node &first = shown.nodes.first().node;
    const bool isNameless = first.origin == NodeOrigin::Pasted && first.name == QLatin1String("pasted");
    const QString name = isNameless ? phrases.say("Pasted text") : firstNodeOf(shown);
    const int others = int(shown.nodes.size()) - 1;
    return QStringLiteral("%1 · %2").arg(others > 0 ? name + QStringLiteral(" +%1").arg(others) : name,
                                         startOf(shown).toString(QStringLiteral("yyyy-MM-dd HH:mm")));
}

QString caseVerdict(const Narrative &reportedInfo)
{
    if (reportedInfo.situation == Situation::NothingCollected
        || reportedInfo.situation == Situation::Collecting) {
        return {};
    }
    return reportedInfo.causes.isEmpty() ? reportedInfo.headline.what : reportedInfo.causes.first().title;
}

} // namespace

QString caseFileName(const Investigation &investigation, const Language &language)
{
    static const QRegularExpression invalidChars(QStringLiteral(R"(^\W+|[^\w.-]+)"),
                                                 QRegularExpression::UseUnicodePropertiesOption);
    const Case &shown = investigation.currentCase();
    const QDateTime begun = startOf(shown);
    const QVector<ReportedCause> causes = currentNarrative(investigation, language).causes;
    const QString node = firstNodeOf(shown).remove(invalidChars);
    return QStringList{node.isEmpty() ? QStringLiteral("case") : node, begun.date().toString(Qt::ISODate),
                       causes.isEmpty() ? begun.toString(QStringLiteral("HHmm"))
                                        : QString(causes.first().id).remove(invalidChars)}
        .join(u'-');
}

CaseTitle::CaseTitle(const Investigation &investigation, const Language &language, QWidget &window)
    : QObject(&window),
      m_investigation(investigation),
      m_language(language),
      m_window(window)
{
    connect(&investigation, &Investigation::caseReplaced, this, [this] {
        m_source.clear();
        m_isUnsaved = false;
    });
    connect(&investigation, &Investigation::saved, this, [this] { m_isUnsaved = false; });
    connect(&investigation, &Investigation::savingFailed, this, [this] { m_isUnsaved = true; });
    connect(&investigation, &Investigation::saved, this, &CaseTitle::refresh);
    connect(&investigation, &Investigation::savingFailed, this, &CaseTitle::refresh);
    connect(&investigation, &Investigation::nodesChanged, this, &CaseTitle::refresh);
    connect(&investigation, &Investigation::diagnosisChanged, this, &CaseTitle::refresh);
    connect(&language, &Language::changed, this, &CaseTitle::refresh);
    refresh();
}

void CaseTitle::setSource(const QString &path)
{
    m_source = path;
    refresh();
}

QString CaseTitle::keeping() const
{
    if (!m_investigation.filePath().isEmpty() && !m_isUnsaved) {
        return tr("saved");
    }
    return m_source.isEmpty() || m_isUnsaved ? tr("not saved")
                                             : tr("from %1").arg(QFileInfo(m_source).fileName());
}

void CaseTitle::refresh()
{
    if (m_investigation.currentCase().nodes.isEmpty()) {
        m_window.setWindowTitle(tr("New case"));
        return;
    }
    const Recent::Title title{caseSubject(m_investigation.currentCase(), m_language.phrases()),
                              caseVerdict(currentNarrative(m_investigation, m_language))};
    const QString whole =
        title.verdict.isEmpty() ? title.subject : title.subject + QStringLiteral(" · ") + title.verdict;
    m_window.setWindowTitle(safeText(whole + QStringLiteral(" — ") + keeping()).simplified());
    // Keep the known verdict during re-evaluation.
    const QString path = m_investigation.filePath().isEmpty() ? m_source : m_investigation.filePath();
    if (!path.isEmpty() && !title.verdict.isEmpty()) {
        remember(path, title);
    }
}

// Recent lists a case without opening it, so it needs the title in every language. Narrating is slow for many
// nodes: a preliminary title is not translated.
void CaseTitle::remember(const QString &path, const Recent::Title &title)
{
    const bool isFinal = !m_investigation.isBusy();
    if (title == Recent::titleOf(path) && (!isFinal || path == m_translatedPath)) {
        return;
    }
    const ReportInput input{m_investigation.currentCase(), m_investigation.diagnosis(),
                            m_investigation.knowledge()};
    QMap<QString, Recent::Title> titles{{m_language.code(), title}};
    for (const QString &code : isFinal ? languagesOf(input.knowledge) : QStringList()) {
        if (!titles.contains(code)) {
            const Phrases phrases(code);
            titles.insert(code,
                          {caseSubject(input.investigated, phrases),
                           caseVerdict(narrate(input, phrases, DiagnosisPhase::Completed))});
        }
    }
    m_translatedPath = isFinal ? path : QString();
    Recent::setTitles(path, titles);
}

} // namespace gordian::ui
