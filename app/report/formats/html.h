// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Type-safe markup: text becomes Html only through escaping, so a missed escape does not compile. Pages are
// composed of small fragments. Pure; any thread.

#include <QByteArray>
#include <QString>

#include <initializer_list>

namespace gordian {

struct HtmlAttribute {
    const char *name;
    QString value; ///< escaped when written
};

class Html {
public:
    Html() = default;
    /// Sanitizes and escapes any text, even from a node.
    static Html text(const QString &untrustedInput);
    /// Multi-line variant; preserves line feeds.
    static Html lines(const QString &untrustedInput);
    /// As lines(), but no line is shortened: for a command that the reader may copy.
    static Html wholeLines(const QString &untrustedInput);
    /// Trusted markup: a string literal, never a runtime value.
    template <qsizetype N> static Html markup(const char (&literal)[N])
    {
        return Html(QString::fromUtf8(literal, N - 1));
    }
    /// A trusted style sheet or data block, unescaped.
    static Html verbatim(const char *name, std::initializer_list<HtmlAttribute> attributes,
                         const QByteArray &contents);

    Html &operator<<(const Html &more);
    bool isEmpty() const { return m_markup.isEmpty(); }
    QByteArray toUtf8() const { return m_markup.toUtf8(); }

    friend Html element(const char *name, std::initializer_list<HtmlAttribute> attributes,
                        const Html &contents);
    friend Html element(const char *name, std::initializer_list<HtmlAttribute> attributes);

private:
    explicit Html(QString markup) : m_markup(std::move(markup)) { }
    QString m_markup;
};

/// <name attributes>contents</name>
Html element(const char *name, std::initializer_list<HtmlAttribute> attributes, const Html &contents);
/// <name attributes/>: an empty element (a drawing's line, a meta tag)
Html element(const char *name, std::initializer_list<HtmlAttribute> attributes);

// Shorthands for common report elements.
Html withClass(const char *name, const char *classes, const Html &contents);
Html withClass(const char *name, const char *classes, const QString &text);

} // namespace gordian
