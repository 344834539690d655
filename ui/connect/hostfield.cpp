// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "connect/hostfield.h"

#include "core/lists.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/pill.h"
#include "shared/style/colors.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"
#include "shared/textbox.h"

#include <QKeyEvent>
#include <QPainter>

#include <algorithm>

namespace gordian::ui {

HostField::HostField(QWidget *parent)
    : QWidget(parent),
      m_editor(new TextBox(this)),
      m_count(new Pill(this)),
      m_user(new Pill(this)),
      m_jump(new Pill(this))
{
    m_count->setObjectName(QStringLiteral("countChip"));
    m_user->setObjectName(QStringLiteral("userChip"));
    m_jump->setObjectName(QStringLiteral("jumpChip"));
    m_editor->setObjectName(QStringLiteral("nodeLines"));
    m_editor->setProperty("frameless", true);
    m_editor->setTabChangesFocus(true);
    m_editor->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_editor->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_editor->setAcceptDrops(false); // the window handles dropped files; here they would become text
    m_editor->installEventFilter(this);
    useFont(m_editor, FontRole::Mono);
    setFocusPolicy(Qt::ClickFocus);
    setFocusProxy(m_editor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto *row = rowLayout(this, kSpaceSm, {kSpaceXl + kSpaceMd, kSpaceSm + 1, kSpaceMd, kSpaceSm - 1});
    row->addWidget(m_editor, 1);
    for (Pill *chip : {m_count, m_user, m_jump}) {
        row->addWidget(chip, 0, Qt::AlignVCenter);
    }
    connect(m_editor, &QPlainTextEdit::textChanged, this, &HostField::fitLines);
    fitLines();
}

void HostField::fitLines()
{
    constexpr int kMaxLines = 5;
    const int lines = std::min(m_editor->blockCount(), kMaxLines);
    m_editor->setFixedHeight((m_editor->fontMetrics().height() + 1) * lines + kSpaceSm + 2);
}

void HostField::showParsed(const QVector<Node> &nodes)
{
    const auto showChip = [this](Pill *chip, bool applies, const QString &text) {
        constexpr int kMaxWidth = 220;
        chip->setContent(PillTone::Neutral,
                         fontMetrics().elidedText(safeText(text), Qt::ElideRight, kMaxWidth));
        chip->setVisible(applies);
    };
    const Node first = nodes.value(0);
    const QStringList hops = mapped(first.jumps, &Endpoint::host);
    const bool shareUser = std::ranges::all_of(
        nodes, [&](const Node &node) { return node.endpoint.user == first.endpoint.user; });
    const bool shareJumps = std::ranges::count(nodes, first.jumps, &Node::jumps) == nodes.size();
    showChip(m_count, nodes.size() > 1, tr("%n node(s)", nullptr, int(nodes.size())));
    showChip(m_user, shareUser && !first.endpoint.user.isEmpty(), tr("User %1").arg(first.endpoint.user));
    showChip(m_jump, shareJumps && !hops.isEmpty(), tr("Jump host %1").arg(hops.join(QStringLiteral(" → "))));
}

void HostField::setInvalid(bool isInvalid)
{
    m_isInvalid = isInvalid;
    update();
}

bool HostField::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::KeyPress) {
        const auto *key = static_cast<QKeyEvent *>(event);
        if (key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter) {
            emit enterPressed(key->modifiers());
            return true;
        }
    } else if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) {
        update();
    } else if (event->type() == QEvent::FontChange) {
        fitLines();
    }
    return QWidget::eventFilter(watched, event);
}

void HostField::paintEvent(QPaintEvent *)
{
    const DesignTokens colors = tokens();
    const bool isFocused = m_editor->hasFocus();
    const qreal inset = isFocused ? 1 : 0.5;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(m_isInvalid ? colors.red : isFocused ? colors.accent : colors.stroke, 2 * inset));
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(QRectF(rect()).adjusted(inset, inset, -inset, -inset), 8, 8);
    painter.drawPixmap(14, 14,
                       iconPixmap(QStringLiteral("terminal"), 16, colors.mutedText, devicePixelRatioF()));
}

} // namespace gordian::ui
