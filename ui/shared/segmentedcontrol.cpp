// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "shared/segmentedcontrol.h"

#include "shared/layouts.h"
#include "shared/style/theme.h"

#include <QToolButton>

namespace gordian::ui {

SegmentedControl::SegmentedControl(const QStringList &objectNames, QWidget *parent) : QFrame(parent)
{
    setProperty("segments", true);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    auto *row = rowLayout(this, 0, {2, 2, 2, 2});
    for (const QString &name : objectNames) {
        auto *button = new QToolButton(this);
        button->setObjectName(name);
        button->setProperty("segment", true);
        button->setCheckable(true);
        useFont(button, FontRole::Small);
        m_group.addButton(button, row->count());
        row->addWidget(button);
    }
    setCurrent(0);
    connect(&m_group, &QButtonGroup::idToggled, this, [this](int index, bool checked) {
        if (checked) {
            emit currentChanged(index);
        }
    });
}

void SegmentedControl::setTexts(const QStringList &texts)
{
    for (int index = 0; index < texts.size(); ++index) {
        m_group.button(index)->setText(texts.at(index));
        m_group.button(index)->setAccessibleName(texts.at(index));
    }
}

void SegmentedControl::setCurrent(int index)
{
    m_group.button(index)->setChecked(true);
}

} // namespace gordian::ui
