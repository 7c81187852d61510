#include "sim/cli/import/import_trial.hpp"

#include <algorithm>
#include <map>
#include <memory>

#include <fmt/format.h>

#include "sim/api/run.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/cluster_plan.hpp"
#include "sim/run/simulation/warm_start.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kTrialDuration = "5s";

void add_trial_problem(const std::string& text, ImportTrial& trial) {
  if (!std::ranges::contains(trial.problems, text)) trial.problems.push_back(text);
}

// A run does not show the topics that no client of the scenario writes to.
void check_min_isr(const Scenario& scenario, ImportTrial& trial) {
  if (scenario.rules.min_isr_capped_by_replicas) return;
  const auto check = [&](const std::string& topic, int replicas, const char* setting, int min_isr) {
    if (replicas < min_isr)
      add_trial_problem(
          fmt::format(
              "Topic {} has {}, but {} is {}. Each write to that topic with acks=all fails (NOT_ENOUGH_REPLICAS).",
              topic, with_count(replicas, "replica"), setting, min_isr),
          trial);
  };
  for (const TopicSpec& topic : scenario.topics)
    check(topic.name, topic.replication_factor, "min.insync.replicas", topic.config.min_insync_replicas);
  const BrokerConfig& config = scenario.cluster.config;
  check("__consumer_offsets", config.offsets_topic_replication_factor, "min.insync.replicas",
        config.min_insync_replicas);
  check("__transaction_state", config.transaction_state_log_replication_factor, "transaction.state.log.min.isr",
        config.transaction_state_log_min_isr);
}

// Batching and transactions cause short waits in a healthy cluster.
bool is_malfunction(const Problem& problem) {
  constexpr Duration kLongestHealthyWait = 2s;
  if (problem.of_start_up || problem.figure == Figure::none) return false;
  return !is_time(problem.kind) || problem.total > kLongestHealthyWait.count();
}

void check_trial_result(const Result& result, const std::string& variant, ImportTrial& trial) {
  for (const Problem& problem : result.problems) {
    if (!is_malfunction(problem)) continue;
    std::string text = (variant.empty() ? "" : "Variant " + variant + ": ") + problem.statement.sentence();
    if (const auto details = problem_details(problem); !details.empty()) text += " " + details.front();
    add_trial_problem(text, trial);
  }
  std::map<std::string, std::int64_t> records;  // of all instances of a client
  for (const auto& [name, figures] : result.records) records[without_instance(name)] += figures["acked"];
  for (const auto& [name, figures] : result.delivery) records[name] += figures["delivered"];
  for (const auto& [client, count] : records)
    if (count == 0) trial.idle_clients.insert(client);
}

}  // namespace

ImportTrial try_import(const std::string& text, const std::vector<Change>& changes) {
  LoadOptions options{{changes}};
  options.overrides.add(Change::of_scenario("duration", kTrialDuration));
  const Loaded loaded = load_scenario("", text, options);
  ImportTrial trial;
  for (const Diagnostic& warning : loaded.diagnostics) add_trial_problem(warning.message + ".", trial);
  try {
    for (const Scenario& scenario : loaded.scenarios) {
      check_min_isr(scenario, trial);
      if (const auto result = run_scenario(std::make_shared<const Scenario>(scenario), {}))
        check_trial_result(*result, scenario.variant, trial);
    }
  } catch (const WarmStartFailed&) {
    trial = try_import(text, {Change::of_scenario("start", "cold")});
    trial.starts_warm = false;
    const std::string idle = joined(trial.idle_clients, ", ");
    add_trial_problem("A client does not become ready." +
                          (idle.empty() ? "" : " These clients write or read no record: " + idle + "."),
                      trial);
  }
  return trial;
}

}  // namespace kafkasim::sim
