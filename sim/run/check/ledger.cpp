// The application's own actions decide the fate of a record first. Each copy of the other records then claims one, and
// the first claim in the order of Fate wins.
#include "sim/run/check/ledger.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <numeric>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/invariant.hpp"
#include "core/log/log.hpp"
#include "sim/run/check/copy_fates.hpp"
#include "sim/run/check/dead_letters.hpp"
#include "sim/run/check/dropped_records.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/check/sent_records.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/progress/held_records.hpp"
#include "sim/run/progress/log_records.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/progress/unreported_repetitions.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/producer_driver.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

struct FateClaim {
  TopicPartition partition;
  RecordId id = kNoRecordId;
  std::int64_t count = 0;
  CopyFate found{};
  std::int64_t offset = 0;
  const CopyFates* log = nullptr;  // null unless the copy is in the first cluster
  bool is_current = false;
};

Fate fate_without_copy(SentRange::Place place) {
  using enum SentRange::Place;
  return place == in_producer ? Fate::waiting
         : place == removed   ? Fate::deleted
         : place == lost      ? Fate::lost
         : place == failed    ? Fate::failed
         : place == aborted   ? Fate::aborted
                              : Fate::not_meant;
}

// The offset at which the group has started, or will start.
std::int64_t first_meant(const Reading& reading) {
  return reading.has_started ? reading.began : reading.reads_all ? 0 : std::numeric_limits<std::int64_t>::max();
}

// Each offset counts at the time of the first jump that passed it, or else at `otherwise`.
void add_by_jumps(const std::vector<PositionJump>& jumps, std::int64_t from, std::int64_t to, Instant otherwise,
                  DatedCount& count) {
  IntervalSet dated;
  for (const PositionJump& jump : jumps)
    if (const std::int64_t first = std::max(from, jump.from), last = std::min(to, jump.to); first < last)
      count.add(jump.at, last - first - dated.insert(first, last));
  count.add(otherwise, to - from - dated.size());
}

// Whether the application aborts a transaction by its own choice, or repeats the work of an aborted one.
bool expects_aborts(const Scenario& scenario, const ProducerSpec& producer) {
  if (!producer.member.empty() || (producer.transaction && producer.transaction->aborted.numerator > 0)) return true;
  return std::ranges::any_of(scenario.timeline, [&](const Entry& entry) {
    const auto* send = entry.get_if<verbs::Send>();
    const auto names_producer = [&](const Target& target) {
      return target.kind != TargetKind::client || without_instance(target.name) == without_instance(producer.name);
    };
    return (entry.is<verbs::Abort>() || (send != nullptr && send->commits == false)) &&
           std::ranges::any_of(entry.targets, names_producer);
  });
}

// The topics in which only a failure can have aborted a record. Real applications do not show why they abort.
std::set<TopicId> topics_without_chosen_aborts(const View& view) {
  const Scenario& scenario = view.scenario();
  std::set<TopicId> topics, chosen;
  if (scenario.outside || !view.history().has_transactions()) return topics;
  for (const ProducerSpec& producer : scenario.producers)
    if (!producer.transactional_id.empty())
      for (const std::string& topic : producer.topics)
        (expects_aborts(scenario, producer) ? chosen : topics).insert(view.topic(topic));
  std::erase_if(topics, [&](TopicId topic) { return chosen.contains(topic); });
  return topics;
}

class LedgerMaker {
 public:
  LedgerMaker(const View& view, const GroupSpec& spec, SentRecords& sent)
      : view_{view},
        history_{view.history()},
        spec_{spec},
        group_{*history_.group(spec.name)},
        moved_{moved_client(view, spec.name)},
        sent_{sent},
        without_chosen_aborts_{topics_without_chosen_aborts(view)},
        lost_dead_letters_{lost_dead_letters(view, group_, sent)} {
    for (const std::string& topic : spec.topics) topics_.insert(view.topic(topic));
    for (const TopicPartition tp : GroupProgress{view, spec.name}.partitions()) partitions_.insert(tp);
    for (const auto& [tp, standing] : group_.standing) partitions_.insert(tp);
    for (const auto& [tp, delivered] : group_.partitions) partitions_.insert(tp);
    for (const TopicPartition tp : std::set{partitions_}) partitions_.insert({tp.topic, -1});
  }

  GroupLedger make() {
    settle_finished();
    for (const auto& [tp, ranges] : sent_.ranges())
      for (const SentRange& range : ranges) claim_range(tp, range);
    for (const auto& [tp, partition] : history_.partitions()) claim_forgotten(tp, partition);
    if (view_.mirror() != nullptr) claim_second_cluster();
    for (std::size_t fate = 0; fate < kFates; ++fate) {
      if (static_cast<Fate>(fate) == Fate::dead_letter_lost)
        settle_all(&ReceivedRecords::dead_lettered, Fate::dead_letter_lost);
      if (static_cast<Fate>(fate) == Fate::forwarded) settle_all(&ReceivedRecords::forwarded, Fate::forwarded);
      for (const FateClaim& claim : claims_[fate]) settle(claim);
    }
    settle_forgotten_deliveries();

    std::int64_t records = sent_.preloaded();
    for (const auto& [host, producer] : history_.producers()) {
      records += sent_.total(host);
      if (is_own_forwarder(host)) count(Fate::not_meant) += sent_.total(host);
    }
    INVARIANT(std::accumulate(ledger_.fates.begin(), ledger_.fates.end(), std::int64_t{0}) == records,
              "each record has exactly one fate in a group");
    return std::move(ledger_);
  }

  // Call it after make().
  std::vector<Unworked> take_dropped() {
    std::vector<Unworked> ranges;
    for (const auto& [tp, partition] : group_.partitions)
      for (const auto& [first, held] : partition.dropped)
        if (const std::int64_t records = dropped(tp, held.end_id).erase(held.end_id - (held.end - first), held.end_id))
          ranges.push_back({tp, records, held.member, held.at});
    return ranges;
  }

 private:
  IntervalSet& dropped(TopicPartition tp, RecordId id) { return dropped_[id_partition(tp, id)]; }
  std::int64_t& count(Fate fate) { return ledger_.fates[static_cast<std::size_t>(fate)]; }
  bool reads(TopicPartition tp) const { return topics_.contains(tp.topic) || partitions_.contains(tp); }
  // What it sends are further copies of the group's records.
  bool is_own_forwarder(HostIndex host) const { return history_.producer(host)->forwards_for == spec_.name; }
  IntervalSet& settled(TopicPartition tp, RecordId id) {
    return id_scheme(id) == IdScheme::number ? settled_numbers_ : settled_[tp];
  }
  const IntervalSet& delivered(TopicPartition tp, RecordId id) const {
    static const IntervalSet kNone;
    if (id_scheme(id) == IdScheme::number) return group_.numbered.delivered;
    return group_.partitions.contains(tp) ? group_.partitions.at(tp).records.delivered : kNone;
  }
  const CopyFates& fates_in(TopicPartition tp, const FinalLog& log) {
    return fates_.try_emplace(&log, view_, spec_, tp, log).first->second;
  }

  // Gives the fate to those of the ids that have none yet. The records that brokers write are in no ledger.
  void settle_ids(TopicPartition tp, RecordId from, RecordId to, Fate fate) {
    if (id_scheme(from) == IdScheme::offset) {
      if (view_.names().is_internal(tp.topic)) return;
      from = std::max(from, preloaded_id(0));
      to = std::min(to, preloaded_id(history_.partition(tp).preloaded_at_start));
    } else if (is_own_forwarder(id_producer(from))) {
      return;
    }
    if (from >= to) return;
    if (fate == Fate::dropped)
      each_gap(settled(tp, from), from, to, [&](RecordId id, RecordId end) { dropped(tp, id).insert(id, end); });
    const std::int64_t records = to - from - settled(tp, from).insert(from, to);
    count(fate) += records;
    if (fate == Fate::dropped && records > 0) ledger_.partitions[tp].never_processed += records;
  }

  // Calls visit(partition, from, to) for the ids in one of the group's sets.
  template <class Visit>
  void each_range(IntervalSet ReceivedRecords::* set, Visit&& visit) const {
    for (const auto& [from, to] : (group_.numbered.*set).intervals()) visit(TopicPartition{}, from, to);
    for (const auto& [tp, partition] : group_.partitions)
      for (const auto& [from, to] : (partition.records.*set).intervals()) visit(tp, from, to);
  }

  void settle_all(IntervalSet ReceivedRecords::* set, Fate fate) {
    each_range(set, [&](TopicPartition tp, RecordId from, RecordId to) { settle_ids(tp, from, to, fate); });
  }

  void settle_finished() {
    std::vector<HeldRecords> held;
    for (const ConsumerDriver& member : view_.members(view_.group(spec_.name)))
      held.push_back(held_records(view_, member));
    settle_processed(held);
    each_range(&ReceivedRecords::dead_lettered, [&](TopicPartition tp, RecordId first, RecordId end) {
      each_gap(lost_dead_letters_[tp], first, end,
               [&](RecordId from, RecordId to) { settle_ids(tp, from, to, Fate::dead_lettered); });
    });
    settle_all(&ReceivedRecords::given_up, Fate::given_up);
    settle_all(&ReceivedRecords::mistaken, Fate::deduplicated);
    settle_all(&ReceivedRecords::known, Fate::not_meant);  // a second output or dead letter of a processed record
    for (const HeldRecords& member : held) {
      for (const PolledRecords& range : member.polled)
        for (const RecordSpan& span : history_.identify(range))
          settle_held(range.partition, {range.partition, span.id}, span.count);
      for (const UnprocessedRecord& record : member.queued) settle_held(record.partition, record.origin.entry, 1);
    }
  }

  // Of the forwarded records of one lineage, the one that was processed first stands for all.
  void settle_processed(const std::vector<HeldRecords>& held) {
    LineageSet repeated = group_.repeated_lineages;
    each_range(&ReceivedRecords::further_copies,
               [&](TopicPartition tp, RecordId from, RecordId to) { settle_further_copies(tp, from, to); });
    settle_all(&ReceivedRecords::repeated, Fate::twice);
    settle_unreported(held, repeated);
    settle_all(&ReceivedRecords::processed, Fate::once);
    settle_all(&ReceivedRecords::processed_as_copy, Fate::once);
    count(Fate::once) -= repeated.size();
    count(Fate::twice) += repeated.size();
  }

  void settle_further_copies(TopicPartition tp, RecordId from, RecordId to) {
    ledger_.further_copies[id_producer(from)] += to - from;
    settle_ids(tp, from, to, Fate::not_meant);
  }

  // A member has polled these records from `tp`.
  void settle_held(TopicPartition tp, const LedgerEntry& first, std::int64_t records) {
    const std::int64_t before = count(Fate::waiting);
    settle_ids(first.partition, first.id, first.id + records, Fate::waiting);
    if (count(Fate::waiting) > before) ledger_.partitions[tp].unfinished += count(Fate::waiting) - before;
  }

  void settle_waiting(const LedgerEntry& entry) { settle_ids(entry.partition, entry.id, entry.id + 1, Fate::waiting); }

  // The records that members have processed in their current poll.
  void settle_unreported(const std::vector<HeldRecords>& held, LineageSet& repeated) {
    UnreportedRepetitions forwarded{view_, group_};
    std::map<TopicPartition, IntervalSet> unreported;
    for (const HeldRecords& member : held)
      for (const PolledRecords& range : member.processed)
        for (const RecordSpan& span : history_.identify(range)) {
          const TopicPartition tp = range.partition;
          const auto repeat = [&](RecordId from, RecordId to) { settle_ids(tp, from, to, Fate::twice); };
          IntervalSet& earlier = unreported[id_partition(tp, span.id)];
          if (const auto repetitions = forwarded.add(tp, span)) {
            for (const UnreportedRepetitions::Repetition& record : *repetitions) {
              repeated.insert(record.lineage);
              if (record.is_new_copy) settle_further_copies(tp, record.id, record.id + 1);
            }
          } else {
            each_common_range(group_.records_like(group_.partitions.at(tp), span.id).processed, span.id, span.end_id(),
                              repeat);
            each_common_range(earlier, span.id, span.end_id(), repeat);
          }
          earlier.insert(span.id, span.end_id());
        }
    for (const auto& [tp, ids] : unreported)
      for (const auto& [from, to] : ids.intervals()) settle_ids(tp, from, to, Fate::once);
  }

  void claim(FateClaim claim) {
    if (claim.found.fate == Fate::aborted && without_chosen_aborts_.contains(claim.partition.topic))
      claim.found.fate = Fate::failed_commit;
    claims_[static_cast<std::size_t>(claim.found.fate)].push_back(claim);
  }
  void claim(TopicPartition tp, RecordId id, std::int64_t records, Fate fate) {
    claim({tp, id, records, {.fate = fate}});
  }

  void claim_range(TopicPartition tp, const SentRange& range) {
    if (!range.is_preloaded() && is_own_forwarder(range.producer)) return follow_own_copies(tp, range);
    if (!reads(tp)) return claim(tp, range.id, range.count, Fate::not_meant);
    if (range.place == SentRange::Place::stored) {
      each_gap(settled(tp, range.id), range.id, range.id + range.count,
               [&](RecordId from, RecordId to) { claim_copies(tp, range, from, to); });
      return;
    }
    std::int64_t early = 0;
    if (range.is_preloaded()) {
      const std::int64_t start = first_meant(fates_in(tp, *range.stored.log).reading());
      early = std::clamp<std::int64_t>(start - range.stored.copy.offset, 0, range.count);
      claim(tp, range.id, early, Fate::not_meant);
    }
    claim(tp, range.id + early, range.count - early, fate_without_copy(range.place));
  }

  // Calls visit(id, offset, fate) for the parts of the ids [from, to) of a stored range.
  template <class Visit>
  void each_copy_fate(TopicPartition tp, const SentRange& range, RecordId from, RecordId to, Visit&& visit) {
    const CopyFates& fates = fates_in(tp, *range.stored.log);
    const std::int64_t shift = range.stored.copy.offset - range.id;
    const auto walk = [&](RecordId first, RecordId last, bool is_delivered) {
      for (std::int64_t offset = first + shift; offset < last + shift;) {
        const CopyFate found = is_delivered ? fates.of_delivered(offset, last + shift)
                                            : fates.of_undelivered(&range.stored.copy, offset, last + shift);
        visit(offset - shift, offset, found);
        offset = found.end;
      }
    };
    each_common_range(delivered(tp, from), from, to, [&](RecordId first, RecordId last) { walk(first, last, true); });
    each_gap(delivered(tp, from), from, to, [&](RecordId first, RecordId last) { walk(first, last, false); });
  }

  void claim_copies(TopicPartition tp, const SentRange& range, RecordId from, RecordId to) {
    const FinalLog& log = *range.stored.log;
    each_copy_fate(tp, range, from, to, [&](RecordId id, std::int64_t offset, const CopyFate& found) {
      if (found.fate == Fate::waiting && moved_ != nullptr) return claim_left_behind(tp, id, offset, found.end);
      claim({tp, id, found.end - offset, found, offset, &fates_in(tp, log), log.is_current});
    });
  }

  // A forwarded record waits as long as one of its copies in a retry topic does.
  void follow_own_copies(TopicPartition tp, const SentRange& range) {
    if (!reads(tp) || range.place != SentRange::Place::stored) return;
    if (originals_.empty()) collect_originals();
    const auto follow = [&](RecordId id, std::int64_t offset, const CopyFate& found) {
      for (std::int64_t i = 0; found.fate == Fate::waiting && i < found.end - offset; ++i)
        if (const auto original = originals_.find({tp, id + i}); original != originals_.end())
          settle_waiting(original->second);
    };
    static const IntervalSet kNone;
    const IntervalSet& finished =
        group_.partitions.contains(tp) ? group_.records_like(group_.partitions.at(tp), range.id).dismissed : kNone;
    each_gap(finished, range.id, range.id + range.count,
             [&](RecordId from, RecordId to) { each_copy_fate(tp, range, from, to, follow); });
  }

  void collect_originals() {
    for (const auto& entry : history_.producers()) {
      const HostIndex host = entry.first;
      if (!is_own_forwarder(host)) continue;
      const ProducerDriver& sender = *view_.producer_driver(host);
      entry.second.payloads.each([&](PayloadId, const Payload& payload) {
        for (const RecordSpan& span : history_.identify(host, payload, 0))
          for (std::int32_t i = 0; i < span.count; ++i)
            originals_[{payload.partition, span.id + i}] =
                sender.sent_on.at(History::record(payload, span.skip + i).first).entry;
      });
    }
  }

  // Only the offsets of these records are known. Those that the group has received are settled by their ids.
  void claim_forgotten(TopicPartition tp, const PartitionHistory& partition) {
    if (const auto earlier = group_.unreceived.find(tp); earlier != group_.unreceived.end()) {
      count(reads(tp) ? Fate::deleted : Fate::not_meant) += earlier->second.expected;
      count(Fate::not_meant) += earlier->second.filtered;
    }
    if (partition.forgotten.empty()) return;
    static const IntervalSet kNone;
    const IntervalSet& received = group_.partitions.contains(tp) ? group_.partitions.at(tp).handed_out : kNone;
    const IntervalSet& own = group_.own_copies.contains(tp) ? group_.own_copies.at(tp) : kNone;
    const auto claim_offsets = [&](std::int64_t from, std::int64_t to) {
      if (!reads(tp)) return claim(tp, kNoRecordId, to - from, Fate::not_meant);
      const FinalLog& log = sent_.logs().of(tp).back();
      const CopyFates& fates = fates_in(tp, log);
      const std::int64_t end = std::clamp(log.outline.end, from, to);
      std::int64_t aborted = 0;  // a forgotten offset has had only one record, so it is in one epoch
      for (const auto& [epoch, offsets] : log.outline.aborted) aborted += offsets.count(end, to);
      claim(tp, kNoRecordId, aborted, Fate::aborted);
      claim(tp, kNoRecordId, to - end - aborted, Fate::deleted);
      while (from < end) {
        const CopyFate found = fates.of_undelivered(nullptr, from, end);
        claim({tp, kNoRecordId, found.end - from, found, from, &fates, true});
        from = found.end;
      }
    };
    for (const auto& [first, last] : partition.forgotten.intervals())
      each_gap(received, first, last,
               [&](std::int64_t from, std::int64_t to) { each_gap(own, from, to, claim_offsets); });
  }

  // No consumer can receive a forgotten batch again, so its unfinished records are dropped or archived.
  void settle_forgotten_deliveries() {
    const std::int64_t before = count(Fate::dropped);
    for (const auto& [tp, partition] : group_.partitions)  // an id with IdScheme::number does not show its partition
      for (const auto& [first, held] : partition.dropped)
        settle_ids(tp, held.end_id - (held.end - first), held.end_id, Fate::dropped);
    settle_all(&ReceivedRecords::delivered, Fate::dropped);
    if (spec_.share()) move_to_archived(count(Fate::dropped) - before);
  }

  // Only the offsets of forgotten records show which ones are archived. An offset can also be that of a record which
  // the application has given up, so at most the `unfinished` records move.
  void move_to_archived(std::int64_t unfinished) {
    for (const auto& [tp, share] : view_.share_history(spec_.name)->partitions) {
      if (share.archived.empty() || !group_.partitions.contains(tp)) continue;
      IntervalSet received;
      for (const auto& [first, last] : history_.partition(tp).forgotten.intervals())
        each_common_range(group_.partitions.at(tp).handed_out, first, last,
                          [&](std::int64_t from, std::int64_t to) { received.insert(from, to); });
      const std::int64_t records = std::min(unfinished, archived_unprocessed(group_, tp, share, received));
      unfinished -= records;
      count(Fate::dropped) -= records;
      count(Fate::archived) += records;
    }
  }

  // The group has left the first cluster, so it gets these records only if the mirror replicates them.
  void claim_left_behind(TopicPartition tp, RecordId id, std::int64_t from, std::int64_t to) {
    const auto mirrored = view_.mirror()->partitions.find(tp);
    if (mirrored == view_.mirror()->partitions.end() || mirrored->second.failed_over)
      return claim(tp, id, to - from, Fate::lost);
    const std::int64_t passed = std::clamp(mirrored->second.replicated, from, to) - from;
    claim(tp, id, passed, Fate::deleted);
    claim(tp, id + passed, to - from - passed, Fate::waiting);
  }

  void claim_second_cluster() {
    for (const auto& [tp, mirrored] : view_.mirror()->partitions) {
      if (!reads(tp)) continue;
      const bool has_resumed = moved_ != nullptr && moved_->partitions.contains(tp);
      const ResumedPartition resumed = has_resumed ? moved_->partitions.at(tp) : ResumedPartition{};
      for (const TargetRun& run : mirrored.local.runs) claim_target_run(tp, run, resumed.local_next, 0);
      if (moved_ == nullptr) continue;
      const std::int64_t start = first_meant(group_.reading(tp));
      for (const TargetRun& run : mirrored.remote.runs) claim_target_run(tp, run, resumed.remote_next, start);
    }
  }

  // `next` is the group's position in that log, and `start` the first offset of the first cluster that it reads.
  void claim_target_run(TopicPartition tp, const TargetRun& run, std::int64_t next, std::int64_t start) {
    for (const RecordSpan& span : history_.identify(*run.batch, run.skip, run.count)) {
      const bool is_preloaded =
          span.id == preloaded_id(span.offset) && span.end_offset() <= history_.partition(tp).preloaded_at_start;
      if (span.runs != nullptr ? is_own_forwarder(span.producer) : !is_preloaded) continue;
      const std::int64_t passed = std::clamp<std::int64_t>(next - run.offset - (span.skip - run.skip), 0, span.count);
      const std::int64_t early = std::clamp<std::int64_t>(start - span.offset, 0, passed);
      claim(tp, span.id + passed, span.count - passed, Fate::waiting);
      const IntervalSet& received = delivered(tp, span.id);
      each_common_range(received, span.id + early, span.id + passed,
                        [&](RecordId from, RecordId to) { claim(tp, from, to - from, Fate::dropped); });
      each_gap(received, span.id + early, span.id + passed, [&](RecordId from, RecordId to) {
        claim({tp, from, to - from, {.fate = Fate::skipped, .is_skipped = true}});
      });
    }
  }

  void settle(const FateClaim& claim) {
    if (claim.count == 0) return;
    if (claim.id == kNoRecordId) return add(claim, claim.offset, claim.count);
    IntervalSet& known = settled(claim.partition, claim.id);
    each_gap(known, claim.id, claim.id + claim.count, [&](RecordId from, RecordId to) {
      add(claim, claim.offset + from - claim.id, to - from);
      if (claim.found.fate == Fate::dropped) dropped(claim.partition, from).insert(from, to);
    });
    known.insert(claim.id, claim.id + claim.count);
  }

  void add(const FateClaim& claim, std::int64_t offset, std::int64_t records) {
    const CopyFate& found = claim.found;
    count(found.fate) += records;
    if (found.is_below_start) ledger_.below_start += records;
    if (found.is_below_start && found.is_deleted) ledger_.deleted_below_start += records;
    if (found.fate == Fate::dropped || found.fate == Fate::archived)
      ledger_.partitions[claim.partition].never_processed += records;
    if (found.fate == Fate::waiting && claim.is_current && offset < claim.log->reading().position && !spec_.share())
      ledger_.partitions[claim.partition].unfinished += std::min(records, claim.log->reading().position - offset);
    if (!found.is_skipped) return;
    PartitionLedger& partition = ledger_.partitions[claim.partition];
    if (claim.log == nullptr) return partition.skipped.add(moved_->resumed, records);
    add_by_jumps(claim.log->reading().jumps, offset, offset + records, view_.now(), partition.skipped);
    if (claim.is_current) partition.skipped_offsets.insert(offset, offset + records);
  }

  const View& view_;
  const History& history_;
  const GroupSpec& spec_;
  const GroupHistory& group_;
  const MovedClient* moved_;
  SentRecords& sent_;
  std::set<TopicId> without_chosen_aborts_;
  std::map<TopicPartition, IntervalSet> lost_dead_letters_;
  std::set<TopicId> topics_;
  std::set<TopicPartition> partitions_;
  std::map<const FinalLog*, CopyFates> fates_;
  std::map<TopicPartition, IntervalSet> settled_;  // the ids that have their fate
  IntervalSet settled_numbers_;                    // the settled ids with IdScheme::number
  std::map<TopicPartition, IntervalSet> dropped_;  // the ids with Fate::dropped
  std::array<std::vector<FateClaim>, kFates> claims_;
  std::map<std::pair<TopicPartition, RecordId>, LedgerEntry> originals_;  // of the group's own copies
  GroupLedger ledger_;
};

}  // namespace

std::int64_t GroupLedger::missing() const {
  std::int64_t records = 0;
  for (std::size_t fate = 0; fate < kFates; ++fate)
    if (counts_as_missing(static_cast<Fate>(fate))) records += fates[fate];
  return records;
}

GroupLedger make_ledger(const View& view, const GroupSpec& group, SentRecords& sent) {
  return LedgerMaker{view, group, sent}.make();
}

GroupLedger make_ledger(const View& view, const GroupSpec& group) {
  SentRecords sent{view};
  return make_ledger(view, group, sent);
}

std::vector<Unworked> dropped_by_ended_processes(const View& view, const GroupSpec& group) {
  const auto& partitions = view.history().group(group.name)->partitions;
  if (std::ranges::all_of(partitions, [](const auto& entry) { return entry.second.dropped.empty(); })) return {};
  SentRecords sent{view};
  LedgerMaker maker{view, group, sent};
  maker.make();
  return maker.take_dropped();
}

bool is_removed_offset(const View& view, TopicPartition tp, std::int64_t offset) {
  const core::Log* log = authoritative_log(view, tp);
  return (log != nullptr && offset < log->log_start().value()) ||
         view.history().partition(tp).compacted.contains(offset);
}

}  // namespace kafkasim::sim
