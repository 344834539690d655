// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Reads the readiness of the Node objects, for the overview.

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

void readNodes(const Artifact &artifact, FactSink &sink)
{
    for (const ArtifactLine &line : linesOf(artifact)) {
        if (line.text.startsWith(R"({"kind":"Node",)")) {
            const Json node = parseJson(line.text.toByteArray()).value_or(Json());
            sink.add(factAt(sourceAt(artifact, line, line), QStringLiteral("node.ready"),
                            readyStatus(valueAt(node, "status")), textAt(valueAt(node, "metadata"), "name")));
        }
    }
}

} // namespace

std::vector<std::unique_ptr<Parser>> WorkloadsPlugin::createParsers() const
{
    return probeReaders({{"workloads.api-objects", readNodes}});
}

} // namespace gordian
