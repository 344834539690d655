// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Writes the sample reports in every format to the given directory, for the Chromium test and for manual
// review.

#include "integration/report/realcases.h"
#include "report/report.h"
#include "support/samplecase.h"

#include <QDir>
#include <QGuiApplication>

using namespace gordian;

namespace {

bool writeAll(const QDir &directory, const QString &name, const Case &investigated,
              const Diagnosis &diagnosis, const KnowledgeBase &knowledge = {})
{
    const ReportInput input{investigated, diagnosis, knowledge};
    for (const QString &language : {QStringLiteral("en"), QStringLiteral("ru")}) {
        ReportOptions options;
        options.language = language;
        const ReportOptions complete{language, true, true};
        const QString base = directory.filePath(QStringLiteral("%1-%2.").arg(name, language));
        const bool written = writeFile(base + QStringLiteral("html"), renderHtml(input, complete))
            && writeFile(base + QStringLiteral("complete.json"), renderJson(input, complete))
            && writeFile(base + QStringLiteral("json"), renderJson(input, options))
            && writeFile(base + QStringLiteral("md"), renderMarkdown(input, options))
            && writeFile(base + QStringLiteral("pdf"), renderPdf(input, options));
        if (!written) {
            return false;
        }
    }
    return true;
}

bool writeReal(const QDir &directory)
{
    PluginHost plugins;
    const Case demo = plugins.load({}, {}) ? test::collectedDemo(plugins) : Case();
    const DiagnosisEngine diagnostician(plugins.knowledge(), plugins.parsers());
    const auto write = [&](const QString &name, const Case &whole) {
        return writeAll(directory, name, whole, diagnostician.diagnose(whole), plugins.knowledge());
    };
    const Case fixed = test::fixedDemo(plugins).resolved;
    return !demo.artifacts.isEmpty() && write(QStringLiteral("real-one"), demo)
        && write(QStringLiteral("real-ten"), test::tenNodes(demo)) && !fixed.fixRuns.isEmpty()
        && write(QStringLiteral("postmortem"), fixed);
}

} // namespace

int main(int argc, char **argv)
{
    const QGuiApplication app(argc, argv);
    const QDir directory(app.arguments().value(1));
    const bool written = QDir().mkpath(directory.path())
        && writeAll(directory, QStringLiteral("story"), test::sampleCase(), test::sampleDiagnosis())
        && writeAll(directory, QStringLiteral("healthy"), test::sampleCase(), test::healthyDiagnosis())
        && writeAll(directory, QStringLiteral("unreached"), test::unreachableCase(), Diagnosis{})
        && writeReal(directory);
    return written ? 0 : 1;
}
