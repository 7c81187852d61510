#include "sim/analysis/causes/waits/cause_sentences.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "sim/analysis/causes/slow_records.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/latency_split.hpp"
#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim {
namespace cause_sentences {

bool is_slower(const Wait& trip, const Wait& other) {
  return trip.kind == WaitKind::network && (other.kind != WaitKind::network || trip.limit > other.limit);
}

Duration wait_of_record(const CauseShares& shares) {
  return shares.extent().of_record > Duration{} ? shares.extent().of_record : shares.total();
}

// The requests of a producer queued behind each other for a large part of the wait.
FindingStep queued_requests(const CauseShares& shares) {
  const SplitFigures* parts = shares.root().kind == WaitKind::produce
                                  ? find_figures(shares.analyzer().result.latency_split,
                                                 shares.analyzer().index.host_fact(shares.root().host).name)
                                  : nullptr;
  const LatencyFigures* queue =
      parts == nullptr ? nullptr : &(*parts)[static_cast<std::size_t>(LatencyPart::broker_queue)];
  if (queue == nullptr || 5 * (shares.extent().is_median ? queue->p50 : queue->max) < 2 * wait_of_record(shares))
    return {};
  return {"cause.queued", {{"host", shares.analyzer().index.name(shares.root().host)}, {"time", queue->max}}};
}

// The queue explains why a slow link of a follower makes a wait many times as long as its latency.
FindingStep queue_behind_link(const CauseShares& shares, const CauseShare& share) {
  const ListedCause& chain = *share.first;
  if (!chain.is_plain_fault || shares.fault_of(chain).kind != ImpairmentKind::slow_link) return {};
  const FindingStep queued = queued_requests(shares);
  // The longest time in a queue belongs to another wait if it is longer than this one.
  if (!queued || Duration{queued.clause.find("time")->number} > wait_of_record(shares)) return {};
  return shares.with_period(queued, share, chain.step.cause);
}

// The buffer of a producer that sends as fast as it can decides how long each record waits.
FindingStep full_buffer(const CauseShares& shares, const CauseShare& share) {
  if (shares.root().kind != WaitKind::produce || share.has_fault() ||
      shares.analyzer().index.uses_librdkafka(shares.root().host))
    return {};
  Duration blocked{};
  for (const WaitRoot* call : shares.analyzer().roots(WaitKind::call, shares.root().host))
    for (const std::size_t sample : share.samples) {
      const std::uint32_t number = shares.samples()[sample].number;
      const auto entry =
          std::ranges::partition_point(call->backlog, [number](const Backlog& other) { return other.sample < number; });
      if (static_cast<BlockingCall>(shares.analyzer().wait(call->wait).limit) == BlockingCall::send &&
          entry != call->backlog.end() && entry->sample == number &&
          shares.analyzer().wait(shares.samples()[sample].root).partition.partition >= 0)
        blocked += shares.samples()[sample].time;
    }
  if (2 * blocked < shares.total()) return {};
  const Bytes size{shares.analyzer().index.producer_spec(shares.root().host).config.buffer_memory};
  return shares.with_period(
      {"cause.full-buffer", {{"host", shares.analyzer().index.name(shares.root().host)}, {"size", size}}}, share,
      Cause::buffer_full);
}

// Round trips explain a long wait only if the requests of a producer queued behind each other.
FindingStep round_trips(const CauseShares& shares, const CauseShare& share) {
  constexpr std::int64_t kMostTrips = 20;
  const Duration wait = wait_of_record(shares);
  if (FindingStep queued = queued_requests(shares)) return queued;
  const Wait* state = share.first->state;
  for (const auto& [sample, chain] : share.chains)
    if (is_slower(*chain->state, *state)) state = chain->state;
  const bool is_far = state->kind == WaitKind::network && Duration{state->limit} >= 2ms;
  return is_far && wait <= kMostTrips * Duration{state->limit} ? shares.analyzer().step_of(*state) : FindingStep{};
}

FindingStep earlier_records(const CauseShares& shares, const CauseShare& share) {
  const FactIndex& index = shares.analyzer().index;
  const ListedCause& chain = shares.deciding_chain(share);
  const Wait& state = *chain.state;
  FindingStep step = slow_activity(index, state.host, shares.samples()[share.samples.front()].span.begin,
                                   shares.samples()[share.samples.back()].span.begin);
  if (!step) {
    Message& sentence = step.clause = {"cause.busy", {{"host", index.name(state.host)}}};
    const bool has_slow_records = index.view.slow_records().consumers.contains(state.host);
    if (state.limit > 0 && !has_slow_records) sentence.set({"each", Duration{state.limit}});
    if (state.observed > 0) sentence.set({"poll_time", Duration{state.observed}});
    if (index.view.consumer_driver(state.host)->member.commits_between_records())
      sentence.set({"commits", Message{"cause.commits-each"}});
    if (chain.fault) sentence.set({"slowed", Message{"cause.slowed"}});
  }
  step.state = WaitKind::processing;
  step.hosts = {state.host};
  step.duration = Duration{state.limit};
  return step;
}

FindingStep rebalance_parts(const CauseShares& shares) {
  std::vector<Message> parts;
  // Members can be busy at the same time. Each part has only the time that no longer part has.
  std::vector<bool> is_told(shares.samples().size());
  for (const CauseShare& part : shares.parts()) {
    const Duration time = shares.uncovered(part, is_told), unit = time < 1s ? Duration{10ms} : Duration{100ms};
    if (10 * time < shares.total()) continue;
    parts.push_back({"cause.part", {{"time", (time + unit / 2) / unit * unit}, {"what", part.step.clause}}});
    for (const std::size_t sample : part.samples) is_told[sample] = true;
  }
  if (parts.empty()) return {};
  // A partition pauses for only a part of the rebalance.
  if (shares.root().kind == WaitKind::rebalance) return {"cause.long-rebalance", {{"parts", parts}}};
  std::int64_t rebalances = 0;
  bool follows_rebalance = false;
  if (const GroupHistory* history = shares.group())
    for (const Rebalance& rebalance : history->rebalances) {
      rebalances += rebalance.begin < shares.extent().span.end && rebalance.end > shares.extent().span.begin ? 1 : 0;
      // The members call their listeners after the coordinator has completed the rebalance.
      follows_rebalance =
          follows_rebalance || (!rebalance.listener_pauses.empty() && rebalance.end <= shares.extent().span.begin &&
                                shares.extent().span.begin - 500ms < rebalance.end);
    }
  // A static member returns without a rebalance.
  if (rebalances == 0 && !follows_rebalance) return {"cause.handover", {{"parts", parts}}};
  return {"cause.rebalance", {{"parts", parts}, {"count", std::clamp<std::int64_t>(rebalances, 1, 2)}}};
}

// A chain names only one slow record.
FindingStep slow_records(const CauseShares& shares, const CauseShare& share) {
  const Span period = *shares.with_period({}, share, Cause::unknown).period;
  const SlowWork work = slow_work(shares.analyzer().index, share.step.hosts, period.begin - 1ns, period.end - 1ns);
  Explanation slow;
  if (work.records > 1) cite_slow_work(shares.analyzer().index, work, slow);
  return slow.steps.empty() ? share.step : slow.steps.front();
}

}  // namespace cause_sentences

FindingStep sentence_of(const CauseShares& shares, const CauseShare& share) {
  using Kind = ListedCause::Kind;
  if (share.step.is(StepKind::slow_work)) return cause_sentences::slow_records(shares, share);
  if (share.kind() == Kind::round_trip) return cause_sentences::round_trips(shares, share);
  if (share.kind() == Kind::busy_member) return cause_sentences::earlier_records(shares, share);
  return share.kind() == Kind::rebalance ? cause_sentences::rebalance_parts(shares) : share.step;
}

FindingStep second_sentence_of(const CauseShares& shares, const CauseShare& share) {
  if (FindingStep buffer = cause_sentences::full_buffer(shares, share)) return buffer;
  return cause_sentences::queue_behind_link(shares, share);
}

}  // namespace kafkasim::sim
