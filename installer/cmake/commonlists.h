// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// The storage of the lists that most translation units use. Unoptimized builds precompile this header, and
// so instantiate it once, in commonlists.cpp. No source includes it.

#include "core/case.h"
#include "core/clustersnapshot.h"
#include "core/diagnosis.h"
#include "core/probe.h"

#ifndef GORDIAN_EXTERN
#define GORDIAN_EXTERN extern
#endif

GORDIAN_EXTERN template struct QArrayDataPointer<char>;
GORDIAN_EXTERN template struct QArrayDataPointer<char16_t>;
GORDIAN_EXTERN template struct QArrayDataPointer<int>;
GORDIAN_EXTERN template struct QArrayDataPointer<qint64>;
GORDIAN_EXTERN template struct QArrayDataPointer<QByteArray>;
GORDIAN_EXTERN template struct QArrayDataPointer<QString>;
GORDIAN_EXTERN template struct QArrayDataPointer<QStringList>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Action>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Artifact>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::CauseVerdict>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::ChainLink>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::ChangedPath>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::CommandOverride>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::CoverageGap>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::CycleExplanation>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::DismissedCause>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Endpoint>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Evidence>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Fact>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Finding>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Fix>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::FixRunEvent>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::FixRunRecord>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::FixRunStep>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::FixStep>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::GraphEdge>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::GraphVertex>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::HealthyCheck>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::IncidentEvidence>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::LineMeaning>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::LocalizedText>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::NextProbe>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Node>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::NodeRecord>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::NodeSnapshot>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Omission>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Prediction>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::PreflightItem>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Probe>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::RunEntry>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::Section>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::SettingTable>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::TextChange>;
GORDIAN_EXTERN template struct QArrayDataPointer<gordian::TimelineEvent>;
