// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "assistant/modelsettings.h"

#include <QHostAddress>
#include <QSettings>

namespace gordian {

using namespace Qt::StringLiterals;

namespace {

QSettings sharedSettings()
{
    return QSettings(QSettings::defaultFormat(), QSettings::UserScope, u"gordian"_s, u"assistant"_s);
}

} // namespace

ModelSettings ModelSettings::load()
{
    const QSettings stored = sharedSettings();
    const ModelSettings defaults;
    return {stored.value("endpoint").toString(), stored.value("model").toString(),
            stored.value("maxToolCalls", defaults.maxToolCalls).toInt(),
            stored.value("timeoutSeconds", defaults.timeoutSeconds).toInt()};
}

void ModelSettings::save() const
{
    QSettings stored = sharedSettings();
    stored.setValue("endpoint", endpoint);
    stored.setValue("model", model);
    stored.setValue("maxToolCalls", maxToolCalls);
    stored.setValue("timeoutSeconds", timeoutSeconds);
}

bool ModelSettings::isValid() const
{
    const QUrl base(endpoint, QUrl::StrictMode);
    return base.isValid() && (base.scheme() == u"https" || base.scheme() == u"http") && !base.host().isEmpty()
        && base.userInfo().isEmpty() && !model.isEmpty();
}

bool ModelSettings::isLoopback() const
{
    return url().host() == u"localhost" || QHostAddress(url().host()).isLoopback();
}

QUrl ModelSettings::url() const
{
    const QString route = u"/chat/completions"_s;
    QUrl full(endpoint);
    const QString base = full.path().endsWith(u'/') ? full.path().chopped(1) : full.path();
    full.setPath(base.endsWith(route) ? base : base + route);
    return full;
}

QString ModelSettings::keyName() const
{
    return u"assistant "_s + url().toString(QUrl::RemoveQuery);
}

} // namespace gordian
