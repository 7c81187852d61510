#include "sim/commands/why/record_tracer.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "core/log/log.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

std::string host_name(const World& world, HostIndex host_index) { return world.hosts[host_index].name; }

ClientKind library_of(const World& world, HostIndex producer) {
  const ProducerDriver* driver = View{world}.producer_driver(producer);
  return driver == nullptr ? ClientKind::java : world.scenario().producers[driver->spec].config.client.kind;
}

// The position of a record in a batch that consists of `runs`. Returns nothing if the batch does not contain it.
std::optional<std::int64_t> position_in_batch(const RecordRuns& runs, std::int64_t index) {
  std::int64_t before = 0;
  for (const RecordRun& run : runs) {
    if (index >= run.first && index < run.first + run.count) return before + index - run.first;
    before += run.count;
  }
  return std::nullopt;
}

}  // namespace

std::optional<RecordName> parse_record_name(std::string_view text) {
  const std::size_t hash = text.rfind('#');
  if (hash == std::string_view::npos || hash == 0) return std::nullopt;
  std::int64_t index = 0;
  const std::string_view digits = text.substr(hash + 1);
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), index);
  if (error != std::errc{} || end != digits.data() + digits.size() || index < 0) return std::nullopt;
  return RecordName{std::string{text.substr(0, hash)}, index};
}

void RecordTracer::executing(const World& world, std::uint64_t number, const Event& event) {
  if (!stored_.empty()) check_deliveries(world);  // catches the effects of the previous event
  now_ = event.at;
  event_ = number;
}

void RecordTracer::noted(const World& world, HostIndex host_index, const Note& note) {
  note.visit([&](const auto& specific) { on(world, host_index, specific); });
}

void RecordTracer::on(const World& world, HostIndex host_index, const BatchClosed& note) {
  if (host_name(world, host_index) != record_.producer) return;
  const std::optional<std::int64_t> position = position_in_batch(note.runs, record_.index);
  if (!position) return;
  payload_ = note.payload;
  partition_ = note.partition;
  delta_ = *position;
  const char* call = world.hosts[host_index].role == Role::outside       ? "journey.real.first-seen"
                     : library_of(world, host_index) == ClientKind::java ? "journey.send"
                                                                         : "journey.produce";
  each_part(note.runs, static_cast<std::int32_t>(*position), 1, [&](const RecordRun& run) {
    // A record can move to a new batch without a new call, for example when its batch is split.
    const auto same_call = [&](const RecordEvent& step) { return step.at == run.handed_over && step.is_call; };
    if (std::any_of(steps_.begin(), steps_.end(), same_call)) return;
    steps_.push_back({run.handed_over,
                      event_,
                      {call, {{"producer", record_.producer}, {"partition", View{world}.names().name(note.partition)}}},
                      true});
  });
  if (moved_client(View{world}, record_.producer) != nullptr) add({"journey.second-cluster"});
  if (const PartitionRegistration* known = View{world}.metadata().partition(partition_)) leader_ = known->leader;
}

void RecordTracer::on(const World&, HostIndex, const BatchSent& note) {
  if (!is_traced_batch(note.payload)) return;
  add_minor({note.attempt == 0 ? "journey.sent" : "journey.retried", {{"broker", note.broker.value()}}});
}

void RecordTracer::on(const World& world, HostIndex host_index, const BatchAcked& note) {
  if (!is_traced_batch(note.payload)) return;
  const bool is_real = world.hosts[host_index].role == Role::outside;
  add({is_real ? "journey.real.acked" : "journey.acked", {{"producer", record_.producer}}});
}

void RecordTracer::on(const World&, HostIndex, const BatchError& note) {
  if (!is_traced_batch(note.payload)) return;
  const char* retry = note.error == ErrorCode::MESSAGE_TOO_LARGE ? "journey.split" : "journey.retriable-error";
  add_minor({note.retried ? retry : "journey.error", {{"error", name(note.error)}}});
}

void RecordTracer::on(const World& world, HostIndex host_index, const BatchFailed& note) {
  if (!is_traced_batch(note.payload)) return;
  const auto records_to_check = static_cast<std::int32_t>(delta_ + 1);
  note.each_outcome(records_to_check, [&](std::int32_t first, std::int32_t count, ErrorCode error) {
    if (first <= delta_ && delta_ < first + count)
      add({"journey.failed", {{"exception", reported_name(library_of(world, host_index), error)}}});
  });
}

void RecordTracer::on(const World& world, HostIndex host_index, const RecordsRejected& note) {
  if (host_name(world, host_index) == record_.producer && position_in_batch({note.run}, record_.index))
    add({library_of(world, host_index) == ClientKind::java ? "journey.threw" : "journey.failed",
         {{"exception", reported_name(library_of(world, host_index), note.error)}}});
}

void RecordTracer::on(const World& world, HostIndex host_index, const LogAppended& note) {
  if (is_traced_batch(note.payload)) {
    const std::int64_t offset = note.from.value() + delta_;
    const bool again = stored_.contains(host_index);
    stored_[host_index] = offset;
    const core::Log* log = View{world}.log(partition_, world.hosts[host_index].node);
    if (const Batch* batch = log == nullptr ? nullptr : log->batch_at(Offset{offset});
        batch != nullptr && batch->payload == payload_)
      id_ = View{world}.history().identify(*batch, static_cast<std::int32_t>(delta_), 1).front().id;
    place_ = View{world}.names().name(partition_) + "@" + std::to_string(offset);
    add({again ? "journey.appended-again" : "journey.appended",
         {{"broker", host_name(world, host_index)}, {"place", place_}}});
    return;
  }
  // A follower that appends this offset has replicated the leader's record.
  if (note.payload != PayloadId{} || !payload_ || note.partition != partition_ || stored_.contains(host_index)) return;
  for (const auto& [holder, offset] : stored_)
    if (BrokerId{world.hosts[holder].node} == leader_ && offset >= note.from.value() && offset < note.to.value()) {
      stored_[host_index] = offset;
      add_minor({"journey.replicated", {{"broker", host_name(world, host_index)}}});
      return;
    }
}

void RecordTracer::on(const World& world, HostIndex host_index, const LogTruncated& note) {
  const auto stored = stored_.find(host_index);
  if (note.partition != partition_ || stored == stored_.end() || stored->second < note.to.value()) return;
  const bool was_in_log = stored->second < note.from.value();  // otherwise the disk has lost it earlier
  stored_.erase(stored);
  if (was_in_log) add({"journey.truncated", {{"broker", host_name(world, host_index)}}});
}

// Whether the broker's log still has the record. A disk can lose writes, and the offset may hold another record by now.
bool RecordTracer::still_stored(const World& world, const Host& host) const {
  const core::Log* log = View{world}.log(partition_, host.node);
  const Offset offset{stored_.at(host.index)};
  if (log == nullptr || offset < log->log_start() || offset >= log->log_end()) return false;
  if (offset < log->first_held()) return true;
  const Batch* batch = log->batch_at(offset);
  return batch != nullptr && batch->payload == payload_;
}

void RecordTracer::on(const World& world, HostIndex, const PartitionChanged& note) {
  if (!payload_ || note.partition != partition_ || note.after.leader == leader_) return;
  leader_ = note.after.leader;
  if (stored_.empty() || !leader_.known()) return;
  const Host* host = View{world}.broker_host(leader_);
  const bool has_record = host != nullptr && stored_.contains(host->index) && still_stored(world, *host);
  if (!has_record && host != nullptr) stored_.erase(host->index);
  add({has_record ? "journey.leader-has-it" : "journey.leader-lacks-it",
       {{"broker", leader_.value()}, {"partition", View{world}.names().name(partition_)}}});
}

void RecordTracer::on(const World& world, HostIndex, const TopicDeleted& note) {
  if (stored_.empty() || note.topic != partition_.topic) return;
  stored_.clear();
  add({"journey.topic-deleted", {{"topic", View{world}.names().topic(note.topic)}}});
}

// A consumer that seeks back gets the record again. A consumer that seeks past it skips the record.
void RecordTracer::on(const World& world, HostIndex host_index, const PositionSet& note) {
  const Host* const leader = leader_.known() ? View{world}.broker_host(leader_) : nullptr;
  if (!payload_ || note.partition != partition_ || leader == nullptr || !stored_.contains(leader->index)) return;
  const std::string client = host_name(world, host_index), group = without_instance(client);
  const std::int64_t offset = stored_.at(leader->index);
  if (note.position.value() <= offset) {
    if (skipping_.erase(group) > 0) {
      consumed_.erase(group);
      // A consumer that detects a truncation corrects its position before it fetches.
      if (steps_.size() == steps_at_skip_ && now_ - steps_.back().at < 1s) steps_.pop_back();
      steps_at_skip_ = 0;
    }
    if (consumed_.contains(group)) rewound_.insert(group);
    return;
  }
  rewound_.erase(group);  // the group passes the record without receiving it
  if (!consumed_.insert(group).second) return;
  skipping_.insert(group);
  add({"journey.skipped", {{"member", client}, {"offset", note.position.value()}}});
  steps_at_skip_ = steps_.size();
}

void RecordTracer::on(const World& world, HostIndex, const TransactionStateChanged& note) {
  if (stored_.empty() || ended_) return;
  const Host* const host = View{world}.find(record_.producer);
  const ProducerDriver* const driver = host == nullptr ? nullptr : View{world}.producer_driver(host->index);
  if (driver != nullptr) {
    const std::string& id = world.scenario().producers[driver->spec].transactional_id;
    if (id.empty() || View{world}.transactional_id(id) != note.transactional_id) return;
  } else if (host == nullptr || host->role != Role::outside || !payload_ ||
             world.outside_history->batch(*payload_).transactional_id != note.transactional_id) {
    return;
  }
  const bool commits = note.state == TransactionState::prepare_commit;
  if (!commits && note.state != TransactionState::prepare_abort) return;
  ended_ = true;
  add({commits ? "journey.committed" : note.timed_out ? "journey.timed-out" : "journey.aborted"});
}

void RecordTracer::check_deliveries(const World& world) {
  const Host* const leader = leader_.known() ? View{world}.broker_host(leader_) : nullptr;
  if (leader == nullptr || !stored_.contains(leader->index)) return;  // that offset holds another record now
  for (const auto& [name, group] : View{world}.history().groups()) {
    if (rewound_.contains(name)) {
      const auto standing = group.standing.find(partition_);
      if (standing == group.standing.end() || standing->second.next <= stored_.at(leader->index)) continue;
      rewound_.erase(name);
      add({"journey.redelivered", {{"group", name}}});
    }
    if (consumed_.contains(name)) continue;
    const auto found = group.partitions.find(partition_);
    if (found == group.partitions.end() || !found->second.handed_out.contains(stored_.at(leader->index))) continue;
    if (id_ && !group.records_like(found->second, *id_).delivered.contains(*id_)) continue;
    consumed_.insert(name);
    add({"journey.delivered", {{"group", name}}});
  }
}

void OffsetSearch::noted(const World& world, HostIndex host_index, const Note& note) {
  if (const auto* closed = get_if<BatchClosed>(&note)) {
    if (View{world}.names().name(closed->partition) == partition_)
      in_flight_[closed->payload] = {host_index, closed->runs};
    return;
  }
  if (const auto* acked = get_if<BatchAcked>(&note)) in_flight_.erase(acked->payload);
  const auto* stored = get_if<LogAppended>(&note);
  if (stored == nullptr || stored->from.value() > offset_ || stored->to.value() <= offset_) return;
  const auto batch = in_flight_.find(stored->payload);
  if (batch == in_flight_.end()) return;
  each_part(batch->second.second, static_cast<std::int32_t>(offset_ - stored->from.value()), 1,
            [&](const RecordRun& run) { found_ = RecordName{world.hosts[batch->second.first].name, run.first}; });
}

}  // namespace kafkasim::sim
