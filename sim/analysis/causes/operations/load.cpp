// Makes the cause of a wait agree with the measured bottleneck, and names the thought experiments on disks.

#include <algorithm>

#include "sim/analysis/causes/operations/compression.hpp"
#include "sim/analysis/causes/waits/listed_causes.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// These causes say only that requests took their time. A saturated thread on their way is the deeper reason.
bool blames_round_trips(Cause cause) {
  return cause == Cause::unknown || cause == Cause::far_away || cause == Cause::one_round_trip_at_a_time ||
         cause == Cause::small_fetches || cause == Cause::isr_waits_for_the_slowest || cause == Cause::busy_broker ||
         cause == Cause::tls_encryption || cause == Cause::no_zero_copy;
}

// A wait with a limit is one for a flush, which has its own cause.
void explain_disk_experiment(const ClusterSpec& cluster, const Wait& disk, Explanation& explanation) {
  if (disk.limit != 0 || (explanation.cause != Cause::slow_disk && explanation.cause != Cause::page_cache_miss)) return;
  if (cluster.host.page_cache_bytes == 0) {
    explanation.cause = Cause::no_page_cache;
    Analyzer::cite(explanation, {"reason.no-page-cache"});
  }
  if (cluster.disk.random_access && cluster.disk.seek > Duration{} && explanation.cause != Cause::slow_disk) {
    explanation.cause = Cause::random_disk_access;
    Analyzer::cite(explanation, {"reason.random-access", {{"time", cluster.disk.seek}}});
  }
}

}  // namespace

void listed_causes::apply_load(Chain chain, ListedCause& cause) {
  const Analyzer& analyzer = chain.analyzer;
  Explanation explanation{.cause = cause.step.cause};
  const std::optional<BottleneckFigures>& bottleneck = analyzer.result.bottleneck;
  const auto saturated = [&](HostIndex host) {
    return bottleneck && std::ranges::contains(bottleneck->hosts, analyzer.index.host_fact(host).name);
  };
  std::optional<HostIndex> on_the_way;
  for (const WaitId id : chain.chain) {
    const Wait& wait = analyzer.wait(id);
    if (wait.kind == WaitKind::disk) explain_disk_experiment(analyzer.index.view.scenario().cluster, wait, explanation);
    if (wait.kind != WaitKind::request && wait.kind != WaitKind::in_flight_limit) continue;
    for (const HostIndex host : {wait.host, wait.peer})
      if (saturated(host)) on_the_way = host;
  }
  if (on_the_way && bottleneck->busy_percent >= 90 && blames_round_trips(explanation.cause) &&
      (bottleneck->resource == "network_thread" || bottleneck->resource == "io_threads")) {
    explanation.cause = bottleneck->encrypts ? Cause::tls_encryption
                        : bottleneck->copies ? Cause::no_zero_copy
                                             : Cause::busy_broker;
    if (explanation.cause != cause.step.cause)
      cause = worded(explanation.cause, {"reason.bottleneck", {{"what", bottleneck->message}}});
    cause.facts.host = on_the_way;
  }
  explain_queue_by_recompression(analyzer, chain.chain, explanation);
  if (explanation.steps.empty()) return;
  cause.companion = explanation.steps.back();
  cause.companion.cause = explanation.cause;
  cause.companion_leads = true;
}

}  // namespace kafkasim::sim
