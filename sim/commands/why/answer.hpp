// Everything that `kafkasim why` says, as data.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/commands/whatif/complaint.hpp"
#include "sim/commands/whatif/danger.hpp"
#include "sim/commands/whatif/trials.hpp"
#include "sim/commands/why/journey.hpp"

namespace kafkasim::sim {

struct Answer {
  std::string scenario, variant;
  std::uint64_t seed = 1;
  Complaint complaint;
  std::int64_t amount = 0;
  Message headline;
  Finding finding;                     // without a symptom if there is none
  std::int64_t share = 0, of_all = 0;  // see Selection
  std::vector<StoryLine> story;        // the events that led to it, or the main events if the cause is unknown
  std::string record, place;           // the record whose journey is shown
  std::vector<Leg> journey;
  std::vector<Trial> trials;
  std::vector<std::string> needed;  // timeline entries without which it does not happen
  std::optional<Danger> danger;
  std::size_t shortened_to = 0;  // further seeds of a shortened search; 0: the search was complete
  std::vector<std::pair<SymptomKind, Message>> besides;  // other harms, if the user named none
  std::vector<std::string> others;                       // variants that do not have the harm

  /// The reasons, and the rule behind them, as two paragraphs.
  std::array<std::string, 2> says() const;
};

/// The part of an answer that needs no further run.
Answer explain(const Result& result, Complaint complaint);

/// Other harms of a run, the most serious first.
std::vector<std::pair<SymptomKind, Message>> besides(const Result& result, const Complaint& complaint);

/// The places of the story's lines that show a finding and its evidence.
std::vector<std::size_t> way_to(const Result& result, const Finding& finding);

/// Empty for a change that the scenario does not accept.
Message outcome_message(const Trial& trial, SymptomKind kind);
Message danger_message(const Danger& danger);

std::string answer_text(const Answer& answer, std::size_t columns);
std::string answer_json(const Answer& answer);

}  // namespace kafkasim::sim
