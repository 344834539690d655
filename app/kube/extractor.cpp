// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/extractor.h"

#include "core/json.h"
#include "core/text/yamltree.h"
#include "kube/fields.h"
#include "kube/kinds.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMaxSegmentBytes = 64 * 1024;
constexpr qsizetype kMaxShortBytes = 48 * 1024;
constexpr qsizetype kMaxObjectBytes = 8 * 1024 * 1024; // etcd stores 1.5 MiB, and indentation adds to that
constexpr qsizetype kMaxStoredBytes = 240 * 1024 * 1024;

Json jsonOf(const YAML::Node &node)
{
    if (node.IsSequence()) {
        return jsonArray(node, [](const YAML::Node &item) { return jsonOf(item); });
    }
    if (node.IsMap()) {
        Json members = Json::object();
        for (const auto &member : node) {
            members[member.first.Scalar()] = jsonOf(member.second);
        }
        return members;
    }
    if (!node.IsScalar()) {
        return {};
    }
    const bool isQuoted = node.Tag() == "!";
    bool isNumber = false;
    const qint64 number = QByteArray::fromStdString(node.Scalar()).toLongLong(&isNumber);
    if (!isQuoted && (isNumber || node.Scalar() == "true" || node.Scalar() == "false")) {
        return isNumber ? Json(number) : Json(node.Scalar() == "true");
    }
    return QString::fromStdString(node.Scalar());
}

/// Null if it is invalid. Most documents are log records or configuration, and are not worth parsing.
Json parsed(const QByteArray &text, bool isYaml)
{
    if (!text.contains("metadata")) {
        return {};
    }
    return isYaml ? jsonOfYaml(text) : parseJson(text).value_or(Json());
}

/// A manifest says what is wanted, not what is.
bool isFromServer(const Json &object)
{
    return at(object, "metadata.uid").is_string() || at(object, "metadata.creationTimestamp").is_string()
        || !jsonMembers(valueAt(object, "status")).empty();
}

/// The items of a typed list have no kind of their own. Empty if the list does not name it either.
QString statedKindOf(const Json &object, const QByteArray &head)
{
    static const QRegularExpression listKind(uR"(\bkind"?: ?"?(\w+)List\b)"_s);
    const QString own = textAt(object, "kind");
    return own.isEmpty() ? listKind.match(QString::fromUtf8(head.left(kMaxShortBytes))).captured(1) : own;
}

/// Some tools save the items without their list.
const Kind *kindOf(const Json &object, const QByteArray &head)
{
    if (const QString stated = statedKindOf(object, head); !stated.isEmpty()) {
        return keptKindNamed(stated);
    }
    return kindNamed(at(object, "spec.containers").is_array()        ? u"Pod"_s
                         : at(object, "status.nodeInfo").is_object() ? u"Node"_s
                         : at(object, "involvedObject").is_object()  ? u"Event"_s
                                                                     : QString());
}

/// An event that reports a failure of the runtime, the pod network or one of the cluster's own pods.
bool isAboutNode(const Json &event)
{
    static const QRegularExpression reasons(u"SandBox$|^NetworkNotReady$|^FailedKillPod$"_s);
    return textAt(event, "type") == u"Warning"
        && (textAt(event, "reason").contains(reasons)
            || isSystemNamespace(textOf(event, "metadata.namespace")));
}

/// `line` begins with a lowercase word and a colon.
bool isYamlKey(QByteArrayView line)
{
    const auto end = std::ranges::find_if_not(line, [](char each) { return QChar::isLetter(uchar(each)); });
    return end != line.begin() && end != line.end() && *end == ':' && QChar::isLower(uchar(line.front()));
}

bool opensJson(QByteArrayView line)
{
    if (!line.startsWith('{') && !line.startsWith('[')) {
        return false;
    }
    const QByteArrayView rest = line.sliced(1).trimmed();
    return rest.isEmpty() || rest.startsWith(line.startsWith('{') ? '"' : '{');
}

bool opensYaml(QByteArrayView line)
{
    return line.startsWith("apiVersion: ") || line.startsWith("kind: ") || line.startsWith("items:");
}

} // namespace

Json jsonOfYaml(const QByteArray &text)
{
    return yamlTree(text).transform(jsonOf).value_or(Json());
}

QByteArray Extractor::add(QByteArrayView block)
{
    while (!block.isEmpty()) {
        const qsizetype room = std::min(block.size(), kMaxSegmentBytes - m_line.size());
        const qsizetype end = block.first(room).indexOf('\n');
        const QByteArrayView piece = block.first(end < 0 ? room : end + 1);
        block = block.sliced(piece.size());
        if (end >= 0 && m_line.isEmpty()) {
            takeSegment(piece);
        } else if (m_line.append(piece); end >= 0 || m_line.size() == kMaxSegmentBytes) {
            takeSegment(std::exchange(m_line, {}));
        }
    }
    return std::exchange(m_rest, {});
}

QByteArray Extractor::finish()
{
    if (!m_line.isEmpty()) {
        takeSegment(std::exchange(m_line, {}));
    }
    endDocument(m_document.syntax == Syntax::Yaml);
    m_objects.prepend(m_described.finish()); // the same object as YAML or JSON says more
    for (const auto &[kind, count] : m_unchecked.asKeyValueRange()) {
        m_objects += uncheckedLine(kind, count);
    }
    m_unchecked.clear();
    return std::exchange(m_rest, {});
}

/// A line, or a piece of a long one.
void Extractor::takeSegment(QByteArrayView segment)
{
    Document &document = m_document;
    if (m_isAtLineStart && document.syntax != Syntax::Text && !continuesDocument(segment)) {
        endDocument(document.syntax == Syntax::Yaml);
    }
    if (m_isAtLineStart && document.syntax == Syntax::Text) {
        m_isInLog =
            segment.startsWith("==== START logs") || (m_isInLog && !segment.startsWith("==== END logs"));
        m_followsLog = m_followsLog || m_isInLog;
    }
    if (m_isAtLineStart && document.syntax == Syntax::Text && !m_isInLog) {
        document.syntax = opensJson(segment) ? Syntax::Json
            : opensYaml(segment)             ? Syntax::Yaml
                                             : Syntax::Text;
    }
    if (document.syntax == Syntax::Text) {
        m_rest.append(segment);
        m_described.add(m_isAtLineStart && !m_followsLog ? segment : QByteArrayView());
    } else {
        m_described.pass(segment);
        document.text.append(segment);
        document.syntax == Syntax::Json ? takeJson(segment) : takeYaml(segment);
    }
    document.followsBlankLine = m_isAtLineStart && segment.trimmed().isEmpty();
    m_isAtLineStart = segment.endsWith('\n');
    if (document.head.size() + document.item.size() > kMaxObjectBytes) {
        endDocument(false);
    }
    // Until its first item is read, a long document could be anything.
    document.isLong = document.isLong || document.text.size() > kMaxShortBytes;
    if (document.isLong && (!document.kinds.isEmpty() || document.text.size() > kMaxObjectBytes)) {
        m_rest += leavesText() ? document.text : QByteArray();
        document.text.truncate(0);
    }
}

bool Extractor::continuesDocument(QByteArrayView line) const
{
    const char first = line.front();
    if (m_document.syntax == Syntax::Json) {
        const bool expectsValue = QByteArrayView(",[:").contains(m_document.lastToken);
        return !m_document.isInString
            && (QByteArrayView(" \t\r\n\"}],").contains(first) || (first == '{' && expectsValue));
    }
    // What is pasted after an object can look like a key: "error: ...". kubectl prints the status last.
    const bool isRepeated = line.startsWith("apiVersion: ") && m_document.head.startsWith("apiVersion: ");
    const bool hasEnded = m_document.followsBlankLine || isRepeated
        || (isYamlKey(line) && m_document.head.contains("\nstatus:"));
    return QByteArrayView(" \r\n").contains(first)
        || ((line.startsWith("- ") || isYamlKey(line)) && !hasEnded);
}

void Extractor::takeJson(QByteArrayView segment)
{
    Document &document = m_document;
    for (const char each : segment) {
        if (document.isInString) {
            (document.item.isEmpty() ? document.head : document.item).append(each);
            document.isInString = document.isEscaped || each != '"';
            document.isEscaped = !document.isEscaped && each == '\\';
        } else if (uchar(each) > ' ' && !takeJsonToken(each)) {
            endDocument(true);
            return;
        }
    }
}

/// False at the end of the document.
bool Extractor::takeJsonToken(char token)
{
    Document &document = m_document;
    const bool isBetweenItems = document.isInItems && document.depth == document.itemDepth;
    if (token == '['
        && (document.depth == 0 || (document.depth == 1 && document.head.endsWith(R"("items":)")))) {
        document.isInItems = true;
        document.itemDepth = document.depth + 1;
    }
    if (!document.item.isEmpty() || (isBetweenItems && token == '{')) {
        document.item.append(token);
    } else if (!isBetweenItems || token != ',') {
        document.head.append(token);
    }
    document.isInString = token == '"';
    document.lastToken = token;
    document.depth += (token == '{' || token == '[') - (token == '}' || token == ']');
    document.isInItems = document.isInItems && document.depth >= document.itemDepth;
    if (document.depth == document.itemDepth) {
        endItem();
    }
    return document.depth > 0;
}

/// Both kubectl and the API server begin the items of a list in the first column.
void Extractor::takeYaml(QByteArrayView segment)
{
    Document &document = m_document;
    if (m_isAtLineStart && (segment.startsWith("- ") || isYamlKey(segment))) {
        endItem();
        document.isInItems =
            isYamlKey(segment) ? segment.trimmed() == QByteArrayView("items:") : document.isInItems;
    }
    const bool isItem = !document.item.isEmpty() || (document.isInItems && segment.startsWith("- "));
    (isItem ? document.item : document.head).append(segment);
}

void Extractor::endItem()
{
    if (const QByteArray text = std::exchange(m_document.item, {}); !text.isEmpty()) {
        const Json value = parsed(text, m_document.syntax == Syntax::Yaml);
        m_document.hasLoss = m_document.hasLoss || value.is_null();
        const Json &item = jsonItems(value).empty() ? value : value.front();
        store(item);
        countIfUnchecked(item);
    }
}

void Extractor::endDocument(bool isWhole)
{
    if (m_document.syntax == Syntax::Text) {
        return;
    }
    if (isWhole) {
        endItem();
        const Json head = parsed(m_document.head, m_document.syntax == Syntax::Yaml);
        store(head);
        if (isFromServer(head)) { // a manifest stays in the text
            countIfUnchecked(head);
        }
        for (const Json &item : itemsAt(head, "items")) { // indented YAML
            store(item);
            countIfUnchecked(item);
        }
        isWhole = !m_document.hasLoss && jsonText(at(head, "metadata.continue")).isEmpty();
    }
    for (const Kind &kind : kinds()) {
        m_objects += !isWhole && m_document.kinds.contains(&kind) ? listLine(kind, {}, false) : QByteArray();
    }
    m_rest += leavesText() ? m_document.text : m_document.others;
    m_document = {};
}

void Extractor::store(const Json &object)
{
    const Kind *kind = isFromServer(object) ? kindOf(object, m_document.head) : nullptr;
    // By itself, an object that is only compared says more as text.
    kind = kind && !kind->isAnalyzed && m_objects.isEmpty() ? nullptr : kind;
    // A pod can print the end of its own log. A dump lists the nodes before any log.
    const QByteArray line =
        kind && (kind->isNamespaced || !m_followsLog) ? storedLine(object, *kind) : QByteArray();
    if (!line.isEmpty()
        && !m_described.admits(QLatin1String(kind->name), textOf(object, "metadata.namespace"))) {
        return;
    }
    if ((!kind || !kind->isAnalyzed) && !listOf(object, "status.conditions").empty()
        && m_document.others.size() < kMaxObjectBytes) {
        m_document.others += indentedJson({{"kind", valueAt(object, "kind")},
                                           {"name", at(object, "metadata.name")},
                                           {"conditions", at(object, "status.conditions")}});
    }
    if (!line.isEmpty()) {
        const bool isFull = m_objects.size() > kMaxStoredBytes;
        m_objects += isFull ? QByteArray() : line;
        m_document.hasLoss = m_document.hasLoss || isFull;
        m_document.kinds.insert(kind);
        m_hasPods = m_hasPods || kind == kindNamed(u"Pod"_s);
        if (isAboutNode(object) && m_document.others.size() < kMaxObjectBytes) {
            m_document.others += indentedJson(
                {{"reason", valueAt(object, "reason")}, {"message", valueAt(object, "message")}});
        }
        m_document.hasApplication = m_document.hasApplication
            || (kind->isNamespaced && !isSystemNamespace(jsonText(at(object, "metadata.namespace"))));
    }
}

void Extractor::countIfUnchecked(const Json &object)
{
    constexpr qsizetype kMaxKinds = 200;
    const Kind *kept = kindOf(object, m_document.head);
    if (!hasValidNames(object) || (kept && isInGroup(object, *kept))) {
        return;
    }
    QString kind = statedKindOf(object, m_document.head);
    // Rules for text read the configuration of the cluster's components. The lists of crictl have no kinds.
    if ((kind == u"ConfigMap" && isSystemNamespace(textOf(object, "metadata.namespace")))
        || (kind.isEmpty() && !at(object, "metadata.creationTimestamp").is_string())) {
        return;
    }
    kind += kept ? QString(u'.' + textAt(object, "apiVersion").section(u'/', 0, 0)) : QString();
    const bool isNamed = isObjectName(kind) && (m_unchecked.size() < kMaxKinds || m_unchecked.contains(kind));
    ++m_unchecked[isNamed ? kind : u"Object"_s];
}

bool Extractor::leavesText() const
{
    const auto isEvent = [](const Kind *kind) {
        return QByteArrayView(kind->name) == QByteArrayView("Event");
    };
    return m_document.kinds.isEmpty() || (!m_hasPods && std::ranges::all_of(m_document.kinds, isEvent))
        || !(m_document.isLong || m_document.hasApplication);
}

} // namespace gordian::kube
