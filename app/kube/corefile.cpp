// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "kube/corefile.h"

#include "core/json.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian::kube {

using namespace Qt::StringLiterals;

namespace {

/// A server, a plugin or an option of a plugin.
struct Directive {
    QStringList words;
    std::vector<Directive> block;

    QString name() const { return words.value(0); }
    QString text() const { return words.join(u' '); }
    bool has(QStringView name) const { return std::ranges::contains(block, name, &Directive::name); }
};

/// Empty if the braces do not match.
std::vector<Directive> serversOf(const QString &corefile)
{
    constexpr qsizetype kMaxDepth = 8;
    Directive file;
    QVector<Directive *> open{&file};
    for (const QString &line : corefile.split(u'\n')) {
        bool isNew = true;
        for (const QString &word : line.section(u'#', 0, 0).simplified().split(u' ', Qt::SkipEmptyParts)) {
            std::vector<Directive> &block = open.last()->block;
            if (word == u"{" && !block.empty() && open.size() < kMaxDepth) {
                open.append(&block.back());
            } else if (word == u"}" && open.size() > 1) {
                open.removeLast();
            } else if (word == u"{" || word == u"}") {
                return {};
            } else {
                (isNew ? block.emplace_back() : block.back()).words.append(word);
            }
            isNew = word == u"{" || word == u"}";
        }
    }
    return open.size() == 1 ? file.block : std::vector<Directive>();
}

/// "dns://example.org.:53" is "example.org", and the root is empty.
QString zoneOf(QString address)
{
    static const QRegularExpression around(uR"(^\w+://|\.?(:\d+)?,?$)"_s);
    return address.remove(around);
}

bool isIn(const QString &name, const QString &zone)
{
    return zone.isEmpty() || QString(u'.' + name).endsWith(u'.' + zone);
}

class Corefile {
public:
    explicit Corefile(const Object &configMap)
        : m_configMap(configMap),
          m_servers(serversOf(textOf(configMap.json(), "data.Corefile")))
    {
    }
    QVector<Relation> relations(const QString &port);

private:
    void add(const char *key, const QString &value, const Directive &line = {}, const QString &subject = {});
    bool uses(QStringView plugin) const;
    void readDomains();
    void addOverrides(const Directive &plugin, const Directive &line);
    void addRestrictions(const Directive &plugin, const Directive &line);
    void addServer(const Directive &server);

    const Object &m_configMap;
    const std::vector<Directive> m_servers;
    QStringList m_domains; ///< of the kubernetes plugins
    QVector<Relation> m_found;
};

void Corefile::add(const char *key, const QString &value, const Directive &line, const QString &subject)
{
    m_found.append({key, subject, value, &m_configMap, "data.Corefile", line.text()});
}

bool Corefile::uses(QStringView plugin) const
{
    return std::ranges::any_of(m_servers, [&](const Directive &each) { return each.has(plugin); });
}

void Corefile::readDomains()
{
    for (const Directive &server : m_servers) {
        for (const Directive &plugin : server.block) {
            for (const QString &word : plugin.name() == u"kubernetes" ? plugin.words.mid(1) : QStringList()) {
                const QString domain = zoneOf(word);
                if (domain.endsWith(u"arpa") || domain.contains(u'/')) {
                    continue;
                }
                m_domains.append(domain);
                if (std::ranges::none_of(server.words, [&](const QString &each) {
                        return isIn(domain, zoneOf(each)) || isIn(zoneOf(each), domain);
                    })) {
                    add("coredns.restriction",
                        u"%1 (a server block that does not cover %2)"_s.arg(server.text(), domain), server);
                }
            }
        }
    }
}

/// A line that names a namespace can change the answers for its Services.
void Corefile::addOverrides(const Directive &plugin, const Directive &line)
{
    static const QRegularExpression escapes(uR"([\\[\]])"_s);
    static const QRegularExpression service(uR"(([-a-z0-9]+)\.svc\.)"_s);
    // The final argument of a rewrite is its result.
    const QStringList words = line.words.first(line.words.size() - (plugin.name() == u"rewrite"));
    const QString space = service.match(words.join(u' ').remove(escapes)).captured(1);
    if (!space.isEmpty() && line.name() != u"answer" && line.name() != u"log") {
        add("coredns.override", (&line == &plugin ? QString() : plugin.name() + u" entry "_s) + line.text(),
            line, space);
        add("coredns.overridden-namespace", space, line, space);
    }
}

/// `line` is the plugin, or one of its options, in a server that gets queries for cluster names.
void Corefile::addRestrictions(const Directive &plugin, const Directive &line)
{
    // These plugins run before the kubernetes plugin, and answer for their whole zone.
    static const QRegularExpression shadow(
        uR"(^(template [A-Z]+ (A|ANY)|hosts( \S+)?)( \.| (svc.)?cluster.local.?)?$)"_s);
    static const QRegularExpression rewrite(
        uR"(^(?:rewrite (?:stop |continue )?)?name (?:suffix|substring|regex) (\S+))"_s);
    static const QRegularExpression wildcards(uR"(\(\.[*+]\)|[\\$^])"_s);
    const QString name = plugin.name();
    const QString prefix = &line == &plugin ? QString() : QString(name + u' ');
    // Only a pattern that is literal, apart from its wildcards, is compared with the name that the tests
    // query.
    const QString rewritten =
        name == u"rewrite" ? rewrite.match(line.text()).captured(1).remove(wildcards) : QString();
    if (name == u"kubernetes" && (line.name() == u"namespaces" || line.name().endsWith(u"labels"))) {
        add("coredns.override", line.text(), line, u"ALL"_s);
        add("coredns.overridden-namespace", u"ALL"_s, line, u"ALL"_s);
        if (!line.words.contains(u"default")) {
            add("coredns.restriction", line.text(), line);
        }
    } else if (line.text().contains(shadow)
               && !(name == u"hosts"
                    && std::ranges::contains(plugin.block, u"fallthrough"_s, &Directive::text))) {
        add("coredns.restriction", line.text() + (name == u"hosts" ? u" (no fallthrough)"_s : QString()),
            line);
    } else if ((name == u"acl" && (line.name() == u"block" || line.name() == u"drop"))
               || (!rewritten.isEmpty()
                   && u"kubernetes.default.svc.%1."_s.arg(m_domains.value(0)).contains(rewritten))) {
        add("coredns.restriction", prefix + line.text(), line);
    }
}

void Corefile::addServer(const Directive &server)
{
    const QString zone = zoneOf(server.name());
    const bool getsClusterNames = zone.isEmpty() || zone.contains(u"cluster");
    for (const Directive &plugin : server.block) {
        const auto addLine = [&](const Directive &line) {
            addOverrides(plugin, line);
            if (getsClusterNames) {
                addRestrictions(plugin, line);
            }
        };
        addLine(plugin);
        std::ranges::for_each(plugin.block, addLine);
        const QString argument = plugin.words.value(1);
        if (zone.isEmpty() && plugin.name() == u"bind" && plugin.words.size() == 2
            && (argument == u"lo" || argument.startsWith(u"127."))) {
            add("coredns.bind", argument, plugin);
        }
        const bool forwardsAll = zone.isEmpty() && plugin.name() == u"forward" && argument == u".";
        for (const QString &target : forwardsAll ? plugin.words.mid(2) : QStringList()) {
            const QString address = target.endsWith(u":53") ? target.chopped(3) : target;
            add("coredns.forward", address, plugin, address);
        }
    }
    // The server block with the longest matching zone gets the query.
    const bool hasOwnServer = std::ranges::any_of(m_servers, [](const Directive &each) {
        return each.has(u"kubernetes") && !zoneOf(each.name()).isEmpty();
    });
    if (!zone.isEmpty() && !hasOwnServer && std::ranges::any_of(m_domains, [&](const QString &each) {
            return isIn(u"svc."_s + each, zone);
        })) {
        add("coredns.restriction", server.text() + u" (a server block without the kubernetes plugin)"_s,
            server);
    }
}

QVector<Relation> Corefile::relations(const QString &port)
{
    static const QRegularExpression indirect(uR"((?m)^\s*import\s|\{[$%])"_s);
    if (m_servers.empty() || textOf(m_configMap.json(), "data.Corefile").contains(indirect)) {
        return {};
    }
    readDomains();
    QStringList addresses;
    for (const Directive &server : m_servers) {
        addServer(server);
        addresses += server.words;
    }
    for (const auto &[plugin, probePort] :
         {std::pair(u"ready"_s, u"8181"_s), std::pair(u"health"_s, u"8080"_s)}) {
        const QRegularExpression line(uR"((?m)^\s*%1(\s+\S*:%2)?\s*(\{|$))"_s.arg(plugin, probePort));
        if (!textOf(m_configMap.json(), "data.Corefile").contains(line)) {
            add("coredns.missing-plugin", probePort, {}, plugin);
        }
    }
    if (!uses(u"forward") && !uses(u"grpc") && !uses(u"unbound")) {
        add("coredns.forward", u"none"_s, {}, u"none"_s);
    }
    const auto listens = [&](const QString &each) {
        const QString own = each.section(u':', -1);
        return own.toInt() == 0 || own == port;
    };
    if (!uses(u"kubernetes")) {
        add("coredns.corefile-mistake", u"the kubernetes plugin is missing"_s);
    } else if (!port.isEmpty() && std::ranges::none_of(addresses, listens)) {
        add("coredns.corefile-mistake",
            u"it listens on %1, not on port %2"_s.arg(addresses.join(u' '), port));
    }
    if (m_domains.size() == 1 && !m_domains.first().isEmpty() && !uses(u"rewrite")) {
        add("coredns.zone", m_domains.first(), {{u"kubernetes"_s, m_domains.first()}, {}});
    }
    return m_found;
}

} // namespace

QVector<Relation> corefileRelations(const Object &configMap, const QString &port)
{
    return Corefile(configMap).relations(port);
}

} // namespace gordian::kube
