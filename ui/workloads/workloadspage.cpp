// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "workloads/workloadspage.h"

#include "report/summary/caseformatter.h"
#include "session/investigation.h"
#include "shared/emptystate.h"
#include "shared/exacttext.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/lists/splitview.h"
#include "shared/onworker.h"
#include "shared/rowtable.h"
#include "shared/segmentedcontrol.h"
#include "shared/style/colors.h"
#include "shared/style/metrics.h"
#include "workloads/grouplist.h"
#include "workloads/grouppanel.h"

#include <QComboBox>
#include <QDialog>
#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSettings>
#include <QStackedWidget>

#include <algorithm>

namespace gordian::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int kObjectRole = Qt::UserRole;

struct WorkloadFilter {
    QString space; ///< empty: all
    QString text; ///< in lowercase

    bool accepts(const ObjectRow &row) const
    {
        return (space.isEmpty() || row.space == space) && row.searchText.contains(text);
    }
};

RowTable::Rows rowsPassing(const WorkloadFilter &filter, const QStringList &titles, QVector<ObjectRow> rows)
{
    rows.removeIf([&](const ObjectRow &row) { return !filter.accepts(row); });
    const auto describe = [rows](int row, int column, int role) -> QVariant {
        constexpr int kStatusColumn = 3; // of a pod; the reason of an event
        const ObjectRow &shown = rows.at(row);
        if (role == Qt::ForegroundRole && shown.isFailing && column == kStatusColumn) {
            return tokens().textOf(Health::Failed);
        }
        if (role == kObjectRole) {
            return shown.object;
        }
        return role == Qt::DisplayRole ? safeText(shown.cells.value(column)) : QVariant();
    };
    return {titles, rows.size(), describe};
}

/// The filter selects the affected pods, so a cause in another namespace stays.
QVector<ReportedGroup> groupsPassing(const WorkloadFilter &filter, QVector<ReportedGroup> groups,
                                     const QVector<ObjectRow> &pods)
{
    QSet<QString> passing;
    for (const ObjectRow &pod : pods) {
        if (pod.isFailing && filter.accepts(pod)) {
            passing.insert(pod.object);
        }
    }
    for (ReportedGroup &group : groups) {
        group.workloads.removeIf([&](const ReportedWorkload &each) {
            return !filter.accepts({{}, each.space, {}, each.name})
                && std::ranges::none_of(each.pods, [&](const QString &pod) { return passing.contains(pod); });
        });
    }
    groups.removeIf([](const ReportedGroup &group) { return group.workloads.isEmpty(); });
    return groups;
}

} // namespace

WorkloadsPage::WorkloadsPage(Investigation &investigation, Language &language, QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_header(new Panel(this)),
      m_banner(new QWidget(m_header)),
      m_bannerText(makeMutedLabel(FontRole::Small, m_banner)),
      m_addSsh(new QPushButton(m_banner)),
      m_closeBanner(new QPushButton(m_banner)),
      m_headline(new TextLabel(FontRole::Display, m_header)),
      m_coverage(makeMutedLabel(FontRole::Small, m_header)),
      m_retry(new QPushButton(m_header)),
      m_tabs(
          new SegmentedControl({u"workloadsByCause"_s, u"workloadsPods"_s, u"workloadsEvents"_s}, m_header)),
      m_namespace(new QComboBox(m_header)),
      m_search(new QLineEdit(m_header)),
      m_views(new QStackedWidget(this)),
      m_causes(new Panel(this)),
      m_list(new GroupList(m_causes)),
      m_others(makeMutedLabel(FontRole::Small, m_causes)),
      m_detail(new GroupPanel(this)),
      m_pods(new RowTable(this)),
      m_events(new RowTable(this)),
      m_empty(new EmptyState(u"cube"_s, this)),
      m_emptyAction(m_empty->addButton())
{
    setObjectName(u"workloadsPage"_s);
    buildBanner();
    buildHeader();
    buildViews();
    auto *column = columnLayout(this, kSpaceSm);
    column->addWidget(m_header);
    column->addWidget(m_views, 1);
    showContent();
    connect(&investigation, &Investigation::caseReplaced, this, [this] {
        m_summary = {};
        m_tables = {};
        m_search->clear();
        showContent();
        invalidate();
    });
    connect(&investigation, &Investigation::diagnosisChanged, this, &WorkloadsPage::invalidate);
    connect(&language, &Language::changed, this, &WorkloadsPage::invalidate);
}

void WorkloadsPage::buildBanner()
{
    m_banner->setObjectName(u"workloadsBanner"_s);
    m_addSsh->setObjectName(u"workloadsAddSsh"_s);
    makeFlat(m_addSsh);
    makeFlat(m_closeBanner);
    useIcon(m_closeBanner, u"close"_s);
    auto *row = rowLayout(m_banner, kSpaceSm);
    row->addWidget(m_bannerText, 1);
    row->addWidget(m_addSsh);
    row->addWidget(m_closeBanner);
    connect(m_addSsh, &QPushButton::clicked, this, [this] { emit sshRequested(m_tables.controlPlane); });
    connect(m_closeBanner, &QPushButton::clicked, this, [this] {
        QSettings().setValue(bannerKey(), true);
        m_banner->hide();
    });
}

void WorkloadsPage::buildHeader()
{
    m_headline->setObjectName(u"workloadsHeadline"_s);
    m_coverage->setObjectName(u"workloadsCoverage"_s);
    m_coverage->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_namespace->setObjectName(u"workloadsNamespace"_s);
    m_namespace->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_namespace->setMinimumContentsLength(20);
    m_search->setObjectName(u"workloadsFilter"_s);
    m_search->setClearButtonEnabled(true);
    auto *top = rowLayout(kSpaceSm);
    top->addWidget(m_headline, 2);
    top->addWidget(m_coverage, 1);
    top->addWidget(m_retry);
    auto *tools = rowLayout(kSpaceSm);
    tools->addWidget(m_tabs);
    tools->addStretch(1);
    tools->addWidget(m_namespace);
    tools->addWidget(m_search, 1);
    m_header->body()->setContentsMargins(kSpaceXl, kSpaceMd, kSpaceXl, kSpaceLg);
    m_header->body()->setSpacing(kSpaceSm);
    m_header->body()->addWidget(m_banner);
    m_header->body()->addLayout(top);
    m_header->body()->addLayout(tools);
    connect(m_retry, &QPushButton::clicked, this, &WorkloadsPage::retryRequested);
    connect(m_tabs, &SegmentedControl::currentChanged, this, &WorkloadsPage::applyFilter);
    connect(m_namespace, &QComboBox::currentIndexChanged, this, &WorkloadsPage::applyFilter);
    connect(m_search, &QLineEdit::textChanged, this, &WorkloadsPage::applyFilter);
}

void WorkloadsPage::buildViews()
{
    auto *footer = rowLayout(0);
    footer->setContentsMargins(kSpaceLg, kSpaceMd, kSpaceLg, kSpaceMd);
    footer->addWidget(m_others);
    m_causes->body()->addWidget(m_list, 1);
    m_causes->body()->addWidget(makeSeparator(m_causes));
    m_causes->body()->addLayout(footer);
    m_views->addWidget(new SplitView(m_causes, m_list, m_detail, m_detail->backButton(), m_views));
    m_pods->setColumnWidths({22, 0, 8, 26, 12, 20});
    m_events->setColumnWidths({19, 16, 30, 22, 0});
    for (RowTable *table : {m_pods, m_events}) {
        table->makeSortable();
        auto *panel = new Panel(m_views);
        panel->body()->addWidget(table);
        m_views->addWidget(panel);
        connect(table, &QTableView::activated, this,
                [this](const QModelIndex &index) { showYaml(index.data(kObjectRole).toString()); });
    }
    m_views->addWidget(m_empty);
    connect(m_list, &GroupList::selected, this,
            [this](int group, int workload) { m_detail->setGroup(m_shown.value(group), workload); });
    connect(m_detail, &GroupPanel::yamlRequested, this, &WorkloadsPage::showYaml);
    connect(m_detail, &GroupPanel::evidenceRequested, this, &WorkloadsPage::evidenceRequested);
    connect(m_detail, &GroupPanel::fixRequested, this, &WorkloadsPage::fixRequested);
    connect(m_detail, &GroupPanel::graphRequested, this, &WorkloadsPage::graphRequested);
    connect(m_detail, &GroupPanel::sshRequested, this, &WorkloadsPage::sshRequested);
    connect(m_emptyAction, &QPushButton::clicked, this, [this] {
        m_search->clear();
        m_namespace->setCurrentIndex(0);
        if (m_summary.headline.isEmpty()) {
            emit graphRequested();
        }
    });
}

void WorkloadsPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    compute();
}

void WorkloadsPage::invalidate()
{
    m_isStale = true;
    compute();
}

void WorkloadsPage::compute()
{
    if (!m_isStale || m_isComputing || !isVisible()) {
        return;
    }
    m_isStale = false;
    m_isComputing = true;
    const auto work = [source = m_investigation.currentCase(), diagnosis = m_investigation.diagnosis(),
                       knowledge = m_investigation.knowledge(), language = m_language.phrases().language()] {
        const ReportInput input{source, diagnosis, knowledge};
        const Phrases phrases(language);
        const CaseFormatter words(input, phrases);
        return std::pair(summarizeWorkloads(words, narrate(input, phrases)), tabulateObjects(words));
    };
    onWorker(this, work, [this](const std::pair<WorkloadSummary, ObjectTables> &content) {
        if (!m_isStale) {
            std::tie(m_summary, m_tables) = content;
            showContent();
        }
        m_isComputing = false;
        compute();
    });
}

/// Empty unless the objects were read through a kubeconfig.
QString WorkloadsPage::bannerKey() const
{
    const auto &covered = m_investigation.diagnosis().workloads;
    const NodeRecord *source = covered ? m_investigation.currentCase().node(covered->source) : nullptr;
    return source && source->api
        ? QString(u"workloads/bannerClosed/"_s + QString::fromLatin1(source->api->context.toUtf8().toHex()))
        : QString();
}

void WorkloadsPage::showContent()
{
    setAccessibleName(tr("Workloads"));
    m_header->setVisible(!m_summary.headline.isEmpty());
    m_banner->setVisible(!bannerKey().isEmpty() && !QSettings().value(bannerKey()).toBool());
    m_bannerText->setText(tr("Connected through a kubeconfig; add SSH access to check the nodes."));
    setTextAndName(m_addSsh, tr("Add SSH access…"));
    m_closeBanner->setAccessibleName(tr("Close"));
    m_headline->setText(m_summary.headline);
    m_coverage->setText(m_summary.coverage);
    m_coverage->setHealthTone(m_summary.isComplete ? Health::Unknown : Health::Degraded);
    setTextAndName(m_retry, tr("Retry"));
    m_retry->setVisible(!m_summary.isComplete);
    m_tabs->setTexts({tr("By cause"), tr("All pods"), tr("Events")});
    m_search->setPlaceholderText(tr("Filter by name, label, image or node"));
    m_search->setAccessibleName(m_search->placeholderText());
    m_causes->setTitle(tr("Causes"), tr("Most pods first"));
    m_list->setAccessibleName(tr("Causes"));
    m_pods->setAccessibleName(tr("All pods"));
    m_events->setAccessibleName(tr("Events"));
    m_others->setText(m_summary.others);
    const QSignalBlocker quiet(m_namespace);
    const QString kept = m_namespace->currentText();
    m_namespace->clear();
    m_namespace->addItems(QStringList{tr("All namespaces")} + m_tables.namespaces);
    m_namespace->setCurrentText(kept);
    m_namespace->setAccessibleName(tr("Namespace"));
    applyFilter();
}

void WorkloadsPage::applyFilter()
{
    const WorkloadFilter filter{m_namespace->currentIndex() > 0 ? m_namespace->currentText() : QString(),
                                m_search->text().trimmed().toLower()};
    bool hasRows = false;
    if (m_tabs->current() == 0) {
        m_shown = groupsPassing(filter, m_summary.groups, m_tables.pods);
        m_list->setGroups(m_shown);
        hasRows = !m_shown.isEmpty();
    } else {
        const bool isPods = m_tabs->current() == 1;
        RowTable *table = isPods ? m_pods : m_events;
        table->resetRows(isPods ? rowsPassing(filter, m_tables.podHeads, m_tables.pods)
                                : rowsPassing(filter, m_tables.eventHeads, m_tables.events));
        hasRows = table->model()->rowCount() > 0;
    }
    hasRows ? m_views->setCurrentIndex(m_tabs->current())
            : showEmptyState(!filter.space.isEmpty() || !filter.text.isEmpty());
}

void WorkloadsPage::showEmptyState(bool isFiltered)
{
    const bool hasObjects = !m_summary.headline.isEmpty();
    if (!hasObjects) {
        m_empty->setTexts(
            m_investigation.diagnosis().workloads || m_investigation.isBusy()
                ? tr("Reading the objects…")
                : tr("No API objects were read"),
            tr("This view needs an API server that answers, and a control plane node or a kubeconfig."));
    } else if (isFiltered) {
        m_empty->setTexts(tr("No matches"), {});
    } else {
        m_empty->setTexts(m_tabs->current() == 0 ? m_summary.headline : tr("Nothing to list"),
                          m_summary.others);
    }
    setTextAndName(m_emptyAction, hasObjects ? tr("Clear filters") : tr("Show in graph"));
    m_emptyAction->setVisible(isFiltered || !hasObjects);
    m_views->setCurrentWidget(m_empty);
}

void WorkloadsPage::showYaml(const QString &object)
{
    const QString yaml = m_tables.yamlOf(object);
    auto *dialog = new QDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(safeText(object));
    auto *note = makeMutedLabel(FontRole::Small, dialog);
    note->setText(yaml.isEmpty() ? tr("The case does not have this object.")
                                 : tr("The case keeps only these fields."));
    auto *text = new QPlainTextEdit(visibleLines(yaml), dialog);
    text->setObjectName(u"objectYaml"_s);
    text->setAccessibleName(dialog->windowTitle());
    text->setReadOnly(true);
    useFont(text, FontRole::Mono);
    auto *buttons = new QDialogButtonBox(dialog);
    buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto *column = columnLayout(dialog, kSpaceSm, {kSpaceLg, kSpaceLg, kSpaceLg, kSpaceLg});
    for (QWidget *part : QWidgetList{note, text, buttons}) {
        column->addWidget(part);
    }
    dialog->resize(kTextColumn, window()->height() * 3 / 4);
    dialog->show();
}

} // namespace gordian::ui
