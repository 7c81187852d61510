#include "sim/record/result/measure.hpp"

#include <algorithm>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

// Whether the finding is a statistic of a latency. The analysis reports the maximum as an outage.
bool measures_latency(const Finding& finding) {
  return finding.kind == SymptomKind::latency ||
         (finding.kind == SymptomKind::outage && finding.scope == Finding::Scope::maximum);
}

std::int64_t latency_measure(const Finding& finding, const Result& run) {
  const bool produce = finding.symptom.id().starts_with("finding.produce-");
  const LatencyFigures* latency = find_figures(produce ? run.produce_latency : run.end_to_end_latency, finding.client);
  if (latency == nullptr) return 0;
  if (finding.scope == Finding::Scope::maximum) return latency->max.count();
  return (finding.scope == Finding::Scope::median ? latency->p50 : latency->p99).count();
}

bool measures_unread(const Finding& finding) { return finding.symptom.id() == "finding.unread"; }

std::int64_t lag_measure(const Finding& finding, const Result& run) {
  const LagFigures* lag = find_figures(run.lag, finding.client);
  if (lag == nullptr) return amount(run, SymptomKind::lag, finding.client);  // of a queue
  if (finding.scope == Finding::Scope::maximum) return measures_backlog(finding) ? lag->max_backlog : lag->max;
  if (!measures_unread(finding))
    return (finding.scope == Finding::Scope::end_of_run ? lag->at_end : lag->with_traffic).value_or(0);
  for (const Finding& other : run.findings)
    if (other.kind == SymptomKind::lag && other.client == finding.client && other.scope == finding.scope)
      return other.part;
  return 0;
}

}  // namespace

bool measures_backlog(const Finding& finding) {
  return finding.symptom.id() == "finding.max-lag" || finding.symptom.id() == "finding.max-backlog";
}

bool is_measured_by_findings(const Finding& finding) {
  return finding.kind == SymptomKind::lag ? measures_unread(finding) : !measures_latency(finding);
}

bool is_same_problem(const Finding& finding, const Finding& other) {
  if (other.kind != finding.kind || other.client != finding.client || other.scope != finding.scope) return false;
  if (finding.kind != SymptomKind::blocked) return true;
  const MessageArgument *call = finding.symptom.find("call"), *other_call = other.symptom.find("call");
  return call == nullptr || other_call == nullptr ? call == other_call : *call == *other_call;
}

bool has_other_cause(const Finding& finding, const Result& run) {
  return std::none_of(run.findings.begin(), run.findings.end(), [&](const Finding& other) {
    return is_same_problem(finding, other) && other.explanation.cause == finding.explanation.cause &&
           other.from <= finding.to && finding.from <= other.to;
  });
}

std::int64_t measure_of(const Finding& finding, const Result& run) {
  if (measures_latency(finding)) return latency_measure(finding, run);
  if (finding.kind == SymptomKind::lag) return lag_measure(finding, run);
  const bool time = is_time(finding.kind);
  const Duration margin = time ? -1ns : 5s;
  // The longest pause of a rebalance can be in any partition.
  const bool anywhere = finding.kind == SymptomKind::pause || finding.partitions.empty();
  std::int64_t total = 0;
  for (const Finding& other : finding.kind == SymptomKind::controller ? run.controller_outages : run.findings) {
    const bool overlaps = other.from <= finding.to + margin && finding.from <= other.to + margin;
    if (!overlaps || !is_same_problem(finding, other)) continue;
    const std::vector<std::string>&own = finding.partition_names, &others = other.partition_names;
    if (anywhere || others.empty() ||
        std::find_first_of(own.begin(), own.end(), others.begin(), others.end()) != own.end())
      total = time ? std::max(total, other.amount) : total + other.amount;
  }
  return total;
}

}  // namespace kafkasim::sim
