// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/change/changedialog.h"

#include "fixes/change/changeform.h"
#include "fixes/change/changewords.h"
#include "fixes/fixlayout.h"
#include "remedy/objectnames.h"
#include "remedy/remedy.h"
#include "remedy/resources/resource.h"
#include "session/investigation.h"
#include "shared/labels.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shared/summary.h"
#include "state/apifields.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace gordian::ui {

using namespace Qt::StringLiterals;

namespace {

bool isInContainer(ObjectKind kind)
{
    return kind == ObjectKind::Setting || kind == ObjectKind::Flag || kind == ObjectKind::ApiField;
}

} // namespace

ChangeDialog::ChangeDialog(const Investigation &investigation, const Language &language, QWidget *parent)
    : QDialog(parent),
      m_investigation(investigation),
      m_kind(new QComboBox(this)),
      m_node(new QComboBox(this)),
      m_name(new QLineEdit(this)),
      m_container(new QLineEdit(this)),
      m_lookUp(new QPushButton(tr("Look up"), this)),
      m_form(new ChangeForm(investigation, language, ChangeForm::Place::Dialog, this))
{
    constexpr QSize kSize(760, 580);
    setObjectName(u"changeDialog"_s);
    setWindowTitle(tr("Change an object"));
    setAttribute(Qt::WA_DeleteOnClose);
    auto *content = new QWidget;
    auto *rows = columnLayout(content, kSpaceMd, {kSpaceXl, kSpaceLg, kSpaceXl, 0});
    rows->addWidget(buildFields());
    rows->addWidget(makeSeparator(content));
    rows->addWidget(m_form, 1);
    QScrollArea *scroll = makeScrollArea(content, this);
    scroll->setFocusPolicy(Qt::NoFocus);
    auto *cancel = new QPushButton(this);
    setTextAndName(cancel, tr("Cancel"));
    auto *buttons = rowLayout(kSpaceSm);
    buttons->setContentsMargins(kSpaceXl, 0, kSpaceXl, kSpaceLg);
    buttons->addStretch();
    buttons->addWidget(cancel);
    buttons->addWidget(m_form->previewButton());
    auto *column = columnLayout(this, kSpaceMd);
    column->addWidget(scroll, 1);
    column->addLayout(buttons);
    // Enter looks up a name, and previews a value.
    for (QPushButton *button : findChildren<QPushButton *>()) {
        button->setAutoDefault(false);
    }
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(&investigation, &Investigation::caseReplaced, this, &QDialog::reject);
    connect(m_kind, &QComboBox::activated, this, [this] {
        if (!isInContainer(typedObject().kind) || m_container->isHidden()) {
            m_container->clear();
        }
        retarget();
    });
    connect(m_node, &QComboBox::activated, this, [this] { lookUp(typedObject(), chosenNode()); });
    connect(m_lookUp, &QPushButton::clicked, this, &ChangeDialog::lookUpTyped);
    for (QLineEdit *field : {m_name, m_container}) {
        connect(field, &QLineEdit::textEdited, this, &ChangeDialog::retarget);
        connect(field, &QLineEdit::returnPressed, this, &ChangeDialog::lookUpTyped);
    }
    resize(kSize);
    retarget();
}

QWidget *ChangeDialog::buildFields()
{
    for (const ObjectKind kind : changeableKinds()) {
        m_kind->addItem(kindTitle(kind), int(kind));
    }
    const Case &shown = m_investigation.currentCase();
    for (const NodeRecord &record : shown.nodes) {
        m_node->addItem(safeText(nodeName(shown, record.node.id)), record.node.id);
    }
    m_lookUp->setObjectName(u"lookUpObject"_s);
    m_lookUp->setAccessibleName(m_lookUp->text());
    m_lookUp->setToolTip(tr("Show its collected value, and the values that it could get."));
    auto *holder = new QWidget(this);
    m_fields = new QFormLayout(holder);
    m_fields->setContentsMargins({});
    const auto add = [this](QWidget *field, const QString &name, const QString &title) {
        field->setObjectName(name);
        field->setAccessibleName(title);
        m_fields->addRow(title, field);
    };
    add(m_kind, u"objectKind"_s, tr("Kind"));
    add(m_node, u"objectNode"_s, tr("Node"));
    add(m_container, u"objectContainer"_s, tr("File or API object"));
    m_name->setObjectName(u"objectName"_s);
    m_name->setAccessibleName(tr("Name"));
    auto *row = rowLayout(kSpaceSm);
    row->addWidget(m_name, 1);
    row->addWidget(m_lookUp);
    m_fields->addRow(m_name->accessibleName(), row);
    useFont(m_name, FontRole::Mono);
    useFont(m_container, FontRole::Mono);
    return holder;
}

void ChangeDialog::setEditor(const ChangeEditor &editor)
{
    const Change &draft = editor.draft;
    m_kind->setCurrentIndex(std::max(0, m_kind->findData(int(draft.object.kind))));
    m_node->setCurrentIndex(std::max(0, m_node->findData(draft.node)));
    m_name->setText(safeText(draft.object.name));
    m_container->setText(safeText(draft.object.in));
    showKind();
    m_form->setEditor(editor);
    orderTabsByLayout(*this);
}

bool ChangeDialog::lookUp(const ObjectRef &object, const QString &node)
{
    const auto found = object.name.isEmpty()
        ? std::nullopt
        : Remedies(m_investigation.currentCase(), m_investigation.diagnosis(), m_investigation.knowledge())
              .editorOf(object, node);
    if (found) {
        setEditor(*found);
        return true;
    }
    m_kind->setCurrentIndex(std::max(0, m_kind->findData(int(object.kind))));
    m_node->setCurrentIndex(std::max(0, m_node->findData(node)));
    m_name->setText(safeText(nameOfObjectAt(object.name)));
    m_container->setText(safeText(nameOfObjectAt(object.in)));
    retarget();
    return false;
}

void ChangeDialog::lookUpTyped()
{
    if (!lookUp(typedObject(), chosenNode())) {
        m_form->showMistake(tr("No such object was collected. You can still change it by its full name."));
    }
}

void ChangeDialog::showKind()
{
    const ObjectRef object = typedObject();
    m_name->setPlaceholderText(nameHint(object.kind));
    m_container->setPlaceholderText(object.kind == ObjectKind::ApiField ? nameHint(ObjectKind::ApiObject)
                                                                        : u"/var/lib/kubelet/config.yaml"_s);
    m_fields->setRowVisible(m_container, isInContainer(object.kind));
    m_node->setEnabled(!isOfApi(object));
}

void ChangeDialog::retarget()
{
    showKind();
    m_form->retarget(chosenNode(), typedObject());
    orderTabsByLayout(*this);
}

ObjectRef ChangeDialog::typedObject() const
{
    return {ObjectKind(m_kind->currentData().toInt()), m_name->text().trimmed(),
            m_container->text().trimmed()};
}

QString ChangeDialog::chosenNode() const
{
    return isOfApi(typedObject()) ? QString() : m_node->currentData().toString();
}

} // namespace gordian::ui
