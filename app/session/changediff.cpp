// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "session/changediff.h"

#include "fix/edit/textedit.h"
#include "state/configfile.h"
#include "state/revertedtext.h"

namespace gordian {

QString diffOf(const AssessedChange &change)
{
    const QByteArray reference = change.referenceText.toUtf8();
    const QByteArray current = change.currentText.toUtf8();
    if (change.object.kind != ObjectKind::File && (change.node.isEmpty() || reference.isEmpty())) {
        QStringList lines{u'-' + change.before, u'+' + change.after};
        lines.removeIf([](const QString &line) { return line.size() == 1 || line.mid(1) == kPresent; });
        return lines.join(u'\n');
    }
    const auto alone = withSettingsReverted(current, reference, formatOfFile(change.file(), reference),
                                            {change.object.name});
    return QString::fromUtf8(unifiedDiff(alone.value_or(reference), current, change.file()))
        .section(u'\n', 2)
        .trimmed();
}

} // namespace gordian
