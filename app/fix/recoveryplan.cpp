// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/recoveryplan.h"

#include "core/text/shellquote.h"
#include "fix/disruptions.h"
#include "fix/plancheck.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

const auto kRoleLabel = QStringLiteral("role");
const auto kNodeLabel = QStringLiteral("node");
const auto kUsable = QStringLiteral(",role,!unreachable");

const QRegularExpression &labelPlaceholder()
{
    static const QRegularExpression form(QStringLiteral(R"((?<!\$)\{([a-z][a-z.-]*)\})"));
    return form;
}

bool isAnswer(const ConnectFailure &failure)
{
    using enum ConnectLayer;
    switch (failure.layer) {
    case Config:
    case Name:
    case TcpUnreachable:
    case TcpTimedOut:
    case Cancelled:
    case Internal:
        return false;
    case Jump:
    case Command: // the other end only passes on the text of strerror(3)
        return failure.detail.contains(u"Connection refused");
    default:
        return true;
    }
}

} // namespace

LabeledNode unreachableNode(const Node &node, const Distribution &distribution,
                            const std::optional<ConnectFailure> &failure)
{
    LabeledNode result{node, distribution, false};
    const auto failedAt = [&](const Endpoint &jump) {
        return failure->layer != ConnectLayer::Jump && jump.host == failure->hop.host
            && (jump.port == 0 || jump.port == failure->hop.port);
    };
    if (failure && isAnswer(*failure) && std::ranges::none_of(node.jumps, failedAt)) {
        result.labels.insert(QStringLiteral("answers"), QStringLiteral("yes"));
    }
    return result;
}

std::optional<Labels> parseLabels(const QByteArray &output)
{
    static const QRegularExpression form(
        QStringLiteral(R"(\A([a-z][a-z-]{0,40})=((?!-)[\w.:/,=@+\[\]-]{0,2000})\z)"));
    Labels labels;
    for (const QString &line : QString::fromUtf8(output).split(u'\n', Qt::SkipEmptyParts)) {
        const auto match = form.match(line);
        if (!match.hasMatch()) {
            return std::nullopt;
        }
        labels.insert(match.captured(1), match.captured(2));
    }
    return labels;
}

bool matchesSelector(const QString &selector, const Labels &labels)
{
    return std::ranges::all_of(selector.split(u','), [&](QString term) {
        const bool isNegated = term.contains(u'!');
        const QString value = labels.value(term.remove(u'!').section(u'=', 0, 0));
        return isNegated
            != (term.contains(u'=') ? term.section(u'=', 1).split(u'|').contains(value) : !value.isEmpty());
    });
}

RecoveryCluster::RecoveryCluster(RecoveryRule rule, const Labels &options, QVector<LabeledNode> nodes)
    : m_rule(std::move(rule)),
      m_nodes(std::move(nodes))
{
    for (LabeledNode &each : m_nodes) {
        each.labels.remove(kRoleLabel);
        each.labels.insert(kNodeLabel, each.node.name.isEmpty() ? each.node.endpoint.host : each.node.name);
        each.labels.insert(QStringLiteral("distribution"),
                           each.isReachable ? each.distribution.id : QString());
        each.labels.insert(QStringLiteral("unreachable"),
                           each.isReachable ? QString() : QStringLiteral("yes"));
        for (const auto &[name, value] : options.asKeyValueRange()) {
            each.labels.insert(QStringLiteral("option.") + name, value);
        }
    }
    assignRoles();
    shareLabels();
}

void RecoveryCluster::assignRoles()
{
    const RecoveryRole &first = m_rule.roles.constFirst();
    const auto rank = [&](int node) {
        std::vector<qulonglong> values;
        for (const QString &label : first.highest) {
            values.push_back(m_nodes.at(node).labels.value(label).toULongLong());
        }
        return values;
    };
    if (const auto candidates = select(first.selector + QStringLiteral(",!unreachable"));
        !candidates.isEmpty()) {
        m_primary = *std::ranges::max_element(candidates, {}, rank);
        m_nodes[m_primary].labels.insert(kRoleLabel, first.id);
    }
    for (const RecoveryRole &role : m_rule.roles.mid(1)) {
        for (const int node : select(role.selector + QStringLiteral(",!role"))) {
            m_nodes[node].labels.insert(kRoleLabel, role.id);
        }
    }
}

void RecoveryCluster::shareLabels()
{
    QMap<QString, QStringList> shared;
    for (int node = 0; node < m_nodes.size(); ++node) {
        for (const auto &[name, value] : m_nodes.at(node).labels.asKeyValueRange()) {
            shared[QStringLiteral("all.") + name] += value.split(u',', Qt::SkipEmptyParts);
            if (node == m_primary) {
                shared[QStringLiteral("primary.") + name] += value;
            }
        }
    }
    for (auto [name, values] : shared.asKeyValueRange()) {
        values.removeDuplicates();
        for (LabeledNode &each : m_nodes) {
            each.labels.insert(name, values.join(u','));
        }
    }
}

/// The primary comes first.
QVector<int> RecoveryCluster::select(const QString &selector) const
{
    QVector<int> found;
    for (int node = 0; node < m_nodes.size(); ++node) {
        if (matchesSelector(selector, m_nodes.at(node).labels)) {
            found.insert(node == m_primary ? 0 : found.size(), node);
        }
    }
    return found;
}

QString RecoveryCluster::command(const QString &shell, int node) const
{
    const QString text = m_nodes.at(node).distribution.filled(shell);
    QString result;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : labelPlaceholder().globalMatch(text)) {
        result += text.mid(end, match.capturedStart() - end)
            + shellQuoted(m_nodes.at(node).labels.value(match.captured(1)));
        end = match.capturedEnd();
    }
    return result + text.mid(end);
}

/// Stores only the values that the text uses: the others may change, and the plan's hash with them.
LocalizedText RecoveryCluster::filled(LocalizedText text, int node) const
{
    const LabeledNode &source = m_nodes.at(node);
    const QString english = text.byLanguage.value(QStringLiteral("en"));
    for (const QRegularExpressionMatch &match : labelPlaceholder().globalMatch(english)) {
        const QString name = match.captured(1);
        const QString value = source.labels.value(name, source.distribution.places.value(name));
        text.values.insert(name, value.isEmpty() ? QStringLiteral("?") : value);
    }
    return text;
}

void RecoveryCluster::evaluateChecks(Plan &plan) const
{
    for (const RecoveryCheck &check : m_rule.checks) {
        QVector<int> nodes = select(check.selector);
        if (check.kind == RecoveryCheck::Kind::None) {
            nodes = nodes.isEmpty() ? QList{0} : QVector<int>();
        } else if (check.kind == RecoveryCheck::Kind::Several) {
            nodes = nodes.mid(1);
        } else if (check.kind == RecoveryCheck::Kind::Differs) {
            const QString first = m_nodes.at(nodes.value(0)).labels.value(check.selector);
            nodes.removeIf([&](int node) { return m_nodes.at(node).labels.value(check.selector) == first; });
        }
        for (const int node : std::as_const(nodes)) {
            const LocalizedText text = filled(check.text, node);
            if (!check.isWarning) {
                plan.refusals.append({RefusalReason::CheckFailed, -1, check.selector, text});
                plan.recovery.warnings.clear();
                return; // later checks presume the earlier ones
            }
            if (!plan.recovery.warnings.contains(text)) {
                plan.recovery.warnings.append(text);
            }
        }
    }
}

void RecoveryCluster::addSteps(Plan &plan) const
{
    const auto indexOf = [&](int node) { return plan.enlist(m_nodes.at(node).node); };
    for (const RecoveryStep &step : m_rule.steps) {
        for (const int node : select(step.selector + kUsable)) {
            if (step.isPastRollback && plan.recovery.pointOfNoReturn < 0) {
                plan.recovery.pointOfNoReturn = int(plan.actions.size());
                plan.recovery.consequence = filled(m_rule.pointOfNoReturn, m_primary);
            }
            PlannedAction &planned = plan.actions.emplace_back();
            planned.node = indexOf(node);
            planned.action = step.action;
            planned.action.text = filled(step.action.text, node);
            planned.action.command = command(step.action.command, node);
            planned.action.undo = command(step.action.undo, node);
            std::ranges::transform(select(step.receivesFrom + kUsable), std::back_inserter(planned.senders),
                                   indexOf);
        }
    }
}

void RecoveryCluster::addImpacts(Plan &plan) const
{
    for (const LabeledNode &each : m_nodes) {
        QString commands;
        for (const RecoveryStep &step : m_rule.steps) {
            if (matchesSelector(step.selector + kUsable, each.labels)) {
                commands += step.action.command + u'\n' + step.action.undo + u'\n';
            }
        }
        QStringList disruptions = disruptionsOf(commands, m_rule.script, each.distribution);
        if (!plan.isAllowed()) {
            disruptions = disruptions.filter(disruption::kEtcdWrite);
        }
        if (!disruptions.isEmpty()) {
            plan.impacts.append({plan.enlist(each.node), disruptions});
        }
    }
}

Plan RecoveryCluster::complete(Plan plan) const
{
    evaluateChecks(plan);
    if (plan.isAllowed() && m_primary < 0) {
        plan.refusals.append({RefusalReason::CheckFailed, -1, m_rule.roles.first().selector});
    }
    if (!plan.isAllowed()) {
        addImpacts(plan);
        return plan;
    }
    for (const int node : select(kRoleLabel)) {
        const Labels &labels = m_nodes.at(node).labels;
        const auto role = std::ranges::find(m_rule.roles, labels.value(kRoleLabel), &RecoveryRole::id);
        plan.participants.append({labels.value(kNodeLabel), filled(role->title, node)});
    }
    const LabeledNode &primary = m_nodes.at(m_primary);
    plan.node = primary.node;
    plan.fix.node = primary.node.id;
    plan.fix.verification = m_rule.verification;
    plan.fix.verification.command = command(m_rule.verification.command, m_primary);
    plan.recovery.script = primary.distribution.filled(m_rule.script);
    addSteps(plan);
    addImpacts(plan);
    // A plan that cannot be read back could not be resumed.
    if (const QString error = validationError(plan); !error.isEmpty()) {
        plan.refusals.append({RefusalReason::CheckFailed, -1, error});
    }
    return plan;
}

} // namespace gordian
