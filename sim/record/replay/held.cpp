#include "sim/record/replay/held.hpp"

#include "core/replication/partition.hpp"
#include "sim/record/replay/logs.hpp"
#include "sim/record/replay/write.hpp"
#include "sim/run/check/open_transactions.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr Duration kShortestWait = 1s;  // that anybody would notice
constexpr std::size_t kMostWaits = 200;

}  // namespace

void Held::look(const World& world, Instant at) {
  const View view{world};
  for (const TopicPartition tp : moved_) {
    const core::Partition* leader = view.leader_replica(tp);
    if (leader == nullptr) continue;
    const Offset stable = leader->last_stable_offset();
    const bool waits = stable < leader->high_watermark();
    if (!waits && !partitions_.contains(tp)) continue;
    Partition& partition = partitions_[tp];
    if (partition.now && (!waits || partition.now->offset != stable.value())) {
      partition.now->to = at;
      if (at - partition.now->from >= kShortestWait && partition.waits.size() < kMostWaits)
        partition.waits.push_back(*partition.now);
      partition.now.reset();
    }
    if (!waits || partition.now) continue;
    const std::optional<OpenTransaction> by = holder_of(view, tp);
    partition.now = Wait{.from = at, .who = by ? by->producer : std::nullopt, .offset = stable.value()};
  }
  moved_.clear();
}

void Held::write(JsonWriter& json, const World& world, const Logs& logs, Instant end) const {
  json.key("held").begin_object();
  for (const auto& [tp, partition] : partitions_) {
    std::vector<Wait> waits = partition.waits;
    if (partition.now && end - partition.now->from >= kShortestWait) waits.push_back(*partition.now);
    if (waits.empty() || logs.find(tp) == nullptr) continue;
    json.key(world.plan->names->name(tp)).begin_array();
    for (const Wait& one : waits) {
      json.begin_array();
      write_time(json, one.from);
      write_time(json, one.to);
      if (one.who)
        json.string(world.hosts[*one.who].name);
      else
        json.raw("null");
      json.integer(one.offset);
      json.end_array();
    }
    json.end_array();
  }
  json.end_object();
}

}  // namespace kafkasim::sim::page
