// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The questions of a fix or a recovery, each with a field for its answer. Owned by its parent; GUI thread.

#include "core/fixing/options.h"

#include <QWidget>

class QVBoxLayout;

namespace gordian::ui {

class OptionFields : public QWidget {
    Q_OBJECT

public:
    OptionFields(QString language, QWidget *parent);

    /// Discards the answers. No candidate is preselected: the choice is the user's.
    void setOptions(const QVector<FixOption> &options);
    const Labels &answers() const { return m_answers; }
    /// Every answer is one that its option accepts.
    bool isComplete() const;

signals:
    void changed();

private:
    QWidget *makeField(const FixOption &option);
    void setAnswer(const QString &id, const QString &text);

    QString m_language;
    QVector<FixOption> m_options;
    Labels m_answers;
    QVBoxLayout *m_rows;
};

} // namespace gordian::ui
