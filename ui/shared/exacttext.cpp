// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/exacttext.h"

#include "core/text/characters.h"

#include <QStringList>

namespace gordian::ui {

namespace {

bool isPlain(char32_t code)
{
    return code == U'\t' || kindOf(code) == CharacterKind::Seen;
}

QString mark(char32_t code)
{
    if (kindOf(code) == CharacterKind::Control && controlPicture(code) != 0) {
        return QChar(controlPicture(code));
    }
    return QStringLiteral("⟦U+%1⟧").arg(QString::number(code, 16).toUpper().rightJustified(4, u'0'));
}

} // namespace

QString exactText(const QString &untrustedInput)
{
    QString shown;
    qsizetype shownTo = 0; // index in `untrustedInput`; a line with nothing to mark is returned as is
    for (qsizetype at = 0; at < untrustedInput.size();) {
        const qsizetype start = at;
        const char32_t code = takeCodePoint(untrustedInput, at);
        if (!isPlain(code)) {
            shown += QStringView(untrustedInput).sliced(shownTo, start - shownTo);
            shown += mark(code);
            shownTo = at;
        }
    }
    if (shownTo == 0) {
        return untrustedInput;
    }
    shown += QStringView(untrustedInput).sliced(shownTo);
    return shown;
}

QString exactText(const QByteArray &utf8)
{
    return exactText(QString::fromUtf8(utf8));
}

QString visibleLines(const QString &untrustedInput)
{
    QStringList lines = untrustedInput.split(u'\n');
    for (QString &line : lines) {
        line = exactText(line);
    }
    return lines.join(u'\n');
}

} // namespace gordian::ui
