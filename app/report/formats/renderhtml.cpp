// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/report.h"

#include "casefile/casestore.h"
#include "core/productversion.h"
#include "drawing/designtokens.h"
#include "report/formats/htmlsections.h"

#include <QFile>

#include <algorithm>

namespace gordian {

namespace {

QByteArray reportResource(const char *name)
{
    QFile file(QStringLiteral(":/") + QLatin1String(name));
    const bool opened = file.open(QIODevice::ReadOnly);
    Q_ASSERT_X(opened, name, "not embedded");
    return opened ? file.readAll() : QByteArray();
}

QByteArray cssVariables(const DesignTokens &colors)
{
    const std::pair<const char *, QColor> named[] = {{"ground", colors.window},
                                                     {"surface", colors.panel},
                                                     {"raised", colors.sunken},
                                                     {"fill", colors.fill},
                                                     {"line", colors.divider},
                                                     {"stroke", colors.stroke},
                                                     {"text", colors.text},
                                                     {"muted", colors.mutedText},
                                                     {"secondary", colors.secondaryText},
                                                     {"accent", colors.accent},
                                                     {"accent-ground", colors.accentTint},
                                                     {"root-cause", colors.rootCause}};
    QString rules;
    for (const auto &[name, color] : named) {
        rules += QStringLiteral("--%1:%2;").arg(QLatin1String(name), color.name());
    }
    for (const Health health :
         {Health::Healthy, Health::Degraded, Health::Failed, Health::Blocked, Health::Unknown}) {
        rules += QStringLiteral("--%1:%2;--%1-ground:%3;")
                     .arg(healthClass(health), colors.textOf(health).name(), colors.tintOf(health).name());
    }
    return ":root{" + rules.toLatin1() + '}';
}

QByteArray styleSheet()
{
    return cssVariables(lightTokens()) + "\n@media screen and (prefers-color-scheme: dark){"
        + cssVariables(darkTokens()) + "}\n" + reportResource("report/report.css");
}

Html head(const DocumentLead &lead)
{
    // Styles are inline; nothing else may load or run, even if escaping has a bug.
    Html inner =
        Html::markup("<meta charset=\"utf-8\"/>"
                     "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src "
                     "'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'\"/>"
                     "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"/>"
                     "<meta name=\"color-scheme\" content=\"light dark\"/>"
                     "<meta name=\"referrer\" content=\"no-referrer\"/>");
    inner << element(
        "meta",
        {{"name", QStringLiteral("generator")}, {"content", QStringLiteral("Gordian ") + productVersion()}})
          << element("title", {}, Html::text(lead.taggedTitle()))
          << Html::verbatim("style", {}, styleSheet());
    return element("head", {}, inner);
}

Html banner(const ReportContext &context)
{
    Html inner =
        Html::verbatim("span", {{"class", QStringLiteral("logo")}, {"aria-hidden", QStringLiteral("true")}},
                       reportResource("drawing/icons/gordian.svg"));
    inner << withClass("span", "brand", QStringLiteral("Gordian"))
          << withClass("span", "case-title", context.investigated().title)
          << element("time",
                     {{"class", QStringLiteral("muted")},
                      {"datetime", reportTime(context.investigated()).toUTC().toString(Qt::ISODate)}},
                     Html::text(context.phrases.timePoint(reportTime(context.investigated()))));
    return element("header", {{"class", QStringLiteral("banner")}}, inner);
}

/// Only expanded parts are printed.
Html appendixFolds(const ReportContext &context, const ReportDocument &document)
{
    Html folds;
    for (const DocumentPart &part : document.appendix) {
        folds << folded(part.title, element("div", {{"id", part.id}}, blocksAsHtml(context, part.blocks)),
                        Fold::Open);
    }
    return section("appendix", document.appendixTitle, folds);
}

/// A data block: it has a non-script type, so it never runs and no policy applies. Returns bytes to avoid
/// copying megabytes of base64 as text through every enclosing element.
QByteArray embedded(const ReportContext &context)
{
    constexpr qsizetype kLineLength = 1000;
    const QByteArray base64 = context.embeddedCase();
    QByteArray block = QByteArrayLiteral(R"(<script type=")") + kEmbeddedCaseType + R"(" id="gordian-case">)";
    block.reserve(block.size() + base64.size() + base64.size() / kLineLength + kLineLength);
    for (qsizetype at = 0; at < base64.size(); at += kLineLength) {
        block.append(base64.constData() + at, std::min(kLineLength, base64.size() - at)).append('\n');
    }
    return block + "</script>";
}

Html footer(const ReportContext &context)
{
    const QString words = context.options.embedCase
        ? context.say(QT_TRANSLATE_NOOP(
            "report",
            "Generated by Gordian %1. This file includes all raw data and can be opened in Gordian."))
        : context.say(QT_TRANSLATE_NOOP("report", "Generated by Gordian %1."));
    return element("footer", {}, element("p", {}, Html::text(words.arg(productVersion()))));
}

} // namespace

QByteArray renderHtml(const ReportInput &input, const ReportOptions &options)
{
    const ReportContext context(input, options);
    const ReportDocument document = composeDocument(context, exportDetailLevel(options));
    Html main = verdictSection(context, document);
    for (const DocumentPart &part : document.page) {
        main << (part.isInLead ? Html() : partSection(context, part)) << Html::markup("\n");
    }
    main << figuresSection(context, document);
    if (!document.appendix.isEmpty()) {
        main << appendixFolds(context, document);
    }
    Html body = banner(context);
    body << element("main", {}, main) << footer(context);
    Html page = Html::markup("<!DOCTYPE html>\n");
    Html root = head(document.lead);
    root << element("body", {}, body);
    page << element("html", {{"lang", context.phrases.language()}}, root) << Html::markup("\n");
    QByteArray bytes = page.toUtf8();
    if (options.embedCase) {
        bytes.insert(bytes.lastIndexOf("</body>"), embedded(context));
    }
    return bytes;
}

} // namespace gordian
