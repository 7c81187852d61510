// Latency: find the times in which the records in question waited, and explain those times.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// The times in which records waited whose age came to lie between `least` and `most`.
std::vector<WaitWindow> windows_of_age(const Analyzer& run, const std::vector<const WaitRoot*>& roots, Duration least,
                                       Duration most) {
  std::vector<WaitWindow> windows;
  for (const WaitRoot* root : roots)
    for (const Backlog& backlog : root->backlog) {
      if (backlog.age < least || backlog.age > most) continue;
      const Instant to = run.facts.waits.samples[backlog.sample].at;
      const Instant previous = backlog.sample == 0 ? kStart : run.facts.waits.samples[backlog.sample - 1].at;
      Instant from = std::min(previous, to - backlog.age);
      for (; !windows.empty() && windows.back().root == root && windows.back().to >= from; windows.pop_back())
        from = std::min(from, windows.back().from);
      windows.push_back({root, from, to});
    }
  return windows;
}

std::vector<WaitWindow> windows_of_latency(const Analyzer& run, const std::vector<const WaitRoot*>& roots,
                                           Duration latency, Finding::Scope scope) {
  constexpr Duration kFewSamples = 100ms;
  Duration oldest{};
  for (const WaitRoot* root : roots)
    for (const Backlog& backlog : root->backlog) oldest = std::max(oldest, backlog.age);
  // A short wait falls between two samples. All samples together show its parts in proportion.
  if (latency < kFewSamples) return windows_of_age(run, roots, {}, 2 * latency);
  const Duration least = std::min(latency, oldest) * 4 / 5;
  if (scope != Finding::Scope::median) return windows_of_age(run, roots, least, Duration::max());
  return windows_of_age(run, roots, least / 2, 2 * latency);
}

// The parts of the produce latency are measured exactly. They decide where the samples show only ordinary transport.
void explain_by_parts(const Analyzer& run, HostIndex producer, Duration latency, bool median, Explanation& why) {
  static constexpr Cause kCauses[kLatencyParts] = {
      Cause::one_round_trip_at_a_time,  Cause::unknown, Cause::far_away, Cause::busy_broker, Cause::unknown,
      Cause::isr_waits_for_the_slowest, Cause::unknown};
  if (why.cause != Cause::unknown && why.cause != Cause::far_away) return;
  for (const auto& [client, parts] : run.result.latency_split) {
    if (client != run.index.node(producer).name) continue;
    // An outage dominates the means, although it does not affect the median.
    const auto size = [&](const LatencyFigures& part) { return std::min(part.mean, median ? part.p50 : part.p99); };
    const auto* const longest =
        std::max_element(parts.begin(), parts.end(),
                         [&](const LatencyFigures& a, const LatencyFigures& b) { return size(a) < size(b); });
    const auto part = static_cast<LatencyPart>(longest - parts.begin());
    if (part == LatencyPart::network || longest->mean * 4 < latency || longest->mean > 2 * latency) continue;
    const bool lingers =
        part == LatencyPart::client_queue && longest->mean <= run.index.producer_spec(producer).config.linger + 1ms;
    why = {.cause = lingers ? Cause::linger_for_a_full_batch : kCauses[static_cast<std::size_t>(part)],
           .reasons = {{"split." + std::string{name(part)}, {{"time", longest->mean}}}}};
    // This part also holds the time in which the leader verifies a transaction with its coordinator.
    if (part == LatencyPart::replication && !run.index.producer_spec(producer).transactional_id.empty())
      why = {.reasons = {{"split.verification", {{"time", longest->mean}}}}};
  }
}

void add_latency(Analyzer& run, const std::string& of, const std::string& client, const LatencyHistogram& latency,
                 WaitKind kind, std::int32_t owner) {
  using enum Finding::Scope;
  const bool produce = kind == WaitKind::produce;
  const auto find = [&](Harm harm, Finding::Scope scope, Duration value, std::string_view id, Duration notable) {
    Finding finding = over_windows(run, harm, of, windows_of_latency(run, run.roots(kind, owner), value, scope), value);
    finding.symptom = {id, {{"client", client}}};
    finding.amount = value.count();
    finding.scope = scope;
    finding.stamp = {std::min(run.facts.traffic_end.at, run.facts.end.at), 0};
    if (produce) explain_by_parts(run, static_cast<HostIndex>(owner), value, scope == median, finding.why);
    const Cause cause = finding.why.cause;
    const bool expected = cause == Cause::unknown || cause == Cause::reader_came_late ||
                          cause == Cause::initial_rebalance_delay || cause == Cause::worked_through_first;
    finding.weight = value < notable || expected ? 0 : scope == median ? 84 : 60;
    run.add(std::move(finding));
  };
  if (latency.count() == 0) return;
  find(Harm::latency, median, latency.percentile(50, 100),
       produce ? "finding.produce-median" : "finding.end-to-end-median", produce ? 20ms : 100ms);
  find(Harm::latency, p99, latency.percentile(99, 100), produce ? "finding.produce-p99" : "finding.end-to-end-p99",
       produce ? 100ms : Duration::max());
  find(Harm::outage, maximum, latency.max(), produce ? "finding.produce-max" : "finding.end-to-end-max",
       Duration::max());
}

}  // namespace

Finding over_windows(const Analyzer& run, Harm harm, const std::string& of, const std::vector<WaitWindow>& windows,
                     Duration latency) {
  Finding finding{
      .harm = harm, .of = of, .symptom = {}, .to = kStart, .why = explain_waits(run, windows, false, latency)};
  for (const WaitWindow& window : windows) {
    finding.from = std::min(finding.from, window.from);
    finding.to = std::max(finding.to, window.to);
  }
  if (windows.empty()) finding.from = kStart;
  finding.stamp = {finding.from, 0};
  return finding;
}

void find_latency(Analyzer& run) {
  const History& history = run.index.view.history();
  for (const auto& [host, producer] : history.producers())
    add_latency(run, run.index.node(host).name, run.index.name(host), producer.latency, WaitKind::produce, host);
  for (std::int32_t group = 0; group < std::ssize(run.facts.groups); ++group) {
    const std::string& name = run.index.group_spec(group).name;
    add_latency(run, name, name, history.group(name)->end_to_end, WaitKind::consume, group);
  }
}

}  // namespace kafkasim::sim
