// Adds the arithmetic of a slow member to its findings: its capacity, its inflow and the time of its poll.
#include <algorithm>
#include <map>

#include "core/base/stable_order.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim {
namespace slow_members {

// The partitions of one member at one point of the group's progress.
struct Load {
  Instant at{};
  std::size_t points_left = 0;  // after this one, in the run
  std::int64_t partitions = 0, log_end = 0;
  std::uint64_t assignment = 0;          // a hash of the partitions
  Duration per_record{};                 // the mean time for a record
  std::vector<std::int64_t> log_ends{};  // of each partition

  bool continues(const Load& earlier) const {
    return points_left + 1 == earlier.points_left && assignment == earlier.assignment &&
           per_record == earlier.per_record;
  }
};

// A period in which a member had the same partitions and speed, and received more than it could process.
struct Overload {
  HostIndex member = 0;
  Load first{}, last{};
  std::int64_t excess = 0;  // records
};

// With `order: partition`, each partition that gets records between the two points keeps at most one thread busy.
std::int64_t usable_threads(const WorkerSpec& workers, const Load& first, const Load& last) {
  const std::int64_t threads = std::max(1, workers.threads);
  if (workers.order != WorkerSpec::Order::partition) return threads;
  std::int64_t busy = 0;
  for (std::size_t i = 0; i < std::min(first.log_ends.size(), last.log_ends.size()); ++i)
    busy += last.log_ends[i] > first.log_ends[i] ? 1 : 0;
  return std::clamp<std::int64_t>(busy, 1, threads);
}

// The time for a record tells the speed only of a member that has no other work.
bool has_plain_work(const MemberSpec& member) {
  return member.process_poll.is_zero() && !member.slow.given && !member.share && !member.pipeline.on();
}

// The text of a rate has one decimal, which it does not round.
Rate rounded_rate(std::int64_t per_1000s) { return {per_1000s < 1000 ? per_1000s : (per_1000s + 50) / 100 * 100}; }

bool names_bottleneck(Cause cause) {
  return cause == Cause::hot_key || cause == Cause::too_few_partitions || cause == Cause::uneven_assignment ||
         cause == Cause::sticky_partitioner;
}

class SlowMembers {
 public:
  explicit SlowMembers(const Analyzer& analyzer) : analyzer_{analyzer} {}

  void explain(Finding& finding) {
    const bool has_rates = (is_time(finding.kind) || finding.kind == SymptomKind::lag) && cite_capacity(finding);
    cite_slow_poll(finding.explanation, has_rates);
  }

 private:
  const MemberSpec& spec_of(HostIndex member) const { return analyzer_.index.view.consumer_driver(member)->member; }

  void read_loads() {
    has_loads_ = true;
    const std::vector<ReadProgress>& partitions = analyzer_.facts.waits.progress;
    loads_.resize(analyzer_.facts.hosts.size());
    for (std::size_t i = 0; i < partitions.size(); ++i)
      for (std::size_t k = 0; k < partitions[i].points.size(); ++k) {
        const ProgressPoint& point = partitions[i].points[k];
        if (!point.owner || point.position < 0 || point.at > analyzer_.facts.traffic_end.at) continue;
        Load& load = loads_[*point.owner][point.at];
        load.at = point.at;
        load.points_left = partitions[i].points.size() - k;
        ++load.partitions;
        load.log_end += point.log_end;
        load.log_ends.push_back(point.log_end);
        load.assignment = load.assignment * 1'000'003 + i + 1;
      }
    for (std::size_t host = 0; host < loads_.size(); ++host)
      if (!loads_[host].empty()) read_speeds(static_cast<HostIndex>(host));
    for (const Finding& finding : analyzer_.findings)
      if (finding.type() == FindingType::write_outage) outages_.push_back({finding.from, later(finding.to, 1s)});
    stable_order(outages_, [](const Span& a, const Span& b) { return a.begin < b.begin; });
    for (std::size_t i = 1; i < outages_.size(); ++i) outages_[i].end = std::max(outages_[i].end, outages_[i - 1].end);
  }

  void read_speeds(HostIndex member) {
    std::map<Instant, Load>& loads = loads_[member];
    const Duration usual = mean_time(spec_of(member).process);
    for (auto& [at, load] : loads) load.per_record = usual;
    for (const Impairment& fault : analyzer_.facts.impairments)
      if (fault.kind == ImpairmentKind::slow_processing && fault.host == member)
        for (auto load = loads.lower_bound(fault.begin.at); load != loads.end() && load->first < fault.end.at; ++load)
          load->second.per_record = fault.value;
  }

  // Producers hold records back in a write outage, so a rate that begins or ends in one is not that of the traffic.
  bool is_in_outage(Instant at) const {
    const auto next = std::ranges::partition_point(outages_, [&](const Span& span) { return span.begin <= at; });
    return next != outages_.begin() && at <= std::prev(next)->end;
  }

  // The largest overload that contributed to the member's work in `busy`. `per_record` is zero if any speed counts.
  Overload largest_overload(HostIndex member, Duration per_record, Span busy, Instant earliest) {
    constexpr Duration kShortest = 4500ms;  // a single burst of records must not count as the inflow
    constexpr std::int64_t kFewRecords = 10, kFewestSteps = 4;
    if (analyzer_.index.view.consumer_driver(member) == nullptr || !has_plain_work(spec_of(member))) return {};
    if (!has_loads_) read_loads();
    Overload largest;
    const Load *first = nullptr, *previous = nullptr;
    std::int64_t steps = 0, steps_with_records = 0;  // since `first`
    for (auto point = loads_[member].lower_bound(earliest); point != loads_[member].end(); ++point) {
      const Load& load = point->second;
      if (load.at > busy.end) break;
      if (previous != nullptr && !load.continues(*previous)) {
        first = nullptr;
        if (previous->at < busy.begin) largest = {};
      }
      ++steps;
      steps_with_records += previous != nullptr && load.log_end > previous->log_end ? 1 : 0;
      previous = &load;
      const bool matches =
          per_record == Duration{} || std::chrono::abs(load.per_record - per_record) <= per_record / 10;
      if (!matches || load.per_record == Duration{} || is_in_outage(load.at)) continue;
      const std::int64_t written = first == nullptr ? 0 : load.log_end - first->log_end;
      const std::int64_t threads = usable_threads(spec_of(member).workers, first == nullptr ? load : *first, load);
      const std::int64_t excess = first == nullptr ? 0 : written - (load.at - first->at) * threads / load.per_record;
      if (excess <= 0) {
        first = &load;
        steps = steps_with_records = 0;
        if (load.at <= busy.begin) largest = {};
      } else if (excess > std::max({largest.excess, kFewRecords, written / 20}) && load.at - first->at >= kShortest &&
                 steps_with_records >= std::min(kFewestSteps, steps)) {
        largest = {member, *first, load, excess};
      }
    }
    return largest;
  }

  // The member that had the partition when the record was sent.
  std::optional<HostIndex> first_owner(const Finding& finding) const {
    for (const ReadProgress& progress : analyzer_.facts.waits.progress) {
      if (progress.partition != finding.partitions.front() ||
          analyzer_.index.group_spec(progress.group).name != finding.client)
        continue;
      for (const ProgressPoint& point : progress.points)
        if (point.at >= finding.from && point.owner) return point.owner;
    }
    return std::nullopt;
  }

  Overload overload_of(const Finding& finding, const FindingStep* rates) {
    // The clause on the bottleneck continues the measured rates, so the member and the period must stay.
    if (rates != nullptr && names_bottleneck(finding.explanation.cause))
      return largest_overload(finding.explanation.host.value_or(0), {}, rates->rate_period, rates->rate_period.begin);
    if (finding.type() == FindingType::processed_late)
      if (const std::optional<HostIndex> owner = first_owner(finding))
        return largest_overload(*owner, {}, {finding.from, finding.to}, kStart);
    Overload largest;
    if (finding.kind == SymptomKind::lag && finding.explanation.cause == Cause::waited_after_delivery)
      for (const auto& [member, history] : analyzer_.index.view.history().groups().at(finding.client).members)
        if (const Overload found = largest_overload(member, {}, {finding.from, finding.to}, kStart);
            found.excess > largest.excess)
          largest = found;
    for (const FindingStep& step : finding.explanation.causes) {
      if (step.state != WaitKind::processing || !step.period || step.duration <= Duration{}) continue;
      for (const HostIndex member : step.hosts)
        if (const Overload found = largest_overload(member, step.duration, *step.period, kStart);
            found.excess > largest.excess)
          largest = found;
    }
    return largest;
  }

  // The capacity replaces a measured rate, which also contains the time in which the member did not work.
  bool cite_capacity(Finding& finding) {
    FindingStep* rates = nullptr;
    for (FindingStep& step : finding.explanation.steps)
      if (step.rates != FindingStep::Rates::none) rates = &step;
    const Overload overload = overload_of(finding, rates);
    if (overload.excess == 0) return false;
    const Load &first = overload.first, &last = overload.last;
    const std::int64_t threads = usable_threads(spec_of(overload.member).workers, first, last);
    const std::int64_t written = last.log_end - first.log_end;
    Message clause{"reason.capacity",
                   {{"each", last.per_record},
                    {"member", analyzer_.index.name(overload.member)},
                    {"capacity", rounded_rate(Duration{1000s} * threads / last.per_record)},
                    {"partitions", last.partitions},
                    {"written", rounded_rate(written * 1'000'000 / ((last.at - first.at) / 1ms))},
                    {"from", first.at},
                    {"to", last.at}}};
    if (spec_of(overload.member).workers.threads > 0) clause.set({"threads", threads});
    FindingStep& step = rates != nullptr ? *rates : finding.explanation.steps.emplace_back(Message{});
    step.clause = std::move(clause);
    step.hosts = {overload.member};
    step.rates = FindingStep::Rates::capacity;
    step.rate_period = {first.at, last.at};
    stated_time_ = last.per_record;
    return true;
  }

  // The decision of a step, if one member has exceeded its poll interval while it processed records.
  const DecisionFact* slow_poll(const FindingStep& removal) const {
    if (removal.decision != Decision::poll_interval_exceeded || removal.hosts.size() != 1) return nullptr;
    for (const std::size_t id : analyzer_.decisions_about(removal.hosts.front()))
      if (const DecisionFact& fact = analyzer_.facts.decisions[id];
          fact.stamp == removal.stamp && fact.activity && fact.activity->kind == WaitKind::processing)
        return fact.activity->limit > 0 ? &fact : nullptr;
    return nullptr;
  }

  // A smaller poll cannot help if one record exceeds the interval.
  void cite_slow_poll(Explanation& explanation, bool has_rates) const {
    for (auto step = explanation.steps.begin(); step != explanation.steps.end(); ++step) {
      const DecisionFact* removal = slow_poll(*step);
      if (removal == nullptr) continue;
      const HostIndex host = step->hosts.front();
      const Duration per_record{removal->activity->limit}, limit{removal->decided.limit};
      const std::int64_t records = per_record > limit ? 1 : removal->decided.observed;
      if (!has_plain_work(spec_of(host)) || spec_of(host).workers.threads > 0 ||
          records > Duration::max() / per_record || per_record * records <= limit)
        continue;
      Message clause{records == 1 ? "reason.long-record" : "reason.full-poll",
                     {{"member", analyzer_.index.name(host)},
                      {"records", records},
                      {"time", per_record * records},
                      {"limit", limit}}};
      if (!has_rates || per_record != stated_time_) clause.set({"each", per_record});
      explanation.steps.insert(has_rates ? explanation.steps.end() : std::next(step),
                               {StepKind::fact, std::move(clause), {}, {host}});
      return;
    }
  }

  const Analyzer& analyzer_;
  bool has_loads_ = false;
  std::vector<std::map<Instant, Load>> loads_;  // by host
  std::vector<Span> outages_;                   // by their begin; each end is the latest one so far
  Duration stated_time_{};                      // in the last clause on a capacity
};

}  // namespace slow_members

void explain_slow_members(const Analyzer& analyzer, const std::vector<Finding*>& findings) {
  slow_members::SlowMembers members{analyzer};
  for (Finding* finding : findings) members.explain(*finding);
}

}  // namespace kafkasim::sim
