// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The components used in every UI sample, and their dependencies. For sample.cpp.

#include "core/diagnosis.h"
#include "support/shorthands.h"

#include <span>

namespace gordian::test {

struct Part {
    const char *id;
    const char *english;
    const char *russian;
    const char *needs;
};

std::span<const Part> parts();

/// Adds all components of a node, healthy; workers depend on cp-1.
void addNode(Diagnosis &diagnosis, const QString &node, bool controlPlane);
void block(Diagnosis &diagnosis, const QString &id, const QString &by);

} // namespace gordian::test
