// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "guard/secretfilter.h"

#include "guard/allowlist.h"
#include "guard/lineends.h"
#include "guard/secretblobs.h"
#include "guard/secretlines.h"
#include "guard/secretmanifest.h"
#include "guard/secretnames.h"
#include "guard/secretobjects.h"
#include "guard/secretoutput.h"
#include "guard/secretrules.h"
#include "guard/secretshapes.h"
#include "guard/secretwords.h"

#include <optional>
#include <utility>
#include <vector>

namespace gordian {

namespace {

/// The rules of script/filter.awk, line by line; only open constructs are kept as state.
class SecretFilter {
public:
    explicit SecretFilter(QByteArray &result) : m_made(result) { }
    void take(std::string_view line);
    void end();

private:
    enum class Wait { Nothing, Kind, Path, KeysEnd };
    void join();
    void gather(std::string_view line);
    void processBuffered();
    void read(std::string_view line);
    bool isKnown(std::string_view text);
    bool isIdle() const;
    void pass(std::string_view line);
    bool isDiffRemoval(std::string_view text) const;
    void wait(std::string_view line, Wait reason);
    void release();
    void put(const LineParts &parts, const std::string &text);
    std::string clean(std::string_view text);

    QByteArray &m_made;
    CarryState m_unfinished;
    Manifest m_manifest;
    PrintedSecrets m_printed;
    WrittenFiles m_files;
    Wait m_wait = Wait::Nothing;
    std::vector<std::string> m_waiting; ///< lines that depend on a later line
    bool m_isReplaying = false;
    bool m_isPublic = false; ///< within a certificate or a public key
    std::vector<std::string> m_cut; ///< prefixes of a split container log line
    std::string m_cutText;
    std::vector<std::pair<std::string, bool>> m_continued; ///< each line, and whether it is in m_joined
    std::string m_joined;
    /// The previous line may still need redaction: a variable's value can precede its name.
    std::optional<std::string> m_held;
};

/// Could the line hold a secret or introduce one? Most do not, and skip the filter.
bool mayHoldSecret(std::string_view line)
{
    static const BytePattern telling(R"re((?i)(kind|data|path|contents?)["']?[ \t]*:| std(out|err) p )re"
                                     "|-----(begin|end)|private-lines|\\\\\r?$|"
                                     + secretWords("SUSPECT"));
    // Kept apart: combined with the words, a counted repetition overflows the cache of RE2's automaton.
    static const BytePattern encoded("[A-Za-z0-9+/_-]{40}");
    constexpr size_t kKeyLineLength = 40;
    // A line of a key or a static token file may contain none of these words.
    const std::string_view last = line.substr(line.rfind(' ') + 1);
    return last.size() >= kKeyLineLength || last.find(',') != std::string_view::npos || encoded.fits(line)
        || telling.fits(line);
}

/// True if no earlier line affects the next one.
bool SecretFilter::isIdle() const
{
    return m_unfinished.kind == CarryState::Kind::Nothing && m_unfinished.below == CarryState::Below::Nothing
        && m_waiting.empty() && m_cut.empty() && m_manifest.isEmpty() && !m_printed.isExpected()
        && m_files.isEmpty() && !m_isPublic && m_continued.empty();
}

/// Container logs split long lines: the parts are joined and output at the position of the first.
void SecretFilter::take(std::string_view line)
{
    if (isIdle() && !mayHoldSecret(line)) {
        pass(line);
        return;
    }
    static const BytePattern criLogPrefix(" std(out|err) [FP] $");
    static const BytePattern isCut(" P $");
    constexpr size_t kLengthLimit = 200000;
    const LineParts parts(line);
    if (!criLogPrefix.fits(parts.head) || (m_cut.empty() && !isCut.fits(parts.head))) {
        join();
        gather(line);
        return;
    }
    m_cut.emplace_back(parts.head);
    m_cutText += parts.text;
    if (!isCut.fits(parts.head) || m_cutText.size() >= kLengthLimit) {
        join();
    }
}

void SecretFilter::join()
{
    const std::vector<std::string> heads = std::exchange(m_cut, {});
    std::string text = std::exchange(m_cutText, {});
    for (const std::string &head : heads) {
        gather(head + std::exchange(text, {}));
    }
}

/// Lines that end in a backslash are filtered as one first, because a rule may need words from several of
/// them.
void SecretFilter::gather(std::string_view line)
{
    static const BytePattern comment(R"(^[ \t]*#)");
    static const BytePattern noCommand(R"(^[ \t]*(#|$))");
    constexpr size_t kMaxLines = 500;
    constexpr size_t kLengthLimit = 65536;
    const bool isContinued = line.ends_with('\\') || line.ends_with("\\\r");
    if (m_continued.empty() && !isContinued) {
        read(line);
        return;
    }
    const std::string_view text = LineParts(line).text;
    const bool isFull = m_continued.size() + 1 >= kMaxLines;
    // systemd skips comments between continued lines.
    const bool isSkipped = comment.fits(text) && !noCommand.fits(m_joined) && !isFull;
    m_continued.emplace_back(line, !isSkipped);
    if (isSkipped) {
        return;
    }
    m_joined += text.substr(0, text.size() - (isContinued ? 1 : 0));
    if (!isContinued || isFull || m_joined.size() > kLengthLimit) {
        processBuffered();
    }
}

void SecretFilter::processBuffered()
{
    static const RE2 blanks("[ \t]+", RE2::Latin1);
    if (m_continued.empty()) {
        return;
    }
    RE2::GlobalReplace(&m_joined, blanks, " ");
    // With a word in front, no value is assumed to fill the line.
    std::string shown = withoutUrlPasswords(applySecretRules(". " + std::exchange(m_joined, {})));
    CarryState unfinished = m_unfinished;
    std::string nothing;
    shown = withoutKnownFormats(withoutNamedSecrets(shown, unfinished, m_held ? *m_held : nothing));
    std::string_view joined = std::string_view(shown).substr(2);
    for (const auto &[line, isJoined] : std::exchange(m_continued, {})) {
        const LineParts parts(line);
        read(isJoined ? std::string(parts.head) + alignedWith(parts.text, joined) + std::string(parts.tail)
                      : line);
    }
}

bool looksLikeKey(std::string_view text)
{
    static const BytePattern encoded(R"(^[ \t]*[A-Za-z0-9+/=]+$)");
    return encoded.fits(text);
}

/// Can queued lines be processed, given next line `text`?
bool SecretFilter::isKnown(std::string_view text)
{
    static const BytePattern end("-----END [A-Z0-9 ]*PRIVATE KEY");
    constexpr size_t kMaxWaiting = 20000;
    constexpr size_t kMaxKeyLength = 2000;
    if (m_wait == Wait::Kind) {
        return m_manifest.isKnown(text, m_waiting.size() > kMaxWaiting);
    }
    if (m_wait == Wait::Path) {
        return m_files.isKnown(text, m_waiting.size() > kMaxKeyLength);
    }
    if (m_waiting.size() < kMaxKeyLength && looksLikeKey(text)) {
        return false;
    }
    if (end.fits(text)) {
        m_unfinished.kind = CarryState::Kind::PrivateKey;
    }
    return true;
}

void SecretFilter::wait(std::string_view line, Wait reason)
{
    m_wait = reason;
    m_waiting.emplace_back(line);
}

/// A removed line of Secret data in a diff of two manifests.
bool SecretFilter::isDiffRemoval(std::string_view text) const
{
    using Below = CarryState::Below;
    static const BytePattern minus(R"(^-[ \t])");
    return (m_unfinished.below == Below::All || m_unfinished.below == Below::Guess) && minus.fits(text)
        && indentOf(text.substr(1)) > m_unfinished.column;
}

void SecretFilter::read(std::string_view line)
{
    constexpr size_t kKeyLineLength = 40;
    LineParts parts(line);
    while (!m_waiting.empty()) {
        if (!isKnown(parts.text)) {
            m_waiting.emplace_back(line);
            return;
        }
        release();
    }
    m_unfinished.isLogged = parts.isLogged;
    if (const auto shown = continued(parts.text, m_unfinished)) {
        put(parts, *shown);
        return;
    }
    std::string text(parts.text);
    if (m_unfinished.kind == CarryState::Kind::FirstWord) {
        m_unfinished.kind = CarryState::Kind::Nothing;
        text = withoutFirstWord(text);
    }
    if (m_printed.isExpected()) {
        text = m_printed.shown(text);
    }
    if (parts.head.empty() && isDiffRemoval(text)) {
        parts.head = "-";
        text.erase(0, 1);
    }
    if (m_unfinished.below != CarryState::Below::Nothing && isBelow(text, m_unfinished)) {
        text = redactedNested(text, m_unfinished);
    } else if (m_manifest.isRelevantLine(text)) {
        if (!m_manifest.take(text, m_unfinished)) {
            wait(line, Wait::Kind);
            return;
        }
        if (m_manifest.hasOwnData()) {
            text = redactedNested(text, m_unfinished);
        }
    }
    if (WrittenFiles::isRelevantLine(text)) {
        const auto shown = m_files.take(text, m_unfinished);
        if (!shown) {
            wait(line, Wait::Path);
            return;
        }
        text = *shown;
    } else {
        m_files.pass(text);
    }
    // Possibly the tail of a truncated key. The next line decides.
    if (!m_isReplaying && text.size() >= kKeyLineLength && looksLikeKey(text)) {
        wait(line, Wait::KeysEnd);
        return;
    }
    put(parts, clean(text));
}

/// Processes the queued lines. One of them may queue others.
void SecretFilter::release()
{
    const std::vector<std::string> lines = std::exchange(m_waiting, {});
    m_isReplaying = m_wait == Wait::KeysEnd;
    m_wait = Wait::Nothing;
    for (const std::string &line : lines) {
        read(line);
    }
    m_isReplaying = false;
}

void SecretFilter::put(const LineParts &parts, const std::string &text)
{
    pass(std::string(parts.head) + text + std::string(parts.tail));
}

void SecretFilter::pass(std::string_view line)
{
    if (m_held) {
        m_made.append(m_held->data(), qsizetype(m_held->size())).append('\n');
        m_held->assign(line);
    } else {
        m_held = std::string(line);
    }
}

void SecretFilter::end()
{
    join();
    processBuffered();
    while (!m_waiting.empty()) {
        if (m_wait == Wait::Kind) {
            m_manifest.isKnown({}, true);
        }
        if (m_wait == Wait::Path) {
            m_files.isKnown({}, true);
        }
        release();
    }
    if (m_held) {
        m_made.append(m_held->data(), qsizetype(m_held->size()));
    }
}

std::string SecretFilter::clean(std::string_view text)
{
    static const BytePattern announcesSecret(
        "((certificate|private|encryption|unseal|recovery|gossip|join|api|access) key( [0-9]+)?|"
        R"([a-z] (password|token|passphrase)( is)?|following (password|token|passphrase)[a-z ]*):[ \t]*$)");
    static const BytePattern suspect(secretWords("SUSPECT"));
    static const BytePattern putty("^Private-Lines: [0-9]+$");
    static const BytePattern login(R"(^[ \t]*<auth-user-pass>$)");
    static const BytePattern headers(R"re(^[ \t]*\[.*headers?["']?\][ \t]*(#.*)?$)re");
    static const BytePattern beginsPublic("^-----BEGIN (CERTIFICATE|PUBLIC KEY)-----$");
    static const BytePattern encoded("^[A-Za-z0-9+/]+=?=?$");
    // Base64 can look like a token, and a partly redacted certificate cannot be parsed.
    if (m_isPublic && encoded.fits(text)) {
        return std::string(text);
    }
    m_isPublic = beginsPublic.fits(text);
    const std::string line = withoutListedToken(text);
    const std::string low = lowerCase(line);
    if (!suspect.fits(low)) {
        return withoutBlobs(line);
    }
    std::string shown = applySecretRules(line);
    shown = withoutUrlPasswords(shown);
    shown = withoutPrivateKey(shown, m_unfinished);
    shown = withoutSecretData(shown);
    if (putty.fits(shown)) {
        m_unfinished.kind = CarryState::Kind::PrivateKey;
    }
    if (login.fits(shown)) {
        m_unfinished.kind = CarryState::Kind::LongText;
        m_unfinished.closing = "</";
    }
    if (headers.fits(low)) {
        m_unfinished.below = CarryState::Below::Table;
        m_unfinished.column = 0;
    }
    std::string nothing;
    shown = withoutNamedSecrets(shown, m_unfinished, m_held ? *m_held : nothing);
    const size_t end = low.find_last_not_of(" \t");
    if (m_unfinished.kind == CarryState::Kind::Nothing && end != std::string::npos && low[end] == ':'
        && announcesSecret.fits(low)) {
        m_unfinished.kind = CarryState::Kind::Word;
    }
    shown = m_printed.take(shown, low);
    return withoutBlobs(withoutKnownFormats(shown));
}

} // namespace

QByteArray withoutSecrets(const QByteArray &text, const QString &path)
{
    if (text.contains('\0') && looksLikeUtf16(text)) {
        const QString read =
            QString::fromUtf16(reinterpret_cast<const char16_t *>(text.constData()), text.size() / 2);
        const QString shown = withoutSecrets(read);
        return {reinterpret_cast<const char *>(shown.utf16()), shown.size() * 2};
    }
    if (hasOtherLineEnds(text)) {
        const PlainLines lines(text);
        return lines.restoreLineEnds(withoutSecrets(lines.text(), path));
    }
    QByteArray result;
    result.reserve(text.size());
    SecretFilter filter(result);
    std::string_view left(text.constData(), size_t(text.size()));
    for (size_t end = left.find('\n'); end != std::string_view::npos; end = left.find('\n')) {
        filter.take(left.substr(0, end));
        left.remove_prefix(end + 1);
    }
    filter.take(left);
    filter.end();
    return QByteArray::fromStdString(
        withAllowedValues({result.constData(), size_t(result.size())}, path.toStdString()));
}

QString withoutSecrets(const QString &text)
{
    const QByteArray bytes = text.toUtf8();
    const QByteArray result = withoutSecrets(bytes);
    return result == bytes ? text : QString::fromUtf8(result);
}

} // namespace gordian
