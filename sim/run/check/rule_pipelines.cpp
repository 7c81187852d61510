// Checks that each input record of a pipeline has exactly one output record, as read_committed consumers see them.
#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

// The member that processed an input, and the interval in which a fault of that member could affect the result.
struct Attempt {
  std::optional<HostIndex> by;
  Instant from = kNever, until = kNever;
  std::optional<HostIndex> next{};  // the member that made the next output
  bool removed = false;             // an output was stored, and retention or compaction has removed it
};

// The committed output records that were made from one input.
struct Outputs {
  std::int64_t count = 0;
  Instant last{};  // when the latest of them was acknowledged
  Attempt first;   // it lasts until the second output was made
};

using InputKey = std::pair<TopicPartition, std::int64_t>;

// Calls visit(batch) for the batches that read_committed consumers receive, in log order.
template <class Visit>
void for_each_committed_batch(const View& view, TopicPartition tp, Visit&& visit) {
  const core::Log* known = authoritative_log(view, tp);
  if (known == nullptr) return;
  const core::Log& log = *known;
  const core::Partition* leader = view.leader_replica(tp);
  const Offset stable = leader != nullptr ? leader->last_stable_offset() : log.last_stable_offset(log.log_end());
  const Offset retired = view.history().retired(tp).end();
  for (const Batch& batch : log.batches()) {
    if (batch.base_offset < retired) continue;
    if (batch.next_offset() > stable) return;
    const bool is_live_data = batch.kind == Batch::Kind::data && batch.next_offset() > log.log_start();
    if (is_live_data && !log.was_aborted(batch)) visit(batch);
  }
}

// Whether the offset is in the retired part of the log, and read_committed consumers receive no record there.
bool is_retired_gap(const core::Log& log, Offset offset) { return log.retired_gaps(offset, offset + 1, true) > 0; }

// Calls visit(number) with the producer's index of each record.
template <class Visit>
void for_each_record(const RecordRuns& runs, Visit&& visit) {
  for (const RecordRun& run : runs)
    for (std::int64_t number = run.first; number < run.first + run.count; ++number) visit(number);
}

class PipelineChecker {
 public:
  PipelineChecker(const View& view, const GroupSpec& group, const MemberSpec& member)
      : view_{view}, group_{group}, member_{member} {}

  PipelineVerdict check() {
    for (const TopicPartition tp : view_.partitions(view_.topic(member_.pipeline.to))) read_output(tp);
    for (const std::string& topic : member_.topics)
      for (const TopicPartition tp : view_.partitions(view_.topic(topic))) compare_input(tp);
    return std::move(verdict_);
  }

 private:
  // Pipelines with other names count too if they share the group and the output topic, because they can take over.
  bool belongs_to_pipeline(const ProducerSpec& producer) const {
    return !producer.pipeline.empty() && producer.topics.front() == member_.pipeline.to &&
           producer.member.starts_with(group_.name + "/");
  }

  // Whether the log has another record at the offset of this input: after a truncation, or in a new topic with the name
  // of a deleted one.
  bool is_replaced(const RecordOrigin& input) const {
    const History& history = view_.history();
    const bool was_deleted = history.partition(input.partition).was_deleted;
    const core::Log* log = authoritative_log(view_, input.partition);
    if (log == nullptr || input.offset < log->log_start()) return was_deleted;
    const Batch* batch = input.offset < log->first_held() ? nullptr : log->batch_at(input.offset);
    if (const Payload* payload = batch == nullptr ? nullptr : history.payload(batch->payload)) {
      const auto delta = static_cast<std::int32_t>(input.offset - batch->base_offset);
      return RecordSource{*history.producer_of(batch->payload), {}} != input.source ||
             History::record(*payload, delta).first != input.number;
    }
    if (was_deleted || input.source.preloaded.topic.known()) return was_deleted;
    const EpochEndOffset kept = log->end_offset_for(input.epoch);  // the history has forgotten the batch
    return kept.epoch.known() && (kept.epoch != input.epoch || input.offset >= kept.end_offset);
  }

  // An input that the log has replaced gets the offset -1, which no check reads.
  InputKey input_of(const ProducerDriver& sender, std::int64_t number) const {
    const RecordOrigin& input = sender.sent_on.at(number);
    return {input.partition, is_replaced(input) ? -1 : input.offset.value()};
  }

  void read_output(TopicPartition tp) {
    const History& history = view_.history();
    const auto read_batch = [&](PayloadId id, const Batch& batch) {
      const Payload* payload = history.payload(id);
      const std::optional<HostIndex> producer = history.producer_of(id);
      const ProducerDriver* sender = producer ? view_.producer_driver(*producer) : nullptr;
      if (payload == nullptr || sender == nullptr) return;
      if (!belongs_to_pipeline(view_.scenario().producers[sender->spec])) return;
      for (const OffsetRun& run : batch.runs())
        each_part(payload->runs, run.first, run.count, [&](const RecordRun& records) {
          for (std::int64_t number = records.first; number < records.first + records.count; ++number)
            add_output(outputs_[input_of(*sender, number)], *payload, sender->member);
        });
    };
    if (const core::Log* log = authoritative_log(view_, tp))
      for (const SegmentSummary& segment : history.retired(tp).segments())
        for (const RecordSummary& records : segment.records)
          if (records.kept() && segment.end > log->log_start() && !is_retired_gap(*log, records.base_offset))
            read_batch(records.payload, records.as_batch());
    for_each_committed_batch(view_, tp, [&](const Batch& batch) { read_batch(batch.payload, batch); });
  }

  static void add_output(Outputs& outputs, const Payload& payload, std::optional<HostIndex> by) {
    ++outputs.count;
    outputs.last = std::max(outputs.last, payload.done == kNever ? payload.closed : payload.done);
    Attempt& first = outputs.first;
    if (payload.closed < first.from)
      first = {by, payload.closed, first.from, first.by};
    else if (payload.closed < first.until)
      std::tie(first.until, first.next) = std::pair{payload.closed, by};
  }

  void compare_input(TopicPartition tp) {
    const std::int64_t end = std::max<std::int64_t>(0, GroupProgress{view_, group_.name}.committed(tp).value());
    const auto& began = view_.history().group(group_.name)->began;
    const auto first = began.find(tp);  // records below the group's first position are not its input
    const std::int64_t begin = first == began.end() ? 0 : first->second;
    previous_affected_ = false;
    const auto& inputs = view_.history().group(group_.name)->inputs;
    const auto known = inputs.find({view_.topic(member_.pipeline.to), tp});
    const auto compare = [&](Offset offset) {
      const Instant retired = known == inputs.end() ? kNever : known->second.retired_output(offset);
      if (retired != kNever)
        count_outputs({.count = 1, .last = retired, .first = {}}, {tp, offset});
      else if (const auto found = outputs_.find({tp, offset.value()}); found != outputs_.end())
        count_outputs(found->second, {tp, offset});
      else if (offset.value() >= begin && offset.value() < end)
        count_missing({tp, offset});
      else {
        previous_affected_ = false;
        verdict_.waiting += offset.value() >= end ? 1 : 0;
      }
    };
    if (const core::Log* log = authoritative_log(view_, tp))
      for (Offset at = log->log_start(); at < view_.history().retired(tp).end(); at = at + 1)
        if (!is_retired_gap(*log, at)) compare(at);
    for_each_committed_batch(view_, tp, [&](const Batch& batch) {
      for (const OffsetRun& run : batch.runs())
        for (std::int32_t i = run.first; i < run.end(); ++i) compare(batch.base_offset + i);
    });
    count_outputs_of_aborted(tp);
  }

  // An output stays in the log even if the transaction of its input is aborted.
  void count_outputs_of_aborted(TopicPartition tp) {
    const core::Log* log = authoritative_log(view_, tp);
    if (log == nullptr || log->aborted_index().empty()) return;
    for (auto made = outputs_.lower_bound({tp, 0}); made != outputs_.end() && made->first.first == tp; ++made) {
      const Offset input{made->first.second};
      const Batch* batch = input < log->first_held() ? nullptr : log->batch_at(input);
      if (batch != nullptr ? !log->was_aborted(*batch) : !is_retired_gap(*log, input)) continue;
      verdict_.unfounded += made->second.count;
      verdict_.unfounded_from = std::min(verdict_.unfounded_from, made->second.first.from);
    }
  }

  void count_outputs(const Outputs& outputs, const InputPlace& input) {
    if (outputs.count == 1) {
      verdict_.once.add(outputs.last, 1);
      previous_affected_ = false;
      return;
    }
    verdict_.twice.add(outputs.last, 1);
    add_affected(input, 2, outputs.first);
  }

  void count_missing(const InputPlace& input) {
    const Attempt attempt = last_attempt(input);
    if (attempt.removed) {
      verdict_.once.add(attempt.until, 1);
      previous_affected_ = false;
      return;
    }
    verdict_.missing.add(missing_since(input, attempt), 1);
    add_affected(input, 0, attempt);
  }

  // The end of the last attempt, or else the time at which the group's position passed the input.
  Instant missing_since(const InputPlace& input, const Attempt& attempt) const {
    if (attempt.from != kNever) return attempt.until == kNever ? attempt.from : attempt.until;
    const GroupHistory& history = *view_.history().group(group_.name);
    if (const PositionJump* jump = history.jump_over(input.partition, input.offset.value())) return jump->at;
    // The application skipped the input or sent it to another topic. Only the first time of that is known.
    for (const WorkAct act : {WorkAct::given_up, WorkAct::sent_on, WorkAct::dead_lettered, WorkAct::known})
      if (const auto found = history.work.find({act, input.partition}); found != history.work.end())
        return found->second.first;
    return view_.now();
  }

  // Adjacent inputs are merged into one range if a single fault can explain them all.
  void add_affected(const InputPlace& input, std::int64_t outputs, const Attempt& attempt) {
    if (std::exchange(previous_affected_, true)) {
      AffectedInputs& before = verdict_.affected.back();
      const Instant from = before.from == kNever ? attempt.from : std::max(before.from, attempt.from);
      const Instant until = std::min(before.until, attempt.until);
      if (before.outputs == outputs && before.by == attempt.by && before.next == attempt.next && from <= until) {
        before.last = input;
        ++before.records;
        before.from = from;
        before.until = until;
        return;
      }
    }
    verdict_.affected.push_back({input, input, 1, outputs, attempt.by, attempt.next, attempt.from, attempt.until});
  }

  Attempt last_attempt(const InputPlace& input) {
    if (!attempts_) collect_attempts(attempts_.emplace());
    if (const auto found = attempts_->find({input.partition, input.offset.value()}); found != attempts_->end())
      return found->second;
    const auto& partitions = view_.history().group(group_.name)->partitions;
    const auto partition = partitions.find(input.partition);
    if (partition == partitions.end()) return {};
    const auto& dropped = partition->second.dropped;
    auto next = dropped.upper_bound(input.offset.value());
    if (next == dropped.begin()) return {};
    const Dropped& range = std::prev(next)->second;
    return input.offset.value() < range.end ? Attempt{range.member, range.at, range.at} : Attempt{};
  }

  // Collects the outputs that were passed to send(). They may have been rejected, aborted, or lost with their process.
  void collect_attempts(std::map<InputKey, Attempt>& attempts) const {
    for (const auto& [host, history] : view_.history().producers()) {
      const ProducerDriver* sender = view_.producer_driver(host);
      if (sender == nullptr || !belongs_to_pipeline(view_.scenario().producers[sender->spec])) continue;
      const auto add = [this, &attempts, sender](std::int64_t number, Instant from, Instant until,
                                                 bool removed = false) {
        if (!sender->sent_on.contains(number)) return;  // a changelog record
        Attempt& latest = attempts[input_of(*sender, number)];
        removed = removed || latest.removed;
        if (latest.from == kNever || latest.from <= from) latest = {sender->member, from, until};
        latest.removed = removed;
      };
      history.payloads.each([&add, &producer = history](PayloadId id, const Payload& payload) {
        const auto compacted = producer.compacted.find(payload.partition);
        const bool batch_removed = producer.removed.contains(id);
        for_each_record(payload.runs, [&](std::int64_t number) {
          const bool record_compacted =
              compacted != producer.compacted.end() && compacted->second.counted.contains(number);
          add(number, payload.closed, payload.done, batch_removed || record_compacted);
        });
      });
      for (const UnsentRecords& unsent : history.unsent)
        for (std::int64_t number = unsent.first; number < unsent.first + unsent.count; ++number)
          add(number, unsent.since, unsent.at);
    }
  }

  View view_;
  const GroupSpec& group_;
  const MemberSpec& member_;
  std::map<InputKey, Outputs> outputs_;
  std::optional<std::map<InputKey, Attempt>> attempts_;  // collected when the first missing input is found
  bool previous_affected_ = false;                       // the previous input also had no output or several
  PipelineVerdict verdict_;
};

}  // namespace

void judge_effects(const View& view, Verdict& verdict) {
  for (const GroupSpec& group : view.scenario().consumers)
    for (const MemberSpec& member : group.members)
      if (member.pipeline.on() && !verdict.pipelines.contains(member.pipeline.name))
        verdict.pipelines.emplace(member.pipeline.name, PipelineChecker{view, group, member}.check());
}

}  // namespace kafkasim::sim
