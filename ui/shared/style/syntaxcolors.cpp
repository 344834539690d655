// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/style/syntaxcolors.h"

#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QHash>
#include <QTextDocument>

#if GORDIAN_HAS_HIGHLIGHTING
#include <KSyntaxHighlighting/Definition>
#include <KSyntaxHighlighting/Format>
#include <KSyntaxHighlighting/Repository>
#include <KSyntaxHighlighting/SyntaxHighlighter>
#include <KSyntaxHighlighting/Theme>
#endif

namespace gordian::ui {

QString syntaxDefinition(const QString &syntax, const QString &section)
{
    static const QHash<QString, QString> names{
        {QStringLiteral("journal"), QStringLiteral("Gordian Log")},
        {QStringLiteral("klog"), QStringLiteral("Gordian Log")},
        {QStringLiteral("log"), QStringLiteral("Gordian Log")},
        {QStringLiteral("crictl"), QStringLiteral("Gordian Table")},
        {QStringLiteral("yaml"), QStringLiteral("YAML")},
        {QStringLiteral("yml"), QStringLiteral("YAML")},
        {QStringLiteral("toml"), QStringLiteral("TOML")},
        {QStringLiteral("json"), QStringLiteral("JSON")},
        {QStringLiteral("conflist"), QStringLiteral("JSON")},
        {QStringLiteral("ini"), QStringLiteral("INI Files")},
        {QStringLiteral("service"), QStringLiteral("INI Files")},
        {QStringLiteral("conf"), QStringLiteral("INI Files")},
        {QStringLiteral("sh"), QStringLiteral("Bash")},
        {QStringLiteral("shell"), QStringLiteral("Bash")},
        {QStringLiteral("diff"), QStringLiteral("Diff")},
        {QStringLiteral("patch"), QStringLiteral("Diff")},
    };
    const QString given = names.value(syntax.toLower());
    return given.isEmpty() ? names.value(QFileInfo(section).suffix().toLower()) : given;
}

#if GORDIAN_HAS_HIGHLIGHTING

namespace {

// Log levels use the UI's health colors, so that an error looks the same everywhere; so do diff lines,
// because the themes give added lines the same color as headers.
QColor levelColor(const QString &format, const QPalette &palette)
{
    if (format == QLatin1String("Level Error") || format == QLatin1String("Removed line")) {
        return healthTextColor(Health::Failed, palette);
    }
    if (format == QLatin1String("Level Warning")) {
        return healthTextColor(Health::Degraded, palette);
    }
    return format == QLatin1String("Level Good") || format == QLatin1String("Added line")
        ? healthTextColor(Health::Healthy, palette)
        : QColor();
}

bool isMutedFormat(const QString &definition, const QString &format)
{
    return format == QLatin1String("Level Info")
        || (definition == QLatin1String("Diff")
            && (format == QLatin1String("File") || format == QLatin1String("Header")));
}

// Loading definitions is slower than highlighting: shared by all views. GUI thread.
KSyntaxHighlighting::Repository &repository()
{
    static KSyntaxHighlighting::Repository known;
    return known;
}

class PaletteHighlighter : public KSyntaxHighlighting::SyntaxHighlighter {
public:
    using SyntaxHighlighter::SyntaxHighlighter;
    QPalette palette;

protected:
    void applyFormat(int offset, int length, const KSyntaxHighlighting::Format &format) override
    {
        if (length == 0 || format.isDefaultTextStyle(theme())) {
            return;
        }
        auto known = m_formats.find(format.id());
        if (known == m_formats.end()) {
            known = m_formats.insert(format.id(), fitted(format));
        }
        setFormat(offset, length, *known);
    }

public:
    void forgetFormats() { m_formats.clear(); }

private:
    QTextCharFormat fitted(const KSyntaxHighlighting::Format &format) const
    {
        QTextCharFormat result;
        const QColor level = levelColor(format.name(), palette);
        if (isMutedFormat(definition().name(), format.name())) {
            result.setForeground(mutedText(palette));
            return result;
        }
        if (level.isValid()) {
            result.setForeground(level);
            result.setFontWeight(QFont::DemiBold);
        } else if (format.hasTextColor(theme())) {
            result.setForeground(readable(format.textColor(theme()), palette, kTextContrast));
        }
        if (format.isBold(theme())) {
            result.setFontWeight(QFont::DemiBold);
        }
        result.setFontItalic(format.isItalic(theme()));
        return result;
    }

    QHash<int, QTextCharFormat> m_formats;
};

} // namespace

struct SyntaxColors::Private {
    explicit Private(QTextDocument *document) : highlighter(document)
    {
        // The library queues calls that refer to blocks. Replacing the text leaves those dangling.
        QObject::connect(document, &QTextDocument::contentsChange, &highlighter,
                         [this](int from, int removed) {
                             if (from == 0 && removed > 0) {
                                 QCoreApplication::removePostedEvents(&highlighter, QEvent::MetaCall);
                             }
                         });
    }

    // Deferred until first use, so startup never waits for the repository.
    void applySyntaxTheme(const KSyntaxHighlighting::Definition &definition)
    {
        highlighter.forgetFormats();
        if (definition.isValid()) {
            highlighter.setTheme(repository().defaultTheme(
                isDark(highlighter.palette) ? KSyntaxHighlighting::Repository::DarkTheme
                                            : KSyntaxHighlighting::Repository::LightTheme));
        }
    }

    PaletteHighlighter highlighter;
};

SyntaxColors::SyntaxColors(QTextDocument *document) : d(std::make_unique<Private>(document))
{
}

bool SyntaxColors::isAvailable()
{
    return true;
}

void SyntaxColors::setDefinition(const QString &name)
{
    const auto wanted =
        name.isEmpty() ? KSyntaxHighlighting::Definition() : repository().definitionForName(name);
    d->applySyntaxTheme(wanted);
    d->highlighter.setDefinition(wanted);
}

QString SyntaxColors::definition() const
{
    return d->highlighter.definition().isValid() ? d->highlighter.definition().name() : QString();
}

void SyntaxColors::setPalette(const QPalette &palette)
{
    d->highlighter.palette = palette;
    d->applySyntaxTheme(d->highlighter.definition());
    d->highlighter.rehighlight();
}

#else

struct SyntaxColors::Private { };

SyntaxColors::SyntaxColors(QTextDocument *)
{
}

bool SyntaxColors::isAvailable()
{
    return false;
}

void SyntaxColors::setDefinition(const QString &)
{
}

QString SyntaxColors::definition() const
{
    return {};
}

void SyntaxColors::setPalette(const QPalette &)
{
}

#endif

SyntaxColors::~SyntaxColors() = default;

} // namespace gordian::ui
