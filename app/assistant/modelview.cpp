// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/modelview.h"

#include "anonymize/artifactedits.h"
#include "anonymize/textaliases.h"
#include "diagnose/diagnose.h"
#include "guard/secretfilter.h"
#include "report/formats/brief.h"
#include "session/exportedcase.h"

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

/// With terminationMessagePolicy FallbackToLogsOnError, the message is the end of the container's log.
QByteArray withoutTerminationMessages(const QString &probe, const QByteArray &output)
{
    // The runtime's own error, for a container that never started, is not.
    static const QString text =
        uR"(\K(?!failed to (?:create|start) containerd task|OCI runtime )(?:[^"\\\n]|\\.)++)"_s;
    static const QMap<QString, QRegularExpression> messages{
        {u"workloads.objects"_s, QRegularExpression(uR"((?m)^\S+ Container \S+ ended=.*? said=")"_s + text)},
        {kObjectsProbe, QRegularExpression(uR"("terminated":\{[^{}]*?"message":")"_s + text)},
        {u"runtime.exited"_s, QRegularExpression(uR"("message": ")"_s + text)}};
    const auto message = messages.constFind(probe);
    return message == messages.cend()
        ? output
        : QString::fromLatin1(output).replace(*message, u"withheld"_s).toLatin1();
}

/// Webhooks and mirrors take a token as part of the path or the query, under no name at all.
QString withoutUrlPaths(const QString &text)
{
    static const QRegularExpression url(
        uR"(\b[A-Za-z][A-Za-z0-9+]{1,15}:(?:\\?/){2}[^\s/?#"'<>\\]++\K(?:[/?#]|\\/)(?:[^\s"'<>\\]|\\/)*[^\s"'<>\\,.:;)\]])"_s);
    static const QRegularExpression known(QRegularExpression::anchoredPattern(
        uR"(/(?:(?:healthz?|livez|readyz|ready|metrics|version|v2|validate|mutate|cacerts)/?)"
        R"(|api/v1/(?:namespaces|nodes|pods|services|endpoints|events|configmaps)\b[\w./-]*)"
        R"(|apis/(?:apps|batch|policy|autoscaling|[\w.-]+\.(?:k8s\.io|projectcalico\.org))/v[\w./-]*)"
        R"(|v2/[\w./-]+/(?:manifests|blobs)/[\w.:-]+))"_s));
    QString shown;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &match : url.globalMatch(text)) {
        const QString path = match.captured().section(u'?', 0, 0);
        shown += text.mid(done, match.capturedStart() - done);
        shown += !path.contains(known) ? u"/withheld"_s
            : path == match.captured() ? path
                                       : QString(path + u"?withheld"_s);
        done = match.capturedEnd();
    }
    return shown + text.mid(done);
}

} // namespace

QString applicationDataRefusal()
{
    return u"Application logs and ConfigMaps are withheld. Only the user can share them: with the option "
           "--share-application-data, or with the checkbox in the Second opinion window."_s;
}

bool isApplicationLog(const Probe *probe)
{
    return probe && probe->writer == Provenance::Tenant
        && (probe->syntax == u"klog" || probe->syntax == u"journal");
}

std::optional<Case> caseForModel(const Case &investigated, const KnowledgeBase &knowledge,
                                 ApplicationData applications, const TextAliases *aliases)
{
    Case shown = investigated;
    bool isChanged = false;
    for (Artifact &artifact : shown.artifacts) {
        const QByteArray before = artifact.output;
        const Probe *probe = knowledge.probe(artifact.probe);
        if (applications == ApplicationData::Withheld && isApplicationLog(probe) && !before.isEmpty()) {
            artifact.output = applicationDataRefusal().toUtf8() + '\n';
            artifact.errors.clear();
            artifact.sections.clear();
        } else if (applications == ApplicationData::Withheld) {
            rewriteSections(artifact, [&](const QString &, const QByteArray &text) {
                return withoutTerminationMessages(artifact.probe, text);
            });
        }
        if (aliases) {
            withholdComments(artifact, probe, *aliases);
        }
        isChanged = isChanged || artifact.output != before;
    }
    return isChanged ? std::optional(shown) : std::nullopt;
}

QString textForModel(const QString &text, TextAliases *aliases)
{
    // Card numbers start with 2 to 6. Timestamps of this length start with 1, and "unlimited" with 9.
    static const QRegularExpression card(
        uR"((?<![A-Za-z0-9])(?<!\d[.-])[2-6]\d{3}(?:\d{10,15}|([ -])\d{4}\1\d{4}\1\d{2,7}|([ -])\d{6}\2\d{4,5})(?![A-Za-z0-9]|[.-]\d))"_s);
    // Not an alias, and not the instance of a systemd unit.
    static const QRegularExpression localPart(
        uR"((?<![\w.+%'-])(?!user[-_]\d+@)[\w][\w.+%'-]{0,127}(?=(?:@|%40)(?:[\w-]++\.)++(?!(?:service|socket|timer|target|slice)\b)\p{L}{2}))"_s,
        QRegularExpression::UseUnicodePropertiesOption);
    const QString shown = withoutUrlPaths(withoutSecrets(text)).replace(card, u"withheld"_s);
    return aliases ? aliases->learnAndReplace(shown).replace(localPart, u"withheld"_s) : shown;
}

QString briefForModel(const ReportInput &input, const PluginHost &plugins, const QString &language,
                      ApplicationData applications, TextAliases *aliases)
{
    const auto filtered = caseForModel(input.investigated, input.knowledge, applications, aliases);
    const Diagnosis shown =
        filtered ? DiagnosisEngine(input.knowledge, plugins.parsers()).diagnose(*filtered) : input.diagnosis;
    const QByteArray text =
        renderBrief({filtered ? *filtered : input.investigated, shown, input.knowledge}, {language});
    return textForModel(QString::fromUtf8(text), aliases);
}

} // namespace gordian
