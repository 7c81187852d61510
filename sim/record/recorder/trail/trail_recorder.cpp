#include "sim/record/recorder/trail/trail_recorder.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/lookup.hpp"
#include "core/client/librdkafka_producer/partitioner.hpp"
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/record/recorder/trail/numbered_records.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxFollowedEntries = 8;
// A consumer that crashes on the record receives it again and again.
constexpr std::size_t kMaxStepsOfEntry = 100;

// One copy of the record: in a batch of the producer, in a broker's log, or at a member.
struct FollowedCopy {
  HostIndex host = 0;
  PayloadId payload{};
  std::int32_t delta = 0;  // its position in the batch
  TopicPartition partition{};
  Offset offset{};
  std::uint16_t generation = 0;  // of a member's process

  bool is_at(TopicPartition tp, Offset other) const { return partition == tp && offset == other; }
};
using FollowedCopies = std::vector<FollowedCopy>;

bool has_same_copy(const FollowedCopies& copies, const FollowedCopy& copy) {
  for (const FollowedCopy& other : copies)
    if (other.payload == copy.payload && other.is_at(copy.partition, copy.offset)) return true;
  return false;
}

// Returns -1 if the run does not have the record.
std::int32_t index_in_run(const RecordRun& run, std::int64_t index) {
  return index >= run.first && index < run.first + run.count ? static_cast<std::int32_t>(index - run.first) : -1;
}

// The offset must not be below the log's first_held().
bool log_has_copy(const core::Log& log, const FollowedCopy& copy) {
  const Batch* batch = copy.offset < log.log_start() ? nullptr : log.batch_at(copy.offset);
  if (batch == nullptr || batch->payload != copy.payload || batch->base_offset + copy.delta != copy.offset)
    return false;
  for (const OffsetRun& run : batch->runs())
    if (copy.delta >= run.first && copy.delta < run.end()) return true;
  return false;
}

// The rule by which the producer chooses the partition, in the order of prepare() and apply_partition_table().
std::string_view partition_rule(const verbs::Send& send, const ProducerSpec& spec,
                                const std::optional<std::string>& key) {
  const PartitionChoice& choice = spec.partition;
  if (send.partition || choice.kind == PartitionChoice::Kind::fixed) return "named";
  if (choice.kind == PartitionChoice::Kind::round_robin) return "round robin";
  if (const auto row = key ? choice.by_key.find(*key) : choice.by_key.end();
      !(row == choice.by_key.end() ? choice.others : row->second).empty())
    return "table";
  if (!key) return "no key";
  const bool is_hashed = !spec.config.partitioner_ignore_keys &&
                         core::key_hash_of(spec.config) != core::KeyHash::none &&
                         core::choice_for_key(spec.config, *key).kind == core::PartitionChoice::Kind::key;
  return is_hashed ? "hash" : "key ignored";
}

// When the member finished the copy, if that was by `until`. The run itself may count it only at the end of the poll.
Instant copy_finished_at(const View& view, const FollowedCopy& copy, Instant until) {
  const ConsumerDriver& driver = *view.consumer_driver(copy.host);
  std::int64_t before = -driver.done_of_front;
  for (const PolledRecords& range : driver.to_process) {
    if (range.partition == copy.partition && copy.offset >= range.first && copy.offset < range.first + range.count) {
      before += copy.offset.value() - range.first.value();
      if (before < 0 || done_before(view.host(copy.host), driver, until + 1ns, std::nullopt) <= before) break;
      Instant finished = kNever;
      driver.each_done(until + 1ns, [&](std::int64_t count, Instant at) {
        if (before >= 0) finished = at;
        before -= count;
      });
      return finished;
    }
    before += range.count;
  }
  return kNever;
}

GroupId group_of_member(const View& view, HostIndex member) {
  return GroupId{static_cast<std::int32_t>(view.consumer_driver(member)->group)};
}

const std::string& group_name_of(const View& view, HostIndex member) {
  return view.scenario().consumers[view.consumer_driver(member)->group].name;
}

}  // namespace

class TrailRecorder::Record {
 public:
  using Kind = TrailStep::Kind;

  Record(std::size_t entry, const std::string& id) : entry_{entry}, trail_{{}, id} {}
  Record(const View& view, HostIndex producer, std::int64_t index) { follow(view, producer, index); }

  bool is_followed() const { return host_ && !trail_.is_cut; }
  // Only the producer reports on a record that goes to the second cluster.
  bool is_in_first_cluster() const { return !is_moved_; }
  void begin_event(std::uint64_t number) { event_ = number; }

  // Reads the changes of the last event that no note reports. No further event comes before `next`.
  void update(const World& world, const View& view, Instant next) {
    update_producer(world, view);
    if (!is_followed() || trail_.steps.empty() || is_moved_) return;
    if (is_pending_ && has_ended(view, *host_, generation_)) {
      is_pending_ = false;
      add(view, {Kind::producer_ended, producer()});
    }
    if (std::exchange(logs_changed_, false) || (view.touched() & (domain::hosts | domain::timeline)) != 0)
      find_removals(view);
    for (const FollowedCopy& copy : stored_) {
      if (has_same_copy(visible_, copy)) continue;
      const core::Partition* replica = view.replica(copy.partition, view.host(copy.host).node);
      if (replica == nullptr || !replica->is_leader() || replica->high_watermark() <= copy.offset) continue;
      visible_.push_back(copy);
      add(view, Kind::high_watermark, copy);
    }
    update_members(view, next);
  }

  // Finds the record when its entry has run, and then its call of send() and its partition.
  void update_producer(const World& world, const View& view) {
    if (!entry_) return;
    if (!host_ && world.timeline.entries[*entry_].unanswered > 0) find_record(world);
    if (!is_followed() || is_moved_ || partition_.partition >= 0 || (!trail_.steps.empty() && !is_pending_)) return;
    const Host& host = view.host(*host_);
    if (trail_.steps.empty()) {
      for (const ManualRecord& waiting : driver_->manual)
        if (!waiting.entry && waiting.index == trail_.record.index) return;
      is_pending_ = true;
      generation_ = host.generation;
      add(view, {Kind::send, host.name});
      check_cluster(view);
    }
    if (is_moved_ || host.producer() == nullptr || (driver_->blocked && trail_.steps.back().at < view.now())) return;
    host.producer()->each_unsent([&](TopicPartition tp, const RecordRun& run) {
      if (tp.partition >= 0 && index_in_run(run, trail_.record.index) >= 0) set_partition(view, tp);
    });
  }

  void on_producer_note(const View& view, HostIndex who, const Note& note) {
    if (who != *host_) return;
    const Host& host = view.host(who);
    const ClientKind library = driver_ == nullptr ? ClientKind::java : spec(view).config.client.kind;
    if (const auto* closed = get_if<BatchClosed>(&note)) {
      on_closed(view, *closed);
    } else if (const auto* sent = get_if<BatchSent>(&note); sent != nullptr && batch_of(sent->payload) != nullptr) {
      add_broker(view, std::exchange(was_sent_, true) ? Kind::retry : Kind::request, sent->broker);
    } else if (const auto* error = get_if<BatchError>(&note); error != nullptr && batch_of(error->payload) != nullptr) {
      add_error(view,
                {.kind = Kind::error, .who = host.name, .detail = name(error->error), .is_retried = error->retried});
    } else if (const auto* acked = get_if<BatchAcked>(&note); acked != nullptr && batch_of(acked->payload) != nullptr) {
      is_pending_ = false;
      is_acked_ = true;
      add(view, {Kind::acknowledged, host.name, {}, {}, acks_text(view)});
    } else if (const auto* failed = get_if<BatchFailed>(&note); failed != nullptr && batch_of(failed->payload)) {
      const std::int32_t delta = batch_of(failed->payload)->delta;
      failed->each_outcome(delta + 1, [&](std::int32_t first, std::int32_t count, ErrorCode code) {
        if (first <= delta && delta < first + count) fail(view, Kind::failed, reported_name(library, code));
      });
    } else if (const auto* rejected = get_if<RecordsRejected>(&note)) {
      const std::int32_t position = index_in_run(rejected->run, trail_.record.index);
      if (position < 0) return;
      on_call(view, rejected->run.timestamp(position));
      fail(view, library == ClientKind::java ? Kind::rejected : Kind::failed, reported_name(library, rejected->error));
    }
  }

  void on_cluster_note(const View& view, HostIndex who, const Note& note) {
    if (const auto* appended = get_if<LogAppended>(&note)) {
      on_appended(view, who, *appended);
    } else if (const auto* known = get_if<BatchKnown>(&note)) {
      if (const FollowedCopy* batch = batch_of(known->payload))
        add(view, {Kind::deduplicated, view.host(who).name, known->partition, known->from + batch->delta});
    } else if (const auto* truncated = get_if<LogTruncated>(&note)) {
      remove_from(view, Kind::truncated, who, truncated->partition, truncated->to);
    } else if (const auto* moved = get_if<ReplicaDeleted>(&note)) {
      remove_from(view, Kind::replica_deleted, who, moved->partition, Offset{0});
    } else if (const auto* change = get_if<PartitionChanged>(&note)) {
      on_election(view, *change);
    } else if (const auto* deleted = get_if<TopicDeleted>(&note)) {
      if (deleted->topic != partition_.topic || stored_.empty()) return;
      for (FollowedCopies* copies : {&stored_, &appended_, &uncommitted_}) copies->clear();
      is_cleaned_ = true;
      add(view, {Kind::topic_deleted, "", partition_});
    } else if (const auto* transaction = get_if<TransactionStateChanged>(&note)) {
      on_transaction(view, *transaction);
    } else if (const auto* position = get_if<PositionSet>(&note)) {
      on_position(view, who, *position);
    } else if (holds_alternative<SegmentsDeleted>(note) || holds_alternative<LogCompacted>(note) ||
               holds_alternative<DamageFound>(note)) {
      logs_changed_ = true;
    }
  }

  void on_polled(const View& view, HostIndex member, const PolledRecords& range) {
    const Offset offset = offset_in(view, range);
    if (!offset.known()) return;
    const FollowedCopy copy{
        .host = member, .partition = range.partition, .offset = offset, .generation = view.host(member).generation};
    const GroupId group = group_of_member(view, member);
    Kind kind = has_group(view, received_, group) ? Kind::duplicate_delivered : Kind::delivered;
    for (const FollowedCopy& old : received_)
      if (group_of_member(view, old.host) == group && old.is_at(copy.partition, copy.offset)) kind = Kind::redelivered;
    add(view, kind, copy);
    passed_.erase(group);
    if (kind != Kind::redelivered) received_.push_back(copy);
    take(unprocessed_, [&](const FollowedCopy& old) { return old.host == member && old.offset == copy.offset; });
    unprocessed_.push_back(copy);
    const GroupProgress progress{view, group};
    if (progress.kind() == GroupProgress::Kind::ordinary && progress.committed(copy.partition) <= copy.offset &&
        !has_group(view, uncommitted_, group))
      uncommitted_.push_back(copy);
  }

  void on_finished(const View& view, HostIndex member, TopicPartition tp, Offset offset, bool is_processed) {
    take(unprocessed_, [&](const FollowedCopy& copy) {
      if (copy.host != member || !copy.is_at(tp, offset)) return false;
      add(view, is_processed ? Kind::processed : Kind::dismissed, copy);
      return true;
    });
  }

  // Adds a step for each thing that has not happened when the run ends.
  void finish(const View& view) {
    if (trail_.steps.empty() && entry_) add(view, {Kind::unsent, producer()});
    if (is_moved_) return;
    for (auto& [group, step] : passed_) add(view, std::move(step));
    if (is_pending_) add(view, {Kind::unanswered, producer()});
    for (const FollowedCopy& copy : unprocessed_) add(view, Kind::unprocessed, copy);
    for (const FollowedCopy& copy : uncommitted_)
      add(view, {Kind::uncommitted, group_name_of(view, copy.host), copy.partition, copy.offset});
    if (partition_.partition < 0 || is_cleaned_) return;
    const bool has_leader = view.leader_replica(partition_) != nullptr;
    const BrokerId leader = has_leader ? view.served_partition(partition_)->leader : BrokerId{};
    const FollowedCopy* copy = has_leader ? copy_on(view, leader) : stored_.empty() ? nullptr : &stored_.front();
    if (copy == nullptr && is_acked_ && has_leader) add(view, {Kind::lost, broker_name(leader), partition_});
    if (copy == nullptr) return;
    for (const GroupSpec& group : view.scenario().consumers) {
      const GroupProgress progress{view, group.name};
      const std::vector<TopicPartition> read = progress.partitions();
      if (progress.kind() == GroupProgress::Kind::failed_over || has_group(view, received_, view.group(group.name)) ||
          !std::ranges::contains(read, copy->partition))
        continue;
      const bool is_past =
          progress.kind() == GroupProgress::Kind::ordinary && progress.position(copy->partition) > copy->offset;
      add(view, {is_past ? Kind::skipped : Kind::undelivered, group.name, copy->partition, copy->offset});
    }
  }

  void take_trail(std::vector<Trail>& trails) {
    if (host_) trails.push_back(std::move(trail_));
  }

 private:
  static std::string broker_name(BrokerId id) { return id.known() ? "broker " + std::to_string(id.value()) : ""; }

  static bool has_ended(const View& view, HostIndex host, std::uint16_t generation) {
    return !view.host(host).up() || view.host(host).generation != generation;
  }

  static bool has_group(const View& view, const FollowedCopies& at_members, GroupId group) {
    for (const FollowedCopy& copy : at_members)
      if (group_of_member(view, copy.host) == group) return true;
    return false;
  }

  // Calls `is_done` once for each copy, in order, and removes those for which it returns true.
  template <class IsDone>
  static void take(FollowedCopies& copies, IsDone&& is_done) {
    for (auto copy = copies.begin(); copy != copies.end();) copy = is_done(*copy) ? copies.erase(copy) : copy + 1;
  }

  const std::string& producer() const { return trail_.record.producer; }
  const ProducerSpec& spec(const View& view) const { return view.scenario().producers[driver_->spec]; }

  std::string_view acks_text(const View& view) const {
    if (driver_ == nullptr) return "";
    const core::Producer* client = view.host(*host_).producer();
    const Acks acks = client != nullptr ? client->config().acks : spec(view).config.acks;
    return acks == Acks::all ? "all" : acks == Acks::leader ? "1" : "0";
  }

  // The offset of the record in an append or a delivery. It is unknown if the record is not among them.
  template <class Records>
  Offset offset_in(const View& view, const Records& records) const {
    Offset offset;
    if (batches_.empty()) return offset;
    each_numbered(view.history(), records, [&](const NumberedRecords& range) {
      const std::int64_t skip = trail_.record.index - range.number;
      if (range.producer == *host_ && skip >= 0 && skip < range.count) offset = Offset{range.offset + skip};
    });
    return offset;
  }

  const FollowedCopy* batch_of(PayloadId payload) const {
    return find_element(batches_, [&](const FollowedCopy& batch) { return batch.payload == payload; });
  }

  const FollowedCopy* copy_on(const View& view, BrokerId broker) const {
    for (const FollowedCopy& copy : stored_)
      if (view.host(copy.host).node == broker && copy.partition == partition_) return &copy;
    return nullptr;
  }

  void add(const View& view, TrailStep step) {
    trail_.is_cut = trail_.is_cut || (entry_ && trail_.steps.size() == kMaxStepsOfEntry);
    if (trail_.is_cut) return;
    if (step.at == kNever) step.at = view.now();
    if (step.event == 0) step.event = event_;
    // The time of a send() or of a processing is known only later.
    const auto next = std::ranges::upper_bound(trail_.steps, step.at, {}, &TrailStep::at);
    trail_.steps.insert(next, std::move(step));
  }

  void add_broker(const View& view, Kind kind, BrokerId broker, TopicPartition tp = {}) {
    add(view, {.kind = kind, .who = broker_name(broker), .partition = tp, .broker = broker});
  }

  void add(const View& view, Kind kind, const FollowedCopy& copy, Instant at = kNever) {
    add(view,
        {.kind = kind, .who = view.host(copy.host).name, .partition = copy.partition, .offset = copy.offset, .at = at});
  }

  // A retry that ends like the attempt before it becomes a repetition of that attempt.
  void add_error(const View& view, TrailStep error) {
    std::vector<TrailStep>& steps = trail_.steps;
    const std::size_t size = steps.size();
    if (size < 3 || steps[size - 1].kind != Kind::retry || steps[size - 1].who != steps[size - 3].who ||
        steps[size - 2].kind != error.kind || steps[size - 2].detail != error.detail)
      return add(view, std::move(error));
    steps.pop_back();
    ++steps.back().number;
    steps.back().until = view.now();
  }

  void fail(const View& view, Kind kind, std::string_view exception) {
    is_pending_ = false;
    add(view, {kind, producer(), {}, {}, exception});
  }

  void follow(const View& view, HostIndex host, std::int64_t index) {
    host_ = host;
    driver_ = view.producer_driver(host);
    trail_.record = {view.host(host).name, index};
  }

  void find_record(const World& world) {
    for (const ProducerDriver& driver : world.producers)
      for (const auto& [index, entry] : driver.answers_wanted) {
        if (entry != *entry_) continue;
        trail_.key = key_of(driver, index);
        return follow(View{world}, driver.host, index);
      }
  }

  void check_cluster(const View& view) {
    if (is_moved_ || moved_client(view, producer()) == nullptr) return;
    is_moved_ = true;
    add(view, {Kind::second_cluster, producer()});
  }

  // A record can move to a new batch without a new call of send(), for example when its batch is split.
  void on_call(const View& view, Instant at) {
    const bool is_first = calls_.empty();
    if (std::ranges::contains(calls_, at)) return;
    calls_.push_back(at);
    if (!is_first || trail_.steps.empty())
      add(view, {.kind = is_first ? Kind::send : Kind::resend, .who = producer(), .at = at});
    is_pending_ = true;
    was_sent_ = false;
  }

  void set_partition(const View& view, TopicPartition tp) {
    if (std::exchange(partition_, tp) == tp) return;
    const PartitionRegistration* registration = view.served_partition(tp);
    const core::Producer* client = view.host(*host_).producer();
    const std::string_view rule =
        entry_ ? partition_rule(view.scenario().timeline[*entry_].get<verbs::Send>(), spec(view), trail_.key) : "";
    add(view, {.kind = Kind::partition,
               .who = registration == nullptr ? "" : broker_name(registration->leader),
               .partition = tp,
               .detail = rule,
               .number = client == nullptr ? 0 : client->partitions_for(tp.topic)});
  }

  void on_closed(const View& view, const BatchClosed& note) {
    std::int32_t before = 0;
    for (const RecordRun& run : note.runs) {
      if (const std::int32_t position = index_in_run(run, trail_.record.index); position >= 0) {
        generation_ = view.host(*host_).generation;
        on_call(view, run.timestamp(position));
        check_cluster(view);
        set_partition(view, note.partition);
        batches_.push_back({*host_, note.payload, before + position, note.partition});
      }
      before += run.count;
    }
  }

  void on_appended(const View& view, HostIndex broker, const LogAppended& note) {
    if (const Offset offset = offset_in(view, note); offset.known()) {
      const FollowedCopy copy{broker, note.payload, static_cast<std::int32_t>(offset - note.from), note.partition,
                              offset};
      add(view, copy_on(view, view.host(broker).node) == nullptr ? Kind::appended : Kind::duplicated, copy);
      if (!has_same_copy(appended_, copy)) appended_.push_back(copy);
      stored_.push_back(copy);
      return;
    }
    for (FollowedCopy copy : appended_) {
      if (copy.partition != note.partition || copy.offset < note.from || copy.offset >= note.to) continue;
      const core::Log* log = view.log(copy.partition, view.host(broker).node);
      if (log == nullptr || copy.offset < log->first_held() || !log_has_copy(*log, copy)) continue;
      copy.host = broker;
      stored_.push_back(copy);
      add(view, Kind::replicated, copy);
    }
  }

  // An election is a step if the new leader lacks the record, or if the record has not reached its consumers.
  void on_election(const View& view, const PartitionChanged& change) {
    const BrokerId leader = change.after.leader;
    if (change.partition != partition_ || leader == change.before.leader || !leader.known() || is_cleaned_) return;
    const bool has_record = copy_on(view, leader) != nullptr;
    const bool was_stored = std::exchange(has_disk_loss_, false) || !stored_.empty();
    if (is_pending_ || (has_record ? received_.empty() : was_stored))
      add_broker(view, has_record ? Kind::leader_with_record : Kind::leader_without_record, leader, partition_);
  }

  // The first decision after the append ends the record's transaction.
  void on_transaction(const View& view, const TransactionStateChanged& note) {
    const bool commits = note.state == TransactionState::prepare_commit;
    if (stored_.empty() || has_decision_ || (!commits && note.state != TransactionState::prepare_abort)) return;
    has_decision_ = driver_ == nullptr
                        ? view.outside()->batch(batches_.back().payload).transactional_id == note.transactional_id
                        : !spec(view).transactional_id.empty() &&
                              view.transactional_id(spec(view).transactional_id) == note.transactional_id;
    const Kind abort = note.timed_out ? Kind::transaction_timed_out : Kind::transaction_aborted;
    if (has_decision_) add(view, {commits ? Kind::transaction_committed : abort});
  }

  // A position beyond the record becomes a step only if the group neither returns to the record nor receives it.
  void on_position(const View& view, HostIndex member, const PositionSet& note) {
    if (note.partition != partition_ || view.consumer_driver(member) == nullptr) return;
    const PartitionRegistration* registration = view.served_partition(partition_);
    const FollowedCopy* copy = registration == nullptr ? nullptr : copy_on(view, registration->leader);
    const GroupId group = group_of_member(view, member);
    if (copy == nullptr || has_group(view, received_, group)) return;
    if (note.position <= copy->offset)
      passed_.erase(group);
    else
      passed_.try_emplace(group, TrailStep{.kind = Kind::passed,
                                           .who = view.host(member).name,
                                           .partition = partition_,
                                           .offset = copy->offset,
                                           .number = note.position.value(),
                                           .at = view.now(),
                                           .event = event_});
  }

  void remove_from(const View& view, Kind kind, HostIndex broker, TopicPartition tp, Offset first) {
    take(stored_, [&](const FollowedCopy& copy) {
      if (copy.host != broker || copy.partition != tp || copy.offset < first) return false;
      add(view, kind, copy);
      return true;
    });
  }

  void find_removals(const View& view) {
    take(stored_, [&](const FollowedCopy& copy) {
      const core::Log* log = view.log(copy.partition, view.host(copy.host).node);
      if (log == nullptr || copy.offset >= log->log_end()) {
        has_disk_loss_ = true;
        add(view, Kind::disk_loss, copy);
        return true;
      }
      // The run forgets only batches that every replica keeps.
      if (copy.offset >= log->log_start() && (copy.offset < log->first_held() || log_has_copy(*log, copy)))
        return false;
      is_cleaned_ = true;
      add(view, copy.offset < log->log_start() ? Kind::deleted : Kind::compacted, copy);
      return true;
    });
  }

  void update_members(const View& view, Instant next) {
    take(uncommitted_, [&](const FollowedCopy& copy) {
      const Offset committed = GroupProgress{view, group_of_member(view, copy.host)}.committed(copy.partition);
      if (committed <= copy.offset) return false;
      add(view, {Kind::committed, group_name_of(view, copy.host), copy.partition, copy.offset, {}, committed.value()});
      return true;
    });
    take(unprocessed_, [&](const FollowedCopy& copy) {
      const bool is_gone = has_ended(view, copy.host, copy.generation);
      const Instant at = is_gone ? view.now() : copy_finished_at(view, copy, next);
      if (at != kNever) add(view, is_gone ? Kind::member_ended : Kind::processed, copy, at);
      return at != kNever;
    });
  }

  std::optional<std::size_t> entry_;
  Trail trail_;
  std::optional<HostIndex> host_;           // of the producer; empty until the entry has run
  const ProducerDriver* driver_ = nullptr;  // null for a real application
  std::uint64_t event_ = 0;
  std::vector<Instant> calls_;  // of send()
  TopicPartition partition_{TopicId{}, -1};
  std::uint16_t generation_ = 0;  // of the producer's process that has the record
  bool is_pending_ = false;       // send() has the record, and its result is not known
  bool was_sent_ = false, is_acked_ = false;
  bool is_cleaned_ = false;     // retention, compaction or the deletion of the topic has removed a copy
  bool is_moved_ = false;       // its producer writes to the second cluster
  bool has_disk_loss_ = false;  // since the last election
  bool has_decision_ = false;   // its transaction has ended
  bool logs_changed_ = false;
  FollowedCopies batches_;
  FollowedCopies appended_, visible_;  // each offset once
  FollowedCopies stored_;              // in the logs now
  FollowedCopies received_;            // each offset once for each group
  FollowedCopies uncommitted_;         // each group once
  FollowedCopies unprocessed_;
  std::map<GroupId, TrailStep> passed_;
};

TrailRecorder::TrailRecorder(const World& world) {
  const std::vector<Entry>& entries = world.scenario().timeline;
  const auto is_followed = [](const Entry& entry) {
    const auto* send = entry.get_if<verbs::Send>();
    return send != nullptr && !entry.id.empty() && send->record_count() == 1;
  };
  auto left = static_cast<std::size_t>(std::ranges::count_if(entries, is_followed));
  for (std::size_t i = 0; i < entries.size(); ++i)
    if (is_followed(entries[i]) && left-- <= kMaxFollowedEntries) records_.emplace_back(i, entries[i].id);
  watches_records = true;
}

TrailRecorder::TrailRecorder(const World& world, const RecordName& record) {
  if (const Host* host = View{world}.find(record.producer))
    records_.emplace_back(View{world}, host->index, record.index);
  watches_records = true;
}

TrailRecorder::~TrailRecorder() = default;

bool TrailRecorder::is_needed() const { return !records_.empty(); }

void TrailRecorder::executing(const World& world, std::uint64_t number, const Event& event) {
  const View view{world, std::exchange(last_event_, event.at)};
  for (Record& record : records_) {
    record.update(world, view, event.at);
    record.begin_event(number);
  }
}

void TrailRecorder::noted(const World& world, HostIndex who, const Note& note) {
  const View view{world};
  for (Record& record : records_) {
    // send() can close a batch or reject the record in the event that runs the entry.
    if (holds_alternative<BatchClosed>(note) || holds_alternative<RecordsRejected>(note))
      record.update_producer(world, view);
    if (!record.is_followed()) continue;
    record.on_producer_note(view, who, note);
    if (record.is_in_first_cluster()) record.on_cluster_note(view, who, note);
  }
}

void TrailRecorder::poll_returned(const World& world, HostIndex who, const PollReturned& returned) {
  if (View{world}.consumer_driver(who) == nullptr) return;
  for (Record& record : records_)
    for (const PolledRecords& range : returned.records) record.on_polled(View{world}, who, range);
}

void TrailRecorder::record_finished(const World& world, HostIndex member, TopicPartition tp, Offset offset,
                                    const RecordOrigin*, bool is_processed) {
  for (Record& record : records_) record.on_finished(View{world}, member, tp, offset, is_processed);
}

std::vector<Trail> TrailRecorder::finish(const World& world) {
  std::vector<Trail> trails;
  for (Record& record : records_) {
    record.update(world, View{world, last_event_}, world.now());
    if (record.is_followed()) record.finish(View{world});
    record.take_trail(trails);
  }
  return trails;
}

void OffsetSearch::noted(const World& world, HostIndex, const Note& note) {
  const auto* appended = get_if<LogAppended>(&note);
  if (appended == nullptr || offset_ < appended->from.value() || offset_ >= appended->to.value() ||
      View{world}.names().name(appended->partition) != partition_)
    return;
  each_numbered(world.history, *appended, [&](const NumberedRecords& range) {
    if (const std::int64_t skip = offset_ - range.offset; skip >= 0 && skip < range.count)
      found_ = RecordName{world.hosts[range.producer].name, range.number + skip};
  });
}

}  // namespace kafkasim::sim
