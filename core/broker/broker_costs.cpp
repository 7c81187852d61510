// The time that many partitions add to a broker's start, its shutdown and its metadata changes (R3.60).
#include <algorithm>
#include <set>
#include <utility>

#include "core/broker/broker.hpp"
#include "core/broker/partition_count.hpp"

namespace kafkasim::core {
namespace {

constexpr std::int64_t kIncludedSegmentsPerPartition = 100;

PartitionCount stored_logs(const LogDir& disk, const Catalogue& catalogue, const PartitionCosts& costs) {
  PartitionCount logs{catalogue, costs};
  for (const auto& [tp, stored] : disk.replicas) logs.add(tp);
  return logs;
}

/// Each log directory has its own threads, which load and close its logs.
std::int64_t log_threads(const LogDir& disk, const BrokerConfig& config) {
  return std::ssize(disk.dirs) * std::max(1, config.num_recovery_threads_per_data_dir);
}

}  // namespace

void Broker::begin_loading(Turn& turn) {
  if (formed_) return;
  const PartitionCount logs = stored_logs(disk(), *catalogue_, costs_);
  std::int64_t segments = -kIncludedSegmentsPerPartition * costs_.included;
  for (const auto& [tp, stored] : disk().replicas) segments += std::ssize(stored.log.segments()) - 1;
  const Duration per_log = disk().clean_shutdown ? costs_.open : costs_.open + costs_.recover;
  const Duration loading = per_log * logs.charged() + costs_.open_segment * std::max<std::int64_t>(0, segments);
  const Duration time = loading / log_threads(disk(), file_) + costs_.change * logs.charged();
  if (time == Duration{}) return;
  recovery_time_ += time;
  work_ = PartitionWork{PartitionWork::Kind::loading, logs.all(), time};
  turn.out.note(*work_);
}

bool Broker::finish_loading(Turn& turn) {
  work_.reset();
  load_time_over_ = true;
  if (replicas_.check_logs(turn)) return true;
  terminated_ = true;
  turn.out.add(Halt{});
  return false;
}

// A KRaft broker with a few intact logs counts as recovered from its start on.
bool Broker::has_unrecovered_logs() const {
  if (formed_ || load_time_over_ || !disk().unclean) return false;
  return zookeeper_ || work_ ||
         std::ranges::any_of(disk().replicas, [](const auto& replica) { return replica.second.log.may_be_damaged(); });
}

Duration Broker::closing_time() const {
  if (!published_) return {};
  return costs_.close * stored_logs(disk(), *catalogue_, costs_).charged() / log_threads(disk(), file_);
}

PartitionWork Broker::work_for(const std::vector<MetadataRecord>& records) const {
  PartitionCount changed{*catalogue_, costs_}, hosted = changed, created = changed;
  if (std::ssize(records) <= costs_.included) return {};
  std::set<TopicPartition> seen;
  for (auto record = records.rbegin(); record != records.rend(); ++record) {
    const auto* change = get_if<PartitionRecord>(&*record);
    if (change == nullptr || !seen.insert(change->partition).second) continue;
    changed.add(change->partition);
    const std::vector<BrokerId>& replicas = change->registration.replicas;
    if (changes_in_turn() || !std::ranges::contains(replicas, id_)) continue;
    hosted.add(change->partition);
    if (!disk().replicas.contains(change->partition)) created.add(change->partition);
  }
  return {PartitionWork::Kind::applying, changed.all(),
          costs_.metadata * changed.charged() + costs_.change * hosted.charged() + costs_.create * created.charged()};
}

// One thread applies metadata, so the broker fetches no further records until it has finished.
void Broker::receive_metadata(MetadataFetchResponse&& response, Turn& turn) {
  if (held_metadata_ || changes_) return;
  const PartitionWork work = published_ ? work_for(response.records) : PartitionWork{};
  if (work.time == Duration{}) return on_metadata(std::move(response), turn);
  held_metadata_ = std::move(response);
  work_ = work;
  if (!changes_in_turn()) turn.out.note(work);
  turn.out.timer(kApplyTimer, later(turn.now, work.time));
}

void Broker::on_apply_timer(Turn& turn) {
  if (changes_) {
    if (!change_replicas(turn)) finish_metadata(true, turn);
    return;
  }
  work_.reset();
  on_metadata(*std::exchange(held_metadata_, std::nullopt), turn);
}

}  // namespace kafkasim::core
