// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "import/bundle.h"

#include "core/privatefile.h"
#include "core/untrustedfile.h"
#include "guard/secretpaths.h"
#include "kube/extractor.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <memory>
#include <optional>

namespace gordian {

namespace {

constexpr qsizetype kSniffedBytes = 8192;
constexpr size_t kBlock = 256 * 1024;
constexpr qint64 kReadBlock = 64 * 1024;

bool hasArchiveMagic(const QByteArray &start)
{
    static const QByteArray marks[] = {
        QByteArray("\x1f\x8b", 2), // gzip, RFC 1952
        QByteArray("BZh"),
        QByteArray("\xfd\x37zXZ\0", 6), // https://tukaani.org/xz/xz-file-format.txt
        QByteArray("\x28\xb5\x2f\xfd", 4), // zstd, RFC 8878
        QByteArray("PK\x03\x04", 4),
        QByteArray("7z\xbc\xaf\x27\x1c", 6),
    };
    const bool packed = std::any_of(std::begin(marks), std::end(marks),
                                    [&](const QByteArray &mark) { return start.startsWith(mark); });
    // POSIX ustar and GNU tar, pax(1).
    return packed || start.mid(257, 5) == "ustar";
}

/// NUL means binary; the start is enough.
bool isText(const QByteArray &bytes)
{
    return !bytes.left(kSniffedBytes).contains('\0');
}

/// Drops secret files packed by mistake: they are never read on a node.
bool isSecret(const QString &path)
{
    const SecretPath *place = matchSecretPath(QLatin1Char('/') + path);
    return place && !place->isKubeconfig;
}

/// "/a/./b//c" to "a/b/c"; nullopt on path traversal.
std::optional<QString> sanitizedPath(const QString &name)
{
    QStringList parts;
    const QStringList given = name.split(QLatin1Char('/'), Qt::SkipEmptyParts);
    for (const QString &part : given) {
        if (part == QLatin1String("..")) {
            return std::nullopt;
        }
        if (part != QLatin1String(".")) {
            parts.append(part);
        }
    }
    return parts.isEmpty() ? std::nullopt : std::optional(parts.join(QLatin1Char('/')));
}

/// Counts input and keeps the text files.
class BundleLoader {
public:
    BundleLoader(const QString &bundle, const BundleLimits &limits)
        : m_bundle(bundle),
          m_limits(limits),
          m_end(limits.time)
    {
    }

    bool isLate() const { return m_end.hasExpired(); }
    Result<void> beginFile(const QByteArray &name, qint64 linkBytes = 0)
    {
        const qint64 bytes = name.size() + linkBytes;
        m_nameBytes += bytes;
        return ++m_files > m_limits.files       ? reached("files", m_limits.files)
            : bytes > m_limits.bytesPerName     ? reached("names", m_limits.bytesPerName)
            : m_nameBytes > m_limits.names      ? reached("names", m_limits.names)
            : name.count('/') > m_limits.levels ? reached("levels", m_limits.levels)
                                                : pass(bytes);
    }
    /// Bytes outside the kept files cost time, too.
    Result<void> pass(qsizetype bytes)
    {
        m_unpacked += bytes;
        return m_unpacked > m_limits.unpacked ? reached("unpacked", m_limits.unpacked)
            : isLate()                        ? late()
                                              : Result<void>{};
    }
    Result<void> take(const QByteArray &block)
    {
        if (auto passed = pass(block.size()); !passed) {
            return passed;
        }
        m_open += m_extractor.add(block);
        if (m_open.size() > 2 * m_limits.bytesPerText) {
            m_open = m_open.right(m_limits.bytesPerText);
            m_cut = true;
        }
        return {};
    }
    Result<void> endFile(const QString &name)
    {
        m_open += m_extractor.finish();
        const QByteArray objects = std::exchange(m_extractor, {}).objects();
        const bool cut = std::exchange(m_cut, false) || m_open.size() > m_limits.bytesPerText;
        // Windows' shells write UTF-16.
        const QByteArray bytes = Utf8Text().take(std::exchange(m_open, {}).right(m_limits.bytesPerText));
        const auto path = sanitizedPath(name);
        if (!path || (bytes.isEmpty() && objects.isEmpty()) || !isText(bytes) || isSecret(*path)) {
            return {};
        }
        m_kept += bytes.size() + objects.size();
        if (m_kept > m_limits.kept) {
            return reached("unpacked", m_limits.kept);
        }
        m_texts.append({*path, bytes, cut, objects});
        return {};
    }
    Result<void> late() const { return reached("seconds", m_limits.time.count() / 1000); }
    Result<void> reached(const char *bound, qint64 most) const
    {
        return std::unexpected(tooLarge(m_bundle, QLatin1String(bound), most));
    }
    QVector<BundleText> texts()
    {
        std::sort(m_texts.begin(), m_texts.end(),
                  [](const BundleText &one, const BundleText &other) { return one.path < other.path; });
        return m_texts;
    }

private:
    const QString m_bundle;
    const BundleLimits m_limits;
    const QDeadlineTimer m_end;
    int m_files = 0;
    qint64 m_unpacked = 0;
    qint64 m_nameBytes = 0;
    qint64 m_kept = 0;
    kube::Extractor m_extractor;
    QByteArray m_open;
    bool m_cut = false; ///< the current file was truncated
    QVector<BundleText> m_texts;
};

struct Close {
    void operator()(archive *opened) const { archive_read_free(opened); }
};
using Archive = std::unique_ptr<archive, Close>;

/// Feeds the file to libarchive in blocks small enough to detect a nested bomb between two reads.
class Source {
public:
    Source(const QString &path, const BundleLoader &intake) : m_file(path), m_bundleLoader(intake) { }

    bool open(archive *reader)
    {
        archive_read_set_callback_data(reader, this);
        archive_read_set_read_callback(reader, [](archive *from, void *self, const void **block) {
            return static_cast<Source *>(self)->read(from, block);
        });
        archive_read_set_seek_callback(reader, [](archive *, void *self, la_int64_t offset, int whence) {
            return static_cast<Source *>(self)->seek(offset, whence);
        });
        return m_file.open(QIODevice::ReadOnly) && archive_read_open1(reader) == ARCHIVE_OK;
    }

private:
    la_ssize_t read(archive *from, const void **block)
    {
        if (m_bundleLoader.isLate()) {
            archive_set_error(from, ARCHIVE_FATAL, "late");
            return ARCHIVE_FATAL;
        }
        m_block = m_file.read(kReadBlock);
        *block = m_block.constData();
        return la_ssize_t(m_block.size());
    }
    la_int64_t seek(la_int64_t offset, int whence)
    {
        const qint64 from = whence == SEEK_CUR ? m_file.pos() : whence == SEEK_END ? m_file.size() : 0;
        return m_file.seek(from + offset) ? la_int64_t(m_file.pos()) : la_int64_t(ARCHIVE_FATAL);
    }

    QFile m_file;
    QByteArray m_block;
    const BundleLoader &m_bundleLoader;
};

/// Only formats that isBundle() knows. Not "all": some in libarchive run a binary, and one reads the files it
/// lists.
void support(archive *reader)
{
    archive_read_support_filter_gzip(reader);
    archive_read_support_filter_bzip2(reader);
    archive_read_support_filter_xz(reader);
    archive_read_support_filter_zstd(reader);
    archive_read_support_format_tar(reader);
    archive_read_support_format_zip(reader);
    archive_read_support_format_7zip(reader);
    archive_read_support_format_raw(reader);
}

Result<void> damaged(const QString &path, archive *opened, const BundleLoader &intake)
{
    if (intake.isLate()) {
        return intake.late();
    }
    const char *given = archive_error_string(opened);
    const QString said = QString::fromUtf8(given ? given : "archive");
    auto broken = failure(ErrorCode::Malformed, said, {{QStringLiteral("path"), path}});
    if (said.contains(QLatin1String("truncated"), Qt::CaseInsensitive)) { // used by all its readers
        broken.error().context.insert(QStringLiteral("bound"), QStringLiteral("cut"));
    }
    return broken;
}

/// Also for links, devices and directories: their declared data would otherwise be unpacked uncounted.
Result<void> readEntry(archive *opened, const QString &path, bool isKept, BundleLoader &intake)
{
    QByteArray block(qsizetype(kBlock), Qt::Uninitialized);
    while (true) {
        const la_ssize_t got = archive_read_data(opened, block.data(), kBlock);
        if (got < 0) {
            return damaged(path, opened, intake);
        }
        if (got == 0) {
            return {};
        }
        if (auto taken = isKept ? intake.take(block.left(qsizetype(got))) : intake.pass(qsizetype(got));
            !taken) {
            return taken;
        }
    }
}

Result<void> readArchive(const QString &path, BundleLoader &intake)
{
    constexpr int kMaxArchiveFilters = 2; // compression, plus the raw file
    Source source(path, intake);
    const Archive opened(archive_read_new());
    support(opened.get());
    if (!source.open(opened.get())) {
        return damaged(path, opened.get(), intake);
    }
    if (archive_filter_count(opened.get()) > kMaxArchiveFilters) {
        return failure(
            ErrorCode::TooLarge, path,
            {{QStringLiteral("path"), path}, {QStringLiteral("bound"), QStringLiteral("repacked")}});
    }
    archive_entry *entry = nullptr;
    while (true) {
        const int step = archive_read_next_header(opened.get(), &entry);
        if (step == ARCHIVE_EOF) {
            return {};
        }
        if (step != ARCHIVE_OK && step != ARCHIVE_WARN) {
            return damaged(path, opened.get(), intake);
        }
        const char *utf8 = archive_entry_pathname_utf8(entry);
        const QByteArray name(utf8 ? utf8 : archive_entry_pathname(entry));
        const size_t linkBytes =
            qstrlen(archive_entry_symlink(entry)) + qstrlen(archive_entry_hardlink(entry));
        if (auto begun = intake.beginFile(name, qint64(linkBytes)); !begun) {
            return begun;
        }
        const bool isText = archive_entry_filetype(entry) == AE_IFREG && !archive_entry_hardlink(entry);
        const QString entryName = QString::fromUtf8(name);
        if (auto read = readEntry(opened.get(), path, isText, intake); !read) {
            return read;
        }
        // A compressed single file has no name of its own.
        const bool raw = archive_format(opened.get()) == ARCHIVE_FORMAT_RAW;
        if (auto ended = intake.endFile(raw ? QFileInfo(path).completeBaseName() : entryName); !ended) {
            return ended;
        }
    }
}

Result<void> readDirectory(const QString &path, BundleLoader &intake)
{
    const QDir root(QDir(path).absolutePath());
    QDirIterator each(root.path(), QDir::Files | QDir::Hidden | QDir::NoSymLinks,
                      QDirIterator::Subdirectories);
    while (each.hasNext()) {
        const QString name = each.next();
        if (auto begun = intake.beginFile(root.relativeFilePath(name).toUtf8()); !begun) {
            return begun;
        }
        QFile file(name);
        if (!file.open(QIODevice::ReadOnly)) {
            continue; // skip unreadable files
        }
        while (!file.atEnd()) {
            const QByteArray block = file.read(kBlock);
            if (block.isEmpty()) {
                break;
            }
            if (auto taken = intake.take(block); !taken) {
                return taken;
            }
        }
        if (auto ended = intake.endFile(root.relativeFilePath(name)); !ended) {
            return ended;
        }
    }
    return {};
}

} // namespace

bool isBundle(const QString &path)
{
    const QFileInfo info(path);
    QFile file(path);
    return info.isDir()
        || (info.isFile() && info.size() > 0 // a kernel file may be endless, with nothing to peek at
            && file.open(QIODevice::ReadOnly) && hasArchiveMagic(file.peek(512)));
}

Result<QVector<BundleText>> readBundle(const QString &path, const BundleLimits &limits)
{
    BundleLoader intake(path, limits);
    const auto read = QFileInfo(path).isDir() ? readDirectory(path, intake) : readArchive(path, intake);
    return read ? Result<QVector<BundleText>>(intake.texts()) : std::unexpected(read.error());
}

} // namespace gordian
