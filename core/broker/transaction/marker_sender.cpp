#include "core/broker/transaction/marker_sender.hpp"

#include <algorithm>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/base/invariant.hpp"
#include "core/broker/channels.hpp"

namespace kafkasim::core {

namespace {

constexpr Duration kLongestSleep = 30s;  // NetworkClient.poll waits no longer than request.timeout.ms
constexpr Duration kWithoutPause = 50ms;
constexpr TimerKey kSleep{TimerKind::transaction, static_cast<std::int32_t>(TransactionTimer::markers)};
constexpr TimerKey kNetwork{TimerKind::transaction, static_cast<std::int32_t>(TransactionTimer::marker_network)};

// Kafka never pauses, but its tens of thousands of retries a second would dominate the cost of a run.
Duration pause_after(Duration refused_for) {
  return refused_for < kWithoutPause ? Duration{} : std::min<Duration>(refused_for / 10, 1s);
}

}  // namespace

MarkerSender::MarkerSender() : sender_{kMarkerChannels, kNetwork} {}

void MarkerSender::run(TransactionCoordinator& coordinator, const MetadataImage& image, Turn& turn) {
  awake_ = false;
  paused_ = false;
  // The leader may get the same metadata a little later, so the pauses become short again.
  if (std::exchange(metadata_end_, image.end) != image.end)
    for (PendingMarker& pending : waiting_)
      pending.refused_since = std::max(pending.refused_since, turn.now - kWithoutPause);
  if (coordinator.has_unlogged_completions()) coordinator.retry_completions(turn);
  for (PendingMarker& pending : coordinator.take_markers()) waiting_.push_back(std::move(pending));
  IdMap<NodeId, std::vector<PendingMarker>> due;
  std::vector<PendingMarker> without_leader;
  for (PendingMarker& pending : std::exchange(waiting_, {})) {
    if (!coordinator.needs_marker(pending)) continue;
    IdMap<NodeId, std::vector<TopicPartition>> leaders;
    for (const TopicPartition tp : pending.marker.partitions) {
      const PartitionRegistration* partition = image.partition(tp);
      if (partition == nullptr) {  // its topic was deleted, so it needs no marker (OP-4)
        coordinator.on_marker(pending, tp, ErrorCode::NONE, turn);
        continue;
      }
      const BrokerRegistration* leader = image.broker(partition->leader);
      leaders[leader == nullptr || leader->fenced ? NodeId{} : partition->leader].push_back(tp);
    }
    for (auto& [leader, partitions] : leaders) {
      PendingMarker part = pending;
      part.marker.partitions = std::move(partitions);
      (leader.known() ? due[leader] : without_leader).push_back(std::move(part));
    }
  }
  waiting_ = std::move(without_leader);
  for (auto& [leader, markers] : due) {
    WriteTxnMarkersRequest request;
    for (const PendingMarker& pending : markers) request.markers.push_back(pending.marker);
    const std::int64_t tag = next_tag_++;
    in_flight_.emplace(tag, std::move(markers));
    sender_.submit(leader, std::move(request), tag, turn);
  }
  sleep_until(waiting_.empty() ? kNever : later(turn.now, kLongestSleep), turn);
}

void MarkerSender::retry_later(Turn& turn) {
  if (wake_at_ == kNever) sleep_until(later(turn.now, kLongestSleep), turn);
}

void MarkerSender::sleep_until(Instant time, Turn& turn) {
  if (std::exchange(wake_at_, time) != time) turn.out.timer(kSleep, time);
}

void MarkerSender::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  requeue(sender_.on_disconnected(channel, refused, turn));
}

void MarkerSender::on_timer(TimerKey key, Turn& turn) {
  if (key == kNetwork) return requeue(sender_.on_timer(turn));
  wake_at_ = kNever;
  awake_ = true;
}

void MarkerSender::requeue(const std::vector<std::int64_t>& tags) {
  awake_ = awake_ || !tags.empty();
  for (const std::int64_t tag : tags) {
    auto node = in_flight_.extract(tag);
    INVARIANT(!node.empty(), "a request is lost once");
    for (PendingMarker& pending : node.mapped()) waiting_.push_back(std::move(pending));
  }
}

void MarkerSender::on_response(ChannelId channel, Correlation correlation, const WriteTxnMarkersResponse* response,
                               TransactionCoordinator& coordinator, Turn& turn) {
  const std::optional<std::int64_t> tag = sender_.on_response(channel, correlation, turn);
  if (!tag) return;
  Instant refused_since = turn.now;  // of the oldest marker, so that new ones do not end its pauses
  bool wrote = false;
  auto node = in_flight_.extract(*tag);
  INVARIANT(!node.empty() && response != nullptr, "an answer belongs to a request");
  INVARIANT(response->markers.size() == node.mapped().size(), "each marker has its answer");
  for (std::size_t i = 0; i < node.mapped().size(); ++i) {
    PendingMarker& pending = node.mapped()[i];
    pending.marker.partitions.clear();
    for (const auto& part : response->markers[i].partitions)
      if (coordinator.on_marker(pending, part.partition, part.error, turn))
        pending.marker.partitions.push_back(part.partition);
    wrote = wrote || pending.marker.partitions.empty();
    if (pending.marker.partitions.empty()) continue;
    pending.refused_since = std::min(pending.refused_since, turn.now);
    refused_since = std::min(refused_since, pending.refused_since);
    waiting_.push_back(std::move(pending));
  }
  const Duration pause = wrote ? Duration{} : pause_after(turn.now - refused_since);
  awake_ = awake_ || pause == Duration{};
  paused_ = !awake_;
  if (!awake_) sleep_until(std::min(wake_at_, turn.now + pause), turn);
}

}  // namespace kafkasim::core
