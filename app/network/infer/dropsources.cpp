// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/infer/dropsources.h"

#include "network/observe/nodenetwork.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace gordian::network {

using namespace Qt::StringLiterals;

namespace {

/// The output of one node.
class SourceFinder {
public:
    SourceFinder(const Case &investigated, const NetworkDrop &drop) : m_case(investigated), m_drop(drop) { }

    QVector<SourceRef> find()
    {
        static const QRegularExpression separator(u"; | → | \\(| < | = "_s);
        constexpr qsizetype kMinPartLength = 12; // shorter ones occur by chance
        const QString start = u"%1 "_s.arg(m_drop.pid);
        for (const QString &part : m_drop.evidence.split(separator)) {
            if (part.size() >= kMinPartLength && (part.contains(u' ') || part.contains(u'/'))) {
                add(StateProbe, start, part);
            }
        }
        if (m_drop.evidence.startsWith(u"-P ")) {
            add(StateProbe, start, u" :%1 DROP "_s.arg(m_drop.evidence.section(u' ', 1, 1)));
        }
        if (m_drop.evidence.endsWith(u" policy drop")) {
            addNftChain(start + u"nftables "_s);
        }
        if (m_drop.counter) {
            add(AfterProbe, u"after "_s, m_drop.evidence);
        }
        if (!m_drop.verifiedBy.isEmpty()) {
            static_cast<void>(add(ResendProbe, m_drop.verifiedBy + u' ', {})
                              || add(TestsProbe, m_drop.verifiedBy + u' ', {}));
        }
        if (m_found.isEmpty()) {
            addState(start);
        }
        return m_found;
    }

    bool isPrinted() const
    {
        return std::ranges::any_of(std::array{StateProbe, AfterProbe}, [&](QLatin1String probe) {
            const Artifact *artifact = m_case.artifact(m_drop.node, probe);
            return artifact && artifact->output.contains(m_drop.evidence.toUtf8());
        });
    }

private:
    /// What is wrong or missing is not a line itself. The link, the address or the chain that lacks it is.
    void addState(const QString &start)
    {
        for (const QString &word : QString(m_drop.location).remove(u',').split(u' ', Qt::SkipEmptyParts)) {
            static_cast<void>(add(StateProbe, start + u"link "_s, u": %1:"_s.arg(word))
                              || add(StateProbe, start + u"link "_s, u": %1@"_s.arg(word))
                              || (m_drop.pid == 0 && add(EndpointsProbe, u"pod %1 "_s.arg(word), {})));
        }
        static_cast<void>(!m_found.isEmpty()
                          || add(StateProbe, start, u" %1"_s.arg(m_drop.location.section(u' ', -1))));
    }

    /// Its policy, and the ports that it opens instead. The location is "nftables FAMILY TABLE CHAIN".
    void addNftChain(const QString &start)
    {
        const QStringList words = m_drop.location.section(u',', 0, 0).split(u' ');
        const int table =
            lineOf(StateProbe, start + u"table "_s, u" %1 %2 {"_s.arg(words.value(1), words.value(2)), 0);
        const int chain = lineOf(StateProbe, start + u"chain "_s, u" %1 {"_s.arg(words.value(3)), table);
        const int end = lineOf(StateProbe, start + u'}', {}, chain);
        for (const QString &text : {u" policy drop"_s, u" udp dport "_s, u" tcp dport "_s}) {
            if (const int line = lineOf(StateProbe, start, text, chain);
                table > 0 && chain > 0 && line > 0 && line < end) {
                m_found.append({m_drop.node, StateProbe, {}, line, line});
            }
        }
    }

    bool add(QLatin1String probe, const QString &start, const QString &text)
    {
        const int line = lineOf(probe, start, text, 0);
        if (const SourceRef source{m_drop.node, probe, {}, line, line};
            line > 0 && !m_found.contains(source)) {
            m_found << source;
        }
        return line > 0;
    }

    /// The first line after `after` that begins with `start` and contains `text`, however it is spaced; else
    /// 0.
    int lineOf(QLatin1String probe, const QString &start, const QString &text, int after) const
    {
        const Artifact *artifact = m_case.artifact(m_drop.node, probe);
        const QByteArray wanted = text.toUtf8();
        const QByteArray prefix = start.toUtf8();
        int number = 0;
        for (QByteArray line : artifact ? artifact->output.split('\n') : QByteArrayList()) {
            ++number;
            // A tenant can write the comment of a rule in its pod.
            if (number > after && line.startsWith(prefix) && (m_drop.pid == 0 || !line.contains("comment"))
                && line.replace('\\', ' ').simplified().contains(wanted)) {
                return number;
            }
        }
        return 0;
    }

    const Case &m_case;
    const NetworkDrop &m_drop;
    QVector<SourceRef> m_found;
};

} // namespace

void addSources(NetworkResults &results, const Case &investigated)
{
    // Many tests share a drop, and the state can be megabytes.
    QHash<QStringList, std::pair<bool, QVector<SourceRef>>> known;
    for (NetworkTest &test : results.tests) {
        if (NetworkDrop *drop = test.drop ? &*test.drop : nullptr) {
            const QStringList key{drop->node, drop->location, drop->evidence, drop->verifiedBy};
            if (SourceFinder finder(investigated, *drop); !known.contains(key)) {
                known.insert(key, {finder.isPrinted(), finder.find()});
            }
            std::tie(drop->isQuotation, drop->sources) = known.value(key);
        }
    }
}

} // namespace gordian::network
