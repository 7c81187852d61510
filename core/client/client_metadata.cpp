#include "core/client/client_metadata.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/lookup.hpp"

namespace kafkasim::core {
namespace {

using PartitionList = std::vector<MetadataResponse::Partition>;

PartitionList::const_iterator first_from(const PartitionList& list, TopicPartition tp) {
  return std::partition_point(list.begin(), list.end(), [tp](const auto& entry) { return entry.partition < tp; });
}
}  // namespace

ClientMetadata::ClientMetadata(const ClientConfig& config, std::vector<NodeId> bootstrap)
    : config_{config}, bootstrap_{std::move(bootstrap)}, nodes_{bootstrap_} {
  INVARIANT(!bootstrap_.empty(), "a client knows at least one bootstrap server");
  for (NodeId& node : bootstrap_) node = bootstrap_node(node);
  nodes_ = bootstrap_;
}

void ClientMetadata::add_topic(TopicId topic) {
  const auto at = std::lower_bound(topics_.begin(), topics_.end(), topic);
  if (at != topics_.end() && *at == topic) return;
  topics_.insert(at, topic);
  ask_at_once();
}

void ClientMetadata::ask_at_once() {
  update_requested_ = true;
  topics_added_ = true;
  no_progress_ = 0;
  last_refresh_ = look_at_ = Instant::min();
}

void ClientMetadata::add_matching(const std::vector<TopicId>& topics) {
  for (const TopicId topic : topics) add_topic(topic);
  if (std::exchange(wants_all_, true)) return;
  update_requested_ = true;
  topics_added_ = true;
  last_refresh_ = look_at_ = Instant::min();
}

void ClientMetadata::add_bootstrap_servers() {
  for (const NodeId node : bootstrap_)
    if (!std::ranges::contains(nodes_, node)) nodes_.push_back(node);
}

void ClientMetadata::want_racks() {
  if (std::exchange(wants_racks_, true)) return;
  update_requested_ = true;
  topics_added_ = true;
  last_refresh_ = look_at_ = Instant::min();
}

bool ClientMetadata::online(TopicPartition tp, BrokerId replica) const {
  const auto replicas = online_.find(tp);
  return std::ranges::contains(nodes_, replica) && replicas != online_.end() &&
         std::ranges::contains(replicas->second, replica);
}

std::vector<std::vector<std::string>> ClientMetadata::racks(TopicId topic) const {
  std::vector<std::vector<std::string>> all;
  for (auto at = racks_.lower_bound({topic, 0}); at != racks_.end() && at->first.topic == topic; ++at)
    all.push_back(at->second);
  return all;
}

void ClientMetadata::on_disconnected(const Disconnection& lost, Turn& turn) {
  const bool ours = std::any_of(lost.aborted.begin(), lost.aborted.end(),
                                [](const InFlight& request) { return request.is<MetadataRequest>(); });
  // Also an attempt to connect that came to nothing: until the back-off ends, other requests go first (P-15).
  if (ours || due(turn)) on_failure(turn);
  request_update();  // the leader may have moved
}

/// The jitter is drawn anew whenever somebody asks (Metadata.timeToAllowUpdate): who asks often goes early, and a
/// refresh that was due a moment ago may be so no more.
Instant ClientMetadata::allowed_at(Turn& turn) const {
  if (turn.now >= later(last_refresh_, config_.retry_backoff_max)) return last_refresh_;
  const ExponentialBackoff backoff{config_.retry_backoff, config_.retry_backoff_max};
  Duration wait = backoff.draw(std::max(failures_ - 1, 0), turn);
  if (no_progress_ > 0) wait = std::max(wait, backoff.draw(no_progress_ - 1, turn));
  return later(last_refresh_, wait);
}

bool ClientMetadata::may_go(Turn& turn) {
  // A refresh that only age asks for does not stand in a row with those that brought nothing new.
  if (last_success_ == kNever || turn.now >= later(last_success_, config_.metadata_max_age)) no_progress_ = 0;
  look_at_ = allowed_at(turn);
  return turn.now >= look_at_;
}

bool ClientMetadata::update(NetworkClient& network, std::int64_t tag, Turn& turn) {
  tried_at_ = turn.now;
  trying_since_ = std::min(trying_since_, turn.now);
  std::optional<NodeId> node = network.least_loaded(nodes_, turn);
  if (!node) {
    if (!config_.rebootstrap) return false;
    if (std::any_of(nodes_.begin(), nodes_.end(), [&](NodeId id) { return network.connected(id); })) return false;
    rebootstrap(turn);
    node = network.least_loaded(nodes_, turn);
  }
  if (!node) return false;
  if (!network.ready(*node, turn)) return false;
  network.send(*node,
               MetadataRequest{topics_, wants_racks_, wants_all_, accepts_shared_, config_.allow_auto_create_topics},
               config_.request_timeout, tag, turn);
  in_flight_ = true;
  topics_added_ = false;
  return true;
}

/// P-49, S-40: no known node is usable. What was known of the topics is dropped, so send() blocks from now on;
/// leader epochs are kept.
void ClientMetadata::rebootstrap(Turn& turn) {
  update_requested_ = true;
  trying_since_ = turn.now;
  nodes_ = bootstrap_;
  if (partition_counts_.empty()) return;
  partition_counts_.clear();
  copy_shared();
  ++version_;
  for (auto& [tp, leader] : leaders_) {
    if (!leader.id.known()) continue;
    leader.id = BrokerId{};
    near_.leads.clear();
    turn.out.note(LeaderLearned{tp, leader.id, leader.epoch});
  }
}

std::vector<Disconnection> ClientMetadata::give_up_all(NetworkClient& network, Turn& turn) {
  std::vector<Disconnection> lost;
  for (const NodeId node : nodes_)
    if (std::optional<Disconnection> closed = network.close(node, turn)) lost.push_back(std::move(*closed));
  rebootstrap(turn);
  return lost;
}

/// True: brought a newer epoch than any seen (progress, P-46).
bool ClientMetadata::learn(TopicPartition tp, Leader seen, Turn& turn) {
  if (shared_) copy_shared();
  const auto [it, is_new] = leaders_.try_emplace(tp, Leader{});
  Leader& believed = it->second;
  if (!is_new && seen.epoch < believed.epoch) return false;  // older news is ignored (P-47)
  const bool progress = is_new || seen.epoch > believed.epoch;
  if (is_new || believed != seen) {
    believed = seen;
    near_.leads.clear();
    turn.out.note(LeaderLearned{tp, seen.id, seen.epoch});
  }
  return progress;
}

/// Returns false if the client must look at each partition of the response.
bool ClientMetadata::keep_shared(const MetadataResponse& response) {
  // The shared list has leader epochs, against which metadata without epochs would always count as older.
  if (!config_.rules.clients_use_leader_epochs) return false;
  if (!response.shared_partitions || !leaders_.empty() || (shared_ && shared_ != response.shared_partitions))
    return false;
  if (!shared_) no_progress_ = 0;
  shared_ = response.shared_partitions;
  for (const TopicId topic : topics_) {
    const auto end = first_from(*shared_, {TopicId{topic.value() + 1}, 0});
    if (end != shared_->begin() && std::prev(end)->partition.topic == topic)
      partition_counts_[topic] = std::prev(end)->partition.partition + 1;
  }
  return true;
}

void ClientMetadata::copy_shared() {
  if (!shared_) return;
  for (const MetadataResponse::Partition& entry : *shared_)
    if (std::ranges::contains(topics_, entry.partition.topic))
      leaders_.emplace(entry.partition, Leader{entry.leader, entry.leader_epoch});
  shared_.reset();
}

void ClientMetadata::forget_topic(TopicId topic, Turn& turn) {
  copy_shared();
  partition_counts_.erase(topic);
  const auto first = leaders_.lower_bound({topic, 0}), end = leaders_.lower_bound({TopicId{topic.value() + 1}, 0});
  for (auto known = first; known != end; ++known) turn.out.note(LeaderLearned{known->first, {}, {}});
  leaders_.erase(first, end);
  near_ = {};
}

ErrorCode ClientMetadata::take_error(TopicId topic) {
  const bool denied = unauthorized_ && (!topic.known() || std::ranges::contains(*unauthorized_, topic));
  unauthorized_.reset();
  if (error_ != ErrorCode::NONE) return std::exchange(error_, ErrorCode::NONE);
  return denied ? ErrorCode::TOPIC_AUTHORIZATION_FAILED : ErrorCode::NONE;
}

// OP-3: the leader epochs of a topic with another id begin anew.
void ClientMetadata::forget_deleted_topics(const TopicIncarnations& seen, Turn& turn) {
  for (const TopicId topic : topics_) {
    if (seen.of(topic) != incarnations_.of(topic)) forget_topic(topic, turn);
  }
  incarnations_ = seen;
}

void ClientMetadata::on_response(const MetadataResponse& response, Turn& turn) {
  INVARIANT(in_flight_, "one metadata request is in flight when its reply comes");
  if (response.brokers.empty()) return on_failure(turn);
  in_flight_ = false;
  trying_since_ = kNever;
  update_requested_ = topics_added_;
  failures_ = 0;
  // L-47: librdkafka's timer is periodic, so other refreshes do not move it.
  const bool keeps_phase = config_.is_librdkafka() && last_success_ != kNever;
  last_success_ = keeps_phase ? turn.now - (turn.now - last_success_) % config_.metadata_max_age : turn.now;
  ++no_progress_;
  ++version_;
  nodes_ = response.brokers;
  if (response.incarnations != incarnations_) forget_deleted_topics(response.incarnations, turn);
  bool is_missing = false;
  for (const TopicId topic : response.unknown) {
    partition_counts_.erase(topic);
    if (std::ranges::contains(topics_, topic)) is_missing = true;
  }
  unauthorized_ = response.unauthorized;
  if (unauthorized_)
    for (const TopicId topic : *unauthorized_) forget_topic(topic, turn);
  const bool kept = keep_shared(response);
  const PartitionList& partitions =
      response.shared_partitions && !kept ? *response.shared_partitions : response.partitions;
  if (wants_all_ && !kept)  // what is not there any more is not named
    for (const TopicId topic : topics_)
      if (std::none_of(partitions.begin(), partitions.end(),
                       [topic](const auto& one) { return one.partition.topic == topic; }))
        partition_counts_.erase(topic);
  for (const MetadataResponse::Partition& partition : partitions) {
    const TopicPartition tp = partition.partition;
    if (!std::ranges::contains(topics_, tp.topic)) continue;
    std::int32_t& count = partition_counts_[tp.topic];
    count = std::max(count, tp.partition + 1);
    const bool reachable = partition.leader.known() && std::ranges::contains(nodes_, partition.leader);
    const Leader seen{reachable ? partition.leader : BrokerId{},
                      config_.rules.clients_use_leader_epochs ? partition.leader_epoch : LeaderEpoch{}};
    if (learn(tp, seen, turn)) no_progress_ = 0;
    if (partition.error != ErrorCode::NONE && invalidates_metadata(partition.error)) request_update();
  }
  // A missing topic may be created at any moment. librdkafka asks again only while it has no other one (L-47).
  const auto is_known = [this](TopicId topic) { return knows(topic); };
  if (is_missing && (!config_.is_librdkafka() || std::none_of(topics_.begin(), topics_.end(), is_known)))
    request_update();
  for (const auto& [tp, racks] : response.racks) racks_[tp] = racks;
  for (const auto& [tp, replicas] : response.online) online_[tp] = replicas;
  last_refresh_ = turn.now;
  look_at_ = allowed_at(turn);
}

void ClientMetadata::on_failure(Turn& turn) {
  in_flight_ = false;
  no_progress_ = 0;
  ++failures_;
  last_refresh_ = turn.now;
  look_at_ = allowed_at(turn);
}

bool ClientMetadata::apply_hint(TopicPartition tp, const CurrentLeader& hint, Turn& turn) {
  if (!config_.rules.leader_hints || !hint.leader_id.known() || !hint.leader_epoch.known()) return false;
  if (!knows(tp.topic) || hint.leader_epoch <= leader(tp).epoch) return false;
  if (!std::ranges::contains(nodes_, hint.leader_id))
    nodes_.insert(std::upper_bound(nodes_.begin(), nodes_.end(), hint.leader_id), hint.leader_id);
  if (learn(tp, Leader{hint.leader_id, hint.leader_epoch}, turn)) no_progress_ = 0;
  ++version_;
  return true;
}

void ClientMetadata::raise_epoch(TopicPartition tp, LeaderEpoch seen, Turn& turn) {
  const LeaderEpoch believed = leader(tp).epoch;
  if (!believed.known() || seen <= believed) return;
  copy_shared();
  leaders_.at(tp) = Leader{BrokerId{}, seen};
  near_.leads.clear();
  request_update();
  turn.out.note(LeaderLearned{tp, BrokerId{}, seen});
}

/// Of a refresh that is due.
Instant ClientMetadata::next_chance(const NetworkClient& network, Instant now) const {
  if (tried_at_ != now)
    return now;  // it became due after maybe_update was called: the thread's next turn begins at once
  // Due, but nobody can take the request: a connection, a reply or an expiry changes that, or the end of a back-off.
  Instant next = std::min(network.next_deadline(), start_over_at());
  for (const NodeId node : nodes_) {
    const Instant at = network.may_connect_at(node, now);
    if (at > now) next = std::min(next, at);
  }
  return next;
}

ClientMetadata::Leader ClientMetadata::leader(TopicPartition tp) const {
  if (shared_) {
    const auto entry = first_from(*shared_, tp);
    const bool known = entry != shared_->end() && entry->partition == tp && knows(tp.topic);
    return known ? Leader{entry->leader, entry->leader_epoch} : Leader{};
  }
  return value_or(leaders_, tp, Leader{});
}

std::int32_t ClientMetadata::partition_count(TopicId topic) const { return value_or(partition_counts_, topic, 0); }

SmallVector<std::int32_t, 16> ClientMetadata::available(TopicId topic) const {
  SmallVector<std::int32_t, 16> numbers;
  for (auto it = leaders_.lower_bound(TopicPartition{topic, 0}); it != leaders_.end() && it->first.topic == topic; ++it)
    if (it->second.id.known()) numbers.push_back(it->first.partition);
  return numbers;
}

std::span<const ClientMetadata::Lead> ClientMetadata::led_by(BrokerId broker) const {
  std::vector<Lead>& leads = near_.leads;
  if (leads.empty()) {
    leads.reserve(leaders_.size());
    for (const auto& [tp, leader] : leaders_)
      if (leader.id.known()) leads.push_back({leader.id, tp});
    std::sort(leads.begin(), leads.end());
  }
  const auto by_broker = [](const Lead& a, const Lead& b) { return a.broker < b.broker; };
  const auto [first, last] = std::equal_range(leads.begin(), leads.end(), Lead{broker, {}}, by_broker);
  return {leads.data() + (first - leads.begin()), static_cast<std::size_t>(last - first)};
}

}  // namespace kafkasim::core
