// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Colors for evidence and diffs from KSyntaxHighlighting, adjusted to the palette to keep their contrast in
// every theme. Without the library the highlighter is a no-op. Owned by the viewer; GUI thread.

#include <QObject>
#include <QPalette>
#include <QString>

#include <memory>

class QTextDocument;

namespace gordian::ui {

/// The definition's name for a probe's syntax ("journal", "yaml", ...) or, for a part that is a file, by its
/// path.
QString syntaxDefinition(const QString &syntax, const QString &section);

class SyntaxColors {
public:
    explicit SyntaxColors(QTextDocument *document);
    ~SyntaxColors();

    static bool isAvailable();
    /// An empty or unknown name disables highlighting.
    void setDefinition(const QString &name);
    QString definition() const;
    void setPalette(const QPalette &palette);

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace gordian::ui
