// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// What kubeadm generates, made again from the cluster's own configuration (script/kubeadm.sh).

#include "core/text/shellquote.h"
#include "remedy/resources/resourceparts.h"

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

struct Generated {
    QString call; ///< of a function of the script
    QStringList writes; ///< empty: it prints the text, which has no secret
};

/// https://kubernetes.io/docs/setup/best-practices/certificates/#certificate-paths
std::optional<Generated> generatedPair(const QString &path, const Distribution &there)
{
    const QString directory = there.filled(u"{path.pki}/"_s);
    const QString stem =
        path.startsWith(directory) ? path.mid(directory.size()).section(u'.', 0, 0) : QString();
    if (path == there.filled(u"{path.service-account-public}"_s)) {
        return Generated{u"derive_public_key"_s, {path}};
    }
    // A new CA or signing key would cut off everything that trusts the old one.
    const bool isLeaf = resource::matches(
        stem,
        "apiserver(?:-(?:kubelet|etcd)-client)?|front-proxy-client|etcd/(?:server|peer|healthcheck-client)");
    const QStringList pair{directory + stem + u".crt"_s, directory + stem + u".key"_s};
    return isLeaf && pair.contains(path) ? std::optional(Generated{u"make_certificate "_s + stem, pair})
                                         : std::nullopt;
}

std::optional<Generated> generatedFile(const QString &path, const Distribution &there)
{
    const QString name = path.section(u'/', -1);
    const auto isAt = [&](const QString &place) { return path == there.filled(place); };
    if (there.without.contains(u"kubeadm")) {
        return std::nullopt;
    }
    if (isAt(u"{path.manifests}/"_s + name)
        && resource::matches(name, R"((?:etcd|kube-(?:apiserver|controller-manager|scheduler))\.yaml)")) {
        return Generated{u"print_manifest "_s + name.section(u'.', 0, 0), {}};
    }
    if (isAt(u"{path.kubelet}/"_s + name)
        && (isAt(u"{path.kubelet-config}"_s) || isAt(u"{path.kubelet-flags}"_s))) {
        return Generated{u"print_kubelet_file "_s + name, {}};
    }
    if (isAt(u"{path.kubelet-kubeconfig}"_s)) {
        return Generated{u"make_kubelet_kubeconfig"_s, {path}};
    }
    if (isAt(u"{path.kubernetes}/"_s + name)
        && resource::matches(name, R"((?:admin|super-admin|controller-manager|scheduler)\.conf)")) {
        return Generated{u"make_kubeconfig "_s + name.section(u'.', 0, 0), {path}};
    }
    return generatedPair(path, there);
}

} // namespace

bool isGeneratedByKubeadm(const QString &name, const Distribution &distribution)
{
    const auto object = apiNameOf(name);
    return object ? !distribution.without.contains(u"kubeadm") && !resource::addOnOf(*object).isEmpty()
                  : generatedFile(name, distribution).has_value();
}

namespace resource {

/// https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/#install-addons
QString addOnOf(const ApiName &object)
{
    const QString name = object.path();
    return matches(name,
                   "kube-system/(?:(?:configmap|deployment|serviceaccount)/coredns|service/"
                   "kube-dns)|clusterrole(?:binding)?/system:coredns")
        ? u"coredns"_s
        : matches(name,
                  "kube-system/(?:configmap|daemonset|serviceaccount|role|rolebinding)/"
                  "kube-proxy|clusterrolebinding/kubeadm:node-proxier")
        ? u"kube-proxy"_s
        : QString();
}

StepsOrMistake regenerating(const Change &change, const ChangeSite &site)
{
    const QString &path = change.container();
    const bool isSetting = change.object.kind != ObjectKind::File;
    const auto generated = generatedFile(path, site.distribution);
    if (!generated || (isSetting && !generated->writes.isEmpty())) {
        return mistake(change,
                       "kubeadm cannot generate {name} again. It generates the control plane's manifests, "
                       "kubeconfigs and "
                       "certificates, but no CA or signing key, the kubelet's configuration, and the API "
                       "objects of its add-ons.",
                       "kubeadm не может заново создать {name}. Он создаёт манифесты, kubeconfig-файлы и "
                       "сертификаты control plane "
                       "(но не CA и не ключ подписи), конфигурацию kubelet и объекты API своих дополнений.");
    }
    const QString call = script("kubeadm", site) + generated->call;
    if (generated->writes.isEmpty()) {
        const TextChange edit{isSetting ? TextChange::Kind::Revert : TextChange::Kind::Regenerate,
                              isSetting ? QStringList{change.object.name} : QStringList(),
                              {},
                              {},
                              {}};
        return editing(path, edit, site).transform([&](ResourceSteps steps) {
            steps.actions.first().generator = call;
            steps.actions.first().risk = isSetting
                ? LocalizedText()
                : bilingual("Edits that the file has lost are not restored, including authentication, "
                            "authorization and TLS settings.",
                            "Правки, которые файл потерял, не восстанавливаются, в том числе настройки "
                            "аутентификации, авторизации и TLS.");
            return steps;
        });
    }
    const QString server =
        generated->call.contains(u"kubelet_") ? QString(u' ' + shellQuoted(site.apiServer)) : QString();
    Action action = command(u"write=1\n"_s + call + server);
    action.check = u"write=\n"_s + call + server;
    action.touches = generated->writes;
    action.seconds = 120;
    return ResourceSteps{{action}};
}

} // namespace resource

} // namespace gordian
