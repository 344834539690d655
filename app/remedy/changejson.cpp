// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/changejson.h"

#include "core/json.h"
#include "core/lists.h"
#include "remedy/resources/resource.h"

namespace gordian {

using namespace Qt::StringLiterals;

Json changeToJson(const Change &change)
{
    Json json{{"kind", nameOf(change.object.kind)},
              {"name", change.object.name},
              {"operation", nameOf(change.operation)},
              {"source", nameOf(change.source)}};
    for (const auto &[key, text] :
         {std::pair("node", change.node), std::pair("in", change.object.in), std::pair("value", change.value),
          std::pair("current", change.current), std::pair("sourceName", change.sourceName)}) {
        if (!text.isEmpty()) {
            json[key] = text;
        }
    }
    return json;
}

std::expected<Change, LocalizedText> changeFromJson(const Json &json)
{
    const auto text = [&](const char *key) {
        const Json &value = valueAt(json, key);
        return value.is_string() || value.is_null() ? jsonText(value) : QString::fromUtf8(compactJson(value));
    };
    const auto position = [](const auto &names, const QString &wanted) {
        return indexWhere(names, [&](const char *name) { return wanted == QLatin1String(name); });
    };
    const int kind = position(kObjectKindNames, text("kind"));
    if (kind < 0 || operationsOn(ObjectKind(kind)).isEmpty()) {
        const QStringList kinds =
            mapped(changeableKinds(), [](ObjectKind each) { return QString(nameOf(each)); });
        return std::unexpected(bilingual("“{kind}” is no kind of object. The kinds are: {kinds}.",
                                         "«{kind}» — не вид объекта. Виды: {kinds}.",
                                         {{u"kind"_s, text("kind")}, {u"kinds"_s, kinds.join(u", ")}}));
    }
    const int operation = text("operation").isEmpty() ? 0 : position(kOperationNames, text("operation"));
    if (!operationsOn(ObjectKind(kind)).contains(Operation(operation))) {
        return std::unexpected(unsupportedOperation(ObjectKind(kind), text("operation")));
    }
    return Change{text("node"),
                  {ObjectKind(kind), text("name"), text("in")},
                  Operation(operation),
                  text("value"),
                  text("current")};
}

} // namespace gordian
