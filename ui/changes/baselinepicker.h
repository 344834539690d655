// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// Chooses what the case is compared with: the last healthy check, another check, or a case file. Owned by its
// parent; GUI thread; its arguments outlive it.

#include "core/result.h"

#include <QComboBox>

namespace gordian {
class ClusterTracker;
class Investigation;
} // namespace gordian

namespace gordian::ui {

class Language;

class BaselinePicker : public QComboBox {
    Q_OBJECT

public:
    BaselinePicker(Investigation &investigation, ClusterTracker &tracker, const Language &language,
                   QWidget *parent);

    void refresh();
    void openCase(const QString &path);

signals:
    void failed(const gordian::Error &error);

private:
    void choose(int index);

    Investigation &m_investigation;
    ClusterTracker &m_tracker;
    const Language &m_language;
};

} // namespace gordian::ui
