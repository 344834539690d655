// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What operating systems do differently, as far as Qt does not hide it. posix/ and windows/ have a body each.
// Plain functions, any thread.

#include <QFile>
#include <QString>

#include <chrono>
#include <thread>

namespace gordian {

/// The name of the account that runs the program, and its number; Windows has none, and says 0.
QString localAccount();
qint64 localAccountNumber();

/// From now on files are made for their owner alone, also those that a library makes. On Windows they have
/// the rights of their folder. Called once, by whoever starts a program.
void keepFilesPrivate();

/// The folder of the settings of ssh that hold for all accounts.
QString systemSshFolder();
/// The table of names that this machine looks into before it asks a name server: hosts(5).
QString hostsFile();

/// False: another program has it. The lock goes with the file, however the program ends; anybody may read.
bool lockAlone(QFile &file);
/// False: what was written may not be on the disk.
bool syncFile(QFile &file);
/// A new file's name is on disk only with its folder.
void syncFolder(const QString &folder);

/// Until something can be read, or for so long; -1: for ever. False: the time is over. Windows cannot tell,
/// and says yes.
bool awaitInput(int descriptor, int milliseconds);

/// Of a thread of this program that has not ended; 0: not known.
std::chrono::milliseconds processorTime(std::thread::native_handle_type thread);
/// It gets what no other wants.
void putLast(std::thread::native_handle_type thread);

} // namespace gordian
