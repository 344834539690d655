// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Randomly mutates packed cases, pasted text and log lines, and checks only invariants for any input: no
// crash, no markup injection, no invisible characters left.

#include "casefile/casestore.h"
#include "fuzz/mutator.h"
#include "import/pastedtext.h"
#include "report/formats/html.h"
#include "report/visibletext.h"
#include "support/samplecase.h"

#include <QElapsedTimer>

#include <algorithm>
#include <cstdio>

using namespace gordian;
using gordian::test::Mutator;

namespace {

bool escapes(const QByteArray &bytes)
{
    const QByteArray markup = Html::text(QString::fromUtf8(bytes)).toUtf8();
    const QString shown = visibleLine(QString::fromUtf8(bytes));
    const bool hidden = std::any_of(shown.cbegin(), shown.cend(), [](QChar c) {
        return c.unicode() < 0x20 || (c.unicode() >= 0x7f && c.unicode() < 0xa0);
    });
    return !hidden && markup.count('<') == 0 && markup.count('>') == 0 && markup.count('"') == 0
        && markup.count('\'') == 0;
}

QVector<Probe> probes()
{
    Probe journal;
    journal.id = QStringLiteral("kubelet.journal");
    journal.recognize = QStringLiteral(R"(kubelet\[\d+\]: )");
    Probe unit;
    unit.id = QStringLiteral("kubelet.unit");
    unit.syntax = QStringLiteral("ini");
    unit.recognize = QStringLiteral("^ActiveState=");
    return {journal, unit};
}

} // namespace

int main()
{
    const unsigned seed = qEnvironmentVariableIntValue("FUZZ_SEED");
    const int seconds =
        qEnvironmentVariableIsSet("FUZZ_SECONDS") ? qEnvironmentVariableIntValue("FUZZ_SECONDS") : 5;
    Mutator damage(seed);
    const QByteArray packed = packCase(test::sampleCase());
    QByteArray text = test::hostileBytes() + "ActiveState=active\nSubState=dead\n";
    QElapsedTimer timer;
    timer.start();
    int rounds = 0;
    for (; rounds < 200000 && timer.elapsed() < seconds * 1000; ++rounds) {
        (void)unpackCase(damage.of(packed));
        const QByteArray damaged = damage.of(text);
        const Case pasted = caseFromText({damaged}, probes());
        if (!escapes(damaged) || pasted.nodes.isEmpty()) {
            std::fprintf(stderr, "FUZZ_SEED=%u, round %d: %s\n", seed, rounds,
                         damaged.toPercentEncoding().constData());
            return 1;
        }
        text = damaged.size() < 20000 && rounds % 200 != 0 ? damaged : test::hostileBytes();
    }
    std::printf("%d rounds\n", rounds);
    return 0;
}
