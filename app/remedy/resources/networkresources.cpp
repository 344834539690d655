// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Links, routes, and the rules of firewalls and of routing. Each could cut off SSH, so the node undoes it
// unless the workstation stays.

#include "core/statechange.h"
#include "core/text/shellquote.h"
#include "remedy/resources/resourceparts.h"

#include <QProcess>

namespace gordian::resource {

using namespace Qt::StringLiterals;

namespace {

ResourceSteps guarded(Action action, const QString &inPlace)
{
    action.isGuarded = true;
    return {{action},
            inPlace,
            {},
            bilingual("Whatever set this up may do so again, at the latest at the next boot. Make the change "
                      "in that script or "
                      "configuration too.",
                      "То, что это настроило, может сделать это снова — самое позднее при следующей "
                      "загрузке. Внесите изменение "
                      "и в тот скрипт или конфигурацию."),
            FixRisk::High};
}

/// "-t TABLE -A CHAIN RULE", as iptables-save has it.
StepsOrMistake iptablesRule(const Change &change, const ChangeSite &site)
{
    const QString &name = change.object.name;
    const QString line = name.startsWith(u"-t ") ? name.section(u' ', 2) : name;
    const QString table = name.startsWith(u"-t ") ? name.section(u' ', 1, 1) : u"filter"_s;
    const QString program = change.object.in.isEmpty() ? u"iptables"_s : change.object.in;
    const QStringList words = QProcess::splitCommand(line);
    // --modprobe runs a program.
    const bool loadsProgram =
        std::ranges::any_of(words, [](const QString &each) { return matches(each, "-M.*|--modp.*"); });
    if (!matches(program, "ip6?tables(?:-legacy|-nft)?") || !matches(table, "[a-z]+") || words.size() < 3
        || words.first() != u"-A" || !matches(words.at(1), "[A-Za-z0-9_][A-Za-z0-9_.:-]*") || loadsProgram) {
        return invalidName(change);
    }
    const QString functions = script("iptables", site)
        + u"program=%1 table=%2 chain=%3 line=%4\n"_s.arg(program, table, words.at(1), shellQuoted(line));
    // What changes the node is a plain command, which an operator can read and copy.
    const auto call = [&](const char *verb, const QString &position = {}) {
        return u"%1 -w -t %2 %3 %4 %5%6"_s.arg(program, table, QLatin1String(verb), words.at(1), position,
                                               shellLine(words.mid(2)));
    };
    const QString exists = call("-C") + u" 2>/dev/null"_s;
    if (change.operation == Operation::Remove) {
        Action action = command(call("-D"), exists + u" || "_s + call("-I", u"\"$WAS\" "_s));
        action.check = functions + u"is_there_once"_s;
        action.was = functions + u"position_now"_s;
        return guarded(action,
                       u"%1 -w -t %2 -S %3 >/dev/null && ! %4"_s.arg(program, table, words.at(1), exists));
    }
    Action action = command(u"if [ \"${TARGETS#*=}\" = last ]; then %1; else %2; fi"_s.arg(
                                call("-A"), call("-I", u"\"${TARGETS#*=}\" "_s)),
                            u"! %1 || %2"_s.arg(exists, call("-D")));
    action.check = u"! %1 || { echo 'the rule exists already'; exit 1; }"_s.arg(exists);
    action.targets = functions + u"position_for_new"_s;
    return guarded(action, exists);
}

/// "FAMILY TABLE CHAIN RULE". nft reads its arguments as a script, so nothing may end the statement.
StepsOrMistake nftablesRule(const Change &change, const ChangeSite &site)
{
    const QString &name = change.object.name;
    if (!matches(name, R"((?:ip6?|inet|bridge|arp|netdev)(?: [A-Za-z_][A-Za-z0-9_.-]*){2} [^;#\\$]+)")) {
        return invalidName(change);
    }
    const QString functions = script("nftables", site)
        + u"family=%1 table=%2 chain=%3 rule=%4\n"_s.arg(name.section(u' ', 0, 0), name.section(u' ', 1, 1),
                                                         name.section(u' ', 2, 2),
                                                         shellQuoted(name.section(u' ', 3)));
    const QString kept = keptFile(change);
    if (change.operation == Operation::Remove) {
        Action action = command(functions + u"delete_rule "_s + kept, functions + u"restore_rule "_s + kept);
        action.check = functions + u"is_there_once"_s;
        return guarded(action, functions + u"[ -z \"$(rules_like)\" ]"_s);
    }
    Action action = command(functions + u"add_rule "_s + kept, functions + u"take_back_rule "_s + kept);
    action.check = functions + u"nft -c add rule \"$family\" \"$table\" \"$chain\" \"$rule\""_s;
    return guarded(action, {});
}

/// "PRIORITY: SELECTOR ACTION", as `ip rule` prints it. Among rules of one priority, the kernel may delete
/// another, and adds a rule last, so it must be the only one.
StepsOrMistake routingRule(const Change &change)
{
    const QString &name = change.object.name;
    if (!matches(name, R"(\d{1,10}:(?: [A-Za-z0-9_][A-Za-z0-9_.:/-]*)+)")) {
        return invalidName(change);
    }
    const QString priority = name.section(u':', 0, 0);
    const QString shown = u"\"$(ip -4 rule show pref %1 | tr '\\t' ' ' | sed 's/ *$//')\""_s.arg(priority);
    const QString isFree = u"[ -z %1 ]"_s.arg(shown);
    const QString isIt = u"[ %1 = %2 ]"_s.arg(shown, shellQuoted(name));
    const QString add = u"ip -4 rule add pref %1 %2"_s.arg(priority, name.section(u' ', 1));
    const QString remove = u"ip -4 rule del pref %1 %2"_s.arg(priority, name.section(u' ', 1));
    if (change.operation == Operation::Remove) {
        Action action = command(remove, isIt + u" || "_s + add);
        action.check = isIt
            + u" || { echo 'ip rule does not print exactly this rule, alone at its priority'; exit 1; }"_s;
        return guarded(action, isFree);
    }
    Action action = command(add, isFree + u" || "_s + remove);
    action.check = isFree + u" || { echo 'another rule has this priority'; exit 1; }"_s;
    return guarded(action, u"! "_s + isFree);
}

} // namespace

StepsOrMistake forLink(const Change &change, const ChangeSite & /*site*/)
{
    const QString &link = change.object.name;
    if (!matches(link, "[A-Za-z0-9][A-Za-z0-9_.-]{0,14}")) {
        return invalidName(change);
    }
    const bool isMtu = matches(change.value, "[0-9]{2,5}");
    if (!isMtu && change.value != u"up" && change.value != u"down") {
        return invalidValue(change, "up, down, 1450");
    }
    const QString set = u"ip link set dev %1 %2"_s.arg(link, isMtu ? u"mtu "_s : QString());
    Action action = command(set + change.value, set + u"\"$WAS\""_s);
    action.was = isMtu
        ? u"cat /sys/class/net/%1/mtu"_s.arg(link)
        : u"flags=$(cat /sys/class/net/%1/flags) && { [ $((flags & 1)) = 1 ] && echo up || echo down; }"_s
              .arg(link);
    if (!isMtu) {
        // The kernel restores the routes of a link's own addresses, but no others.
        action.check =
            u"ip -d link show dev %1 | grep -qE '^ +(bridge|veth) ' ||\n"
            "  { echo 'only its owner can restore the routes of this interface: restart the CNI agent or the network manager'; exit 1; }"_s
                .arg(link);
    }
    return guarded(action, u"[ \"$(%1)\" = %2 ]"_s.arg(action.was, change.value));
}

/// "[TYPE] DESTINATION [via GATEWAY] [dev LINK]"
StepsOrMistake forRoute(const Change &change, const ChangeSite & /*site*/)
{
    const QString &route = change.object.name;
    if (!matches(
            route,
            R"((?:(?:blackhole|unreachable|prohibit) )?(?:default|[0-9a-f.:]+(?:/\d+)?)(?: via [0-9a-f.:]+)?(?: dev [A-Za-z0-9][A-Za-z0-9_.-]*)?)")) {
        return invalidName(change);
    }
    const bool hasType = matches(route, "[bup].*");
    const QString ip = route.contains(u':') ? u"ip -6 route"_s : u"ip route"_s;
    const QString shown = u"%1 show exact %2 | grep -F -- '%3 '"_s.arg(
        ip, route.section(u' ', int(hasType), int(hasType)), route);
    const QString exists = shown + u" >/dev/null"_s;
    if (change.operation == Operation::Remove) {
        Action action = command(u"%1 del %2"_s.arg(ip, route), u"%1 || %2 prepend $WAS"_s.arg(exists, ip));
        action.check =
            u"[ \"$(%1 | wc -l)\" = 1 ] || { echo 'ip route does not print exactly this route once'; exit 1; }"_s
                .arg(shown);
        action.was = shown + u" | sed 's/ linkdown//'"_s;
        return guarded(action, u"! "_s + exists);
    }
    if (change.value != kPresent) {
        return invalidValue(change, "present");
    }
    // The gateway of a tunnel is on no local network.
    Action action = command(u"%1 add %2 2>/dev/null || %1 add %2 onlink"_s.arg(ip, route),
                            u"! %1 || %2 del %3"_s.arg(exists, ip, route));
    action.check = u"! %1 || { echo 'the route exists already'; exit 1; }"_s.arg(exists);
    return guarded(action, exists);
}

StepsOrMistake forRule(const Change &change, const ChangeSite &site)
{
    if (change.operation == Operation::Set && change.value != kPresent) {
        return invalidValue(change, "present");
    }
    const bool blocks =
        matches(change.object.name, R"(.*\b(?:DROP|REJECT|drop|reject|prohibit|blackhole|unreachable)\b.*)");
    // So may the table or chain that it leads to.
    const bool mayBlock = matches(
        change.object.name,
        R"(.* (?:lookup (?!main|local|default)|jump |goto |-[jg] (?!(?:ACCEPT|RETURN|LOG|[SD]NAT|MASQUERADE|REDIRECT|NOTRACK|CT|MARK)\b)).*)");
    const bool accepts = matches(change.object.name, R"(.*\b(?:ACCEPT|accept)\b.*)");
    const QChar first = change.object.name.front();
    return (first == u'-'         ? iptablesRule(change, site)
                : first.isDigit() ? routingRule(change)
                                  : nftablesRule(change, site))
        .transform([&](ResourceSteps steps) {
            if (change.operation == Operation::Remove ? blocks : accepts) {
                steps.actions.first().risk = bilingual(
                    "Traffic that is blocked now gets through, from every source that the rule covers.",
                    "Трафик, который сейчас блокируется, начнёт проходить от всех источников, которых "
                    "касается правило.");
            } else if (change.operation == Operation::Remove && mayBlock) {
                steps.actions.first().risk =
                    bilingual("Traffic that its table or chain blocks now gets through.",
                              "Трафик, который сейчас блокирует его таблица или цепочка, начнёт проходить.");
            }
            return steps;
        });
}

} // namespace gordian::resource
