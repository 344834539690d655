// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/fields.h"

#include "core/json.h"

#include <algorithm>
#include <cmath>

namespace gordian::kube {

using namespace Qt::StringLiterals;

const Json &at(const Json &object, std::string_view path)
{
    const std::size_t dot = path.find('.');
    return dot == std::string_view::npos ? valueAt(object, path)
                                         : at(valueAt(object, path.substr(0, dot)), path.substr(dot + 1));
}

QString textOf(const Json &object, std::string_view path)
{
    const Json &value = at(object, path);
    const auto number = jsonInteger(value);
    return number ? QString::number(*number) : jsonText(value);
}

const Json::array_t &listOf(const Json &object, std::string_view path)
{
    return jsonItems(at(object, path));
}

LabelSet labelsOf(const Json &map)
{
    LabelSet labels;
    for (const auto &[key, value] : jsonMembers(map)) {
        labels.insert(QString::fromStdString(key), jsonText(value));
    }
    return labels;
}

QString selectorText(const LabelSet &labels)
{
    QStringList pairs;
    for (const auto &[key, value] : labels.asKeyValueRange()) {
        pairs.append(key + u'=' + value);
    }
    return pairs.join(u',');
}

const Json &conditionOf(const Json &object, std::string_view type, std::string_view status)
{
    static const Json none;
    const Json::array_t &all = listOf(object, "status.conditions");
    const auto found = std::ranges::find_if(all, [&](const Json &each) {
        return valueAt(each, "type") == type && valueAt(each, "status") == status;
    });
    return found == all.cend() ? none : *found;
}

double quantityOf(const Json &value)
{
    const QString text = value.is_number() ? QString::fromLatin1(compactJson(value)) : jsonText(value);
    const bool isBinary = text.endsWith(u'i');
    const QString suffixes = isBinary ? u"    KMGTPE"_s : u"num kMGTPE"_s;
    const qsizetype digits = text.size() - (isBinary ? 2 : 1);
    const qsizetype suffix =
        digits > 0 && text.at(digits).isLetter() ? suffixes.indexOf(text.at(digits)) : -1;
    const double result = suffix < 0 ? text.toDouble()
                                     : text.first(digits).toDouble()
            * std::pow(isBinary ? 1024 : 1000, double(suffix - suffixes.lastIndexOf(u' ')));
    return std::isfinite(result) ? result : 0;
}

QString quantityText(double value, const QString &resource)
{
    constexpr double kMebibyte = 1024 * 1024;
    if (resource == u"cpu") {
        return value == std::round(value) ? QString::number(value, 'f', 0)
                                          : QString(QString::number(value * 1000, 'f', 0) + u'm');
    }
    const bool isBytes =
        resource == u"memory" || resource.endsWith(u"storage") || resource.startsWith(u"hugepages");
    return isBytes ? QString(QString::number(value / kMebibyte, 'f', 0) + u"Mi"_s)
                   : QString::number(value, 'f', 0);
}

const QStringList &systemNamespaces()
{
    static const QStringList all{u"kube-system"_s,      u"kube-flannel"_s,    u"calico-system"_s,
                                 u"calico-apiserver"_s, u"tigera-operator"_s, u"cilium"_s};
    return all;
}

} // namespace gordian::kube
