// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The fields of KnowledgeBase records, listed once for both serialization and deserialization
// (knowledge/packedknowledge). Omitting a member is a compile error.

#include "core/fixing/fixfields.h"
#include "knowledge/overviewitem.h"
#include "knowledge/rules.h"
#include "knowledge/stateitem.h"

namespace gordian {

template <>
inline constexpr auto kFields<CommandOverride> = recordfields::all(&CommandOverride::usual,
                                                                   &CommandOverride::here);

template <>
inline constexpr auto
    kFields<Distribution> = recordfields::all(&Distribution::id, &Distribution::name, &Distribution::marks,
                                              &Distribution::words, &Distribution::without,
                                              &Distribution::exemptions, &Distribution::places,
                                              &Distribution::commands, &Distribution::tried);

template <>
inline constexpr auto kFields<Need> = recordfields::all(&Need::component, &Need::otherNodes, &Need::why,
                                                        &Need::isPrimary);

template <>
inline constexpr auto kFields<Outcome> = recordfields::all(&Outcome::condition, &Outcome::health,
                                                           &Outcome::says);

template <>
inline constexpr auto kFields<CardRule> = recordfields::all(&CardRule::icon, &CardRule::lane, &CardRule::row,
                                                            &CardRule::nameFact, &CardRule::versionFacts,
                                                            &CardRule::statuses);

template <>
inline constexpr auto kFields<Component> = recordfields::all(
    &Component::id, &Component::scope, &Component::name, &Component::layer, &Component::roles,
    &Component::needs, &Component::reportsTo, &Component::presentIf, &Component::startedFact,
    &Component::startedSeen, &Component::looping, &Component::runningIf, &Component::exitedIf,
    &Component::uses, &Component::log, &Component::client, &Component::listens, &Component::namedBy,
    &Component::objectPattern, &Component::tenant, &Component::mainService, &Component::ownsFiles,
    &Component::card, &Component::impact, &Component::impactOrder);

template <>
inline constexpr auto kFields<Probe> = recordfields::all(
    &Probe::id, &Probe::component, &Probe::wave, &Probe::run, &Probe::seconds, &Probe::lane, &Probe::bytes,
    &Probe::keep, &Probe::privilege, &Probe::anyOf, &Probe::syntax, &Probe::title, &Probe::ask,
    &Probe::suggest, &Probe::paths, &Probe::recognize, &Probe::quoted, &Probe::composed, &Probe::replaces,
    &Probe::commands, &Probe::subjects, &Probe::writer, &Probe::isClusterWide);

template <>
inline constexpr auto kFields<ProvenanceRule> = recordfields::all(&ProvenanceRule::in, &ProvenanceRule::line,
                                                                  &ProvenanceRule::writer);

template <>
inline constexpr auto kFields<ProbeCondition> = recordfields::all(&ProbeCondition::probe,
                                                                  &ProbeCondition::when);

template <>
inline constexpr auto kFields<FactDeclaration> = recordfields::all(
    &FactDeclaration::key, &FactDeclaration::from, &FactDeclaration::type, &FactDeclaration::title,
    &FactDeclaration::pattern, &FactDeclaration::section, &FactDeclaration::count, &FactDeclaration::timeline,
    &FactDeclaration::table, &FactDeclaration::role);

template <>
inline constexpr auto kFields<Signature> = recordfields::all(&Signature::id, &Signature::component,
                                                             &Signature::pattern, &Signature::in,
                                                             &Signature::title, &Signature::noise,
                                                             &Signature::health, &Signature::literals);

template <>
inline constexpr auto kFields<FixStep> = recordfields::all(&FixStep::text, &FixStep::command, &FixStep::risk);

template <>
inline constexpr auto
    kFields<Check> = recordfields::all(&Check::id, &Check::component, &Check::title, &Check::outcomes,
                                       &Check::otherwise, &Check::healthyCheck, &Check::state,
                                       &Check::observes, &Check::before, &Check::stopsComponent,
                                       &Check::steps, &Check::sources, &Check::recovery);

template <>
inline constexpr auto kFields<Fault> = recordfields::all(&Fault::object, &Fault::actual, &Fault::expected,
                                                         &Fault::expectedFrom, &Fault::error,
                                                         &Fault::related);

template <>
inline constexpr auto kFields<ObjectRule> = recordfields::all(&ObjectRule::condition, &ObjectRule::fault,
                                                              &ObjectRule::component, &ObjectRule::sentence);

template <>
inline constexpr auto kFields<ChangeRule> = recordfields::all(&ChangeRule::condition, &ChangeRule::change);

template <>
inline constexpr auto kFields<RepairRule> = recordfields::all(&RepairRule::condition, &RepairRule::changes);

template <>
inline constexpr auto kFields<RecoveryChoice> = recordfields::all(&RecoveryChoice::condition,
                                                                  &RecoveryChoice::id,
                                                                  &RecoveryChoice::options);

template <>
inline constexpr auto kFields<ErrorPatternProof> = recordfields::all(&ErrorPatternProof::in,
                                                                     &ErrorPatternProof::line);

template <>
inline constexpr auto kFields<ErrorPattern> = recordfields::all(
    &ErrorPattern::id, &ErrorPattern::order, &ErrorPattern::pattern, &ErrorPattern::kind,
    &ErrorPattern::unless, &ErrorPattern::in, &ErrorPattern::ends, &ErrorPattern::proof, &ErrorPattern::title,
    &ErrorPattern::why, &ErrorPattern::steps, &ErrorPattern::sources, &ErrorPattern::quotes,
    &ErrorPattern::checks, &ErrorPattern::error, &ErrorPattern::component, &ErrorPattern::scope,
    &ErrorPattern::suspected, &ErrorPattern::afterSeconds, &ErrorPattern::objects, &ErrorPattern::fact,
    &ErrorPattern::problem, &ErrorPattern::clears, &ErrorPattern::literals, &ErrorPattern::repairs);

template <> inline constexpr auto kFields<Alert> = recordfields::all(&Alert::id, &Alert::causes);

template <>
inline constexpr auto kFields<WeightedCondition> = recordfields::all(&WeightedCondition::condition,
                                                                     &WeightedCondition::weight);

template <>
inline constexpr auto kFields<CauseRule> = recordfields::all(
    &CauseRule::id, &CauseRule::component, &CauseRule::scope, &CauseRule::title, &CauseRule::sentence,
    &CauseRule::why, &CauseRule::impact, &CauseRule::diagnosis, &CauseRule::aliases, &CauseRule::messages,
    &CauseRule::proof, &CauseRule::supports, &CauseRule::contradicts, &CauseRule::excludedBy,
    &CauseRule::settles, &CauseRule::prior, &CauseRule::explains, &CauseRule::decidedBy, &CauseRule::steps,
    &CauseRule::recoveries, &CauseRule::sources, &CauseRule::objects, &CauseRule::repairs);

template <>
inline constexpr auto kFields<SettingTable> = recordfields::all(
    &SettingTable::title, &SettingTable::protectedNames, &SettingTable::in, &SettingTable::known,
    &SettingTable::obsolete, &SettingTable::renamed, &SettingTable::hardening, &SettingTable::weak);

template <>
inline constexpr auto kFields<FixRule> = recordfields::all(&FixRule::fix, &FixRule::causes,
                                                           &FixRule::condition, &FixRule::actionConditions,
                                                           &FixRule::rejected, &FixRule::objects,
                                                           &FixRule::alsoOn, &FixRule::reads);

template <>
inline constexpr auto
    kFields<CycleRule> = recordfields::all(&CycleRule::id, &CycleRule::kind, &CycleRule::from, &CycleRule::to,
                                           &CycleRule::through, &CycleRule::condition, &CycleRule::title,
                                           &CycleRule::text, &CycleRule::edgeWhy, &CycleRule::cut);

template <>
inline constexpr auto kFields<Question> = recordfields::all(&Question::id, &Question::order,
                                                            &Question::condition, &Question::ask,
                                                            &Question::reason, &Question::confirms);

template <>
inline constexpr auto kFields<Expression> = recordfields::all(
    &Expression::kind, &Expression::children, &Expression::id, &Expression::test, &Expression::values,
    &Expression::otherKey, &Expression::of, &Expression::ofSubject, &Expression::byMinors,
    &Expression::subject, &Expression::where, &Expression::quantifier, &Expression::atLeast,
    &Expression::withinMinutes, &Expression::history, &Expression::in, &Expression::health,
    &Expression::hasPathPlaceholders);

template <>
inline constexpr auto kFields<OverviewItem> = recordfields::all(&OverviewItem::id, &OverviewItem::shows,
                                                                &OverviewItem::order,
                                                                &OverviewItem::component, &OverviewItem::fact,
                                                                &OverviewItem::subjects, &OverviewItem::value,
                                                                &OverviewItem::title, &OverviewItem::optional,
                                                                &OverviewItem::renewal);

template <>
inline constexpr auto kFields<StateItem> = recordfields::all(
    &StateItem::id, &StateItem::kind, &StateItem::name, &StateItem::fact, &StateItem::subjects,
    &StateItem::probe, &StateItem::section, &StateItem::pattern, &StateItem::unless, &StateItem::perRole,
    &StateItem::perNode, &StateItem::upgradeChanges, &StateItem::isClusterWide, &StateItem::isEmptyIfAbsent,
    &StateItem::heading, &StateItem::atBoot, &StateItem::object, &StateItem::fields, &StateItem::copies,
    &StateItem::earlierOf, &StateItem::readBy, &StateItem::isReadAtStart, &StateItem::keep,
    &StateItem::effects, &StateItem::routine, &StateItem::minor, &StateItem::hasTimes, &StateItem::defaults,
    &StateItem::usual, &StateItem::unusualIn, &StateItem::tuning);

} // namespace gordian
