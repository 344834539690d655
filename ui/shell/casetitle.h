// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The name that identifies a case: hosts, date, cause. Keeps the window title and the recent cases entry up
// to date. Owned by the window; GUI thread; investigation and language outlive it.

#include "shared/recent.h"

#include <QObject>

class QWidget;

namespace gordian {
class Investigation;
}

namespace gordian::ui {

class Language;

/// No extension: "cp1-2026-12-25-swap-enabled"; with the time of day while no cause is known.
QString caseFileName(const Investigation &investigation, const Language &language);

class CaseTitle : public QObject {
    Q_OBJECT

public:
    CaseTitle(const Investigation &investigation, const Language &language, QWidget &window);

    /// The case was read from this file but may not be saved to it.
    void setSource(const QString &path);

private:
    void remember(const QString &path, const Recent::Title &title);
    QString keeping() const;
    void refresh();

    const Investigation &m_investigation;
    const Language &m_language;
    QWidget &m_window;
    QString m_source;
    QString m_translatedPath; ///< its entry in Recent has every language
    bool m_isUnsaved = false; ///< has unsaved changes
};

} // namespace gordian::ui
