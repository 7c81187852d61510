// Rule: each input of a pipeline has one effect on its output, as readers of committed records see both.
#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "core/group/coordinator.hpp"
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

// Who worked on an input, and between which instants it mattered what befell him.
struct AtWork {
  std::optional<HostIndex> by;
  Instant from = kNever, until = kNever;
  std::optional<HostIndex> next{};  // who was at work then
  bool removed = false;             // an output was stored, and is gone by retention or compaction
};

// Records of committed output that were made from one input.
struct Outputs {
  std::int64_t count = 0;
  Instant last{};  // when the latest of them had its answer
  AtWork first;    // until the second one was made
};

using InputKey = std::pair<TopicPartition, std::int64_t>;

// visit(batch): what readers of committed records are handed, in log order.
template <class Visit>
void each_committed_batch(const View& view, TopicPartition tp, Visit&& visit) {
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr) return;
  const core::Log& log = leader->log();
  for (const Batch& batch : log.batches()) {
    if (batch.next_offset() > leader->last_stable_offset()) return;
    const bool there = batch.kind == Batch::Kind::data && batch.next_offset() > log.log_start();
    if (there && !log.was_aborted(batch)) visit(batch);
  }
}

// visit(number): the records of a producer, as it counts them.
template <class Visit>
void each_number(const RecordRuns& runs, Visit&& visit) {
  for (const RecordRun& run : runs)
    for (std::int64_t number = run.first; number < run.first + run.count; ++number) visit(number);
}

class Ledger {
 public:
  Ledger(const View& view, const GroupSpec& group, const MemberSpec& member)
      : view_{view}, group_{group}, member_{member} {}

  PipelineVerdict judged() {
    for (const TopicPartition tp : view_.partitions(view_.topic(member_.pipeline.to))) read_output(tp);
    for (const std::string& topic : member_.topics)
      for (const TopicPartition tp : view_.partitions(view_.topic(topic))) compare_input(tp);
    return std::move(verdict_);
  }

 private:
  // Instances under other names that do the same work: whoever takes over may be another pipeline.
  bool does_this_work(const ProducerSpec& one) const {
    return !one.pipeline.empty() && one.topics.front() == member_.pipeline.to &&
           one.member.starts_with(group_.name + "/");
  }

  static InputKey input_of(const ProducerDriver& sender, std::int64_t number) {
    const RecordOrigin& input = sender.sent_on.at(number);
    return {input.partition, input.offset.value()};
  }

  void read_output(TopicPartition tp) {
    const History& history = view_.history();
    each_committed_batch(view_, tp, [&](const Batch& batch) {
      const Payload* payload = history.payload(batch.payload);
      const std::optional<HostIndex> producer = history.producer_of(batch.payload);
      const ProducerDriver* sender = producer ? view_.producer_driver(*producer) : nullptr;
      if (payload == nullptr || sender == nullptr) return;
      if (!does_this_work(view_.scenario().producers[sender->spec])) return;
      for (const OffsetRun& run : batch.runs())
        each_part(payload->runs, run.first, run.count, [&](const RecordRun& records) {
          for (std::int64_t number = records.first; number < records.first + records.count; ++number)
            add_output(outputs_[input_of(*sender, number)], *payload, sender->member);
        });
    });
  }

  static void add_output(Outputs& outputs, const Payload& payload, std::optional<HostIndex> by) {
    ++outputs.count;
    outputs.last = std::max(outputs.last, payload.done == kNever ? payload.closed : payload.done);
    AtWork& first = outputs.first;
    if (payload.closed < first.from)
      first = {by, payload.closed, first.from, first.by};
    else if (payload.closed < first.until)
      std::tie(first.until, first.next) = std::pair{payload.closed, by};
  }

  // Everything below is done with, as the group has it.
  std::int64_t committed(TopicPartition tp) const {
    const GroupId id = view_.group(group_.name);
    const core::GroupCoordinator* coordinator = view_.coordinator(id);
    if (coordinator == nullptr) {  // the last commit that was acknowledged to a member stands
      const auto& told = view_.history().group(group_.name)->committed;
      const auto last = told.find(tp);
      return last == told.end() ? 0 : last->second.value();
    }
    const auto& all = coordinator->committed(id);
    const auto found = all.find(tp);
    return found == all.end() || !found->second.offset.known() ? 0 : found->second.offset.value();
  }

  void compare_input(TopicPartition tp) {
    const std::int64_t end = committed(tp);
    const auto& began = view_.history().group(group_.name)->began;
    const auto first = began.find(tp);  // what lay there before is none of its business
    const std::int64_t begin = first == began.end() ? 0 : first->second;
    in_a_row_ = false;
    each_committed_batch(view_, tp, [&](const Batch& batch) {
      for (const OffsetRun& run : batch.runs())
        for (std::int32_t i = run.first; i < run.end(); ++i) {
          const Offset offset = batch.base_offset + i;
          const auto found = outputs_.find({tp, offset.value()});
          if (found != outputs_.end())
            count(found->second, {tp, offset});
          else if (offset.value() >= begin && offset.value() < end)
            missing({tp, offset});
          else {
            in_a_row_ = false;
            verdict_.waiting += offset.value() >= end ? 1 : 0;
          }
        }
    });
    find_unfounded(tp);
  }

  // What was made from a record stays, whatever becomes of its transaction.
  void find_unfounded(TopicPartition tp) {
    const core::Partition* leader = view_.leader_replica(tp);
    if (leader == nullptr || leader->log().aborted_index().empty()) return;
    for (const Batch& batch : leader->log().batches()) {
      if (!leader->log().was_aborted(batch)) continue;
      const auto end = outputs_.lower_bound({tp, batch.next_offset().value()});
      for (auto made = outputs_.lower_bound({tp, batch.base_offset.value()}); made != end; ++made) {
        verdict_.unfounded += made->second.count;
        verdict_.unfounded_from = std::min(verdict_.unfounded_from, made->second.first.from);
      }
    }
  }

  void count(const Outputs& outputs, const InputPlace& input) {
    if (outputs.count == 1) {
      verdict_.once.add(outputs.last, 1);
      in_a_row_ = false;
      return;
    }
    verdict_.twice.add(outputs.last, 1);
    harmed(input, 2, outputs.first);
  }

  void missing(const InputPlace& input) {
    const AtWork work = last_attempt(input);
    if (work.removed) {
      verdict_.once.add(work.until, 1);
      in_a_row_ = false;
      return;
    }
    verdict_.missing.add(missed_at(input, work), 1);
    harmed(input, 0, work);
  }

  // The end of the last attempt, or else the time at which the group's position passed the input.
  Instant missed_at(const InputPlace& input, const AtWork& work) const {
    if (work.from != kNever) return work.until == kNever ? work.from : work.until;
    const GroupHistory& history = *view_.history().group(group_.name);
    if (const PositionJump* jump = history.jump_over(input.partition, input.offset.value())) return jump->at;
    // The application skipped the input or sent it to another topic. Only the first time of that is known.
    for (const WorkAct act : {WorkAct::given_up, WorkAct::sent_on, WorkAct::dead_lettered, WorkAct::known})
      if (const auto found = history.work.find({act, input.partition}); found != history.work.end())
        return found->second.first;
    return view_.now();
  }

  // Neighbours that one blow explains belong together.
  void harmed(const InputPlace& input, std::int64_t outputs, const AtWork& work) {
    if (std::exchange(in_a_row_, true)) {
      HarmedInputs& before = verdict_.harmed.back();
      const Instant from = before.from == kNever ? work.from : std::max(before.from, work.from);
      const Instant until = std::min(before.until, work.until);
      if (before.outputs == outputs && before.by == work.by && before.next == work.next && from <= until) {
        before.last = input;
        ++before.records;
        before.from = from;
        before.until = until;
        return;
      }
    }
    verdict_.harmed.push_back({input, input, 1, outputs, work.by, work.next, work.from, work.until});
  }

  AtWork last_attempt(const InputPlace& input) {
    if (!attempts_) collect_attempts(attempts_.emplace());
    if (const auto found = attempts_->find({input.partition, input.offset.value()}); found != attempts_->end())
      return found->second;
    const auto& partitions = view_.history().group(group_.name)->partitions;
    const auto partition = partitions.find(input.partition);
    if (partition == partitions.end()) return {};
    const auto& dropped = partition->second.dropped;
    auto next = dropped.upper_bound(input.offset.value());
    if (next == dropped.begin()) return {};
    const Dropped& one = std::prev(next)->second;
    return input.offset.value() < one.end ? AtWork{one.member, one.at, one.at} : AtWork{};
  }

  // Outputs that were handed over and that nobody reads: refused, aborted, or gone with their process.
  void collect_attempts(std::map<InputKey, AtWork>& attempts) const {
    for (const auto& [host, history] : view_.history().producers()) {
      const ProducerDriver* sender = view_.producer_driver(host);
      if (sender == nullptr || !does_this_work(view_.scenario().producers[sender->spec])) continue;
      const auto add = [&attempts, sender](std::int64_t number, Instant from, Instant until, bool removed = false) {
        AtWork& latest = attempts[input_of(*sender, number)];
        removed = removed || latest.removed;
        if (latest.from == kNever || latest.from <= from) latest = {sender->member, from, until};
        latest.removed = removed;
      };
      history.payloads.each([&add, &of = history](PayloadId id, const Payload& payload) {
        const auto compacted = of.compacted.find(payload.partition);
        const bool whole = of.removed.contains(id);
        each_number(payload.runs, [&](std::int64_t number) {
          const bool one = compacted != of.compacted.end() && compacted->second.counted.contains(number);
          add(number, payload.closed, payload.done, whole || one);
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
  std::optional<std::map<InputKey, AtWork>> attempts_;  // looked for once something is missing
  bool in_a_row_ = false;                               // the input before was harmed, too
  PipelineVerdict verdict_;
};

}  // namespace

void judge_effects(const View& view, Verdict& verdict) {
  for (const GroupSpec& group : view.scenario().consumers)
    for (const MemberSpec& member : group.members)
      if (member.pipeline.on() && !verdict.pipelines.contains(member.pipeline.name))
        verdict.pipelines.emplace(member.pipeline.name, Ledger{view, group, member}.judged());
}

}  // namespace kafkasim::sim
