#include "sim/record/result/incident.hpp"

#include <algorithm>

namespace kafkasim::sim {

Figure figure_of(WaitMeasure measure) {
  static constexpr Figure kFigures[] = {Figure::outage, Figure::max_latency, Figure::pause, Figure::max_end_to_end,
                                        Figure::delivery_gap};
  return kFigures[static_cast<std::size_t>(measure)];
}

Duration Incident::longest_wait() const {
  Duration longest{};
  for (const IncidentFigure& figure : figures) longest = std::max(longest, figure.time);
  return longest;
}

Duration shared_time(Span a, Span b) { return std::min(a.end, b.end) - std::max(a.begin, b.begin); }

std::optional<Span> times_of(const Message& sentence) {
  if (sentence.find("state") == nullptr) return std::nullopt;
  std::optional<Span> times;
  for (const MessageArgument& argument : sentence.arguments())
    if (const Instant at = kStart + Duration{argument.number}; argument.type == MessageArgument::Type::time)
      times = times ? envelope({*times, {at, at}}) : Span{at, at};
  return times;
}

}  // namespace kafkasim::sim
