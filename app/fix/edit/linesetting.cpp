// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Files of lines have no common grammar. So each edit lists the texts that might be meant, and takes the
// first that state/configfile.h reads as intended.

#include "core/lists.h"
#include "fix/edit/namededit.h"
#include "fix/edit/textposition.h"
#include "state/configfile.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

using SettingValues = QMap<QString, QString>;

constexpr qsizetype kMaxCandidates = 300;

/// Latin-1 keeps every byte as it is.
QString bytesOf(const QString &text)
{
    return QString::fromLatin1(text.toUtf8());
}

std::optional<SettingValues> lineValues(const QString &bytes)
{
    return settingsOfText(TextFormat::Lines, bytes.toLatin1()).transform([](const FileSettings &settings) {
        SettingValues values;
        for (const FileSetting &each : settings.all) {
            values.insert(each.name, each.value);
        }
        return values;
    });
}

class LineFile {
public:
    LineFile(const QByteArray &text, QString name)
        : m_text(QString::fromLatin1(text)),
          m_lines(m_text.split(u'\n')),
          m_settings(settingsOfText(TextFormat::Lines, text).value_or(FileSettings()).all),
          m_name(std::move(name))
    {
    }

    const FileSetting *own() const { return findBy(m_settings, m_name, &FileSetting::name); }
    QStringList withFlag(const std::optional<QString> &value) const;
    QStringList withWordsChanged(const QString &value) const;
    QStringList withLineRewritten(const QString &value) const;
    QStringList withLineAdded(const QString &value) const;
    QStringList withoutLines() const;

private:
    /// A setting knows only the last of its continued lines.
    qsizetype firstLineOf(const FileSetting &setting) const
    {
        qsizetype first = setting.line - 1;
        while (first > 0 && m_lines.at(first - 1).trimmed().endsWith(u'\\')) {
            --first;
        }
        return first;
    }
    QString withLines(qsizetype first, qsizetype count, const QStringList &lines) const
    {
        return (m_lines.first(first) + lines + m_lines.mid(first + count)).join(u'\n');
    }
    QString lineEnd() const { return m_text.contains(u"\r\n") ? u"\r"_s : QString(); }

    QString m_text;
    QStringList m_lines;
    QVector<FileSetting> m_settings;
    QString m_name;
};

QStringList LineFile::withFlag(const std::optional<QString> &value) const
{
    static const QRegularExpression endOfArguments(
        uR"((?m)^[^#;\n]*(?:(?<![\w-])--\w|ARGS=|ExecStart=\S)[^\n]*?(?=["']? *\\?\r?$))"_s);
    const QString word = value ? bytesOf(m_name + u'=' + *value) : QString();
    QStringList texts;
    if (!own()) {
        for (const QRegularExpressionMatch &match : endOfArguments.globalMatch(m_text)) {
            const bool isFirst = u"=\"'"_s.contains(match.captured().back());
            texts.prepend(QString(m_text).insert(match.capturedEnd(), isFirst ? word : QString(u' ' + word)));
        }
        return texts;
    }
    // A value in the next word is not part of the setting, so it would stay behind.
    const QRegularExpression flag(
        uR"((?m)^\h*[#;].*(*SKIP)(*FAIL)|( ?)(?<![\w-])%1(?:=[^\s"']*+|(?![\w.-]| +[^\s"'$\\-]))( ?))"_s.arg(
            QRegularExpression::escape(m_name)));
    QString text;
    qsizetype at = 0;
    for (const QRegularExpressionMatch &match : flag.globalMatch(m_text)) {
        const QString between = match.captured(1).isEmpty() ? QString() : match.captured(2);
        text += m_text.mid(at, match.capturedStart() - at)
            + (value && at == 0 ? QString(match.captured(1) + word + match.captured(2)) : between);
        at = match.capturedEnd();
    }
    return {text + m_text.mid(at)};
}

/// The value of a setting lacks the quotes and the flags of its line, so only the words that differ are
/// touched.
QStringList LineFile::withWordsChanged(const QString &value) const
{
    QStringList old = own()->value.split(u' ');
    QStringList wanted = value.split(u' ');
    while (old.size() > 1 && wanted.size() > 1 && old.first() == wanted.first()) {
        old.removeFirst();
        wanted.removeFirst();
    }
    while (old.size() > 1 && wanted.size() > 1 && old.last() == wanted.last()) {
        old.removeLast();
        wanted.removeLast();
    }
    // A comma joins the values of a setting that is repeated.
    const qsizetype comma = old.last().endsWith(u',') && wanted.last().endsWith(u',') ? 1 : 0;
    const QString from = bytesOf(old.join(u' ').chopped(comma));
    QStringList texts;
    for (qsizetype at = m_text.indexOf(from); at >= 0 && texts.size() < kMaxCandidates;
         at = m_text.indexOf(from, at + 1)) {
        texts << QString(m_text).replace(at, from.size(), bytesOf(wanted.join(u' ').chopped(comma)));
    }
    return texts;
}

QStringList LineFile::withLineRewritten(const QString &value) const
{
    static const QRegularExpression parts(uR"(^(\s*[^\s=]++\h*+=?\h*+).*?((?:\h\{)?\r?)$)"_s);
    const qsizetype first = firstLineOf(*own());
    const auto match = parts.match(m_lines.at(first));
    const QString key = match.captured(1);
    const QString gap = key.endsWith(u'=') || key.back().isSpace() ? QString() : u" "_s;
    return {withLines(first, own()->line - first, {key + gap + bytesOf(value) + match.captured(2)})};
}

/// After its last sibling, or wherever else it gets the name.
QStringList LineFile::withLineAdded(const QString &value) const
{
    static const QRegularExpression assignment(uR"((?m)^\h*(?:\[\w+\]|[\w.-]+\h*=))"_s);
    const QString separator = m_text.contains(assignment) || m_settings.isEmpty() ? u"="_s : u" "_s;
    const bool hasSections = m_text.startsWith(u'[') || m_text.contains(u"\n[");
    const QString key = hasSections ? m_name.section(u'.', 1) : m_name.section(u' ', -1);
    const QString line =
        bytesOf(value.isEmpty() && separator == u" " ? key : QString(key + separator + value)) + lineEnd();
    QStringList texts;
    for (qsizetype after = m_lines.size() - 1; after >= 0 && texts.size() < kMaxCandidates; --after) {
        const QString &previous = m_lines.at(after);
        const QString words = previous.trimmed();
        if (!words.isEmpty() && !words.startsWith(u'#')) {
            const QString indent =
                previous.first(previous.indexOf(words)) + (words.endsWith(u'{') ? u"    "_s : QString());
            texts << withLines(after + 1, 0, {indent + line});
        }
    }
    const QString header =
        hasSections ? u"[%1]%2\n"_s.arg(bytesOf(m_name.section(u'.', 0, 0)), lineEnd()) : QString();
    return texts << m_text + (m_text.isEmpty() || m_text.endsWith(u'\n') ? u""_s : u"\n"_s) + header + line
        + u'\n';
}

/// Each line that has it, with the block that it opens.
QStringList LineFile::withoutLines() const
{
    const qsizetype first = firstLineOf(*own());
    for (qsizetype last = own()->line; last <= m_lines.size() && last - first < kMaxCandidates; ++last) {
        if (const QString text = withLines(first, last - first, {}); lineValues(text)) {
            const LineFile rest(text.toLatin1(), m_name);
            return rest.own() && m_lines.size() < kMaxCandidates ? rest.withoutLines() : QStringList{text};
        }
    }
    return {};
}

/// The flags on the line of a setting come and go with it.
SettingValues without(SettingValues values, const QString &name, bool withFlags)
{
    values.removeIf([&](const SettingValues::iterator &each) {
        return each.key() == name || each.key().startsWith(name + u' ')
            || (withFlags && each.key().startsWith(u"--"));
    });
    return values;
}

/// Without a `value`, the setting is removed. `wanted` is the value as it reads back.
QStringList textsToTry(const LineFile &file, bool isFlag, const std::optional<QString> &value,
                       const QString &wanted)
{
    if (isFlag) {
        return file.withFlag(value);
    }
    if (!value) {
        return file.withoutLines();
    }
    return file.own() ? file.withWordsChanged(wanted) + file.withLineRewritten(*value)
                      : file.withLineAdded(*value);
}

} // namespace

Result<QByteArray> withLineSetting(const QByteArray &before, const TextChange &change)
{
    const QString name = change.path.value(0);
    const QString typed = QString::fromUtf8(change.to);
    const QString value = typed == u"\"\"" ? QString() : typed;
    const bool isRemoval = change.kind == TextChange::Kind::RemoveSetting;
    const bool isFlag = name.startsWith(u"--");
    const LineFile file(before, name);
    if (isRemoval && !file.own()) {
        return cannotChange("there is no setting %1", "настройки %1 нет", name);
    }
    const SettingValues old = lineValues(QString::fromLatin1(before)).value_or(SettingValues());
    const QString wanted = isRemoval ? QString() : value.isEmpty() ? u"\"\""_s : value;
    const auto isExact = [&](const QString &text) {
        const auto values = lineValues(text);
        SettingValues expected = old;
        isRemoval ? void(expected.remove(name)) : void(expected.insert(name, wanted));
        return values == expected;
    };
    // The value was typed as the whole line has it.
    const auto isOtherwiseSame = [&](const QString &text) {
        const auto values = lineValues(text);
        return values && values->contains(name) != isRemoval
            && (isRemoval || !file.own()
                || values->value(name)
                    == lineValues(u"k="_s + bytesOf(value)).value_or(SettingValues()).value(u"k"_s))
            && without(*values, name, true) == without(old, name, true);
    };
    const QStringList lines =
        textsToTry(file, isFlag, isRemoval ? std::nullopt : std::optional(value), wanted);
    const QString *found = value.contains(u'\n') ? nullptr : findIf(lines, isExact);
    if (!found && !isFlag && !value.contains(u'\n')) {
        const bool isAnyLine = isRemoval || !file.own();
        found = isAnyLine                   ? findIf(lines, isOtherwiseSame)
            : isOtherwiseSame(lines.last()) ? &lines.last()
                                            : nullptr;
    }
    if (!found) {
        return cannotChange("%1 cannot get this value by itself; replace the text instead",
                            "%1 нельзя задать это значение, не затронув остальное; замените текст", name);
    }
    return found->toLatin1();
}

} // namespace gordian
