// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Tests what the filter redacts and keeps, that the rest still parses, and that the node and workstation
// implementations always agree.

#include "guard/secretfilter.h"
#include "guard/secretwords.h"
#include "support/skip.h"
#include "support/sourcetree.h"

#include <nlohmann/json.hpp>
#include <toml++/toml.h>
#include <yaml-cpp/yaml.h>

#include <QFile>
#include <QProcess>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTest>

namespace tst_secretfilter {

using namespace gordian;

namespace {

QByteArray dataFile(const char *name)
{
    QFile file(inSources("tests/data/secrets/") + QLatin1String(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// The node in node.txt, with a unique value per secret.
QByteArray marked(QByteArray text, int *count = nullptr)
{
    const QByteArray sign = QByteArrayLiteral("\xc2\xa7");
    int number = 0;
    for (qsizetype at = text.indexOf(sign); at >= 0; at = text.indexOf(sign, at)) {
        text.replace(at, sign.size(), "S3cr3t" + QByteArray::number(++number) + "ZqXw7");
    }
    if (count) {
        *count = number;
    }
    return text;
}

QByteArray nodeFiles()
{
    const QByteArray text = dataFile("node.txt");
    return text.mid(text.indexOf("\n=== file") + 1);
}

/// Output of the node-side filter, run as the collector runs it.
QByteArray onTheNode(const QStringList &awk, const QByteArray &text, const QString &path)
{
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("LC_ALL"), QStringLiteral("C"));
    process.setProcessEnvironment(environment);
    process.start(awk.first(), awk.mid(1) + QStringList{QString::fromUtf8(filterProgram())});
    process.write("0123456789abcdef 0 " + path.toUtf8() + '\n' + text + '\n');
    process.closeWriteChannel();
    return process.waitForFinished(60000) ? process.readAllStandardOutput() : QByteArrayLiteral("no end");
}

/// The texts of kinds.txt and placements.txt, each with its title in the first line.
QList<QByteArray> kinds()
{
    QList<QByteArray> texts;
    for (const char *name : {"kinds.txt", "placements.txt"}) {
        texts += marked(dataFile(name)).replace("\n=== ", "\n\x01").split('\x01').mid(1);
    }
    return texts;
}

QString pathIn(const QByteArray &title)
{
    return title.contains(" /") ? QString::fromUtf8(title.mid(title.lastIndexOf(' ') + 1)) : QString();
}

constexpr auto kKey = "-----BEGIN EC PRIVATE KEY-----\nS3cr3t\n-----END EC PRIVATE KEY-----\n";

/// `padding` shifts what follows against the three-byte groups of base64.
QByteArray certificate(int padding)
{
    return "-----BEGIN CERTIFICATE-----\nMIIBdDCC" + QByteArray(padding, 'A')
        + "\n-----END CERTIFICATE-----\n";
}

QByteArray kubeconfigLine(const QByteArray &pem)
{
    return "client-certificate-data: " + pem.toBase64() + '\n';
}

QByteArray firstDifference(const QByteArray &one, const QByteArray &other)
{
    const QList<QByteArray> left = one.split('\n');
    const QList<QByteArray> right = other.split('\n');
    for (qsizetype i = 0; i < std::min(left.size(), right.size()); ++i) {
        if (left[i] != right[i]) {
            return left[i] + "\n" + right[i];
        }
    }
    return left.size() == right.size() ? QByteArray() : QByteArrayLiteral("other numbers of lines");
}

/// Lines of the files, cut and recombined: the same ones in every run.
QByteArray shuffled(quint32 seed)
{
    const QByteArray text =
        marked(nodeFiles()) + dataFile("harmless.txt") + marked(dataFile("placements.txt"));
    QRandomGenerator random(seed);
    QByteArray result;
    for (int i = 0; i < 400; ++i) {
        const qsizetype at = random.bounded(int(text.size()));
        const qsizetype end = text.indexOf('\n', at + random.bounded(60));
        result += text.mid(at, end < 0 ? 20 : end - at) + (random.bounded(4) == 0 ? " " : "\n");
    }
    return result;
}

} // namespace

class TestSecretFilter : public QObject {
    Q_OBJECT

private slots:
    void nothingSecretIsLeft()
    {
        int count = 0;
        QByteArray shown;
        for (const QByteArray &file : marked(nodeFiles(), &count).replace("\n=== ", "\n\x01").split('\x01')) {
            shown += withoutSecrets(file, pathIn(file.left(file.indexOf('\n'))));
        }
        QVERIFY2(count >= 120, QByteArray::number(count).constData());
        for (const QByteArray &line : shown.split('\n')) {
            QVERIFY2(!line.contains("S3cr3t"), line.constData());
        }
    }

    void everyKindIsKnown_data()
    {
        QTest::addColumn<QByteArray>("text");
        for (const QByteArray &text : kinds()) {
            const qsizetype end = text.indexOf('\n');
            QTest::newRow(text.first(end).constData()) << text.mid(end + 1);
        }
    }
    void everyKindIsKnown()
    {
        QFETCH(QByteArray, text);
        const QString path = pathIn(QTest::currentDataTag());
        const QByteArray shown = withoutSecrets(text, path);
        QVERIFY2(!shown.contains("S3cr3t"), shown.constData());
        static const QRegularExpression word(QStringLiteral("stays[a-z0-9]*"));
        for (auto stays = word.globalMatch(QString::fromUtf8(text)); stays.hasNext();) {
            QVERIFY2(shown.contains(stays.next().captured(0).toUtf8()), shown.constData());
        }
        QCOMPARE(firstDifference(withoutSecrets(shown, path), shown), QByteArray());
    }

    void onlyCertificatesAreLeftInEncodedData()
    {
        for (int padding = 0; padding < 3; ++padding) {
            const QByteArray chain = certificate(0) + certificate(padding);
            QCOMPARE(withoutSecrets(kubeconfigLine(chain)), kubeconfigLine(chain));
            for (const QByteArray &appended :
                 {QByteArray(kKey), QByteArray("S3cr3t"), QByteArray(kKey + chain)}) {
                const QByteArray shown = withoutSecrets(kubeconfigLine(chain + appended));
                const QByteArray decoded = QByteArray::fromBase64(shown.mid(shown.indexOf(' ')));
                QVERIFY2(decoded.startsWith(chain) && !decoded.contains("S3cr3t"), decoded.constData());
                QCOMPARE(withoutSecrets(shown), shown);
            }
        }
    }

    void harmlessLinesStay()
    {
        const QByteArray text = dataFile("harmless.txt");
        QVERIFY(!text.isEmpty());
        QCOMPARE(firstDifference(withoutSecrets(text), text), QByteArray());
    }

    void cleanTextIsUnchanged()
    {
        const QByteArray once = withoutSecrets(marked(nodeFiles()));
        QCOMPARE(firstDifference(withoutSecrets(once), once), QByteArray());
    }

    void nodeAndLocalFiltersAgree_data()
    {
        QTest::addColumn<QStringList>("awk");
        for (const QStringList &awk :
             {QStringList{QStringLiteral("mawk")}, QStringList{QStringLiteral("gawk")},
              QStringList{QStringLiteral("original-awk")},
              QStringList{QStringLiteral("busybox"), QStringLiteral("awk")}}) {
            QTest::newRow(qPrintable(awk.join(QLatin1Char(' ')))) << awk;
        }
    }
    void nodeAndLocalFiltersAgree()
    {
        QFETCH(QStringList, awk);
        if (QStandardPaths::findExecutable(awk.first()).isEmpty()) {
            SKIP_OR_FAIL("this awk is not installed");
        }
        QVector<QByteArray> texts{
            marked(nodeFiles()), dataFile("harmless.txt"), QByteArray("password=x"), {}};
        texts.append(kinds());
        texts.append({kubeconfigLine(certificate(0) + kKey), kubeconfigLine(certificate(1) + kKey),
                      kubeconfigLine(certificate(2) + kKey)});
        for (quint32 seed = 1; seed <= 8; ++seed) {
            texts.append(shuffled(seed));
        }
        for (const QByteArray &text : texts) {
            const QString path = pathIn(text.left(text.indexOf('\n')));
            const QByteArray difference =
                firstDifference(onTheNode(awk, text, path), withoutSecrets(text, path));
            QVERIFY2(difference.isEmpty(), difference.constData());
        }
    }

    void filteredTextStillParses_data()
    {
        QTest::addColumn<QByteArray>("text");
        const QList<QByteArray> files =
            marked(nodeFiles()).replace("\n=== ", "\n\x01").split('\x01') + kinds();
        for (const QByteArray &file : files) {
            const qsizetype end = file.indexOf('\n');
            QTest::newRow(file.first(end).constData()) << file.mid(end + 1);
        }
    }
    void filteredTextStillParses()
    {
        QFETCH(QByteArray, text);
        const QString name = QString::fromUtf8(QTest::currentDataTag());
        const std::string shown = withoutSecrets(text).toStdString();
        if (name.endsWith(QLatin1String(".toml")) || name == QLatin1String("program containerd")) {
            const toml::table before = toml::parse(text.toStdString());
            const toml::table after = toml::parse(shown);
            QCOMPARE(after.size(), before.size());
        } else if (text.startsWith('{') || name.endsWith(QLatin1String(".json"))) {
            const auto before = nlohmann::json::parse(text.toStdString()).flatten();
            QCOMPARE(nlohmann::json::parse(shown).flatten().size(), before.size());
        } else if (text.startsWith("apiVersion") || name.endsWith(QLatin1String(".yaml"))) {
            const auto before = YAML::LoadAll(text.toStdString());
            const auto after = YAML::LoadAll(shown);
            QCOMPARE(after.size(), before.size());
            for (size_t i = 0; i < before.size(); ++i) {
                QCOMPARE(after[i].size(), before[i].size());
            }
        }
    }

    void redactsOnlyValue()
    {
        QCOMPARE(withoutSecrets(QByteArray("  \"token\": \"abcdef\",")),
                 QByteArray("  \"token\": \"withheld\","));
        QCOMPARE(withoutSecrets(QByteArray("{\"a\":1,\"password\":1234,\"b\":2}")),
                 QByteArray("{\"a\":1,\"password\":\"withheld\",\"b\":2}"));
        QCOMPARE(withoutSecrets(QByteArray("  \"token\": 12345,\r\n  \"b\": 1")),
                 QByteArray("  \"token\": \"withheld\",\r\n  \"b\": 1"));
        QCOMPARE(withoutSecrets(QByteArray("x: \"{\\\"password\\\": 12345, \\\"b\\\": 1}\"")),
                 QByteArray("x: \"{\\\"password\\\": \\\"withheld\\\", \\\"b\\\": 1}\""));
        QCOMPARE(withoutSecrets(QByteArray("  \"passwords\": [\n    \"a\",\n    \"b\"\n  ],")),
                 QByteArray("  \"passwords\": [\n    \"withheld\",\n    \"withheld\"\n  ],"));
        QCOMPARE(withoutSecrets(QByteArray("kubelet --x-token=1 --node-ip=1.2.3.4")),
                 QByteArray("kubelet --x-token=withheld --node-ip=1.2.3.4"));
    }

    void preservesLineEndings()
    {
        QCOMPARE(withoutSecrets(QByteArray("A=1|DB_PASSWORD=S3cr3t x|B=2|").replace('|', '\0')),
                 QByteArray("A=1|DB_PASSWORD=\"withheld\"|B=2|").replace('|', '\0'));
        QCOMPARE(withoutSecrets(QByteArray("a: 1\rpassword: S3cr3t x\rb: 2\r\n")),
                 QByteArray("a: 1\rpassword: withheld\rb: 2\r\n"));
        const QString wide = QStringLiteral("password: S3cr3t x\r\nb: 2\r\n");
        const QByteArray shown =
            withoutSecrets(QByteArray(reinterpret_cast<const char *>(wide.utf16()), wide.size() * 2));
        QCOMPARE(QString::fromUtf16(reinterpret_cast<const char16_t *>(shown.constData()), shown.size() / 2),
                 QStringLiteral("password: withheld\r\nb: 2\r\n"));
    }

    void handlesVeryLongLines()
    {
        // Each of these made a filter that restarts at every word scan the line 100,000 times.
        for (const char *word :
             {"key ", "a.b.", "://x", "token=", "\"secret\":", "password:{", "'", "\\", ",env:[", "a \\\n"}) {
            const QByteArray line = QByteArray(word).repeated(50000);
            QVERIFY(!withoutSecrets(line + " password=S3cr3t").contains("S3cr3t"));
        }
    }
};

QTEST_GUILESS_MAIN(TestSecretFilter)

} // namespace tst_secretfilter

#include "tst_secretfilter.moc"
