// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/edit/namededit.h"

#include "core/lists.h"
#include "fix/edit/textposition.h"
#include "state/configfile.h"
#include "state/revertedtext.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

using Kind = TextChange::Kind;

constexpr int kMaxOccurrences = 300; // of a key, each of which costs a parse

QVector<FileSetting> settingsIn(TextFormat format, const QByteArray &text)
{
    return settingsOfText(format, text).value_or(FileSettings()).all;
}

QStringList sortedValues(const QVector<FileSetting> &settings)
{
    QStringList values = mapped(settings, &FileSetting::value);
    values.sort();
    return values;
}

/// Knows no syntax: it tries each occurrence of the key, and parses the result.
Result<QByteArray> withKeyRenamed(const QByteArray &before, TextFormat format, const TextChange &change)
{
    const QString name = change.path.value(0);
    // A key can have dots, as memory.available does.
    const QByteArray key = name.section(u'.', -1 - change.to.count('.')).section(u' ', -1).toUtf8();
    const QString renamed = name.chopped(QString::fromUtf8(key).size()) + QString::fromUtf8(change.to);
    const auto has = [](const QVector<FileSetting> &settings, const QString &wanted) {
        return std::ranges::any_of(settings,
                                   [&](const FileSetting &each) { return isWithin(each.name, wanted); });
    };
    const QVector<FileSetting> old = settingsIn(format, before);
    if (!has(old, name) || key.isEmpty()) {
        return has(old, renamed) ? failure(ErrorCode::NothingToDo)
                                 : cannotChange("there is no setting %1", "настройки %1 нет", name);
    }
    // The last of two flags would silently win.
    if (renamed.startsWith(u"--") && has(old, renamed)) {
        return cannotChange("%1 is already set; remove one of the two instead",
                            "%1 уже задан; вместо этого удалите один из двух флагов", renamed);
    }
    qsizetype at = before.indexOf(key);
    for (int tried = 0; at >= 0 && tried < kMaxOccurrences; ++tried, at = before.indexOf(key, at + 1)) {
        QByteArray after = QByteArray(before).replace(at, key.size(), change.to);
        const QVector<FileSetting> now = settingsIn(format, after);
        // An item of a list is called by its name, so that key moves its siblings.
        const bool hasArrived = has(now, renamed) || change.to == "name" || change.to == "type";
        if (!has(now, name) && hasArrived
            && (sortedValues(now) == sortedValues(old) || change.to == "type")) {
            return after;
        }
    }
    return cannotChange("%1 cannot be renamed by itself", "%1 нельзя переименовать, не затронув остальное",
                        name);
}

/// For a file that only the value of the setting `name` makes invalid, as treu does in JSON: the text with a
/// number in its place.
std::optional<QByteArray> withValueMended(const QByteArray &before, TextFormat format, const QString &name)
{
    const QByteArray number = "918273645";
    const QRegularExpression setting(
        uR"(%1["']?[ \t]*[:=][ \t]*\K[^,{}\[\]#\r\n]*?(?=[ \t]*(?:[,}\]#\r\n]|\z)))"_s.arg(
            QRegularExpression::escape(name.section(u'.', -1))));
    const QString text = QString::fromLatin1(before); // so that an offset counts bytes
    int tried = 0;
    for (auto each = setting.globalMatch(text); each.hasNext() && tried < kMaxOccurrences; ++tried) {
        const QRegularExpressionMatch value = each.next();
        QByteArray after = QByteArray(before).replace(value.capturedStart(), value.capturedLength(), number);
        const QVector<FileSetting> now = settingsIn(format, after);
        if (const FileSetting *found = findBy(now, name, &FileSetting::name);
            found && found->value.toLatin1() == number) {
            return after;
        }
    }
    return std::nullopt;
}

Result<QByteArray> withTextReplaced(const QByteArray &before, const TextChange &change)
{
    const QByteArray old = change.pattern.toUtf8();
    if (old.isEmpty() || before.count(old) != 1) {
        return cannotChange("the text to replace must occur once, and occurs %1 times",
                            "заменяемый текст должен встречаться один раз, а вхождений: %1",
                            QString::number(old.isEmpty() ? 0 : before.count(old)));
    }
    return QByteArray(before).replace(old, change.to);
}

/// Every generated setting gets its value back. Other settings and comments stay if they can be told from
/// the damage.
QByteArray regenerated(const QByteArray &before, TextFormat format, const QByteArray &generated)
{
    // A line without its end may be all that is left of a setting.
    const QByteArray whole = before.first(before.lastIndexOf('\n') + 1);
    const QStringList names = mapped(settingsIn(format, generated), &FileSetting::name);
    const auto merged = withSettingsReverted(whole, generated, format, names);
    return merged ? *merged : merged.error().code == ErrorCode::NothingToDo ? whole : generated;
}

Result<QByteArray> unchecked(const QByteArray &before, TextFormat format, const TextChange &change)
{
    switch (change.kind) {
    case Kind::ReplaceText:
        return withTextReplaced(before, change);
    case Kind::Rewrite:
        return change.to;
    case Kind::Regenerate:
        return regenerated(before, format, change.to);
    default:
        break;
    }
    if (!settingsOfText(format, before)) {
        if (const auto mended = change.kind == Kind::SetSetting
                ? withValueMended(before, format, change.path.value(0))
                : std::nullopt) {
            return unchecked(*mended, format, change);
        }
        return cannotChange(
            "the file cannot be parsed, so %1 cannot be found; replace the damaged text instead",
            "файл не разбирается, поэтому %1 не найти; замените повреждённый текст", change.path.value(0));
    }
    if (change.kind == Kind::RenameSetting) {
        return withKeyRenamed(before, format, change);
    }
    return format == TextFormat::Lines ? withLineSetting(before, change)
                                       : withTreeSetting(before, format, change);
}

} // namespace

TextFormat formatFor(const Action &action, const QString &name, const QByteArray &text)
{
    const TextChange change = action.changes.value(0);
    const bool bringsText =
        change.kind == Kind::Rewrite || change.kind == Kind::Regenerate || change.kind == Kind::Revert;
    if (!isNamedEdit(change) && change.kind != Kind::Revert) {
        return action.format;
    }
    // A damaged file may have lost what shows its format, and a new text must not get around it.
    const TextFormat own = formatOfFile(name, text);
    return own == TextFormat::Lines && bringsText ? formatOfFile(name, change.to) : own;
}

Result<void> checkSyntax(const QByteArray &text, TextFormat format)
{
    const QString syntax = QStringList{u"TOML"_s, u"YAML"_s, u"{ }"_s, u"JSON"_s}.at(int(format));
    if (text.trimmed().isEmpty()) {
        return cannotChange("the result would be empty%1; remove the file instead",
                            "результат будет пустым%1; вместо этого удалите файл", {});
    }
    if (text.count("-----BEGIN ") != text.count("-----END ")) {
        return cannotChange("the result would not be valid %1", "результат не будет корректным %1", u"PEM"_s);
    }
    if (!settingsOfText(format, text)) {
        return format == TextFormat::Lines
            ? cannotChange("the braces %1 of the result would not match",
                           "скобки %1 в результате не будут парными", syntax)
            : cannotChange("the result would not be valid %1", "результат не будет корректным %1", syntax);
    }
    return {};
}

Result<QByteArray> editedByName(const QByteArray &before, TextFormat format, const TextChange &change)
{
    return unchecked(before, format, change).and_then([&](const QByteArray &after) -> Result<QByteArray> {
        if (after == before) {
            return failure(ErrorCode::NothingToDo);
        }
        // The node puts a secret back only where it was.
        if (after.count("withheld") > before.count("withheld")) {
            return cannotChange("the word %1 stands for a secret that Gordian has not read",
                                "слово %1 заменяет секрет, который Gordian не читал", u"withheld"_s);
        }
        // The last setting of a drop-in may go.
        const bool isEmptied = change.kind == Kind::RemoveSetting && after.trimmed().isEmpty();
        return isEmptied ? after : checkSyntax(after, format).transform([&] { return after; });
    });
}

} // namespace gordian
