// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/libraries.h"

#include "core/lists.h"
#include "transport/sshlibrary.h"

#include <QFileInfo>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QStringList>
#include <QUuid>
#include <QVariant>

#include <archive.h>
#include <nlohmann/json.hpp>
#include <openssl/crypto.h>
#include <re2/re2.h>
#include <zlib.h>
#ifdef Q_OS_UNIX
#include <dlfcn.h>
#endif

namespace gordian {

namespace {

/// Qt's driver loads the library; we do not link it directly.
QString sqliteVersion()
{
    const QString name = QUuid::createUuid().toString();
    QString version;
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), name);
        database.setDatabaseName(QStringLiteral(":memory:"));
        if (database.open()) {
            QSqlQuery query(QStringLiteral("SELECT sqlite_version()"), database);
            version = query.next() ? query.value(0).toString() : QString();
        }
    }
    QSqlDatabase::removeDatabase(name);
    return version;
}

/// The only version is in the file name: libre2.so.9.
QString re2File()
{
#ifdef Q_OS_UNIX
    Dl_info found = {};
    auto *const symbol = &RE2::FullMatchN;
    return dladdr(reinterpret_cast<const void *>(symbol), &found) != 0
        ? QFileInfo(QString::fromLocal8Bit(found.dli_fname)).fileName()
        : QString();
#else
    return QStringLiteral("-");
#endif
}

} // namespace

QVector<Library> librariesInUse()
{
    const auto json = QStringLiteral("%1.%2.%3")
                          .arg(NLOHMANN_JSON_VERSION_MAJOR)
                          .arg(NLOHMANN_JSON_VERSION_MINOR)
                          .arg(NLOHMANN_JSON_VERSION_PATCH);
    return {
        {QStringLiteral("Qt"), QString::fromLatin1(qVersion())},
        {QStringLiteral("libssh"), sshLibraryVersion()},
        {QStringLiteral("OpenSSL"), QString::fromLatin1(OpenSSL_version(OPENSSL_VERSION_STRING))},
        {QStringLiteral("SQLite"), sqliteVersion()},
        {QStringLiteral("zlib"), QString::fromLatin1(zlibVersion())},
        {QStringLiteral("libarchive"),
         QString::fromLatin1(archive_version_string()).section(QLatin1Char(' '), -1)},
        {QStringLiteral("yaml-cpp"), QStringLiteral(GORDIAN_YAMLCPP_VERSION)},
        {QStringLiteral("toml++"), QStringLiteral(GORDIAN_TOMLPLUSPLUS_VERSION)},
        {QStringLiteral("nlohmann/json"), json},
        {QStringLiteral("RE2"), re2File()},
        {QStringLiteral("QtKeychain"), QStringLiteral(GORDIAN_KEYCHAIN_VERSION)},
    };
}

QString librariesSummary()
{
    const QStringList all = mapped(librariesInUse(), [](const Library &library) {
        return library.name + QLatin1Char(' ') + library.version;
    });
    return all.join(QStringLiteral(", "));
}

} // namespace gordian
