# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
"""Checks how a report states its causes, whether or not they are right."""
HEADLINE_LIMIT = 120


def defects(report):
    stated = [each for each in report["causes"] if each["confidence"] != "possible"]
    yield from (f"{each['id']} has no object" for each in stated if not each.get("object", {}).get("name"))
    # The confidence comes before the colon.
    if stated and len(headline := report["headline"].get("why", "").partition(": ")[2]) > HEADLINE_LIMIT:
        yield f"the headline has {len(headline)} characters"
