// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads packs into a KnowledgeBase and records data for the linter: source locations, references, and which
// sentences are filled from which conditions. Used once, on the stack of KnowledgeBase::load().

#include "knowledge/catalogs.h"
#include "knowledge/cursor.h"

#include <QHash>
#include <QMap>

namespace gordian {

struct Reference {
    enum class Kind { Component, Probe, Fact, Signature, Check, Explained, Cause, Recovery };
    Kind kind = Kind::Component;
    QString id; ///< Probe and Explained: a glob
    Place place;
};

/// A sentence, and the conditions whose facts and captures fill it.
struct TextUse {
    LocalizedText text;
    Place place;
    QVector<ExpressionPtr> conditions;
};

/// An action that several fixes share, alone or in a sequence. Its texts can have parameters: {with.NAME}.
struct SharedAction {
    Action action;
    ExpressionPtr condition;
};

/// A use of one in a fix.
struct SharedUse {
    qsizetype fix = 0;
    qsizetype action = 0;
    QString id; ///< of the action
    Place place;
    Labels arguments = {};
};

/// Parts shared by probes and fixes: defined once, in any pack, and inserted after all packs are read.
struct SharedParts {
    QHash<QString, QString> commands;
    QHash<QString, QVector<SharedAction>> actions;
    QHash<QString, Verification> verifications;
    QVector<SharedUse> actionUses;
    QVector<SharedUse> verificationUses;
};

/// Loader metadata, separate from the knowledge itself.
struct PackLintInfo {
    QVector<Reference> references;
    QVector<TextUse> texts;
    QMap<QString, Place> places; ///< "check etcd.quorum" -> its location
};

/// Whether it has the keys of an action; reports an error if not.
bool isAction(const Cursor &at);

/// The kinds of objects that a fix is written for, with globs for their names and values.
QVector<Fault> readObjectSelectors(const Cursor &at);

/// The `commands` of a distribution or a probe.
QVector<CommandOverride> readOverrides(const Cursor &owner);

/// Appends to `items`, which has those of the packs before it.
void readStateItems(const Cursor &pack, PackLintInfo &notes, QVector<StateItem> &items);

/// Those of `patterns` that a condition refers to with `seen`, for which every line is then searched.
QVector<Signature> signaturesInConditions(const QVector<ErrorPattern> &patterns, const PackLintInfo &notes);

/// Once all packs are read.
void expandSharedParts(const SharedParts &shared, const PackLintInfo &notes, QVector<Probe> &probes,
                       QVector<FixRule> &fixes, Problems &problems);

/// Once the shared commands of all packs are read.
QVector<RecoveryRule> readRecoveries(const QVector<Cursor> &packs, const KnowledgeBase &knowledge,
                                     const Catalogs &catalogs, const SharedParts &shared);

/// The valid keys of a cause.
inline constexpr std::initializer_list<const char *> kCauseKeys = {
    "id",       "component", "scope", "title",    "sentence",    "why",        "impact",  "diagnosis",
    "aliases",  "messages",  "proof", "supports", "contradicts", "excludedBy", "settles", "prior",
    "explains", "decidedBy", "steps", "recovery", "sources",     "object",     "repair"};

/// Reads the parts of one record that evidence fills in: sentences, objects and questions. Notes their
/// placeholders for the linter. Borrows its arguments from the loader.
class TemplateReader {
public:
    TemplateReader(PackLintInfo &notes, Catalogs &catalogs, const QString &record, Problems &problems)
        : m_notes(notes),
          m_catalogs(catalogs),
          m_record(record),
          m_problems(problems)
    {
    }

    LocalizedText sentence(const Cursor &at, const char *key, Presence presence,
                           const QVector<ExpressionPtr> &conditions);
    QVector<ObjectRule> readObjects(const Cursor &at, QVector<ExpressionPtr> conditions);
    QVector<ObjectRule> readErrorObjects(const Cursor &at, const QStringList &groups);
    QVector<FixOption> readOptions(const Cursor &at, const QVector<ExpressionPtr> &conditions);
    QVector<RecoveryChoice> readRecoveryChoices(const Cursor &at, QVector<ExpressionPtr> conditions);
    QVector<RepairRule> readRepairs(const Cursor &at, const QVector<ExpressionPtr> &conditions);

private:
    ChangeRule readChange(const Cursor &at, QVector<ExpressionPtr> conditions);
    ExpressionPtr conditionOf(const Cursor &at);
    QString componentOf(const Cursor &at);
    void notePlaceholders(const QString &text, const Cursor &at, const QVector<ExpressionPtr> &conditions);

    PackLintInfo &m_notes;
    Catalogs &m_catalogs;
    const QString &m_record;
    Problems &m_problems;
};

class PackLoader {
public:
    /// The first `linted` sources are known to be valid on their own.
    explicit PackLoader(qsizetype linted) : m_linted(linted) { }

    void read(const QVector<PackSource> &sources);

    KnowledgeBase &knowledge() { return m_knowledge; }
    const PackLintInfo &notes() const { return m_notes; }
    Problems &problems() { return m_problems; }

private:
    void readPack(const Cursor &pack);
    void readDistribution(const Cursor &at);
    void completeDistributions();
    QString pattern(const Cursor &at, const char *key, Presence presence = Presence::Optional) const;
    QStringList paths(const Cursor &at, const char *key) const;
    void readComponent(const Cursor &at);
    void readCard(const Cursor &at, CardRule &card);
    void readProbe(const Cursor &at);
    void readFact(const Cursor &at);
    void readSignature(const Cursor &at);
    void readCheck(const Cursor &at);
    Outcome readOutcome(const Cursor &at, const ExpressionPtr &condition);
    void readCause(const Cursor &at);
    void readCauseTexts(const Cursor &at, CauseRule &cause);
    QVector<WeightedCondition> readWeighted(const Cursor &at, const char *key);
    QVector<FixStep> readSteps(const Cursor &at, const QVector<ExpressionPtr> &conditions);
    void readCycle(const Cursor &at);
    void readQuestion(const Cursor &at);
    void readOverviewItem(const Cursor &at);
    void readErrorPattern(const Cursor &at);
    LocalizedText errorPatternText(const Cursor &at, const char *key, const QStringList &groups);
    void readFix(const Cursor &at);
    void readFixActions(const Cursor &at, FixRule &rule);
    void readSettings(const Cursor &at);
    Action readAction(const Cursor &at, const QVector<ExpressionPtr> &conditions);
    Verification readVerification(const Cursor &at, const QVector<ExpressionPtr> &conditions);
    void readSharedCommand(const Cursor &at);
    void readSharedAction(const Cursor &at);
    void readSharedVerification(const Cursor &at);
    void sortRecords();

    QString id(const Cursor &at, const char *key, const QString &kind, const QString &form);
    QString component(const Cursor &at, const char *key);
    QStringList references(const Cursor &at, const char *key, Reference::Kind kind);
    ExpressionPtr expression(const Cursor &at, const char *key);
    TemplateReader templates() { return {m_notes, m_catalogs, m_record, m_problems}; }

    qsizetype m_linted;
    KnowledgeBase m_knowledge;
    PackLintInfo m_notes;
    SharedParts m_shared;
    QHash<QString, std::pair<QString, Place>> m_baseDistros; ///< the base of each distribution
    Distribution m_anyDistro; ///< its path patterns match every distribution
    Problems m_problems;
    Catalogs m_catalogs;
    QString m_record; ///< the current record
};

} // namespace gordian
