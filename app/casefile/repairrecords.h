// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Transcripts of repairs as JSON, and the names of their states. Names once given never change: journals and
// cases outlive programs. Pure; any thread.

#include "core/repairrecord.h"
#include "core/result.h"

#include <QJsonObject>

namespace gordian {

QJsonObject localTextToJson(const LocalText &text);
LocalText localTextFromJson(const QJsonObject &json);

QJsonObject repairToJson(const RepairRecord &record);
/// Errors: Malformed (it has no id).
Result<RepairRecord> repairFromJson(const QJsonObject &json);

QString nameOf(RepairState state);
std::optional<RepairState> repairStateOfName(const QString &name);
QString nameOf(JournalEvent event);
JournalEvent journalEventOfName(const QString &name);
QString nameOf(ActionState state);
std::optional<ActionState> actionStateOfName(const QString &name);

} // namespace gordian
