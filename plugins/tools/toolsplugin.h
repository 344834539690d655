// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// What an AI assistant may read on a node. Created by pluginhost; stateless, any thread.

#include "sdk/plugin.h"

#include <QObject>

namespace gordian {

class ToolsPlugin : public QObject, public Plugin {
    Q_OBJECT
    Q_PLUGIN_METADATA(IID GORDIAN_PLUGIN_IID)
    Q_INTERFACES(gordian::Plugin)

public:
    QString id() const override { return QStringLiteral("tools"); }
};

} // namespace gordian
