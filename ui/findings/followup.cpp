// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/followup.h"

#include "session/filereading.h"
#include "session/investigation.h"
#include "session/textsource.h"
#include "shared/onworker.h"

namespace gordian::ui {

namespace {

/// Pasting the same lines twice must not make an error look repeated. Another node may give the same output.
bool isAlreadyIn(const Case &current, const QString &node, const QByteArray &text)
{
    QSet<QByteArray> unseen;
    for (const QByteArray &line : text.split('\n')) {
        unseen << line.trimmed();
    }
    unseen.remove({});
    for (const Artifact &artifact : current.artifacts) {
        if (!node.isEmpty() && artifact.node != node) {
            continue;
        }
        for (const QByteArray &line : artifact.output.split('\n')) {
            unseen.remove(line.trimmed());
        }
    }
    return unseen.isEmpty();
}

} // namespace

FollowUp::FollowUp(Investigation &investigation, QObject *parent)
    : QObject(parent),
      m_investigation(investigation)
{
    connect(&investigation, &Investigation::diagnosisChanged, this, &FollowUp::compare);
    connect(&investigation, &Investigation::caseReplaced, this, [this] {
        if (!std::exchange(m_isResuming, false)) {
            ++m_generation;
            m_queue.clear();
            m_before.reset();
        }
    });
}

void FollowUp::addText(const QString &text)
{
    enqueue([text] { return Result<QByteArray>(text.toUtf8()); });
}

void FollowUp::addFile(const QString &path)
{
    enqueue([path] {
        TextSource source(path);
        return source.open().and_then([&] { return source.rest(); });
    });
}

void FollowUp::enqueue(Reader reader)
{
    m_queue << std::move(reader);
    if (m_queue.size() == 1) {
        start();
    }
}

void FollowUp::start()
{
    const auto work = [read = m_queue.first(), current = m_investigation.currentCase(),
                       asked = m_investigation.diagnosis(), knowledge = m_investigation.knowledge()] {
        OpenedFiles found;
        if (const auto text = read(); !text) {
            found.problems << text.error();
        } else if (text->trimmed().isEmpty() ? !asked.next.isEmpty()
                                             : !isAlreadyIn(current, asked.next.value(0).node, *text)) {
            found = readFollowUp(current, asked, caseFromTexts({*text}, knowledge), knowledge);
        }
        return found;
    };
    onWorker(this, work, [this, generation = m_generation](const OpenedFiles &found) {
        if (generation != m_generation) {
            return;
        }
        if (found.opened) {
            m_before = m_investigation.diagnosis();
            m_isBlankAnswer = found.isBlankAnswer;
            m_isResuming = true;
            const QString path = m_investigation.filePath();
            m_investigation.resume(*found.opened, path);
            if (path.isEmpty()) {
                emit caseExtended();
            } else {
                m_investigation.saveLater(path);
            }
            return;
        }
        advance();
        if (found.problems.isEmpty()) {
            emit finished(Outcome::NothingNew);
        } else {
            emit failed(found.problems.last());
        }
    });
}

void FollowUp::advance()
{
    m_before.reset();
    m_queue.removeFirst();
    if (!m_queue.isEmpty()) {
        start();
    }
}

void FollowUp::compare()
{
    if (!m_before || m_investigation.isDiagnosing()) {
        return;
    }
    const Diagnosis &after = m_investigation.diagnosis();
    const auto rank = [](const CauseVerdict &cause) { return std::pair(cause.id, cause.confidence); };
    const bool hasSameCauses = std::ranges::equal(m_before->causes, after.causes, {}, rank, rank);
    const bool hasSameEvidence = m_before->meanings.size() == after.meanings.size()
        && std::ranges::equal(m_before->facts, after.facts, {}, &Fact::value, &Fact::value)
        && std::ranges::equal(m_before->findings, after.findings, {}, &Finding::health, &Finding::health);
    advance();
    if (m_isBlankAnswer) {
        emit finished(Outcome::NoOutput);
    } else if (hasSameCauses) {
        emit finished(hasSameEvidence ? Outcome::NothingNew : Outcome::SameCauses);
    } else {
        emit finished(Outcome::CausesChanged);
    }
}

} // namespace gordian::ui
