// Everything that `kafkasim why` says, as data.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "sim/report/result.hpp"
#include "sim/why/cause.hpp"
#include "sim/why/danger.hpp"
#include "sim/why/journey.hpp"
#include "sim/why/trials.hpp"

namespace kafkasim::sim {

struct Answer {
  std::string scenario, variant;
  std::uint64_t seed = 1;
  std::vector<std::string> others;  // variants that were spared, and what they do otherwise
  Complaint complaint;
  std::int64_t amount = 0;
  std::string headline;  // "3,993 records of checkout were lost, though acknowledged"
  Cause cause;
  std::array<std::string, 2> said;  // the cause in two sentences
  std::vector<StoryLine> story;     // what led to it, and nothing else
  std::string record, place;        // one that stands for all; "" = none
  std::vector<Leg> journey;
  std::vector<Trial> trials;
  std::vector<std::string> needed;  // entries of the timeline without which it does not happen
  std::optional<Danger> danger;
  std::size_t shortened_to = 0;                       // further seeds of a shortened search; 0: the search was complete
  std::vector<std::pair<Harm, std::string>> besides;  // what else went wrong, when nothing was asked for
  bool confirmed() const;
};

/// A run without it was spared: else the cause is what the run looks like, and no more.
bool is_confirmed(const std::vector<std::string>& needed, const std::vector<Trial>& trials);

/// How much of it befell whom; of one outage or pause that was asked about how long it took.
std::int64_t amount_of(const Result& result, const Complaint& complaint, const Cause& cause);
std::string headline(const Result& result, const Complaint& complaint, std::int64_t amount);
/// Other harms of a run, the gravest first; a few.
std::vector<Complaint> besides(const Result& result, const Complaint& complaint);
/// The lines of a story that lie on the way to this harm: their places in it.
std::vector<std::size_t> way_to(const std::vector<StoryLine>& story, const Cause& cause, const Complaint& complaint);

/// "saves (p99 9.1 s -> 11.3 s)"; "" for a change that the scenario does not take.
std::string outcome_text(const Trial& trial, Harm harm);
std::string danger_text(const Danger& danger);
std::string answer_text(const Answer& answer, std::size_t columns);
std::string answer_json(const Answer& answer);

}  // namespace kafkasim::sim
