// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// The part of the loader that reads fixes.

#include "knowledge/packloader.h"

#include <QRegularExpression>

#include <re2/re2.h>

namespace gordian {

namespace {

constexpr int kMaxActionSeconds = 1800; // seconds

/// A path that may contain placeholders.
QString absolutePath(const Cursor &at, const char *key)
{
    QString path = at.text(key, Presence::Required);
    if (!path.isEmpty() && !path.startsWith(QLatin1Char('/')) && !path.startsWith(QLatin1Char('{'))) {
        at.child(key).error(QStringLiteral("must be an absolute path"));
    }
    return path;
}

QString linesOf(const Cursor &at, const char *key)
{
    return at.has(key) ? at.lines(key) : QString();
}

QString linePattern(const Cursor &at, const char *key)
{
    QString pattern = at.text(key, Presence::Required);
    RE2::Options quiet;
    quiet.set_log_errors(false);
    const RE2 compiled(pattern.toStdString(), quiet);
    if (!compiled.ok()) {
        at.child(key).error(QString::fromStdString(compiled.error()));
    }
    return pattern;
}

QStringList pathOf(const Cursor &at, const char *key)
{
    QStringList path;
    for (const Cursor &item : at.items(key)) {
        if (item.json().is_number_unsigned()) {
            path.append(QString::number(item.json().get<unsigned>()));
        } else if (item.json().is_string()) {
            path.append(QString::fromStdString(item.json().get<std::string>()));
        } else {
            item.error(QStringLiteral("must be a key or a list index"));
        }
    }
    if (path.isEmpty()) {
        at.error(QStringLiteral("\"%1\" must be a key path").arg(QLatin1String(key)));
    }
    return path;
}

QByteArray jsonOf(const Cursor &at, const char *key)
{
    return at.require(key) ? QByteArray::fromStdString(at.child(key).json().dump()) : QByteArray();
}

QString flagOf(const Cursor &at, const char *key)
{
    QString flag = at.text(key, Presence::Required);
    if (!flag.startsWith(QLatin1Char('-')) && !flag.startsWith(QLatin1Char('{'))) {
        at.child(key).error(QStringLiteral("must begin with -"));
    }
    return flag;
}

TextChange readLineChange(const Cursor &at)
{
    TextChange result;
    if (at.has("replace")) {
        at.object({"replace", "with"});
        result.kind = TextChange::Kind::Replace;
        result.pattern = linePattern(at, "replace");
        result.to = at.has("with") ? at.text("with").toUtf8() : QByteArray();
        return result;
    }
    at.object({"append", "unless"});
    result.kind = TextChange::Kind::Append;
    result.to = at.text("append", Presence::Required).toUtf8();
    result.pattern = linePattern(at, "unless");
    return result;
}

TextChange readTreeChange(const Cursor &at)
{
    TextChange result;
    if (at.has("set")) {
        at.object({"set", "to", "toLiteral", "ifMissing"});
        result.path = pathOf(at, "set");
        result.to = at.has("toLiteral") ? at.text("toLiteral").toUtf8() : jsonOf(at, "to");
        result.onlyIfMissing = at.flag("ifMissing", false);
    } else if (at.has("remove")) {
        at.object({"remove"});
        result.kind = TextChange::Kind::Remove;
        result.path = pathOf(at, "remove");
    } else if (at.has("removeItem")) {
        at.object({"removeItem", "in"});
        result.kind = TextChange::Kind::RemoveItem;
        result.path = pathOf(at, "in");
        result.to = jsonOf(at, "removeItem");
    } else if (at.has("addItem")) {
        at.object({"addItem", "in"});
        result.kind = TextChange::Kind::AddItem;
        result.path = pathOf(at, "in");
        result.to = jsonOf(at, "addItem");
    } else if (at.has("setFlag")) {
        at.object({"setFlag", "in", "to"});
        result.kind = TextChange::Kind::SetFlag;
        result.path = pathOf(at, "in");
        result.flag = flagOf(at, "setFlag");
        result.to = at.text("to", Presence::Required).toUtf8();
    } else if (at.has("removeFromFlag")) {
        at.object({"removeFromFlag", "in", "item"});
        result.kind = TextChange::Kind::RemoveFromFlag;
        result.path = pathOf(at, "in");
        result.flag = flagOf(at, "removeFromFlag");
        result.to = at.text("item", Presence::Required).toUtf8();
    } else {
        at.object({"removeFlag", "in"});
        result.kind = TextChange::Kind::RemoveFlag;
        result.path = pathOf(at, "in");
        result.flag = flagOf(at, "removeFlag");
    }
    return result;
}

void readChanges(const Cursor &at, Action &action)
{
    const QStringList formats{QStringLiteral("toml"), QStringLiteral("yaml"), QStringLiteral("lines"),
                              QStringLiteral("json")};
    at.require("format");
    action.format = TextFormat(formats.indexOf(at.oneOf("format", formats, formats.last())));
    for (const Cursor &item : at.items("changes")) {
        action.changes.append(action.format == TextFormat::Lines ? readLineChange(item)
                                                                 : readTreeChange(item));
        if (action.format == TextFormat::Json && action.changes.last().kind != TextChange::Kind::Set) {
            item.error(QStringLiteral("JSON values can only be set"));
        }
    }
    if (action.changes.isEmpty()) {
        at.error(QStringLiteral("\"changes\" is missing"));
    }
}

int modeOf(const Cursor &at, int otherwise)
{
    bool isOctal = true;
    const int mode = at.has("mode") ? at.text("mode").toInt(&isOctal, 8) : otherwise;
    if (!isOctal || mode > 0777) {
        at.child("mode").error(QStringLiteral("must be an octal mode such as \"0644\""));
    }
    return mode;
}

/// The engine fills in the settings and the earlier text (diagnose/revertfix.h).
bool readRevert(const Cursor &at, Action &action)
{
    if (at.flag("revert", false)) {
        action.changes.emplace_back().kind = TextChange::Kind::Revert;
        action.mode = modeOf(at, action.mode);
    }
    return !action.changes.isEmpty();
}

void readEdit(const Cursor &at, Action &action)
{
    action.kind = Action::Kind::Edit;
    action.file = absolutePath(at, "edit");
    action.isOptional = at.flag("ifThere", false);
    if (!readRevert(at, action)) {
        readChanges(at, action);
    }
}

void readFileAction(const Cursor &at, Action &action)
{
    action.kind = Action::Kind::Place;
    action.file = absolutePath(at, "place");
    action.content = at.lines("content").toUtf8() + '\n';
    action.isOnControlPlane = at.flag("onControlPlane", false);
    action.mode = modeOf(at, action.mode);
}

void readUnit(const Cursor &at, Action &action)
{
    action.kind = Action::Kind::Unit;
    action.unit = at.text("unit", Presence::Required);
    at.require("do");
    action.verb = at.oneOf("do",
                           {QStringLiteral("start"), QStringLiteral("restart"), QStringLiteral("stop"),
                            QStringLiteral("enable"), QStringLiteral("unmask")},
                           QStringLiteral("restart"));
}

void readCommand(const Cursor &at, Action &action)
{
    action.command = at.lines("run");
    action.undo = linesOf(at, "undo");
    action.was = linesOf(at, "was");
    action.targets = linesOf(at, "targets");
    action.touches = at.texts("touches");
    action.isIrreversible = at.flag("irreversible", false);
    action.isGuarded = at.flag("guarded", false);
    action.isOnControlPlane = at.flag("onControlPlane", false);
    if (action.isGuarded && action.undo.isEmpty()) {
        at.child("guarded").error(QStringLiteral("needs \"undo\""));
    }
    if (action.undo.isEmpty() && action.touches.isEmpty() && !action.isIrreversible) {
        at.error(QStringLiteral("needs \"undo\", \"touches\" or \"irreversible\" to define rollback"));
    }
    if (action.undo.contains(QLatin1String("$WAS")) && action.was.isEmpty()) {
        at.child("undo").error(QStringLiteral("\"$WAS\" needs \"was\""));
    }
}

/// Without `field`, the one change applies to the object itself.
void readApiEdit(const Cursor &at, Action &action)
{
    action.kind = Action::Kind::ApiEdit;
    action.apiObject = at.text("api", Presence::Required);
    action.command = QStringLiteral("{use:kubectl}");
    action.isOnControlPlane = true;
    action.field = at.has("field") ? pathOf(at, "field") : QStringList();
    if (readRevert(at, action)) {
        return;
    }
    if (at.has("field")) {
        readChanges(at, action);
        return;
    }
    for (const Cursor &item : at.items("changes")) {
        action.changes.append(readTreeChange(item));
    }
    if (action.changes.size() != 1 || action.changes.first().kind > TextChange::Kind::AddItem) {
        at.error(QStringLiteral("needs \"field\", or one change: set, remove, addItem or removeItem"));
    }
}

void readImpact(const Cursor &at, Fix &fix)
{
    const QStringList risks{QStringLiteral("low"), QStringLiteral("moderate"), QStringLiteral("high")};
    at.require("risk");
    fix.risk = FixRisk(risks.indexOf(at.oneOf("risk", risks, risks.last())));
    fix.downtimeSeconds = at.integer("downtime", 0, 0, kMaxActionSeconds);
    fix.snapshotsEtcd = at.flag("snapshotsEtcd", false);
    fix.paths = at.texts("paths");
    fix.affects = at.texts("affects");
}

QString actionKind(const Cursor &at)
{
    for (const char *kind : {"edit", "place", "setAside", "unit", "run", "api"}) {
        if (at.has(kind)) {
            return QLatin1String(kind);
        }
    }
    at.error(QStringLiteral("needs one of: edit, place, setAside, unit, run, api"));
    return {};
}

} // namespace

bool isAction(const Cursor &at)
{
    return at.object({"id",       "text",           "risk",    "if",         "check",   "seconds",
                      "edit",     "format",         "changes", "place",      "content", "mode",
                      "setAside", "unit",           "do",      "run",        "undo",    "was",
                      "touches",  "irreversible",   "ifThere", "replacedBy", "api",     "field",
                      "guarded",  "onControlPlane", "revert",  "targets",    "each"});
}

Action PackLoader::readAction(const Cursor &at, const QVector<ExpressionPtr> &conditions)
{
    Action result;
    const QString kind = actionKind(at);
    if (kind == QLatin1String("edit")) {
        readEdit(at, result);
    } else if (kind == QLatin1String("place")) {
        readFileAction(at, result);
    } else if (kind == QLatin1String("setAside")) {
        result.kind = Action::Kind::MoveToBackup;
        result.file = absolutePath(at, "setAside");
        result.replacedBy = at.text("replacedBy");
    } else if (kind == QLatin1String("unit")) {
        readUnit(at, result);
    } else if (kind == QLatin1String("run")) {
        readCommand(at, result);
    } else if (kind == QLatin1String("api")) {
        readApiEdit(at, result);
    }
    result.text = templates().sentence(at, "text", Presence::Required, conditions);
    result.risk = templates().sentence(at, "risk", Presence::Optional, conditions);
    result.check = linesOf(at, "check");
    result.eachFact = at.text("each");
    if (!result.eachFact.isEmpty()) {
        m_notes.references.append({Reference::Kind::Fact, result.eachFact, at.child("each").place()});
    }
    result.seconds = at.integer("seconds", result.seconds, 1, kMaxActionSeconds);
    return result;
}

void PackLoader::readSettings(const Cursor &at)
{
    if (!at.object({"id", "title", "protected", "in", "known", "obsolete", "renamed", "hardening", "weak"})) {
        return;
    }
    id(at, "id", QStringLiteral("settings"), kKebab);
    const auto words = [&at](const char *key) {
        return at.text(key).simplified().split(u' ', Qt::SkipEmptyParts);
    };
    const auto patterns = [&](const char *key) {
        QStringList all = words(key);
        for (const QString &name : std::as_const(all)) {
            if (!QRegularExpression(name).isValid()) {
                at.child(key).error(QStringLiteral("\"%1\" is not a regular expression").arg(name));
            }
        }
        return all;
    };
    SettingTable result;
    result.title =
        templates().sentence(at, "title", at.has("protected") ? Presence::Required : Presence::Optional, {});
    result.protectedNames = patterns("protected");
    result.hardening = patterns("hardening");
    result.weak = patterns("weak");
    result.in = references(at, "in", Reference::Kind::Probe);
    result.known = words("known");
    result.obsolete = words("obsolete");
    for (const QString &pair : words("renamed")) {
        if (pair.count(u'=') != 1) {
            at.child("renamed").error(QStringLiteral("\"%1\" must have the form OLD=NEW").arg(pair));
        }
        result.renamed.insert(pair.section(u'=', 0, 0), pair.section(u'=', 1));
    }
    m_knowledge.m_settings.append(result);
}

/// A shared action leaves a gap, which is filled once all packs are read.
void PackLoader::readFixActions(const Cursor &at, FixRule &rule)
{
    if (rule.reads.isEmpty()) {
        at.require("actions");
    }
    for (const Cursor &item : at.items("actions")) {
        const bool isName = item.json().is_string();
        if (!isName && !(item.has("use") ? item.object({"use", "with", "if", "each"}) : isAction(item))) {
            continue;
        }
        rule.actionConditions.append(expression(item, "if"));
        if (isName || item.has("use")) {
            SharedUse use{m_knowledge.m_fixes.size(), rule.fix.actions.size(),
                          isName ? QString::fromStdString(item.json().get<std::string>()) : item.text("use"),
                          item.place()};
            for (const Cursor &argument : item.records("with")) {
                use.arguments.insert(argument.name(),
                                     item.child("with").text(qUtf8Printable(argument.name())));
            }
            m_shared.actionUses.append(use);
            rule.fix.actions.emplace_back().eachFact = isName ? QString() : item.text("each");
            continue;
        }
        if (item.has("id")) {
            item.child("id").error(QStringLiteral("only allowed in the pack's top-level \"actions\""));
        }
        rule.fix.actions.append(readAction(item, {rule.condition, rule.actionConditions.last()}));
    }
}

void PackLoader::readFix(const Cursor &at)
{
    if (!at.object({"id", "causes", "if", "title", "effect", "risk", "downtime", "interrupts",
                    "snapshotsEtcd", "actions", "verify", "paths", "affects", "rejected", "objects", "alsoOn",
                    "ask", "workaround", "reads"})) {
        return;
    }
    FixRule result;
    result.fix.id = id(at, "id", QStringLiteral("fix"), kKebab);
    result.objects = readObjectSelectors(at);
    result.reads = at.texts("reads");
    const bool isReader = !result.reads.isEmpty();
    if (result.objects.isEmpty() && !isReader) {
        at.require("causes");
    }
    result.alsoOn = expression(at, "alsoOn");
    result.causes = references(at, "causes", Reference::Kind::Cause);
    result.condition = expression(at, "if");
    result.fix.title = templates().sentence(at, "title", isReader ? Presence::Optional : Presence::Required,
                                            {result.condition});
    result.fix.effect = templates().sentence(at, "effect", Presence::Required, {result.condition});
    result.fix.workaround = templates().sentence(at, "workaround", Presence::Optional, {result.condition});
    result.rejected = at.text("rejected");
    readImpact(at, result.fix);
    result.fix.interrupts = references(at, "interrupts", Reference::Kind::Component);
    result.fix.options = templates().readOptions(at, {result.condition});
    readFixActions(at, result);
    if (at.require("verify")) {
        const Cursor verify = at.child("verify");
        if (verify.json().is_string()) {
            m_shared.verificationUses.append(
                {m_knowledge.m_fixes.size(), 0, at.text("verify"), verify.place()});
        } else if (verify.object({"command", "says", "stable", "within"})) {
            result.fix.verification = readVerification(verify, {result.condition});
        }
    }
    m_knowledge.m_fixes.append(result);
}

} // namespace gordian
