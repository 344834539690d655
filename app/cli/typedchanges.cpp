// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/typedchanges.h"

#include "cli/clitext.h"
#include "core/json.h"
#include "remedy/changejson.h"

#include <QFile>
#include <QStringDecoder>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

std::expected<QString, QString> textOfFile(const QString &path, const Phrases &phrases)
{
    constexpr qint64 kMaxBytes = 512LL * 1024;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return std::unexpected(
            phrases.error({ErrorCode::FileNotReadable, file.errorString(), {{u"path"_s, path}}}));
    }
    const QByteArray bytes = file.read(kMaxBytes + 1);
    QStringDecoder decoder(QStringConverter::encodingForData(bytes).value_or(QStringConverter::Utf8));
    QString text = decoder(bytes);
    if (bytes.size() > kMaxBytes || decoder.hasError() || text.contains(QChar::Null)) {
        return std::unexpected(CliText::tr("%1 must be UTF-8 text of at most 512 KB").arg(path));
    }
    // No program on a node expects the line ends of an editor on Windows.
    return text.replace(u"\r\n"_s, u"\n"_s);
}

std::expected<Change, QString> typedChange(Labels options, const Phrases &phrases)
{
    if (options.contains(u"file"_s)) {
        if (options.contains(u"value"_s)) {
            return std::unexpected(
                CliText::tr("%1 and %2 are mutually exclusive").arg(u"--to"_s, u"--to-file"_s));
        }
        const auto text = textOfFile(options.take(u"file"_s), phrases);
        if (!text) {
            return std::unexpected(text.error());
        }
        const bool isOneLine = options.value(u"kind"_s) != u"file" && !text->trimmed().contains(u'\n');
        options.insert(u"value"_s, isOneLine ? text->trimmed() : *text);
    }
    if (options.contains(u"current"_s) != (options.value(u"operation"_s) == u"replace")) {
        return std::unexpected(CliText::tr("--old and --do replace go together"));
    }
    Json json = Json::object();
    for (const auto &[key, value] : options.asKeyValueRange()) {
        json[key.toStdString()] = value;
    }
    return changeFromJson(json).transform_error(
        [&](const LocalizedText &why) { return why.in(phrases.language()); });
}

} // namespace

std::expected<QVector<Change>, QString> typedChanges(const QVector<Labels> &options, const Phrases &phrases)
{
    QVector<Change> changes;
    for (const Labels &each : options) {
        const auto change = typedChange(each, phrases);
        if (!change) {
            return std::unexpected(change.error());
        }
        changes << *change;
    }
    return changes;
}

} // namespace gordian
