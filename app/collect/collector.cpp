// SPDX-FileCopyrightText: 2026 The Gordian authors
// SPDX-License-Identifier: Apache-2.0

#include "collect/collector.h"

#include "collect/nodecollector.h"
#include "collect/outputbudget.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace gordian {

struct Collector::Private {
    TransportFactory &transports;
    Planner planner;
    CollectOptions options;
    std::vector<std::unique_ptr<NodeCollector>>
        nodes; ///< in the order given, from start() to the next start()
    QHash<QString, qsizetype> indexes; ///< of the nodes, by id
    QVector<qsizetype> waiting; ///< indexes of unstarted nodes
    struct Way {
        QString firstHop; ///< empty: no connection
        int calls = 0;
        bool wasStarted = false;
    };
    std::vector<Way> ways; ///< routes, in node order
    std::shared_ptr<OutputBudget> answers;
    QHash<QString, int> room; ///< concurrent logins a first hop accepts, if below our limit
    bool running = false;

    bool isLoggingIn(qsizetype index) const
    {
        const NodeCollector &node = *nodes[index];
        return !node.isFinished() && !node.isLoggedIn() && ways[index].wasStarted;
    }
    int pendingLoginsVia(const QString &firstHop) const
    {
        int count = 0;
        for (qsizetype i = 0; i < static_cast<qsizetype>(nodes.size()); ++i) {
            count += ways[i].firstHop == firstHop && isLoggingIn(i) ? 1 : 0;
        }
        return count;
    }
    bool isShared(const QString &firstHop) const
    {
        return std::count_if(ways.cbegin(), ways.cend(), [&](const Way &w) { return w.firstHop == firstHop; })
            > 1;
    }
    NodeCollector *find(const QString &id) const
    {
        const auto found = indexes.constFind(id);
        return found == indexes.cend() ? nullptr : nodes[*found].get();
    }
};

namespace {

constexpr int kMaxConnectAttempts = 4;

// sshd counts connections not yet logged in (MaxStartups); with a jump host, its count applies.
QString firstHopOf(const Node &node, const TransportFactory &transports)
{
    if (node.via == Via::Local) {
        return {};
    }
    const Endpoint hop = transports.firstHop(node);
    return hop.host + QLatin1Char(':') + QString::number(hop.port);
}

// A full server disconnects before sending its banner.
bool wasThrottled(const NodeRecord &record)
{
    return record.failure && record.failure->layer == ConnectLayer::Banner
        && record.failure->detail != QLatin1String("timed out");
}

} // namespace

Collector::Collector(TransportFactory &transports, Planner planner, QObject *parent)
    : QObject(parent),
      d(new Private{transports, std::move(planner), {}, {}, {}, {}, {}, {}, {}, false})
{
}

Collector::~Collector() = default;

void Collector::start(const QVector<Node> &nodes, const CollectOptions &options)
{
    Q_ASSERT(!d->running);
    // A finished() of the last run may still be on the stack.
    for (auto &old : d->nodes) {
        old.release()->deleteLater();
    }
    d->nodes.clear();
    d->indexes.clear();
    d->ways.clear();
    d->room.clear();
    d->waiting.clear();
    d->options = options;
    d->answers = std::make_shared<OutputBudget>(options.maxTotalBytes, nodes.size());
    d->running = true;
    for (const Node &node : nodes) {
        d->waiting.append(static_cast<qsizetype>(d->nodes.size()));
        addNode(node);
    }
    startMore();
}

void Collector::addNode(const Node &node)
{
    const auto index = static_cast<qsizetype>(d->nodes.size());
    d->indexes.insert(node.id, index);
    d->nodes.push_back(makeCollector(node, index));
    d->ways.push_back({firstHopOf(node, d->transports), 0, false});
}

std::unique_ptr<NodeCollector> Collector::makeCollector(const Node &node, qsizetype index)
{
    auto result =
        std::make_unique<NodeCollector>(node, d->transports.create(node), d->planner, d->options, d->answers);
    NodeCollector *collector = result.get();
    const QString id = node.id;
    connect(collector, &NodeCollector::progressChanged, this, [this, id] { emit progressChanged(id); });
    connect(collector, &NodeCollector::changed, this,
            [this, collector] { emit nodeChanged(collector->record()); });
    connect(collector, &NodeCollector::artifactCollected, this, &Collector::artifactCollected);
    connect(collector, &NodeCollector::ran, this, &Collector::ran);
    connect(collector, &NodeCollector::loggedIn, this, &Collector::startMore);
    connect(collector, &NodeCollector::becameIdle, this, &Collector::startMore);
    connect(collector, &NodeCollector::finished, this, [this, index] { endNode(index); });
    return result;
}

void Collector::endNode(qsizetype index)
{
    if (!retryConnection(index)) {
        emit nodeFinished(d->nodes[index]->record().node.id);
    }
    startMore();
}

// If a first hop rejected one of several logins: lowers its limit, requeues the node, returns true.
bool Collector::retryConnection(qsizetype index)
{
    const Private::Way &way = d->ways[index];
    NodeCollector *throttled = d->nodes[index].get();
    if (!d->running || way.calls >= kMaxConnectAttempts || !wasThrottled(throttled->record())
        || !d->isShared(way.firstHop)) {
        return false;
    }
    d->room[way.firstHop] = std::max(1, d->pendingLoginsVia(way.firstHop));
    const Node node = throttled->record().node;
    throttled->disconnect(this);
    d->nodes[index].release()->deleteLater(); // called from one of its signals
    d->nodes[index] = makeCollector(node, index);
    d->waiting.append(index);
    d->ways[index].wasStarted = false;
    emit nodeChanged(d->nodes[index]->record());
    return true;
}

// Starts as many waiting nodes as the limits allow; ends the run when none are left.
void Collector::startMore()
{
    if (!d->running) {
        return;
    }
    int busy = 0;
    QHash<QString, int> loginCounts;
    for (qsizetype i = 0; i < static_cast<qsizetype>(d->nodes.size()); ++i) {
        if (d->nodes[i]->isFinished() || d->nodes[i]->isIdle() || !d->ways[i].wasStarted) {
            continue;
        }
        ++busy;
        loginCounts[d->ways[i].firstHop] += d->isLoggingIn(i) ? 1 : 0;
    }
    QVector<qsizetype> chosen;
    for (const qsizetype i : std::as_const(d->waiting)) {
        if (busy >= d->options.maxParallelNodes) {
            break;
        }
        const QString &hop = d->ways[i].firstHop;
        int &signing = loginCounts[hop];
        const int room =
            std::min(d->options.maxParallelLogins, d->room.value(hop, d->options.maxParallelLogins));
        if (hop.isEmpty() || signing < room) {
            ++busy;
            ++signing;
            chosen.append(i);
            d->ways[i].wasStarted = true;
        }
    }
    d->waiting.removeIf([&](qsizetype i) { return d->ways[i].wasStarted; });
    for (const qsizetype i : std::as_const(chosen)) {
        ++d->ways[i].calls;
        d->nodes[i]->start();
    }
    if (busy == 0 && d->running && std::ranges::all_of(d->nodes, &NodeCollector::isFinished)) {
        d->running = false;
        emit finished();
    } else if (busy == 0 && d->options.nextStep) {
        // Queued: cancel() may be about to stop the idle nodes too.
        QMetaObject::invokeMethod(this, &Collector::startStep, Qt::QueuedConnection);
    }
}

void Collector::startStep()
{
    const auto isBusy = [](const auto &node) { return !node->isFinished() && !node->isIdle(); };
    if (!d->running || std::ranges::any_of(d->nodes, isBusy)) {
        return;
    }
    const QHash<QString, Probe> step = d->options.nextStep();
    bool hasStarted = false;
    for (const auto &node : d->nodes) {
        if (const auto probe = step.constFind(node->record().node.id);
            probe != step.cend() && node->isIdle()) {
            hasStarted = true;
            node->runWave({*probe});
        }
    }
    for (const auto &node : d->nodes) {
        if (!hasStarted && node->isIdle()) {
            node->runWave({});
        }
    }
}

void Collector::cancel()
{
    if (!d->running) {
        return;
    }
    // First, or canceling one node would start the next.
    d->waiting.clear();
    for (auto &node : d->nodes) {
        node->cancel();
    }
}

void Collector::cancelNode(const QString &node)
{
    if (NodeCollector *collector = d->find(node)) {
        d->waiting.removeIf([&](qsizetype i) { return d->nodes[i].get() == collector; });
        collector->cancel();
    }
}

bool Collector::isRunning() const
{
    return d->running;
}

NodeProgress Collector::progress(const QString &node) const
{
    const NodeCollector *collector = d->find(node);
    return collector ? collector->progress() : NodeProgress();
}

} // namespace gordian
