// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/formats/htmlsections.h"

namespace gordian {

Html section(const char *id, const QString &title, const Html &contents)
{
    Html inner = element("h2", {{"id", QLatin1String(id) + QLatin1String("-title")}}, Html::text(title));
    inner << contents;
    return element(
        "section",
        {{"id", QLatin1String(id)}, {"aria-labelledby", QLatin1String(id) + QLatin1String("-title")}}, inner);
}

QString healthClass(Health health)
{
    static const char *const classes[] = {"healthy", "degraded", "failed", "blocked", "unknown"};
    return QLatin1String(classes[static_cast<int>(health)]);
}

Html healthIcon(Health health)
{
    static const auto shape = [](Health wanted) {
        switch (wanted) {
        case Health::Healthy:
            return Html::markup(R"(<circle cx="8" cy="8" r="7"/><path class="mark" d="m5 8.2 2 2 4-4.3"/>)");
        case Health::Degraded:
            return Html::markup(
                R"(<path d="M8 1.2 15.2 14.4H.8Z"/><path class="mark" d="M8 6v3.4M8 12v.1"/>)");
        case Health::Failed:
            return Html::markup(R"(<rect x="1.5" y="1.5" width="13" height="13" rx="3"/>)"
                                R"(<path class="mark" d="m5.5 5.5 5 5m0-5-5 5"/>)");
        case Health::Blocked:
            return Html::markup("<path d=\"M8 .9 15.1 8 8 15.1.9 8ZM5.5 8h5\"/>");
        case Health::Unknown:
            break;
        }
        return Html::markup(R"(<circle cx="8" cy="8" r="6"/>)");
    };
    return element("svg",
                   {{"class", QStringLiteral("icon ") + healthClass(health)},
                    {"viewBox", QStringLiteral("0 0 16 16")},
                    {"aria-hidden", QStringLiteral("true")}},
                   shape(health));
}

Html commandBox(const QString &command)
{
    return command.isEmpty() ? Html() : withClass("pre", "command", Html::wholeLines(command));
}

Html folded(const QString &summary, const Html &contents, Fold fold)
{
    Html inner = element("summary", {}, Html::text(summary));
    inner << contents;
    return fold == Fold::Open ? element("details", {{"open", QString()}}, inner)
                              : element("details", {}, inner);
}

Html table(const QString &caption, const QStringList &heads, const QVector<QVector<Html>> &rows)
{
    Html head;
    for (const QString &name : heads) {
        head << element("th", {{"scope", QStringLiteral("col")}}, Html::text(name));
    }
    Html body;
    for (const QVector<Html> &row : rows) {
        Html cells;
        for (qsizetype i = 0; i < row.size(); ++i) {
            // On a narrow screen a row becomes a card, and each cell gets a label.
            cells << element("td", {{"data-head", heads.value(i)}}, row.at(i));
        }
        body << element("tr", {}, cells) << Html::markup("\n");
    }
    Html inner = withClass("caption", "hidden", caption);
    inner << element("thead", {}, element("tr", {}, head)) << element("tbody", {}, body);
    return element("table", {}, inner);
}

} // namespace gordian
