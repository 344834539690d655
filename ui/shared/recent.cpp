// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "shared/recent.h"

#include <QDir>
#include <QLocale>
#include <QSettings>
#include <QStandardPaths>
#include <QUrl>

namespace gordian::ui {

namespace {

constexpr int kKept = 6;

QStringList read(const QString &key)
{
    return QSettings().value(key).toStringList();
}

void prepend(const QString &key, const QString &value)
{
    QStringList values = read(key);
    values.removeAll(value);
    values.prepend(value);
    QSettings().setValue(key, values.mid(0, kKept));
}

QString titleKey(const QString &path)
{
    return QLatin1String("recent/titles/") + QString::fromLatin1(QUrl::toPercentEncoding(path));
}

} // namespace

QStringList Recent::connections()
{
    return read(QStringLiteral("recent/connections"));
}

void Recent::addConnection(const QStringList &lines)
{
    if (lines.isEmpty()) {
        return;
    }
    // Their cards would look the same, and the later options are those that the user has settled on.
    const QString key = QStringLiteral("recent/connections");
    const QString added = lines.join(u'\n');
    QStringList others = read(key);
    others.removeIf([&](const QString &each) { return addressesOf(each) == addressesOf(added); });
    QSettings().setValue(key, others);
    prepend(key, added);
}

QString Recent::addressesOf(const QString &lines)
{
    QStringList addresses;
    for (const QString &line : lines.split(u'\n')) {
        addresses << (line.startsWith(QLatin1String("ssh ")) ? line.section(u' ', -1) : line);
    }
    return addresses.join(QStringLiteral(", "));
}

QStringList Recent::files()
{
    QStringList paths = read(QStringLiteral("recent/files"));
    paths.removeIf([](const QString &path) { return !QFileInfo::exists(path); });
    const QDir directory(caseDirectory());
    const QStringList kept = directory.entryList({QStringLiteral("*.gordian")}, QDir::Files, QDir::Time);
    for (const QString &name : kept) {
        paths.append(directory.filePath(name));
    }
    paths.removeDuplicates();
    return paths;
}

void Recent::addFile(const QString &path)
{
    prepend(QStringLiteral("recent/files"), path);
}

Recent::Title Recent::titleOf(const QString &path)
{
    const QVariant stored = QSettings().value(titleKey(path));
    const QVariantMap titles = stored.toMap();
    // Versions up to 0.8 stored a single title.
    const QVariant fallback = titles.isEmpty() ? stored : titles.first();
    const QStringList parts =
        titles.value(QLocale::languageToCode(QLocale().language()), fallback).toStringList();
    return {parts.value(0, QFileInfo(path).fileName()), parts.value(1)};
}

void Recent::setTitles(const QString &path, const QMap<QString, Title> &byLanguage)
{
    QVariantMap titles;
    for (auto title = byLanguage.cbegin(); title != byLanguage.cend(); ++title) {
        titles.insert(title.key(), QStringList{title->subject, title->verdict});
    }
    QSettings().setValue(titleKey(path), titles);
}

QString Recent::caseDirectory()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + QStringLiteral("/cases");
}

bool Recent::isKept(const QString &path)
{
    return QFileInfo(path).absolutePath() == caseDirectory();
}

void Recent::deleteCase(const QString &path)
{
    if (isKept(path) && !QFile::moveToTrash(path)) {
        QFile::remove(path);
    }
    QStringList paths = read(QStringLiteral("recent/files"));
    paths.removeAll(path);
    QSettings settings;
    settings.setValue(QStringLiteral("recent/files"), paths);
    settings.remove(titleKey(path));
}

} // namespace gordian::ui
