// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Checking the first offer in the background, as the window does, with a real shell as the node.

#include "fixsandbox.h"
#include "session/fixing/offercheck.h"
#include "support/sourcetree.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

namespace tst_offercheck {

using namespace gordian;
using namespace Qt::StringLiterals;

namespace {

constexpr int kTimeout = 120'000; // ms

struct CountingFactory : TransportFactory {
    std::unique_ptr<Transport> create(const Node &) override
    {
        ++logins;
        return std::make_unique<ShellTransport>(ShellSetup());
    }

    int logins = 0;
};

/// Its cause settles the node, because the test machine has other faults.
bool writePack(const QString &path, const QString &setting)
{
    QFile source(inSources("tests/data/fix/scene-pack.json"));
    QFile pack(path);
    return source.open(QIODevice::ReadOnly) && pack.open(QIODevice::WriteOnly)
        && pack.write(source.readAll()
                          .replace("@FILE@", setting.toUtf8())
                          .replace("\"scope\"", "\"settles\": [\"*\"], \"scope\""))
        > 0;
}

} // namespace

class TestOfferCheck : public QObject {
    Q_OBJECT

private slots:
    void eachDiagnosisIsCheckedOnce()
    {
        const FixSandbox scene;
        const QTemporaryDir home;
        qputenv("XDG_CONFIG_HOME", home.filePath(u"config"_s).toUtf8());
        qputenv("XDG_DATA_HOME", home.filePath(u"data"_s).toUtf8());
        const QString file = u"etc/config.toml"_s;
        QVERIFY(writePack(home.filePath(u"scene.json"_s), scene.path(file)));
        PluginHost plugins;
        QVERIFY(plugins.load({}, {home.path()}) && plugins.failures().isEmpty());
        QVERIFY(plugins.approvals().approve(plugins.approvals().pending().value(0).hash));
        CountingFactory transports;
        Investigation investigation(plugins, transports);
        const FixRunner operators(investigation, scene.journalDirectory());
        OfferCheck check(investigation, scene.journalDirectory());
        check.follow(operators);
        QSignalSpy checked(&check, &OfferCheck::checked);
        Node node;
        node.endpoint.host = u"cp-1"_s;
        investigation.addNodes({node});
        CollectOptions options;
        options.networkTests = false;

        const QByteArray valid = scene.text(file);
        for (const bool isRefused : {true, false}) {
            scene.put(file, valid + (isRefused ? "\n[not TOML\n" : ""));
            checked.clear();
            transports.logins = 0;
            investigation.collect(options);
            QVERIFY(checked.wait(kTimeout));
            const CauseVerdict cause = investigation.diagnosis().causes.value(0);
            QCOMPARE(cause.firstOffer(), u"scene-switch-on");
            QCOMPARE(cause.advertisedFixes().isEmpty(), isRefused);
            QCOMPARE(check.refusals().isEmpty(), !isRefused);
            QCOMPARE(transports.logins, 2); // to collect, and to plan
        }
    }
};

QTEST_GUILESS_MAIN(TestOfferCheck)

} // namespace tst_offercheck

#include "tst_offercheck.moc"
