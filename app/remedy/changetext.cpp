// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "remedy/changetext.h"

#include "core/fixing/confinement.h"
#include "core/statechange.h"
#include "state/apifields.h"

#include <QRegularExpression>

#include <algorithm>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1String kStart("start");

bool isWhole(const Change &change)
{
    return change.object.kind == ObjectKind::File || change.object.kind == ObjectKind::ApiObject;
}

LocalizedText wordsForSetting(const Change &change)
{
    if (isWhole(change)) {
        return bilingual("Write {name}", "Записать {name}");
    }
    if (change.value.isEmpty() || change.value.startsWith(u"{option.")) {
        return bilingual("Change {object}", "Изменить {object}");
    }
    if (change.value == kPresent) {
        return change.object.kind == ObjectKind::Module
            ? bilingual("Load the module {name}", "Загрузить модуль {name}")
            : change.object.kind == ObjectKind::Image ? bilingual("Pull {name}", "Скачать образ {name}")
            : change.object.kind == ObjectKind::Mount ? bilingual("Mount {name}", "Смонтировать {name}")
                                                      : bilingual("Add {object}", "Добавить {object}");
    }
    if (change.object.kind == ObjectKind::Unit) {
        return change.value == u"running"
            ? bilingual("Enable and start {name}", "Включить и запустить {name}")
            : bilingual("Stop {name}", "Остановить {name}");
    }
    return bilingual("Set {object} to {value}", "Задать для {object} значение {value}");
}

LocalizedText wordsFor(const Change &change)
{
    switch (change.operation) {
    case Operation::Set:
        break;
    case Operation::Remove:
        return change.object.kind == ObjectKind::File
            ? bilingual("Set {name} aside", "Убрать {name} в резервную копию")
            : change.object.in.isEmpty() || change.object.kind == ObjectKind::Rule
            ? bilingual("Remove {name}", "Удалить {name}")
            : bilingual("Remove {name} from {in}", "Удалить {name} из {in}");
    case Operation::Rename:
        return bilingual("Rename {object} to {value}", "Переименовать {object} в {value}");
    case Operation::Replace:
        return bilingual("Edit {name}", "Изменить {name}");
    case Operation::Move:
        return bilingual("Move {value} to {name}", "Переместить {value} в {name}");
    case Operation::Copy:
        return bilingual("Copy {value} to {name}", "Скопировать {value} в {name}");
    case Operation::Fetch:
        return bilingual("Copy {name} from {peer}", "Скопировать {name} с узла {peer}");
    case Operation::Mode:
        return bilingual("Set the mode of {name} to {value}", "Задать для {name} права {value}");
    case Operation::Reinstall:
        return bilingual("Restore {name} from its package", "Восстановить {name} из пакета");
    case Operation::Regenerate:
        return bilingual("Regenerate {object} from the cluster's kubeadm configuration",
                         "Заново создать {object} по конфигурации kubeadm этого кластера");
    case Operation::Restart:
        return bilingual("Restart {name}", "Перезапустить {name}");
    case Operation::Undo:
        return bilingual("Undo the last rollout of {name}", "Откатить последнее развёртывание {name}");
    case Operation::Revert:
        return bilingual("Revert the change to {object}", "Отменить изменение {object}");
    }
    return wordsForSetting(change);
}

bool altersCommandLine(const Change &change)
{
    static const QRegularExpression runs(
        u"(?:^|[. ])(?:Exec\\w+|Environment\\w*|\\w*ARGS|command|args|env|exec|BinaryName|type)\\b|core_pattern|modprobe"_s);
    return change.object.kind == ObjectKind::Flag || change.object.name.contains(runs);
}

} // namespace

LocalizedText titleOf(const Change &change)
{
    constexpr qsizetype kMaxShown = 200;
    const QString name = nameOfObjectAt(change.object.name);
    const QString in = change.object.kind == ObjectKind::Rule ? QString() : nameOfObjectAt(change.object.in);
    LocalizedText text = wordsFor(change);
    for (const auto &[language, sentence] : text.byLanguage.asKeyValueRange()) {
        sentence.replace(u"{object}"_s,
                         in.isEmpty()            ? u"{name}"_s
                             : language == u"ru" ? u"{name} в {in}"_s
                                                 : u"{name} in {in}"_s);
    }
    // The text of a whole file may be a key, and the diff shows any other.
    const QString value =
        isWhole(change) && change.operation <= Operation::Replace ? QString() : change.value;
    text.values = {{u"name"_s, name},
                   {u"in"_s, in},
                   {u"value"_s, value.size() > kMaxShown ? QString(value.left(kMaxShown) + u'…') : value},
                   {u"peer"_s, change.sourceName.isEmpty() ? value : change.sourceName}};
    return text;
}

LocalizedText sourceOf(const Change &change)
{
    const bool isNamed = !change.sourceName.isEmpty();
    const Labels values{{u"source"_s, change.sourceName}};
    switch (change.source) {
    case ValueSource::Operator:
        break;
    case ValueSource::Assistant:
        return bilingual("proposed by an AI assistant", "предложено ИИ-ассистентом");
    case ValueSource::Rule:
        return isNamed ? bilingual("from {source}", "из {source}", values)
                       : bilingual("from the diagnosis", "по результатам диагностики");
    case ValueSource::Baseline:
        return isNamed ? bilingual("from {source}", "из {source}", values)
                       : bilingual("from the baseline", "из эталонной проверки");
    case ValueSource::Peer:
        return bilingual("as on {source}", "как на {source}", values);
    case ValueSource::Default:
        return bilingual("as the installer writes it", "как задаёт установщик");
    }
    return bilingual("chosen by the operator", "выбрано оператором");
}

QString fixIdOf(const Change &change)
{
    constexpr qsizetype kMaxWords = 4;
    static const QRegularExpression between(u"[^a-z0-9]+"_s);
    const bool isOfNetwork =
        change.object.kind == ObjectKind::Rule || change.object.kind == ObjectKind::Route;
    const QString name = isOfNetwork
        ? nameOf(change.object.kind)
        : change.object.name.section(u'/', -1).section(u']', -1, -1, QString::SectionSkipEmpty);
    const QStringList words = name.toLower().split(between, Qt::SkipEmptyParts);
    const bool isStart = change.object.kind == ObjectKind::Unit && change.value == u"running";
    return (isStart ? kStart : nameOf(change.operation)) + u'-'
        + (words.isEmpty() ? u"object"_s : words.last(std::min(kMaxWords, words.size())).join(u'-'));
}

bool isIdOfChange(const QString &id)
{
    return id.startsWith(kStart + u'-') || std::ranges::any_of(kOperationNames, [&](const char *name) {
               return id.startsWith(QLatin1String(name) + u'-');
           });
}

QStringList optionsFor(const Change &change)
{
    QStringList words{u"--object"_s, nameOf(change.object.kind) + u':' + change.object.name};
    const auto add = [&](const QString &option, const QString &value) {
        words += value.isEmpty()     ? QStringList()
            : value.startsWith(u'-') ? QStringList{option + u'=' + value}
                                     : QStringList{option, value};
    };
    add(u"--in"_s, nameOfObjectAt(change.object.in));
    add(u"--do"_s, change.operation == Operation::Set ? QString() : nameOf(change.operation));
    add(u"--old"_s, change.operation == Operation::Replace ? change.current : QString());
    add(u"--to"_s, change.operation == Operation::Revert ? QString() : change.value);
    return words;
}

LocalizedText cautionAbout(const Change &change, const QVector<SettingTable> &tables)
{
    static const QRegularExpression image(u"image|sandbox"_s, QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression access(
        uR"(\A(?:cluster)?role|\A(?:NetworkPolicy|Validating|Mutating|Namespace)|securityContext|serviceAccount|host(?:Path|PID|Network))"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QString &name = change.object.name;
    const Operation operation = change.operation;
    const QString names = operation == Operation::Rename ? QString(name + u' ' + change.value) : name;
    if (tableProtecting(names, tables) || change.container().contains(access) || name.contains(access)
        || change.object.kind == ObjectKind::Rule || operation == Operation::Mode) {
        return bilingual("It alters a setting that protects access or data.",
                         "Оно меняет настройку, которая защищает доступ или данные.");
    }
    if (change.object.kind == ObjectKind::Image || (!isWhole(change) && names.contains(image))) {
        return bilingual("It alters an image.", "Оно меняет образ.");
    }
    if (!isWhole(change) && (altersCommandLine(change) || operation == Operation::Rename)) {
        return bilingual("It alters a command line, or may.",
                         "Оно меняет или может изменить командную строку.");
    }
    const bool bringsText = isWhole(change)
        ? operation <= Operation::Fetch
        : change.value.trimmed().startsWith(u'{') || change.value.trimmed().startsWith(u'[');
    return bringsText ? bilingual("It replaces more than one value, so it may alter a command line, an image "
                                  "or a protected setting.",
                                  "Оно заменяет не одно значение и потому может изменить командную строку, "
                                  "образ или защищённую настройку.")
                      : LocalizedText();
}

} // namespace gordian
