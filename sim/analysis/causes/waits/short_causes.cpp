// Completes the causes of a finding after all rules have changed its explanation.
#include <algorithm>
#include <utility>

#include "core/base/id_map.hpp"
#include "sim/analysis/causes/share_groups.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/analysis/causes/waits/listed_causes.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim {
namespace short_cause_rules {

// What a member received between two times, if it had the same partitions at both.
struct Inflow {
  std::int64_t records = 0, busiest = 0, partitions = 0;
  TopicPartition busiest_partition{};
  bool is_steady = true;
};

IdMap<HostIndex, Inflow> inflows(const WaitFacts& waits, std::int32_t group, Span period) {
  IdMap<HostIndex, Inflow> members;
  for (const ReadProgress& progress : waits.progress) {
    if (progress.group != group) continue;
    const ProgressPoint *const first = progress.last_until(period.begin), *const last = progress.last_until(period.end);
    if (first == nullptr || first->at != period.begin || period.end < period.begin) continue;
    for (const std::optional<HostIndex>& owner : {first->owner, last->owner})
      if (owner && first->owner != last->owner) members[*owner].is_steady = false;
    if (!last->owner) continue;
    Inflow& inflow = members[*last->owner];
    const std::int64_t records = last->log_end - first->log_end;
    inflow.records += records;
    ++inflow.partitions;
    if (records <= inflow.busiest) continue;
    inflow.busiest = records;
    inflow.busiest_partition = progress.partition;
  }
  return members;
}

// Two digits are as exact as a rate over a few seconds can be.
Rate rate_in(std::int64_t records, Span period) {
  const std::int64_t exact = records * 1'000'000 / ((period.end - period.begin) / 1ms);
  const std::int64_t unit = exact < 1'000 ? 1 : exact < 10'000 ? 100 : exact < 1'000'000 ? 1'000 : 10'000;
  return {(exact + unit / 2) / unit * unit};
}

// The mean time of a member for a record. It is zero if that changes in the period.
Duration time_per_record(const FactIndex& index, HostIndex member, Span period) {
  Duration time = mean_time(index.view.consumer_driver(member)->member.process);
  for (const Impairment& fault : index.facts.impairments)
    if (fault.kind == ImpairmentKind::slow_processing && fault.host == member && fault.begin.at < period.end &&
        fault.end.at > period.begin)
      time = fault.begin.at <= period.begin && period.end <= fault.end.at ? fault.value : Duration{};
  return time;
}

bool has_changing_load(const Scenario& scenario) {
  for (const ProducerSpec& spec : scenario.producers)
    if ((spec.rate.kind != RateSpec::Kind::even && spec.rate.kind != RateSpec::Kind::poisson) || spec.has_start ||
        spec.stop || spec.count)
      return true;
  return !scenario.timeline.empty();
}

// Extends the capacity of one member to all members with that capacity that get more.
FindingStep overload(const FactIndex& index, const FindingStep& capacity) {
  const Span period = capacity.rate_period;
  const HostIndex member = capacity.hosts.front();
  const MemberSpec& spec = index.view.consumer_driver(member)->member;
  const std::int64_t limit = capacity.clause.find("capacity")->number;
  const IdMap<HostIndex, Inflow> members = inflows(index.facts.waits, index.host_fact(member).spec, period);
  std::vector<std::string> overloaded;
  std::int64_t least = members.at(member).records, most = least, of_group = 0, partitions = 0;
  for (const auto& [other, inflow] : members) {
    of_group += inflow.records;
    partitions += inflow.partitions;
    const WorkerSpec& workers = index.view.consumer_driver(other)->member.workers;
    const bool is_alike = inflow.is_steady && workers == spec.workers &&
                          (workers.order != WorkerSpec::Order::partition || workers.threads == 0) &&
                          time_per_record(index, other, period) == time_per_record(index, member, period);
    if (other != member && (!is_alike || rate_in(inflow.records, period).per_1000s <= limit + limit / 20)) continue;
    overloaded.push_back(index.host_fact(other).name);
    least = std::min(least, inflow.records);
    most = std::max(most, inflow.records);
  }
  Message sentence{"cause.overload",
                   {{"member", overloaded},
                    {"capacity", Rate{limit}},
                    {"least", rate_in(least, period)},
                    {"from", period.begin},
                    {"to", period.end}}};
  if (rate_in(most, period).per_1000s > rate_in(least, period).per_1000s) sentence.set({"most", rate_in(most, period)});
  if (overloaded.size() == 1 && members.at(member).partitions > 1)
    sentence.set({"partitions", members.at(member).partitions});
  if (time_per_record(index, member, period) != mean_time(spec.process))
    sentence.set({"slowed", Message{"cause.slowed"}});
  // A partition without an owner is missing in `of_group`.
  std::int64_t read = 0;
  for (const ReadProgress& progress : index.facts.waits.progress)
    read += progress.group == index.host_fact(member).spec ? 1 : 0;
  // The partition alone is too much for its member, and it gets twice as much as the others on average.
  if (const Inflow& own = members.at(member); rate_in(own.busiest, period).per_1000s > limit && partitions > 1 &&
                                              partitions == read &&
                                              own.busiest * (partitions - 1) > 2 * (of_group - own.busiest))
    sentence.set({"hot", index.name(own.busiest_partition)}).set({"share", 100 * own.busiest / of_group});
  if (has_changing_load(index.view.scenario())) sentence.set({"since", period.begin}).set({"until", period.end});
  FindingStep step = capacity;
  step.clause = std::move(sentence);
  step.period = period;
  return step;
}

// The sentence on the rates of a member that falls behind. It is empty if the finding has none.
FindingStep rates_of(const FactIndex& index, const Explanation& explanation) {
  for (const FindingStep& step : explanation.steps)
    if (step.rates != FindingStep::Rates::none)
      return step.rates == FindingStep::Rates::capacity ? overload(index, step) : step;
  return {};
}

// A pause begins because a member has missed its poll(). Its samples show only the rebalance that follows.
FindingStep poll_before_pause(const Analyzer& analyzer, const Finding& pause) {
  for (std::int32_t group = 0; group < std::ssize(analyzer.facts.groups); ++group)
    for (const RebalanceFact& rebalance : analyzer.facts.groups[static_cast<std::size_t>(group)].rebalances) {
      if (analyzer.index.group_spec(group).name != pause.client) break;
      if (!rebalance.member_reason || rebalance.begin.at > pause.to || rebalance.end.at < pause.from) continue;
      const DecisionFact& fact = analyzer.facts.decisions[*rebalance.member_reason];
      if (fact.decided.decision == Decision::poll_interval_exceeded &&
          std::min(fact.stamp.at, fact.activity ? fact.activity_since : kNever) <= later(pause.from, 100ms))
        return listed_causes::worded(Cause::poll_interval_exceeded, late_poll(analyzer, fact)).step;
    }
  return {};
}

// A wait that the graph does not show, as in a queue or a mirror, has the recorded fact that its rule has chosen.
std::vector<FindingStep> recorded_causes(const Analyzer& analyzer, const Finding& finding) {
  const Explanation& explanation = finding.explanation;
  if (FindingStep rates = rates_of(analyzer.index, explanation))
    return explanation.is_sampled ? std::vector<FindingStep>{} : std::vector{std::move(rates)};
  if (explanation.cause == Cause::unknown) return {};
  if (finding.type() == FindingType::processed_late) {
    if (FindingStep slow = slow_activity(analyzer.index, *explanation.host, finding.from, finding.to)) return {slow};
    if (explanation.steps.size() > 2) return {explanation.steps.back()};  // the first two only measure the wait
  }
  std::vector<FindingStep> causes = explanation.steps;
  // A fault at the same time as a sampled wait is no cause of it.
  if (explanation.is_sampled) std::erase_if(causes, [](const FindingStep& step) { return step.is_fault(); });
  // The faults come last in an explanation, and its deciding facts first.
  if (causes.size() > 2) std::erase_if(causes, [](const FindingStep& step) { return step.is_fault(); });
  if (causes.size() > 2) causes.erase(causes.begin(), causes.end() - 2);
  return causes;
}

// A rule can find a more exact id than the samples. Its rates then replace the work of a member, or its last fact
// comes before the listed causes. Without either, the first cause gets that id.
std::vector<FindingStep> refined_causes(const Analyzer& analyzer, const Explanation& explanation) {
  std::vector<FindingStep> causes = explanation.causes;
  const FindingStep rates = rates_of(analyzer.index, explanation);
  for (FindingStep& cause : causes)
    if (const Cause id = cause.cause; rates && cause.state == WaitKind::processing) {
      cause = rates;
      cause.cause = id;
    }
  const auto has_id = [&](const FindingStep& cause) { return cause.cause == explanation.cause; };
  if (explanation.cause == Cause::unknown || std::ranges::any_of(causes, has_id)) return causes;
  const auto fact = std::find_if(explanation.steps.rbegin(), explanation.steps.rend(),
                                 [](const FindingStep& step) { return !step.is_fault(); });
  if (!rates && fact != explanation.steps.rend() && !has_property(explanation.cause, CauseProperty::consumer_busy))
    causes.insert(causes.begin(), *fact);
  causes.front().cause = explanation.cause;
  return causes;
}

}  // namespace short_cause_rules

void add_short_causes(const Analyzer& analyzer, Finding& finding) {
  using namespace short_cause_rules;
  Explanation& explanation = finding.explanation;
  if (!is_time(finding.kind) && finding.kind != SymptomKind::lag) {
    finding.causes = std::exchange(explanation.causes, {});
    // The history of the records needs the second sentence for the timeout or the retry.
    std::erase_if(finding.causes,
                  [](const FindingStep& cause) { return cause.emphasis == FindingStep::Emphasis::detail; });
  } else if (explanation.causes.empty()) {
    finding.causes = recorded_causes(analyzer, finding);
  } else {
    finding.causes = refined_causes(analyzer, explanation);
    explanation.causes.clear();
    // A preloaded backlog or a missed poll() comes before all that the samples show.
    const FindingStep* premise = explanation.find(StepKind::premise);
    if (FindingStep trigger = premise != nullptr                   ? *premise
                              : finding.kind == SymptomKind::pause ? poll_before_pause(analyzer, finding)
                                                                   : FindingStep{}) {
      for (auto cause = finding.causes.begin(); cause != finding.causes.end(); ++cause)
        if (cause->absorb(trigger)) {
          trigger = *cause;
          finding.causes.erase(cause);
          break;
        }
      if (trigger.cause != Cause::unknown && trigger.cause != explanation.cause)
        explanation.lesser_causes.insert(explanation.lesser_causes.begin(), trigger.cause);
      finding.causes.insert(finding.causes.begin(), std::move(trigger));
    }
  }
  finding.causes.resize(std::min<std::size_t>(finding.causes.size(), 2));
  for (FindingStep& cause : finding.causes) {
    if (cause.cause == Cause::unknown) cause.cause = explanation.cause;
    name_share_groups(analyzer.index, cause.clause);
  }
}

}  // namespace kafkasim::sim
