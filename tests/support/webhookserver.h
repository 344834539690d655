// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// An HTTP server on 127.0.0.1 that counts the messages of Gordian that it receives. Owned by the test.

#include <QProcess>

namespace gordian::test {

class WebhookServer {
    Q_DISABLE_COPY_MOVE(WebhookServer)

public:
    WebhookServer() = default;
    ~WebhookServer()
    {
        m_process.kill();
        m_process.waitForFinished();
    }

    /// It answers with these status codes, in order.
    bool start(const QVector<int> &codes)
    {
        QStringList arguments{QStringLiteral("-uc"), QStringLiteral(R"(
import http.server as h, sys
class Hook(h.BaseHTTPRequestHandler):
    def do_POST(self):
        print(self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.send_response(int(sys.argv.pop(1)))
        self.end_headers()
server = h.HTTPServer(("127.0.0.1", 0), Hook)
print(server.server_port)
server.serve_forever())")};
        for (const int code : codes) {
            arguments << QString::number(code);
        }
        m_process.start(QStringLiteral("python3"), arguments);
        while (!m_process.canReadLine() && m_process.waitForReadyRead()) { }
        m_port = m_process.readLine().trimmed().toInt();
        return m_port > 0;
    }

    /// Its path must never appear in a message.
    QString url() const { return QStringLiteral("http://127.0.0.1:%1/PLANTED").arg(m_port); }

    qsizetype messageCount()
    {
        m_process.waitForReadyRead(1000);
        m_received += m_process.readAll();
        return m_received.count("gordian.findings/1");
    }

private:
    QProcess m_process;
    int m_port = 0;
    QByteArray m_received;
};

} // namespace gordian::test
