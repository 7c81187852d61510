#include "sim/run/check/outside.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/progress.hpp"

namespace kafkasim::sim {
namespace {

const IntervalSet& offsets_of_epoch(const OffsetsByEpoch& offsets, LeaderEpoch epoch) {
  static const IntervalSet kNone;
  const auto found = offsets.find(epoch);
  return found == offsets.end() ? kNone : found->second;
}

OffsetsByEpoch records_between(const core::Log& log, std::int64_t from, std::int64_t to) {
  OffsetsByEpoch records;
  for (const Batch& batch : log.batches()) {
    if (batch.kind == Batch::Kind::control || log.was_aborted(batch)) continue;
    for (const OffsetRun& run : batch.runs()) {
      const std::int64_t begin = std::max({from, log.log_start().value(), batch.base_offset.value() + run.first});
      const std::int64_t end = std::min(to, batch.base_offset.value() + run.end());
      if (begin < end) records[batch.leader_epoch].insert(begin, end);
    }
  }
  return records;
}

// Calls visit(was_fetched, begin, end) for the passed records that were not fetched, or that have no witness line.
template <class Visit>
void each_missing(const OutsideLogFacts& facts, const OutsideReading& reading, Visit&& visit) {
  for (const auto& [epoch, offsets] : facts.passed) {
    const IntervalSet& fetched = offsets_of_epoch(reading.fetched, epoch);
    for (const auto& [begin, end] : offsets.intervals())
      each_gap(offsets_of_epoch(reading.processed, epoch), begin, end, [&](std::int64_t next, std::int64_t last) {
        each_gap(fetched, next, last, [&](std::int64_t from, std::int64_t to) {
          if (next < from) visit(true, next, from);
          visit(false, from, next = to);
        });
        if (next < last) visit(true, next, last);
      });
  }
}

// The records of an epoch end where the log's next epoch begins. Fetched offsets above that were truncated.
std::int64_t fetched_and_lost(const core::Log& log, const OutsideReading& reading) {
  std::int64_t records = 0;
  for (const auto& [epoch, offsets] : reading.fetched) {
    const EpochEndOffset kept = log.end_offset_for(epoch);
    const Offset end = kept.epoch == epoch ? std::max(kept.end_offset, log.log_start()) : log.log_start();
    if (end.value() < offsets.end_value()) records += offsets.count(end.value(), offsets.end_value());
  }
  return records;
}

// A group without commits leaves the records before that offset behind. Returns -1 for the first owner.
std::int64_t start_of_last_owner(const OutsideReading& reading) {
  std::int64_t start = -1;
  for (const OutsideResumption& resumption : reading.resumptions)
    start = resumption.is_new_owner ? resumption.offset : std::min(start, resumption.offset);
  return start;
}

// `first` begins a run of `records` that have no witness line.
void place_unprocessed(const OutsideReading& reading, std::int64_t first, std::int64_t records,
                       OutsideGroupVerdict& verdict) {
  bool is_first = first == reading.began, is_last = first >= end_of_offsets(reading.processed);
  for (const OutsideResumption& next : reading.resumptions) {
    if (!next.is_new_owner) continue;
    is_first = is_first || first == std::max(next.offset, next.processed_end);
    is_last = is_last || (next.processed_end <= first && first < next.offset);
  }
  if (is_first || is_last) (is_last ? verdict.unprocessed_last : verdict.unprocessed_first) += records;
}

// Kafka Streams reads and writes these topics by itself, so the witness file of an application does not list them.
bool is_streams_topic(std::string_view topic, const std::string& group) {
  constexpr std::string_view kEndings[] = {"-repartition", "-changelog", "-subscription-registration-topic",
                                           "-subscription-response-topic"};
  return topic.starts_with(group + "-") &&
         std::ranges::any_of(kEndings, [topic](std::string_view end) { return topic.ends_with(end); });
}

bool has_commit(const View& view, TopicId topic) {
  for (const auto& [id, group] : view.outside()->groups)
    for (const auto& [log, reading] : group.partitions)
      if (log.first.topic == topic && reading.committed_at != kNever) return true;
  return false;
}

// An application reads its own changelog only to restore its state, and commits no offset for it.
bool only_restores(const View& view, const OutsideApplication& application, TopicId topic) {
  return application.topics.contains(topic) && !has_commit(view, topic);
}

bool is_selected(TopicPartition tp, TopicId only) { return !only.known() || tp.topic == only; }

void add_all(IntervalSet& to, const IntervalSet& records) {
  for (const auto& [begin, end] : records.intervals()) to.insert(begin, end);
}

// What all logs have, and what the logs of deleted topics had. `deleted` counts the latter.
OutsideStored stored_anywhere(const View& view, HostIndex host, TopicId only, std::int64_t& deleted) {
  const OutsideApplication& application = view.outside()->applications.at(host);
  OutsideStored total;
  const auto add = [&total](const OutsideStored& part) {
    add_all(total.records, part.records);
    add_all(total.aborted, part.aborted);
    total.copies += part.copies;
    total.aborted_reads += part.aborted_reads;
  };
  for (const auto& [log, stored] : application.before_deletion)
    if (is_selected(log.first, only) && view.metadata().incarnations.of(log.first.topic) != log.second) {
      add(stored);
      deleted += stored.records.size() + stored.aborted.size() + stored.copies;
    }
  for (const auto& [tp, registration] : view.metadata().partitions)
    if (is_selected(tp, only) && !view.names().is_internal(tp.topic)) add(outside_stored(view, host, tp));
  return total;
}

void count_abandoned(const View& view, HostIndex host, TopicId only, IntervalSet settled,
                     OutsideApplicationVerdict& verdict) {
  const ProducerHistory& history = *view.history().producer(host);
  add_all(settled, view.outside()->applications.at(host).sent_again);
  history.payloads.each([&](PayloadId id, const Payload& payload) {
    if (payload.state != Payload::State::pending || payload.superseded || history.removed.contains(id) ||
        !is_selected(payload.partition, only))
      return;
    const ErrorCode error = view.outside()->batch(id).error;
    const bool is_final = error != ErrorCode::NONE && !retriable(error);
    for (const RecordRun& run : payload.runs)
      (is_final ? verdict.abandoned_rejected : verdict.abandoned_unfinished) +=
          run.count - settled.insert(run.first, run.first + run.count);
  });
}

std::vector<OutsideWords> count_words(const OutsideApplication& application, const IntervalSet& records) {
  if (records.end_value() > std::ssize(application.words)) return {};
  std::vector<std::set<std::uint32_t>> seen;
  for (const auto& [begin, end] : records.intervals())
    for (auto number = static_cast<std::size_t>(begin); number < static_cast<std::size_t>(end); ++number) {
      const std::vector<std::uint32_t>& words = application.words[number];
      seen.resize(std::max(seen.size(), words.size()));
      for (std::size_t place = 0; place < words.size(); ++place) seen[place].insert(words[place]);
    }
  std::vector<OutsideWords> counts;
  for (const std::set<std::uint32_t>& words : seen)
    counts.push_back({std::ssize(words), std::accumulate(words.begin(), words.end(), std::int64_t{})});
  return counts;
}

// An application that takes a new group id at each start never returns to the old group.
bool is_replaced(const View& view, GroupId group) {
  const OutsideGroup& history = view.outside()->groups.at(group);
  if (history.owners.empty() || history.members > 0) return false;
  const TopicPartition tp = history.owners.begin()->first;
  const OutsideOwner& last = history.owners.begin()->second.back();
  return std::ranges::any_of(view.outside()->groups, [&](const auto& other) {
    const auto owners = other.second.owners.find(tp);
    return owners != other.second.owners.end() && owners->second.front().application == last.application &&
           owners->second.front().assigned > last.released;
  });
}

// A truncation also makes the consumer fetch a lower offset. A later owner only follows the commit, and explains
// nothing.
bool is_backward(const OutsideReading& reading, const OutsideCommit& commit) {
  return commit.offset < commit.from &&
         std::ranges::none_of(
             reading.resumptions,
             [&](const OutsideResumption& fetch) {
               return fetch.offset <= commit.offset &&
                      (fetch.at <= commit.at ? fetch.fetched_end > commit.offset : !fetch.is_new_owner);
             });
}

}  // namespace

OutsideStored outside_stored(const View& view, HostIndex host, TopicPartition tp) {
  OutsideStored stored;
  const OutsideApplication& application = view.outside()->applications.at(host);
  if (const auto read = application.uncommitted.find({tp, view.metadata().incarnations.of(tp.topic)});
      read != application.uncommitted.end())
    for (const auto& [epoch, offsets] : read->second)
      for (const auto& [begin, end] : offsets.intervals())
        stored.aborted_reads += offsets_of_epoch(view.history().partition(tp).aborted, epoch).count(begin, end);
  const core::Log* log = application.topics.contains(tp.topic) ? authoritative_log(view, tp) : nullptr;
  if (log == nullptr) return stored;
  for (const Batch& batch : log->batches()) {
    const Payload* payload =
        view.history().producer_of(batch.payload) == host ? view.history().payload(batch.payload) : nullptr;
    if (payload == nullptr) continue;
    const bool aborted = log->was_aborted(batch);
    for (const OffsetRun& left : batch.runs()) {
      const auto deleted = static_cast<std::int32_t>(
          std::clamp<std::int64_t>(log->log_start() - batch.base_offset - left.first, 0, left.count));
      each_part(payload->runs, left.first + deleted, left.count - deleted, [&](const RecordRun& run) {
        const std::int64_t again = (aborted ? stored.aborted : stored.records).insert(run.first, run.first + run.count);
        if (!aborted) stored.copies += again;
      });
    }
  }
  return stored;
}

OutsideApplicationVerdict judge_outside_application(const View& view, HostIndex host, TopicId only) {
  const OutsideApplication& application = view.outside()->applications.at(host);
  std::int64_t deleted = 0;
  OutsideStored total = stored_anywhere(view, host, only, deleted);
  const std::int64_t removed =
      only.known() ? 0 : std::max<std::int64_t>(0, view.history().producer(host)->counts.removed - deleted);
  OutsideApplicationVerdict verdict{
      .stored = total.records.size() + removed, .extra_copies = total.copies, .aborted_reads = total.aborted_reads};
  for (const auto& [content, resend] : application.resends) {
    const auto copies =
        std::ranges::count_if(resend.records, [&total](std::int64_t record) { return total.records.contains(record); });
    if (copies < 2 || application.topics.at(resend.topic).has_usual_repeats()) continue;
    verdict.resent += copies - 1;
    verdict.first_resend = std::min(verdict.first_resend, resend.at);
  }
  for (const auto& [log, epochs] : application.uncommitted)
    for (const auto& [epoch, offsets] : epochs) verdict.uncommitted_reads += offsets.size();
  std::set<KeyHash> distinct;
  for (std::size_t number = 0; number < application.contents.size(); ++number) {
    if (!total.records.contains(static_cast<std::int64_t>(number))) continue;
    if (distinct.insert(application.contents[number]).second)
      verdict.content_hash += application.contents[number];
    else
      ++verdict.equal_copies;
  }
  if (only.known()) verdict.words = count_words(application, total.records);
  add_all(total.records, total.aborted);
  count_abandoned(view, host, only, std::move(total.records), verdict);
  return verdict;
}

std::optional<OutsideLogFacts> outside_log_facts(const View& view, GroupId group, const OutsideLog& read) {
  const auto [tp, incarnation] = read;
  const OutsideReading& reading = view.outside()->groups.at(group).partitions.at(read);
  if (view.metadata().incarnations.of(tp.topic) != incarnation) return reading.before_deletion;
  const core::Log* log = authoritative_log(view, tp);
  if (log == nullptr) return std::nullopt;
  // The coordinator also knows the offsets that transactions have committed.
  const Offset committed = GroupProgress{view, group}.committed(tp);
  const std::int64_t passed = committed.known()           ? committed.value()
                              : reading.committed.known() ? reading.committed.value()
                                                          : start_of_last_owner(reading);
  return OutsideLogFacts{records_between(*log, reading.began, passed), fetched_and_lost(*log, reading)};
}

std::int64_t backward_commits(const OutsideReading& reading) {
  return std::ranges::count_if(reading.commits,
                               [&](const OutsideCommit& commit) { return is_backward(reading, commit); });
}

// The ledger keeps the first rises after a backward commit, as long as they do not pass the earlier commit.
std::int64_t premature_commits(const OutsideReading& reading) {
  const std::vector<OutsideCommit>& commits = reading.commits;
  std::int64_t count = 0;
  for (std::size_t i = 0; i + kRisesAfterPrematureCommit < commits.size(); ++i) {
    bool rises = is_backward(reading, commits[i]);
    for (std::size_t next = i + 1; rises && next <= i + kRisesAfterPrematureCommit; ++next)
      rises = commits[next].from == commits[next - 1].offset && commits[next].from < commits[next].offset &&
              commits[next].offset <= commits[i].from;
    count += rises ? 1 : 0;
  }
  return count;
}

bool only_restores(const View& view, GroupId group, TopicId topic) {
  // The only topic of a group is its input, even if its own application writes it.
  const auto& readings = view.outside()->groups.at(group).partitions;
  if (std::ranges::all_of(readings, [&](const auto& read) { return read.first.first.topic == topic; })) return false;
  const auto& applications = view.outside()->applications;
  return std::ranges::any_of(applications, [&](const auto& entry) {
    return entry.second.groups.contains(group) && only_restores(view, entry.second, topic);
  });
}

std::int64_t uncommitted_offsets(const View& view, GroupId group, const OutsideLog& read) {
  const auto& readings = view.outside()->groups.at(group).partitions;
  const auto reading = readings.find(read);
  if (reading == readings.end() || reading->second.fetched.empty() ||
      view.metadata().incarnations.of(read.first.topic) != read.second || only_restores(view, group, read.first.topic))
    return 0;
  const Offset committed = GroupProgress{view, group}.committed(read.first);
  return std::max<std::int64_t>(0, end_of_offsets(reading->second.fetched) - committed.value());
}

bool has_uncommitted_records(const View& view, GroupId group, std::int64_t allowed) {
  const auto& readings = view.outside()->groups.at(group).partitions;
  return std::ranges::any_of(
             readings,
             [&](const auto& reading) { return uncommitted_offsets(view, group, reading.first) > allowed; }) &&
         !is_replaced(view, group);
}

std::optional<std::int64_t> unread_records(const View& view, GroupId group) {
  const OutsideGroup& history = view.outside()->groups.at(group);
  if (history.shared_fetches) return std::nullopt;
  if (is_replaced(view, group)) return 0;
  std::int64_t unread = 0;
  for (const auto& [read, reading] : history.partitions) {
    const core::Log* log = authoritative_log(view, read.first);
    if (log == nullptr || view.metadata().incarnations.of(read.first.topic) != read.second ||
        only_restores(view, group, read.first.topic))
      continue;
    const std::int64_t from = std::max({reading.began, reading.position, end_of_offsets(reading.fetched),
                                        GroupProgress{view, group}.committed(read.first).value()});
    for (const auto& [epoch, offsets] : records_between(*log, from, log->log_end().value())) unread += offsets.size();
  }
  return unread;
}

std::int64_t unread_records(const View& view, HostIndex host) {
  const OutsideApplication& application = view.outside()->applications.at(host);
  std::set<TopicId> topics;
  for (const auto& [log, position] : application.positions) topics.insert(log.first.topic);
  std::int64_t unread = 0;
  for (const TopicId topic : topics) {
    if (only_restores(view, application, topic)) continue;
    for (const TopicPartition tp : view.partitions(topic)) {
      const core::Log* log = authoritative_log(view, tp);
      const auto position = application.positions.find({tp, view.metadata().incarnations.of(topic)});
      const std::int64_t from = position == application.positions.end() ? 0 : position->second;
      if (log == nullptr || from >= log->log_end().value()) continue;
      for (const auto& [epoch, offsets] : records_between(*log, from, log->log_end().value())) unread += offsets.size();
    }
  }
  return unread;
}

OutsideGroupVerdict judge_outside_group(const View& view, GroupId group, std::optional<OutsideLog> only) {
  bool has_all_logs = true;
  OutsideGroupVerdict verdict{0, 0, 0, 0, 0, 0, 0};
  const OutsideGroup& history = view.outside()->groups.at(group);
  for (auto at = only ? history.partitions.lower_bound(*only) : history.partitions.begin();
       at != history.partitions.end() && (!only || at->first == *only); ++at) {
    const auto& [read, reading] = *at;
    if (only_restores(view, group, read.first.topic)) continue;
    *verdict.fetched += reading.fetches;
    *verdict.refetched += reading.refetches;
    *verdict.processed += reading.witnessed;
    *verdict.processed_again += reading.witnessed_again;
    const std::optional<OutsideLogFacts> facts = outside_log_facts(view, group, read);
    has_all_logs = has_all_logs && facts;
    if (!facts) continue;
    const bool has_no_lines =
        reading.witnessed == 0 && is_streams_topic(view.names().topic(read.first.topic), view.names().group(group));
    each_missing(*facts, reading, [&, &of_log = reading](bool was_fetched, std::int64_t begin, std::int64_t end) {
      if (was_fetched && has_no_lines) return;
      *(was_fetched ? verdict.unprocessed : verdict.skipped) += end - begin;
      if (was_fetched) place_unprocessed(of_log, begin, end - begin, verdict);
    });
    *verdict.fetched_and_lost += facts->fetched_and_lost;
  }
  if (!has_all_logs) verdict.skipped = verdict.unprocessed = verdict.fetched_and_lost = std::nullopt;
  if (history.shared_fetches) {
    verdict.fetched = verdict.refetched = verdict.skipped = std::nullopt;
    // The fetches of another reader can only raise these two.
    for (std::optional<std::int64_t>* bound : {&verdict.unprocessed, &verdict.fetched_and_lost})
      if (*bound != 0) bound->reset();
  }
  if (history.shared_witness || !view.outside()->has_witness)
    verdict.processed = verdict.processed_again = verdict.unprocessed = std::nullopt;
  return verdict;
}

std::vector<OutsideGap> outside_gaps(const View& view, GroupId group, const OutsideLog& read) {
  const OutsideGroupVerdict verdict = judge_outside_group(view, group, read);
  const OutsideGroup& history = view.outside()->groups.at(group);
  const bool has_unprocessed = history.has_lines() && verdict.unprocessed > 0;
  const std::optional<OutsideLogFacts> facts =
      has_unprocessed || verdict.skipped > 0 ? outside_log_facts(view, group, read) : std::nullopt;
  if (!facts) return {};
  const OutsideReading& reading = history.partitions.at(read);
  std::vector<OutsideGap> gaps;
  each_missing(*facts, reading, [&](bool was_fetched, std::int64_t begin, std::int64_t end) {
    if (was_fetched ? !has_unprocessed : !verdict.skipped) return;
    const auto resumption = std::ranges::find_if(reading.resumptions, [&](const auto& next) {
      return next.offset > begin && (next.fetched_end > begin) == was_fetched;
    });
    const OutsideResumption* passing = resumption == reading.resumptions.end() ? nullptr : &*resumption;
    if (gaps.empty() || gaps.back().was_fetched != was_fetched || gaps.back().resumption != passing)
      gaps.push_back({.was_fetched = was_fetched, .first = begin, .resumption = passing});
    gaps.back().last = end - 1;
    gaps.back().records += end - begin;
  });
  for (OutsideGap& gap : gaps) {
    for (const OutsideCommit& commit : reading.commits)
      if (commit.from <= gap.last && gap.last < commit.offset) gap.commit = &commit;
    gap.at = gap.commit != nullptr ? gap.commit->at : std::min(reading.committed_at, view.now());
    if (reading.committed_at == kNever && gap.resumption != nullptr) gap.at = gap.resumption->at;
  }
  return gaps;
}

std::vector<OutsidePause> outside_pauses(const OutsideGroup& group, Instant now) {
  const Instant waited_until = group.joining.empty() ? group.gave_up : now;
  std::vector<OutsidePause> pauses;
  for (const auto& [tp, owners] : group.owners) {
    const OutsideOwner* previous = nullptr;  // an owner that never fetches ends no pause
    for (const OutsideOwner& owner : owners) {
      if (owner.first_fetch == kNever) continue;
      if (previous != nullptr && previous->released < owner.first_fetch)
        pauses.push_back({tp, previous, &owner, owner.first_fetch});
      previous = &owner;
    }
    if (previous == nullptr) continue;
    const OutsideOwner& last = owners.back();
    if (last.released < waited_until)
      pauses.push_back({tp, previous, nullptr, waited_until});
    else if (const Instant end = std::min(last.released, now); previous->released < end)
      pauses.push_back({tp, previous, &last, end});
  }
  return pauses;
}

void judge_outside_order(const View& view, Verdict& verdict) {
  const OutsideHistory* outside = view.outside();
  if (outside == nullptr) return;
  for (const auto& [host, application] : outside->applications)
    for (auto& [tp, records] : verdict.producers.at(host).by_partition) {
      const core::Log* log = authoritative_log(view, tp);
      if (records.reordered.total() == 0 || log == nullptr) continue;
      std::map<std::int32_t, StoredRecords> by_producer;
      for (const Batch& batch : log->batches())
        if (view.history().producer_of(batch.payload) == host && batch.next_offset() > log->log_start() &&
            view.history().payload(batch.payload) != nullptr)
          by_producer[outside->producer_of(outside->batch(batch.payload).connection)].add(
              tp, host, batch, *view.history().payload(batch.payload));
      records.reordered = DatedCount::sum([&, who = host, where = tp](auto&& visit) {
        for (const auto& [producer, stored] : by_producer) visit(stored.producers().at(who).at(where).reordered);
      });
    }
}

}  // namespace kafkasim::sim
