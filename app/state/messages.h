// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The kinds of messages in a node's logs, so that a later check can tell which ones are new. A kind is a
// short hash of a message's first plain words, and so has no time, ID, address, path or value. Pure; any
// thread.

#include "core/case.h"

namespace gordian {

class KnowledgeBase;

/// Empty if the line has no words.
QString messageKindOf(QByteArrayView line);

/// Those in the logs of the components, by node ID, the latest first.
QHash<QString, QStringList> messageKindsOf(const Case &source, const KnowledgeBase &knowledge);

/// `recent`, followed by as many of `earlier` as are kept.
QStringList joinedMessageKinds(const QStringList &recent, const QStringList &earlier);

} // namespace gordian
