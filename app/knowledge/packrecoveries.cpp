// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/lint/packlint.h"
#include "knowledge/lint/rootshell.h"
#include "knowledge/packloader.h"

#include <QRegularExpression>

namespace gordian {

namespace {

class RecoveryReader {
public:
    RecoveryReader(const KnowledgeBase &knowledge, const Catalogs &catalogs, QVector<Cursor> parts)
        : m_knowledge(knowledge),
          m_catalogs(catalogs),
          m_parts(std::move(parts))
    {
    }

    RecoveryRule read(const Cursor &at) const
    {
        RecoveryRule rule;
        rule.order = at.integer("order", 50, 0, 1'000);
        static const QStringList purposes =
            QStringLiteral("failure renewal backup download upload restore routine").split(u' ');
        rule.purpose = RecoveryPurpose(
            std::max<qsizetype>(0, purposes.indexOf(at.oneOf("purpose", purposes, purposes.first()))));
        rule.notNeeded = at.has("notNeeded") ? text(at, "notNeeded") : LocalizedText();
        rule.title = text(at, "title");
        rule.effect = text(at, "effect");
        rule.inspections = at.texts("inspect");
        lint(at, rule.inspections.join(u'\n'));
        for (const Cursor &item : entries(at, "options")) {
            item.object({"id", "title", "required"});
            rule.options.append(
                {item.text("id", Presence::Required), text(item, "title"), item.flag("required", false)});
        }
        for (const Cursor &item : entries(at, "roles")) {
            item.object({"id", "nodes", "highest", "title"});
            rule.roles.append({item.text("id", Presence::Required), selector(item, "nodes"),
                               item.texts("highest"), text(item, "title")});
        }
        for (const Cursor &item : entries(at, "checks")) {
            rule.checks.append(check(item));
        }
        for (const Cursor &item : entries(at, "steps")) {
            addStep(rule, item);
        }
        if (rule.roles.isEmpty() || rule.steps.isEmpty()) {
            at.error(QStringLiteral("a recovery needs roles and steps"));
        }
        const Cursor verify = at.child("verify");
        verify.object({"command", "says", "stable"});
        rule.verification = {lint(verify, verify.text("command", Presence::Required)), text(verify, "says"),
                             verify.integer("stable", 10, 1, 600)};
        return rule;
    }

private:
    QString lint(const Cursor &at, const QString &shell) const
    {
        for (const QString &mistake : errorsOnAnyDistro(m_knowledge, at.place(), shell, rootShellErrors)) {
            at.error(mistake);
        }
        return shell;
    }

    /// A name in the list stands for the entries of that part.
    QVector<Cursor> entries(const Cursor &at, const char *key) const
    {
        QVector<Cursor> all;
        for (const Cursor &item : at.items(key)) {
            if (!item.json().is_string()) {
                all.append(item);
                continue;
            }
            const auto name = QString::fromStdString(item.json().get<std::string>());
            const auto part = std::ranges::find(m_parts, name, &Cursor::name);
            if (part == m_parts.cend() || !part->has(key)) {
                item.error(QStringLiteral("no pack declares the part \"%1\" with such entries").arg(name));
            } else {
                all += part->items(key);
            }
        }
        return all;
    }

    LocalizedText text(const Cursor &at, const char *key) const
    {
        LocalizedText result = at.local(key, Presence::Required);
        m_catalogs.translate(result, {}, at.child(key).place(), at.problems());
        return result;
    }

    static QString selector(const Cursor &at, const char *key)
    {
        static const QRegularExpression form(
            QStringLiteral(R"(\A(![a-z.-]+|[a-z.-]+(!?=[\w.|-]+)?)(,(?1))*\z)"));
        QString result = at.text(key, Presence::Required);
        if (!result.contains(form)) {
            at.error(QStringLiteral("\"%1\" is not a label selector").arg(result));
        }
        return result;
    }

    RecoveryCheck check(const Cursor &at) const
    {
        using enum RecoveryCheck::Kind;
        const auto [kind, key] = at.has("none") ? std::pair(None, "none")
            : at.has("several")                 ? std::pair(Several, "several")
            : at.has("differs")                 ? std::pair(Differs, "differs")
                                                : std::pair(Some, "some");
        const char *message = at.has("warn") ? "warn" : "refuse";
        at.object({key, message});
        return {kind, selector(at, key), text(at, message), at.has("warn")};
    }

    void addStep(RecoveryRule &rule, const Cursor &at) const
    {
        if (at.has("pointOfNoReturn")) {
            at.object({"pointOfNoReturn"});
            rule.pointOfNoReturn = text(at, "pointOfNoReturn");
            return;
        }
        at.object({"nodes", "text", "run", "undo", "seconds", "receive"});
        RecoveryStep &step = rule.steps.emplace_back();
        step.selector = selector(at, "nodes");
        step.receivesFrom = at.has("receive") ? selector(at, "receive") : QString();
        step.isPastRollback = !rule.pointOfNoReturn.isEmpty();
        step.action.text = text(at, "text");
        step.action.command = lint(at, at.text("run", Presence::Required));
        step.action.undo = lint(at, at.text("undo"));
        step.action.seconds = at.integer("seconds", 900, 1, 3'600);
    }

    const KnowledgeBase &m_knowledge;
    const Catalogs &m_catalogs;
    QVector<Cursor> m_parts;
};

QVector<Cursor> uniqueRecords(const QVector<Cursor> &packs, const char *key)
{
    static const QRegularExpression form(QRegularExpression::anchoredPattern(kKebab));
    QVector<Cursor> all;
    for (const Cursor &pack : packs) {
        for (const Cursor &record : pack.records(key)) {
            if (!record.name().contains(form) || std::ranges::contains(all, record.name(), &Cursor::name)) {
                record.error(QStringLiteral("needs a unique name of the form %1").arg(kKebab));
            }
            all.append(record);
        }
    }
    return all;
}

} // namespace

QVector<RecoveryRule> readRecoveries(const QVector<Cursor> &packs, const KnowledgeBase &knowledge,
                                     const Catalogs &catalogs, const SharedParts &shared)
{
    const QVector<Cursor> parts = uniqueRecords(packs, "recoveryParts");
    for (const Cursor &part : parts) {
        part.object({"options", "roles", "checks", "steps"});
    }
    const RecoveryReader reader(knowledge, catalogs, parts);
    QVector<RecoveryRule> rules;
    for (const Cursor &at : uniqueRecords(packs, "recoveries")) {
        if (!at.object({"order", "purpose", "notNeeded", "title", "effect", "scripts", "inspect", "options",
                        "roles", "checks", "steps", "verify"})
            || !at.require("verify")) {
            continue;
        }
        RecoveryRule rule = reader.read(at);
        rule.id = at.name();
        for (const QString &name : at.texts("scripts")) {
            if (!shared.commands.contains(name)) {
                at.error(QStringLiteral("no pack declares the command \"%1\"").arg(name));
            }
            rule.script += shared.commands.value(name) + u'\n';
        }
        rules.append(rule);
    }
    return rules;
}

} // namespace gordian
