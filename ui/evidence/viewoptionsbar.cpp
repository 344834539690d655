// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "evidence/viewoptionsbar.h"

#include "knowledge/syntaxes.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shared/style/theme.h"

#include <QAction>
#include <QComboBox>
#include <QLineEdit>
#include <QToolButton>

namespace gordian::ui {

ViewOptionsBar::ViewOptionsBar(QWidget *parent)
    : QWidget(parent),
      wrap(new QAction(this)),
      wholeLines(new QAction(this)),
      follow(new QAction(this)),
      m_priority(new QComboBox(this)),
      m_text(new QLineEdit(this))
{
    m_priority->setObjectName(QStringLiteral("evidencePriority"));
    m_priority->addItems({{}, {}, {}});
    m_priority->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_text->setObjectName(QStringLiteral("evidenceFilter"));
    m_text->setClearButtonEnabled(true);
    auto *row = rowLayout(this, kSpaceXs);
    row->addWidget(m_priority);
    row->addWidget(m_text, 1);
    for (const auto &[action, name] :
         {std::pair{wrap, "evidenceWrap"}, std::pair{wholeLines, "evidenceWholeLines"},
          std::pair{follow, "evidenceFollow"}}) {
        auto *button = new QToolButton(this);
        action->setCheckable(true);
        button->setObjectName(QLatin1String(name));
        button->setDefaultAction(action);
        makeFlat(button);
        row->addWidget(button);
        connect(action, &QAction::changed, button, [button, action = action] {
            button->setVisible(action->isVisible());
            button->setAccessibleName(action->toolTip());
        });
    }
    connect(m_priority, &QComboBox::currentIndexChanged, this, &ViewOptionsBar::changed);
    connect(m_text, &QLineEdit::textChanged, this, &ViewOptionsBar::changed);
    connect(wholeLines, &QAction::toggled, this, &ViewOptionsBar::changed);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
    resetOptions({});
}

void ViewOptionsBar::resetOptions(const QString &syntax)
{
    const QSignalBlocker quiet(this);
    const bool isLog = isLogSyntax(syntax);
    setFilter({});
    m_priority->setVisible(isLog);
    wholeLines->setVisible(isLog);
    wrap->setChecked(isLog);
    follow->setChecked(false);
    follow->setVisible(false);
}

LineFilter ViewOptionsBar::filter() const
{
    return {Priority(m_priority->currentIndex()), m_text->text()};
}

void ViewOptionsBar::setFilter(const LineFilter &filter)
{
    m_priority->setCurrentIndex(int(filter.atLeast));
    m_text->setText(filter.text);
}

bool ViewOptionsBar::isBrief() const
{
    return wholeLines->isVisible() && !wholeLines->isChecked();
}

void ViewOptionsBar::retranslate()
{
    m_priority->setItemText(int(Priority::Any), tr("All lines"));
    m_priority->setItemText(int(Priority::Warning), tr("Warnings and errors"));
    m_priority->setItemText(int(Priority::Error), tr("Errors"));
    m_priority->setAccessibleName(tr("Filter by log level"));
    m_text->setPlaceholderText(tr("Filter lines…"));
    m_text->setAccessibleName(tr("Show only lines containing this text"));
    wrap->setText(tr("Wrap"));
    wrap->setToolTip(tr("Wrap long lines"));
    wholeLines->setText(tr("Raw lines"));
    wholeLines->setToolTip(tr("Show lines as logged, with all timestamps and sources"));
    follow->setText(tr("Follow"));
    follow->setToolTip(tr("Refresh from the node every few seconds"));
}

} // namespace gordian::ui
