// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "diagnose/facts/parserwatchdog.h"

#include "core/system.h"

#include <QHash>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <deque>
#include <exception>
#include <list>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

namespace gordian {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds kWatchInterval{20}; // polling interval for active runs
constexpr milliseconds kSlow{100}; // slower runs must not block the others
constexpr milliseconds kMinLength = kSlow; // even for a node with many timeouts
constexpr int kIdleFactor = 10; // wall-clock allowance multiplier for a blocked parser

std::atomic<int> abandonedThreads{0}; // process-wide, since exit is too

/// Aborts a parser. Not a std::exception: parsers catch those.
struct Stop { };

qsizetype textIn(const FactValue &value)
{
    if (const auto *text = std::get_if<QString>(&value)) {
        return text->size();
    }
    qsizetype size = 0;
    if (const auto *list = std::get_if<QStringList>(&value)) {
        for (const QString &each : *list) {
            size += each.size() + 8;
        }
    }
    return size;
}

/// Takes facts up to the limits.
class Sink : public FactSink {
    Q_DISABLE_COPY_MOVE(Sink)

public:
    Sink(const Artifact &artifact, const Distribution &distribution, const ParserLimits &limits,
         const std::atomic<bool> &abandonFlag, Parsed &parsed)
        : m_artifact(artifact),
          m_distribution(distribution),
          m_limits(limits),
          m_abandonFlag(abandonFlag),
          m_parsed(parsed)
    {
    }

    void add(Fact fact) override
    {
        proceed();
        m_text += fact.subject.size() + textIn(fact.value);
        if (m_parsed.facts.size() >= m_limits.facts || m_text > m_limits.factText
            || ++m_countByKey[fact.key] > m_limits.similar) {
            m_parsed.unread = UnknownReason::OutputTooLarge;
            throw Stop();
        }
        fact.source.node = m_artifact.node;
        fact.source.probe = m_artifact.probe;
        m_parsed.facts.append(std::move(fact));
    }
    void unparsable(const SourceRef &, const QString &) override
    {
        proceed();
        m_parsed.unparsable = true;
    }
    QString place(const char *name) const override
    {
        return m_distribution.places.value(QLatin1String(name));
    }

private:
    void proceed() const
    {
        if (m_abandonFlag) {
            throw Stop();
        }
    }

    const Artifact &m_artifact;
    const Distribution &m_distribution;
    const ParserLimits &m_limits;
    const std::atomic<bool> &m_abandonFlag;
    Parsed &m_parsed;
    qsizetype m_text = 0;
    QHash<QString, int> m_countByKey; ///< count by key
};

} // namespace

class ParserWatchdog::Run {
public:
    Run(Artifact what, Distribution where, QVector<const Parser *> readers)
        : artifact(std::move(what)),
          distribution(std::move(where)),
          parsers(std::move(readers))
    {
    }

    Parsed parse(const ParserLimits &limits) const
    {
        Parsed parsed;
        Sink sink(artifact, distribution, limits, abandonFlag, parsed);
        try {
            for (const Parser *parser : parsers) {
                if (!abandonFlag) {
                    parser->parse(artifact, sink);
                }
            }
        } catch (const Stop &) {
        } catch (const std::exception &) { // a library exception on bad input fails one artifact
            parsed.unparsable = true;
        }
        return parsed;
    }

    const Artifact artifact;
    const Distribution distribution;
    const QVector<const Parser *> parsers;
    std::atomic<bool> abandonFlag{false};
    // Guarded by the bench's mutex.
    bool done = false;
    Parsed outcome; ///< once it is done
    Worker *by = nullptr; ///< while running
    milliseconds before{0}; ///< the thread's CPU time at the start
    /// Elapsed run time, excluding unmonitored periods: the process may have been suspended.
    milliseconds watched{0};
};

/// A thread that executes runs sequentially.
struct ParserWatchdog::Worker {
    std::thread thread;
    bool isReplaced = false; ///< exits after its current, slow run
    bool isGone = false; ///< to be joined
};

struct ParserWatchdog::WorkerPool {
    explicit WorkerPool(const ParserLimits &given) : limits(given) { }

    const ParserLimits limits;
    std::mutex mutex;
    std::condition_variable changed;
    std::deque<std::shared_ptr<Run>> waiting;
    std::vector<std::shared_ptr<Run>> working; ///< except abandoned
    QHash<QString, int> strikes; ///< abandoned runs, by node
    std::list<Worker> workers;
    std::chrono::steady_clock::time_point lastPoll;

    static void serve(const std::shared_ptr<WorkerPool> &bench, Worker *self);
    void spawnWorker(const std::shared_ptr<WorkerPool> &self);
    void reapWorkers();
    int freeWorkers() const; ///< that will eventually take the next run
    void superviseWorkers(const std::shared_ptr<WorkerPool> &self);
    milliseconds timeBudgetOf(const Run &run) const;
    void giveUp(Run &run);
};

void ParserWatchdog::WorkerPool::serve(const std::shared_ptr<WorkerPool> &bench, Worker *self)
{
    std::unique_lock lock(bench->mutex);
    while (!self->isReplaced && !bench->waiting.empty()) {
        const std::shared_ptr<Run> run = bench->waiting.front();
        bench->waiting.pop_front();
        bench->working.push_back(run);
        run->by = self;
        run->before = cpuTime(self->thread.native_handle());
        lock.unlock();
        Parsed parsed = run->parse(bench->limits);
        lock.lock();
        if (run->abandonFlag) {
            --abandonedThreads; // `self` is destroyed
            return;
        }
        std::erase(bench->working, run);
        run->outcome = std::move(parsed);
        run->done = true;
        bench->changed.notify_all();
    }
    self->isGone = true;
    bench->changed.notify_all();
}

void ParserWatchdog::WorkerPool::spawnWorker(const std::shared_ptr<WorkerPool> &self)
{
    Worker &worker = workers.emplace_back();
    try {
        worker.thread = std::thread(&WorkerPool::serve, self, &worker);
    } catch (const std::system_error &) { // no threads available now: the waiter retries
        workers.pop_back();
    }
}

void ParserWatchdog::WorkerPool::reapWorkers()
{
    std::erase_if(workers, [](Worker &worker) {
        if (worker.isGone) {
            worker.thread.join();
        }
        return worker.isGone;
    });
}

int ParserWatchdog::WorkerPool::freeWorkers() const
{
    return int(std::count_if(workers.cbegin(), workers.cend(),
                             [](const Worker &worker) { return !worker.isReplaced; }));
}

milliseconds ParserWatchdog::WorkerPool::timeBudgetOf(const Run &run) const
{
    const qint64 megabytes = run.artifact.output.size() / (1024 * 1024);
    const int halvings = std::min(strikes.value(run.artifact.node), 16);
    return std::max(kMinLength, milliseconds((limits.milliseconds * (1 + megabytes)) >> halvings));
}

void ParserWatchdog::WorkerPool::superviseWorkers(const std::shared_ptr<WorkerPool> &self)
{
    const auto now = std::chrono::steady_clock::now();
    const auto passed = std::min(std::chrono::duration_cast<milliseconds>(now - std::exchange(lastPoll, now)),
                                 5 * kWatchInterval);
    reapWorkers();
    if (freeWorkers() == 0 && !waiting.empty()) {
        spawnWorker(self);
    }
    const auto all = working;
    for (const std::shared_ptr<Run> &run : all) {
        const milliseconds used = cpuTime(run->by->thread.native_handle()) - run->before;
        run->watched += passed;
        if (std::max(used, run->watched / kIdleFactor) > kSlow && !run->by->isReplaced) {
            run->by->isReplaced = true;
            spawnWorker(self);
        }
        if (std::max(used, run->watched / kIdleFactor) > timeBudgetOf(*run)) {
            giveUp(*run);
        }
    }
}

void ParserWatchdog::WorkerPool::giveUp(Run &run)
{
    ++abandonedThreads;
    ++strikes[run.artifact.node];
    run.abandonFlag = true;
    run.outcome.unread = UnknownReason::ParseTimedOut;
    run.done = true;
    setIdlePriority(run.by->thread.native_handle());
    run.by->thread.detach();
    std::erase_if(workers, [&](const Worker &worker) { return &worker == run.by; });
    std::erase_if(working, [&](const auto &each) { return each.get() == &run; });
    changed.notify_all();
}

ParserWatchdog::ParserWatchdog(const ParserLimits &limits) : d(std::make_shared<WorkerPool>(limits))
{
}

ParserWatchdog::~ParserWatchdog()
{
    std::unique_lock lock(d->mutex);
    d->waiting.clear();
    d->superviseWorkers(d);
    while (!d->workers.empty()) {
        d->changed.wait_for(lock, kWatchInterval);
        d->superviseWorkers(d);
    }
}

std::shared_ptr<ParserWatchdog::Run> ParserWatchdog::start(const Artifact &artifact,
                                                           const QVector<const Parser *> &parsers,
                                                           const Distribution &distribution)
{
    auto run = std::make_shared<Run>(artifact, distribution, parsers);
    const std::lock_guard lock(d->mutex);
    d->waiting.push_back(run);
    d->reapWorkers();
    if (d->freeWorkers() < std::max(2, int(std::thread::hardware_concurrency()))) {
        d->spawnWorker(d);
    }
    return run;
}

const Parsed *ParserWatchdog::wait(Run &run, const QDeadlineTimer &timeout)
{
    std::unique_lock lock(d->mutex);
    while (!run.done && !timeout.hasExpired()) {
        d->changed.wait_for(lock, kWatchInterval);
        d->superviseWorkers(d);
    }
    return run.done ? &run.outcome : nullptr;
}

int finalizeExit(int code)
{
    if (abandonedThreads > 0) {
        std::fflush(nullptr);
        std::_Exit(code);
    }
    return code;
}

} // namespace gordian
