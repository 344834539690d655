// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/resources/resource.h"

#include "core/lists.h"
#include "remedy/changetext.h"
#include "remedy/resources/resourceparts.h"

#include <QCryptographicHash>
#include <QFile>
#include <QRegularExpression>

// Qt requires this to be outside any namespace.
static void initRemedyScripts() // NOLINT(misc-use-anonymous-namespace)
{
    Q_INIT_RESOURCE(remedy_script);
}

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

struct ResourceOfKind {
    ObjectKind kind;
    QVector<Operation> operations;
    StepsOrMistake (*steps)(const Change &, const ChangeSite &);
};

const QVector<ResourceOfKind> &resources()
{
    using enum Operation;
    static const QVector<ResourceOfKind> all{
        {ObjectKind::Setting, {Set, Remove, Rename, Regenerate, Revert}, resource::forSetting},
        {ObjectKind::Flag, {Set, Remove, Rename, Regenerate, Revert}, resource::forSetting},
        {ObjectKind::File,
         {Replace, Set, Remove, Move, Copy, Fetch, Mode, Reinstall, Regenerate, Revert},
         resource::forFile},
        {ObjectKind::Unit, {Set, Restart}, resource::forUnit},
        {ObjectKind::Sysctl, {Set}, resource::forSysctl},
        {ObjectKind::Module, {Set, Remove}, resource::forModule},
        {ObjectKind::Mount, {Set, Remove}, resource::forMount},
        {ObjectKind::Image, {Set, Copy}, resource::forImage},
        {ObjectKind::Link, {Set}, resource::forLink},
        {ObjectKind::Route, {Remove, Set}, resource::forRoute},
        {ObjectKind::Rule, {Remove, Set}, resource::forRule},
        {ObjectKind::ApiField, {Set, Remove, Revert}, resource::forApiField},
        {ObjectKind::ApiObject, {Set, Remove, Restart, Undo, Regenerate}, resource::forApiObject}};
    return all;
}

} // namespace

QVector<ObjectKind> changeableKinds()
{
    return mapped(resources(), &ResourceOfKind::kind);
}

QVector<Operation> operationsOn(ObjectKind kind)
{
    const ResourceOfKind *resource = findBy(resources(), kind, &ResourceOfKind::kind);
    return resource ? resource->operations : QVector<Operation>();
}

LocalizedText unsupportedOperation(ObjectKind kind, const QString &operation)
{
    const QStringList names =
        mapped(operationsOn(kind), [](Operation each) { return QString(nameOf(each)); });
    return bilingual(
        "The kind {kind} has no operation “{operation}”. Its operations are: {names}.",
        "У вида {kind} нет операции «{operation}». Его операции: {names}.",
        {{u"kind"_s, nameOf(kind)}, {u"operation"_s, operation}, {u"names"_s, names.join(u", ")}});
}

StepsOrMistake stepsFor(const Change &change, const ChangeSite &site)
{
    constexpr qsizetype kMaxNameLength = 1000;
    constexpr qsizetype kMaxValueLength = 512 * 1024; // the agent reads back 1 MB
    if (!operationsOn(change.object.kind).contains(change.operation)) {
        return std::unexpected(unsupportedOperation(change.object.kind, nameOf(change.operation)));
    }
    if (change.object.name.size() > kMaxNameLength
        || !resource::matches(change.object.name, R"([^\x00-\x1f]+)")) {
        return resource::invalidName(change);
    }
    if (change.value.size() > kMaxValueLength || change.value.contains(QChar::Null)) {
        return resource::mistake(change, "The value for {name} must be text of at most 512 KB.",
                                 "Значение для {name} должно быть текстом не больше 512 КБ.");
    }
    // Replacing a text with nothing removes it.
    if (change.value.isEmpty() == takesValue(change.operation) && change.operation != Operation::Replace
        && change.operation != Operation::Revert) {
        return change.value.isEmpty()
            ? resource::mistake(change, "The new value for {name} is missing. An empty one is written \"\".",
                                "Не указано новое значение для {name}. Пустое записывается как \"\".")
            : resource::mistake(change, "This operation on {name} takes no value.",
                                "Эта операция с {name} не принимает значения.");
    }
    return findBy(resources(), change.object.kind, &ResourceOfKind::kind)
        ->steps(change, site)
        .transform([&](ResourceSteps steps) {
            for (Action &action : steps.actions) {
                if (action.text.isEmpty()) {
                    action.text =
                        joined(joined(titleOf(change), " (", sourceOf(change)), "", bilingual(").", ")."));
                }
            }
            return steps;
        });
}

namespace resource {

QString script(const char *name, const ChangeSite &site)
{
    static const QRegularExpression comment(uR"((?m)^ *#.*\n)"_s);
    initRemedyScripts();
    QFile file(u":/gordian/remedy/%1.sh"_s.arg(QLatin1String(name)));
    const QString text = QString::fromUtf8(file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray());
    return site.distribution.filled(QString(text).remove(comment)).trimmed() + u'\n';
}

Action command(const QString &run, const QString &undo)
{
    Action action;
    action.command = run;
    action.undo = undo;
    return action;
}

QString keptFile(const Change &change)
{
    constexpr int kDigits = 12;
    const QByteArray identity = QString(change.object.in + u' ' + change.object.name).toUtf8();
    return u"\"$KEEP/change-%1\""_s.arg(
        QLatin1String(QCryptographicHash::hash(identity, QCryptographicHash::Sha256).toHex().left(kDigits)));
}

std::unexpected<LocalizedText> mistake(const Change &change, const char *english, const char *russian)
{
    constexpr qsizetype kMaxShown = 200;
    return std::unexpected(bilingual(english, russian,
                                     {{u"name"_s, change.object.name.left(kMaxShown)},
                                      {u"in"_s, change.container().left(kMaxShown)},
                                      {u"kind"_s, nameOf(change.object.kind)},
                                      {u"value"_s, change.value.left(kMaxShown)}}));
}

std::unexpected<LocalizedText> invalidName(const Change &change)
{
    return mistake(change, "“{name}” is not a valid name for the kind {kind}.",
                   "«{name}» — недопустимое имя для вида {kind}.");
}

std::unexpected<LocalizedText> invalidValue(const Change &change, const char *allowed)
{
    return std::unexpected(mistake(change, "“{value}” is not a valid value for {name}. Expected: {allowed}.",
                                   "«{value}» — недопустимое значение для {name}. Ожидается: {allowed}.")
                               .error()
                               .with(u"allowed"_s, QString::fromUtf8(allowed)));
}

bool matches(const QString &text, const char *pattern)
{
    return text.contains(QRegularExpression(QRegularExpression::anchoredPattern(QLatin1String(pattern))));
}

} // namespace resource

} // namespace gordian
