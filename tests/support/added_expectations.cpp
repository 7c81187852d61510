#include "tests/support/added_expectations.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/run/expect/condition.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::testing {
namespace {

using Words = std::vector<std::string>;

void add(Words& to, const Words& more) { to.append_range(more); }

// The arguments that the scenario offers for each kind of parameter in a signature.
std::map<std::string, Words> arguments_of(const Scenario& scenario) {
  std::map<std::string, Words> arguments;
  Words topics, partitions, brokers;
  const auto topic = [&](const TopicSpec& spec, int count) {
    topics.push_back(spec.name);
    for (int p = 0; p < count; ++p) partitions.push_back(spec.name + "-" + std::to_string(p));
  };
  for (const TopicSpec& spec : scenario.topics)
    topic(spec, spec.assignment.empty() ? spec.partitions : static_cast<int>(spec.assignment.size()));
  for (const Entry& entry : scenario.timeline)
    if (entry.is<verbs::CreateTopic>()) topic(entry.get<verbs::CreateTopic>().topic, 1);
  for (int i = 1; i <= scenario.cluster.brokers; ++i) brokers.push_back("broker " + std::to_string(i));
  for (const ProducerSpec& producer : scenario.producers) arguments["P"].push_back(producer.name);
  for (const GroupSpec& group : scenario.consumers) {
    arguments["G"].push_back(group.name);
    for (const MemberSpec& member : group.members)
      arguments["M"].push_back(group.name + "/" + std::to_string(member.number));
  }
  add(arguments["tp"], topics);
  add(arguments["tp"], partitions);
  add(arguments["R"], arguments["P"]);
  add(arguments["R"], arguments["tp"]);
  for (const std::string& partition : partitions) arguments["leader"].push_back("leader(" + partition + ")");
  for (std::size_t i = 0; i < std::max(partitions.size(), brokers.size()) && !partitions.empty(); ++i)
    arguments["replica"].push_back(partitions[i % partitions.size()] + " on " + brokers[i % brokers.size()]);
  arguments["broker"] = brokers;
  arguments["consumer"] = arguments["G"];
  arguments["X"] = brokers;
  if (scenario.cluster.zookeeper == 0 && !scenario.cluster.combined) arguments["X"].push_back("controller 101");
  add(arguments["X"], arguments["P"]);
  add(arguments["X"], arguments["M"]);
  for (const Entry& entry : scenario.timeline)
    if (entry.is<verbs::Hold>() && !entry.id.empty()) arguments["hold"].push_back(entry.id);
  arguments["statistic"] = {"mean", "mode", "min", "p50", "p90", "p99", "p999", "max"};
  arguments["part"] = {"client_queue", "retries", "network", "broker_queue", "append", "replication", "purgatory"};
  arguments["error"] = {"NOT_LEADER_OR_FOLLOWER", "REQUEST_TIMED_OUT"};
  arguments["key"] = {"key"};
  arguments["callback"] = {"assigned", "revoked", "lost"};
  arguments["time"] = {"1s", "30s"};
  arguments["word"] = {"k1"};
  arguments["producer"] = {"producer"};
  arguments["exception"] = {"TimeoutException", "CommitFailedException"};
  arguments["anomaly"] = {"lost-write"};
  arguments["number"] = {"1", "2"};
  return arguments;
}

Words split(const std::string& text, char separator) {
  Words parts;
  std::istringstream stream{text};
  for (std::string part; std::getline(stream, part, separator);) {
    part.erase(0, part.find_first_not_of(' '));
    part.erase(part.find_last_not_of(' ') + 1);
    if (!part.empty()) parts.push_back(part);
  }
  return parts;
}

// Calls that use each argument of each parameter at least once. Parameters with fewer arguments repeat them. If
// `optional` is set, the calls include the optional parameters.
Words calls(const std::string& name, const std::string& signature, std::map<std::string, Words>& arguments,
            bool optional) {
  std::vector<const Words*> parameters;
  std::size_t count = 1;
  for (std::string kind : split(signature, ',')) {
    const bool is_optional = kind.back() == '?';
    if (is_optional) kind.pop_back();
    if (is_optional && !optional) continue;
    if (arguments[kind].empty()) return {};
    parameters.push_back(&arguments[kind]);
    count = std::max(count, arguments[kind].size());
  }
  Words found;
  for (std::size_t i = 0; i < count; ++i) {
    std::vector<std::string> chosen;
    for (const auto& values : parameters) chosen.push_back((*values)[i % values->size()]);
    found.push_back(fmt::format("{}({}) != none", name, fmt::join(chosen, ", ")));
  }
  return found;
}

}  // namespace

std::vector<std::string> all_metric_calls(const Scenario& scenario) {
  std::map<std::string, Words> arguments = arguments_of(scenario);
  Words lines;
  for (const auto table :
       {record_names(), client_names(), group_names(), member_names(), cluster_names(), transaction_names()})
    for (const Name& row : table) {
      Words signatures = split(std::string{row.signature}, '|');
      if (signatures.empty()) signatures.emplace_back();
      for (const std::string& signature : signatures)
        for (const bool optional : {false, true})
          add(lines, calls(std::string{row.name}, signature, arguments, optional));
    }
  std::ranges::sort(lines);
  lines.erase(std::ranges::unique(lines).begin(), lines.end());
  // A share group has only some of the metrics of a consumer group.
  std::erase_if(lines, [&](const std::string& line) {
    std::vector<Diagnostic> errors;
    compile_condition(line, {}, scenario, errors, false);
    return render(errors, false).contains("not defined for the share group");
  });
  // A list that is never absent cannot be compared with `none`.
  for (std::string& line : lines) {
    std::vector<Diagnostic> errors;
    if (compile_condition(line, {}, scenario, errors, false).line() != nullptr) continue;
    const std::string call = line.substr(0, line.rfind(" != none"));
    line = call + " == " + call;
  }
  return lines;
}

std::shared_ptr<const Scenario> with_expectations(const Scenario& scenario, const std::vector<std::string>& lines) {
  auto changed = std::make_shared<Scenario>(scenario);
  std::vector<Diagnostic> errors;
  for (const std::string& line : lines) {
    compile_condition(line, {}, scenario, errors, false);
    changed->expect.push_back({.text = line, .place = {}, .any = {}});
  }
  if (!errors.empty()) FAIL(render(errors, false));
  return changed;
}

std::shared_ptr<const Scenario> with_timeline_expectations(const Scenario& scenario) {
  auto changed = std::make_shared<Scenario>(scenario);
  Entry check;
  check.emplace<verbs::Expect>().lines.push_back({.text = "controller() == 101", .place = {}, .any = {}});
  changed->timeline.clear();
  for (const Entry& entry : scenario.timeline) {
    changed->timeline.push_back(entry);
    changed->timeline.push_back(check);
  }
  // Without a duration a run lasts until its timeline has run.
  if (scenario.duration) {
    check.when.kind = When::Kind::at;
    check.when.at = {Duration{}, *scenario.duration};
    changed->timeline.push_back(check);
    check.when = {};
    check.when.kind = When::Kind::every;
    check.when.period = *scenario.duration / 5;
    check.when.until = *scenario.duration;
    changed->timeline.push_back(check);
  }
  return changed;
}

}  // namespace kafkasim::sim::testing
