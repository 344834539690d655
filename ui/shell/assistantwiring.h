// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Connects the menu and the pages to the AI assistant. GUI thread.

#include "assistant/assistantactions.h"

namespace gordian::ui {

class FindingsPage;
class ReportPage;
class WindowActions;

void connectAssistant(AssistantActions *assistant, WindowActions &actions, FindingsPage &findings,
                      ReportPage &report);

} // namespace gordian::ui
