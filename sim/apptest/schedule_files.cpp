#include "sim/apptest/schedule_files.hpp"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "core/base/invariant.hpp"
#include "sim/api/load.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/serve/gateway/names.hpp"
#include "sim/serve/server/feed.hpp"

namespace kafkasim::sim::apptest {
namespace {

Node parsed(const std::string& text) {
  Diagnostics ignored;
  return parse_yaml("", text, ignored);
}

// Returns the map at `key`, which it adds if it is missing.
Node& section(Node& parent, std::string_view key) {
  if (parent.find(key) == nullptr || !parent.find(key)->is_map()) set_field(parent, key, parsed("{}"));
  return *parent.find(key);
}

void add_defaults(Node& map, const std::string& defaults) {
  for (const Field& field : parsed(defaults).fields)
    if (map.find(field.key) == nullptr) set_field(map, field.key, field.value);
}

void shorten_timeouts(Node& root, const Scenario& scenario) {
  Node& cluster = section(root, "cluster");
  add_defaults(section(cluster, "host"), "{ start: 200ms, stop: 100ms }");
  Node& config = section(cluster, "config");
  add_defaults(config, "{ replica.fetch.backoff.ms: 100 }");
  if (scenario.cluster.brokers >= 3) add_defaults(config, "{ default.replication.factor: 3 }");
  if (scenario.release >= Release{0, 11}) add_defaults(config, "{ group.initial.rebalance.delay.ms: 0 }");
  if (scenario.cluster.zookeeper == 0 && config.find("broker.heartbeat.interval.ms") == nullptr)
    add_defaults(config, "{ broker.session.timeout.ms: 1000, broker.heartbeat.interval.ms: 100 }");
  if (scenario.release >= Release{4, 0} && config.find("group.consumer.min.heartbeat.interval.ms") == nullptr)
    add_defaults(config,
                 "{ group.consumer.heartbeat.interval.ms: 500, group.consumer.min.heartbeat.interval.ms: 500 }");
}

constexpr std::int64_t kTestPartitions = 3;

void add_topics(Node& root, const Scenario& scenario, const TestOptions& options) {
  std::vector<std::string> wanted = options.topics;
  for (const std::string& feed : options.processes.feeds) wanted.push_back(wire::feed_topic(feed));
  for (const std::string& option : wanted) {
    const auto [name, partitions] = topic_option(option);
    if (std::ranges::none_of(scenario.topics,
                             [&topic = name](const TopicSpec& declared) { return declared.name == topic; }))
      add_defaults(section(section(root, "topics"), name), "{ partitions: " + std::to_string(partitions) + " }");
  }
  // A relay may write to the partition that it has read.
  if (!options.processes.feeds.empty())
    add_defaults(section(section(root, "cluster"), "config"),
                 "{ num.partitions: " + std::to_string(kTestPartitions) + " }");
}

// An expression can name it, and both runs have it.
bool is_nameable(const std::string& group, const Baseline& baseline, const Node& root) {
  const auto is_plain = [](unsigned char letter) {
    return std::isalnum(letter) != 0 || letter == '-' || letter == '_';
  };
  for (const char* named : {"outside", "topics", "producers", "consumers"})
    if (root.find(named) != nullptr && root.find(named)->find(group) != nullptr) return false;
  return !group.empty() && std::isalpha(static_cast<unsigned char>(group.front())) != 0 &&
         std::ranges::all_of(group, is_plain) && group != "fault" && group != "none" && group != "null" &&
         std::ranges::any_of(baseline.second.groups, [&](const ObservedGroup& other) { return other.name == group; });
}

// They make `kafkasim serve` fail for those bugs that one run shows without a baseline.
void add_expectations(Node& root, const Schedule& schedule, const Baseline& baseline, const TestOptions& options) {
  Node list = parsed("[]");
  const auto expect = [&list](const std::string& text) { list.items.push_back(scalar_node(text)); };
  if (!schedule.took_effect.empty()) expect(schedule.took_effect);
  std::string reader;
  for (const ObservedApplication& application : baseline.first.applications) {
    const auto none = [&](const char* metric) { expect(std::string{metric} + "(" + application.name + ") == 0"); };
    if (application["sent"] > 0) none("lost");
    const bool may_repeat = application.is_at_least_once_worker();
    if (application["sent"] > 0 && (options.unique_records || !may_repeat)) none("duplicated");
    // Otherwise a redelivery or a repeated request can explain these.
    if (application["sent"] > 0 && application["received"] == 0 && !may_repeat)
      for (const char* metric : {"resent", "abandoned"}) none(metric);
    if (application["received"] == 0) continue;
    if (application.name == kWorkerName && application["stored"] > 0 &&
        application["stored"] == (*baseline.second.find(kWorkerName))["stored"] && baseline.side_topics.empty())
      expect("stored(worker) " +
             std::string{application["committed_transactions"] > 0 || options.unique_records ? "== " : ">= "} +
             std::to_string(application["stored"]));
    reader = application.name;
    none("aborted_reads");
    if (schedule.name == kBaseline) none("poll_timeouts");
  }
  if (options.records)
    expect(fmt::format("stored({}) >= {}", baseline.first.applications[baseline.subject()].name, *options.records));
  for (const ObservedGroup& group : baseline.first.groups) {
    if (reader.empty() || !baseline.has_witness(group.name) || !is_nameable(group.name, baseline, root)) continue;
    Node& application = section(section(root, "outside"), reader);
    if (application.find("groups") == nullptr) set_field(application, "groups", parsed("[]"));
    std::vector<Node>& groups = application.find("groups")->items;
    if (std::ranges::none_of(groups, [&](const Node& listed) { return listed.text == group.name; }))
      groups.push_back(scalar_node(group.name));
    expect("unprocessed(" + group.name + ") == 0");
  }
  if (!list.items.empty()) set_field(root, "expect", std::move(list));
}

}  // namespace

std::string group_that_commits_early(const Baseline& baseline, const Node& base) {
  for (const Observed* run : {&baseline.first, &baseline.second})
    for (const ObservedGroup& group : run->groups)
      if (group["committed_early"] > 0 && baseline.has_witness(group.name) && is_nameable(group.name, baseline, base) &&
          std::ranges::any_of(baseline.first.groups,
                              [&](const ObservedGroup& other) { return other.name == group.name; }))
        return group.name;
  return "";
}

std::pair<std::string, std::int64_t> topic_option(const std::string& option) {
  constexpr std::int64_t kMostPartitions = 1000;
  const std::string name = option.substr(0, option.find(':'));
  const auto count = read_integer(name == option ? std::to_string(kTestPartitions) : option.substr(name.size() + 1));
  if (!wire::is_legal_topic_name(name) || !count || *count < 1 || *count > kMostPartitions)
    throw OutputError{"--topic: '" + printable_line(option) +
                      "' is not NAME or NAME:PARTITIONS, such as invoices:3, with at most 1000 partitions"};
  return {name, *count};
}

Node base_scenario(const TestOptions& options) {
  Node root = parsed("{ name: test, cluster: { brokers: 3, config: { min.insync.replicas: 2 } } }");
  ScenarioPtr scenario = std::make_shared<const Scenario>();
  if (!options.file.empty()) {
    const LoadedFiles loaded = load_files({options.file}, {.served = true});
    INVARIANT(!loaded.scenarios.empty(), "the command has checked the file");
    scenario = loaded.scenarios.front().front();
    if (!scenario->timeline.empty())
      throw OutputError{
          fmt::format("{}:{}: `test` writes its own timelines; remove this one, or run the file with `kafkasim serve`",
                      options.file, scenario->timeline.front().place.line)};
    if (!scenario->expect.empty())
      throw OutputError{
          fmt::format("{}:{}: `test` makes its own checks; remove 'expect', or run the file with `kafkasim serve`",
                      options.file, scenario->expect.front().place.line)};
    root = tree_of_run(*scenario, loaded.texts.front(), {}, {});
    erase_field(root, "duration");
  }
  shorten_timeouts(root, *scenario);
  Node& outside = section(root, "outside");
  const wire::ProcessOptions& processes = options.processes;
  // With a fixed address, the command and the worker use the same ports, so they are one application.
  if (outside.fields.empty() && !processes.command.empty() && (processes.worker.empty() || options.port == 0))
    section(outside, scenario->outside ? scenario->outside->applications.front().name : "app");
  if (!processes.worker.empty()) section(outside, kWorkerName);
  if (!processes.feeds.empty()) section(outside, kFeedName);
  if (!processes.check.empty()) section(outside, kCheckName);
  add_topics(root, *scenario, options);
  return root;
}

std::string schedule_text(const Node& base, const Schedule& schedule, const Baseline* baseline,
                          const TestOptions& options) {
  Node root = base;
  set_field(root, "name", scalar_node(schedule.title));
  Node timeline = parsed("[]");
  for (const std::string& entry : schedule.entries) timeline.items.push_back(parsed(entry));
  erase_field(root, "timeline");
  if (!timeline.items.empty()) set_field(root, "timeline", std::move(timeline));
  if (baseline != nullptr) add_expectations(root, schedule, *baseline, options);
  return scenario_text(root);
}

}  // namespace kafkasim::sim::apptest
