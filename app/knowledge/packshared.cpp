// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Loads the parts shared by probes and fixes. They are expanded while packs are read, so a plan shows its
// actions in full and depends on no name.

#include "core/fixing/templates.h"
#include "knowledge/lint/packlint.h"
#include "knowledge/lint/rootshell.h"
#include "knowledge/packloader.h"

#include <QRegularExpression>

namespace gordian {

namespace {

constexpr int kWaitLimit = 1800; // seconds

/// "{use:NAME}" in a shell text.
const QRegularExpression &uses()
{
    static const QRegularExpression form(QStringLiteral("\\{use:([^}]*)\\}"));
    return form;
}

void expandSharedCommands(const SharedParts &shared, const Place &user, Problems &problems,
                          std::initializer_list<QString *> texts)
{
    for (QString *text : texts) {
        for (auto match = uses().match(*text); match.hasMatch(); match = uses().match(*text)) {
            const QString name = match.captured(1);
            if (!shared.commands.contains(name)) {
                problems.error(user, QStringLiteral("no pack declares the command \"%1\"").arg(name));
            }
            text->replace(match.captured(0), shared.commands.value(name));
        }
    }
}

ExpressionPtr both(const ExpressionPtr &one, const ExpressionPtr &other)
{
    if (!one || !other) {
        return one ? one : other;
    }
    auto all = std::make_shared<Expression>();
    all->kind = Expression::Kind::All;
    all->children = {one, other};
    return all;
}

void insertSharedActions(QVector<SharedAction> sequence, const SharedUse &use, FixRule &rule,
                         Problems &problems)
{
    static const QRegularExpression parameter(QStringLiteral(R"(\{with\.([a-z-]+)\})"));
    const auto pass = [&](QString &text) {
        for (const QRegularExpressionMatch &match : parameter.globalMatch(QString(text))) {
            if (!use.arguments.contains(match.captured(1))) {
                problems.error(use.place, QStringLiteral("\"with\" lacks \"%1\"").arg(match.captured(1)));
            }
            text.replace(match.captured(), use.arguments.value(match.captured(1)));
        }
    };
    const ExpressionPtr condition = rule.actionConditions.takeAt(use.action);
    const QString eachFact = rule.fix.actions.takeAt(use.action).eachFact;
    qsizetype at = use.action;
    for (SharedAction &each : sequence) {
        rewriteTemplates(each.action, pass);
        for (LocalizedText *text : {&each.action.text, &each.action.risk}) {
            std::ranges::for_each(text->byLanguage, pass);
        }
        each.action.eachFact = eachFact.isEmpty() ? each.action.eachFact : eachFact;
        rule.fix.actions.insert(at, each.action);
        rule.actionConditions.insert(at++, both(condition, each.condition));
    }
}

} // namespace

Verification PackLoader::readVerification(const Cursor &at, const QVector<ExpressionPtr> &conditions)
{
    Verification result;
    if (at.require("command")) {
        result.command = at.lines("command");
    }
    result.says = templates().sentence(at, "says", Presence::Required, conditions);
    result.stableSeconds = at.integer("stable", result.stableSeconds, 1, 600);
    result.withinSeconds = at.integer("within", result.withinSeconds, 1, kWaitLimit);
    return result;
}

void PackLoader::readSharedCommand(const Cursor &at)
{
    if (!at.object({"id", "run"})) {
        return;
    }
    const QString name = id(at, "id", QStringLiteral("command"), kKebab);
    QString run = at.lines("run");
    if (run.contains(uses())) {
        at.child("run").error(QStringLiteral("a shared command may not use another"));
        run.clear();
    }
    for (const QString &mistake : errorsOnAnyDistro(m_knowledge, at.place(), run, rootShellErrors)) {
        at.child("run").error(mistake);
    }
    m_shared.commands.insert(name, run);
}

void PackLoader::readSharedAction(const Cursor &at)
{
    const bool isSequence = at.has("actions");
    if (isSequence ? !at.object({"id", "actions"}) : !isAction(at)) {
        return;
    }
    QVector<SharedAction> &sequence = m_shared.actions[id(at, "id", QStringLiteral("action"), kKebab)];
    for (const Cursor &item : isSequence ? at.items("actions") : QList{at}) {
        if (isSequence && !isAction(item)) {
            continue;
        }
        const ExpressionPtr condition = expression(item, "if");
        const Action result = readAction(item, {condition});
        for (const QString &shell : {result.command, result.undo, result.was, result.check, result.targets}) {
            for (const QString &mistake :
                 errorsOnAnyDistro(m_knowledge, item.place(), shell, rootShellErrors)) {
                item.error(mistake);
            }
        }
        sequence.append({result, condition});
    }
}

void PackLoader::readSharedVerification(const Cursor &at)
{
    if (at.object({"id", "command", "says", "stable", "within"})) {
        const QString name = id(at, "id", QStringLiteral("verification"), kKebab);
        const Verification result = readVerification(at, {});
        for (const QString &mistake :
             errorsOnAnyDistro(m_knowledge, at.place(), result.command, rootShellErrors)) {
            at.child("command").error(mistake);
        }
        m_shared.verifications.insert(name, result);
    }
}

void expandSharedParts(const SharedParts &shared, const PackLintInfo &notes, QVector<Probe> &probes,
                       QVector<FixRule> &fixes, Problems &problems)
{
    // Backward, because a sequence moves the actions after it.
    for (auto use = shared.actionUses.crbegin(); use != shared.actionUses.crend(); ++use) {
        if (shared.actions.contains(use->id)) {
            insertSharedActions(shared.actions.value(use->id), *use, fixes[use->fix], problems);
        } else {
            problems.error(use->place, QStringLiteral("no pack declares the action \"%1\"").arg(use->id));
        }
    }
    for (const SharedUse &use : shared.verificationUses) {
        const auto found = shared.verifications.constFind(use.id);
        if (found == shared.verifications.cend()) {
            problems.error(use.place, QStringLiteral("no pack declares the verification \"%1\"").arg(use.id));
            continue;
        }
        fixes[use.fix].fix.verification = *found;
    }
    for (Probe &probe : probes) {
        expandSharedCommands(shared, notes.places.value(QStringLiteral("probe ") + probe.id), problems,
                             {&probe.run});
    }
    for (FixRule &rule : fixes) {
        const QString user = QStringLiteral("fix ") + rule.fix.id;
        for (Action &action : rule.fix.actions) {
            expandSharedCommands(
                shared, notes.places.value(user), problems,
                {&action.check, &action.command, &action.undo, &action.was, &action.targets});
        }
        expandSharedCommands(shared, notes.places.value(user), problems, {&rule.fix.verification.command});
    }
}

} // namespace gordian
