// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/changefix.h"

#include "core/fixing/confinement.h"
#include "core/lists.h"
#include "core/text/glob.h"
#include "knowledge/knowledgebase.h"
#include "remedy/changetext.h"
#include "remedy/objectnames.h"
#include "remedy/readers.h"
#include "remedy/resources/resource.h"

#include <QCryptographicHash>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxChanges = 50;
constexpr int kMinTrialSeconds = 180; // a pod that has crashed for some minutes waits that long to restart
constexpr int kExitOfHarm = 9; // of a reader's verification
const auto kSecretOption = u"content"_s;

bool isFileChange(const Change &change)
{
    const ObjectKind kind = change.object.kind;
    return kind == ObjectKind::Setting || kind == ObjectKind::Flag || kind == ObjectKind::File;
}

/// That of another worker if there is one: the node's own may be the fault, and a control plane node's may
/// name a local address.
QString apiServerFor(const QString &node, const RemedyContext &context)
{
    const QString file = context.distributionOf(node).filled(u"{path.kubelet-kubeconfig}"_s);
    QMap<std::pair<bool, bool>, QString> servers; // the best one last
    for (const NodeState &each : context.state.nodes) {
        const ObjectGroup *group = findBy(each.snapshot.groups, file, &ObjectGroup::in);
        if (const QString server = group ? group->values.value(kServerLine) : QString();
            server.startsWith(u"https://")) {
            servers.insert({each.snapshot.id != node, each.role == NodeRole::Worker}, server);
        }
    }
    return servers.isEmpty() ? QString() : servers.last();
}

/// What one node does.
class PartBuilder {
public:
    PartBuilder(const QString &node, const RemedyContext &context) : m_context(context)
    {
        m_fix.node = node;
        m_fix.risk = FixRisk::Low;
        m_fix.distribution = context.distributionOf(node);
        m_fix.settings = context.knowledge.settings();
        m_fix.verification = {{}, {}, 5, 60};
    }

    const QString &node() const { return m_fix.node; }
    const QString &secret() const { return m_secret; }
    std::expected<void, LocalizedText> add(Change change);
    Fix finished() const;

private:
    void addActions(const QVector<Action> &actions);
    void addReader(const Fix &reader);
    void addEffect(const LocalizedText &effect);
    bool isKnownFile(const QString &path) const;

    const RemedyContext &m_context;
    Fix m_fix;
    QVector<Action> m_followUps;
    QVector<LocalizedText> m_effects;
    QStringList m_inPlace;
    QVector<Verification> m_working;
    QString m_secret;
};

/// Settings that are reverted together may only work together, as a volume and its mount do.
void PartBuilder::addActions(const QVector<Action> &actions)
{
    for (const Action &action : actions) {
        m_fix.paths += pathsNamedBy(action);
        Action *last = m_fix.actions.isEmpty() ? nullptr : &m_fix.actions.last();
        const bool isSameText = last && last->kind == action.kind && last->file == action.file
            && last->apiObject == action.apiObject && last->field == action.field && !action.changes.isEmpty()
            && !last->changes.isEmpty() && (action.kind == Action::Kind::Edit || !action.field.isEmpty())
            && last->generator == action.generator;
        const TextChange edit = action.changes.value(0);
        if (isSameText && edit.kind == TextChange::Kind::Revert && last->changes.last().kind == edit.kind) {
            last->changes.last().path += edit.path;
            last->text = joined(last->text, " ", action.text);
        } else if (isSameText && action.kind == Action::Kind::ApiEdit) { // a patch tests the whole text
            last->changes += action.changes;
            last->text = joined(last->text, " ", action.text);
        } else if (!findIf(m_fix.actions, [&](const Action &each) {
                       return each.kind == Action::Kind::ApiEdit && each.apiObject == action.apiObject
                           && each.changes == action.changes;
                   })) {
            m_fix.actions << action;
        }
    }
}

void PartBuilder::addEffect(const LocalizedText &effect)
{
    if (!effect.isEmpty() && !m_effects.contains(effect)) {
        m_effects << effect;
    }
}

void PartBuilder::addReader(const Fix &reader)
{
    for (const Action &action : reader.actions) {
        m_followUps.removeAll(action); // the last place keeps each reader's order
        m_followUps << action;
    }
    if (!m_working.contains(reader.verification)) {
        m_working << reader.verification;
    }
    addEffect(reader.effect);
    m_fix.risk = std::max(m_fix.risk, reader.risk);
    m_fix.downtimeSeconds = std::max(m_fix.downtimeSeconds, reader.downtimeSeconds);
    m_fix.snapshotsEtcd = m_fix.snapshotsEtcd || reader.snapshotsEtcd;
    (m_fix.interrupts += reader.interrupts).removeDuplicates();
    (m_fix.revisions += reader.revisions).removeDuplicates();
}

bool PartBuilder::isKnownFile(const QString &path) const
{
    const NodeState *state = m_context.stateOf(node());
    return path.startsWith(m_fix.distribution.filled(u"{path.kubernetes}/"_s))
        || path.startsWith(m_fix.distribution.filled(u"{path.cni-programs}/"_s))
        || (state && findBy(state->snapshot.groups, path, &ObjectGroup::in));
}

std::expected<void, LocalizedText> PartBuilder::add(Change change)
{
    const auto steps = stepsFor(change, {m_fix.distribution, apiServerFor(node(), m_context)});
    if (!steps) {
        return std::unexpected(steps.error());
    }
    const QString container = change.container();
    const QVector<Fix> readers = isFileChange(change) || isOfApi(change.object)
        ? readersOf(container, node(), m_context)
        : change.object.kind == ObjectKind::Unit ? readersOfUnit(change, m_context)
                                                 : QVector<Fix>();
    // The name of the file may come from a log.
    if (change.source != ValueSource::Operator && isFileChange(change) && !isOfApi(change.object)
        && readers.isEmpty() && !isKnownFile(container)) {
        return std::unexpected(bilingual(
            "No component of the cluster is known to read {name}, so only the operator can change it.",
            "Неизвестно, чтобы какой-то компонент кластера читал {name}, поэтому изменить его может только "
            "оператор.",
            {{u"name"_s, container}}));
    }
    if (!steps->secret.isEmpty() && (!m_secret.isEmpty() || change.source != ValueSource::Operator)) {
        return std::unexpected(
            bilingual("Only the operator can write a file with a secret, and only one in a plan.",
                      "Записать файл с секретом может только оператор, и только один за план."));
    }
    m_secret += steps->secret;
    addActions(steps->actions);
    std::ranges::for_each(readers, [this](const Fix &each) { addReader(each); });
    if (!steps->working.isEmpty()) {
        Fix itself;
        itself.verification = {steps->working,
                               bilingual("{name} works", "{name} работает",
                                         {{u"name"_s, container.isEmpty() ? change.object.name : container}}),
                               10, 180};
        addReader(itself);
    }
    m_inPlace += steps->inPlace.isEmpty() ? QStringList() : QStringList{steps->inPlace};
    addEffect(steps->effect);
    m_fix.risk = std::max(m_fix.risk, steps->risk);
    change.value = steps->secret.isEmpty() ? change.value : QString();
    m_fix.changes << change;
    return {};
}

/// A reader that was down before may have a second fault, which only the next diagnosis can tell from a
/// change that has not helped. So it may go on failing, once it has had a third of its time to come up. It
/// may never begin to do harm, as an API server does that comes up without its data.
QString noWorseThanNoted(const Verification &verification, const QString &note)
{
    return uR"({ (
%1
) || { now=$? && read -r was since <%2 && [ "$was" != 0 ] && { [ $now != %3 ] || [ "$was" = %3 ]; } &&
    [ $(($(date +%s) - since)) -ge %4 ]; }; })"_s.arg(verification.command.trimmed(), note,
                                                      QString::number(kExitOfHarm),
                                                      QString::number(verification.withinSeconds / 3));
}

Fix PartBuilder::finished() const
{
    Fix fix = m_fix;
    QStringList commands =
        mapped(m_inPlace, [](const QString &each) { return u"(\n%1\n)"_s.arg(each.trimmed()); });
    Verification &verification = fix.verification;
    verification.says = m_inPlace.isEmpty() && !m_working.isEmpty()
        ? LocalizedText()
        : bilingual("the change stays in place", "изменение сохраняется");
    verification.stableSeconds = m_inPlace.isEmpty() ? 1 : 10;
    QStringList notes;
    for (const Verification &each : m_working) {
        const QString note = u"\"$KEEP/worked-%1\""_s.arg(QLatin1String(
            QCryptographicHash::hash(each.command.toUtf8(), QCryptographicHash::Sha256).toHex().left(8)));
        notes << u"(\n%1\n) >/dev/null 2>&1; echo \"$? $(date +%s)\" >%2"_s.arg(each.command.trimmed(), note);
        commands << noWorseThanNoted(each, note);
        verification.says =
            joined(verification.says, "; ",
                   joined(each.says, ", ", bilingual("if that was so before", "если так было и раньше")));
        verification.stableSeconds = std::max(verification.stableSeconds, each.stableSeconds);
        verification.withinSeconds = std::max(verification.withinSeconds, each.withinSeconds);
    }
    verification.command = commands.isEmpty() ? u":"_s : commands.join(u" && ");
    if (!notes.isEmpty()) {
        Action look;
        look.text = bilingual("Note what works before the change.", "Отметить, что работает до изменения.");
        look.command = notes.join(u'\n');
        look.isFollowUp = true;
        fix.actions.prepend(look);
    }
    fix.actions += m_followUps;
    for (const LocalizedText &each : m_effects) {
        fix.effect = joined(fix.effect, " ", each);
    }
    return fix;
}

/// With the node that carries it out.
std::expected<Change, LocalizedText> placed(Change change, const RemedyContext &context)
{
    if (isFileChange(change)) {
        containerOf(change) = withReadKey(change.container(), context.knowledge);
    }
    const bool isApi = isOfApi(change.object);
    change.node = isApi ? context.apiNode : change.node;
    if (isApi && change.node.isEmpty()) {
        return std::unexpected(
            bilingual("An API object is changed from a control plane node. Diagnose one too.",
                      "Объект API изменяется с узла control plane. Выполните диагностику и для него."));
    }
    const bool lacksPeer = change.operation == Operation::Fetch
        && (!context.investigated.node(change.value) || change.value == change.node);
    if (!context.investigated.node(change.node) || lacksPeer) {
        return std::unexpected(bilingual("“{node}” is not one of the other diagnosed nodes.",
                                         "«{node}» — не один из остальных узлов диагностики.",
                                         {{u"node"_s, lacksPeer ? change.value : change.node}}));
    }
    if (anyGlobMatches(context.distributionOf(change.node).exemptions, u"fix:change"_s)) {
        return std::unexpected(bilingual("The nodes of {name} are not changed over SSH.",
                                         "Узлы {name} не изменяются по SSH.",
                                         {{u"name"_s, context.distributionOf(change.node).name}}));
    }
    return change;
}

LocalizedText titleOfAll(const QVector<Change> &changes)
{
    return changes.size() == 1 ? titleOf(changes.first())
                               : joined(titleOf(changes.first()), ", ",
                                        bilingual("and {count} more", "и ещё {count}",
                                                  {{u"count"_s, QString::number(changes.size() - 1)}}));
}

} // namespace

RemedyContext RemedyContext::of(const Case &investigated, const Diagnosis &diagnosis,
                                const KnowledgeBase &knowledge)
{
    static const ClusterState none;
    return {investigated, knowledge, diagnosis.state ? *diagnosis.state : none, diagnosis.apiNode};
}

const NodeState *RemedyContext::stateOf(const QString &node) const
{
    return node.isEmpty()
        ? &state.objects
        : findIf(state.nodes, [&](const NodeState &each) { return each.snapshot.id == node; });
}

const Distribution &RemedyContext::distributionOf(const QString &node) const
{
    const NodeRecord *record = investigated.node(node.isEmpty() ? apiNode : node);
    return knowledge.distribution(record ? record->distribution : QString());
}

std::expected<ChangeFix, LocalizedText> fixOfChanges(const QVector<Change> &changes, Trial trial,
                                                     const RemedyContext &context)
{
    if (changes.isEmpty() || changes.size() > kMaxChanges) {
        return std::unexpected(
            bilingual("A plan has 1 to 50 changes.", "В плане может быть от 1 до 50 изменений."));
    }
    std::vector<PartBuilder> builders;
    for (const Change &each : changes) {
        const auto added = placed(each, context).and_then([&](const Change &change) {
            const auto own = std::ranges::find(builders, change.node, &PartBuilder::node);
            return (own == builders.end() ? builders.emplace_back(change.node, context) : *own).add(change);
        });
        if (!added) {
            return std::unexpected(added.error());
        }
    }
    ChangeFix result;
    for (const PartBuilder &builder : builders) {
        Fix &part = result.parts.emplace_back(builder.finished());
        part.id = fixIdOf(changes.first());
        part.title = titleOfAll(changes);
        part.trial = trial;
        if (trial == Trial::MustHelp) {
            part.verification.withinSeconds = std::max(part.verification.withinSeconds, kMinTrialSeconds);
        }
        if (part.effect.isEmpty()) {
            part.effect = bilingual("Nothing is restarted.", "Ничего не перезапускается.");
        }
        if (!builder.secret().isEmpty()) {
            if (result.answers.contains(kSecretOption)) {
                return std::unexpected(bilingual("A plan can write only one file with a secret.",
                                                 "План может записать только один файл с секретом."));
            }
            result.answers.insert(kSecretOption, builder.secret());
            result.parts.first().options = {{.id = kSecretOption, .title = part.title, .isSecret = true}};
        }
    }
    return result;
}

} // namespace gordian
