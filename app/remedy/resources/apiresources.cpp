// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Fields of API objects, and whole objects. They are changed from a control plane node.

#include "core/json.h"
#include "core/text/shellquote.h"
#include "kube/extractor.h"
#include "remedy/resources/resourceparts.h"
#include "state/apifields.h"

namespace gordian::resource {

using namespace Qt::StringLiterals;

namespace {

QString kubectlOn(const ChangeSite &site)
{
    return site.distribution.filled(
        u"kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout=20s"_s);
}

std::expected<ApiName, LocalizedText> objectOf(const Change &change)
{
    const auto object = apiNameOf(change.container());
    if (!object || !object->key.isEmpty()) {
        return mistake(
            change, "“{in}” is not the name of an API object. Write it as Deployment shop/web, or Node w1.",
            "«{in}» — не имя объекта API. Запишите его как Deployment shop/web или Node w1.");
    }
    if (matches(object->kind.toLower(), R"(secrets?(?:\..*)?)")) {
        return mistake(change, "Gordian neither reads nor changes Secrets.",
                       "Gordian не читает и не изменяет объекты Secret.");
    }
    return *object;
}

/// Saving such an object would not save what goes with it.
bool holdsData(const ApiName &object)
{
    return matches(
        object.kind.toLower(),
        R"((?:namespaces?|ns|persistentvolume\w*|pvc?|customresourcedefinitions?|crds?|nodes?|no|statefulsets?|sts|volumesnapshot\w*)(?:\..*)?)");
}

ResourceSteps onObject(const ApiName &object, const QVector<Action> &actions, const ChangeSite &site)
{
    ResourceSteps steps{.actions = actions, .risk = FixRisk::Moderate};
    if (object.isWorkload()) {
        steps.working = u"%1 rollout status %2 --timeout=3s"_s.arg(kubectlOn(site), object.operands());
        steps.effect = bilingual("A change to a pod template replaces the pods, one after another.",
                                 "Изменение шаблона пода заменяет поды один за другим.");
    }
    return steps;
}

/// A command that prints the new object.
std::expected<QString, LocalizedText> manifestFor(const Change &change, const ApiName &object,
                                                  const ChangeSite &site)
{
    if (change.operation == Operation::Regenerate) {
        if (!isGeneratedByKubeadm(change.object.name, site.distribution)) {
            return mistake(change, "{name} is not part of kubeadm's add-ons, CoreDNS and kube-proxy.",
                           "{name} не входит в дополнения kubeadm (CoreDNS и kube-proxy).");
        }
        return u"all=$(\n%1print_add_on %2\n) || { echo \"$all\"; exit 1; }\nprintf '%s\\n' \"$all\" | document %3 %4"_s
            .arg(script("kubeadm", site), addOnOf(object), object.kind.toLower(), object.name);
    }
    Json manifest = parseJsonObject(change.value.toUtf8()).value_or(kube::jsonOfYaml(change.value.toUtf8()));
    if (nameOfObject(manifest).compare(object.shown(), Qt::CaseInsensitive) != 0
        || change.value.contains(u"withheld")) {
        return mistake(
            change,
            "The new value must be the whole manifest of {name}, in YAML or JSON, with its namespace.",
            "Новое значение должно быть полным манифестом {name} в YAML или JSON, с пространством имён.");
    }
    for (const char *key : {"uid", "resourceVersion", "managedFields"}) {
        manifest["metadata"].erase(key);
    }
    // The paths in a command must belong to root, and these are only data.
    return u"printf '%s\\n' "_s
        + shellQuoted(QString::fromUtf8(compactJson(manifest)).replace(u'/', u"\\u002f"_s));
}

/// `dryRun` prints the object as `run` leaves it.
Action onWhole(const Change &change, const ApiName &object, const ChangeSite &site, const QString &run,
               const QString &dryRun)
{
    const QString functions = script("api", site) + u"object='%1'\n"_s.arg(object.operands());
    const QString undo = (holdsData(object) ? u"restore %1 keep"_s : u"restore %1"_s).arg(keptFile(change));
    Action action =
        command(functions + u"save %1 || exit\n%2 || exit\nnote_result %1"_s.arg(keptFile(change), run),
                functions + undo);
    action.apiObject = object.path();
    action.isOnControlPlane = true;
    action.seconds = 120;
    action.preview = functions + dryRun;
    return action;
}

StepsOrMistake restarting(const Change &change, const ApiName &object, const ChangeSite &site)
{
    const QString kubectl = kubectlOn(site);
    if (!object.isWorkload() && !object.is("Pod")) {
        return mistake(change, "Only a Deployment, a DaemonSet, a StatefulSet or a Pod can be restarted.",
                       "Перезапустить можно только Deployment, DaemonSet, StatefulSet или Pod.");
    }
    Action action = command((object.is("Pod") ? u"%1 delete %2 --wait=false"_s : u"%1 rollout restart %2"_s)
                                .arg(kubectl, object.operands()));
    action.check = object.is("Pod")
        ? u"owner=$(%1 get %2 -o 'jsonpath={.metadata.ownerReferences[*].kind}') || exit\n"
          "case $owner in '' | Node) echo 'no controller would create this pod again'; exit 1 ;; esac"_s.arg(
              kubectl, object.operands())
        : u"%1 get %2 -o name"_s.arg(kubectl, object.operands());
    action.isOnControlPlane = true;
    action.isIrreversible = true;
    action.risk = bilingual("What a pod has in memory or in an emptyDir volume is lost.",
                            "Содержимое памяти подов и томов emptyDir будет потеряно.");
    return onObject(object, {action}, site);
}

StepsOrMistake removing(const Change &change, const ApiName &object, const ChangeSite &site)
{
    if (holdsData(object)) {
        return mistake(change, "Deleting {name} can destroy data that no rollback restores.",
                       "Удаление {name} может уничтожить данные, которые откат не вернёт.");
    }
    Action action = onWhole(change, object, site, u"api delete $object --timeout=40s"_s,
                            u"api delete $object --dry-run=server >/dev/null && printf '' | show_becoming"_s);
    action.risk =
        bilingual("What it owns is deleted with it. A rollback creates only this object again.",
                  "Вместе с ним удаляется всё, чем он владеет. Откат заново создаёт только сам объект.");
    return ResourceSteps{.actions = {action}, .risk = FixRisk::High};
}

StepsOrMistake wholeObjectSteps(const Change &change, const ApiName &object, const ChangeSite &site)
{
    const QString show = u") || exit\nprintf %s \"$after\" | show_becoming"_s;
    switch (change.operation) {
    case Operation::Restart:
        return restarting(change, object, site);
    case Operation::Remove:
        return removing(change, object, site);
    case Operation::Undo:
        if (!object.isWorkload()) {
            return mistake(change, "{name} has no rollouts.", "У {name} нет развёртываний.");
        }
        return onObject(
            object,
            {onWhole(
                change, object, site, u"api rollout undo $object"_s,
                u"after=$(api rollout undo $object --dry-run=client) || exit\necho '<becomes>' && echo \"$after\""_s)},
            site);
    default:
        return manifestFor(change, object, site).transform([&](const QString &manifest) {
            const QString text = u"manifest=$(\n%1\n) || { echo \"$manifest\"; exit 1; }\n"_s.arg(manifest);
            const QString put = u"printf '%s\\n' \"$manifest\" | put"_s;
            return onObject(object,
                            {onWhole(change, object, site, text + put,
                                     text + u"after=$("_s + put + u" --dry-run=server -o json"_s + show)},
                            site);
        });
    }
}

} // namespace

Action apiAction(const ApiName &object, const ChangeSite &site)
{
    Action action = command(kubectlOn(site));
    action.kind = Action::Kind::ApiEdit;
    action.apiObject = object.path();
    action.isOnControlPlane = true;
    return action;
}

StepsOrMistake forApiField(const Change &change, const ChangeSite &site)
{
    return objectOf(change).and_then([&](const ApiName &object) -> StepsOrMistake {
        const QStringList keys = keysOfField(change.object.name);
        const auto kind = change.operation == Operation::Set ? TextChange::Kind::SetSetting
                                                             : TextChange::Kind::RemoveSetting;
        const TextChange own{
            kind, keys, change.value == u"\"\"" ? QByteArray() : change.value.toUtf8(), {}, {}};
        const auto edits = change.operation == Operation::Revert
            ? fieldReverts(change.currentText, change.referenceText, QStringList(change.object.name))
            : QVector<TextChange>(1, own);
        if (!edits) {
            return mistake(change, "The earlier value of {name} is not known in full.",
                           "Прежнее значение {name} известно не полностью.");
        }
        if (keys.isEmpty() && change.operation != Operation::Revert) {
            return invalidName(change);
        }
        QVector<Action> actions;
        for (const TextChange &edit : *edits) {
            actions.emplace_back(apiAction(object, site)).changes = {edit};
        }
        return onObject(object, actions, site);
    });
}

StepsOrMistake forApiObject(const Change &change, const ChangeSite &site)
{
    return objectOf(change).and_then(
        [&](const ApiName &object) { return wholeObjectSteps(change, object, site); });
}

} // namespace gordian::resource
