// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The packs' translations, by their English. Owned by PackLoader; one thread.

#include "knowledge/cursor.h"

#include <QHash>
#include <QMap>

namespace gordian {

class Catalogues {
public:
    /// Of any file of a pack; one that is no catalogue is passed over.
    void read(const Cursor &at);
    /// Adds the languages that the pack has to a text of `record`; those that lack it are counted.
    void translate(LocalText &text, const QString &record, const Place &place, Problems &problems) const;

private:
    /// By pack, language, record and English.
    QHash<QString, QMap<QString, QHash<QString, QString>>> m_translations;
};

} // namespace gordian
