// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Non-blocking error and success messages: a toast over the status bar, so that nothing moves under
// the pointer, with a suggested action and a close button. Announced to screen readers. Owned by the main
// window; GUI thread.

#include "core/finding.h"
#include "shared/livetext.h"

#include <QFrame>

#include <functional>

class QPushButton;

namespace gordian::ui {

class HealthBadge;
class FlowText;

class MessageBar : public QFrame {
    Q_OBJECT

public:
    enum class Kind { Done, Notice, Problem };

    /// A message takes the place of `area`, and grows upward if it needs more lines.
    explicit MessageBar(QWidget &area);

    void showMessage(Kind kind, const LiveText &text);
    /// With one action button.
    void showMessage(Kind kind, const LiveText &text, const LiveText &action, std::function<void()> act);
    /// The error is fixed: hides it, unless another message has been shown since.
    void withdraw(const QString &text);
    /// Hides it if it only shows a success message.
    void dismissSuccess();
    QString text() const;
    void setVisible(bool isVisible) override;

protected:
    void paintEvent(QPaintEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void retranslate();
    void place();

    QWidget &m_area;
    Kind m_kind = Kind::Done;
    HealthBadge *m_badge;
    FlowText *m_text;
    QPushButton *m_action;
    QPushButton *m_close;
    LiveText m_message;
    LiveText m_actionText;
    std::function<void()> m_act;
};

} // namespace gordian::ui
