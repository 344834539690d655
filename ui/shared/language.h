// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The language of the window, switchable while it is open: installs the translators and owns the matching
// Phrases. Widgets retranslate through onLanguageChange(); models and painters that use phrases() listen to
// changed(). Owned by main(); GUI thread; needs a QCoreApplication.

#include "report/phrases.h"
#include "shared/livetext.h"

#include <QObject>
#include <QTranslator>

#include <functional>
#include <memory>

namespace gordian {
class KnowledgeBase;
}

namespace gordian::ui {

/// Codes of the languages used by any cause.
QStringList languagesOf(const KnowledgeBase &knowledge);

/// Calls `handler` whenever `widget` gets QEvent::LanguageChange, which is before its children get it.
void onLanguageChange(QObject *widget, std::function<void()> handler);

struct CachedNarrative;

class Language : public QObject {
    Q_OBJECT

public:
    /// "en", "ru", or another pack language; empty: the system language, if the UI is translated into it.
    explicit Language(const QString &code = {}, QObject *parent = nullptr);
    ~Language() override;

    QString code() const { return m_code; }
    const Phrases &phrases() const { return *m_phrases; }
    LiveText errorText(const Error &error) const
    {
        return [this, error] { return phrases().error(error); };
    }
    void setCode(const QString &code);
    /// For currentNarrative(): several pages show the same narrative, which is slow to write for many nodes.
    std::shared_ptr<const CachedNarrative> &narrativeCache() const { return m_narrative; }

signals:
    void changed();

private:
    void install();

    QString m_code;
    std::unique_ptr<Phrases> m_phrases;
    QTranslator m_texts; ///< for the window and its pages
    QTranslator m_qtTranslator; ///< Qt's own dialogs and menus
    mutable std::shared_ptr<const CachedNarrative> m_narrative;
};

} // namespace gordian::ui
