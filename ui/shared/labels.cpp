// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/labels.h"

#include "core/text/characters.h"
#include "shared/style/colors.h"
#include "shared/style/healthstyle.h"

#include <QEvent>
#include <QPainter>

namespace gordian::ui {

QString safeText(const QString &untrustedInput)
{
    QString shown;
    shown.reserve(untrustedInput.size());
    for (qsizetype at = 0; at < untrustedInput.size();) {
        const qsizetype start = at;
        const char32_t code = takeCodePoint(untrustedInput, at);
        const bool safe = kindOf(code) == CharacterKind::Seen || code == U'\n' || code == U'\t';
        shown += safe ? QStringView(untrustedInput).sliced(start, at - start) : u"\ufffd";
    }
    return shown;
}

QString safeToolTip(const QString &untrustedInput)
{
    return QStringLiteral("<p>%1</p>")
        .arg(safeText(untrustedInput).toHtmlEscaped().replace(u'\n', QLatin1String("<br>")));
}

TextLabel::TextLabel(FontRole role, QWidget *parent) : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setWordWrap(true);
    useFont(this, role);
}

void TextLabel::setMuted(bool muted)
{
    m_muted = muted;
    recolor();
}

void TextLabel::setHealthTone(Health health)
{
    m_tone = health;
    recolor();
}

void TextLabel::changeEvent(QEvent *event)
{
    QLabel::changeEvent(event);
    // Both: the event a label gets depends on the source of the change.
    if (event->type() == QEvent::ApplicationPaletteChange || event->type() == QEvent::PaletteChange
        || event->type() == QEvent::ParentChange) {
        recolor();
    }
}

void TextLabel::recolor()
{
    QPalette own;
    if (m_tone) {
        own.setColor(QPalette::WindowText, healthTextColor(*m_tone, own));
    } else if (m_muted) {
        own.setColor(QPalette::WindowText, mutedText(own));
    }
    // Setting a palette fires another palette change: stop recursing once nothing differs.
    if (palette().color(QPalette::WindowText) != own.color(QPalette::WindowText)) {
        setPalette(own);
    }
}

ElidedLabel::ElidedLabel(QWidget *parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
}

void ElidedLabel::setText(const QString &text)
{
    m_text = safeText(text);
    setToolTip(safeToolTip(m_text));
    setAccessibleName(m_text);
    updateGeometry();
    update();
}

QSize ElidedLabel::sizeHint() const
{
    // The advance is rounded, but eliding uses the exact width.
    return QSize(fontMetrics().horizontalAdvance(inOneLine()) + 1, fontMetrics().height());
}

QSize ElidedLabel::minimumSizeHint() const
{
    return QSize(fontMetrics().averageCharWidth() * 8, fontMetrics().height());
}

QString ElidedLabel::inOneLine() const
{
    return QString(m_text).replace(u'\n', u' ').replace(u'\t', u' ');
}

void ElidedLabel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setPen(palette().color(foregroundRole()));
    painter.drawText(rect(), Qt::AlignLeft | Qt::AlignVCenter,
                     fontMetrics().elidedText(inOneLine(), Qt::ElideMiddle, width()));
}

TextLabel *makeMutedLabel(FontRole role, QWidget *parent)
{
    auto *label = new TextLabel(role, parent);
    label->setMuted(true);
    return label;
}

QFrame *makeSeparator(QWidget *parent, Qt::Orientation orientation)
{
    auto *rule = new QFrame(parent);
    rule->setProperty("rule", true);
    if (orientation == Qt::Horizontal) {
        rule->setFixedHeight(1);
    } else {
        rule->setFixedWidth(1);
    }
    return rule;
}

} // namespace gordian::ui
