// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/summary/manualsteps.h"

#include "core/fixing/workaround.h"
#include "core/text/shellquote.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxSimpleLines = 3;

/// Every path and name in an action is a plain word (reference/packs.md), so none needs quotes.
class ShellSteps {
public:
    /// `backups` must be new for each incident, since a backup is never overwritten.
    explicit ShellSteps(QString backups) : m_backups(std::move(backups)) { }

    QString commandFor(const Action &action);
    /// Files first, in reverse order, and then the programs that read them.
    QString undo() const { return (m_undo + m_restarts).join(u'\n'); }

private:
    QString backupOf(const QString &path) const { return m_backups + path; }
    QString backUp(const QString &path) const
    {
        return u"mkdir -p %1 && cp -an %2 %1/"_s.arg(backupOf(path).section(u'/', 0, -2), path);
    }
    /// For a file that may not exist.
    QString backUpIfThere(const QString &path)
    {
        m_undo.prepend(u"if [ -e %1 ]; then cp -a %1 %2; else rm -f %2; fi"_s.arg(backupOf(path), path));
        return u"{ [ ! -e %1 ] || { %2; }; }"_s.arg(path, backUp(path));
    }
    QString place(const Action &action);
    QString control(const Action &action);
    QString run(const Action &action);
    QString edit(const Action &action);
    QString editApiObject(const Action &action);

    QString m_backups;
    QStringList m_undo;
    QStringList m_restarts;
    int m_notes = 0; ///< files that remember the earlier state
    bool m_hasChangedUnit = false;
};

/// An `exit` must not close the operator's shell.
QString enclosed(const QString &script)
{
    static const QRegularExpression needsSubshell(uR"([\n;]|\b(?:exit|cd|set)\b|\|\|)"_s);
    const QString text = script.trimmed();
    return !text.contains(needsSubshell) ? text
        : text.contains(u'\n')           ? u"(\n%1\n)"_s.arg(text)
                                         : u"( %1 )"_s.arg(text);
}

QString ShellSteps::place(const Action &action)
{
    QStringList lines = QString::fromUtf8(action.content).trimmed().split(u'\n');
    for (QString &line : lines) {
        line = shellQuoted(line);
    }
    const QString marker = u"%1/created%2"_s.arg(m_backups).arg(++m_notes);
    m_undo.prepend(u"[ ! -e %1 ] || rm %2"_s.arg(marker, action.file));
    return u"[ ! -e %1 ] && mkdir -p %2 && touch %3 &&\nprintf '%s\\n' %4 | install -D -m %5 /dev/stdin %1"_s
        .arg(action.file, m_backups, marker, lines.join(u' '), QString::number(action.mode, 8));
}

QString ShellSteps::control(const Action &action)
{
    const QString pod = action.unit.section(u"static-pod:"_s, 1);
    const QString reload = m_hasChangedUnit ? u"systemctl daemon-reload && "_s : QString();
    // Any pod can run a program of that name. Only the ID of a static pod has no dashes.
    QString command = pod.isEmpty()
        ? u"%1systemctl %2 %3"_s.arg(reload, action.verb, action.unit)
        : uR"(for p in $(pgrep -f '^([^ ]*/)?%1 '); do ! grep -qsE 'pod[0-9a-f]{32}' "/proc/$p/cgroup" || kill "$p"; done)"_s
              .arg(pod);
    // A unit stays enabled: it may have been before, and would otherwise be missing after a reboot.
    if (pod.isEmpty() && (action.verb == u"start" || action.verb == u"stop")) {
        m_undo.prepend(
            u"systemctl %1 %2"_s.arg(action.verb == u"start" ? u"stop"_s : u"start"_s, action.unit));
    } else if (action.verb == u"restart" && !m_undo.isEmpty()) {
        m_restarts.append(command);
    }
    return command;
}

QString ShellSteps::run(const Action &action)
{
    const auto usable = [&](QString script) { return enclosed(script.replace(u"$KEEP"_s, m_backups)); };
    QStringList commands = action.check.isEmpty() ? QStringList() : QStringList{usable(action.check)};
    if (!action.was.isEmpty() || action.command.contains(u"$KEEP")) {
        commands << u"mkdir -p "_s + m_backups;
    }
    for (const QString &path : action.touches) {
        commands << backUpIfThere(path);
    }
    if (!action.targets.isEmpty()) {
        commands << u"TARGETS=$( %1 )"_s.arg(usable(action.targets));
    }
    QString previous;
    if (!action.was.isEmpty()) {
        const QString file = u"%1/value%2"_s.arg(m_backups).arg(++m_notes);
        commands << u"{ [ -e %2 ] || { %1; } >%2; }"_s.arg(usable(action.was), file);
        previous = u"WAS=$(cat %1) && "_s.arg(file);
    }
    if (!action.undo.isEmpty() && action.isFollowUp) {
        m_restarts.append(usable(action.undo));
    } else if (!action.undo.isEmpty()) {
        m_undo.prepend(previous + usable(action.undo));
    }
    commands << (action.command.contains(u"$WAS") ? previous : QString()) + usable(action.command);
    return commands.join(u" &&\n");
}

QString ShellSteps::edit(const Action &action)
{
    const TextChange change = action.changes.value(0);
    if (!action.generator.isEmpty() && change.kind == TextChange::Kind::Regenerate) {
        return u"text=$(\n%1\n) &&\n%2 &&\nprintf '%s\\n' \"$text\" >%3"_s.arg(
            action.generator, backUpIfThere(action.file), action.file);
    }
    if (change.kind == TextChange::Kind::Rewrite && change.to.count('\n') == 1) {
        return u"%1 && printf '%s\\n' %2 >%3"_s.arg(
            backUpIfThere(action.file), shellQuoted(QString::fromUtf8(change.to.trimmed())), action.file);
    }
    m_undo.prepend(u"cp -a %1 %2"_s.arg(backupOf(action.file), action.file));
    const QString shown =
        action.generator.isEmpty() ? QString() : u"(\n%1\n) | less &&\n"_s.arg(action.generator);
    return shown + u"%1 && ${EDITOR:-vi} %2"_s.arg(backUp(action.file), action.file);
}

QString ShellSteps::editApiObject(const Action &action)
{
    QStringList names = action.apiObject.split(u'/');
    const QString kubectl = action.command.section(u" --cache-dir"_s, 0, 0)
        + (names.size() > 2 ? QString(u" -n "_s + names.takeFirst()) : QString());
    const QString file = u"%1/%2.yaml"_s.arg(m_backups, names.join(u'.'));
    m_undo.prepend(u"sed '/^  resourceVersion:/d' %1 | %2 replace -f -"_s.arg(file, kubectl));
    return u"mkdir -p %1 && { [ -s %2 ] || %3 get %4 -o yaml >%2; } &&\n%3 edit %4"_s.arg(
        m_backups, file, kubectl, names.join(u'/'));
}

QString ShellSteps::commandFor(const Action &action)
{
    m_hasChangedUnit |= action.file.contains(u"/systemd/");
    switch (action.kind) {
    case Action::Kind::Edit:
        return edit(action);
    case Action::Kind::MoveToBackup:
        m_undo.prepend(u"cp -a %1 %2"_s.arg(backupOf(action.file), action.file));
        return u"%1 && rm %2"_s.arg(backUp(action.file), action.file);
    case Action::Kind::Place:
        return place(action);
    case Action::Kind::Unit:
        return control(action);
    case Action::Kind::ApiEdit:
        return editApiObject(action);
    case Action::Kind::Command:
        break;
    }
    return run(action);
}

/// It relies on the planner, another node, or the agent's functions or backups.
bool needsGordian(const Action &action)
{
    static const QRegularExpression agentFunction(uR"(\b(?:g[rt]_\w+|requires|unprivileged|number) )"_s);
    return action.kind == Action::Kind::ApiEdit || action.isOnControlPlane || !action.touches.isEmpty()
        || !action.targets.isEmpty()
        || !QStringList{action.check, action.command, action.was, action.undo}
                .filter(agentFunction)
                .isEmpty();
}

bool isSimple(const Action &action)
{
    return action.kind != Action::Kind::Edit && action.command.trimmed().count(u'\n') < kMaxSimpleLines;
}

/// Null if the steps of the runbook remain.
std::optional<Fix> fixToSpellOut(const CauseVerdict &cause, const Case &investigated)
{
    const Fix first = cause.fixes.value(0);
    const NodeRecord *record = investigated.node(first.changes.isEmpty() ? cause.node : first.node);
    if (cause.advertisedFixes().isEmpty() || cause.isRecoveryNext || isWorkaround(cause.fixes.first())
        || !record || record->node.via == Via::Offline) {
        return std::nullopt;
    }
    const QVector<Fix> parts = cause.partsOf(cause.fixes.first());
    const auto own = std::ranges::find(parts, cause.node, &Fix::node);
    if (!first.changes.isEmpty() && first.trial != Trial::None && first.options.isEmpty()) {
        Fix fix = own == parts.cend() ? first : *own;
        // That is only for the automatic rollback.
        fix.actions.removeIf([](const Action &each) {
            return each.isFollowUp && each.kind == Action::Kind::Command && each.undo.isEmpty();
        });
        return fix;
    }
    if (own == parts.cend() || parts.last().stage > 0 || own->snapshotsEtcd || !own->options.isEmpty()
        || std::ranges::any_of(own->actions, needsGordian)) {
        return std::nullopt;
    }
    const bool hasOwnCommands = std::ranges::any_of(
        cause.steps, [](const FixStep &step) { return !step.command.isEmpty() && !step.risk.isEmpty(); });
    return hasOwnCommands && !std::ranges::all_of(own->actions, isSimple) ? std::nullopt
                                                                          : std::optional(*own);
}

} // namespace

QVector<FixStep> manualSteps(const CauseVerdict &cause, const Case &investigated, const Phrases &phrases)
{
    const std::optional<Fix> fix = fixToSpellOut(cause, investigated);
    if (!fix) {
        return cause.steps;
    }
    ShellSteps shell(
        u"/root/gordian-%1-%2"_s.arg(fix->id, investigated.createdAt.toUTC().toString(u"yyMMdd-HHmmss")));
    const auto said = [&](const QString &text) {
        return LocalizedText{{{phrases.language(), u"{text}"_s}}, {{u"text"_s, text}}};
    };
    QVector<FixStep> steps;
    for (const Action &action : fix->actions) {
        const QString risk = action.risk.in(phrases.language()) + u' '
            + phrases.say(QT_TRANSLATE_NOOP("report", "This can cut off SSH, so have the console ready."));
        steps.append(
            {action.text, shell.commandFor(action), action.isGuarded ? said(risk.trimmed()) : action.risk});
    }
    if (LocalizedText &risk = steps.first().risk; risk.isEmpty()) {
        risk = fix->effect;
    }
    if (!shell.undo().isEmpty()) {
        const QString text =
            phrases.say(QT_TRANSLATE_NOOP("report", "Only if you need to undo these steps:"));
        steps.append({said(text), shell.undo(), {}});
    }
    return steps;
}

} // namespace gordian
