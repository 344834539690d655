// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QString>

namespace gordian {

/// IPv4 or IPv6. A plain address is a range of one. False for anything invalid, and for a prefix shorter than
/// 8 bits, which is the range of no cluster. Any thread.
bool isInRange(const QString &address, const QString &cidr);

} // namespace gordian
