#include "sim/present/terminal/coverage_text.hpp"

#include <algorithm>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/record/result/coverage.hpp"

namespace kafkasim::sim {
namespace {

std::vector<Message> coverage_messages(const Coverage& coverage) {
  constexpr std::size_t kListedPauses = 6;
  const auto in_whole_seconds = [](Instant at) {
    const Duration time = (at - kStart) / 1s * 1s;
    return time < 1h ? short_duration(time) : clock_text(kStart + time);
  };
  std::vector<Message> messages;
  if (coverage.stop) {
    Message& line = messages.emplace_back(
        Message{"coverage.partial", {{"title", coverage.title()}, {"entries", coverage.stop->entries}}});
    if (coverage.stop->planned) line.set({"planned", *coverage.stop->planned});
  }
  std::vector<std::string> times;
  for (std::size_t i = 0; i < std::min(coverage.pauses.size(), kListedPauses); ++i)
    times.push_back(say("coverage.pause", {{"begin", in_whole_seconds(coverage.pauses[i].begin)},
                                           {"end", in_whole_seconds(coverage.pauses[i].end)}}));
  if (coverage.pauses.size() > kListedPauses)
    times.push_back(say("coverage.more-pauses", {{"count", coverage.pauses.size() - kListedPauses}}));
  if (const FocusObstacle& obstacle = coverage.obstacle; !obstacle.reason.empty())
    messages.push_back(
        {"coverage.load-kept",
         {{"reason", obstacle.reason}, {"line", obstacle.place.line > 0 ? std::to_string(obstacle.place.line) : ""}}});
  else if (coverage.is_focused)
    messages.push_back(times.empty() ? Message{"coverage.nothing-left-out"}
                                     : Message{"coverage.focused", {{"time", coverage.paused()}, {"times", times}}});
  for (const ExpectationResult& expectation : coverage.unjudged)
    messages.push_back({"coverage.unjudged", {{"check", expectation.text}, {"value", expectation.value}}});
  return messages;
}

}  // namespace

std::string coverage_text(const std::vector<Result>& variants, const TextOptions& options) {
  const Style style{options.coloured};
  std::string text;
  for (const Result& result : variants)
    for (const Message& message : result.coverage ? coverage_messages(*result.coverage) : std::vector<Message>{}) {
      const std::string line = printable_line((variants.size() > 1 ? result.variant + ": " : "") + message.text());
      for (std::size_t i = 0; const std::string& part : wrap(line, options.columns - 4))
        text += (i++ == 0 ? "  " : "    ") + style(Colour::yellow, part) + "\n";
    }
  return text;
}

}  // namespace kafkasim::sim
