#include "sim/apptest/observed.hpp"

#include <algorithm>
#include <cctype>
#include <fstream>
#include <set>
#include <span>
#include <sstream>

#include "core/base/lookup.hpp"
#include "sim/common/util/files.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "sim/scenario/model/outside_verbs.hpp"
#include "sim/serve/server/feed.hpp"

namespace kafkasim::sim::apptest {
namespace {

// Reads the counts and flags that `object` has.
void read_figures(const JsonValue& object, std::span<const FieldRow> rows,
                  std::span<std::optional<std::int64_t>> values) {
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const JsonValue value = object[std::string{rows[i].key}];
    if (const std::optional<std::uint64_t> number = value.unsigned_integer())
      values[i] = static_cast<std::int64_t>(*number);
    else if (value && rows[i].unit == FieldUnit::flag)
      values[i] = value.text() == "true" ? 1 : 0;
  }
}

std::optional<double> seconds_in(const JsonValue& value) {
  double seconds = 0;
  return std::istringstream{value.text()} >> seconds ? std::optional{seconds} : std::nullopt;
}

// The largest part that has a key gives its causes.
void read_causes(const JsonValue& problem, Observed& observed) {
  for (const JsonValue& part : problem["parts"].elements()) {
    std::vector<std::string> texts;
    for (const JsonValue& cause : part["causes"].elements()) texts.push_back(cause["text"].string());
    const std::string causes = joined(texts, " ");
    if (const std::string metric = problem["metric"].string(); !metric.empty())
      observed.reasons.try_emplace(metric + " ", causes);
    for (const JsonValue& occurrence : part["occurrences"].elements()) {
      const std::string key = occurrence["type"].string() + " ";
      observed.reasons.try_emplace(key, causes);
      for (const std::string& partition : occurrence["partitions"].strings())
        observed.reasons.try_emplace(key + partition.substr(0, partition.rfind('-')), causes);
    }
  }
}

ObservedApplication read_application(const JsonValue& result, const std::string& name) {
  const JsonValue requests = result["applications"][name];
  ObservedApplication application;
  application.name = name;
  application.libraries = requests["libraries"].strings();
  application.last_work_s = seconds_in(requests["last_work_s"]).value_or(0);
  application.topics = requests["topics"].strings();
  application.acks = requests["acks"].strings();
  application.groups = requests["groups"].strings();
  for (const char* section : {"applications", "records"})
    read_figures(result[section][name], result_fields::kApplication, application.values);
  application.processing_s = seconds_in(requests["processing_s"]).value_or(0);
  for (const std::string& topic : requests["outputs"].keys()) {
    const JsonValue figures = requests["outputs"][topic];
    ObservedTopic& output = application.outputs.emplace_back();
    output.name = topic;
    output.acks = figures["acks"].strings();
    read_figures(figures, result_fields::kOutput, output.values);
    for (const JsonValue& place : figures["words"].elements())
      if (const std::vector<JsonValue> pair = place.elements(); pair.size() == 2)
        output.words.push_back({static_cast<std::int64_t>(pair[0].unsigned_integer().value_or(0)),
                                static_cast<std::int64_t>(pair[1].unsigned_integer().value_or(0))});
  }
  return application;
}

}  // namespace

// The figure `equal_copies` includes the resends, but it covers only the first records of a long run.
std::int64_t ObservedApplication::equal_copies() const { return std::max((*this)["equal_copies"], (*this)["resent"]); }

bool ObservedApplication::is_at_least_once_worker() const {
  return name == kWorkerName && (*this)["committed_transactions"] == 0;
}

bool ObservedApplication::has_group(const std::string& group) const { return std::ranges::contains(groups, group); }

const ObservedTopic* ObservedApplication::output(const std::string& topic) const {
  return find_element(outputs, [&](const ObservedTopic& other) { return other.name == topic; });
}

std::int64_t ObservedGroup::unfinished() const {
  const ObservedGroup& group = *this;
  const std::int64_t done = group["processed"] - group["processed_again"] + group["unprocessed"];
  return group["has_uncommitted"] == 0 ? 0 : std::max<std::int64_t>(group["fetched"] - group["refetched"] - done, 0);
}

const ObservedApplication* Observed::find(std::string_view name) const {
  return find_element(applications,
                      [name](const ObservedApplication& application) { return application.name == name; });
}

std::int64_t Observed::input_of(std::size_t application) const {
  std::int64_t records = fed;
  for (std::size_t i = 0; i < applications.size(); ++i)
    if (i != application) records += applications[i]["stored"] + applications[i]["extra_copies"];
  return records;
}

std::int64_t Observed::of_groups(const ObservedApplication& application, ObservedGroup::Key figure) const {
  std::int64_t sum = 0;
  for (const ObservedGroup& group : groups)
    if (application.has_group(group.name)) sum += group[figure];
  return sum;
}

bool Observed::neglects_partitions(const ObservedApplication& application) const {
  return fed > 0 && application.last_work_s > last_fed_s && of_groups(application, "unread") > 0 &&
         of_groups(application, "has_uncommitted") == 0;
}

std::string Observed::worker_failure() const {
  return outcome.worker.empty() && has_failed_worker ? "status other than 0" : outcome.worker;
}

std::optional<Observed> read_observed(const std::filesystem::path& file, const wire::ProcessOptions& processes) {
  const JsonValue result = read_json(file);
  Observed observed;
  for (const std::string& name : result["applications"].keys()) {
    if (name == kFeedName && !processes.feeds.empty()) {
      observed.fed = static_cast<std::int64_t>(result["applications"][name]["stored"].unsigned_integer().value_or(0));
      observed.last_fed_s = seconds_in(result["applications"][name]["last_work_s"]).value_or(0);
      continue;
    }
    if (name == kCheckName && !processes.check.empty()) continue;
    observed.applications.push_back(read_application(result, name));
  }
  if (observed.applications.empty()) return std::nullopt;
  for (const std::string& name : result["real_groups"].keys()) {
    const auto has_group = [&name](const ObservedApplication& application) { return application.has_group(name); };
    if (std::ranges::none_of(observed.applications, has_group)) continue;
    ObservedGroup& group = observed.groups.emplace_back();
    group.name = name;
    read_figures(result["real_groups"][name], result_fields::kRealGroup, group.values);
  }
  for (const JsonValue& expectation : result["expectations"].elements()) {
    if (expectation["holds"].text() == "true") continue;
    const std::string id = expectation["id"].string();
    if (id == outcome_id(Outcome::Kind::command_succeeds))
      observed.outcome = wire::RunOutcome::of(expectation["value"].string());
    else if (id == outcome_id(Outcome::Kind::entry_applied))
      observed.has_idle_entry = true;
    else
      observed.failed_expectations.push_back(expectation["text"].string());
  }
  for (const JsonValue& entry : result["timeline"].elements()) {
    if (const std::string id = entry["id"].string(); id.starts_with(wire::kRestartId)) {
      observed.has_restarted_worker = true;
      observed.has_failed_worker = observed.has_failed_worker || id.ends_with(wire::kFailureId);
      continue;
    }
    if (!observed.fault_at) observed.fault_at = seconds_in(entry["at_s"]);
    if (entry["struck"].elements().empty() ||
        (entry["id"].string() == "fault" && entry["got"].string() == verbs::RemoveMembers::kNoMembers))
      observed.has_idle_entry = true;
  }
  for (const JsonValue& problem : result["problems"].elements()) read_causes(problem, observed);
  return observed;
}

std::int64_t count_witnessed(const std::filesystem::path& file, const wire::ProcessOptions& processes) {
  std::set<std::string> topics, records;
  for (const std::string& feed : processes.feeds) topics.insert(wire::feed_topic(feed));
  std::ifstream lines{file};
  for (std::string word; lines >> word;)
    if (word.contains('@') && topics.contains(word.substr(0, word.rfind('-')))) records.insert(word);
  return std::ssize(records);
}

}  // namespace kafkasim::sim::apptest
