// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Finds the rows of a case file that SQLite refuses to read. SQLite gives up on a whole table if one page of
// its tree is damaged, and on the file if the first one is; this reads each page on its own. The file is
// untrusted. Any thread. https://www.sqlite.org/fileformat2.html

#include "core/result.h"

#include <QByteArrayList>

namespace gordian {

struct ScannedRow {
    qint64 rowid = 0;
    QByteArrayList columns; ///< may be damaged; numbers and NULL are empty
};

struct ScannedPages {
    int format = 0; ///< 0 if the header is lost
    QVector<ScannedRow> rows; ///< of all tables; first those that an intact page lists
    qsizetype listedRows = 0; ///< how many rows these pages list, readable or not
    QVector<QByteArrayList> keys; ///< of all indexes, without the rowid
};

/// Errors: Malformed, if the rows add up to more than the file.
Result<ScannedPages> scanPages(const QByteArray &file);

} // namespace gordian
