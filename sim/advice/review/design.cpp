#include "sim/advice/review/design.hpp"

#include <algorithm>

#include "sim/common/util/output_error.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kEarliestBegin = 5s;
// It covers the latest begin in a cycle, and the latest moment that a standard fault must meet.
constexpr Duration kSteadyLength = 30s;
constexpr Duration kMaxWaitForRecords = 10min;
// One run usually affects many topics, so more than the second number are rarely needed.
constexpr std::uint64_t kMinSeeds = 3, kMaxSeeds = 12;

// The longest time that a failed record spends in retry topics.
Duration longest_retries(const Design& design) {
  Duration longest{};
  for (const GroupSpec& group : design.scenario->consumers) {
    Duration sum{};
    for (const RetryTopic& retry : group.prototype.failure.retry_topics) sum += retry.delay;
    if (design.writers.of_groups.contains(group.name)) longest = std::max(longest, sum);
  }
  return longest;
}

// In a running system, the retry topics have their usual records when a fault begins.
void set_times(Design& design) {
  Duration longest_interval{};
  for (const ProducerSpec& producer : design.traffic.producers)
    if (has_own_rate(producer)) longest_interval = std::max(longest_interval, send_interval(producer));
  int depth = 0;
  for (const auto& [group, own] : design.writers.of_groups) depth = std::max(depth, own);
  const Duration retries = longest_retries(design);
  design.begin =
      kStart + std::max<Duration>(kEarliestBegin, kWriterBacklog * depth + 1s) + std::min(retries, kMaxWaitForRecords);
  // A slow producer must send several records, and the growth of a backlog must be visible.
  design.end = design.begin + kSteadyLength + std::min<Duration>(longest_interval * 4 / 1s * 1s, kMaxWaitForRecords);
  if (retries > Duration{})
    design.steady_changes.emplace_back(KeyPath{{}, "settle"}, seconds_node(design.scenario->settle + retries));
}

}  // namespace

void require_traffic(const Scenario& scenario) {
  if (scenario.outside)
    throw OutputError{scenario.file + ": a review cannot run a real application; use kafkasim test for it"};
  if (!scenario.senders.empty() || !scenario.receivers.empty())
    throw OutputError{scenario.file + ": a review tests only Kafka's clients, and " +
                      (scenario.senders.empty() ? "consumer " + scenario.receivers.front().name
                                                : "producer " + without_instance(scenario.senders.front().name)) +
                      " uses a queue or a direct call; remove such clients, or use kafkasim run with a timeline"};
  if (std::ranges::any_of(scenario.producers, has_own_rate)) return;
  const bool has_producer = !scenario.producers.empty() && scenario.producers.front().member.empty();
  const std::string name = has_producer ? scenario.producers.front().name : "";
  const std::string topic = scenario.topics.empty() ? "orders" : scenario.topics.front().name;
  throw OutputError{scenario.file + ": a review needs a producer that has a rate" +
                    (scenario.variant.empty() ? "" : ", also in the variant " + scenario.variant) + "; add --set " +
                    (has_producer ? "producers." + without_instance(name) + ".rate=100/s"
                                  : "'producers.app={ topic: " + topic + ", rate: 100/s }'")};
}

Design read_design(const ReviewSource& source, const ScenarioPtr& variant, Diagnostics& diagnostics) {
  Design design;
  design.scenario = variant;
  design.tree = tree_of_run(*variant, source.text, source.overrides, variant->expect);
  design.traffic = steady_traffic(*variant, design.tree);
  design.writers = writer_depths(*variant);
  for (const char* key : {"timeline", "expect", "show", "ask", "about", "plots", "challenge", "exercise"})
    design.steady_changes.push_back(Change::removal({{}, key}));
  design.steady_changes.push_back(Change::of_scenario("start", "running"));
  design.steady_changes.append_range(design.traffic.changes);
  set_times(design);
  design.cycle = std::max<std::uint64_t>(design.writers.of_topics.size(), kMinSeeds);
  design.seeds = std::min(design.cycle, kMaxSeeds);
  const Node* review = design.tree.find("review");
  const bool has_own_run = !variant->timeline.empty() || !variant->expect.empty() || !design.traffic.changes.empty();
  design.faults = review_faults(review == nullptr ? nullptr : review->find("faults"), design.traffic.bursts,
                                has_own_run, diagnostics);
  design.goals =
      review_goals(review == nullptr ? nullptr : review->find("goals"), design.faults, *variant, diagnostics);
  return design;
}

}  // namespace kafkasim::sim
