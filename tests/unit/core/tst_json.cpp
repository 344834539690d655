// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// JSON from an untrusted source never throws, and is written as Qt's independent implementation reads it.

#include "core/json.h"

#include <QJsonDocument>
#include <QTest>

namespace tst_json {

using namespace gordian;
using namespace Qt::StringLiterals;

class TestJson : public QObject {
    Q_OBJECT

private slots:
    void rejectsInvalidText()
    {
        for (const char *text : {"", "{", "]]][", "1e999", "\"\xff\"", "\"\\", "\"\\ud8", "{} x"}) {
            QCOMPARE(parseJson(text).error().code, ErrorCode::Malformed);
        }
        QVERIFY(!parseJsonObject("[]"));
        QCOMPARE(parseJson("{\n\"password\": hunter2}").error().detail, u"line 2: not JSON");
    }

    void limitsDepthAndSize()
    {
        const auto nested = [](int depth) { return QByteArray(depth, '[').append(depth, ']'); };
        QCOMPARE(compactJson(parseJson(nested(256)).value()), nested(256));
        QVERIFY(!parseJson(nested(257)));
        QVERIFY(!parseJson("[\"\\\\\"," + nested(100'000) + ']'));
        QVERIFY(parseJson("\"\\\"" + nested(1000) + '"'));
        QCOMPARE(parseJson('[' + "0,"_ba.repeated(4'000'000) + "0]").error().code, ErrorCode::TooLarge);
    }

    void toleratesInvalidUnicode()
    {
        QCOMPARE(jsonText(parseJson(R"("\ud83d\ud83d\ude00\ude00\\ud83d")").value()),
                 u"\ufffd\U0001F600\ufffd\\ud83d");
        QVERIFY(parseJson(compactJson(QString(QChar(0xd83d)))));
        QVERIFY(parseJson(compactJson(std::string("\xff"))));
    }

    void mistypedValuesReadAsEmpty()
    {
        const Json json =
            parseJson(
                R"({"t": "1", "n": 2.0, "half": 0.5, "big": 18446744073709551615, "far": 1e300, "wide": 4294967297})")
                .value();
        QCOMPARE(integerAt(json, "n"), 2);
        QCOMPARE(integerAt(json, "wide", -1), -1);
        for (const char *key : {"t", "half", "big", "far", "missing"}) {
            QVERIFY2(!jsonInteger(valueAt(json, key)) && !isTrueAt(json, key), key);
            QVERIFY2(itemsAt(json, key).empty() && textAt(valueAt(json, key), key).isEmpty(), key);
        }
    }

    void writesWhatQtWrites()
    {
        const Json json{{"b", QStringList{u"one"_s, u"two"_s}},
                        {"a", u"\"\\/\b\f\n\r\t\x01\x7f я\U0001F600"_s},
                        {"C", -1}};
        const QJsonDocument read = QJsonDocument::fromJson(compactJson(json));
        QCOMPARE(compactJson(json), read.toJson(QJsonDocument::Compact));
        QCOMPARE(indentedJson(json), read.toJson());
    }
};

QTEST_GUILESS_MAIN(TestJson)

} // namespace tst_json

#include "tst_json.moc"
