// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Enforces the module dependencies in resources/docs/development/architecture.md. Scans every #include,
// because a shared include path hides violations from the linker.

#include "support/sourcetree.h"

#include <QDirIterator>
#include <QFile>
#include <QHash>
#include <QRegularExpression>
#include <QSet>
#include <QtTest>

#include <algorithm>

namespace tst_architecture {

#ifndef Q_MOC_RUN // moc misreads raw strings
namespace {

const QString sourceDir = sourceDirectory();

using DependencyMap = QHash<QString, QSet<QString>>;

QSet<QString> moduleSet(const char *words)
{
    const QStringList list = QString::fromLatin1(words).split(QLatin1Char(' '), Qt::SkipEmptyParts);
    return {list.cbegin(), list.cend()};
}

/// Allowed includes; every module may include itself.
const DependencyMap &appDependencies()
{
    static const DependencyMap arrows{
        {QStringLiteral("core"), moduleSet("")},
        {QStringLiteral("sdk"), moduleSet("core")},
        {QStringLiteral("guard"), moduleSet("core")},
        {QStringLiteral("transport"), moduleSet("core")},
        {QStringLiteral("collect"), moduleSet("core guard kube transport")},
        {QStringLiteral("knowledge"), moduleSet("core sdk guard kube")},
        {QStringLiteral("match"), moduleSet("core knowledge")},
        {QStringLiteral("kube"), moduleSet("core guard")},
        {QStringLiteral("netfilter"), moduleSet("")},
        {QStringLiteral("network"), moduleSet("core netfilter")},
        {QStringLiteral("diagnose"), moduleSet("core sdk knowledge kube match network state remedy")},
        {QStringLiteral("remedy"), moduleSet("core guard knowledge kube state")},
        {QStringLiteral("state"), moduleSet("core sdk guard knowledge kube")},
        {QStringLiteral("overview"), moduleSet("core knowledge state")},
        {QStringLiteral("fix"), moduleSet("core guard transport collect casefile state")},
        {QStringLiteral("inventory"), moduleSet("core transport")},
        {QStringLiteral("casefile"), moduleSet("core guard")},
        {QStringLiteral("import"), moduleSet("core guard kube casefile")},
        {QStringLiteral("drawing"), moduleSet("core")},
        {QStringLiteral("report"),
         moduleSet("core knowledge kube match drawing casefile network overview state remedy")},
        {QStringLiteral("anonymize"), moduleSet("core knowledge report")},
        {QStringLiteral("pluginhost"), moduleSet("core sdk knowledge")},
        {QStringLiteral("demo"), moduleSet("core transport casefile")},
        {QStringLiteral("session"),
         moduleSet(
             "core sdk guard transport collect knowledge diagnose fix inventory casefile drawing report "
             "anonymize pluginhost demo overview state network kube import remedy")},
        {QStringLiteral("assistant"),
         moduleSet("core guard knowledge diagnose fix casefile import report anonymize session network kube "
                   "remedy state")},
        {QStringLiteral("cli"),
         moduleSet("core sdk guard transport collect knowledge diagnose fix inventory casefile drawing "
                   "report anonymize pluginhost demo overview session network assistant import remedy")},
    };
    return arrows;
}

/// Screens depend only on shared code; the shell combines them.
QSet<QString> screensOf(const QString &screen)
{
    return screen == QLatin1String("shell")
        ? moduleSet("shared connect progress findings graph evidence fixes report logs timeline overview "
                    "network assistant workloads changes maintenance")
        : screen == QLatin1String("overview") ? moduleSet("shared graph")
        : screen == QLatin1String("logs")     ? moduleSet("shared evidence")
        : screen == QLatin1String("findings") ? moduleSet("shared graph evidence")
                                              : moduleSet("shared");
}

struct Include {
    QString file;
    int line = 0;
    QString path;
    bool quoted = false;
};

QVector<Include> includesBelow(const QString &directory)
{
    static const QRegularExpression form(QStringLiteral(R"(^\s*#\s*include\s*(["<])([^">]+)[">])"));
    QVector<Include> found;
    QDirIterator files(directory, {QStringLiteral("*.h"), QStringLiteral("*.cpp")}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        QFile file(files.next());
        if (!file.open(QIODevice::ReadOnly)) {
            continue;
        }
        for (int line = 1; !file.atEnd(); ++line) {
            const auto match = form.match(QString::fromUtf8(file.readLine()));
            if (match.hasMatch()) {
                found.append({file.fileName().mid(sourceDir.size() + 1), line, match.captured(2),
                              match.captured(1) == QLatin1String("\"")});
            }
        }
    }
    return found;
}

QString place(const Include &include)
{
    return QStringLiteral("%1:%2 includes %3").arg(include.file).arg(include.line).arg(include.path);
}

QString component(const QString &path, int part)
{
    return path.section(QLatin1Char('/'), part, part);
}

/// Why this include is forbidden; empty if allowed.
QString refusalReason(const Include &include)
{
    const QString top = component(include.file, 0);
    const QString module = component(include.file, 1);
    const QString target = component(include.path, 0);
    const bool toApp = include.quoted && appDependencies().contains(target)
        && QFile::exists(sourceDir + QStringLiteral("/app/") + include.path);
    const bool toUi = include.quoted && QFile::exists(sourceDir + QStringLiteral("/ui/") + include.path);
    if (top == QLatin1String("app")) {
        if (!appDependencies().contains(module)) {
            return QStringLiteral("app/%1 is no module of the architecture").arg(module);
        }
        if (toApp && target != module && !appDependencies()[module].contains(target)) {
            return QStringLiteral("%1 must not know %2").arg(module, target);
        }
        if (toUi && !toApp) {
            return QStringLiteral("nothing in app may know ui");
        }
    }
    // Without netfilter and state, packs would need a firewall evaluator and a diff of their own.
    if (top == QLatin1String("plugins") && toApp && !moduleSet("core sdk netfilter state").contains(target)) {
        return QStringLiteral("plugins see core, sdk, netfilter and state only");
    }
    if (top == QLatin1String("ui") && toUi && target != module && !toApp
        && !screensOf(module).contains(target)) {
        return QStringLiteral("ui/%1 must not know ui/%2").arg(module, target);
    }
    return {};
}

/// Maps the first capture of each `form` match in sources matching `glob` to its file, once per match.
QMultiMap<QString, QString> grepSources(const char *form, const char *glob)
{
    const QRegularExpression pattern(QLatin1String(form), QRegularExpression::MultilineOption);
    QMultiMap<QString, QString> finds;
    for (const char *top : {"/app", "/ui", "/plugins"}) {
        QDirIterator files(sourceDir + QLatin1String(top), {QLatin1String(glob)}, QDir::Files,
                           QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            const QString text =
                file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
            for (const auto &match : pattern.globalMatch(text)) {
                finds.insert(match.captured(1), file.fileName());
            }
        }
    }
    return finds;
}

/// The file of each out-of-line method, by class.
QMultiMap<QString, QString> methodDefinitions()
{
    return grepSources("^(?=\\w)[^(=\\n]*?\\b([A-Z]\\w+)::~?\\w+\\(", "*.cpp");
}

/// Why a function's body is too large; empty if it is not. A table, which has no branch, may have any length.
/// The full lint also limits cognitive complexity, but is too slow for every change.
QString exceededLimit(const QString &body)
{
    constexpr int kMaxLines = 60;
    constexpr int kMaxComplexity = 35; // McCabe's, with a switch as one branch
    // Literals and comments. Not a raw string: moc would stop at its quotation marks.
    static const QRegularExpression text(
        QStringLiteral("R\"(\\w*)\\((?s:.*?)\\)\\1\"|\"(?:[^\"\\\\\\n]|\\\\.)*\"|'(?:[^'\\\\]|\\\\.)'|//.*"));
    static const QRegularExpression branch(
        QStringLiteral(R"(\b(?:if|for|while|switch|catch) \(|\s(?:&&|\|\||\?)(?=\s))"));
    const qsizetype complexity = 1 + QString(body).remove(text).count(branch);
    const qsizetype lines = body.count(u'\n');
    if (complexity > kMaxComplexity) {
        return QStringLiteral("complexity %1").arg(complexity);
    }
    return complexity > 1 && lines > kMaxLines ? QStringLiteral("%1 lines").arg(lines) : QString();
}

} // namespace
#endif

class TestArchitecture : public QObject {
    Q_OBJECT

private slots:
    void includesFollowDependencies();
    void detectsForbiddenInclude();
    void everySecurityPromiseNamesAnExistingTest();
    void libsshHeadersStayInSshSources();
    void widgetsStayInUi();
    void productUsesOneJsonLibrary();
    void topLevelMatchesAllowlist();
    void functionsStayWithinLimits();
    void detectsOversizedFunction();
    void classesStayWithinSizeLimit();
    void noTwoClassesShareAName();
    void kubernetesDirectoriesAreNamed();
};

void TestArchitecture::includesFollowDependencies()
{
    QStringList wrong;
    for (const char *top : {"app", "ui", "plugins"}) {
        const auto includes = includesBelow(sourceDir + QLatin1Char('/') + QLatin1String(top));
        QVERIFY2(!includes.isEmpty(), top);
        for (const Include &include : includes) {
            if (const QString why = refusalReason(include); !why.isEmpty()) {
                wrong.append(place(include) + QStringLiteral(": ") + why);
            }
        }
    }
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(QLatin1Char('\n'))));
}

void TestArchitecture::detectsForbiddenInclude()
{
    QVERIFY(!refusalReason({QStringLiteral("app/core/x.cpp"), 1, QStringLiteral("report/report.h"), true})
                 .isEmpty());
    QVERIFY(!refusalReason(
                 {QStringLiteral("plugins/kubelet/x.cpp"), 1, QStringLiteral("diagnose/diagnose.h"), true})
                 .isEmpty());
    QVERIFY(!refusalReason({QStringLiteral("app/unheard/x.cpp"), 1, QStringLiteral("core/fact.h"), true})
                 .isEmpty());
    QVERIFY(refusalReason(
                {QStringLiteral("app/diagnose/x.cpp"), 1, QStringLiteral("knowledge/knowledgebase.h"), true})
                .isEmpty());
}

void TestArchitecture::libsshHeadersStayInSshSources()
{
    for (const char *top : {"app", "ui", "plugins"}) {
        const auto includes = includesBelow(sourceDir + QLatin1Char('/') + QLatin1String(top));
        for (const Include &include : includes) {
            if (include.path.startsWith(QLatin1String("libssh/"))) {
                QVERIFY2((include.file.startsWith(QLatin1String("app/transport/"))
                          || include.file.startsWith(QLatin1String("app/demo/sshserver")))
                             && include.file.endsWith(QLatin1String(".cpp")),
                         qPrintable(place(include)));
            }
        }
    }
}

void TestArchitecture::widgetsStayInUi()
{
    static const QRegularExpression widgets(
        QStringLiteral("^(QtWidgets/|QWidget$|QMainWindow$|QDialog$|QLabel$|QApplication$|QMessageBox$)"));
    for (const char *top : {"app", "plugins"}) {
        const auto includes = includesBelow(sourceDir + QLatin1Char('/') + QLatin1String(top));
        for (const Include &include : includes) {
            QVERIFY2(!widgets.match(include.path).hasMatch(), qPrintable(place(include)));
        }
    }
}

void TestArchitecture::productUsesOneJsonLibrary()
{
    const char *const qtJson = "\\b(QJson\\w+)";
    for (const QString &file : grepSources(qtJson, "*.cpp") + grepSources(qtJson, "*.h")) {
        // QPluginLoader::metaData() returns Qt's type.
        QVERIFY2(file.startsWith(sourceDir + QLatin1String("/app/pluginhost/")), qPrintable(file));
    }
    // The full header costs every file that includes it seconds.
    const auto headers = grepSources(R"(^#include ["<]((?:core|nlohmann)/json\.h))", "*.h");
    const auto allowed = moduleSet("json recordjson jsonvalues cursor conditiontext");
    for (const QString &file : headers) {
        QVERIFY2(allowed.contains(QFileInfo(file).baseName()), qPrintable(file));
    }
    QVERIFY(!headers.isEmpty());
}

void TestArchitecture::topLevelMatchesAllowlist()
{
    const QSet<QString> agreed = moduleSet(
        "CMakeLists.txt CMakePresets.json LICENSE README.md app ui resources plugins tests installer build");
    const QStringList entries = QDir(sourceDir).entryList(QDir::AllEntries | QDir::NoDotAndDotDot);
    for (const QString &entry : entries) {
        QVERIFY2(agreed.contains(entry), qPrintable(entry));
    }
}

void TestArchitecture::everySecurityPromiseNamesAnExistingTest()
{
    const auto textOf = [](const QString &path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    };
    const QStringList promises = textOf(sourceDir + QLatin1String("/.github/SECURITY.md"))
                                     .split(u'\n')
                                     .filter(QRegularExpression(QStringLiteral(R"(^\| (?!Promise|---))")));
    QVERIFY(!promises.isEmpty());
    for (const QString &promise : promises) {
        const QStringList tests = promise.section(u'|', 2, 2).remove(u'`').remove(u' ').split(u',');
        for (const QString &test : tests) {
            QDirIterator source(sourceDir + QLatin1String("/tests"),
                                {test.section(u':', 0, 0) + QLatin1String(".cpp")}, QDir::Files,
                                QDirIterator::Subdirectories);
            const QString text = textOf(source.hasNext() ? source.next() : QString(sourceDir + u'/' + test));
            QVERIFY2(!text.isEmpty() && text.contains(test.section(u':', 2)), qPrintable(promise));
        }
    }
}

void TestArchitecture::functionsStayWithinLimits()
{
    // clang-format puts the braces of a function, and nothing else, on lines of their own.
    const auto bodies = grepSources(R"(^((?<indent> *)\{\n(?s:.*?)^\k<indent>\})$)", "*.cpp")
        + grepSources(R"(^((?<indent> *)\{\n(?s:.*?)^\k<indent>\})$)", "*.h");
    QVERIFY(bodies.size() > 1000);
    QStringList wrong;
    for (auto body = bodies.cbegin(); body != bodies.cend(); ++body) {
        if (const QString why = exceededLimit(body.key()); !why.isEmpty()) {
            wrong.append(QStringLiteral("%1: %2:\n%3").arg(body.value(), why, body.key().left(200)));
        }
    }
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(QLatin1Char('\n'))));
}

void TestArchitecture::detectsOversizedFunction()
{
    const QString branch = QStringLiteral("    if (a) {\n    }\n");
    QVERIFY(exceededLimit(branch.repeated(30)).isEmpty());
    QVERIFY(exceededLimit(branch.repeated(31)).contains(u"lines"));
    QVERIFY(exceededLimit(QStringLiteral(" a && b ||").repeated(18)).contains(u"complexity"));
    QVERIFY(exceededLimit(QStringLiteral("    {\"a && b\", 1},\n").repeated(100)).isEmpty());
}

void TestArchitecture::classesStayWithinSizeLimit()
{
    constexpr int kMaxMethods = 35;
    const auto local = grepSources("^(?:class|struct) (?:\\w+::)?(\\w+)[^;\\n]* \\{$", "*.cpp");
    // By pack section, by subject, by reading and writing, and by platform.
    const QStringList splitByTopic = QStringLiteral("PackLoader Phrases CaseStore DemoNode").split(u' ');
    const auto methods = methodDefinitions();
    QVERIFY(methods.contains(QStringLiteral("MainWindow")));
    for (const QString &name : methods.uniqueKeys()) {
        QVERIFY2(methods.count(name) <= kMaxMethods, qPrintable(name));
        QStringList files = methods.values(name);
        // A class that is local to a source file may share its name with another one.
        files.removeIf(
            [&](const QString &file) { return file.contains(u"/windows/") || local.contains(name, file); });
        files.removeDuplicates();
        QVERIFY2(files.size() <= 1 || splitByTopic.contains(name),
                 qPrintable(name + u' ' + files.join(u' ')));
    }
}

void TestArchitecture::noTwoClassesShareAName()
{
    const auto types = grepSources("^(?:class|struct|enum class) (\\w+) (?:final )?[:{]", "*.h");
    QVERIFY(types.contains(QStringLiteral("MainWindow")));
    for (const QString &name : types.uniqueKeys()) {
        QVERIFY2(types.count(name) == 1, qPrintable(types.values(name).join(QLatin1Char(' '))));
    }
}

/// Kubernetes paths must come from the distribution: "{path.pki}" (resources/docs/reference/packs.md).
void TestArchitecture::kubernetesDirectoriesAreNamed()
{
    static const QStringList exempt{
        QStringLiteral("plugins/distributions/"), // the source
        QStringLiteral("app/guard/"), // secrets stay on the node at any path
        QStringLiteral("app/demo/"), // simulates a kubeadm node
    };
    QStringList wrong;
    for (const char *top : {"app", "ui", "plugins"}) {
        QDirIterator files(sourceDir + QLatin1Char('/') + QLatin1String(top),
                           {QStringLiteral("*.h"), QStringLiteral("*.cpp"), QStringLiteral("*.sh"),
                            QStringLiteral("*.yaml"), QStringLiteral("*.json")},
                           QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            const QString name = file.fileName().mid(sourceDir.size() + 1);
            const bool isExempt = std::any_of(exempt.cbegin(), exempt.cend(),
                                              [&name](const QString &each) { return name.startsWith(each); });
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (int line = 1; !isExempt && !file.atEnd(); ++line) {
                if (file.readLine().contains("/etc/kubernetes")) {
                    wrong.append(QStringLiteral("%1:%2").arg(name).arg(line));
                }
            }
        }
    }
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(QLatin1Char('\n'))));
}

QTEST_GUILESS_MAIN(TestArchitecture)

} // namespace tst_architecture

#include "tst_architecture.moc"
