// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "connect/demomenu.h"

#include "demo/recordeddemos.h"
#include "shared/style/healthstyle.h"

namespace gordian::ui {

namespace {

constexpr struct {
    const char *name; ///< null: the demo node
    Health health;
    const char *title;
} kDemos[] = {
    {nullptr, Health::Failed, QT_TRANSLATE_NOOP("gordian::ui::DemoMenu", "&Broken control plane")},
    {"certificates", Health::Failed, QT_TRANSLATE_NOOP("gordian::ui::DemoMenu", "Expired &certificates")},
    {"vxlan", Health::Failed, QT_TRANSLATE_NOOP("gordian::ui::DemoMenu", "Dropped &VXLAN packets")},
    {"bad-edit", Health::Failed,
     QT_TRANSLATE_NOOP("gordian::ui::DemoMenu", "A bad &edit, with its baseline")},
    {"workloads", Health::Failed, QT_TRANSLATE_NOOP("gordian::ui::DemoMenu", "Failing &workloads")},
    {"quorum", Health::Failed, QT_TRANSLATE_NOOP("gordian::ui::DemoMenu", "Lost etcd &quorum")},
    {"upgrade", Health::Degraded, QT_TRANSLATE_NOOP("gordian::ui::DemoMenu", "&Upgrade check: no-go")},
    {"healthy", Health::Healthy, QT_TRANSLATE_NOOP("gordian::ui::DemoMenu", "&Healthy multi-node cluster")},
};

} // namespace

DemoMenu::DemoMenu(QWidget *parent) : QMenu(parent)
{
    for (const auto &demo : kDemos) {
        addAction(healthIcon(demo.health, {}), QString(), this, [this, name = demo.name] {
            name ? emit caseRequested(recordedDemoCase(QLatin1String(name))) : emit nodeRequested();
        });
    }
    retranslate();
}

void DemoMenu::retranslate()
{
    setTitle(tr("Demo &recordings"));
    setAccessibleName(menuAction()->iconText());
    for (size_t i = 0; i < std::size(kDemos); ++i) {
        actions().at(qsizetype(i))->setText(tr(kDemos[i].title));
    }
}

} // namespace gordian::ui
