// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#include "casefile/database/pagescan.h"

#include <QSet>

#include <algorithm>
#include <array>
#include <bit>
#include <numeric>
#include <optional>

namespace gordian {

namespace {

enum PageType { NoType = 0, IndexInterior = 2, IndexLeaf = 10, TableLeaf = 13 };

/// Big-endian; bytes past the end are missing.
qint64 numberAt(QByteArrayView bytes, qint64 at, int size)
{
    qint64 value = 0;
    for (qint64 i = at; i < std::min<qint64>(at + size, bytes.size()); ++i) {
        value = value << 8 | quint8(bytes.at(i));
    }
    return value;
}

/// -1 if it is cut off, or larger than any size or rowid in a case.
qint64 takeVarint(QByteArrayView &bytes)
{
    constexpr int kMaxLength = 5;
    qint64 value = 0;
    for (int length = 0; length < kMaxLength && !bytes.isEmpty(); ++length) {
        const auto byte = quint8(bytes.front());
        bytes = bytes.sliced(1);
        value = value << 7 | (byte & 0x7f);
        if (byte < 0x80) {
            return value;
        }
    }
    return -1;
}

/// The sizes of the header and of each column. Empty unless they add up to `size`.
QVector<qint64> layoutOf(QByteArrayView record, qint64 size)
{
    constexpr qint64 kMaxHeaderBytes = 26; // five columns
    constexpr std::array kNumberBytes{0, 1, 2, 3, 4, 6, 8, 8, 0, 0, 0, 0};
    QByteArrayView types = record;
    const qint64 header = takeVarint(types);
    if (header < 2 || header > std::min<qint64>(kMaxHeaderBytes, record.size())) {
        return {};
    }
    QVector<qint64> sizes{header};
    for (types = record.sliced(1, header - 1); !types.isEmpty();) {
        const qint64 type = takeVarint(types);
        if (type < 0) {
            return {};
        }
        sizes << (type < std::ssize(kNumberBytes) ? kNumberBytes.at(std::size_t(type)) : (type - 12) / 2);
    }
    return std::reduce(sizes.cbegin(), sizes.cend()) == size ? sizes : QVector<qint64>();
}

QByteArrayList columnsOf(const QByteArray &record, const QVector<qint64> &layout)
{
    QByteArrayList columns;
    qint64 at = layout.first();
    for (const qint64 size : layout.mid(1)) {
        columns << record.mid(at, size);
        at += size;
    }
    return columns;
}

class PageScanner {
public:
    explicit PageScanner(const QByteArray &file) : m_file(file), m_bytesLeft(2 * file.size())
    {
        const qint64 declared = numberAt(file, 16, 2);
        if (declared >= 512 && std::has_single_bit(quint64(declared))) {
            m_pageSize = declared;
        }
    }

    Result<ScannedPages> scan();

private:
    QByteArrayView page(qint64 number) const
    {
        return number >= 1 && number <= m_file.size() / m_pageSize
            ? m_file.sliced((number - 1) * m_pageSize, m_pageSize)
            : QByteArrayView();
    }
    QSet<qint64> freePages() const;
    std::optional<QVector<QByteArrayView>> cellsOf(QByteArrayView bytes) const;
    void readRow(QByteArrayView cell);
    void readKey(QByteArrayView cell);

    QByteArrayView m_file;
    qint64 m_pageSize = 4096; // SQLite's default
    qint64 m_bytesLeft;
    ScannedPages m_found;
};

/// They may still hold records that were replaced or removed.
QSet<qint64> PageScanner::freePages() const
{
    QSet<qint64> free;
    QSet<qint64> trunks;
    for (qint64 trunk = numberAt(m_file, 32, 4); !page(trunk).isEmpty() && !trunks.contains(trunk);
         trunk = numberAt(page(trunk), 0, 4)) {
        trunks << trunk;
        for (qint64 i = 0; i < std::min(numberAt(page(trunk), 4, 4), m_pageSize / 4 - 2); ++i) {
            const qint64 leaf = numberAt(page(trunk), 8 + 4 * i, 4);
            free << (page(leaf).isEmpty() ? trunk : leaf);
        }
    }
    return free + trunks;
}

/// Each reaches to the end of the page. None if the list is damaged.
std::optional<QVector<QByteArrayView>> PageScanner::cellsOf(QByteArrayView bytes) const
{
    const bool isInterior = bytes.front() == IndexInterior; // has page numbers in its header and its cells
    const qint64 list = isInterior ? 12 : 8;
    const qint64 count = numberAt(bytes, 3, 2);
    QVector<QByteArrayView> cells;
    for (qint64 i = 0; i < count; ++i) {
        const qint64 at = numberAt(bytes, list + 2 * i, 2);
        if (at < list + 2 * count || at > m_pageSize - 4) {
            return std::nullopt;
        }
        cells << bytes.sliced(at + (isInterior ? 4 : 0));
    }
    return cells.isEmpty() ? std::nullopt : std::optional(cells);
}

void PageScanner::readRow(QByteArrayView cell)
{
    const qint64 size = takeVarint(cell);
    const qint64 rowid = takeVarint(cell);
    const QVector<qint64> layout = layoutOf(cell, size);
    if (rowid < 1 || layout.isEmpty() || m_bytesLeft < 0) {
        return;
    }
    // https://www.sqlite.org/fileformat2.html#cell_payload_overflow_pages
    const qint64 most = m_pageSize - 35;
    const qint64 least = (m_pageSize - 12) * 32 / 255 - 23;
    const qint64 remainder = least + (size - least) % (m_pageSize - 4);
    const qint64 local = size <= most ? size : remainder <= most ? remainder : least;
    if (local > cell.size()) {
        return;
    }
    QByteArray record = cell.first(local).toByteArray();
    for (QByteArrayView next = page(numberAt(cell, local, 4));
         record.size() < std::min<qint64>(size, m_file.size()) && !next.isEmpty();
         next = page(numberAt(next, 0, 4))) {
        record.append(next.sliced(4));
    }
    m_bytesLeft -= std::min<qint64>(size, record.size());
    if (record.size() >= size) {
        m_found.rows.append({rowid, columnsOf(record, layout)});
    }
}

void PageScanner::readKey(QByteArrayView cell)
{
    const qint64 size = takeVarint(cell);
    const QVector<qint64> layout = layoutOf(cell, size);
    if (layout.isEmpty() || size > cell.size()) {
        return;
    }
    m_bytesLeft -= size;
    if (m_bytesLeft >= 0) {
        m_found.keys << columnsOf(cell.first(size).toByteArray(), layout.first(layout.size() - 1));
    }
}

Result<ScannedPages> PageScanner::scan()
{
    m_found.format = int(numberAt(m_file, 60, 4));
    const QSet<qint64> free = freePages();
    QVector<QByteArrayView> unlisted;
    for (qint64 number = 2; !page(number).isEmpty(); ++number) { // the first page has only the schema
        const char type = page(number).front();
        if (free.contains(number)
            || (type != NoType && type != TableLeaf && type != IndexLeaf && type != IndexInterior)) {
            continue;
        }
        const auto cells = type == NoType ? std::nullopt : cellsOf(page(number));
        if (!cells && (type == NoType || type == TableLeaf)) {
            unlisted << page(number);
        }
        for (const QByteArrayView cell : cells.value_or(QVector<QByteArrayView>())) {
            type == TableLeaf ? readRow(cell) : readKey(cell);
            m_found.listedRows += type == TableLeaf ? 1 : 0;
        }
    }
    // Without the list, a row shows itself by sizes that add up.
    for (const QByteArrayView bytes : std::as_const(unlisted)) {
        for (qsizetype at = 0; at < bytes.size(); ++at) {
            readRow(bytes.sliced(at));
        }
    }
    if (m_bytesLeft < 0) {
        return failure(ErrorCode::Malformed, QStringLiteral("overlapping records"));
    }
    return std::move(m_found);
}

} // namespace

Result<ScannedPages> scanPages(const QByteArray &file)
{
    return PageScanner(file).scan();
}

} // namespace gordian
