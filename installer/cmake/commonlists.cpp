// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#define GORDIAN_EXTERN
#include "commonlists.h"
