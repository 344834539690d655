// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// A YAML document as both text and tree; maps tree nodes to text positions. A value, used only by yamledit;
// one thread. All methods except parse() throw YAML::Exception.

#include "core/result.h"
#include "fix/edit/textposition.h"

#include <yaml-cpp/yaml.h>

#include <QStringList>

#include <optional>

namespace gordian {

class YamlText {
public:
    struct Span {
        qsizetype from = 0;
        qsizetype to = 0;
    };
    enum class Block { Key, Item };
    enum class Missing { Undefined, AutoCreate };

    explicit YamlText(QByteArray text) : m_text(std::move(text)) { }

    /// Errors: Malformed, CannotEdit (more than one document).
    Result<void> parse();

    const QByteArray &text() const { return m_text; }
    YAML::Node copy() const { return YAML::Clone(m_root); }
    /// Undefined if the path is missing.
    YAML::Node nodeAt(const QStringList &path) const;
    static YAML::Node childOf(const YAML::Node &node, const QString &key, Missing missing);

    qsizetype offset(const YAML::Node &node) const { return node.Mark().pos; }
    /// Span of a single-line scalar or list; nullopt for multi-line values.
    std::optional<Span> spanOf(const YAML::Node &node) const;
    /// End of the block for the key or list item that starts at `offset`.
    qsizetype endOfBlock(qsizetype offset, Block block) const;
    /// The text without the key or list item at `offset` and everything indented below it.
    QByteArray withoutBlock(qsizetype offset, Block block) const;

private:
    QByteArray m_text;
    YAML::Node m_root;
};

/// Compares kinds, scalars and quoting (a quoted "true" is not a boolean).
bool sameTree(const YAML::Node &one, const YAML::Node &other);

/// `text` as a single-line scalar, quoted if necessary.
QByteArray scalarText(const QByteArray &text);

} // namespace gordian
