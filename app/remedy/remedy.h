// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Prepares the changes that a person asks for, or approves, as a fix for the current diagnosis (ADR 39). A
// value; the references that it is made with outlive it. Any thread.

#include "core/diagnosis.h"
#include "remedy/changefix.h"

namespace gordian {

/// What FixRunner::plan() takes.
struct Remedy {
    CauseVerdict cause; ///< has only this fix
    Labels answers;

    const Fix &fix() const { return cause.fixes.first(); }
};

class Remedies {
public:
    Remedies(const Case &investigated, const Diagnosis &diagnosis, const KnowledgeBase &knowledge);

    /// The error says what is wrong with a change. A node may also be given by its name or address, or be
    /// left out if there is only one. `cause`: the one that the changes are meant to repair, so that they are
    /// rolled back unless they help; so is a proposal. Without one, they stay unless something new fails.
    std::expected<Remedy, LocalizedText> remedyFor(QVector<Change> changes,
                                                   const CauseVerdict *cause = nullptr) const;

    /// The revert of any difference, whether or not it is suspected.
    std::expected<Remedy, LocalizedText> revertOf(const AssessedChange &difference) const;

    /// For an object as Gordian shows it, by its full or abbreviated name. nullopt if it cannot be changed.
    std::optional<ChangeEditor> editorOf(const ObjectRef &object, const QString &node) const;

    const ClusterState &state() const { return m_context.state; }

private:
    std::expected<Change, LocalizedText> resolved(Change change) const;
    std::expected<Change, LocalizedText> asRevert(const Change &named) const;

    const Diagnosis &m_diagnosis;
    RemedyContext m_context;
};

/// Whether Remedies::revertOf() has what it takes.
bool canRevert(const AssessedChange &difference, const KnowledgeBase &knowledge);

} // namespace gordian
