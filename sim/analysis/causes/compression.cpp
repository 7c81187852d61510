#include "sim/analysis/causes/compression.hpp"

#include <algorithm>

#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

bool may_hide_a_codec(const Finding& finding) {
  const Cause cause = finding.explanation.cause;
  return cause == Cause::far_away || cause == Cause::one_round_trip_at_a_time || cause == Cause::small_fetches ||
         cause == Cause::compression_time || cause == Cause::buffer_full ||
         (cause == Cause::unknown && finding.kind == SymptomKind::latency);
}

bool codec_is_saturated(const CompressionWork& work) {
  constexpr Duration kShortestSpan = 100ms;
  return work.first != kNever && work.last - work.first >= kShortestSpan &&
         work.cpu >= (work.last - work.first) / 10 * 9;
}

// Most of the time of the producer's requests passed in the brokers, and most of that work was recompression.
bool recompression_dominates(const Analyzer& analyzer, const std::string& producer, const CompressionWork& work) {
  if (work.recompressed == 0) return false;
  for (const auto& [client, parts] : analyzer.result.latency_split) {
    if (client != producer) continue;
    const auto mean = [&all = parts](LatencyPart part) { return all[static_cast<std::size_t>(part)].mean; };
    Duration in_requests = -mean(LatencyPart::client_queue);
    for (const LatencyFigures& part : parts) in_requests += part.mean;
    return 2 * (mean(LatencyPart::append) + mean(LatencyPart::broker_queue)) >= in_requests &&
           2 * (work.at_leaders / work.requests) >= mean(LatencyPart::append);
  }
  return false;
}

}  // namespace

void explain_by_compression(const Analyzer& analyzer, Finding& finding) {
  Explanation& explanation = finding.explanation;
  for (const auto& [host, work] : analyzer.index.view.history().compression()) {
    const HostFact& process = analyzer.index.host_fact(host);
    const bool producer = process.kind == HostFact::Kind::producer;
    const bool consumer = process.kind == HostFact::Kind::consumer;
    const bool own = finding.client == (consumer ? analyzer.index.group_spec(process.spec).name : process.name);
    if ((!producer && !consumer) || (!own && explanation.host != host)) continue;
    const auto name_cause = [&, client = host](Cause cause, Message reason) {
      explanation.cause = cause;
      explanation.host = client;
      explanation.reasons = {std::move(reason)};
    };
    if (may_hide_a_codec(finding) && codec_is_saturated(work))
      return name_cause(
          Cause::compression_time,
          {producer ? "reason.compressing" : "reason.decompressing",
           {{"client", analyzer.index.name(host)}, {"time", work.cpu}, {"span", Duration{work.last - work.first}}}});
    if ((may_hide_a_codec(finding) || explanation.cause == Cause::busy_broker) &&
        recompression_dominates(analyzer, process.name, work))
      return name_cause(Cause::recompression_time, {"reason.recompressing",
                                                    {{"client", analyzer.index.name(host)},
                                                     {"count", work.recompressed},
                                                     {"time", Duration{work.at_leaders / work.requests}}}});
  }
}

}  // namespace kafkasim::sim
