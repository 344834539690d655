// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "transport/config/sshconfig.h"

#include "transport/config/hostpattern.h"
#include "transport/config/sshconfigreader.h"
#include "transport/config/sshoptions.h"
#include "transport/config/untrustedsettings.h"

#include <QDir>
#include <QRegularExpression>
#include <QSet>
#include <QSysInfo>

#include <algorithm>

namespace gordian {

/// Resolves the settings for one host. Makes a second pass when "Match final" requires it, as distribution
/// crypto policies do.
class SshLookup {
public:
    SshLookup(const SshConfig &config, QString host, QString user, QStringList decided)
        : m_config(config),
          m_host(std::move(host)),
          m_user(std::move(user)),
          m_overridden(std::move(decided))
    {
    }

    SshHostConfig run();

private:
    enum class Answer { No, Unknown, Yes };

    void pass();
    Answer holds(const SshConfig::Criterion &criterion) const;
    Answer holds(const QVector<SshConfig::Criterion> &block) const;
    Answer applies(const SshConfig::Setting &setting);
    void take(const SshConfig::Setting &setting, Answer answer);
    bool admits(const SshConfig::Setting &untrusted);
    bool isIgnored(const QString &keyword) const;
    bool wouldMatter(const SshConfig::Setting &setting) const;
    bool needsSecondPass() const;
    void fillIn();
    QString target() const;
    QString account() const;
    QString expandTokens(const QString &text) const;
    QString fillPath(const QString &text) const;
    void expandPaths(QStringList &paths) const;

    const SshConfig &m_config;
    QString m_host;
    QString m_user;
    QStringList m_overridden; ///< keywords
    SshHostConfig m_found;
    QHash<int, Answer> m_evaluated; ///< by block, in this pass
    QSet<QString> m_settled; ///< keywords that are refused unless their first value is "none"
    bool m_isFinal = false;
};

SshHostConfig SshLookup::run()
{
    pass();
    if (needsSecondPass()) {
        m_isFinal = true;
        m_evaluated.clear();
        pass();
    }
    fillIn();
    return m_found;
}

void SshLookup::pass()
{
    for (const SshConfig::Setting &setting : m_config.m_settings) {
        const Answer answer = applies(setting);
        if (m_found.refused) {
            return;
        }
        if (setting.isBroken) {
            m_found.refused = setting.place;
        } else if (answer != Answer::No) {
            take(setting, answer);
        }
    }
}

bool SshLookup::admits(const SshConfig::Setting &untrusted)
{
    const UntrustedSetting policy = untrustedSettingPolicy(untrusted.keyword, untrusted.arguments);
    if (policy == UntrustedSetting::Refused) {
        m_found.refused = untrusted.place;
    } else if (policy == UntrustedSetting::Ignored) {
        m_found.ignored.append(untrusted.place.text);
    }
    return policy == UntrustedSetting::Applied;
}

void SshLookup::take(const SshConfig::Setting &setting, Answer answer)
{
    if (setting.isUntrusted && !admits(setting)) {
        return;
    }
    const SshOption *option = sshOption(setting.keyword);
    if (option == nullptr && isIgnored(setting.keyword)) {
        return;
    }
    if (answer == Answer::Unknown) {
        if (wouldMatter(setting)) {
            m_found.refused = setting.place;
            m_found.refused->text.prepend(QStringLiteral("Match: "));
        }
        return;
    }
    if (option != nullptr && option->use == SshOption::Use::Refused && m_settled.contains(setting.keyword)) {
        return;
    }
    m_settled.insert(setting.keyword);
    const bool isGood = option != nullptr && !setting.arguments.isEmpty()
        && (!option->apply || option->apply(m_found, setting.arguments));
    if (!isGood) {
        m_found.refused = setting.place;
    }
}

/// For a line whose condition cannot be evaluated. Convenience settings are skipped; those that restrict or
/// redirect are not, unless the value was already set.
bool SshLookup::wouldMatter(const SshConfig::Setting &setting) const
{
    const SshOption *option = sshOption(setting.keyword);
    if (option == nullptr) {
        return true;
    }
    const bool isOverridden = m_overridden.contains(setting.keyword)
        || (option->use == SshOption::Use::Refused && m_settled.contains(setting.keyword));
    if (option->effect == SshOption::Effect::Other || isOverridden) {
        return false;
    }
    SshHostConfig changed = m_found;
    return !option->apply(changed, setting.arguments) || changed != m_found;
}

bool SshLookup::isIgnored(const QString &keyword) const
{
    return matchesPatternList(keyword, m_found.ignoreUnknown.toLower().split(QLatin1Char(',')));
}

bool SshLookup::needsSecondPass() const
{
    return m_found.canonicalizes.value_or(false)
        || std::any_of(m_config.m_blocks.cbegin(), m_config.m_blocks.cend(), [](const auto &block) {
               return std::any_of(block.cbegin(), block.cend(), [](const SshConfig::Criterion &criterion) {
                   return criterion.kind == SshConfig::Criterion::Kind::Final;
               });
           });
}

SshLookup::Answer SshLookup::applies(const SshConfig::Setting &setting)
{
    Answer all = Answer::Yes;
    for (const int block : setting.blocks) {
        // A block is evaluated at its start, with the values known then; its later lines reuse the result.
        if (!m_evaluated.contains(block)) {
            m_evaluated.insert(block, holds(m_config.m_blocks.at(block)));
        }
        all = std::min(all, m_evaluated.value(block));
    }
    return all;
}

SshLookup::Answer SshLookup::holds(const QVector<SshConfig::Criterion> &block) const
{
    Answer all = Answer::Yes;
    for (const SshConfig::Criterion &criterion : block) {
        all = std::min(all, holds(criterion));
    }
    return all;
}

SshLookup::Answer SshLookup::holds(const SshConfig::Criterion &criterion) const
{
    using Kind = SshConfig::Criterion::Kind;
    const auto matches = [&](const QString &text) {
        return matchesPatternList(text, criterion.patterns) != criterion.negated ? Answer::Yes : Answer::No;
    };
    switch (criterion.kind) {
    case Kind::Host: // real host name on second pass (ssh_config(5), Host)
        return matches(m_isFinal ? target() : m_host);
    case Kind::OriginalHost:
        return matches(m_host);
    case Kind::MatchHost:
        return matches(target());
    case Kind::User:
        return matches(account());
    case Kind::LocalUser:
        return matches(localAccount());
    case Kind::Tagged:
        return matches(m_found.tag);
    case Kind::Final:
        return m_isFinal != criterion.negated ? Answer::Yes : Answer::No;
    case Kind::Undecidable:
        break;
    }
    return Answer::Unknown;
}

QString SshLookup::account() const
{
    const QString configured = m_found.user.isEmpty() ? localAccount() : m_found.user;
    return m_user.isEmpty() ? configured : m_user;
}

// HostName supports only these two tokens; %h is the name as given.
QString SshLookup::target() const
{
    QString name = m_found.hostName.isEmpty() ? m_host : m_found.hostName;
    return name.replace(QLatin1String("%h"), m_host).replace(QLatin1String("%%"), QLatin1String("%"));
}

void SshLookup::fillIn()
{
    m_found.hostName = m_found.hostName.isEmpty() ? QString() : target();
    expandPaths(m_found.identityFiles);
    expandPaths(m_found.certificateFiles);
    expandPaths(m_found.userKnownHostsFiles);
    expandPaths(m_found.globalKnownHostsFiles);
    m_found.identityAgent = fillPath(m_found.identityAgent);
    std::optional<QString> &revoked = m_found.rules.revokedHostKeys;
    if (revoked) {
        revoked =
            revoked->toLower() == QLatin1String("none") ? std::nullopt : std::optional(fillPath(*revoked));
    }
}

QString SshLookup::expandTokens(const QString &text) const
{
    const QHash<QChar, QString> tokens = {
        {QLatin1Char('%'), QStringLiteral("%")},
        {QLatin1Char('d'), QDir::homePath()},
        {QLatin1Char('h'), target()},
        {QLatin1Char('i'), QString::number(localUserId())},
        {QLatin1Char('l'), QSysInfo::machineHostName()},
        {QLatin1Char('n'), m_host},
        {QLatin1Char('p'), QString::number(m_found.port == 0 ? 22 : m_found.port)},
        {QLatin1Char('r'), account()},
        {QLatin1Char('u'), localAccount()},
        {QLatin1Char('k'), m_found.hostKeyAlias.isEmpty() ? m_host : m_found.hostKeyAlias},
    };
    QString filled;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const bool token =
            text.at(i) == QLatin1Char('%') && i + 1 < text.size() && tokens.contains(text.at(i + 1));
        filled += token ? tokens.value(text.at(++i)) : QString(text.at(i));
    }
    return filled;
}

QString SshLookup::fillPath(const QString &text) const
{
    static const QRegularExpression variable(QStringLiteral("\\$\\{([A-Za-z_][A-Za-z0-9_]*)\\}"));
    QString filled = text;
    for (auto match = variable.match(filled); match.hasMatch();
         match = variable.match(filled, match.capturedStart())) {
        const QString value = qEnvironmentVariable(match.captured(1).toLatin1().constData());
        filled.replace(match.capturedStart(), match.capturedLength(),
                       QString(value).remove(QLatin1String("${")));
    }
    return expandHome(expandTokens(filled));
}

void SshLookup::expandPaths(QStringList &paths) const
{
    const bool none = !paths.isEmpty() && paths.first().toLower() == QLatin1String("none");
    for (QString &path : paths) {
        path = fillPath(path);
    }
    paths.removeDuplicates();
    if (!none || paths.size() > 1) {
        paths.removeAll(QStringLiteral("none"));
    }
}

QString expandHome(const QString &path)
{
    return path == QLatin1String("~") || path.startsWith(QLatin1String("~/")) ? QDir::homePath() + path.mid(1)
                                                                              : path;
}

Result<SshConfig> SshConfig::read(const QStringList &files)
{
    SshConfig config;
    for (const QString &file : files) {
        SshConfigReader reader(config);
        if (const auto read = reader.readFile(file); !read) {
            return std::unexpected(read.error());
        }
    }
    return config;
}

Result<SshConfig> SshConfig::readUntrusted(const QString &file)
{
    SshConfig config;
    config.m_isUntrusted = true;
    // Not a pipe: /dev/fd/3 may carry a password.
    if (const QFileInfo info(file); info.isFile() || !info.exists()) {
        if (const auto read = SshConfigReader(config).readFile(file); !read) {
            return std::unexpected(read.error());
        }
    }
    // Other tools' files parse too: "user = name:password" in ~/.curlrc.
    if (config.m_blocks.isEmpty()) {
        return failure(ErrorCode::Malformed, file + QStringLiteral(": no Host or Match line"),
                       {{QStringLiteral("path"), file}});
    }
    return config;
}

SshConfig SshConfig::after(const QStringList &lines) const
{
    SshConfig result = *this;
    for (auto text = lines.crbegin(); text != lines.crend(); ++text) {
        const ConfigLine line = splitConfigLine(*text);
        const QString keyword = line.words.value(0).toLower();
        const QStringList values = line.words.mid(1);
        // With IgnoreUnknown any local file would parse as a valid config.
        if (text->startsWith(kIgnoredComment) || keyword == u"ignoreunknown") {
            continue;
        }
        result.m_settings.prepend({keyword,
                                   values,
                                   {},
                                   {{}, 0, line.words.value(0)},
                                   line.isBroken || isBrokenSetting(keyword, values),
                                   true});
    }
    return result;
}

SshHostConfig SshConfig::lookup(const QString &host, const QString &user, const QStringList &decided) const
{
    return SshLookup(*this, host, user, decided).run();
}

QStringList SshConfig::hostNames() const
{
    QStringList names;
    QSet<QString> seen;
    for (const QVector<Criterion> &block : m_blocks) {
        for (const Criterion &criterion : block) {
            if (criterion.kind != Criterion::Kind::Host) {
                continue;
            }
            for (const QString &pattern : criterion.patterns) {
                const bool plain = !pattern.contains(QLatin1Char('*')) && !pattern.contains(QLatin1Char('?'))
                    && !pattern.startsWith(QLatin1Char('!'));
                if (plain && !seen.contains(pattern)) {
                    seen.insert(pattern);
                    names.append(pattern);
                }
            }
        }
    }
    return names;
}

QStringList configuredHosts(const QString &path)
{
    const auto config =
        SshConfig::read({path.isEmpty() ? QDir::homePath() + QStringLiteral("/.ssh/config") : path});
    return config ? config->hostNames() : QStringList();
}

} // namespace gordian
