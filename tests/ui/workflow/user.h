// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Operates the window as a person does. Controls are found by the names that a screen reader announces, and
// input goes through the window system, so covered or unreachable controls fail. GUI thread.

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAccessible>
#include <QApplication>
#include <QRegularExpression>
#include <QTest>

namespace gordian::test {

class User {
public:
    enum class Input { Mouse, Keyboard };

    User(QWidget &window, Input input) : m_window(window), m_input(input) { }

    /// `name` is a regular expression for the start of an accessible name, here and below.
    template <typename Control = QWidget> Control *waitFor(const char *name, int timeout = 60'000) const
    {
        const QRegularExpression pattern(u'^' + QString::fromUtf8(name),
                                         QRegularExpression::DotMatchesEverythingOption);
        Control *found = nullptr;
        const auto appears = [&] {
            const auto all = front()->template findChildren<Control *>();
            const auto match =
                std::ranges::find_if(all, [&](Control *each) { return nameOf(each).contains(pattern); });
            found = match == all.cend() ? nullptr : *match;
            return found != nullptr;
        };
        if (!QTest::qWaitFor(appears, timeout)) {
            QStringList names;
            for (QWidget *each : front()->template findChildren<QWidget *>()) {
                names << nameOf(each).left(200);
            }
            names.removeDuplicates();
            qWarning("'%s' is not among: %s", name, qUtf8Printable(names.join(u" | ")));
        }
        return found;
    }

    bool press(const char *name) const
    {
        if (!reach<QAbstractButton>(name)) {
            return false;
        }
        if (m_input == Input::Keyboard) {
            QTest::keyClick(front()->windowHandle(), Qt::Key_Space);
        }
        return true;
    }

    /// Clicks the button in a row, or presses Enter on the current row of its table.
    bool openRow(const char *table, const char *button) const
    {
        if (m_input == Input::Mouse) {
            return press(button);
        }
        if (!waitFor(button) || !reach<QAbstractItemView>(table)) {
            return false;
        }
        QTest::keyClick(front()->windowHandle(), Qt::Key_Return);
        return true;
    }

    template <typename Field> bool type(const char *name, const QString &text) const
    {
        if (!reach<Field>(name)) {
            return false;
        }
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), text);
        if (QWidget *completions = QApplication::activePopupWidget()) {
            QTest::keyClick(completions, Qt::Key_Escape);
        }
        return true;
    }

private:
    static QString nameOf(QWidget *widget)
    {
        return widget->isVisible() && widget->isEnabled()
            ? QAccessible::queryAccessibleInterface(widget)->text(QAccessible::Name)
            : QString();
    }

    QWidget *front() const
    {
        return QApplication::activeModalWidget() ? QApplication::activeModalWidget() : &m_window;
    }

    /// Clicks the control, or presses Tab until it has the focus.
    template <typename Control> bool reach(const char *name) const
    {
        constexpr int kMaxTabs = 100;
        if (!waitFor<Control>(name)) {
            return false;
        }
        front()->activateWindow(); // there is no window manager to do it
        QCoreApplication::processEvents(); // lays out a page that has just appeared
        const QPointer<QWidget> control =
            QTest::qWaitForWindowActive(front()) ? waitFor<Control>(name) : nullptr;
        if (control && m_input == Input::Mouse) {
            QTest::mouseClick(front()->windowHandle(), Qt::LeftButton, {},
                              control->mapTo(front(), control->rect().center()));
            return true;
        }
        for (int tabs = 0; control && !control->hasFocus() && tabs < kMaxTabs; ++tabs) {
            QTest::keyClick(front()->windowHandle(), Qt::Key_Tab);
        }
        return control && control->hasFocus();
    }

    QWidget &m_window;
    Input m_input;
};

} // namespace gordian::test
