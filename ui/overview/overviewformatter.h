// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Turns a cluster overview into tables in the UI language. Refers to both arguments of its constructor; GUI
// thread.

#include "overview/overview.h"
#include "overview/tablecontent.h"
#include "report/phrases.h"

#include <QCoreApplication>
#include <QLocale>

namespace gordian::ui {

class OverviewFormatter {
    Q_DECLARE_TR_FUNCTIONS(OverviewFormatter)

public:
    OverviewFormatter(const ClusterOverview &overview, const Phrases &phrases);

    TableContent nodes() const; ///< the least healthy first
    TableContent datastore() const;
    TableContent certificates() const;
    TableContent drift(bool withIdentical) const;
    TableContent changes(const std::optional<ClusterSnapshot> &baseline,
                         const KnowledgeBase &knowledge) const;

private:
    TableSpan status(const NodeOverview &node) const;
    static TableCell memberRole(MemberRole role);
    static TableSpan timeLeft(const CertificateExpiry &certificate);
    static void addChangeColumn(TableContent &table);
    QString idOfNode(const QString &name) const;
    QHash<QString, ObjectRef> objectsOf(const QVector<ComparedSetting> &settings) const;
    static TableRow settingRow(const ComparedSetting &setting);
    static QString uptime(qint64 seconds);
    static QString nodeList(const QStringList &names);
    static QString settingValue(const QString &value);

    const ClusterOverview &m_overview;
    const Phrases &m_phrases;
    QLocale m_locale;
};

} // namespace gordian::ui
