// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/terminal.h"

#include "core/text/characters.h"

#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

namespace gordian {

namespace {

bool writeAll(std::FILE *file, const QString &text)
{
    const QByteArray bytes = text.toUtf8();
    const auto size = static_cast<size_t>(bytes.size());
    return std::fwrite(bytes.constData(), 1, size, file) == size && std::fflush(file) == 0;
}

/// Keeps newlines and tabs, but no other cursor movement.
QString sanitizedLines(const QString &text)
{
    QString shown;
    qsizetype from = 0;
    for (qsizetype at = 0; at <= text.size(); ++at) {
        if (at == text.size() || text[at] == QLatin1Char('\n') || text[at] == QLatin1Char('\t')) {
            shown += Terminal::harmless(text.mid(from, at - from)) + text.mid(at, 1);
            from = at + 1;
        }
    }
    return shown;
}

} // namespace

Terminal::~Terminal()
{
    clearProgress();
}

bool Terminal::showsProgress() const
{
    return Console::screenOf(STDERR_FILENO).columns > 0;
}

bool Terminal::canAsk() const
{
    return m_mayPrompt && m_console.isOpen();
}

Screen Terminal::screen() const
{
    Screen shown = Console::screenOf(STDOUT_FILENO);
    shown.colored = shown.colored && qEnvironmentVariableIsEmpty("NO_COLOR");
    return shown;
}

void Terminal::progress(const QString &line)
{
    if (showsProgress()) {
        writeAll(stderr,
                 QStringLiteral("\r\x1b[K")
                     + harmless(line).left(Console::screenOf(STDERR_FILENO).columns - 1));
        m_progressDrawn = true;
    }
}

void Terminal::clearProgress()
{
    if (std::exchange(m_progressDrawn, false)) {
        writeAll(stderr, QStringLiteral("\r\x1b[K"));
    }
}

void Terminal::say(const QString &line)
{
    clearProgress();
    writeAll(stderr, sanitizedLines(line) + QLatin1Char('\n'));
}

void Terminal::print(const QVector<TextLine> &lines)
{
    QVector<TextLine> shown = lines;
    for (TextLine &line : shown) {
        line.text = harmless(line.text);
    }
    write(laidOut(shown, screen()));
}

void Terminal::print(const QString &text)
{
    write(screen().columns > 0 ? sanitizedLines(text) : text);
}

void Terminal::write(const QString &text)
{
    clearProgress();
    if (!writeAll(stdout, text) && errno != EPIPE && !m_printError) {
        m_printError = Error{errno == ENOSPC ? ErrorCode::DiskFull : ErrorCode::FileNotWritable,
                             QString::fromLocal8Bit(std::strerror(errno)),
                             {{QStringLiteral("path"), QStringLiteral("/dev/stdout")}}};
    }
}

QString Terminal::answerTo(const QString &question, Console::Echo echo)
{
    clearProgress();
    return m_console.answerTo(sanitizedLines(question), echo, m_interrupt);
}

QString Terminal::ask(const QString &question)
{
    return canAsk() ? answerTo(question + QLatin1Char('\n'), Console::Echo::Shown).trimmed() : QString();
}

bool Terminal::confirm(const QString &question)
{
    const QString answer = ask(question).toLower();
    return answer == QLatin1String("yes") || answer == QLatin1String("y") || answer == QStringLiteral("да")
        || answer == QStringLiteral("д");
}

std::optional<Secret> Terminal::askSecret(const QString &prompt, bool echo)
{
    if (!canAsk()) {
        return std::nullopt;
    }
    const QString answer =
        answerTo(prompt + QLatin1Char(' '), echo ? Console::Echo::Shown : Console::Echo::Hidden);
    return answer.isEmpty() ? std::nullopt : std::optional(Secret(answer.toUtf8()));
}

QString Terminal::harmless(const QString &text)
{
    QString shown;
    shown.reserve(text.size());
    for (qsizetype at = 0; at < text.size();) {
        const qsizetype start = at;
        const char32_t code = takeCodePoint(text, at);
        if (kindOf(code) == CharacterKind::Seen) {
            shown += QStringView(text).sliced(start, at - start);
        } else if (code == U'\t') {
            shown += QLatin1Char(' ');
        } else if (code < 0x20) {
            shown += QChar(controlPicture(code));
        } else {
            shown += QChar(QChar::ReplacementCharacter);
        }
    }
    return shown;
}

std::optional<Secret> readSecret(int descriptor)
{
    QByteArray line;
    char byte = 0;
    constexpr qsizetype kLengthLimit = 4096;
    while (line.size() < kLengthLimit && ::read(descriptor, &byte, 1) == 1 && byte != '\n') {
        line.append(byte);
    }
    if (line.isEmpty()) {
        return std::nullopt;
    }
    Secret secret(QByteArray(line.constData(), line.size()));
    line.fill('\0');
    return secret;
}

} // namespace gordian
