// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The fields of a cluster's scheduled checks: how often, what is reported, and where. Owned by its dialog;
// GUI thread; `language` outlives it.

#include "session/clusters/clusterstore.h"

#include <QWidget>

class QComboBox;
class QLineEdit;
class QPushButton;

namespace gordian::ui {

class Language;
class TextLabel;

class ScheduleForm : public QWidget {
    Q_OBJECT

public:
    ScheduleForm(SavedCluster cluster, const QString &webhookUrl, const Language &language);

    CheckSchedule schedule() const;
    QString webhookUrl() const;

private:
    void addIntervals();
    void sendTest();
    void showResult(Health health, const QString &text);

    SavedCluster m_cluster;
    const Language &m_language;
    QComboBox *m_interval;
    QComboBox *m_level;
    QComboBox *m_channel;
    QLineEdit *m_url;
    QPushButton *m_test;
    TextLabel *m_result;
};

} // namespace gordian::ui
