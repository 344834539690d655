// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The top of the Overview page: the verdict and the main components. Owned by the page; GUI thread.

#include "overview/overview.h"
#include "report/summary/componentstate.h"
#include "report/summary/narrative.h"
#include "shared/panel.h"

class QPushButton;

namespace gordian::ui {

class ComponentStrip;
class HealthBadge;
class Pill;

class OverviewHeader : public Panel {
    Q_OBJECT

public:
    explicit OverviewHeader(QWidget *parent);

    void setContent(const Narrative &narrative, const QVector<ComponentCard> &cards, int unlinkedCards,
                    bool isDemoCase);

signals:
    void componentRequested(const QString &node, const QString &component);
    void exportRequested();

private:
    HealthBadge *m_badge;
    TextLabel *m_headline;
    TextLabel *m_summary;
    Pill *m_demo;
    QPushButton *m_export;
    ComponentStrip *m_strip;
};

} // namespace gordian::ui
