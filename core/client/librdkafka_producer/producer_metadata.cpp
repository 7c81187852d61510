#include "core/client/librdkafka_producer/producer_metadata.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core::librdkafka {
namespace {

constexpr std::int64_t kMetadataRequestTag = -1;

bool is_listed(const std::vector<NodeId>& sorted, NodeId node) { return std::ranges::binary_search(sorted, node); }

NodeId any_of(const std::vector<NodeId>& nodes, Turn& turn) {
  return nodes[turn.choices.below(Choice::least_loaded_node, nodes.size())];
}

}  // namespace

ProducerMetadata::ProducerMetadata(const ProducerConfig& config, std::vector<NodeId> bootstrap)
    : config_{config.client},
      propagation_max_{config.librdkafka.metadata_propagation_max},
      bootstrap_{std::move(bootstrap)} {
  INVARIANT(!bootstrap_.empty(), "a client knows at least one bootstrap server");
  for (NodeId& node : bootstrap_) node = bootstrap_node(node);
}

void ProducerMetadata::add_topic(TopicId topic, Instant now) {
  if (topics_.try_emplace(topic, Topic{.since = now}).second) wanted_ = incomplete_ = true;
}

void ProducerMetadata::deny(TopicId topic, Instant now) {
  topics_.at(topic) = {.since = now, .unauthorized = true};
  incomplete_ = true;
}

void ProducerMetadata::query_leaders(Instant now) {
  leader_rejected_ = true;
  if (query_at_ <= later(now, config_.retry_backoff)) return;
  query_at_ = now;
  query_interval_ = {};
}

void ProducerMetadata::run_leader_query(Turn& turn) {
  query_at_ = kNever;
  if (!leader_rejected_ && !incomplete_) return;
  wanted_ = true;
  const Duration longest = config_.retry_backoff_max, shortest = std::min(config_.retry_backoff, longest);
  query_interval_ = std::clamp(query_interval_ * 2, shortest, longest);
  const auto percent = 80 + static_cast<std::int64_t>(turn.choices.below(Choice::backoff_jitter, 41));
  query_at_ = later(turn.now, std::clamp(query_interval_ / 100 * percent, shortest, longest));
}

void ProducerMetadata::serve(NetworkClient& network, Turn& turn) {
  if (turn.now >= refresh_at_) {
    wanted_ = true;
    refresh_at_ = later(turn.now, config_.metadata_max_age);
  }
  if (turn.now >= query_at_) run_leader_query(turn);
  if (!has_connection(network)) return connect_to_any(network, turn);
  if (!wanted_) return;
  const std::optional<NodeId> node = usable_broker(network, turn);
  if (!node) return;
  MetadataRequest request;
  request.allow_auto_topic_creation = config_.allow_auto_create_topics;
  for (const auto& [topic, known] : topics_) request.topics.push_back(topic);
  network.send(*node, std::move(request), config_.request_timeout, kMetadataRequestTag, turn);
  asked_.insert(*node);
  wanted_ = false;
}

Instant ProducerMetadata::next_deadline(const NetworkClient& network, Instant now) const {
  Instant next = std::min(refresh_at_, query_at_);
  if (has_connection(network)) return next;
  for (const NodeId node : candidates())
    next = std::min(next, std::max(connect_at_, network.may_connect_at(node, now)));
  return next;
}

// The bootstrap servers count at the start, and again when all brokers have failed.
std::vector<NodeId> ProducerMetadata::candidates() const {
  std::vector<NodeId> nodes = brokers_;
  const bool all_failed = std::ranges::all_of(brokers_, [this](NodeId node) { return failed_.contains(node); });
  if (brokers_.empty() || (all_failed && config_.rebootstrap)) nodes.append_range(bootstrap_);
  return nodes;
}

bool ProducerMetadata::has_connection(const NetworkClient& network) const {
  return std::ranges::any_of(network.connections(),
                             [](const auto& entry) { return entry.second.state == ConnectionState::connected; });
}

// Tries one more broker every half reconnect.backoff.ms, until one of them answers.
void ProducerMetadata::connect_to_any(NetworkClient& network, Turn& turn) {
  if (turn.now < connect_at_) return;
  std::vector<NodeId> nodes = candidates();
  std::erase_if(nodes, [&](NodeId node) { return network.may_connect_at(node, turn.now) > turn.now; });
  if (nodes.empty()) return;
  network.ready(any_of(nodes, turn), turn);
  connect_at_ = later(turn.now, std::clamp<Duration>(config_.reconnect_backoff / 2, 11ms, 1s));
}

std::optional<NodeId> ProducerMetadata::usable_broker(const NetworkClient& network, Turn& turn) const {
  std::vector<NodeId> best;
  std::int64_t least_idle = kUnlimited;  // in whole seconds
  for (const auto& [node, connection] : network.connections()) {
    if (!network.can_send(node) || asked_.contains(node)) continue;
    const std::int64_t idle = (turn.now - connection.last_active) / 1s;
    if (idle < least_idle) best.clear();
    least_idle = std::min(least_idle, idle);
    if (idle == least_idle) best.push_back(node);
  }
  if (best.empty()) return std::nullopt;
  return any_of(best, turn);
}

void ProducerMetadata::learn(TopicPartition tp, Leader seen, Turn& turn) {
  Leader& known = topics_.at(tp.topic).leaders[static_cast<std::size_t>(tp.partition)];
  if (seen.epoch < known.epoch || seen == known) return;
  known = seen;
  turn.out.note(LeaderLearned{tp, seen.id, seen.epoch});
}

// Forgets the leaders that are not among the brokers.
void ProducerMetadata::check_leaders(Turn& turn) {
  incomplete_ = false;
  for (const auto& [id, topic] : topics_) {
    incomplete_ = incomplete_ || topic.leaders.empty();
    std::int32_t partition = 0;
    for (const Leader& known : topic.leaders) {
      if (!is_listed(brokers_, known.id)) {
        learn({id, partition}, {BrokerId{}, known.epoch}, turn);
        incomplete_ = true;
      }
      ++partition;
    }
  }
}

std::vector<Disconnection> ProducerMetadata::on_response(NodeId from, const MetadataResponse& response,
                                                         NetworkClient& network, Turn& turn) {
  asked_.erase(from);
  if (response.brokers.empty()) {  // the broker is still starting
    query_leaders(turn.now);
    return {};
  }
  brokers_ = response.brokers;
  std::ranges::sort(brokers_);
  failed_.clear();
  leader_rejected_ = false;
  for (const TopicId id : response.unknown) {
    Topic& topic = topics_.at(id);
    topic.unauthorized = false;
    if (turn.now >= later(topic.since, propagation_max_)) topic = {.since = topic.since, .missing = true};
  }
  if (response.unauthorized)
    for (const TopicId id : *response.unauthorized) deny(id, turn.now);
  for (const MetadataResponse::Partition& partition : response.partitions) {
    Topic& topic = topics_.at(partition.partition.topic);
    const std::int32_t incarnation = response.incarnations.of(partition.partition.topic);
    if (topic.leaders.empty() || topic.incarnation != incarnation)
      topic = {.since = turn.now, .incarnation = incarnation};
    topic.leaders.resize(std::max(topic.leaders.size(), static_cast<std::size_t>(partition.partition.partition) + 1));
    const BrokerId leader = is_listed(brokers_, partition.leader) ? partition.leader : BrokerId{};
    learn(partition.partition, {leader, partition.leader_epoch}, turn);
  }
  check_leaders(turn);
  return network.forget_all_except(brokers_, turn);
}

void ProducerMetadata::on_disconnected(const Disconnection& lost) {
  const bool unanswered = asked_.erase(lost.node) > 0;
  const bool closed_here = lost.reason == LossReason::idle;
  const bool was_connected = lost.reason == LossReason::closed_by_peer || lost.reason == LossReason::request_timed_out;
  if (!closed_here) failed_.insert(lost.node);
  if (was_connected || (unanswered && incomplete_)) wanted_ = true;
}

bool ProducerMetadata::apply_hint(TopicPartition tp, const CurrentLeader& hint, Turn& turn) {
  if (!hint.leader_id.known() || tp.partition >= partition_count(tp.topic) || hint.leader_epoch <= leader(tp).epoch)
    return false;
  if (!is_listed(brokers_, hint.leader_id))
    brokers_.insert(std::ranges::upper_bound(brokers_, hint.leader_id), hint.leader_id);
  learn(tp, {hint.leader_id, hint.leader_epoch}, turn);
  return true;
}

ProducerMetadata::Leader ProducerMetadata::leader(TopicPartition tp) const {
  const auto topic = topics_.find(tp.topic);
  if (topic == topics_.end() || tp.partition < 0 || tp.partition >= std::ssize(topic->second.leaders)) return {};
  return topic->second.leaders[static_cast<std::size_t>(tp.partition)];
}

std::int32_t ProducerMetadata::partition_count(TopicId topic) const {
  const auto found = topics_.find(topic);
  return found == topics_.end() ? 0 : static_cast<std::int32_t>(found->second.leaders.size());
}

bool ProducerMetadata::is_unauthorized(TopicId topic) const {
  const auto found = topics_.find(topic);
  return found != topics_.end() && found->second.unauthorized;
}

bool ProducerMetadata::is_missing(TopicId topic) const {
  const auto found = topics_.find(topic);
  return found != topics_.end() && (found->second.missing || found->second.unauthorized);
}

}  // namespace kafkasim::core::librdkafka
