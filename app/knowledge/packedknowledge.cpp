// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "knowledge/packedknowledge.h"

#include "knowledge/recordfields.h"

#include <QHash>
#include <QResource>

#include <algorithm>
#include <bit>
#include <cstring>
#include <span>
#include <type_traits>
#include <utility>
#include <vector>

namespace gordian {

/// KnowledgeBase contents before indexing.
struct KnowledgeParts {
    template <typename Knowledge> static auto of(Knowledge &knowledge)
    {
        return std::tie(knowledge.m_distributions, knowledge.m_components, knowledge.m_probes,
                        knowledge.m_probeConditions, knowledge.m_facts, knowledge.m_signatures,
                        knowledge.m_checks, knowledge.m_causes, knowledge.m_cycles, knowledge.m_fixes,
                        knowledge.m_errorPatterns, knowledge.m_questions, knowledge.m_provenance,
                        knowledge.m_settings, knowledge.m_overview, knowledge.m_state, knowledge.m_recoveries,
                        knowledge.m_alerts);
    }
    static void addLiterals(KnowledgeBase &knowledge)
    {
        const auto add = [](auto &each) { each.literals = neededLiterals(each.pattern); };
        std::ranges::for_each(knowledge.m_signatures, add);
        std::ranges::for_each(knowledge.m_errorPatterns, add);
    }
    static void index(KnowledgeBase &knowledge) { knowledge.index(); }
};

namespace {

using Cell = std::uint32_t;

/// Layout: the words encoding all non-string data, the string offsets, the deduplicated strings in QString
/// format, then bytes.
struct Header {
    Cell magic = kMagic; ///< differs if the byte order differs
    Cell words = 0;
    Cell texts = 0;
    Cell characters = 0;
    Cell bytes = 0;

    static constexpr Cell kMagic = 0x474B0002;
};

struct StringSpan {
    Cell offset = 0;
    Cell length = 0;
};

template <typename T>
concept Number = std::is_same_v<T, bool> || std::is_same_v<T, int> || std::is_enum_v<T>;

template <typename T>
concept LongNumber = std::is_same_v<T, double> || std::is_same_v<T, qint64>;

class Packer {
public:
    template <Number T> void put(T value) { m_words.push_back(Cell(value)); }

    template <LongNumber T> void put(T value)
    {
        const auto bits = std::bit_cast<std::uint64_t>(value);
        m_words.push_back(Cell(bits));
        m_words.push_back(Cell(bits >> 32U));
    }

    void put(const QString &text)
    {
        const auto known = m_known.constFind(text);
        if (known != m_known.cend()) {
            m_words.push_back(*known);
            return;
        }
        const auto index = Cell(m_texts.size());
        m_texts.push_back({Cell(m_characters.size()), Cell(text.size())});
        m_characters += text + QChar();
        m_known.insert(text, index);
        m_words.push_back(index);
    }

    void put(const QByteArray &bytes)
    {
        m_words.push_back(Cell(m_bytes.size()));
        m_words.push_back(Cell(bytes.size()));
        m_bytes += bytes + '\0';
    }

    template <typename T> void put(const QVector<T> &items)
    {
        m_words.push_back(Cell(items.size()));
        for (const T &item : items) {
            put(item);
        }
    }

    template <typename Value> void put(const QMap<QString, Value> &texts)
    {
        m_words.push_back(Cell(texts.size()));
        for (auto item = texts.cbegin(); item != texts.cend(); ++item) {
            put(item.key());
            put(item.value());
        }
    }

    template <typename T> void put(const std::optional<T> &value)
    {
        put(value.has_value());
        if (value) {
            put(*value);
        }
    }

    void put(const ExpressionPtr &expression)
    {
        put(expression != nullptr);
        if (expression) {
            put(*expression);
        }
    }

    void put(const FactValue &value)
    {
        put(int(value.index()));
        std::visit([&](const auto &given) { put(given); }, value);
    }

    template <Described T> void put(const T &record)
    {
        forEachField<T>([&](auto field) { put(record.*field.member); });
    }

    QByteArray take() const
    {
        const Header header{Header::kMagic, Cell(m_words.size()), Cell(m_texts.size()),
                            Cell(m_characters.size()), Cell(m_bytes.size())};
        QByteArray result;
        result.append(reinterpret_cast<const char *>(&header), sizeof header);
        result.append(reinterpret_cast<const char *>(m_words.data()),
                      qsizetype(m_words.size() * sizeof(Cell)));
        result.append(reinterpret_cast<const char *>(m_texts.data()),
                      qsizetype(m_texts.size() * sizeof(StringSpan)));
        result.append(reinterpret_cast<const char *>(m_characters.utf16()),
                      m_characters.size() * qsizetype(sizeof(QChar)));
        result.append(m_bytes);
        return result;
    }

private:
    std::vector<Cell> m_words;
    std::vector<StringSpan> m_texts;
    QHash<QString, Cell> m_known;
    QString m_characters;
    QByteArray m_bytes;
};

class Unpacker {
public:
    explicit Unpacker(QByteArrayView all)
    {
        Header header;
        if (all.size() < qsizetype(sizeof header)
            || reinterpret_cast<std::uintptr_t>(all.data()) % alignof(Cell) != 0) {
            return;
        }
        std::memcpy(&header, all.data(), sizeof header);
        const std::size_t size = sizeof header + header.words * sizeof(Cell)
            + header.texts * sizeof(StringSpan) + header.characters * sizeof(QChar) + header.bytes;
        if (header.magic == Header::kMagic && size == std::size_t(all.size())) {
            const char *at = all.data() + sizeof header;
            const auto next = [&](std::size_t length) { return std::exchange(at, at + length); };
            m_at = reinterpret_cast<const Cell *>(next(header.words * sizeof(Cell)));
            m_end = m_at + header.words;
            m_texts = {reinterpret_cast<const StringSpan *>(next(header.texts * sizeof(StringSpan))),
                       header.texts};
            m_characters = {reinterpret_cast<const QChar *>(next(header.characters * sizeof(QChar))),
                            qsizetype(header.characters)};
            m_bytes = QByteArrayView(at, qsizetype(header.bytes));
        }
    }

    /// No data missing or left over.
    bool isDone() const { return m_at != nullptr && m_at == m_end && !m_failed; }

    template <Number T> void get(T &value) { value = T(word()); }

    template <LongNumber T> void get(T &value)
    {
        const std::uint64_t low = word();
        value = std::bit_cast<T>(low | std::uint64_t(word()) << 32U);
    }

    void get(QString &text)
    {
        const Cell index = word();
        const StringSpan place = index < m_texts.size() ? m_texts[index] : StringSpan();
        if (isWithin(place.offset, place.length, m_characters.size()) && place.length > 0) {
            text = QString::fromRawData(m_characters.data() + place.offset, qsizetype(place.length));
        }
    }

    void get(QByteArray &bytes)
    {
        const Cell offset = word();
        const Cell length = word();
        if (isWithin(offset, length, m_bytes.size())) {
            bytes = QByteArray::fromRawData(m_bytes.data() + offset, qsizetype(length));
        }
    }

    template <typename T> void get(QVector<T> &items)
    {
        items.resize(count());
        for (T &item : items) {
            get(item);
        }
    }

    template <typename Value> void get(QMap<QString, Value> &texts)
    {
        for (qsizetype left = count(); left > 0; --left) {
            QString key;
            Value value;
            get(key);
            get(value);
            texts.insert(texts.cend(), key, value);
        }
    }

    template <typename T> void get(std::optional<T> &value)
    {
        if (word() != 0) {
            get(value.emplace());
        }
    }

    void get(ExpressionPtr &expression)
    {
        if (word() != 0) {
            auto result = std::make_shared<Expression>();
            get(*result);
            expression = std::move(result);
        }
    }

    void get(FactValue &value)
    {
        getOneOf(value, word(), std::make_index_sequence<std::variant_size_v<FactValue>>());
    }

    template <Described T> void get(T &record)
    {
        forEachField<T>([&](auto field) { get(record.*field.member); });
    }

private:
    Cell word()
    {
        m_failed = m_failed || m_at == m_end;
        return m_failed ? 0 : *m_at++;
    }

    /// Item count: at least one word each.
    qsizetype count()
    {
        const Cell said = word();
        m_failed = m_failed || said > Cell(m_end - m_at);
        return m_failed ? 0 : qsizetype(said);
    }

    bool isWithin(Cell offset, Cell length, qsizetype size)
    {
        m_failed = m_failed || qsizetype(offset) + qsizetype(length) > size;
        return !m_failed;
    }

    template <std::size_t... Kinds>
    void getOneOf(FactValue &value, std::size_t kind, std::index_sequence<Kinds...> /*kinds*/)
    {
        ((kind == Kinds ? get(value.emplace<Kinds>()) : void()), ...);
    }

    const Cell *m_at = nullptr;
    const Cell *m_end = nullptr;
    std::span<const StringSpan> m_texts;
    QStringView m_characters;
    QByteArrayView m_bytes;
    bool m_failed = false;
};

/// The resource, in place in the binary.
QByteArrayView embeddedPackData()
{
    const QResource resource(QStringLiteral(":/gordian/knowledge.bin"));
    const bool lies = resource.isValid() && resource.compressionAlgorithm() == QResource::NoCompression;
    return lies ? QByteArrayView(resource.data(), resource.size()) : QByteArrayView();
}

} // namespace

QByteArray packedKnowledge(KnowledgeBase knowledge, const QStringList &packs)
{
    KnowledgeParts::addLiterals(knowledge);
    QStringList sorted = packs;
    sorted.removeDuplicates();
    sorted.sort();
    Packer writer;
    writer.put(sorted);
    std::apply([&](const auto &...parts) { (writer.put(parts), ...); },
               KnowledgeParts::of(std::as_const(knowledge)));
    return writer.take();
}

std::optional<UnpackedKnowledge> unpackedKnowledge(QByteArrayView bytes)
{
    UnpackedKnowledge result;
    Unpacker reader(bytes);
    reader.get(result.packs);
    std::apply([&](auto &...parts) { (reader.get(parts), ...); }, KnowledgeParts::of(result.knowledge));
    if (!reader.isDone()) {
        return std::nullopt;
    }
    KnowledgeParts::index(result.knowledge);
    return result;
}

std::optional<UnpackedKnowledge> embeddedKnowledge()
{
    return unpackedKnowledge(embeddedPackData());
}

LiteralIndex embeddedLiterals()
{
    static const LiteralIndex literals = [] {
        LiteralIndex result;
        if (const auto ready = embeddedKnowledge()) {
            const auto add = [&](const auto &each) {
                result.insert(each.pattern, each.literals.value_or(QVector<QByteArray>()));
            };
            std::ranges::for_each(ready->knowledge.signatures(), add);
            std::ranges::for_each(ready->knowledge.errorPatterns(), add);
        }
        return result;
    }();
    return literals;
}

} // namespace gordian
