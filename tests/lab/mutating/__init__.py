# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""The parts of `mutations`. The lab's README.md describes the measure."""
