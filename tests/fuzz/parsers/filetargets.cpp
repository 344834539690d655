// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "targets.h"

#include "casefile/casestore.h"
#include "import/bundle.h"
#include "knowledge/packdirectory.h"
#include "support/samplecase.h"
#include "support/sourcetree.h"

#include <QFile>
#include <QProcess>
#include <QTemporaryDir>

namespace gordian::test {

namespace {

QString scratch(const char *name)
{
    static const QTemporaryDir directory;
    return directory.filePath(QLatin1String(name));
}

QString asFile(const QByteArray &bytes)
{
    const QString path = scratch("input");
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size()) {
        qFatal("%s cannot be written", qPrintable(path));
    }
    return path;
}

QByteArray contentsOf(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        qFatal("%s cannot be read", qPrintable(path));
    }
    return file.readAll();
}

bool readsCase(const QByteArray &bytes)
{
    return CaseStore::read(asFile(bytes)).has_value();
}

bool readsArchive(const QByteArray &bytes)
{
    return caseFromBundle(asFile(bytes), {}).has_value();
}

bool readsPack(const QByteArray &bytes)
{
    const PackSource source =
        packFromYaml(QStringLiteral("own"), QStringLiteral("own.yaml"), bytes, scratch("pack"));
    return KnowledgeBase::load({source}).has_value();
}

QByteArray caseFile()
{
    const QString path = scratch("sample.gordian");
    const auto store = CaseStore::create(path, sampleCase());
    return store && (*store)->gather() ? contentsOf(path) : QByteArray();
}

/// Minimal report with an embedded case.
QVector<QByteArray> reports()
{
    const QByteArray packed = packCase(unreachableCase()).toBase64();
    return {QByteArray("<!DOCTYPE html>\n<html><script type=\"") + kEmbeddedCaseType + "\">\n" + packed
                + "\n</script></html>\n",
            R"({"healthyChecks": [{"a": "b\"}"}], "case": {"data": ")" + packed
                + R"("}, "schema": "gordian.report/1"})"};
}

/// Archives a cause directory (text and scripts).
QByteArray archive(const char *option)
{
    const QString path = scratch("sample.tar");
    QProcess::execute(QStringLiteral("tar"),
                      {QLatin1String(option), path, QStringLiteral("--sort=name"),
                       QStringLiteral("--mtime=@0"), QStringLiteral("-C"),
                       inSources("plugins/workloads/causes"), QStringLiteral("workload-crash-loop")});
    return contentsOf(path);
}

const char kPack[] = R"(components:
  own: {name: Own, layer: 1}
probes:
  own.count: {component: own, title: Count, run: 'sed "s/^/count /" "$ROOT/proc/count"', recognize: '^count [0-9]'}
facts:
  own.count: {type: int, from: [own.count], pattern: '^count (?P<value>[0-9]+)'}
checks:
  own.count:
    component: own
    title: Count
    outcomes:
      - if: own.count below 2 and not own.count at least 7
        degraded: It is {own.count}
    otherwise: {unknown: Not known}
)";

/// A seed that is rejected unmodified is useless for mutation.
FuzzTarget target(const char *name, bool (*reads)(const QByteArray &), const QVector<QByteArray> &seeds,
                  FuzzTarget::Form form)
{
    for (const QByteArray &seed : seeds) {
        if (!reads(seed)) {
            qFatal("a seed of %s is not read: %s", name, seed.left(40).toPercentEncoding().constData());
        }
    }
    FuzzTarget result{name, reads, seeds};
    result.form = form;
    return result;
}

} // namespace

QVector<FuzzTarget> fileTargets()
{
    using Form = FuzzTarget::Form;
    return {target("case-file", readsCase, {caseFile()}, Form::Blocks),
            target("report", readsCase, reports(), Form::Text),
            target("archive", readsArchive, {archive("-cf"), archive("-czf")}, Form::Blocks),
            target("pack", readsPack, {kPack}, Form::Text)};
}

} // namespace gordian::test
