// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// All that one node holds about one component beside its checks: its logs, what systemd and the API say of
// it, its settings and when they were changed. A cheap view; the book must outlive it; one thread.

#include "diagnose/lastwords.h"

namespace gordian {

class Witness {
public:
    Witness(const ComplaintBook &book, QString node, const Component &component);

    const ComplaintBook &book() const { return m_book; }
    const QString &node() const { return m_node; }
    const Component &component() const { return m_component; }
    Witness beside(const Component &other) const { return {m_book, m_node, other}; } ///< on the same node
    /// The node was not asked: somebody chose what to show of it.
    bool isPasted() const;

    /// Why it ended. `known` is what the checks say.
    std::optional<LastWord> ending(Liveness known) const;
    /// Of one that the API has seen end again and again, and that has just been started: why its last run
    /// ended.
    std::optional<LastWord> endingAgain() const;
    /// Of one that does not answer: what it has complained of again and again.
    std::optional<LastWord> repeated() const;
    /// Of one that answers: the work that it keeps failing at.
    std::optional<LastWord> failedDuty() const;
    /// What has been waiting for it in the API for too long.
    std::optional<LastWord> stuckWork() const;

    /// A part of the cluster or the kernel said it, and not merely that another did not answer.
    bool isReasonInALog(const Evidence &evidence) const;

    /// The API has answered; one does not know the other, or does not let it.
    bool isTurnedAway(const LastWord &word) const;

    /// Its settings that the installer or the package does not write.
    QVector<LastWord> differences() const;
    bool touches(const LastWord &difference, const LastWord &word) const;
    /// Those of them that have to do with what it said.
    QVector<SourceRef> differencesTouching(const LastWord &word) const;
    /// Where the node shows what the word is about: who listens there, which file names it. A few.
    QVector<SourceRef> shown(const LastWord &word) const;
    /// Its answers hold the lines of that file.
    bool shows(const QString &file) const;
    /// They hold them, or its name.
    bool names(const QString &file) const;

private:
    const FactBook &facts() const { return m_book.facts(); }
    TenantText tenantText() const { return tenantTextFor(m_component.id); }
    bool owns(const Reading &reading) const;
    bool isLog(const Reading &reading) const;
    bool isAbout(const TailLine &line) const;
    bool hasExited() const;
    bool isUsualSetting(const TailLine &line) const;
    qint64 askedAt(const LogTail &tail) const;
    QVector<LogTail> logs() const;
    LogTail events() const;
    QVector<SourceRef> placesNamedIn(const LastWord &word) const;
    LogTail search(const LastWord &word, const QString &pattern) const;

    const ComplaintBook &m_book;
    QString m_node;
    const Component &m_component;
};

} // namespace gordian
