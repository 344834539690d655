// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Labels used by the pages. Node text is untrusted: every label here shows plain text only. Owned by their
// parent; GUI thread.

#include "core/finding.h"
#include "shared/style/theme.h"

#include <QLabel>

#include <optional>

namespace gordian::ui {

/// Text with misleading characters (controls, bidirectional overrides, NUL) made visible.
QString safeText(const QString &untrustedInput);

/// For a tooltip, which would interpret markup: the literal text, wrapped into lines.
QString safeToolTip(const QString &untrustedInput);

/// Plain text in a role's font; wraps.
class TextLabel : public QLabel {
    Q_OBJECT

public:
    explicit TextLabel(FontRole role, QWidget *parent = nullptr);
    /// Secondary text: uses the palette's muted color, even after a theme change.
    void setMuted(bool muted);
    /// Uses the health's text color, even after a theme change.
    void setHealthTone(Health health);

protected:
    void changeEvent(QEvent *event) override;

private:
    void recolor();
    bool m_muted = false;
    std::optional<Health> m_tone;
};

/// One line, elided in the middle where its end matters (paths, pod names); the whole in a tooltip.
class ElidedLabel : public QWidget {
    Q_OBJECT

public:
    explicit ElidedLabel(QWidget *parent = nullptr);
    QString text() const { return m_text; }
    /// The unelided display text: a newline would be drawn as a box.
    QString inOneLine() const;
    void setText(const QString &text);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QString m_text;
};

/// A TextLabel for secondary text.
TextLabel *makeMutedLabel(FontRole role, QWidget *parent);

/// For a label or a button whose accessible name is its text.
template <typename Widget> void setTextAndName(Widget *widget, const QString &text)
{
    widget->setText(text);
    widget->setAccessibleName(widget->text());
}

/// A one-pixel line between areas.
QFrame *makeSeparator(QWidget *parent, Qt::Orientation orientation = Qt::Horizontal);

} // namespace gordian::ui
