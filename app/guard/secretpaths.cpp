// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "guard/secretpaths.h"

#include "core/lists.h"
#include "core/text/glob.h"

#include <QByteArrayList>

namespace gordian {

namespace {

SecretPath place(const char *glob, const char *what, const char *example)
{
    return {QString::fromLatin1(glob), QString::fromLatin1(what), QString::fromLatin1(example), false};
}

SecretPath kubeconfig(const char *glob, const char *example)
{
    return {QString::fromLatin1(glob), QStringLiteral("a kubeconfig with a client key"),
            QString::fromLatin1(example), true};
}

} // namespace

// Where kubeadm and related tools keep secrets:
// https://kubernetes.io/docs/setup/best-practices/certificates/#all-certificates and #certificate-paths k3s
// and RKE2: https://docs.k3s.io/cli/token, https://docs.k3s.io/cli/certificate
const QVector<SecretPath> &secretPaths()
{
    static const QVector<SecretPath> places{
        place("*.key", "a private key", "/etc/kubernetes/pki/ca.key"),
        place("*-key.pem", "a private key", "/etc/ssl/etcd/ssl/ca-key.pem"),
        place("*.p12", "a key store", "/etc/ssl/x.p12"),
        place("*.pfx", "a key store", "/etc/ssl/x.pfx"),
        place("*.jks", "a key store", "/etc/ssl/x.jks"),
        place("*/pki/*.pem", "a certificate with its private key",
              "/var/lib/kubelet/pki/kubelet-client-current.pem"),
        place("*/ssl/private/*", "a private key", "/etc/ssl/private/x"),
        place("*/ssh_host_*_key", "an SSH host key", "/etc/ssh/ssh_host_rsa_key"),
        place("*/.ssh/*", "users' SSH keys", "/root/.ssh/id_rsa"),
        place("*/.gnupg/*", "users' GPG keys", "/root/.gnupg/x"),
        place("*/run/secrets/*", "service account tokens", "/run/secrets/kubernetes.io/serviceaccount/token"),
        place("*/secrets/kubernetes.io/*", "service account tokens", "/run/secrets/kubernetes.io/x"),
        place("*/kubernetes.io~secret/*", "mounted Secrets",
              "/var/lib/kubelet/pods/u/volumes/kubernetes.io~secret/x"),
        place("*/kubernetes.io~projected/*", "mounted tokens",
              "/var/lib/kubelet/pods/u/volumes/kubernetes.io~projected/x"),
        place("*/etcd/member/*", "etcd's database, which holds every Secret", "/var/lib/etcd/member/snap/db"),
        place("*/server/db/*", "the cluster's database, which holds every Secret",
              "/var/lib/rancher/k3s/server/db/state.db"),
        place("*/server/cred/*", "k3s keys and tokens", "/var/lib/rancher/k3s/server/cred/passwd"),
        place("*/server/*token", "the node join token", "/var/lib/rancher/k3s/server/node-token"),
        place("*token*.csv", "API server static tokens", "/etc/kubernetes/tokens.csv"),
        place("*/known_tokens*", "API server static tokens", "/etc/kubernetes/known_tokens.csv"),
        place("*/basic_auth*", "API server passwords", "/etc/kubernetes/basic_auth.csv"),
        place("*/etc/kubernetes/*encryption*", "the Secret encryption key",
              "/etc/kubernetes/encryption.yaml"),
        place("*encryption-provider*", "the Secret encryption key",
              "/etc/encryption/encryption-provider.yaml"),
        place("*encryption-config*", "the Secret encryption key", "/etc/encryption/encryption-config.yaml"),
        place("*encryption_config*", "the Secret encryption key", "/etc/encryption/encryption_config.yaml"),
        // As the Kubernetes guide names it:
        // https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/#use-the-new-encryption-configuration-file
        place("*/enc/enc.yaml", "the Secret encryption key", "/etc/kubernetes/enc/enc.yaml"),
        place("*/bootstrap-token*", "a bootstrap token", "/etc/kubernetes/bootstrap-token"),
        place("*/.docker/config.json", "registry passwords", "/root/.docker/config.json"),
        place("*/.dockercfg", "registry passwords", "/root/.dockercfg"),
        place("*/var/lib/kubelet/config.json", "registry passwords", "/var/lib/kubelet/config.json"),
        place("*/containers/auth.json", "registry passwords", "/run/containers/0/auth.json"),
        place("*/cloud.conf", "cloud credentials", "/etc/kubernetes/cloud.conf"),
        place("*/cloud-config", "cloud credentials", "/etc/kubernetes/cloud-config"),
        place("*/azure.json", "cloud credentials", "/etc/kubernetes/azure.json"),
        place("*/.aws/*", "cloud credentials", "/root/.aws/credentials"),
        place("*/.azure/*", "cloud credentials", "/root/.azure/x"),
        place("*/.config/gcloud/*", "cloud credentials", "/root/.config/gcloud/x"),
        place("*/cloud/instance/user-data*", "provisioning data, including passwords",
              "/var/lib/cloud/instance/user-data.txt"),
        place("*/.netrc", "passwords", "/root/.netrc"),
        place("*/.pgpass", "passwords", "/root/.pgpass"),
        place("*/.my.cnf", "passwords", "/root/.my.cnf"),
        place("*/.git-credentials", "passwords", "/root/.git-credentials"),
        place("*/.vault-token", "a token", "/root/.vault-token"),
        place("*/.*_history", "command history, with passwords", "/root/.bash_history"),
        place("*/etc/shadow*", "password hashes", "/etc/shadow"),
        place("*/etc/gshadow*", "password hashes", "/etc/gshadow"),
        place("*/htpasswd*", "password hashes", "/etc/nginx/htpasswd"),
        place("/proc/*/environ", "another process's environment", "/proc/1/environ"),
        place("/proc/*/mem", "another process's memory", "/proc/1/mem"),
        place("/proc/kcore", "kernel memory", "/proc/kcore"),
        kubeconfig("*/etc/kubernetes/*.conf", "/etc/kubernetes/admin.conf"),
        kubeconfig("*/.kube/config", "/root/.kube/config"),
    };
    return places;
}

const SecretPath *matchSecretPath(const QString &path)
{
    const QVector<SecretPath> &places = secretPaths();
    return findIf(places, [&](const SecretPath &each) { return globMatches(each.glob, path); });
}

QByteArray secretPathsCase()
{
    QByteArrayList patterns;
    for (const SecretPath &each : secretPaths()) {
        if (!each.isKubeconfig) {
            patterns.append(each.glob.toLatin1());
        }
    }
    return patterns.join(" | ");
}

} // namespace gordian
