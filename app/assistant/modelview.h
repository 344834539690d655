// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What a language model may see of a case and of a text. Pure, except that aliases learn names; any thread.

#include "core/case.h"
#include "knowledge/knowledgebase.h"

#include <optional>

namespace gordian {

class PluginHost;
class TextAliases;
struct ReportInput;

/// Logs of applications, and ConfigMaps other than those of Kubernetes and its network.
enum class ApplicationData : bool { Withheld = false, Shared = true };

/// Tells the model why data is missing, and how the user can opt in. Not translated.
QString applicationDataRefusal();
/// A log that a tenant writes.
bool isApplicationLog(const Probe *probe);

/// The case without application data unless it is shared and, with `aliases`, without the comments in its
/// files. It must be diagnosed again, because findings quote it. Empty: there is nothing to remove.
std::optional<Case> caseForModel(const Case &investigated, const KnowledgeBase &knowledge,
                                 ApplicationData applications, const TextAliases *aliases);

/// Without secrets, card numbers and the paths of unknown URLs. With `aliases`, also anonymized, and without
/// the local part of email addresses.
QString textForModel(const QString &text, TextAliases *aliases);

/// The brief of caseForModel(), as textForModel() shows it.
QString briefForModel(const ReportInput &input, const PluginHost &plugins, const QString &language,
                      ApplicationData applications, TextAliases *aliases = nullptr);

} // namespace gordian
