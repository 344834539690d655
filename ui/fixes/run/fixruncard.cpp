// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/run/fixruncard.h"

#include "shared/diff/diffview.h"
#include "shared/flowtext.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QPushButton>

namespace gordian::ui {

namespace {

constexpr int kMaxCollapsedLines = 6; ///< per command: a long one would push the next steps out of view

/// The first lines; hiding just one line would not save any space.
QString folded(const QString &text)
{
    const QStringList lines = text.split(u'\n');
    return lines.size() <= kMaxCollapsedLines + 1
        ? text
        : lines.first(kMaxCollapsedLines).join(u'\n') + QStringLiteral("\n…");
}

QPushButton *makeExpandButton(FlowText *text, const QString &whole, QWidget *parent)
{
    auto *button =
        new QPushButton(FixRunCard::tr("Show all %n line(s)", nullptr, int(whole.count(u'\n')) + 1), parent);
    button->setObjectName(QStringLiteral("unfold"));
    button->setAccessibleName(button->text());
    makeFlush(button);
    QObject::connect(button, &QPushButton::clicked, text, [text, button, whole] {
        text->setPlainText(whole);
        text->updateGeometry();
        button->hide();
        text->setFocus();
    });
    return button;
}

} // namespace

QWidget *makeChangeBox(const QString &change, bool isDiff, QWidget *parent)
{
    auto *box = new QFrame(parent);
    box->setProperty("command", true);
    FlowText *text = isDiff ? new DiffView(change, box) : new FlowText(FontRole::Mono, box);
    if (!isDiff) {
        text->setPlainText(folded(change));
        text->setObjectName(QStringLiteral("command"));
    }
    text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    // FlowText would replace the name whenever the diff is highlighted again.
    QObject::disconnect(text, &QTextEdit::textChanged, text, nullptr);
    text->setAccessibleName(
        (isDiff ? FixRunCard::tr("Change: %1") : FixRunCard::tr("Command: %1")).arg(change));
    auto *column = columnLayout(box, kSpaceXs, {kSpaceSm, kSpaceXs, kSpaceSm, kSpaceXs});
    column->addWidget(text);
    if (text->text() != change) {
        column->addWidget(makeExpandButton(text, change, box), 0, Qt::AlignLeft);
    }
    return box;
}

QWidget *makeScriptDisclosure(const QString &script, const QString &title, const char *name, QWidget *parent)
{
    auto *holder = new QWidget(parent);
    auto *column = columnLayout(holder, kSpaceXs);
    auto *button = new QPushButton(title, holder);
    button->setObjectName(QLatin1String(name));
    button->setAccessibleName(button->text());
    makeFlush(button);
    column->addWidget(button, 0, Qt::AlignLeft);
    QObject::connect(button, &QPushButton::clicked, holder, [holder, column, button, script] {
        QWidget *box = makeChangeBox(script, false, holder);
        column->addWidget(box);
        button->hide();
        auto *text = box->findChild<FlowText *>();
        text->setFocus();
        if (auto *unfold = box->findChild<QPushButton *>()) {
            unfold->click();
        }
    });
    return holder;
}

FixRunCard::FixRunCard(int number, const FixRunAction &action, QWidget *parent)
    : StepRow(number, parent),
      m_name(number == 0 ? action.text : tr("Step %1: %2").arg(number).arg(action.text)),
      m_state(new TextLabel(FontRole::Small, this)),
      m_isIrreversible(action.isIrreversible)
{
    auto *what = new FlowText(action.isDone ? FontRole::Body : FontRole::Medium, this);
    what->setFocusPolicy(Qt::ClickFocus);
    what->setPlainText(action.text);
    m_state->setMuted(true);
    m_state->setWordWrap(false);
    m_state->setObjectName(QStringLiteral("actionState"));
    auto *top = rowLayout(kSpaceXs);
    top->addWidget(what, 1);
    top->addWidget(m_state, 0, Qt::AlignTop);
    QVBoxLayout *column = body();
    column->addLayout(top);
    if (!action.change.isEmpty()) {
        m_change = action.isChore
            ? makeScriptDisclosure(action.change, tr("Show the command"), "showCommand", this)
            : makeChangeBox(action.change, action.isDiff, this);
        column->addWidget(m_change);
    }
    addNotes(*column, action);
    setState(ActionState::Waiting, {});
}

void FixRunCard::addNotes(QVBoxLayout &column, const FixRunAction &action)
{
    const auto add = [&](const QString &text, bool isWarning) {
        auto *note = new TextLabel(FontRole::Small, this);
        note->setText(text);
        if (isWarning) {
            note->setHealthTone(Health::Degraded);
        } else {
            note->setMuted(true);
        }
        column.addWidget(note);
    };
    if (action.isIrreversible) {
        add(tr("This cannot be rolled back."), true);
    }
    if (!action.risk.isEmpty()) {
        add(tr("Risk: %1").arg(action.risk), true);
    }
    if (!action.kept.isEmpty()) {
        add(tr("Backup: %1").arg(action.kept.join(QStringLiteral(", "))), false);
    }
    if (!action.undo.isEmpty()) {
        add(tr("To roll back:"), false);
        column.addWidget(makeChangeBox(action.undo, false, this));
    }
}

void FixRunCard::setState(ActionState state, const QString &word)
{
    setMarker(state);
    if (m_change) {
        // A reverted change must not look like the current state of the node.
        m_change->setVisible(state != ActionState::RolledBack || m_isIrreversible);
    }
    m_state->setText(word);
    m_state->setMuted(state != ActionState::Running);
    m_state->setVisible(!word.isEmpty());
    setAccessibleName(word.isEmpty() ? m_name : m_name + QStringLiteral(", ") + word);
}

} // namespace gordian::ui
