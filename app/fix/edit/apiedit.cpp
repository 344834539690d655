// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/edit/apiedit.h"

#include "core/json.h"
#include "core/lists.h"
#include "core/text/shellquote.h"
#include "fix/edit/namededit.h"
#include "fix/edit/textedit.h"
#include "fix/edit/textposition.h"

#include <QRegularExpression>

namespace gordian {

namespace {

using namespace Qt::StringLiterals;

/// The agent drops trailing newlines, which belong to a text.
constexpr QByteArrayView kEndOfField = "<end>";

/// The marks of Helm, Argo CD, Flux, the k3s deploy controller and operators.
/// https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/
constexpr auto kManagerQuery =
    R"({.metadata.labels.app\.kubernetes\.io/managed-by} {.metadata.annotations.argocd\.argoproj\.io/tracking-id} )"
    R"({.metadata.labels.kustomize\.toolkit\.fluxcd\.io/name} {.metadata.annotations.objectset\.rio\.cattle\.io/owner-name} )"
    R"({.metadata.ownerReferences[*].kind})";

QString kubectlCall(const Action &action, const QString &verb)
{
    QStringList names = action.apiObject.split(u'/');
    const QString inNamespace = names.size() > 2 ? u" -n "_s + names.takeFirst() : QString();
    return u"%1%2 %3 %4"_s.arg(action.command.trimmed(), inNamespace, verb, names.join(u'/'));
}

/// "[NAME]" or "[INDEX]" in the path of a named edit.
bool isSelector(const QString &key)
{
    return key.startsWith(u'[');
}

QString selected(const QString &selector)
{
    return selector.sliced(1).chopped(1);
}

/// An item is added or removed by replacing its list, since it has no stable path.
QStringList fieldOfAction(const Action &action)
{
    const QStringList path = action.changes.value(0).path;
    return !action.field.isEmpty()                   ? action.field
        : !path.isEmpty() && isSelector(path.last()) ? path.first(path.size() - 1)
                                                     : path;
}

/// The position of the item that `selector` names among `names`, or -1.
qsizetype positionOf(const QString &selector, const QStringList &names)
{
    bool isNumber = false;
    const qsizetype index = selected(selector).toLongLong(&isNumber);
    return isNumber && !names.contains(selected(selector)) ? (index >= 0 && index < names.size() ? index : -1)
                                                           : names.indexOf(selected(selector));
}

QString jsonPathOf(const QStringList &field)
{
    QString path;
    for (QString key : field) {
        static const QRegularExpression index(u"^\\d+$"_s);
        path += key.contains(index) ? u"[%1]"_s.arg(key) : QString(u'.' + key.replace(u'.', u"\\."_s));
    }
    return u'{' + path + u'}';
}

/// RFC 6901
QString jsonPointerOf(const QStringList &field)
{
    QString pointer;
    for (QString key : field) {
        pointer += u'/' + key.replace(u'~', u"~0"_s).replace(u'/', u"~1"_s);
    }
    return pointer;
}

/// An object stands for any that has its members.
bool matchesItem(const Json &wanted, const Json &item)
{
    return wanted.is_object() ? std::ranges::all_of(
               jsonMembers(wanted),
               [&](const auto &member) { return valueAt(item, member.first) == member.second; })
                              : wanted == item;
}

/// A port may be a name or a number, while labels, arguments and quantities are always strings.
Json typedField(const QString &text, const Json &before, const QStringList &path)
{
    static const QRegularExpression either(u"(?:[pP]ort|Unavailable|Available|Surge)$"_s);
    static const QRegularExpression strings(
        u"\\b(?:labels|annotations|data|[a-z]*[sS]elector|matchLabels|requests|limits|hard) \\S+$| value$"_s);
    const bool isText =
        !path.last().contains(either) && (before.is_string() || path.join(u' ').contains(strings));
    const Json parsed = parseJson(text.toUtf8()).value_or(Json(text));
    if (before.is_array() && !parsed.is_array()) {
        return text.split(u", "_s);
    }
    const bool isWhole = parsed.is_structured() && !before.is_string() && path.first() != u"data"
        && !path.contains(u"annotations");
    return isText && !isWhole ? Json(text) : parsed;
}

Result<Json> changedByName(const Json &before, const TextChange &change)
{
    const bool isRemoval = change.kind == TextChange::Kind::RemoveSetting;
    const QString text = QString::fromUtf8(change.to);
    if (!isSelector(change.path.last())) {
        return isRemoval ? Json() : typedField(text, before, change.path);
    }
    Json::array_t items = jsonItems(before);
    const qsizetype at = positionOf(change.path.last(), mapped(items, [](const Json &item) {
                                        return QString(textAt(item, "name") + textAt(item, "key"));
                                    }));
    if (isRemoval && at >= 0) {
        items.erase(items.begin() + at);
    } else if (!isRemoval) {
        const Json item = typedField(text, at < 0 ? Json() : items.at(std::size_t(at)), change.path);
        (at < 0 ? items.emplace_back() : items.at(std::size_t(at))) = item;
    }
    return items.empty() ? Json() : Json(items);
}

/// Null is an absent field. The API server does not store an empty list.
Result<Json> changedValue(const Json &before, const TextChange &change)
{
    using enum TextChange::Kind;
    if (isNamedEdit(change)) {
        return changedByName(before, change);
    }
    const Result<Json> value = change.kind == Remove ? Json() : parseJson(change.to);
    if (!value || change.kind == Set || change.kind == Remove) {
        return value;
    }
    Json::array_t items = jsonItems(before);
    const auto isIt = [&](const Json &item) { return matchesItem(*value, item); };
    if (change.kind == RemoveItem) {
        std::erase_if(items, isIt);
    } else if (std::ranges::none_of(items, isIt)) {
        items.push_back(*value);
    }
    return items.empty() ? Json() : Json(items);
}

Result<Json> changedText(const QByteArray &before, const Action &action)
{
    const auto after = edited(before, formatFor(action, action.field.last(), before), action.changes);
    if (!after && after.error().code != ErrorCode::NothingToDo) {
        return failure(ErrorCode::CannotEdit, after.error().detail, after.error().context);
    }
    return Json(after.value_or(before).toStdString());
}

QByteArray shownValue(const Json &value)
{
    return value.is_null()  ? QByteArray()
        : value.is_string() ? QByteArray(jsonText(value).toUtf8().trimmed() + '\n')
                            : indentedJson(value);
}

/// Without `to`, it only tests.
QString patchCommand(const Action &action, const QString &uid, const Json &from, const Json *to)
{
    const QString pointer = jsonPointerOf(fieldOfAction(action));
    Json patch = Json::array({{{"op", "test"}, {"path", "/metadata/uid"}, {"value", uid}},
                              {{"op", "test"}, {"path", pointer}, {"value", from}}});
    if (to) {
        patch.push_back(
            to->is_null()
                ? Json{{"op", "remove"}, {"path", pointer}}
                : Json{{"op", from.is_null() ? "add" : "replace"}, {"path", pointer}, {"value", *to}});
    }
    // The paths in a command must belong to root, and these are only data. kubectl reads the patch as YAML,
    // which lacks JSON's short escape for a slash.
    const QString text = QString::fromUtf8(compactJson(patch)).replace(u'/', u"\\u002f"_s);
    return kubectlCall(action, u"patch"_s) + u" --type json -p "_s + shellQuoted(text);
}

LocalizedText withManagerWarning(LocalizedText risk, const QString &manager)
{
    static const Labels warning{
        {u"en"_s,
         u"This object is managed by {manager}, which may overwrite the change. Make it there too."_s},
        {u"ru"_s,
         u"Этим объектом управляет {manager}, и изменение может быть перезаписано. Внесите его и там."_s}};
    for (const auto &[language, text] : warning.asKeyValueRange()) {
        risk.byLanguage[language] = QString(risk.byLanguage.value(language) + u' ' + text).trimmed();
    }
    return risk.with(u"manager"_s, manager);
}

PlannedAction asCommand(const Action &action, const QString &uid, const Json &before, const Json &after)
{
    const QString dryRun = u" --dry-run=server"_s;
    const QString patch = patchCommand(action, uid, before, &after);
    PlannedAction planned;
    planned.action = action;
    planned.action.kind = Action::Kind::Command;
    planned.action.changes.clear();
    planned.action.check =
        (action.check.isEmpty() ? QString() : u"(\n%1\n) &&\n"_s.arg(action.check)) + patch + dryRun;
    planned.action.command = u"%1 -o yaml >\"$KEEP/%2.yaml\" &&\n%3"_s.arg(
        kubectlCall(action, u"get"_s), QString(action.apiObject).replace(u'/', u'.'), patch);
    // The undo also runs after a patch that failed.
    planned.action.undo = u"%1 >/dev/null 2>&1 ||\n%2"_s.arg(
        patchCommand(action, uid, before, nullptr) + dryRun, patchCommand(action, uid, after, &before));
    // The API server drops most fields that are false, 0 or empty.
    if (!before.is_null() && (after == false || after == 0 || after == "")) {
        planned.action.undo += u" ||\n"_s + patchCommand(action, uid, Json(), &before);
    }
    planned.isDone = before == after;
    planned.before = shownValue(before);
    planned.after = shownValue(after);
    planned.diff = unifiedDiff(planned.before, planned.after,
                               action.apiObject + u' ' + fieldOfAction(action).join(u'.'));
    return planned;
}

} // namespace

QString apiItemsQueryOf(const Action &action)
{
    const QStringList field = fieldOfAction(action);
    const int first = indexWhere(field, isSelector);
    if (first < 0) {
        return {};
    }
    const QString list = jsonPathOf(field.first(first)).sliced(1).chopped(1);
    return kubectlCall(action, u"get"_s) + u" -o "_s
        + shellQuoted(u"jsonpath={range %1[*]}{.name}{.key},{end}"_s.arg(list));
}

Result<Action> withItemResolved(Action action, const QByteArray &output)
{
    QStringList &path = action.changes.first().path;
    const int first = indexWhere(path, isSelector);
    QStringList names = QString::fromUtf8(output).trimmed().split(u',');
    names.removeLast();
    const qsizetype position = positionOf(path.at(first), names);
    if (position < 0) {
        return cannotChange("there is no item %1", "элемента %1 нет",
                            path.first(first).join(u'.') + path.at(first));
    }
    path[first] = QString::number(position);
    return action;
}

QString apiOutputFormatOf(const Action &action)
{
    return (action.field.isEmpty() ? u"jsonpath-as-json="_s : u"jsonpath="_s)
        + jsonPathOf(fieldOfAction(action));
}

QString apiQueryOf(const Action &action)
{
    const QString get = kubectlCall(action, u"get"_s) + u" -o "_s;
    return get + shellQuoted(uR"(jsonpath={.metadata.uid} %1{"\n"})"_s.arg(QLatin1String(kManagerQuery)))
        + u" && "_s + get + shellQuoted(apiOutputFormatOf(action)) + u" && echo "_s
        + shellQuoted(QString::fromLatin1(kEndOfField));
}

Result<PlannedAction> plannedApiEdit(const Action &action, const QByteArray &output)
{
    static const QRegularExpression header(uR"(\A([0-9a-f-]{36})(?: (.{1,200}))?\z)"_s);
    const qsizetype begin = output.indexOf('\n') + 1;
    const qsizetype end = output.lastIndexOf(kEndOfField);
    const auto object = header.match(QString::fromUtf8(output.left(begin)).simplified());
    const QByteArray field = output.mid(begin, end - begin);
    // A secret was redacted on the node, and the patch would store its placeholder.
    if (!object.hasMatch() || end < begin || field.contains("withheld")) {
        return failure(ErrorCode::Malformed, fieldOfAction(action).join(u'.'));
    }
    const bool isText = !action.field.isEmpty();
    // An absent key prints as an empty one, and must not be tested for as such.
    const Result<Json> before = isText ? (field.isEmpty() ? Json() : Json(field.toStdString()))
                                       : parseJson(field).transform([](const Json &all) {
                                             return jsonItems(all).empty() ? Json() : all.front();
                                         });
    return before
        .and_then([&](const Json &value) {
            return isText ? changedText(field, action) : changedValue(value, action.changes.value(0));
        })
        .transform([&](const Json &after) {
            PlannedAction planned = asCommand(action, object.captured(1), *before, after);
            if (object.hasCaptured(2)) {
                planned.action.risk = withManagerWarning(action.risk, object.captured(2));
            }
            return planned;
        });
}

} // namespace gordian
