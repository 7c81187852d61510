#include "sim/advice/reruns/remedy.hpp"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

#include "sim/advice/reruns/fault_targets.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The cost for the affected producer. If `client` is not a producer, the worst values of all producers count.
ProducerCost producer_cost(const Result& result, const std::string& client) {
  const bool is_producer = std::ranges::any_of(
      result.records, [&](const auto& entry) { return !client.empty() && matches_client(entry.first, client); });
  ProducerCost cost;
  for (const auto& [name, latency] : result.client_latency)
    if (latency.count > 0 && (!is_producer || name == without_instance(client)))
      cost.latency = std::max(cost.latency, latency.p99);
  for (const auto& [name, records] : result.records)
    if (!is_producer || matches_client(name, client)) {
      cost.longest_outage = std::max(cost.longest_outage, Duration{records["outage"]});
      cost.acked += records["acked"];
    }
  return cost;
}

// The records that the scenario's own producers sent. Pipelines and the retry or dead letter producers of consumers do
// not count, because they send less when they reprocess less. If `client` is a producer, only that producer counts,
// because a change may end the run earlier for the others.
std::int64_t records_sent(const Result& result, const std::string& client) {
  std::int64_t total = 0;
  const bool is_producer = std::ranges::any_of(result.records, [&](const auto& entry) {
    return !client.empty() && matches_client(entry.first, client) && !is_member_producer(entry.first);
  });
  for (const auto& [name, records] : result.records)
    if ((!is_producer || matches_client(name, client)) && !is_member_producer(name) &&
        std::ranges::none_of(result.effects, [&, &producer = name](const auto& pipeline) {
          return matches_client(producer, pipeline.first);
        }))
      total += records["sent"] - records.resends;
  return total;
}

std::int64_t pending_records(const Result& result) {
  std::int64_t total = 0;
  for (const auto& [name, records] : result.records) total += records.under_way;
  return total;
}

std::int64_t entries_applied(const Result& result) {
  return std::ranges::count_if(result.timeline,
                               [](const EntryResult& entry) { return entry.at && !entry.hosts.empty(); });
}

// The records that are stored out of order, if the symptom is reordering. The count includes duplicates. They are no
// reordering by themselves, but a remedy must not leave any.
std::int64_t reordered_in_log(const Result& result, const Symptom& symptom) {
  std::int64_t total = 0;
  for (const auto& [name, figures] : result.records)
    if (symptom.kind == SymptomKind::reordered && matches_client(name, symptom.client)) total += figures["reordered"];
  return total;
}

// Runs vary by chance, so an increase of up to a quarter does not count.
bool noticeably_more(std::int64_t amount_before, std::int64_t amount_after) {
  return amount_after > amount_before + amount_before / 4;
}

// Runs vary by chance, so a gain below 5 % is none.
bool is_a_gain(std::int64_t before, std::int64_t after) { return after < before && before - after >= before / 20; }

// The machines that each entry has struck.
std::vector<std::vector<std::string>> struck_hosts(const Result& result) {
  std::vector<std::vector<std::string>> hosts;
  hosts.reserve(result.timeline.size());
  for (const EntryResult& entry : result.timeline) hosts.push_back(entry.hosts);
  return hosts;
}

// Racks can differ in size, and the failure of more brokers is another fault.
std::int64_t struck_brokers(const Result& result) {
  std::int64_t count = 0;
  for (const EntryResult& entry : result.timeline)
    for (const std::string& host : entry.hosts) count += host.starts_with("broker ") ? 1 : 0;
  return count;
}

// Records that the group received for the first time.
std::int64_t received(const Result& result, const std::string& group) {
  for (const auto& [name, delivery] : result.delivery)
    if (name == group) return delivery["delivered"] - delivery["redelivered"];
  return 0;
}

// Traffic that waits for the recovery ends earlier after a repair. This function scales a count of the original run to
// that length.
std::int64_t for_same_traffic(std::int64_t count, const Result& before, const Result& after) {
  if (!before.waits_for_recovery || after.traffic >= before.traffic) return count;
  return count * (after.traffic / 1ms) / std::max<std::int64_t>(1, before.traffic / 1ms);
}

// Whether the change only keeps records from the group. The lengths of two runs that wait for the recovery differ.
bool receives_less(const Result& before, const Result& after, const std::string& group) {
  if (!before.waits_for_recovery) return received(after, group) < received(before, group);
  const DeliveryFigures* original = find_figures(before.delivery, group);
  const DeliveryFigures* changed = find_figures(after.delivery, group);
  return original != nullptr && changed != nullptr && (*changed)["waiting"] > (*original)["waiting"];
}

// The sum of the pauses of all partitions of a group.
Duration total_pause(const Result& result, const std::string& group) {
  Duration total{};
  if (const GroupFigures* figures = find_figures(result.groups, group))
    for (const ListedPause& pause : figures->pauses) total += pause.span.end - pause.span.begin;
  return total;
}

// The rebalances of a group after its start-up.
std::int64_t rebalance_count(const Result& result, const std::string& group) {
  const auto* figures = find_figures(result.start_ups, group);
  return figures == nullptr ? 0 : figures->rebalances;
}

// The longest time for which a partition lacked an in-sync replica.
Duration longest_under_replication(const Result& result) {
  Duration longest{};
  for (const auto& [name, partition] : result.partitions) longest = std::max(longest, partition.under_replicated);
  return longest;
}

// Runs the what-if runs for one symptom and evaluates their results.
class RemedyEvaluator {
 public:
  explicit RemedyEvaluator(Reruns& reruns)
      : reruns_{reruns},
        plan_{reruns.plan},
        before_{*reruns.before},
        symptom_{reruns.symptom},
        baseline_{symptom_.baseline} {}

  std::vector<Remedy> run(const std::vector<ConfigChange>& changes, AffectedSeeds& seeds) {
    std::vector<Rerun> requests;
    for (const ConfigChange& change : changes)
      if (!change.already_set) requests.push_back(reruns_.with(change));
    reruns_.expect(requests);
    std::vector<Remedy> remedies;
    for (const ConfigChange& change : changes) {
      const Remedy& remedy =
          remedies.emplace_back(evaluate(change, change.already_set ? nullptr : result(reruns_.with(change))));
      if (!helped(remedy)) continue;
      if (const std::optional<Rerun> longer = longer_rerun(remedy)) reruns_.expect({*longer});
      reruns_.expect(with_other_targets(change));
    }
    for (Remedy& remedy : remedies) {
      if (const std::optional<Rerun> longer = longer_rerun(remedy)) run_longer(remedy, *longer);
      if (helped(remedy)) try_other_targets(remedy);
    }
    try_other_seeds(remedies, seeds);
    return remedies;
  }

  std::vector<EntryTrial> without(const std::vector<std::set<std::size_t>>& removals) const {
    std::vector<Rerun> requests(plan_.affordable(removals.size(), before_), reruns_.with({}));
    for (std::size_t i = 0; i < requests.size(); ++i) requests[i].without = removals[i];
    const auto is_near = [](std::int64_t from, std::int64_t to) { return std::abs(to - from) <= from / 10; };
    std::vector<EntryTrial> trials;
    for (const WhatIfRun* after : reruns_.get(requests)) {
      EntryTrial& trial = trials.emplace_back();
      if (after->unfinished) continue;
      trial = {after->remaining, is_prevented(symptom_, baseline_, *after),
               reads_nothing(after->result) || keeps_a_problem(before_, after->result),
               expectation_value(after->result, symptom_)};
      trial.is_similar =
          baseline_ > 0 && !trial.removes_symptom && is_near(baseline_, after->remaining) &&
          is_near(total_pause(before_, symptom_.client).count(), total_pause(after->result, symptom_.client).count());
    }
    trials.resize(removals.size());
    return trials;
  }

 private:
  const WhatIfRun* result(const Rerun& rerun) const { return reruns_.get({rerun}).front(); }

  // Whether the change is worth further runs. It has helped wholly or in part.
  bool helped(const Remedy& remedy) const {
    return remedy.outcome == Remedy::Outcome::prevents ||
           (remedy.outcome == Remedy::Outcome::no_help && remedy.partly_reduced && !symptom_.expectation &&
            !remedy.failed_target);
  }

  Duration original_duration() const {
    return std::max(before_.traffic, reruns_.scenario->duration.value_or(Duration{}));
  }

  // A higher limit may only delay the symptom past the end of the run, so the duration grows by the same factor as the
  // limit. If that takes too many events, a shorter run can still refute the change.
  std::optional<Rerun> longer_rerun(const Remedy& remedy) const {
    constexpr std::int64_t kFactorToRefute = 12;
    const std::int64_t growth = remedy.change.growth;
    if (remedy.outcome != Remedy::Outcome::prevents || growth < 2 || baseline_ == 0) return std::nullopt;
    const auto affordable =
        std::max<std::int64_t>(2, static_cast<std::int64_t>(kEventsOfLongerRun / (before_.events + 1)));
    Rerun longer = reruns_.with(remedy.change);
    longer.duration = original_duration() * (growth <= affordable ? growth : std::min(affordable, kFactorToRefute));
    return longer;
  }

  void run_longer(Remedy& remedy, const Rerun& longer) const {
    const WhatIfRun* const run = result(longer);
    const std::int64_t times = longer.duration / std::max<Duration>(original_duration(), 1ms);
    const bool has_run = run != nullptr && !run->unfinished;
    if (!has_run || times < remedy.change.growth) remedy.needed_duration = original_duration() * remedy.change.growth;
    if (!has_run) return;
    const WhatIfRun& after = *run;
    remedy.extended_duration = longer.duration;
    if (is_time(symptom_.kind) || symptom_.kind == SymptomKind::lag) {
      // An expectation can accept a smaller gain than other fixes need.
      if (is_reduced_enough(symptom_, baseline_, after.remaining) ||
          !noticeably_more(remedy.remaining, after.remaining))
        return;
      remedy.outcome = Remedy::Outcome::postponed;
      remedy.remaining = after.remaining;
      return;
    }
    // The records can return with another form of the problem, which the metric does not count.
    const std::int64_t others = amount(before_, symptom_.kind, symptom_.client) - baseline_;
    const std::int64_t left = std::max(after.remaining, amount(after.result, symptom_.kind, symptom_.client) -
                                                            std::max<std::int64_t>(others, 0) * times);
    if (is_reduced_enough(symptom_, baseline_ * times, symptom_.expectation ? after.remaining : left)) return;
    remedy.outcome = Remedy::Outcome::postponed;
    remedy.remaining = symptom_.expectation ? after.remaining : left;
  }

  std::vector<Rerun> with_other_targets(const ConfigChange& change) const {
    if (symptom_.unrelated) return {};
    const std::optional<Scenario> changed = load_rerun(plan_, reruns_.with(change));
    std::vector<Rerun> shifted(std::min(plan_.other_targets, count_target_shifts(changed.value(), symptom_.expected)),
                               reruns_.with(change));
    for (std::size_t i = 0; i < shifted.size(); ++i) shifted[i].target_shift = i + 1;
    return shifted;
  }

  // The run without the change in which the faults strike the same machines as in `changed`. Its shift is another one
  // if the change adds brokers or members. If no shift gives these machines, it is the run with the same shift.
  const WhatIfRun* unchanged_run(const Rerun& rerun, const Result& changed) const {
    const auto with_shift = [&](std::size_t shift) {
      const WhatIfRun* const run = result({"", "", rerun.seed, shift});
      return run != nullptr && !run->unfinished ? run : nullptr;
    };
    const WhatIfRun* const same_shift = with_shift(rerun.target_shift);
    if (same_shift == nullptr || struck_hosts(same_shift->result) == struck_hosts(changed)) return same_shift;
    const std::size_t shifts =
        plan_.affordable(std::min(plan_.other_targets, count_target_shifts(*reruns_.scenario, "")), before_);
    for (std::size_t shift = 0; shift <= shifts; ++shift)
      if (const WhatIfRun* run = with_shift(shift);
          run != nullptr && struck_hosts(run->result) == struck_hosts(changed))
        return run;
    return same_shift;
  }

  // A change that only moves the work away from the target of a fault fails when the fault strikes elsewhere. The
  // problem can be larger there, so such a run is also compared with one without the change.
  void try_other_targets(Remedy& remedy) const {
    std::vector<Rerun> shifted = with_other_targets(remedy.change);
    shifted.resize(plan_.affordable(shifted.size(), before_));
    const Result& first = result(reruns_.with(remedy.change))->result;
    const auto helps = [&](std::int64_t from, const WhatIfRun& after) {
      return remedy.outcome == Remedy::Outcome::prevents ? is_gone(from, after) : is_a_gain(from, after.remaining);
    };
    std::set<std::vector<std::vector<std::string>>> targets{struck_hosts(first)};
    const WhatIfRun* partial = nullptr;  // the worst run in which the change helps only in part
    for (const Rerun& rerun : shifted) {
      const WhatIfRun* const after = result(rerun);
      if (after == nullptr || after->unfinished || entries_applied(after->result) < entries_applied(first) ||
          struck_brokers(after->result) > struck_brokers(first) || !targets.insert(struck_hosts(after->result)).second)
        continue;
      if (!helps(baseline_, *after)) {
        const WhatIfRun* const unchanged = symptom_.expectation ? nullptr : unchanged_run(rerun, after->result);
        if (unchanged == nullptr || !helps(unchanged->remaining, *after)) {
          if (unchanged == nullptr || reads_nothing(after->result) ||
              !is_clearly_less(unchanged->remaining, after->remaining))
            return fail_with_target(remedy, "fix.other-target", first, *after);
          if (partial == nullptr || after->remaining > partial->remaining) partial = after;
        }
      }
      ++remedy.targets_tested;
    }
    if (partial != nullptr) fail_with_target(remedy, "fix.other-target-in-part", first, *partial);
  }

  void fail_with_target(Remedy& remedy, std::string_view id, const Result& first, const WhatIfRun& after) const {
    const std::vector<std::vector<std::string>> earlier = struck_hosts(first), hosts = struck_hosts(after.result);
    // The value belongs to a run in which all of these faults have moved.
    std::vector<std::string> moved;
    std::int64_t faults = 0;
    for (std::size_t i = 0; i < std::min(hosts.size(), earlier.size()); ++i) {
      if (hosts[i] == earlier[i]) continue;
      const std::size_t known = moved.size();
      for (const std::string& host : hosts[i])
        if (!std::ranges::contains(moved, host)) moved.push_back(host);
      faults += moved.size() > known ? 1 : 0;
    }
    const std::string value = symptom_.expectation ? expectation_value(after.result, symptom_)
                                                   : amount_message(symptom_.kind, after.remaining).text();
    remedy.failed_target = {id, {{"hosts", moved}, {"faults", faults}, {"there", value}}};
    remedy.outcome = Remedy::Outcome::no_help;
    remedy.partly_reduced = true;
    remedy.targets_tested = 0;
    remedy.other_gain = {};
  }

  Remedy evaluate(const ConfigChange& change, const WhatIfRun* after) const {
    Remedy remedy;
    remedy.change = change;
    remedy.baseline = baseline_;
    remedy.before = producer_cost(before_, symptom_.client);
    if (after == nullptr) {
      remedy.outcome = change.already_set ? Remedy::Outcome::already_set : Remedy::Outcome::rejected;
      return remedy;
    }
    if (after->unfinished) {
      remedy.outcome = Remedy::Outcome::unfinished;
      return remedy;
    }
    remedy.after = producer_cost(after->result, symptom_.client);
    remedy.remaining = after->remaining;
    remedy.expectation_baseline = expectation_value(before_, symptom_);
    remedy.expectation_value = expectation_value(after->result, symptom_);
    remedy.partly_reduced = is_clearly_less(baseline_, remedy.remaining);
    remedy.has_no_gain = !is_a_gain(baseline_, remedy.remaining);
    const MeasuredCosts costs = measured_costs(before_, after->result, symptom_);
    remedy.costs = costs.statements;
    // A throttled follower returns to the ISR later, which no figure of the table shows.
    if (const Duration from = longest_under_replication(before_), to = longest_under_replication(after->result);
        change.set.contains(".throttled.rate") && to > from + 1s)
      remedy.costs.push_back({"fix.under-replicated", {{"before", from}, {"after", to}}});
    remedy.other_gain = other_gain(after->result);
    remedy.is_worse = is_clearly_worse(symptom_.kind, baseline_, remedy.remaining);
    remedy.raises_throughput = symptom_.kind == SymptomKind::latency && remedy.after.acked > 2 * remedy.before.acked;
    if (remedy.partly_reduced && leaves_pending(after->result)) remedy.outcome = Remedy::Outcome::postponed;
    if (symptom_.expectation) judge_by_expectation(remedy, after->result);
    if (remedy.is_worse) remedy.worse_figure = worse_measure(remedy, after->result);
    const bool gone = after->result.fingerprint != before_.fingerprint && is_gone(baseline_, *after);
    if (gone) judge_removal(remedy, after->result, costs);
    const bool helps = gone || remedy.partly_reduced || remedy.other_gain;
    remedy.avoids_fault = helps && !std::ranges::includes(after->fault_targets, symptom_.fault_targets);
    if (remedy.avoids_fault) remedy.outcome = Remedy::Outcome::inconclusive;
    if (gone || remedy.partly_reduced) judge_by_consumers(remedy, after->result, gone);
    return remedy;
  }

  // Any change of a run moves a count a little.
  bool is_clearly_less(std::int64_t before, std::int64_t after) const {
    return after < before - before / (severity_of(symptom_.kind) == SymptomSeverity::delay ? 5 : 2);
  }

  // The row of the table that shows that the symptom has grown, or else the value that the reruns compare.
  Message worse_measure(const Remedy& remedy, const Result& after) const {
    if (symptom_.expectation)
      return {"fix.figure",
              {{"label", Message{"fix.label.expectation"}},
               {"from", remedy.expectation_baseline},
               {"to", remedy.expectation_value}}};
    if (Message figure = worse_figure(before_, after, symptom_.kind, symptom_)) return figure;
    return {"fix.figure",
            {{"label", symptom_.metric},
             {"from", amount_message(symptom_.kind, baseline_)},
             {"to", amount_message(symptom_.kind, remedy.remaining)}}};
  }

  // The answer prints the values of the expectation, so they decide whether a change improves or worsens it.
  void judge_by_expectation(Remedy& remedy, const Result& after) const {
    const ExpectationResult *original = expectation_of(before_, symptom_), *changed = expectation_of(after, symptom_);
    if (original == nullptr || changed == nullptr || !original->measured.is_number() ||
        !changed->measured.is_number()) {
      remedy.partly_reduced = remedy.is_worse = remedy.has_no_gain = false;
      return;
    }
    std::int64_t from = original->measured.number / original->measured.divisor;
    std::int64_t to = changed->measured.number / changed->measured.divisor;
    if (symptom_.too_low) std::swap(from, to);
    const bool has_same_unit = is_time(symptom_.kind) == (original->measured.kind == Value::Kind::duration);
    remedy.should_rise = symptom_.too_low;
    remedy.has_no_gain = !is_a_gain(from, to);
    remedy.partly_reduced = remedy.partly_reduced && !remedy.has_no_gain;
    remedy.is_worse = has_same_unit ? is_clearly_worse(symptom_.kind, from, to) : noticeably_more(from, to);
  }

  // A wait is judged by when the consumers have processed their records, whichever metric the reruns compare.
  void judge_by_consumers(Remedy& remedy, const Result& after, bool gone) const {
    if (remedy.outcome == Remedy::Outcome::inconclusive || remedy.outcome == Remedy::Outcome::postponed) return;
    remedy.longer_wait = lengthened_wait(before_, after);
    if (!remedy.longer_wait) {
      if (is_longest_wait())
        remedy.remaining_wait = remaining_wait(before_, after, symptom_.client, Duration{baseline_});
      remedy.only_fetches = only_fetches(remedy, after);
      // After a partial gain, only a wait that stays is news.
      if (const std::optional<GroupWait>& wait = remedy.remaining_wait;
          !gone && wait && wait->after < wait->before - wait->before / 10)
        remedy.remaining_wait.reset();
      if (!remedy.only_fetches) return;
    }
    remedy.other_gain = {};
    remedy.partly_reduced = remedy.raises_throughput = false;
    remedy.outcome = Remedy::Outcome::no_help;
    if (remedy.only_fetches) return;
    remedy.is_worse = true;
    remedy.worse_figure = change_message(remedy.longer_wait->figure);
    if (gone && symptom_.expectation) remedy.outcome = Remedy::Outcome::other_symptom;
    remedy.other_kind = SymptomKind::outage;
    remedy.other_amount = remedy.longer_wait->after.count();
  }

  // Whether the metric improves only because poll() returns the records earlier.
  bool only_fetches(const Remedy& remedy, const Result& after) const {
    const bool measures_delivery = (is_time(symptom_.kind) || symptom_.kind == SymptomKind::lag) &&
                                   symptom_.kind != SymptomKind::pause &&
                                   !symptom_.metric.starts_with("time_to_processed(");
    if (!measures_delivery) return false;
    if (remedy.change.set.contains(".workers=") && !noticeably_more(largest_backlog(after), largest_backlog(before_)))
      return true;
    const std::optional<GroupWait>& wait = remedy.remaining_wait;
    // A much longer wait belongs to another incident.
    return wait && wait->group == symptom_.client && !symptom_.expectation && wait->before.count() <= 2 * baseline_ &&
           wait->after > wait->before - wait->before / 10;
  }

  // A count of rebalances is no wait, and neither is a percentile.
  bool is_longest_wait() const {
    const ExpectationResult* const expected = expectation_of(before_, symptom_);
    const bool is_wait = symptom_.kind == SymptomKind::outage || symptom_.kind == SymptomKind::pause ||
                         (symptom_.kind == SymptomKind::latency && symptom_.scope == Finding::Scope::maximum);
    return is_wait && (expected == nullptr || expected->measured.kind == Value::Kind::duration);
  }

  std::optional<GroupWait> lengthened_wait(const Result& before, const Result& after) const {
    return is_longest_wait() ? longer_wait(before, after, symptom_.client) : std::nullopt;
  }

  // Sets the outcome of a change with which the metric no longer shows the symptom.
  void judge_removal(Remedy& remedy, const Result& after, const MeasuredCosts& costs) const {
    remedy.outcome = Remedy::Outcome::prevents;
    const std::int64_t sent_before = for_same_traffic(records_sent(before_, symptom_.client), before_, after);
    if (records_sent(after, symptom_.client) < sent_before - sent_before / 10 ||
        entries_applied(after) < entries_applied(before_))
      remedy.outcome = Remedy::Outcome::inconclusive;
    else if (leaves_pending(after))
      remedy.outcome = Remedy::Outcome::postponed;
    else if (severity_of(symptom_.kind) == SymptomSeverity::loss && receives_less(before_, after, symptom_.client))
      remedy.outcome = Remedy::Outcome::postponed;
    else if (const auto other = costs.serious ? costs.serious : other_form(before_, after)) {
      remedy.outcome = Remedy::Outcome::other_symptom;
      std::tie(remedy.other_kind, remedy.other_amount) = *other;
      remedy.worse_figure = worse_figure(before_, after, other->first, symptom_);
    }
  }

  // An incremental rebalance stops fewer partitions, static members avoid rebalances, and worker threads let other
  // records pass a slow one. The longest wait shows none of that.
  Message other_gain(const Result& after) const {
    if (!is_time(symptom_.kind) || reads_nothing(after)) return {};
    const Duration original = total_pause(before_, symptom_.client);
    const Duration changed = total_pause(after, symptom_.client);
    if (original.count() < baseline_) return earlier_processing(after);
    if (2 * changed < original) return {"fix.total-pause", {{"before", original}, {"after", changed}}};
    const std::int64_t rebalances = rebalance_count(before_, symptom_.client);
    const std::int64_t remaining = rebalance_count(after, symptom_.client);
    if (rebalances <= 1 || 2 * remaining >= rebalances) return {};
    return {"fix.fewer-rebalances", {{"before", rebalances}, {"after", remaining}}};
  }

  // The p99 of the time until processing ends, if it was close to the longest wait and is at least halved.
  Message earlier_processing(const Result& after) const {
    const StartUpFigures* original = find_figures(before_.start_ups, symptom_.client);
    const StartUpFigures* changed = find_figures(after.start_ups, symptom_.client);
    if (!is_longest_wait() || original == nullptr || changed == nullptr) return {};
    const LatencyFigures &from = original->time_to_processed, &to = changed->time_to_processed;
    const std::int64_t count = for_same_traffic(from.count, before_, after);
    if (2 * from.p99.count() < baseline_ || 2 * to.p99 > from.p99 || to.count < count - count / 100) return {};
    const FigureValue value{Figure::p99_time_to_processed, ClientRole::group, symptom_.client, to.p99.count()};
    return {"fix.most-earlier", {{"figure", change_message({value, from.p99.count()})}}};
  }

  // A run without a settle phase always ends with some records in flight.
  bool leaves_pending(const Result& after) const {
    const std::int64_t added = pending_records(after) - pending_records(before_);
    return after.cut_off ? symptom_.kind == SymptomKind::failed && added > baseline_ / 2 : added > 0;
  }

  bool is_gone(std::int64_t amount_before, const WhatIfRun& after) const {
    return !after.unfinished && !reads_nothing(after.result) && is_prevented(symptom_, amount_before, after);
  }

  // A group that receives no records shows no waits, but that is no improvement.
  bool reads_nothing(const Result& after) const {
    return std::ranges::any_of(after.delivery, [&](const auto& entry) {
      return severity_of(symptom_.kind) == SymptomSeverity::delay && entry.first == symptom_.client &&
             entry.second["delivered"] == 0;
    });
  }

  // Whether the run has a cost that outweighs the symptom, or still has the symptom in another form.
  bool keeps_a_problem(const Result& before, const Result& after) const {
    return measured_costs(before, after, symptom_).serious || other_form(before, after) ||
           lengthened_wait(before, after);
  }

  // The part of the symptom that its metric no longer counts.
  std::optional<SymptomAmount> other_form(const Result& before, const Result& after) const {
    // Records can have the same kind of problem in another way, which the metric does not count.
    if (const std::int64_t left = amount(after, symptom_.kind, symptom_.client);
        severity_of(symptom_.kind) != SymptomSeverity::delay && !symptom_.expectation && !is_wrong_count(symptom_) &&
        !symptom_.counts_processing && symptom_.figure != Figure::at_risk &&
        !is_reduced_enough(symptom_, amount(before, symptom_.kind, symptom_.client), left) &&
        amount(before, symptom_.kind, symptom_.client) - left < baseline_ / 2)
      return std::pair{symptom_.kind, left};
    return std::nullopt;
  }

  std::vector<const WhatIfRun*> find_affected_seeds() const {
    std::vector<const WhatIfRun*> affected;
    constexpr std::uint64_t kSeedsPerWanted = 5, kFewestSeeds = 20;
    const auto [first, last] = plan_.extra_seed_range.value_or(std::pair{
        plan_.seed + 1, plan_.seed + std::max<std::uint64_t>(kFewestSeeds, kSeedsPerWanted * plan_.extra_seeds)});
    for (std::uint64_t tried = 0; affected.size() < plan_.extra_seeds && tried <= last - first;) {
      const std::size_t batch_size = plan_.affordable(
          std::min<std::uint64_t>(plan_.extra_seeds - affected.size(), last - first - tried + 1), before_);
      if (batch_size == 0) break;
      std::vector<Rerun> batch;
      for (std::size_t i = 0; i < batch_size; ++i, ++tried)
        if (first + tried != plan_.seed) batch.push_back({"", "", first + tried});
      for (const WhatIfRun* candidate : reruns_.get(batch))
        if (candidate != nullptr && occurs(*candidate)) affected.push_back(candidate);
    }
    return affected;
  }

  // Repeats each change that helped with extra seeds that also show the symptom.
  void try_other_seeds(std::vector<Remedy>& remedies, AffectedSeeds& seeds) const {
    const auto fixes =
        static_cast<std::size_t>(std::ranges::count_if(remedies, [&](const Remedy& remedy) { return helped(remedy); }));
    if (fixes == 0) return;
    const bool can_confirm = plan_.extra_seeds > 0 && plan_.affordable(fixes + 1, before_) > fixes;
    if (!seeds && can_confirm) seeds = find_affected_seeds();
    const std::size_t tested = can_confirm ? plan_.affordable(fixes * seeds->size(), before_) / fixes : 0;
    std::vector<std::pair<Remedy*, const WhatIfRun*>> pairs;
    std::vector<Rerun> requests;
    for (Remedy& remedy : remedies)
      for (std::size_t i = 0; helped(remedy) && i < tested; ++i) {
        pairs.emplace_back(&remedy, (*seeds)[i]);
        requests.push_back({remedy.change.set, remedy.change.prerequisite, (*seeds)[i]->result.seed});
      }
    const std::vector<const WhatIfRun*> after = reruns_.get(requests);
    for (std::size_t i = 0; i < pairs.size(); ++i) {
      Remedy& remedy = *pairs[i].first;
      const WhatIfRun& before = *pairs[i].second;
      ++remedy.seeds_tested;
      if (after[i] == nullptr) continue;
      if (is_gone(before.remaining, *after[i]) && !keeps_a_problem(before.result, after[i]->result))
        ++remedy.seeds_prevented;
      if (after[i]->unfinished || !is_a_gain(before.remaining, after[i]->remaining)) continue;
      ++remedy.seeds_lower;
      remedy.seeds_reduced += is_clearly_less(before.remaining, after[i]->remaining) ? 1U : 0U;
      remedy.most_left = std::max(remedy.most_left, after[i]->remaining);
    }
    // A change that helps with only some seeds may have helped by chance.
    for (Remedy& remedy : remedies) {
      if (!helped(remedy)) continue;
      if (remedy.outcome == Remedy::Outcome::no_help) {
        remedy.partly_reduced = 2 * remedy.seeds_reduced >= remedy.seeds_tested;
        remedy.seeds_prevented = remedy.seeds_lower = remedy.seeds_reduced = remedy.seeds_tested = 0;
        continue;
      }
      remedy.seeds_wanted = can_confirm && tested == seeds->size() ? plan_.extra_seeds : tested;
      if (remedy.seeds_prevented < remedy.seeds_tested || remedy.seeds_tested == 0 ||
          remedy.needed_duration > Duration{})
        remedy.outcome = Remedy::Outcome::sometimes;
    }
  }

  bool occurs(const WhatIfRun& run) const {
    if (run.unfinished) return false;
    const ExpectationResult* const expected = expectation_of(run.result, symptom_);
    return expected == nullptr ? run.remaining > baseline_ / 10 : !expected->holds;
  }

  Reruns& reruns_;
  const WhatIfPlan& plan_;
  const Result& before_;
  const Symptom& symptom_;
  std::int64_t baseline_;  // the symptom's metric before any change
};

}  // namespace

bool is_reduced_enough(const Symptom& symptom, std::int64_t amount_before, std::int64_t remaining) {
  switch (severity_of(symptom.kind)) {
    case SymptomSeverity::loss:
    case SymptomSeverity::reordering:
      return remaining == 0;
    case SymptomSeverity::duplication:
      return remaining <= amount_before / 20;
    case SymptomSeverity::delay:
      if (symptom.kind == SymptomKind::errors) return remaining == 0;
      return remaining <
             amount_before / (symptom.kind == SymptomKind::latency || symptom.kind == SymptomKind::lag ? 4 : 2);
  }
  return false;
}

bool is_prevented(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after) {
  if (after.unfinished) return false;
  if (!symptom.expectation) {
    // The committed lag includes the records between two commits, but the lag does not.
    const bool caught_up = symptom.kind == SymptomKind::lag && !symptom.metric.starts_with("max(lag(") &&
                           noticeably_more(after.remaining, amount_before) &&
                           keeps_up(after.result, symptom.client, after.remaining);
    return (is_reduced_enough(symptom, amount_before, after.remaining) || caught_up) &&
           reordered_in_log(after.result, symptom) == 0;
  }
  const ExpectationResult* const expected = expectation_of(after.result, symptom);
  return expected == nullptr ? symptom.of_call : expected->holds;
}

std::vector<EntryTrial> try_without(Reruns& reruns, const std::vector<std::set<std::size_t>>& removals) {
  return RemedyEvaluator{reruns}.without(removals);
}

std::vector<Remedy> try_changes(Reruns& reruns, const std::vector<ConfigChange>& changes, AffectedSeeds& seeds) {
  return RemedyEvaluator{reruns}.run(changes, seeds);
}

}  // namespace kafkasim::sim
