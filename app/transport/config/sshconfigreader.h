// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Reads ssh_config files into an SshConfig: lines, quotes, blocks, Includes. Used once on one thread.

#include "transport/config/sshconfig.h"

namespace gordian {

/// A line's keyword and its arguments.
struct ConfigLine {
    QStringList words;
    bool isBroken = false; ///< unclosed quote or missing keyword
};

class SshConfigReader {
public:
    explicit SshConfigReader(SshConfig &config) : m_config(config) { }

    Result<void> readFile(const QString &path);

private:
    Result<void> readText(const QByteArray &text, const QString &path);
    Result<void> readLine(const ConfigLine &line, const QString &path);
    void addSetting(const ConfigLine &line, bool isBroken, const QString &path);
    Result<void> include(const QStringList &patterns, const QString &path);
    Result<void> includeFile(const QString &file);
    QVector<SshConfig::Criterion> matchCriteria(const QStringList &arguments, const QString &path);
    void note(const QString &path, const QString &text);

    SshConfig &m_config;
    QVector<int> m_enclosingBlocks; ///< blocks around the Include being read
    int m_block = -1; ///< the block being read in this file; -1: before the first
    int m_line = 0;
    int m_depth = 0;
    int m_files = 0; ///< running totals from here
    int m_lines = 0;
    qint64 m_bytes = 0;
};

/// Quotes group words; '=' may follow the keyword.
ConfigLine splitConfigLine(const QString &text);

} // namespace gordian
