// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "network/observe/testoutcome.h"

namespace gordian::network {

namespace {

QString answerValue(const QStringList &answers, const char *name)
{
    return answers.filter(QString::fromLatin1(name) + u'=').value(0).section(u'=', 1);
}

/// Responses without a record. The name of an IPv6 Service rightly has no A record.
qsizetype emptyAnswers(const PlannedTest &test, const QStringList &answers)
{
    const QString &service = test.sender->apiService;
    const bool needsRecord =
        test.kind != NetworkTest::Kind::DnsUpstream && !service.isEmpty() && !isIpv6(service);
    return needsRecord ? answers.count(QStringLiteral("empty")) : 0;
}

qsizetype successes(const PlannedTest &test, const QStringList &answers)
{
    if (test.kind == NetworkTest::Kind::ServiceName) {
        return answers.count(QStringLiteral("address=%1").arg(test.service.address));
    }
    const bool expectsReset = test.isToNode() || test.kind == NetworkTest::Kind::PodToPod;
    return answers.count(QStringLiteral("ok")) - emptyAnswers(test, answers)
        + (expectsReset ? answers.count(QStringLiteral("refused")) : 0)
        + (test.kind == NetworkTest::Kind::DnsUpstream ? answers.count(QStringLiteral("rcode=3")) : 0);
}

} // namespace

void readOutcome(PlannedTest &test)
{
    using enum NetworkTest::Reason;
    const QStringList answers = test.sender->answers.value(test.key());
    const QStringList again = test.sender->resendAnswers.value(test.key());
    if (!answers.contains(u"sent")) {
        test.detail = answerValue(answers, "missing");
        test.reason = test.detail.isEmpty() ? NotCollected : MissingTool;
        return;
    }
    // One lost packet is not a fault if all of the repeated ones arrive.
    if (successes(test, answers) >= test.attempts() || successes(test, again) >= ResendCount) {
        test.outcome = NetworkTest::Outcome::Passed;
        if (const double ms = answerValue(answers + again, "ms").toDouble(); ms > 0 && ms < 60'000) {
            test.microseconds = qRound64(ms * 1000);
        }
        return;
    }
    if (const QString address = answerValue(answers + again, "connects"); !address.isEmpty()) {
        test.outcome = NetworkTest::Outcome::Passed;
        test.reason = Overridden;
        test.detail = address;
        return;
    }
    static const QStringList codes =
        QStringLiteral("NODATA,FORMERR,SERVFAIL,NXDOMAIN,NOTIMP,REFUSED").split(u',');
    const QString code =
        emptyAnswers(test, answers) > 0 ? QStringLiteral("0") : answerValue(answers, "rcode");
    test.outcome = NetworkTest::Outcome::Failed;
    test.resent = again.contains(u"sent") ? ResendCount : 0;
    test.detail = code.isEmpty() ? code : codes.value(code.toInt(), code);
    if (const QString address = answerValue(answers, "address"); !address.isEmpty()) {
        test.detail = QStringLiteral("%1 ≠ %2").arg(address, test.service.address);
    }
    test.reason = !test.detail.isEmpty()   ? BadAnswer
        : answers.contains(u"refused")     ? Refused
        : answers.contains(u"unreachable") ? Unreachable
                                           : Timeout;
}

} // namespace gordian::network
