// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/nodeeditor.h"

#include "core/lists.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/style/metrics.h"

#include "inventory/hostlist.h"

#include <QFormLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>

namespace gordian::ui {

NodeEditor::NodeEditor(QWidget *parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("nodeEditor"));
    auto *form = new QFormLayout(this);
    form->setContentsMargins(0, kSpaceXs, 0, 0);
    form->setSpacing(kSpaceSm);
    for (size_t field = 0; field < FieldCount; ++field) {
        m_labels.at(field) = new QLabel(this);
        m_fields.at(field) = new QLineEdit(this);
        m_labels.at(field)->setBuddy(m_fields.at(field));
        form->addRow(m_labels.at(field), m_fields.at(field));
        connect(m_fields.at(field), &QLineEdit::returnPressed, this, &NodeEditor::accept);
    }
    m_problem = new TextLabel(FontRole::Body, this);
    m_problem->setHealthTone(Health::Failed);
    m_accept = new QPushButton(this);
    m_cancel = new QPushButton(this);
    makePrimary(m_accept);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_accept);
    buttons->addWidget(m_cancel);
    buttons->addStretch();
    form->addRow(m_problem);
    form->addRow(buttons);
    connect(m_accept, &QPushButton::clicked, this, &NodeEditor::accept);
    connect(m_cancel, &QPushButton::clicked, this, &NodeEditor::cancelled);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
    hide();
}

void NodeEditor::edit(const Node &node)
{
    m_node = node;
    const QStringList hops = mapped(node.jumps, &Endpoint::display);
    m_fields[Account]->setText(node.endpoint.user);
    m_fields[Address]->setText(Endpoint{{}, node.endpoint.host, node.endpoint.port}.display());
    m_fields[Key]->setText(node.identityFile);
    m_fields[Jumps]->setText(hops.join(QStringLiteral(", ")));
    m_problem->hide();
    show();
    m_fields[Account]->setFocus();
    m_fields[Account]->selectAll();
}

QString NodeEditor::typed(Field field) const
{
    return m_fields.at(field)->text().trimmed();
}

void NodeEditor::reportProblem(Field field, const QString &text)
{
    m_problem->setText(text);
    m_problem->show();
    m_fields.at(field)->setFocus();
}

void NodeEditor::accept()
{
    Node node = m_node;
    node.endpoint = parseEndpoint(typed(Address));
    if (!isHostName(node.endpoint.host)) {
        reportProblem(Address, tr("Invalid address. Use host or host:port."));
        return;
    }
    node.endpoint.user = node.endpoint.user.isEmpty() ? typed(Account) : node.endpoint.user;
    if (parseEndpoint(node.endpoint.display()) != node.endpoint) {
        reportProblem(Account, tr("Invalid username."));
        return;
    }
    node.identityFile = typed(Key);
    node.jumps.clear();
    for (const QString &hop : typed(Jumps).split(u',', Qt::SkipEmptyParts)) {
        node.jumps.append(parseEndpoint(hop));
        if (node.jumps.last().host.isEmpty()) {
            reportProblem(Jumps, tr("Enter jump hosts as [user@]host[:port], separated by commas."));
            return;
        }
    }
    emit changed(node);
}

void NodeEditor::retranslate()
{
    const std::array<QString, FieldCount> names{tr("&User"), tr("A&ddress"), tr("&Key file"),
                                                tr("&Jump hosts")};
    for (size_t field = 0; field < FieldCount; ++field) {
        m_labels.at(field)->setText(names.at(field));
        m_fields.at(field)->setAccessibleName(QString(names.at(field)).remove(u'&'));
        m_fields.at(field)->setPlaceholderText(field == Address ? QString() : tr("from ssh config"));
    }
    m_accept->setText(tr("&Save and connect"));
    m_accept->setAccessibleName(tr("Connect with these settings"));
    m_cancel->setText(tr("Back"));
    m_cancel->setAccessibleName(tr("Back without saving"));
}

void NodeEditor::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape) {
        emit cancelled();
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace gordian::ui
