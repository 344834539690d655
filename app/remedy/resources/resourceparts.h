// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The resources, and what they share. Only for this directory. Pure functions, any thread.

#include "remedy/objectnames.h"
#include "remedy/resources/resource.h"

namespace gordian::resource {

StepsOrMistake forSetting(const Change &change, const ChangeSite &site);
StepsOrMistake forFile(const Change &change, const ChangeSite &site);
StepsOrMistake forUnit(const Change &change, const ChangeSite &site);
StepsOrMistake forSysctl(const Change &change, const ChangeSite &site);
StepsOrMistake forModule(const Change &change, const ChangeSite &site);
StepsOrMistake forMount(const Change &change, const ChangeSite &site);
StepsOrMistake forImage(const Change &change, const ChangeSite &site);
StepsOrMistake forLink(const Change &change, const ChangeSite &site);
StepsOrMistake forRoute(const Change &change, const ChangeSite &site);
StepsOrMistake forRule(const Change &change, const ChangeSite &site);
StepsOrMistake forApiField(const Change &change, const ChangeSite &site);
StepsOrMistake forApiObject(const Change &change, const ChangeSite &site);

/// The file of `change`, or only the setting that it names.
StepsOrMistake regenerating(const Change &change, const ChangeSite &site);
/// "coredns" or "kube-proxy"; empty if the object is part of neither.
QString addOnOf(const ApiName &object);

/// An edit of `container`: a path, or a key of a ConfigMap.
StepsOrMistake editing(const QString &container, const TextChange &edit, const ChangeSite &site);
Action apiAction(const ApiName &object, const ChangeSite &site);

/// The functions of script/NAME.sh, for the node's distribution.
QString script(const char *name, const ChangeSite &site);
Action command(const QString &run, const QString &undo = {});
/// A file among the backups that no other change of the plan uses, as a word for the shell.
QString keptFile(const Change &change);

/// `{name}` and `{value}` are those of the change.
std::unexpected<LocalizedText> mistake(const Change &change, const char *english, const char *russian);
std::unexpected<LocalizedText> invalidName(const Change &change);
std::unexpected<LocalizedText> invalidValue(const Change &change, const char *allowed);
bool matches(const QString &text, const char *pattern); ///< as a whole

} // namespace gordian::resource
