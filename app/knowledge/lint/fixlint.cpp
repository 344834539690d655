// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Lints fixes from any pack for forbidden actions and for errors that keep a fix from being offered.

#include "core/fixing/confinement.h"
#include "core/fixing/templates.h"
#include "knowledge/expressions.h"
#include "knowledge/lint/forbidden.h"
#include "knowledge/lint/packlint.h"
#include "knowledge/lint/rootshell.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace gordian {

namespace {

/// A fix template that is filled from the findings.
struct Filled {
    enum class Kind { Shell, Word, Pattern, Content };
    QString text;
    Kind kind = Kind::Shell;
};

QVector<Filled> textsOf(const Action &action)
{
    QVector<Filled> texts{{action.check},
                          {action.command},
                          {action.undo},
                          {action.was},
                          {action.targets},
                          {action.file, Filled::Kind::Word},
                          {action.replacedBy, Filled::Kind::Word},
                          {action.unit, Filled::Kind::Word},
                          {action.apiObject, Filled::Kind::Word},
                          {QString::fromUtf8(action.content), Filled::Kind::Content}};
    for (const QString &touched : action.touches) {
        texts.append({touched, Filled::Kind::Word});
    }
    for (const TextChange &change : action.changes) {
        texts.append({QString::fromUtf8(change.to), Filled::Kind::Word});
        texts.append({change.flag, Filled::Kind::Word});
        texts.append({change.pattern, Filled::Kind::Pattern});
        for (const QString &key : change.path) {
            texts.append({key, Filled::Kind::Word});
        }
    }
    return texts;
}

/// Shell code and patterns use braces too; a placeholder name contains a dot or is one of three keywords.
bool looksLikePlaceholder(const QString &name, Filled::Kind kind)
{
    static const QRegularExpression number(QStringLiteral("^[0-9.]+$"));
    static const QStringList words{QStringLiteral("node"), QStringLiteral("component"),
                                   QStringLiteral("subject"), QStringLiteral("file")};
    const bool hasOwnBraces =
        kind == Filled::Kind::Shell || kind == Filled::Kind::Content || number.match(name).hasMatch();
    return words.contains(name) || !hasOwnBraces || name.indexOf(QLatin1Char('.')) > 0;
}

/// Any file in the manifests directory is a pod: commands may create files there only as kubeadm does.
QString manifestError(const QString &command, const QString &manifests)
{
    if (manifests.isEmpty()) {
        return {};
    }
    static const QRegularExpression ends(QStringLiteral("[\n;|&(){}]+"));
    static const QRegularExpression inPlace(QStringLiteral("\\bsed\\s+(-\\S+\\s+)*(-\\w*i|--in-place)"));
    const QString directory = QRegularExpression::escape(manifests);
    const QRegularExpression copies(QStringLiteral("^(cp|mv|install|ln|tee)\\b.*%1\\S*\\s*$").arg(directory));
    const QRegularExpression writes(QStringLiteral(">\\s*[\"']?%1").arg(directory));
    for (const QString &piece : command.split(ends, Qt::SkipEmptyParts)) {
        const QString text = piece.trimmed();
        if (inPlace.match(text).hasMatch()) {
            return QStringLiteral("\"sed -i\" shows no diff, and its temporary file would run as a pod among "
                                  "manifests: use \"edit\"");
        }
        if (text.contains(manifests) && (copies.match(text).hasMatch() || writes.match(text).hasMatch())) {
            return QStringLiteral("any file in manifests runs as a pod: use edit, place or setAside");
        }
    }
    return {};
}

bool touchesEtcd(const Action &action, const QMap<QString, QString> &places)
{
    const auto isEtcdPath = [&places](const QString &path) {
        const auto isBelow = [&](const char *name) {
            const QString directory = places.value(QLatin1String(name));
            return !directory.isEmpty() && path.startsWith(directory);
        };
        return path != places.value(QStringLiteral("path.ca-cert"))
            && (isBelow("path.pki") || isBelow("path.etcd-pki") || isBelow("path.etcd-data"));
    };
    static const QRegularExpression commands(QStringLiteral(
        "kubeadm certs renew|etcdctl [^|;\n]*\\b(compact|defrag|disarm|del|remove|restore)\\b"));
    const QStringList paths = action.touches + QStringList{action.file};
    return commands.match(action.command).hasMatch() || std::ranges::any_of(paths, isEtcdPath);
}

QStringList shellErrors(const QString &shell, const QString &manifests)
{
    QStringList lintErrors = forbiddenWrites(shell);
    for (const QString &mistake : forbiddenReads(shell)) {
        // A copy stays on the node.
        if (!mistake.startsWith(QLatin1String("\"cp\""))) {
            lintErrors.append(mistake);
        }
    }
    lintErrors.append(manifestError(shell, manifests));
    lintErrors += rootShellErrors(shell);
    lintErrors.removeAll(QString());
    return lintErrors;
}

QStringList fileErrors(const Action &action, const QString &manifests)
{
    QStringList lintErrors{unsafePathError(action.file)};
    for (const QString &touched : action.touches) {
        lintErrors.append(unsafePathError(touched));
    }
    lintErrors.removeAll(QString());
    const QString secret = secretIn(action.file);
    if (action.kind == Action::Kind::Edit && !secret.isEmpty()) {
        lintErrors.append(QStringLiteral("its diff would show %1").arg(secret));
    }
    const bool isManifest = !manifests.isEmpty() && action.file.startsWith(manifests + QLatin1Char('/'));
    const QString name = action.file.section(QLatin1Char('/'), -1);
    if (action.kind == Action::Kind::Place && isManifest
        && (!name.endsWith(QLatin1String(".yaml")) || name.startsWith(QLatin1Char('.')))) {
        lintErrors.append(
            QStringLiteral("any file in manifests runs as a pod: invalid name \"%1\"").arg(name));
    }
    return lintErrors;
}

QStringList undeclaredOptions(Action action, const QVector<FixOption> &options)
{
    static const QRegularExpression placeholder(QStringLiteral(R"(\{(option\.[^}]*)\})"));
    QStringList names;
    rewriteTemplates(action, [&](const QString &text) {
        for (const QRegularExpressionMatch &match : placeholder.globalMatch(text)) {
            if (!std::ranges::contains(options, match.captured(1), placeholderOf)) {
                names.append(match.captured(1));
            }
        }
    });
    return names;
}

/// Resolved for the distribution.
Action placed(Action action, const Distribution &distribution)
{
    for (QString *text :
         {&action.check, &action.command, &action.undo, &action.was, &action.targets, &action.file}) {
        *text = distribution.filled(*text);
    }
    for (QString &touched : action.touches) {
        touched = distribution.filled(touched);
    }
    return action;
}

class FixLint {
public:
    FixLint(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems)
        : m_knowledge(knowledge),
          m_problems(problems),
          m_notes(notes)
    {
    }

    void look(const FixRule &rule)
    {
        checkPaths(rule.fix);
        for (const Distribution &each : m_knowledge.distributions()) {
            lintForDistro(each, rule);
        }
        if (m_knowledge.distributions().isEmpty()) {
            lintForDistro({}, rule);
        }
    }

private:
    void checkPaths(const Fix &fix)
    {
        static const QRegularExpression fromEvidence(QStringLiteral(R"(\{(?!path\.|unit\.))"));
        const Place place = m_notes.places.value(QStringLiteral("fix ") + fix.id);
        if (!fix.paths.filter(fromEvidence).isEmpty()) {
            say(place, QStringLiteral("\"paths\" must not depend on evidence"));
        }
        for (const Action &action : fix.actions) {
            if (fix.paths.isEmpty() && !pathsNamedBy(action).filter(fromEvidence).isEmpty()) {
                say(place, QStringLiteral("evidence chooses a file: list the allowed ones in \"paths\""));
            }
        }
    }

    void lintForDistro(const Distribution &distribution, const FixRule &rule)
    {
        m_manifests = distribution.places.value(QStringLiteral("path.manifests"));
        const Fix &fix = rule.fix;
        const Place place = m_notes.places.value(QStringLiteral("fix ") + fix.id);
        for (qsizetype i = 0; i < fix.actions.size(); ++i) {
            const Action action = placed(fix.actions.at(i), distribution);
            const Place at = place.at(QStringLiteral("actions")).at(i);
            const auto conditions = conditionsOf(rule, rule.actionConditions.at(i));
            for (const Filled &filled : textsOf(action)) {
                lintText(filled, conditions, at);
            }
            for (const QString &mistake : fileErrors(action, m_manifests)) {
                say(at, mistake);
            }
            for (const QString &name : undeclaredOptions(action, fix.options)) {
                say(at, QStringLiteral("unresolved {%1}: \"ask\" has no such option").arg(name));
            }
            if (touchesEtcd(action, distribution.places) && !fix.snapshotsEtcd) {
                say(at,
                    QStringLiteral("it touches etcd's data or certificates: \"snapshotsEtcd\" is missing"));
            }
        }
        const Place verify = place.at(QStringLiteral("verify"));
        lintText({distribution.filled(fix.verification.command)}, conditionsOf(rule, nullptr), verify);
        if (fix.verification.command.trimmed().isEmpty()) {
            say(verify, QStringLiteral("no verification"));
        }
        if (fix.actions.isEmpty() && rule.reads.isEmpty()) {
            say(place, QStringLiteral("no actions"));
        }
        if (fix.risk == FixRisk::Low && (!fix.interrupts.isEmpty() || fix.downtimeSeconds > 0)) {
            say(place, QStringLiteral("a disruptive fix cannot be low risk"));
        }
    }

    /// Reports an error once across all distributions.
    void say(const Place &place, const QString &mistake)
    {
        const QString whole = place.file + place.pointer + mistake;
        if (!m_reportedErrors.contains(whole)) {
            m_reportedErrors.insert(whole);
            m_problems.error(place, mistake);
        }
    }

    /// Conditions that may hold when a fix is offered.
    QVector<ExpressionPtr> conditionsOf(const FixRule &rule, const ExpressionPtr &own) const
    {
        QVector<ExpressionPtr> conditions{rule.condition, rule.alsoOn, own};
        for (const QString &id : rule.causes) {
            if (const CauseRule *cause = m_knowledge.cause(id)) {
                conditions += gordian::conditionsOf(*cause);
            }
        }
        return conditions;
    }

    void lintText(const Filled &filled, const QVector<ExpressionPtr> &conditions, const Place &place)
    {
        if (const QString mistake = subjectError(filled.text, conditions); !mistake.isEmpty()) {
            say(place, mistake);
        }
        static const QRegularExpression placeholder(QStringLiteral("(?<!\\$)\\{([A-Za-z0-9._-]+)\\}"));
        for (auto match = placeholder.globalMatch(filled.text); match.hasNext();) {
            const QString name = match.next().captured(1);
            if (!looksLikePlaceholder(name, filled.kind)) {
                continue;
            }
            const QString mistake = placeholderError(m_knowledge, name, {{}, place, conditions});
            if (!mistake.isEmpty()) {
                say(place, mistake);
            }
        }
        if (filled.kind == Filled::Kind::Shell && !place.isLinted && isWhole(m_knowledge, filled.text)) {
            const std::pair key{filled.text, m_manifests};
            if (!m_lintErrors.contains(key)) {
                m_lintErrors.insert(key, shellErrors(filled.text, m_manifests));
            }
            for (const QString &mistake : std::as_const(m_lintErrors[key])) {
                say(place, mistake);
            }
        }
    }

    const KnowledgeBase &m_knowledge;
    Problems &m_problems;
    const PackLintInfo &m_notes;
    QString m_manifests; ///< of the distribution being checked
    QSet<QString> m_reportedErrors;
    /// Keyed by shell text and manifests directory: fixes share most commands.
    QHash<std::pair<QString, QString>, QStringList> m_lintErrors;
};

} // namespace

void lintFixes(const KnowledgeBase &knowledge, const PackLintInfo &notes, Problems &problems)
{
    FixLint lint(knowledge, notes, problems);
    for (const FixRule &rule : knowledge.fixes()) {
        lint.look(rule);
    }
}

} // namespace gordian
