// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/ownedits.h"

#include "core/lists.h"
#include "state/apifields.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// File times have whole seconds, and the offset of the node's clock is only estimated.
constexpr qint64 kClockSlackSeconds = 5;
constexpr qsizetype kHeaderLines = 2; // of a unified diff

/// Each program quotes and punctuates a value in its own way.
QStringList wordsOf(const QString &text)
{
    static const QRegularExpression between(uR"([\s"'=:,;\[\]{}()\\]+)"_s);
    return text.split(between, Qt::SkipEmptyParts);
}

bool hasAll(const QStringList &words, const QString &text)
{
    return std::ranges::all_of(wordsOf(text), [&](const QString &each) { return words.contains(each); });
}

/// The words of `value` that `other` does not have: an item that is added to a list leaves the others alone.
QStringList wordsBeyond(const QString &value, const QString &other)
{
    QStringList words = wordsOf(value);
    words.removeIf([known = wordsOf(other)](const QString &each) { return known.contains(each); });
    return words;
}

/// Another setting of the same file may have been changed by someone else.
bool isInDiff(const AssessedChange &change, const QString &diff)
{
    if (change.after == kModified) {
        return true;
    }
    const QStringList gained = wordsBeyond(change.after, change.before);
    const QChar sign = gained.isEmpty() ? u'-' : u'+';
    const QString value = gained.isEmpty() ? change.before : change.after;
    const QString key = change.object.name.section(u'.', -1);
    QStringList found;
    for (const QString &line : diff.split(u'\n').mid(kHeaderLines)) {
        QStringList words = line.startsWith(sign) ? wordsOf(line.mid(1)) : QStringList();
        words.removeAll(u"-"_s);
        // The item of a list, or the one field of an API object, has its key on another line.
        found += hasAll(words, key) || hasAll(wordsOf(value), words.join(u' ')) ? words : QStringList();
    }
    const QStringList wanted = gained.isEmpty() ? wordsBeyond(change.before, change.after) : gained;
    return !found.isEmpty() && (value == kPresent || hasAll(found, wanted.join(u' ')));
}

/// "coredns" of "ConfigMap kube-system/coredns".
bool namesObjectOf(const AssessedChange &change, const QString &text)
{
    const QString name = nameOfObjectAt(change.file()).section(u' ', -1).section(u'/', -1);
    return wordsOf(QString(text).replace(u'/', u' ')).contains(name);
}

bool isInCommand(const AssessedChange &change, const QString &command)
{
    const QStringList words = wordsOf(command);
    const bool hasValue = change.after != kPresent && change.after != kModified;
    if (change.node.isEmpty()) {
        return namesObjectOf(change, command) && (!hasValue || hasAll(words, change.after));
    }
    if (change.object.kind == ObjectKind::Unit) {
        return words.contains(u"systemctl")
            && (words.contains(change.object.name)
                || words.contains(change.object.name.section(u'.', 0, -2)));
    }
    return hasAll(words, change.object.name) && (!hasValue || hasAll(words, change.after));
}

} // namespace

QVector<OwnEdit> ownEditsOf(const FixRunRecord &run, const QStringList &nodes)
{
    QVector<OwnEdit> edits;
    for (qsizetype i = 0; i < run.steps.size(); ++i) {
        const FixRunStep &step = run.steps.at(i);
        if (step.began.isValid() && step.state != ActionState::RolledBack) {
            edits.append({run.id, run.fix, nodes.value(i, run.node), mapped(step.places, &ChangedPath::path),
                          step.change, step.isDiff, step.began,
                          step.ended.isValid() ? step.ended : step.began});
        }
    }
    return edits;
}

QVector<OwnEdit> ownEditsOf(const Case &investigated)
{
    QVector<OwnEdit> edits = investigated.baseline.ownEdits;
    for (const FixRunRecord &run : investigated.fixRuns) {
        // A journal knows the node of each step, but was read before the latest run ended.
        if (run.state == FixRunState::RolledBack) {
            edits.removeIf([&](const OwnEdit &each) { return each.fixRun == run.id; });
        } else if (!findBy(edits, run.id, &OwnEdit::fixRun)) {
            edits += ownEditsOf(run);
        }
    }
    std::ranges::stable_sort(edits, std::greater(), &OwnEdit::began);
    return edits;
}

bool isMadeBy(const AssessedChange &change, const OwnEdit &edit)
{
    const QString file = change.file();
    if (!change.node.isEmpty() && change.node != edit.node) {
        return false;
    }
    if (change.node.isEmpty() || !file.startsWith(u'/')) {
        return edit.isDiff ? change.node.isEmpty() && edit.paths.isEmpty()
                && namesObjectOf(change, edit.change.section(u'\n', 0, 0)) && isInDiff(change, edit.change)
                           : isInCommand(change, edit.change);
    }
    const bool isItsFile = std::ranges::any_of(
        edit.paths, [&](const QString &path) { return file == path || file.startsWith(path + u'/'); });
    const bool isEditedSince =
        change.modified.isValid() && edit.ended.secsTo(change.modified) > kClockSlackSeconds;
    const bool isOlder = change.modified.isValid() && change.modified.secsTo(edit.began) > kClockSlackSeconds;
    // Only a diff shows that a setting is still the one that Gordian wrote.
    const bool isOneSetting = edit.isDiff && !change.object.in.isEmpty();
    return isItsFile && !isOlder && (isOneSetting ? isInDiff(change, edit.change) : !isEditedSince);
}

} // namespace gordian
