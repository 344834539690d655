// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// gordian-packlint [--pack FILE --sources FILE] DIRECTORY...: checks the packs in these directories (each a
// plugin's, or one with *.json or *.yaml) together, prints "file:line: pointer: message" for each error and
// exits with 1 if there is any. The first FILE gets the precompiled form read at startup
// (knowledge/packedknowledge.h), the second the source text, for runs that add a user pack
// (knowledge/packdirectory.h). A build step.

#include "core/lists.h"
#include "knowledge/packdirectory.h"
#include "knowledge/packedknowledge.h"

#include <QDir>
#include <QFile>
#include <QMap>
#include <QTextStream>

using namespace gordian;

namespace {

bool write(const QString &path, const QByteArray &bytes, QTextStream &errors)
{
    QFile file(path);
    if (path.isEmpty()
        || (file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.flush())) {
        return true;
    }
    errors << path << ": " << file.errorString() << '\n';
    return false;
}

/// Texts without a translation are counted, not listed: English is shown instead.
bool printProblems(const QVector<PackProblem> &problems, QTextStream &errors)
{
    QMap<QString, int> notes;
    bool allValid = true;
    for (const PackProblem &problem : problems) {
        if (problem.weight == PackProblem::Weight::Note) {
            ++notes[problem.pack + QLatin1String(": ") + problem.message];
        } else {
            errors << problem.line() << '\n';
            allValid = false;
        }
    }
    for (auto note = notes.cbegin(); note != notes.cend(); ++note) {
        errors << note.key() << " (" << *note << ")\n";
    }
    return allValid;
}

/// Takes "--NAME FILE" out of the arguments.
QString option(QStringList &arguments, const QString &name)
{
    const qsizetype at = arguments.indexOf(name);
    if (at < 0 || at + 1 >= arguments.size()) {
        return {};
    }
    arguments.removeAt(at);
    return arguments.takeAt(at);
}

} // namespace

int main(int argc, char *argv[])
{
    QTextStream errors(stderr);
    QStringList directories;
    for (int i = 1; i < argc; ++i) {
        directories.append(QString::fromLocal8Bit(argv[i]));
    }
    const QString packed = option(directories, QStringLiteral("--pack"));
    const QString texts = option(directories, QStringLiteral("--sources"));
    if (directories.isEmpty()) {
        errors << "usage: gordian-packlint [--pack FILE] [--sources FILE] DIRECTORY...\n";
        return 2;
    }
    QVector<PackSource> sources;
    for (const QString &directory : std::as_const(directories)) {
        if (!QDir(directory).exists()) {
            errors << directory << ": no such directory\n";
            return 2;
        }
        sources += packIn(directory, QDir(directory).dirName());
    }
    if (!printProblems(KnowledgeBase::lint(sources), errors)) {
        return 1;
    }
    const auto knowledge = KnowledgeBase::load(sources);
    return knowledge && write(packed, packedKnowledge(*knowledge, mapped(sources, &PackSource::pack)), errors)
            && write(texts, packedSources(sources), errors)
        ? 0
        : 2;
}
