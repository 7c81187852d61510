#include "sim/record/replay/open_transaction_tracker.hpp"

#include "core/replication/partition.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/record/replay/log_tracker.hpp"
#include "sim/run/check/open_transactions.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr Duration kMinWait = 1s;  // shorter waits are not recorded
constexpr std::size_t kMaxWaits = 200;

}  // namespace

void OpenTransactionTracker::update(const World& world, Instant at) {
  const View view{world};
  for (const TopicPartition tp : moved_) {
    const core::Partition* leader = view.leader_replica(tp);
    if (leader == nullptr) continue;
    const Offset stable = leader->last_stable_offset();
    const bool waits = stable < leader->high_watermark();
    if (!waits && !partitions_.contains(tp)) continue;
    Partition& partition = partitions_[tp];
    if (partition.current && (!waits || partition.current->offset != stable.value())) {
      partition.current->to = at;
      if (at - partition.current->from >= kMinWait && partition.waits.size() < kMaxWaits)
        partition.waits.push_back(*partition.current);
      partition.current.reset();
    }
    if (!waits || partition.current) continue;
    const std::optional<OpenTransaction> transaction = first_open_transaction(view, tp);
    partition.current =
        Wait{.from = at, .producer = transaction ? transaction->producer : std::nullopt, .offset = stable.value()};
  }
  moved_.clear();
}

void OpenTransactionTracker::write(JsonWriter& json, const World& world, const LogTracker& logs, Instant end) const {
  json.key("held").begin_object();
  for (const auto& [tp, partition] : partitions_) {
    std::vector<Wait> waits = partition.waits;
    if (partition.current && end - partition.current->from >= kMinWait) waits.push_back(*partition.current);
    if (waits.empty() || logs.find(tp) == nullptr) continue;
    json.key(world.plan->names->name(tp)).begin_array();
    for (const Wait& wait : waits)
      json.row({time_json(wait.from), time_json(wait.to),
                wait.producer ? JsonScalar{world.hosts[*wait.producer].name} : nullptr, wait.offset});
    json.end_array();
  }
  json.end_object();
}

}  // namespace kafkasim::sim::page
