// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Field lists for the records in core/fixing/fix.h (core/record.h).

#include "core/fixing/fix.h"
#include "core/record.h"

namespace gordian {

template <>
inline constexpr auto kFields<LocalizedText> = recordfields::all(fieldOf("text", &LocalizedText::byLanguage),
                                                                 fieldOf("values", &LocalizedText::values));

template <>
inline constexpr auto kFields<TextChange> =
    recordfields::all(fieldOf("kind", &TextChange::kind), fieldOf("path", &TextChange::path),
                      fieldOf<FieldForm::Text>("to", &TextChange::to), fieldOf("flag", &TextChange::flag),
                      fieldOf("pattern", &TextChange::pattern),
                      fieldOf<FieldForm::IfSet>("onlyIfMissing", &TextChange::onlyIfMissing));

template <>
inline constexpr auto kFields<Action> = recordfields::all(
    fieldOf("kind", &Action::kind), fieldOf("text", &Action::text), fieldOf("risk", &Action::risk),
    fieldOf("check", &Action::check), fieldOf("file", &Action::file),
    fieldOf<FieldForm::IfSet>("replacedBy", &Action::replacedBy), fieldOf("isOptional", &Action::isOptional),
    fieldOf("format", &Action::format), fieldOf("changes", &Action::changes),
    fieldOf("content", &Action::content), fieldOf("mode", &Action::mode), fieldOf("unit", &Action::unit),
    fieldOf("verb", &Action::verb), fieldOf("command", &Action::command), fieldOf("undo", &Action::undo),
    fieldOf("was", &Action::was), fieldOf("touches", &Action::touches),
    fieldOf("isIrreversible", &Action::isIrreversible), fieldOf("seconds", &Action::seconds),
    fieldOf<FieldForm::IfSet>("isGuarded", &Action::isGuarded),
    fieldOf<FieldForm::IfSet>("apiObject", &Action::apiObject),
    fieldOf<FieldForm::IfSet>("field", &Action::field),
    fieldOf<FieldForm::IfSet>("isOnControlPlane", &Action::isOnControlPlane),
    fieldOf<FieldForm::Omitted>("targets", &Action::targets),
    fieldOf<FieldForm::Omitted>("eachFact", &Action::eachFact),
    fieldOf<FieldForm::IfSet>("isFollowUp", &Action::isFollowUp),
    fieldOf<FieldForm::Omitted>("generator", &Action::generator),
    fieldOf<FieldForm::Omitted>("sourceFile", &Action::sourceFile),
    fieldOf<FieldForm::Omitted>("sourceNode", &Action::sourceNode),
    fieldOf<FieldForm::Omitted>("preview", &Action::preview));

template <>
inline constexpr auto kFields<ObjectRef> = recordfields::all(&ObjectRef::kind, &ObjectRef::name,
                                                             &ObjectRef::in);

template <>
inline constexpr auto kFields<Change> = recordfields::all(&Change::node, &Change::object, &Change::operation,
                                                          &Change::value, &Change::current, &Change::source,
                                                          &Change::sourceName, &Change::referenceText,
                                                          &Change::currentText);

template <>
inline constexpr auto
    kFields<FixOption> = recordfields::all(&FixOption::id, &FixOption::title, &FixOption::isRequired,
                                           &FixOption::candidates, &FixOption::notes, &FixOption::pattern,
                                           &FixOption::isFile, &FixOption::value, &FixOption::isSecret);

template <>
inline constexpr auto kFields<Verification> = recordfields::all(
    fieldOf("verify", &Verification::command), fieldOf("says", &Verification::says),
    fieldOf("stable", &Verification::stableSeconds), fieldOf("within", &Verification::withinSeconds));

// A plan holds the actions as planned, with the distribution's paths expanded.
template <>
inline constexpr auto kFields<Fix> = recordfields::all(
    fieldOf("id", &Fix::id), fieldOf("node", &Fix::node), fieldOf("title", &Fix::title),
    fieldOf("effect", &Fix::effect), fieldOf("risk", &Fix::risk), fieldOf("downtime", &Fix::downtimeSeconds),
    fieldOf("interrupts", &Fix::interrupts), fieldOf("snapshotsEtcd", &Fix::snapshotsEtcd),
    fieldOf<FieldForm::Omitted>("actions", &Fix::actions),
    fieldOf<FieldForm::Flat>("verification", &Fix::verification),
    fieldOf<FieldForm::Omitted>("distribution", &Fix::distribution),
    fieldOf<FieldForm::Omitted>("paths", &Fix::paths),
    fieldOf<FieldForm::Omitted>("pathValues", &Fix::pathValues),
    fieldOf<FieldForm::Omitted>("affects", &Fix::affects),
    fieldOf<FieldForm::Omitted>("settings", &Fix::settings),
    fieldOf<FieldForm::Omitted>("options", &Fix::options), fieldOf<FieldForm::Omitted>("stage", &Fix::stage),
    fieldOf<FieldForm::Omitted>("revisions", &Fix::revisions),
    fieldOf<FieldForm::IfSet>("reverts", &Fix::reverts),
    fieldOf<FieldForm::IfSet>("workaround", &Fix::workaround),
    fieldOf<FieldForm::Omitted>("changes", &Fix::changes), fieldOf<FieldForm::IfSet>("trial", &Fix::trial));

} // namespace gordian
