// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Guided recoveries of etcd and the control plane. Created by pluginhost; stateless, any thread.

#include "sdk/plugin.h"

#include <QObject>

namespace gordian {

class RecoveryPlugin : public QObject, public Plugin {
    Q_OBJECT
    Q_PLUGIN_METADATA(IID GORDIAN_PLUGIN_IID)
    Q_INTERFACES(gordian::Plugin)

public:
    QString id() const override { return QStringLiteral("recovery"); }
};

} // namespace gordian
