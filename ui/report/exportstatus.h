// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Result of the last export, with links to it. Placed below the buttons so that its text never moves them.
// Owned by the report page; GUI thread.

#include <QMap>
#include <QWidget>

class QProgressBar;
class QPushButton;

namespace gordian::ui {

class ElidedLabel;
class TextLabel;

class ExportStatus : public QWidget {
    Q_OBJECT

public:
    explicit ExportStatus(QWidget *parent = nullptr);

    void showWriting(const QString &path);
    /// `map` is empty unless names were replaced. `kept`: as in ReportOutcome.
    void showWritten(const QString &path, const QString &map, const QMap<QString, QString> &kept);
    void showCopied();
    void clearStatus();
    /// The clipboard no longer matches the report.
    void clearCopied();

private:
    enum class State { Nothing, Writing, Written, Copied };

    void setState(State state, const QString &path = {}, const QString &map = {});

    State m_state = State::Nothing;
    QString m_path;
    QString m_map;
    TextLabel *m_words;
    ElidedLabel *m_place;
    TextLabel *m_mapLabel;
    QProgressBar *m_busy;
    QPushButton *m_openReport;
    QPushButton *m_openDirectory;
};

} // namespace gordian::ui
