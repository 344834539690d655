// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "import/offlinenodes.h"

#include "casefile/casebudget.h"
#include "import/offlinenode.h"

#include <algorithm>
#include <map>

namespace gordian {

namespace {

using HostSource = HostText::HostSource;
using Names = QMap<QString, QString>; ///< short name to original spelling

/// Occasional lines from another host do not make a log multi-host.
Names frequent(const QMap<QString, QPair<QString, qsizetype>> &sizes)
{
    constexpr qsizetype kShare = 50;
    qsizetype most = 0;
    for (const auto &[name, size] : sizes) {
        most = std::max(most, size);
    }
    Names names;
    for (auto it = sizes.cbegin(); it != sizes.cend(); ++it) {
        if (it->second * kShare >= most) {
            names.insert(it.key(), it->first);
        }
    }
    return names;
}

Names namesBy(HostSource reportedInfo, const QVector<QVector<HostText>> &texts)
{
    Names names;
    for (const QVector<HostText> &pieces : texts) {
        QMap<QString, QPair<QString, qsizetype>> sizes;
        for (const HostText &piece : pieces) {
            if (piece.by == reportedInfo) {
                auto &known = sizes[shortHostName(piece.host)];
                known = {known.first.isEmpty() ? piece.host : known.first, known.second + piece.text.size()};
            }
        }
        names.insert(frequent(sizes));
    }
    return names;
}

} // namespace

/// Groups the texts by host once all are known: whether a name is a separate host depends on the others.
class OfflineNodes::HostSorter {
public:
    explicit HostSorter(const OfflineNodes &given) : m_given(given)
    {
        for (const Text &text : given.m_texts) {
            const bool isKnown = !text.probe.isEmpty() || !given.m_names.value(text.place.root).isEmpty();
            m_pieces.append(isKnown ? QVector<HostText>() : splitByHost(text.kept.bytes));
        }
        findLocations();
        for (qsizetype i = 0; i < m_pieces.size(); ++i) {
            m_pieces[i] = m_hosts.at(i).isEmpty() ? m_pieces.at(i) : QVector<HostText>(); // it may be long
        }
        findNames();
    }

    void sort()
    {
        for (qsizetype i = 0; i < m_given.m_texts.size(); ++i) {
            const Text &text = m_given.m_texts.at(i);
            if (const QString host = m_hosts.at(i); !host.isEmpty()) {
                give(host, text, text.kept.bytes);
            } else if (m_names.size() < 2 && !m_hasLocations) {
                give(m_names.isEmpty() ? QString() : m_names.firstKey(), text, text.kept.bytes);
            } else {
                divide(text, m_pieces.at(i));
            }
        }
        if (!m_given.m_objects.isEmpty()) {
            const bool hasOneHost = m_names.size() == 1 && !m_hasLocations;
            nodeOf(hasOneHost ? m_names.firstKey() : QString())
                .addPart(kObjectsProbe, {}, {m_given.m_objects});
        }
        if (m_nodes.empty()) {
            nodeOf({});
        }
    }

    void addTo(Case &whole) const
    {
        for (const auto &[host, node] : m_nodes) {
            if (!host.isEmpty()) {
                node.addTo(whole);
            }
        }
        if (const auto rest = m_nodes.find(QString()); rest != m_nodes.end()) {
            rest->second.addTo(whole);
        }
    }

private:
    /// Finds each text's host from its path.
    void findLocations()
    {
        QMap<QString, Names> journals; // by host in the path
        for (qsizetype i = 0; i < m_pieces.size(); ++i) {
            const HostLocation &place = m_given.m_texts.at(i).place;
            if (!place.host.isEmpty() || !place.root.isEmpty()) {
                journals[place.root + place.host].insert(namesBy(HostSource::Journal, {m_pieces.at(i)}));
            }
        }
        for (const Text &text : m_given.m_texts) {
            const QString own = m_given.m_names.value(text.place.root);
            const Names inside = journals.value(text.place.root + text.place.host);
            // A directory may hold logs from several hosts.
            const QString name = !own.isEmpty()              ? own
                : inside.size() > 1                          ? QString()
                : inside.size() == 1 && journals.size() == 1 ? inside.first()
                                                             : text.place.host;
            if (!name.isEmpty()) {
                m_names.insert(shortHostName(name), name);
            }
            m_hosts.append(shortHostName(name));
            m_hasLocations = m_hasLocations || !m_hosts.constLast().isEmpty();
        }
    }

    /// Adds hosts named in the other texts.
    void findNames()
    {
        QVector<QVector<HostText>> open;
        for (qsizetype i = 0; i < m_pieces.size(); ++i) {
            if (m_hosts.at(i).isEmpty()) {
                open.append(m_pieces.at(i));
            }
        }
        const Names prompts = namesBy(HostSource::Prompt, open);
        m_names.insert(namesBy(HostSource::Journal, open));
        m_names.insert(namesBy(HostSource::Heading, open));
        // A host may use one name in its prompt and another in its journal. Two prompts are two hosts.
        if (prompts.size() == 1 && m_names.size() == 1 && !m_names.contains(prompts.firstKey())) {
            m_aliases.insert(prompts.firstKey(), m_names.firstKey());
            return;
        }
        m_names.insert(prompts);
    }

    OfflineNode &nodeOf(const QString &host)
    {
        const auto known = m_nodes.find(host);
        if (known != m_nodes.end()) {
            return known->second;
        }
        const QString name = m_names.value(host);
        // A single node keeps its default name.
        const bool isOnly = host.isEmpty() || (m_names.size() < 2 && !m_hasLocations);
        OfflineNode result(isOnly ? m_given.m_id : name, m_given.m_probes, m_sorter);
        result.setName(name);
        return m_nodes.emplace(host, std::move(result)).first->second;
    }

    void give(const QString &host, const Text &text, const QByteArray &bytes)
    {
        if (std::ssize(m_nodes) > CaseBudget::kMaxCaseNodes) {
            return;
        }
        const BoundedText kept{bytes, text.kept.shortened};
        if (text.probe.isEmpty()) {
            nodeOf(host).add(kept);
        } else {
            nodeOf(host).addPart(text.probe, text.section, kept);
        }
    }

    /// Single-host text is not split: it may be a whole file.
    void divide(const Text &text, const QVector<HostText> &pieces)
    {
        QMap<QString, QByteArray> shares;
        QString last;
        for (const HostText &piece : pieces) {
            const QString named = shortHostName(piece.host);
            const QString host = m_aliases.value(named, named);
            last = host.isEmpty() || m_names.contains(host) ? host : last;
            shares[last] += piece.text;
        }
        if (shares.size() - (shares.contains(QString()) ? 1 : 0) == 1) {
            give(shares.lastKey(), text, text.kept.bytes);
            return;
        }
        for (auto it = shares.cbegin(); it != shares.cend(); ++it) {
            give(it.key(), text, *it);
        }
    }

    const OfflineNodes &m_given;
    const TextSorter m_sorter{m_given.m_probes};
    QVector<QVector<HostText>> m_pieces; ///< per text
    QStringList m_hosts; ///< per text: short host name from path
    Names m_names; ///< of all machines
    bool m_hasLocations = false;
    Names m_aliases;
    std::map<QString, OfflineNode> m_nodes; ///< by short name; empty: no host
};

OfflineNodes::OfflineNodes(const QString &id, const QVector<Probe> &probes) : m_id(id), m_probes(probes)
{
}

void OfflineNodes::add(const HostLocation &place, const BoundedText &text)
{
    m_texts.append({place, {}, {}, text});
}

void OfflineNodes::addPart(const HostLocation &place, const QString &probe, const QString &section,
                           const BoundedText &text)
{
    m_texts.append({place, probe, section, text});
}

void OfflineNodes::addTo(Case &whole) const
{
    HostSorter sorting(*this);
    sorting.sort();
    sorting.addTo(whole);
}

} // namespace gordian
