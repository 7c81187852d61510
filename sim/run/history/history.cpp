#include "sim/run/history/history.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"
#include "sim/run/history/takeovers.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/outside_spec.hpp"

namespace kafkasim::sim {

History::History(const Scenario& scenario, CataloguePtr names, std::vector<std::string> hosts, bool keep_deliveries)
    : names_{std::move(names)}, hosts_{std::move(hosts)}, keep_deliveries_{keep_deliveries} {
  has_mirror_ = static_cast<bool>(scenario.mirror);
  std::multimap<std::string_view, HostIndex> host_by_name;
  for (HostIndex i = 0; i < hosts_.size(); ++i) host_by_name.emplace(hosts_[i], i);
  for (const ProducerSpec& producer : scenario.producers) {
    has_transactions_ = has_transactions_ || !producer.transactional_id.empty();
    const auto host = host_by_name.find(producer.name);
    if (host == host_by_name.end()) continue;
    ProducerHistory& history = producers_[host->second];
    history.runs_in_member = !producer.member.empty();
    if (producer.pipeline.empty()) history.forwards_for = producer.member.substr(0, producer.member.rfind('/'));
  }
  for (HostIndex i = 0; scenario.outside && i < hosts_.size(); ++i)
    if (scenario.outside->has_application(hosts_[i])) producers_[i].outside = has_transactions_ = true;
  // An insertion moves all groups with a later name.
  std::vector<std::string_view> group_names;
  for (const GroupSpec& spec : scenario.consumers) group_names.push_back(spec.name);
  groups_.reserve(group_names.size());
  for (const std::size_t number : alphabetical_order(group_names)) {
    const GroupSpec& spec = scenario.consumers[number];
    GroupHistory& group = groups_[spec.name];
    group.name = spec.name;
    group.has_read_uncommitted = spec.members.empty() && !spec.prototype.reads_committed();
    for (const MemberSpec& member : spec.members) group.has_read_uncommitted |= !member.reads_committed();
    group.deduplicates_by_id = spec.prototype.deduplicate == Deduplicate::id;
    for (const MemberSpec& member : spec.members) group.deduplicates_by_id |= member.deduplicate == Deduplicate::id;
  }
  for (const GroupSpec& group : scenario.consumers) {
    group_places_.push_back(groups_.index_of(groups_.find(group.name)));
    const std::string prefix = group.name + "/";
    for (auto at = host_by_name.lower_bound(prefix); at != host_by_name.end() && at->first.starts_with(prefix); ++at)
      if (!producers_.contains(at->second)) group_by_host_[at->second] = group_places_.back();
  }
  const auto id_of = [this](const std::string& topic) {
    const auto found = std::find(names_->topics.begin(), names_->topics.end(), topic);
    return TopicId{static_cast<std::int32_t>(found - names_->topics.begin())};
  };
  for (const GroupSpec& group : scenario.consumers) {
    const MemberSpec& member = group.members.empty() ? group.prototype : group.members.front();
    const bool from_start = member.share ? member.share_group.auto_offset_reset == ShareOffsetReset::earliest
                                         : member.config.auto_offset_reset == OffsetReset::earliest;
    if (!from_start) continue;
    for (const std::string& topic : group.topics) from_beginning_[{id_of(topic), -1}].push_back(group.name);
    for (const AssignedPartition& one : group.assign)
      from_beginning_[{id_of(one.topic), one.partition}].push_back(group.name);
  }
  for (const GroupSpec& group : scenario.consumers)
    for (std::size_t i = 0; group.applications.size() > 1 && i < group.applications.size(); ++i) {
      const GroupApplication& spec = group.applications[i];
      ApplicationDeliveries& application = groups_[group.name].applications.emplace_back();
      for (const std::string& topic : spec.topics) application.topics.push_back(id_of(topic));
      // The hosts of a group's members follow each other.
      const auto first = std::find(hosts_.begin(), hosts_.end(), group.name + "/" + std::to_string(spec.first));
      for (int number = 0; number < spec.members; ++number)
        application.members.push_back(static_cast<HostIndex>(first - hosts_.begin() + number));
    }
}

void History::process_started(HostIndex who, NodeId node, Instant) {
  if (!producers_.contains(who)) return;
  nodes_[node.value()] = who;
  producers_.at(who).open_batches = 0;
}

void History::process_ended(HostIndex who, Instant now) {
  // Nobody waits for a dead producer's answers any more; a dead member's partitions have no owner.
  if (const auto found = producers_.find(who); found != producers_.end()) {
    found->second.gap.withdrawn(found->second.gap.outstanding(), now);
    for (auto& [tp, gap] : found->second.gap_by_partition) {
      partitions_[tp].unavailable.withdrawn(gap.outstanding(), now);
      gap.withdrawn(gap.outstanding(), now);
    }
  }
  if (GroupHistory* group = group_of(who)) {
    for (ApplicationDeliveries& application : group->applications) application.follow_process(who, false);
    const auto frozen = group->frozen_since.find(who);
    give_up(*group, who, frozen == group->frozen_since.end() ? now : frozen->second);
    group->frozen_since.erase(who);
    const std::vector<JoinStepChange>& turns = group->members[who].joins;
    if (!turns.empty() && turns.back().step != core::consumer::JoinStep::none)
      joins(who, core::consumer::JoinStep::none, now);
  }
  idle_.insert(who);
  lacks_dir_.erase(who);
  for (auto& [tp, partition] : partitions_)
    if (partition.leading.erase(who) > 0) follow_service(partition, now);
}

void History::process_frozen(HostIndex who, bool frozen, Instant now) {
  if (GroupHistory* group = group_of(who)) {
    const auto [since, fresh] = group->frozen_since.emplace(who, now);
    if (!frozen) {
      record_resumed(*group, who, since->second, now);
      group->frozen_since.erase(since);
    }
  }
  if (frozen)
    idle_.insert(who);
  else
    idle_.erase(who);
  for (auto& [tp, partition] : partitions_)
    if (partition.leading.contains(who)) follow_service(partition, now);
}

void History::on(HostIndex, const BrokerRegistered& note, Instant) {
  if (note.error != ErrorCode::NONE) ++rejected_[static_cast<HostIndex>(note.broker.value())][note.error];
}

const ProducerHistory* History::producer(HostIndex host) const {
  const auto found = producers_.find(host);
  return found == producers_.end() ? nullptr : &found->second;
}

const GroupHistory* History::group(std::string_view name) const {
  const auto found = groups_.find(name);
  return found == groups_.end() ? nullptr : &found->second;
}

const PartitionHistory& History::partition(TopicPartition tp) const {
  static const PartitionHistory kNone;
  const auto found = partitions_.find(tp);
  return found == partitions_.end() ? kNone : found->second;
}

const LogSummary& History::retired(TopicPartition tp) const {
  static const LogSummary kNothing;
  const auto found = retired_.find(tp);
  return found == retired_.end() ? kNothing : found->second;
}

const Payload* History::payload(PayloadId id) const {
  const auto host = producer_of(id);
  if (!host) return nullptr;
  return producers_.at(*host).payloads.find(id);
}

const RecordRuns* History::runs_of(PayloadId id) const {
  const auto host = producer_of(id);
  if (!host) return nullptr;
  const ProducerHistory& producer = producers_.at(*host);
  if (const Payload* known = producer.payloads.find(id)) return &known->runs;
  const auto split = producer.split_after_retry.find(id);
  INVARIANT(split != producer.split_after_retry.end(), "a batch is known as long as a client can read it");
  return &split->second.runs;
}

std::pair<std::int64_t, Instant> History::record(const Payload& payload, std::int32_t delta) {
  for (const RecordRun& run : payload.runs) {
    if (delta < run.count) return {run.first + delta, run.timestamp(delta)};
    delta -= run.count;
  }
  INVARIANT(false, "the record lies in its batch");
  return {};
}

void History::call_threw(HostIndex producer, ErrorCode error) { ++producers_.at(producer).exceptions[error]; }

namespace {

[[gnu::cold]] void forget_start_of(GroupHistory& group) {
  group.errors.clear();
  group.exceptions.clear();
  group.assigning.clear();
  group.takeovers.clear();
  group.behind.clear();
  group.in_listener_since.clear();
  group.bytes_between_racks = 0;
  group.reads_since = std::max(group.reads_since, kStart);
  for (auto& [host, member] : group.members) {
    const bool consumer_protocol = member.uses_consumer_protocol();
    member = {};
    if (consumer_protocol) member.protocol_changes.push_back(kStart);
  }
  if (group.rebalances.empty()) return;
  group.rebalances.resize(1);
  Rebalance& formation = group.rebalances.front();
  formation.begin = formation.end = kStart;
  formation.generation = group.epoch;
  formation.members = group.size;
  formation.moved = 0;
  formation.pauses.clear();
  formation.listener_pauses.clear();
}

}  // namespace

[[gnu::cold]] void History::forget_warm_up() {
  for (auto& [name, group] : groups_) forget_start_of(group);
  for (auto& [host, producer] : producers_) {
    producer.errors.clear();
    producer.exceptions.clear();
    producer.retries = 0;
  }
  for (auto& [tp, partition] : partitions_) {
    partition.elections_clean = partition.elections_unclean = partition.isr_shrinks = partition.isr_expands = 0;
    partition.under_replicated = partition.under_min_isr = partition.offline = {};
    for (Instant* since : {&partition.created, &partition.under_replicated_since, &partition.under_min_isr_since,
                           &partition.offline_since})
      *since = std::max(*since, kStart);
    std::erase_if(partition.dead, [](const DeadTime& time) { return time.end != kNever; });
    for (DeadTime& time : partition.dead) time = {kStart, std::max(time.noticed, kStart)};
    partition.truncations.clear();
  }
}

}  // namespace kafkasim::sim
