// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/changesbar.h"

#include "core/lists.h"
#include "shared/exacttext.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QAccessible>
#include <QLocale>
#include <QToolButton>

namespace gordian::ui {

namespace {

constexpr int kMaxNamed = 4; ///< further items are shown as a count

QString joined(QStringList parts)
{
    const int more = int(parts.size()) - kMaxNamed;
    if (more > 1) {
        parts = parts.mid(0, kMaxNamed) + QStringList{ChangesBar::tr("%n more", nullptr, more)};
    }
    return parts.join(QStringLiteral("; "));
}

void addCauseChanges(QStringList &lines, const QString &form, const QVector<CauseChange> &causes,
                     const QString &language)
{
    const QStringList sentences =
        mapped(causes, [&](const CauseChange &cause) { return exactText(cause.sentence.in(language)); });
    if (!sentences.isEmpty()) {
        lines.append(form.arg(joined(sentences)));
    }
}

QString healthChangesText(const QVector<HealthChange> &changes, const FindingsNames &names,
                          const Phrases &phrases)
{
    QStringList reportedInfo;
    for (const HealthChange &change : changes) {
        reportedInfo.append(QStringLiteral("%1: %2 → %3")
                                .arg(names.place(change.component, change.node, phrases.language()),
                                     phrases.health(change.before), phrases.health(change.after)));
    }
    return joined(reportedInfo);
}

} // namespace

ChangesText ChangesBar::words(const Changes &changes, const FindingsNames &names, const Phrases &phrases)
{
    const QString since = changes.since.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm"));
    ChangesText reportedInfo;
    if (!changes.any()) {
        reportedInfo.first = tr("No changes since the last diagnosis (%1)").arg(since);
    } else {
        reportedInfo.first = tr("Since the last diagnosis (%1)").arg(since);
        addCauseChanges(reportedInfo.lines, tr("Resolved: %1"), changes.gone, phrases.language());
        addCauseChanges(reportedInfo.lines, tr("New: %1"), changes.appeared, phrases.language());
        addCauseChanges(reportedInfo.lines, tr("Not checked this time: %1"), changes.undetermined,
                        phrases.language());
    }
    addCauseChanges(reportedInfo.lines, tr("Unresolved: %1"), changes.persisted, phrases.language());
    if (!changes.health.isEmpty()) {
        reportedInfo.lines.append(healthChangesText(changes.health, names, phrases));
    }
    return reportedInfo;
}

ChangesBar::ChangesBar(QWidget *parent)
    : QFrame(parent),
      m_first(new TextLabel(FontRole::Strong)),
      m_lines(new TextLabel(FontRole::Body)),
      m_close(new QToolButton)
{
    setObjectName(QStringLiteral("changesBar"));
    makeStrip(this);
    makeFlat(m_close);
    m_close->setObjectName(QStringLiteral("closeChanges"));
    useIcon(m_close, QStringLiteral("close"));
    m_lines->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto *texts = columnLayout(2);
    texts->addWidget(m_first);
    texts->addWidget(m_lines);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(kSpaceXl, kSpaceSm, kSpaceLg, kSpaceSm);
    row->addLayout(texts, 1);
    row->addWidget(m_close, 0, Qt::AlignTop);
    connect(m_close, &QToolButton::clicked, this, [this] {
        m_closed = m_shown;
        hide();
    });
    hide();
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void ChangesBar::setChanges(const std::optional<Changes> &changes, const FindingsNames &names,
                            const Phrases &phrases)
{
    const bool news = changes != m_shown;
    m_shown = changes;
    if (!changes || changes == m_closed) {
        hide();
        return;
    }
    const ChangesText reportedInfo = words(*changes, names, phrases);
    m_first->setText(reportedInfo.first);
    m_lines->setText(reportedInfo.lines.join(QLatin1Char('\n')));
    m_lines->setVisible(!reportedInfo.lines.isEmpty());
    setAccessibleName(text());
    show();
    if (news && QAccessible::isActive()) {
        QAccessibleEvent said(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&said);
    }
}

QString ChangesBar::text() const
{
    return m_lines->text().isEmpty() ? m_first->text()
                                     : m_first->text() + QLatin1Char('\n') + m_lines->text();
}

void ChangesBar::retranslate()
{
    m_close->setAccessibleName(tr("Close change summary"));
    m_close->setToolTip(tr("Close change summary"));
}

} // namespace gordian::ui
