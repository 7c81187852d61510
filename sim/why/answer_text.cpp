// The answer on the terminal.
#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/report/story_causes.hpp"
#include "sim/text/number_text.hpp"
#include "sim/why/answer.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kClock = 10;
constexpr const char* kKafkasDefault = "Kafka's default";
constexpr const char* kDoubt = "Perhaps, for nothing that was tried confirms it: ";

// "'crash: broker 1', nor without 'freeze: broker 2'": each of them alone was left out.
std::string any_of_these(const std::vector<std::string>& entries) {
  std::string text;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    if (std::find(entries.begin(), entries.begin() + static_cast<std::ptrdiff_t>(i), entries[i]) !=
        entries.begin() + static_cast<std::ptrdiff_t>(i))
      continue;  // told with the first
    const auto alike = std::count(entries.begin(), entries.end(), entries[i]);
    text += (text.empty() ? "" : ", nor without ") + (alike > 1 ? "each of " + std::to_string(alike) + " times " : "") +
            entries[i];
  }
  return text;
}

std::string paragraph(const std::string& text, std::size_t indent, std::size_t columns) {
  std::string out;
  for (const std::string& line : wrap(text, columns - indent)) out += std::string(indent, ' ') + line + "\n";
  return out;
}

// A time, and what happened then.
std::string moment(Instant at, const std::string& text, std::size_t columns) {
  std::string out;
  const std::string clock = pad_left(clock_text(at), kClock);
  for (const std::string& line : wrap(text, columns - kClock - 4))
    out += "  " + (out.empty() ? clock : std::string(kClock, ' ')) + "  " + line + "\n";
  return out;
}

std::string only(std::size_t seeds) {
  return seeds == 1 ? "the only further seed with which the harm occurs"
                    : "the only " + std::to_string(seeds) + " further seeds with which the harm occurs";
}

// A little may be left.
std::string saves(const Trial& trial, Harm harm) {
  const bool all = trial.left == 0 || !trial.found.empty() || gravity(harm) == Gravity::waiting;
  return all ? "saves" : "saves all but " + amount_text(harm, trial.left);
}

std::string outcome(const Trial& trial, Harm harm) {
  switch (trial.outcome) {
    case Trial::Outcome::saved:
      return saves(trial, harm) + (trial.seeds == trial.wanted ? "" : ", also with " + only(trial.seeds));
    case Trial::Outcome::sometimes:
      if (trial.seeds == 0)
        return saves(trial, harm) + (trial.wanted == 0 ? " here; no other seed was tried"
                                                       : " here; with other seeds the harm does not occur");
      return saves(trial, harm) + " here, and with " + std::to_string(trial.saved) + " of " +
             std::to_string(trial.seeds) + " further seeds";
    case Trial::Outcome::no_help:
      return (trial.eases ? "not enough: " : "does not: ") +
             (trial.found.empty() ? amount_text(harm, trial.left) : trial.found);
    case Trial::Outcome::other_harm:
      return "brings another harm instead: " + std::string{name(trial.instead)} + ", " +
             amount_text(trial.instead, trial.more);
    case Trial::Outcome::unfinished:
      return "unknown: the trial needed too many events and was stopped";
    case Trial::Outcome::no_test:
      return "tells nothing: less was sent or struck";
    case Trial::Outcome::in_force:
      return "is so already";
    case Trial::Outcome::refused:
      return "";
  }
  return "";
}

// What a change costs, where that is more than a little.
std::string price(const Trial& trial) {
  std::string text;
  const auto differs = [](Duration a, Duration b) {
    return std::max(a, b) > 20ms && std::max(a, b) > std::min(a, b) * 5 / 4;
  };
  const auto add = [&](const char* what, Duration before, Duration after) {
    if (!differs(before, after)) return;
    text +=
        std::string{text.empty() ? "" : ", "} + what + " " + short_duration(before) + " -> " + short_duration(after);
  };
  add("p99", trial.before.latency, trial.after.latency);
  add("longest silence", trial.before.silence, trial.after.silence);
  if (!trial.change.gives_up.empty()) text += (text.empty() ? "" : "; ") + std::string{trial.change.gives_up};
  return text;
}

std::string trials_text(const Answer& answer, std::size_t columns) {
  std::vector<const Trial*> shown;
  for (const Trial& trial : answer.trials)
    if (trial.outcome != Trial::Outcome::refused) shown.push_back(&trial);
  if (shown.empty()) return "";
  stable_order(shown, [](const Trial* a, const Trial* b) { return a->outcome < b->outcome; });
  const bool any = shown.front()->outcome <= Trial::Outcome::sometimes;
  std::string text = any ? "\n  What would have saved " : "\n  None of these changes would have saved ";
  text += is_time(answer.complaint.harm) ? "the time, one change at a time\n" : "them, one change at a time\n";
  for (const Trial* trial : shown) {
    text += "    " + trial->change.set + "\n";
    text += paragraph(outcome_text(*trial, answer.complaint.harm), 6, columns);
  }
  return text;
}

}  // namespace

std::string outcome_text(const Trial& trial, Harm harm) {
  const bool helps = trial.outcome <= Trial::Outcome::sometimes;
  std::string cost = helps ? price(trial) : "";
  if (trial.change.usual) cost = cost.empty() ? kKafkasDefault : kKafkasDefault + ("; " + cost);
  return outcome(trial, harm) + (cost.empty() ? "" : " (" + cost + ")");
}

std::string danger_text(const Danger& danger) {
  std::string text =
      danger.fault + (danger.always ? " does this harm when it strikes between about "
                                    : " does this harm at some instants, not at all of them, between about ");
  const bool from_start = danger.from == kStart;
  text += instant_text(danger.from) + (danger.earlier && !from_start ? " or earlier and " : " and ") +
          instant_text(danger.to);
  if (danger.later) text += " or later";
  return text + " (it struck at " + instant_text(danger.struck) + ").";
}

std::string answer_text(const Answer& answer, std::size_t columns) {
  std::string about = answer.variant.empty() ? "" : answer.variant + ", ";
  about += "seed " + std::to_string(answer.seed);
  std::string text = paragraph(answer.headline + "  (" + about + ")", 0, columns);
  const bool doubtful = answer.cause && !answer.confirmed() && !answer.complaint.too_little;
  if (!answer.said[0].empty())
    text += "\n" + paragraph((doubtful ? kDoubt : "") + answer.said[0] + " " + answer.said[1], 2, columns);
  if (!answer.needed.empty())
    text += paragraph("It does not happen without " + any_of_these(answer.needed) + ".", 2, columns);
  if (answer.cause.share > 0 && answer.cause.share < answer.cause.of_all)
    text +=
        paragraph("This is the story of " + grouped(answer.cause.share) + " of " + grouped(answer.cause.of_all) + ".",
                  2, columns);
  if (!answer.story.empty()) text += "\n  How it came\n";
  for (const StoryLine& line : answer.story)
    text += moment(line.at, line.text + (line.why.empty() ? "" : "  (" + line.why + ")"), columns);
  if (!answer.journey.empty())
    text += "\n  One of them: " + answer.record + (answer.place.empty() ? "" : ", " + answer.place) + "\n";
  for (const Leg& step : answer.journey) text += moment(step.at, step.text, columns);
  text += trials_text(answer, columns);
  if (answer.danger) text += "\n" + paragraph(danger_text(*answer.danger), 2, columns);
  if (answer.shortened_to > 0)
    text +=
        paragraph("This run is long, so the search was shortened: at most " + std::to_string(answer.shortened_to + 1) +
                      " random seeds per fix, and no time range of the fault. Add --seeds 4 for the full search.",
                  2, columns);
  for (const auto& [harm, text_of_it] : answer.besides)
    text += paragraph("Besides, " + text_of_it + ": ask for '" + std::string{name(harm)} + "'.", 2, columns);
  if (!answer.others.empty())
    text += paragraph("Spared with the same seed: " + joined(answer.others) + ".", 2, columns);
  return text;
}

}  // namespace kafkasim::sim
