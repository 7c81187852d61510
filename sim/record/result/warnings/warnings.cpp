#include "sim/record/result/warnings/warnings.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "core/base/stable_order.hpp"
#include "sim/record/result/coverage.hpp"
#include "sim/record/result/warnings/entry_report.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/queue_state.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

RunWarning entry_warning(const Entry& entry, const EntryReport& report) {
  return {entry.place, outcome_message(entry, report.outcome, report.reason), report.advice};
}

// The steps of a script that follow one that never ran share its warning.
void warn_of_outcomes(const View& view, bool is_stopped, std::vector<RunWarning>& warnings) {
  const std::vector<Entry>& entries = view.scenario().timeline;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const EntryReport report = entry_report(view, i);
    const bool never_ran = report.outcome == EntryOutcome::never_ran;
    if (!report.reason || (is_stopped && (never_ran || report.outcome == EntryOutcome::shortened))) continue;
    if (verbs::waits_for_condition(entries[i]) && report.outcome == EntryOutcome::no_effect)
      continue;  // it fails the run
    warnings.push_back(entry_warning(entries[i], report));
    if (view.outside() != nullptr && report.outcome == EntryOutcome::shortened)
      warnings.back().advice = {};  // the applications end the traffic
    const std::size_t first = i;
    while (never_ran && i + 1 < entries.size() && entries[i + 1].when.kind == When::Kind::previous &&
           view.timeline().entries[i + 1].runs == 0)
      ++i;
    if (i > first) warnings.back().advice = {"warning.rest-of-script", {{"count", i - first}}};
  }
}

// Whether the timeline has an entry with such a verb that can act on a producer, or on the sender of a queue.
template <class HasVerb>
bool is_target_of(const Scenario& scenario, const std::string& producer, HasVerb has_verb) {
  for (const Entry& entry : scenario.timeline)
    for (const Target& target : entry.targets)
      if (has_verb(entry) &&
          (target.kind == TargetKind::client ? target.name == producer || target.name == without_instance(producer)
                                             : target.kind != TargetKind::broker))
        return true;
  return false;
}

// Why the file lets a producer, or the sender of a queue, send nothing. It is empty if the file does not show that.
template <class Spec>
Message silence_of(const Scenario& scenario, const Spec& producer) {
  if (producer.rate.kind == RateSpec::Kind::none &&
      !is_target_of(scenario, producer.name, [](const Entry& entry) { return entry.is<verbs::Send, verbs::Rate>(); }))
    return {"warning.no-rate"};
  if (scenario.duration && !producer.manual_start && producer.start.low >= *scenario.duration &&
      !is_target_of(scenario, producer.name,
                    [](const Entry& entry) { return entry.get_if<verbs::ProcessStart>() != nullptr; }))
    return {"warning.late-start"};
  return {};
}

template <class Spec>
void warn_of_producer(const Scenario& scenario, const Spec& producer, std::optional<std::int64_t> sent,
                      std::vector<RunWarning>& warnings) {
  if (!warnings.empty() && warnings.back().place == producer.place) return;  // another instance has the warning
  const MessageArgument name{"producer", producer.name};
  if (sent > 0) {
    if (sent < producer.count)
      warnings.push_back(
          {producer.place, {"warning.producer.count", {name, {"sent", *sent}, {"count", *producer.count}}}});
  } else if (const Message reason = silence_of(scenario, producer); reason || sent) {
    warnings.push_back(
        {producer.place,
         {"warning.producer.silent", {name, {"reason", reason}}},
         reason && producer.rate.kind == RateSpec::Kind::none ? Message{"warning.advice.rate"} : Message{}});
  }
}

// A run that chooses its own length can end before the steps of a rate. `sent` is the producer's number of records.
template <class Spec>
void warn_of_steps(const View& view, const Spec& producer, std::int64_t sent, std::vector<RunWarning>& warnings) {
  const Scenario& scenario = view.scenario();
  const bool has_duration =
      scenario.recovery.wait ? scenario.recovery.earliest_end > Duration{} : scenario.duration.has_value();
  if (has_duration || view.outside() != nullptr || (!warnings.empty() && warnings.back().place == producer.place))
    return;
  Instant step_end = kStart, last_record = kStart;  // as if the producer started at time 0
  for (const RateStep& step : producer.rate.steps) {
    step_end = later(step_end, step.length);
    if (step.from_milli > 0 || step.to_milli > 0) last_record = step_end;
  }
  const Instant end = std::min(view.timeline().traffic_end, view.now());
  const bool has_stopped =
      (producer.stop && kStart + *producer.stop <= end) || (producer.count && sent >= *producer.count);
  if (last_record == kStart || later(last_record, producer.start.low) <= end || has_stopped ||
      is_target_of(scenario, producer.name, [](const Entry& entry) { return entry.is<verbs::Rate>(); }))
    return;
  warnings.push_back({producer.place,
                      {"warning.producer.steps",
                       {{"producer", without_instance(producer.name)}, {"length", step_end - kStart}, {"end", end}}},
                      {"warning.advice.duration"}});
}

// Without a view, only the file decides. A producer inside a consumer sends only what that consumer passes on.
void warn_of_producers(const Scenario& scenario, const View* view, std::vector<RunWarning>& warnings) {
  for (const ProducerSpec& producer : scenario.producers) {
    if (!producer.member.empty()) continue;
    std::optional<std::int64_t> sent;
    if (const Host* host = view == nullptr ? nullptr : view->find(producer.name))
      if (const ProducerHistory* history = view->history().producer(host->index)) sent = history->counts.sent;
    if (view != nullptr) warn_of_steps(*view, producer, sent.value_or(0), warnings);
    warn_of_producer(scenario, producer, sent, warnings);
  }
  for (std::size_t i = 0; i < scenario.senders.size(); ++i) {
    if (view != nullptr) warn_of_steps(*view, scenario.senders[i], view->queues().senders[i].sent, warnings);
    warn_of_producer(scenario, scenario.senders[i],
                     view == nullptr ? std::nullopt : std::optional{view->queues().senders[i].sent}, warnings);
  }
}

// A scenario without any producer is about the membership of its groups.
void warn_of_unwritten_topics(const View& view, std::vector<RunWarning>& warnings) {
  std::set<std::string> written;
  for (const ProducerSpec& producer : view.scenario().producers) written.insert_range(producer.topics);
  if (written.empty() || view.outside() != nullptr) return;
  for (const TopicSpec& topic : view.scenario().topics)
    if (topic.preload) written.insert(topic.name);
  for (const Entry& entry : view.scenario().timeline)
    if (const auto* send = entry.get_if<verbs::SendRecords>(); send != nullptr && send->topic)
      written.insert(*send->topic);
  for (const GroupSpec& group : view.scenario().consumers)
    if (!group.topics.empty() && view.history().group(group.name)->delivered == 0 &&
        std::ranges::none_of(group.topics, [&](const auto& topic) { return written.contains(topic); }))
      warnings.push_back(
          {group.place, {"warning.group.no-producer", {{"group", group.name}, {"topics", group.topics}}}});
}

std::vector<RunWarning> in_file_order(std::vector<RunWarning> warnings) {
  stable_order(warnings, [](const RunWarning& a, const RunWarning& b) { return a.place.line < b.place.line; });
  return warnings;
}

}  // namespace

std::string RunWarning::text() const { return problem.sentence() + (advice ? " " + advice.sentence() : ""); }

std::string RunWarning::key() const {
  return fmt::format("{}:{} {}{}", place.line, place.column, problem.id(), place.line == 0 ? problem.key() : "");
}

void add_warnings(const View& view, Result& result) {
  const bool is_whole = !result.is_partial() && !result.has_estimates();
  std::vector<RunWarning> warnings;
  if (!result.is_partial()) warn_of_producers(view.scenario(), is_whole ? &view : nullptr, warnings);
  if (is_whole) warn_of_unwritten_topics(view, warnings);
  warn_of_outcomes(view, result.is_partial(), warnings);
  warn_of_forms(view.scenario(), warnings);
  for (const ExpectationResult& check : result.expectations)  // a failure has the same words
    std::erase_if(warnings, [&](const RunWarning& known) { return check.miss && known.key() == check.miss->key(); });
  if (is_whole) warnings.append_range(result.warnings);
  result.warnings = in_file_order(std::move(warnings));
}

std::vector<RunWarning> predicted_warnings(const Scenario& scenario) {
  std::vector<RunWarning> warnings;
  warn_of_producers(scenario, nullptr, warnings);
  std::map<std::string, Instant> earliest;  // by id
  const Instant end = scenario.duration ? kStart + *scenario.duration : kNever;
  for (const Entry& entry : scenario.timeline) {
    const bool follows = entry.when.kind == When::Kind::after && earliest.contains(entry.when.id);
    if (entry.when.kind != When::Kind::at && !follows) continue;
    const Instant at = earliest[entry.id] = later(follows ? earliest.at(entry.when.id) : kStart, entry.when.at.low);
    if (entry.lasts && later(at, entry.lasts->low) > end)
      warnings.push_back(entry_warning(entry, cut_short(at, later(at, entry.lasts->low), end)));
    else if (at == end && entry.verb().fault)
      warnings.push_back(entry_warning(
          entry, {EntryOutcome::shortened, {"warning.at-the-end", {{"end", end}}}, {"warning.advice.longer"}}));
  }
  warn_of_forms(scenario, warnings);
  return in_file_order(std::move(warnings));
}

}  // namespace kafkasim::sim
