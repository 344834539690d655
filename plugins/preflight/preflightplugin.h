// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0
#pragma once

// Checks before an upgrade or a reboot. Built in; owned by Qt's static plugin list.

#include "sdk/plugin.h"

#include <QObject>

namespace gordian {

class PreflightPlugin : public QObject, public Plugin {
    Q_OBJECT
    Q_INTERFACES(gordian::Plugin)
    Q_PLUGIN_METADATA(IID GORDIAN_PLUGIN_IID)

public:
    QString id() const override { return QStringLiteral("preflight"); }
    std::vector<std::unique_ptr<Parser>> createParsers() const override;
};

} // namespace gordian
