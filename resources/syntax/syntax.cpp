// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

// Some archivers require at least one source file, even in a resource-only library.
namespace gordian {

extern const char *const kSyntaxDirectory;
const char *const kSyntaxDirectory = ":/org.kde.syntax-highlighting/syntax-addons";

} // namespace gordian
