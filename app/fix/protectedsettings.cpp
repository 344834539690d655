// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fix/protectedsettings.h"

#include "core/fixing/confinement.h"
#include "core/text/yamltree.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

namespace {

using ValuesByName = QMap<QString, QStringList>;

void addTree(const YAML::Node &node, const QStringList &path, ValuesByName &values)
{
    if (node.IsScalar() && !path.isEmpty()) {
        values[path.join(u'.')].append(QString::fromStdString(node.Scalar()));
    }
    for (const auto &child : node) {
        if (node.IsMap()) {
            addTree(child.second, path + QStringList{QString::fromStdString(child.first.Scalar())}, values);
        } else if (child.IsMap() && child["name"]) {
            // By name, because positions shift when an item is added.
            addTree(child, path + QStringList{QString::fromStdString(child["name"].Scalar())}, values);
        } else {
            addTree(child, path, values);
        }
    }
}

ValuesByName valuesIn(const QByteArray &file)
{
    static const QRegularExpression comment(QStringLiteral(R"((?m)(?:^|\h)#.*|^\h*;.*)"));
    // The value may also be the next word, or the next item of a YAML list.
    static const QRegularExpression flag(
        QStringLiteral(R"((?<![^\s"'=\[,])(--?[A-Za-z][\w.-]*))"
                       R"((?:(?:=|\h+(?!-)|["']?\n\h*- (?!["']?-))["']?([^\s"']*))?)"));
    static const QRegularExpression assignment(
        QStringLiteral(R"((?m)^\h*(?:export |Environment="?)?(\w[\w.-]*)\h*=\h*(.*))"));
    ValuesByName values;
    const QString text = QString::fromUtf8(file).remove(comment);
    for (const QRegularExpression &form : {flag, assignment}) {
        for (auto matches = form.globalMatch(text); matches.hasNext();) {
            const auto match = matches.next();
            values[match.captured(1)].append(match.hasCaptured(2) ? match.captured(2)
                                                                  : QStringLiteral("true"));
        }
    }
    if (const auto tree = yamlTree(file)) {
        addTree(*tree, {}, values);
    }
    return values;
}

QMap<QString, QString> sentenceFor(const ProtectedChange &change)
{
    const auto both = [](const char *english, const char *russian) {
        return QMap<QString, QString>{{QStringLiteral("en"), QString::fromUtf8(english)},
                                      {QStringLiteral("ru"), QString::fromUtf8(russian)}};
    };
    if (change.after.isEmpty()) {
        return both("Removes the {area} setting {name} (was {before}).",
                    "Удаляет настройку {name} ({area}; было {before}).");
    }
    if (change.before.isEmpty()) {
        return both("Sets the {area} setting {name} to {after}.",
                    "Задаёт настройке {name} ({area}) значение {after}.");
    }
    return both("Changes the {area} setting {name} from {before} to {after}.",
                "Меняет настройку {name} ({area}) с {before} на {after}.");
}

} // namespace

QVector<ProtectedChange> protectedChanges(const QByteArray &before, const QByteArray &after,
                                          const QVector<SettingTable> &tables)
{
    // A file that only becomes valid by its spacing had all these settings before.
    const auto unspaced = [](QByteArray text) { return text.replace(' ', "").replace('\t', ""); };
    if (unspaced(before) == unspaced(after) && !yamlTree(before) && yamlTree(after)) {
        return {};
    }
    const ValuesByName old = valuesIn(before);
    const ValuesByName planned = valuesIn(after);
    QStringList names = old.keys() + planned.keys();
    names.removeDuplicates();
    QVector<ProtectedChange> changes;
    for (const QString &name : std::as_const(names)) {
        if (old.value(name) == planned.value(name)) {
            continue;
        }
        if (const SettingTable *table = tableProtecting(name, tables)) {
            changes.append({name, table->title, old.value(name), planned.value(name)});
        }
    }
    return changes;
}

LocalizedText withDisclosure(const LocalizedText &risk, const ProtectedChange &change)
{
    const LocalizedText sentence{sentenceFor(change),
                                 {{QStringLiteral("name"), change.name},
                                  {QStringLiteral("before"), change.before.join(u',')},
                                  {QStringLiteral("after"), change.after.join(u',')}}};
    LocalizedText result;
    for (auto language = sentence.byLanguage.keyBegin(); language != sentence.byLanguage.keyEnd();
         ++language) {
        const QString added = sentence.with(QStringLiteral("area"), change.area.in(*language)).in(*language);
        result.byLanguage.insert(*language,
                                 risk.isEmpty() ? added : QString(risk.in(*language) + u' ' + added));
    }
    return result;
}

} // namespace gordian
