// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "fixes/change/changeform.h"

#include "core/lists.h"
#include "core/text/join.h"
#include "core/text/sentences.h"
#include "fixes/change/changewords.h"
#include "remedy/changetext.h"
#include "remedy/resources/resource.h"
#include "session/investigation.h"
#include "shared/commandbox.h"
#include "shared/exacttext.h"
#include "shared/flowtext.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"
#include "shared/style/syntaxcolors.h"
#include "shared/summary.h"
#include "shared/textbox.h"

#include <QComboBox>
#include <QEvent>
#include <QLineEdit>
#include <QPushButton>

namespace gordian::ui {

using namespace Qt::StringLiterals;

namespace {

/// Its only value is that it exists.
bool isOnlyPresent(ObjectKind kind, Operation operation)
{
    return operation == Operation::Set
        && (kind == ObjectKind::Rule || kind == ObjectKind::Route || kind == ObjectKind::Module
            || kind == ObjectKind::Image);
}

/// Whether the node has exactly what an editor shows of it: no secret is left out, and no character marked.
bool isShownExactly(const QString &text)
{
    return !text.contains(u"withheld") && visibleLines(text) == text;
}

/// toPlainText() would turn no-break spaces into ordinary ones.
QString typedText(const QPlainTextEdit &box)
{
    return box.document()
        ->toRawText()
        .replace(QChar::ParagraphSeparator, QChar::LineFeed)
        .replace(QChar::LineSeparator, QChar::LineFeed);
}

} // namespace

ChangeForm::ChangeForm(const Investigation &investigation, const Language &language, Place place,
                       QWidget *parent)
    : QWidget(parent),
      m_investigation(investigation),
      m_language(language),
      m_place(place),
      m_where(makeMutedLabel(FontRole::Small, this)),
      m_name(new FlowText(FontRole::Title, this)),
      m_currentTitle(makeMutedLabel(FontRole::Small, this)),
      m_current(new FlowText(FontRole::Mono, this)),
      m_candidates(columnLayout(kSpaceSm)),
      m_operation(new QComboBox(this)),
      m_value(new QLineEdit(this)),
      m_mistake(new TextLabel(FontRole::Body, this)),
      m_oldText(new TextBox(this)),
      m_text(new TextBox(this)),
      m_obstacle(new TextLabel(FontRole::Body, this)),
      m_command(new CommandBox(this)),
      m_preview(new QPushButton(this)),
      m_colors(std::make_unique<SyntaxColors>(m_text->document()))
{
    buildUi();
    connect(m_operation, &QComboBox::activated, this, &ChangeForm::resetFields);
    connect(m_value, &QLineEdit::textChanged, this, &ChangeForm::showOutcome);
    connect(m_value, &QLineEdit::returnPressed, m_preview, &QPushButton::click);
    connect(m_oldText, &QPlainTextEdit::textChanged, this, &ChangeForm::showOutcome);
    connect(m_text, &QPlainTextEdit::textChanged, this, &ChangeForm::showOutcome);
    connect(m_preview, &QPushButton::clicked, this, [this] { emit previewRequested(typedChange()); });
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

// The highlighter changes the document when it is deleted.
ChangeForm::~ChangeForm()
{
    m_text->disconnect(this);
}

void ChangeForm::buildUi()
{
    constexpr int kTextLines = 12;
    constexpr int kOldTextLines = 5;
    setObjectName(u"changeForm"_s);
    m_name->setObjectName(u"changeName"_s);
    m_current->setObjectName(u"changeCurrent"_s);
    m_operation->setObjectName(u"changeOperation"_s);
    m_value->setObjectName(u"changeValue"_s);
    m_mistake->setObjectName(u"changeMistake"_s);
    m_oldText->setObjectName(u"changeOldText"_s);
    m_text->setObjectName(u"changeText"_s);
    m_command->setObjectName(u"changeCommand"_s);
    m_preview->setObjectName(u"previewChange"_s);
    m_operation->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    useFont(m_value, FontRole::Mono);
    for (const auto &[box, lines] : {std::pair{m_oldText, kOldTextLines}, {m_text, kTextLines}}) {
        useFont(box, FontRole::Mono);
        box->setTabChangesFocus(true);
        box->setLineWrapMode(QPlainTextEdit::NoWrap);
        box->setMinimumHeight(lines * box->fontMetrics().height());
    }
    m_oldText->setMaximumHeight(m_oldText->minimumHeight());
    m_colors->setPalette(palette());
    m_mistake->setHealthTone(Health::Failed);
    m_mistake->hide();
    for (TextLabel *label : {m_where, m_mistake}) {
        label->setMinimumWidth(1); // a long path must not widen the page
    }
    makePrimary(m_preview);
    auto *row = rowLayout(kSpaceSm);
    row->addWidget(m_operation);
    row->addWidget(m_value, 1);
    row->addStretch();
    auto *column = columnLayout(this, kSpaceSm);
    for (QWidget *part : QWidgetList{m_name, m_where, m_currentTitle, m_current}) {
        column->addWidget(part);
    }
    column->addLayout(m_candidates);
    column->addLayout(row);
    column->addWidget(m_mistake);
    column->addWidget(m_oldText);
    column->addWidget(m_text, 1);
    column->addWidget(m_obstacle);
    column->addWidget(m_command);
    column->addStretch();
    if (m_place == Place::Page) {
        row->addWidget(m_preview);
    }
}

void ChangeForm::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        m_colors->setPalette(palette());
    }
}

void ChangeForm::setEditor(const ChangeEditor &editor)
{
    const bool isSameObject = m_editor.draft == editor.draft;
    m_editor = editor;
    if (!isSameObject) {
        m_operation->clear();
        for (const Operation each : operationsOn(editor.draft.object.kind)) {
            m_operation->addItem(operationTitle(editor.draft.object.kind, each), int(each));
        }
        m_operation->setCurrentIndex(std::max(0, m_operation->findData(int(editor.draft.operation))));
        resetFields();
    }
    retranslate();
}

void ChangeForm::retarget(const QString &node, const ObjectRef &object)
{
    if (object.kind != m_editor.draft.object.kind || isEditedInPlace()) {
        setEditor({{node, object, operationsOn(object.kind).value(0)}, {}});
        return;
    }
    m_editor = {{node, object}, {}};
    showMistake({});
    retranslate();
}

void ChangeForm::showMistake(const QString &text)
{
    m_mistake->setText(text);
    m_mistake->setVisible(!text.isEmpty());
}

void ChangeForm::showCommand(const Change &change)
{
    m_command->setCommand(commandFor(change, m_investigation.currentCase()));
}

void ChangeForm::retranslate()
{
    for (int index = 0; index < m_operation->count(); ++index) {
        const auto each = Operation(m_operation->itemData(index).toInt());
        m_operation->setItemText(index, operationTitle(m_editor.draft.object.kind, each));
    }
    m_operation->setAccessibleName(tr("Operation"));
    m_value->setAccessibleName(tr("New value"));
    m_oldText->setAccessibleName(tr("Text to replace; it must occur exactly once"));
    m_oldText->setPlaceholderText(m_oldText->accessibleName());
    m_text->setAccessibleName(tr("New text"));
    m_text->setPlaceholderText(m_text->accessibleName());
    m_preview->setText(tr("&Preview…"));
    m_preview->setAccessibleName(tr("Preview the change"));
    showObject();
    showCandidates();
    showFields();
}

void ChangeForm::showObject()
{
    const Change &draft = m_editor.draft;
    m_name->setPlainText(visibleLines(draft.object.name));
    m_where->setText(safeText(dotSeparated({kindTitle(draft.object.kind), draft.object.in,
                                            nodeName(m_investigation.currentCase(), draft.node)})));
    m_currentTitle->setText(draft.current.isEmpty() ? tr("Current value: not set, or not collected")
                                                    : tr("Current value"));
    const bool hasValue = draft.container() != draft.object.name && !draft.object.name.isEmpty()
        && !isOnlyPresent(draft.object.kind, Operation::Set);
    m_current->setPlainText(hasValue ? visibleLines(draft.current) : QString());
    m_name->setVisible(m_place == Place::Page);
    m_where->setVisible(m_place == Place::Page);
    // A name that is being typed has not been looked up.
    m_currentTitle->setVisible(hasValue && (m_place == Place::Page || !draft.current.isEmpty()));
    m_current->setVisible(hasValue && !draft.current.isEmpty());
}

void ChangeForm::showCandidates()
{
    discardWidgets(*m_candidates);
    const bool canApply = unchangeableReason(m_investigation.currentCase(), m_editor.draft.node).isEmpty();
    for (const Change &candidate : std::as_const(m_editor.candidates)) {
        // The form itself begins with this one.
        if (candidate.object == m_editor.draft.object && candidate.operation == m_editor.draft.operation
            && !takesValue(candidate.operation)) {
            continue;
        }
        auto *card = new QFrame(this);
        makeSunken(card);
        auto *title = new FlowText(FontRole::Medium, card);
        title->setFocusPolicy(Qt::ClickFocus);
        title->setPlainText(visibleLines(titleOf(candidate).in(m_language.code())));
        TextLabel *source = makeMutedLabel(FontRole::Small, card);
        source->setText(safeText(withCapital(sourceOf(candidate).in(m_language.code()))));
        source->setMinimumWidth(1);
        auto *use = new QPushButton(canApply ? tr("Preview…") : tr("Show command"), card);
        use->setObjectName(u"useCandidate"_s);
        use->setAutoDefault(false);
        use->setAccessibleName(use->text() + u' ' + title->text());
        connect(use, &QPushButton::clicked, this, [this, candidate, canApply] {
            if (canApply) {
                emit previewRequested(candidate);
            } else {
                showCommand(candidate);
            }
        });
        auto *texts = columnLayout(0);
        texts->addWidget(title);
        texts->addWidget(source);
        auto *row = rowLayout(card, kSpaceSm, {kSpaceMd, kSpaceSm, kSpaceSm, kSpaceSm});
        row->addLayout(texts, 1);
        row->addWidget(use, 0, Qt::AlignVCenter);
        m_candidates->addWidget(card);
    }
    orderTabsByLayout(*this);
}

/// Most faults are a few characters, so an edit begins with what is there.
void ChangeForm::resetFields()
{
    const Change &draft = m_editor.draft;
    const bool startsWithCurrent = operation() == Operation::Set && !takesText()
        && valueHint(draft.object.kind, operation()).isEmpty() && isShownExactly(draft.current)
        && !draft.current.contains(u'\n');
    m_value->setText(startsWithCurrent ? draft.current : QString());
    m_oldText->clear();
    m_text->clear();
    m_colors->setDefinition(syntaxDefinition(
        draft.object.kind == ObjectKind::ApiObject ? u"yaml"_s : QString(), draft.object.name));
    m_text->setPlainText(isEditedInPlace() ? visibleLines(draft.current) : QString());
    showMistake({});
    showFields();
}

void ChangeForm::showFields()
{
    const ObjectKind kind = m_editor.draft.object.kind;
    m_value->setPlaceholderText(valueHint(kind, operation()));
    m_value->setVisible(takesValue(operation()) && !takesText() && !isOnlyPresent(kind, operation()));
    m_oldText->setVisible(operation() == Operation::Replace && !isEditedInPlace());
    m_text->setVisible(takesText());
    const QWidgetList fields{m_value, m_oldText, m_text};
    QWidget *const *first = findBy(fields, false, &QWidget::isHidden);
    setFocusProxy(first ? *first : m_operation);
    showOutcome();
}

void ChangeForm::showOutcome()
{
    const QString obstacle = unchangeableReason(m_investigation.currentCase(), m_editor.draft.node);
    const Change change = typedChange();
    const bool isUnedited = change.operation == Operation::Replace && change.value == change.current;
    m_preview->setEnabled(obstacle.isEmpty() && !change.object.name.isEmpty() && !isUnedited);
    m_obstacle->setText(obstacle);
    m_obstacle->setVisible(!obstacle.isEmpty());
    m_command->setVisible(!obstacle.isEmpty());
    if (!obstacle.isEmpty()) {
        Change example = change;
        example.current = isUnedited ? u"OLD"_s : change.current;
        const bool lacksValue = change.operation == Operation::Replace
            ? isUnedited
            : takesValue(change.operation) && change.value.isEmpty();
        example.value = lacksValue ? u"NEW"_s : change.value;
        showCommand(example);
    }
}

Operation ChangeForm::operation() const
{
    return Operation(m_operation->currentData().toInt());
}

bool ChangeForm::isEditedInPlace() const
{
    return operation() == Operation::Replace && !m_editor.draft.current.isEmpty();
}

bool ChangeForm::takesText() const
{
    const ObjectKind kind = m_editor.draft.object.kind;
    return operation() == Operation::Replace
        || (operation() == Operation::Set && (kind == ObjectKind::File || kind == ObjectKind::ApiObject));
}

Change ChangeForm::typedChange() const
{
    const Change &draft = m_editor.draft;
    Change change{draft.node, draft.object, operation()};
    change.value = isOnlyPresent(draft.object.kind, change.operation) ? QString(kPresent)
        : takesText()                                                 ? typedText(*m_text)
        : takesValue(change.operation)                                ? m_value->text().trimmed()
                                                                      : QString();
    if (change.operation != Operation::Replace) {
        return change;
    }
    // The whole old text guards against a copy that is stale, but only an exact one can be found on the node.
    change.current = isEditedInPlace() ? visibleLines(draft.current) : typedText(*m_oldText);
    return isShownExactly(draft.current) ? change : narrowed(change);
}

} // namespace gordian::ui
