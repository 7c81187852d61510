#include "tests/support/questions.hpp"

#include <algorithm>
#include <map>
#include <sstream>

#include "sim/run/expect/condition.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/network_verbs.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::testing {
namespace {

using Words = std::vector<std::string>;

void add(Words& to, const Words& more) { to.insert(to.end(), more.begin(), more.end()); }

// Arguments by their kind in a signature, as the scenario has them.
std::map<std::string, Words> arguments_of(const Scenario& scenario) {
  std::map<std::string, Words> of;
  Words topics, partitions, brokers;
  const auto topic = [&](const TopicSpec& one, int count) {
    topics.push_back(one.name);
    for (int p = 0; p < count; ++p) partitions.push_back(one.name + "-" + std::to_string(p));
  };
  for (const TopicSpec& one : scenario.topics)
    topic(one, one.assignment.empty() ? one.partitions : static_cast<int>(one.assignment.size()));
  for (const Entry& entry : scenario.timeline)
    if (entry.is<verbs::CreateTopic>()) topic(entry.get<verbs::CreateTopic>().topic, 1);
  for (int i = 1; i <= scenario.cluster.brokers; ++i) brokers.push_back("broker " + std::to_string(i));
  for (const ProducerSpec& one : scenario.producers) of["P"].push_back(one.name);
  for (const GroupSpec& group : scenario.consumers) {
    of["G"].push_back(group.name);
    for (const MemberSpec& member : group.members) of["M"].push_back(group.name + "/" + std::to_string(member.number));
  }
  add(of["tp"], topics);
  add(of["tp"], partitions);
  add(of["R"], of["P"]);
  add(of["R"], of["tp"]);
  for (const std::string& partition : partitions) of["leader"].push_back("leader(" + partition + ")");
  for (std::size_t i = 0; i < std::max(partitions.size(), brokers.size()) && !partitions.empty(); ++i)
    of["replica"].push_back(partitions[i % partitions.size()] + " on " + brokers[i % brokers.size()]);
  of["broker"] = brokers;
  of["X"] = brokers;
  of["X"].push_back("controller 101");
  add(of["X"], of["P"]);
  add(of["X"], of["M"]);
  for (const Entry& entry : scenario.timeline)
    if (entry.is<verbs::Hold>() && !entry.id.empty()) of["hold"].push_back(entry.id);
  of["statistic"] = {"mean", "mode", "min", "p50", "p90", "p99", "p999", "max"};
  of["part"] = {"client_queue", "retries", "network", "broker_queue", "append", "replication", "purgatory"};
  of["error"] = {"NOT_LEADER_OR_FOLLOWER", "REQUEST_TIMED_OUT"};
  of["key"] = {"key"};
  of["callback"] = {"assigned", "revoked", "lost"};
  of["time"] = {"1s", "30s"};
  of["word"] = {"k1"};
  of["producer"] = {"producer"};
  of["exception"] = {"TimeoutException", "CommitFailedException"};
  of["anomaly"] = {"lost-write"};
  of["number"] = {"1", "2"};
  return of;
}

Words split(const std::string& text, char at) {
  Words parts;
  std::istringstream stream{text};
  for (std::string part; std::getline(stream, part, at);) {
    part.erase(0, part.find_first_not_of(' '));
    part.erase(part.find_last_not_of(' ') + 1);
    if (!part.empty()) parts.push_back(part);
  }
  return parts;
}

// Each argument of each place once; places with fewer begin again. `optional`: with the arguments that may be left out.
Words calls(const std::string& name, const std::string& signature, std::map<std::string, Words>& of, bool optional) {
  std::vector<const Words*> places;
  std::size_t most = 1;
  for (std::string kind : split(signature, ',')) {
    const bool may_miss = kind.back() == '?';
    if (may_miss) kind.pop_back();
    if (may_miss && !optional) continue;
    if (of[kind].empty()) return {};
    places.push_back(&of[kind]);
    most = std::max(most, of[kind].size());
  }
  Words found;
  for (std::size_t i = 0; i < most; ++i) {
    std::string call = name + "(";
    for (std::size_t p = 0; p < places.size(); ++p) call += (p > 0 ? ", " : "") + (*places[p])[i % places[p]->size()];
    found.push_back(call + ") != none");
  }
  return found;
}

}  // namespace

std::vector<std::string> every_question(const Scenario& scenario) {
  std::map<std::string, Words> of = arguments_of(scenario);
  Words lines;
  for (const auto table :
       {record_names(), client_names(), group_names(), member_names(), cluster_names(), transaction_names()})
    for (const Name& row : table) {
      Words signatures = split(std::string{row.signature}, '|');
      if (signatures.empty()) signatures.emplace_back();
      for (const std::string& signature : signatures)
        for (const bool optional : {false, true}) add(lines, calls(std::string{row.name}, signature, of, optional));
    }
  std::sort(lines.begin(), lines.end());
  lines.erase(std::unique(lines.begin(), lines.end()), lines.end());
  return lines;
}

std::shared_ptr<const Scenario> with_expectations(const Scenario& scenario, const std::vector<std::string>& lines) {
  auto asked = std::make_shared<Scenario>(scenario);
  std::vector<Diagnostic> mistakes;
  for (const std::string& line : lines) {
    compile_condition(line, {}, scenario, mistakes, false);
    asked->expect.push_back({.text = line, .place = {}, .any = {}});
  }
  if (!mistakes.empty()) FAIL(render(mistakes, false));
  return asked;
}

std::shared_ptr<const Scenario> with_timeline_expectations(const Scenario& scenario) {
  auto asked = std::make_shared<Scenario>(scenario);
  Entry look;
  look.emplace<verbs::Expect>().lines.push_back({.text = "controller() == 101", .place = {}, .any = {}});
  asked->timeline.clear();
  for (const Entry& entry : scenario.timeline) {
    asked->timeline.push_back(entry);
    asked->timeline.push_back(look);
  }
  // Without a duration a run lasts until its timeline has run.
  if (scenario.duration) {
    look.when.kind = When::Kind::at;
    look.when.at = {Duration{}, *scenario.duration};
    asked->timeline.push_back(look);
    look.when = {};
    look.when.kind = When::Kind::every;
    look.when.period = *scenario.duration / 5;
    look.when.until = *scenario.duration;
    asked->timeline.push_back(look);
  }
  return asked;
}

}  // namespace kafkasim::sim::testing
