// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/language.h"

#include "knowledge/knowledgebase.h"

#include <QCoreApplication>
#include <QEvent>
#include <QFile>
#include <QLibraryInfo>
#include <QLocale>

namespace gordian::ui {

namespace {

/// Falls back to English if the UI has no translation.
QString windowLanguage(const QString &code)
{
    return QFile::exists(QStringLiteral(":/gordian/translations/gordian_%1.qm").arg(code))
        ? code
        : QStringLiteral("en");
}

QString known(const QString &code)
{
    if (!code.isEmpty()) {
        return code.section(QLatin1Char('_'), 0, 0);
    }
    return windowLanguage(QLocale::system().name().section(QLatin1Char('_'), 0, 0));
}

class LanguageChangeFilter : public QObject {
public:
    LanguageChangeFilter(QObject *widget, std::function<void()> handler)
        : QObject(widget),
          m_handler(std::move(handler))
    {
    }

    bool eventFilter(QObject *, QEvent *received) override
    {
        if (received->type() == QEvent::LanguageChange) {
            m_handler();
        }
        return false;
    }

private:
    std::function<void()> m_handler;
};

} // namespace

void onLanguageChange(QObject *widget, std::function<void()> handler)
{
    widget->installEventFilter(new LanguageChangeFilter(widget, std::move(handler)));
}

QStringList languagesOf(const KnowledgeBase &knowledge)
{
    QStringList codes;
    for (const CauseRule &cause : knowledge.causes()) {
        codes += cause.title.byLanguage.keys() + cause.sentence.byLanguage.keys();
    }
    codes.removeDuplicates();
    codes.sort();
    return codes;
}

Language::Language(const QString &code, QObject *parent)
    : QObject(parent),
      m_code(known(code)),
      m_phrases(std::make_unique<Phrases>(m_code))
{
    install();
}

Language::~Language()
{
    for (QTranslator *translator : {&m_texts, &m_qtTranslator}) {
        QCoreApplication::removeTranslator(translator);
    }
}

void Language::setCode(const QString &code)
{
    const QString wanted = known(code);
    if (wanted == m_code) {
        return;
    }
    m_code = wanted;
    m_phrases = std::make_unique<Phrases>(m_code);
    install();
    emit changed();
}

void Language::install()
{
    for (QTranslator *translator : {&m_texts, &m_qtTranslator}) {
        QCoreApplication::removeTranslator(translator);
    }
    const QLocale locale(m_code);
    if (m_qtTranslator.load(QLatin1String("qtbase_") + m_code,
                            QLibraryInfo::path(QLibraryInfo::TranslationsPath))) {
        QCoreApplication::installTranslator(&m_qtTranslator);
    }
    // English has a file too: it holds the plural forms.
    if (m_texts.load(QLatin1String(":/gordian/translations/gordian_") + windowLanguage(m_code))) {
        QCoreApplication::installTranslator(&m_texts);
    }
    QLocale::setDefault(locale);
}

} // namespace gordian::ui
