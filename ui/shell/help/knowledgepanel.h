// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The knowledge base: loaded packs with their counts, and every error in the rejected ones. Non-modal. Owned
// by the main window; GUI thread.

#include "pluginhost/pluginhost.h"
#include "report/phrases.h"

#include <QDialog>

class QVBoxLayout;

namespace gordian::ui {

class KnowledgePanel : public QDialog {
    Q_OBJECT

public:
    /// `plugins` outlives the panel, which also lets the user approve the commands of their packs.
    KnowledgePanel(const PluginHost &plugins, const Phrases &phrases, QWidget *parent);

private:
    void addPacks(QVBoxLayout *column, const PluginHost &plugins);
    void addFailures(QVBoxLayout *column, const PluginHost &plugins, const Phrases &phrases);
    void addReview(QVBoxLayout *column, const PackApprovals &approvals, const Phrases &phrases);
    void addDirectory(QVBoxLayout *column);
};

} // namespace gordian::ui
