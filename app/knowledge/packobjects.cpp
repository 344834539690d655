// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The part of the loader that reads what a cause points to, the values that repair it, and what its fix has
// to ask.

#include "core/lists.h"
#include "knowledge/expressionreader.h"
#include "knowledge/packloader.h"

#include <QRegularExpression>

namespace gordian {

namespace {

/// The value of `key`, which is one record or a list of them.
QVector<Cursor> oneOrMore(const Cursor &at, const char *key)
{
    return at.has(key) && !at.child(key).json().is_array() ? QList{at.child(key)} : at.items(key);
}

/// `otherKeys` are read by the caller.
ObjectRef readObject(const Cursor &at, const QStringList &otherKeys)
{
    ObjectRef object;
    if (!at.json().is_object()) {
        at.error(QStringLiteral("must be an object"));
        return object;
    }
    for (const auto &member : at.json().items()) {
        const auto kind = std::ranges::find(kObjectKindNames, member.key());
        if (kind != kObjectKindNames.cend() && object.kind == ObjectKind::None) {
            object = {ObjectKind(kind - kObjectKindNames.cbegin()), at.text(*kind), at.text("in")};
        } else if (const QString key = QString::fromStdString(member.key());
                   key != u"in" && !otherKeys.contains(key)) {
            at.error(QStringLiteral("unknown key or second kind \"%1\"").arg(key));
        }
    }
    if (object.kind == ObjectKind::None) {
        at.error(QStringLiteral("needs the kind of the object as a key, such as \"file\" or \"flag\""));
    }
    return object;
}

/// The same.
Fault readFault(const Cursor &at, const QStringList &otherKeys)
{
    const ObjectRef object = readObject(at, otherKeys + QStringLiteral("actual expected from").split(u' '));
    return at.json().is_object()
        ? Fault{object, at.text("actual"), at.text("expected"), at.text("from"), {}, {}}
        : Fault();
}

QString textsOf(const Fault &fault)
{
    return QStringList{fault.object.name, fault.object.in, fault.actual, fault.expected, fault.expectedFrom}
        .join(u' ');
}

} // namespace

LocalizedText TemplateReader::sentence(const Cursor &at, const char *key, Presence presence,
                                       const QVector<ExpressionPtr> &conditions)
{
    LocalizedText text = at.local(key, presence);
    m_catalogs.translate(text, m_record, at.child(key).place(), m_problems);
    if (!text.isEmpty()) {
        m_notes.texts.append({text, at.child(key).place(), conditions});
    }
    return text;
}

ExpressionPtr TemplateReader::conditionOf(const Cursor &at)
{
    return at.has("if") ? readExpression(at.child("if"), m_notes.references) : nullptr;
}

QString TemplateReader::componentOf(const Cursor &at)
{
    return at.has("component")
        ? readReference(at, "component", Reference::Kind::Component, m_notes.references)
        : QString();
}

void TemplateReader::notePlaceholders(const QString &text, const Cursor &at,
                                      const QVector<ExpressionPtr> &conditions)
{
    m_notes.texts.append({{{{QStringLiteral("en"), text}}, {}}, at.place(), conditions});
}

QVector<ObjectRule> TemplateReader::readObjects(const Cursor &at, QVector<ExpressionPtr> conditions)
{
    QVector<ObjectRule> objects;
    for (const Cursor &item : oneOrMore(at, "object")) {
        ObjectRule &object = objects.emplace_back();
        object.fault = readFault(item, QStringLiteral("if component sentence").split(u' '));
        object.condition = conditionOf(item);
        conditions.append(object.condition);
        object.component = componentOf(item);
        object.sentence = sentence(item, "sentence", Presence::Optional, conditions);
        notePlaceholders(textsOf(object.fault), item, conditions);
    }
    return objects;
}

QVector<ObjectRule> TemplateReader::readErrorObjects(const Cursor &at, const QStringList &groups)
{
    static const QRegularExpression placeholder(QStringLiteral(R"(\{(\w+)\})"));
    QVector<ObjectRule> objects;
    for (const Cursor &item : oneOrMore(at, "object")) {
        ObjectRule &object = objects.emplace_back();
        object.fault = readFault(item, {QStringLiteral("component")});
        object.component = componentOf(item);
        for (const QRegularExpressionMatch &match : placeholder.globalMatch(textsOf(object.fault))) {
            if (!groups.contains(match.captured(1)) && match.captured(1) != u"object") {
                item.error(QStringLiteral("%1 is not a group in \"line\"").arg(match.captured()));
            }
        }
    }
    return objects;
}

ChangeRule TemplateReader::readChange(const Cursor &at, QVector<ExpressionPtr> conditions)
{
    Change change{{}, readObject(at, QStringLiteral("if do to old").split(u' '))};
    if (!at.json().is_object()) {
        return {};
    }
    // A revert needs a reference, and a fetch a peer.
    const QStringList operations =
        mapped(kOperationNames, [](const char *each) { return QString::fromLatin1(each); });
    const QString correct = QStringLiteral("correct");
    QStringList allowed = operations + QStringList{correct};
    allowed.removeIf([](const QString &each) { return each == u"revert" || each == u"fetch"; });
    const QString operation = at.oneOf("do", allowed, operations.first());
    change.operation = operation == correct ? Operation::Rename : Operation(operations.indexOf(operation));
    change.value = at.text("to");
    change.current = at.text("old");
    change.source = ValueSource::Rule;
    const bool needsValue = operation != correct && takesValue(change.operation);
    if (change.value.isEmpty() == needsValue && change.operation != Operation::Replace) {
        at.error(QStringLiteral("\"%1\" %2 \"to\"").arg(operation, needsValue ? u"needs" : u"takes no"));
    }
    conditions.append(conditionOf(at));
    notePlaceholders(
        QStringList{change.object.name, change.object.in, change.value, change.current}.join(u' '), at,
        conditions);
    return {conditions.last(), change};
}

QVector<RepairRule> TemplateReader::readRepairs(const Cursor &at, const QVector<ExpressionPtr> &conditions)
{
    QVector<RepairRule> repairs;
    for (const Cursor &item : oneOrMore(at, "repair")) {
        RepairRule &repair = repairs.emplace_back();
        if (!item.json().is_object() || !item.has("changes")) { // a single change
            ChangeRule only = readChange(item, conditions);
            repair.condition = std::exchange(only.condition, {});
            repair.changes = {only};
        } else if (item.object({"if", "changes"})) {
            repair.condition = conditionOf(item);
            for (const Cursor &each : item.items("changes")) {
                repair.changes << readChange(each, conditions + QVector{repair.condition});
            }
        }
    }
    return repairs;
}

QVector<Fault> readObjectSelectors(const Cursor &at)
{
    QVector<Fault> selectors;
    for (const Cursor &item : oneOrMore(at, "objects")) {
        selectors.append(readFault(item, {}));
    }
    return selectors;
}

QVector<FixOption> TemplateReader::readOptions(const Cursor &at, const QVector<ExpressionPtr> &conditions)
{
    QVector<FixOption> options;
    for (const Cursor &item : oneOrMore(at, "ask")) {
        if (!item.object({"id", "question", "candidates", "notes", "pattern", "file", "value", "secret"})) {
            continue;
        }
        FixOption &option = options.emplace_back();
        option.id = item.text("id", Presence::Required);
        option.value = item.text("value");
        option.title = sentence(item, "question", item.has("value") ? Presence::Optional : Presence::Required,
                                conditions);
        option.isRequired = true;
        option.candidates = item.texts("candidates");
        option.pattern = item.text("pattern");
        option.isFile = item.flag("file", false);
        option.isSecret = item.flag("secret", false);
        if (option.isSecret && std::ranges::count(options, true, &FixOption::isSecret) > 1) {
            item.error(QStringLiteral("is the second secret of its fix"));
        }
        if (item.has("notes")) {
            option.notes.insert(QString(),
                                readReference(item, "notes", Reference::Kind::Fact, m_notes.references));
        }
        if (!QRegularExpression(option.pattern).isValid()) {
            item.child("pattern").error(QStringLiteral("is not a regular expression"));
        }
        if (option.value.isEmpty() && option.candidates.isEmpty() && option.pattern.isEmpty()) {
            item.error(QStringLiteral("needs \"candidates\", \"pattern\" or \"value\""));
        }
        notePlaceholders(option.candidates.join(u' ') + option.value, item, conditions);
    }
    return options;
}

QVector<RecoveryChoice> TemplateReader::readRecoveryChoices(const Cursor &at,
                                                            QVector<ExpressionPtr> conditions)
{
    if (at.has("recovery") && at.child("recovery").json().is_string()) {
        return {{nullptr, readReference(at, "recovery", Reference::Kind::Recovery, m_notes.references), {}}};
    }
    QVector<RecoveryChoice> choices;
    for (const Cursor &item : oneOrMore(at, "recovery")) {
        if (item.object({"if", "use", "ask"})) {
            conditions.append(conditionOf(item));
            choices.append({conditions.last(),
                            readReference(item, "use", Reference::Kind::Recovery, m_notes.references),
                            readOptions(item, conditions)});
        }
    }
    return choices;
}

} // namespace gordian
