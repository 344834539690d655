// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "workloads/grouppanel.h"

#include "shared/commandbox.h"
#include "shared/exacttext.h"
#include "shared/flowtext.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/lists/splitview.h"
#include "shared/pill.h"
#include "shared/style/colors.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"

#include <QPainter>
#include <QPushButton>

namespace gordian::ui {

namespace {

/// An object of the chain, with half of the arrow on each side that has one.
class LinkButton : public QAbstractButton {
public:
    LinkButton(ReportedLink link, bool isFirst, bool isLast, QWidget *parent)
        : QAbstractButton(parent),
          m_link(std::move(link)),
          m_isFirst(isFirst),
          m_isLast(isLast)
    {
        setObjectName(QStringLiteral("workloadLink"));
        setCheckable(true);
        setAutoExclusive(true);
        setChecked(isLast);
        setAccessibleName(safeText(m_link.object + u' ' + m_link.status));
        setToolTip(safeToolTip(m_link.object));
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    }

    QSize sizeHint() const override { return {4 * fontMetrics().height(), 7 * fontMetrics().height()}; }

protected:
    void paintEvent(QPaintEvent *) override
    {
        const DesignTokens colors = tokens();
        const int line = fontMetrics().height();
        const QRect tile(width() / 2 - line, line / 2, 2 * line, 2 * line);
        const QColor color = m_isLast ? colors.iconOf(Health::Failed) : colors.mutedText;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(colors.stroke, 1.5));
        const QPoint tip(tile.left() - kSpaceXs - 1, tile.center().y());
        painter.drawLine(m_isFirst ? tile.center().x() : 0, tip.y(), m_isLast ? tile.center().x() : width(),
                         tip.y());
        if (!m_isFirst) {
            painter.setBrush(colors.stroke);
            painter.drawPolygon(QPolygon{tip, tip + QPoint(-5, -3), tip + QPoint(-5, 3)});
        }
        if (isChecked()) {
            painter.setPen(QPen(colors.accent, hasFocus() ? 3 : 1.5));
            painter.setBrush(Qt::NoBrush);
            painter.drawRoundedRect(tile.adjusted(-3, -3, 3, 3), 11, 11);
        }
        painter.setPen(QPen(color, 1.2));
        painter.setBrush(m_isLast ? color : colors.panel);
        painter.drawRoundedRect(tile, 9, 9);
        painter.drawPixmap(
            tile.topLeft() + QPoint(line / 2, line / 2),
            iconPixmap(m_link.icon, line, m_isLast ? colors.panel : color, devicePixelRatioF()));
        QRect row(kSpaceXs, tile.bottom() + kSpaceSm, width() - kSpaceSm, line + 2);
        const QColor text = m_isLast ? colors.textOf(Health::Failed) : colors.text;
        for (const auto &[words, role, pen] : {std::tuple(m_link.kind, FontRole::Strong, text),
                                               std::tuple(m_link.name, FontRole::Small, colors.mutedText),
                                               std::tuple(m_link.status, FontRole::Small, text)}) {
            painter.setFont(fontFor(role));
            painter.setPen(pen);
            painter.drawText(row, Qt::AlignCenter,
                             painter.fontMetrics().elidedText(safeText(words), Qt::ElideMiddle, row.width()));
            row.translate(0, row.height());
        }
    }

private:
    ReportedLink m_link;
    bool m_isFirst;
    bool m_isLast;
};

} // namespace

GroupPanel::GroupPanel(QWidget *parent)
    : Panel(parent),
      m_back(new QPushButton(this)),
      m_status(new Pill(this)),
      m_yaml(new QPushButton(this)),
      m_action(new QPushButton(this))
{
    setObjectName(QStringLiteral("workloadGroup"));
    m_yaml->setObjectName(QStringLiteral("workloadYaml"));
    m_action->setObjectName(QStringLiteral("workloadAction"));
    makePrimary(m_action);
    auto *top = rowLayout(kSpaceSm);
    top->setContentsMargins(kSpaceXl, kSpaceMd, kSpaceXl, 0);
    top->addWidget(m_back);
    top->addWidget(m_status);
    top->addStretch(1);
    top->addWidget(m_yaml);
    top->addWidget(m_action);
    body()->addLayout(top);
    m_content = addScrollingColumn(*body());

    connect(m_yaml, &QPushButton::clicked, this, [this] { emit yamlRequested(m_selected.object); });
    connect(m_action, &QPushButton::clicked, this, [this] {
        if (m_group.hasFix) {
            emit fixRequested(m_group.cause, m_group.node);
        } else if (m_group.machine.isEmpty()) {
            emit graphRequested();
        } else {
            emit sshRequested({m_group.machine});
        }
    });
}

TextLabel *GroupPanel::addLabel(QBoxLayout &layout, FontRole role, const QString &text)
{
    auto *label = new TextLabel(role, this);
    label->setText(safeText(text));
    label->setMuted(role == FontRole::Small);
    label->setMinimumWidth(1); // a long name must not widen the page
    layout.addWidget(label, layout.direction() == QBoxLayout::LeftToRight ? 1 : 0);
    return label;
}

void GroupPanel::setGroup(const ReportedGroup &group, int workload)
{
    m_group = group;
    setTextAndName(m_back, tr("Back"));
    m_back->setShortcut(Qt::Key_Escape); // a new text clears it
    setTextAndName(m_yaml, tr("View YAML"));
    setTextAndName(m_action,
                   group.hasFix                  ? tr("Review fix")
                       : group.machine.isEmpty() ? tr("Show in graph")
                                                 : tr("Add SSH access…"));
    m_action->setVisible(group.hasFix || !group.machine.isEmpty() || !group.explainedBy.isEmpty());
    m_status->setContent(group.isConfirmed ? PillTone::RootCause : PillTone::Amber,
                         !group.hasCause         ? tr("Cause not identified")
                             : group.isConfirmed ? tr("Root cause")
                                                 : tr("Likely cause"));
    discardWidgets(*m_content);
    addLabel(*m_content, FontRole::Title, group.title)->setObjectName(QStringLiteral("workloadCause"));
    if (!group.explainedBy.isEmpty()) {
        addLabel(*m_content, FontRole::Body, tr("It follows from another cause: %1").arg(group.explainedBy));
    }
    const QVector<ReportedLink> chain = group.workloads.value(workload).chain;
    m_selected = chain.value(chain.size() - 1);
    m_showsAll = true;
    addChain(chain);
    auto *evidence = new QFrame(this);
    makeCard(evidence);
    m_evidence = columnLayout(evidence, kSpaceXs, {kSpaceLg, kSpaceSm, kSpaceLg, kSpaceMd});
    m_content->addWidget(evidence);
    showEvidence();
    addSteps();
}

void GroupPanel::addChain(const QVector<ReportedLink> &chain)
{
    auto *frame = new QFrame(this);
    makeSunken(frame);
    auto *row = rowLayout(frame, 0, {kSpaceSm, kSpaceSm, kSpaceSm, 0});
    for (const ReportedLink &link : chain) {
        const bool isLast = &link == &chain.last();
        auto *button = new LinkButton(link, &link == &chain.first(), isLast, frame);
        row->addWidget(button, 1);
        connect(button, &QAbstractButton::clicked, this, [this, link, isLast] {
            m_selected = link;
            m_showsAll = isLast;
            showEvidence();
        });
    }
    m_content->addWidget(frame);
}

void GroupPanel::showEvidence()
{
    discardWidgets(*m_evidence);
    for (const Quote &quote : std::as_const(m_group.evidence)) {
        if (!m_showsAll && !quote.evidence.source.section.contains(m_selected.name)) {
            continue;
        }
        auto *heading = new QWidget(this);
        auto *row = rowLayout(heading, kSpaceSm);
        addLabel(*row, FontRole::Small, quote.place);
        auto *open = new QPushButton(heading);
        makeFlat(open);
        useIcon(open, QStringLiteral("external"));
        open->setAccessibleName(tr("Open the evidence"));
        open->setToolTip(open->accessibleName());
        connect(open, &QPushButton::clicked, this,
                [this, source = quote.evidence.source] { emit evidenceRequested(source); });
        row->addWidget(open);
        auto *lines = new FlowText(FontRole::Mono, this);
        lines->setPlainText(visibleLines(quote.lines.join(u'\n')));
        lines->setAccessibleName(safeText(quote.place));
        m_evidence->addWidget(heading);
        m_evidence->addWidget(lines);
    }
    if (m_evidence->isEmpty()) {
        addLabel(*m_evidence, FontRole::Small, tr("This object only leads to the cause."));
    }
}

void GroupPanel::addSteps()
{
    QVector<ReportedStep> steps = m_group.steps;
    steps.removeIf([](const ReportedStep &step) {
        return step.command.startsWith(u"gordianctl ");
    }); // the button does that
    if (!steps.isEmpty()) {
        addLabel(*m_content, FontRole::Strong, m_group.hasCause ? tr("Fix") : tr("Next check"));
    }
    for (const ReportedStep &step : std::as_const(steps)) {
        addLabel(*m_content, FontRole::Body,
                 m_group.hasCause ? step.text : tr("This shows %1.").arg(step.text));
        if (!step.command.isEmpty()) {
            auto *box = new CommandBox(this);
            box->setCommand(step.command);
            m_content->addWidget(box);
        }
        if (!step.risk.isEmpty()) {
            addLabel(*m_content, FontRole::Small, step.risk);
        }
    }
}

} // namespace gordian::ui
