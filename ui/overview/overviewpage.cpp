// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "overview/overviewpage.h"

#include "demo/demonode.h"
#include "demo/recordeddemos.h"
#include "overview/overviewformatter.h"
#include "overview/overviewheader.h"
#include "overview/tablepanel.h"
#include "session/investigation.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/onworker.h"
#include "shared/segmentedcontrol.h"
#include "shared/style/metrics.h"

#include <QGridLayout>
#include <QProgressBar>
#include <QPushButton>

#include <algorithm>

namespace gordian::ui {

namespace {

struct PageContent {
    QString caseId;
    ClusterOverview overview;
    Narrative narrative;
    QVector<ComponentCard> cards;
    int unlinkedCards = 0;
    bool isDemo = false;
};

/// Makes the member table and the summary card agree: members take the state of their cards, and those on
/// unchecked nodes count as not checked.
void alignMembers(DatastoreOverview &datastore, QVector<ComponentCard> &cards)
{
    QVector<ComponentCard> instances = cards;
    instances.removeIf([&](const ComponentCard &card) { return card.component != datastore.component; });
    if (instances.isEmpty()) {
        return;
    }
    for (DatastoreMember &member : datastore.members) {
        const auto card = std::ranges::find(instances, member.node, &ComponentCard::node);
        member.health = card == instances.end() ? member.health : healthOf(card->state);
        if (member.health != Health::Healthy) {
            datastore.toleratedFailures.reset();
        }
    }
    for (qsizetype i = instances.size(); i < datastore.members.size(); ++i) {
        cards.emplace_back(instances.first()).state = ComponentState::NotChecked;
    }
}

/// An unreachable node has no cards for its control plane components. They count as not checked.
void addUnreachableReplicas(const ClusterOverview &overview, QVector<ComponentCard> &cards)
{
    QStringList unreachable;
    qsizetype byRole = 0;
    for (const NodeOverview &node : overview.nodes) {
        if (node.isUnreachable && node.role != NodeRole::Worker) {
            unreachable << node.id;
            byRole += node.role == NodeRole::ControlPlane ? 1 : 0;
        }
    }
    const qsizetype byMembership =
        std::ranges::count(overview.datastore.members, QString(), &DatastoreMember::node);
    for (const QString &component : overview.components) {
        const qsizetype missing = std::clamp(byMembership, byRole, unreachable.size())
            - std::ranges::count_if(cards, [&](const ComponentCard &card) {
                                      return card.component == component && unreachable.contains(card.node);
                                  });
        const auto known = std::ranges::find(cards, component, &ComponentCard::component);
        if (missing > 0 && known != cards.end() && !known->node.isEmpty()
            && component != overview.datastore.component) {
            ComponentCard replica = *known;
            replica.state = ComponentState::NotChecked;
            cards.insert(cards.size(), missing, replica);
        }
    }
}

/// The component in the worst state, if the `listed` ones would not show that state.
QStringList worstUnlisted(const QVector<ComponentCard> &cards, const QStringList &listed)
{
    const auto worst = std::ranges::min_element(cards, {}, [&](const ComponentCard &card) {
        return std::tuple(card.state, -card.step, !listed.contains(card.component));
    });
    return worst == cards.end() || worst->state > ComponentState::Degraded
            || listed.contains(worst->component)
        ? QStringList()
        : QStringList{worst->component};
}

PageContent pageContentOf(const ReportInput &input, const Phrases &phrases, bool isInProgress)
{
    const Case &source = input.investigated;
    PageContent content;
    content.caseId = source.id;
    content.overview = overviewOf(source, input.diagnosis, input.knowledge);
    content.narrative =
        narrate(input, phrases, isInProgress ? DiagnosisPhase::InProgress : DiagnosisPhase::Completed);
    const bool isPartial = isInProgress || content.narrative.situation == Situation::Stopped;
    auto cards =
        componentCards(isPartial ? withConfirmedCausesOnly(input.diagnosis) : input.diagnosis, phrases);
    alignMembers(content.overview.datastore, cards);
    addUnreachableReplicas(content.overview, cards);
    const QStringList extra = worstUnlisted(cards, content.overview.components);
    content.unlinkedCards = int(extra.size());
    content.cards = summaryCards(cards, extra + content.overview.components, phrases);
    content.isDemo = isRecordedDemo(source) || isDemo(source.nodes.value(0).node);
    return content;
}

} // namespace

OverviewPage::OverviewPage(Investigation &investigation, Language &language, QWidget *parent)
    : QScrollArea(parent),
      m_investigation(investigation),
      m_language(language),
      m_content(new QWidget(viewport())),
      m_grid(new QGridLayout(m_content)),
      m_header(new OverviewHeader(m_content)),
      m_nodes(addPanel(QStringLiteral("overviewNodes"), 10)),
      m_datastore(addPanel(QStringLiteral("overviewDatastore"), 7)),
      m_certificates(addPanel(QStringLiteral("overviewCertificates"), 8)),
      m_drift(addPanel(QStringLiteral("overviewDrift"), 4))
{
    setObjectName(QStringLiteral("overviewPage"));
    setFrameShape(NoFrame);
    setAccessibleName(tr("Overview"));
    setWidgetResizable(true);
    m_grid->setContentsMargins({});
    m_grid->setSpacing(kSpaceSm);
    addQuota();
    addDriftControls();
    m_snapshots = addMaintenanceLink(m_datastore);
    m_renewal = addMaintenanceLink(m_certificates);
    setTabOrder(m_nodes->table(), m_snapshots);
    setTabOrder(m_datastore->table(), m_renewal);
    arrange();
    setWidget(m_content);
    m_content->setAutoFillBackground(false);
    m_content->hide();

    connect(m_header, &OverviewHeader::componentRequested, this, &OverviewPage::componentRequested);
    connect(m_header, &OverviewHeader::exportRequested, this, &OverviewPage::exportRequested);
    connect(&investigation, &Investigation::caseReplaced, m_content, &QWidget::hide);
    connect(&investigation, &Investigation::caseReplaced, this, &OverviewPage::invalidate);
    connect(&investigation, &Investigation::diagnosisChanged, this, &OverviewPage::invalidate);
    connect(&investigation, &Investigation::nodesChanged, this, &OverviewPage::invalidate);
    connect(&investigation, &Investigation::collectingChanged, this, &OverviewPage::invalidate);
    connect(&language, &Language::changed, this, &OverviewPage::invalidate);
}

TablePanel *OverviewPage::addPanel(const QString &name, int visibleRows)
{
    auto *panel = new TablePanel(name, visibleRows, m_content);
    connect(panel, &TablePanel::rowOpened, this, [this](const TableRow &row) {
        if (!row.source.isNull()) {
            emit evidenceRequested(row.source);
        } else if (!row.node.isEmpty()) {
            emit componentRequested(row.node, row.component);
        }
    });
    return panel;
}

void OverviewPage::addQuota()
{
    m_size = new TextLabel(FontRole::Figure);
    m_size->setWordWrap(false);
    m_quota = new TextLabel(FontRole::Small);
    m_quota->setMuted(true);
    m_quotaBar = new QProgressBar;
    m_quotaBar->setObjectName(QStringLiteral("overviewQuota"));
    m_quotaBar->setTextVisible(false);
    m_quotaBar->setFixedHeight(6);
    auto *grid = new QGridLayout;
    grid->setContentsMargins(kSpaceLg, kSpaceSm, kSpaceLg, kSpaceMd);
    grid->addWidget(m_size, 0, 0);
    grid->addWidget(m_quota, 0, 1);
    grid->addWidget(m_quotaBar, 1, 0, 1, 2);
    grid->setColumnStretch(1, 1);
    m_quotaFooter = m_datastore->addFooter(grid);
}

void OverviewPage::addDriftControls()
{
    m_driftMode =
        new SegmentedControl({QStringLiteral("driftBetweenNodes"), QStringLiteral("driftSinceLastCheck")});
    m_drift->addTool(m_driftMode);
    m_identical = new QPushButton;
    m_identical->setObjectName(QStringLiteral("driftIdentical"));
    makeFlush(m_identical);
    m_baselineTime = new TextLabel(FontRole::Small);
    m_baselineTime->setMuted(true);
    auto *row = new QHBoxLayout;
    row->setContentsMargins(kSpaceLg, 0, kSpaceLg, 0);
    row->addStrut(kSpaceXl);
    row->addWidget(m_identical, 0, Qt::AlignLeft);
    row->addWidget(m_baselineTime);
    m_driftFooter = m_drift->addFooter(row);
    setTabOrder(m_driftMode->findChildren<QAbstractButton *>().constLast(), m_drift->table());
    connect(m_drift, &TablePanel::actionChosen, this,
            [this](const TableRow &chosen) { emit editRequested(chosen.object, chosen.objectNode); });
    connect(m_driftMode, &SegmentedControl::currentChanged, this, &OverviewPage::showDrift);
    connect(m_identical, &QPushButton::clicked, this, [this] {
        m_showsIdentical = !m_showsIdentical;
        showDrift();
        RowTable *table = m_drift->table();
        table->doItemsLayout(); // updates the scroll range
        table->scrollTo(table->model()->index(int(m_overview.drift.different.size()), 0),
                        QAbstractItemView::PositionAtCenter);
    });
}

QPushButton *OverviewPage::addMaintenanceLink(TablePanel *panel)
{
    auto *link = new QPushButton;
    makeFlush(link);
    panel->addTool(link);
    connect(link, &QPushButton::clicked, this, &OverviewPage::maintenanceRequested);
    return link;
}

void OverviewPage::arrange()
{
    // Long node names need the whole width even in a large window. The margin is for frames and scroll bars.
    const int left = m_nodes->table()->sizeHint().width() + kSpaceLg;
    const int right =
        std::max(m_datastore->table()->sizeHint().width() + kSpaceLg, m_drift->minimumSizeHint().width());
    const int columns = window()->width() < kCompactWidth || left + right + kSpaceXl > width() ? 1 : 2;
    m_grid->setColumnMinimumWidth(0, columns == 1 ? 0 : left);
    m_grid->setColumnMinimumWidth(1, columns == 1 ? 0 : right);
    m_grid->removeWidget(m_header);
    m_grid->addWidget(m_header, 0, 0, 1, columns);
    int position = columns;
    for (TablePanel *panel : {m_nodes, m_datastore, m_certificates, m_drift}) {
        m_grid->removeWidget(panel);
        m_grid->addWidget(panel, position / columns, position % columns);
        ++position;
    }
    m_grid->setColumnStretch(0, 9);
    m_grid->setColumnStretch(1, columns == 1 ? 0 : 5);
    m_grid->setRowStretch(2, 1);
}

void OverviewPage::resizeEvent(QResizeEvent *event)
{
    arrange();
    QScrollArea::resizeEvent(event);
}

void OverviewPage::showEvent(QShowEvent *event)
{
    QScrollArea::showEvent(event);
    compute();
}

void OverviewPage::setBaseline(std::optional<ClusterSnapshot> baseline)
{
    m_baseline = std::move(baseline);
    invalidate();
}

void OverviewPage::invalidate()
{
    m_isStale = true;
    compute();
}

void OverviewPage::compute()
{
    if (!m_isStale || m_isComputing || !isVisible()) {
        return;
    }
    m_isStale = false;
    m_isComputing = true;
    const auto work = [source = m_investigation.currentCase(), diagnosis = m_investigation.diagnosis(),
                       knowledge = m_investigation.knowledge(), language = m_language.phrases().language(),
                       isInProgress = m_investigation.isBusy()] {
        return pageContentOf({source, diagnosis, knowledge}, Phrases(language), isInProgress);
    };
    onWorker(this, work, [this](const PageContent &content) {
        if (content.caseId == m_investigation.currentCase().id) {
            m_overview = content.overview;
            m_header->setContent(content.narrative, content.cards, content.unlinkedCards, content.isDemo);
            showTables();
            m_content->show();
            arrange();
        }
        m_isComputing = false;
        compute();
    });
}

void OverviewPage::showTables()
{
    const Phrases &phrases = m_language.phrases();
    const OverviewFormatter formatter(m_overview, phrases);
    setAccessibleName(tr("Overview"));
    m_nodes->setContent(formatter.nodes());
    m_datastore->setContent(formatter.datastore());
    m_certificates->setContent(formatter.certificates());
    setTextAndName(m_snapshots, tr("Snapshots"));
    m_snapshots->setVisible(!m_overview.datastore.members.isEmpty());
    setTextAndName(m_renewal, tr("Renewal"));
    m_renewal->setVisible(!m_overview.certificates.isEmpty());
    const DatastoreMember fullest = m_overview.datastore.fullest.value_or(DatastoreMember());
    m_quotaFooter->setVisible(fullest.bytes && fullest.quota);
    if (fullest.bytes && fullest.quota) {
        m_size->setText(phrases.bytes(*fullest.bytes));
        m_quota->setText(tr("of the %1 database quota").arg(phrases.bytes(*fullest.quota)));
        m_quotaBar->setValue(int(std::clamp<qint64>(100 * *fullest.bytes / *fullest.quota, 1, 100)));
        m_quotaBar->setAccessibleName(m_size->text() + u' ' + m_quota->text());
    }
    showDrift();
}

void OverviewPage::showDrift()
{
    const OverviewFormatter formatter(m_overview, m_language.phrases());
    const auto baseline = isHealthyDemo(m_investigation.currentCase()) ? healthyDemoBaseline() : m_baseline;
    const bool isBetweenNodes = m_driftMode->current() == 0;
    const int identical = int(m_overview.drift.identical.size());
    m_driftMode->setTexts({tr("Between nodes"), tr("Since last check")});
    m_drift->setContent(isBetweenNodes ? formatter.drift(m_showsIdentical)
                                       : formatter.changes(baseline, m_investigation.knowledge()));
    setTextAndName(m_identical,
                   m_showsIdentical ? tr("Hide identical settings")
                                    : tr("Show %n identical setting(s)", nullptr, identical));
    m_identical->setVisible(isBetweenNodes);
    m_baselineTime->setText(
        baseline ? tr("Compared with %1").arg(m_language.phrases().timePoint(baseline->time)) : QString());
    m_baselineTime->setVisible(!isBetweenNodes);
    m_driftFooter->setVisible(isBetweenNodes ? identical > 0 : baseline.has_value());
}

} // namespace gordian::ui
