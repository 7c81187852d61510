#include "sim/record/result/incident.hpp"

#include <algorithm>

#include "sim/record/result/result.hpp"
#include "sim/record/result/start_up.hpp"

namespace kafkasim::sim {

Figure figure_of(WaitMeasure measure) {
  static constexpr Figure kFigures[] = {Figure::outage, Figure::max_latency, Figure::pause, Figure::max_end_to_end,
                                        Figure::delivery_gap};
  return kFigures[static_cast<std::size_t>(measure)];
}

Instant ExplainedWait::first_told() const {
  for (const Message& sentence : sentences)
    if (const std::optional<Span> times = times_of(sentence)) return std::max(span.begin, times->begin);
  return span.begin;
}

Duration Incident::longest_wait() const {
  Duration longest{};
  for (const IncidentFigure& figure : figures) longest = std::max(longest, figure.time);
  return longest;
}

bool has_incident(const Result& result) {
  return std::any_of(result.incidents.begin(), result.incidents.end(),
                     [](const Incident& incident) { return !incident.of_start_up; });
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

IncidentFigure brief_pauses(const Result& result, const IncidentFigure& like, Span during) {
  IncidentFigure figure{.measure = WaitMeasure::pause, .client = like.client, .episodes = 0, .is_minor = true};
  const GroupFigures* group = find_figures(result.groups, like.client);
  if (group == nullptr) return figure;
  for (const ListedPause& pause : group->pauses) {
    const Duration length = pause.span.end - pause.span.begin;
    if (shared_time(pause.span, during) < Duration{} || length == Duration{} ||
        pause.span.end <= after_start_up(result, like.client))
      continue;
    figure.time = std::max(figure.time, length);
    figure.partitions.push_back({pause.partition, pause.span});
  }
  // A variant can have another number of partitions.
  const auto topic_of = [](const std::string& partition) { return partition.substr(0, partition.rfind('-')); };
  for (const auto& [partition, figures] : result.partitions)
    if (std::count(like.topics.begin(), like.topics.end(), topic_of(partition)) > 0) ++figure.all_partitions;
  return figure;
}

}  // namespace kafkasim::sim
