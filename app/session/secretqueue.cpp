// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/secretqueue.h"

#include "session/log.h"

namespace gordian {

SecretQueue::SecretQueue(QObject *parent) : QObject(parent)
{
}

SecretQueue::~SecretQueue() = default;

void SecretQueue::setStore(std::unique_ptr<SecretStore> store)
{
    m_store = std::move(store);
}

QString SecretQueue::keyOf(const SecretRequest &request)
{
    return QString::number(static_cast<int>(request.kind)) + QLatin1Char(':') + request.identity;
}

QString SecretQueue::accountKeyOf(const SecretRequest &request)
{
    return QString::number(static_cast<int>(request.kind)) + QLatin1Char(':') + request.hop.user;
}

// Keyboard-interactive prompts may be one-time codes, which cannot be reused.
bool SecretQueue::isCacheable(const SecretQuestion &request)
{
    return request.kind != SecretKind::KeyboardInteractive && request.prompts.size() <= 1;
}

void SecretQueue::ask(const SecretQuestion &request)
{
    const QString key = keyOf(request);
    if (request.attempt > 1) {
        m_known.remove(key);
        m_forKeyring.remove(key);
        if (m_store && isCacheable(request)) {
            m_store->forget(key);
        }
        enqueue(request);
        return;
    }
    if (const auto known = m_known.constFind(key); known != m_known.cend() && isCacheable(request)) {
        m_usedBy[request.node].insert(key);
        request.answer(*known);
        return;
    }
    if (!m_store || !isCacheable(request)) {
        enqueue(request);
        return;
    }
    qCInfo(sessionLog, "prompt %llu: querying the keyring for %s", request.number,
           qUtf8Printable(request.identity));
    m_store->read(key, this, [this, request](const std::optional<Secret> &found) {
        if (found) {
            m_usedBy[request.node].insert(keyOf(request));
            request.answer(QVector<Secret>{*found});
        } else {
            enqueue(request);
        }
    });
}

void SecretQueue::enqueue(const SecretQuestion &request)
{
    // Entered for another node during the keyring lookup.
    if (const auto known = m_known.constFind(keyOf(request));
        known != m_known.cend() && request.attempt == 1) {
        m_usedBy[request.node].insert(keyOf(request));
        request.answer(*known);
        return;
    }
    m_queue.append(request);
    if (m_queue.size() == 1) {
        emit frontChanged();
    }
}

const SecretQuestion *SecretQueue::front() const
{
    return m_queue.isEmpty() ? nullptr : &m_queue.first();
}

void SecretQueue::answer(const QVector<Secret> &answers, Keep keep)
{
    if (m_queue.isEmpty()) {
        return;
    }
    const SecretQuestion request = m_queue.first();
    const QString key = keyOf(request);
    if (!isCacheable(request)) {
        m_queue.removeFirst();
        request.answer(answers);
    } else {
        m_known.insert(key, answers);
        m_lastAnswered.insert(accountKeyOf(request), request);
        if (keep == Keep::InKeyring) {
            m_forKeyring.insert(key);
        }
        answerAllWaiting(key, answers);
    }
    emit frontChanged();
}

QString SecretQueue::answeredBefore() const
{
    const SecretQuestion *request = front();
    if (!request || request->attempt > 1 || request->kind == SecretKind::KeyPassphrase
        || !isCacheable(*request)) {
        return {};
    }
    const auto last = m_lastAnswered.constFind(accountKeyOf(*request));
    return last != m_lastAnswered.cend() && m_known.contains(keyOf(*last)) ? last->identity : QString();
}

void SecretQueue::answerAsBefore()
{
    if (answeredBefore().isEmpty()) {
        return;
    }
    // The original password stays reusable even if this machine rejects it.
    const SecretRequest lender = m_lastAnswered.value(accountKeyOf(*front()));
    const QVector<Secret> answers = m_known.value(keyOf(lender));
    const QString key = keyOf(*front());
    m_known.insert(key, answers);
    answerAllWaiting(key, answers);
    emit frontChanged();
}

void SecretQueue::answerAllWaiting(const QString &key, const QVector<Secret> &answers)
{
    QVector<SecretQuestion> others;
    const QVector<SecretQuestion> queue = std::exchange(m_queue, {});
    for (const SecretQuestion &request : queue) {
        if (keyOf(request) == key) {
            m_usedBy[request.node].insert(key);
            request.answer(answers);
        } else {
            others.append(request);
        }
    }
    m_queue = others + m_queue;
}

void SecretQueue::decline()
{
    if (m_queue.isEmpty()) {
        return;
    }
    const SecretQuestion request = m_queue.takeFirst();
    request.answer(std::nullopt);
    emit frontChanged();
}

void SecretQueue::nodeOpened(const QString &node)
{
    const QSet<QString> used = m_usedBy.take(node);
    for (const QString &key : used) {
        const auto known = m_known.constFind(key);
        if (m_store && m_forKeyring.remove(key) && known != m_known.cend() && !known->isEmpty()) {
            m_store->write(key, known->first());
        }
    }
}

void SecretQueue::forgetNode(const QString &node)
{
    m_usedBy.remove(node);
    const bool removesFront = !m_queue.isEmpty() && m_queue.first().node == node;
    m_queue.removeIf([&](const SecretQuestion &r) { return r.node == node; });
    if (removesFront) {
        emit frontChanged();
    }
}

} // namespace gordian
