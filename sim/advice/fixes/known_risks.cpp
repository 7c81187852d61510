#include "sim/advice/fixes/known_risks.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <utility>

#include "sim/advice/fixes/design_values.hpp"
#include "sim/advice/fixes/effective_settings.hpp"
#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// A pattern is the end of a path, followed by < (lowered), > (raised), = (any value) or =VALUE.
struct RiskRow {
  std::array<std::string_view, 5> patterns;
  std::string_view message;
  ChangePriority priority = ChangePriority::usual;
};

// The first row that matches applies.
constexpr RiskRow kRiskRows[] = {
    {{"broker.session.timeout.ms<", "zookeeper.session.timeout.ms<"}, "risk.false-failover", ChangePriority::last},
    {{"broker.session.timeout.ms>", "zookeeper.session.timeout.ms>"}, "risk.late-failover"},
    {{"session.timeout.ms<"}, "risk.false-rebalance"},
    {{"session.timeout.ms>"}, "risk.late-rebalance"},
    {{"max.poll.interval.ms>"}, "risk.hung-consumer"},
    {{"max.poll.interval.ms<"}, "risk.slow-poll", ChangePriority::last},
    {{"heartbeats=background"}, "risk.handler-heartbeats", ChangePriority::first},
    {{"static=true"}, "risk.static", ChangePriority::first},
    {{"static=false"}, "risk.dynamic", ChangePriority::last},
    {{"replica.lag.time.max.ms<"}, "risk.isr-shrinks"},
    {{"replica.lag.time.max.ms>"}, "risk.slow-follower", ChangePriority::last},
    {{"request.timeout.ms<", "socket.timeout.ms<"}, "risk.early-retry"},
    {{"delivery.timeout.ms>", "message.timeout.ms>", "max.block.ms>", "request.timeout.ms>", "socket.timeout.ms>"},
     "risk.late-error"},
    {{"buffer.memory>", "queue.buffering.max.messages>", "queue.buffering.max.kbytes>"}, "risk.buffer"},
    {{"buffer.memory<", "max.block.ms<", "on.queue.full=wait"}, "risk.backpressure", ChangePriority::last},
    {{"transaction.timeout.ms<"}, "risk.early-abort"},
    {{"transaction.timeout.ms>"}, "risk.late-abort"},
    {{"isolation.level=read_committed"}, "risk.read-committed", ChangePriority::first},
    {{"isolation.level=read_uncommitted"}, "risk.no-writes"},
    {{"acks=all"}, "risk.acks-all", ChangePriority::first},
    {{"acks=1"}, "risk.acks-1"},
    {{"min.insync.replicas>"}, "risk.min-isr"},
    {{"min.insync.replicas<"}, "risk.lower-min-isr", ChangePriority::last},
    {{"unclean.leader.election.enable=false"}, "risk.offline", ChangePriority::first},
    {{"replication.factor>"}, "risk.replicas", ChangePriority::first},
    {{"controllers>", "zookeeper>"}, "risk.majority", ChangePriority::first},
    {{"combined=false"}, "risk.dedicated-controllers"},
    {{"flush.messages=1"}, "risk.fsync", ChangePriority::last},
    {{"retention.ms=-1"}, "risk.disk", ChangePriority::last},
    {{"retention.ms>", "retention.bytes>", "retention.bytes=-1"}, "risk.disk"},
    {{"min.compaction.lag.ms>"}, "risk.compaction-lag"},
    {{"retention.ms<", "retention.bytes<"}, "risk.retention"},
    {{"partitions>"}, "risk.more-partitions"},
    {{"partitions=1", "members=1"}, "risk.one-consumer", ChangePriority::last},
    {{"key="}, "risk.key"},
    {{"deduplicate="}, "risk.deduplicate", ChangePriority::last},
    {{"commit=auto", "auto.commit.interval.ms<", "enable.auto.commit=true"}, "risk.auto-commit"},
    {{"commit=sync", "commit=sync.record", "delivery=at_least_once", "enable.auto.offset.store=false",
      "on.revoked=commit"},
     "risk.at-least-once"},
    {{"resend.after=null"}, "risk.client-result", ChangePriority::first},
    {{"group=null"}, "risk.stable-id", ChangePriority::first},
    {{"group="}, "risk.own-id", ChangePriority::first},
    {{"on.revoked=null"}, "risk.no-revocation-commit"},
    {{"auto.offset.reset=earliest"}, "risk.earliest"},
    {{"max.in.flight.requests.per.connection=1"}, "risk.one-request", ChangePriority::last},
    {{"enable.idempotence=true"}, "risk.idempotence", ChangePriority::first},
    {{"on.failure.then=", "on.failure=", "keep.polling="}, "risk.failed-record"},
    {{"retries>"}, "risk.retries"},
    {{"linger.ms<", "batch.size<"}, "risk.small-batches"},
    {{"compression.type=lz4", "compression.type=zstd"}, "risk.compression"},
    {{"max.message.bytes>", "max.request.size>", "message.max.bytes>"}, "risk.large-records"},
    {{"workers.order=key"}, "risk.key-order"},
    {{"workers="}, "risk.workers", ChangePriority::last},
    {{"process=", "on.revoked=0s", "on.assigned=0s"}, "risk.faster-code", ChangePriority::last},
    {{"network.clients=", "network.bandwidth=", "disk.fsync=", "disk.stalls="}, "risk.hardware", ChangePriority::last},
    {{"rate="}, "risk.callbacks", ChangePriority::first},
    {{"one_by_one=false", "between=0s"}, "risk.stop-all"},
    {{"one_by_one=true", "next.when=", "between="}, "risk.slow-restart", ChangePriority::first},
    {{"transaction.every="}, "risk.transaction-size"},
    {{"delivery=transactional"}, "risk.transactions", ChangePriority::first},
    {{"transactional.id="}, "risk.transactional-id", ChangePriority::first},
    {{"heartbeat.interval.ms<", "metadata.max.age.ms<", "refresh.interval.ms<", "backoff.ms<"}, "risk.more-requests"},
    {{"fetch.min.bytes<", "fetch.max.wait.ms<", "fetch.wait.max.ms<"}, "risk.more-requests"},
    {{"max.poll.records<", "consume<"}, "risk.small-polls"},
    {{"max.poll.records>", "consume>"}, "risk.large-polls", ChangePriority::first},
    {{"linger.ms>", "batch.size>"}, "risk.large-batches"},
    {{"max.in.flight.requests.per.connection>"}, "risk.retries"},
    {{"max.in.flight.requests.per.connection<"}, "risk.fewer-requests"},
    {{"timeline.throttle="}, "risk.throttle"},
    {{"partition.assignment.strategy="}, "risk.assignor"},
    {{"group.protocol=consumer"}, "risk.protocol"},
    {{"partitioner=", "partition=", "partitioner.ignore.keys="}, "risk.partitioner"},
    {{"on.failure.backoff="}, "risk.backoff"},
    {{"lock.duration.ms=", "visibility.timeout="}, "risk.lock"},
    {{"message.timestamp.type=LogAppendTime"}, "risk.append-time"},
    {{"client.rack="}, "risk.follower-fetch"},
    {{"racks=", "rack="}, "risk.zones", ChangePriority::first},
    {{"disk.capacity="}, "risk.larger-disk", ChangePriority::last},
    {{"assignment="}, "risk.reassignment", ChangePriority::first},
};

constexpr RiskRow kWeakenedGuarantees[] = {
    {{"retries=0", "on.failure=ignore"}, "cost.no-retry"},
    {{"key=none"}, "cost.no-key"},
    {{"on.failure.then=skip", "auto.offset.reset=latest", "delivery=at_most_once"}, "cost.unprocessed"},
    {{"replication.factor=1"}, "cost.no-replica"},
    {{"replication.factor<"}, "cost.fewer-replicas"},
    {{"security.protocol=PLAINTEXT", "security.inter.broker.protocol=PLAINTEXT"}, "cost.no-encryption"},
    {{"flush.messages>"}, "cost.no-fsync"},
    {{"cleanup.policy=delete"}, "cost.no-compaction"},
};

// Returns '<' or '>' if the change lowers or raises a number, and '=' otherwise.
char direction_of(const std::string& current, const std::string& value) {
  if (!is_count(value) || value == current || value == "-1") return '=';
  if (current == "-1") return '<';  // no limit
  if (!is_count(current)) return '=';
  return std::stoll(value) < std::stoll(current) ? '<' : '>';
}

char direction_of_set(const std::string& set, const Scenario& scenario) {
  const std::size_t sign = set.find('=');
  return direction_of(effective_value(set.substr(0, sign), scenario), set.substr(sign + 1));
}

// See ConfigChange::growth. A limit that is removed cannot be reached later.
std::int64_t growth_of(const std::string& set, const Scenario& scenario) {
  constexpr std::string_view kLimits[] = {
      "timeout.ms",         "max.block.ms",  "max.poll.interval.ms",   "retention.ms",        "retention.bytes",
      "retention.minutes",  "expiration.ms", "lag.time.max.ms",        "compaction.lag.ms",   "lock.duration.ms",
      "propagation.max.ms", "buffer.memory", "buffering.max.messages", "buffering.max.kbytes"};
  constexpr std::int64_t kMostGrowth = 100'000;
  const std::string path = set.substr(0, set.find('='));
  if (path == "cluster.disk.capacity" || path.ends_with(".visibility.timeout")) return 10;  // as in the fix table
  const auto is_limit = [&](std::string_view name) { return path.ends_with(name); };
  if (std::ranges::none_of(kLimits, is_limit) || direction_of_set(set, scenario) != '>') return 0;
  const std::int64_t before = std::stoll(effective_value(path, scenario)),
                     after = std::stoll(set.substr(path.size() + 1));
  return before > 0 ? std::min(kMostGrowth, (after - 1) / before + 1) : 0;
}

const RiskRow* risk_row(std::span<const RiskRow> rows, const std::string& set, const Scenario& scenario) {
  if (set.empty()) return nullptr;
  const std::string path = set.substr(0, set.find('='));
  // A map of settings has the risk of its first one.
  if (const std::size_t colon = set.find(": "); set.starts_with(path + "={ ") && path.ends_with(".config"))
    return risk_row(rows,
                    path + "." + set.substr(path.size() + 3, colon - path.size() - 3) + "=" +
                        set.substr(colon + 2, set.find(',') - colon - 2),
                    scenario);
  const std::string directed = path + direction_of_set(set, scenario);
  for (const RiskRow& row : rows)
    for (const std::string_view pattern : row.patterns)
      for (const std::string& form : {set, directed, path + "="})
        if (!pattern.empty() && ("." + form).ends_with("." + std::string{pattern})) return &row;
  return nullptr;
}

// A row of the fix table assumes the default, acks=all. No value of acks guarantees less than acks=0.
bool replaces_acks_0(const std::string& set, const Scenario& scenario) {
  const std::string path = set.substr(0, set.find('='));
  return path.ends_with(".acks") && effective_value(path, scenario) == "0";
}

// These commits take the position of the polling thread, or the offset of any worker's record. Both can be ahead of
// records that other workers have not finished.
bool commits_unfinished_work(const std::string& set, const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers)
    for (const char* commit :
         {".on.revoked=commit", ".commit=auto", ".commit=sync.record", ".config.enable.auto.commit=true"}) {
      if (set != "consumers." + group.name + commit) continue;
      for (const MemberSpec& member : group.members)
        if (member.workers.threads > 0) return true;
    }
  return false;
}

}  // namespace

void add_known_risks(ConfigChange& change, const Scenario& scenario) {
  change.direction = direction_of_set(change.set, scenario);
  change.growth = std::max(growth_of(change.set, scenario), growth_of(change.prerequisite, scenario));
  if (!change.tradeoff.empty() && replaces_acks_0(change.set, scenario)) {
    change.risks.push_back(std::exchange(change.tradeoff, {}));
  } else if (change.set.contains(kBusyGroupSuffix) && change.set.starts_with("consumers=")) {
    change.risks.push_back("risk.own-consumer");
    change.priority = ChangePriority::first;
  } else if (commits_unfinished_work(change.set, scenario)) {
    change.tradeoff = "cost.unfinished-commit";
  } else if (const RiskRow* weakened = risk_row(kWeakenedGuarantees, change.set, scenario)) {
    change.tradeoff = weakened->message;
  } else if (const RiskRow* row = risk_row(kRiskRows, change.set, scenario)) {
    change.risks.push_back(row->message);
    change.priority = row->priority;
  }
  if (change.set.starts_with("consumers.") && change.risks == std::vector<std::string_view>{"risk.early-retry"})
    change.risks = {"risk.early-refetch"};
  if (change.already_set) change.tradeoff = {};
  if (change.prerequisite.contains("heartbeat.interval.ms=")) return;  // it only fits the session
  const RiskRow* second = risk_row(kRiskRows, change.prerequisite, scenario);
  if (second != nullptr && (change.risks.empty() || change.risks.front() != second->message))
    change.risks.push_back(second->message);
}

}  // namespace kafkasim::sim
