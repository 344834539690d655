// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/sshconfigreader.h"

#include "core/untrustedfile.h"
#include "transport/config/sshoptions.h"
#include "transport/configfiles.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <utility>

namespace gordian {

namespace {

constexpr int kMaxIncludeDepth = 16; // READCONF_MAX_DEPTH of OpenSSH's readconf.c
// Totals across all files: a file that includes itself three times would be read 43 million times within the
// depth limit. 10,000 hosts take about 50,000 lines.
constexpr int kMaxFiles = 2000;
constexpr int kMaxLines = 200 * 1000;
constexpr qint64 kMaxConfigBytes = 16 * 1024 * 1024;

std::unexpected<Error> refused(ErrorCode code, const QString &path, const QString &why)
{
    return failure(code, path + QStringLiteral(": ") + why, {{QStringLiteral("path"), path}});
}

} // namespace

namespace {

/// Matches OpenSSH's argv_split(): single and double quotes; a backslash escapes a quote, a backslash or,
/// outside quotes, a space.
void splitArguments(const QString &text, ConfigLine &line)
{
    qsizetype i = 0;
    const auto at = [&](qsizetype place) { return place < text.size() ? text.at(place) : QChar(); };
    while (i < text.size()) {
        if (text.at(i).isSpace()) {
            ++i;
            continue;
        }
        if (text.at(i) == QLatin1Char('#')) {
            return;
        }
        QString word;
        QChar quote;
        for (; i < text.size() && (!quote.isNull() || !text.at(i).isSpace()); ++i) {
            const QChar c = text.at(i);
            const bool isQuote = c == QLatin1Char('"') || c == QLatin1Char('\'');
            const bool escapes = c == QLatin1Char('\\')
                && (QStringLiteral("\"'\\").contains(at(i + 1))
                    || (quote.isNull() && at(i + 1) == QLatin1Char(' ')));
            if (escapes) {
                word += text.at(++i);
            } else if (isQuote && (quote.isNull() || quote == c)) {
                quote = quote.isNull() ? c : QChar();
            } else {
                word += c;
            }
        }
        line.words.append(word);
        line.isBroken = line.isBroken || !quote.isNull();
    }
}

} // namespace

ConfigLine splitConfigLine(const QString &text)
{
    static const QRegularExpression keyword(QStringLiteral(R"(^\s*+([^\s="#][^\s="]*+)(?:\s*+=)?+\s*+)"));
    const auto start = keyword.match(text);
    ConfigLine line;
    if (start.hasMatch()) {
        line.words.append(start.captured(1));
        splitArguments(text.mid(start.capturedEnd()), line);
        // Left for the shell to split.
        if (line.words.size() > 1 && line.words.first().toLower() == QLatin1String("proxycommand")) {
            line.words = QStringList{line.words.first(), text.mid(start.capturedEnd()).trimmed()};
        }
    } else {
        const QString rest = text.trimmed();
        line.isBroken = !rest.isEmpty() && !rest.startsWith(QLatin1Char('#'));
    }
    return line;
}

Result<void> SshConfigReader::readFile(const QString &path)
{
    QFile file(path);
    if (const auto opened = openForReading(file); !opened) {
        return refused(opened.error().code, path, opened.error().detail);
    }
    // A file named on the command line is not checked, as with `ssh -F`.
    const bool isPersonal = path.startsWith(QDir::homePath() + QLatin1String("/.ssh/"));
    if ((m_depth > 0 || isPersonal) && !hasSafePermissions(path)) {
        return refused(ErrorCode::FileNotReadable, path, QStringLiteral("bad owner or permissions"));
    }
    const QByteArray text = file.read(kMaxConfigBytes + 1);
    m_bytes += text.size();
    if (++m_files > kMaxFiles || m_bytes > kMaxConfigBytes) {
        return refused(ErrorCode::TooLarge, path,
                       text.size() > kMaxConfigBytes ? QStringLiteral("configuration file too large")
                                                     : QStringLiteral("too many configuration includes"));
    }
    const int block = std::exchange(m_block, -1);
    const int line = std::exchange(m_line, 0);
    const auto read = readText(text, path);
    m_block = block;
    m_line = line;
    return read;
}

Result<void> SshConfigReader::readText(const QByteArray &text, const QString &path)
{
    for (const QByteArray &raw : text.split('\n')) {
        ++m_line;
        if (++m_lines > kMaxLines) {
            return refused(ErrorCode::TooLarge, path, QStringLiteral("too many lines"));
        }
        const ConfigLine line = splitConfigLine(QString::fromUtf8(raw).trimmed());
        const bool isEmpty = line.words.isEmpty() && !line.isBroken;
        if (const auto read = isEmpty ? Result<void>() : readLine(line, path); !read) {
            return read;
        }
    }
    return {};
}

Result<void> SshConfigReader::readLine(const ConfigLine &line, const QString &path)
{
    const QString keyword = line.words.value(0).toLower();
    const QStringList arguments = line.words.mid(1);
    static const QStringList structure{QStringLiteral("include"), QStringLiteral("host"),
                                       QStringLiteral("match")};
    if (line.isBroken || (arguments.isEmpty() && structure.contains(keyword))) {
        addSetting(line, true, path);
    } else if (keyword == QLatin1String("include") && !m_config.m_isUntrusted) {
        return include(arguments, path);
    } else if (keyword == QLatin1String("host")) {
        m_config.m_blocks.append({{SshConfig::Criterion::Kind::Host, false, arguments}});
        m_block = static_cast<int>(m_config.m_blocks.size()) - 1;
    } else if (keyword == QLatin1String("match")) {
        m_config.m_blocks.append(matchCriteria(arguments, path));
        m_block = static_cast<int>(m_config.m_blocks.size()) - 1;
    } else {
        addSetting(line, isBrokenSetting(keyword, arguments), path);
    }
    return {};
}

void SshConfigReader::addSetting(const ConfigLine &line, bool isBroken, const QString &path)
{
    const QString keyword = line.words.value(0).toLower();
    QVector<int> blocks = m_enclosingBlocks;
    if (m_block >= 0) {
        blocks.append(m_block);
    }
    // An Include can point to any of the user's files: report non-config lines by location only, or a
    // password could leak into the case. An untrusted source can also name any file: show only its keywords.
    const bool isKnown = sshOption(keyword) != nullptr || (keyword == u"include" && !isBroken);
    const QString shown = isKnown ? line.words.mid(0, m_config.m_isUntrusted ? 1 : -1).join(u' ') : QString();
    m_config.m_settings.append(
        {keyword, line.words.mid(1), blocks, {path, m_line, shown}, isBroken, m_config.m_isUntrusted});
}

Result<void> SshConfigReader::include(const QStringList &patterns, const QString &path)
{
    if (m_depth >= kMaxIncludeDepth) {
        return refused(ErrorCode::TooLarge, path,
                       QStringLiteral("too many recursive configuration includes"));
    }
    ++m_depth;
    const QVector<int> around = m_enclosingBlocks;
    if (m_block >= 0) {
        m_enclosingBlocks.append(m_block);
    }
    const bool systemWide = path.startsWith(systemSshDirectory() + QLatin1Char('/'));
    const QString directory = systemWide ? systemSshDirectory() : QDir::homePath() + QStringLiteral("/.ssh");
    Result<void> read;
    for (const QString &pattern : patterns) {
        const QString expanded = expandHome(pattern);
        const QString absolute =
            QDir::isAbsolutePath(expanded) ? expanded : directory + QLatin1Char('/') + expanded;
        const auto files = expandGlob(absolute);
        if (!files) {
            read = refused(ErrorCode::TooLarge, path, QStringLiteral("too many directories to include from"));
        }
        for (const QString &file : files.value_or(QStringList())) {
            read = read ? includeFile(file) : read;
        }
    }
    m_enclosingBlocks = around;
    --m_depth;
    return read;
}

// An unreadable file may hold restrictions; skip only paths with no content.
Result<void> SshConfigReader::includeFile(const QString &file)
{
    if (QFileInfo(file).isDir() || file == QLatin1String("/dev/null")) {
        return {};
    }
    const auto read = readFile(file);
    return !read && read.error().code == ErrorCode::FileNotFound ? Result<void>() : read;
}

QVector<SshConfig::Criterion> SshConfigReader::matchCriteria(const QStringList &arguments,
                                                             const QString &path)
{
    using Kind = SshConfig::Criterion::Kind;
    // exec would run a command; the others need data that Gordian lacks.
    static const QHash<QString, Kind> known = {{QStringLiteral("host"), Kind::MatchHost},
                                               {QStringLiteral("originalhost"), Kind::OriginalHost},
                                               {QStringLiteral("user"), Kind::User},
                                               {QStringLiteral("localuser"), Kind::LocalUser},
                                               {QStringLiteral("tagged"), Kind::Tagged},
                                               {QStringLiteral("final"), Kind::Final},
                                               {QStringLiteral("canonical"), Kind::Final},
                                               {QStringLiteral("exec"), Kind::Undecidable},
                                               {QStringLiteral("localnetwork"), Kind::Undecidable},
                                               {QStringLiteral("version"), Kind::Undecidable},
                                               {QStringLiteral("sessiontype"), Kind::Undecidable},
                                               {QStringLiteral("command"), Kind::Undecidable}};
    QVector<SshConfig::Criterion> criteria;
    for (qsizetype i = 0; i < arguments.size(); ++i) {
        const QString word = arguments.at(i);
        const bool negated = word.startsWith(QLatin1Char('!'));
        const QString name = word.mid(negated ? 1 : 0).section(QLatin1Char('='), 0, 0).toLower();
        if (name == QLatin1String("all") && !negated) {
            continue;
        }
        const Kind kind = known.value(name, Kind::Undecidable);
        const bool valueFollows =
            !word.contains(QLatin1Char('=')) && kind != Kind::Final && known.contains(name);
        const QString value = valueFollows ? arguments.value(++i) : word.section(QLatin1Char('='), 1);
        if (kind == Kind::Undecidable) {
            note(path, known.contains(name) ? QStringLiteral("Match ") + name : QStringLiteral("Match"));
        }
        criteria.append({kind, negated, value.split(QLatin1Char(','), Qt::SkipEmptyParts)});
    }
    return criteria;
}

void SshConfigReader::note(const QString &path, const QString &text)
{
    m_config.m_notes.append({path, m_line, text});
}

} // namespace gordian
