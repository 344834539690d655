// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/screenshottour.h"

#include "session/investigation.h"
#include "shared/language.h"
#include "shared/style/theme.h"
#include "shell/mainwindow.h"

#include <QDir>

namespace gordian::ui {

namespace {

// Graph layout and the report preview run on workers: an immediate screenshot would show them empty.
constexpr int kSettleMilliseconds = 60;
// Long enough to read a large support bundle.
constexpr int kStallMilliseconds = 30'000;

QString nameOf(Page page)
{
    static const char *const names[] = {"connect", "collect",   "diagnosis", "fix",
                                        "report",  "overview",  "network",   "timeline",
                                        "logs",    "workloads", "changes",   "maintenance"};
    static_assert(std::size(names) == kPageCount);
    return QLatin1String(names[static_cast<int>(page)]);
}

} // namespace

ScreenshotTour::ScreenshotTour(MainWindow &window, Investigation &investigation, Language &language,
                               Theme &theme, QString directory, QObject *parent)
    : QObject(parent),
      m_window(window),
      m_investigation(investigation),
      m_language(language),
      m_theme(theme),
      m_directory(std::move(directory))
{
    for (const QString &code : {QStringLiteral("en"), QStringLiteral("ru")}) {
        for (const bool dark : {false, true}) {
            for (int page = 0; page < kPageCount; ++page) {
                m_stops.append({static_cast<Page>(page), dark, code});
            }
        }
    }
    m_settle.setSingleShot(true);
    m_settle.setInterval(kSettleMilliseconds);
    connect(&m_settle, &QTimer::timeout, this, &ScreenshotTour::takeScreenshot);
}

void ScreenshotTour::start()
{
    QDir().mkpath(m_directory);
    connect(&m_watchdog, &QTimer::timeout, this, [this] {
        const bool isWorking = m_investigation.isBusy();
        if (!isWorking || !m_investigation.questions().isEmpty()) {
            emit stalled();
        }
    });
    m_watchdog.start(kStallMilliseconds);
    connect(&m_investigation, &Investigation::diagnosisChanged, this, &ScreenshotTour::waitForVerdict);
    connect(&m_investigation, &Investigation::collectingChanged, this, &ScreenshotTour::waitForVerdict);
}

void ScreenshotTour::waitForVerdict()
{
    if (m_investigation.isBusy() || m_investigation.diagnosis().overall == Overall::NothingDiagnosed) {
        return;
    }
    m_investigation.disconnect(this);
    m_watchdog.stop();
    arrive();
}

void ScreenshotTour::arrive()
{
    const Stop &stop = m_stops[m_at];
    m_language.setCode(stop.language);
    m_theme.setChoice(stop.dark ? ThemeChoice::Dark : ThemeChoice::Light);
    m_window.goTo(stop.page);
    m_settle.start();
}

void ScreenshotTour::takeScreenshot()
{
    if (!m_window.isSettled()) {
        m_settle.start();
        return;
    }
    const Stop &stop = m_stops[m_at];
    const QString look = stop.dark ? QStringLiteral("dark") : QStringLiteral("light");
    const QString file =
        QStringLiteral("%1/%2-%3-%4.png").arg(m_directory, nameOf(stop.page), look, stop.language);
    m_written = m_window.grab().save(file) && m_written;
    if (++m_at < m_stops.size()) {
        arrive();
    } else {
        emit finished(m_written);
    }
}

} // namespace gordian::ui
