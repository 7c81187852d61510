// Two tables give the disadvantage of a change. A change is looked up in kWeakenedGuarantees, and in kRiskRows if the
// first table has no row for it. A row has filters that select changes, and the id of a message.
// - A filter matches the last words of a key, where dots separate the words. The filter "session.timeout.ms" thus also
//   matches "broker.session.timeout.ms".
// - The first row that matches applies. A row for a longer key or for one value must come before a more general row.
// - A row holds at most 5 filters. For more, add a second row with the same message.
#include "sim/advice/fixes/known_risks.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <utility>

#include "sim/advice/fixes/value_comparison.hpp"
#include "sim/scenario/change/key_values.hpp"

namespace kafkasim::sim {
namespace {

// Selects changes by the last words of their paths, and by their direction or their value.
struct ChangeFilter {
  std::string_view key{};
  Direction direction = Direction::none;  // `none` matches each direction
  std::string_view value{};               // an empty value matches each value
};

constexpr ChangeFilter any_value(std::string_view key) { return {.key = key}; }
constexpr ChangeFilter made_lower(std::string_view key) { return {.key = key, .direction = Direction::lower}; }
constexpr ChangeFilter made_higher(std::string_view key) { return {.key = key, .direction = Direction::higher}; }
constexpr ChangeFilter set_to(std::string_view key, std::string_view value) { return {.key = key, .value = value}; }

constexpr std::size_t kMostFiltersOfRiskRow = 5;

struct RiskRow {
  std::array<ChangeFilter, kMostFiltersOfRiskRow> filters;  // one must match; the unused elements have an empty key
  std::string_view message;                                 // the id of a message in catalogue_why.cpp
  ChangePriority priority = ChangePriority::usual;          // is used only in kRiskRows
};

constexpr RiskRow kRiskRows[] = {
    {{made_lower("broker.session.timeout.ms"), made_lower("zookeeper.session.timeout.ms")},
     "risk.false-failover",
     ChangePriority::last},
    {{made_higher("broker.session.timeout.ms"), made_higher("zookeeper.session.timeout.ms")}, "risk.late-failover"},
    {{made_lower("session.timeout.ms")}, "risk.false-rebalance"},
    {{made_higher("session.timeout.ms")}, "risk.late-rebalance"},
    {{made_higher("max.poll.interval.ms")}, "risk.hung-consumer"},
    {{made_lower("max.poll.interval.ms")}, "risk.slow-poll", ChangePriority::last},
    {{set_to("heartbeats", "background")}, "risk.handler-heartbeats", ChangePriority::first},
    {{set_to("static", "true")}, "risk.static", ChangePriority::first},
    {{set_to("static", "false")}, "risk.dynamic", ChangePriority::last},
    {{made_lower("replica.lag.time.max.ms")}, "risk.isr-shrinks"},
    {{made_higher("replica.lag.time.max.ms")}, "risk.slow-follower", ChangePriority::last},
    {{made_lower("request.timeout.ms"), made_lower("socket.timeout.ms")}, "risk.early-retry"},
    {{made_higher("delivery.timeout.ms"), made_higher("message.timeout.ms"), made_higher("max.block.ms"),
      made_higher("request.timeout.ms"), made_higher("socket.timeout.ms")},
     "risk.late-error"},
    {{made_higher("buffer.memory"), made_higher("queue.buffering.max.messages"),
      made_higher("queue.buffering.max.kbytes")},
     "risk.buffer"},
    {{made_lower("buffer.memory"), made_lower("max.block.ms"), set_to("on.queue.full", "wait")},
     "risk.backpressure",
     ChangePriority::last},
    {{made_lower("transaction.timeout.ms")}, "risk.early-abort"},
    {{made_higher("transaction.timeout.ms")}, "risk.late-abort"},
    {{set_to("isolation.level", "read_committed")}, "risk.read-committed", ChangePriority::first},
    {{set_to("isolation.level", "read_uncommitted")}, "risk.no-writes"},
    {{set_to("acks", "all")}, "risk.acks-all", ChangePriority::first},
    {{set_to("acks", "1")}, "risk.acks-1"},
    {{made_higher("min.insync.replicas")}, "risk.min-isr"},
    {{made_lower("min.insync.replicas")}, "risk.lower-min-isr", ChangePriority::last},
    {{set_to("unclean.leader.election.enable", "false")}, "risk.offline", ChangePriority::first},
    {{made_higher("replication.factor")}, "risk.replicas", ChangePriority::first},
    {{made_higher("controllers"), made_higher("zookeeper")}, "risk.majority", ChangePriority::first},
    {{set_to("combined", "false")}, "risk.dedicated-controllers"},
    {{set_to("flush.messages", "1")}, "risk.fsync", ChangePriority::last},
    {{set_to("retention.ms", "-1")}, "risk.disk", ChangePriority::last},
    {{made_higher("retention.ms"), made_higher("retention.bytes"), set_to("retention.bytes", "-1")}, "risk.disk"},
    {{made_higher("min.compaction.lag.ms")}, "risk.compaction-lag"},
    {{made_lower("retention.ms"), made_lower("retention.bytes")}, "risk.retention"},
    {{made_higher("partitions")}, "risk.more-partitions"},
    {{set_to("partitions", "1"), set_to("members", "1")}, "risk.one-consumer", ChangePriority::last},
    {{any_value("key")}, "risk.key"},
    {{any_value("deduplicate")}, "risk.deduplicate", ChangePriority::last},
    {{set_to("commit", "auto"), made_lower("auto.commit.interval.ms"), set_to("enable.auto.commit", "true")},
     "risk.auto-commit"},
    {{set_to("commit", "sync"), set_to("commit", "sync.record"), set_to("delivery", "at_least_once"),
      set_to("enable.auto.offset.store", "false"), set_to("on.revoked", "commit")},
     "risk.at-least-once"},
    {{set_to("resend.after", "null")}, "risk.client-result", ChangePriority::first},
    {{set_to("group", "null")}, "risk.stable-id", ChangePriority::first},
    {{any_value("group")}, "risk.own-id", ChangePriority::first},
    {{set_to("on.revoked", "null")}, "risk.no-revocation-commit"},
    {{set_to("auto.offset.reset", "earliest")}, "risk.earliest"},
    {{set_to("max.in.flight.requests.per.connection", "1")}, "risk.one-request", ChangePriority::last},
    {{set_to("enable.idempotence", "true")}, "risk.idempotence", ChangePriority::first},
    {{any_value("on.failure.then"), any_value("on.failure"), any_value("keep.polling")}, "risk.failed-record"},
    {{made_higher("retries")}, "risk.retries"},
    {{made_lower("linger.ms"), made_lower("batch.size")}, "risk.small-batches"},
    {{set_to("compression.type", "lz4"), set_to("compression.type", "zstd")}, "risk.compression"},
    {{made_higher("max.message.bytes"), made_higher("max.request.size"), made_higher("message.max.bytes")},
     "risk.large-records"},
    {{set_to("workers.order", "key")}, "risk.key-order"},
    {{any_value("workers")}, "risk.workers", ChangePriority::last},
    {{any_value("process"), set_to("on.revoked", "0s"), set_to("on.assigned", "0s")},
     "risk.faster-code",
     ChangePriority::last},
    {{any_value("network.clients"), any_value("network.bandwidth"), any_value("disk.fsync"), any_value("disk.stalls")},
     "risk.hardware",
     ChangePriority::last},
    {{any_value("rate")}, "risk.callbacks", ChangePriority::first},
    {{set_to("one_by_one", "false"), set_to("between", "0s")}, "risk.stop-all"},
    {{set_to("one_by_one", "true"), any_value("next.when"), any_value("between")},
     "risk.slow-restart",
     ChangePriority::first},
    {{any_value("transaction.every")}, "risk.transaction-size"},
    {{set_to("delivery", "transactional")}, "risk.transactions", ChangePriority::first},
    {{any_value("transactional.id")}, "risk.transactional-id", ChangePriority::first},
    {{made_lower("heartbeat.interval.ms"), made_lower("metadata.max.age.ms"), made_lower("refresh.interval.ms"),
      made_lower("backoff.ms")},
     "risk.more-requests"},
    {{made_lower("fetch.min.bytes"), made_lower("fetch.max.wait.ms"), made_lower("fetch.wait.max.ms")},
     "risk.more-requests"},
    {{made_lower("max.poll.records"), made_lower("consume")}, "risk.small-polls"},
    {{made_higher("max.poll.records"), made_higher("consume")}, "risk.large-polls", ChangePriority::first},
    {{made_higher("linger.ms"), made_higher("batch.size")}, "risk.large-batches"},
    {{made_higher("max.in.flight.requests.per.connection")}, "risk.retries"},
    {{made_lower("max.in.flight.requests.per.connection")}, "risk.fewer-requests"},
    {{any_value("timeline.throttle")}, "risk.throttle"},
    {{any_value("partition.assignment.strategy")}, "risk.assignor"},
    {{set_to("group.protocol", "consumer")}, "risk.protocol"},
    {{any_value("partitioner"), any_value("partition"), any_value("partitioner.ignore.keys")}, "risk.partitioner"},
    {{any_value("on.failure.backoff")}, "risk.backoff"},
    {{any_value("lock.duration.ms"), any_value("visibility.timeout")}, "risk.lock"},
    {{set_to("message.timestamp.type", "LogAppendTime")}, "risk.append-time"},
    {{any_value("client.rack")}, "risk.follower-fetch"},
    {{any_value("racks"), any_value("rack")}, "risk.zones", ChangePriority::first},
    {{any_value("disk.capacity")}, "risk.larger-disk", ChangePriority::last},
    {{any_value("assignment")}, "risk.reassignment", ChangePriority::first},
};

constexpr RiskRow kWeakenedGuarantees[] = {
    {{set_to("retries", "0"), set_to("on.failure", "ignore")}, "cost.no-retry"},
    {{set_to("key", "none")}, "cost.no-key"},
    {{set_to("on.failure.then", "skip"), set_to("auto.offset.reset", "latest"), set_to("delivery", "at_most_once")},
     "cost.unprocessed"},
    {{set_to("replication.factor", "1")}, "cost.no-replica"},
    {{made_lower("replication.factor")}, "cost.fewer-replicas"},
    {{set_to("security.protocol", "PLAINTEXT"), set_to("security.inter.broker.protocol", "PLAINTEXT")},
     "cost.no-encryption"},
    {{made_higher("flush.messages")}, "cost.no-fsync"},
    {{set_to("cleanup.policy", "delete")}, "cost.no-compaction"},
};

const RiskRow* first_matching_risk_row(std::span<const RiskRow> rows, const Change& change, const Scenario& scenario) {
  const Direction direction = direction_of(change, scenario);
  const auto selects = [&](const ChangeFilter& filter) {
    const bool key_matches = !filter.key.empty() && change.path().ends_with_words(filter.key);
    const bool direction_matches = filter.direction == Direction::none || filter.direction == direction;
    const bool value_matches = filter.value.empty() || filter.value == change.yaml();
    return key_matches && direction_matches && value_matches;
  };
  for (const RiskRow& row : rows)
    if (std::ranges::any_of(row.filters, selects)) return &row;
  return nullptr;
}

bool replaces_acks_0(const Change& change, const Scenario& scenario) {
  return change.path().setting() == "acks" && current_value(change.path(), scenario) == "0";
}

// Whether the change lets a group with worker threads commit records that are not finished. The listed ways to commit
// take the position of the polling thread, or the offset of any worker's record. Both can be ahead of records that
// other workers still process.
bool commits_unfinished_work(const Change& change, const Scenario& scenario) {
  constexpr std::pair<std::string_view, std::string_view> kEarlyCommits[] = {
      {"on.revoked", "commit"}, {"commit", "auto"}, {"commit", "sync.record"}, {"config.enable.auto.commit", "true"}};
  const std::pair<std::string_view, std::string_view> key_and_value{change.path().key(), change.yaml()};
  if (!std::ranges::contains(kEarlyCommits, key_and_value)) return false;
  for (const GroupSpec& group : scenario.consumers)
    if (change.path().owner() == KeyOwner::group(group.name))
      return std::ranges::any_of(group.members, [](const MemberSpec& member) { return member.workers.threads > 0; });
  return false;
}

// Adds either a weakened guarantee or a risk, but not both.
void add_risk_of_change(Proposal& proposal, const Scenario& scenario) {
  const Change& change = proposal.change;
  if (proposal.weakens_guarantee() && replaces_acks_0(change, scenario)) {
    // The table of fixes marks acks=1 as weaker than the default, acks=all. After acks=0 it is only a risk.
    proposal.risks.push_back(proposal.weakened_guarantee);
    proposal.weakened_guarantee = {};
  } else if (commits_unfinished_work(change, scenario)) {
    proposal.weakened_guarantee = "cost.unfinished-commit";
  } else if (const RiskRow* weakened = first_matching_risk_row(kWeakenedGuarantees, change, scenario)) {
    proposal.weakened_guarantee = weakened->message;
  } else if (const RiskRow* row = first_matching_risk_row(kRiskRows, change, scenario)) {
    // A consumer with a short request timeout repeats a fetch, which duplicates no record. It gets a milder message.
    const bool is_fetch = change.path().owner().kind == KeyOwner::Kind::group && row->message == "risk.early-retry";
    proposal.risks.push_back(is_fetch ? "risk.early-refetch" : row->message);
    proposal.priority = row->priority;
  }
}

void add_risk_of_prerequisite(Proposal& proposal, const Scenario& scenario) {
  const Change& prerequisite = *proposal.prerequisite;
  // A heartbeat interval only accompanies a new session timeout, whose risk the proposal has already.
  if (prerequisite.path().ends_with_words("heartbeat.interval.ms")) return;
  const RiskRow* row = first_matching_risk_row(kRiskRows, prerequisite, scenario);
  if (row != nullptr && !std::ranges::contains(proposal.risks, row->message)) proposal.risks.push_back(row->message);
}

}  // namespace

void add_known_risks(Proposal& proposal, const Scenario& scenario) {
  if (proposal.risks.empty()) add_risk_of_change(proposal, scenario);
  // A value that the scenario has already weakens nothing.
  if (proposal.is_already_set) proposal.weakened_guarantee = {};
  if (proposal.prerequisite) add_risk_of_prerequisite(proposal, scenario);
}

}  // namespace kafkasim::sim
