#include "sim/commands/why/journey.hpp"

#include <charconv>
#include <utility>

#include "core/log/log.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

std::string name_of(const World& world, HostIndex who) { return world.hosts[who].name; }

// Where in these runs a record stands; none: it is not among them.
std::optional<std::int64_t> place_in(const RecordRuns& runs, std::int64_t index) {
  std::int64_t before = 0;
  for (const RecordRun& run : runs) {
    if (index >= run.first && index < run.first + run.count) return before + index - run.first;
    before += run.count;
  }
  return std::nullopt;
}

}  // namespace

std::optional<RecordName> read_record(std::string_view text) {
  const std::size_t hash = text.rfind('#');
  if (hash == std::string_view::npos || hash == 0) return std::nullopt;
  std::int64_t index = 0;
  const std::string_view digits = text.substr(hash + 1);
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), index);
  if (error != std::errc{} || end != digits.data() + digits.size() || index < 0) return std::nullopt;
  return RecordName{std::string{text.substr(0, hash)}, index};
}

void Journey::executing(const World& world, std::uint64_t number, const Event& event) {
  if (!stored_.empty()) look_at_readers(world);  // what the event before did
  now_ = event.at;
  event_ = number;
}

void Journey::noted(const World& world, HostIndex who, const Note& note) {
  std::visit([&](const auto& what) { on(world, who, what); }, static_cast<const Note::variant&>(note));
}

void Journey::on(const World& world, HostIndex who, const BatchClosed& note) {
  if (name_of(world, who) != record_.producer) return;
  const std::optional<std::int64_t> at = place_in(note.runs, record_.index);
  if (!at) return;
  payload_ = note.payload;
  partition_ = note.partition;
  delta_ = *at;
  each_part(note.runs, static_cast<std::int32_t>(*at), 1, [&](const RecordRun& run) {
    steps_.push_back(
        {run.handed_over,
         event_,
         {"journey.send", {{"producer", record_.producer}, {"partition", View{world}.names().name(note.partition)}}}});
  });
  if (const PartitionRegistration* known = View{world}.metadata().partition(partition_)) leader_ = known->leader;
}

void Journey::on(const World&, HostIndex, const BatchSent& note) {
  if (!is_mine(note.payload)) return;
  add({note.attempt == 0 ? "journey.sent" : "journey.retried", {{"broker", note.broker.value()}}});
}

void Journey::on(const World&, HostIndex, const BatchAcked& note) {
  if (is_mine(note.payload)) add({"journey.acked", {{"producer", record_.producer}}});
}

void Journey::on(const World&, HostIndex, const BatchError& note) {
  if (is_mine(note.payload))
    add({note.retried ? "journey.retriable-error" : "journey.error", {{"error", name(note.error)}}});
}

void Journey::on(const World&, HostIndex, const BatchFailed& note) {
  if (!is_mine(note.payload)) return;
  const auto up_to_mine = static_cast<std::int32_t>(delta_ + 1);
  note.each_outcome(up_to_mine, [&](std::int32_t first, std::int32_t count, ErrorCode error) {
    if (first <= delta_ && delta_ < first + count) add({"journey.failed", {{"exception", exception_name(error)}}});
  });
}

void Journey::on(const World& world, HostIndex who, const RecordsRejected& note) {
  if (name_of(world, who) == record_.producer && place_in({note.run}, record_.index))
    add({"journey.threw", {{"exception", exception_name(note.error)}}});
}

void Journey::on(const World& world, HostIndex who, const LogAppended& note) {
  if (is_mine(note.payload)) {
    const std::int64_t offset = note.from.value() + delta_;
    const bool again = stored_.contains(who);
    stored_[who] = offset;
    place_ = View{world}.names().name(partition_) + "@" + std::to_string(offset);
    add({again ? "journey.appended-again" : "journey.appended", {{"broker", name_of(world, who)}, {"place", place_}}});
    return;
  }
  // A follower has what its leader had there.
  if (note.payload != PayloadId{} || !payload_ || note.partition != partition_ || stored_.contains(who)) return;
  for (const auto& [holder, offset] : stored_)
    if (BrokerId{world.hosts[holder].node} == leader_ && offset >= note.from.value() && offset < note.to.value()) {
      stored_[who] = offset;
      add({"journey.replicated", {{"broker", name_of(world, who)}}});
      return;
    }
}

void Journey::on(const World& world, HostIndex who, const LogTruncated& note) {
  const auto holds = stored_.find(who);
  if (note.partition != partition_ || holds == stored_.end() || holds->second < note.to.value()) return;
  stored_.erase(holds);
  add({"journey.truncated", {{"broker", name_of(world, who)}}});
}

// A disk can lose what was written, and hold others there since.
bool Journey::lies_there(const World& world, const Host& host) const {
  const core::Log* log = View{world}.log(partition_, host.node);
  const Offset offset{stored_.at(host.index)};
  if (log == nullptr || offset < log->log_start() || offset >= log->log_end()) return false;
  if (offset < log->first_held()) return true;
  const Batch* batch = log->batch_at(offset);
  return batch != nullptr && batch->payload == payload_;
}

void Journey::on(const World& world, HostIndex, const PartitionChanged& note) {
  if (!payload_ || note.partition != partition_ || note.after.leader == leader_) return;
  leader_ = note.after.leader;
  if (stored_.empty() || !leader_.known()) return;
  const Host* host = View{world}.broker_host(leader_);
  const bool has = host != nullptr && stored_.contains(host->index) && lies_there(world, *host);
  if (!has && host != nullptr) stored_.erase(host->index);
  add({has ? "journey.leader-has-it" : "journey.leader-lacks-it",
       {{"broker", leader_.value()}, {"partition", View{world}.names().name(partition_)}}});
}

// A reader goes back, and will be handed it again, or past it.
void Journey::on(const World& world, HostIndex who, const PositionSet& note) {
  const Host* const leader = leader_.known() ? View{world}.broker_host(leader_) : nullptr;
  if (!payload_ || note.partition != partition_ || leader == nullptr || !stored_.contains(leader->index)) return;
  const std::string client = name_of(world, who), group = client.substr(0, client.find('/'));
  const std::int64_t offset = stored_.at(leader->index);
  if (note.position.value() <= offset) {
    if (read_.contains(group)) back_.insert(group);
  } else if (!read_.contains(group)) {
    read_.insert(group);
    add({"journey.skipped", {{"member", client}, {"offset", note.position.value()}}});
  }
}

void Journey::on(const World& world, HostIndex, const TransactionStateChanged& note) {
  if (stored_.empty() || ended_) return;
  const Host* const host = View{world}.find(record_.producer);
  const ProducerDriver* const driver = host == nullptr ? nullptr : View{world}.producer_driver(host->index);
  if (driver == nullptr) return;
  const std::string& id = world.scenario().producers[driver->spec].transactional_id;
  if (id.empty() || View{world}.transactional_id(id) != note.transactional_id) return;
  const bool commits = note.state == TransactionState::prepare_commit;
  if (!commits && note.state != TransactionState::prepare_abort) return;
  ended_ = true;
  add({commits ? "journey.committed" : note.timed_out ? "journey.timed-out" : "journey.aborted"});
}

void Journey::look_at_readers(const World& world) {
  const Host* const leader = leader_.known() ? View{world}.broker_host(leader_) : nullptr;
  if (leader == nullptr || !stored_.contains(leader->index)) return;  // that offset holds another record now
  for (const auto& [name, group] : View{world}.history().groups()) {
    if (back_.contains(name)) {
      const auto standing = group.standing.find(partition_);
      if (standing == group.standing.end() || standing->second.next <= stored_.at(leader->index)) continue;
      back_.erase(name);
      add({"journey.redelivered", {{"group", name}}});
    }
    if (read_.contains(name)) continue;
    const auto found = group.partitions.find(partition_);
    if (found == group.partitions.end() || !found->second.handed_out.contains(stored_.at(leader->index))) continue;
    read_.insert(name);
    add({"journey.delivered", {{"group", name}}});
  }
}

void OffsetSearch::noted(const World& world, HostIndex who, const Note& note) {
  if (const auto* closed = std::get_if<BatchClosed>(&note)) {
    if (View{world}.names().name(closed->partition) == partition_) under_way_[closed->payload] = {who, closed->runs};
    return;
  }
  if (const auto* acked = std::get_if<BatchAcked>(&note)) under_way_.erase(acked->payload);
  const auto* stored = std::get_if<LogAppended>(&note);
  if (stored == nullptr || stored->from.value() > offset_ || stored->to.value() <= offset_) return;
  const auto batch = under_way_.find(stored->payload);
  if (batch == under_way_.end()) return;
  each_part(batch->second.second, static_cast<std::int32_t>(offset_ - stored->from.value()), 1,
            [&](const RecordRun& run) {
              found_ = RecordName{world.hosts[batch->second.first].name, run.first};
            });
}

}  // namespace kafkasim::sim
