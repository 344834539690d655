// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/annotatedlines.h"

#include "core/text/join.h"
#include "findings/paintedbutton.h"
#include "report/summary/annotatedtext.h"
#include "shared/layouts.h"
#include "shared/pill.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"

#include <QPainter>

namespace gordian::ui {

namespace {

constexpr qsizetype kMaxPassages = 150;

/// Adjacent lines with the same annotation.
struct Passage {
    QString caption = {};
    QStringList lines = {};
    PillTone tone = PillTone::Neutral;
    QString tag = {};
    QString icon = {};
    QString note = {};
    DetailLink link = {};
};

class PassageButton : public PaintedButton {
public:
    PassageButton(const Passage &passage, QWidget *parent)
        : PaintedButton(passage.link,
                        QStringList{passage.caption} + passage.lines + QStringList{passage.tag, passage.note},
                        parent),
          m_passage(passage)
    {
        setObjectName(QStringLiteral("passage"));
    }

private:
    int draw(QPainter *painter, int width) const override
    {
        const DesignTokens colors = tokens();
        const int firstLine = m_passage.link.source.firstLine;
        const int left = std::max(44, textWidth(QString::number(firstLine), FontRole::Mono) + kSpaceXl);
        const QRect area(left, 0, width - left - kSpaceLg, 0);
        int y = 0;
        if (!m_passage.caption.isEmpty()) {
            y = kSpaceSm
                + drawText(painter, area.translated(0, 6), m_passage.caption, FontRole::Label,
                           colors.mutedText);
        }
        const bool isKey = m_passage.tone == PillTone::Red;
        int number = firstLine;
        for (const QString &line : m_passage.lines) {
            const int tall = drawText(nullptr, area, line + u' ', FontRole::Mono, {});
            if (painter && !m_passage.tag.isEmpty() && m_passage.tone != PillTone::Green) {
                painter->fillRect(0, y, width, tall, isKey ? colors.redTint : colors.fill);
                painter->fillRect(0, y, 3, tall, isKey ? colors.red : colors.stroke);
            }
            if (painter) {
                const QString label = QString::number(number++);
                drawText(painter, {left - kSpaceMd - textWidth(label, FontRole::Mono), y, left, 0}, label,
                         FontRole::Mono, colors.mutedText);
                drawText(painter, area.translated(0, y), line, FontRole::Mono, colors.text);
            }
            y += tall;
        }
        if (m_passage.tag.isEmpty()) {
            return y;
        }
        const QRect pill(QPoint(left, y + 6), pillSize(m_passage.tag, m_passage.icon));
        if (painter) {
            paintPill(*painter, pill, m_passage.tone, m_passage.tag, m_passage.icon);
        }
        const int note = drawText(painter, area.adjusted(pill.width() + kSpaceSm, pill.top() + 2, 0, 0),
                                  m_passage.note, FontRole::Body, colors.secondaryText, 4);
        return pill.top() + std::max(pill.height(), note + 2) + kSpaceSm;
    }

    Passage m_passage;
};

Passage passageAt(const AnnotatedLine &line)
{
    Passage passage{.note = line.meaning, .link = DetailLink::to(line.source)};
    if (line.isKeyEvidence) {
        passage.tone = PillTone::Red;
        passage.tag = AnnotatedLines::tr("Key evidence");
        passage.icon = QStringLiteral("search");
    } else if (line.health == Health::Healthy) {
        passage.tone = PillTone::Green;
        passage.tag = AnnotatedLines::tr("Harmless");
        passage.icon = QStringLiteral("check");
    } else if (!line.meaning.isEmpty()) {
        passage.tag = AnnotatedLines::tr("Symptom");
        passage.icon = QStringLiteral("warning");
    }
    return passage;
}

QVector<Passage> passagesOf(const AnnotatedPart &part)
{
    const auto gap = [](int count) {
        return count == 0 ? QString() : AnnotatedLines::tr("%n line(s) omitted", nullptr, count);
    };
    QVector<Passage> passages;
    for (const AnnotatedLine &line : part.lines) {
        if (passages.isEmpty() || line.linesOmitted > 0 || line.meaning != passages.last().note) {
            passages << passageAt(line);
            passages.last().caption =
                dotSeparated({passages.size() == 1 ? part.title : QString(), gap(line.linesOmitted)});
        }
        passages.last().lines << line.text;
        passages.last().link.source.lastLine = line.source.lastLine;
    }
    if (part.linesOmitted > 0) {
        passages << Passage{.caption = gap(part.linesOmitted)};
    }
    return passages;
}

} // namespace

AnnotatedLines::AnnotatedLines(QWidget *parent) : QWidget(parent)
{
    columnLayout(this, 0, {0, kSpaceXs, 0, kSpaceSm});
}

void AnnotatedLines::setContext(const DiagnosisContext &context)
{
    QVector<Passage> passages;
    for (const CycleExplanation &cycle : context.diagnosis.cycles) {
        passages << Passage{.tone = PillTone::Accent,
                            .tag = cycle.kind == CycleKind::Apparent ? tr("Apparent cycle") : tr("Deadlock"),
                            .icon = QStringLiteral("scissors"),
                            .note = context.words.in(cycle.title),
                            .link = {DetailLink::Kind::Cycles}};
    }
    m_lineCount = 0;
    for (const AnnotatedPart &part : annotatedText(context.input, context.narrative, *context.phrases)) {
        passages += passagesOf(part);
        m_lineCount += part.lines.value(part.lines.size() - 1).source.lastLine + part.linesOmitted;
    }
    if (passages.size() > kMaxPassages) {
        passages.resize(kMaxPassages);
        passages << Passage{.caption = tr("The rest of the text is under Logs")};
    }
    discardWidgets(*layout());
    for (const Passage &passage : std::as_const(passages)) {
        auto *button = new PassageButton(passage, this);
        connect(button, &PaintedButton::activated, this, &AnnotatedLines::activated);
        layout()->addWidget(button);
        button->show();
    }
    static_cast<QBoxLayout *>(layout())->addStretch(1);
}

} // namespace gordian::ui
