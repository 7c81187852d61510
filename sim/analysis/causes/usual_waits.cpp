// Determines how long the settings of a scenario let most records wait.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// The longest time for which settings keep a record from the group.
Duration configured_wait_of(const View& view, const GroupSpec& group) {
  Duration linger{};
  TopicId previous;
  for (const auto& [tp, meter] : view.history().group(group.name)->gap_by_partition) {
    if (tp.topic == previous) continue;
    previous = tp.topic;
    for (const ProducerSpec& producer : view.scenario().producers)
      if (producer.config.linger > linger && std::ranges::contains(producer.topics, view.names().topic(tp.topic)))
        linger = producer.config.linger;
  }
  return linger + (group.prototype.config.fetch_min_bytes > 1 ? group.prototype.config.fetch_max_wait : Duration{});
}

}  // namespace

Duration shortest_unusual_wait(const Analyzer& analyzer) {
  const View& view = analyzer.index.view;
  Duration shortest = 1s;
  // A setting delays records only as far as the median shows it, because a batch or a fetch can be full much earlier.
  const auto add = [&](Duration configured, Duration median) {
    shortest = std::max<Duration>(shortest, std::min(configured, 3 * median) + 500ms);
  };
  for (const auto& [host, history] : view.history().producers())
    if (!history.outside) add(analyzer.index.producer_spec(host).config.linger, history.latency.percentile(50, 100));
  for (std::int32_t group = 0; group < std::ssize(analyzer.facts.groups); ++group)
    if (const GroupSpec& spec = analyzer.index.group_spec(group); !spec.prototype.manual)
      add(configured_wait_of(view, spec), find_figures(analyzer.result.start_ups, spec.name)->latency.p50);
  return shortest;
}

}  // namespace kafkasim::sim
