// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "findings/componentmenu.h"

#include "knowledge/syntaxes.h"
#include "session/fixing/restart.h"
#include "shared/exacttext.h"

#include <QClipboard>
#include <QGuiApplication>

#include <algorithm>

namespace gordian::ui {

namespace {

QString menuSafeText(const QString &untrustedInput)
{
    return exactText(untrustedInput).replace(u'&', QLatin1String("&&"));
}

} // namespace

ComponentMenu::ComponentMenu(const FindingsContent &content, const Target &target, const QString &language,
                             QWidget *parent)
    : QMenu(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("componentMenu"));
    const QString component = content.names.component(target.component, language);
    const QString node = content.names.node(target.node);
    addAction(tr("Copy"), this, [text = target.text] { QGuiApplication::clipboard()->setText(text); });
    for (const QString &words : {component, node}) {
        if (!words.isEmpty()) {
            addAction(tr("Filter by %1").arg(menuSafeText(words)), this,
                      [this, words] { emit filterRequested(words); });
        }
    }
    if (const SourceRef end = endOfLog(content, target.node, target.component); !end.isNull()) {
        addAction(tr("Open log"), this, [this, end] { emit evidenceRequested(end); });
    }
    const NodeRecord *record = content.shown.node(target.node);
    if (!record || record->node.via == Via::Offline) {
        return;
    }
    addSeparator();
    addAction(tr("Open terminal on %1").arg(menuSafeText(node)), this,
              [this, target] { emit terminalRequested(target.node); });
    if (restartOf(*record, target.component, content.diagnosis, content.knowledge)) {
        addAction(tr("Restart %1 and watch…").arg(menuSafeText(component)), this,
                  [this, target] { emit restartRequested(target.node, target.component); });
    }
}

SourceRef endOfLog(const FindingsContent &content, const QString &node, const QString &component)
{
    for (const Probe &probe : content.knowledge.probes()) {
        const bool isComponentLog = probe.component == component && isLogSyntax(probe.syntax);
        const Artifact *log = isComponentLog ? content.shown.artifact(node, probe.id) : nullptr;
        if (log && !log->output.isEmpty()) {
            // The log of the previous run follows that of the current one.
            const auto current = std::ranges::find(log->sections, QStringLiteral("current"), &Section::name);
            const int last = log->lineAt(
                (current == log->sections.cend() ? log->output.size() : current->offset + current->length)
                - 1);
            return {node, probe.id, {}, last, last};
        }
    }
    return {};
}

} // namespace gordian::ui
