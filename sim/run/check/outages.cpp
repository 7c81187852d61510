#include "sim/run/check/outages.hpp"

#include <algorithm>
#include <tuple>

#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// Calls visit(run) for the records in a producer's buffer that wait for `tp`, or for any partition without `tp`.
template <class Visit>
void for_each_buffered(const Host& host, std::optional<TopicPartition> tp, Visit&& visit) {
  if (const core::Producer* producer = host.producer())
    producer->each_unsent([&](TopicPartition destination, const RecordRun& run) {
      // Records that wait for the topic's metadata count for each of its partitions.
      const bool awaits_metadata = tp && destination == TopicPartition{tp->topic, -1} &&
                                   (producer->librdkafka() != nullptr ? producer->partitions_for(tp->topic) == 0
                                                                      : producer->waits_for_metadata());
      if (!tp || destination == *tp || awaits_metadata) visit(run);
    });
}

void add_buffered(const Host& host, TopicPartition tp, GapMeter& gap) {
  for_each_buffered(host, tp, [&gap](const RecordRun& run) { hand_over(gap, run.count, run.handed_over); });
}

// An event in the life of a batch: its records were passed to send(), were acknowledged, or failed.
struct BatchStep {
  Instant at;
  enum class Kind : std::uint8_t { sent, acked, failed } kind;
  std::int64_t records;
};

std::vector<BatchStep> steps_of(const View& view, HostIndex producer, std::optional<TopicPartition> tp) {
  std::vector<BatchStep> steps;
  const ProducerHistory& history = *view.history().producer(producer);
  const Host& host = view.host(producer);
  history.payloads.each([&](PayloadId id, const Payload& payload) {
    if (tp && payload.partition != *tp) return;
    const bool producer_alive = host.producer() != nullptr && id.client == host.node.value();
    if (payload.done == kNever && !producer_alive) return;  // the process that waited for the response has ended
    steps.push_back({payload.runs.front().handed_over, BatchStep::Kind::sent, payload.records});
    if (payload.done != kNever)
      steps.push_back({payload.done,
                       payload.state == Payload::State::acked ? BatchStep::Kind::acked : BatchStep::Kind::failed,
                       payload.records});
  });
  for (const UnsentRecords& unsent : history.unsent) {
    if (unsent.error == ErrorCode::NONE || (tp && !unsent.affects(*tp))) continue;
    steps.push_back({unsent.since, BatchStep::Kind::sent, unsent.count});
    steps.push_back({unsent.at, BatchStep::Kind::failed, unsent.count});
  }
  for_each_buffered(host, tp, [&steps](const RecordRun& run) {
    steps.push_back({run.handed_over, BatchStep::Kind::sent, run.count});
  });
  return steps;
}

// The length of the part of the outage that lies between `from` and `to`. It is negative if there is no such part.
Duration overlap(const GapMeter::Window& outage, Instant from, Instant to) {
  return std::min(outage.end, to) - std::max(outage.begin, from);
}

}  // namespace

Duration outage_within(const View& view, const std::vector<HostIndex>& producers, std::optional<TopicPartition> tp,
                       Instant from, Instant to) {
  Duration longest{};
  const GapMeter recorded = !tp                     ? view.history().producer(producers.front())->gap
                            : producers.size() == 1 ? outages_of(view, producers.front(), *tp)
                                                    : outages_of(view, *tp);
  for (const GapMeter::Window& outage : recorded.windows(view.now()))
    longest = std::max(longest, overlap(outage, from, to));
  // The history keeps only the long outages, so the short ones are computed again from the batches.
  std::vector<BatchStep> steps;
  for (const HostIndex producer : producers) {
    const std::vector<BatchStep> producer_steps = steps_of(view, producer, tp);
    steps.append_range(producer_steps);
  }
  std::ranges::sort(
      steps, [](const BatchStep& a, const BatchStep& b) { return std::tie(a.at, a.kind) < std::tie(b.at, b.kind); });
  GapMeter gap;
  const auto count = [&](const std::optional<GapMeter::Window>& outage) {
    if (outage && outage->end - outage->begin < GapMeter::kWindow)
      longest = std::max(longest, overlap(*outage, from, to));
  };
  for (const BatchStep& step : steps) {
    if (step.kind == BatchStep::Kind::sent) hand_over(gap, step.records, step.at);
    if (step.kind == BatchStep::Kind::failed) gap.failed(step.records, step.at);
    if (step.kind != BatchStep::Kind::acked) continue;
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
