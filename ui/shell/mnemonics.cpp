// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/mnemonics.h"

#include <QAbstractButton>
#include <QLabel>
#include <QMenu>
#include <QSet>
#include <QTabBar>

#include <functional>

namespace gordian::ui {

namespace {

/// Index of the '&' that marks a mnemonic; -1: none.
qsizetype mnemonicIndex(const QString &text)
{
    for (qsizetype at = text.indexOf(u'&'); at >= 0 && at + 1 < text.size();
         at = text.indexOf(u'&', at + 2)) {
        if (text.at(at + 1) != u'&') {
            return at;
        }
    }
    return -1;
}

/// The beginning of a word is easier to remember.
qsizetype freeLetterIn(const QString &text, const QSet<QChar> &taken)
{
    qsizetype inside = -1;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (!text.at(at).isLetter() || taken.contains(text.at(at).toUpper())) {
            continue;
        }
        if (at == 0 || text.at(at - 1).isSpace()) {
            return at;
        }
        inside = inside < 0 ? at : inside;
    }
    return inside;
}

void assignLetter(QString &text, QSet<QChar> &taken)
{
    if (const qsizetype at = mnemonicIndex(text) < 0 ? freeLetterIn(text, taken) : -1; at >= 0) {
        taken.insert(text.at(at).toUpper());
        text.insert(at, u'&');
    }
}

class MnemonicRequests {
public:
    template <typename Holder> void add(Holder *holder)
    {
        add(holder->text(), [holder](const QString &text) { holder->setText(text); });
    }
    void add(const QString &text, std::function<void(const QString &)> set)
    {
        m_texts.append(text);
        m_setters.append(std::move(set));
    }
    /// The last added label has no preference and takes a leftover letter.
    void markLowPriority() { m_lowPriority.append(m_texts.size() - 1); }
    void assignAll() const
    {
        QStringList dealt = withoutClashes(m_texts);
        QSet<QChar> taken;
        for (const QString &text : std::as_const(dealt)) {
            taken.insert(mnemonicIndex(text) < 0 ? QChar() : text.at(mnemonicIndex(text) + 1).toUpper());
        }
        for (const qsizetype at : m_lowPriority) {
            assignLetter(dealt[at], taken);
        }
        for (qsizetype at = 0; at < dealt.size(); ++at) {
            if (dealt.at(at) != m_texts.at(at)) {
                m_setters.at(at)(dealt.at(at));
            }
        }
    }

private:
    QStringList m_texts;
    QVector<qsizetype> m_lowPriority;
    QVector<std::function<void(const QString &)>> m_setters;
};

void collectMnemonics(QWidget *widget, MnemonicRequests &wishes)
{
    if (auto *button = qobject_cast<QAbstractButton *>(widget)) {
        wishes.add(button);
        if (button->inherits("QToolButton") || button->inherits("QCheckBox")) {
            wishes.markLowPriority();
        }
    } else if (auto *label = qobject_cast<QLabel *>(widget); label && label->buddy()) {
        wishes.add(label);
    } else if (auto *tabs = qobject_cast<QTabBar *>(widget)) {
        for (int tab = 0; tab < tabs->count(); ++tab) {
            wishes.add(tabs->tabText(tab), [tabs, tab](const QString &text) { tabs->setTabText(tab, text); });
            wishes.markLowPriority();
        }
    }
}

} // namespace

QStringList withoutClashes(QStringList texts)
{
    QSet<QChar> taken;
    QVector<QString *> losers;
    for (QString &text : texts) {
        const qsizetype mark = mnemonicIndex(text);
        if (mark >= 0 && taken.contains(text.at(mark + 1).toUpper())) {
            losers.append(&text.remove(mark, 1));
        } else if (mark >= 0) {
            taken.insert(text.at(mark + 1).toUpper());
        }
    }
    for (QString *text : std::as_const(losers)) {
        assignLetter(*text, taken);
    }
    return texts;
}

void assignMnemonics(QWidget &window)
{
    MnemonicRequests wishes;
    for (QWidget *widget : window.findChildren<QWidget *>()) {
        if (widget->isVisible() && widget->window() == &window) {
            collectMnemonics(widget, wishes);
        }
    }
    wishes.assignAll();
}

void assignMnemonics(QMenu &menu)
{
    MnemonicRequests wishes;
    for (QAction *action : menu.actions()) {
        wishes.add(action);
    }
    wishes.assignAll();
}

} // namespace gordian::ui
