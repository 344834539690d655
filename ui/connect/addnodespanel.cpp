// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/addnodespanel.h"

#include "connect/hostfield.h"
#include "connect/loginoptions.h"
#include "core/lists.h"
#include "shared/filedialogs.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/onworker.h"
#include "shared/style/icons.h"
#include "shared/style/metrics.h"

#include "inventory/inventory.h"
#include "inventory/sshcommand.h"
#include "transport/config/sshconfig.h"
#include "transport/config/sshline.h"

#include <QAccessible>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>

namespace gordian::ui {

namespace {

/// Most lines name no host, and one of them is too long to be a typo in an address.
bool looksLikeLog(const TypedNodes &typed)
{
    constexpr int kMinSpaces = 3;
    return typed.refused.size() > typed.nodes.size()
        && std::ranges::any_of(typed.refused, [](const TypedNodes::Refusal &refusal) {
               return refusal.line.simplified().count(u' ') >= kMinSpaces && !isSshCommand(refusal.line);
           });
}

} // namespace

AddNodesPanel::AddNodesPanel(Language &language, QWidget *parent)
    : QWidget(parent),
      m_language(language),
      m_field(new HostField(this)),
      m_text(m_field->editor()),
      m_connect(new QPushButton(this)),
      m_hint(makeMutedLabel(FontRole::Small, this)),
      m_problem(new TextLabel(FontRole::Body, this)),
      m_analyze(new QPushButton(this)),
      m_sshConfig(new QPushButton(this)),
      m_inventory(new QPushButton(this)),
      m_showOptions(new QPushButton(this)),
      m_sshMenu(new QMenu(this)),
      m_options(new LoginOptions(this))
{
    setObjectName(QStringLiteral("addNodes"));
    buildUi();
    connect(m_connect, &QPushButton::clicked, this, [this] { submit(Intent::Connect); });
    connect(m_field, &HostField::enterPressed, this, &AddNodesPanel::pressEnter);
    connect(m_text, &QPlainTextEdit::textChanged, this, &AddNodesPanel::previewInput);
    connect(m_analyze, &QPushButton::clicked, this,
            [this] { emit analysisRequested(m_text->toPlainText()); });
    connect(m_showOptions, &QPushButton::toggled, m_options, &QWidget::setVisible);
    connect(m_options, &LoginOptions::scriptRequested, this, &AddNodesPanel::scriptRequested);
    connect(m_sshConfig, &QPushButton::clicked, this,
            [this] { m_sshMenu->popup(m_sshConfig->mapToGlobal(m_sshConfig->rect().bottomLeft())); });
    connect(m_sshMenu, &QMenu::aboutToShow, this, &AddNodesPanel::fillSshConfigMenu);
    connect(m_inventory, &QPushButton::clicked, this, [this] {
        chooseFile(this, tr("Select an inventory"), tr("Inventory files (*)"),
                   [this](const QString &path) { addInventory(path); });
    });
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void AddNodesPanel::buildUi()
{
    m_problem->setHealthTone(Health::Failed);
    m_problem->setMinimumWidth(1); // a long word of input must not widen the page
    m_problem->setObjectName(QStringLiteral("hostError"));
    m_connect->setObjectName(QStringLiteral("connectButton"));
    m_analyze->setObjectName(QStringLiteral("analyzeInstead"));
    m_sshConfig->setObjectName(QStringLiteral("fromSshConfig"));
    m_inventory->setObjectName(QStringLiteral("importInventory"));
    m_showOptions->setObjectName(QStringLiteral("signInOptions"));
    m_showOptions->setCheckable(true);
    m_options->hide();

    auto *entry = rowLayout(kSpaceSm);
    entry->addWidget(m_field, 1);
    for (QPushButton *button : {m_connect, m_analyze}) {
        makePrimary(button);
        useIcon(button, QStringLiteral("arrow-right"));
        button->setLayoutDirection(Qt::RightToLeft); // the arrow follows the text
        button->setMinimumHeight(m_field->sizeHint().height());
        entry->addWidget(button, 0, Qt::AlignTop);
    }
    auto *links = rowLayout(0);
    links->addWidget(m_hint, 1);
    links->addWidget(m_problem, 1);
    for (QPushButton *link : {m_sshConfig, m_inventory, m_showOptions}) {
        makeFlat(link);
        useFont(link, FontRole::Small);
        links->addWidget(link, 0, Qt::AlignTop);
    }
    auto *column = columnLayout(this, kSpaceXs);
    column->addLayout(entry);
    column->addLayout(links);
    column->addWidget(m_options);
}

void AddNodesPanel::retranslate()
{
    m_text->setPlaceholderText(QStringLiteral("ssh -J bastion ubuntu@cp-1.example.org"));
    m_text->setAccessibleName(tr("Nodes, one user@host per line"));
    m_text->setAccessibleDescription(
        tr("Enter connects, Shift+Enter starts a new line, Ctrl+Enter adds without connecting"));
    m_connect->setText(tr("Conn&ect"));
    m_connect->setAccessibleName(tr("Connect and diagnose"));
    m_connect->setToolTip(m_text->accessibleDescription());
    m_analyze->setText(tr("Analy&ze"));
    m_analyze->setAccessibleName(tr("Analyze the pasted text"));
    m_showOptions->setText(tr("SSH &options"));
    m_showOptions->setAccessibleName(tr("SSH options"));
    m_showOptions->setAccessibleDescription(tr("Key file, jump hosts, privileges on the node"));
    m_sshConfig->setText(tr("From SS&H config"));
    m_sshConfig->setAccessibleName(tr("Add a node from the SSH config"));
    m_sshMenu->setAccessibleName(tr("Hosts in the SSH config"));
    m_inventory->setText(tr("&Import inventory"));
    m_inventory->setAccessibleName(tr("Add nodes from an inventory"));
    m_inventory->setToolTip(tr("Ansible inventory, kubeconfig or host list"));
    previewInput();
}

ShellPrivileges AddNodesPanel::privileges() const
{
    return m_options->privileges();
}

void AddNodesPanel::setPrivileges(ShellPrivileges privileges)
{
    m_options->setPrivileges(privileges);
}

void AddNodesPanel::setText(const QString &text)
{
    m_text->setPlainText(text);
}

void AddNodesPanel::focusText()
{
    m_text->setFocus();
}

void AddNodesPanel::addInventory(const QString &path)
{
    onWorker(
        this, [path] { return nodesFromFile(path); },
        [this](const Result<NodeList> &found) { offer(found); });
}

// As in a shell, a trailing backslash continues a line.
void AddNodesPanel::pressEnter(Qt::KeyboardModifiers modifiers)
{
    const QString typed = m_text->toPlainText();
    if (modifiers.testFlag(Qt::ShiftModifier) || typed.endsWith(u'\\')) {
        m_text->insertPlainText(QStringLiteral("\n"));
    } else if (modifiers.testFlag(Qt::ControlModifier)) {
        submit(Intent::Extend);
    } else {
        submit(Intent::Connect);
    }
}

void AddNodesPanel::submit(Intent intent)
{
    if (!m_analyze->isHidden()) {
        m_analyze->click();
        return;
    }
    const TypedNodes typed = nodesFromTyped(m_text->toPlainText());
    if (typed.nodes.isEmpty() && typed.refused.isEmpty() && m_hasNodes && intent == Intent::Connect) {
        emit connectRequested();
        return;
    }
    if (typed.nodes.isEmpty()) {
        reportProblem(typed.refused.isEmpty()
                          ? tr("Enter a hostname or IP address, such as root@192.168.124.8.")
                          : m_language.phrases().error(typed.refused.first().why));
        m_text->setFocus();
        return;
    }
    offer(NodeList{typed.nodes, {}}, intent);
    const QStringList left = mapped(typed.refused, &TypedNodes::Refusal::line);
    m_text->setPlainText(left.join(u'\n'));
    if (!left.isEmpty()) {
        reportProblem(tr("%n line(s) not added. %1", nullptr, int(left.size()))
                          .arg(m_language.phrases().error(typed.refused.first().why)));
    }
    if (intent == Intent::Connect) {
        emit connectRequested();
    }
}

void AddNodesPanel::reportProblem(const QString &text)
{
    m_problem->setText(safeText(text));
    m_problem->setVisible(!text.isEmpty());
    m_hint->setVisible(text.isEmpty());
    m_field->setInvalid(!text.isEmpty());
    if (!text.isEmpty()) {
        QAccessibleEvent alert(m_problem, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
    }
}

void AddNodesPanel::previewInput()
{
    constexpr qsizetype kMaxParsed = 16 * 1024; // on every keystroke
    const QString text = m_text->toPlainText();
    const TypedNodes typed = nodesFromTyped(text.left(kMaxParsed));
    const bool isLog = looksLikeLog(typed);
    m_field->showParsed(isLog || text.size() > kMaxParsed ? QVector<Node>() : typed.nodes);
    m_connect->setVisible(!isLog);
    m_analyze->setVisible(isLog);
    m_hint->setText(isLog ? tr("This looks like a log. Press Enter to analyze it without connecting.")
                          : tr("user@host or a full ssh command. Other nodes are discovered."));
    reportProblem({});
}

void AddNodesPanel::offer(const Result<NodeList> &found, Intent intent)
{
    if (!found) {
        reportProblem(m_language.phrases().error(found.error()));
        return;
    }
    NodeList named = *found;
    applyOptions(named.nodes);
    const NodeList list = filteredNodes(named, SshSettings());
    if (list.nodes.isEmpty() && list.leftOut.isEmpty()) {
        reportProblem(tr("No nodes found."));
        return;
    }
    reportProblem({});
    if (!list.nodes.isEmpty()) {
        emit nodesEntered(list.nodes, intent);
        showConfigNotes();
    }
    printSkippedHosts(list.leftOut);
}

void AddNodesPanel::printSkippedHosts(const QVector<SkippedHost> &all)
{
    if (all.isEmpty()) {
        return;
    }
    emit noticePosted([this, all] {
        constexpr qsizetype kMax = 6;
        QStringList reasons = mapped(all.mid(0, kMax), [&](const SkippedHost &left) {
            return safeText(m_language.phrases().leftOut(left));
        });
        if (all.size() > kMax) {
            reasons.append(tr("and %1 more").arg(all.size() - kMax));
        }
        return tr("Skipped: %1.").arg(reasons.join(QStringLiteral("; ")));
    });
}

// Unsupported ssh config options explain why ssh can reach a host that Gordian cannot.
void AddNodesPanel::showConfigNotes()
{
    const auto read = [] {
        const auto config = SshConfig::read({expandHome(QStringLiteral("~/.ssh/config"))});
        return config ? config->notes() : QVector<SshConfigNote>();
    };
    onWorker(this, read, [this](const QVector<SshConfigNote> &notes) {
        const auto notice = [notes] {
            constexpr int kMax = 3;
            QStringList places;
            for (const SshConfigNote &note : notes.mid(0, kMax)) {
                places.append(tr("%1, line %2: %3").arg(note.file).arg(note.line).arg(safeText(note.text)));
            }
            return tr("Some SSH config settings are not applied (%1). If a node is unreachable, "
                      "enter its address, user and jump hosts manually.")
                .arg(places.join(QStringLiteral("; ")));
        };
        if (!notes.isEmpty() && notice() != m_shownNotes) {
            m_shownNotes = notice();
            emit noticePosted(notice);
        }
    });
}

void AddNodesPanel::applyOptions(QVector<Node> &nodes) const
{
    for (Node &node : nodes) {
        if (node.identityFile.isEmpty()) {
            node.identityFile = m_options->identityFile();
        }
        if (!hasProxyRoute(node)) {
            node.jumps = m_options->jumps();
        }
    }
}

void AddNodesPanel::fillSshConfigMenu()
{
    m_sshMenu->clear();
    const auto found = nodesFromSshConfig(QString()).transform(
        [](const NodeList &all) { return filteredNodes(all, SshSettings()).nodes; });
    if (!found || found->isEmpty()) {
        auto *none = m_sshMenu->addAction(found ? tr("No hosts in the SSH config")
                                                : m_language.phrases().error(found.error()));
        none->setEnabled(false);
        return;
    }
    constexpr int kMax = 40;
    for (const Node &node : found->mid(0, kMax)) {
        const QString shown = safeText(node.name.isEmpty() ? node.endpoint.display() : node.name);
        connect(m_sshMenu->addAction(shown), &QAction::triggered, this, [this, node] {
            offer(NodeList{{node}, {}});
        });
    }
    if (found->size() > 1) {
        m_sshMenu->addSeparator();
        connect(m_sshMenu->addAction(tr("Add all (%n)", nullptr, int(found->size()))), &QAction::triggered,
                this, [this, all = *found] {
                    offer(NodeList{all, {}});
                });
    }
}

} // namespace gordian::ui
