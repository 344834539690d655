// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The contexts of the user's kubeconfig, on Home. Hidden if there are none. Owned by the Connect page; GUI
// thread.

#include "session/kubeconfigsource.h"

#include <QWidget>

class QGridLayout;

namespace gordian::ui {

class TextLabel;

class ContextsPanel : public QWidget {
    Q_OBJECT

public:
    explicit ContextsPanel(QWidget *parent);

signals:
    void chosen(const QString &context);

private:
    void refresh();

    TextLabel *m_title;
    QGridLayout *m_cards;
    QVector<KubeconfigContext> m_contexts;
};

} // namespace gordian::ui
