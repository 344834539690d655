// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "match/errorchain.h"

#include "match/logrecord.h"
#include "match/signaturepatterns.h"

#include <re2/re2.h>

#include <vector>

namespace gordian {

namespace {

constexpr qsizetype kMaxLinks = 12; // from the innermost
constexpr qsizetype kMaxSkippedLinks = 2;
constexpr QByteArrayView kJoint = ": ";

/// "failed to create vxlan device". After a comma or a semicolon, another error may begin.
bool isOperation(QByteArrayView link)
{
    static const RE2 operation(R"([A-Za-z][\w '=-]{2,100}(?: "[\w.-]*"[\w ]*)?)", lineOptions());
    static const RE2 address(R"(\d\.\d)", lineOptions());
    const re2::StringPiece text(link.data(), std::size_t(link.size()));
    return RE2::FullMatch(text, operation) && !RE2::PartialMatch(text, address);
}

} // namespace

bool mayHaveChain(QByteArrayView line)
{
    return line.contains("err") || line.contains("\\\"") || line.startsWith('{') || line.count(kJoint) > 1;
}

ErrorChain ErrorChain::ofLine(QByteArrayView line)
{
    return ErrorChain(logRecord(line).message.toUtf8());
}

ErrorChain::ErrorChain(const QByteArray &message)
{
    if (message.isEmpty()) {
        return;
    }
    m_forms.append(message);
    QVector<qsizetype> starts; // of the links after the outermost
    for (qsizetype at = 0; (at = message.indexOf(kJoint, at)) >= 0;) {
        starts.append(at += kJoint.size());
    }
    starts = starts.last(std::min(starts.size(), kMaxLinks));
    // "connect: connection refused" is one error, from a system call.
    if (const qsizetype count = starts.size(); count > 1
        && !QByteArrayView(message)
                .sliced(starts.at(count - 2), starts.last() - starts.at(count - 2) - 1)
                .contains(' ')) {
        starts.removeLast();
    }
    const auto linkAt = [&](qsizetype link) {
        return QByteArrayView(message).sliced(starts.at(link),
                                              starts.at(link + 1) - starts.at(link) - kJoint.size());
    };
    for (qsizetype first = 0; first + 1 < starts.size(); ++first) {
        for (qsizetype last = first;
             last < first + kMaxSkippedLinks && last + 1 < starts.size() && isOperation(linkAt(last));
             ++last) {
            m_forms.append(message.first(starts.at(first)) + message.sliced(starts.at(last + 1)));
        }
    }
}

std::optional<ChainMatch> ErrorChain::match(const RE2 &pattern) const
{
    for (const QByteArray &form : m_forms) {
        if (auto found = matchText(pattern, form)) {
            return found;
        }
    }
    return std::nullopt;
}

std::optional<ChainMatch> matchText(const RE2 &pattern, QByteArrayView text)
{
    const re2::StringPiece all(text.data(), std::size_t(text.size()));
    std::vector<re2::StringPiece> groups(std::size_t(std::max(0, pattern.NumberOfCapturingGroups())) + 1);
    if (!pattern.Match(all, 0, all.size(), RE2::UNANCHORED, groups.data(), int(groups.size()))) {
        return std::nullopt;
    }
    const qsizetype end = groups.front().data() + groups.front().size() - all.data();
    ChainMatch found{{}, text.sliced(end).count(kJoint) + (text.first(end).endsWith(kJoint) ? 1 : 0)};
    for (const auto &[name, index] : pattern.NamedCapturingGroups()) {
        if (const re2::StringPiece group = groups.at(std::size_t(index)); group.data()) {
            found.groups.insert(QString::fromStdString(name),
                                QString::fromUtf8(group.data(), qsizetype(group.size())));
        }
    }
    return found;
}

} // namespace gordian
