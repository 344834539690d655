// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Takes the API objects out of a text of any length: the output of `kubectl get` or `describe`, a response of
// the API server, or a file of a dump or a bundle. It holds one object at a time. The text is untrusted. One
// thread.

#include "kube/described.h"

#include <QByteArray>
#include <QSet>
#include <QString>

#include <nlohmann/json_fwd.hpp>

namespace gordian::kube {

struct Kind;

/// With the types that kubectl gives to scalars. Null if it is invalid.
nlohmann::json jsonOfYaml(const QByteArray &text);

class Extractor {
public:
    /// Returns what is left of the text so far. A document stays in it if rules for text may need it: it has
    /// only events and no pod's status is known, or it is short and about the cluster's own components.
    QByteArray add(QByteArrayView block);
    /// Returns the end of the text. A list that is cut off is recorded as incomplete.
    QByteArray finish();
    /// Lines for a Store.
    const QByteArray &objects() const { return m_objects; }

private:
    enum class Syntax { Text, Json, Yaml };

    /// One top-level value.
    struct Document {
        Syntax syntax = Syntax::Text;
        QByteArray text; ///< all of it, while it is short
        bool isLong = false;
        QByteArray head; ///< without its items
        QByteArray item;
        bool isInItems = false;
        int depth = 0;
        int itemDepth = 0; ///< of the brackets around the items
        bool isInString = false;
        bool isEscaped = false;
        char lastToken = 0;
        QSet<const Kind *> kinds;
        bool hasApplication = false; ///< an object outside the namespaces of the cluster's components
        bool followsBlankLine = false;
        QByteArray others; ///< what rules for text need of it: other kinds, and events about nodes
        bool hasLoss = false; ///< an item could not be read
    };

    void takeSegment(QByteArrayView segment);
    bool continuesDocument(QByteArrayView line) const;
    void takeJson(QByteArrayView segment);
    bool takeJsonToken(char token);
    void takeYaml(QByteArrayView segment);
    void endItem();
    void endDocument(bool isWhole);
    void store(const nlohmann::json &object);
    void countIfUnchecked(const nlohmann::json &object);
    bool leavesText() const;

    QByteArray m_line; ///< not complete yet
    bool m_isAtLineStart = true;
    bool m_isInLog = false; ///< of a pod, in the output of `kubectl cluster-info dump`
    bool m_followsLog = false;
    bool m_hasPods = false;
    Document m_document;
    DescribedObjects m_described;
    QByteArray m_rest;
    QByteArray m_objects;
    QMap<QString, int> m_unchecked; ///< the number of objects, by kind
};

} // namespace gordian::kube
