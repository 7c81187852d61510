#include "sim/advice/review/baseline.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <set>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

// A small backlog can grow for a while by chance. A client counts as overloaded only if a record waits longer than
// this.
constexpr Duration kNoticeableWait = 1s;

// Whether the selected share of `records` is so small that a run may have no such record. A selection that is limited
// to a period (`during`) never counts as rare.
bool is_rare(const RecordSelection& selection, std::int64_t records) {
  // With this many expected records, one run in 3,000 has none.
  constexpr double kEnoughRareRecords = 8;
  const double share =
      static_cast<double>(selection.share.numerator) / static_cast<double>(selection.share.denominator);
  return share > 0 && !selection.during && share * static_cast<double>(records) < kEnoughRareRecords;
}

bool judges_order(const Design& design) {
  return std::ranges::any_of(design.goals, [](const ReviewGoal& goal) { return goal.kind == ReviewGoal::Kind::order; });
}

// Whether the group's retry topics can break the goal `order`, although the run has reordered no key.
bool may_miss_reordered_keys(const Design& design, const GroupSpec& group, const std::vector<FigureValue>& figures) {
  const bool forwards_failed_records = amount_of(figures, Figure::sent_on, group.name) > 0;
  const bool keeps_key_order = amount_of(figures, Figure::out_of_key_order, group.name) == 0;
  return forwards_failed_records && keeps_key_order && judges_order(design) &&
         gets_keyed_records(*design.scenario, group);
}

// The reason why the run has too few failing or slow records to test the design. Returns nothing if it has enough.
std::optional<std::string> too_few_records_reason(const Design& design, const ReviewedRun& run) {
  const std::vector<FigureValue>& figures = run.outcome.figures;
  for (const GroupSpec& group : design.scenario->consumers) {
    const std::int64_t records = amount_of(figures, Figure::processed, group.name);
    if (records == 0) continue;
    const FailureSpec& failure = group.prototype.failure;
    if (failure.given && is_rare(failure.records, records))
      return "too few records of group " + group.name + " fail to test its on.failure; raise the share";
    const SlowRecordSpec& slow = group.prototype.slow;
    if (slow.given && is_rare(slow.records, records))
      return "too few records of group " + group.name + " are slow to test its slow.records; raise the share";
    if (may_miss_reordered_keys(design, group, figures))
      return "the retry topics of group " + group.name + " can reorder the records of a key, but the keys repeat too " +
             "rarely to show it; write 'order: null' under review.goals to accept that";
  }
  return std::nullopt;
}

// The user's topics that have no record. A topic with a preload has records, even if no client writes to it.
std::vector<std::string> topics_without_records(const Design& design, const Baseline& baseline) {
  std::set<std::string> written;
  for (const ObservedWork& partition : baseline.work.partitions) written.insert(partition.owner);
  std::vector<std::string> topics;
  for (const TopicSpec& topic : design.scenario->topics) {
    const bool is_internal = topic.name.starts_with("__");
    if (!written.contains(topic.name) && !topic.preload && !is_internal) topics.push_back(topic.name);
  }
  return topics;
}

// An empty topic makes the row "not tested". A retry or dead letter topic may be empty by design, so it only adds an
// assumption.
void note_empty_topics(const Design& design, const Baseline& baseline, ReviewedRun& run) {
  std::set<std::string> failure_topics;
  for (const GroupSpec& group : design.scenario->consumers) failure_topics.merge(failure_topics_of(group));
  std::vector<std::string> without_writer, without_failed_record;
  for (const std::string& topic : topics_without_records(design, baseline)) {
    if (failure_topics.contains(topic))
      without_failed_record.push_back(topic);
    else
      without_writer.push_back(topic);
  }
  if (!without_writer.empty()) {
    const bool is_single = without_writer.size() == 1;
    run.note_untested(fmt::format("no client writes to {}, so no fault affects {}; add a producer, or remove {}",
                                  topics_phrase(without_writer), is_single ? "it" : "them",
                                  is_single ? "the topic" : "the topics"));
  }
  if (!without_failed_record.empty())
    run.note_assumption("No failed record reaches " + topics_phrase(without_failed_record) + ", so no row tests " +
                        (without_failed_record.size() == 1 ? "that topic." : "those topics."));
}

// A client that falls behind without a fault never recovers. The run gets that figure, and fails the recovery goal.
void note_overloaded_client(const Design& design, const Baseline& baseline, const std::string& client,
                            ReviewedRun& run) {
  for (const FigureValue& age : baseline.run.outcome.figures)
    if (age.figure == Figure::peak_age && age.client == client)
      run.outcome.figures.push_back(
          {.figure = Figure::recovery, .role = age.role, .client = client, .amount = kNotRecovered});
  const auto recovery_goal = std::ranges::find_if(design.goals, std::mem_fn(&ReviewGoal::is_about_recovery));
  if (recovery_goal == design.goals.end()) return;
  run.outcome.failures.push_back({.goal = static_cast<std::size_t>(recovery_goal - design.goals.begin()),
                                  .condition = "",
                                  .measured = "Client " + client + " falls behind without a fault.",
                                  .cause = ""});
}

bool has_noticeable_wait(const Baseline& baseline, const std::string& client) {
  return std::ranges::any_of(baseline.run.outcome.figures, [&](const FigureValue& value) {
    return value.figure == Figure::peak_age && value.client == client && Duration{value.amount} > kNoticeableWait;
  });
}

}  // namespace

std::vector<std::string> overloaded_clients(const Baseline& baseline) {
  std::vector<std::string> clients;
  for (const std::string& client : baseline.work.overloaded)
    if (has_noticeable_wait(baseline, client)) clients.push_back(client);
  return clients;
}

bool may_miss_longest_wait(const Baseline& baseline) {
  // A wait below this limit is unlikely to become noticeable in a longer run.
  constexpr Duration kNegligibleWait = kNoticeableWait / 4;
  const FigureValue* age = highest_value(baseline.run.outcome.figures, Figure::peak_age);
  if (age == nullptr || Duration{age->amount} <= kNegligibleWait) return false;
  // The wait of an overloaded client grows without a peak.
  return overloaded_clients(baseline).empty();
}

std::optional<Instant> end_for_rare_records(const Design& design, const Baseline& baseline) {
  constexpr std::int64_t kLengthFactor = 4;  // the next run is this many times as long
  // A run at either of these limits takes a few seconds to simulate.
  constexpr std::int64_t kMostRecords = 100'000;
  constexpr Duration kLongestTraffic = 2h;
  const Duration next_length = (baseline.end - kStart) * kLengthFactor;
  const std::int64_t next_records = amount_of(baseline.run.outcome.figures, Figure::acked) * kLengthFactor;
  if (next_records > kMostRecords || next_length > kLongestTraffic) return std::nullopt;
  if (!too_few_records_reason(design, baseline.run)) return std::nullopt;
  return kStart + next_length;
}

ReviewedRun judge_baseline(const Design& design, const Baseline& baseline) {
  ReviewedRun run = baseline.run;
  if (!run.was_run) return run;
  for (const std::string& client : overloaded_clients(baseline)) note_overloaded_client(design, baseline, client, run);
  if (const std::optional<std::string> reason = too_few_records_reason(design, run)) run.note_untested(*reason);
  note_empty_topics(design, baseline, run);
  return run;
}

}  // namespace kafkasim::sim
