// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A short rounded label: a confidence, a count or a tag. Owned by its parent; GUI thread.

#include <QWidget>

namespace gordian::ui {

enum class PillTone { Neutral, Outline, Accent, Green, Amber, Red, RootCause };

/// For delegates. `icon` is a name in resources/icons, or empty.
QSize pillSize(const QString &text, const QString &icon = {});
void paintPill(QPainter &painter, const QRect &bounds, PillTone tone, const QString &text,
               const QString &icon = {});

class Pill : public QWidget {
    Q_OBJECT

public:
    explicit Pill(QWidget *parent = nullptr);

    void setContent(PillTone tone, const QString &text, const QString &icon = {});
    QString text() const { return m_text; }
    QSize sizeHint() const override { return pillSize(m_text, m_icon); }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    PillTone m_tone = PillTone::Neutral;
    QString m_text;
    QString m_icon;
};

} // namespace gordian::ui
