// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "core/text/yamltree.h"

#include "core/privatefile.h"

#include <QHash>

#include <yaml-cpp/eventhandler.h>

#include <sstream>
#include <utility>
#include <vector>

namespace gordian {

namespace {

constexpr qint64 kMaxEntries = 1'000'000; // as many as fit into the largest inventory without an alias
constexpr qint64 kMaxLevels = 64;

/// Thrown through the parser, which has no other way to stop.
struct LimitExceeded {
    const char *bound;
    qint64 most;
    int line;
};

/// Sizes each collection as it closes: an alias counts as the size of its target.
class YamlSizeCounter : public YAML::EventHandler {
public:
    void OnDocumentStart(const YAML::Mark &mark) override
    {
        if (std::exchange(m_hasDocument, true)) {
            throw YAML::ParserException(mark, "more than one document");
        }
    }
    void OnDocumentEnd() override { }
    void OnNull(const YAML::Mark &mark, YAML::anchor_t anchor) override { weigh(mark, anchor); }
    void OnScalar(const YAML::Mark &mark, const std::string &, YAML::anchor_t anchor,
                  const std::string &) override
    {
        weigh(mark, anchor);
    }
    void OnAlias(const YAML::Mark &mark, YAML::anchor_t anchor) override
    {
        const auto known = m_weights.constFind(anchor);
        if (known == m_weights.cend()) {
            throw LimitExceeded{"itself", 0, mark.line}; // it is still open
        }
        add(mark, *known);
    }
    void OnSequenceStart(const YAML::Mark &mark, const std::string &, YAML::anchor_t anchor,
                         YAML::EmitterStyle::value) override
    {
        open(mark, anchor);
    }
    void OnSequenceEnd() override { close(); }
    void OnMapStart(const YAML::Mark &mark, const std::string &, YAML::anchor_t anchor,
                    YAML::EmitterStyle::value) override
    {
        open(mark, anchor);
    }
    void OnMapEnd() override { close(); }

private:
    struct Open {
        YAML::Mark mark;
        YAML::anchor_t anchor;
        qint64 weight;
    };

    void weigh(const YAML::Mark &mark, YAML::anchor_t anchor)
    {
        m_weights.insert(anchor, 1);
        add(mark, 1);
    }
    void add(const YAML::Mark &mark, qint64 weight)
    {
        if (!m_open.empty() && (m_open.back().weight += weight) > kMaxEntries) {
            throw LimitExceeded{"entries", kMaxEntries, mark.line};
        }
    }
    void open(const YAML::Mark &mark, YAML::anchor_t anchor)
    {
        if (qint64(m_open.size()) == kMaxLevels) {
            throw LimitExceeded{"levels", kMaxLevels, mark.line};
        }
        m_open.push_back({mark, anchor, 1});
    }
    void close()
    {
        const Open closed = m_open.back();
        m_open.pop_back();
        m_weights.insert(closed.anchor, closed.weight);
        add(closed.mark, closed.weight);
    }

    bool m_hasDocument = false;
    std::vector<Open> m_open;
    QHash<YAML::anchor_t, qint64> m_weights;
};

Result<YAML::Node> readTree(const QByteArray &text, bool mustBeSole)
{
    try {
        std::istringstream stream(text.toStdString());
        YamlSizeCounter scales;
        YAML::Parser parser(stream);
        if (parser.HandleNextDocument(scales) && mustBeSole) {
            parser.HandleNextDocument(scales);
        }
        return YAML::Load(text.toStdString());
    } catch (const LimitExceeded &reached) {
        Error error = tooLarge({}, QLatin1String(reached.bound), reached.most);
        error.context.insert(QStringLiteral("line"), QString::number(reached.line + 1));
        return std::unexpected(error);
    } catch (const YAML::Exception &problem) {
        return std::unexpected(yamlError(problem));
    }
}

} // namespace

Result<YAML::Node> yamlTree(const QByteArray &text)
{
    return readTree(text, false);
}

Result<YAML::Node> soleYamlTree(const QByteArray &text)
{
    return readTree(text, true);
}

Error yamlError(const YAML::Exception &problem)
{
    return {ErrorCode::Malformed,
            QString::fromUtf8(problem.what()),
            {{QStringLiteral("line"), QString::number(problem.mark.line + 1)}}};
}

} // namespace gordian
