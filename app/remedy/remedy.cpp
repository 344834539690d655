// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/remedy.h"

#include "core/lists.h"
#include "core/vertexstate.h"
#include "knowledge/knowledgebase.h"
#include "remedy/changetext.h"
#include "remedy/editor.h"
#include "remedy/locate.h"
#include "remedy/objectnames.h"
#include "remedy/reverts.h"
#include "state/apifields.h"
#include "state/diff.h"

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

std::expected<const NodeRecord *, LocalizedText> nodeCalled(const QString &name, const Case &investigated)
{
    QVector<const NodeRecord *> found;
    for (const NodeRecord &record : investigated.nodes) {
        const Node &node = record.node;
        if (node.id == name) {
            return &record;
        }
        if (name.isEmpty()
            || QStringList{node.name, node.endpoint.host, node.endpoint.display()}.contains(name)) {
            found << &record;
        }
    }
    if (found.size() == 1) {
        return found.first();
    }
    const QStringList names = mapped(investigated.nodes, [](const NodeRecord &each) {
        return each.node.name.isEmpty() ? each.node.id : each.node.name;
    });
    const Labels values{{u"name"_s, name}, {u"names"_s, names.mid(0, 20).join(u", ")}};
    return std::unexpected(name.isEmpty()
                               ? bilingual("Say which node to change: {names}.",
                                           "Укажите, какой узел изменить: {names}.", values)
                               : bilingual("“{name}” is not exactly one of the nodes: {names}.",
                                           "«{name}» не указывает ровно на один из узлов: {names}.", values));
}

std::unexpected<LocalizedText> noEarlierValue(const ObjectRef &object)
{
    return std::unexpected(bilingual("No earlier value of {name} is known.",
                                     "Прежнее значение {name} неизвестно.", {{u"name"_s, object.name}}));
}

/// The packs list what Gordian never reverts by itself.
LocalizedText warningAbout(const Change &change, const KnowledgeBase &knowledge)
{
    const ObjectChange made{change.object, {}, change.current, change.value, {}};
    const auto keeps = [&](const StateItem &item) {
        return item.kind == ObjectKind::File && !item.keep.isEmpty() && item.unless.isEmpty()
            && !change.object.in.isEmpty() && describesChange(item.keep, made);
    };
    return std::ranges::any_of(knowledge.state(), keeps)
        ? bilingual("The cluster's data may depend on the current value of {name}.",
                    "Данные кластера могут зависеть от текущего значения {name}.",
                    {{u"name"_s, change.object.name}})
        : LocalizedText();
}

LocalizedText warningsAbout(const QVector<Change> &changes, const KnowledgeBase &knowledge)
{
    LocalizedText all;
    for (const Change &change : changes) {
        const LocalizedText caution = change.source == ValueSource::Assistant
            ? cautionAbout(change, knowledge.settings())
            : LocalizedText();
        const LocalizedText flag =
            bilingual("Check this proposal with care, since a log can mislead a model: {name}.",
                      "Внимательно проверьте это предложение: журнал может ввести модель в заблуждение. "
                      "Объект: {name}.",
                      {{u"name"_s, change.object.name}});
        all = joined(joined(all, " ", caution.isEmpty() ? caution : joined(flag, " ", caution)), " ",
                     warningAbout(change, knowledge));
    }
    return all;
}

/// So that the postmortem has the evidence, and the preview the symptoms.
const CauseVerdict *causeAbout(const QVector<Change> &changes, const Diagnosis &diagnosis)
{
    return findIf(diagnosis.causes, [&](const CauseVerdict &cause) {
        return isStatedCause(cause) && cause.editor && std::ranges::any_of(changes, [&](const Change &each) {
                   const Change &draft = cause.editor->draft;
                   const bool isSame = draft.container() == each.container()
                       && (draft.object.name == each.object.name || draft.object.kind == ObjectKind::File
                           || each.object.kind == ObjectKind::File);
                   const bool isNamedByIt =
                       draft.current.startsWith(u'/') && draft.current == each.container();
                   return draft.node == each.node && (isSame || isNamedByIt);
               });
    });
}

} // namespace

Remedies::Remedies(const Case &investigated, const Diagnosis &diagnosis, const KnowledgeBase &knowledge)
    : m_diagnosis(diagnosis),
      m_context(RemedyContext::of(investigated, diagnosis, knowledge))
{
}

std::expected<Change, LocalizedText> Remedies::resolved(Change change) const
{
    if (isOfApi(change.object)) {
        change.node.clear();
    } else if (const auto record = nodeCalled(change.node, m_context.investigated)) {
        change.node = (*record)->node.id;
    } else {
        return std::unexpected(record.error());
    }
    if (change.operation == Operation::Fetch && !change.value.isEmpty()) {
        const auto peer = nodeCalled(change.value, m_context.investigated);
        if (!peer) {
            return std::unexpected(peer.error());
        }
        change.value = (*peer)->node.id;
        change.sourceName = (*peer)->node.name;
    }
    if (change.operation != Operation::Replace && change.object.kind != ObjectKind::File) {
        change.current = currentValueOf(change, m_context);
    }
    return change.operation == Operation::Revert && change.referenceText.isEmpty() ? asRevert(change)
                                                                                   : change;
}

/// For a revert that only names its object.
std::expected<Change, LocalizedText> Remedies::asRevert(const Change &named) const
{
    for (const AssessedChange &each : m_diagnosis.stateChanges.all) {
        const bool isIt = each.node == named.node && nameOfObjectAt(each.object.name) == named.object.name
            && nameOfObjectAt(each.object.in)
                == (apiNameOf(named.object.in) ? apiNameOf(named.object.in)->shown() : named.object.in);
        for (Change change : isIt ? changesReverting({each}, m_context.knowledge) : QVector<Change>()) {
            change.source = named.source == ValueSource::Assistant ? named.source : change.source;
            return change;
        }
    }
    return noEarlierValue(named.object);
}

std::expected<Remedy, LocalizedText> Remedies::remedyFor(QVector<Change> changes,
                                                         const CauseVerdict *cause) const
{
    for (Change &change : changes) {
        const auto whole = resolved(change);
        if (!whole) {
            return std::unexpected(whole.error());
        }
        change = *whole;
    }
    const bool isProposal = std::ranges::contains(changes, ValueSource::Assistant, &Change::source);
    return fixOfChanges(changes, cause || isProposal ? Trial::MustHelp : Trial::MustNotHarm, m_context)
        .transform([&](ChangeFix made) {
            const CauseVerdict *about = cause ? cause : causeAbout(changes, m_diagnosis);
            Remedy remedy{about ? *about : CauseVerdict(), made.answers};
            const LocalizedText warnings = warningsAbout(changes, m_context.knowledge);
            for (Fix &part : made.parts) {
                part.affects = {u"*"_s}; // a person reads the preview, which names each protected setting
                part.effect = joined(warnings, " ", part.effect);
                part.risk = warnings.isEmpty() ? part.risk : FixRisk::High;
            }
            remedy.cause.fixes = {made.parts.takeFirst()};
            remedy.cause.laterParts = made.parts;
            if (!about) {
                remedy.cause.id = u"change"_s;
                remedy.cause.node = remedy.fix().node;
            }
            return remedy;
        });
}

std::expected<Remedy, LocalizedText> Remedies::revertOf(const AssessedChange &difference) const
{
    const QVector<Change> changes = changesReverting({difference}, m_context.knowledge);
    if (changes.isEmpty()) {
        return noEarlierValue(difference.object);
    }
    return remedyFor(changes).transform([&](Remedy remedy) {
        remedy.cause.fixes.first() = labeledIfWeaker(remedy.fix(), {difference}, m_context.knowledge);
        return remedy;
    });
}

std::optional<ChangeEditor> Remedies::editorOf(const ObjectRef &object, const QString &node) const
{
    return locatedObject(object, {}, node, m_context).transform([this](const Change &draft) {
        return editorFor(draft, m_context);
    });
}

bool canRevert(const AssessedChange &difference, const KnowledgeBase &knowledge)
{
    return !changesReverting({difference}, knowledge).isEmpty();
}

} // namespace gordian
