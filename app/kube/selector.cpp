// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/selector.h"

#include "core/json.h"

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

QVector<Requirement> requirementsOf(const Json::array_t &expressions)
{
    QVector<Requirement> all;
    for (const Json &each : expressions) {
        all.append({textAt(each, "key"), textAt(each, "operator"), textsAt(each, "values")});
    }
    return all;
}

} // namespace

bool Requirement::matches(const LabelSet &labels) const
{
    const bool exists = labels.contains(key);
    if (comparison == u"In" || comparison == u"NotIn") {
        return (exists && values.contains(labels.value(key))) == (comparison == u"In");
    }
    if (comparison == u"Exists" || comparison == u"DoesNotExist") {
        return exists == (comparison == u"Exists");
    }
    bool isNumber = false;
    const qint64 value = labels.value(key).toLongLong(&isNumber);
    const qint64 bound = values.value(0).toLongLong();
    return isNumber && ((comparison == u"Gt" && value > bound) || (comparison == u"Lt" && value < bound));
}

QString Requirement::text() const
{
    if (values.isEmpty()) {
        return comparison == u"DoesNotExist" ? QString(u'!' + key) : key;
    }
    return comparison == u"In" && values.size() == 1
        ? QString(key + u'=' + values.first())
        : u"%1 %2 (%3)"_s.arg(key, comparison.toLower(), values.join(u','));
}

Selector Selector::ofMap(const Json &map)
{
    Selector selector;
    for (const auto &[key, value] : jsonMembers(map)) {
        selector.requirements.append({QString::fromStdString(key), u"In"_s, {jsonText(value)}});
    }
    return selector;
}

Selector Selector::of(const Json &selector)
{
    return {ofMap(valueAt(selector, "matchLabels")).requirements
            + requirementsOf(itemsAt(selector, "matchExpressions"))};
}

bool Selector::matches(const LabelSet &labels) const
{
    return std::ranges::all_of(requirements, [&](const Requirement &each) { return each.matches(labels); });
}

bool matchesNode(const Json &selector, const QString &name, const LabelSet &labels)
{
    return selector.is_null()
        || std::ranges::any_of(itemsAt(selector, "nodeSelectorTerms"), [&](const Json &term) {
               const Selector byLabel = Selector::of(term);
               const Selector byField{requirementsOf(itemsAt(term, "matchFields"))};
               return !(byLabel.requirements.isEmpty() && byField.requirements.isEmpty())
                   && byLabel.matches(labels) && byField.matches({{u"metadata.name"_s, name}});
           });
}

bool tolerates(const Json::array_t &tolerations, const Json &taint)
{
    return std::ranges::any_of(tolerations, [&](const Json &each) {
        const auto covers = [&](const char *key) {
            return textAt(each, key).isEmpty() || textAt(each, key) == textAt(taint, key);
        };
        return covers("effect") && covers("key")
            && (textAt(each, "operator") == u"Exists" || textAt(each, "value") == textAt(taint, "value"));
    });
}

} // namespace gordian::kube
