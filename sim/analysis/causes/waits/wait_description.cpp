#include "sim/analysis/causes/waits/wait_description.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/base/stable_order.hpp"
#include "sim/analysis/causes/waits/chain_facts.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

// These parts of a wait only select the clauses and the cause. No sentence states them.
constexpr std::int64_t kNamedPercent = 10, kShownPercent = 15, kCausePercent = 25, kParallelPercent = 75,
                       kNearlyAllPercent = 90;

bool reaches(Duration part, std::int64_t percent, Duration whole) { return part >= whole / 100 * percent; }

// The times that two lists of spans have in common, if these are nearly all of both.
std::optional<std::vector<Span>> common_times(std::vector<Span> times, const std::vector<Span>& other) {
  if (times.size() != other.size()) return std::nullopt;
  for (std::size_t i = 0; i < times.size(); ++i) {
    const Duration longer = std::max(times[i].end - times[i].begin, other[i].end - other[i].begin);
    times[i] = {std::max(times[i].begin, other[i].begin), std::min(times[i].end, other[i].end)};
    if (!reaches(times[i].end - times[i].begin, kNearlyAllPercent, longer)) return std::nullopt;
  }
  return times;
}

// The next heartbeat ends these states, so they do not explain a wait of many heartbeat intervals.
bool outlasts_timer(const FindingStep& step) {
  const bool has_timer = step.state == WaitKind::share_joining || step.state == WaitKind::target_assignment;
  return has_timer && step.is_observed() && step.continuous &&
         step.times.back().end - step.times.back().begin > 4 * step.duration;
}

// The latency of a healthy local network.
bool is_usual_latency(const Wait& wait) { return wait.kind == WaitKind::network && Duration{wait.limit} < 2ms; }

std::uint32_t hash_of(const Message& clause) {
  std::uint32_t hash = 0;
  for (const MessageArgument& argument : clause.arguments()) {
    if (argument.type == MessageArgument::Type::count) hash = 31 * hash + static_cast<std::uint32_t>(argument.number);
    for (const std::string& name : argument.names)
      for (const char c : name) hash = 31 * hash + static_cast<unsigned char>(c);
    for (const Message& part : argument.messages) hash = 31 * hash + hash_of(part);
  }
  return hash;
}

class WaitDescription {
 public:
  WaitDescription(const Analyzer& analyzer, const std::vector<WaitSlice>& slices, Slices kind)
      : analyzer_{analyzer}, one_wait_{kind == Slices::of_one_wait} {
    constexpr std::int64_t kMaxSlices = 1000;
    for (const WaitSlice& slice : slices) {
      total_ += slice.time;
      end_ = std::max(end_, analyzer.facts.waits.samples[slice.sample].at);
    }
    const Duration shortest = std::ssize(slices) > kMaxSlices ? total_ / kMaxSlices : Duration{};
    bool follows = false;
    for (std::size_t i = 0; i < slices.size(); ++i) {
      follows = follows && slices[i - 1].sample + 1 == slices[i].sample;
      // The samples on both sides of a recorded event are read, so that a state can have the time of that event.
      if (slices_.empty() || slices_.back().time + slices[i].time > shortest ||
          slices[i].held.begin < slices[i].held.end)
        read(slices[i], std::exchange(follows, true));
      slices_.back().time += slices[i].time;
    }
    choose_chains();
    form_steps();
  }

  Explanation describe(ListedFaults faults, ShortPhases short_phases) {
    std::vector<const Phase*> shown = shown_steps();
    if (shown.empty()) return {};
    const Phase* main = shown.front();
    if (one_wait_)
      stable_order(shown, [](const Phase* a, const Phase* b) {
        return a->slices[a->slices.size() / 2] < b->slices[b->slices.size() / 2];
      });
    const Explanation& deciding = chains_[main->chain].explanation;
    Explanation explanation{.cause = decides(*main) ? deciding.cause : Cause::unknown,
                            .host = deciding.host,
                            .partition = deciding.partition};
    for (const Phase* step : shown) {
      add_step(*step, step == main || faults == ListedFaults::all, explanation);
      if (cause_of_step(*step) != deciding.cause) explanation.lesser_causes.push_back(cause_of_step(*step));
    }
    // A recorded state can be spread over several steps that are too short to be shown.
    for (std::size_t id = 0; faults == ListedFaults::all && id < clauses_.size(); ++id)
      if (!clauses_[id].described && clauses_[id].step.is(StepKind::recorded_state) &&
          reaches(time_in(clauses_[id].slices), kShownPercent, total_))
        add_state(id, {}, explanation);
    if (short_phases == ShortPhases::shown) add_short_phases(explanation);
    for (FindingStep& step : explanation.steps) step.emphasis = FindingStep::Emphasis::none;
    for (const FindingStep& step : deciding.steps)
      if (step.emphasis != FindingStep::Emphasis::none) explanation.emphasize(step.clause, step.emphasis);
    const FindingStep* lead = explanation.find(FindingStep::Emphasis::lead);
    if (lead != nullptr && outlasts_timer(*lead))
      remove_clauses(explanation, [clause = lead->clause](const Message& other) { return other == clause; });
    return explanation;
  }

 private:
  // The chains that have the same explanation.
  struct Chain {
    Explanation explanation;
    std::size_t origin = 0;              // in origins_
    std::vector<std::size_t> clauses{};  // in clauses_, for each reason
    Duration time{};                     // in which it was present
  };
  // What a chain ends in: its faults, or its cause if it has none.
  struct Origin {
    std::set<std::size_t> impairments;
    Cause cause = Cause::unknown;
    Duration time{};
  };
  struct Slice {
    std::uint32_t sample = 0;
    bool follows = false;  // a record waited at each sample since the previous slice
    Span held{};
    Duration time{};
    std::vector<std::size_t> chains{};  // in chains_; choose_chains() puts the deciding one first
  };
  // A distinct clause, and the slices in which some chain has it.
  struct Clause {
    FindingStep step;
    std::vector<std::size_t> slices{};
    bool described = false;
    const WaitChain* chain = nullptr;  // in known_: one that has the clause
  };
  // The slices whose deciding chains have the same origin and cause.
  struct Phase {
    std::size_t chain = 0;  // the one that decided for the longest time
    Duration time{};
    std::vector<std::size_t> slices{};
  };

  Instant time_of(std::size_t slice) const { return analyzer_.facts.waits.samples[slices_[slice].sample].at; }
  Cause cause_of_step(const Phase& step) const { return chains_[step.chain].explanation.cause; }
  bool has_clauses(const Phase& step) const { return !chains_[step.chain].clauses.empty(); }

  template <class Indices>
  Duration time_in(const Indices& slices) const {
    Duration time{};
    for (const std::size_t slice : slices) time += slices_[slice].time;
    return time;
  }

  void read(const WaitSlice& from, bool follows) {
    const std::size_t index = slices_.size();
    std::vector<std::size_t>& present = slices_.emplace_back(Slice{from.sample, follows, from.held}).chains;
    const Instant at = time_of(index) - 1ns;
    for (WaitChain& chain : analyzer_.graph.chains(from.root->wait, from.sample)) {
      if (one_wait_ && total_ >= 1s && is_usual_latency(analyzer_.wait(chain.back()))) chain.pop_back();
      const KnownChains::Entry known = known_.add(std::move(chain), analyzer_.phase_at(at));
      if (known.is_new) known.number = add_chain(explain_chain(analyzer_, known.chain, at, end_));
      if (std::count(present.begin(), present.end(), known.number) == 0) present.push_back(known.number);
      for (const std::size_t clause : chains_[known.number].clauses) {
        clauses_[clause].chain = &known.chain;
        if (std::vector<std::size_t>& slices = clauses_[clause].slices; slices.empty() || slices.back() != index)
          slices.push_back(index);
      }
    }
  }

  std::size_t add_clause(const FindingStep& step) {
    std::vector<std::size_t>& candidates = clauses_by_hash_[hash_of(step.clause)];
    for (const std::size_t i : candidates)
      if (clauses_[i].step.clause == step.clause) return i;
    clauses_.push_back({step});
    return candidates.emplace_back(clauses_.size() - 1);
  }

  std::size_t add_chain(Explanation explanation) {
    std::vector<std::size_t> indices;
    std::uint32_t hash = 0;
    for (const FindingStep& step : explanation.steps)
      hash = 8191 * hash + static_cast<std::uint32_t>(indices.emplace_back(add_clause(step)));
    std::vector<std::size_t>& candidates = chains_by_hash_[hash];
    for (const std::size_t i : candidates)
      if (chains_[i].explanation.cause == explanation.cause && chains_[i].clauses == indices) return i;
    candidates.push_back(chains_.size());
    const Cause cause = explanation.impairments.empty() ? explanation.cause : Cause::unknown;
    std::size_t origin = 0;
    while (origin < origins_.size() &&
           (origins_[origin].impairments != explanation.impairments || origins_[origin].cause != cause))
      ++origin;
    if (origin == origins_.size()) origins_.push_back({explanation.impairments, cause});
    chains_.push_back({std::move(explanation), origin, std::move(indices)});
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
      return std::tuple{!chain.clauses.empty(), origins_[chain.origin].time, chain.time, ~id};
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

  void form_steps() {
    std::vector<Duration> decided(chains_.size());
    std::map<std::tuple<std::size_t, Cause, bool>, Phase> steps;
    for (std::size_t i = 0; i < slices_.size(); ++i) {
      const std::size_t id = slices_[i].chains.front();
      const Chain& chain = chains_[id];
      Phase& step =
          steps.try_emplace({chain.origin, chain.explanation.cause, chain.clauses.empty()}, Phase{id}).first->second;
      step.time += slices_[i].time;
      step.slices.push_back(i);
      decided[id] += slices_[i].time;
      if (decided[id] > decided[step.chain]) step.chain = id;
    }
    for (auto& [key, step] : steps) steps_.push_back(std::move(step));
    stable_order(steps_, [](const Phase& a, const Phase& b) { return a.time > b.time; });
  }

  Duration time_of_cause(Cause cause) const {
    Duration time{};
    for (const Phase& step : steps_)
      if (has_clauses(step) && cause_of_step(step) == cause) time += step.time;
    return time;
  }

  // Whether the step's cause has a notable part of the wait, also beside the time that has no clauses.
  bool decides(const Phase& main) const {
    Duration undescribed{};
    for (const Phase& step : steps_)
      if (!has_clauses(step)) undescribed += step.time;
    const Duration time = time_of_cause(cause_of_step(main));
    return reaches(time, kCausePercent, total_) && 2 * time >= undescribed;
  }

  // The longest step of the cause that took the most time, and then the other notable steps.
  std::vector<const Phase*> shown_steps() const {
    const Phase* main = nullptr;
    std::pair<bool, Duration> best{};
    for (const Phase& step : steps_) {
      const Duration time = time_of_cause(cause_of_step(step));
      const std::pair rank{cause_of_step(step) != Cause::unknown && reaches(time, kCausePercent, total_), time};
      if (!has_clauses(step) || rank <= best || !reaches(time, kShownPercent, total_)) continue;
      main = &step;
      best = rank;
    }
    if (main == nullptr) return {};
    std::vector<const Phase*> shown{main};
    for (const Phase& step : steps_)
      if (&step != main && shown.size() < (one_wait_ ? 4U : 2U) && has_clauses(step) &&
          reaches(step.time, one_wait_ ? kShownPercent : kCausePercent, total_))
        shown.push_back(&step);
    return shown;
  }

  // Adds the notable clauses of a step. Those of its longest chain come first.
  void add_step(const Phase& step, bool with_faults, Explanation& explanation) {
    struct Presence {
      std::size_t chain = 0;  // the first one that has the clause
      std::set<std::size_t> slices{};
    };
    std::vector<std::size_t> order = chains_[step.chain].clauses;
    std::map<std::size_t, Presence> presences;
    for (const std::size_t clause : order) presences.emplace(clause, Presence{step.chain});
    for (const std::size_t slice : step.slices)
      for (const std::size_t chain : slices_[slice].chains)
        for (const std::size_t clause : chains_[chain].clauses) {
          const auto [presence, added] = presences.try_emplace(clause, Presence{chain});
          presence->second.slices.insert(slice);
          if (added) order.push_back(clause);
        }
    for (const std::size_t id : order) {
      const FindingStep& own = clauses_[id].step;
      if (clauses_[id].described || (!with_faults && (own.is_fault() || own.is(StepKind::fault_end)))) continue;
      // Healthy hosts or partitions that take turns count together.
      std::vector<std::size_t> similar;
      std::set<std::size_t> slices;
      for (const auto& [other, presence] : presences) {
        if (!own.is_state()) break;  // there can be a fact for each record
        if (clauses_[other].described || !Message{own.clause}.absorb(clauses_[other].step.clause)) continue;
        slices.insert(presence.slices.begin(), presence.slices.end());
        if (other != id && reaches(time_in(presence.slices), kNamedPercent, step.time)) similar.push_back(other);
      }
      const Explanation& source = chains_[presences.at(id).chain].explanation;
      const FindingStep* lead = source.find(FindingStep::Emphasis::lead);
      const bool leads =
          presences.at(id).chain == step.chain && lead != nullptr && own.clause.has_template_of(lead->clause);
      const Duration time = time_in(own.is_state() ? slices : presences.at(id).slices);
      if (!leads && !reaches(time, one_wait_ ? kShownPercent : kCausePercent, total_) &&
          !reaches(time, kParallelPercent, step.time))
        continue;
      // Each batch has its own retries. The times that matter are those of the ISR.
      if (own.is_state() && (own.state != WaitKind::rejected || lead == nullptr || lead->state != WaitKind::min_isr))
        add_state(id, similar, explanation);
      else
        add_fact(id, source, explanation);
    }
    const std::set<std::uint64_t>& evidence = chains_[step.chain].explanation.evidence;
    explanation.evidence.insert(evidence.begin(), evidence.end());
  }

  // Whether a reader would miss this much of one wait.
  bool is_noticeable(Duration time) const {
    return reaches(time, kNamedPercent, total_) || (time >= 500ms && reaches(time, kNamedPercent / 2, total_));
  }

  void add_short_phases(Explanation& explanation) {
    constexpr std::size_t kMostShortPhases = 2;
    const std::size_t limit = explanation.steps.size() + kMostShortPhases;
    for (const Phase& phase : steps_) {
      if (phase.time < 500ms || !is_noticeable(phase.time) || explanation.steps.size() >= limit) return;
      const Chain& chain = chains_[phase.chain];
      if (chain.explanation.cause == Cause::initial_rebalance_delay) continue;  // each group starts with it
      for (std::size_t i = 0; i < chain.clauses.size(); ++i) {
        const FindingStep& step = chain.explanation.steps[i];
        if (!step.leads() || !step.is_state() || step.is(StepKind::minor_state) || clauses_[chain.clauses[i]].described)
          continue;
        if (observe(chain.clauses[i]).continuous) add_state(chain.clauses[i], {}, explanation);
      }
    }
  }

  void add_fact(std::size_t id, const Explanation& source, Explanation& explanation) {
    const FindingStep& fact = clauses_[id].step;
    clauses_[id].described = true;
    explanation.evidence.insert(source.evidence.begin(), source.evidence.end());
    if (fact.is_fault()) explanation.impairments.insert(source.impairments.begin(), source.impairments.end());
    const auto takes_it = [&](FindingStep& earlier) { return !earlier.is_observed() && earlier.absorb(fact); };
    if (std::none_of(explanation.steps.begin(), explanation.steps.end(), takes_it)) explanation.steps.push_back(fact);
  }

  // A clause names several hosts or partitions if their states have the same intervals, or if none has an interval.
  void add_state(std::size_t id, const std::vector<std::size_t>& similar, Explanation& explanation) {
    FindingStep state = observe(id);
    for (const std::size_t other_id : similar) {
      const FindingStep other = observe(other_id);
      const std::optional<std::vector<Span>> common = common_times(state.times, other.times);
      if (state.continuous != other.continuous || (state.continuous && !common) || !state.absorb(other)) continue;
      clauses_[other_id].described = true;
      state.observe(state.continuous ? *common : std::vector{envelope(std::vector{state.times[0], other.times[0]})},
                    state.continuous);
    }
    for (Clause& other : clauses_)
      if (&other == &clauses_[id] || (!reaches(time_in(other.slices), kShownPercent, total_) &&
                                      Message{clauses_[id].step.clause}.absorb(other.step.clause)))
        other.described = true;
    for (FindingStep& earlier : explanation.steps) {  // of another phase
      const std::optional<std::vector<Span>> common = common_times(earlier.times, state.times);
      if (earlier.continuous && state.continuous && common && state.is(StepKind::recorded_state) &&
          earlier.absorb(state))
        return void(earlier.observe(*common));
    }
    explanation.steps.push_back(std::move(state));
  }

  // The intervals of a state according to the recorded events. There are none if the samples disagree with these
  // events, because a broker had outdated metadata.
  std::vector<Span> recorded_times(const Clause& clause) const {
    std::vector<Span> times;
    Duration disputed{};
    const Duration whole = time_in(clause.slices);
    for (const std::size_t slice : clause.slices) {
      if (!times.empty() && time_of(slice) <= times.back().end) continue;
      if (const auto span = recorded_span(analyzer_, *clause.chain, clause.step, time_of(slice) - 1ns))
        times.push_back(*span);
      else if (reaches(disputed += slices_[slice].time, kNamedPercent, whole))
        return {};
    }
    return times;
  }

  // A client's metadata is outdated from the election on. The samples show that only after the new leader has taken
  // over.
  Instant begin_of(const Clause& clause, std::size_t slice) const {
    const Instant begin = slices_[slice].held.begin;
    for (const WaitId id : *clause.chain) {
      const Wait& wait = analyzer_.wait(id);
      if (wait.kind != WaitKind::stale_leader || analyzer_.step_of(wait).clause != clause.step.clause) continue;
      const BrokerId former = analyzer_.index.host_fact(wait.peer).broker;
      for (const PartitionFact& fact : analyzer_.index.partition_facts(wait.partition).changes)
        if (fact.change.before.leader == former && fact.change.after.leader != former && fact.stamp.at < begin &&
            fact.stamp.at > std::max(begin - 1s, time_of(0)))
          return fact.stamp.at;
    }
    return begin;
  }

  // The two longest intervals of a state, or else the time from its first sample to its last one.
  FindingStep observe(std::size_t id) const {
    // A steady state stays one interval across a short step, such as a poll() or a reconnect. That step is one sample,
    // or lasts for at most kShortStep.
    constexpr Duration kShortStep = 250ms;
    constexpr std::size_t kSteadySamples = 10, kMostIntervals = 2;
    FindingStep state = clauses_[id].step;
    if (one_wait_ && clauses_[id].step.is(StepKind::recorded_state))
      if (std::vector<Span> times = recorded_times(clauses_[id]); !times.empty() && times.size() <= kMostIntervals)
        return state.observe(std::move(times));
    const std::vector<std::size_t>& slices = clauses_[id].slices;
    std::vector<std::vector<std::size_t>> runs;
    for (const std::size_t slice : slices) {
      const std::size_t last = runs.empty() ? slice : runs.back().back();
      const bool follows = slices_[slice].follows && slice == last + 1;
      const bool bridged = !runs.empty() && runs.back().size() >= kSteadySamples &&
                           (time_of(slice) - time_of(last) <= kShortStep ||
                            (slice == last + 2 && slices_[slice].follows && slices_[last + 1].follows));
      if (!follows && !bridged) runs.emplace_back();
      runs.back().push_back(slice);
    }
    std::erase_if(runs, [&](const auto& run) { return run.size() < 2 || !is_noticeable(time_in(run)); });
    stable_order(runs, [&](const auto& a, const auto& b) { return time_in(a) > time_in(b); });
    runs.resize(std::min(runs.size(), kMostIntervals));
    Duration covered{};
    for (const std::vector<std::size_t>& run : runs) covered += time_in(run);
    std::vector<Span> times;
    if (one_wait_ && reaches(covered, kParallelPercent, time_in(slices)) && !runs.empty()) {
      std::sort(runs.begin(), runs.end());
      for (const std::vector<std::size_t>& run : runs)
        times.push_back({begin_of(clauses_[id], run.front()), slices_[run.back()].held.end});
      return state.observe(std::move(times));
    }
    for (const std::size_t slice : slices) times.push_back({time_of(slice), time_of(slice)});
    return state.observe({envelope(times)}, false);
  }

  const Analyzer& analyzer_;
  bool one_wait_;
  KnownChains known_;  // with indices into chains_
  std::vector<Chain> chains_;
  std::vector<Clause> clauses_;
  IdMap<std::uint32_t, std::vector<std::size_t>> chains_by_hash_, clauses_by_hash_;
  std::vector<Origin> origins_;
  std::vector<Slice> slices_;
  std::vector<Phase> steps_;  // the longest one first
  Duration total_{};
  Instant end_ = kStart;  // of the last sample
};

}  // namespace

Explanation describe_wait(const Analyzer& analyzer, const std::vector<WaitSlice>& slices, Slices kind,
                          ListedFaults faults, ShortPhases short_phases) {
  Explanation explanation = WaitDescription{analyzer, slices, kind}.describe(faults, short_phases);
  keep_samples(slices, explanation);
  return explanation;
}

}  // namespace kafkasim::sim
