// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Recent connections and cases: addresses, paths and titles, never secrets. Stored in QSettings. GUI thread.

#include <QMap>
#include <QStringList>

namespace gordian::ui {

class Recent {
public:
    struct Title {
        QString subject; ///< hosts and date
        QString verdict; ///< may be empty
        friend bool operator==(const Title &, const Title &) = default;
    };

    static QStringList connections(); ///< each as typed input, one host per line; newest first
    static void addConnection(const QStringList &lines);
    static QString addressesOf(const QString &lines); ///< of one of connections()
    /// Recently opened or saved files, then all other autosaved cases; existing files only.
    static QStringList files();
    static void addFile(const QString &path);
    static Title titleOf(const QString &path); ///< in the window's language; defaults to the file name
    static void setTitles(const QString &path, const QMap<QString, Title> &byLanguage);
    /// Directory for cases with no user-chosen path.
    static QString caseDirectory();
    static bool isKept(const QString &path); ///< in caseDirectory()
    /// Removes it from the list; an autosaved case goes to the trash, or is deleted if there is none.
    static void deleteCase(const QString &path);
};

} // namespace gordian::ui
