#include "sim/advice/review/design/design.hpp"

#include <algorithm>
#include <string_view>

#include "sim/common/util/output_error.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"

namespace kafkasim::sim {
namespace {

// The limit of each time that a design adds to its runs because its records are rare or delayed.
constexpr Duration kMaxWaitForRecords = 10min;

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

Instant earliest_fault_begin(const Design& design) {
  constexpr Duration kEarliestBegin = 5s;
  constexpr Duration kEarliestPause = 1s;  // no group is paused before this time
  int greatest_depth = 0;
  for (const auto& [group, depth] : design.writers.of_groups) greatest_depth = std::max(greatest_depth, depth);
  // A fault with a backlog pauses the writing groups before its begin, each one kWriterBacklog earlier than the group
  // that writes its input. With two such groups in a chain, the first pause is 4 s before the begin.
  const Duration time_for_backlogs = kWriterBacklog * greatest_depth + kEarliestPause;
  // As in a running system, the retry topics must have their usual records when a fault begins.
  const Duration time_for_retries = std::min(longest_retries(design), kMaxWaitForRecords);
  return kStart + std::max(kEarliestBegin, time_for_backlogs) + time_for_retries;
}

// The time from Design::begin to Design::end.
Duration steady_traffic_length(const SteadyTraffic& traffic) {
  // The runs of a cycle begin their faults at different times, and a standard fault can need a record at its target
  // some time after its begin. This length covers the latest of these times.
  constexpr Duration kSteadyLength = 30s;
  // The slowest producer must send several times, so that the growth of a backlog is visible.
  constexpr int kSendsOfSlowestProducer = 4;
  Duration longest_interval{};
  for (const ProducerSpec& producer : traffic.producers)
    if (has_own_rate(producer)) longest_interval = std::max(longest_interval, send_interval(producer));
  const Duration time_for_sends = longest_interval * kSendsOfSlowestProducer / 1s * 1s;  // in whole seconds
  return kSteadyLength + std::min(time_for_sends, kMaxWaitForRecords);
}

std::vector<Change> changes_for_steady_run(const Design& design) {
  std::vector<Change> changes;
  for (const char* key : {"timeline", "expect", "show", "ask", "about", "plots", "challenge", "exercise"})
    changes.push_back(Change::removal(KeyPath{{}, key}));
  changes.push_back(Change::of_scenario("start", "running"));
  changes.append_range(design.traffic.changes);
  // After the traffic ends, the last failed records need time to pass the retry topics.
  if (const Duration retries = longest_retries(design); retries > Duration{})
    changes.emplace_back(KeyPath{{}, "settle"}, seconds_node(design.scenario->settle + retries));
  return changes;
}

// Names a client that does not use Kafka, such as "producer checkout". The scenario must have one.
std::string first_client_without_kafka(const Scenario& scenario) {
  if (scenario.senders.empty()) return "consumer " + scenario.receivers.front().name;
  return "producer " + without_instance(scenario.senders.front().name);
}

// The argument of `--set` that gives the first producer a rate, or that adds a producer.
std::string setting_that_adds_traffic(const Scenario& scenario) {
  const bool has_standalone_producer = !scenario.producers.empty() && scenario.producers.front().member.empty();
  if (has_standalone_producer) return "producers." + without_instance(scenario.producers.front().name) + ".rate=100/s";
  const std::string topic = scenario.topics.empty() ? "orders" : scenario.topics.front().name;
  return "'producers.app={ topic: " + topic + ", rate: 100/s }'";
}

// The value of `review.KEY`, or null.
const Node* find_review_key(const Node& tree, std::string_view key) {
  const Node* review = tree.find("review");
  return review == nullptr ? nullptr : review->find(key);
}

// The goals that are limited to other rows go too.
void keep_only_fault(const std::string& name, Design& design) {
  design.only_fault = name;
  std::erase_if(design.faults,
                [&](const ReviewFault& fault) { return fault.kind != ReviewFault::Kind::none && fault.name != name; });
  std::erase_if(design.goals, [&](const ReviewGoal& goal) {
    return goal.kind == ReviewGoal::Kind::conditions &&
           std::ranges::none_of(design.faults, [&](const ReviewFault& fault) { return goal.applies_to(fault); });
  });
}

}  // namespace

bool Design::has_alerts() const { return scenario->monitoring && !scenario->monitoring->alerts.empty(); }

void require_traffic(const Scenario& scenario) {
  if (scenario.outside)
    throw OutputError{scenario.file + ": a review cannot run a real application; use kafkasim test for it"};
  if (!scenario.senders.empty() || !scenario.receivers.empty())
    throw OutputError{scenario.file + ": a review tests only Kafka's clients, and " +
                      first_client_without_kafka(scenario) +
                      " uses a queue or a direct call; remove such clients, or use kafkasim run with a timeline"};
  if (std::ranges::any_of(scenario.producers, has_own_rate)) return;
  const std::string in_variant = scenario.variant.empty() ? "" : ", also in the variant " + scenario.variant;
  throw OutputError{scenario.file + ": a review needs a producer that has a rate" + in_variant + "; add --set " +
                    setting_that_adds_traffic(scenario)};
}

Design read_design(const ReviewSource& source, const ScenarioPtr& variant, Diagnostics& diagnostics) {
  // A cycle has one run for each topic. One run usually affects many topics, so the default number of runs has a limit.
  constexpr std::uint64_t kMinCycle = 3, kMaxDefaultSeeds = 12;

  Design design;
  design.scenario = variant;
  design.tree = tree_of_run(*variant, source.text, source.overrides, variant->expect);
  design.traffic = steady_traffic(*variant, design.tree);
  design.writers = writer_depths(*variant);
  design.steady_changes = changes_for_steady_run(design);
  design.begin = earliest_fault_begin(design);
  design.end = design.begin + steady_traffic_length(design.traffic);
  design.cycle_length = std::max<std::uint64_t>(design.writers.of_topics.size(), kMinCycle);
  design.default_seed_count = std::min(design.cycle_length, kMaxDefaultSeeds);

  // The scenario's own run gets a row if it tests something that the steady runs do not.
  const bool has_own_run = !variant->timeline.empty() || !variant->expect.empty() || !design.traffic.changes.empty();
  design.faults =
      review_faults(find_review_key(design.tree, "faults"), design.traffic.bursts, has_own_run, diagnostics);
  design.goals = review_goals(find_review_key(design.tree, "goals"), design.faults, *variant, diagnostics);
  if (!source.only_fault.empty()) keep_only_fault(source.only_fault, design);
  return design;
}

}  // namespace kafkasim::sim
