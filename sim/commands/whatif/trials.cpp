#include "sim/commands/whatif/trials.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "sim/commands/whatif/entries.hpp"
#include "sim/commands/whatif/settings_in_force.hpp"
#include "sim/commands/whatif/shared_beginning.hpp"
#include "sim/commands/whatif/tried_run.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/parallel.hpp"

namespace kafkasim::sim {
namespace {

// Of the producer that suffered; where it is a group, of all.
Price price_of(const Result& result, const std::string& of) {
  const bool his = std::any_of(result.records.begin(), result.records.end(),
                               [&](const auto& one) { return !of.empty() && matches_client(one.first, of); });
  Price price;
  for (const auto& [name, latency] : result.produce_latency)
    if (!his || matches_client(name, of)) price.latency = std::max(price.latency, latency.p99);
  for (const auto& [name, records] : result.records)
    if (!his || matches_client(name, of)) price.silence = std::max(price.silence, records.gap);
  return price;
}

// By the scenario's own producers: what pipelines write, and what members set aside, follows from that, and is less
// when they need not repeat it. Where it is a producer that suffered the others do not matter: a run may end earlier
// than before.
std::int64_t sent(const Result& result, const std::string& of) {
  std::int64_t all = 0;
  const auto of_member = [](const std::string& name) { return name.ends_with("/sender"); };
  const bool his = std::any_of(result.records.begin(), result.records.end(), [&](const auto& one) {
    return !of.empty() && matches_client(one.first, of) && !of_member(one.first);
  });
  for (const auto& [name, records] : result.records)
    if ((!his || matches_client(name, of)) && !of_member(name) &&
        std::none_of(result.effects.begin(), result.effects.end(),
                     [&, &who = name](const auto& pipeline) { return matches_client(who, pipeline.first); }))
      all += records.sent - records.resent;
  return all;
}

std::int64_t struck(const Result& result) {
  return std::count_if(result.timeline.begin(), result.timeline.end(),
                       [](const EntryResult& one) { return one.at && !one.hosts.empty(); });
}

// A second copy behind later records is no disorder by itself, nor is it the end of one.
std::int64_t stored_behind(const Result& result, const Complaint& complaint) {
  std::int64_t all = 0;
  for (const auto& [name, figures] : result.records)
    if (complaint.kind == SymptomKind::reordered && matches_client(name, complaint.of)) all += figures.reordered;
  return all;
}

// Records that nobody has worked through, be they in somebody's hands: what a cure must not leave behind, either. What
// was handed out a second time may have been worked through once.
std::int64_t undone(const Result& result) {
  std::int64_t all = 0;
  for (const auto& [name, delivery] : result.delivery) {
    // The application has also finished with records that it sent to another topic, skipped or deduplicated.
    const std::int64_t finished = delivery.processed + delivery.sent_on + delivery.dead_lettered -
                                  delivery.buried_again + delivery.abandoned +
                                  std::max<std::int64_t>(0, delivery.deduplicated - delivery.redelivered);
    all += delivery.unread + std::max<std::int64_t>(0, delivery.delivered - delivery.redelivered - finished);
  }
  return all;
}

// A little more of what was there before is brought by chance: runs differ.
bool noticeably_more(std::int64_t had, std::int64_t has) { return has > had + had / 4; }

// By what factor a change raises a timeout or a capacity. 0 if it raises none.
std::int64_t growth_of(const std::string& set, const Scenario& scenario) {
  const std::string_view path = std::string_view{set}.substr(0, set.find('='));
  if (path == "cluster.disk.capacity") return 10;
  if (!path.ends_with(".ms") && !path.ends_with(".buffer.memory")) return 0;
  const std::string before = in_force(path, scenario), after = set.substr(path.size() + 1);
  if (!is_count(before) || !is_count(after) || std::stoll(before) <= 0) return 0;
  return std::stoll(after) / std::stoll(before);
}

// A change may help only because a fault falls between two batches or transactions. Each further seed therefore moves
// the whole timeline by another fraction of a second.
void shift_timeline(Scenario& scenario, std::uint64_t step) {
  const Duration shift = 1ms * static_cast<std::int64_t>(step % 200 * 37 % 200);
  for (Entry& entry : scenario.timeline)
    if (entry.when.kind == When::Kind::at) entry.when.at = {entry.when.at.low + shift, entry.when.at.high + shift};
}

// Records that the group received for the first time.
std::int64_t received(const Result& result, const std::string& group) {
  for (const auto& [name, delivery] : result.delivery)
    if (name == group) return delivery.delivered - delivery.redelivered;
  return 0;
}

class Trials {
 public:
  Trials(const TrialPlan& plan, const Result& before, const Complaint& complaint)
      : plan_{plan},
        before_{before},
        complaint_{complaint},
        had_{complaint.from == kNever ? amount(before, complaint) : (complaint.to - complaint.from).count()} {}

  std::vector<Trial> run(const std::vector<Change>& changes) {
    std::vector<Wanted> wanted;
    for (const Change& change : changes)
      if (!change.in_force) wanted.push_back({&change.set, plan_.seed});
    std::vector<std::optional<TriedRun>> first;
    if (!results(wanted, first)) return {};
    std::vector<Trial> trials;
    auto next = first.begin();
    for (const Change& change : changes) trials.push_back(judge(change, change.in_force ? std::nullopt : *next++));
    const auto outlast = [&](std::size_t i) {
      if (trials[i].outcome == Trial::Outcome::saved) run_longer(trials[i]);
    };
    return each(trials.size(), outlast) && confirm(trials) ? trials : std::vector<Trial>{};
  }

  // Of these entries of the timeline: those without which, each left out alone, the harm does not come.
  std::vector<std::size_t> needed(const Scenario& scenario, const std::vector<std::size_t>& entries) const {
    std::vector<char> all_well(entries.size());
    const std::size_t pieces = std::clamp<std::size_t>(plan_.jobs, 1, std::max<std::size_t>(1, entries.size()));
    const auto leave_out = [&](std::size_t piece) {
      SharedBeginning beginning{std::make_shared<const Scenario>(scenario), bound_of(before_)};
      for (std::size_t i = piece; i < entries.size(); i += pieces) {
        const TriedRun after = beginning.without(entries[i], *before_.timeline[entries[i]].at, complaint_);
        const bool gone = is_over(complaint_, had_, after) && !reads_nothing(after.result);
        all_well[i] = gone && !other_harm(before_, after.result) ? 1 : 0;
      }
    };
    std::vector<std::size_t> all;
    if (!entries.empty() && each(pieces, leave_out))
      for (std::size_t i = 0; i < entries.size(); ++i)
        if (all_well[i] != 0) all.push_back(entries[i]);
    return all;
  }

 private:
  bool each(std::size_t count, const std::function<void(std::size_t)>& work) const {
    return run_ordered(count, plan_.jobs, {work, [](std::size_t) { return true; }, plan_.go_on});
  }

  // A run with one changed setting.
  struct Wanted {
    const std::string* set;
    std::uint64_t seed;
  };

  // Fills `out` in the order of `wanted`. Returns false if the user interrupted the runs.
  bool results(const std::vector<Wanted>& wanted, std::vector<std::optional<TriedRun>>& out) const {
    out.resize(wanted.size());
    return each(wanted.size(), [&](std::size_t i) { out[i] = result(*wanted[i].set, wanted[i].seed); });
  }

  // Nothing when the scenario does not take the change.
  std::optional<TriedRun> result(const std::string& set, std::uint64_t seed) const {
    std::optional<Scenario> scenario = planned(plan_, set, seed);
    if (!scenario) return std::nullopt;
    shift_timeline(*scenario, seed - plan_.seed);
    return try_run(std::make_shared<const Scenario>(std::move(*scenario)), complaint_, bound_of(before_));
  }

  // A higher limit may only move the harm past the end of the run. The run is then repeated for as much longer as the
  // limit has grown, within a budget of events.
  void run_longer(Trial& trial) const {
    constexpr std::int64_t kMostTimes = 12, kEvents = 600'000;
    const std::optional<Scenario> original = planned(plan_, "", plan_.seed);
    if (severity_of(complaint_.kind) == SymptomSeverity::delay || !original || !original->duration || had_ == 0) return;
    const std::int64_t growth = growth_of(trial.change.set, *original);
    if (growth < 2) return;
    const std::int64_t affordable = std::max<std::int64_t>(2, kEvents / static_cast<std::int64_t>(before_.events + 1));
    const std::int64_t times = std::min({growth, kMostTimes, affordable});
    TrialPlan longer = plan_;
    const Duration window = *original->duration * times;
    longer.sets.push_back("duration=" + std::to_string(window / 1ms) + "ms");
    std::optional<Scenario> scenario = planned(longer, trial.change.set, plan_.seed);
    if (!scenario) return;
    const TriedRun after =
        try_run(std::make_shared<const Scenario>(std::move(*scenario)), complaint_, bound_of(before_));
    if (after.unfinished) return;
    trial.window = window;
    if (spared(complaint_, had_ * times, after.left)) return;
    trial.outcome = Trial::Outcome::postponed;
    trial.left = after.left;
  }

  Trial judge(const Change& change, const std::optional<TriedRun>& after) const {
    Trial trial;
    trial.change = change;
    trial.before = price_of(before_, complaint_.of);
    if (!after) {
      trial.outcome = change.in_force ? Trial::Outcome::in_force : Trial::Outcome::refused;
      return trial;
    }
    if (after->unfinished) {
      trial.outcome = Trial::Outcome::unfinished;
      return trial;
    }
    trial.after = price_of(after->result, complaint_.of);
    trial.left = std::max(after->left, stored_behind(after->result, complaint_));
    if (const ExpectationResult* const expected = expectation_of(after->result, complaint_))
      trial.found = is_count(expected->value) ? grouped(std::stoll(expected->value)) : expected->value;
    trial.eases = trial.left * 2 < had_;
    const bool same = after->result.fingerprint == before_.fingerprint;  // it changes nothing in this run
    if (same || !is_gone(had_, *after)) return trial;
    trial.outcome = Trial::Outcome::saved;
    const std::int64_t had_sent = sent(before_, complaint_.of);
    if (sent(after->result, complaint_.of) < had_sent - had_sent / 10 || struck(after->result) < struck(before_))
      trial.outcome = Trial::Outcome::no_test;
    else if (complaint_.kind == SymptomKind::failed && !after->result.cut_off &&
             after->result.total.under_way > before_.total.under_way)
      trial.outcome = Trial::Outcome::postponed;
    else if (severity_of(complaint_.kind) == SymptomSeverity::loss &&
             received(after->result, complaint_.of) < received(before_, complaint_.of))
      trial.outcome = Trial::Outcome::postponed;
    else if (const auto other = other_harm(before_, after->result)) {
      trial.outcome = Trial::Outcome::other_harm;
      std::tie(trial.instead, trial.more) = *other;
    }
    return trial;
  }

  bool is_gone(std::int64_t had, const TriedRun& after) const {
    if (after.unfinished || reads_nothing(after.result)) return false;
    return is_over(complaint_, had, after) || only_its_start_is_left(after.result, after.left);
  }

  // A group's first seconds are no part of what was to be cured.
  bool only_its_start_is_left(const Result& after, std::int64_t left) const {
    return complaint_.kind == SymptomKind::outage && complaint_.from == kNever && !complaint_.expectation &&
           !only_waits_for_its_start(before_, complaint_.of, Duration{had_}) &&
           only_waits_for_its_start(after, complaint_.of, Duration{left});
  }

  // A group that is handed nothing waits for nothing.
  bool reads_nothing(const Result& after) const {
    return std::any_of(after.delivery.begin(), after.delivery.end(), [&](const auto& one) {
      return severity_of(complaint_.kind) == SymptomSeverity::delay && one.first == complaint_.of &&
             one.second.delivered == 0;
    });
  }

  // A harm as grave that was not there before.
  std::optional<std::pair<SymptomKind, std::int64_t>> other_harm(const Result& before, const Result& after) const {
    for (std::size_t i = 0; i < kSymptomKinds; ++i) {
      const auto kind = static_cast<SymptomKind>(i);
      // Who keeps order, or works once, and falls ever farther behind is no cure.
      const SymptomSeverity grave = severity_of(complaint_.kind);
      if (kind == SymptomKind::lag && (grave == SymptomSeverity::duplication || grave == SymptomSeverity::reordering))
        if (const std::int64_t had = amount(before, kind, ""), has = amount(after, kind, "");
            has > 2 * had && has > after.total.sent / 5)
          return std::pair{kind, has};
      const bool same = kind == complaint_.kind && complaint_.from == kNever;  // of one in a row: it may have moved
      if (severity_of(kind) > severity_of(complaint_.kind) || same || kind == SymptomKind::passed) continue;
      const std::int64_t had = amount(before, kind, ""), has = amount(after, kind, "");
      // Retention may take what everybody has read.
      if (kind == SymptomKind::removed && !after.delivery.empty() &&
          amount(after, SymptomKind::skipped, "") <= amount(before, SymptomKind::skipped, ""))
        continue;
      if (severity_of(kind) == SymptomSeverity::delay) {
        // Waits change into each other all the time: one as long as that which was to be cured is meant.
        if (is_time(kind) && is_time(complaint_.kind) && has > 2 * had && has >= had_) return std::pair{kind, has};
      } else if (noticeably_more(had, has)) {
        return std::pair{kind, has};
      }
    }
    // A partition that has a reader again, which reads nothing, waits all the same.
    if (const std::int64_t waits = amount(after, SymptomKind::outage, complaint_.of);
        complaint_.kind == SymptomKind::pause && waits * 2 >= had_ &&
        amount(before, SymptomKind::outage, complaint_.of) <= 2 * had_ &&
        !only_waits_for_its_start(after, complaint_.of, Duration{waits}))
      return std::pair{SymptomKind::outage, waits};
    // Who is far behind may be so a little more.
    const std::int64_t behind = undone(before);
    if (severity_of(complaint_.kind) != SymptomSeverity::loss &&
        undone(after) > behind + std::max(behind / 4, before.total.sent / 100))
      return std::pair{SymptomKind::lag, undone(after)};
    return std::nullopt;
  }

  // What helped is tried with further seeds with which the harm occurs.
  bool confirm(std::vector<Trial>& trials) const {
    const auto helped = [](const Trial& one) { return one.outcome == Trial::Outcome::saved; };
    if (std::none_of(trials.begin(), trials.end(), helped)) return true;
    std::vector<std::pair<std::uint64_t, TriedRun>> harmed;
    constexpr std::uint64_t kSeedsPerWanted = 5, kFewestSeeds = 20;
    const auto [first, last] = plan_.further_range.value_or(
        std::pair{plan_.seed + 1, plan_.seed + std::max<std::uint64_t>(kFewestSeeds, kSeedsPerWanted * plan_.further)});
    for (std::uint64_t tried = 0; harmed.size() < plan_.further && tried <= last - first;) {
      const std::size_t many = std::min<std::uint64_t>(plan_.further - harmed.size(), last - first - tried + 1);
      const std::uint64_t next = first + tried;
      std::vector<std::optional<TriedRun>> more(many);
      const auto run = [&](std::size_t i) {
        if (next + i != plan_.seed) more[i] = result("", next + i);
      };
      if (!each(many, run)) return false;
      for (std::size_t i = 0; i < many; ++i)
        if (more[i] && occurs(*more[i])) harmed.emplace_back(next + i, std::move(*more[i]));
      tried += many;
    }
    std::vector<std::pair<Trial*, std::size_t>> pairs;
    std::vector<Wanted> wanted;
    for (Trial& trial : trials)
      for (std::size_t i = 0; helped(trial) && i < harmed.size(); ++i) {
        pairs.emplace_back(&trial, i);
        wanted.push_back({&trial.change.set, harmed[i].first});
      }
    std::vector<std::optional<TriedRun>> after;
    if (!results(wanted, after)) return false;
    for (std::size_t i = 0; i < pairs.size(); ++i) {
      Trial& trial = *pairs[i].first;
      const TriedRun& before = harmed[pairs[i].second].second;
      ++trial.seeds;
      if (!after[i]) continue;
      if (is_gone(before.left, *after[i]) && !other_harm(before.result, after[i]->result)) ++trial.saved;
    }
    // One seed proves nothing: what it is spared by may be luck.
    for (Trial& trial : trials) {
      if (!helped(trial)) continue;
      trial.wanted = plan_.further;
      if (trial.saved < trial.seeds || trial.seeds == 0) trial.outcome = Trial::Outcome::sometimes;
    }
    return true;
  }

  bool occurs(const TriedRun& run) const {
    if (run.unfinished) return false;
    const ExpectationResult* const expected = expectation_of(run.result, complaint_);
    return expected == nullptr ? run.left > had_ / 10 : !expected->holds;
  }

  const TrialPlan& plan_;
  const Result& before_;
  const Complaint& complaint_;
  std::int64_t had_;  // before any change
};

}  // namespace

void shorten(TrialPlan& plan, std::uint64_t events) {
  constexpr std::uint64_t kLongRun = 200'000;
  if (events <= kLongRun) return;
  plan.shortened = true;
  plan.further = events > 2 * kLongRun ? 1 : 2;
  plan.further_range = {plan.seed + 1, plan.seed + 3 * plan.further};
}

bool spared(const Complaint& complaint, std::int64_t had, std::int64_t left) {
  switch (severity_of(complaint.kind)) {
    case SymptomSeverity::loss:
    case SymptomSeverity::reordering:
      return left == 0;
    case SymptomSeverity::duplication:
      return left <= had / 20;
    case SymptomSeverity::delay:
      return left < had / (complaint.kind == SymptomKind::latency || complaint.kind == SymptomKind::lag ? 4 : 2);
  }
  return false;
}

bool is_over(const Complaint& complaint, std::int64_t had, const TriedRun& after) {
  if (after.unfinished) return false;
  if (!complaint.expectation)
    return (spared(complaint, had, after.left) ||
            (complaint.kind == SymptomKind::lag && keeps_up(after.result, complaint.of, after.left))) &&
           stored_behind(after.result, complaint) == 0;
  const ExpectationResult* const expected = expectation_of(after.result, complaint);
  return expected != nullptr && expected->holds;
}

std::vector<std::string> needed_for(const TrialPlan& plan, const Result& before, const Complaint& complaint,
                                    const Finding& finding) {
  const std::optional<Scenario> scenario = planned(plan, "", plan.seed);
  if (!scenario) return {};
  std::vector<std::string> names;
  for (const std::size_t entry :
       Trials{plan, before, complaint}.needed(*scenario, blows_before(*scenario, before, finding)))
    names.push_back(entry_text(scenario->timeline[entry]));
  return names;
}

std::vector<Trial> try_changes(const TrialPlan& plan, const Result& before, const Complaint& complaint,
                               const std::vector<Change>& changes) {
  return Trials{plan, before, complaint}.run(changes);
}

}  // namespace kafkasim::sim
