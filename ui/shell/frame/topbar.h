// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The top of the window: logo, cluster, wizard, search and menu. Owned by the window frame; GUI thread; the
// actions outlive it.

#include "shell/frame/framebuttons.h"

namespace gordian::ui {

class TextLabel;
class WindowActions;

class TopBar : public QWidget {
    Q_OBJECT

public:
    TopBar(const WindowActions &actions, QWidget *parent);

    void setState(const FrameState &state);
    void setPage(Page page);
    /// The logo is centered above a rail of this width.
    void setRailWidth(int width);
    const QWidget &clusterButton() const { return *m_cluster; }

protected:
    bool event(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void updateBreadcrumb();

    QWidget *m_logo; ///< reserves the space
    TextLabel *m_product;
    FrameButton *m_clusters;
    TextLabel *m_slash;
    ClusterButton *m_cluster;
    std::array<StepButton *, kStepCount> m_steps{};
    FrameButton *m_save = nullptr;
    SearchButton *m_search = nullptr;
    FrameButton *m_menu = nullptr;
    const WindowActions &m_actions;
};

} // namespace gordian::ui
