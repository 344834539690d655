// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Reads the Node and Pod objects that support bundles contain as JSON.

#include "workloads/workloadsplugin.h"

#include "core/json.h"
#include "sdk/parts.h"

namespace gordian {

namespace {

QString readyStatus(const Json &status)
{
    for (const Json &condition : itemsAt(status, "conditions")) {
        if (textAt(condition, "type") == u"Ready") {
            return textAt(condition, "status");
        }
    }
    return {};
}

/// Like the STATUS column of kubectl. Messages are left out: a tenant chooses them.
QString podStatus(const Json &status)
{
    for (const char *list : {"initContainerStatuses", "containerStatuses"}) {
        for (const Json &container : itemsAt(status, list)) {
            const Json &state = valueAt(container, "state");
            const Json &waiting = valueAt(valueAt(state, "waiting"), "reason");
            const QString reason =
                waiting.is_string() ? jsonText(waiting) : textAt(valueAt(state, "terminated"), "reason");
            if (!reason.isEmpty() && reason != u"Completed") {
                return reason;
            }
        }
    }
    return textAt(status, "phase");
}

void addObject(const PartFacts &facts, const Json &object, int line)
{
    const Json &status = valueAt(object, "status");
    const QString ready = readyStatus(status);
    const QString name = textAt(valueAt(object, "metadata"), "name");
    const QString space = textAt(valueAt(object, "metadata"), "namespace");
    const QString phase = textAt(status, "phase");
    if (valueAt(status, "nodeInfo").is_object()) {
        facts.add(QStringLiteral("node.ready"), ready, line, name);
    } else if (ready == u"True") {
        facts.add(QStringLiteral("pod.ready"), phase, line, space + u' ' + name);
    } else if (valueAt(valueAt(object, "spec"), "containers").is_array()
               && (phase == u"Pending" || phase == u"Running")) {
        facts.add(QStringLiteral("pod.not-ready"), podStatus(status), line, space + u'/' + name);
    }
}

void readObjects(const Artifact &artifact, FactSink &sink)
{
    for (const Part &part : partsOf(artifact)) {
        const PartFacts facts(artifact, part, sink);
        const Json list = parseJson(part.text).value_or(Json());
        qsizetype offset = 0;
        int line = 1;
        for (const Json &object : list.is_array() ? jsonItems(list) : itemsAt(list, "items")) {
            // Objects are in text order, so each search resumes from the last match.
            const qsizetype found =
                part.text.indexOf('"' + textAt(valueAt(object, "metadata"), "name").toUtf8() + '"', offset);
            line += found < 0 ? 0 : int(QByteArrayView(part.text).sliced(offset, found - offset).count('\n'));
            offset = found < 0 ? part.text.size() : found;
            addObject(facts, object, line);
        }
    }
}

} // namespace

std::vector<std::unique_ptr<Parser>> WorkloadsPlugin::createParsers() const
{
    return probeReaders({{"workloads.objects", readObjects}});
}

} // namespace gordian
