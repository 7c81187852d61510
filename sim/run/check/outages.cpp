#include "sim/run/check/outages.hpp"

#include <algorithm>
#include <tuple>

#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// Calls visit(run) for each record in a producer's buffer that waits for that partition, or for any.
template <class Visit>
void each_waiting(const Host& host, std::optional<TopicPartition> tp, Visit&& visit) {
  if (const core::Producer* producer = host.producer())
    producer->each_unsent([&](TopicPartition of, const RecordRun& run) {
      // Who waits to hear of the topic's partitions waits for each of them.
      const bool each = tp && of == TopicPartition{tp->topic, -1} && producer->waits_for_metadata();
      if (!tp || of == *tp || each) visit(run);
    });
}

void add_buffered(const Host& host, TopicPartition tp, GapMeter& gap) {
  each_waiting(host, tp, [&gap](const RecordRun& run) { hand_over(gap, run.count, run.handed_over); });
}

// What happened to a batch: it was handed over, acknowledged, given up.
struct BatchStep {
  Instant at;
  enum class Kind : std::uint8_t { due, answered, failed } kind;
  std::int64_t records;
};

std::vector<BatchStep> steps_of(const View& view, HostIndex producer, std::optional<TopicPartition> tp) {
  std::vector<BatchStep> steps;
  const ProducerHistory& history = *view.history().producer(producer);
  const Host& host = view.host(producer);
  history.payloads.each([&](PayloadId id, const Payload& payload) {
    if (tp && payload.partition != *tp) return;
    const bool lives = host.producer() != nullptr && id.client == host.node.value();
    if (payload.done == kNever && !lives) return;  // nobody waits for the answer any more
    steps.push_back({payload.runs.front().handed_over, BatchStep::Kind::due, payload.records});
    if (payload.done != kNever)
      steps.push_back({payload.done,
                       payload.state == Payload::State::acked ? BatchStep::Kind::answered : BatchStep::Kind::failed,
                       payload.records});
  });
  for (const UnsentRecords& one : history.unsent) {
    if (one.error == ErrorCode::NONE || (tp && !one.concern(*tp))) continue;
    steps.push_back({one.since, BatchStep::Kind::due, one.count});
    steps.push_back({one.at, BatchStep::Kind::failed, one.count});
  }
  each_waiting(host, tp, [&steps](const RecordRun& run) {
    steps.push_back({run.handed_over, BatchStep::Kind::due, run.count});
  });
  return steps;
}

// As much of it as lies between two instants.
Duration part_of(const GapMeter::Window& outage, Instant from, Instant to) {
  return std::min(outage.end, to) - std::max(outage.begin, from);
}

}  // namespace

Duration outage_within(const View& view, const std::vector<HostIndex>& producers, std::optional<TopicPartition> tp,
                       Instant from, Instant to) {
  Duration longest{};
  const GapMeter whole = !tp                     ? view.history().producer(producers.front())->gap
                         : producers.size() == 1 ? outages_of(view, producers.front(), *tp)
                                                 : outages_of(view, *tp);
  for (const GapMeter::Window& outage : whole.windows(view.now()))
    longest = std::max(longest, part_of(outage, from, to));
  // Shorter ones are not kept.
  std::vector<BatchStep> steps;
  for (const HostIndex producer : producers) {
    const std::vector<BatchStep> own = steps_of(view, producer, tp);
    steps.insert(steps.end(), own.begin(), own.end());
  }
  std::sort(steps.begin(), steps.end(),
            [](const BatchStep& a, const BatchStep& b) { return std::tie(a.at, a.kind) < std::tie(b.at, b.kind); });
  GapMeter gap;
  const auto count = [&](const std::optional<GapMeter::Window>& outage) {
    if (outage && outage->end - outage->begin < GapMeter::kWindow)
      longest = std::max(longest, part_of(*outage, from, to));
  };
  for (const BatchStep& step : steps) {
    if (step.kind == BatchStep::Kind::due) hand_over(gap, step.records, step.at);
    if (step.kind == BatchStep::Kind::failed) gap.failed(step.records, step.at);
    if (step.kind != BatchStep::Kind::answered) continue;
    count(gap.ended());
    count(gap.open(step.at));
    gap.answered(step.records, step.at);
  }
  count(gap.ended());
  count(gap.open(view.now()));
  return longest;
}

GapMeter outages_of(const View& view, TopicPartition tp) {
  GapMeter gap = view.history().partition(tp).unavailable;
  for (const Host& host : view.hosts()) add_buffered(host, tp, gap);
  return gap;
}

GapMeter outages_of(const View& view, HostIndex producer, TopicPartition tp) {
  const auto& known = view.history().producer(producer)->gap_by_partition;
  const auto found = known.find(tp);
  GapMeter gap = found == known.end() ? GapMeter{} : found->second;
  add_buffered(view.host(producer), tp, gap);
  return gap;
}

}  // namespace kafkasim::sim
