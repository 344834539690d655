// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/frame/topbar.h"

#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/pill.h"
#include "shared/style/colors.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"
#include "shell/windowactions.h"

#include <QEvent>
#include <QMenu>
#include <QPainter>

namespace gordian::ui {

namespace {
constexpr int kLogoSide = 28;
constexpr int kArrowSide = 12;
constexpr std::array kStepNames{"step-connect", "step-collect", "step-diagnosis", "step-fix", "step-report"};
class SaveClusterButton : public FrameButton {
public:
    using FrameButton::FrameButton;
    QSize sizeHint() const override
    {
        return {pillSize(label(), QStringLiteral("add")).width() + kSpaceSm,
                FrameButton::sizeHint().height()};
    }

private:
    QString label() const { return isCompact() ? TopBar::tr("Save") : title(); }
    qreal radius() const override { return height() / 2.0 - 1; }
    void paintContent(QPainter &painter, const DesignTokens &) const override
    {
        paintPill(painter, rect().adjusted(3, 3, -3, -3), PillTone::Accent, label(), QStringLiteral("add"));
    }
};

} // namespace

TopBar::TopBar(const WindowActions &actions, QWidget *parent)
    : QWidget(parent),
      m_logo(new QWidget(this)),
      m_product(new TextLabel(FontRole::Title, this)),
      m_clusters(new FrameButton("allClusters", "", this)),
      m_slash(makeMutedLabel(FontRole::Body, this)),
      m_cluster(new ClusterButton(this)),
      m_actions(actions)
{
    setObjectName(QStringLiteral("topBar"));
    m_product->setText(QStringLiteral("Gordian"));
    m_product->setWordWrap(false);
    m_slash->setText(QStringLiteral("/"));
    m_slash->setWordWrap(false);
    auto *row = rowLayout(this, 0, {0, 10, kSpaceSm, 10});
    auto *left = new QHBoxLayout;
    row->addLayout(left, 1);
    for (QWidget *part : QWidgetList{m_logo, m_product, m_clusters, m_slash, m_cluster}) {
        left->addWidget(part);
    }
    left->addStretch();
    for (size_t step = 0; step < m_steps.size(); ++step) {
        m_steps.at(step) = new StepButton(kStepNames.at(step), int(step) + 1, this);
        connect(m_steps.at(step), &QAbstractButton::clicked, actions.pages.at(step), &QAction::trigger);
        row->addSpacing(step > 0 ? kArrowSide + kSpaceSm : 0);
        row->addWidget(m_steps.at(step));
    }
    m_save = new SaveClusterButton("saveClusterButton", "", this);
    m_save->hide();
    m_search = new SearchButton("searchButton", "search", this);
    m_menu = new FrameButton("menuButton", "menu", this);
    auto *right = new QHBoxLayout;
    row->addLayout(right, 1);
    right->setSpacing(kSpaceSm);
    right->addStretch();
    right->addWidget(m_save);
    right->addWidget(m_search);
    right->addWidget(m_menu);
    connect(m_clusters, &QAbstractButton::clicked, actions.pages.front(), &QAction::trigger);
    connect(m_cluster, &QAbstractButton::clicked, actions.nodes, &QAction::trigger);
    connect(m_save, &QAbstractButton::clicked, actions.saveCluster, &QAction::trigger);
    connect(actions.saveCluster, &QAction::enabledChanged, m_save, &QWidget::setVisible);
    connect(m_search, &QAbstractButton::clicked, actions.searchAll, &QAction::trigger);
    connect(m_menu, &QAbstractButton::clicked, actions.openMenu, &QAction::trigger);
    connect(actions.openMenu, &QAction::triggered, this, [this] {
        QMenu &menu = m_actions.mainMenu();
        menu.popup(m_menu->mapToGlobal(QPoint(m_menu->width() - menu.sizeHint().width(), m_menu->height())));
    });
}

void TopBar::setState(const FrameState &state)
{
    m_product->setVisible(state.name.isEmpty());
    m_cluster->setVisible(!state.name.isEmpty());
    updateBreadcrumb();
    m_clusters->setTitle(tr("Clusters"));
    m_cluster->setTitle(state.name, state.detail);
    m_cluster->setHealth(state.health);
    for (size_t step = 0; step < m_steps.size(); ++step) {
        m_steps.at(step)->setStep(m_actions.pages.at(step)->iconText(), state.steps.at(step));
    }
    m_save->setTitle(tr("Save cluster"),
                     m_actions.saveCluster->shortcut().toString(QKeySequence::NativeText));
    m_search->setTitle(tr("Search"), m_actions.searchAll->shortcut().toString(QKeySequence::NativeText));
    m_menu->setTitle(m_actions.openMenu->text(),
                     m_actions.openMenu->shortcut().toString(QKeySequence::NativeText));
    update();
}

// Not an exclusive group, in which Tab would reach only the checked button.
void TopBar::setPage(Page page)
{
    for (size_t step = 0; step < m_steps.size(); ++step) {
        m_steps.at(step)->setChecked(Page(step) == stepOf(page));
    }
}

void TopBar::updateBreadcrumb()
{
    for (QWidget *part : QWidgetList{m_clusters, m_slash}) {
        part->setVisible(!m_cluster->isHidden() && width() >= kCompactWidth);
    }
}

bool TopBar::event(QEvent *event)
{
    // Qt repaints only the children that a layout moves, not the arrows beside them.
    if (event->type() == QEvent::LayoutRequest) {
        update();
    }
    return QWidget::event(event);
}

void TopBar::resizeEvent(QResizeEvent *)
{
    updateBreadcrumb();
}

void TopBar::setRailWidth(int width)
{
    m_logo->setFixedWidth(width);
}

void TopBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.drawPixmap((m_logo->width() - kLogoSide) / 2, (height() - kLogoSide) / 2,
                       iconPixmap(QStringLiteral("gordian"), kLogoSide, {}, devicePixelRatioF()));
    const QPixmap arrow =
        iconPixmap(QStringLiteral("arrow-right"), kArrowSide, tokens().mutedText, devicePixelRatioF());
    for (size_t step = 1; step < m_steps.size(); ++step) {
        painter.drawPixmap(m_steps.at(step)->x() - kSpaceXs - kArrowSide, (height() - kArrowSide) / 2, arrow);
    }
}

} // namespace gordian::ui
