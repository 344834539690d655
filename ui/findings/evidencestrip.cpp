// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/evidencestrip.h"

#include "findings/paintedbutton.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"

#include <QBoxLayout>
#include <QPainter>
#include <QRegularExpression>

namespace gordian::ui {

namespace {

class ExcerptCard : public PaintedButton {
public:
    ExcerptCard(const EvidenceExcerpt &excerpt, bool showsMeaning, QWidget *parent)
        : PaintedButton(DetailLink::to(excerpt.source),
                        QStringList{excerpt.meaning, excerpt.place} + excerpt.lines, parent),
          m_excerpt(excerpt),
          m_showsMeaning(showsMeaning)
    {
        setObjectName(QStringLiteral("proofOpen"));
        setToolTip(safeToolTip(excerpt.meaning + u'\n' + excerpt.place));
    }

private:
    int draw(QPainter *painter, int width) const override
    {
        const DesignTokens colors = tokens();
        const int inner = width - 2 * kSpaceMd;
        if (painter) {
            painter->setPen(colors.divider);
            painter->setBrush(colors.sunken);
            painter->drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 8, 8);
            drawIcon(*painter, {inner - 2, kSpaceSm + 1}, QStringLiteral("external"), colors.secondaryText);
        }
        const int name =
            m_excerpt.component.isEmpty() ? 0 : textWidth(m_excerpt.component, FontRole::Label) + kSpaceSm;
        drawText(painter, {kSpaceMd, kSpaceSm + 1, name, 0}, m_excerpt.component, FontRole::Label,
                 colors.secondaryText);
        int y = kSpaceSm + 2
            + drawText(painter, {kSpaceMd + name, kSpaceSm, inner - name - kSpaceXl, 0}, m_excerpt.place,
                       FontRole::Small, colors.mutedText, 3);
        if (m_showsMeaning && !m_excerpt.place.contains(m_excerpt.meaning)) {
            y += drawText(painter, {kSpaceMd, y, inner, 0}, m_excerpt.meaning, FontRole::Medium, colors.text,
                          2);
        }
        for (const QString &line : m_excerpt.lines) {
            y += 1 + drawLine(painter, {kSpaceMd, y, inner, 0}, line.trimmed());
        }
        return y + kSpaceSm;
    }

    /// Highlights the value of a setting.
    int drawLine(QPainter *painter, const QRect &area, const QString &line) const
    {
        static const QRegularExpression setting(QStringLiteral(R"(^([\w."-]+ ?[=:] ?)(\S+)$)"));
        const DesignTokens colors = tokens();
        const auto match = setting.match(line);
        if (!match.hasMatch() || textWidth(line, FontRole::Mono) + kSpaceMd > area.width()) {
            return drawText(painter, area, line, FontRole::Mono, colors.text,
                            m_excerpt.lines.size() == 1 ? 4 : 2);
        }
        const int tall = drawText(painter, area, match.captured(1), FontRole::Mono, colors.text);
        if (painter) {
            const QRect value(area.left() + textWidth(match.captured(1), FontRole::Mono), area.top(),
                              textWidth(match.captured(2), FontRole::Mono) + 6, tall);
            painter->setPen(Qt::NoPen);
            painter->setBrush(m_excerpt.isAtFault ? colors.redTint : colors.divider);
            painter->drawRoundedRect(value, 4, 4);
            drawText(painter, value.translated(kSpaceXs, 0), match.captured(2), FontRole::Mono,
                     m_excerpt.isAtFault ? colors.red : colors.text);
        }
        return tall;
    }

    EvidenceExcerpt m_excerpt;
    bool m_showsMeaning; ///< false for the two sides of a mismatch, which the headline explains
};

class ChainButton : public PaintedButton {
public:
    ChainButton(const ChainStep &step, const QString &caption, const Verdict &verdict, QWidget *parent)
        : PaintedButton({DetailLink::Kind::Vertex, step.node + u'/' + step.component},
                        {QString::number(step.number), caption, step.text}, parent),
          m_step(step),
          m_caption(caption),
          m_isCause(step == verdict.chain.last()),
          m_isConfirmed(verdict.isConfirmed)
    {
        setObjectName(QStringLiteral("chainStep%1").arg(step.number));
        setToolTip(safeToolTip(step.detail));
    }

    QSize sizeHint() const override
    {
        int widest = textWidth(m_caption, FontRole::Small);
        for (const QString &line : lines()) {
            widest = std::max(widest, textWidth(line, role()));
        }
        return {kTextLeft + widest + arrowWidth(), fontMetrics().height()};
    }

private:
    static constexpr int kTextLeft = 26;

    /// The component above its state.
    QStringList lines() const
    {
        return m_isCause ? QStringList{m_step.text}
                         : QStringList{m_step.text.section(QStringLiteral(": "), 0, 0),
                                       m_step.text.section(QStringLiteral(": "), 1)};
    }
    FontRole role() const { return m_isCause ? FontRole::Strong : FontRole::Medium; }
    int arrowWidth() const { return m_isCause ? 0 : 30; }

    int draw(QPainter *painter, int width) const override
    {
        const DesignTokens colors = tokens();
        const QRect area(kTextLeft, 0, width - kTextLeft - arrowWidth(), 0);
        const int middle = drawText(painter, area, m_caption, FontRole::Small, colors.mutedText, 1);
        if (painter) {
            const QRect disc(0, middle - 9, 18, 18);
            const bool isRootCause = m_isCause && m_isConfirmed;
            painter->setPen(Qt::NoPen);
            painter->setBrush(isRootCause ? colors.rootCause : colors.secondaryText);
            painter->drawEllipse(disc);
            painter->setFont(fontFor(FontRole::Label));
            painter->setPen(isRootCause ? palette().color(QPalette::BrightText) : colors.panel);
            painter->drawText(disc, Qt::AlignCenter, QString::number(m_step.number));
            if (!m_isCause) {
                drawIcon(*painter, {width - 22, middle - 7}, QStringLiteral("chevron-right"),
                         colors.mutedText);
            }
        }
        const int y = middle
            + drawText(painter, area.translated(0, middle), lines().first(), role(),
                       m_isCause ? colors.red : colors.text, 3);
        return y
            + drawText(painter, area.translated(0, y), lines().value(1), FontRole::Small,
                       colors.secondaryText, 2);
    }

    ChainStep m_step;
    QString m_caption;
    bool m_isCause;
    bool m_isConfirmed;
};

} // namespace

EvidenceStrip::EvidenceStrip(QWidget *parent) : QWidget(parent), m_row(new QHBoxLayout(this))
{
    m_row->setContentsMargins(0, kSpaceSm, 0, 0);
}

void EvidenceStrip::setExcerpts(const QVector<EvidenceExcerpt> &excerpts, bool isMismatch)
{
    discardWidgets(*m_row);
    m_row->setSpacing(kSpaceMd);
    for (const EvidenceExcerpt &excerpt : excerpts) {
        if (isMismatch && m_row->count() > 0) {
            auto *sign = new TextLabel(FontRole::Figure, this);
            sign->setObjectName(QStringLiteral("proofMismatch"));
            sign->setText(QStringLiteral("≠"));
            sign->setHealthTone(Health::Failed);
            m_row->addWidget(sign);
        }
        auto *card = new ExcerptCard(excerpt, !isMismatch, this);
        connect(card, &PaintedButton::activated, this, &EvidenceStrip::activated);
        m_row->addWidget(card, 1);
    }
}

void EvidenceStrip::setChain(const Verdict &verdict)
{
    discardWidgets(*m_row);
    m_row->setSpacing(0);
    for (const ChainStep &step : verdict.chain) {
        auto *button = new ChainButton(step, step.number == 1 ? tr("Symptom") : tr("because"), verdict, this);
        button->setMinimumWidth(step == verdict.chain.last() ? 230 : 0); // for a title on two lines
        connect(button, &PaintedButton::activated, this, &EvidenceStrip::activated);
        m_row->addWidget(button, step == verdict.chain.last() ? 1 : 0);
    }
}

} // namespace gordian::ui
