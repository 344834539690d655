// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/objectnames.h"

#include "core/statechange.h"
#include "state/apifields.h"

#include <QDir>
#include <QRegularExpression>

namespace gordian {

using namespace Qt::StringLiterals;

QString ApiName::shown() const
{
    return kind + u' ' + (space.isEmpty() ? name : QString(space + u'/' + name));
}

QString ApiName::path() const
{
    return (space.isEmpty() ? space : QString(space + u'/')) + kind.toLower() + u'/' + name;
}

QString ApiName::operands() const
{
    return (space.isEmpty() ? space : u"-n %1 "_s.arg(space)) + kind.toLower() + u'/' + name;
}

std::optional<ApiName> apiNameOf(const QString &text)
{
    static const QRegularExpression form(
        uR"(\A([A-Za-z][A-Za-z0-9.-]*) (?:([a-z0-9][a-z0-9-]*)/)?([A-Za-z0-9][A-Za-z0-9_.:-]*)\z)"_s);
    const auto parts = form.match(nameOfObjectAt(text));
    ApiName object{parts.captured(1), parts.captured(2), parts.captured(3), {}};
    if (object.is("ConfigMap")) { // the name of a role may have colons
        object.key = object.name.section(u':', 1);
        object.name = object.name.section(u':', 0, 0);
    }
    return parts.hasMatch() ? std::optional(object) : std::nullopt;
}

bool isOfApi(const ObjectRef &object)
{
    switch (object.kind) {
    case ObjectKind::ApiField:
    case ObjectKind::ApiObject:
        return true;
    case ObjectKind::File:
        return apiNameOf(object.name).has_value();
    case ObjectKind::Setting:
    case ObjectKind::Flag:
        return apiNameOf(object.in).has_value();
    default:
        return false;
    }
}

QString &containerOf(Change &change)
{
    return &change.container() == &change.object.name ? change.object.name : change.object.in;
}

QString ruleText(const QString &name, const QString &value)
{
    return value == kPresent ? name : QString(name + u' ' + value);
}

QStringList keysOfField(const QString &name)
{
    static const QRegularExpression step(uR"(\G(?:\.([A-Za-z0-9_-]+)|(\[[A-Za-z0-9_./:-]+\])))"_s);
    static const QRegularExpression plainKey(uR"(\A\.[A-Za-z0-9_][A-Za-z0-9_./-]*\z)"_s);
    // Their keys may have dots. A selector is such a map only in a Service.
    static const QStringList maps{u"labels"_s,      u"annotations"_s,  u"data"_s,
                                  u"matchLabels"_s, u"nodeSelector"_s, u"selector"_s,
                                  u"requests"_s,    u"limits"_s,       u"hard"_s};
    const QString whole = u'.' + name;
    QStringList keys;
    for (qsizetype at = 0; at < whole.size();) {
        const QString rest = whole.mid(at);
        if (!keys.isEmpty() && maps.contains(keys.last()) && rest.contains(plainKey)
            && !rest.startsWith(u".match")) {
            return keys << rest.mid(1);
        }
        const auto match = step.match(whole, at);
        if (!match.hasMatch()) {
            return {};
        }
        keys << match.captured(1) + match.captured(2);
        at = match.capturedEnd();
    }
    return keys;
}

QString effectiveUnit(const QString &unit, const Distribution &there)
{
    const QString part = unit.section(u"static-pod:"_s, 1);
    return there.places.value(u"runs."_s + part) == part + u".service"_s ? part : unit;
}

bool isPlainFilePath(const QString &path)
{
    static const QRegularExpression plain(uR"(\A(?:/[A-Za-z0-9_@%+=:,.-]+)+\z)"_s);
    return path.contains(plain) && QDir::cleanPath(path) == path && !path.startsWith(u"/..");
}

} // namespace gordian
