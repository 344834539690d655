// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The source texts for the results of network tests, to be translated with Phrases::say(). Static strings,
// any thread.

#include "network/networkresults.h"

namespace gordian {

const char *testReasonText(NetworkTest::Reason reason);
const char *hopKindText(NetworkHop::Kind kind);
/// %1 is the node.
const char *dropKindText(NetworkDrop::Kind kind);

} // namespace gordian
