// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Units, sysctls, modules, mounts and images.

#include "core/statechange.h"
#include "core/text/shellquote.h"
#include "remedy/resources/resourceparts.h"

namespace gordian::resource {

using namespace Qt::StringLiterals;

namespace {

Action onUnit(const QString &unit, const QString &verb, const LocalizedText &text = {})
{
    Action action;
    action.kind = Action::Kind::Unit;
    action.unit = unit;
    action.verb = verb;
    action.text = text;
    action.text.values = {{u"name"_s, unit}};
    return action;
}

/// Gordian's own file, which a later change of the same object replaces.
Action atBoot(const QString &path, const QString &line, const QString &name)
{
    Action action;
    action.kind = Action::Kind::Edit;
    action.file = path;
    action.changes = {{TextChange::Kind::Rewrite, {}, line.toUtf8() + '\n', {}, {}}};
    action.text = bilingual("Keep {name} that way after a reboot.",
                            "Сохранить это состояние {name} после перезагрузки.", {{u"name"_s, name}});
    return action;
}

LocalizedText untilReboot()
{
    return bilingual("The change lasts until the next boot.", "Изменение действует до следующей загрузки.");
}

} // namespace

StepsOrMistake forUnit(const Change &change, const ChangeSite &site)
{
    const QString unit = effectiveUnit(change.object.name, site.distribution);
    const bool isPod = unit.startsWith(u"static-pod:");
    if (!matches(unit, R"((?:static-pod:)?[A-Za-z0-9][A-Za-z0-9_@.-]*)")
        || (isPod && change.operation != Operation::Restart)) {
        return invalidName(change);
    }
    if (change.value != u"running"
        && matches(
            unit, R"((?:sshd?|dbus|network(?:ing)?|NetworkManager|systemd-networkd)(?:\.\w+)?|.*\.target)")) {
        return mistake(change, "That could cut off SSH, which a rollback needs: {name}.",
                       "Это может оборвать SSH, без которого невозможен откат: {name}.");
    }
    if (matches(unit, R"(.*\.target|.*(?:reboot|poweroff|halt|kexec|suspend|hibernate).*)")) {
        return invalidName(change);
    }
    const QString isActive = u"systemctl is-active "_s + unit;
    ResourceSteps steps{.actions = {onUnit(unit, u"restart"_s)}, .risk = FixRisk::Moderate};
    if (change.operation == Operation::Restart) {
        steps.working = isPod ? QString() : isActive;
    } else if (change.value == u"running") {
        steps.actions = {
            onUnit(unit, u"unmask"_s, bilingual("Unmask {name}.", "Снять маскировку с {name}.")),
            onUnit(unit, u"enable"_s, bilingual("Enable {name} at boot.", "Включить автозапуск {name}.")),
            onUnit(unit, u"start"_s, bilingual("Start {name}.", "Запустить {name}."))};
        steps.inPlace = isActive;
        steps.risk = FixRisk::Low;
    } else if (change.value == u"stopped") {
        steps.actions = {onUnit(unit, u"stop"_s)};
        steps.inPlace = u"! "_s + isActive;
        steps.effect = untilReboot();
    } else {
        return invalidValue(change, "running, stopped");
    }
    return steps;
}

StepsOrMistake forSysctl(const Change &change, const ChangeSite & /*site*/)
{
    const QString &name = change.object.name;
    if (!matches(name, R"([a-z]+(?:\.[A-Za-z0-9_-]+)+)")) {
        return invalidName(change);
    }
    if (!matches(change.value, R"([A-Za-z0-9_,.:+-]+(?: [0-9]+)*)")) {
        return invalidValue(change, "1, 32768 60999, cubic");
    }
    Action now = command(shellLine({u"sysctl"_s, u"-w"_s, name + u'=' + change.value}),
                         u"[ -z \"$WAS\" ] || sysctl -w %1=\"$WAS\""_s.arg(name));
    // The sysctl of a module appears only once an earlier change has loaded it.
    now.was = u"sysctl -e -n "_s + name;
    now.isGuarded = name.startsWith(u"net.");
    // The last file by name wins at boot, and most others begin with a digit.
    // https://www.freedesktop.org/software/systemd/man/latest/sysctl.d.html
    return ResourceSteps{
        {now, atBoot(u"/etc/sysctl.d/zz-gordian-%1.conf"_s.arg(name), name + u" = "_s + change.value, name)},
        u"[ \"$(sysctl -n %1 | tr '\\t' ' ')\" = %2 ]"_s.arg(name, shellQuoted(change.value))};
}

StepsOrMistake forModule(const Change &change, const ChangeSite & /*site*/)
{
    if (!matches(change.object.name, "[a-z0-9][a-z0-9_-]*")) {
        return invalidName(change);
    }
    const QString name = QString(change.object.name).replace(u'-', u'_');
    const QString isLoaded = u"[ -d /sys/module/%1 ]"_s.arg(name);
    if (change.operation == Operation::Remove) {
        Action unload = command(u"rmmod "_s + name, u"modprobe "_s + name);
        unload.check = isLoaded;
        unload.isGuarded = true;
        return ResourceSteps{{unload}, u"! "_s + isLoaded, {}, untilReboot(), FixRisk::High};
    }
    if (change.value != kPresent) {
        return invalidValue(change, "present");
    }
    // modprobe -r would unload its dependencies too: with br_netfilter goes bridge, and with that every
    // bridge.
    Action load = command(u"%1 || modprobe %2"_s.arg(isLoaded, name),
                          u"[ \"$WAS\" = loaded ] || rmmod %1 || true"_s.arg(name));
    load.was = isLoaded + u" && echo loaded || echo absent"_s;
    return ResourceSteps{{load, atBoot(u"/etc/modules-load.d/gordian-%1.conf"_s.arg(name), name, name)},
                         isLoaded};
}

StepsOrMistake forMount(const Change &change, const ChangeSite & /*site*/)
{
    const QString &path = change.object.name;
    if (!isPlainFilePath(path) && path != u"/") {
        return invalidName(change);
    }
    const QString isMounted = u"findmnt -M %1 >/dev/null"_s.arg(path);
    const QString mount = isMounted + u" || mount "_s + path;
    const QString unmount = u"! %1 || umount %2"_s.arg(isMounted, path);
    const QString isListed =
        u"findmnt --fstab -M %1 >/dev/null || { echo 'fstab does not have it'; exit 1; }"_s.arg(path);
    const bool isRemoval = change.operation == Operation::Remove;
    if (change.value == u"rw") {
        Action action =
            command(u"mount -o remount,rw "_s + path, u"[ \"$WAS\" = rw ] || mount -o remount,ro "_s + path);
        action.was = u"findmnt -n -o OPTIONS -M %1 | tail -n 1 | cut -c 1-2"_s.arg(path);
        action.risk = bilingual(
            "If the kernel made it read-only after an error, check the disk first.",
            "Если ядро перевело её в режим только для чтения после ошибки, сначала проверьте диск.");
        return ResourceSteps{{action}, u"[ \"$(%1)\" = rw ]"_s.arg(action.was), {}, {}, FixRisk::High};
    }
    if (!isRemoval && change.value != kPresent) {
        return invalidValue(change, "present, rw");
    }
    Action action = isRemoval ? command(unmount, mount) : command(mount, unmount);
    action.check = isListed + (isRemoval ? u"\n"_s : u"\n! "_s) + isMounted
        + u" || { echo 'it is that way already'; exit 1; }"_s;
    return ResourceSteps{{action},
                         isRemoval ? QString(u"! "_s + isMounted) : isMounted,
                         {},
                         isRemoval ? untilReboot() : LocalizedText(),
                         FixRisk::High};
}

StepsOrMistake forImage(const Change &change, const ChangeSite &site)
{
    constexpr auto kReference = "[a-z0-9][A-Za-z0-9_.:/@-]*";
    const QString &name = change.object.name;
    const bool isCopy = change.operation == Operation::Copy;
    if (!matches(name, kReference)) {
        return invalidName(change);
    }
    if (isCopy ? !matches(change.value, kReference) : change.value != kPresent) {
        return invalidValue(change, isCopy ? "IMAGE" : "present");
    }
    const QString functions = script("images", site);
    Action action = command(
        functions + (isCopy ? u"images tag %1 %2"_s.arg(change.value, name) : u"pull_image %1"_s.arg(name)),
        functions + u"remove_name "_s + name);
    action.check =
        functions + u"! has_image %1 || { echo 'the node has this image already'; exit 1; }"_s.arg(name);
    action.seconds = 600;
    return ResourceSteps{{action}, functions + u"has_image "_s + name};
}

} // namespace gordian::resource
