// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/sshtransport.h"

#include "transport/sshcontrol.h"
#include "transport/sshworker.h"

#include <QCoreApplication>

namespace gordian {

namespace {

void registerTypes()
{
    qRegisterMetaType<ConnectState>();
    qRegisterMetaType<Endpoint>();
    qRegisterMetaType<HostKeyOffer>();
    qRegisterMetaType<SecretRequest>();
    qRegisterMetaType<ConnectionInfo>();
    qRegisterMetaType<ShellEnd>();
    qRegisterMetaType<ConnectFailure>();
    qRegisterMetaType<Privilege>();
}

} // namespace

SshTransport::SshTransport(Node node, SshSettings settings, std::shared_ptr<JumpLoginQueue> turns,
                           QObject *parent)
    : Transport(parent),
      m_node(std::move(node)),
      m_settings(std::move(settings)),
      m_turns(std::move(turns))
{
    registerTypes();
}

SshTransport::~SshTransport()
{
    releaseWorker();
}

void SshTransport::open()
{
    releaseWorker();
    m_control = std::make_shared<SshControl>();
    m_worker = new SshWorker(m_node, m_settings, m_turns, m_control);
    // On exit, the application waits for workers that are still shutting down.
    if (QCoreApplication::instance() != nullptr && QCoreApplication::instance()->thread() == thread()) {
        m_worker->setParent(QCoreApplication::instance());
    }
    connect(m_worker, &QThread::finished, m_worker, &QObject::deleteLater);
    connectWorker();
    m_worker->start();
}

// Queued calls are delivered even after a disconnect: filter out stale signals from an abandoned worker.
template <typename Signal, typename Own> void SshTransport::forward(Signal from, Own to)
{
    connect(
        m_worker.data(), from, this,
        [this, to, control = m_control](const auto &...values) {
            if (control == m_control) {
                (this->*to)(values...);
            }
        },
        Qt::QueuedConnection);
}

void SshTransport::connectWorker()
{
    forward(&SshWorker::stateChanged, &Transport::stateChanged);
    forward(&SshWorker::hostKeyUnknown, &SshTransport::askHostKey);
    forward(&SshWorker::secretNeeded, &SshTransport::askSecret);
    forward(&SshWorker::shellTimeoutChosen, &Transport::setShellTimeoutSeconds);
    forward(&SshWorker::opened, &Transport::opened);
    forward(&SshWorker::shellStarted, &Transport::shellStarted);
    forward(&SshWorker::shellEnded, &Transport::shellEnded);
    forward(&SshWorker::inputTransferred, &Transport::inputTransferred);
    forward(&SshWorker::output, &SshTransport::deliver);
    forward(&SshWorker::failed, &SshTransport::fail);
}

void SshTransport::askHostKey(const HostKeyOffer &offer)
{
    const auto answer = [asking = std::weak_ptr(m_control)](KeyDecision decision) {
        if (const auto control = asking.lock()) {
            control->answerHostKey(decision == KeyDecision::Accept);
        }
    };
    askOrRefuse(authPrompter(), HostKeyQuestion{offer, answer});
}

void SshTransport::askSecret(const SecretRequest &request)
{
    const auto answer = [asking = std::weak_ptr(m_control),
                         number = request.number](const SecretAnswer &secrets) {
        if (const auto control = asking.lock()) {
            control->answerSecret(number, secrets);
        }
    };
    askOrRefuse(authPrompter(), SecretQuestion{request, answer});
}

void SshTransport::deliver(const QByteArray &bytes)
{
    // Counted after the owner has handled it: a slow owner throttles the node.
    const auto control = m_control;
    emit output(bytes);
    control->consumed(bytes.size());
}

void SshTransport::fail(const ConnectFailure &failure)
{
    releaseWorker();
    emit stateChanged(ConnectState::Failed, failure.hop);
    emit failed(failure);
}

void SshTransport::releaseWorker()
{
    if (m_control) {
        m_control->cancel();
    }
    m_worker.clear();
    m_control.reset();
}

void SshTransport::close()
{
    releaseWorker();
    emit stateChanged(ConnectState::Closed, m_node.endpoint);
    emit closed();
}

void SshTransport::startShell(ShellPrivileges privileges)
{
    if (m_control) {
        m_control->startShell(privileges);
    }
}

void SshTransport::write(const QByteArray &bytes)
{
    if (m_control) {
        m_control->write(bytes);
    }
}

void SshTransport::closeInput()
{
    if (m_control) {
        m_control->closeInput();
    }
}

void SshTransport::setReadingPaused(bool paused)
{
    if (m_control) {
        m_control->setReadingPaused(paused);
    }
}

} // namespace gordian
