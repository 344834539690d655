// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/formats/jsonfilter.h"

#include "core/json.h"
#include "report/visibletext.h"

#include <QSet>

namespace gordian {

namespace {

/// Members that every report shows, that hold no text from a node, or that are the result which scripts ask
/// for: each cause with its object, and the commands to run next. `parent` is empty at the top level.
bool isAlwaysExported(const QString &parent, const QString &key)
{
    static const QStringList names =
        QStringLiteral(
            ".schema .gordian .language .title .createdAt .overall .verdict .headline .anonymized "
            ".unexplained "
            ".components .edges id node component probe basis kind state health time nodes.name nodes.role "
            "nodes.privilege failure.layer causes.confidence causes.explains causes.silences "
            "causes.decidedBy "
            "causes.aliases fix.nodes causes.object causes.actual causes.expected causes.expectedFrom "
            "causes.error causes.related causes.editor "
            "causes.sources causes.outrankedBy dismissed.why dismissed.by findings.reason gaps.reason "
            "cycles.components cause fix planHash plannedAt finding began ended undone events.at "
            "events.what causes.title causes.sentence next.command next.reason "
            "coverage.notChecked unreadLists.resource "
            "tests.from tests.to tests.outcome tests.reason tests.protocol")
            .split(u' ');
    static const QSet<QString> members(names.cbegin(), names.cend());
    return members.contains(key)
        || members.contains((parent == u"otherIssues" ? QStringLiteral("causes") : parent) + u'.' + key);
}

/// A quote may leave out the first lines of its evidence, but keeps the number of the last.
QString evidenceKey(const QString &node, const QString &probe, int lastLine)
{
    return node + u'\n' + probe + u'\n' + QString::number(lastLine);
}

class JsonFilter {
public:
    explicit JsonFilter(const ReportDocument &document) : m_caveat(document.headline.caveat)
    {
        allow({document.headline.why, document.headline.next.text, document.headline.next.command});
        for (const DocumentPart &part : document.page + document.appendix) {
            allow({part.title});
            for (const Block &block : part.blocks) {
                std::visit(*this, block);
            }
        }
    }

    void operator()(const TextBlock &block) { allow({block.text}); }
    void operator()(const HeadingBlock &block) { allow({block.text}); }
    void operator()(const CommandBlock &block) { allow(block.text.split(u'\n') << block.text); }
    void operator()(const DiffBlock &block) { allow({block.text}); }
    void operator()(const CauseBlock &block) { allow({block.cause.title, block.cause.sentence}); }
    void operator()(const ListBlock &block)
    {
        for (const ListEntry &entry : block.entries) {
            allow({entry.label, entry.text});
        }
    }
    void operator()(const StepsBlock &block)
    {
        for (const ReportedStep &step : block.steps) {
            allow({step.text, step.command, step.risk});
        }
    }
    void operator()(const TableBlock &block)
    {
        for (const QStringList &row : block.rows) {
            allow(row);
        }
    }
    void operator()(const QuotesBlock &block)
    {
        for (const Quote &quote : block.quotes) {
            const SourceRef &source = quote.evidence.source;
            m_quotes.insert(evidenceKey(source.node, source.probe, source.lastLine), quote.lines);
            allow(quote.lines);
            if (quote.place.contains(source.section)) {
                allow({source.section});
            }
        }
    }
    void operator()(const auto &) { }

    /// False: omit it from its list.
    bool filter(const QString &key, Json &value) const
    {
        if (value.is_string() && !m_shown.contains(jsonText(value))) {
            value = "";
        } else if (value.is_array()) {
            Json kept = Json::array();
            for (Json &item : value) {
                if (filter(key, item)) {
                    kept.push_back(std::move(item));
                }
            }
            value = std::move(kept);
        }
        return !value.is_object() || filterObject(key, value);
    }

private:
    void allow(const QStringList &texts)
    {
        for (const QString &text : texts) {
            if (text.size() <= kMaxShownLineLength) { // the preview cuts longer ones
                m_shown.insert(text);
            }
        }
    }

    bool filterObject(const QString &parent, Json &object) const
    {
        if (!valueAt(object, "lines").is_null()) {
            const auto quote = m_quotes.constFind(
                evidenceKey(textAt(object, "node"), textAt(object, "probe"), integerAt(object, "lastLine")));
            if (quote == m_quotes.cend()) {
                return false;
            }
            object["lines"] = *quote;
        }
        auto &members = object.get_ref<Json::object_t &>();
        for (auto member = members.begin(); member != members.end();) {
            const QString key = QString::fromStdString(member->first);
            const bool isInCaveat =
                parent == u"unreadLists" && key == u"error" && m_caveat.contains(jsonText(member->second));
            const bool isKept = isAlwaysExported(parent, key) || isInCaveat || filter(key, member->second);
            member = isKept ? std::next(member) : members.erase(member);
        }
        return true;
    }

    QString m_caveat;
    QSet<QString> m_shown;
    QHash<QString, QStringList> m_quotes; ///< by evidenceKey()
};

} // namespace

Json limitedToDocument(Json report, const ReportDocument &document)
{
    if (document.appendix.isEmpty()) {
        for (const char *list : {"dismissed", "timeline", "runs"}) {
            report[list] = Json::array();
        }
    }
    JsonFilter(document).filter({}, report);
    return report;
}

} // namespace gordian
