#include "sim/analysis/causes/wait_steps.hpp"

#include <algorithm>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::int64_t kShownPercent = 15, kCausePercent = 25, kParallelPercent = 75, kNearlyAllPercent = 90;

bool reaches(Duration part, std::int64_t percent, Duration whole) { return part >= whole / 100 * percent; }

const Message* lead_clause(const Explanation& explanation) {
  for (const Message& clause : explanation.reasons)
    if (clause.id() == explanation.lead) return &clause;
  return nullptr;
}

// A failover has other words while no controller works, but it is the same state.
bool is_same_state(const Message& a, const Message& b) {
  const auto is_failover = [](const Message& clause) {
    return clause.id().starts_with("wait.failover") || clause.id() == "reason.not-replaced";
  };
  if (!is_failover(a) || !is_failover(b)) return a == b;
  return a.find("host")->names == b.find("host")->names && a.find("partition")->names == b.find("partition")->names;
}

// A fault in a short step surely adds to the length of that wait. It need not add to a count or to a percentile.
enum class NamedFaults : std::uint8_t { of_all_steps, of_main_step };

// Divides slices among steps. Each slice belongs to one step, so the times of the steps add up.
class WaitSteps {
 public:
  WaitSteps(const Analyzer& analyzer, const std::vector<WaitSlice>& slices) : analyzer_{analyzer} {
    constexpr std::int64_t kMaxSlices = 1000;
    for (const WaitSlice& slice : slices) {
      total_ += slice.time;
      end_ = std::max(end_, analyzer.facts.waits.samples[slice.sample].at);
    }
    const Duration shortest = std::ssize(slices) > kMaxSlices ? total_ / kMaxSlices : Duration{};
    for (const WaitSlice& slice : slices) {
      if (slices_.empty() || slices_.back().time + slice.time > shortest) read(slice);
      slices_.back().time += slice.time;
    }
    choose_chains();
    form_steps();
  }

  Duration total() const { return total_; }

  // `length` is the time that the reader knows for the wait. With 0, no step states its time.
  Explanation explain(Duration length, NamedFaults named) const {
    const bool timed = length > Duration{};
    std::vector<const Step*> shown = shown_steps(timed ? kShownPercent : kCausePercent, timed ? 4 : 2);
    if (shown.empty()) return {};
    const Step* main = shown.front();
    Explanation explanation = explain_step(*main).explanation;
    if (!decides(*main)) explanation.cause = Cause::unknown;
    if (shown.size() == 1 && reaches(main->time, kNearlyAllPercent, length)) return explanation;
    const Explanation first = std::exchange(explanation, {});
    if (timed) stable_order(shown, [](const Step* a, const Step* b) { return a->slices.front() < b->slices.front(); });
    std::vector<Message> printed;
    std::vector<std::size_t> previous;  // the slices of the last clauses that stated their time
    for (const Step* step : shown) {
      auto [part, presences] = explain_step(*step);
      // A failover that never took place adds nothing to a wait that goes on for the same reason afterwards.
      if (part.cause == Cause::leader_silent && interrupts(*step, *main)) continue;
      const bool omits_faults = step != main && named == NamedFaults::of_main_step;
      if (omits_faults) part.impairments.clear();
      std::vector<Period> periods;
      for (std::size_t i = 0; i < part.reasons.size(); ++i) {
        const Message& clause = part.reasons[i];
        const auto has_it = [&](const Message& other) { return is_same_state(clause, other); };
        if (std::any_of(printed.begin(), printed.end(), has_it)) continue;
        if (omits_faults && (names_fault(clause) || clause.id() == "reason.healed")) continue;
        printed.push_back(clause);
        add_to_periods(clause, timed && is_state(clause) ? presences[i] : std::vector<std::size_t>{}, periods);
      }
      if (periods.empty()) continue;
      part.reasons.clear();
      for (const Period& period : periods) {
        part.reasons.push_back(period.slices.empty() ? clauses(period.parts) : with_time(period, previous));
        if (!period.slices.empty()) previous = period.slices;
      }
      if (!timed && !explanation.reasons.empty()) part.reasons = {{"share.meanwhile", {{"share", part.reason()}}}};
      if (part.cause != first.cause) explanation.lesser_causes.push_back(part.cause);
      explanation.append(part);
    }
    std::tie(explanation.cause, explanation.host, explanation.partition, explanation.lead, explanation.detail) =
        std::tie(first.cause, first.host, first.partition, first.lead, first.detail);
    return explanation;
  }

 private:
  // The chains that have the same explanation.
  struct Chain {
    Explanation explanation;
    std::size_t origin = 0;  // in origins_
    Duration time{};         // in which it was present
  };
  // What a chain ends in: its faults, or its cause if it has none.
  struct Origin {
    std::set<std::size_t> impairments;
    Cause cause = Cause::unknown;
    Duration time{};
  };
  struct Slice {
    std::uint32_t sample = 0;
    Duration time{};
    std::vector<std::size_t> present{};  // in chains_
    std::vector<std::size_t> chains{};   // those that choose_chains() keeps, the deciding one first
  };
  struct Step {
    std::size_t chain = 0;  // the one that decided for the longest time
    Duration time{};
    std::vector<std::size_t> slices{};
  };

  // Consecutive clauses whose states last about as long as the first one. Events follow their states.
  struct Period {
    std::vector<std::size_t> slices;  // empty if the first clause is an event
    std::vector<Message> parts;
  };

  Instant time_of(const Slice& slice) const { return analyzer_.facts.waits.samples[slice.sample].at; }
  const Explanation& explanation_of(const Step& step) const { return chains_[step.chain].explanation; }

  void read(const WaitSlice& from) {
    Slice& slice = slices_.emplace_back(Slice{from.sample});
    const Instant at = time_of(slice) - 1ns;
    for (WaitChain& chain : analyzer_.graph.chains(from.root->wait, from.sample)) {
      const auto [known, added] = known_.try_emplace({std::move(chain), analyzer_.phase_at(at)});
      if (added) known->second = add_chain(explain_chain(analyzer_, known->first.first, at, end_));
      if (std::count(slice.chains.begin(), slice.chains.end(), known->second) == 0)
        slice.chains.push_back(known->second);
    }
    slice.present = slice.chains;
  }

  std::size_t add_chain(Explanation explanation) {
    for (std::size_t i = 0; i < chains_.size(); ++i)
      if (chains_[i].explanation.cause == explanation.cause && chains_[i].explanation.reasons == explanation.reasons)
        return i;
    const Cause cause = explanation.impairments.empty() ? explanation.cause : Cause::unknown;
    std::size_t origin = 0;
    while (origin < origins_.size() &&
           (origins_[origin].impairments != explanation.impairments || origins_[origin].cause != cause))
      ++origin;
    if (origin == origins_.size()) origins_.push_back({explanation.impairments, cause});
    chains_.push_back({std::move(explanation), origin});
    return chains_.size() - 1;
  }

  // A record can wait for several things at once. The origin that lasts longest decides, because the record would have
  // waited for it anyway. Another chain stays only if it has the same cause and lasts about as long.
  void choose_chains() {
    for (const Slice& slice : slices_)
      for (auto chain = slice.chains.begin(); chain != slice.chains.end(); ++chain) {
        const auto has_origin = [&](std::size_t other) { return chains_[other].origin == chains_[*chain].origin; };
        chains_[*chain].time += slice.time;
        if (std::none_of(slice.chains.begin(), chain, has_origin)) origins_[chains_[*chain].origin].time += slice.time;
      }
    const auto rank = [&](std::size_t id) {
      const Chain& chain = chains_[id];
      return std::tuple{!chain.explanation.reasons.empty(), origins_[chain.origin].time, chain.time, ~id};
    };
    for (Slice& slice : slices_) {
      if (slice.chains.size() == 1) continue;
      stable_order(slice.chains, [&](std::size_t a, std::size_t b) { return rank(a) > rank(b); });
      const Chain& deciding = chains_[slice.chains.front()];
      std::erase_if(slice.chains, [&](std::size_t id) {
        return chains_[id].explanation.cause != deciding.explanation.cause ||
               !reaches(origins_[chains_[id].origin].time, kParallelPercent, origins_[deciding.origin].time);
      });
    }
  }

  // Chains that differ only in names form one step. A short step joins a longer one with the same cause and lead.
  void form_steps() {
    std::vector<Step> candidates(chains_.size());
    for (std::size_t i = 0; i < slices_.size(); ++i) {
      Step& step = candidates[slices_[i].chains.front()];
      step.chain = slices_[i].chains.front();
      step.time += slices_[i].time;
      step.slices.push_back(i);
    }
    std::erase_if(candidates, [](const Step& step) { return step.slices.empty(); });
    const auto has_same_clauses = [&](const Step& step, const Step& other) {
      return Explanation{.cause = explanation_of(step).cause, .reasons = explanation_of(step).reasons}.absorb(
          explanation_of(other));
    };
    const auto is_short_variant = [&](const Step& step, const Step& other) {
      const Message *lead = lead_clause(explanation_of(step)), *other_lead = lead_clause(explanation_of(other));
      return !reaches(other.time, kShownPercent, total_) && lead != nullptr && other_lead != nullptr &&
             Message{*lead}.absorb(*other_lead);
    };
    steps_ = joined_steps(joined_steps(std::move(candidates), has_same_clauses), is_short_variant);
  }

  template <class Belongs>
  std::vector<Step> joined_steps(std::vector<Step> candidates, const Belongs& belongs) const {
    const auto is_longer = [](const Step& a, const Step& b) { return a.time > b.time; };
    stable_order(candidates, is_longer);
    std::vector<Step> steps;
    for (Step& other : candidates) {
      const auto step = std::find_if(steps.begin(), steps.end(), [&](const Step& longer) {
        return chains_[longer.chain].origin == chains_[other.chain].origin &&
               explanation_of(longer).cause == explanation_of(other).cause && belongs(longer, other);
      });
      if (step == steps.end()) {
        steps.push_back(std::move(other));
        continue;
      }
      step->time += other.time;
      step->slices.insert(step->slices.end(), other.slices.begin(), other.slices.end());
    }
    for (Step& step : steps) std::sort(step.slices.begin(), step.slices.end());
    stable_order(steps, is_longer);
    return steps;
  }

  void add_to_periods(const Message& clause, std::vector<std::size_t> slices, std::vector<Period>& periods) const {
    const Duration time = time_in(slices), last = periods.empty() ? Duration{} : time_in(periods.back().slices);
    if (periods.empty() || (!slices.empty() && !reaches(std::min(time, last), 95, std::max(time, last))))
      periods.push_back({std::move(slices), {}});
    periods.back().parts.push_back(clause);
  }

  Message with_time(const Period& period, const std::vector<std::size_t>& previous) const {
    const Duration time = time_in(period.slices);
    const bool follows = !previous.empty() && previous.back() < period.slices.front();
    const Duration span = time_of(slices_[period.slices.back()]) - time_of(slices_[period.slices.front()]);
    return {"share.time",
            {{"then", follows ? "then" : ""},
             {"total", reaches(time, 80, span) ? "" : "a total of"},
             {"time", time},
             {"reason", clauses(period.parts)}}};
  }

  // Whether the cause and the faults of `main` decide the wait both before and after the step.
  bool interrupts(const Step& step, const Step& main) const {
    bool before = false, after = false;
    for (const Step& other : steps_) {
      if (explanation_of(other).cause != explanation_of(main).cause ||
          chains_[other.chain].origin != chains_[main.chain].origin)
        continue;
      before = before || other.slices.front() < step.slices.front();
      after = after || step.slices.back() < other.slices.back();
    }
    return before && after && explanation_of(step).cause != explanation_of(main).cause;
  }

  Duration cause_time(Cause cause) const {
    Duration time{};
    for (const Step& step : steps_)
      if (explanation_of(step).cause == cause) time += step.time;
    return time;
  }

  // A client's request timeout runs during the failover. If the client still waits for the silent leader afterwards, a
  // faster failover would not have helped it.
  const Step* silent_leader_after(const Step& failover) const {
    const Explanation& first = explanation_of(failover);
    if (first.cause != Cause::leader_dead_until_session_ends || first.impairments.empty()) return nullptr;
    const ImpairmentKind kind = analyzer_.facts.impairments[*first.impairments.begin()].kind;
    if (ends_process(kind) && kind != ImpairmentKind::power_lost) return nullptr;  // the connection was reset
    for (const Step& step : steps_)
      if (explanation_of(step).cause == Cause::leader_silent_not_reset && step.time >= 500ms &&
          chains_[step.chain].origin == chains_[failover.chain].origin)
        return &step;
    return nullptr;
  }

  // Whether the step's cause has a notable part of the wait, also beside the time that has no explanation.
  bool decides(const Step& main) const {
    Duration time{}, unexplained{};
    for (const Step& step : steps_) {
      if (explanation_of(step).reasons.empty())
        unexplained += step.time;
      else if (explanation_of(step).cause == explanation_of(main).cause || silent_leader_after(step) == &main)
        time += step.time;
    }
    return reaches(time, kCausePercent, total_) && 2 * time >= unexplained;
  }

  // The longest step of the cause that took the most time, and then the other notable steps.
  std::vector<const Step*> shown_steps(std::int64_t percent, std::size_t most) const {
    const Step* main = nullptr;
    std::pair<bool, Duration> best{};
    std::set<Cause> seen;
    for (const Step& step : steps_) {
      const Cause cause = explanation_of(step).cause;
      if (explanation_of(step).reasons.empty() || !seen.insert(cause).second) continue;
      const Duration time = cause_time(cause);
      const std::pair rank{cause != Cause::unknown && reaches(time, kCausePercent, total_), time};
      if (rank <= best || !reaches(time, kShownPercent, total_)) continue;
      main = &step;
      best = rank;
    }
    if (main == nullptr) return {};
    if (const Step* silent = silent_leader_after(*main)) main = silent;
    std::vector<const Step*> shown{main};
    for (const Step& step : steps_)
      if (&step != main && shown.size() < most && !explanation_of(step).reasons.empty() &&
          reaches(step.time, percent, total_))
        shown.push_back(&step);
    return shown;
  }

  // A clause of the chains of a step, and the slices of that step that have it.
  struct Presence {
    const Message* clause = nullptr;
    const Explanation* source = nullptr;
    std::vector<std::size_t> slices{};
  };

  Duration time_in(const std::vector<std::size_t>& slices) const {
    Duration time{};
    for (const std::size_t slice : slices) time += slices_[slice].time;
    return time;
  }

  // The clauses of the step's longest chain come first.
  std::vector<Presence> presences_in(const Step& step) const {
    std::vector<Presence> presences;
    std::map<std::size_t, std::vector<std::size_t>> by_chain;
    const auto clauses_of = [&](std::size_t chain) -> const std::vector<std::size_t>& {
      const auto [known, added] = by_chain.try_emplace(chain);
      if (!added) return known->second;
      for (const Message& clause : chains_[chain].explanation.reasons) {
        std::size_t& index = known->second.emplace_back();
        while (index < presences.size() && !(*presences[index].clause == clause)) ++index;
        if (index == presences.size()) presences.push_back({&clause, &chains_[chain].explanation});
      }
      return known->second;
    };
    clauses_of(step.chain);
    for (const std::size_t slice : step.slices)
      for (const std::size_t chain : slices_[slice].chains)
        for (const std::size_t index : clauses_of(chain))
          if (std::vector<std::size_t>& slices = presences[index].slices; slices.empty() || slices.back() != slice)
            slices.push_back(slice);
    return presences;
  }

  // The times of the samples. The checker needs no others, and the state between two samples is not known.
  std::vector<Span> sampled_spans(const std::vector<std::size_t>& slices) const {
    std::vector<Span> spans;
    for (std::size_t i = 0; i < slices.size(); ++i) {
      const Instant at = time_of(slices_[slices[i]]);
      const bool continues = i > 0 && slices[i - 1] + 1 == slices[i] && spans.back().end <= at &&
                             at - spans.back().end <= slices_[slices[i - 1]].time + slices_[slices[i]].time;
      if (continues)
        spans.back().end = at;
      else
        spans.push_back({at, at});
    }
    return spans;
  }

  // The slices of the whole wait in which a state holds, whether or not its chain decides.
  std::vector<std::size_t> slices_with(const Message& state) const {
    std::vector<bool> has_state;
    for (const Chain& chain : chains_)
      has_state.push_back(std::any_of(chain.explanation.reasons.begin(), chain.explanation.reasons.end(),
                                      [&](const Message& clause) { return is_same_state(state, clause); }));
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < slices_.size(); ++i)
      if (std::any_of(slices_[i].present.begin(), slices_[i].present.end(), [&](auto id) { return has_state[id]; }))
        found.push_back(i);
    return found;
  }

  struct ExplainedStep {
    Explanation explanation;
    std::vector<std::vector<std::size_t>> presences;  // for each reason, the slices of the whole wait that have it
  };

  // The clauses that hold for nearly all the time of the step. Healthy hosts that take turns share one clause.
  ExplainedStep explain_step(const Step& step) const {
    ExplainedStep explained{explanation_of(step), {}};
    Explanation& explanation = explained.explanation;
    const std::int64_t named_percent = explanation.impairments.empty() ? 10 : kParallelPercent;
    const std::size_t own = std::exchange(explanation.reasons, {}).size();
    std::vector<Presence> presences = presences_in(step);
    for (std::size_t i = 0; i < presences.size(); ++i) {
      if (presences[i].clause == nullptr || (i >= own && !names_fault(*presences[i].clause))) continue;
      Message clause = *presences[i].clause;
      std::vector<Presence> merged;
      std::set<std::size_t> slices;
      for (std::size_t k = i; k < presences.size(); ++k) {
        Presence& other = presences[k];
        if (other.clause == nullptr || !Message{*presences[i].clause}.absorb(*other.clause)) continue;
        const bool named = k == i || reaches(time_in(other.slices), named_percent, step.time);
        if (named && !clause.absorb(*other.clause)) continue;
        if (named) merged.push_back(other);
        if (named) slices.insert(other.slices.begin(), other.slices.end());
        if (k != i) other.clause = nullptr;
      }
      const bool is_lead = clause.id() == explanation.lead;
      if (!is_lead && !reaches(time_in({slices.begin(), slices.end()}), kNearlyAllPercent, step.time)) continue;
      explanation.reasons.push_back(std::move(clause));
      slices.clear();
      for (const Presence& part : merged) {
        const std::vector<std::size_t> whole_wait = is_state(*part.clause) ? slices_with(*part.clause) : part.slices;
        slices.insert(whole_wait.begin(), whole_wait.end());
        explanation.timed.push_back({*part.clause, sampled_spans(whole_wait)});
        if (!names_fault(*part.clause)) continue;
        explanation.impairments.insert(part.source->impairments.begin(), part.source->impairments.end());
        explanation.evidence.insert(part.source->evidence.begin(), part.source->evidence.end());
      }
      explained.presences.emplace_back(slices.begin(), slices.end());
    }
    return explained;
  }

  const Analyzer& analyzer_;
  std::map<std::pair<WaitChain, std::size_t>, std::size_t> known_;  // in chains_, by chain and phase
  std::vector<Chain> chains_;
  std::vector<Origin> origins_;
  std::vector<Slice> slices_;
  std::vector<Step> steps_;  // the longest one first
  Duration total_{};
  Instant end_ = kStart;  // of the last sample
};

// The slices of the oldest record at each sample. Between two samples, the state changes with the next phase. Without
// one, it changes halfway. With `sent_by`, a sample counts only if a record from that time or earlier waits.
std::vector<WaitSlice> slices_of(const Analyzer& analyzer, const std::vector<WaitWindow>& windows,
                                 std::optional<Instant> sent_by = std::nullopt) {
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  const auto change_after = [&](std::uint32_t sample) {
    const Instant at = samples[sample].at, next = sample + 1 < samples.size() ? samples[sample + 1].at : at;
    const Instant phase = analyzer.next_phase(at);
    return phase < next ? phase : at + (next - at) / 2;
  };
  std::vector<std::pair<WaitSlice, Duration>> found;
  for (const WaitWindow& window : windows) {
    const std::vector<Backlog>& backlog = window.root->backlog;
    auto entry = std::partition_point(backlog.begin(), backlog.end(),
                                      [&](const Backlog& item) { return samples[item.sample].at <= window.from; });
    for (; entry != backlog.end() && samples[entry->sample].at <= window.to; ++entry) {
      const std::uint32_t sample = entry->sample;
      if (sent_by && (!entry->has_record || samples[sample].at - entry->age > *sent_by)) continue;
      const bool first = sample == 0 || samples[sample - 1].at <= window.from;
      const bool last = sample + 1 == samples.size() || samples[sample + 1].at > window.to;
      const Instant from = std::max(first ? window.from : change_after(sample - 1), samples[sample].at - entry->age);
      found.push_back({{window.root, sample, (last ? window.to : change_after(sample)) - from}, entry->age});
    }
  }
  if (windows.size() > 1)
    stable_order(found, [](const auto& a, const auto& b) {
      return std::pair{a.first.sample, b.second} < std::pair{b.first.sample, a.second};
    });
  std::vector<WaitSlice> slices;
  for (const auto& [slice, age] : found)
    if (slices.empty() || slices.back().sample != slice.sample) slices.push_back(slice);
  return slices;
}

Span span_of(const std::vector<WaitWindow>& windows) {
  Span span{kNever, kStart};
  for (const WaitWindow& window : windows) span = {std::min(span.begin, window.from), std::max(span.end, window.to)};
  return span;
}

// A busy member is only the next state. These rules find out why it was busy.
Explanation with_reason_for_work(const Analyzer& analyzer, const std::vector<WaitWindow>& windows,
                                 Explanation explanation) {
  const Span span = span_of(windows);
  explain_throughput(analyzer, explanation, span.begin, span.end);
  explain_by_slow_records(analyzer, windows, explanation);
  return explanation;
}

Explanation explain_one_wait(const Analyzer& analyzer, const std::vector<WaitWindow>& windows, NamedFaults named) {
  if (windows.empty()) return {};
  const WaitSteps steps{analyzer, slices_of(analyzer, windows)};
  const Duration length = span_of(windows).end - span_of(windows).begin;
  if (steps.total() < length / 10) return {};
  return with_reason_for_work(analyzer, windows, steps.explain(length, named));
}

}  // namespace

Duration waiting_time(const Analyzer& analyzer, const std::vector<WaitWindow>& windows, Duration shortest) {
  std::vector<std::pair<Instant, Instant>> periods;
  for (const WaitWindow& window : windows)
    for (const Backlog& entry : window.root->backlog)
      if (const Instant at = analyzer.facts.waits.samples[entry.sample].at;
          entry.age >= shortest && at > window.from && at - entry.age < window.to)
        periods.emplace_back(std::max(window.from, at - entry.age), std::min(window.to, at));
  std::sort(periods.begin(), periods.end());
  Duration total{};
  Instant counted = kStart;
  for (const auto& [from, to] : periods) {
    if (to > counted) total += to - std::max(from, counted);
    counted = std::max(counted, to);
  }
  return total;
}

Explanation explain_waits(const Analyzer& analyzer, const std::vector<WaitWindow>& windows) {
  return explain_one_wait(analyzer, windows, NamedFaults::of_all_steps);
}

Explanation explain_timed_out_wait(const Analyzer& analyzer, const std::vector<WaitWindow>& windows) {
  return explain_one_wait(analyzer, windows, NamedFaults::of_main_step);
}

Explanation explain_waiting_time(const Analyzer& analyzer, const std::vector<WaitWindow>& windows) {
  const WaitSteps steps{analyzer, slices_of(analyzer, windows)};
  return with_reason_for_work(analyzer, windows, steps.explain(steps.total(), NamedFaults::of_main_step));
}

std::pair<WeightedWait, Explanation> explain_typical_wait(const Analyzer& analyzer,
                                                          const std::vector<WeightedWait>& waits) {
  constexpr int kVotes = 7;
  double total = 0, passed = 0;
  for (const WeightedWait& wait : waits) total += wait.weight;
  struct Candidate {
    const WeightedWait* wait = nullptr;
    Explanation explanation;
    int votes = 0;
  };
  std::vector<Candidate> candidates;  // one for each cause, with and without a fault
  int vote = 0;
  // The votes are spread evenly over the weight.
  for (const WeightedWait& wait : waits) {
    passed += wait.weight;
    const int before = vote;
    while (vote < kVotes && (2 * vote + 1) * total <= 2 * kVotes * passed) ++vote;
    if (vote == before) continue;
    const WaitSteps steps{analyzer, slices_of(analyzer, {wait.window}, wait.sent_by)};
    const Duration length = wait.window.to - wait.window.from;
    Candidate next{&wait,
                   steps.total() < length / 4 ? Explanation{} : steps.explain(length, NamedFaults::of_main_step)};
    auto known = std::find_if(candidates.begin(), candidates.end(), [&](const Candidate& other) {
      return other.explanation.cause == next.explanation.cause &&
             other.explanation.impairments.empty() == next.explanation.impairments.empty();
    });
    if (known == candidates.end()) known = candidates.insert(known, next);
    next.votes = known->votes += vote - before;
    if (wait.weight > known->wait->weight) *known = std::move(next);
  }
  Candidate& winner = *std::max_element(candidates.begin(), candidates.end(),
                                        [](const Candidate& a, const Candidate& b) { return a.votes < b.votes; });
  return {*winner.wait, with_reason_for_work(analyzer, {winner.wait->window}, std::move(winner.explanation))};
}

Explanation explain_brief_waits(const Analyzer& analyzer, const std::vector<WaitSlice>& slices) {
  if (slices.empty()) return {};
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  std::vector<WaitWindow> windows;
  for (const WaitSlice& slice : slices) {
    if (windows.empty() || windows.back().root != slice.root) windows.push_back({slice.root, samples[slice.sample].at});
    windows.back().to = samples[slice.sample].at;
  }
  Explanation explanation = WaitSteps{analyzer, slices}.explain({}, NamedFaults::of_main_step);
  // These samples say nothing about the times between them.
  for (TimedClause& claim : explanation.timed)
    for (Span& span : claim.times) span.end = span.begin;
  if (explanation.cause == Cause::slow_record) return explanation;
  explain_throughput(analyzer, explanation, span_of(windows).begin, span_of(windows).end);
  return explanation;
}

}  // namespace kafkasim::sim
