// Metrics for the steps of a rebalance pause, and for the status that Burrow reports.
#include <algorithm>

#include "sim/run/check/burrow.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/pauses/pause_parts.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/progress/log_records.hpp"

namespace kafkasim::sim {
namespace {

const GroupHistory& group_history(const Asked& asked) { return *asked.view.history().group(asked.subject.group); }

bool is_selected(const Asked& asked, const std::vector<TopicPartition>& partitions, TopicPartition tp) {
  return !asked.subject.by_partition || std::ranges::contains(partitions, tp);
}

Value pause_part_within(const Asked& asked, Instant from, Instant to) {
  const std::vector<TopicPartition> wanted = partitions_of(asked);
  const auto part = static_cast<std::size_t>(*pause_part_named(asked.subject.word));
  const std::vector<Rebalance>& rebalances = group_history(asked).rebalances;
  const auto selected = std::ranges::find_if(rebalances, [&](const Rebalance& rebalance) {
    return asked.subject.number && rebalance.led_to(*asked.subject.number);
  });
  Duration longest{};
  for (const PauseSplit& split : pause_splits(group_history(asked), asked.view.now(), from, to))
    if (is_selected(asked, wanted, split.partition) &&
        (!asked.subject.number || (selected != rebalances.end() && selected->led_to(split.generation.value()))))
      longest = std::max(longest, split.parts[part]);
  return Value::duration(longest);
}
Value pause_part(const Asked& asked) { return pause_part_within(asked, kStart, asked.view.now()); }

Value burrow(const Asked& asked) {
  const View& view = asked.view;
  if (!asked.subject.by_partition) {
    const auto status = burrow_status(view.history(), group_history(asked), view.now());
    return status ? Value::word(std::string{name(*status)}) : Value::none();
  }
  BurrowStatus worst = BurrowStatus::ok;
  for (const TopicPartition tp : partitions_of(asked))
    worst = std::max(worst, burrow_status(view.history(), group_history(asked), tp, view.now()));
  return Value::word(std::string{name(worst)});
}

constexpr Name kPauseMetrics[] = {
    {"pause_part", "G, step, tp?, number?", Measure::statistic, Dimension::duration, domain::consumers | domain::groups,
     "The longest time that one step took between a partition losing its owner and the new owner catching up. The "
     "steps are notice, commit, listeners, join, sync, first_fetch and catch_up. In the consumer protocol, target and "
     "heartbeat replace join and sync. A number selects the rebalance that led to that generation or group epoch.",
     pause_part, nullptr, Past::none, pause_part_within},
    {"burrow", "G, tp?", Measure::state, Dimension::word, domain::consumers | domain::logs | domain::groups,
     "The status that the lag monitor Burrow would report with its default settings. A group is OK, WARN or ERR, or "
     "`none` before its first commit. A partition is OK, WARN, STOP, STALL or REWIND, and a topic has the status of "
     "its worst partition.",
     burrow, nullptr, Past::none, nullptr, ages, kBurrowStatusNames},
};

}  // namespace

std::span<const Name> pause_names() { return kPauseMetrics; }

}  // namespace kafkasim::sim
