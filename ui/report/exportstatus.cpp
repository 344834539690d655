// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "report/exportstatus.h"

#include "shared/keptfile.h"
#include "shared/labels.h"
#include "shared/language.h"
#include "shared/layouts.h"
#include "shared/style/metrics.h"

#include <QDesktopServices>
#include <QFileInfo>
#include <QProgressBar>
#include <QPushButton>
#include <QUrl>

namespace gordian::ui {

ExportStatus::ExportStatus(QWidget *parent)
    : QWidget(parent),
      m_words(new TextLabel(FontRole::Strong, this)),
      m_place(new ElidedLabel(this)),
      m_mapLabel(makeMutedLabel(FontRole::Small, this)),
      m_busy(new QProgressBar(this)),
      m_openReport(new QPushButton(this)),
      m_openDirectory(new QPushButton(this))
{
    m_place->setObjectName(QStringLiteral("exportPlace"));
    m_openReport->setObjectName(QStringLiteral("openReport"));
    m_busy->setObjectName(QStringLiteral("exportBusy"));
    m_busy->setRange(0, 0); // duration unknown
    m_busy->setTextVisible(false);
    makeFlat(m_openDirectory);
    auto *ways = new QHBoxLayout;
    ways->addWidget(m_openReport);
    ways->addWidget(m_openDirectory);
    auto *column = columnLayout(this, kSpaceXs);
    for (QWidget *widget : QWidgetList{m_words, m_place, m_busy}) {
        column->addWidget(widget);
    }
    column->addLayout(ways);
    column->addWidget(m_mapLabel);
    connect(m_openReport, &QPushButton::clicked, this,
            [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_path)); });
    connect(m_openDirectory, &QPushButton::clicked, this,
            [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(QFileInfo(m_path).absolutePath())); });
    clearStatus();
    onLanguageChange(this, [this] { setState(m_state, m_path, m_map); });
}

void ExportStatus::showWriting(const QString &path)
{
    setState(State::Writing, path);
}

void ExportStatus::showWritten(const QString &path, const QString &map, const QMap<QString, QString> &kept)
{
    setState(State::Written, path, map);
    QStringList lines = map.isEmpty() ? QStringList() : QStringList{m_mapLabel->text()};
    for (const auto &[file, copy] : kept.asKeyValueRange()) {
        lines << safeText(keptFileText(QFileInfo(file).fileName(), QFileInfo(copy).fileName()));
    }
    m_mapLabel->setText(lines.join(u'\n'));
    m_mapLabel->setVisible(!lines.isEmpty());
}

void ExportStatus::showCopied()
{
    setState(State::Copied);
}

void ExportStatus::clearStatus()
{
    setState(State::Nothing);
}

void ExportStatus::clearCopied()
{
    if (m_state == State::Copied) {
        clearStatus();
    }
}

void ExportStatus::setState(State state, const QString &path, const QString &map)
{
    m_state = state;
    m_path = path;
    m_map = map;
    m_words->setText(state == State::Writing       ? tr("Saving…")
                         : state == State::Written ? tr("Saved to")
                                                   : tr("Copied. Paste it into the ticket."));
    m_words->setVisible(state != State::Nothing);
    m_place->setText(path);
    m_place->setVisible(!path.isEmpty());
    m_mapLabel->setText(tr("The anonymization map is saved next to the report as %1. Do not share it.")
                            .arg(safeText(QFileInfo(map).fileName())));
    m_mapLabel->setVisible(!map.isEmpty());
    m_busy->setAccessibleName(tr("Saving the report"));
    m_busy->setVisible(state == State::Writing);
    m_openReport->setText(tr("&Open report"));
    m_openReport->setAccessibleName(tr("Open report"));
    m_openReport->setVisible(state == State::Written);
    m_openDirectory->setText(tr("&Directory"));
    m_openDirectory->setAccessibleName(tr("Open the report directory"));
    m_openDirectory->setVisible(state == State::Written);
}

} // namespace gordian::ui
