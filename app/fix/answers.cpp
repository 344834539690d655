// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/answers.h"

#include "core/fixing/templates.h"
#include "core/lists.h"

#include <QFile>
#include <QRegularExpression>

namespace gordian {

namespace {

constexpr qint64 kMaxFileBytes = 1024 * 1024; // what the agent can read back

Result<QString> contentsOf(const QString &path)
{
    QFile file(path);
    const Labels context{{QStringLiteral("path"), path}};
    if (!file.open(QIODevice::ReadOnly)) {
        return failure(ErrorCode::FileNotReadable, file.errorString(), context);
    }
    const QByteArray bytes = file.read(kMaxFileBytes + 1);
    if (bytes.size() > kMaxFileBytes) {
        return failure(ErrorCode::TooLarge, path, context);
    }
    return QString::fromUtf8(bytes);
}

/// It needs no quotes in a command, in JSON or in a configuration file, and cannot be read as an option.
bool isPlainAnswer(const QString &answer)
{
    static const QRegularExpression plain(QStringLiteral(R"(\A(?!-)[A-Za-z0-9_@%+=:,./-]+\z)"));
    return answer.contains(plain);
}

void insertAnswer(Fix &fix, const FixOption &option, const QString &answer, const QString &value)
{
    const QString name = placeholderOf(option);
    const QString placeholder = u'{' + name + u'}';
    for (Action &action : fix.actions) {
        action.text.values.insert(name, answer);
        action.risk.values.insert(name, answer);
        if (option.isFile) {
            // A pack ends the content of a file with a newline, and so does the user's file.
            action.content.replace(placeholder.toUtf8(), value.trimmed().toUtf8());
        } else {
            rewriteTemplates(action, [&](QString &text) { text.replace(placeholder, value); });
        }
    }
    if (!option.isFile) {
        fix.verification.command.replace(placeholder, value);
        fix.verification.says.values.insert(name, value);
        fix.pathValues +=
            value.startsWith(u'/') || value.contains(u"..") ? QStringList{value} : QStringList();
    }
}

} // namespace

Labels withKnownValues(const QVector<FixOption> &options, Labels answers)
{
    for (const FixOption &option : options) {
        if (!option.value.isEmpty() && answers.value(option.id).isEmpty()) {
            answers.insert(option.id, option.value);
        }
    }
    return answers;
}

Result<QString> valueOfAnswer(const FixOption &option, const QString &answer)
{
    if (option.isSecret && option.accepts(answer)) {
        return QString(kSecretFile);
    }
    const Result<QString> value = option.isFile && !answer.isEmpty() ? contentsOf(answer) : answer;
    if (value && !(option.accepts(*value) && (option.isFile || answer.isEmpty() || isPlainAnswer(answer)))) {
        return failure(ErrorCode::InvalidAnswer, option.id,
                       {{QStringLiteral("path"), option.isSecret ? QString() : answer}});
    }
    return value;
}

Secret secretAnswer(const QVector<FixOption> &options, const Labels &answers)
{
    const FixOption *option = findBy(options, true, &FixOption::isSecret);
    return option ? Secret(answers.value(option->id).toUtf8()) : Secret();
}

Result<Fix> answered(Fix fix, const Labels &answers)
{
    const QVector<FixOption> options = std::exchange(fix.options, {});
    const Labels all = withKnownValues(options, answers);
    for (const FixOption &option : options) {
        const auto value = valueOfAnswer(option, all.value(option.id));
        if (!value) {
            return std::unexpected<Error>(value.error());
        }
        insertAnswer(fix, option, option.isSecret ? *value : all.value(option.id), *value);
    }
    return fix;
}

} // namespace gordian
