// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// For each line of tab-separated files on standard input, prints the JSON report as one line. Unlike a
// gordianctl per case, it loads the packs and compiles their patterns only once.

#include "casefile/casestore.h"
#include "core/computedoutput.h"
#include "diagnose/diagnose.h"
#include "pluginhost/pluginhost.h"
#include "report/report.h"
#include "session/filereading.h"

#include <QCoreApplication>

#include <iostream>

namespace {

/// A line that a cause quotes as output although the case does not have it; empty if there is none.
QString inventedQuotation(const gordian::Case &input, const gordian::Diagnosis &diagnosis)
{
    for (const gordian::CauseVerdict &cause : diagnosis.causes) {
        for (const gordian::Evidence &each : cause.proof + cause.supports + cause.contradicts) {
            const gordian::Artifact *source = input.artifact(each.source.node, each.source.probe);
            const QString output = source ? QString::fromUtf8(source->output) : QString();
            for (const QString &line : gordian::isComputed(each.source.probe) ? QStringList() : each.lines) {
                if (!output.contains(line)) {
                    return line;
                }
            }
        }
    }
    return {};
}

} // namespace

int main(int argc, char **argv)
{
    using namespace gordian;
    const QCoreApplication application(argc, argv);
    PluginHost plugins;
    if (!plugins.load({}, {})) {
        return 1;
    }
    const DiagnosisEngine engine(plugins.knowledge(), plugins.parsers());
    for (std::string line; std::getline(std::cin, line);) {
        const QStringList files = QString::fromStdString(line).split(u'\t');
        const auto input = files.first().endsWith(u".gordian") ? CaseStore::read(files.first())
                                                               : caseFromFiles(files, plugins.knowledge());
        if (!input) {
            std::cerr << input.error().detail.toStdString() << '\n';
            return 1;
        }
        engine.diagnose({}); // drops what was parsed for the previous case
        const Diagnosis diagnosis = engine.diagnose(*input);
        if (const QString invented = inventedQuotation(*input, diagnosis); !invented.isEmpty()) {
            std::cout << "not in the case: " << invented.toStdString() << '\n' << std::flush;
            continue;
        }
        QByteArray report =
            renderJson({*input, diagnosis, plugins.knowledge()}, {.language = QStringLiteral("en")});
        std::cout << report.replace('\n', ' ').constData() << '\n' << std::flush;
    }
    return 0;
}
