// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The buttons of the top bar and the view rail. Owned by their parent; GUI thread.

#include "drawing/designtokens.h"
#include "shell/frame/framestate.h"

#include <QAbstractButton>

namespace gordian::ui {

/// Flat until it is hovered, focused or checked. Shows its icon or, without one, its text.
class FrameButton : public QAbstractButton {
    Q_OBJECT

public:
    FrameButton(const char *name, const char *icon, QWidget *parent);

    /// `detail` follows the title in the tooltip and the accessible name.
    void setTitle(const QString &title, const QString &detail = {});
    void setCompact(bool isCompact);
    QSize sizeHint() const override;

protected:
    bool isCompact() const { return m_isCompact; }
    /// Shown instead of text(), in which an ampersand is a mnemonic.
    QString title() const { return m_title; }
    QString detail() const { return m_detail; }
    void paintIcon(QPainter &painter, QPoint center, int side, const QColor &color) const;
    virtual void paintContent(QPainter &painter, const DesignTokens &colors) const;
    virtual qreal radius() const { return 7; }
    virtual bool isRaised() const { return isChecked(); }

private:
    void paintEvent(QPaintEvent *event) override;
    void nextCheckState() override { } // it follows the current page, not clicks

    QString m_icon;
    QString m_title;
    QString m_detail;
    bool m_isCompact = false;
};

class StepButton : public FrameButton {
    Q_OBJECT

public:
    StepButton(const char *name, int number, QWidget *parent);

    void setStep(const QString &title, const StepState &state);
    const StepState &state() const { return m_state; }
    QSize sizeHint() const override;

private:
    void paintContent(QPainter &painter, const DesignTokens &colors) const override;
    qreal radius() const override { return height() / 2.0 - 1; }

    int m_number;
    StepState m_state;
};

class ViewButton : public FrameButton {
    Q_OBJECT

public:
    using FrameButton::FrameButton;
    QSize sizeHint() const override;

private:
    void paintContent(QPainter &painter, const DesignTokens &colors) const override;
};

class ClusterButton : public FrameButton {
    Q_OBJECT

public:
    explicit ClusterButton(QWidget *parent);

    void setHealth(Health health);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

private:
    void paintContent(QPainter &painter, const DesignTokens &colors) const override;

    Health m_health = Health::Unknown;
};

/// Looks like a search field; its detail is the shortcut.
class SearchButton : public FrameButton {
    Q_OBJECT

public:
    using FrameButton::FrameButton;
    QSize sizeHint() const override;

private:
    void paintContent(QPainter &painter, const DesignTokens &colors) const override;
    bool isRaised() const override { return !isCompact(); }
};

} // namespace gordian::ui
