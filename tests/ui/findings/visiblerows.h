// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads and clicks the rows of the diagnosis page by the names that a screen reader gets. GUI thread.

#include <QAbstractButton>
#include <QTest>

namespace gordian::test {

inline QList<QAbstractButton *> visibleButtons(const QWidget *root)
{
    QCoreApplication::processEvents();
    auto buttons = root->findChildren<QAbstractButton *>();
    buttons.removeIf([](const QAbstractButton *button) { return !button->isVisible(); });
    return buttons;
}

inline QString rowsText(const QWidget *root)
{
    QStringList names;
    for (const QAbstractButton *button : visibleButtons(root)) {
        names << button->accessibleName();
    }
    return names.join(u'\n');
}

/// Clicks the first visible button that has this object name or contains this text.
[[nodiscard]] inline bool clickRow(const QWidget *root, const char *name)
{
    for (QAbstractButton *button : visibleButtons(root)) {
        if (button->objectName() == QLatin1String(name)
            || button->accessibleName().contains(QString::fromUtf8(name))) {
            QTest::mouseClick(button, Qt::LeftButton);
            return true;
        }
    }
    return false;
}

} // namespace gordian::test

#define VERIFY_SHOWS(root, text)                                                                             \
    QVERIFY2(gordian::test::rowsText(root).contains(QString::fromUtf8(text)),                                \
             qPrintable(gordian::test::rowsText(root)))
