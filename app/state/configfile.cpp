// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "state/configfile.h"

#include "core/json.h"
#include "core/text/toml.h"
#include "core/text/yamltree.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>
#include <sstream>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// An alias or a long key repeats text, so a small file can have huge settings.
class SettingList {
public:
    /// False once the budget is spent.
    bool spend(qsizetype characters)
    {
        constexpr qsizetype kOverhead = 32;
        m_found.isComplete = (m_budget -= characters + kOverhead) >= 0;
        return m_found.isComplete;
    }
    void add(const QString &name, const QString &value, int line)
    {
        if (!spend(name.size() + value.size())) {
            return;
        }
        if (const auto place = m_places.constFind(name); place != m_places.cend()) {
            m_found.all[*place].value += u", "_s + value;
        } else {
            m_places.insert(name, m_found.all.size());
            m_found.all.append({name, value.isEmpty() ? u"\"\""_s : value, line});
        }
    }
    void addFlag(const QString &flag, int line)
    {
        add(flag.section(u'=', 0, 0), flag.contains(u'=') ? flag.section(u'=', 1) : u"true"_s, line);
    }
    const FileSettings &found() const { return m_found; }

private:
    FileSettings m_found;
    QHash<QString, qsizetype> m_places;
    qsizetype m_budget = 2'000'000;
};

QString keyBelow(const QString &name, std::string_view key)
{
    return (name.isEmpty() ? name : QString(name + u'.')) + QString::fromUtf8(QByteArrayView(key));
}

QString scalarAt(const YAML::Node &item, const char *key)
{
    return item.IsMap() && item[key] && item[key].IsScalar() ? QString::fromStdString(item[key].Scalar())
                                                             : QString();
}

void addYaml(SettingList &list, const QString &name, const YAML::Node &node);

/// An item that is inserted must not change the names of those after it.
void addYamlItems(SettingList &list, const QString &name, const YAML::Node &node)
{
    QStringList plain;
    int index = 0;
    for (const YAML::Node &item : node) {
        const QString text = item.IsScalar() ? QString::fromStdString(item.Scalar()) : scalarAt(item, "type");
        const QString own = scalarAt(item, "name");
        if (!list.spend(text.size() + own.size())) {
            return;
        }
        if (!item.IsScalar()) {
            addYaml(list,
                    u"%1[%2]"_s.arg(name,
                                    !own.isEmpty()       ? own
                                        : text.isEmpty() ? QString::number(index)
                                                         : text),
                    item);
        }
        if (++index; item.IsScalar() && text.startsWith(u"--")) {
            list.addFlag(text, item.Mark().line + 1);
        } else if (own.isEmpty() && !text.isEmpty()) {
            plain << text; // also the order of a chain of CNI plugins
        }
    }
    if (!plain.isEmpty()) {
        list.add(name, plain.join(u", "), node.Mark().line + 1);
    }
}

void addYaml(SettingList &list, const QString &name, const YAML::Node &node)
{
    const int line = std::max(0, node.Mark().line) + 1;
    if (!list.spend(name.size()) || node.IsNull()) {
        return;
    }
    if (node.IsScalar() || node.size() == 0) {
        list.add(name,
                 node.IsScalar()    ? QString::fromStdString(node.Scalar())
                     : node.IsMap() ? u"{}"_s
                                    : u"[]"_s,
                 line);
    } else if (node.IsSequence()) {
        addYamlItems(list, name, node);
    } else {
        for (auto member = node.begin(); member != node.end() && list.found().isComplete; ++member) {
            addYaml(list, keyBelow(name, member->first.Scalar()), member->second);
        }
    }
}

QString textOfToml(const toml::node &node)
{
    if (const auto *text = node.as_string()) {
        return QString::fromStdString(text->get());
    }
    std::ostringstream printed;
    node.visit([&](const auto &value) { printed << value; });
    return QString::fromStdString(printed.str()).simplified();
}

void addToml(SettingList &list, const QString &name, const toml::node &node)
{
    const toml::table *table = node.as_table();
    if (!table) {
        list.add(name, textOfToml(node), int(node.source().begin.line));
        return;
    }
    for (auto member = table->begin(); member != table->end() && list.spend(name.size()); ++member) {
        addToml(list, keyBelow(name, member->first.str()), member->second);
    }
}

/// https://www.freedesktop.org/software/systemd/man/latest/systemd.syntax.html, with the blocks of a
/// Corefile. False if their braces do not match.
bool addLines(SettingList &list, const QString &text)
{
    static const QRegularExpression opening(uR"(\s\{(\s+#.*)?$)"_s);
    static const QRegularExpression assignment(uR"(^([^\s=]++)\s*+=?(.*)$)"_s);
    static const QRegularExpression flag(uR"((?<![\w-])--[\w.-]++(?:=[^\s"']*+)?)"_s);
    QString section;
    QStringList blocks;
    QString pending;
    int number = 0;
    for (const QString &physical : text.split(u'\n')) {
        ++number;
        const QString trimmed = physical.trimmed();
        if (trimmed.isEmpty() || trimmed.startsWith(u'#') || trimmed.startsWith(u';')
            || !list.found().isComplete) {
            continue;
        }
        if (pending += trimmed; trimmed.endsWith(u'\\')) {
            pending.back() = u' ';
            continue;
        }
        const bool opensBlock = pending.contains(opening);
        const QString line = std::exchange(pending, {}).replace(opening, u"\\1"_s);
        if (line.section(u'#', 0, 0).trimmed() == u"}") {
            if (blocks.isEmpty()) {
                return false;
            }
            blocks.removeLast();
        } else if (line.startsWith(u'[') && line.endsWith(u']')) {
            section = line.sliced(1).chopped(1);
        } else if (const auto parts = assignment.match(line); parts.hasMatch()) {
            for (const QRegularExpressionMatch &each : flag.globalMatch(parts.captured(2))) {
                list.addFlag(each.captured(), number);
            }
            const QString name = (blocks + QStringList{parts.captured(1)}).join(u' ');
            list.add(keyBelow(section, name.toStdString()),
                     parts.captured(2).remove(flag).remove(u'"').remove(u'\'').simplified(), number);
            blocks += opensBlock ? QStringList{parts.captured(1)} : QStringList();
        }
    }
    return blocks.isEmpty() || !list.found().isComplete;
}

} // namespace

TextFormat formatOfFile(const QString &path, const QByteArray &text)
{
    const QString suffix = path.section(u'.', -1);
    if (path.section(u'/', -1).contains(u".toml")) { // also a copy, or a template
        return TextFormat::Toml;
    }
    // A CNI configuration and a drop-in of the kubelet both end in .conf.
    const bool isYaml = suffix == u"yaml" || suffix == u"yml";
    if (suffix == u"json" || suffix == u"conflist" || (!isYaml && text.trimmed().startsWith('{'))) {
        return TextFormat::Json;
    }
    // One of the two keys may be the mistake.
    const QByteArray lines = '\n' + text;
    return isYaml || lines.contains("\napiVersion:") || lines.contains("\nkind: ") ? TextFormat::Yaml
                                                                                   : TextFormat::Lines;
}

std::optional<FileSettings> settingsOfText(TextFormat format, const QByteArray &text)
{
    SettingList list;
    if (format == TextFormat::Toml) {
        try {
            addToml(list, {}, parseToml({text.constData(), std::size_t(text.size())}));
        } catch (const toml::parse_error &) {
            return std::nullopt;
        }
    } else if (format == TextFormat::Lines) {
        if (!addLines(list, QString::fromUtf8(text))) {
            return std::nullopt;
        }
    } else {
        // The YAML parser knows the lines, but forgives a trailing comma. The secret filter may drop quotes.
        const bool isJson = format == TextFormat::Json;
        const auto tree = yamlTree(isJson ? QByteArray(text).replace('\t', ' ') : text);
        if (!tree || (isJson && !text.contains("withheld") && !parseJson(text))) {
            return std::nullopt;
        }
        addYaml(list, {}, *tree);
    }
    return list.found();
}

} // namespace gordian
