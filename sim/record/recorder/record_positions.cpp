// Records where members begin to consume, and the records that they therefore repeat or skip.
#include <algorithm>

#include "sim/record/recorder/fact_state.hpp"
#include "sim/run/check/ledger.hpp"
#include "sim/run/check/rule_delivery.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/progress/log_records.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

const DeliveredPartition& delivered_in(const GroupHistory& group, TopicPartition tp) {
  static const DeliveredPartition kNothing;
  const auto found = group.partitions.find(tp);
  return found == group.partitions.end() ? kNothing : found->second;
}

PositionFact::Reset reset_of(PositionSet::Why reason) {
  if (reason == PositionSet::Why::reset_earliest) return PositionFact::Reset::earliest;
  if (reason == PositionSet::Why::reset_latest) return PositionFact::Reset::latest;
  return reason == PositionSet::Why::reset_by_duration ? PositionFact::Reset::by_duration : PositionFact::Reset::none;
}

bool follows_policy(PositionFact::Reset reset, OffsetReset policy) {
  return (reset == PositionFact::Reset::earliest && policy == OffsetReset::earliest) ||
         (reset == PositionFact::Reset::latest && policy == OffsetReset::latest) ||
         reset == PositionFact::Reset::by_duration;
}

}  // namespace

void FactState::on(HostIndex origin, const PositionSet& note) {
  const ConsumerDriver& driver = consumer_driver(origin);
  // The application seeks back to records of a retry topic that are not due. It has not received them.
  const bool not_due =
      driver.work.paused_until.contains(note.partition) && !driver.work.awaiting_retry.contains(note.partition);
  if (note.why == PositionSet::Why::seek && not_due && !driver.calling) return;
  Consumption& consumption = groups_[driver.group].partitions[note.partition];
  PositionFact fact{.stamp = now_,
                    .member = origin,
                    .partition = note.partition,
                    .to = note.position,
                    .first = !consumption.owner,
                    .last_commit = last_commit(driver.group, note.partition)};
  set_source(fact, note.why, consumption);
  // An offset that was committed for a deleted topic may still be reset, so a later fact counts what it skips.
  fact.topic_deletion = consumption.topic_deletion;
  const bool outdated = fact.topic_deletion && fact.source == PositionFact::Source::committed;
  if (!outdated) consumption.topic_deletion.reset();
  // A member that has lost the partition can still seek in it.
  const bool seeks =
      fact.source == PositionFact::Source::seek || fact.source == PositionFact::Source::seek_after_failure;
  if (!seeks) fact.previous = previous_handover(origin, consumption);
  if (consumption.owner != origin && (!seeks || fact.first))
    consumption.former_owner = std::exchange(consumption.owner, origin);
  if (!outdated) count_skipped(fact);
  std::vector<PositionFact>& positions = facts_.groups[driver.group].positions;
  const auto [window, inserted] = consumption.windows.try_emplace(origin);
  const auto is_retry = [&](const PositionFact& position) {
    return position.source == PositionFact::Source::seek_after_failure && position.to == fact.to;
  };
  if (inserted || !is_retry(fact) || !is_retry(positions[window->second.first])) {
    window->second.first = positions.size();
    positions.push_back(fact);
  }
  window->second.second = delivered_in(*groups_[driver.group].history(world()), note.partition).handed_out.end_value();
}

void FactState::set_source(PositionFact& fact, PositionSet::Why reason, Consumption& consumption) {
  using Source = PositionFact::Source;
  auto pending = hosts_[fact.member].process.resets.take(fact.partition);
  const bool has_new_id = std::exchange(consumption.has_new_group_id, false) && !fact.first;
  if (reason == PositionSet::Why::committed) {
    consumption.had_commit = true;
    consumption.erased.reset();
    if (consumption.lowered && fact.to.value() < facts_.decisions[*consumption.lowered].decided.limit) {
      fact.source = Source::lowered_commit;
      fact.decision = consumption.lowered;
    }
    if (fact.to == consumption.admin_offset) fact.source = Source::admin_reset;
    return;
  }
  // seekToBeginning() and seekToEnd() look their offsets up like auto.offset.reset, but no decision precedes them.
  const bool resets =
      pending && follows_policy(reset_of(reason), host(fact.member).consumer()->config().auto_offset_reset);
  if (!resets && reason != PositionSet::Why::truncated) {
    fact.source = reason == PositionSet::Why::seek ? source_of_seek(fact.member) : Source::seek;
    return;
  }
  fact.reset = reset_of(reason);
  if (pending) fact.decision = *pending;
  if (decision_of(fact.decision) != Decision::no_committed_offset) {
    fact.source =
        decision_of(fact.decision) == Decision::offset_out_of_range ? Source::out_of_range : Source::truncation;
    return;
  }
  const bool committed = consumption.had_commit || fact.last_commit != kNever;
  const bool erased =
      committed && consumption.erased &&
      (fact.last_commit == kNever || facts_.decisions[*consumption.erased].stamp.at >= fact.last_commit);
  fact.source = committed ? Source::offsets_lost : Source::never_committed;
  if (has_new_id && consumer_driver(fact.member).member.commits()) fact.source = Source::new_group_id;
  if (!erased) return;
  fact.decision = consumption.erased;
  fact.source =
      decision_of(fact.decision) == Decision::offsets_expired ? Source::offsets_expired : Source::offsets_deleted;
}

PositionFact::Source FactState::source_of_seek(HostIndex member) const {
  const ConsumerDriver& driver = consumer_driver(member);
  const bool begins = driver.step == ConsumerDriver::Step::listening || event_kind_ == event_kind::started;
  if (begins && keeps_own_offsets(driver.member)) return PositionFact::Source::own_offsets;
  const bool scripted = driver.calling && world().scenario().timeline[*driver.calling].is<verbs::Seek>();
  return scripted ? PositionFact::Source::seek : PositionFact::Source::seek_after_failure;
}

void FactState::count_skipped(PositionFact& fact) {
  const core::Log* log = authoritative_log(view(), fact.partition);
  if (log == nullptr) return;
  const GroupHistory& history = *groups_[consumer_driver(fact.member).group].history(world());
  const bool read_committed = host(fact.member).consumer()->config().read_committed;
  const core::Partition* leader = view().leader_replica(fact.partition);
  fact.log_start = log->log_start();
  const std::int64_t start = log->log_start().value(), to = std::min(fact.to, log->log_end()).value();
  const std::int64_t readable = (leader == nullptr ? log->log_end() : leader->high_watermark()).value();
  if (const std::int64_t next = std::max(start, to); next < readable)
    fact.backlog = records_in(*log, next, readable, read_committed);
  std::int64_t from = fact.first && fact.source != PositionFact::Source::committed ? 0 : to;
  if (const auto jumps = history.jumps.find(fact.partition); !fact.first && jumps != history.jumps.end())
    if (const PositionJump& jump = jumps->second.back(); jump.at == now_.at && jump.to == fact.to.value())
      from = jump.from;
  const IntervalSet& delivered = delivered_in(history, fact.partition).handed_out;
  // A group that returns below its start and receives nothing there has not skipped these records.
  if (const auto began = history.began.find(fact.partition); !fact.first && began != history.began.end())
    if (delivered.empty() || delivered.intervals().begin()->first >= began->second)
      from = std::max(from, began->second);
  if (fact.topic_deletion) from = 0;
  const auto count = [&](std::int64_t begin, std::int64_t end) {
    const IntervalSet offsets =
        history.expected_offsets(world().history.partition(fact.partition), fact.partition, begin, end);
    fact.deleted += offsets.count(0, start);
    fact.skipped += records_at(*log, offsets, start, end, read_committed);
  };
  IntervalSet& reset_past = groups_[consumer_driver(fact.member).group].partitions[fact.partition].reset_past;
  if (fact.topic_deletion) reset_past = {};
  each_gap(delivered, from, to, [&](std::int64_t begin, std::int64_t end) {
    if (fact.first || fact.reset == PositionFact::Reset::none) return count(begin, end);
    // A group that does not commit after a reset passes the same records again.
    each_gap(reset_past, begin, end, count);
    reset_past.insert(begin, end);
  });
}

// If offsets were reused, or records were duplicated, aborted or compacted, only the ledger shows which records were
// skipped. A record belongs to the last jump over its offset, or else to the first undetected truncation above it.
void FactState::recount_skipped(std::size_t group) {
  const GroupHistory& history = *groups_[group].history(world());
  const GroupSpec& spec = world().scenario().consumers[group];
  std::optional<GroupLedger> ledger;  // its offsets are those that no fact explains yet
  const auto take = [&](PositionFact& fact, std::int64_t from) {
    const PartitionHistory& partition = world().history.partition(fact.partition);
    const core::Log* log = authoritative_log(view(), fact.partition);
    const bool is_final = partition.reused.offsets.empty() && partition.aborted.empty() &&
                          partition.compacted.empty() && !world().history.may_have_duplicates(fact.partition);
    if (is_final || partition.was_deleted || log == nullptr) return;
    if (!ledger) ledger = make_ledger(view(), spec);
    IntervalSet& offsets = ledger->partitions[fact.partition].skipped_offsets;
    const std::int64_t to = fact.to.value();
    const std::int64_t start = std::clamp(fact.log_start.value(), from, to);
    fact.deleted = offsets.count(from, start);
    fact.skipped = offsets.count(start, to);
    offsets.erase(from, to);
  };
  std::vector<PositionFact>& positions = facts_.groups[group].positions;
  for (auto fact = positions.rbegin(); fact != positions.rend(); ++fact) {
    if (!history.jumps.contains(fact->partition)) continue;
    const std::vector<PositionJump>& jumps = history.jumps.at(fact->partition);
    auto jump =
        std::ranges::partition_point(jumps, [&](const PositionJump& earlier) { return earlier.at < fact->stamp.at; });
    while (jump != jumps.end() && jump->at == fact->stamp.at && jump->to != fact->to.value()) ++jump;
    if (jump != jumps.end() && jump->at == fact->stamp.at) take(*fact, jump->from);
  }
  for (PositionFact& fact : positions) {
    if (fact.source == PositionFact::Source::undetected_truncation ||
        fact.source == PositionFact::Source::truncation_in_epoch)
      take(fact, 0);
    // Retention can delete the records of a transaction that is still open when the group starts.
    if (fact.first && fact.deleted > 0 && !world().history.partition(fact.partition).was_deleted)
      fact.deleted = std::min(fact.deleted, records_before_start(view(), spec, fact.partition, fact.to.value(), true));
  }
}

std::optional<Handover> FactState::previous_handover(HostIndex member, const Consumption& consumption) const {
  if (consumption.stop) {
    Handover handover = *consumption.stop;
    if (consumption.closing && !handover.decision && !handover.impairment)
      handover.impairment = impairments_.process_outage(handover.member, handover.stamp.at);
    return handover;
  }
  if (!consumption.last_consumer || consumption.last_consumer == member) return std::nullopt;
  // The previous consumer has not noticed that it lost the partition. With assign(), it has not lost it at all.
  const Handover handover = handover_of(*consumption.last_consumer, host(*consumption.last_consumer).stop_begun);
  return handover.decision || handover.impairment ? std::optional{handover} : std::nullopt;
}

void FactState::poll_returned(HostIndex origin, const PollReturned& returned) {
  const ConsumerDriver& driver = consumer_driver(origin);
  if (driver.calling) record_scripted_poll(origin, returned);
  if (!returned.exception.empty()) hosts_[origin].process.poll_threw = now_.event;
  if (driver.member.share) return;  // ShareHistory explains its redeliveries
  hosts_[origin].process.polled = 0;
  for (const PolledRecords& range : returned.records) {
    hosts_[origin].process.polled += range.count;
    Consumption& consumption = groups_[driver.group].partitions[range.partition];
    consumption.last_consumer = origin;
    if (std::exchange(consumption.poll_event, now_.event) != now_.event) consumption.poll_start = range.first.value();
    consumption.stop.reset();
    if (consumption.admin_offset.known()) {
      consumption.admin_offset = {};
      consumption.lowered.reset();
    }
    if (world().history.is_deleted(range)) continue;
    follow_new_topic(origin, range, consumption);
    record_undetected_truncation(origin, range, consumption);
    count_redelivered(origin, range, consumption);
  }
}

void FactState::count_redelivered(HostIndex member, const PolledRecords& range, Consumption& consumption) {
  const std::size_t index = consumer_driver(member).group;
  const DeliveredPartition& delivered = delivered_in(*groups_[index].history(world()), range.partition);
  std::int64_t begin = range.first.value();
  if (begin >= delivered.handed_out.end_value()) return;
  const std::int64_t end = begin + range.count;
  const IntervalSet again = world().history.redeliveries(*groups_[index].history(world()), range);
  GroupFacts& group = facts_.groups[index];
  if (const auto window = consumption.windows.find(member); window != consumption.windows.end()) {
    const std::int64_t announced = std::clamp(window->second.second, begin, end);
    PositionFact& position = group.positions[window->second.first];
    position.redelivered += again.count(begin, announced);
    for (const auto& [from, to] : again.intervals())
      position.processed += processed_in(member, range.partition, from, std::clamp(announced, from, to));
    begin = announced;
  }
  const std::int64_t records = again.count(begin, end);
  if (records == 0) return;
  // Two members consume the partition. Either of them can be the one that gets a record second.
  const HostIndex stale = consumption.owner == member ? consumption.former_owner.value_or(member) : member;
  const DecisionId removal = hosts_[stale].last_removal;
  const auto known = std::find_if(group.stale_reads.rbegin(), group.stale_reads.rend(), [&](const StaleReadFact& fact) {
    return fact.member == stale && fact.removal == removal;
  });
  if (known == group.stale_reads.rend())
    group.stale_reads.push_back({now_, stale, records, removal});
  else
    known->redelivered += records;
}

// The history counts the records of a member's current poll() only when all of them are processed.
std::int64_t FactState::processed_in(HostIndex member, TopicPartition tp, std::int64_t begin, std::int64_t end) const {
  const std::size_t group = consumer_driver(member).group;
  const IntervalSet& counted = delivered_in(*groups_[group].history(world()), tp).worked;
  IntervalSet uncounted;
  for (const ConsumerDriver& driver : world().consumers) {
    if (driver.group != group || driver.to_process.empty()) continue;
    std::int64_t done = done_before(host(driver.host), driver, now_.at, tp), skip = driver.done_of_front;
    for (const PolledRecords& range : driver.to_process) {
      const std::int64_t first = range.first.value() + skip;
      const std::int64_t count = std::min(done, range.count - std::exchange(skip, 0));
      if (range.partition != tp || count == 0) continue;
      uncounted.insert(first, first + count);
      done -= count;
    }
  }
  std::int64_t records = counted.count(begin, end);
  each_gap(counted, begin, end, [&](std::int64_t from, std::int64_t to) { records += uncounted.count(from, to); });
  return records;
}

// The history knows only the commits of consumers. The commits before a warm start count as made at time 0.
Instant FactState::last_commit(std::size_t group, TopicPartition tp) const {
  const auto consumption = groups_[group].partitions.find(tp);
  const Instant other = consumption == groups_[group].partitions.end() ? kNever : consumption->second.other_commit;
  const auto& commits = groups_[group].history(world())->commits;
  const auto own = commits.find(tp);
  if (own == commits.end()) return other;
  return std::max(other == kNever ? kStart : other, own->second.back().at);
}

void FactState::record_offset_reset(const OffsetCommitRequest& request) {
  const auto group = group_of(request.group);
  if (!group) return;
  for (const OffsetCommitRequest::Partition& commit : request.partitions) {
    Consumption& consumption = groups_[*group].partitions[commit.partition];
    consumption.admin_offset = commit.offset;
    consumption.other_commit = now_.at;
  }
}

// At the end of the run, a group may still stand at an offset that it committed for a deleted topic.
void FactState::count_outdated_positions(std::size_t group) {
  std::vector<PositionFact>& positions = facts_.groups[group].positions;
  for (auto fact = positions.rbegin(); fact != positions.rend(); ++fact)
    if (fact->topic_deletion && host(fact->member).consumer() != nullptr &&
        std::exchange(groups_[group].partitions[fact->partition].topic_deletion, std::nullopt) == fact->topic_deletion)
      count_skipped(*fact);
}

// The first records of a new log show whether the member has continued above replaced records.
void FactState::record_undetected_truncation(HostIndex member, const PolledRecords& range, Consumption& consumption) {
  const PartitionHistory& partition = world().history.partition(range.partition);
  if (partition.reused.offsets.empty() || consumption.checked_terms == partition.terms) return;
  const core::Log* log = authoritative_log(view(), range.partition);
  const Batch* stored = log == nullptr || range.first < log->first_held() ? nullptr : log->batch_at(range.first);
  if (stored == nullptr || stored->payload != range.batch->payload) return;
  if (range.first < partition.term_start) return;  // the member may have fetched it from an earlier leader
  consumption.checked_terms = partition.terms;
  const std::size_t group = consumer_driver(member).group;
  const GroupHistory& history = *groups_[group].history(world());
  const IntervalSet replaced =
      replaced_offsets(world().history, history, range.partition, *log, 0, consumption.poll_start);
  if (replaced.empty()) return;
  const bool has_same_epoch = delivered_in(history, range.partition).reached.contains(partition.newest_leader.first);
  facts_.groups[group].positions.push_back({.source = has_same_epoch ? PositionFact::Source::truncation_in_epoch
                                                                     : PositionFact::Source::undetected_truncation,
                                            .stamp = now_,
                                            .member = member,
                                            .partition = range.partition,
                                            .to = Offset{replaced.end_value()}});
}

// The consumer sets no position if its old one is valid in the new log, so only its first records show the gap.
void FactState::follow_new_topic(HostIndex member, const PolledRecords& range, Consumption& consumption) {
  if (!consumption.topic_deletion) return;
  PositionFact fact{.source = PositionFact::Source::deleted_topic,
                    .stamp = now_,
                    .member = member,
                    .partition = range.partition,
                    .to = range.first,
                    .topic_deletion = std::exchange(consumption.topic_deletion, std::nullopt)};
  count_skipped(fact);
  if (fact.skipped > 0) facts_.groups[consumer_driver(member).group].positions.push_back(fact);
}

}  // namespace kafkasim::sim
