// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Settings, flags and whole files.

#include "guard/secretfilter.h"
#include "guard/secretpaths.h"
#include "remedy/resources/resourceparts.h"
#include "state/configfile.h"

#include <QCryptographicHash>

namespace gordian::resource {

using namespace Qt::StringLiterals;

namespace {

using Kind = TextChange::Kind;

std::unexpected<LocalizedText> notAFile(const QString &name)
{
    return std::unexpected(bilingual(
        "“{name}” is neither an absolute path without spaces nor of the form ConfigMap NAMESPACE/NAME:KEY.",
        "«{name}» — не абсолютный путь без пробелов и не запись вида ConfigMap ПРОСТРАНСТВО/ИМЯ:КЛЮЧ.",
        {{u"name"_s, name}}));
}

/// What the cluster's own tools give such a file.
int modeForNew(const QString &path, const ChangeSite &site)
{
    const bool isPrivate =
        path.startsWith(site.distribution.filled(u"{path.kubernetes}/"_s)) && !path.endsWith(u".crt");
    return isPrivate || matchSecretPath(path) ? 0600 : 0644;
}

Action onFile(const QString &path, const QString &run)
{
    Action action = command(run);
    action.touches = {path};
    return action;
}

bool bringsSecret(const Change &change)
{
    const SecretPath *place = matchSecretPath(change.object.name);
    const QByteArray text = change.value.toUtf8();
    return !text.contains("withheld")
        && ((place && !place->isKubeconfig) || withoutSecrets(text, change.object.name) != text);
}

/// The text goes to the node by itself, so no plan, journal or report has it.
StepsOrMistake writingSecret(const Change &change)
{
    const QString &path = change.object.name;
    const QByteArray text = change.value.toUtf8();
    if (!text.contains("-----BEGIN ")
            ? !settingsOfText(formatOfFile(path, text), text) || path.endsWith(u".key")
            : text.count("-----BEGIN ") != text.count("-----END ")) {
        return mistake(change, "The new text of {name} cannot be parsed.",
                       "Новый текст {name} не разбирается.");
    }
    const QByteArray hash = QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex();
    Action action = onFile(path,
                           u"[ \"$(sha256sum <%1)\" = '%2  -' ] || exit\n"
                           "if [ -f %3 ]; then cat %1 >%3; else install -D -m 600 %1 %3; fi"_s.arg(
                               kSecretFile, QLatin1String(hash), path));
    action.risk =
        bilingual("The text has a secret, so it is neither shown nor stored on this computer.",
                  "В тексте есть секрет, поэтому он не показывается и не сохраняется на этом компьютере.");
    return ResourceSteps{.actions = {action}, .secret = change.value};
}

StepsOrMistake fromOtherPath(const Change &change)
{
    const QString &path = change.object.name;
    const QString &source = change.value;
    if (!isPlainFilePath(source) || source == path || QString(path + u'/').startsWith(source + u'/')) {
        return invalidValue(change, "/PATH");
    }
    if (matchSecretPath(source) && !matchSecretPath(path)) {
        return mistake(change, "{value} has a secret, which must not go to {name}.",
                       "В {value} есть секрет, и его нельзя переносить в {name}.");
    }
    const bool isMove = change.operation == Operation::Move;
    Action action =
        onFile(path, (isMove ? u"mv -fT %1 %2"_s : u"cp -aT --remove-destination %1 %2"_s).arg(source, path));
    action.touches += isMove ? QStringList{source} : QStringList();
    // A directory that has moved could not be put back with its contents in place.
    action.check = u"[ -f %1 ] && [ ! -L %1 ] && [ ! -d %2 ] && [ -d %3/ ] || { echo 'only a regular file "
                   u"can be moved or "
                   "copied, and only into an existing directory'; exit 1; }"_s.arg(source, path,
                                                                                   path.section(u'/', 0, -2));
    action.sourceFile = source;
    return ResourceSteps{{action}};
}

StepsOrMistake withMode(const Change &change)
{
    const QString &path = change.object.name;
    if (!matches(change.value, "0?[0-7]{3}")) {
        return invalidValue(change, "0644");
    }
    const int mode = change.value.toInt(nullptr, 8);
    if ((mode & (matchSecretPath(path) ? 0027 : 0022)) != 0) {
        return mistake(change, "The mode {value} would open {name} to other accounts.",
                       "Права {value} откроют {name} другим учётным записям.");
    }
    Action action = command(u"chmod %1 %2"_s.arg(change.value, path), u"chmod \"$WAS\" %1"_s.arg(path));
    action.was = u"[ ! -L %1 ] && stat -c %a %1"_s.arg(path);
    return ResourceSteps{{action}};
}

StepsOrMistake onNodeFile(const Change &change, const ChangeSite &site)
{
    const QString &path = change.object.name;
    switch (change.operation) {
    case Operation::Move:
    case Operation::Copy:
        return fromOtherPath(change);
    case Operation::Mode:
        return withMode(change);
    case Operation::Reinstall: {
        Action action = onFile(path, script("package", site) + u"restore_from_package "_s + path);
        action.check = script("package", site) + u"package_of "_s + path;
        action.seconds = 300;
        return ResourceSteps{{action}};
    }
    case Operation::Remove: {
        Action action;
        action.kind = Action::Kind::MoveToBackup;
        action.file = path;
        action.check = u"[ ! -d %1 ] || { echo 'it is a directory'; exit 1; }"_s.arg(path);
        return ResourceSteps{{action}};
    }
    default:
        return editing(path, {Kind::Rewrite, {}, {}, {}, {}}, site).transform([&](ResourceSteps steps) {
            steps.actions.first().sourceFile = path;
            steps.actions.first().sourceNode = change.value;
            return steps;
        });
    }
}

} // namespace

StepsOrMistake editing(const QString &container, const TextChange &edit, const ChangeSite &site)
{
    Action action;
    if (const auto object = apiNameOf(container); object && !object->key.isEmpty()) {
        action = apiAction(*object, site);
        action.field = {u"data"_s, object->key};
    } else if (isPlainFilePath(container) && !object) {
        action.kind = Action::Kind::Edit;
        action.file = container;
        action.mode = modeForNew(container, site);
    } else {
        return notAFile(container);
    }
    action.changes = {edit};
    return ResourceSteps{{action}};
}

StepsOrMistake forSetting(const Change &change, const ChangeSite &site)
{
    if (change.object.kind == ObjectKind::Flag && !change.object.name.startsWith(u"--")) {
        return mistake(change, "The name of a flag begins with two dashes: --{name}.",
                       "Имя флага начинается с двух дефисов: --{name}.");
    }
    if (change.operation == Operation::Regenerate) {
        return regenerating(change, site);
    }
    if (change.operation == Operation::Rename && !matches(change.value, "[A-Za-z0-9_./-]+")) {
        return invalidValue(change, "KEY");
    }
    const Kind kind = change.operation == Operation::Set ? Kind::SetSetting
        : change.operation == Operation::Remove          ? Kind::RemoveSetting
        : change.operation == Operation::Rename          ? Kind::RenameSetting
                                                         : Kind::Revert;
    const QString &text = kind == Kind::Revert ? change.referenceText : change.value;
    return editing(change.object.in, {kind, {change.object.name}, text.toUtf8(), {}, {}}, site);
}

StepsOrMistake forFile(const Change &change, const ChangeSite &site)
{
    const QString &name = change.object.name;
    const bool isOnNode = isPlainFilePath(name) && !apiNameOf(name);
    switch (change.operation) {
    case Operation::Replace:
        return editing(name, {Kind::ReplaceText, {}, change.value.toUtf8(), {}, change.current}, site);
    case Operation::Revert: // as little as makes it valid again
        return editing(name, {Kind::Revert, {}, change.referenceText.toUtf8(), {}, {}}, site);
    case Operation::Regenerate:
        return regenerating(change, site);
    case Operation::Set:
        if (isOnNode && bringsSecret(change)) {
            return writingSecret(change);
        }
        return editing(name, {Kind::Rewrite, {}, change.value.toUtf8(), {}, {}}, site);
    default:
        return isOnNode ? onNodeFile(change, site) : invalidName(change);
    }
}

} // namespace gordian::resource
