// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Sorts pasted lines by the probe that would have printed them. Keeps YAML, TOML, JSON and INI blocks
// together. One instance per paste; any thread.

#include "core/probe.h"

#include <QByteArray>
#include <QRegularExpression>
#include <QVector>

namespace gordian {

/// YAML, TOML, JSON or INI.
bool isStructuredSyntax(const QString &syntax);

class TextSorter {
public:
    /// Output attributed to one probe. Lines are concatenated; each structured block is a separate piece.
    struct ProbeBucket {
        QString probe;
        QVector<QByteArray> pieces;
        bool isWhole = false; ///< each piece is a complete file
    };

    explicit TextSorter(const QVector<Probe> &probes);

    void add(const QByteArray &text);
    /// In probe order; the last one, "pasted.text", holds the unrecognized text.
    QVector<ProbeBucket> probeBuckets() const;

private:
    struct Recognizer {
        QString probe;
        QRegularExpression pattern;
        bool structured = false;
        QVector<QByteArray> pieces;
        bool isWhole = true;
    };
    struct Line {
        QByteArray bytes;
        int owner = -1; ///< recognizer index; -1: none
    };

    void joinPatterns();
    int recognize(const QByteArray &line);
    bool isStructured(int owner) const { return owner >= 0 && m_recognizers.at(owner).structured; }
    int ownerOfDocument(const QVector<Line> &lines) const;
    int ownerOfTable(const QVector<Line> &lines) const;
    void followCommands(QVector<Line> &lines);
    void keepRecordsIntact(QVector<Line> &lines) const;
    void keepStackTracesIntact(QVector<Line> &lines) const;
    void extendBlocks(QVector<Line> &lines) const;
    void attachNeighbors(QVector<Line> &lines) const;
    void probeBucket(const QVector<Line> &lines, bool isWhole);

    QVector<Recognizer> m_recognizers;
    QRegularExpression m_any; ///< all patterns at once: most lines of prose match none
    QVector<QByteArray> m_rest;
    int m_last = -1; ///< logs come in runs: try the previous line's owner first
};

} // namespace gordian
