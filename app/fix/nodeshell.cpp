// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/nodeshell.h"

#include "collect/script.h"
#include "core/text/shellquote.h"
#include "fix/log.h"
#include "guard/guardscript.h"
#include "guard/secretpaths.h"
#include "guard/secretwords.h"

#include <QFile>

// At global scope, as the macro demands: the text lives in a static library.
static void initAgentText()
{
    Q_INIT_RESOURCE(fix_script);
}

namespace gordian {

namespace {

constexpr int kGraceSeconds = 30;
constexpr qsizetype kMaxReplySize = 4 * 1024 * 1024;

QByteArray scriptText(const char *name)
{
    initAgentText();
    QFile file(QStringLiteral(":/gordian/fix/") + QLatin1String(name));
    const bool opened = file.open(QIODevice::ReadOnly);
    Q_ASSERT(opened);
    return opened ? file.readAll() : QByteArray();
}

QByteArray agentText()
{
    const QByteArray common = trustShell() + guardText("number.sh") + scriptText("digests.sh");
    QByteArray agent = guardText("searchpath.sh") + scriptText("ownership.sh") + scriptText("contents.sh")
        + scriptText("agent.sh");
    agent.replace("@FORBIDDEN@", secretPathsCase());
    return "gr_common=" + shellQuoted(common) + "\ngr_filter=" + shellQuoted(filterProgram())
        + "\ngr_patch=" + shellQuoted(scriptText("patch.awk")) + '\n' + agent;
}

/// Number of trailing bytes of `buffer` that may be a prefix of `mark`. Earlier bytes are node output, shown
/// to the user while the command runs.
qsizetype partialMarkLength(const QByteArray &buffer, const QByteArray &mark)
{
    qsizetype begun = std::min(buffer.size(), mark.size() - 1);
    while (begun > 0 && !mark.startsWith(buffer.last(begun))) {
        --begun;
    }
    return begun;
}

} // namespace

NodeShell::NodeShell(std::unique_ptr<Transport> transport, QString directory, QObject *parent)
    : QObject(parent),
      m_transport(std::move(transport)),
      m_directory(std::move(directory)),
      m_nonce(generateNonce())
{
    m_timeout.setSingleShot(true);
    connect(&m_timeout, &QTimer::timeout, this, [this] { fail(ConnectLayer::LinkLost, {}); });
    connect(m_transport.get(), &Transport::opened, this, &NodeShell::start);
    connect(m_transport.get(), &Transport::output, this, &NodeShell::read);
    connect(m_transport.get(), &Transport::shellEnded, this, [this](const ShellEnd &end) {
        fail(end.linkLost ? ConnectLayer::LinkLost : ConnectLayer::Shell,
             QString::fromUtf8(end.errorOutput).trimmed());
    });
    connect(m_transport.get(), &Transport::failed, this, [this](const ConnectFailure &failure) {
        if (!m_isLost) {
            m_isLost = true;
            m_timeout.stop();
            emit lost(failure);
        }
    });
    connect(m_transport.get(), &Transport::closed, this, [this] { fail(ConnectLayer::LinkLost, {}); });
}

NodeShell::~NodeShell() = default;

void NodeShell::open()
{
    m_transport->open();
}

void NodeShell::start()
{
    m_isOpen = true;
    m_transport->startShell(ShellPrivileges::SudoPassword);
    static const QByteArray agent = agentText();
    m_transport->write("gr_n=" + m_nonce + "\ngr_top=" + shellQuoted(m_directory.toUtf8()) + '\n' + agent);
    emit ready();
    send();
}

void NodeShell::ask(QObject *context, const QByteArray &function, const QByteArrayList &arguments,
                    int seconds, Consumer take)
{
    QByteArray text = function;
    for (const QByteArray &argument : arguments) {
        text += ' ' + shellQuoted(argument);
    }
    const bool streamsOutput = function == "gr_run" || function == "gr_service" || function == "gr_ask";
    m_calls.enqueue({text, seconds, streamsOutput, context, std::move(take)});
    send();
}

void NodeShell::send()
{
    if (!m_isOpen || m_isLost || m_callInFlight || m_calls.isEmpty()) {
        return;
    }
    m_callInFlight = true;
    m_reply = {};
    const QByteArray &text = m_calls.head().text;
    // Its arguments hold whole files.
    qCInfo(fixLog, "call %d: %s, timeout %d s", m_number + 1, text.left(text.indexOf(' ')).constData(),
           m_calls.head().seconds);
    m_transport->write("gr_do " + QByteArray::number(++m_number) + ' ' + m_calls.head().text + '\n');
    m_timeout.start((m_calls.head().seconds + kGraceSeconds) * 1000);
}

void NodeShell::read(const QByteArray &bytes)
{
    m_buffer += bytes;
    while (!m_isLost && readStep()) { }
}

bool NodeShell::readStep()
{
    if (!m_inReply) {
        const QByteArray mark = m_nonce + " A " + QByteArray::number(m_number) + '\n';
        const qsizetype at = m_buffer.indexOf(mark);
        if (at < 0) {
            m_buffer = m_buffer.right(mark.size());
            return false;
        }
        m_buffer.remove(0, at + mark.size());
        m_inReply = true;
    }
    const QByteArray mark = '\n' + m_nonce + " Z " + QByteArray::number(m_number) + ' ';
    const qsizetype end = m_buffer.indexOf(mark);
    const qsizetype lineEnd = end < 0 ? -1 : m_buffer.indexOf('\n', end + mark.size());
    const qsizetype sure = end < 0 ? m_buffer.size() - partialMarkLength(m_buffer, mark) : end;
    if (sure > 0) {
        const QByteArray part = m_buffer.left(sure);
        m_reply.output += part.left(std::max<qsizetype>(kMaxReplySize - m_reply.output.size(), 0));
        m_buffer.remove(0, sure);
        if (m_calls.head().streamsOutput) {
            emit printed(part);
        }
    }
    if (lineEnd < 0) {
        return false;
    }
    const qsizetype codeEnd = lineEnd - end;
    m_reply.exitCode = m_buffer.mid(mark.size(), codeEnd - mark.size()).toInt();
    m_buffer.remove(0, codeEnd + 1);
    m_inReply = false;
    m_callInFlight = false;
    m_timeout.stop();
    qCInfo(fixLog, "call %d returned %d", m_number, m_reply.exitCode);
    const Call call = m_calls.dequeue();
    if (call.context) {
        call.take(m_reply);
    }
    send();
    return true;
}

void NodeShell::close()
{
    m_isLost = true;
    m_timeout.stop();
    m_transport->close();
}

void NodeShell::fail(ConnectLayer layer, const QString &detail)
{
    if (m_isLost) {
        return;
    }
    m_isLost = true;
    m_timeout.stop();
    qCInfo(fixLog, "connection lost during call %d: %s", m_number, qUtf8Printable(detail));
    emit lost(failureOf(layer, detail));
}

} // namespace gordian
