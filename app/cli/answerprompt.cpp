// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "cli/answerprompt.h"

#include "cli/clitext.h"
#include "cli/plantext.h"
#include "fix/answers.h"
#include "transport/config/sshline.h"

namespace gordian {

namespace {

QString promptFor(const FixOption &option, Terminal &terminal, const Phrases &phrases)
{
    terminal.say(laidOut(questionLines(option, phrases), {}).trimmed());
    const QString prompt = CliText::tr("Your answer for %1 (empty to cancel):").arg(option.id);
    if (option.isSecret) {
        return QString::fromUtf8(terminal.askSecret(prompt, false).value_or(Secret()).reveal());
    }
    const QString typed = terminal.ask(prompt);
    return option.candidates.contains(typed) ? typed : option.candidates.value(typed.toInt() - 1, typed);
}

} // namespace

std::optional<Answers> askForAnswers(const QVector<FixOption> &options, const Labels &given,
                                     Terminal &terminal, const Phrases &phrases)
{
    Answers answers{withKnownValues(options, given), {}};
    for (const FixOption &option : options) {
        QString &answer = answers.all[option.id];
        if (option.isSecret && !answer.isEmpty()) {
            // Command lines are printed and logged.
            const auto contents = valueOfAnswer({.id = option.id, .title = {}, .isFile = true}, answer);
            answer = contents.value_or(QString()).section(u'\n', 0, 0).remove(u'\r');
        } else if (answer.isEmpty()) {
            answer = promptFor(option, terminal, phrases);
            answers.typed += option.isSecret
                ? QString()
                : QString(u' ' + shellLine({QStringLiteral("--set"), option.id + u'=' + answer}));
        }
        if (answer.isEmpty()) {
            terminal.say(
                (option.isSecret
                     ? CliText::tr("No changes were made. To answer without a prompt, save the answer in a "
                                   "file and add --set %1=FILE.")
                     : CliText::tr("No changes were made. To answer without a prompt, add --set %1=VALUE."))
                    .arg(option.id));
            return std::nullopt;
        }
        if (const auto value = valueOfAnswer(option, answer); !value) {
            terminal.say(phrases.error(value.error()));
            return std::nullopt;
        }
    }
    return answers;
}

} // namespace gordian
