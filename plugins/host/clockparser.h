// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Compares the node's date with that of the workstation that collected it. Stateless; any thread.

#include "sdk/parser.h"

namespace gordian {

/// Gives `host.clock-days-ahead`, in whole days, if that is at least one. A clock that is behind cannot be
/// told from output that was saved earlier.
class ClockParser : public Parser {
public:
    QStringList probes() const override;
    void parse(const Artifact &artifact, FactSink &sink) const override;
};

} // namespace gordian
