// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/offlinenodes.h"

#include "casefile/casebudget.h"
#include "casefile/offlinenode.h"

#include <algorithm>
#include <map>

namespace gordian {

namespace {

using Told = HostText::Told;
using Names = QMap<QString, QString>; ///< by short name: as it was written

/// A line of another machine's now and then does not make a log that of two.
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

Names namesBy(Told told, const QVector<QVector<HostText>> &texts)
{
    Names names;
    for (const QVector<HostText> &pieces : texts) {
        QMap<QString, QPair<QString, qsizetype>> sizes;
        for (const HostText &piece : pieces) {
            if (piece.by == told) {
                auto &known = sizes[shortHostName(piece.host)];
                known = {known.first.isEmpty() ? piece.host : known.first, known.second + piece.text.size()};
            }
        }
        names.insert(frequent(sizes));
    }
    return names;
}

} // namespace

/// Sorts the texts by machine, once all are known: whether a name is a machine's own depends on the others.
class OfflineNodes::Sorting {
public:
    explicit Sorting(const OfflineNodes &given) : m_given(given)
    {
        for (const Text &text : given.m_texts) {
            const bool isKnown = !text.probe.isEmpty() || !given.m_names.value(text.place.root).isEmpty();
            m_pieces.append(isKnown ? QVector<HostText>() : textsOfHosts(text.kept.bytes));
        }
        findPlaces();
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
            } else if (m_names.size() < 2 && !m_hasPlaces) {
                give(m_names.isEmpty() ? QString() : m_names.firstKey(), text, text.kept.bytes);
            } else {
                divide(text, m_pieces.at(i));
            }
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
    /// The machine of each text whose place tells.
    void findPlaces()
    {
        QMap<QString, Names> journals; // by what the place says
        for (qsizetype i = 0; i < m_pieces.size(); ++i) {
            const HostPlace &place = m_given.m_texts.at(i).place;
            if (!place.host.isEmpty() || !place.root.isEmpty()) {
                journals[place.root + place.host].insert(namesBy(Told::Journal, {m_pieces.at(i)}));
            }
        }
        for (const Text &text : m_given.m_texts) {
            const QString own = m_given.m_names.value(text.place.root);
            const Names inside = journals.value(text.place.root + text.place.host);
            // A folder may gather the logs of several machines.
            const QString name = !own.isEmpty()              ? own
                : inside.size() > 1                          ? QString()
                : inside.size() == 1 && journals.size() == 1 ? inside.first()
                                                             : text.place.host;
            if (!name.isEmpty()) {
                m_names.insert(shortHostName(name), name);
            }
            m_hosts.append(shortHostName(name));
            m_hasPlaces = m_hasPlaces || !m_hosts.constLast().isEmpty();
        }
    }

    /// And those that the other texts name.
    void findNames()
    {
        QVector<QVector<HostText>> open;
        for (qsizetype i = 0; i < m_pieces.size(); ++i) {
            if (m_hosts.at(i).isEmpty()) {
                open.append(m_pieces.at(i));
            }
        }
        const Names prompts = namesBy(Told::Prompt, open);
        m_names.insert(namesBy(Told::Journal, open));
        m_names.insert(namesBy(Told::Heading, open));
        QStringList strange;
        for (auto it = prompts.cbegin(); it != prompts.cend(); ++it) {
            if (!m_names.contains(it.key())) {
                strange.append(it.key());
            }
        }
        // One machine may call itself by one name in its prompt and by another in its journal.
        if (strange.size() == 1 && m_names.size() == 1) {
            m_aliases.insert(strange.first(), m_names.firstKey());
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
        // The only one keeps the name that it always had.
        const bool isOnly = host.isEmpty() || (m_names.size() < 2 && !m_hasPlaces);
        OfflineNode made(isOnly ? m_given.m_id : name, m_given.m_probes, m_sorter);
        made.setName(name);
        return m_nodes.emplace(host, std::move(made)).first->second;
    }

    void give(const QString &host, const Text &text, const QByteArray &bytes)
    {
        if (std::ssize(m_nodes) > CaseBudget::kMostCaseNodes) {
            return;
        }
        const KeptText kept{bytes, text.kept.shortened};
        if (text.probe.isEmpty()) {
            nodeOf(host).add(kept);
        } else {
            nodeOf(host).addPart(text.probe, text.section, kept);
        }
    }

    /// A text of one machine stays as it is: it may be a whole file.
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
    QVector<QVector<HostText>> m_pieces; ///< of each text
    QStringList m_hosts; ///< of each text: whose place it is; short
    Names m_names; ///< of all machines
    bool m_hasPlaces = false;
    Names m_aliases;
    std::map<QString, OfflineNode> m_nodes; ///< by short name; empty: nobody's
};

OfflineNodes::OfflineNodes(const QString &id, const QVector<Probe> &probes) : m_id(id), m_probes(probes)
{
}

void OfflineNodes::add(const HostPlace &place, const KeptText &text)
{
    m_texts.append({place, {}, {}, text});
}

void OfflineNodes::addPart(const HostPlace &place, const QString &probe, const QString &section,
                           const KeptText &text)
{
    m_texts.append({place, probe, section, text});
}

void OfflineNodes::addTo(Case &whole) const
{
    Sorting sorting(*this);
    sorting.sort();
    sorting.addTo(whole);
}

} // namespace gordian
